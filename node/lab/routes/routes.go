// Package routes lists one request to each route of the API, in an order in which all of them succeed. It sends nothing.
// A test of node/internal/store counts the database round trips of these requests, and `punchclock-lab certify` sends them to nodes.
package routes

import (
	"regexp"
	"strconv"
	"strings"
	"time"
)

// Step is one request.
type Step struct {
	// Trips is the most round trips to PostgreSQL that the request may take while the company's days are up to date. Each
	// fold of stale days adds four.
	Trips int
	// Caller is the owner mia, the manager lea of the team Floor ("lead"), the employee anna, the kiosk door, an operator, a
	// token in braces, or empty.
	Caller string
	// Request is a method and a path. It and Body may have placeholders; see Fill.
	Request, Body string
}

var placeholder = regexp.MustCompile(`\{-?\w+\}`)

// Fill replaces the placeholders in a text. {-7} becomes the date a week before today, and any other name is looked up.
func Fill(text string, today time.Time, lookUp func(name string) string) string {
	return placeholder.ReplaceAllStringFunc(text, func(name string) string {
		name = strings.Trim(name, "{}")
		if days, err := strconv.Atoi(name); err == nil {
			return today.AddDate(0, 0, days).Format(time.DateOnly)
		}
		return lookUp(name)
	})
}

var (
	codeInResponse       = regexp.MustCompile(`"codes?":\[?"(.*?)"`)
	keyInResponse        = regexp.MustCompile(`"credential":\{"id":"(.*?)"`)
	secretInResponse     = regexp.MustCompile(`pck_[^"]+`)
	deviceInResponse     = regexp.MustCompile(`"devices":\[\{"id":"(.*?)"`)
	hoursInResponse      = regexp.MustCompile(`"version":"([\w-]+)","total_seconds"`)
	inspectionInResponse = regexp.MustCompile(`"id":"(\w+)".*/inspect#.*key=(\w+)`)
)

// Remember stores what later steps need of a successful response: the values code, key, secret, device, hours,
// inspection and inspector.
func Remember(response string, values map[string]string) {
	if code := codeInResponse.FindStringSubmatch(response); code != nil {
		values["code"] = code[1]
	}
	if key := keyInResponse.FindStringSubmatch(response); key != nil {
		values["key"] = key[1]
	}
	if secret := secretInResponse.FindString(response); secret != "" {
		values["secret"] = secret
	}
	if device := deviceInResponse.FindStringSubmatch(response); device != nil {
		values["device"] = device[1]
	}
	if version := hoursInResponse.FindStringSubmatch(response); version != nil {
		values["hours"] = version[1]
	}
	if link := inspectionInResponse.FindStringSubmatch(response); link != nil {
		values["inspection"] = link[1]
		values["inspector"] = link[2]
	}
}
