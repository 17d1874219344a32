
create table {schema}.index_entries (
  kind bytea not null,
  index bytea not null,
  value bytea not null,
  key bytea not null,
  shard bigint not null,
  primary key (kind, index, value, key) include (shard)
);

create function {schema}.commit_v4(
  kinds bytea[], shards bigint[], keys bytea[], epochs numeric[], sessions bytea[], versions bigint[], records bytea[],
  put_kinds bytea[], put_shards bigint[], put_keys bytea[], put_names bytea[], put_values bytea[],
  delete_kinds bytea[], delete_shards bigint[], delete_keys bytea[], delete_names bytea[],
  dues bigint[] default null, deads bigint[] default null, checks boolean[] default null,
  removals boolean[] default null,
  prefix_kinds bytea[] default null, prefix_shards bigint[] default null, prefix_keys bytea[] default null,
  prefix_firsts bytea[] default null, prefix_ends bytea[] default null,
  entry_kinds bytea[] default null, entry_shards bigint[] default null, entry_keys bytea[] default null,
  entry_indexes bytea[] default null, entry_values bytea[] default null, entry_puts boolean[] default null
) returns table (n bigint, fenced boolean, epoch numeric, session bytea) language plpgsql
set enable_seqscan = off set enable_hashjoin = off set enable_mergejoin = off
as $function$
#variable_conflict use_column
declare
  written bigint;
