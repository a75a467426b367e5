package main

import (
	"bufio"
	"bytes"
	"cmp"
	"context"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"os"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/urfave/cli/v2"

	"abad/api"
	"abad/batch"
	"abad/client"
	"abad/coin"
	"abad/internal/home"
	"abad/internal/text"
	"abad/proof"
	"abad/seal"
)

func logCommand() *cli.Command {
	return &cli.Command{
		Name:      "log",
		Usage:     "print the values in the log",
		UsageText: "abad log [OPTIONS]",
		Description: "Each line has block, index, id and value. Values that are not plain text are quoted. All nodes\n" +
			"have the same log.\n\n" +
			"Of a sealed value it shows the text, always in quotes and with the word sealed behind them. If\n" +
			"there is no text, the reason follows. With --json, these are the fields sealed and text.\n\n" +
			"Examples:\n   abad log\n   abad log --from 12 --limit 100 --json\n   abad log --follow --last 10",
		Flags: []cli.Flag{
			apiFlag(),
			&cli.StringFlag{Name: "from", Value: "1", Usage: "start at `BLOCK`, or at BLOCK.INDEX"},
			&cli.IntFlag{Name: "last", Usage: "start with the newest `N` values", DefaultText: "with the oldest"},
			&cli.IntFlag{Name: "limit", Usage: "print at most so many values", DefaultText: "all"},
			&cli.BoolFlag{Name: "follow", Aliases: []string{"f"}, Usage: "wait for new values, until ctrl-C or the limit"},
			&cli.BoolFlag{Name: "records", Usage: "also show the proposals of abad agree"},
			&cli.BoolFlag{Name: "json", Usage: "print a JSON object for each value, with the value in base64"},
		},
		Action: printLog,
	}
}

func printLog(c *cli.Context) error {
	if err := atMost(c, 0); err != nil {
		return err
	}
	from, err := api.ParsePosition(c.String("from"))
	if err != nil {
		return usageError{fmt.Errorf("--from: %w", err)}
	}
	for _, name := range []string{"limit", "last"} {
		if n := c.Int(name); n < 0 || n == 0 && c.IsSet(name) {
			return usagef("--%s: %d is not a number of values over 0", name, n)
		}
	}
	limit, last := c.Int("limit"), c.Int("last")
	if last > 0 && (c.IsSet("from") || limit > 0 && !c.Bool("follow")) {
		return usagef("--last says where to start and how many values to print, so it takes neither --from nor --limit")
	}
	node, err := newClient(c)
	if err != nil {
		return err
	}
	defer node.Close()
	out := bufio.NewWriter(c.App.Writer)
	count := 0
	write := func(e api.Entry) error {
		count++
		if c.Bool("json") {
			return writeEntry(out, e)
		}
		_, err := fmt.Fprintf(out, "%d %d %s %s\n", e.Block, e.Index, e.ID, content(e))
		return err
	}
	if last > 0 {
		var found int
		if from, found, err = findNewest(c, node, last); err != nil {
			return apiError(c.String("api"), err)
		}
		if found == 0 && !c.Bool("follow") {
			return nil
		}
		if !c.Bool("follow") {
			limit = found // and not those that come meanwhile
		}
	}
	if c.Bool("follow") {
		err = followLog(c.Context, node, from, limit, func(e api.Entry) error {
			return cmp.Or(write(e), out.Flush())
		})
	} else {
		err = readLog(c.Context, node, from, limit, write)
		err = cmp.Or(out.Flush(), err) // one that both have is told once
		if err == nil && count == 0 && !c.Bool("json") {
			fmt.Fprintf(c.App.ErrWriter, "abad: the log has no values from %s on\n", c.String("from"))
		}
	}
	return apiError(c.String("api"), err)
}

