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
	// areRatios is true if the rates are multiples of a comparison.
	areRatios bool
}

// plot returns a chart of the calls per second between two processes.
func plot(f figures) string {
	var groups []bars
	for _, n := range callers() {
		g := bars{title: atOnce(n), names: []string{"cajun", "grpc-go", "protoactor-go"}, most: 1}
		for _, who := range g.names {
			rate := median(f[[2]string{"Remote/" + name(n) + "/" + who, "calls/s"}])
			g.rates, g.most = append(g.rates, rate), max(g.most, rate)
		}
		groups = append(groups, g)
	}
	return chart("Remote calls per second, 32 bytes each way (longer is better)", groups)
}

// chart returns an SVG bar chart of rates. Its colors are readable on light and dark backgrounds.
func chart(title string, groups []bars) string {
	const width, margin, left, right, step = 720, 12, 180, 100, 26
	var body strings.Builder
	text := func(x, y int, class, s string) {
		fmt.Fprintf(&body, "<text x=\"%d\" y=\"%d\" class=\"%s\">%s</text>\n", x, y, class, s)
	}
	y := 24
	text(margin, y, "title", title)
	for _, g := range groups {
		y += 38
		text(margin, y, "group", g.title)
		for i, who := range g.names {
			y += step
			length := int(g.rates[i] / g.most * (width - left - right))
			text(left-10, y, "name", who)
			class, _, _ := strings.Cut(who, ",")
			fmt.Fprintf(&body, "<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"18\" rx=\"2\" class=\"%s\"/>\n", left, y-14, max(length, 1), class)
			value := thousands(g.rates[i])
			if g.areRatios {
				value = fmt.Sprintf("%.2f×", g.rates[i])
			}
			text(left+length+8, y, "value", value)
		}
	}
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
`, width, y+16, title, body.String())
}

// thousands formats a rate with thousands separators.
func thousands(rate float64) string {
	s := fmt.Sprintf("%.0f", rate)
	for i := len(s) - 3; i > 0; i -= 3 {
		s = s[:i] + "," + s[i:]
	}
	return s
}
