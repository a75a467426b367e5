package main

import (
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"path/filepath"

	"github.com/urfave/cli/v2"

	"abad/internal/home"
	"abad/internal/text"
)

func accessCommand() *cli.Command {
	return &cli.Command{
		Name:      "access",
		Usage:     "let other machines use the API of a node",
		UsageText: "abad access --home DIR [--operator DIR] [--host HOST]",
		Description: "It does for one node what abad init --tls does for all. Use it for a new node, for one that has\n" +
			"moved, and when a certificate expires or is lost. The home gets a certificate and accepts the\n" +
			"token of the clients. The directory for clients, operator, gets the certificate and the URL.\n\n" +
			"If that directory is on another machine, copy it here, and back afterwards. For several nodes, do this\n" +
			"one after the other, with the same directory.\n\n" +
			"Examples:\n   abad access --home cluster/node0\n   abad access --home /var/lib/abad --operator operator",
		Flags: []cli.Flag{
			homeFlag(),
			&cli.StringFlag{Name: "operator", TakesFile: true, Usage: "directory `DIR` for clients, from abad init --tls; it is made if it does not exist", DefaultText: "operator beside the home"},
			&cli.StringFlag{Name: "host", Usage: "`HOST` by which clients know the machine", DefaultText: "that of the node's address"},
		},
		Action: openAccess,
	}
}

func openAccess(c *cli.Context) error {
	if err := atMost(c, 0); err != nil {
		return err
	}
	dir, operator := c.String("home"), c.String("operator")
	if dir == "" {
		return hintf(usagef("--home is missing"), "ABAD_HOME can name one too")
	}
	if operator == "" {
		operator = filepath.Join(filepath.Clean(dir), "..", home.OperatorDir)
		if _, ok := home.ReadOperator(operator); !ok {
			return hintf(usagef("--operator is missing"), "copy the directory %s of abad init --tls to this machine, or name a new one", home.OperatorDir)
		}
	}
	p, err := home.Publish(dir, operator, c.String("host"))
	if errors.Is(err, home.ErrNoHost) {
		return hintf(err, "say with --host where clients reach it")
	}
	if err != nil {
		return err
	}
	fmt.Fprintln(c.App.Writer, p.URL)
	w := c.App.ErrWriter
	switch {
	case p.Foreign:
		fmt.Fprintf(w, "abad: the node keeps its certificate, which is not from abad: clients that do not trust it need its authority in %s\n", filepath.Join(operator, "ca.crt"))
	case p.Renewed:
		fmt.Fprintf(w, "abad: the node has a new certificate\n")
	default:
		fmt.Fprintf(w, "abad: the node's certificate is still good\n")
	}
	if p.Restart {
		fmt.Fprintf(w, "abad: if the node is running, restart it: its %s has changed\n", home.ConfigFile)
	}
	fmt.Fprintf(w, "abad: copy %s to all clients, and keep it secret. They reach the nodes with: . %s\n", operator, text.Word(filepath.Join(operator, home.EnvFile)))
	return nil
}

// suggestAccess names the command to a new member, whose API only its own machine can use.
func suggestAccess(c *cli.Context) {
	fmt.Fprintf(c.App.ErrWriter, "abad: if clients on other machines need this node, before that: abad access --home %s --operator %s\n", text.Word(c.String("home")), home.OperatorDir)
}

// certificateHint says what to do about a node's certificate that a client does not accept.
func certificateHint(err *tls.CertificateVerificationError) string {
	const renew = "on the node's machine, abad access --home DIR makes a new certificate"
	if unknown, ok := errors.AsType[x509.UnknownAuthorityError](err); ok && unknown.Cert != nil {
		return "if abad init --tls made the cluster, run . DIR/operator/env first; give other certificates with --ca or ABAD_CA. If the node has a newer one, get a new copy of operator; " + renew
	}
	return renew
}
