package bench

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"strings"
	"sync"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	benchv1 "github.com/cajun-go/cajun/bench/gen/bench/v1"
	"github.com/cajun-go/cajun/bench/gen/bench/v1/benchv1cajun"
	"github.com/cajun-go/cajun/cajunpg"
)

const (
	// fewLines is the size of the small journals, pageLines that of a page, and fillLines that of a call of Fill.
	fewLines, pageLines, fillLines = 1000, 50, 5000
	// lineText makes an encoded line about 100 bytes long.
	lineText = "A line of a journal has about as many bytes as a short message in a chat, or a booking at a bank"
	// manyWriters is the number of clients that append at the same time.
	manyWriters = 64
	// defaultRowCache is that of a node without WithRowCache.
	defaultRowCache = 64 << 20
)

type journal struct {
	benchv1cajun.JournalCollections
}

func (j journal) Append(ctx context.Context, line *benchv1.Line) (*emptypb.Empty, error) {
	return &emptypb.Empty{}, j.Lines.Append(ctx, line)
}

func (j journal) AppendOnce(ctx context.Context, line *benchv1.Line) (*emptypb.Empty, error) {
	if known, err := j.Ids.Get(ctx, line.GetId()); known != nil || err != nil {
		return &emptypb.Empty{}, err
	}
	return &emptypb.Empty{}, errors.Join(j.Ids.Put(ctx, &benchv1.LineID{Id: line.GetId()}), j.Lines.Append(ctx, line))
}

func (j journal) Fill(ctx context.Context, r *benchv1.FillRequest) (_ *emptypb.Empty, err error) {
	line := &benchv1.Line{Text: lineText}
	for i := int64(0); i < r.GetLines() && err == nil; i++ {
		if err = j.Lines.Append(ctx, line); err == nil && i < r.GetIds() {
			err = j.Ids.Put(ctx, &benchv1.LineID{Id: newID()})
		}
	}
	return &emptypb.Empty{}, err
}

func (j journal) Page(ctx context.Context, r *benchv1.PageRequest) (*benchv1.Lines, error) {
	lines, err := j.Lines.After(r.GetAfter()).Limit(pageLines).Collect(ctx)
	return &benchv1.Lines{Lines: lines}, err
}

func (j journal) Loop(ctx context.Context, _ *emptypb.Empty) (last *benchv1.Line, err error) {
	for last, err = range j.Lines.All(ctx) {
	}
	return last, err
}

func newID() string { return fmt.Sprintf("evt_%016x", rand.Uint64()) }

// archive is a cluster of one node with journals. It has tables of its own, so that the size of another archive does not matter.
type archive struct {
	b                *testing.B
	postgres, schema string
	node             *cajun.Node
}

func newArchive(b *testing.B, postgres, schema string) *archive {
	a := &archive{b: b, postgres: postgres, schema: schema}
	a.restart(defaultRowCache)
	b.Cleanup(func() { a.node.Close() })
	return a
}

// restart replaces the node by one with an empty cache of this size.
func (a *archive) restart(cache int64) {
	if a.node != nil {
		a.node.Close()
	}
	node, err := cajun.Start(a.b.Context(), cajunpg.With(a.postgres, cajunpg.WithSchema(a.schema)), cajun.WithLogger(quiet()),
		cajun.WithRowCache(cache), benchv1cajun.HostJournal(func(self *cajun.Self, _ *benchv1.JournalState) (journal, error) {
			return journal{benchv1cajun.NewJournalCollections(self)}, nil
		}))
	if err != nil {
		a.b.Fatal(err)
	}
	a.node = node
}

// fill gives a journal its lines, and an ID for each hundredth of them. Two callers keep the actor busy during its commits.
func (a *archive) fill(key string, lines int) error {
	each := int64(min(lines, fillLines))
	_, err := drive(2, lines/int(each), func(int) error {
		_, err := benchv1cajun.NewJournalPid(a.node, key).Fill(a.b.Context(), &benchv1.FillRequest{Lines: each, Ids: each / 100})
		return err
	})
	return err
}

func (a *archive) append(key string) func(int) error {
	pid := benchv1cajun.NewJournalPid(a.node, key)
	return func(int) error {
		_, err := pid.Append(context.Background(), &benchv1.Line{Text: lineText})
		return err
	}
}

func (a *archive) appendOnce(key string) func(int) error {
	pid := benchv1cajun.NewJournalPid(a.node, key)
	return func(int) error {
		_, err := pid.AppendOnce(context.Background(), &benchv1.Line{Id: newID(), Text: lineText})
		return err
	}
}

// page returns a call that reads a random page of the first lines of a journal.
func (a *archive) page(key string, lines int) func(int) error {
	pid := benchv1cajun.NewJournalPid(a.node, key)
	return func(int) error {
		after := rand.Int64N(int64(lines - pageLines + 1))
		page, err := pid.Page(context.Background(), &benchv1.PageRequest{After: after})
		return checkPage(page.GetLines(), after, err)
	}
}

func checkPage(lines []*benchv1.Line, after int64, err error) error {
	if err == nil && (len(lines) != pageLines || lines[0].Number != after+1 || lines[0].Text != lineText) {
		return fmt.Errorf("the page behind %d is wrong: %v", after, lines)
	}
	return err
}

