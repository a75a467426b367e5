package server

import (
	_ "embed"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/klauspost/compress/gzhttp"

	"abad/api"
	"abad/internal/base/access"
	"abad/internal/log/logstore"
)

// handle answers a request, or returns an error to answer it with.
type handle func(w *reply, r *http.Request) error

// methods holds the handlers of a path by method.
type methods map[string]handle

// bare serves a path without parameters. A number is none: drand's client appends the time to avoid
// caches, as in ?1766170000000.
func bare(h handle) handle {
	return func(w *reply, r *http.Request) error {
		if _, err := queryOrNumber(r); err != nil {
			return err
		}
		return h(w, r)
	}
}

// queryOrNumber is [query] for a path that also takes a number, see [bare].
func queryOrNumber(r *http.Request, names ...string) (url.Values, error) {
	if _, err := strconv.ParseUint(r.URL.RawQuery, 10, 64); err == nil {
		return nil, nil
	}
	return query(r, names...)
}

// document serves what get returns, without parameters.
func document(get func(*http.Request) (any, error)) handle {
	return bare(func(w *reply, r *http.Request) error {
		found, err := get(r)
		if err != nil {
			return err
		}
		return answerLong(w, found)
	})
}

// table returns the paths of this server.
func (s *Server) table() map[string]methods {
	table := map[string]methods{
		"/v1/values/{id}":                 {http.MethodGet: document(s.getValue)},
		"/v1/values/{id}/proof":           {http.MethodGet: bare(s.getProof)},
		"/v1/blocks":                      {http.MethodGet: s.getBlocks},
		"/v1/blocks/{height}":             {http.MethodGet: s.getBlock},
		"/v1/blocks/{height}/certificate": {http.MethodGet: document(s.getCertificate)},
		"/v1/openings":                    {http.MethodGet: s.getOpenings},
		"/v1/beacons":                     {http.MethodGet: s.getBeacons},
		"/v1/log":                         {http.MethodGet: s.getLog},
		"/v1/log/stream":                  {http.MethodGet: s.getStream},
		"/v1/log/{position}":              {http.MethodGet: bare(s.getEntry)},
		"/v1/log/{position}/proof":        {http.MethodGet: bare(s.getProofAt)},
		"/v1/log/{position}/check":        {http.MethodGet: bare(s.getCheck)},
		"/v1/topics":                      {http.MethodGet: s.listTopics, http.MethodPost: s.ofMembers(s.postEntries)},
		topicPath:                         {http.MethodGet: s.getTopic, http.MethodPost: s.ofMembers(s.postEntry)},
		topicStreamPath:                   {http.MethodGet: s.getTopicStream},
		topicReceiptsPath:                 {http.MethodGet: s.getTopicReceipts},
		"/v1/topic-records":               {http.MethodGet: s.getTopicRecords},
		"/v1/topic-values":                {http.MethodGet: s.getTopicValues},
		"/v1/status":                      {http.MethodGet: s.getStatus},
		"/v1/session":                     {http.MethodPost: bare(s.postSession), http.MethodDelete: bare(s.deleteSession)},
		"/v1/openapi.json":                {http.MethodGet: bare(s.getDescription)},
		"/healthz":                        {http.MethodGet: s.getHealth},
		"/readyz":                         {http.MethodGet: s.getReady},
		"/debug/pprof/":                   {http.MethodGet: s.getProfile},
		"/debug/pprof/{name}":             {http.MethodGet: s.getProfile},
		// Beacons for drand's clients.
		"/v1/beacon/latest":       {http.MethodGet: document(s.getBeacon)},
		"/chains":                 {http.MethodGet: document(s.getChains)},
		"/health":                 {http.MethodGet: document(s.getBeaconHealth)},
		"/{chain}/info":           {http.MethodGet: document(s.getChain)},
		"/{chain}/public/{round}": {http.MethodGet: bare(s.getRound)},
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
		table["/v1/members"] = methods{http.MethodGet: document(s.getMembers)}
	}
	if s.conf.Eras != nil {
		table["/v1/eras"] = methods{http.MethodGet: document(s.getEras)}
	}
	if s.conf.Issuers != nil {
		table[tokenListsPath] = methods{http.MethodGet: document(s.getTokenLists), http.MethodPost: bare(s.postTokenLists)}
	}
	if s.conf.Level != nil {
		table["/v1/log/level"] = methods{http.MethodGet: document(s.getLevel), http.MethodPut: bare(s.putLevel)}
	}
	return table
}

