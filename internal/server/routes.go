package server

import (
	_ "embed"
	"maps"
	"net/http"
	"slices"
	"strings"

	"abad/api"
	"abad/internal/base/access"
	"abad/internal/log/logstore"
	"abad/internal/transparency"
)

// The paths of topics. Names may contain slashes.
const (
	topicPath         = "/v1/topics/{name...}"
	topicStreamPath   = "/v1/topic-stream/{name...}"
	topicReceiptsPath = "/v1/topic-receipts"
)

// methods holds the handlers of a path by method.
type methods map[string]handle

// table returns the paths of this server.
func (s *Server) table() map[string]methods {
	table := map[string]methods{
		"/v1/values/{id}":                 {http.MethodGet: document(s.reads.getValue)},
		"/v1/values/{id}/proof":           {http.MethodGet: bare(s.reads.getProof)},
		"/v1/blocks":                      {http.MethodGet: s.reads.getBlocks},
		"/v1/blocks/{height}":             {http.MethodGet: s.reads.getBlock},
		"/v1/blocks/{height}/certificate": {http.MethodGet: document(s.reads.getCertificate)},
		"/v1/openings":                    {http.MethodGet: s.reads.getOpenings},
		"/v1/beacons":                     {http.MethodGet: s.beacons.getBeacons},
		"/v1/log":                         {http.MethodGet: s.reads.getLog},
		"/v1/log/stream":                  {http.MethodGet: s.reads.getStream},
		"/v1/log/{position}":              {http.MethodGet: bare(s.reads.getEntry)},
		"/v1/log/{position}/proof":        {http.MethodGet: bare(s.reads.getProofAt)},
		"/v1/log/{position}/check":        {http.MethodGet: bare(s.reads.getCheck)},
		"/v1/topics":                      {http.MethodGet: s.reads.listTopics, http.MethodPost: s.ofMembers(s.submissions.postEntries)},
		topicPath:                         {http.MethodGet: s.reads.getTopic, http.MethodPost: s.ofMembers(s.submissions.postEntry)},
		topicStreamPath:                   {http.MethodGet: s.reads.getTopicStream},
		topicReceiptsPath:                 {http.MethodGet: s.reads.getTopicReceipts},
		"/v1/topic-records":               {http.MethodGet: s.reads.getTopicRecords},
		"/v1/topic-values":                {http.MethodGet: s.reads.getTopicValues},
		"/v1/status":                      {http.MethodGet: s.reports.getStatus},
		"/v1/session":                     {http.MethodPost: bare(s.guard.postSession), http.MethodDelete: bare(s.guard.deleteSession)},
		"/v1/openapi.json":                {http.MethodGet: bare(s.getDescription)},
		"/healthz":                        {http.MethodGet: s.reports.getHealth},
		"/readyz":                         {http.MethodGet: s.reports.getReady},
		"/debug/pprof/":                   {http.MethodGet: s.operations.getProfile},
		"/debug/pprof/{name}":             {http.MethodGet: s.operations.getProfile},
		// Beacons for drand's clients.
		"/v1/beacon/latest":       {http.MethodGet: document(s.beacons.getBeacon)},
		"/chains":                 {http.MethodGet: document(s.beacons.getChains)},
		"/health":                 {http.MethodGet: document(s.beacons.getBeaconHealth)},
		"/{chain}/info":           {http.MethodGet: document(s.beacons.getChain)},
		"/{chain}/public/{round}": {http.MethodGet: bare(s.beacons.getRound)},
	}
	add := func(paths map[string]methods, served bool, refuse handle) {
		for path, m := range paths {
			if !served {
				for method := range m {
					m[method] = refuse
				}
			}
			table[path] = m
		}
	}
	add(s.memberPaths(), s.conf.Node != nil, onlyMembers)
	add(s.tlogPaths(), s.conf.Tlog != nil, onlyWithTiles)
	if s.conf.Metrics != nil {
		table["/metrics"] = methods{http.MethodGet: s.getMetrics}
	}
	if s.conf.Members != nil {
		table["/v1/members"] = methods{http.MethodGet: document(s.reports.getMembers)}
	}
	if s.conf.Eras != nil {
		table["/v1/eras"] = methods{http.MethodGet: document(s.reports.getEras)}
	}
	if s.conf.Issuers != nil {
		table[tokenListsPath] = methods{http.MethodGet: document(s.guard.getTokenLists), http.MethodPost: bare(s.guard.postTokenLists)}
	}
	if s.conf.Level != nil {
		table["/v1/log/level"] = methods{http.MethodGet: document(s.operations.getLevel), http.MethodPut: bare(s.operations.putLevel)}
	}
	return table
}

