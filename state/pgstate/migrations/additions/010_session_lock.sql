create function {schema}.await_commits_v10() returns trigger language plpgsql
set search_path = pg_catalog, pg_temp
as $function$
declare
  session_key int;
begin
  for session_key in select distinct hashtext(encode(r.session, 'hex')) from replaced r order by 1 loop
    perform pg_advisory_xact_lock(tg_relid::int, session_key);
  end loop;
  return null;
end
$function$;

create trigger await_commits after update on {schema}.fences referencing old table as replaced
  for each statement execute function {schema}.await_commits_v10();
alter table {schema}.fences enable always trigger await_commits;

create function {schema}.commit_v10(
  kinds bytea[], shards bigint[], keys bytea[], epochs numeric[], sessions bytea[], versions bigint[], records bytea[],
  put_kinds bytea[], put_shards bigint[], put_keys bytea[], put_names bytea[], put_values bytea[],
  delete_kinds bytea[], delete_shards bigint[], delete_keys bytea[], delete_names bytea[]
) returns table (n bigint, fenced boolean, epoch numeric, session bytea) language plpgsql
set enable_seqscan = off set enable_hashjoin = off set enable_mergejoin = off set enable_sort = on
set jit = off set plan_cache_mode = force_generic_plan
as $function$
#variable_conflict use_column
declare
  has_lock boolean := false;
  -- These are the numbers of the first commits with a wrong fence and with a wrong version, or null.
  first_fenced bigint;
  first_conflict bigint;
  stored_epoch numeric;
  stored_session bytea;
  -- These describe the actors in the order of their locks: their numbers in the arguments, their tables, and their positions there.
  numbers int[];
  parts oid[];
  places tid[];
  part oid;
  written bigint;
begin
  -- With another isolation level, the statements below would see the fences from before the lock.
  if sessions[1] = all (sessions) and 0 <> all (versions) and current_setting('transaction_isolation') = 'read committed' then
    lock table {schema}.fences in row exclusive mode;
    perform from pg_catalog.pg_trigger t
      where t.tgrelid = '{schema}.fences'::regclass and t.tgname = 'await_commits' and t.tgenabled = 'A';
    if found then
      has_lock := pg_try_advisory_xact_lock_shared('{schema}.fences'::regclass::int, hashtext(encode(sessions[1], 'hex')));
    end if;
  end if;
  if not has_lock then
    return query select * from {schema}.commit_v4(kinds, shards, keys, epochs, sessions, versions, records,
      put_kinds, put_shards, put_keys, put_names, put_values, delete_kinds, delete_shards, delete_keys, delete_names);
    return;
  end if;

  -- From here on, no row of fences may be locked: a seal could hold it, and wait for the lock of the session.
  select min(c.n) filter (where f.epoch is distinct from c.epoch or f.session is distinct from sessions[1]),
      min(c.n) filter (where a.version is distinct from c.version),
      array_agg(c.n), array_agg(a.tableoid), array_agg(a.ctid)
    into first_fenced, first_conflict, numbers, parts, places
    from (select u.kind, u.shard, u.key, u.version, u.epoch, u.n::int
      from unnest(kinds, shards, keys, versions, epochs) with ordinality as u (kind, shard, key, version, epoch, n)
      order by u.kind, u.shard, u.key) c
    left join lateral (select f.epoch, f.session from {schema}.fences f
      where f.kind = c.kind and f.shard = c.shard offset 0) f on true
    left join lateral (select a.version, a.tableoid, a.ctid from {schema}.actors a
      where a.kind = c.kind and a.shard = c.shard and a.key = c.key offset 0) a on true;

  if first_fenced = least(first_fenced, first_conflict) then
    select f.epoch, f.session into stored_epoch, stored_session from {schema}.fences f
      where f.kind = kinds[first_fenced] and f.shard = shards[first_fenced];
    if (stored_epoch, stored_session) = (epochs[first_fenced], sessions[1]) then
      raise exception 'a shard was sealed meanwhile' using errcode = 'serialization_failure';
    end if;
    return query select first_fenced, true, stored_epoch, stored_session;
    return;
  end if;
  if first_conflict is not null then
    return query select first_conflict, false, epochs[first_conflict], sessions[1];
    return;
  end if;

  -- If the update waits for a row, the server compares the version again.
  update {schema}.actors a set version = a.version + 1, record = records[s.n]
    from unnest(numbers, parts, places) as s (n, part, place)
    where a.tableoid = s.part and a.ctid = s.place and a.version = versions[s.n];
  get diagnostics written = row_count;
  if written <> cardinality(numbers) then
    raise exception 'an actor was changed meanwhile; if that persists, check the triggers and policies of the table actors'
      using errcode = 'serialization_failure';
  end if;

  -- The rest is the same as in commit_v4.
  if cardinality(put_names) > 0 then
    insert into {schema}.actor_rows (kind, shard, key, name, value)
      select p.kind, p.shard, p.key, p.name, p.value
      from unnest(put_kinds, put_shards, put_keys, put_names, put_values) as p (kind, shard, key, name, value)
      on conflict (kind, shard, key, name) do update set value = excluded.value;
  end if;
  if cardinality(delete_names) > 0 then
    for part, places in select r.tableoid, array_agg(r.ctid)
      from unnest(delete_kinds, delete_shards, delete_keys, delete_names) as d (kind, shard, key, name),
        lateral (select r.tableoid, r.ctid from {schema}.actor_rows r
          where r.kind = d.kind and r.shard = d.shard and r.key = d.key and r.name = d.name offset 0) r
      group by 1
    loop
      delete from {schema}.actor_rows where tableoid = part and ctid = any (places);
    end loop;
  end if;
end
$function$;

do $rights$
declare
  r record;
begin
  for r in
    select case a.grantee when 0 then 'public' else a.grantee::regrole::text end as whom
    from pg_catalog.pg_proc p, pg_catalog.aclexplode(coalesce(p.proacl, pg_catalog.acldefault('f', p.proowner))) a
    where p.pronamespace = '{schema}'::regnamespace and p.proname = 'commit_v4'
  loop
    execute format('grant execute on function {schema}.commit_v10, {schema}.await_commits_v10 to %s', r.whom);
  end loop;
end
$rights$;
