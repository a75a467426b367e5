// Package chart draws lines and points as a PNG image.
package chart

import (
	"image"
	"image/color"
	"image/draw"
	"image/png"
	"io"
	"math"
	"slices"
	"strconv"

	"golang.org/x/image/font"
	"golang.org/x/image/font/gofont/goregular"
	"golang.org/x/image/font/opentype"
	"golang.org/x/image/math/fixed"
)

// Chart has series that share two axes.
type Chart struct {
	Title  string
	X, Y   Axis
	Series []Series
}

// Axis spans all points. A linear one includes 0, and a logarithmic one leaves out points that are not positive.
type Axis struct {
	Label string
	Log   bool
}

// Series is a line through points, a mark on each of them, or both.
type Series struct {
	Name   string // for the legend; "": not listed
	Color  color.Color
	Line   float64 // how much of the line is drawn: 0, [Dashed] or [Solid]
	Mark   string  // a character, like ●, or none
	Points []Point
}

// Point is in the units of the axes.
type Point struct{ X, Y float64 }

// Kinds of lines.
const Dashed, Solid = 0.6, 1

// Colors are those of Okabe and Ito, which people with color blindness can tell apart: blue, red, green and purple.
var Colors = []color.RGBA{{0, 114, 178, 255}, {213, 94, 0, 255}, {0, 158, 115, 255}, {204, 121, 167, 255}}

// Marks can be told apart where they overlap.
var Marks = []string{"○", "□", "×", "◊"}

// Add extends the line with this name. A new line gets the next color and mark.
func (chart *Chart) Add(name string, x, y float64) {
	i := slices.IndexFunc(chart.Series, func(s Series) bool { return s.Name == name })
	if i < 0 {
		i = len(chart.Series)
		chart.Series = append(chart.Series, Series{Name: name, Color: Colors[i%len(Colors)], Line: Solid, Mark: Marks[i%len(Marks)]})
	}
	chart.Series[i].Points = append(chart.Series[i].Points, Point{x, y})
}

// em is the size of the font in pixels, and the unit of the layout.
const em = 22

// PNG draws charts side by side. Each has so many pixels.
func PNG(out io.Writer, width, height int, charts ...Chart) error {
	regular, err := opentype.Parse(goregular.TTF)
	if err != nil {
		return err
	}
	face, err := opentype.NewFace(regular, &opentype.FaceOptions{Size: em, DPI: 72})
	if err != nil {
		return err
	}
	c := canvas{image.NewRGBA(image.Rect(0, 0, width*len(charts), height)), face}
	draw.Draw(c, c.Rect, image.White, image.Point{}, draw.Src)
	for i, chart := range charts {
		chart.draw(c, float64(i*width), float64((i+1)*width))
	}
	return png.Encode(out, c.RGBA)
}

func (chart Chart) draw(c canvas, left, right float64) {
	c.text(chart.Title, Point{(left + right) / 2, 1.5 * em}, 0.5)
	var xs, ys []float64
	key := Point{left + em, 3.5 * em}
	for _, s := range chart.Series {
		for _, p := range chart.visible(s) {
			xs, ys = append(xs, p.X), append(ys, p.Y)
		}
		if s.Name != "" && len(s.Points) > 0 {
			width := 4*em + float64(font.MeasureString(c.face, s.Name).Ceil())
			if key.X+width > right {
				key = Point{left + em, key.Y + 1.3*em}
			}
			c.line(s.Color, s.Line, key, Point{key.X + 2*em, key.Y})
			c.mark(s.Mark, s.Color, Point{key.X + em, key.Y})
			c.text(s.Name, Point{key.X + 2.5*em, key.Y + em/3}, 0)
			key.X += width
		}
	}
	top, bottom := min(key.Y+3*em, float64(c.Rect.Dy())/2), float64(c.Rect.Dy())-3.5*em
	c.text(chart.Y.Label, Point{left + em, top - em}, 0)
	left, right = left+5*em, right-2.5*em
	c.text(chart.X.Label, Point{(left + right) / 2, bottom + 2.7*em}, 0.5)
	xTicks, x := chart.X.scale(xs, left, right)
	yTicks, y := chart.Y.scale(ys, bottom, top)
	for _, v := range xTicks {
		c.line(color.Gray{238}, Solid, Point{x(v), top}, Point{x(v), bottom})
		c.text(strconv.FormatFloat(v, 'f', -1, 32), Point{x(v), bottom + 1.3*em}, 0.5)
	}
	for _, v := range yTicks {
		c.line(color.Gray{238}, Solid, Point{left, y(v)}, Point{right, y(v)})
		c.text(strconv.FormatFloat(v, 'f', -1, 32), Point{left - em/2, y(v) + em/3}, 1)
	}
	c.line(color.Gray{150}, Solid, Point{left, top}, Point{left, bottom}, Point{right, bottom})
	for _, s := range chart.Series {
		points := chart.visible(s)
		for i, p := range points {
			points[i] = Point{x(p.X), y(p.Y)}
			c.mark(s.Mark, s.Color, points[i])
		}
		c.line(s.Color, s.Line, points...)
	}
}

