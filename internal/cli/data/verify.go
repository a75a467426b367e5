package data

import (
	"bufio"
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/urfave/cli/v2"

	"abad/api"
	"abad/batch"
	"abad/coin"
	"abad/internal/base/text"
	"abad/internal/cli/command"
	"abad/internal/cli/connect"
	"abad/internal/member/home"
	"abad/internal/transparency/c2sp"
	"abad/proof"
	"abad/seal"
	"abad/topic"
)

// maxProofFile has room for the largest value, its proof, and that of the index in the largest block.
const maxProofFile = 64 << 20

const indexUnproved = "its index in the block is not proved: the proof is from an older release, or the block is from the first release"

func VerifyCommand() *cli.Command {
	return &cli.Command{
		Name:      "verify",
		Usage:     "verify a proof offline",
		UsageText: "abad verify (--key KEY | --cluster FILE) --proof FILE [OPTIONS]\n   [VALUE | --file FILE]\nabad verify --policy FILE --proof FILE [--json] (VALUE | --file FILE)",
		Description: "KEY is the cluster's public key (192 hexadecimal digits) or its cluster.toml. Get it from a source\n" +
			"that you trust, not from the node that supplied the proof. If you pass VALUE, it must match the\n" +
			"value in the proof. Without VALUE, the verified value is printed. For a sealed value this is the\n" +
			"plaintext, provided that the proof includes the opening, and KEY is either a cluster.toml or a key\n" +
			"that is no newer than the value.\n\n" +
			"The proof can also be a decision from abad decision --json, whose VALUE is yes or no, or an\n" +
			"attestation from abad attest --json.\n\n" +
			"For a proof from abad proof --topic or from a library, the entries are printed as by abad log --topic.\n" +
			"Standard error has the changes of the owner and the writers, and says what is proved: the whole topic\n" +
			"up to a block, its absence, a range, or a single entry. With --json, the last line says so. Entries\n" +
			"are printed as they are checked, so always test the exit code. It is 1 if values are missing from the\n" +
			"proof, because they may be withheld as well as pruned.\n\n" +
			"Whoever makes a proof chooses what it covers, so say what you expect. --topic accepts only the proof\n" +
			"of that whole topic, with its changes. With --from, --to, --since or --until, the proof must cover that\n" +
			"range instead, and only its entries are printed.\n\n" +
			"A transparency log proof requires VALUE or --file, and the log's policy instead of KEY.\n\n" +
			"Examples:\n   abad verify --key cluster.toml --proof proof.json hello\n" +
			"   abad verify --key cluster.toml --proof proof.json --file contract.pdf\n" +
			"   abad verify --key cluster.toml --proof audit.proof --topic audit\n" +
			"   abad verify --cluster cluster.toml --proof jan.proof --topic audit \\\n      --since 2027-01-01 --until 2027-02-01\n" +
			"   abad verify --policy policy --proof app.tlog-proof --file app.tar.gz\n" +
			"   abad decision launch --json | abad verify --key cluster.toml --proof - yes",
		Flags: []cli.Flag{
			connect.KeyFlag(),
			&cli.StringFlag{Name: "cluster", TakesFile: true, EnvVars: []string{connect.ClusterVariable}, Usage: "the cluster's membership `FILE` (cluster.toml), in place of --key; no node is asked"},
			&cli.StringFlag{Name: "proof", Usage: "proof `FILE`, or - for standard input"},
			&cli.StringFlag{Name: "policy", TakesFile: true, Usage: "policy `FILE` of a transparency log, from a source that you trust"},
			&cli.StringFlag{Name: "file", TakesFile: true, Usage: "read the value from `FILE`, or from standard input if FILE is -"},
			topicFlag("fail unless the proof is of the whole topic `NAME`, of its absence, or of the given range of it"),
			&cli.StringFlag{Name: "from", Usage: "demand all entries from the one with this `NUMBER`"},
			&cli.StringFlag{Name: "to", Usage: "demand all entries up to the one with this `NUMBER`"},
			&cli.StringFlag{Name: "since", Usage: "demand all entries from a `TIME` like 2027-01-31T12:00:00Z, a date (UTC), or a duration like 24h or 7d ago"},
			&cli.StringFlag{Name: "until", Usage: "demand all entries before a `TIME`, written as for --since"},
			&cli.BoolFlag{Name: "allow-missing", Usage: "accept the proof of a topic even if values are missing from it"},
			signersFlag(),
			&cli.BoolFlag{Name: "json", Usage: "print the verified facts as JSON"},
		},
		Action: command.MaxArgs(1, verify),
	}
}

