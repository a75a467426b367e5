package server

import (
	_ "embed"
	"maps"
	"net/http"
	"slices"
	"strings"

	"abad/api"
	"abad/internal/base/access"
	"abad/internal/httpio"
	"abad/internal/log/logstore"
	"abad/internal/server/auth"
	"abad/internal/transparency"
)

// The paths of topics. Names may contain slashes.
const (
	topicPath         = "/v1/topics/{name...}"
	topicStreamPath   = "/v1/topic-stream/{name...}"
	topicReceiptsPath = "/v1/topic-receipts"
)

// methods holds the handlers of a path by method.
type methods map[string]httpio.Handle

// table returns the paths of this server.
func (s *Server) table() map[string]methods {
	table := map[string]methods{
		"/v1/values/{id}":                 {http.MethodGet: httpio.Document(s.reads.GetValue)},
		"/v1/values/{id}/proof":           {http.MethodGet: httpio.Bare(s.reads.GetProof)},
		"/v1/blocks":                      {http.MethodGet: s.reads.GetBlocks},
		"/v1/blocks/{height}":             {http.MethodGet: s.reads.GetBlock},
		"/v1/blocks/{height}/certificate": {http.MethodGet: httpio.Document(s.reads.GetCertificate)},
		"/v1/openings":                    {http.MethodGet: s.reads.GetOpenings},
		"/v1/beacons":                     {http.MethodGet: s.beacons.GetBeacons},
		"/v1/log":                         {http.MethodGet: s.reads.GetLog},
		"/v1/log/stream":                  {http.MethodGet: s.reads.GetStream},
		"/v1/log/{position}":              {http.MethodGet: httpio.Bare(s.reads.GetEntry)},
		"/v1/log/{position}/proof":        {http.MethodGet: httpio.Bare(s.reads.GetProofAt)},
		"/v1/log/{position}/check":        {http.MethodGet: httpio.Bare(s.reads.GetCheck)},
		"/v1/topics":                      {http.MethodGet: s.reads.ListTopics, http.MethodPost: s.ofMembers(s.submissions.PostEntries)},
		topicPath:                         {http.MethodGet: s.reads.GetTopic, http.MethodPost: s.ofMembers(s.submissions.PostEntry)},
		topicStreamPath:                   {http.MethodGet: s.reads.GetTopicStream},
		topicReceiptsPath:                 {http.MethodGet: s.reads.GetTopicReceipts},
		"/v1/topic-records":               {http.MethodGet: s.reads.GetTopicRecords},
		"/v1/topic-values":                {http.MethodGet: s.reads.GetTopicValues},
		"/v1/status":                      {http.MethodGet: s.reports.getStatus},
		"/v1/session":                     {http.MethodPost: httpio.Bare(s.guard.PostSession), http.MethodDelete: httpio.Bare(s.guard.DeleteSession)},
		"/v1/openapi.json":                {http.MethodGet: httpio.Bare(s.getDescription)},
		"/healthz":                        {http.MethodGet: s.reports.getHealth},
		"/readyz":                         {http.MethodGet: s.reports.getReady},
		"/debug/pprof/":                   {http.MethodGet: s.operations.getProfile},
		"/debug/pprof/{name}":             {http.MethodGet: s.operations.getProfile},
		// Beacons for drand's clients.
		"/v1/beacon/latest":       {http.MethodGet: httpio.Document(s.beacons.GetBeacon)},
		"/chains":                 {http.MethodGet: httpio.Document(s.beacons.GetChains)},
		"/health":                 {http.MethodGet: httpio.Document(s.beacons.GetBeaconHealth)},
		"/{chain}/info":           {http.MethodGet: httpio.Document(s.beacons.GetChain)},
		"/{chain}/public/{round}": {http.MethodGet: httpio.Bare(s.beacons.GetRound)},
	}
	add := func(paths map[string]methods, served bool, refuse httpio.Handle) {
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
		table["/v1/members"] = methods{http.MethodGet: httpio.Document(s.reports.getMembers)}
	}
	if s.conf.Eras != nil {
		table["/v1/eras"] = methods{http.MethodGet: httpio.Document(s.reports.getEras)}
	}
	if s.conf.Issuers != nil {
		table[auth.TokenListsPath] = methods{http.MethodGet: httpio.Document(s.guard.GetTokenLists), http.MethodPost: httpio.Bare(s.guard.PostTokenLists)}
	}
	if s.conf.Level != nil {
		table["/v1/log/level"] = methods{http.MethodGet: httpio.Document(s.operations.getLevel), http.MethodPut: httpio.Bare(s.operations.putLevel)}
	}
	return table
}

// memberPaths returns the paths for what only members of the cluster do.
func (s *Server) memberPaths() map[string]methods {
	return map[string]methods{
		"/v1/values":        {http.MethodPost: s.submissions.PostValue},
		"/v1/values/stream": {http.MethodPost: s.submissions.PostStream},
		"/v1/bulk":          {http.MethodPost: s.submissions.PostBulk},
		"/v1/decisions":     {http.MethodGet: s.votes.ListDecisions},
		"/v1/decisions/{name...}": { // names may contain slashes
			http.MethodPost: s.votes.PostVote, http.MethodGet: s.votes.GetDecision, http.MethodDelete: s.votes.PruneDecision,
		},
		"/v1/agreements/{name...}":   {http.MethodPost: s.votes.PostProposal, http.MethodGet: s.votes.GetAgreement},
		"/v1/attestations/{name...}": {http.MethodPost: s.votes.PostStatement, http.MethodGet: s.votes.GetAttestation},
		"/v1/stats":                  {http.MethodGet: httpio.Document(s.reports.getStats)},
		"/v1/epochs":                 {http.MethodGet: httpio.Document(s.reports.getEpochs)},
		"/v1/epochs/{epoch}":         {http.MethodGet: httpio.Document(s.reports.getEpoch)},
		"/v1/activity":               {http.MethodGet: httpio.Document(s.reports.getActivity)},
		"/v1/links":                  {http.MethodGet: httpio.Document(s.reports.getLinks)},
		"/v1/backup":                 {http.MethodGet: httpio.Bare(s.operations.getBackup)},
	}
}

