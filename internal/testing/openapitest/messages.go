package openapitest

import (
	"errors"
	"fmt"
	"maps"
	"mime"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"
)

// ErrNoPath means that the path of a request is not described.
var ErrNoPath = errors.New("the path is not described")

// UnknownParameterError means that a request has a parameter that is not described.
type UnknownParameterError struct {
	In   string // "path", "query" or "header"
	Name string
}

func (e *UnknownParameterError) Error() string {
	return fmt.Sprintf("the %s parameter %q is not described", e.In, e.Name)
}

// standardHeaders belong to HTTP itself, so they need no description.
var standardHeaders = []string{"Accept", "Accept-Encoding", "Authorization", "Connection", "Content-Length", "Content-Type", "User-Agent"}

// CheckRequest returns an error unless the path, method, parameters, headers and body of a request are as described.
func (d *Description) CheckRequest(r *http.Request, body []byte) error {
	operation, inPath, err := d.operation(r)
	if err != nil {
		return err
	}
	query, err := url.ParseQuery(r.URL.RawQuery)
	if err != nil {
		return err
	}
	headers := r.Header.Clone()
	for _, name := range standardHeaders {
		headers.Del(name)
	}
	return errors.Join(
		d.checkParameters(operation, "path", inPath),
		d.checkParameters(operation, "query", query),
		d.checkParameters(operation, "header", headers),
		d.checkRequestBody(child(operation, "requestBody"), r.Header, body),
	)
}

// CheckResponse returns an error unless the status, headers and body of a response are as described for its request.
func (d *Description) CheckResponse(r *http.Response, body []byte) error {
	operation, _, err := d.operation(r.Request)
	if err != nil {
		return err
	}
	response := d.resolve(child(operation, "responses", strconv.Itoa(r.StatusCode)))
	if len(response) == 0 {
		return fmt.Errorf("status %d is not described", r.StatusCode)
	}
	for name, header := range child(response, "headers") {
		if err := d.checkTexts(d.resolve(header), r.Header.Values(name)); err != nil {
			return fmt.Errorf("header %q: %w", name, err)
		}
	}
	if response["content"] == nil && len(body) == 0 {
		return nil
	}
	return d.checkContent(child(response, "content"), r.Header, body)
}

// operation returns the operation that serves a request, and the parameters in its path.
func (d *Description) operation(r *http.Request) (object, url.Values, error) {
	paths := child(d.root, "paths")
	// A brace sorts after letters and digits, so a fixed segment wins over a parameter.
	for _, template := range slices.Sorted(maps.Keys(paths)) {
		parameters, ok := match(template, r.URL.EscapedPath())
		if !ok {
			continue
		}
		operation := child(paths, template, strings.ToLower(r.Method))
		if operation == nil {
			return nil, nil, fmt.Errorf("method %s is not described for %s", r.Method, template)
		}
		return operation, parameters, nil
	}
	return nil, nil, ErrNoPath
}

// match returns the parameters in an escaped path, if it fits the template.
func match(template, path string) (url.Values, bool) {
	want, got := strings.Split(template, "/"), strings.Split(path, "/")
	if len(want) != len(got) {
		return nil, false
	}
	parameters := url.Values{}
	for i := range want {
		segment, err := url.PathUnescape(got[i])
		if err != nil {
			return nil, false
		}
		if strings.HasPrefix(want[i], "{") && segment != "" {
			parameters.Set(strings.Trim(want[i], "{}"), segment)
		} else if segment != want[i] {
			return nil, false
		}
	}
	return parameters, true
}

// checkParameters checks the parameters in one part of a request.
func (d *Description) checkParameters(operation object, in string, given map[string][]string) error {
	unknown := maps.Clone(given)
	for _, item := range items(operation["parameters"]) {
		parameter := d.resolve(item)
		if parameter["in"] != in {
			continue
		}
		name := fmt.Sprint(parameter["name"])
		if in == "header" {
			name = http.CanonicalHeaderKey(name)
		}
		if err := d.checkTexts(parameter, given[name]); err != nil {
			return fmt.Errorf("%s parameter %q: %w", in, name, err)
		}
		delete(unknown, name)
	}
	if names := slices.Sorted(maps.Keys(unknown)); len(names) > 0 {
		return &UnknownParameterError{in, names[0]}
	}
	return nil
}

// checkTexts checks the values of a parameter or a header.
func (d *Description) checkTexts(parameter object, texts []string) error {
	if len(texts) == 0 && parameter["required"] == true {
		return errors.New("it is required")
	}
	schema := parameter["schema"]
	for _, text := range texts {
		// Numbers and booleans are written as in JSON, but strings have no quotes.
		value, err := decode([]byte(text))
		if err != nil || d.resolve(schema)["type"] == "string" {
			value = text
		}
		if err := d.checkValue(schema, value); err != nil {
			return err
		}
	}
	return nil
}

func (d *Description) checkRequestBody(described object, header http.Header, body []byte) error {
	if described["required"] != true && len(body) == 0 {
		return nil
	}
	return d.checkContent(child(described, "content"), header, body)
}

// checkContent checks the type of a body, and the body itself if it is JSON.
func (d *Description) checkContent(content object, header http.Header, body []byte) error {
	kind, _, err := mime.ParseMediaType(header.Get("Content-Type"))
	if err != nil || content[kind] == nil {
		return fmt.Errorf("content type %q is not described", header.Get("Content-Type"))
	}
	schema := child(content, kind, "schema")
	if schema == nil || !strings.HasSuffix(kind, "json") {
		return nil
	}
	value, err := decode(body)
	if err != nil {
		return fmt.Errorf("the body is not JSON: %w", err)
	}
	return d.checkValue(schema, value)
}