// writeEntry writes a line of JSON. Append is faster, but trusts the words in an entry, and these are a node's.
func writeEntry(out io.Writer, e api.Entry) error {
	if e.Type != "" || e.Sealed != "" || e.Opening != "" {
		return json.NewEncoder(out).Encode(e)
	}
	_, err := out.Write(append(e.Append(nil), '\n'))
	return err
}

// content shows what an entry says. No other value looks like a sealed one: if [plain] begins with a quote, it
// ends with one.
func content(e api.Entry) string {
	if e.Sealed == "" {
		return plain(e.Value)
	}
	return strconv.Quote(string(e.Text)) + " " + sealedNote(e.Sealed)
}

// findNewest returns where the last n values begin, and how many there are if the node has fewer. Any release can
// tell: it reads backwards, each time twice as many blocks.
func findNewest(c *cli.Context, node *client.Client, n int) (api.Position, int, error) {
	status, err := node.Status(c.Context)
	if err != nil {
		return api.Position{}, 0, err
	}
	var found []api.Position
	first, end := api.Position{Block: max(status.First, 1)}, api.Position{Block: status.Height + 1}
	for blocks := uint64(1); len(found) < n && first.Before(end); blocks *= 2 {
		from := first
		if end.Block-first.Block > blocks {
			from.Block = end.Block - blocks
		}
		var before []api.Position
		for at := from; at.Before(end); {
			page, err := node.Page(c.Context, at, 0)
			if err != nil {
				return at, 0, err
			}
			for _, e := range page.Values {
				if e.Position().Before(end) {
					before = append(before, e.Position())
				}
			}
			if at = page.Next; page.End() {
				break
			}
		}
		found, end = append(before, found...), from
	}
	if status.Behind > 0 {
		fmt.Fprintf(c.App.ErrWriter, "abad: this node is %d blocks behind, and lacks the newest values\n", status.Behind)
	}
	switch {
	case len(found) >= n:
		return found[len(found)-n], n, nil
	case status.First > 1:
		fmt.Fprintf(c.App.ErrWriter, "abad: this node has %d values: those before block %d were pruned\n", len(found), status.First)
	case len(found) == 0:
		fmt.Fprintln(c.App.ErrWriter, "abad: the log has no values yet")
	}
	return end, len(found), nil
}

// readLog passes values to each, from a position to the end of the log. limit is the
// largest number of values. 0: no limit.
func readLog(ctx context.Context, node *client.Client, from api.Position, limit int, each func(api.Entry) error) error {
	for left := limit; ; {
		page, err := node.Page(ctx, from, left)
		if err != nil {
			return err
		}
		for _, e := range page.Values {
			if err := each(e); err != nil {
				return err
			}
		}
		left -= len(page.Values)
		if page.End() || limit > 0 && left <= 0 {
			return nil
		}
		if from = page.Next; limit == 0 {
			left = 0
		}
	}
}

// followLog is like readLog, but waits for new values until ctx ends.
func followLog(ctx context.Context, node *client.Client, from api.Position, limit int, each func(api.Entry) error) error {
	// The stream would wait for a node that is down. This reports an error if it is
	// down from the start.
	status, err := node.Status(ctx)
	if err != nil {
		return err
	}
	node.Bind(status.Cluster)
	count := 0
	for e, err := range node.Stream(ctx, from) {
		if ctx.Err() != nil {
			return nil // ctrl-C is the normal end
		}
		if err == nil {
			err = each(e)
		}
		if err != nil {
			return err
		}
		if count++; count == limit {
			return nil
		}
	}
	return nil
}

// plain shows a value or a name so that a program can get its bytes back, which [text.Printable] does not allow: in
// quotes, unless it is a single printable line that does not look quoted.
func plain(value []byte) string {
	s := string(value)
	if s == "" || s[0] == '"' || !utf8.Valid(value) || strings.ContainsFunc(s, func(r rune) bool { return !unicode.IsPrint(r) }) {
		return strconv.Quote(s)
	}
	return s
}

