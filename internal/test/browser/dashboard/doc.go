// Package dashboard uses the page of package console in Chromium. It contains only tests.
package dashboard