// plainJournal is a journal in a plain table. The driver prepares its statements.
type plainJournal struct {
	*pgxpool.Pool
	lines int
}

func (p plainJournal) fill(ctx context.Context) error {
	_, err := p.Exec(ctx, fmt.Sprintf(`
		create table lines (journal text, number bigint generated by default as identity (start with %d), text text not null);
		insert into lines select 'large', n, '%s' from generate_series(1, %d) n;
		alter table lines add primary key (journal, number);`, p.lines+1, lineText, p.lines))
	return err
}

func (p plainJournal) append(int) error {
	_, err := p.Exec(context.Background(), "insert into lines (journal, text) values ($1, $2)", "large", lineText)
	return err
}

func (p plainJournal) page(int) error {
	after := rand.Int64N(int64(p.lines - pageLines + 1))
	rows, _ := p.Query(context.Background(), "select number, text from lines where journal = $1 and number > $2 order by number limit 50",
		"large", after) // CollectRows returns the error.
	lines, err := pgx.CollectRows(rows, func(row pgx.CollectableRow) (*benchv1.Line, error) {
		line := new(benchv1.Line)
		return line, row.Scan(&line.Number, &line.Text)
	})
	return checkPage(lines, after, err)
}

// BenchmarkCollections compares a journal of very many lines with one of 1,000, and with a plain table. It has rounds of its own, and
// runs only if it is named.
func BenchmarkCollections(b *testing.B) {
	if !strings.Contains(flag.Lookup("test.bench").Value.String(), "Collections") {
		b.Skip("it takes minutes")
	}
	lines := max(1, flag.Lookup("rows").Value.(flag.Getter).Get().(int)/fillLines) * fillLines
	postgres, db := connectPostgres(b)
	pool, err := pgxpool.New(b.Context(), fmt.Sprintf("%s pool_max_conns=%d", postgres, manyWriters))
	if err != nil {
		b.Fatal(err)
	}
	defer pool.Close()
	small := newArchive(b, postgres, "small")
	large := newArchive(b, postgres, "large")
	plain := plainJournal{pool, lines}
	var filling sync.WaitGroup
	var errs [5]error
	began := b.Elapsed()
	filling.Go(func() { errs[0] = plain.fill(b.Context()) })
	errs[1], errs[2] = small.fill("small", fewLines), large.fill("large", lines)
	filling.Wait()
	_, errs[3] = db.Exec(b.Context(), "vacuum analyze") // PostgreSQL would do both during the measurements otherwise.
	_, errs[4] = db.Exec(b.Context(), "checkpoint")
	if err := errors.Join(errs[:]...); err != nil {
		b.Fatal(err)
	}
	b.ReportMetric((b.Elapsed() - began).Seconds(), "s/fill")
	b.ReportMetric(float64(lines), "rows")
	measureLoop(b, large, lines) // This also brings the rows into the memory of the system.
	// The system may have dropped the plain table from its memory meanwhile. This reads the table and its index.
	if _, err := db.Exec(b.Context(), "select count(text) from (select text from lines order by journal, number) all_lines"); err != nil {
		b.Fatal(err)
	}
	measurePages(b, small, large, plain)
	measureAppends(b, small, large, plain)
	measureWithoutRows(b)
	b.ReportMetric(0, "ns/op")
}

// measureLoop reports the live heap of this process after a new node has made a loop over all rows.
func measureLoop(b *testing.B, large *archive, lines int) {
	large.restart(defaultRowCache)
	ctx, cancel := context.WithTimeout(b.Context(), loopTimeout)
	defer cancel()
	began := b.Elapsed()
	if last, err := benchv1cajun.NewJournalPid(large.node, "large").Loop(ctx, &emptypb.Empty{}); last.GetNumber() != int64(lines) {
		b.Fatalf("the loop has ended with %v, %v", last, err)
	}
	b.ReportMetric(float64(lines)/(b.Elapsed()-began).Seconds(), "loop-rows/s")
	b.ReportMetric(float64(heap())/(1<<20), "loop-MiB")
}

func measurePages(b *testing.B, small, large *archive, plain plainJournal) {
	small.restart(1) // This cache keeps no row.
	large.restart(1)
	alternate(b, 1, func(int) contestants {
		return contestants{"page": large.page("large", plain.lines), "page-small": small.page("small", fewLines), "page-sql": plain.page}
	})
	large.restart(defaultRowCache)
	alternate(b, 1, func(int) contestants {
		return contestants{"cached": large.page("large", fewLines), "cached-sql": plainJournal{plain.Pool, fewLines}.page}
	})
}

func measureAppends(b *testing.B, small, large *archive, plain plainJournal) {
	small.restart(defaultRowCache)
	for _, writers := range []int{1, manyWriters} {
		alternate(b, writers, func(round int) contestants {
			name := fmt.Sprint("append", writers)
			key := fmt.Sprint(writers, "-", round) // Each round begins with a small journal.
			if err := small.fill(key, fewLines); err != nil {
				b.Fatal(err)
			}
			all := contestants{name: large.append("large"), name + "-small": small.append(key), name + "-sql": plain.append}
			if writers > 1 {
				all["once"] = large.appendOnce("large")
			}
			return all
		})
	}
}
