package notify

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"strings"
	"time"

	"github.com/wneessen/go-mail"
	"github.com/wneessen/go-mail/smtp"
)

// Client sends messages over a small pool of SMTP connections. It keeps idle connections open until HangUp, because
// providers limit logins. It opens a new connection whenever none is idle, so a sign-in code never waits behind a slow
// message. It is safe for concurrent use.
type Client struct {
	server SMTP
	idle   chan *connection
}

// connection owns its socket, because go-mail neither closes it after a failed handshake nor watches the context.
type connection struct {
	socket  net.Conn
	client  *mail.Client
	session *smtp.Client
}

func (c *connection) close() { _ = c.socket.Close() }

// NewClient makes a Client, which connects when it first sends.
func NewClient(server SMTP) *Client {
	return &Client{server: server, idle: make(chan *connection, parallelPasses)}
}

// Send submits a message. An error other than ErrServer concerns only this message.
func (c *Client) Send(ctx context.Context, m Message) error {
	msg, name, err := c.server.compose(m)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithTimeout(ctx, sendTimeout)
	defer cancel()
	if conn := c.take(); conn != nil {
		// A server may close a connection that has been idle or has carried many messages. That failure shows up before the
		// message's text is sent, so the message is retried on a new connection. Any other result is returned.
		err := c.submit(ctx, conn, msg, m.To)
		refusal, ok := errors.AsType[*mail.SendError](msg.SendError())
		if !errors.Is(err, ErrServer) || (ok && refusal.Reason != mail.ErrSMTPMailFrom) {
			return err
		}
	}
	conn, err := c.server.connect(ctx, name)
	if err != nil {
		return classify(err, m.To)
	}
	return c.submit(ctx, conn, msg, m.To)
}

func (c *Client) take() *connection {
	select {
	case conn := <-c.idle:
		return conn
	default:
		return nil
	}
}

// submit sends a message. It then returns the connection to the pool, or closes it if the server failed, ctx has ended or
// the pool is full.
func (c *Client) submit(ctx context.Context, conn *connection, msg *mail.Msg, to string) (err error) {
	stop := context.AfterFunc(ctx, conn.close)
	failure := conn.client.SendWithSMTPClient(conn.session, msg)
	// Once the server has accepted the message, a later failure of the connection is ignored.
	if !msg.IsDelivered() {
		err = classify(failure, to)
	}
	if stop() && !errors.Is(err, ErrServer) {
		select {
		case c.idle <- conn:
			return err
		default:
		}
	}
	conn.close()
	return err
}

// HangUp closes the idle connections. The Client stays usable.
func (c *Client) HangUp(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	for conn := c.take(); conn != nil; conn = c.take() {
		context.AfterFunc(ctx, conn.close)
		_ = conn.session.Quit() // an error is harmless, because the server has already replied to every message
	}
}

func (s SMTP) connect(ctx context.Context, name string) (_ *connection, err error) {
	c := new(connection)
	if c.socket, err = new(net.Dialer).DialContext(ctx, "tcp", s.Addr); err != nil {
		return nil, err
	}
	stop := context.AfterFunc(ctx, c.close)
	defer func() {
		stop()
		if err != nil {
			c.close()
		}
	}()
	conn := c.socket
	policy := mail.NoTLS
	options := []mail.Option{
		mail.WithTimeout(sendTimeout), mail.WithHELO(name),
		mail.WithDialContextFunc(func(context.Context, string, string) (net.Conn, error) { return conn, nil }),
	}
	if s.Implicit {
		conn = tls.Client(c.socket, s.TLS)
	} else if s.TLS != nil {
		policy = mail.TLSMandatory
		options = append(options, mail.WithTLSConfig(s.TLS))
	}
	host, _, _ := net.SplitHostPort(s.Addr) // cannot fail, because the dialer has accepted the address
	if c.client, err = mail.NewClient(host, append(options, mail.WithTLSPolicy(policy))...); err != nil {
		return nil, err
	}
	if c.session, err = c.client.DialToSMTPClientWithContext(ctx); err != nil {
		return nil, err
	}
	switch _, offered := c.session.Extension("AUTH"); {
	case s.User == "":
	case s.OAuth != nil:
		err = s.OAuth.login(ctx, c.session, s.User)
	case strings.Contains(offered, "PLAIN"):
		err = c.session.Auth(smtp.PlainAuth("", s.User, s.Password, host, false))
	default:
		err = c.session.Auth(smtp.LoginAuth(s.User, s.Password, host, false))
	}
	return c, err
}
