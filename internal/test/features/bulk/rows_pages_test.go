//go:build slow

package bulk_test

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/reflect/protoregistry"
	"google.golang.org/protobuf/types/known/timestamppb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	adminv1 "github.com/cajun-go/cajun/gen/cajun/admin/v1"
	"github.com/cajun-go/cajun/gen/cajun/admin/v1/adminv1connect"
	"github.com/cajun-go/cajun/internal/admin/table"
	"github.com/cajun-go/cajun/internal/extend"
	"github.com/cajun-go/cajun/internal/spec/rowspec"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
	clubv1 "github.com/cajun-go/cajun/internal/test/support/gen/club/v1"
	"github.com/cajun-go/cajun/internal/test/support/gen/club/v1/clubv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/harness"
	"github.com/cajun-go/cajun/internal/test/support/programs/rowadmin"
	"github.com/cajun-go/cajun/state"
	"github.com/cajun-go/cajun/state/memstate"
)

type rowsRequest = adminv1.ReadRowsRequest

// club has two nodes that host rooms. Its operator asks a third node, which has neither their code nor a state store.
type club struct {
	*harness.World
	rowadmin.Club
	node  *cajun.Node
	hosts []*cajun.Node
	admin adminv1connect.AdminServiceHandler
	rows  adminv1connect.CollectionServiceHandler
	store *memstate.Store
}

func inClub(t *testing.T, test func(*club)) {
	bubble.Test(t, func(t *testing.T) {
		c := cajuntest.Start(t, 0, cajun.WithState(nil))
		s := &club{World: &harness.World{TB: t, Cluster: c}, store: memstate.New()}
		for range 2 {
			s.hosts = append(s.hosts, c.Node(c.Add(s.Host(), cajun.WithState(s.store))))
		}
		other := extend.Engine(c.Node(c.Add()))
		s.node, s.admin, s.rows = c.Node(0), other.Admin(), other.Collections()
		test(s)
	})
}

func (s *club) run(f rowadmin.Function) { s.Helper(); s.Club.Run(s, s.node, "go", f) }

func (s *club) try(r *rowsRequest) (*adminv1.ReadRowsResponse, error) {
	r.Kind = clubv1cajun.RoomKind
	r.Key = "go"
	return s.rows.ReadRows(s.TB.Context(), r)
}

func (s *club) read(r *rowsRequest) *adminv1.ReadRowsResponse {
	s.Helper()
	reply, err := s.try(r)
	if err != nil {
		s.Fatal(err)
	}
	return reply
}

// pageSummary returns one column of a page, and marks for its tokens.
func pageSummary(page *adminv1.ReadRowsResponse, column int) string {
	var words []string
	if page.GetPreviousPageToken() != "" {
		words = append(words, "<")
	}
	for _, row := range page.GetRows() {
		words = append(words, row.GetCells()[column])
	}
	if page.GetNextPageToken() != "" {
		words = append(words, ">")
	}
	return strings.Join(words, " ")
}

func TestPagesInBothDirections(t *testing.T) {
	inClub(t, func(s *club) {
		if got := pageSummary(s.read(&rowsRequest{Collection: "messages"}), 0); got != "" {
			s.Errorf("an actor that was never called has the rows %q", got)
		}
		s.Fill(s, s.node, "go", 608)
		s.run(func(ctx context.Context, r *rowadmin.Room) error { return r.Messages.After(4).UpTo(604).DeleteAll(ctx) }) // becomes a gap
		for _, c := range []struct {
			from       []string
			descending bool
			// Each page follows the token at the mark that ends or begins the one before.
			moves string
			pages []string
		}{
			{nil, false, ">><<", []string{"1 2 3 >", "< 4 605 606 >", "< 607 608", "< 4 605 606 >", "1 2 3 >"}},
			{nil, true, ">><", []string{"608 607 606 >", "< 605 4 3 >", "< 2 1", "< 605 4 3 >"}},
			{[]string{"2"}, false, "<>", []string{"< 2 3 4 >", "1 >", "< 2 3 4 >"}},
			{[]string{"3"}, true, "<", []string{"< 3 2 1", "< 606 605 4 >"}},
			{[]string{"100"}, false, "", []string{"< 605 606 607 >"}},
			{[]string{"900"}, false, "<", []string{"<", "< 606 607 608"}},
			{[]string{"-5"}, false, "", []string{"1 2 3 >"}},
			{[]string{fmt.Sprint(int64(math.MaxInt64))}, true, "", []string{"608 607 606 >"}},
		} {
			r := &rowsRequest{Collection: "messages", From: c.from, Descending: c.descending, PageSize: 3}
			for i, want := range c.pages {
				page := s.read(r)
				if got := pageSummary(page, 0); got != want {
					s.Errorf("page %d from %v, descending %v: %q, want %q", i, c.from, c.descending, got, want)
				}
				r.PageToken = page.GetNextPageToken()
				if strings.HasPrefix(c.moves[i:], "<") {
					r.PageToken = page.GetPreviousPageToken()
				}
			}
		}
	})
}

