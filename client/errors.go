package client

import (
	"bytes"
	"cmp"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"syscall"
	"time"

	"abad/api"
	"abad/batch"
	"abad/internal/base/text"
	"abad/proof"
	"abad/topic"
)

var (
	// ErrUnreachable means that the client could not connect, that the connection
	// broke, or that no answer came.
	ErrUnreachable = errors.New("no answer")
	// ErrProtocol means that the answer does not follow the API.
	ErrProtocol = errors.New("invalid API response")
	// ErrOtherLog means that the log has been replaced since the stream began, or since [Client.Bind]: the cluster was
	// restarted from an older backup, or a different cluster answers now. What you have read so far no longer holds.
	ErrOtherLog = errors.New("this is a different log")
)

// Error is an error that the server reported.
type Error struct {
	Status     int           // HTTP status
	Code       api.Code      // the cause, for programs; if it is empty or unknown to you, use Status
	Message    string        // what went wrong, for people
	Hint       string        // what to do about it; can be empty
	RetryAfter time.Duration // as the server has said; with [api.CodeOverBudget] it can be hours
	First      uint64        // with [api.CodePruned]: the next block whose values the node has; 0 if it does not say

	kind  errorKind
	cause error // an [ErrUnreachable] or a proxy's refusal, if that has left too few nodes
}

// errorKind marks an [Error] that no node has reported.
type errorKind int

const (
	foreign errorKind = iota + 1 // the answer is not one of this API
	behind                       // other nodes have more blocks
)

func (e *Error) Error() string { return fmt.Sprintf("%q (status %d)", e.Message, e.Status) }

// Unwrap returns the reason why a node that was needed did not respond, or nil.
func (e *Error) Unwrap() error { return e.cause }

// Is matches [ErrOtherLog] if the node belongs to a different cluster, and [topic.ErrOldRules] if the cluster does not
// support topics.
func (e *Error) Is(target error) bool {
	return target == ErrOtherLog && e.Status == http.StatusPreconditionFailed || target == topic.ErrOldRules && e.Code == api.CodeNoTopics
}

// Passing reports whether the error is temporary, so that the same request may succeed later.
func (e *Error) Passing() bool {
	switch e.Status {
	case http.StatusRequestTimeout, http.StatusTooManyRequests,
		http.StatusBadGateway, http.StatusServiceUnavailable, http.StatusGatewayTimeout, http.StatusInsufficientStorage:
		return true
	}
	return lostOrigin(e.Status)
}

// lostOrigin reports whether a status is one of those that Cloudflare sends in place of 502 and 504.
func lostOrigin(status int) bool { return 520 <= status && status <= 524 }

// mayHold reports whether a write can take effect although a correct node has answered it with this error.
func (e *Error) mayHold() bool {
	switch e.Status {
	case http.StatusRequestTimeout, http.StatusTooEarly: // the node's peers have seen an early value
		return true
	}
	return e.Status >= http.StatusInternalServerError && e.Code != api.CodeNoTopics
}

// Unsettled is the error when it is unknown whether a value will enter the log. To find out, pass its ID and the same
// payload to [Client.SubmitID]. Err is a refusal that a faulty node could ignore, or else the last error. If it is an
// [*Error] with status 410, resubmit to f+1 nodes that keep all blocks.
type Unsettled struct {
	ID  batch.ValueID
	Err error
}

func (u *Unsettled) Error() string {
	return fmt.Sprintf("value %s may or may not be decided: %v", u.ID, u.Err)
}

func (u *Unsettled) Unwrap() error { return u.Err }

// Hint returns advice on what to do about an error from this package, for showing to a user. It returns "" if it has
// none.
func Hint(err error) string {
	var refused *Error
	switch {
	case errors.As(err, &refused):
		return refused.Hint
	case errors.Is(err, ErrUnreachable):
		if hint := localHint(err); hint != "" {
			return hint
		}
		return "is the node running, and is its address correct?"
	case errors.Is(err, ErrOtherLog):
		return "the cluster was restored from a backup, or another one answers here: read the log again from its beginning"
	case errors.Is(err, ErrOldRules):
		return "once all nodes run a release that supports sealed values, abad member renew activates the protocol version for them"
	case errors.Is(err, ErrNoKey) && errors.Is(err, proof.ErrInvalid):
		return "the key is another cluster's, or the node is behind or faulty"
	case errors.Is(err, ErrNoKey):
		return "list all nodes of one cluster, or supply its key from a source that you trust"
	case errors.Is(err, ErrProtocol):
		return "is another service at this address?"
	}
	return ""
}