func (s *Server) tlogPaths() map[string]methods {
	return map[string]methods{
		"/tlog/checkpoint":           {http.MethodGet: s.tlog.File(transparency.CheckpointFile)},
		"/tlog/policy":               {http.MethodGet: s.tlog.File(transparency.PolicyFile)},
		"/tlog/tile/{path...}":       {http.MethodGet: s.tlog.GetTile},
		"/tlog/add-checkpoint":       {http.MethodPost: s.tlog.AddCheckpoint},
		"/v1/values/{id}/tlog-proof": {http.MethodGet: httpio.Bare(s.tlog.GetTlogProof)},
	}
}

// onlyWithTiles takes the place of these on all other servers. The status is not 404, which says that there is no such value.
func onlyWithTiles(*httpio.Reply, *http.Request) error {
	return httpio.Problemf(http.StatusForbidden, "there is no transparency log here").WithCode(api.CodeNoTlog).WithHint("ask a follower that was started with --tiles")
}

// ofMembers is for a method of a path that followers have too.
func (s *Server) ofMembers(h httpio.Handle) httpio.Handle {
	if s.conf.Node == nil {
		return onlyMembers
	}
	return h
}

// onlyMembers takes the place of these on a follower.
func onlyMembers(*httpio.Reply, *http.Request) error {
	return httpio.Problemf(http.StatusForbidden, "this is a read-only follower, not a node of the cluster").WithCode(api.CodeReadOnly).
		WithHint("send this to a node")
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
			out := w.(*httpio.Reply)
			defer func() { count(out.Status) }()
			serve(out, r)
		})
	}
	s.servePage(mux)
	mux.HandleFunc("/", func(w http.ResponseWriter, r *http.Request) {
		defer s.requests.count(otherRoute, http.StatusNotFound)
		s.fail(w.(*httpio.Reply), r, httpio.NothingAt(r.URL.Path))
	})
	return mux
}

// dispatch returns the handler of a path. What does not depend on the request is looked up here, once.
func (s *Server) dispatch(path string, m methods) func(w *httpio.Reply, r *http.Request) {
	type target struct {
		role   access.Role
		handle httpio.Handle
	}
	guarded := func(method string, h httpio.Handle) target {
		role := auth.Needed(path, method)
		if !ownLimit[path] {
			h = httpio.Counted(s.others, h)
		}
		if path != "/v1/values" { // most of those are over before a watch would look
			h = httpio.Watched(h)
		}
		return target{role, s.guard.WithLease(role, h)}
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
	return func(w *httpio.Reply, r *http.Request) {
		i := slices.Index(allowed, r.Method)
		if i < 0 {
			w.Header().Set("Allow", strings.Join(allowed, ", "))
			s.fail(w, r, httpio.Problemf(http.StatusMethodNotAllowed, "method %q is not allowed on %s", httpio.Short(r.Method), r.URL.Path).
				WithHint("use %s", strings.Join(allowed, " or ")))
			return
		}
		err := s.guard.Authorise(w, r, targets[i].role)
		if err == nil && targets[i].role != access.Nobody { // who needs no token does not learn the cluster
			err = s.guard.CheckCluster(r)
		}
		if err == nil && r.Method != http.MethodPost && readsLog {
			r, err = r.WithContext(logstore.ForClient(r.Context(), w.Client)), s.explainer.unreadable()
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
		"/v1/log/level", "/v1/backup", "/v1/eras", "/v1/epochs", auth.TokenListsPath,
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
		serve := s.dispatch("/", methods{http.MethodGet: func(w *httpio.Reply, r *http.Request) error {
			file.ServeHTTP(w, r)
			return nil
		}})
		if path == "/" {
			path = "/{$}" // only this path, nothing below it
		}
		mux.HandleFunc(path, func(w http.ResponseWriter, r *http.Request) {
			out := w.(*httpio.Reply)
			defer func() { count(out.Status) }()
			serve(out, r)
		})
	}
}

// description is the API in OpenAPI 3.1. Tests compare it with the handlers, with package api and
// with what a real node answers.
//
//go:embed openapi.json
var description []byte

func (s *Server) getDescription(w *httpio.Reply, r *http.Request) error {
	httpio.AnswerText(w, http.StatusOK, "application/json", description)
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
func withGzip(path string, next func(w *httpio.Reply, r *http.Request)) func(w *httpio.Reply, r *http.Request) {
	if streamed(path) {
		return next
	}
	if path == "/v1/values" { // a receipt is far too short for that
		vary := []string{"Accept-Encoding"}
		return func(w *httpio.Reply, r *http.Request) {
			if h := w.Header(); h["Vary"] == nil {
				h["Vary"] = vary
			} else {
				h.Add("Vary", vary[0])
			}
			next(w, r)
		}
	}
	return httpio.Compress(next)
}
