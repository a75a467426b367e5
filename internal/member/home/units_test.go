package home

import (
	"strings"
	"testing"
	"time"
)

func TestSizesAndTimes(t *testing.T) {
	const day = Duration(24 * time.Hour)
	for text, want := range map[string]Store{
		`retain_bytes = "50GB"`:     {RetainBytes: 50e9},
		`retain_bytes = "50 GiB"`:   {RetainBytes: 50 << 30},
		`retain_bytes = " 1.5 tb "`: {RetainBytes: 1.5e12},
		`retain_bytes = 1_000_000`:  {RetainBytes: minSize},
		`retain_bytes = 0`:          {},
		`retain_age = "30d"`:        {RetainAge: 30 * day},
		`retain_age = "1w 1d12h"`:   {RetainAge: 8*day + day/2},
		`retain_age = "60m"`:        {RetainAge: minRetainAge},
		`retain_age = 0`:            {},
		`scrub = "10s"`:             {Scrub: Duration(10 * time.Second)},
	} {
		if c, err := ParseConfig("config.toml", []byte("[store]\n"+text)); err != nil || c.Store != want {
			t.Errorf("%s: %+v, %v", text, c.Store, err)
		}
	}
	for text, want := range map[string]string{
		`retain_bytes = "50"`:      `config.toml:2: "store.retain_bytes": "50" has no unit: write a size like`,
		`retain_bytes = "50G"`:     "unknown unit",
		`retain_bytes = "1,5GB"`:   "not a positive number",
		`retain_bytes = "-1GB"`:    "not a positive number",
		`retain_bytes = -1`:        "not a positive number",
		`retain_bytes = ""`:        "not a positive number",
		`retain_bytes = true`:      "not a positive number",
		`retain_bytes = "9999PB"`:  "too large",
		`retain_bytes = 999_999`:   `config.toml:2: "store.retain_bytes": 999999 bytes is below the minimum of "1MB"`,
		`retain_bytes = "0.1B"`:    "below the minimum",
		`retain_age = 30`:          `config.toml:2: "store.retain_age": "30" has no unit: write a duration like`,
		`retain_age = "6M"`:        "unknown unit",
		`retain_age = "6 months"`:  "unknown unit",
		`retain_age = "59m"`:       "for months, write days",
		`retain_age = "1000y"`:     "too large",
		"[limits]\ntoken_bytes=5":  `"limits.token_bytes": 5 bytes is below`,
		"[limits]\nmember_bytes=5": `"limits.member_bytes": 5 bytes is below`,
	} {
		if _, err := ParseConfig("config.toml", []byte("[store]\n"+text)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", text, err, want)
		}
	}
}
