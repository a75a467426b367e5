//go:build unix

package cli_test

import (
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// abad doctor finds a wrong byte in any value of the store.
func TestDoctorFindsAFlippedByte(t *testing.T) {
	d := startDaemon(t)
	small, large := "a small value", strings.Repeat("a large value ", 20_000)
	for _, value := range []string{small, "another value", large} {
		file := filepath.Join(t.TempDir(), "value")
		if err := os.WriteFile(file, []byte(value), 0o600); err != nil {
			t.Fatal(err)
		}
		abad(t, "submit", "--api", d.api, "--file", file)
	}
	d.Kill()
	doctor := func() string {
		out, _ := program(t, "doctor", "--home", d.home).Output() // it returns an error if a check fails
		return string(out)
	}
	if told := doctor(); !strings.Contains(told, " with 3 values, all intact") {
		t.Fatalf("a sound store:\n%s", told)
	}
	for _, value := range []string{small, large} {
		change(t, filepath.Join(d.home, "data"), value, "?"+value[1:])
		if told := doctor(); !strings.Contains(told, "fail  store ") || !strings.Contains(told, "damaged") {
			t.Errorf("a wrong byte in %.20s:\n%s", value, told)
		}
		change(t, filepath.Join(d.home, "data"), "?"+value[1:], value)
	}
}

// change replaces bytes in all files of a directory by others of the same length.
func change(t *testing.T, dir, old, new string) {
	t.Helper()
	found := 0
	err := filepath.WalkDir(dir, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		data, err := os.ReadFile(path)
		if err != nil || !bytes.Contains(data, []byte(old)) {
			return err
		}
		found++
		return os.WriteFile(path, bytes.ReplaceAll(data, []byte(old), []byte(new)), 0o600)
	})
	if err != nil || found == 0 {
		t.Fatalf("%.20q is in %d files: %v", old, found, err)
	}
}