// Limits of the files that abad verify reads.
const (
	maxProofFile = 64 << 20 // three times the largest value
	maxKeyFile   = 4 << 20  // as much of a roster as a node reads
)

func proofCommand() *cli.Command {
	return &cli.Command{
		Name:      "proof",
		Usage:     "get the proof that a value is in the log",
		UsageText: "abad proof [--api URL] ID",
		Description: "It prints the proof as JSON. Anybody who has it and the cluster's public key can check it with\n" +
			"abad verify, without a node. That of a sealed value has its opening, which shows the text.\n\n" +
			"Example:\n   abad proof 1f0e...9c > proof.json",
		Flags:  []cli.Flag{apiFlag()},
		Action: printProof,
	}
}

func printProof(c *cli.Context) error {
	if c.NArg() != 1 {
		return hintf(notOne(c, "ID"), "abad submit prints the ids of values")
	}
	given := c.Args().First()
	var digits batch.ValueID
	if trimmed := text.Trim(given); digits.UnmarshalText([]byte(trimmed)) == nil {
		given = trimmed // blanks count only in an id of other words
	}
	id, err := batch.ParseID(given)
	if err != nil {
		return usageError{fmt.Errorf("ID: %q: %w", given, err)}
	}
	node, err := newClient(c)
	if err != nil {
		return err
	}
	defer node.Close()
	p, err := node.Proof(c.Context, id)
	var refused *client.Error
	if errors.As(err, &refused) && refused.Status == http.StatusNotFound && digits.UnmarshalText([]byte(given)) != nil {
		return hintf(fmt.Errorf("no value with the id %q is in the log", given), "abad submit prints the id of each value")
	}
	if err != nil {
		return apiError(c.String("api"), err)
	}
	opening, err := openingOf(c.Context, node, p)
	if err != nil {
		fmt.Fprintf(c.App.ErrWriter, "abad: the proof does not show the text of this sealed value: %s\n", text.OneLine(err.Error()))
	}
	return json.NewEncoder(c.App.Writer).Encode(openedProof{p, opening})
}

func verifyCommand() *cli.Command {
	return &cli.Command{
		Name:      "verify",
		Usage:     "check a proof, offline",
		UsageText: "abad verify --key KEY --proof FILE [VALUE]",
		Description: "KEY is the cluster's public key (192 hexadecimal digits) or its cluster.toml. Get it from\n" +
			"somebody you trust, not from the node that gave you the proof. If you pass VALUE, it must be the\n" +
			"proved value. If not, the proved value is printed. For a sealed value that is its text, if the\n" +
			"proof has the opening and KEY is not younger than the value.\n\n" +
			"FILE can also be a decision from abad decision --json, whose VALUE is yes or no, or what abad\n" +
			"attest --json prints.\n\n" +
			"Examples:\n   abad verify --key cluster.toml --proof proof.json hello\n" +
			"   abad decision launch --json | abad verify --key cluster.toml --proof - yes",
		Flags: []cli.Flag{
			keyFlag(),
			&cli.StringFlag{Name: "proof", Usage: "`FILE` with the proof, or - for standard input"},
		},
		Action: verify,
	}
}

func keyFlag() cli.Flag {
	return &cli.StringFlag{Name: "key", EnvVars: []string{"ABAD_KEY"}, Usage: "the cluster's public `KEY` in hexadecimal, or its cluster.toml"}
}

// publicKey parses --key: digits, or a file with them or with a roster.
func publicKey(key string) (*coin.PublicKey, error) {
	if _, err := os.Stat(key); err == nil || key == text.Dash || strings.HasSuffix(key, ".toml") {
		content, err := text.Read(key, maxKeyFile)
		if err != nil {
			return nil, err
		}
		if bytes.ContainsRune(content, '=') || strings.HasSuffix(key, ".toml") {
			roster, err := home.ParseRoster(text.FileName(key), content)
			if err != nil {
				return nil, err
			}
			return roster.Group.PublicKey(), nil
		}
		key = string(content)
	}
	data, err := hex.DecodeString(text.Trim(key))
	if err == nil {
		var key *coin.PublicKey
		if key, err = coin.ParsePublicKey(data); err == nil {
			return key, nil
		}
	}
	return nil, hintf(usagef("--key: %v", err), "a key has 192 hexadecimal digits; cluster.toml of any node has it too")
}