// memberPaths returns the paths for what only members of the cluster do.
func (s *Server) memberPaths() map[string]methods {
	return map[string]methods{
		"/v1/values":        {http.MethodPost: s.postValue},
		"/v1/values/stream": {http.MethodPost: s.postStream},
		"/v1/bulk":          {http.MethodPost: s.postBulk},
		"/v1/decisions":     {http.MethodGet: s.listDecisions},
		"/v1/decisions/{name...}": { // names may contain slashes
			http.MethodPost: s.postVote, http.MethodGet: s.getDecision, http.MethodDelete: s.pruneDecision,
		},
		"/v1/agreements/{name...}":   {http.MethodPost: s.postProposal, http.MethodGet: s.getAgreement},
		"/v1/attestations/{name...}": {http.MethodPost: s.postStatement, http.MethodGet: s.getAttestation},
		"/v1/stats":                  {http.MethodGet: document(s.getStats)},
		"/v1/epochs":                 {http.MethodGet: document(s.getEpochs)},
		"/v1/epochs/{epoch}":         {http.MethodGet: document(s.getEpoch)},
		"/v1/activity":               {http.MethodGet: document(s.getActivity)},
		"/v1/links":                  {http.MethodGet: document(s.getLinks)},
		"/v1/backup":                 {http.MethodGet: bare(s.getBackup)},
	}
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
		serve := s.withGzip(path, s.dispatch(path, m))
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

// nothingAt tells a path that a later release may have from one that comes of a wrong address.
func nothingAt(path string) *problem {
	code := api.CodeWrongAddress
	if strings.HasPrefix(path, "/v1/") && !strings.HasPrefix(path, "/v1/v1/") {
		code = api.CodeUnknownPath
	}
	return problemf(http.StatusNotFound, "nothing is at %q", short(path)).withCode(code).withHint("/v1/openapi.json lists the paths")
}

// dispatch returns the handler of a path. What does not depend on the request is looked up here, once.
func (s *Server) dispatch(path string, m methods) func(w *reply, r *http.Request) {
	type target struct {
		role   access.Role
		handle handle
	}
	guarded := func(method string, h handle) target {
		role := needed(path, method)
		if h = s.counted(path, h); path != "/v1/values" { // most of those are over before a watch would look
			h = watched(h)
		}
		return target{role, s.withLease(role, h)}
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
		err := s.authorise(w, r, targets[i].role)
		if err == nil && targets[i].role != access.Nobody { // who needs no token does not learn the cluster
			err = s.checkCluster(r)
		}
		if err == nil && r.Method != http.MethodPost && readsLog {
			r, err = r.WithContext(logstore.ForClient(r.Context(), w.client)), s.unreadable()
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

// counted puts a handler under the shared limit, unless its path has its own.
func (s *Server) counted(path string, h handle) handle {
	if ownLimit[path] {
		return h
	}
	return func(w *reply, r *http.Request) error {
		reserved, err := s.admitReader(w, s.others, "too many requests are in progress on this node")
		if err != nil {
			return err
		}
		defer reserved.release()
		return h(w, r)
	}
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

// compressed lists the content types to compress. Streams are never compressed, because each piece
// must leave at once.
var compressed = []string{"application/json", "text/html", "text/css", "text/javascript", "image/svg+xml", "application/octet-stream"}

// gzipMin is the minimum length to compress. A shorter answer fits into one packet anyway.
const gzipMin = 1400

// wrapGzip compresses the answers of a handler for clients that accept it.
var wrapGzip = newGzip()

func newGzip() func(http.Handler) http.HandlerFunc {
	wrap, err := gzhttp.NewWrapper(gzhttp.MinSize(gzipMin), gzhttp.CompressionLevel(1), gzhttp.ContentTypes(compressed), gzhttp.EnableZstd(false))
	if err != nil {
		panic("api: internal error: " + err.Error())
	}
	return wrap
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
func (s *Server) withGzip(path string, next func(w *reply, r *http.Request)) func(w *reply, r *http.Request) {
	if streamed(path) {
		return next
	}
	if path == "/v1/values" { // a receipt is far below gzipMin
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
	return func(w *reply, r *http.Request) {
		memory := reservation{of: s.answers, conn: w.conn}
		defer memory.release()
		wrapGzip(http.HandlerFunc(func(inner http.ResponseWriter, r *http.Request) {
			next(&reply{ResponseWriter: inner, gzip: &memory, exchange: w.exchange}, r)
		})).ServeHTTP(w, r)
	}
}

// gzipBytes is the memory of a compressor.
const gzipBytes = 1 << 20

// reserveGzip reserves memory for a compressor, if the answer may get one. Without memory it is sent as it is.
func (r *reply) reserveGzip() {
	if _, accepted := r.ResponseWriter.(*gzhttp.GzipResponseWriter); !accepted {
		return
	}
	if length := r.Header().Get("Content-Length"); length != "" {
		if n, _ := strconv.Atoi(length); n < gzipMin {
			return
		}
	}
	if r.gzip.client = r.client; !r.gzip.acquire(gzipBytes) {
		r.Header().Set(gzhttp.HeaderNoCompression, "true")
	}
}
