package bench

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"
	"slices"
)

// measureProfile offers each rate of --rate to --binary while managers have Today open, and keeps the profiles.
func measureProfile(ctx context.Context, s *session, run *partRun) (err error) {
	if len(s.cmd.Rate) == 0 || slices.Min(s.cmd.Rate) < 1 {
		return errors.New("--rate: name the visits a second, such as --rate=300")
	}
	t := s.newSite(aMonth)
	if err := s.openSites(ctx, t); err != nil {
		return err
	}
	leave := t.openBoards(ctx)
	defer func() { err = errors.Join(err, leave()) }()
	if err := t.warm(ctx); err != nil {
		return err
	}
	t.cmd.Profile = true
	defer func() { t.cmd.Profile = s.cmd.Profile }()
	for _, rate := range s.cmd.Rate {
		v, err := t.visit(ctx, "profile", t.arrivals(rate, s.cmd.Hold))
		if err != nil {
			return err
		}
		run.add(fmt.Sprintf("profile.%.0f", rate), v.cpu(), "seconds of CPU for a visit; %s", &v)
	}
	s.say("the profiles and statements are in %s", filepath.Join(s.cmd.Out, "profiles"))
	return nil
}
