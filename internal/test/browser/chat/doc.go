// Package chat uses examples/chat in Chromium. It contains only tests.
package chat
