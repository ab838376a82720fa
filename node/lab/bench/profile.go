package bench

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"os"
)

// slug makes the name of a file.
func slug(name string) string {
	out := []byte(name)
	for i, c := range out {
		if !(('a' <= c && c <= 'z') || ('0' <= c && c <= '9')) {
			out[i] = '-'
		}
	}
	return string(out)
}

// fetch stores the answer of a node's operations listener. Profiles are for operators.
func (s *session) fetch(ctx context.Context, url, file string) error {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return err
	}
	req.Header.Set("Authorization", "Bearer "+s.env.OperatorToken)
	res, err := http.DefaultClient.Do(req)
	if err != nil {
		return err
	}
	defer func() { _ = res.Body.Close() }() // only read
	body, err := io.ReadAll(res.Body)
	if err != nil {
		return err
	}
	if res.StatusCode != http.StatusOK {
		return fmt.Errorf("%s: %s: %s", url, res.Status, body[:min(len(body), 200)])
	}
	return os.WriteFile(file, body, 0o600)
}
