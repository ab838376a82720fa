package notify

import (
	"context"
	"crypto/tls"
	"encoding/base64"
	"errors"
	"fmt"
	"mime"
	"net"
	"slices"
	"strings"
	"time"

	"github.com/wneessen/go-mail"
	"github.com/wneessen/go-mail/smtp"
)

var (
	// ErrServer means that no message can be sent at present.
	ErrServer = errors.New("the SMTP server takes no mail")
	// ErrAddress means that the recipient is proven not to exist, so a retry is pointless.
	ErrAddress = errors.New("the recipient's address is not valid")
	// ErrLater accompanies a 4xx reply, with which a server asks for another attempt.
	ErrLater = errors.New("try again later")
)

// sendTimeout bounds a whole SMTP conversation.
const sendTimeout = 30 * time.Second

// SMTP is the server to which messages are submitted.
type SMTP struct {
	Addr, From     string
	User, Password string
	// TLS is nil for plain text. Otherwise STARTTLS is mandatory, unless Implicit starts the connection with TLS.
	TLS      *tls.Config
	Implicit bool
}

// Send submits a message on a connection of its own. An error other than ErrServer concerns only this message.
func (s SMTP) Send(ctx context.Context, m Message) error {
	msg := mail.NewMsg(mail.WithNoDefaultUserAgent())
	if err := msg.From(s.From); err != nil {
		return fmt.Errorf("%w: %w", ErrServer, err)
	}
	if msg.To(m.To) != nil {
		return ErrAddress
	}
	msg.Subject(encodeSubject(m.Subject))
	msg.SetBodyString(mail.TypeTextPlain, m.Body)
	msg.SetGenHeader("Auto-Submitted", "auto-generated")
	if m.Unsubscribe != "" && msg.SetListUnsubscribeOneClick(m.Unsubscribe) != nil { // RFC 8058 allows one click over HTTPS only
		msg.SetListUnsubscribe(m.Unsubscribe)
	}
	err := s.submit(ctx, msg)
	if msg.IsDelivered() { // even if the connection broke afterwards
		return nil
	}
	refusal, ok := errors.AsType[*mail.SendError](err)
	if ok && refusal.ErrorCode()/100 == 4 && m.Unsubscribe == "" {
		return ErrLater
	}
	if !ok || refusal.ErrorCode() == 0 || refusal.Reason != mail.ErrSMTPRcptTo && refusal.Reason != mail.ErrSMTPDataClose {
		return fmt.Errorf("%w: %w", ErrServer, err)
	}
	// A bare 550 proves nothing: servers also send it when the operator has not been allowed to relay yet.
	if refusal.EnhancedStatusCode() == "5.1.1" {
		return ErrAddress
	}
	return fmt.Errorf("the SMTP server rejected a message: %s", strings.ReplaceAll(err.Error(), m.To, "recipient"))
}

// encodeSubject also encodes ASCII text that a mail reader would take for an encoded word (RFC 2047), which package mime
// leaves as it is.
func encodeSubject(text string) string {
	if encoded := mime.QEncoding.Encode("UTF-8", text); encoded != text || !strings.Contains(text, "=?") {
		return encoded
	}
	var words []string
	for part := range slices.Chunk([]byte(text), 39) { // keeps the first line within 76 characters
		words = append(words, "=?UTF-8?b?"+base64.StdEncoding.EncodeToString(part)+"?=")
	}
	return strings.Join(words, " ")
}

// submit owns the connection, because go-mail neither closes it after a failed handshake nor watches the context.
func (s SMTP) submit(ctx context.Context, msg *mail.Msg) error {
	ctx, cancel := context.WithTimeout(ctx, sendTimeout)
	defer cancel()
	socket, err := new(net.Dialer).DialContext(ctx, "tcp", s.Addr)
	if err != nil {
		return err
	}
	context.AfterFunc(ctx, func() { _ = socket.Close() })
	conn, policy := socket, mail.NoTLS
	options := []mail.Option{
		mail.WithTimeout(sendTimeout),
		mail.WithDialContextFunc(func(context.Context, string, string) (net.Conn, error) { return conn, nil }),
	}
	if s.Implicit {
		conn = tls.Client(socket, s.TLS)
	} else if s.TLS != nil {
		policy, options = mail.TLSMandatory, append(options, mail.WithTLSConfig(s.TLS))
	}
	host, _, _ := net.SplitHostPort(s.Addr) // the dialer has accepted it
	client, err := mail.NewClient(host, append(options, mail.WithTLSPolicy(policy))...)
	if err != nil {
		return err
	}
	session, err := client.DialToSMTPClientWithContext(ctx)
	if err != nil {
		return err
	}
	if s.User != "" {
		login := smtp.LoginAuth(s.User, s.Password, host, false)
		if _, offered := session.Extension("AUTH"); strings.Contains(offered, "PLAIN") {
			login = smtp.PlainAuth("", s.User, s.Password, host, false)
		}
		if err := session.Auth(login); err != nil {
			return err
		}
	}
	return errors.Join(client.SendWithSMTPClient(session, msg), session.Quit())
}
