package form

import (
	"net/http"

	"abad/batch"
	"abad/internal/httpio"
	"abad/topic"
)

// ParseID reads the id of a value. where says in an error where the text stands.
func ParseID(where, text string) (*batch.ValueID, error) {
	id, err := batch.ParseID(text)
	if err != nil {
		return nil, httpio.Problemf(http.StatusBadRequest, "%s: %s", where, err).
			WithHint("a version 7 UUID is best; omit it to have one generated")
	}
	return &id, nil
}

// WhenNewID says when a value is surely not in the log, and never will be. One node's word is not enough.
const WhenNewID = "use a new id only if f+1 nodes refuse this one (410) and then report that it is not in the log (404)"

// PathTopic returns the name of the topic in the path of a request.
func PathTopic(r *http.Request) (string, error) {
	name := r.PathValue("name")
	if err := topic.CheckName(name); err != nil {
		return "", httpio.Problemf(http.StatusBadRequest, "%s", err)
	}
	return name, nil
}
