package simulation

import (
	"strings"
	"testing"
)

// TestLabelsInHeaders has labels with the words that a report looks for.
func TestLabelsInHeaders(t *testing.T) {
	const frames = "\nexample.com/shop.hang()\n\t/shop/order.go:17 +0x1d"
	const labels = `{"job": "(durable)], synctest bubble 2"}`
	for header, isShown := range map[string]bool{
		"goroutine 9 [select, synctest bubble 1]:":                               true,
		"goroutine 9 [select, 2 minutes, synctest bubble 1] " + labels + ":":     true,
		"goroutine 9 [select (durable), synctest bubble 1] {cajun.run: x}:":      false,
		"goroutine 9 [select, synctest bubble 12] {cajun.run: x}:":               false,
		`goroutine 9 [select] {job: "[select, synctest bubble 1]:", run: true}:`: false,
	} {
		r := new(Run)
		r.bubble = bubbleOf("goroutine 1 [running, synctest bubble 1] {test: a}:")
		r.mu.Lock()
		report := r.goroutines(header+frames, true)
		r.mu.Unlock()
		if strings.HasPrefix(report, "a goroutine in select:\n    /shop/order.go:17") != isShown {
			t.Errorf("%s has the report %q", header, report)
		}
	}
}
