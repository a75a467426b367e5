package abad

import (
	"fmt"

	"abad/client"
	"abad/internal/member/home"
)

// OpenClient returns a client of the cluster in a cluster.toml, which sends token unless that is empty. The client uses all nodes,
// trusts no single one, and stays with this cluster if another takes over an address. It does not connect yet.
//
// To change a setting such as Fresh, call [ReadCluster] and [client.New].
func OpenClient(file, token string) (*client.Client, error) {
	r, err := home.ReadRoster(file)
	if err != nil {
		return nil, err
	}
	conf, err := clientConfig(file, r, token)
	if err != nil {
		return nil, err
	}
	c, err := client.New(conf)
	if err != nil {
		return nil, err
	}
	c.Bind(r.Cluster)
	return c, nil
}

// ReadCluster reads a cluster.toml, the file that lists a cluster's members and keys, and returns a configuration for
// [client.New]. The client uses all nodes whose API addresses are in the file, and sends token, which may be empty. It
// verifies their TLS certificates and the cluster's signatures against the keys in the file, so get the file from a
// source that you trust.
func ReadCluster(file, token string) (client.Config, error) {
	r, err := home.ReadRoster(file)
	if err != nil {
		return client.Config{}, err
	}
	return clientConfig(file, r, token)
}

func clientConfig(file string, r home.Roster, token string) (client.Config, error) {
	urls := r.URLs(token)
	if len(urls) == 0 {
		return client.Config{}, fmt.Errorf("%s lists no API addresses", file)
	}
	return client.Config{URL: urls[0], Others: urls[1:], Token: token, Members: r.Pins(urls...), Key: r.Group.PublicKey()}, nil
}
