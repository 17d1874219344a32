//go:build slow

package operate_test

import (
	"context"
	"encoding/csv"
	"errors"
	"fmt"
	"regexp"
	"strings"
	"testing"

	"connectrpc.com/connect/v2"

	"github.com/cajun-go/cajun/cajuntest"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	"github.com/cajun-go/cajun/internal/extend"
	clubv1 "github.com/cajun-go/cajun/internal/test/support/gen/club/v1"
	"github.com/cajun-go/cajun/internal/test/support/programs/rowadmin"
)

// withCollections is a node that also serves rows and histories.
type withCollections struct {
	adminv1connect.AdminServiceHandler
	adminv1connect.CollectionServiceHandler
}

// breaking is a node that fails after the first page of rows.
type breaking struct {
	adminv1connect.CollectionServiceHandler
}

func (b breaking) ReadRows(ctx context.Context, r *adminv1.ReadRowsRequest) (*adminv1.ReadRowsResponse, error) {
	if r.GetPageToken() != "" {
		return nil, connect.NewError(connect.CodeUnavailable, "the store is away")
	}
	return b.CollectionServiceHandler.ReadRows(ctx, r)
}

func TestRows(t *testing.T) {
	c := new(rowadmin.Club)
	node := cajuntest.Start(t, 1, c.Host()).Node(0)
	c.Fill(t, node, "go", 1200)
	c.Run(t, node, "go", func(ctx context.Context, r *rowadmin.Room) error {
		return errors.Join(r.Messages.Put(ctx, &clubv1.Message{Number: 2, Text: "=cmd()\n\x1b[2J\"", Address: "secret"}),
			r.Reports.Append(ctx, &clubv1.Message{Text: "secret"}),
			r.Written.Put(ctx, &clubv1.Written{Author: "a,b", AtNumber: 1}, &clubv1.Written{Author: "a,b", AtNumber: 2}))
	})
	start(t, withCollections{extend.Engine(node).Admin(), extend.Engine(node).Collections()})
	for line, want := range map[string]string{
		"show Room/go": `(?s)State:\n  \{\}\n.*Collection messages, by number:\n  NUMBER +SENT +AUTHOR +TEXT .* m5 .*` +
			`There are more rows: cajun show club.v1.Room/go messages\n.*invitations, by team, mail:\n  no rows\n.*reports, by number:\n  hidden`,
		"show Room/go messages -L 1100":                      `(?s)^NUMBER.* m1100 [^\n]*\nThere are more rows`,
		"show Room/go messages --descending --from 7 -L 1":   `^NUMBER.*\n7 .*\nThere are more rows`,
		"show Room/go messages --from 1201":                  `^There are no such rows`,
		"show Room/go written --from a,b --from 2":           `^AUTHOR +AT_NUMBER\na,b +2\n$`,
		"show Room/go messages -L 1 -o json":                 `"json": ".*m1`,
		"show Room/go messages -L 2 -o csv":                  `(?s)^number,sent,author,text,reactions,attachment\n1,.*\n2,,"","'=cmd[^,]*,\{\},\nThere are more`,
		"show Room/go messages -L 1 --from 2 -o csv --exact": `,"=cmd`,
		"show Room/go messages -L 1001 -o csv":               `m1001,\{\},\nThere are more`,
		"show Room/go -o csv":                                `name a collection`,
		"show Room/go reports":                               `debug_redact`,
		"show Room/go massages":                              `it has messages, written`,
		"show Room/go messages --exact":                      `add -o csv`,
		"actors Room --columns *":                            `\ngo +- +0 +0\n$`,
	} {
		_, stdout, stderr := cajun(t, line)
		if out := stdout + stderr; !regexp.MustCompile(want).MatchString(out) || strings.Contains(out, "secret") ||
			(strings.Contains(out, "\x1b") && !strings.Contains(line, "csv")) {
			t.Errorf("%s:\n%.3000s", line, out)
		}
	}

	_, _, stderr := cajun(t, "show Room/go messages -L 3")
	if _, stdout, _ := cajun(t, "show Room/go messages -L 1 "+strings.TrimSpace(stderr[strings.Index(stderr, "--page"):])); !strings.Contains(stdout, " m4 ") {
		t.Errorf("after %q follows\n%s", stderr, stdout)
	}

	code, stdout, stderr := cajun(t, "show Room/go messages -o csv")
	records, err := csv.NewReader(strings.NewReader(stdout)).ReadAll()
	if code != 0 || stderr != "" || err != nil || len(records) != 1201 {
		t.Fatalf("the export has %d records, the exit code %d and the error %v\n%s", len(records), code, err, stderr)
	}
	for i, record := range records[1:] {
		if record[0] != fmt.Sprint(i+1) {
			t.Fatalf("the record %d is %q", i+1, record)
		}
	}

	start(t, withCollections{extend.Engine(node).Admin(), breaking{extend.Engine(node).Collections()}})
	if code, stdout, stderr := cajun(t, "show Room/go messages -o csv"); code == 0 || !strings.Contains(stdout, "m1000,") ||
		!strings.Contains(stderr, "incomplete, and has 1000 rows") {
		t.Errorf("a broken export has the exit code %d\n%s", code, stderr)
	}
}
