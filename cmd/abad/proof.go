package main

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"strings"

	"github.com/urfave/cli/v2"

	"abad/api"
	"abad/batch"
	"abad/client"
	"abad/coin"
	"abad/internal/c2sp"
	"abad/internal/home"
	"abad/internal/text"
	"abad/proof"
	"abad/seal"
)

// Limits of the files that abad verify reads.
const (
	maxProofFile = 64 << 20 // three times the largest value
	maxKeyFile   = 4 << 20  // as much of a roster as a node reads
)

func proofCommand() *cli.Command {
	return &cli.Command{
		Name:      "proof",
		Usage:     "get the proof that a value is in the log",
		UsageText: "abad proof [--api URL] [--format tlog] ID",
		Description: "It prints the proof as JSON. Anybody who has it and the cluster's public key can check it with\n" +
			"abad verify, without a node. That of a sealed value has its opening, which shows the text.\n\n" +
			"A follower with --tiles also has proofs in the format tlog, c2sp.org/tlog-proof, which programs\n" +
			"for transparency logs check. Such a proof does not contain the value.\n\n" +
			"Examples:\n   abad proof 1f0e...9c > proof.json\n   abad proof --api 7700 --format tlog 1f0e...9c > value.tlog-proof",
		Flags:  []cli.Flag{apiFlag(), &cli.StringFlag{Name: "format", Value: "json", Usage: "`FORMAT` of the proof: json or tlog"}},
		Action: printProof,
	}
}

func printProof(c *cli.Context) error {
	if c.NArg() != 1 {
		return hintf(notOne(c, "ID"), "abad submit prints the ids of values")
	}
	format := c.String("format")
	if format != "json" && format != "tlog" {
		return usagef("--format: %q is neither json nor tlog", format)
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
	if format == "tlog" {
		err = printTlogProof(c, node, id)
	} else {
		err = printJSONProof(c, node, id)
	}
	var refused *client.Error
	if errors.As(err, &refused) && refused.Status == http.StatusNotFound && digits.UnmarshalText([]byte(given)) != nil {
		return hintf(fmt.Errorf("no value with the id %q is in the log", given), "abad submit prints the id of each value")
	}
	return apiError(c.String("api"), err)
}

func printJSONProof(c *cli.Context, node *client.Client, id batch.ValueID) error {
	p, err := node.Proof(c.Context, id)
	if err != nil {
		return err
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
		UsageText: "abad verify --key KEY --proof FILE [VALUE]\nabad verify --policy FILE --proof FILE VALUE",
		Description: "KEY is the cluster's public key (192 hexadecimal digits) or its cluster.toml. Get it from\n" +
			"somebody you trust, not from the node that gave you the proof. If you pass VALUE, it must be the\n" +
			"proved value. If not, the proved value is printed. For a sealed value that is its text, if the\n" +
			"proof has the opening and KEY is not younger than the value.\n\n" +
			"FILE can also be a decision from abad decision --json, whose VALUE is yes or no, or what abad\n" +
			"attest --json prints.\n\n" +
			"A proof of a transparency log needs VALUE or --file, and the log's policy in place of KEY.\n\n" +
			"Examples:\n   abad verify --key cluster.toml --proof proof.json hello\n" +
			"   abad verify --policy policy --proof app.tlog-proof --file app.tar.gz\n" +
			"   abad decision launch --json | abad verify --key cluster.toml --proof - yes",
		Flags: []cli.Flag{
			keyFlag(),
			&cli.StringFlag{Name: "proof", Usage: "`FILE` with the proof, or - for standard input"},
			&cli.StringFlag{Name: "policy", TakesFile: true, Usage: "`FILE` with the policy of a transparency log, from somebody you trust"},
			&cli.StringFlag{Name: "file", TakesFile: true, Usage: "with --policy: the value is the contents of `FILE`, or of standard input for -"},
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
	case c.String("policy") != "" && name != "":
		return verifyTlog(c)
	case c.IsSet("file") && name != "":
		return hintf(usagef("--file needs --policy"), "other proofs contain their value, and abad verify prints it")
	case c.String("key") == "" && c.String("policy") == "":
		return hintf(usagef("--key is missing"), "it is the cluster's public key, or its cluster.toml from somebody you trust. A .tlog-proof needs --policy instead")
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
	if c2sp.IsProof(data) {
		return hintf(usagef("%s is the proof of a transparency log, and needs --policy", text.FileName(name)), "followers have the file policy beside their tiles. Get it from somebody you trust")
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