// topicOnlyFlag returns the first given flag that applies only to the proof of a topic, or "".
func topicOnlyFlag(c *cli.Context) string {
	for _, name := range slices.Concat([]string{"topic"}, rangeFlagNames, []string{"allow-missing", "signers"}) {
		if connect.Typed(c, name) {
			return name
		}
	}
	return ""
}

// verifyingTrust reads --key or --cluster. The command line comes before variables, and ABAD_KEY before ABAD_CLUSTER.
func verifyingTrust(c *cli.Context) (connect.Trust, error) {
	if connect.Typed(c, "key") && connect.Typed(c, "cluster") {
		return connect.Trust{}, command.Usagef("give either --key or --cluster")
	} else if c.String("key") != "" && !connect.Typed(c, "cluster") {
		return connect.ReadTrust(c.String("key"))
	}
	roster, err := home.ReadRoster(connect.MembershipFile(c.String("cluster")))
	if err != nil {
		return connect.Trust{}, command.Hintf(command.Usagef("--cluster: %w", err), "every member has cluster.toml in its home, and it is not secret")
	}
	return connect.Trust{Key: roster.Group.PublicKey(), Roster: &roster}, nil
}

func verify(c *cli.Context) error {
	name, topicOnly := c.String("proof"), topicOnlyFlag(c)
	if c.IsSet("topic") {
		if _, err := topicName(c); err != nil {
			return err
		}
	}
	switch {
	case c.String("policy") != "" && topicOnly != "":
		return command.Usagef("--policy cannot be combined with --%s", topicOnly)
	case c.String("policy") != "" && connect.Typed(c, "cluster"):
		return command.Usagef("--policy cannot be combined with --cluster")
	case c.String("policy") != "" && name != "":
		return verifyTlog(c)
	case c.String("key") == "" && c.String("cluster") == "" && c.String("policy") == "":
		return command.Hintf(command.Usagef("--key is missing"), "it is the cluster's public key, or its cluster.toml from a source that you trust. A .tlog-proof needs --policy instead")
	case name == "":
		return command.Hintf(command.Usagef("--proof is missing"), "abad proof ID >proof.json gets the proof of a value")
	case c.IsSet("file") && c.NArg() == 1:
		return command.Usagef("give either VALUE or --file")
	case name == text.Dash && c.String("file") == text.Dash:
		return command.Usagef("--proof and --file cannot both be standard input")
	}
	v := verifier{Context: c, given: c.IsSet("file") || c.NArg() == 1, value: []byte(c.Args().First())}
	r, err := parseRange(c)
	if err != nil {
		return err
	} else if v.wanted, err = checkedRange(r); err != nil {
		return err
	} else if v.trust, err = verifyingTrust(c); err != nil {
		return err
	}
	file, err := text.Open(name)
	if err != nil {
		return err
	}
	defer file.Close()
	if c.IsSet("file") {
		if v.value, err = readValue(c.String("file")); err != nil {
			return err
		}
	}
	in := bufio.NewReader(file)
	if head, _ := in.Peek(in.Size()); topicPage.Match(text.Clean(head)) { // reading on repeats an error
		return v.topic(in)
	}
	data, err := text.ReadFrom(in, name, maxProofFile)
	if err != nil {
		return err
	}
	if c.IsSet("topic") {
		return command.Hintf(fmt.Errorf("%s is not the proof of a topic", text.FileName(name)), "abad proof --topic %s prints one", c.String("topic"))
	} else if topicOnly != "" {
		return fmt.Errorf("%s is not the proof of a topic, which --%s needs", text.FileName(name), topicOnly)
	}
	if c2sp.IsProof(data) {
		return command.Hintf(command.Usagef("%s is the proof of a transparency log, and needs --policy", text.FileName(name)), "followers publish the file policy next to their tiles. Get it from a source that you trust")
	}
	if err := checkMembers(data); err != nil {
		return err
	}
	const proofHint = "abad proof ID prints one, and so do abad decision NAME --json and abad attest TOPIC --json"
	var kind struct {
		Proof       json.RawMessage
		Certificate json.RawMessage
	}
	var decided api.Decision
	var attested api.Attestation
	var claim openedProof
	switch err = text.JSON(data, &kind); {
	case err != nil:
	case bytes.HasPrefix(kind.Proof, []byte("{")):
		if err = text.JSON(data, &decided); err == nil {
			return v.decision(decided)
		}
	case len(kind.Certificate) > len(`null`):
		if err = text.JSON(data, &attested); err == nil {
			return v.attestation(attested)
		}
	case kind.Proof != nil:
		err = text.JSON(data, &claim)
	}
	if err != nil {
		return command.Hintf(fmt.Errorf("%s is not a proof: %w", text.FileName(name), err), proofHint)
	}
	if len(claim.Proof.Proof) == 0 {
		return command.Hintf(fmt.Errorf("%s is not a proof", text.FileName(name)), proofHint)
	}
	if seal.Is(claim.Value) && !bytes.Equal(v.value, claim.Value) {
		return v.sealed(claim)
	}
	return v.plain(claim.Proof)
}

