package main

import (
	"crypto/tls"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"net/netip"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"time"

	"github.com/urfave/cli/v2"

	"abad/api"
	"abad/client"
	"abad/internal/base/access"
	"abad/internal/base/pace"
	"abad/internal/base/text"
	"abad/internal/lab"
	"abad/internal/member/home"
	"abad/internal/monitor/survey"
)

// defaultAPI is the API of node 0 in a cluster with the default ports.
const defaultAPI = "http://127.0.0.1:7500"

func apiFlag() cli.Flag {
	return &cli.StringFlag{Name: "api", Value: defaultAPI, EnvVars: []string{"ABAD_API"}, Usage: "`URL` of a node's API, or a comma-separated list for one cluster; if a node fails or lags, the next is used"}
}

func tokenFlag() cli.Flag {
	return &cli.StringFlag{Name: "token", EnvVars: []string{"ABAD_TOKEN"}, Usage: "API `TOKEN` from abad token issue or new; prefer ABAD_TOKEN, because other users can see command lines"}
}

func caFlag() cli.Flag {
	return &cli.StringFlag{Name: "ca", TakesFile: true, EnvVars: []string{"ABAD_CA"}, Usage: "`FILE` of TLS certificates to trust in addition to the system's"}
}

// freshFlag makes the reads of a command's client linearizable, see [accessFlags].
func freshFlag() cli.Flag {
	return &cli.BoolFlag{Name: "fresh", Usage: "linearizable read: see everything that any node has acknowledged, or fail; with several nodes in --api, f+1 must agree"}
}

// addAccessFlags adds --timeout and the flags for access to all commands that use an API.
func addAccessFlags(commands []*cli.Command) {
	for _, c := range commands {
		if hasFlag(c, "api") {
			addTargetFlags(c)
		}
		if hasFlag(c, "api") || hasFlag(c, "cluster") && c.Name != "verify" { // which is offline
			addTimeout(c)
			c.Flags = append(c.Flags, tokenFlag(), caFlag())
		}
		addAccessFlags(c.Subcommands)
	}
}

func newClient(c *cli.Context) (*client.Client, error) { return newClientWith(c, client.Config{}) }

// newOwnClient is newClient for what concerns a single node.
func newOwnClient(c *cli.Context) (*client.Client, error) {
	node, err := newClient(c)
	if err == nil && !oneNode(c.String("api")) {
		fmt.Fprintf(c.App.ErrWriter, "abad: this command applies to a single node, so it uses only the first address, %s\n", node.URL())
	}
	return node, err
}

// newClientWith is newClient with the Key, Attempts, Blocks and Fresh of conf.
func newClientWith(c *cli.Context, conf client.Config) (*client.Client, error) {
	conf.Notify = noticePrinter(c.App)
	api, err := clientAt(c, c.String("api"), conf)
	if err != nil && !errors.As(err, new(usageError)) {
		return nil, usageError{fmt.Errorf("--api: %w", err)}
	}
	return api, err
}

// noticePrinter prints a notice once, although a command can use several clients in a row that each give it.
func noticePrinter(app *cli.App) func(client.Notice) {
	told, ok := app.Metadata["notices"].(*pace.Throttle[string])
	if !ok {
		told = &pace.Throttle[string]{Period: time.Minute / 2} // a client's reminder after a minute gets through
		app.Metadata["notices"] = told
	}
	return func(n client.Notice) {
		kind := n.String()
		if n.Stale {
			kind = n.URL // the node's reasons change from one answer to the next
		}
		if due, _ := told.Allow(kind, time.Now()); due {
			fmt.Fprintln(app.ErrWriter, "abad:", n)
		}
	}
}

// clientAt returns a client for the node at url, or for several nodes with commas
// between their URLs. It uses --token and --ca.
func clientAt(c *cli.Context, url string, more client.Config) (*client.Client, error) {
	conf, err := accessFlags(c)
	if err != nil {
		return nil, err
	}
	if urls := text.List(url); len(urls) > 0 {
		conf.URL, conf.Others, conf.Members = urls[0], urls[1:], pins(c, urls...)
	}
	if dir := clientHome(c); dir != "" {
		settings, err := home.ReadConfig(dir)
		if err == nil {
			err = trustHome(c, &conf, dir, settings)
		}
		if err != nil {
			return nil, err
		}
	}
	conf.Key, conf.Attempts, conf.Notify = more.Key, more.Attempts, more.Notify
	conf.Blocks, conf.Fresh = more.Blocks, conf.Fresh || more.Fresh
	return client.New(conf)
}