// visible returns a copy of the points that have a place on the axes.
func (chart Chart) visible(s Series) []Point {
	return slices.DeleteFunc(slices.Clone(s.Points), func(p Point) bool {
		return !(math.Abs(chart.X.linear(p.X)+chart.Y.linear(p.Y)) < math.Inf(1)) // also if it is NaN
	})
}

func (a Axis) linear(v float64) float64 {
	if a.Log {
		return math.Log10(v)
	}
	return v
}

// scale returns the ticks for some values, and a function that places a value between two pixels.
func (a Axis) scale(values []float64, from, to float64) (ticks []float64, place func(float64) float64) {
	if len(values) == 0 {
		values = []float64{1}
	}
	round := func(i float64) float64 { return []float64{1, 2, 5}[(int(i)%3+3)%3] * math.Pow(10, math.Floor(i/3)) } // ... 0.5, 1, 2, 5, 10 ...
	low, high := slices.Min(values), slices.Max(values)
	if a.Log {
		step := max(1, 3*math.Ceil(math.Log10(high/low)/4-1)) // beyond four decades, only powers of ten
		for i := step * (math.Ceil(3*math.Log10(low)/step) - 1); i <= 3*math.Log10(high)+step; i += step {
			ticks = append(ticks, round(i))
		}
	} else {
		low, high = min(low, 0), max(high, 1)
		labels := math.Abs(to-from) / em / (1.5 + 0.6*math.Log10(high)) // so many fit
		step := round(math.Ceil(3 * math.Log10((high-low)/labels)))
		for i := math.Floor(low / step); i <= math.Ceil(high/step); i++ {
			ticks = append(ticks, i*step)
		}
	}
	low, high = a.linear(min(low, ticks[0])), a.linear(max(high, ticks[len(ticks)-1]))
	return ticks, func(v float64) float64 { return from + (to-from)*(a.linear(v)-low)/(high-low) }
}

// canvas takes points in pixels.
type canvas struct {
	*image.RGBA
	face font.Face
}

// text has so much of its width left of a point on its baseline.
func (c canvas) text(s string, at Point, share float64) {
	at.X -= share * float64(font.MeasureString(c.face, s).Ceil())
	(&font.Drawer{Dst: c, Src: image.Black, Face: c.face, Dot: fixed.P(int(at.X), int(at.Y))}).DrawString(s)
}

func (c canvas) mark(s string, ink color.Color, at Point) {
	box, _ := font.BoundString(c.face, s)
	dot := fixed.Point26_6{X: fixed.Int26_6(64 * at.X), Y: fixed.Int26_6(64 * at.Y)}.Sub(box.Min.Add(box.Max).Div(fixed.I(2)))
	(&font.Drawer{Dst: c, Src: image.NewUniform(ink), Face: c.face, Dot: dot}).DrawString(s)
}

// line is a row of overlapping dots, with a dash for each em of its length.
func (c canvas) line(ink color.Color, dash float64, points ...Point) {
	for i := 1; i < len(points); i++ {
		p, dx, dy := points[i-1], points[i].X-points[i-1].X, points[i].Y-points[i-1].Y
		for d, length := 0.0, math.Hypot(dx, dy); d < length; d++ {
			if math.Mod(d/em, 1) < dash {
				c.mark("·", ink, Point{p.X + dx*d/length, p.Y + dy*d/length})
			}
		}
	}
}