// checkMembers refuses a document that other programs may read differently: Go takes the last of several members
// with one name, in any case.
func checkMembers(data []byte) error {
	d, seen := json.NewDecoder(bytes.NewReader(data)), map[string]bool{}
	if first, _ := d.Token(); first != json.Delim('{') {
		return nil // the caller says that it is no proof
	}
	for d.More() {
		token, _ := d.Token()
		name, _ := token.(string)
		if d.Decode(new(json.RawMessage)) != nil {
			return nil
		}
		odd := strings.ContainsFunc(name, func(r rune) bool { return r > unicode.MaxASCII || unicode.IsUpper(r) })
		if odd || seen[name] || len(seen) == maxMembers {
			return fmt.Errorf("%w: the JSON field %.40q is duplicated, is not lowercase, or exceeds the field limit (step: %s)", proof.ErrInvalid, name, proof.StepEncoding)
		}
		seen[name] = true
	}
	return nil
}

// maxMembers is several times what a document has.
const maxMembers = 64

// verifier checks a document, and says what it proves.
type verifier struct {
	*cli.Context
	trust  connect.Trust
	wanted proof.Range // of a topic
	given  bool        // the user has named the value
	value  []byte
}

// say prints what is proved: as JSON, or else the value unless the user has given it.
func (v verifier) say(proved any, value []byte) (err error) {
	if v.Bool("json") {
		return json.NewEncoder(v.App.Writer).Encode(proved)
	}
	if !v.given {
		_, err = command.Verbatim(v.App.Writer).Write(value)
	}
	return err
}

func (v verifier) checkValue(claim api.Proof) error {
	return v.trust.Check(func(key *coin.PublicKey) error { return proof.CheckValue(key, claim) })
}

func (v verifier) plain(claim api.Proof) error {
	proved := claim.Value
	if v.given {
		claim.Value = v.value
	}
	if err := v.checkValue(claim); err != nil {
		if entry, other := topic.Parse(proved); other == nil && !bytes.Equal(claim.Value, proved) {
			return command.Hintf(err, "the proof's value is a signed entry, with its header and signature; to prove its text, use abad proof --topic %s NUMBER", entry.Topic)
		}
		return v.respelt(err, proved)
	}
	return v.sayValue(claim, nil)
}