func TestPagesAreBounded(t *testing.T) {
	inClub(t, func(s *club) {
		for range 8 {
			s.run(func(ctx context.Context, r *rowadmin.Room) error {
				return r.Messages.Append(ctx, &clubv1.Message{Text: strings.Repeat("x", 250_000)})
			})
		}
		s.Fill(s, s.node, "go", 1100)
		page := s.read(&rowsRequest{Collection: "messages", PageSize: 1000})
		if got := pageSummary(page, 0); got != "1 2 3 4 5 >" {
			s.Errorf("a page of large rows has %.100q", got)
		}
		if n := len(s.read(&rowsRequest{Collection: "messages", From: []string{"9"}, PageSize: math.MaxUint32}).GetRows()); n != 1000 {
			s.Errorf("the largest page has %d rows", n)
		}
	})
}

func TestKeysOfAllTypes(t *testing.T) {
	inClub(t, func(s *club) {
		at := timestamppb.New(time.Date(1969, 7, 20, 20, 17, 0, 5, time.UTC))
		s.run(func(ctx context.Context, r *rowadmin.Room) error {
			return r.Visits.Put(ctx, &clubv1.Visit{At: at, Seat: 6}, &clubv1.Visit{At: at, Seat: 8},
				&clubv1.Visit{At: at, Seat: 7, Ticket: math.MaxUint64, IsGuest: true, Role: clubv1.Role_ROLE_ADMIN, Badge: []byte{0, 1, 2}})
		})
		cells := s.read(&rowsRequest{Collection: "visits"}).GetRows()[1].GetCells()
		for n := 2; n <= len(cells); n++ {
			up := s.read(&rowsRequest{Collection: "visits", From: cells[:n]})
			down := s.read(&rowsRequest{Collection: "visits", From: cells[:n], Descending: true})
			if got := pageSummary(up, 1) + ", " + pageSummary(down, 1); got != "< 7 8, < 7 6" {
				s.Errorf("from %q: %s", cells[:n], got)
			}
		}
	})
}

func TestRefusedRequestsForRows(t *testing.T) {
	inClub(t, func(s *club) {
		for _, c := range []struct {
			*rowsRequest
			code connect.Code
			text string
		}{
			{&rowsRequest{Collection: "massages"}, connect.CodeNotFound, "messages, written"},
			{&rowsRequest{Collection: "reports"}, connect.CodeFailedPrecondition, "debug_redact"},
			{&rowsRequest{Collection: "messages", From: []string{"x"}}, connect.CodeInvalidArgument, "no value of the field number"},
			{&rowsRequest{Collection: "messages", From: []string{"1", "2"}}, connect.CodeInvalidArgument, "has only 1"},
			{&rowsRequest{Collection: "written", From: []string{strings.Repeat("x", 600)}}, connect.CodeInvalidArgument, "at most 512"},
			{&rowsRequest{Collection: "invitations", From: []string{"a", "b"}}, connect.CodeInvalidArgument, "debug_redact"},
			{&rowsRequest{Collection: "messages", PageToken: "AAAA"}, connect.CodeInvalidArgument, "page token"},
			{&rowsRequest{Collection: "invitations", PageToken: base64.RawURLEncoding.EncodeToString([]byte("a\x00bu"))}, connect.CodeInvalidArgument, "page token"},
		} {
			if _, err := s.try(c.rowsRequest); connect.CodeOf(err) != c.code || !strings.Contains(err.Error(), c.text) {
				s.Errorf("%.100v: %v", c.rowsRequest, err)
			}
		}
	})
}

