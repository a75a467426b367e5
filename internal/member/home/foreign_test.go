package home

import (
	"reflect"
	"slices"
	"strings"
	"testing"
)

func TestSettingsOfOtherPrograms(t *testing.T) {
	for file, want := range map[string]string{
		`listen-client-urls = "http://127.0.0.1:2379"`: "unknown key; use api",
		"[access]\ncert-file = \"a.crt\"":              `:2: "access.cert-file": unknown key; use access.certificate`,
		"[consensus]\ntimeout_commit = \"1s\"":         "unknown key; consensus has no timeouts",
		`LOG_LEVEL = "info"`:                           "unknown key; use log.level",
		"[store]\nretain-age = \"1d\"":                 "did you mean store.retain_age",
		"[log]\nlevel = \"warning\"":                   "the levels are debug, info, warn and error",
		"tls = true":                                   "unknown key; use access.tls",
		"retain = 600":                                 "did you mean store.retain",
	} {
		if _, err := ParseConfig(ConfigFile, []byte(file)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want %s", file, err, want)
		}
	}
	for hint := range foreignSettings {
		if key, ok := strings.CutPrefix(hint, "use "); ok && !slices.Contains(keys(reflect.TypeFor[Config](), ""), key) {
			t.Errorf("there is no setting %s", key)
		}
	}
}
