package pgstate

import (
	"context"
	"fmt"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/cajun-go/cajun/internal/store/format1"
	"github.com/cajun-go/cajun/internal/store/pgclient"
	"github.com/cajun-go/cajun/state"
)

// This file converts the data of release v0.1.0.

// upgradePage is the number of rows that Upgrade reads at a time. A row can have 112 KiB.
const upgradePage = 500

// The statements of Upgrade. The row "format" of the table meta is missing until all rows of the store were converted.
const (
	isUpgraded  = `select exists (select from {schema}.meta where name = 'format')`
	setUpgraded = `insert into {schema}.meta (name, value) values ('format', '2') on conflict (name) do nothing`

	readOld = `
select kind, shard, key, name, value from {schema}.actor_rows
where (kind, shard, key, name) > ($1::bytea, $2::bigint, $3::bytea, $4::bytea) and substr(name, 1, 2) in ('d/', 't/')
order by kind, shard, key, name limit $5::bigint`

	// findByKey makes the server find each row by its key, whatever its statistics say.
	findByKey = `set local enable_seqscan = off; set local enable_hashjoin = off; set local enable_mergejoin = off`

	writeRows = `
update {schema}.actor_rows r set value = u.value
from unnest($1::bytea[], $2::bigint[], $3::bytea[], $4::bytea[], $5::bytea[], $6::bytea[])
  as u (kind, shard, key, name, old, value)
where r.kind = u.kind and r.shard = u.shard and r.key = u.key and r.name = u.name and r.value = u.old`

	// writeAgendas does the same as format1.Agenda.
	writeAgendas = `
update {schema}.agendas a set due = a.due - 1
from (select distinct kind, shard, key from unnest($1::bytea[], $2::bigint[], $3::bytea[]) as u (kind, shard, key)) u
where a.kind = u.kind and a.shard = u.shard and a.key = u.key and a.due > 1 and a.due % 2 = 1`
)

// format1Data converts the data of release v0.1.0 in a store.
type format1Data struct{ *Store }

// upgrade reads the timers and dead letters of all actors once in the life of the store. An update changes only rows that
// have not changed since they were read.
func (s format1Data) upgrade(ctx context.Context, converted func(actors int)) error {
	done, err := pgclient.Query(ctx, s.connections, pgclient.One[bool], inSchema(s.schema, isUpgraded))
	if err != nil || done {
		return err
	}
	var last storedRow
	for more := true; more; {
		page, err := pgclient.Query(ctx, s.connections, pgclient.All(pgx.RowToStructByPos[storedRow]),
			inSchema(s.schema, readOld), notNull(last.Kind), last.Shard, notNull(last.Key), notNull(last.Name), upgradePage)
		if err != nil {
			return err
		}
		actors, err := s.upgradeRows(ctx, page)
		if err != nil {
			return err
		}
		if actors > 0 {
			converted(actors)
		}
		more = len(page) == upgradePage
		if more {
			last = page[len(page)-1]
		}
	}
	return s.connections.Send(ctx, func(ctx context.Context, c *pgxpool.Conn) error {
		_, err := c.Exec(ctx, inSchema(s.schema, setUpgraded))
		return err
	})
}

// storedRow is a row of the table actor_rows.
type storedRow struct {
	Kind  []byte
	Shard int64
	Key   []byte
	Name  []byte
	Value []byte
}

// upgradeRows converts the old rows of a page, and the agendas of their actors. It returns the number of these actors.
func (s format1Data) upgradeRows(ctx context.Context, page []storedRow) (actors int, err error) {
	var rows actorColumns
	var names, before, after [][]byte
	seen := make(map[state.Actor]bool)
	for _, r := range page {
		value, changed, err := format1.Convert(state.Row{Name: string(r.Name), Value: r.Value})
		if err != nil {
			return 0, err
		}
		if changed {
			id := state.Actor{Shard: state.Shard{Kind: string(r.Kind), Number: uint32(r.Shard)}, Key: string(r.Key)}
			seen[id] = true
			rows.add(id)
			names, before, after = append(names, r.Name), append(before, r.Value), append(after, value)
		}
	}
	if len(names) == 0 {
		return 0, nil
	}
	err = s.connections.Send(ctx, func(ctx context.Context, c *pgxpool.Conn) error {
		return pgx.BeginFunc(ctx, c, func(tx pgx.Tx) error {
			if _, err := tx.Exec(ctx, findByKey); err != nil {
				return err
			}
			if _, err := tx.Exec(ctx, inSchema(s.schema, writeRows), rows.kinds, rows.shards, rows.keys, names, before,
				after); err != nil {
				return err
			}
			_, err := tx.Exec(ctx, inSchema(s.schema, writeAgendas), rows.kinds, rows.shards, rows.keys)
			return err
		})
	})
	if err != nil {
		return 0, fmt.Errorf("a group of rows %s: %w", pgclient.Outcome(err), err)
	}
	return len(seen), nil
}
