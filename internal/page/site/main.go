// Command site prepares the manual for mdBook. It copies README.md and all that it links to into a directory, and writes
// the sidebar from docs/README.md. Run it in the root of the repository, as scripts/site does.
package main

import (
	_ "embed"
	"fmt"
	"io/fs"
	"log"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

var (
	//go:embed book.toml
	settings []byte
	//go:embed site.css
	style []byte
)

const (
	front = "README.md"
	index = "docs/README.md"
	// playMark is where a page gets a link to the adversary's game, which only the site has.
	playMark = "<!-- site: play -->"
)

func main() {
	log.SetFlags(0)
	if len(os.Args) != 2 {
		log.Fatal("usage: site DIR")
	}
	files, err := collect(os.DirFS("."))
	if err != nil {
		log.Fatal(err)
	}
	for name, data := range files {
		name = filepath.Join(os.Args[1], name)
		if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
			log.Fatal(err)
		}
		if err := os.WriteFile(name, data, 0o644); err != nil {
			log.Fatal(err)
		}
	}
}

var (
	// Code comes first, so that nothing in it counts as a link.
	reference = regexp.MustCompile("(?ms)^ *```.*?^ *```$|`[^`\n]*`|(\\[[^\\[\\]]*)?\\]\\(([^)#\\s:]+)(#[^)\\s]*)?\\)|(?:src|srcset)=\"([^\":]+)\"")
	title     = regexp.MustCompile(`(?m)^# (.*)$`)
	entry     = regexp.MustCompile(`(?m)^## (.*)$|^- \[([^]]*)\]\(([^)]*)\)`)
)

// collect returns the files of the book.
func collect(source fs.FS) (map[string][]byte, error) {
	files := map[string][]byte{"book.toml": settings, "site.css": style}
	found := []string{front}
	for i := 0; i < len(found); i++ {
		name := found[i]
		data, err := fs.ReadFile(source, name)
		if err != nil {
			return nil, err
		}
		if path.Ext(name) == ".md" {
			data = []byte(relink(source, name, string(data), func(to string) {
				if !slices.Contains(found, to) {
					found = append(found, to)
				}
			}))
		}
		files["src/"+inBook(name)] = data
	}
	files["src/SUMMARY.md"] = sidebar(files, found)
	return files, nil
}

// inBook returns the name of a file in the book, where a README is the page of its directory.
func inBook(name string) string {
	if dir, file := path.Split(name); file == "README.md" {
		return dir + "index.md"
	}
	return name
}

// relink returns a page with the links that it needs in the book, and reports their targets. A link to a directory
// without a README becomes plain text: web servers need not list directories.
func relink(source fs.FS, name, page string, use func(string)) string {
	page = reference.ReplaceAllStringFunc(page, func(whole string) string {
		m := reference.FindStringSubmatch(whole)
		text, target, anchor := m[1], m[2]+m[4], m[3]
		if target == "" {
			return whole
		}
		if info, err := fs.Stat(source, path.Join(path.Dir(name), target)); err == nil && info.IsDir() {
			target = path.Join(target, "README.md")
			if _, err := fs.Stat(source, path.Join(path.Dir(name), target)); err != nil {
				return strings.TrimPrefix(text, "[")
			}
		}
		use(path.Join(path.Dir(name), target))
		if m[4] != "" {
			return whole
		}
		return text + "](" + inBook(target) + anchor + ")"
	})
	return strings.ReplaceAll(page, playMark, "**[Play it now in your browser]("+strings.Repeat("../", strings.Count(name, "/"))+"play.html)**")
}

// sidebar lists the pages as the index does, and then all others.
func sidebar(files map[string][]byte, found []string) []byte {
	out := fmt.Appendf(nil, "[abad](%s)\n[Contents](%s)\n", inBook(front), inBook(index))
	listed := []string{inBook(front), inBook(index)}
	for _, m := range entry.FindAllStringSubmatch(string(files["src/"+inBook(index)]), -1) {
		if m[1] != "" {
			out = fmt.Appendf(out, "\n# %s\n\n", m[1])
			continue
		}
		page := path.Join(path.Dir(index), m[3])
		out, listed = fmt.Appendf(out, "- [%s](%s)\n", m[2], page), append(listed, page)
	}
	out = append(out, "\n# Project and code\n\n"...)
	for _, name := range slices.Sorted(slices.Values(found)) {
		page := inBook(name)
		if m := title.FindSubmatch(files["src/"+page]); m != nil && path.Ext(name) == ".md" && !slices.Contains(listed, page) {
			out = fmt.Appendf(out, "- [%s](%s)\n", m[1], page)
		}
	}
	return out
}