// currentStatus returns a status for a command that prints something else, and warns if it may be out of date.
func currentStatus(c *cli.Context, node *client.Client) (api.Status, error) {
	status, err := node.Status(c.Context)
	if err == nil && !status.Ready && len(status.Unready) > 0 && !c.Bool("fresh") {
		fmt.Fprintf(c.App.ErrWriter, "abad: the answer may be out of date: the node is not ready: %s\n", text.Printable(strings.Join(status.Unready, "; ")))
	}
	return status, err
}

// accessFlags reads --token and --ca, and --records and --fresh if the command has them.
func accessFlags(c *cli.Context) (client.Config, error) {
	conf := client.Config{Token: c.String("token"), Records: c.Bool("records"), Fresh: c.Bool("fresh")}
	if name := c.String("ca"); name != "" {
		pool, err := access.Trusted(name)
		if err != nil {
			return conf, usageError{fmt.Errorf("--ca: %w", err)}
		}
		conf.RootCAs = pool
	}
	return conf, nil
}

// port matches a URL that has one.
var port = regexp.MustCompile(`:[0-9]+(/|,|$)|^[0-9]+$`)

// overQuota marks the refusal of a value that would be that of the next ones too.
type overQuota struct{ error }

// apiError turns an error of the client into a message for the user, with a hint.
func apiError(url string, err error) error {
	var unsettled *client.Unsettled
	var refused *client.Error
	var certificate *tls.CertificateVerificationError
	switch {
	case err == nil:
		return nil
	case errors.As(err, &unsettled) && errors.As(err, &refused) && refused.Status == http.StatusGone:
		return hintf(err, "its id has expired, and too few nodes can tell whether the log has it: submit it again with --id %s, and list nodes that keep all blocks in --api", unsettled.ID)
	case errors.As(err, &unsettled) && errors.As(err, &refused) && (refused.Status == http.StatusTooEarly || refused.Status == http.StatusConflict):
		return hintf(err, "a faulty node could still append it under this id, so resubmitting it under a new id could duplicate it; without --id, abad submit generates ids that always work")
	case errors.As(err, &unsettled) && errors.As(err, &refused) && (refused.Status == http.StatusUnauthorized || refused.Status == http.StatusForbidden):
		return hintf(err, "submit it again with --id %s and a token that may submit, to find out: it will be in the log only once", unsettled.ID)
	case errors.As(err, &unsettled) && errors.As(err, &refused) && refused.Status < http.StatusInternalServerError && refused.Hint != "":
		return hintf(err, "%s; submit it again with --id %s to find out: it will be in the log only once", refused.Hint, unsettled.ID)
	case errors.As(err, &unsettled):
		return hintf(err, "submit it again with --id %s to find out: it will be in the log only once", unsettled.ID)
	case errors.As(err, &refused) && refused.Status == http.StatusUnauthorized:
		return hintf(errors.New(refused.Message), "%s", tokenHint(refused))
	case errors.As(err, &certificate):
		return hintf(err, "%s", certificateHint(certificate))
	case errors.As(err, &refused):
		if err = errors.New(refused.Message); refused.Code == api.CodeOverBudget {
			err = overQuota{err}
		}
		if refused.Code == api.CodePruned && refused.First > 0 { // the node's hint is in the terms of HTTP
			return hintf(err, "older values are only at a node or follower that keeps more blocks; for the others, use abad log --from %d, or --last N", refused.First)
		}
		if refused.Hint != "" {
			err = hintf(err, "%s", refused.Hint)
		}
		return err
	case errors.Is(err, syscall.ECONNREFUSED) && !port.MatchString(url):
		return hintf(fmt.Errorf("no node answers at %s: %w", url, syscall.ECONNREFUSED),
			"an address without a port uses the default HTTP or HTTPS port; add the node's port, as in http://127.0.0.1:%d", defaultAPIPort)
	case errors.Is(err, syscall.ECONNREFUSED):
		return hintf(fmt.Errorf("no node answers at %s: %w", url, syscall.ECONNREFUSED),
			"start one with abad local, or pass its URL with --api or ABAD_API")
	}
	if hint := client.Hint(err); hint != "" {
		return hintf(err, "%s", hint)
	}
	return err
}

