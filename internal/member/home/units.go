package home

import (
	"errors"
	"fmt"
	"math"
	"regexp"
	"strconv"
	"strings"
	"time"
)

// Size is a number of bytes. In a file it is a text like "50GB" or "1.5 TiB", or a plain number.
type Size int64

// Duration is a time. In a file it is a text like "30d" or "1d 12h", or 0.
type Duration time.Duration

// The units, in lower case. There is no "G", which some read as GB and some as GiB, and no month.
var (
	sizeUnits = map[string]float64{
		"b": 1, "kb": 1e3, "mb": 1e6, "gb": 1e9, "tb": 1e12, "pb": 1e15,
		"kib": 1 << 10, "mib": 1 << 20, "gib": 1 << 30, "tib": 1 << 40, "pib": 1 << 50,
	}
	durationUnits = map[string]float64{
		"s": float64(time.Second), "m": float64(time.Minute), "h": float64(time.Hour),
		"d": float64(24 * time.Hour), "w": float64(7 * 24 * time.Hour), "y": float64(365 * 24 * time.Hour),
	}
)

// maxAmount is over 140 years, or 4 EiB. Twice as much would overflow.
const maxAmount = 1 << 62

// UnmarshalTOML reads a size.
func (s *Size) UnmarshalTOML(value any) error {
	if n, is := value.(float64); is && n == math.Trunc(n) && n >= minSize { // Helm and jq write 5e+10
		value = strconv.FormatFloat(n, 'f', 0, 64) + "B"
	}
	if n, is := value.(int64); is {
		value = fmt.Sprint(n, "B")
	}
	n, err := parseAmount(strings.ToLower(fmt.Sprint(value)), sizeUnits)
	if err != nil {
		return fmt.Errorf(`%.60q %w: write a size like "500MB", "50GB" or "2 TiB"`, fmt.Sprint(value), err)
	}
	*s = Size(n)
	return nil
}

// UnmarshalTOML reads a duration. Its units have no capitals, because "6M" may mean months.
func (d *Duration) UnmarshalTOML(value any) error {
	n, err := parseAmount(fmt.Sprint(value), durationUnits)
	if err != nil {
		return fmt.Errorf(`%.60q %w: write a duration like "12h" or "30d", in s, m (minutes), h, d, w or y`, fmt.Sprint(value), err)
	}
	*d = Duration(n)
	return nil
}

var amountPart = regexp.MustCompile(`^([0-9]+(?:\.[0-9]+)?)[\s\p{Zs}]*([A-Za-z]*)[\s\p{Zs}]*`)

// parseAmount adds up numbers with units. An error continues a sentence that begins with the text.
func parseAmount(text string, units map[string]float64) (int64, error) {
	if text = strings.TrimSpace(text); text == "0" {
		return 0, nil
	}
	for sum := 0.0; ; {
		part := amountPart.FindStringSubmatch(text)
		if part == nil {
			return 0, errors.New("is not a positive number with a unit")
		}
		unit, known := units[part[2]]
		number, _ := strconv.ParseFloat(part[1], 64) // too many digits make it infinite
		sum, text = sum+number*unit, text[len(part[0]):]
		switch {
		case part[2] == "" && text == "":
			return 0, errors.New("has no unit")
		case part[2] == "":
			return 0, errors.New("is not a positive number with a unit")
		case !known:
			return 0, errors.New("has an unknown unit")
		case sum > maxAmount:
			return 0, errors.New("is too large")
		case text == "":
			return int64(math.Ceil(sum)), nil // up, because 0 means the default
		}
	}
}
