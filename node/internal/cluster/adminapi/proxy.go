package adminapi

import (
	"context"
	"crypto/subtle"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httputil"
	"net/url"
)

// ProxyDeps is what the proxy of `punchclock console` serves.
type ProxyDeps struct {
	// Secret is the token of the page. The browser never gets the operator's token, and the node never gets the secret.
	Secret string
	Node   Client
	// Pages are served from the operator's own program, because a page that came from a node could change companies in
	// the operator's name.
	Pages http.Handler
	// Suspend, Resume and Move use the operator's database account. Their errors are shown to the operator.
	Suspend, Resume func(ctx context.Context, company string) error
	Move            func(ctx context.Context, company, to string) error
}

// NewProxy returns the handler of a console that can also change companies, which a node has no right to do. It handles
// those changes itself and proxies all other requests to a node.
func NewProxy(deps ProxyDeps) (http.Handler, error) {
	node, err := url.Parse(deps.Node.URL)
	if err != nil {
		return nil, fmt.Errorf("the URL of the node: %w", err)
	}
	proxy := &httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) {
			r.SetURL(node)
			r.Out.Header.Set("Authorization", "Bearer "+deps.Node.Token)
		},
		ModifyResponse: func(r *http.Response) error {
			if r.StatusCode/100 == 3 { // the browser would follow a redirect and send the secret along
				return errors.New("the node answers with a redirect")
			}
			return nil
		},
		ErrorHandler: func(w http.ResponseWriter, _ *http.Request, err error) {
			answer(w, http.StatusBadGateway, Answer{Error: err.Error()})
		},
		// The proxy's log is discarded, because the page itself shows when a stream ends.
		ErrorLog: slog.NewLogLogger(slog.DiscardHandler, slog.LevelDebug),
	}
	if deps.Node.HTTP != nil {
		proxy.Transport = deps.Node.HTTP.Transport
	}
	guarded := http.NewServeMux()
	guarded.Handle("/", proxy)
	// The page requests GET /companies to find out whether it may change companies.
	guarded.HandleFunc("GET /companies", change(func(*http.Request) error { return nil }))
	guarded.HandleFunc("PUT /companies/{id}/suspension", change(func(r *http.Request) error { return deps.Suspend(r.Context(), r.PathValue("id")) }))
	guarded.HandleFunc("DELETE /companies/{id}/suspension", change(func(r *http.Request) error { return deps.Resume(r.Context(), r.PathValue("id")) }))
	guarded.HandleFunc("PUT /companies/{id}/home/{region}", change(func(r *http.Request) error {
		return deps.Move(r.Context(), r.PathValue("id"), r.PathValue("region"))
	}))
	mux := withPages(deps.Pages)
	mux.Handle("/", Deps{Operator: deps.checkSecret}.operator(guarded.ServeHTTP))
	return mux, nil
}

func (d ProxyDeps) checkSecret(_ context.Context, token string) error {
	if token == "" || subtle.ConstantTimeCompare([]byte(token), []byte(d.Secret)) != 1 {
		return errWrongSecret
	}
	return nil
}

func change(do func(*http.Request) error) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		ctx, cancel := context.WithTimeout(r.Context(), operatorTimeout)
		defer cancel()
		if err := do(r.WithContext(ctx)); err != nil {
			answer(w, http.StatusConflict, refusalOf(err))
			return
		}
		answer(w, http.StatusOK, Answer{})
	}
}
