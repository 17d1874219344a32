//go:build slow

package tutorial

import (
	"fmt"
	"strings"
	"testing"

	"github.com/cajun-go/cajun/internal/test/browser/chromium"
)

// submitForm opens a page in a new browser, fills its form with fields like name=value, and clicks its button.
func submitForm(t *testing.T, url string, fields []string) *chromium.Tab {
	p := chromium.Start(t).NewTab(t)
	p.Load(func() { p.Navigate(url) })
	for _, field := range fields {
		name, value, _ := strings.Cut(field, "=")
		p.Eval(fmt.Sprintf("document.forms[0].elements[%q].value = %q", name, value))
	}
	p.Eval(`document.querySelector("button").click()`)
	return p
}