begin
  perform 1
    from (select distinct u.kind, u.shard from unnest(kinds, shards) as u (kind, shard) order by u.kind, u.shard) c,
      lateral (select 1 from {schema}.fences f where f.kind = c.kind and f.shard = c.shard for share) f;
  perform 1
    from (select u.* from unnest(kinds, shards, keys) as u (kind, shard, key) order by u.kind, u.shard, u.key) c,
      lateral (select 1 from {schema}.actors a
        where a.kind = c.kind and a.shard = c.shard and a.key = c.key for update) a;
  return query
    select c.n, (f.epoch, f.session) is distinct from (c.epoch, c.session), f.epoch, f.session
    from unnest(kinds, shards, keys, epochs, sessions, versions) with ordinality
      as c (kind, shard, key, epoch, session, version, n)
    left join lateral (select f.epoch, f.session from {schema}.fences f
      where f.kind = c.kind and f.shard = c.shard offset 0) f on true
    left join lateral (select a.version from {schema}.actors a
      where a.kind = c.kind and a.shard = c.shard and a.key = c.key offset 0) a on true
    where (f.epoch, f.session) is distinct from (c.epoch, c.session) or coalesce(a.version, 0) <> c.version
    order by c.n limit 1;
  if found then
    return;
  end if;
  insert into {schema}.actors as a (kind, shard, key, version, record)
    select c.kind, c.shard, c.key, c.version + (c.checked is not true)::int, c.record
    from unnest(kinds, shards, keys, versions, records, checks) as c (kind, shard, key, version, record, checked)
    where c.version = 0 or c.checked is not true
    order by c.kind, c.shard, c.key
    on conflict (kind, shard, key) do update set version = excluded.version, record = excluded.record
    where a.version = excluded.version - 1;
  get diagnostics written = row_count;
  if written <> cardinality(kinds) and written <> (select count(*)
      from unnest(versions, checks) as c (version, checked) where c.version = 0 or c.checked is not true) then
    raise exception 'an actor was created meanwhile' using errcode = 'serialization_failure';
  end if;
  if cardinality(prefix_kinds) > 0 then
    delete from {schema}.actor_rows where ctid = any (array(
      select r.ctid from unnest(prefix_kinds, prefix_shards, prefix_keys, prefix_firsts, prefix_ends)
          as p (kind, shard, key, first, behind),
        lateral (select r.ctid from {schema}.actor_rows r
          where r.kind = p.kind and r.shard = p.shard and r.key = p.key and r.name >= p.first and r.name < p.behind
          offset 0) r));
  end if;
  if cardinality(put_names) > 0 then
    insert into {schema}.actor_rows (kind, shard, key, name, value)
      select p.kind, p.shard, p.key, p.name, p.value
      from unnest(put_kinds, put_shards, put_keys, put_names, put_values) as p (kind, shard, key, name, value)
      on conflict (kind, shard, key, name) do update set value = excluded.value;
  end if;
  if cardinality(delete_names) > 0 then
    delete from {schema}.actor_rows where ctid = any (array(
      select r.ctid from unnest(delete_kinds, delete_shards, delete_keys, delete_names) as d (kind, shard, key, name),
        lateral (select r.ctid from {schema}.actor_rows r
          where r.kind = d.kind and r.shard = d.shard and r.key = d.key and r.name = d.name offset 0) r));
  end if;
  if cardinality(array_remove(dues, null)) > 0 then
    insert into {schema}.agendas (kind, shard, key, due, dead)
      select a.kind, a.shard, a.key, a.due, a.dead
      from unnest(kinds, shards, keys, dues, deads) as a (kind, shard, key, due, dead)
      where a.due <> 0 or a.dead <> 0
      on conflict (kind, shard, key) do update set due = excluded.due, dead = excluded.dead;
  end if;
  if 0 = any (dues) or true = any (removals) then
    delete from {schema}.agendas where ctid = any (array(
      select g.ctid from unnest(kinds, shards, keys, dues, deads, removals) as c (kind, shard, key, due, dead, removed),
        lateral (select g.ctid from {schema}.agendas g
          where g.kind = c.kind and g.shard = c.shard and g.key = c.key offset 0) g
      where c.removed or c.due = 0 and c.dead = 0));
  end if;
  if false = any (entry_puts) then
    delete from {schema}.index_entries where ctid = any (array(
      select i.ctid from unnest(entry_kinds, entry_shards, entry_keys, entry_indexes, entry_values, entry_puts)
          as e (kind, shard, key, index, value, put),
        lateral (select i.ctid from {schema}.index_entries i
          where i.kind = e.kind and i.index = e.index and i.value = e.value and i.key = e.key and i.shard = e.shard
          offset 0) i
      where not e.put));
  end if;
  if true = any (entry_puts) then
    insert into {schema}.index_entries as i (kind, index, value, key, shard)
      select e.kind, e.index, e.value, e.key, e.shard
      from unnest(entry_kinds, entry_shards, entry_keys, entry_indexes, entry_values, entry_puts)
        as e (kind, shard, key, index, value, put)
      where e.put
      on conflict (kind, index, value, key) do update set shard = excluded.shard where i.shard <> excluded.shard;
  end if;
  if true = any (removals) then
    delete from {schema}.actor_rows where ctid = any (array(
      select r.ctid from unnest(kinds, shards, keys, removals) as c (kind, shard, key, removed),
        lateral (select r.ctid from {schema}.actor_rows r
          where r.kind = c.kind and r.shard = c.shard and r.key = c.key offset 0) r
      where c.removed));
  end if;
  if true = any (removals) or true = any (checks) then
    delete from {schema}.actors where ctid = any (array(
      select a.ctid from unnest(kinds, shards, keys, versions, checks, removals)
          as c (kind, shard, key, version, checked, removed),
        lateral (select a.ctid from {schema}.actors a
          where a.kind = c.kind and a.shard = c.shard and a.key = c.key offset 0) a
      where c.removed or c.checked and c.version = 0));
  end if;
end
$function$;

