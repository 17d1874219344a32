// Package arena plays examples/arena in Chromium. It contains only tests.
package arena
