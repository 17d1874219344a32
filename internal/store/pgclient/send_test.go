//go:build slow

package pgclient

import (
	"context"
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5/pgconn"
)

// TestUndone checks that a transaction is retried only if the server has reported its rollback and did not shut down.
func TestUndone(t *testing.T) {
	for _, c := range []struct {
		err  error
		want bool
	}{
		{&pgconn.PgError{Severity: "ERROR", Code: "40001"}, true},
		{&pgconn.PgError{Severity: "ERROR", SeverityUnlocalized: "ERROR", Code: "40P01"}, true},
		{&pgconn.PgError{Severity: "FEHLER", SeverityUnlocalized: "ERROR", Code: "40001"}, true},
		{&pgconn.PgError{SeverityUnlocalized: "ERROR", Code: "25006"}, true},
		{fmt.Errorf("wrapped: %w", &pgconn.PgError{Severity: "ERROR", Code: "40001"}), true},
		{&pgconn.PgError{SeverityUnlocalized: "FATAL", Code: "40001"}, false},
		{&pgconn.PgError{SeverityUnlocalized: "FATAL", Code: "57P01"}, false},
		{&pgconn.PgError{SeverityUnlocalized: "PANIC", Code: "57P02"}, false},
		{&pgconn.PgError{SeverityUnlocalized: "ERROR", Code: "40003"}, false}, // completion unknown
		{&pgconn.PgError{SeverityUnlocalized: "ERROR", Code: "40002"}, false},
		{&pgconn.PgError{SeverityUnlocalized: "ERROR", Code: "53100"}, false}, // a retry does not free disk space
		{&pgconn.PgError{SeverityUnlocalized: "ERROR", Code: "57014"}, false},
		{io.ErrUnexpectedEOF, false},
		{context.DeadlineExceeded, false},
		{errUnsent, false},
		{ErrUnreplicated, false},
		{nil, false},
	} {
		if got := undone(c.err); got != c.want {
			t.Errorf("undone(%v) = %v", c.err, got)
		}
	}
}

// TestExplainPooler checks that the error names the setting for a pooler that was not detected.
func TestExplainPooler(t *testing.T) {
	for _, code := range []string{"42P05", "26000"} {
		err := explain(context.Background(), &pgconn.PgError{Severity: "ERROR", Code: code})
		if !strings.Contains(err.Error(), "default_query_exec_mode=exec") {
			t.Errorf("%s: %v", code, err)
		}
	}
}
