
create table {schema}.metadata_meta (
  name text primary key,
  value bytea not null
);
create table {schema}.metadata_revision (
  id int primary key default 1 check (id = 1),
  revision bigint not null,
  compacted bigint not null,
  volume bigint not null
) with (fillfactor = 10);
insert into {schema}.metadata_revision (revision, compacted, volume) values (1, 0, 0);
create table {schema}.metadata_upkeep (
  id int primary key default 1 check (id = 1),
  seen bigint not null,
  passed bigint not null
) with (fillfactor = 10);
insert into {schema}.metadata_upkeep (seen, passed) values (0, 0);
create table {schema}.metadata_leases (
  id bigint generated always as identity primary key,
  ttl bigint not null,
  deadline bigint not null
) with (fillfactor = 20);
create table {schema}.metadata_entries (
  key bytea primary key,
  value bytea not null,
  created bigint not null,
  modified bigint not null,
  lease bigint not null
) with (fillfactor = 80);
create index metadata_entries_lease on {schema}.metadata_entries (lease) where lease <> 0;
create table {schema}.metadata_changes (
  revision bigint not null,
  key bytea not null,
  value bytea,
  created bigint,
  lease bigint
);
create index metadata_changes_revision on {schema}.metadata_changes (revision);

-- The time of the server's clock, in milliseconds.
create function {schema}.metadata_clock_v1() returns bigint language sql volatile
as $function$ select (extract(epoch from clock_timestamp()) * 1000)::bigint $function$;

-- The time of leases for a new deadline. It may be up to a second late, but never early.
create function {schema}.metadata_time_v1() returns bigint language plpgsql volatile
as $function$
begin
  return (select passed + greatest(0, least(1000, {schema}.metadata_clock_v1() - seen))
    from {schema}.metadata_upkeep where id = 1);
end
$function$;

-- Reports whether the conditions hold: 1 absent, 2 present, 3 created at, 4 modified at.
create function {schema}.metadata_holds_v1(kinds bigint[], keys bytea[], revisions bigint[]) returns boolean
language plpgsql stable
as $function$
begin
  return not exists (
    select from unnest(kinds, keys, revisions) as c (kind, key, revision)
    left join {schema}.metadata_entries e on e.key = c.key
    where case c.kind
      when 1 then e.key is not null
      when 2 then e.key is null
      when 3 then e.created is distinct from c.revision
      else e.modified is distinct from c.revision
    end);
end
$function$;

-- Ends a transaction that has written changes of the next revision, with their total size. The caller has locked
-- metadata_revision.
create function {schema}.metadata_publish_v1(size bigint) returns bigint language plpgsql
as $function$
declare
  r record;
  old record;
begin
  update {schema}.metadata_revision set revision = revision + 1, volume = volume + size where id = 1 returning * into r;
  if r.volume > 9 * 1024 * 1024 then
    select revision, total into old from (
      select c.revision, sum(128 + length(c.key) + coalesce(length(c.value), 0)) over (order by c.revision) as total
      from {schema}.metadata_changes c where c.revision > r.compacted) as sums
      where total >= r.volume - 8 * 1024 * 1024 order by revision limit 1;
    delete from {schema}.metadata_changes where revision <= old.revision;
    update {schema}.metadata_revision set compacted = old.revision, volume = volume - old.total where id = 1;
  end if;
  perform pg_notify('cajun_metadata', '');
  return r.revision;
end
$function$;

-- Writes entries, and deletes those without a value, if the conditions hold and no lease is gone.
create function {schema}.metadata_commit_v1(
  kinds bigint[], keys bytea[], revisions bigint[],
  op_keys bytea[], op_values bytea[], op_leases bigint[],
  out applied boolean, out gone boolean, out revision bigint
) language plpgsql
set jit = off set plan_cache_mode = force_generic_plan
set enable_seqscan = off set enable_hashjoin = off set enable_mergejoin = off
as $function$
#variable_conflict use_column
declare
  size bigint;
  next bigint;
