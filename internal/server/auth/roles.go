package auth

import (
	"net/http"
	"strings"

	"abad/internal/base/access"
)

// public paths need no token. They serve probes and the files of the page, and reveal only whether
// the process works.
var public = map[string]bool{
	"/": true, "/healthz": true, "/readyz": true, "/v1/openapi.json": true,
}

// forOperators are paths whose answers contain more than the log, so even reading them needs the role
// for operators.
var forOperators = map[string]bool{"/v1/backup": true, "/v1/log/level": true}

// tlogPrefix begins the paths of the transparency log. They need no token: such a log is for strangers, and a request
// for a cosignature is signed.
const tlogPrefix = "/tlog/"

// Needed returns the role that a method of a path requires. Everything that is not listed and
// changes something is for operators. So a new path is never open by mistake.
func Needed(path, method string) access.Role {
	reads := method == http.MethodGet || method == http.MethodHead
	switch {
	case reads && public[path], strings.HasPrefix(path, tlogPrefix):
		return access.Nobody
	case forOperators[path] || strings.HasPrefix(path, "/debug/"):
		return access.Operate
	case reads:
		return access.Read
	case path == "/v1/values" || path == "/v1/values/stream" || path == "/v1/bulk" || path == "/v1/topics" || path == "/v1/topics/{name...}":
		return access.Submit
	case path == "/v1/attestations/{name...}":
		return access.App // if the topic is its own, which the handler checks
	case path == "/v1/session" || path == TokenListsPath:
		return access.Read
	}
	return access.Operate
}
