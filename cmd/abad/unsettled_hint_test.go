package main

import (
	"errors"
	"net/http"
	"strings"
	"testing"

	"abad/client"
)

func TestAnUnknownOutcomeKeepsTheHint(t *testing.T) {
	err := apiError("", &client.Unsettled{Err: &client.Error{Status: http.StatusRequestEntityTooLarge, Hint: "split it"}})
	if said, _ := errors.AsType[hintedError](err); !strings.Contains(said.hint, "split it; submit it again") {
		t.Error(said.hint)
	}
}
