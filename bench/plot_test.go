package bench

import (
	"fmt"
	"strings"
)

// bars is a group of bars in a chart.
type bars struct {
	title string
	names []string
	rates []float64
	// most is the rate of a bar with the full length.
	most float64
}

// plot returns a chart of the calls per second between two processes.
func plot(f figures) string {
	var groups []bars
	for _, n := range callers() {
		g := bars{title: atOnce(n), names: []string{"Cajun", "grpc-go", "protoactor-go"}, most: 1}
		for _, who := range g.names {
			rate := median(f[[2]string{"Remote/" + name(n) + "/" + strings.ToLower(who), "calls/s"}])
			g.rates, g.most = append(g.rates, rate), max(g.most, rate)
		}
		groups = append(groups, g)
	}
	return chart("Remote calls per second, 32 bytes each way (longer is better)", groups)
}

// chart returns an SVG bar chart of rates.
func chart(title string, groups []bars) string {
	const width, left, right, step = 780, 240, 100, 26
	var d drawing
	y := titleLine
	for _, g := range groups {
		y += 38
		d.text(chartMargin, y, "group", g.title)
		for i, who := range g.names {
			y += step
			length := int(g.rates[i] / g.most * (width - left - right))
			class, _, _ := strings.Cut(strings.ToLower(who), ",")
			d.text(left-10, y, "name", who)
			d.bar(left, y, length, class)
			d.text(left+length+8, y, "value", thousands(g.rates[i]))
		}
	}
	return d.svg(title, width, y+16)
}

// chartMargin and titleLine are the position of a chart's title.
const chartMargin, titleLine = 12, 24

// drawing has the elements of a chart. Each y is the baseline of a text.
type drawing struct{ body strings.Builder }

func (d *drawing) text(x, y int, class, s string) {
	fmt.Fprintf(&d.body, "<text x=\"%d\" y=\"%d\" class=\"%s\">%s</text>\n", x, y, class, s)
}

func (d *drawing) bar(x, y, length int, class string) {
	fmt.Fprintf(&d.body, "<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"18\" rx=\"2\" class=\"%s\"/>\n", x, y-14, max(length, 1), class)
}

// svg adds the title, and returns the file. Its colors are readable on light and dark backgrounds.
func (d *drawing) svg(title string, width, height int) string {
	d.text(chartMargin, titleLine, "title", title)
	return fmt.Sprintf(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %d %d" role="img" aria-label="%s">
<style>
text { font: 14px system-ui, sans-serif; fill: #7a7f87 }
.title, .group { font-weight: 600 }
.title { font-size: 16px }
.name { text-anchor: end }
rect { fill: #8a919c }
rect.cajun { fill: #d9662b }
</style>
%s</svg>
`, width, height, title, d.body.String())
}

// thousands formats a rate with thousands separators.
func thousands(rate float64) string {
	s := fmt.Sprintf("%.0f", rate)
	for i := len(s) - 3; i > 0; i -= 3 {
		s = s[:i] + "," + s[i:]
	}
	return s
}
