package data

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/urfave/cli/v2"

	"abad/api"
	"abad/batch"
	"abad/client"
	"abad/internal/base/pace"
	"abad/internal/base/text"
	"abad/internal/cli/command"
	"abad/internal/transparency"
	"abad/internal/transparency/c2sp"
	"abad/internal/transparency/tiles"
)

// proofPatience is how long a follower is asked again that is catching up, or between two eras. It waits as long itself
// for a checkpoint.
const proofPatience = 30 * time.Second

func fetchTlogProof(c *cli.Context, follower *client.Client, id batch.ValueID) ([]byte, error) {
	slow := time.AfterFunc(3*time.Second, func() { fmt.Fprintln(c.App.ErrWriter, "abad: waiting for a checkpoint that includes the value") })
	defer slow.Stop()
	for began := time.Now(); ; {
		data, err := follower.TlogProof(c.Context, id)
		refused, ok := errors.AsType[*client.Error](err)
		if !ok || refused.Status != http.StatusServiceUnavailable || time.Since(began) >= proofPatience || pace.Sleep(c.Context, time.Second) != nil {
			return data, err
		}
	}
}

func printTlogProof(c *cli.Context, follower *client.Client, id batch.ValueID) error {
	data, err := fetchTlogProof(c, follower, id)
	if refused, ok := errors.AsType[*client.Error](err); ok && refused.Code == api.CodeUnknownPath {
		return command.Hintf(fmt.Errorf("%s runs a release without transparency logs", c.String("api")), "ask a follower that was started with --tiles")
	}
	if err != nil {
		return err
	}
	p, err := c2sp.ParseProof(data)
	if err == nil {
		_, err = c2sp.Unsigned(p.Note)
	}
	if err != nil {
		return fmt.Errorf("the response from %s is not a proof: %w", c.String("api"), err)
	}
	_, err = c.App.Writer.Write(p.Bytes())
	return err
}

func verifyTlog(c *cli.Context) error {
	if c.IsSet("file") == (c.NArg() == 1) {
		return command.Hintf(command.Usagef("give either VALUE or --file"), "the proof of a transparency log does not contain its value")
	}
	policy, err := transparency.ReadPolicy(c.String("policy"))
	if err != nil {
		return err
	}
	name := c.String("proof")
	data, err := text.Read(name, c2sp.MaxProof)
	if err != nil {
		return err
	}
	p, err := c2sp.ParseProof(data)
	if err != nil {
		return command.Hintf(fmt.Errorf("%s: %w", text.FileName(name), err), "abad proof --format tlog prints a proof for --policy; one in JSON needs --key")
	}
	value := []byte(c.Args().First())
	if c.IsSet("file") {
		if value, err = readValue(c.String("file")); err != nil {
			return err
		}
	}
	s, err := p.Verify(policy, tiles.Leaf(value))
	if errors.Is(err, c2sp.ErrLeaf) {
		return command.Hintf(err, "every byte counts, including a trailing newline. For a sealed value, the tree contains the ciphertext, not the plaintext")
	}
	if err != nil {
		return fmt.Errorf("%s: %w", text.FileName(name), err)
	}
	what, by := "the value", "nobody"
	if len(tiles.Leaf(value)) != len(value) {
		what = "the SHA-256 of the value"
	}
	if names := policy.Cosigners(s); len(names) > 0 {
		by = strings.Join(names, ", ")
	}
	fmt.Fprintf(c.App.ErrWriter, "%s has index %d among %d in the log %s, cosigned by %s\n", what, p.Index, s.N, s.Origin, text.Printable(by))
	if c.Bool("json") {
		return json.NewEncoder(c.App.Writer).Encode(map[string]any{"index": p.Index, "size": s.N, "origin": s.Origin, "cosigners": policy.Cosigners(s)})
	}
	return nil
}
