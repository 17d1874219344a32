//go:build slow

package demo

import (
	"os"
	"testing"
)

// TestOrderLogOutlivesItsClient checks that a restarted client finds its pending order, also if it
// was killed while it wrote a line.
func TestOrderLogOutlivesItsClient(t *testing.T) {
	dir := t.TempDir()
	b := reopen(t, dir)
	if _, pending := b.pending(); pending {
		t.Error("an empty order log has a pending order")
	}
	for _, step := range []func() error{
		func() error { return b.begin(3) },
		func() error { return b.end(AnswerRefused) },
		func() error { return b.begin(11) },
		func() error { return os.WriteFile(orderLogPath(dir, 1), append(content(t, dir), "11 do"...), 0o600) },
	} {
		if err := step(); err != nil {
			t.Fatal(err)
		}
	}
	b = reopen(t, dir)
	if number, pending := b.pending(); !pending || number != 11 {
		t.Fatalf("%d is pending: %t; want 11", number, pending)
	}
	if err := b.end(AnswerDone); err != nil {
		t.Fatal(err)
	}
	b = reopen(t, dir)
	if _, pending := b.pending(); pending || len(b.entries) != 2 || b.entries[0].answer != AnswerRefused || b.entries[1].answer != AnswerDone {
		t.Errorf("the entries are %v, and one is pending: %t", b.entries, pending)
	}
	if b.entries[1].answered.Before(b.entries[1].begun) {
		t.Errorf("answered before it was begun: %v", b.entries[1])
	}
}

func TestOrderLogRefusesInvalidLines(t *testing.T) {
	for name, text := range map[string]string{
		"no entry":       "hello\n",
		"no number":      "x done 1\n",
		"no question":    "1 done 1\n",
		"another's":      "1 begun 1\n2 done 1\n",
		"answered twice": "1 begun 1\n1 done 1\n1 done 1\n",
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			if err := os.WriteFile(orderLogPath(dir, 1), []byte(text), 0o600); err != nil {
				t.Fatal(err)
			}
			if b, err := openOrderLog(dir, 1); err == nil {
				t.Errorf("the invalid log was read as %v", b.entries)
			}
		})
	}
}

func reopen(t *testing.T, dir string) *orderLog {
	t.Helper()
	b, err := openOrderLog(dir, 1)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { b.close() })
	return b
}

func content(t *testing.T, dir string) []byte {
	t.Helper()
	data, err := os.ReadFile(orderLogPath(dir, 1))
	if err != nil {
		t.Fatal(err)
	}
	return data
}
