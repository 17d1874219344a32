package pgstate

import "github.com/cajun-go/cajun/internal/pgclient"

// migrations returns the steps from one version of the schema to the next. The first step starts with an empty schema.
// A released step is never changed. A step must keep everything that older versions of this package use, because their
// nodes still run when the first new node starts. Therefore functions have their version in their name. The views of the
// kinds depend on the columns of actors and actor_rows, so PostgreSQL refuses to change their types.
func migrations() []string { return []string{schema1, schema2, schema3, schema4, schema5} }

// tables describes the tables of a store for their migration.
func tables(schema string) pgclient.Tables {
	return pgclient.Tables{Schema: schema, Meta: "meta", Steps: migrations(), Additions: []string{anyDatabase, onePlan, hiddenIndexes}}
}

// NewerSchemaError is returned if a newer version of this package has migrated the schema. Its fields are the name of
// the Schema, its Version, and the newest version that this package has Known.
type NewerSchemaError = pgclient.NewerSchemaError

// schema1 is version 1 of the schema. Kinds, keys, names and sessions are bytea, because text cannot contain NUL, and
// sorts by language. The tables fences and actors leave free space on their pages. So an update can stay on its page,
// and does not have to change an index.
//
// commit_v1 takes columns of commits, of rows to put and of rows to delete. If it writes all of them, it returns no
// row. Otherwise it writes nothing, and returns the first refused commit with the stored fence of its shard.
//
//   - It locks the fences FOR SHARE, always in the same order, and keeps the locks until the end of the transaction. So
//     a seal waits for the commit. A comparison alone is not enough at any isolation level, because a seal could start
//     and return between the comparison and the end of the commit.
//   - It also locks the actors in one order, so that commits cannot deadlock.
//   - A statement after the locking statement reads the fences and versions. Only this later statement is sure to see
//     the changes of the transaction for which the lock has waited.
//   - An actor that does not exist cannot be locked. If two commits create the same actor at once, the insert of the
//     second one returns one row less than expected. Its transaction is undone, and the next attempt finds the
//     conflict.
//   - Its plans look up each row by its key. With default settings, the server would make a plan for the first size of
//     a table, keep that plan, and scan the whole table until it updates its statistics.
//
// seal_v1 raises fences that are lower or absent. If the stored fence of a shard then differs from the requested one,
// it returns the position of the shard and its stored fence. The update takes a lock that conflicts with FOR SHARE.
// Without whole_table, it waits for each lock for at most a quarter of a second.
const schema1 = `
create table {schema}.meta (
  name text primary key,
  value bytea not null
);
create table {schema}.fences (
  kind bytea not null,
  shard bigint not null,
  epoch numeric(20) not null,
  session bytea not null,
  primary key (kind, shard)
) with (fillfactor = 50);
create table {schema}.actors (
  kind bytea not null,
  shard bigint not null,
  key bytea not null,
  version bigint not null,
  record bytea not null,
  primary key (kind, shard, key)
) with (fillfactor = 80);
create table {schema}.actor_rows (
  kind bytea not null,
  shard bigint not null,
  key bytea not null,
  name bytea not null,
  value bytea not null,
  primary key (kind, shard, key, name)
) with (fillfactor = 80);

create function {schema}.commit_v1(
  kinds bytea[], shards bigint[], keys bytea[], epochs numeric[], sessions bytea[], versions bigint[], records bytea[],
  put_kinds bytea[], put_shards bigint[], put_keys bytea[], put_names bytea[], put_values bytea[],
  delete_kinds bytea[], delete_shards bigint[], delete_keys bytea[], delete_names bytea[]
) returns table (n bigint, fenced boolean, epoch numeric, session bytea) language plpgsql
set enable_seqscan = off set enable_hashjoin = off set enable_mergejoin = off
as $function$
#variable_conflict use_column
declare
  written bigint;
begin
  perform 1 from {schema}.fences f
    where (f.kind, f.shard) in (select u.kind, u.shard from unnest(kinds, shards) as u (kind, shard))
    order by f.kind, f.shard for share of f;
  perform 1 from {schema}.actors a
    where (a.kind, a.shard, a.key) in (select u.kind, u.shard, u.key from unnest(kinds, shards, keys) as u (kind,
	shard, key))
    order by a.kind, a.shard, a.key for update of a;
  return query
    select c.n, (f.epoch, f.session) is distinct from (c.epoch, c.session), f.epoch, f.session
    from unnest(kinds, shards, keys, epochs, sessions, versions) with ordinality
      as c (kind, shard, key, epoch, session, version, n)
    left join {schema}.fences f on f.kind = c.kind and f.shard = c.shard
    left join {schema}.actors a on a.kind = c.kind and a.shard = c.shard and a.key = c.key
    where (f.epoch, f.session) is distinct from (c.epoch, c.session) or coalesce(a.version, 0) <> c.version
    order by c.n limit 1;
  if found then
    return;
  end if;
  insert into {schema}.actors as a (kind, shard, key, version, record)
    select c.kind, c.shard, c.key, c.version + 1, c.record
    from unnest(kinds, shards, keys, versions, records) as c (kind, shard, key, version, record)
    order by c.kind, c.shard, c.key
    on conflict (kind, shard, key) do update set version = excluded.version, record = excluded.record
    where a.version = excluded.version - 1;
  get diagnostics written = row_count;
  if written <> cardinality(kinds) then
    raise exception 'an actor was created meanwhile' using errcode = 'serialization_failure';
  end if;
  if cardinality(put_names) > 0 then
    insert into {schema}.actor_rows (kind, shard, key, name, value)
      select p.kind, p.shard, p.key, p.name, p.value
      from unnest(put_kinds, put_shards, put_keys, put_names, put_values) as p (kind, shard, key, name, value)
      on conflict (kind, shard, key, name) do update set value = excluded.value;
  end if;
  if cardinality(delete_names) > 0 then
    delete from {schema}.actor_rows r
      using unnest(delete_kinds, delete_shards, delete_keys, delete_names) as d (kind, shard, key, name)
      where r.kind = d.kind and r.shard = d.shard and r.key = d.key and r.name = d.name;
  end if;
end
$function$;

create function {schema}.seal_v1(
  kinds bytea[], shards bigint[], epochs numeric[], sessions bytea[], whole_table boolean
) returns table (n bigint, epoch numeric, session bytea) language plpgsql
set enable_seqscan = off set enable_hashjoin = off set enable_mergejoin = off
as $function$
#variable_conflict use_column
begin
  if whole_table then
    lock table {schema}.fences in exclusive mode;
  else
    perform set_config('lock_timeout', '250ms', true);
  end if;
  insert into {schema}.fences as f (kind, shard, epoch, session)
    select s.kind, s.shard, s.epoch, s.session
    from unnest(kinds, shards, epochs, sessions) as s (kind, shard, epoch, session)
    order by s.kind, s.shard
    on conflict (kind, shard) do update set epoch = excluded.epoch, session = excluded.session
    where f.epoch < excluded.epoch;
  return query
    select s.n, f.epoch, f.session
    from unnest(kinds, shards, epochs, sessions) with ordinality as s (kind, shard, epoch, session, n)
    join {schema}.fences f on f.kind = s.kind and f.shard = s.shard
    where (f.epoch, f.session) is distinct from (s.epoch, s.session);
end
$function$;
`