// memberPaths returns the paths for what only members of the cluster do.
func (s *Server) memberPaths() map[string]methods {
	return map[string]methods{
		"/v1/values":        {http.MethodPost: s.submissions.postValue},
		"/v1/values/stream": {http.MethodPost: s.submissions.postStream},
		"/v1/bulk":          {http.MethodPost: s.submissions.postBulk},
		"/v1/decisions":     {http.MethodGet: s.votes.listDecisions},
		"/v1/decisions/{name...}": { // names may contain slashes
			http.MethodPost: s.votes.postVote, http.MethodGet: s.votes.getDecision, http.MethodDelete: s.votes.pruneDecision,
		},
		"/v1/agreements/{name...}":   {http.MethodPost: s.votes.postProposal, http.MethodGet: s.votes.getAgreement},
		"/v1/attestations/{name...}": {http.MethodPost: s.votes.postStatement, http.MethodGet: s.votes.getAttestation},
		"/v1/stats":                  {http.MethodGet: document(s.reports.getStats)},
		"/v1/epochs":                 {http.MethodGet: document(s.reports.getEpochs)},
		"/v1/epochs/{epoch}":         {http.MethodGet: document(s.reports.getEpoch)},
		"/v1/activity":               {http.MethodGet: document(s.reports.getActivity)},
		"/v1/links":                  {http.MethodGet: document(s.reports.getLinks)},
		"/v1/backup":                 {http.MethodGet: bare(s.operations.getBackup)},
	}
}

func (s *Server) tlogPaths() map[string]methods {
	return map[string]methods{
		"/tlog/checkpoint":           {http.MethodGet: s.tlog.file(transparency.CheckpointFile)},
		"/tlog/policy":               {http.MethodGet: s.tlog.file(transparency.PolicyFile)},
		"/tlog/tile/{path...}":       {http.MethodGet: s.tlog.getTile},
		"/tlog/add-checkpoint":       {http.MethodPost: s.tlog.addCheckpoint},
		"/v1/values/{id}/tlog-proof": {http.MethodGet: bare(s.tlog.getTlogProof)},
	}
}

// onlyWithTiles takes the place of these on all other servers. The status is not 404, which says that there is no such value.
func onlyWithTiles(*reply, *http.Request) error {
	return problemf(http.StatusForbidden, "there is no transparency log here").withCode(api.CodeNoTlog).withHint("ask a follower that was started with --tiles")
}

// ofMembers is for a method of a path that followers have too.
func (s *Server) ofMembers(h handle) handle {
	if s.conf.Node == nil {
		return onlyMembers
	}
	return h
}

// onlyMembers takes the place of these on a follower.
func onlyMembers(*reply, *http.Request) error {
	return problemf(http.StatusForbidden, "this is a read-only follower, not a node of the cluster").withCode(api.CodeReadOnly).
		withHint("send this to a node")
}

// routes finds the handler by path and method. The mux could do both, but its own answers 404 and
// 405 are not JSON.
func (s *Server) routes() http.Handler {
	mux := http.NewServeMux()
	table := s.table()
	for path, m := range table {
		count := s.requests.of(path)
		serve := withGzip(path, s.dispatch(path, m))
		mux.HandleFunc(path, func(w http.ResponseWriter, r *http.Request) {
			out := w.(*reply)
			defer func() { count(out.status) }()
			serve(out, r)
		})
	}
	s.servePage(mux)
	mux.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
		defer s.requests.count(otherRoute, http.StatusNotFound)
		s.fail(w.(*reply), r, nothingAt(r.URL.Path))
	})
	return mux
}

