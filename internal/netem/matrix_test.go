package netem

import (
	"bytes"
	"encoding/binary"
	"encoding/csv"
	"fmt"
	"reflect"
	"strconv"
	"strings"
	"testing"
	"unicode/utf16"
)

// layouts are the same table, with | between cells and _ as the decimal mark.
var layouts = map[string]string{
	"both names":   "|a|b|c\na|0|20_5|30\nb|21|1|40_125\nc|31|41|0\n",
	"corner":       "from/to|a|b|c\na|0|20_5|30\nb|21|1|40_125\nc|31|41|0\n",
	"no corner":    "a|b|c\na|0|20_5|30\nb|21|1|40_125\nc|31|41|0\n",
	"first row":    "a|b|c\n0|20_5|30\n21|1|40_125\n31|41|0\n",
	"first column": "a|0|20_5|30\nb|21|1|40_125\nc|31|41|0\n",
	"counted rows": "|a|b|c\n1|0|20_5|30\n2|21|1|40_125\n3|31|41|0\n",
	"counted head": "|0|1|2\na|0|20_5|30\nb|21|1|40_125\nc|31|41|0\n",
	"dashes":       "a|–|20_5|30\nb|21|1|40_125\nc|31|41|-\n",
	"no diagonal":  "a|b|c\n|20_5|30\n21|1|40_125\n31|41|\n",
	"units":        "a|0 ms|20_5 ms|30ms\nb|21|1|40_125\u00a0ms\nc|31|41|0\n",
	"remarks":      "Round trips\nMay 2026|||\n\na|b|c\n0|20_5|30\n21|1|40_125\n31|41|0\n\nSource: ping\n",
}

// savedMatrices returns each layout as people and spreadsheets save it.
func savedMatrices() (files []string) {
	for _, layout := range layouts {
		for _, style := range []*strings.Replacer{
			strings.NewReplacer("|", ",", "_", "."),
			strings.NewReplacer("|", ";", "_", "."),
			strings.NewReplacer("|", " ; ", "_", ","),
			strings.NewReplacer("|", "\t", "_", ","),
			strings.NewReplacer("|", ",", "20_5 ms", `"20,5 ms"`, "40_125\u00a0ms", `"40,125"`, "20_5", `"20,5"`, "40_125", `"40,125"`),
		} {
			file, separator := style.Replace(layout), strings.Trim(style.Replace("|"), " ")
			windows := "\ufeff" + strings.ReplaceAll(file, "\n", "\r\n")
			wide, _ := binary.Append(nil, binary.LittleEndian, utf16.Encode([]rune(windows)))
			files = append(files, file, windows, string(wide), strings.TrimSuffix(file, "\n"), "sep="+separator+"\n"+file,
				strings.ReplaceAll(file, "\n", "\r"),
				strings.ReplaceAll(file, "\n", "\n\n"+separator+"\n"),
				strings.ReplaceAll(file, "\n", separator+separator+"\n"),
				separator+strings.ReplaceAll(file, "\n", "\n"+separator))
		}
	}
	return files
}

func TestMatrixAsItIsSaved(t *testing.T) {
	for _, saved := range savedMatrices() {
		if m, err := ReadMatrix(strings.NewReader(saved)); err != nil || fmt.Sprint(m) != "{[a b c] [[0 20.5 30] [21 1 40.125] [31 41 0]]}" {
			t.Errorf("%q: %v, %v", saved, m, err)
		}
	}
}

