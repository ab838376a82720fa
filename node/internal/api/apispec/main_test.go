package main

import (
	"bytes"
	"os"
	"testing"
)

func TestCommittedDocumentIsJoinedFromTheParts(t *testing.T) {
	joined, err := join()
	if err != nil {
		t.Fatal(err)
	}
	if committed, err := os.ReadFile("../openapi.yaml"); err != nil || !bytes.Equal(committed, joined) {
		t.Errorf("node/internal/api/openapi.yaml differs from its parts (%v): run make generate and commit it", err)
	}
}