// outwaitProxy repeats the start of a command that follows, while a proxy refuses it for now.
func outwaitProxy(c *cli.Context, start func() error) error {
	for {
		err := start()
		refused, is := errors.AsType[*client.Error](err)
		if is && refused.Code == api.CodeUnsure { // proxies may have kept the nodes from confirming their key
			refused, is = errors.AsType[*client.Error](refused.Unwrap())
		}
		if !is || !refused.Passing() || refused.Code != "" { // a node's refusal has one
			return err
		}
		noticePrinter(c.App)(client.Notice{URL: c.String("api"), Err: refused, Waiting: true})
		if pace.Sleep(c.Context, min(max(refused.RetryAfter, time.Second), time.Minute)) != nil {
			return err
		}
	}
}

// tokenHint says how to get a token that a node accepts.
func tokenHint(refused *client.Error) string {
	if refused.Code == "" && strings.Contains(refused.Hint, "proxy") { // no token would help
		return refused.Hint
	}
	if strings.Contains(refused.Hint, "abad token issue") || strings.Contains(refused.Hint, home.ClusterFile) { // about a member token
		return refused.Hint
	}
	return "pass one with --token or ABAD_TOKEN; a member's operator creates it with abad token issue, or abad token new for one node"
}

func clusterFlag() *cli.StringFlag {
	return &cli.StringFlag{Name: "cluster", TakesFile: true,
		Usage: "all nodes, given as cluster.toml, the directory of their homes, one home, comma-separated API URLs, or a file with one URL per line"}
}

// clusterTargets returns clients for all nodes. The caller closes them.
func clusterTargets(c *cli.Context) ([]survey.Target, error) {
	places, err := clusterPlaces(c.String("cluster"))
	if err != nil {
		return nil, err
	}
	if err := beOperator(c); err != nil {
		return nil, err
	}
	var targets []survey.Target
	for _, p := range places {
		api, err := clientAt(c, p.url, client.Config{})
		if err != nil {
			return nil, usageError{fmt.Errorf("--cluster: %w", err)}
		}
		targets = append(targets, survey.Target{Name: p.url, Client: api, Node: int(p.owner.Node), Cluster: p.owner.Cluster})
	}
	return targets, nil
}

// ownNodes returns the URLs of all nodes, for a command that writes. It fails if somebody else answers at
// one of them.
func ownNodes(c *cli.Context) (urls []string, err error) {
	targets, err := clusterTargets(c)
	if err != nil {
		return nil, err
	}
	defer closeTargets(targets)
	for _, a := range survey.Ask(c.Context, targets).Answers {
		if errors.Is(a.Err, survey.ErrStranger) {
			return nil, hintf(fmt.Errorf("%s: %w", a.Name, a.Err), strangerHint)
		}
		urls = append(urls, a.Name)
	}
	return urls, nil
}

// strangerHint is the way out if somebody else has the address of a node.
const strangerHint = "stop the process at that address, or move this cluster to other ports: set listen and api in each home's config.toml"

// ofCluster fails if the node at url is in another cluster than a cluster.toml. It knows nothing of a bare key.
func ofCluster(key, url string, st api.Status) error {
	if !strings.HasSuffix(key, ".toml") {
		return nil
	}
	roster, err := home.ReadRoster(key)
	if err != nil {
		return err
	}
	if err := (survey.Target{Node: -1, Cluster: roster.Cluster}).Check(st); err != nil {
		return hintf(fmt.Errorf("%s: %w", url, err), "--api and --key must refer to the same cluster; %s belongs to cluster %s", key, roster.Cluster.Short())
	}
	return nil
}

// beOperator takes the token and the certificate of abad init --tls from --cluster, unless others are
// given.
func beOperator(c *cli.Context) error {
	ofMember := access.Token(text.Trim(c.String("token"))).OfMember() // it still needs the certificates
	if c.IsSet("token") && !ofMember || c.IsSet("ca") {
		return nil
	}
	dir := c.String("cluster")
	info, err := os.Stat(dir)
	if err != nil {
		return nil // these are URLs
	}
	if !info.IsDir() {
		dir = filepath.Dir(dir)
	}
	for _, near := range []string{"", home.OperatorDir, filepath.Join("..", home.OperatorDir)} {
		if o, ok := home.ReadOperator(filepath.Join(dir, near)); ok && ofMember {
			return c.Set("ca", o.CA)
		} else if ok {
			return errors.Join(c.Set("token", o.Token), c.Set("ca", o.CA))
		}
	}
	return nil
}