// respelt adds a hint to the error of a check, if the user's value is the document's as another program saves it.
func (v verifier) respelt(err error, value []byte) error {
	plain := func(data []byte) string { return text.Trim(string(text.Clean(data))) }
	if !v.given || bytes.Equal(v.value, value) || plain(v.value) != plain(value) {
		return err
	}
	return command.Hintf(err, "your value differs from the proof's only in line endings, surrounding whitespace or encoding, but every byte counts")
}

// sealed prints the value as it is if the proof does not show its text.
func (v verifier) sealed(document openedProof) error {
	shown, err := []byte(nil), v.checkValue(document.Proof)
	if err != nil {
		return err
	}
	if err = errors.New("the proof has no opening"); document.Opening != "" {
		shown, err = textOf(v.trust, document)
	}
	switch {
	case errors.Is(err, proof.ErrInvalid):
		return err
	case err != nil && v.given:
		return command.Hintf(fmt.Errorf("the value is sealed, and its plaintext cannot be verified: %w", err), "this requires the output of abad proof, and a cluster.toml or the key that the cluster had at the time")
	case err != nil:
		fmt.Fprintf(v.App.ErrWriter, "abad: the value is sealed, and this is not its plaintext: %v\n", err)
		return v.sayValue(document.Proof, nil)
	case v.given && !bytes.Equal(v.value, shown):
		return v.respelt(errOtherText, shown)
	}
	fmt.Fprintln(v.App.ErrWriter, "abad: the value was sealed, and the cluster has decrypted it to this plaintext")
	return v.sayValue(document.Proof, &shown)
}

// sayValue says that the proof of a value holds. opened is the text of a sealed one, or nil.
func (v verifier) sayValue(claim api.Proof, opened *[]byte) error {
	p, err := proof.Decode(claim.Proof)
	if err != nil {
		return err
	}
	proved := struct {
		Block uint64        `json:"block"`
		Index *uint64       `json:"index,omitempty"`
		Time  uint64        `json:"time"`
		ID    batch.ValueID `json:"id"`
		Value []byte        `json:"value"`
		Text  *[]byte       `json:"text,omitempty"`
	}{claim.Block, nil, p.Header.Time, claim.ID, claim.Value, opened}
	fmt.Fprintf(v.App.ErrWriter, "value %s is in block %d of the cluster with this key\n", claim.ID, claim.Block)
	if len(claim.IndexProof) > 0 {
		proved.Index = &claim.Index
		fmt.Fprintf(v.App.ErrWriter, "its position is %d.%d\n", claim.Block, claim.Index)
	} else {
		fmt.Fprintln(v.App.ErrWriter, indexUnproved)
	}
	if opened != nil {
		return v.say(proved, *opened)
	}
	return v.say(proved, claim.Value)
}

// decision takes yes or no as the value.
func (v verifier) decision(d api.Decision) error {
	if err := v.trust.Check(func(key *coin.PublicKey) error { return proof.CheckDecision(key, d) }); err != nil {
		return err
	}
	word := command.YesNo(*d.Value)
	if v.given {
		if vote, err := parseVote(string(text.Clean(v.value))); err != nil {
			return fmt.Errorf("the proved decision is %s, and %.40q is neither yes nor no", word, v.value)
		} else if vote != *d.Value {
			return fmt.Errorf("the proved decision is %s", word)
		}
	}
	fmt.Fprintf(v.App.ErrWriter, "%q is decided by the cluster with this key\n", d.Name)
	return v.say(map[string]any{"name": d.Name, "value": *d.Value}, []byte(word+"\n"))
}

func (v verifier) attestation(a api.Attestation) error {
	attested := a.Value
	if v.given {
		a.Value = v.value
	}
	if err := v.trust.Check(func(key *coin.PublicKey) error { return proof.CheckAttestation(key, a) }); err != nil {
		return v.respelt(err, attested)
	}
	fmt.Fprintf(v.App.ErrWriter, "%q is attested by the cluster with this key\n", a.Topic)
	return v.say(map[string]any{"topic": a.Topic, "value": a.Value}, append(a.Value, '\n'))
}
