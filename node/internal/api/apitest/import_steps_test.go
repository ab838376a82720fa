package apitest

import (
	"fmt"
	"net/url"
	"strings"
	"testing"
)

// imported is what an import has answered.
type imported struct {
	Refused []struct {
		Detail string
		Fault  struct{ Held bool }
	}
	Doubts []struct {
		Code, Column, Answer string
		Lines                []int
		Hours                float64
	}
	File    struct{ Learned []object }
	Digest  string
	Parts   []object
	Punches []struct{ Punch object }
}

// open lists the open doubts with their lines, and the refusals.
func (r *imported) open() (list []string) {
	for _, doubt := range r.Doubts {
		if doubt.Answer == "" {
			list = append(list, fmt.Sprint(doubt.Code, doubt.Lines))
		}
	}
	for _, line := range r.Refused {
		if !line.Fault.Held {
			list = append(list, line.Detail)
		}
	}
	return list
}

// importFile imports a file as the pages do. An option is a parameter with its value, as in "answer=unit=days".
func (s *Shop) importFile(route, file string, options ...string) imported {
	s.T.Helper()
	query := url.Values{}
	for _, option := range options {
		parameter, value, _ := strings.Cut(option, "=")
		query.Add(parameter, s.expand(value, ""))
	}
	send := func() imported {
		return Call[imported](s, s.Token, "POST /v1/"+route+"?"+query.Encode(), []byte(s.expand(file, "")), 200)
	}
	got := send()
	if route != timecards {
		return got
	}
	query.Set("confirm", got.Digest)
	send()
	if got.File.Learned != nil {
		Call[any](s, s.Token, "POST /v1/import-answers", object{"answers": got.File.Learned}, 204)
	}
	if got.Parts != nil {
		Call[any](s, s.Token, "POST /v1/imports/parts", object{"parts": got.Parts}, 200)
	}
	var batch []object
	for _, each := range got.Punches {
		batch = append(batch, each.Punch)
	}
	if batch != nil {
		Call[any](s, s.Token, "POST /v1/punches/batch", object{"punches": batch}, 200)
	}
	return got
}

const (
	timecards    = "punch-files"
	timeOffFile  = "roster/absences"
	balancesFile = "leave-balances/import"
	ratesFile    = "wages/import"
)

func ratesOf(employee string) view {
	return func(s *Shop) string {
		type page struct {
			People []struct {
				Rates []struct{ From, Job, Hourly, Salary, Per string }
			} `json:"employees"`
		}
		var all []string
		for _, r := range Call[page](s, s.Token, "GET /v1/wages?employee="+employee, nil, 200).People[0].Rates {
			all = append(all, strings.Join(strings.Fields(fmt.Sprintln(r.From, r.Job, r.Hourly, r.Salary, r.Per)), " "))
		}
		return strings.Join(all, ", ")
	}
}

func leaveLeftOn(employee, date string) view {
	return shown("/v1/employees/"+employee+"/leave-balances?date="+date, "balances.0.remaining")
}

// doubtShop has Anna and 00123, who work from 08:00 to 16:00 on every day, and no pay rules.
func doubtShop(t *testing.T) *Shop {
	t.Helper()
	s := newShop(t)
	s.given(`POST /v1/roster/schedules?rebuild=1 {"schedule":"daily","effective_from":"<-60>","cycle_start":"<-60>","cycle":[{"start":"08:00","end":"16:00"}]}`,
		`POST /v1/roster/employees [{"employee":"anna","name":"Anna Berg"},{"employee":"00123","name":"Ben Ott"}]`,
		"assignments employee,schedule,from anna,daily,<-60> 00123,daily,<-60>")
	return s
}

// importStep is an import, with its open doubts and what is stored after it.
type importStep struct {
	file    string // empty for that of the step before
	options string // separated by "&"
	open    string
	stored  string
}

func (s *Shop) followImports(route string, see view, steps []importStep) {
	s.T.Helper()
	file := ""
	for i, step := range steps {
		if step.file != "" {
			file = step.file
		}
		got := s.importFile(route, file, strings.FieldsFunc(step.options, func(r rune) bool { return r == '&' })...)
		if open := strings.Join(got.open(), " "); open != step.open {
			s.T.Errorf("step %d leaves %q open, want %q", i+1, open, step.open)
		}
		s.wantView(see, step.stored)
	}
}
