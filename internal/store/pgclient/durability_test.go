//go:build slow

package pgclient

import (
	"strings"
	"testing"
)

// TestDurability checks the settings behind a pooler, where the store cannot change them. Without standbys, nothing can be
// lost by a failover.
func TestDurability(t *testing.T) {
	for now, wrong := range map[durability]string{
		{"on", "notice", "standby"}:           "",
		{"remote_apply", "debug1", "standby"}: "",
		{"on", "warning", ""}:                 "",
		{"local", "error", ""}:                "",
		{"off", "notice", ""}:                 "synchronous_commit",
		{"off", "notice", "standby"}:          "synchronous_commit",
		{"local", "notice", "standby"}:        "synchronous_commit",
		{"remote_write", "notice", "standby"}: "synchronous_commit",
		{"on", "error", "standby"}:            "client_min_messages",
		{"on", "panic", "standby"}:            "client_min_messages",
	} {
		err := now.check()
		if (err == nil) != (wrong == "") || (err != nil && !strings.Contains(err.Error(), wrong+" is")) {
			t.Errorf("%+v: %v", now, err)
		}
		params := make(map[string]string)
		now.correct(params)
		after := now
		after.messages = params["client_min_messages"]
		if commit, changed := params["synchronous_commit"]; changed {
			after.commit = commit
		}
		if err := after.check(); err != nil {
			t.Errorf("%+v after a correction: %v", now, err)
		}
	}
}
