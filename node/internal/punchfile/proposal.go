package punchfile

import (
	"github.com/punchclock/punchclock/node/attendance"
	"github.com/punchclock/punchclock/node/internal/punchfile/undo"
)

// MaxProposed is how many punches and corrections a Proposal may have in a request, which then stays below 1 MiB.
const MaxProposed = 3000

// Proposal is what an import is about to send, in the form in which its effect is previewed.
type Proposal struct {
	Punches     []Proposed        `json:"punches,omitempty"`
	Corrections []undo.Correction `json:"corrections,omitempty"`
}

// Proposed is a punch of a Proposal.
type Proposed struct {
	Employee string `json:"employee"`
	undo.Stored
}

// Size counts the punches and the corrections.
func (p *Proposal) Size() int { return len(p.Punches) + len(p.Corrections) }

// Add adds what a plan does under one id.
func (p *Proposal) Add(share *Share) {
	for _, each := range share.Punches {
		stored := undo.Stored{ID: attendance.ID(each.ID), Kind: each.Kind, At: each.At.UTC(), Source: each.Source, Job: each.Job}
		p.Punches = append(p.Punches, Proposed{each.Employee, stored})
	}
	p.Corrections = append(p.Corrections, share.Corrections...)
}