// doubtful has the times of tables that are easy to misread, or a part of their error.
var doubtful = map[string]string{
	",a,b\na,,20\nb,,\n":         "[[0 20] [20 0]]", // half a table
	",a,b\na,1,\nb,20,1\n":       "[[1 20] [20 1]]",
	"a,1\nb,20,1\n":              "[[1 20] [20 1]]",
	",a,b\na,0,0\nb,20,0\n":      "[[0 0] [20 0]]",
	",A,B,\na,0,20,\nb,20,,\n":   "[[0 20] [20 0]]",
	"a,b\n0,20,\n20,0\n":         "[[0 20] [20 0]]",
	",0,1\n0,0,20\n1,20,0\n":     "[[0 20] [20 0]]",
	",1,2\n1,0,20\n2,20,0\n":     "[[0 20] [20 0]]",
	"rack,7,9\n7,0,20\n9,20,0\n": "[[0 20] [20 0]]",
	"-,7,9\n7,0,20\n9,20,0\n":    "[[0 20] [20 0]]",
	";a\na;1,5\n":                "[[1.5]]",
	"a\n5\n":                     "[[5]]",
	"a,5\n":                      "[[5]]",

	"a;b\n0;1.234\n1.234;0\n":     "[[0 1.234] [1.234 0]]",
	"a;b\n0,125;1,234\n1,234;0\n": "[[0.125 1.234] [1.234 0]]",
	"a;b\n0;1,5\n2.5;0\n":         "[[0 1.5] [2.5 0]]",
	"a;b\n0;1,234\n20;0\n":        `line 2 of the matrix, to "b": "1,234" may have a decimal mark or a thousands separator: write 1,2340 or 1234`,
	"a;b\n0;1.234\n20,5;0\n":      "or a thousands separator",
	"a;b\n0.5;1,234\n20,5;0\n":    "or a thousands separator",
	"a;b\n0;1.234,5\n20;0\n":      "without a thousands separator",
	"a;b\n0;2 s\n20;0\n":          "is not milliseconds",
	"a;b\n0;-\n20;0\n":            "is not milliseconds",
	",a\na,-1\n":                  "from 0 to an hour",
	"a,b\nx,20\n20,0\n":           `"x" is not milliseconds`,
	"a,0,2o\nb,20,0\n":            `"2o" is not milliseconds`,
	"a,b\n0,NaN\n20,0\n":          "from 0 to an hour",

	"a,b\n0,20,5\n20,5,0\n":                     "decimal comma need quotes",
	"a,0,20,5\nb,20,5,0\n":                      "decimal comma need quotes",
	",a,b,c\na,0,,\nb,20,5,0,\nc,30,40,0\n":     "differ in their number of cells",
	",a,b,c,\na,0,20,30,\nb,20,40,\nc,3,4,0,\n": "differ in their number of cells",
	"a,b,c\n0,20,30\n0,40\n0\n":                 "2 times for 3 places",
	",a,b\na,1,\nb,,1\n":                        `no time between "a" and "b"`,
	",a,b\nb,20,0\na,0,20\n":                    `begins with "b" instead of "a"`,
	"b,20,0\na,0,20\n":                          "out of order",
	"a,b\n20,0\n0,20\n":                         "out of order",
	"Times,,,\na,1,20,\nb,20,1,\n":              "if it is a title",
	"a,,c\n0,1,2\n1,0,3\n2,3,0\n":               "does not name a place in each column",
	"a,b,c\n0,20,30\n20,0,40\n":                 "3 places in line 1, and 2 rows",
	",a,b\na,1,2\n":                             "2 places in line 1, and 1 rows",
	"rack,7,9\n7,0,20\n":                        "2 places in line 1, and 1 rows",
	"a b\n0 20\n20 0\n":                         "only one column",
	",a,b\n":                                    "no times",
	"":                                          "empty",

	"0,20,\n20,0,\n":           "has times",
	"0,20\n20,0\n":             "has times",
	"-,20\n20,-\n":             "has times",
	",20\n20,\n":               "has times",
	",1\n1,\n":                 "has times",
	";20,5\n20,5;\n":           "has times",
	",20 ms\n20 ms,\n":         "has times",
	"0,20\n30,0\n":             "has times",
	"0,1,2\n1,0,5\n2,5,0\n":    "has times",
	",20,30\n20,,40\n30,40,\n": "has times",
}

// No table gives other delays than its author meant.
func TestMatrixIsNotMisread(t *testing.T) {
	for saved, want := range doubtful {
		m, err := ReadMatrix(strings.NewReader(saved))
		if got := fmt.Sprint(m.RTT); err == nil && got != want || err != nil && !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %s, %v; want %s", saved, got, err, want)
		}
	}
}

func TestMatrixLimits(t *testing.T) {
	square := func(n int) string { return strings.Repeat("a"+strings.Repeat(",1", n)+"\n", n) }
	padded := func(size int) string { return "a,1" + strings.Repeat("\n", size-3) }
	for _, c := range []struct{ name, at, past string }{
		{"places", square(maxNodes), square(maxNodes + 1)},
		{"bytes", padded(maxFile), padded(maxFile + 1)},
	} {
		if _, err := ReadMatrix(strings.NewReader(c.at)); err != nil {
			t.Errorf("%s: %v", c.name, err)
		}
		if _, err := ReadMatrix(strings.NewReader(c.past)); err == nil || !strings.Contains(err.Error(), c.name) {
			t.Errorf("too many %s: %v", c.name, err)
		}
	}
}

// Whatever is read is a valid network, and has the same times when it is saved cleanly.
func FuzzReadMatrix(f *testing.F) {
	f.Add(regions)
	for _, layout := range layouts {
		f.Add("sep=|\n" + strings.ReplaceAll(layout, "_", ","))
	}
	for saved := range doubtful {
		f.Add(saved)
	}
	f.Add("\xff\xfea\x00\t\x001\x00,\x005\x00\r\x00\n\x00")
	f.Fuzz(func(t *testing.T, saved string) {
		m, err := ReadMatrix(strings.NewReader(saved))
		if err != nil {
			return
		}
		if err := m.Network(len(m.Places)).Validate(len(m.RTT)); err != nil {
			t.Fatal(err)
		}
		table := [][]string{{""}}
		for i, times := range m.RTT {
			row := []string{fmt.Sprint("p", i)}
			for _, ms := range times {
				row = append(row, strconv.FormatFloat(ms, 'g', -1, 64))
			}
			table[0] = append(table[0], row[0])
			table = append(table, row)
		}
		var clean bytes.Buffer
		if err := csv.NewWriter(&clean).WriteAll(table); err != nil {
			t.Fatal(err)
		}
		if again, err := ReadMatrix(&clean); err != nil || !reflect.DeepEqual(again.RTT, m.RTT) {
			t.Fatalf("%v became %v, %v", m.RTT, again.RTT, err)
		}
	})
}