// Limits for errors from the server.
const (
	maxErrorBody  = 64 << 10
	maxText       = 1000             // in bytes, for Message and for Hint; those of our server have up to 300
	maxRetryAfter = 30 * time.Second // the client pauses no longer, whatever a server says
)

// codeOfReleasedText stands in for the code that nodes of release 34f4a9ca and earlier do not send. Nothing else in
// this package reads a node's texts.
func codeOfReleasedText(text string) api.Code {
	switch {
	case strings.HasPrefix(text, `there is no parameter "`):
		return api.CodeUnknownParameter
	case strings.HasPrefix(text, `nothing is at "/v1/`) && !strings.HasPrefix(text, `nothing is at "/v1/v1/`):
		return api.CodeUnknownPath
	case strings.HasPrefix(text, `nothing is at "`):
		return api.CodeWrongAddress
	}
	return ""
}

func hasStatus(err error, status int) bool { return statusOf(err) == status }

// statusOf returns the status of an [*Error], or 0.
func statusOf(err error) int {
	if refused, ok := errors.AsType[*Error](err); ok {
		return refused.Status
	}
	return 0
}

// codeOf returns the code of an [*Error], or "".
func codeOf(err error) api.Code {
	if refused, ok := errors.AsType[*Error](err); ok {
		return refused.Code
	}
	return ""
}

// isDenial reports whether a node says that it does not have what was asked for.
func isDenial(err error) bool { return hasStatus(err, http.StatusNotFound) && !cannot(err) }

// cannot reports whether an address does not offer a request, which says nothing of the others.
func cannot(err error) bool {
	switch codeOf(err) {
	case api.CodeUnknownParameter, api.CodeUnknownPath, api.CodeWrongAddress, api.CodeWrongHost, api.CodeReadOnly, api.CodeNoTlog, api.CodeNoTopics:
		return true
	}
	refused, ok := errors.AsType[*Error](err)
	return ok && refused.kind == foreign
}

func isUnsettled(err error) bool { return errors.As(err, new(*Unsettled)) }

// passing reports whether a node may answer later, or another one now.
func passing(err error) bool {
	var refused *Error
	return errors.Is(err, ErrUnreachable) || errors.As(err, &refused) && refused.Passing()
}

// outlasts reports whether a quota is exhausted for longer than a caller should wait unawares.
func outlasts(err error) bool {
	refused, ok := errors.AsType[*Error](err)
	return ok && refused.Code == api.CodeOverBudget && refused.RetryAfter > maxRetryAfter
}

// untrusted reports whether the client has refused a node's TLS certificate.
func untrusted(err error) bool { return errors.As(err, new(*tls.CertificateVerificationError)) }

// oldTLS reports whether the server lacks TLS 1.3. Package tls has no type for either way of learning that.
func oldTLS(err error) bool {
	return err != nil && (strings.Contains(err.Error(), "tls: protocol version not supported") || strings.Contains(err.Error(), "tls: server selected unsupported protocol version"))
}

// olderNode reports whether a node has refused a request because it came from a later release.
func olderNode(err error) bool {
	return codeOf(err) == api.CodeUnknownParameter || codeOf(err) == api.CodeUnknownPath
}

// reported returns the error that a node has described.
func (c *Client) reported(status int, e api.Error) *Error {
	token := c.whole().token
	return &Error{Status: status, Code: cmp.Or(e.Code, codeOfReleasedText(e.Error)), Message: short(text.Hide(e.Error, token)), Hint: short(text.Hide(e.Hint, token)), First: e.First}
}

