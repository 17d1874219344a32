//go:build slow && linux

package bulk_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/internal/sleep"
	"github.com/cajun-go/cajun/internal/test/support/programs/homeadmin"
	"github.com/cajun-go/cajun/internal/test/support/thorough"
)

// TestNobodySeesHalfALargeActor loads, restores and changes the rows of one actor on PostgreSQL, while a caller reads them. With
// CAJUN_ROUNDS=50, it has a million rows.
func TestNobodySeesHalfALargeActor(t *testing.T) {
	thorough.Only(t, "it imports many rows")
	c := newTerminal(t)
	rows := thorough.Rounds(0, 20_000)
	c.shell(fmt.Sprintf(`(echo key,number,text; seq -f acme/1,%%.0f,tea %d) > tea.csv`, rows))
	for _, tt := range []struct{ args, before, after string }{
		{"Invoice tea.csv --rows lines", "", "tea"},
		{"milk.jsonl --hidden --replace", "tea", "milk"},
		{"Invoice tea.csv --rows lines --replace", "milk", "tea"}, // calls wait for this one
	} {
		stop := c.readSamples(rows)
		began := time.Now()
		out, err := c.command("cajun import --yes " + tt.args).CombinedOutput()
		took := time.Since(began)
		seen, reads, longest := stop()
		if want := []string{tt.before, tt.after}; err != nil || !slices.Equal(seen, want) {
			t.Fatalf("%s: %v; the caller has seen %q, want %q\n%s", tt.args, err, seen, want, out)
		}
		t.Logf("%s: %d rows in %v; %d reads, with at most %v between two", tt.args, rows, took, reads, longest)
		c.shell(fmt.Sprintf(`cajun export Invoice/acme/1 --hidden > all.jsonl
			test "$(grep '"type":"row"' all.jsonl | grep -c '"text":"%s"')" = %d
			sed 's/"text":"tea"/"text":"milk"/' all.jsonl > milk.jsonl`, tt.after, rows))
	}
}

// readSamples reads some rows from the first to the last one in each call, until stop is called. It makes one call before it returns, and
// one in stop. seen has each different result: the text of all these rows, "" if there are none, or else several texts.
func (c *terminal) readSamples(rows int) (stop func() (seen []string, reads int, longest time.Duration)) {
	const parts = 8
	var (
		mu      sync.Mutex
		seen    []string
		reads   int
		longest time.Duration
	)
	latest := time.Now()
	request := c.Request(func(ctx context.Context, i *homeadmin.Invoice) error {
		texts := make([]string, parts+1)
		for part := range texts {
			number := int64(1 + (rows-1)*part/parts)
			lines, err := i.Lines.From(number).Limit(1).Collect(ctx)
			if err != nil {
				return err
			} else if len(lines) > 0 && lines[0].GetNumber() == number {
				texts[part] = lines[0].GetText()
			}
		}
		mu.Lock()
		defer mu.Unlock()
		seen = slices.Compact(append(seen, strings.Join(slices.Compact(texts), "|")))
		reads, longest, latest = reads+1, max(longest, time.Since(latest)), time.Now()
		return nil
	})
	read := func() {
		_, err := c.invoice("acme/1").Run(c.Context(), request)
		if code := connect.CodeOf(err); err != nil && code != connect.CodeUnavailable && code != connect.CodeDeadlineExceeded { // calls may wait
			c.Errorf("a call has the error %v", err)
		}
	}
	read()
	reading, cancel := context.WithCancel(c.Context())
	var reader sync.WaitGroup
	reader.Go(func() {
		for sleep.For(reading, 20*time.Millisecond) {
			read()
		}
	})
	return func() ([]string, int, time.Duration) {
		cancel()
		reader.Wait()
		read()
		mu.Lock()
		defer mu.Unlock()
		return seen, reads, longest
	}
}
