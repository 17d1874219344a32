// Package browser is the module of the tests that need Chromium. They are not in the main module, so that its go.mod does not require
// chromedp.
package browser
