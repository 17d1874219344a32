package state

import (
	"context"
	"fmt"
)

// Statement is an SQL statement on the program's own tables. It belongs to a Commit.
type Statement struct {
	SQL string
	// Args has the values of the parameters $1, $2 and so on, in the text format of the database. A nil value is NULL.
	Args [][]byte
	// Transaction tells the transactions of actors apart that share one call of Commit. See Limits.SharesStatements.
	Transaction uint64
	// NoWait is true if the next turn of the actor that has added the statement may begin before the commit. Stores ignore it.
	NoWait bool
}

// Size returns the size of the statement and its values in bytes.
func (s Statement) Size() int {
	n := len(s.SQL)
	for _, a := range s.Args {
		n += len(a)
	}
	return n
}

// An ArgEncoder converts Go values to the Args of a Statement. The text of a value depends on the type of its parameter, which
// only the database knows.
type ArgEncoder interface {
	// EncodeArgs returns the Args for a statement of an actor in the shard. earlier has the statements that its handler has added
	// before, because they can decide which table a name means. EncodeArgs changes nothing. It returns an *ArgError if a value
	// does not fit, and a *StatementError if the database refuses the SQL. After other errors, a retry may succeed.
	EncodeArgs(ctx context.Context, shard Shard, earlier []Statement, sql string, args []any) ([][]byte, error)
}

// ArgError is returned if a Go value cannot be a parameter of a statement. Its text does not contain the value.
type ArgError struct {
	// Reason names the parameter and the types.
	Reason string
	// Err is the error of the driver. It can contain the value.
	Err error
}

func (e *ArgError) Error() string { return e.Reason }

// Unwrap returns the error of the driver.
func (e *ArgError) Unwrap() error { return e.Err }

// StatementError is returned if the database has refused a statement. Nothing was written.
type StatementError struct {
	// Actor is the actor whose commit has the statement. It is empty if several have statements, and a deferred constraint has
	// refused all of them.
	Actor Actor
	// Transaction is that of the statement.
	Transaction uint64
	// Shared is true if the transaction may succeed without the others in the call. That is never so for the first one.
	Shared bool
	// Code is the SQLSTATE of the refusal, such as 23505 for a unique constraint.
	Code string
	// Constraint is the name of the constraint that has refused the statement, or "".
	Constraint string
	// Err is the error of the database. It can contain values of the table.
	Err error
}

func (e *StatementError) Error() string {
	return fmt.Sprintf("state: the database has refused a statement of the program: %v", e.Err)
}

// Unwrap returns the error of the database.
func (e *StatementError) Unwrap() error { return e.Err }
