//go:build slow

package pgstate

import (
	"testing"

	"github.com/jackc/pgx/v5/pgxpool"
)

// TestSettingsOfDatabase checks that the store does not depend on settings of the role or the database. A value that the
// program has chosen remains.
func TestSettingsOfDatabase(t *testing.T) {
	other := database(t, "", "array_nulls = off", "bytea_output = escape", "client_encoding = LATIN1", "lock_timeout = 1",
		"statement_timeout = 100", "default_transaction_isolation = serializable")
	s := open(t, "cajun", other, func(c *pgxpool.Config) { c.ConnConfig.RuntimeParams["statement_timeout"] = "1min" })
	mustSeal(t, s, older)
	mustCommit(t, s, aCommit(older, 0, "r"))
	wantRecord(t, s, older, 1, "r")
	var settings string
	err := s.connections.Pool.QueryRow(deadline(t), `select string_agg(setting, ' ' order by name) from pg_settings where name in
('array_nulls', 'bytea_output', 'client_encoding', 'lock_timeout', 'statement_timeout', 'default_transaction_isolation')`).
		Scan(&settings)
	if want := "on hex UTF8 read committed 0 60000"; err != nil || settings != want {
		t.Errorf("the settings are %q, want %q, %v", settings, want, err)
	}
}