// dispatch returns the handler of a path. What does not depend on the request is looked up here, once.
func (s *Server) dispatch(path string, m methods) func(w *reply, r *http.Request) {
	type target struct {
		role   access.Role
		handle handle
	}
	guarded := func(method string, h handle) target {
		role := needed(path, method)
		if !ownLimit[path] {
			h = counted(s.others, h)
		}
		if path != "/v1/values" { // most of those are over before a watch would look
			h = watched(h)
		}
		return target{role, s.guard.withLease(role, h)}
	}
	var targets []target // one for each allowed method
	allowed := slices.Sorted(maps.Keys(m))
	for _, method := range allowed {
		targets = append(targets, guarded(method, m[method]))
	}
	if h := m[http.MethodGet]; h != nil { // net/http drops the body
		targets = append(targets, guarded(http.MethodGet, h))
		allowed = append(allowed, http.MethodHead)
	}
	readsLog := !aboutTheNode(path)
	return func(w *reply, r *http.Request) {
		i := slices.Index(allowed, r.Method)
		if i < 0 {
			w.Header().Set("Allow", strings.Join(allowed, ", "))
			s.fail(w, r, problemf(http.StatusMethodNotAllowed, "method %q is not allowed on %s", short(r.Method), r.URL.Path).
				withHint("use %s", strings.Join(allowed, " or ")))
			return
		}
		err := s.guard.authorise(w, r, targets[i].role)
		if err == nil && targets[i].role != access.Nobody { // who needs no token does not learn the cluster
			err = s.guard.checkCluster(r)
		}
		if err == nil && r.Method != http.MethodPost && readsLog {
			r, err = r.WithContext(logstore.ForClient(r.Context(), w.client)), s.explainer.unreadable()
		}
		if err == nil {
			r, err = s.freshen(w, r)
		}
		if err == nil {
			err = targets[i].handle(w, r)
		}
		if err != nil {
			s.fail(w, r, err)
		}
	}
}

// aboutTheNode reports whether a path says nothing of what is in the log.
func aboutTheNode(path string) bool {
	return strings.HasPrefix(path, "/debug/") || slices.Contains([]string{
		"/", "/healthz", "/readyz", "/metrics", "/v1/status", "/v1/stats", "/v1/links", "/v1/members", "/v1/activity", "/v1/session", "/v1/openapi.json",
		"/v1/log/level", "/v1/backup", "/v1/eras", "/v1/epochs", tokenListsPath,
	}, path)
}

// ownLimit paths have their own limits. All others share one.
var ownLimit = map[string]bool{
	"/healthz": true, "/readyz": true, "/v1/values": true, "/v1/values/stream": true, "/v1/bulk": true, "/v1/log": true, "/v1/log/stream": true, "/v1/blocks": true, "/v1/backup": true,
	"/v1/beacons": true, "/{chain}/public/{round}": true, "/v1/decisions/{name...}": true, "/v1/agreements/{name...}": true, "/v1/attestations/{name...}": true,
	"/tlog/tile/{path...}": true, "/tlog/add-checkpoint": true, "/v1/values/{id}/tlog-proof": true, "/v1/topics": true, topicPath: true, topicStreamPath: true,
	topicReceiptsPath: true,
}

// pageRoute is the label for all files of the page in metrics.
const pageRoute = "page"

// servePage serves the page next to the API. It needs no token, because a browser needs the page to
// enter one. Its files are public anyway.
func (s *Server) servePage(mux *http.ServeMux) {
	for path, file := range s.conf.Page {
		count := s.requests.of(pageRoute)
		serve := s.dispatch("/", methods{http.MethodGet: func(w *reply, r *http.Request) error {
			file.ServeHTTP(w, r)
			return nil
		}})
		if path == "/" {
			path = "/{$}" // only this path, nothing below it
		}
		mux.HandleFunc(path, func(w http.ResponseWriter, r *http.Request) {
			out := w.(*reply)
			defer func() { count(out.status) }()
			serve(out, r)
		})
	}
}

// description is the API in OpenAPI 3.1. Tests compare it with the handlers, with package api and
// with what a real node answers.
//
//go:embed openapi.json
var description []byte

func (s *Server) getDescription(w *reply, r *http.Request) error {
	answerText(w, http.StatusOK, "application/json", description)
	return nil
}

// streamed reports whether the answers of a path are streams, or compressed already.
func streamed(path string) bool {
	switch path {
	case "/v1/blocks", "/v1/log/stream", "/v1/values/stream", "/v1/bulk", "/v1/backup", "/metrics", topicStreamPath:
		return true
	}
	return strings.HasPrefix(path, "/debug/")
}

// withGzip wraps a handler whose answers may be compressed.
func withGzip(path string, next func(w *reply, r *http.Request)) func(w *reply, r *http.Request) {
	if streamed(path) {
		return next
	}
	if path == "/v1/values" { // a receipt is far too short for that
		vary := []string{"Accept-Encoding"}
		return func(w *reply, r *http.Request) {
			if h := w.Header(); h["Vary"] == nil {
				h["Vary"] = vary
			} else {
				h.Add("Vary", vary[0])
			}
			next(w, r)
		}
	}
	return compress(next)
}