// schema2 is version 2 of the schema. It adds the agendas of actors, ordered by shard and by the bytes of the key.
//
// commit_v2 is commit_v1 with two more columns of commits for their agendas. Null keeps an actor's agenda, and zero in
// both columns removes it. The function calls commit_v1, which makes all decisions and holds its locks until the end of
// the transaction. So only the commit that may write an actor can write its agenda.
//
// Roles with rights on the tables of version 1 get the same rights on the new table. Otherwise, nodes whose role does
// not own the schema could not write agendas.
const schema2 = `
create table {schema}.agendas (
  kind bytea not null,
  shard bigint not null,
  key bytea not null,
  due bigint not null,
  dead bigint not null,
  primary key (kind, shard, key)
) with (fillfactor = 80);
do $rights$
declare
  r record;
begin
  for r in
    select a.privilege_type as what, case a.grantee when 0 then 'public' else a.grantee::regrole::text end as whom
    from pg_catalog.pg_class c, pg_catalog.aclexplode(coalesce(c.relacl, pg_catalog.acldefault('r', c.relowner))) a
    where c.oid = '{schema}.actor_rows'::regclass
  loop
    execute format('grant %s on {schema}.agendas to %s', r.what, r.whom);
  end loop;
end
$rights$;

create function {schema}.commit_v2(
  kinds bytea[], shards bigint[], keys bytea[], epochs numeric[], sessions bytea[], versions bigint[], records bytea[],
  put_kinds bytea[], put_shards bigint[], put_keys bytea[], put_names bytea[], put_values bytea[],
  delete_kinds bytea[], delete_shards bigint[], delete_keys bytea[], delete_names bytea[],
  dues bigint[], deads bigint[]
) returns table (n bigint, fenced boolean, epoch numeric, session bytea) language plpgsql
set enable_seqscan = off set enable_hashjoin = off set enable_mergejoin = off
as $function$
#variable_conflict use_column
begin
  return query select r.n, r.fenced, r.epoch, r.session from {schema}.commit_v1(
    kinds, shards, keys, epochs, sessions, versions, records,
    put_kinds, put_shards, put_keys, put_names, put_values,
    delete_kinds, delete_shards, delete_keys, delete_names) as r;
  if found then
    return;
  end if;
  insert into {schema}.agendas (kind, shard, key, due, dead)
    select a.kind, a.shard, a.key, a.due, a.dead
    from unnest(kinds, shards, keys, dues, deads) as a (kind, shard, key, due, dead)
    where a.due <> 0 or a.dead <> 0
    on conflict (kind, shard, key) do update set due = excluded.due, dead = excluded.dead;
  delete from {schema}.agendas g
    using unnest(kinds, shards, keys, dues, deads) as a (kind, shard, key, due, dead)
    where a.due = 0 and a.dead = 0 and g.kind = a.kind and g.shard = a.shard and g.key = a.key;
end
$function$;
`