func TestHiddenFieldsOfRows(t *testing.T) {
	inClub(t, func(s *club) {
		s.run(func(ctx context.Context, r *rowadmin.Room) error {
			return errors.Join(r.Messages.Append(ctx, &clubv1.Message{Address: "secret", Attachment: &clubv1.Attachment{Name: "cat", Token: "secret"}}),
				r.Invitations.Put(ctx, &clubv1.Invitation{Team: "a", Mail: "secret", Role: 1},
					&clubv1.Invitation{Team: "a", Mail: "secret and longer", Role: 2}, &clubv1.Invitation{Team: "b", Mail: "secret"}))
		})
		for format := range adminv1.ReadRowsRequest_Format_name {
			for name, shown := range map[string]string{"messages": "cat", "invitations": "ROLE_ADMIN"} {
				page := s.read(&rowsRequest{Collection: name, Format: adminv1.ReadRowsRequest_Format(format)}).String()
				if strings.Contains(page, "secret") || !strings.Contains(page, shown) {
					s.Errorf("%s in the format %d: %s", name, format, page)
				}
			}
		}
		first := s.read(&rowsRequest{Collection: "invitations", PageSize: 1}).GetNextPageToken()
		second := s.read(&rowsRequest{Collection: "invitations", PageSize: 1, PageToken: first})
		raw, _ := base64.RawURLEncoding.DecodeString(first)
		if got := pageSummary(second, 1); got != "< ROLE_ADMIN >" || strings.Contains(string(raw), "secret") || len(first) != len(second.GetNextPageToken()) {
			s.Errorf("the second page is %q, after the token %q", got, raw)
		}
		other := &rowsRequest{Kind: clubv1cajun.RoomKind, Key: "mine", Collection: "invitations", PageToken: first}
		if _, err := s.rows.ReadRows(s.TB.Context(), other); connect.CodeOf(err) != connect.CodeInvalidArgument {
			s.Errorf("another actor takes the token: %v", err)
		}
		actor, err := s.admin.GetActor(s.TB.Context(), &adminv1.GetActorRequest{Kind: clubv1cajun.RoomKind, Key: "go"})
		want := []*adminv1.Collection{
			{Name: "messages", KeyFields: []string{"number"}, SearchableFields: 1, IsUsed: true, IsLog: true},
			{Name: "written", KeyFields: []string{"author", "at_number"}, SearchableFields: 2},
			{Name: "invitations", KeyFields: []string{"team", "mail"}, SearchableFields: 1, IsUsed: true},
			{Name: "reports", KeyFields: []string{"number"}, SearchableFields: 1, IsHidden: true, IsLog: true},
		}
		if err != nil || !slices.EqualFunc(actor.GetCollections()[:4], want, func(a, b *adminv1.Collection) bool { return proto.Equal(a, b) }) {
			s.Errorf("the actor has the collections %v, error %v", actor.GetCollections(), err)
		}
	})
}

func TestRowsAsCSV(t *testing.T) {
	inClub(t, func(s *club) {
		s.run(func(ctx context.Context, r *rowadmin.Room) error {
			return r.Written.Put(ctx, &clubv1.Written{Author: "=1+1", AtNumber: -4}, &clubv1.Written{Author: "a,\"b\"\n"})
		})
		first := s.read(&rowsRequest{Collection: "written", PageSize: 1, Format: adminv1.ReadRowsRequest_FORMAT_CSV})
		second := s.read(&rowsRequest{Collection: "written", PageToken: first.GetNextPageToken(), Format: adminv1.ReadRowsRequest_FORMAT_CSV})
		if got := first.GetCsv() + second.GetCsv(); got != "author,at_number\n'=1+1,-4\n\"a,\"\"b\"\"\n\",0\n" {
			s.Errorf("the pages are %q", got)
		}
		if got := s.read(&rowsRequest{Collection: "written", Format: adminv1.ReadRowsRequest_FORMAT_EXACT_CSV}).GetCsv(); !strings.Contains(got, "\n=1+1,") {
			s.Errorf("exact CSV is %q", got)
		}
	})
}

// TestDamagedRow checks that a row that cannot be read has its key, and hides neither its neighbours nor its absence in CSV.
func TestDamagedRow(t *testing.T) {
	spec, err := rowspec.Of(new(clubv1.RoomRows).ProtoReflect().Descriptor().Fields().ByName("visits"))
	if err != nil {
		t.Fatal(err)
	}
	visit := &clubv1.Visit{At: &timestamppb.Timestamp{Seconds: -1, Nanos: 5}, Seat: 7, Ticket: math.MaxUint64, IsGuest: true, Role: 2, Badge: []byte{1, 2, 0, 1}}
	key := spec.KeyOf(visit.ProtoReflect())
	value, _ := proto.Marshal(visit)
	c := table.Collection{Spec: spec, Types: protoregistry.GlobalTypes, Read: func(_ context.Context, q state.RowQuery) (state.RowPage, error) {
		return state.RowPage{Rows: []state.Row{{Name: key, Value: []byte{0xff}}, {Name: key, Value: value}}}, nil
	}}
	page, err := c.Page(t.Context(), new(rowsRequest), 10)
	if rows := page.GetRows(); err != nil || len(rows) != 2 || rows[0].GetError() == "" || !slices.Equal(rows[0].GetCells(), rows[1].GetCells()) {
		t.Errorf("the page is %v, error %v", page, err)
	}
	if _, err := c.Page(t.Context(), &rowsRequest{Format: adminv1.ReadRowsRequest_FORMAT_CSV}, 10); connect.CodeOf(err) != connect.CodeDataLoss {
		t.Errorf("CSV has the error %v", err)
	}
}