begin
  gone := false;
  select {schema}.metadata_holds_v1(kinds, keys, revisions), n.revision into applied, revision
    from {schema}.metadata_revision n where n.id = 1;
  if not applied or cardinality(op_keys) = 0 then
    return; -- Nothing has to be written, so this needs no lock.
  end if;
  select n.revision, n.revision + 1 into revision, next from {schema}.metadata_revision n where n.id = 1 for update;
  applied := cardinality(kinds) = 0 or {schema}.metadata_holds_v1(kinds, keys, revisions);
  if not applied then
    return;
  end if;
  gone := exists (select from unnest(op_leases) as o (lease)
    where o.lease <> 0 and not exists (select from {schema}.metadata_leases l where l.id = o.lease));
  if gone then
    return;
  end if;
  with put as (
    insert into {schema}.metadata_entries as e (key, value, created, modified, lease)
      select o.key, o.value, next, next, o.lease
      from unnest(op_keys, op_values, op_leases) as o (key, value, lease) where o.value is not null
      on conflict (key) do update set value = excluded.value, modified = excluded.modified, lease = excluded.lease
      returning e.key, e.value, e.created, e.lease),
  deleted as (
    delete from {schema}.metadata_entries e
      using unnest(op_keys, op_values) as o (key, value) where o.value is null and e.key = o.key
      returning e.key),
  changes as (
    insert into {schema}.metadata_changes (revision, key, value, created, lease)
      select next, key, value, created, lease from put union all select next, key, null, null, null from deleted
      returning 128 + length(key) + coalesce(length(value), 0) as size)
  select sum(c.size) into size from changes c;
  if size > 0 then
    revision := {schema}.metadata_publish_v1(size);
  end if;
end
$function$;

-- Deletes leases and their entries at one revision: the lease with this ID, and those whose deadline has passed.
create function {schema}.metadata_end_leases_v1(lease bigint, passed bigint) returns void language plpgsql
set jit = off set plan_cache_mode = force_generic_plan
set enable_seqscan = off set enable_hashjoin = off set enable_mergejoin = off
as $function$
declare
  next bigint;
  ended bigint[];
  size bigint;
begin
  select r.revision + 1 into next from {schema}.metadata_revision r where r.id = 1 for update;
  with l as (delete from {schema}.metadata_leases l where l.id = lease or l.deadline <= passed returning l.id)
  select array_agg(l.id) into ended from l;
  with deleted as (
    delete from {schema}.metadata_entries e where e.lease = any (ended) and e.lease <> 0 returning e.key),
  changes as (
    insert into {schema}.metadata_changes (revision, key) select next, d.key from deleted d returning 128 + length(key) as s)
  select sum(c.s) into size from changes c;
  if size > 0 then
    perform {schema}.metadata_publish_v1(size);
  end if;
end
$function$;

-- Lets the time of leases pass, ends leases, and returns the latest revision. Most calls only read.
create function {schema}.metadata_upkeep_v1() returns bigint language plpgsql
as $function$
declare
  newest bigint;
  now bigint := {schema}.metadata_clock_v1();
  before bigint;
  time bigint;
begin
  select r.revision, u.seen into newest, before
    from {schema}.metadata_revision r, {schema}.metadata_upkeep u where r.id = 1 and u.id = 1;
  if now - before between 0 and 250 or not exists (select from {schema}.metadata_leases) then
    return newest;
  end if;
  select seen, passed into before, time from {schema}.metadata_upkeep where id = 1 for update skip locked;
  now := {schema}.metadata_clock_v1();
  if before is null or now - before between 0 and 250 then
    return newest;
  end if;
  if now - before between 0 and 3000 then
    time := time + least(now - before, 1000);
  else
    update {schema}.metadata_leases set deadline = time + ttl where deadline < time + ttl;
  end if;
  update {schema}.metadata_upkeep set seen = now, passed = time where id = 1;
  if exists (select from {schema}.metadata_leases where deadline <= time) then
    perform {schema}.metadata_end_leases_v1(null, time);
  end if;
  return newest;
end
$function$;

-- Returns the changes after a revision, and at least one row with the latest and the last compacted revision.
create function {schema}.metadata_changes_v1(after bigint) returns table (
  newest bigint, compacted bigint, revision bigint, key bytea, value bytea, created bigint, lease bigint
) language plpgsql stable
set jit = off set plan_cache_mode = force_generic_plan
set enable_seqscan = off set enable_hashjoin = off set enable_mergejoin = off
as $function$
begin
  return query
    select r.revision, r.compacted, c.revision, c.key, c.value, c.created, c.lease
    from {schema}.metadata_revision r left join {schema}.metadata_changes c on c.revision > after
    where r.id = 1 order by c.revision, c.key;
end
$function$;
