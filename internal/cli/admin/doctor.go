package admin

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"syscall"
	"time"

	"github.com/urfave/cli/v2"

	"abad/api"
	"abad/client"
	"abad/internal/base/text"
	"abad/internal/cli/command"
	"abad/internal/cli/connect"
	"abad/internal/member"
	"abad/internal/member/home"
	"abad/internal/monitor/doctor"
	"abad/internal/monitor/survey"
	"abad/internal/node/offline"
	"abad/store"
)

func DoctorCommand() *cli.Command {
	return &cli.Command{
		Name:      "doctor",
		Usage:     "diagnose problems with a node",
		UsageText: "abad doctor --home DIR [OPTIONS]",
		Description: "Checks the keys, ports, peer connections, clock, UDP buffers, open file limit and disk, and suggests\n" +
			"fixes. If the node is stopped, it also reads the entire store, which can take a while. Run it as the\n" +
			"user that runs the node. The exit code is 1 if a check fails; warnings alone leave it at 0.\n\n" +
			"Example:\n   abad doctor --home cluster/node0",
		Flags: []cli.Flag{
			homeFlag(), connect.TokenFlag(),
			&cli.BoolFlag{Name: "json", Usage: "print a JSON object for each finding"},
		},
		Action: command.MaxArgs(0, runDoctor),
	}
}

func runDoctor(c *cli.Context) error {
	dir := c.String("home")
	if dir == "" {
		return command.Hintf(command.Usagef("--home is missing"), "it is the directory from which abad start runs the node")
	}
	report := doctor.Examine(c.Context, doctor.Patient{Dir: dir, Client: ownClient(c), Store: func(h *home.Home) (string, string, error) { return readStore(c.Context, h) }})
	if c.Context.Err() != nil {
		return c.Context.Err()
	}
	var findings bytes.Buffer // they quote files and flags
	if c.Bool("json") {
		out := json.NewEncoder(&findings)
		for _, f := range report {
			if err := out.Encode(f); err != nil {
				return err
			}
		}
	} else if err := report.Print(&findings); err != nil {
		return err
	}
	fmt.Fprint(c.App.Writer, text.Conceal(findings.String()))
	if n := report.Count(doctor.Fail); n > 0 {
		return fmt.Errorf("%d of %d checks failed", n, len(report))
	}
	return nil
}

// ownClient returns a client for the node of a home. It uses --token, and trusts the
// node's certificate.
func ownClient(c *cli.Context) func(*home.Home) (*client.Client, error) {
	return func(h *home.Home) (*client.Client, error) {
		conf := client.Config{URL: h.Config.OwnURL(), Token: c.String("token")}
		if err := connect.TrustHome(c, &conf, h.Dir, h.Config); err != nil {
			return nil, err
		}
		return client.New(conf)
	}
}

// readStore checks the whole store of a stopped node.
func readStore(ctx context.Context, h *home.Home) (found, do string, err error) {
	there, err := store.Exists(h.Data())
	switch {
	case err != nil:
		return "", command.WayOut(err), err
	case !there && h.First:
		return "there is none yet: the node has never run", "", nil
	case !there:
		return "", "put it back, or start the node: it fetches everything from its peers, and does not vote until that is safe",
			errors.New("it is missing, although the node has run before")
	}
	r, err := offline.Inspect(ctx, h.Data(), member.Keys(h.Roster), nil)
	if err == nil && len(r.Problems) > 0 {
		err = fmt.Errorf("%w: %s", store.ErrDamaged, r.Problems[0])
	}
	return fmt.Sprintf("%d blocks with %d values, all intact", r.Height, r.Values), command.WayOut(err), err
}

const (
	// healthPatience is how long to wait for the node.
	healthPatience = 5 * time.Second
	// longestHealth is more than any answer needs.
	longestHealth = 64 << 10
)

func HealthCommand() *cli.Command {
	return &cli.Command{
		Name:      "health",
		Usage:     "run a liveness or readiness probe against a node",
		UsageText: "abad health --home DIR [--ready] [--json]",
		Description: "The exit code is 0 if the node is alive (with --ready: ready), and 1 otherwise. Restart a node that\n" +
			"fails the liveness probe. Never restart a node because it is not ready: that also happens when its\n" +
			"peers are down. The command needs no token or keys.\n\n" +
			"Example:\n   abad health --home /var/lib/abad",
		Flags:  []cli.Flag{homeFlag(), &cli.BoolFlag{Name: "ready", Usage: "check readiness: whether the node can take part in consensus"}, &cli.BoolFlag{Name: "json", Usage: "print JSON (the default)"}},
		Action: command.MaxArgs(0, checkHealth),
	}
}

func checkHealth(c *cli.Context) error {
	if c.String("home") == "" {
		return command.Hintf(command.Usagef("--home is missing"), "pass --home DIR, or set ABAD_HOME")
	}
	conf, err := home.ReadConfig(c.String("home"))
	if err != nil {
		return err
	}
	url := conf.OwnURL() + "/healthz"
	if c.Bool("ready") {
		url = conf.OwnURL() + "/readyz"
	}
	request, err := http.NewRequestWithContext(c.Context, http.MethodGet, url, nil)
	if err != nil {
		return err
	}
	// Accept any certificate, even with a wrong name or an expired one. The request has
	// no secrets, and the answer only says whether the node is alive.
	node := http.Client{Timeout: healthPatience, Transport: &http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}}
	answer, err := node.Do(request)
	if errors.Is(err, syscall.ECONNREFUSED) {
		return fmt.Errorf("no node answers at %s: %w", conf.OwnURL(), syscall.ECONNREFUSED)
	}
	if err != nil {
		return err
	}
	defer answer.Body.Close()
	body, err := io.ReadAll(io.LimitReader(answer.Body, longestHealth))
	if err != nil {
		return err
	}
	said := text.Printable(string(bytes.TrimSpace(body)))
	if answer.StatusCode != http.StatusOK {
		var why api.Error
		if json.Unmarshal(body, &why) == nil && why.Error != "" {
			said = why.Error
		}
		return errors.New(said)
	}
	if err := ofHome(c.Context, c.String("home"), conf.OwnURL()); err != nil {
		return err
	}
	_, err = fmt.Fprintln(c.App.Writer, said)
	return err
}

// ofHome fails if another cluster has the node's address. It asks for what no node has to think about. One that
// wants a token, or is of an early release, does not say it, and counts as the right one.
func ofHome(ctx context.Context, dir, url string) error {
	ctx, cancel := context.WithTimeout(ctx, healthPatience)
	defer cancel()
	own := survey.Target{Node: -1, Cluster: home.Identify(dir).Cluster}
	node, err := client.New(client.Config{URL: url})
	if own.Cluster.IsZero() || err != nil {
		return nil
	}
	defer node.Close()
	eras, err := node.Eras(ctx)
	if err != nil {
		return nil
	}
	roster, err := home.ParseRoster("the membership from "+url, []byte(eras.Roster))
	if err != nil {
		return nil
	}
	return own.Check(api.Status{Cluster: roster.Cluster})
}
