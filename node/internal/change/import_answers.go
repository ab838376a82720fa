package change

import (
	"encoding/json/v2"
	"fmt"
	"slices"

	"github.com/punchclock/punchclock/node/internal/plumbing/etag"
	"github.com/punchclock/punchclock/node/internal/table"
	"github.com/punchclock/punchclock/node/internal/text/usertext"
	"github.com/punchclock/punchclock/node/punch"
)

// AnswersDocument names, among a company's documents, the list of what the values in its imported files mean.
const AnswersDocument = "import_answers"

// maxAnswerText bounds each text of an answer, in characters. Imports shorten headers and values to about half of it.
const maxAnswerText = 200

// ImportAnswers adds to the answers that a company remembers, or replaces them all. If added answers do not fit, the
// oldest are forgotten, because asking a question again does less harm than refusing every further import.
type ImportAnswers struct {
	Answers []table.Answer
	Replace bool
	// Kind is the import that has learned the answers, if any. Whoever may make that import may have them remembered.
	Kind string
}

func (ImportAnswers) needs() (Needs, error) {
	return Needs{Documents: []DocumentKey{{Name: AnswersDocument}}, WithoutSettings: true}, nil
}

func (a ImportAnswers) decide(d *decision) error {
	if err := a.validate(); err != nil {
		return err
	}
	key := DocumentKey{Name: AnswersDocument}
	var old, kept []table.Answer
	if text := d.stored.Documents[key]; len(text) > 0 {
		if err := json.Unmarshal(text, &old); err != nil {
			return fmt.Errorf("read the document %s: %w", AnswersDocument, err)
		}
	}
	d.version = new(etag.Version(old))
	if !a.Replace {
		kept = old
	}
	next := table.Remember(kept, a.Answers)
	text, err := EncodeDocument(AnswersDocument, next)
	for punch.CodeOf(err) == punch.TooLarge && !a.Replace {
		next = next[1+len(next)/20:]
		text, err = EncodeDocument(AnswersDocument, next)
	}
	if err == nil && !slices.Equal(old, next) {
		d.next.Documents[key] = []byte(text)
	}
	return err
}

func (a ImportAnswers) validate() error {
	if len(a.Answers) > table.MaxAnswers {
		return punch.Errorf(punch.TooLarge, "there must be at most %d answers", table.MaxAnswers)
	}
	for i, answer := range a.Answers {
		prefix := fmt.Sprintf("answers[%d].", i)
		for _, l := range []label{{"topic", answer.Topic}, {"header", answer.Header}, {"meaning", answer.Meaning}} {
			if err := usertext.CheckName(prefix+l.field, l.value, maxAnswerText); err != nil {
				return err
			}
		}
		if err := usertext.CheckLabel(prefix+"value", answer.Value, maxAnswerText); err != nil {
			return err
		}
	}
	return nil
}
