package main

import (
	"crypto/tls"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"syscall"

	"github.com/urfave/cli/v2"

	"abad/client"
	"abad/internal/access"
	"abad/internal/text"
)

// defaultAPI is the API of node 0 in a cluster with the default ports.
const defaultAPI = "http://127.0.0.1:7500"

func apiFlag() cli.Flag {
	return &cli.StringFlag{Name: "api", Value: defaultAPI, EnvVars: []string{"ABAD_API"}, Usage: "`URL` of a node's API, or several with commas: if one fails, the next is used"}
}

func tokenFlag() cli.Flag {
	return &cli.StringFlag{Name: "token", EnvVars: []string{"ABAD_TOKEN"}, Usage: "`TOKEN` for the API, from abad token new. Better use ABAD_TOKEN: others can see command lines"}
}

func caFlag() cli.Flag {
	return &cli.StringFlag{Name: "ca", TakesFile: true, EnvVars: []string{"ABAD_CA"}, Usage: "`FILE` with certificates to trust for https, besides the system's"}
}

// addAccessFlags adds the flags for access to all commands that use an API.
func addAccessFlags(commands []*cli.Command) {
	for _, c := range commands {
		for _, f := range c.Flags {
			if name := f.Names()[0]; name == "api" || name == "cluster" {
				c.Flags = append(c.Flags, tokenFlag(), caFlag())
				break
			}
		}
		addAccessFlags(c.Subcommands)
	}
}

func newClient(c *cli.Context) (*client.Client, error) {
	api, err := clientAt(c, c.String("api"))
	var usage usageError
	if err != nil && !errors.As(err, &usage) {
		return nil, usageError{fmt.Errorf("--api: %w", err)}
	}
	return api, err
}

// clientAt returns a client for the node at url, or for several nodes with commas
// between their URLs. It uses --token and --ca.
func clientAt(c *cli.Context, url string) (*client.Client, error) {
	conf, err := accessFlags(c)
	if err != nil {
		return nil, err
	}
	if urls := text.List(url); len(urls) > 0 {
		conf.URL, conf.Others = urls[0], urls[1:]
	}
	return client.New(conf)
}

// accessFlags reads --token and --ca.
func accessFlags(c *cli.Context) (client.Config, error) {
	conf := client.Config{Token: c.String("token"), Records: c.Bool("records")}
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

// apiError turns an error of the client into a message for the user, with a hint.
func apiError(url string, err error) error {
	var unsettled *client.Unsettled
	var refused *client.Error
	var certificate *tls.CertificateVerificationError
	switch {
	case err == nil:
		return nil
	case errors.As(err, &unsettled) && errors.As(err, &refused) && refused.Status == http.StatusGone:
		return hintf(err, "its id has expired, and this node cannot tell whether the log has it: submit it again with --id %s at a node that keeps all blocks", unsettled.ID)
	case errors.As(err, &unsettled):
		return hintf(err, "submit it again with --id %s to find out: it will be in the log once", unsettled.ID)
	case errors.As(err, &refused) && refused.Status == http.StatusUnauthorized:
		return hintf(errors.New(plain([]byte(refused.Message))), "give one with --token or ABAD_TOKEN; whoever runs the node makes it with abad token new")
	case errors.As(err, &certificate):
		return hintf(err, "%s", certificateHint(certificate))
	case errors.As(err, &refused):
		err = errors.New(plain([]byte(refused.Message)))
		if refused.Hint != "" {
			err = hintf(err, "%s", plain([]byte(refused.Hint)))
		}
		return err
	case errors.Is(err, syscall.ECONNREFUSED) && !port.MatchString(url):
		return hintf(fmt.Errorf("no node answers at %s: %w", url, syscall.ECONNREFUSED),
			"an address without a port has that of web servers; a node has another one, as in http://127.0.0.1:%d", defaultAPIPort)
	case errors.Is(err, syscall.ECONNREFUSED):
		return hintf(fmt.Errorf("no node answers at %s: %w", url, syscall.ECONNREFUSED),
			"start one with abad local, or give its URL with --api or ABAD_API")
	}
	if hint := client.Hint(err); hint != "" {
		return hintf(err, "%s", hint)
	}
	return err
}
