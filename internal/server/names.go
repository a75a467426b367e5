package server

import (
	"net/http"

	"abad/batch"
	"abad/topic"
)

// parseID reads the id of a value. where says in an error where the text stands.
func parseID(where, text string) (*batch.ValueID, error) {
	id, err := batch.ParseID(text)
	if err != nil {
		return nil, problemf(http.StatusBadRequest, "%s: %s", where, err).
			withHint("a version 7 UUID is best; omit it to have one generated")
	}
	return &id, nil
}

// whenNewID says when a value is surely not in the log, and never will be. One node's word is not enough.
const whenNewID = "use a new id only if f+1 nodes refuse this one (410) and then report that it is not in the log (404)"

// pathTopic returns the name of the topic in the path of a request.
func pathTopic(r *http.Request) (string, error) {
	name := r.PathValue("name")
	if err := topic.CheckName(name); err != nil {
		return "", problemf(http.StatusBadRequest, "%s", err)
	}
	return name, nil
}
