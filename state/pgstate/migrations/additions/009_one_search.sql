create or replace function {schema}.commit_v4(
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
set enable_seqscan = off set enable_hashjoin = off set enable_mergejoin = off set enable_sort = on
set jit = off set plan_cache_mode = force_generic_plan
as $function$
#variable_conflict use_column
declare
  -- These are the numbers of the first commits with a wrong fence and with a wrong version, or null.
  first_fenced bigint;
  first_conflict bigint;
  stored_epoch numeric;
  stored_session bytea;
  -- These describe the stored actors that the commit changes: their numbers in the arguments, their tables, and their positions there.
  stored_numbers int[];
  stored_parts oid[];
  stored_places tid[];
  new_actors bigint;
  written bigint;
  part oid;
  places tid[];
begin
  -- Lock and compare the fences, and then the actors. A lock that has waited returns the newest version of its row.
  select c.n, f.epoch, f.session into first_fenced, stored_epoch, stored_session
    from (select u.kind, u.shard, u.epoch, u.session, min(u.n) as n
      from unnest(kinds, shards, epochs, sessions) with ordinality as u (kind, shard, epoch, session, n)
      group by u.kind, u.shard, u.epoch, u.session order by u.kind, u.shard) c
    left join lateral (select f.epoch, f.session from {schema}.fences f
      where f.kind = c.kind and f.shard = c.shard for share) f on true
    where (f.epoch, f.session) is distinct from (c.epoch, c.session)
    order by c.n limit 1;
  select min(c.n) filter (where coalesce(a.version, 0) <> c.version),
      array_agg(c.n) filter (where c.changes),
      array_agg(a.tableoid) filter (where c.changes),
      array_agg(a.ctid) filter (where c.changes),
      count(*) filter (where c.version = 0)
    into first_conflict, stored_numbers, stored_parts, stored_places, new_actors
    from (select u.kind, u.shard, u.key, u.version, u.n::int, u.version <> 0 and u.checked is not true as changes
      from unnest(kinds, shards, keys, versions, checks) with ordinality as u (kind, shard, key, version, checked, n)
      order by u.kind, u.shard, u.key) c
    left join lateral (select a.version, a.tableoid, a.ctid from {schema}.actors a
      where a.kind = c.kind and a.shard = c.shard and a.key = c.key for update) a on true;

  if first_fenced = least(first_fenced, first_conflict) then
    return query select first_fenced, true, stored_epoch, stored_session;
    return;
  end if;
  if first_conflict is not null then
    return query select first_conflict, false, epochs[first_conflict], sessions[first_conflict];
    return;
  end if;

  -- A locked row cannot move, so its update needs no search.
  if cardinality(stored_numbers) > 0 then
    update {schema}.actors a set version = a.version + 1, record = records[s.n]
      from unnest(stored_numbers, stored_parts, stored_places) as s (n, part, place)
      where a.tableoid = s.part and a.ctid = s.place;
    get diagnostics written = row_count;
    if written <> cardinality(stored_numbers) then
      raise exception 'a locked actor was not updated: check the triggers and policies of the table actors';
    end if;
  end if;
  if new_actors > 0 then
    insert into {schema}.actors (kind, shard, key, version, record)
      select c.kind, c.shard, c.key, (c.checked is not true)::int, c.record
      from unnest(kinds, shards, keys, versions, records, checks) as c (kind, shard, key, version, record, checked)
      where c.version = 0
      order by c.kind, c.shard, c.key
      on conflict (kind, shard, key) do nothing;
    get diagnostics written = row_count;
    if written <> new_actors then
      raise exception 'an actor was created meanwhile' using errcode = 'serialization_failure';
    end if;
  end if;

  -- The rest is the same as in addition 7.
  if cardinality(prefix_kinds) > 0 then
    for part, places in select r.tableoid, array_agg(r.ctid)
      from unnest(prefix_kinds, prefix_shards, prefix_keys, prefix_firsts, prefix_ends)
          as p (kind, shard, key, first, behind),
        lateral (select r.tableoid, r.ctid from {schema}.actor_rows r
          where r.kind = p.kind and r.shard = p.shard and r.key = p.key and r.name >= p.first and r.name < p.behind
          offset 0) r
      group by 1
    loop
      delete from {schema}.actor_rows where tableoid = part and ctid = any (places);
    end loop;
  end if;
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
  if cardinality(array_remove(dues, null)) > 0 then
    insert into {schema}.agendas (kind, shard, key, due, dead)
      select a.kind, a.shard, a.key, a.due, a.dead
      from unnest(kinds, shards, keys, dues, deads) as a (kind, shard, key, due, dead)
      where a.due <> 0 or a.dead <> 0
      on conflict (kind, shard, key) do update set due = excluded.due, dead = excluded.dead;
  end if;
  if 0 = any (dues) or true = any (removals) then
    for part, places in select g.tableoid, array_agg(g.ctid)
      from unnest(kinds, shards, keys, dues, deads, removals) as c (kind, shard, key, due, dead, removed),
        lateral (select g.tableoid, g.ctid from {schema}.agendas g
          where g.kind = c.kind and g.shard = c.shard and g.key = c.key offset 0) g
      where c.removed or c.due = 0 and c.dead = 0
      group by 1
    loop
      delete from {schema}.agendas where tableoid = part and ctid = any (places);
    end loop;
  end if;
  if false = any (entry_puts) then
    for part, places in select i.tableoid, array_agg(i.ctid)
      from unnest(entry_kinds, entry_shards, entry_keys, entry_indexes, entry_values, entry_puts)
          as e (kind, shard, key, index, value, put),
        lateral (select i.tableoid, i.ctid from {schema}.index_entries i
          where i.kind = e.kind and i.index = e.index and i.value = e.value and i.key = e.key and i.shard = e.shard
          offset 0) i
      where not e.put
      group by 1
    loop
      delete from {schema}.index_entries where tableoid = part and ctid = any (places);
    end loop;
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
    for part, places in select r.tableoid, array_agg(r.ctid)
      from unnest(kinds, shards, keys, removals) as c (kind, shard, key, removed),
        lateral (select r.tableoid, r.ctid from {schema}.actor_rows r
          where r.kind = c.kind and r.shard = c.shard and r.key = c.key offset 0) r
      where c.removed
      group by 1
    loop
      delete from {schema}.actor_rows where tableoid = part and ctid = any (places);
    end loop;
  end if;
  if true = any (removals) or true = any (checks) then
    for part, places in select a.tableoid, array_agg(a.ctid)
      from unnest(kinds, shards, keys, versions, checks, removals)
          as c (kind, shard, key, version, checked, removed),
        lateral (select a.tableoid, a.ctid from {schema}.actors a
          where a.kind = c.kind and a.shard = c.shard and a.key = c.key offset 0) a
      where c.removed or c.checked and c.version = 0
      group by 1
    loop
      delete from {schema}.actors where tableoid = part and ctid = any (places);
    end loop;
  end if;
end
$function$;
