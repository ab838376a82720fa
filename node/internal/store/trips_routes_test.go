package store

// The most round trips to the database that a route may take without being listed in overBudget.
const readBudget, writeBudget = 6, 10

// overBudget gives the reason of each exception.
var overBudget = map[string]string{
	"GET /v1/totals":           "it finds a page, looks for people who have only punches, settles their days and reads them again",
	"GET /v1/flexitime":        "it settles the date and then each open span since the opening balances",
	"GET /v1/export/{what}":    "it settles everyone, writes an audit entry and streams pages",
	"GET /v1/payroll/export":   "it settles everyone, writes an audit entry and streams pages",
	"GET /v1/costs":            "it reads what a report reads, and then the options, and the plans with the rates",
	"GET /v1/company/export":   "it writes an audit entry and streams the pages of every table",
	"PUT /v1/periods/{period}": "a closing folds every day again, and its own transaction reads them to freeze the lists",

	"GET /v1/inspection":                     "it finds the link and writes to its log",
	"GET /v1/inspection/days":                "the same, and it reads what a fold reads",
	"GET /v1/inspection/statements/{period}": "the same, and it streams pages",
}

// uncounted are the routes that have no count of their own.
var uncounted = map[string]string{
	"GET /writez":                         "all callers share one probe every five seconds",
	"POST /v1/punches":                    "punches share the one statement of their batch",
	"POST /v1/punches/batch":              "punches share the one statement of their batch",
	"POST /v1/sources/{source}/contact":   "contacts are stored later, in batches",
	"GET /v1/days/events":                 "a stream, which shares the node's poll of the feed",
	"POST /v1/sign-in/mail/code":          "it needs a mailbox; it is a recovery code's sign-in after a try of its challenge",
	"POST /v1/sign-in/passkey":            "the same with an authenticator",
	"POST /v1/me/passkeys":                "it needs an authenticator; it is the making of recovery codes after a try of its challenge",
	"GET /v1/providers/{provider}":        "it asks only the identity provider",
	"POST /v1/providers/{provider}/token": "it asks only the identity provider",
}
