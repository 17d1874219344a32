package bench

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"

	clientv3 "go.etcd.io/etcd/client/v3"
)

// rawCommits is the maximum number of commits in a direct transaction. By default etcd does not allow more, and larger
// transactions need less CPU time per commit.
const rawCommits = 64

// rawCommit contains the keys of one commit. A commit writes an actor's record and the row with the replies to one
// caller. Its conditions are the shard's fence and the version of the record.
type rawCommit struct{ fence, record, row string }

// The counter actors have keys and values of the same length.
const (
	rawSession    = "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
	rawFence      = "\x00\x00\x00\x00\x00\x00\x00\x01" + rawSession
	rawRecordSize = 24
	rawRowSize    = 35
)

// rawGroup contains the commits of one transaction. It is written repeatedly.
type rawGroup struct {
	commits []rawCommit
	version int64
}

// rawWriter writes commits directly to etcd, in transactions of several commits. It has no actors and no routing, and
// all transactions are prepared in advance.
type rawWriter struct {
	client  *clientv3.Client
	groups  []*rawGroup
	commits int // per transaction
}

// newRawWriter prepares a group for each concurrent transaction.
func newRawWriter(b *testing.B, client *clientv3.Client, flights, commits int) *rawWriter {
	w := &rawWriter{client: client, commits: commits}
	for f := range flights {
		g := new(rawGroup)
		for i := range commits {
			shard := f*commits + i
			record := fmt.Sprintf("/plain/default/actors/bench.v1.Counter/%d/counter-%d\x00", shard, shard)
			c := rawCommit{
				fence:  fmt.Sprintf("/plain/default/fences/bench.v1.Counter/%d", shard),
				record: record,
				row:    record + "c/" + rawSession,
			}
			if _, err := client.Put(b.Context(), c.fence, rawFence); err != nil {
				b.Fatal(err)
			}
			g.commits = append(g.commits, c)
		}
		w.groups = append(w.groups, g)
	}
	return w
}

// write writes one group again. Only one goroutine at a time may write a group.
func (w *rawWriter) write(group int) error {
	g := w.groups[group]
	conds := make([]clientv3.Cmp, 0, 2*len(g.commits))
	puts := make([]clientv3.Op, 0, 2*len(g.commits))
	record := strings.Repeat("s", rawRecordSize)
	row := strings.Repeat("r", rawRowSize)
	for _, c := range g.commits {
		conds = append(conds,
			clientv3.Compare(clientv3.Value(c.fence), "=", rawFence),
			clientv3.Compare(clientv3.Version(c.record), "=", g.version))
		puts = append(puts, clientv3.OpPut(c.record, record), clientv3.OpPut(c.row, row))
	}
	resp, err := w.client.Txn(context.Background()).If(conds...).Then(puts...).Commit()
	if err != nil {
		return err
	}
	if !resp.Succeeded {
		return errors.New("etcd refused a raw group")
	}
	g.version++
	return nil
}
