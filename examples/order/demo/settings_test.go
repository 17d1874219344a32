//go:build slow

package demo

import (
	"io"
	"strings"
	"testing"
)

func TestWrongFlags(t *testing.T) {
	for args, want := range map[string]string{
		"-nodes 1":                        "use 2 or more",
		"-kill-every 1ms":                 "use 100ms or more",
		"-duration 1s -kill-every 2s":     "use 2s or more",
		"-console 9090":                   "use host:port",
		"-name node-1":                    "remove them",
		"-postgres a -etcd http://a:2379": "choose one",
		"more":                            "unexpected argument",
	} {
		if _, err := parse(strings.Fields(args), io.Discard); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: the error is %v; want %q", args, err, want)
		}
	}
}