func closeTargets(targets []survey.Target) {
	for _, t := range targets {
		t.Client.Close()
	}
}

// place is where a node should answer.
type place struct {
	url   string
	owner home.Identity
}

// clusterPlaces reads --cluster. A list of URLs can have any order, and does not say whose they are.
func clusterPlaces(spec string) ([]place, error) {
	info, err := os.Stat(spec)
	switch {
	case err == nil && !info.IsDir() && strings.HasSuffix(spec, ".toml"):
		return rosterPlaces(spec)
	case spec == text.Dash, err == nil && !info.IsDir():
		urls, err := readURLs(spec)
		return anybodys(urls), err
	case errors.Is(err, fs.ErrNotExist) && !strings.ContainsAny(spec, ":,"):
		return nil, usagef("--cluster: %s is neither a directory nor a URL", spec)
	case err != nil:
		urls := text.List(spec)
		if len(urls) == 0 {
			return nil, usagef("--cluster: %q contains no URL", spec) // no nodes would count as healthy
		}
		return anybodys(urls), nil
	}
	homes, err := lab.Find(spec)
	if err != nil {
		return nil, err
	}
	if len(homes) > 0 {
		return placesOf(homes), nil
	}
	file := filepath.Join(spec, home.ClusterFile)
	_, operator := home.ReadOperator(spec)
	if _, err := os.Stat(file); err != nil && !operator {
		return nil, usagef("--cluster: %s contains neither node homes nor a %s", spec, home.ClusterFile)
	}
	return rosterPlaces(file)
}

func anybodys(urls []string) (places []place) {
	for _, url := range urls {
		places = append(places, place{url, home.Identity{Node: -1}})
	}
	return places
}

func placesOf(homes []lab.Home) (places []place) {
	for _, h := range homes {
		places = append(places, place{h.API, h.Owner})
	}
	return places
}

// rosterPlaces returns the APIs of the nodes in a roster. Whose is which may have changed since: when a member leaves,
// those after it get new numbers.
func rosterPlaces(file string) (places []place, err error) {
	roster, err := home.ReadRoster(file)
	var urls []string
	if o, ok := home.ReadOperator(filepath.Dir(file)); ok { // they may be newer than the roster
		urls, err = o.URLs, nil
	} else if err == nil {
		urls, err = rosterURLs(file, roster)
	}
	for _, url := range urls {
		places = append(places, place{url, home.Identity{Cluster: roster.Cluster, Node: -1}})
	}
	return places, err
}

// rosterURLs returns the URLs of the APIs from a roster. If it does not have them, the files for
// clients may, or the homes beside this one if the cluster runs on one machine.
func rosterURLs(file string, roster home.Roster) (urls []string, err error) {
	missing, here := -1, true
	for i, n := range roster.Nodes {
		if n.API == "" && missing < 0 {
			missing = i
		}
		at, err := netip.ParseAddrPort(n.Addr)
		here = here && err == nil && at.Addr().IsLoopback()
		urls = append(urls, home.APIURL(n.API))
	}
	if missing < 0 {
		return urls, nil
	}
	above := filepath.Join(filepath.Dir(file), "..")
	if o, ok := home.ReadOperator(filepath.Join(above, home.OperatorDir)); ok {
		return o.URLs, nil
	}
	if homes, err := lab.Find(above); here && err == nil && len(homes) == len(urls) {
		urls = nil
		for _, h := range homes {
			urls = append(urls, h.API)
		}
		return urls, nil
	}
	return nil, hintf(fmt.Errorf("--cluster: %s has no API address for node %d", file, missing),
		"add api = \"HOST:PORT\" to every [[node]], or pass a comma-separated list of API URLs")
}

// readURLs reads a file with one URL per line.
func readURLs(file string) (urls []string, err error) {
	data, err := text.Read(file, maxURLs)
	if err != nil {
		return nil, err
	}
	if urls, err = text.Column(data); err != nil {
		return nil, fmt.Errorf("%s: %w", text.FileName(file), err)
	}
	if len(urls) == 0 {
		return nil, fmt.Errorf("%s contains no URL", text.FileName(file))
	}
	return urls, nil
}

// maxURLs has room for 256 of the longest names, with comments.
const maxURLs = 256 << 10
