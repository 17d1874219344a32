package pgtest

import (
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"
)

// AwaitCopies waits until views read at least n tables of sql_copy in a schema, and all are exact. Nodes try that every 20 s.
func (c *Conn) AwaitCopies(schema string, n int) {
	c.Helper()
	sql := fmt.Sprintf(`select count(*) >= %d and bool_and(%s._copy_is_exact(id, null) and exists (select from pg_views
  where schemaname = '%[2]s' and viewname = '_cajun_' || l.definition || '_chosen' and definition like '%%guard%%')) from %[2]s._copy_list l`, n, schema)
	within(c, 2*time.Minute, "the tables of sql_copy are complete", func() (isDone bool) {
		return c.QueryRow(Deadline(c), sql).Scan(&isDone) == nil && isDone
	})
}

// CompareCopies calls AwaitCopies, and checks that each table has the rows that its view would decode. Commits may go on.
func (c *Conn) CompareCopies(schema string, n int) {
	c.Helper()
	c.AwaitCopies(schema, n)
	rows, _ := c.Query(Deadline(c), "select '"+schema+"._cajun_' || definition from "+schema+"._copy_list")
	views, err := pgx.CollectRows(rows, pgx.RowTo[string])
	if err != nil {
		c.Fatal(err)
	}
	const differences = "select count(*) from ((table %s_chosen except all table %[1]s_decoded) union all (table %[1]s_decoded except all table %[1]s_chosen)) d"
	total := 0
	for _, v := range views {
		if n := c.Number(fmt.Sprintf(differences, v)); n > 0 {
			c.Errorf("the table of %s differs from the actors in %d rows", v, n)
		}
		total += c.Number("select count(*) from " + v + "_chosen")
	}
	if total == 0 {
		c.Error("the tables of sql_copy are empty")
	}
}