func verify(c *cli.Context) error {
	if err := atMost(c, 1); err != nil {
		return err
	}
	name := c.String("proof")
	switch {
	case c.String("key") == "":
		return hintf(usagef("--key is missing"), "it is the cluster's public key, or its cluster.toml from somebody you trust")
	case name == "":
		return hintf(usagef("--proof is missing"), "abad proof ID >proof.json gets the proof of a value")
	}
	key, err := publicKey(c.String("key"))
	if err != nil {
		return err
	}
	data, err := text.Read(name, maxProofFile)
	if err != nil {
		return err
	}
	var decided api.Decision
	if err := json.Unmarshal(data, &decided); err == nil && decided.Proof != nil {
		return verifyDecision(c, key, decided)
	}
	var attested api.Attestation
	if err := json.Unmarshal(data, &attested); err == nil && attested.Certificate != "" {
		return verifyAttestation(c, key, attested)
	}
	var claim openedProof
	if err := json.Unmarshal(data, &claim); err != nil || len(claim.Proof.Proof) == 0 {
		return hintf(errors.Join(fmt.Errorf("%s is not a proof", text.FileName(name)), err), "abad proof ID prints one, and so do abad decision NAME --json and abad attest TOPIC --json")
	}
	return verifyValue(c, key, claim)
}

func verifyValue(c *cli.Context, key *coin.PublicKey, document openedProof) error {
	claim := document.Proof
	if seal.Is(claim.Value) && c.Args().First() != string(claim.Value) {
		return verifySealed(c, key, document)
	}
	if c.NArg() == 1 {
		claim.Value = []byte(c.Args().First())
	}
	if err := proof.CheckValue(key, claim); err != nil {
		return err
	}
	return sayProved(c, claim, claim.Value)
}

// sayProved says that a proof holds, and prints what it proves unless the user has given that.
func sayProved(c *cli.Context, claim api.Proof, value []byte) error {
	fmt.Fprintf(c.App.ErrWriter, "value %s is in block %d of the cluster with this key\n", claim.ID, claim.Block)
	if c.NArg() > 0 {
		return nil
	}
	_, err := verbatim(c.App.Writer).Write(value)
	return err
}

// verifyDecision checks the certificate of a decision. VALUE, if given, is yes or no.
func verifyDecision(c *cli.Context, key *coin.PublicKey, d api.Decision) error {
	if err := proof.CheckDecision(key, d); err != nil {
		return err
	}
	word := "no"
	if *d.Value {
		word = "yes"
	}
	if c.NArg() == 1 && c.Args().First() != word {
		return fmt.Errorf("the proof is of %s", word)
	}
	fmt.Fprintf(c.App.ErrWriter, "%q is decided by the cluster with this key\n", d.Name)
	if c.NArg() > 0 {
		return nil
	}
	_, err := fmt.Fprintln(c.App.Writer, word)
	return err
}

// verifyAttestation checks what f+1 nodes say. VALUE, if given, takes the place of the value in the
// file.
func verifyAttestation(c *cli.Context, key *coin.PublicKey, a api.Attestation) error {
	if c.NArg() == 1 {
		a.Value = []byte(c.Args().First())
	}
	if err := proof.CheckAttestation(key, a); err != nil {
		return err
	}
	fmt.Fprintf(c.App.ErrWriter, "%q is attested by the cluster with this key\n", a.Topic)
	if c.NArg() > 0 {
		return nil
	}
	_, err := fmt.Fprintln(verbatim(c.App.Writer), string(a.Value))
	return err
}
