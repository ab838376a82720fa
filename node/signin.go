package node

import (
	"context"
	"fmt"
	"sync"

	"github.com/punchclock/punchclock/node/internal/access/signin"
	"github.com/punchclock/punchclock/node/internal/company/state"
	"github.com/punchclock/punchclock/node/internal/notify"
)

// startSignIn starts the sign-in service. It must run after startMail, because it uses the mail sender.
func (n *Node) startSignIn(ctx context.Context) error {
	urls := append([]string{n.cfg.Public.URL}, n.cfg.Public.Origins...)
	party, err := signin.PartyOf(n.cfg.PasskeyDomain, string(n.self.Region), urls)
	if err != nil {
		return fmt.Errorf("--passkey-domain: %w", err)
	}
	var mail *signin.Mail
	if n.cfg.Mail.Server != "" {
		mail = &signin.Mail{
			Interval: n.cfg.Mail.Interval, Homes: n.deliveryHomes, Owns: n.worksOn(state.Read),
			Send: func(ctx context.Context, l signin.Letter) error {
				return n.mail.Load().SendCode(ctx, notify.Letter(l))
			},
			Paused: n.backgroundPaused, Rest: n.pacer().Rest,
		}
	}
	deps := signin.Deps{Store: n.db, Mail: mail, Log: n.log}
	if n.signIn, err = signin.New(party, deps); err != nil {
		return err
	}
	ctx, stop := context.WithCancel(context.WithoutCancel(ctx))
	var work sync.WaitGroup
	work.Go(func() { n.signIn.Run(ctx) })
	n.closer.add("sign-in", reserveForDatabase, func(context.Context) error {
		stop()
		work.Wait()
		return nil
	})
	return nil
}