// refusal decodes an answer that reports an error.
func (c *Client) refusal(req *http.Request, resp *http.Response, body []byte) *Error {
	token := c.whole().token
	var e api.Error
	out := &Error{Status: resp.StatusCode}
	hint, typical := proxyHints[resp.StatusCode]
	if lostOrigin(resp.StatusCode) {
		hint, typical = proxyHints[http.StatusGatewayTimeout], true
	}
	// Gateways refuse in JSON too, but a node adds a code, a hint or the id of the request.
	if json.Unmarshal(body, &e) == nil && e.Error != "" && (!typical || e != api.Error{Error: e.Error}) {
		out = c.reported(resp.StatusCode, e)
		if out.Code == api.CodeWrongAddress && strings.Contains(req.URL.Path, "/v1/v1/") {
			out.Hint = "give the node's address without /v1"
		} else if olderNode(out) {
			out.Message, out.Hint = "this node's release does not support the request: "+out.Message, "ask a node with a newer release"
		}
	} else if to, err := resp.Location(); err == nil && resp.StatusCode/100 == 3 {
		// Following it would hand values and the token to an address that the user has not named.
		to.Path = strings.TrimSuffix(to.Path, strings.TrimPrefix(req.URL.Path, c.basePath()))
		address := short(text.Hide((&url.URL{Scheme: to.Scheme, Host: to.Host, Path: to.Path}).String(), token))
		out.kind, out.Message = foreign, fmt.Sprintf("%s redirects to %s", c.nodes.own(), address)
		out.Hint = fmt.Sprintf("redirects are not followed: if %s is your node, give that as its address", address)
	} else if bytes.Contains(body, []byte("HTTP request to an HTTPS server")) { // from package http
		out.kind, out.Message, out.Hint = foreign, "the node serves https at this address", "write https:// before its address"
	} else {
		reason := cmp.Or(short(text.Hide(e.Error, token)), http.StatusText(resp.StatusCode), fmt.Sprint("status ", resp.StatusCode))
		out.kind, out.Message, out.Hint = foreign, reason, "is another service at this address?"
		if typical {
			out.Message, out.Hint = fmt.Sprintf("a proxy at %s answers in place of the node: %s", c.nodes.own(), out.Message), hint
		}
		if proxy, err := http.ProxyFromEnvironment(req); err == nil && proxy != nil {
			out.Message, out.Hint = fmt.Sprintf("the proxy %s or its upstream reports: %s", proxy.Scheme+"://"+proxy.Host, reason), aroundProxy(req)
		}
	}
	out.RetryAfter = retryAfter(resp.Header)
	return out
}

// proxyHints has the statuses with which proxies refuse.
var proxyHints = map[int]string{
	http.StatusUnauthorized:                "the proxy demands credentials of its own: let it pass requests and their Authorization header to the node",
	http.StatusForbidden:                   "check the proxy's access rules",
	http.StatusProxyAuthRequired:           "the proxy demands credentials of its own",
	http.StatusRequestTimeout:              "check the proxy's timeouts",
	http.StatusRequestEntityTooLarge:       "raise the proxy's limit for request bodies (client_max_body_size in nginx)",
	http.StatusRequestHeaderFieldsTooLarge: "raise the proxy's limit for request headers",
	http.StatusTooManyRequests:             "retry later, or raise the proxy's rate limit",
	http.StatusBadGateway:                  "is the node behind the proxy running?",
	http.StatusServiceUnavailable:          "retry later: the proxy may limit requests, or the node behind it may be down",
	http.StatusGatewayTimeout:              "is the node behind the proxy running, and is the proxy's timeout long enough?",
}

// busyProxy reports whether a proxy has refused a request that it may pass on later.
func busyProxy(e *Error) bool { return e.kind == foreign && e.Passing() }

func retryAfter(h http.Header) time.Duration {
	seconds, err := strconv.ParseUint(h.Get("Retry-After"), 10, 32)
	if err != nil {
		return 0
	}
	return time.Duration(seconds) * time.Second
}

// basePath returns the path in the address of the client's first node.
func (c *Client) basePath() string {
	base, _ := url.Parse(c.nodes.own()) // New has checked it
	return base.Path
}

// streamRefusal returns the error in an answer of a stream of values.
func (c *Client) streamRefusal(a api.Answer) *Error {
	return &Error{Status: int(a.Status), Code: a.Code, Message: short(text.Hide(a.Reason, c.whole().token)), Hint: streamHints[a.Status]}
}

// streamEnd returns the error in the last answer of a stream of values. For a quota, Retry-After follows as a trailer.
func (c *Client) streamEnd(a api.Answer, resp *http.Response) *Error {
	end := c.streamRefusal(a)
	if end.Code == api.CodeOverBudget {
		if _, err := io.CopyN(io.Discard, resp.Body, 1); err == io.EOF {
			end.RetryAfter = retryAfter(resp.Trailer)
		}
		end.Hint = "it refills within a day, and when the node prunes; other nodes have their own quotas"
	}
	return end
}

// streamHints stand in for those of the node, which the answers of a stream do not have.
var streamHints = map[uint16]string{
	http.StatusGone:     "an earlier submission of it may be in the log: to find out, submit it alone under the same id",
	http.StatusTooEarly: "other nodes have seen it, so it can still get into the log: send it again later under the same id",
}

func short(text string) string {
	if len(text) > maxText {
		return text[:maxText] + "..."
	}
	return text
}

