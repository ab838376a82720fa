package mailsink

import (
	"net/smtp"
	"testing"

	"go.uber.org/goleak"
)

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }

func TestAMessageIsHandedOverWhole(t *testing.T) {
	received := make(chan string, 1)
	sink, err := Start(func(message []byte) { received <- string(message) })
	if err != nil {
		t.Fatal(err)
	}
	defer sink.Close()
	const message = "Subject: QUIT\n\n.a dot\nDATA\n"
	if err := smtp.SendMail(sink.Addr(), nil, "clock@example.com", []string{"anna@example.com"}, []byte(message)); err != nil {
		t.Fatal(err)
	}
	if got := <-received; got != message {
		t.Errorf("received %q, want %q", got, message)
	}
}
