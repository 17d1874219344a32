//go:build slow

// Package chromium lets tests use pages in a headless Chromium, through chromedp.
package chromium

import (
	"context"
	"io"
	"os/exec"
	"testing"
	"time"

	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

const (
	// patience is how long a test waits for a page.
	patience = time.Minute
	// commandTimeout is longer, so that Until gives up first, and says more.
	commandTimeout = patience * 3 / 2
)

// Browser is a running Chromium with a new profile.
type Browser struct{ ctx context.Context }

// Start starts a browser, which ends with the test. It skips the test unless everything runs.
func Start(t testing.TB) *Browser {
	t.Helper()
	thorough.Only(t, "a browser takes long")
	return &Browser{start(t)}
}

// Visit opens a page that reports to the test by itself, in a browser that ends with the test. The page may have errors, and its
// servers may have any certificate. Its console goes to log.
func Visit(t testing.TB, address string, log io.Writer) {
	t.Helper()
	ctx := start(t, chromedp.IgnoreCertErrors, chromedp.Flag("enable-logging", "stderr"), chromedp.CombinedOutput(log))
	ctx, cancel := context.WithTimeout(ctx, commandTimeout)
	defer cancel()

	_, err := chromedp.Call(ctx, page.Navigate, page.NavigateParams{URL: address})
	check(t, err)
}

// start starts a browser, and returns the context of its first tab.
func start(t testing.TB, options ...chromedp.ExecAllocatorOption) context.Context {
	t.Helper()
	// The default options of chromedp would keep hidden pages from being throttled, as they are for users.
	// The sandbox needs permissions that containers lack. The browser opens only the pages of the test.
	options = append(options, chromedp.ExecPath(program(t)), chromedp.Headless, chromedp.NoSandbox, chromedp.DisableGPU, chromedp.NoFirstRun,
		chromedp.Flag("disable-dev-shm-usage", true), chromedp.Flag("disable-background-networking", true),
		chromedp.Flag("disable-component-update", true), chromedp.Flag("disable-extensions", true), chromedp.StartTimeout(commandTimeout))

	// The context of the test ends before its cleanups, which may still use the browser.
	ctx, stop := chromedp.NewExecAllocator(context.WithoutCancel(t.Context()), options...)
	t.Cleanup(stop)
	ctx, cancel := chromedp.NewContext(ctx)
	t.Cleanup(cancel)

	check(t, chromedp.Do(ctx))
	return ctx
}

// program returns the path of Chromium. It ends the test if Chromium is not installed.
func program(t testing.TB) string {
	t.Helper()
	for _, name := range []string{"chromium", "chromium-browser", "google-chrome"} {
		if path, err := exec.LookPath(name); err == nil {
			return path
		}
	}
	thorough.Missing(t, "chromium")
	return ""
}

func check(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal("the browser:", err)
	}
}
