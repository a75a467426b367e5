package connect

import (
	"errors"
	"net/http"
	"strings"
	"testing"

	"abad/client"
	"abad/internal/cli/command"
)

func TestAnUnknownOutcomeKeepsTheHint(t *testing.T) {
	err := APIError("", &client.Unsettled{Err: &client.Error{Status: http.StatusRequestEntityTooLarge, Hint: "split it"}})
	if said, _ := errors.AsType[command.HintedError](err); !strings.Contains(said.Hint, "split it; submit it again") {
		t.Error(said.Hint)
	}
}