// unreachable wraps an error of the connection. It removes the URL of package http's
// error, whose query does not help anybody.
func (c *Client) unreachable(err error) error {
	if u, ok := errors.AsType[*url.Error](err); ok {
		err = u.Err
	}
	whole := fmt.Errorf("%s: %w: %w", c.nodes.own(), ErrUnreachable, c.discreet(err))
	if refused, ok := errors.AsType[*tls.CertificateVerificationError](err); ok { // the node has answered
		return hidden{whole, fmt.Sprintf("%s: this client does not trust its TLS certificate: %v", c.nodes.own(), c.discreet(refused.Err))}
	} else if oldTLS(err) {
		return noTLS13{hidden{whole, c.nodes.own() + ": the proxy or server at this address does not support TLS 1.3, which clients of abad require"}}
	}
	return whole
}

func (c *Client) protocol(format string, args ...any) error {
	return fmt.Errorf("%s: %w: %w", c.nodes.own(), ErrProtocol, c.discreet(fmt.Errorf(format, args...)))
}

// noTLS13 is the error of a handshake that found no common version. Nodes have TLS 1.3, so the server is a proxy.
type noTLS13 struct{ hidden }

// hidden is an error with another text, such as one that has lost a secret.
type hidden struct {
	error
	text string
}

func (h hidden) Error() string { return h.text }

func (h hidden) Unwrap() error { return h.error }

// discreet hides tokens in an error that repeats what a server has said.
func (c *Client) discreet(err error) error {
	if shown := text.Hide(err.Error(), c.whole().token); shown != err.Error() {
		return hidden{err, shown}
	}
	return err
}

// neverSent reports whether the server cannot have received any part of the request.
func neverSent(err error) bool {
	return notListening(err) || untrusted(err) || errors.As(err, new(noTLS13)) || errors.As(err, new(unsent))
}

// notListening reports whether the client could not connect.
func notListening(err error) bool {
	op, ok := errors.AsType[*net.OpError](err)
	return ok && op.Op == "dial"
}

// proxied is the error of a request that had to go through a proxy. The node may be well.
type proxied struct {
	error
	hint string
}

func (p *proxied) Unwrap() error { return p.error }

// nameProxy names the proxy that a request went through, if there is one.
func nameProxy(req *http.Request, err error) error {
	proxy, bad := http.ProxyFromEnvironment(req)
	if bad != nil {
		return &proxied{errors.New("invalid proxy address"), "HTTP_PROXY or HTTPS_PROXY in the environment is not a valid URL"}
	}
	if proxy == nil {
		return err
	}
	if whole, ok := errors.AsType[*url.Error](err); ok {
		err = whole.Err
	}
	if op, ok := errors.AsType[*net.OpError](err); ok && op.Op == "proxyconnect" {
		err = errors.New(op.Err.Error()) // a refused connection says nothing of the node's address
	}
	return &proxied{fmt.Errorf("through the proxy %s: %w", proxy.Scheme+"://"+proxy.Host, err), aroundProxy(req)}
}

func aroundProxy(req *http.Request) string {
	return fmt.Sprintf("the proxy is set in the environment: NO_PROXY=%s bypasses it", req.URL.Hostname())
}

// localHint returns what to do about an error whose cause is on this machine, or "".
func localHint(err error) string {
	var proxy *proxied
	var name *net.DNSError
	switch {
	case untrusted(err):
		return "the node may be healthy: trust the CA that has issued its certificate, and use a host name that the certificate has"
	case errors.As(err, new(noTLS13)):
		return "enable TLS 1.3 at the proxy (ssl_protocols TLSv1.3 in nginx)"
	case errors.As(err, &proxy):
		return proxy.hint
	case errors.As(err, new(unread)):
		return unreadHint
	case errors.Is(err, http.ErrSchemeMismatch):
		return "the node serves plain http at this address: write http:// before its address"
	case errors.As(err, &name) && name.IsNotFound:
		return fmt.Sprintf("cannot resolve the host name %s: is it correct?", name.Name)
	case errors.As(err, &name):
		return "cannot resolve host names: this machine's DNS server does not respond or is not configured"
	case errors.Is(err, syscall.EMFILE), errors.Is(err, syscall.ENFILE):
		return "the node may be healthy: this process has reached its limit of open files (ulimit -n)"
	case errors.Is(err, syscall.ENETUNREACH), errors.Is(err, syscall.EHOSTUNREACH):
		return "the node may be healthy: there is no route from this machine to its address. Is the network up, or a VPN missing?"
	case errors.Is(err, syscall.EADDRNOTAVAIL), errors.Is(err, syscall.ENOBUFS):
		return "the node may be healthy: this machine has no port or memory left for another connection"
	case errors.Is(err, syscall.EACCES), errors.Is(err, syscall.EPERM):
		return "the node may be healthy: this machine blocks the connection. Check its firewall, or the sandbox of the service"
	}
	return ""
}