// schema3 is version 3 of the schema. It adds checks, which are commits that write nothing. commit_v3 replaces
// commit_v2, and takes the same locks as commit_v1 in the same order.
//
//   - A check locks its actor like a write. If two commits each check the actor that the other one writes, the second
//     commit sees what the first one has written.
//   - A check of version 0 has no row to lock. So it inserts a row, in the same order as the actors that the commit
//     creates, and deletes it at the end. Meanwhile, another commit that creates the actor waits for the key. No other
//     transaction ever sees the row.
const schema3 = `
create function {schema}.commit_v3(
  kinds bytea[], shards bigint[], keys bytea[], epochs numeric[], sessions bytea[], versions bigint[], records bytea[],
  put_kinds bytea[], put_shards bigint[], put_keys bytea[], put_names bytea[], put_values bytea[],
  delete_kinds bytea[], delete_shards bigint[], delete_keys bytea[], delete_names bytea[],
  dues bigint[], deads bigint[], checks boolean[]
) returns table (n bigint, fenced boolean, epoch numeric, session bytea) language plpgsql
set enable_seqscan = off set enable_hashjoin = off set enable_mergejoin = off
as $function$
#variable_conflict use_column
declare
  written bigint;
begin
  perform 1 from {schema}.fences f
    where (f.kind, f.shard) in (select u.kind, u.shard from unnest(kinds, shards) as u (kind, shard))
    order by f.kind, f.shard for share of f;
  perform 1 from {schema}.actors a
    where (a.kind, a.shard, a.key) in (select u.kind, u.shard, u.key from unnest(kinds, shards, keys) as u (kind,
	shard, key))
    order by a.kind, a.shard, a.key for update of a;
  return query
    select c.n, (f.epoch, f.session) is distinct from (c.epoch, c.session), f.epoch, f.session
    from unnest(kinds, shards, keys, epochs, sessions, versions) with ordinality
      as c (kind, shard, key, epoch, session, version, n)
    left join {schema}.fences f on f.kind = c.kind and f.shard = c.shard
    left join {schema}.actors a on a.kind = c.kind and a.shard = c.shard and a.key = c.key
    where (f.epoch, f.session) is distinct from (c.epoch, c.session) or coalesce(a.version, 0) <> c.version
    order by c.n limit 1;
  if found then
    return;
  end if;
  insert into {schema}.actors as a (kind, shard, key, version, record)
    select c.kind, c.shard, c.key, c.version + (not c.checked)::int, c.record
    from unnest(kinds, shards, keys, versions, records, checks) as c (kind, shard, key, version, record, checked)
    where c.version = 0 or not c.checked
    order by c.kind, c.shard, c.key
    on conflict (kind, shard, key) do update set version = excluded.version, record = excluded.record
    where a.version = excluded.version - 1;
  get diagnostics written = row_count;
  if written <> (select count(*) from unnest(versions, checks) as c (version,
	checked) where c.version = 0 or not c.checked) then
    raise exception 'an actor was created meanwhile' using errcode = 'serialization_failure';
  end if;
  if cardinality(put_names) > 0 then
    insert into {schema}.actor_rows (kind, shard, key, name, value)
      select p.kind, p.shard, p.key, p.name, p.value
      from unnest(put_kinds, put_shards, put_keys, put_names, put_values) as p (kind, shard, key, name, value)
      on conflict (kind, shard, key, name) do update set value = excluded.value;
  end if;
  if cardinality(delete_names) > 0 then
    delete from {schema}.actor_rows r
      using unnest(delete_kinds, delete_shards, delete_keys, delete_names) as d (kind, shard, key, name)
      where r.kind = d.kind and r.shard = d.shard and r.key = d.key and r.name = d.name;
  end if;
  if cardinality(array_remove(dues, null)) > 0 then
    insert into {schema}.agendas (kind, shard, key, due, dead)
      select a.kind, a.shard, a.key, a.due, a.dead
      from unnest(kinds, shards, keys, dues, deads) as a (kind, shard, key, due, dead)
      where a.due <> 0 or a.dead <> 0
      on conflict (kind, shard, key) do update set due = excluded.due, dead = excluded.dead;
    delete from {schema}.agendas g
      using unnest(kinds, shards, keys, dues, deads) as a (kind, shard, key, due, dead)
      where a.due = 0 and a.dead = 0 and g.kind = a.kind and g.shard = a.shard and g.key = a.key;
  end if;
  if true = any (checks) then
    delete from {schema}.actors a
      using unnest(kinds, shards, keys, versions, checks) as c (kind, shard, key, version, checked)
      where c.checked and c.version = 0 and a.version = 0 and a.kind = c.kind and a.shard = c.shard and a.key = c.key;
  end if;
end
$function$;
`
