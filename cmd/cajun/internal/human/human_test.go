//go:build slow

package human

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"time"
)

func TestDuration(t *testing.T) {
	for d, want := range map[time.Duration]string{
		-time.Second: "0s", 0: "0s", time.Microsecond: "<1ms", 7 * time.Millisecond: "7ms", time.Second: "1s",
		1990 * time.Millisecond: "1.9s", 59900 * time.Millisecond: "59s", time.Minute: "1m", 200 * time.Second: "3m20s",
		time.Hour + time.Second: "1h", 65 * time.Minute: "1h5m", 24 * time.Hour: "1d", 76 * time.Hour: "3d4h",
	} {
		if got := Duration(d); got != want {
			t.Errorf("%d ns: %s, want %s", d, got, want)
		}
	}
}

func TestTable(t *testing.T) {
	table := NewTable("KEY", "ERROR")
	table.Row("a\x1b[2J", "two\nlines")
	table.Row("long", strings.Repeat("ä", 500))
	table.Row("", "x\ty")
	var out strings.Builder
	if err := table.Print(&out, "  "); err != nil {
		t.Fatal(err)
	}
	want := "  KEY          ERROR\n" +
		"  a\\u001b[2J   two lines\n" +
		"  long         " + strings.Repeat("ä", 119) + "…\n" +
		"  -            x\\u0009y\n"
	if out.String() != want || table.Len() != 3 {
		t.Errorf("%d rows:\n%swant\n%s", table.Len(), &out, want)
	}
}

// TestWideCharacters checks that columns begin at the same place on a terminal. The widths are those that terminals use.
func TestWideCharacters(t *testing.T) {
	table := NewTable("KEY", "NODE")
	width := map[string]int{"plain": 5, "日本語キー": 10, "e\u0301clair": 6, "😀": 2, "👍🏽": 2, "❤\ufe0f": 2, "🇩🇪": 2,
		"ﾊﾝｶｸ": 4, "\u1112\u1161\u11ab": 2, "עברית": 5, "ไม้": 2}
	keys := slices.Sorted(maps.Keys(width))
	for _, key := range keys {
		table.Row(key, "node-0")
	}
	table.Row(strings.Repeat("long", 100), "node-0")
	var out strings.Builder
	if err := table.Print(&out, ""); err != nil {
		t.Fatal(err)
	}
	lines := strings.Split(out.String(), "\n")
	for i, key := range keys {
		if want := key + strings.Repeat(" ", 10-width[key]+3) + "node-0"; lines[i+1] != want {
			t.Errorf("%q, want %q", lines[i+1], want)
		}
	}
	if last := lines[len(keys)+1]; last != strings.Repeat("long", 100)+"   node-0" {
		t.Errorf("a long name is %q", last)
	}
	if got := Cut("日本語キー", 6); got != "日本…" {
		t.Errorf("cut to 6: %s", got)
	}
}
