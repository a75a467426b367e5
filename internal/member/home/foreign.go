package home

import (
	"slices"
	"strings"
)

// foreignSettings lists keys and tables in the configuration of etcd and CometBFT, by what to say about them.
var foreignSettings = map[string][]string{
	"use listen":                  {"listen_peer_urls", "p2p", "private_listen"},
	"use api":                     {"listen_client_urls", "rpc", "laddr", "public_listen"},
	"use access.certificate":      {"cert_file", "tls_cert_file", "tls_cert", "client_transport_security"},
	"use access.tls":              {"tls", "auto_tls"},
	"use access.key":              {"key_file", "tls_key_file", "tls_key"},
	"use access.origins":          {"cors", "cors_allowed_origins"},
	"use log.level":               {"log_level"},
	"use log.format":              {"log_format"},
	"use limits.max_value":        {"max_request_bytes", "max_tx_bytes"},
	"use limits.backlog":          {"mempool", "max_txs_bytes"},
	"use store.retain_age":        {"auto_compaction_retention", "auto_compaction_mode"},
	"use store.retain_bytes":      {"quota_backend_bytes"},
	"the store is in --home":      {"data_dir", "db_dir"},
	"members are in cluster.toml": {"initial_cluster", "persistent_peers", "seeds"},
	"consensus has no timeouts":   {"heartbeat_interval", "election_timeout", "consensus", "timeout_propose", "timeout_commit"},
}

// foreignSetting returns a hint if a key in config.toml is that of another program, and else "".
func foreignSetting(file any, key string) string {
	if _, ok := file.(*Config); !ok {
		return ""
	}
	key = strings.ReplaceAll(strings.ToLower(key), "-", "_")
	for hint, theirs := range foreignSettings {
		if slices.Contains(theirs, key) {
			return hint
		}
	}
	return ""
}
