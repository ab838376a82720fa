package main

import (
	"strings"
	"testing"
)

const smallContract = `
tags: [{name: Hooks}]
paths:
  /hooks/{id}:
    parameters: [{$ref: "#/components/parameters/ID"}]
    put:
      tags: [Hooks]
      callbacks:
        delivery:
          "{$request.body#/url}":
            post:
              summary: A change
              requestBody: {content: {application/json: {schema: {$ref: "#/components/schemas/Change"}}}}
components:
  parameters:
    ID: {name: id, in: path, required: true, schema: {type: integer, minimum: 1}}
  schemas:
    Change:
      properties:
        lost: {type: array, items: {type: object, properties: {after: {type: integer}}}}
`

func TestTheReferenceShowsParametersCallbacksAndNestedFields(t *testing.T) {
	reference, err := referencePages([]byte(smallContract))
	if err != nil {
		t.Fatal(err)
	}
	for want, address := range map[string]string{
		"[Hooks](/help/api/hooks)":                    "/help/api",
		"**`id`** · integer, at least 1 · *required*": "/help/api/hooks",
		"Sent to your server: A change":               "/help/api/hooks",
		"[Change](/help/api/schemas#change)":          "/help/api/hooks",
		"array of object\n  - **`after`**":            "/help/api/schemas",
	} {
		if got := reference[address].text.String(); !strings.Contains(got, want) {
			t.Errorf("%s lacks %q:\n%s", address, want, got)
		}
	}
}

func TestAnOperationNeedsOneDeclaredTag(t *testing.T) {
	for _, tags := range []string{"[]", "[Other]", "[Hooks, Hooks]"} {
		if _, err := referencePages([]byte(strings.Replace(smallContract, "[Hooks]", tags, 1))); err == nil {
			t.Errorf("the tags %s were accepted, want an error", tags)
		}
	}
}