create function {schema}.seal_v4(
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
    from unnest(kinds, shards, epochs, sessions) with ordinality as s (kind, shard, epoch, session, n),
      lateral (select f.epoch, f.session from {schema}.fences f where f.kind = s.kind and f.shard = s.shard offset 0) f
    where (f.epoch, f.session) is distinct from (s.epoch, s.session);
end
$function$;

create function {schema}.load_v4(in_kind bytea, in_shard bigint, in_key bytea)
returns table (what int, epoch numeric, version bigint, name bytea, value bytea) language plpgsql stable
set enable_seqscan = off
as $function$
#variable_conflict use_column
begin
  return query
    select 0, f.epoch, null::bigint, null::bytea, f.session
    from {schema}.fences f where f.kind = in_kind and f.shard = in_shard;
  return query
    select 1, null::numeric, a.version, null::bytea, a.record
    from {schema}.actors a where a.kind = in_kind and a.shard = in_shard and a.key = in_key;
  return query
    select 2, null::numeric, null::bigint, r.name, r.value
    from {schema}.actor_rows r where r.kind = in_kind and r.shard = in_shard and r.key = in_key
    order by r.name;
end
$function$;

create function {schema}.agenda_v4(in_kind bytea, in_shard bigint, after bytea, max_entries bigint)
returns table (key bytea, due bigint, dead bigint) language plpgsql stable
set enable_seqscan = off set enable_bitmapscan = off set enable_sort = off
as $function$
#variable_conflict use_column
begin
  return query select a.key, a.due, a.dead from {schema}.agendas a
    where a.kind = in_kind and a.shard = in_shard and a.key > after
    order by a.key limit max_entries;
end
$function$;

create function {schema}.agenda_shards_v4(in_kind bytea, from_shard bigint, max_shards bigint)
returns table (shard bigint) language plpgsql stable
set enable_seqscan = off set enable_bitmapscan = off set enable_sort = off
as $function$
#variable_conflict use_column
declare
  next bigint := from_shard;
begin
  for counted in 1 .. max_shards loop
    select a.shard into shard from {schema}.agendas a
      where a.kind = in_kind and a.shard >= next
      order by a.shard, a.key limit 1;
    exit when not found;
    return next;
    next := shard + 1;
  end loop;
end
$function$;

create function {schema}.find_v4(
  in_kind bytea, in_index bytea, first_value bytea, first_key bytea, end_value bytea, end_key bytea,
  descending boolean, max_entries bigint
) returns table (value bytea, shard bigint, key bytea) language plpgsql stable
set enable_seqscan = off set enable_bitmapscan = off set enable_sort = off
as $function$
#variable_conflict use_column
begin
  if descending then
    return query select i.value, i.shard, i.key from {schema}.index_entries i
      where i.kind = in_kind and i.index = in_index
        and (i.value, i.key) >= (first_value, first_key) and (i.value, i.key) < (end_value, end_key)
      order by i.value desc, i.key desc limit max_entries;
  else
    return query select i.value, i.shard, i.key from {schema}.index_entries i
      where i.kind = in_kind and i.index = in_index
        and (i.value, i.key) >= (first_value, first_key) and (i.value, i.key) < (end_value, end_key)
      order by i.value, i.key limit max_entries;
  end if;
end
$function$;

create function {schema}.scan_v4(
  in_kind bytea, in_shard bigint, after bytea, max_actors bigint, max_bytes bigint
) returns table (key bytea, version bigint, name bytea, value bytea) language plpgsql stable
set enable_seqscan = off set enable_bitmapscan = off set enable_sort = off
as $function$
#variable_conflict use_column
declare
  actor record;
  bytes bigint := 0;
  row_bytes constant bigint := 64; -- memory that each row needs besides its contents
begin
  for actor in
    select a.key, a.version, a.record from {schema}.actors a
    where a.kind = in_kind and a.shard = in_shard and a.key > after
    order by a.key limit max_actors
  loop
    key := actor.key;
    version := actor.version;
    name := null;
    value := actor.record;
    return next;
    bytes := bytes + row_bytes + octet_length(key) + octet_length(value);
    key := null;
    version := null;
    for name, value in
      select r.name, r.value from {schema}.actor_rows r
      where r.kind = in_kind and r.shard = in_shard and r.key = actor.key
      order by r.name
    loop
      return next;
      bytes := bytes + row_bytes + octet_length(name) + octet_length(value);
    end loop;
    exit when bytes >= max_bytes;
  end loop;
end
$function$;

do $rights$
declare
  r record;
begin
  for r in
    select a.privilege_type as what, case a.grantee when 0 then 'public' else a.grantee::regrole::text end as whom
    from pg_catalog.pg_class c, pg_catalog.aclexplode(coalesce(c.relacl, pg_catalog.acldefault('r', c.relowner))) a
    where c.oid = '{schema}.actor_rows'::regclass
  loop
    execute format('grant %s on {schema}.index_entries to %s', r.what, r.whom);
  end loop;
  for r in
    select case a.grantee when 0 then 'public' else a.grantee::regrole::text end as whom
    from pg_catalog.pg_proc p, pg_catalog.aclexplode(coalesce(p.proacl, pg_catalog.acldefault('f', p.proowner))) a
    where p.pronamespace = '{schema}'::regnamespace and p.proname = 'commit_v1'
  loop
    execute format('grant execute on function {schema}.commit_v4, {schema}.seal_v4, {schema}.load_v4,
      {schema}.agenda_v4, {schema}.agenda_shards_v4, {schema}.find_v4, {schema}.scan_v4 to %s', r.whom);
  end loop;
end
$rights$;
