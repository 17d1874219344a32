--
-- PostgreSQL database dump
--


-- Dumped from database version 15.18 (Debian 15.18-0+deb12u1)
-- Dumped by pg_dump version 15.18 (Debian 15.18-0+deb12u1)

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

--
-- Name: cajun; Type: SCHEMA; Schema: -; Owner: -
--

CREATE SCHEMA cajun;


--
-- Name: agenda_shards_v4(bytea, bigint, bigint); Type: FUNCTION; Schema: cajun; Owner: -
--

CREATE FUNCTION cajun.agenda_shards_v4(in_kind bytea, from_shard bigint, max_shards bigint) RETURNS TABLE(shard bigint)
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    AS $$
#variable_conflict use_column
declare
  next bigint := from_shard;
begin
  for counted in 1 .. max_shards loop
    select a.shard into shard from "cajun".agendas a
      where a.kind = in_kind and a.shard >= next
      order by a.shard, a.key limit 1;
    exit when not found;
    return next;
    next := shard + 1;
  end loop;
end
$$;


--
-- Name: agenda_v4(bytea, bigint, bytea, bigint); Type: FUNCTION; Schema: cajun; Owner: -
--

CREATE FUNCTION cajun.agenda_v4(in_kind bytea, in_shard bigint, after bytea, max_entries bigint) RETURNS TABLE(key bytea, due bigint, dead bigint)
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    AS $$
#variable_conflict use_column
begin
  return query select a.key, a.due, a.dead from "cajun".agendas a
    where a.kind = in_kind and a.shard = in_shard and a.key > after
    order by a.key limit max_entries;
end
$$;


--
-- Name: commit_one_v6(bytea, bigint, bytea, numeric, bytea, bigint, bytea, bigint, bigint, bytea, bytea[], bytea[]); Type: FUNCTION; Schema: cajun; Owner: -
--

CREATE FUNCTION cajun.commit_one_v6(in_kind bytea, in_shard bigint, in_key bytea, in_epoch numeric, in_session bytea, in_version bigint, in_record bytea, in_due bigint, in_dead bigint, actions bytea, names bytea[], contents bytea[]) RETURNS boolean
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
begin
  if in_version = 0 then
    insert into "cajun".actors (kind, shard, key, version, record)
      select in_kind, in_shard, in_key, 1, in_record from "cajun".fences f
        where f.kind = in_kind and f.shard = in_shard and f.epoch = in_epoch and f.session = in_session for share
      on conflict (kind, shard, key) do nothing;
  else
    update "cajun".actors a set version = in_version + 1, record = in_record
      where a.kind = in_kind and a.shard = in_shard and a.key = in_key and a.version = in_version
        and exists (select from "cajun".fences f
          where f.kind = in_kind and f.shard = in_shard and f.epoch = in_epoch and f.session = in_session for share);
  end if;
  if not found then
    return false;
  end if;
  for i in 1 .. length(actions) loop
    case get_byte(actions, i - 1)
    when 0 then
      insert into "cajun".actor_rows (kind, shard, key, name, value) values (in_kind, in_shard, in_key, names[i], contents[i])
        on conflict (kind, shard, key, name) do update set value = excluded.value;
    when 1 then
      delete from "cajun".actor_rows r
        where r.kind = in_kind and r.shard = in_shard and r.key = in_key and r.name >= names[i] and r.name < contents[i];
    when 2 then
      insert into "cajun".index_entries as e (kind, index, value, key, shard) values (in_kind, names[i], contents[i], in_key, in_shard)
        on conflict (kind, index, value, key) do update set shard = excluded.shard where e.shard <> excluded.shard;
    when 3 then
      delete from "cajun".index_entries e
        where e.kind = in_kind and e.index = names[i] and e.value = contents[i] and e.key = in_key and e.shard = in_shard;
    end case;
  end loop;
  if in_due <> 0 or in_dead <> 0 then
    insert into "cajun".agendas (kind, shard, key, due, dead) values (in_kind, in_shard, in_key, in_due, in_dead)
      on conflict (kind, shard, key) do update set due = excluded.due, dead = excluded.dead;
  elsif in_due = 0 then
    delete from "cajun".agendas g where g.kind = in_kind and g.shard = in_shard and g.key = in_key;
  end if;
  return true;
end
$$;


--
-- Name: commit_v1(bytea[], bigint[], bytea[], numeric[], bytea[], bigint[], bytea[], bytea[], bigint[], bytea[], bytea[], bytea[], bytea[], bigint[], bytea[], bytea[]); Type: FUNCTION; Schema: cajun; Owner: -
--

CREATE FUNCTION cajun.commit_v1(kinds bytea[], shards bigint[], keys bytea[], epochs numeric[], sessions bytea[], versions bigint[], records bytea[], put_kinds bytea[], put_shards bigint[], put_keys bytea[], put_names bytea[], put_values bytea[], delete_kinds bytea[], delete_shards bigint[], delete_keys bytea[], delete_names bytea[]) RETURNS TABLE(n bigint, fenced boolean, epoch numeric, session bytea)
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    AS $$
#variable_conflict use_column
declare
  written bigint;
begin
  perform 1 from "cajun".fences f
    where (f.kind, f.shard) in (select u.kind, u.shard from unnest(kinds, shards) as u (kind, shard))
    order by f.kind, f.shard for share of f;
  perform 1 from "cajun".actors a
    where (a.kind, a.shard, a.key) in (select u.kind, u.shard, u.key from unnest(kinds, shards, keys) as u (kind,
	shard, key))
    order by a.kind, a.shard, a.key for update of a;
  return query
    select c.n, (f.epoch, f.session) is distinct from (c.epoch, c.session), f.epoch, f.session
    from unnest(kinds, shards, keys, epochs, sessions, versions) with ordinality
      as c (kind, shard, key, epoch, session, version, n)
    left join "cajun".fences f on f.kind = c.kind and f.shard = c.shard
    left join "cajun".actors a on a.kind = c.kind and a.shard = c.shard and a.key = c.key
    where (f.epoch, f.session) is distinct from (c.epoch, c.session) or coalesce(a.version, 0) <> c.version
    order by c.n limit 1;
  if found then
    return;
  end if;
  insert into "cajun".actors as a (kind, shard, key, version, record)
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
    insert into "cajun".actor_rows (kind, shard, key, name, value)
      select p.kind, p.shard, p.key, p.name, p.value
      from unnest(put_kinds, put_shards, put_keys, put_names, put_values) as p (kind, shard, key, name, value)
      on conflict (kind, shard, key, name) do update set value = excluded.value;
  end if;
  if cardinality(delete_names) > 0 then
    delete from "cajun".actor_rows r
      using unnest(delete_kinds, delete_shards, delete_keys, delete_names) as d (kind, shard, key, name)
      where r.kind = d.kind and r.shard = d.shard and r.key = d.key and r.name = d.name;
  end if;
end
$$;


--
-- Name: commit_v2(bytea[], bigint[], bytea[], numeric[], bytea[], bigint[], bytea[], bytea[], bigint[], bytea[], bytea[], bytea[], bytea[], bigint[], bytea[], bytea[], bigint[], bigint[]); Type: FUNCTION; Schema: cajun; Owner: -
--

CREATE FUNCTION cajun.commit_v2(kinds bytea[], shards bigint[], keys bytea[], epochs numeric[], sessions bytea[], versions bigint[], records bytea[], put_kinds bytea[], put_shards bigint[], put_keys bytea[], put_names bytea[], put_values bytea[], delete_kinds bytea[], delete_shards bigint[], delete_keys bytea[], delete_names bytea[], dues bigint[], deads bigint[]) RETURNS TABLE(n bigint, fenced boolean, epoch numeric, session bytea)
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    AS $$
#variable_conflict use_column
begin
  return query select r.n, r.fenced, r.epoch, r.session from "cajun".commit_v1(
    kinds, shards, keys, epochs, sessions, versions, records,
    put_kinds, put_shards, put_keys, put_names, put_values,
    delete_kinds, delete_shards, delete_keys, delete_names) as r;
  if found then
    return;
  end if;
  insert into "cajun".agendas (kind, shard, key, due, dead)
    select a.kind, a.shard, a.key, a.due, a.dead
    from unnest(kinds, shards, keys, dues, deads) as a (kind, shard, key, due, dead)
    where a.due <> 0 or a.dead <> 0
    on conflict (kind, shard, key) do update set due = excluded.due, dead = excluded.dead;
  delete from "cajun".agendas g
    using unnest(kinds, shards, keys, dues, deads) as a (kind, shard, key, due, dead)
    where a.due = 0 and a.dead = 0 and g.kind = a.kind and g.shard = a.shard and g.key = a.key;
end
$$;


--
-- Name: commit_v3(bytea[], bigint[], bytea[], numeric[], bytea[], bigint[], bytea[], bytea[], bigint[], bytea[], bytea[], bytea[], bytea[], bigint[], bytea[], bytea[], bigint[], bigint[], boolean[]); Type: FUNCTION; Schema: cajun; Owner: -
--

CREATE FUNCTION cajun.commit_v3(kinds bytea[], shards bigint[], keys bytea[], epochs numeric[], sessions bytea[], versions bigint[], records bytea[], put_kinds bytea[], put_shards bigint[], put_keys bytea[], put_names bytea[], put_values bytea[], delete_kinds bytea[], delete_shards bigint[], delete_keys bytea[], delete_names bytea[], dues bigint[], deads bigint[], checks boolean[]) RETURNS TABLE(n bigint, fenced boolean, epoch numeric, session bytea)
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    AS $$
#variable_conflict use_column
declare
  written bigint;
begin
  perform 1 from "cajun".fences f
    where (f.kind, f.shard) in (select u.kind, u.shard from unnest(kinds, shards) as u (kind, shard))
    order by f.kind, f.shard for share of f;
  perform 1 from "cajun".actors a
    where (a.kind, a.shard, a.key) in (select u.kind, u.shard, u.key from unnest(kinds, shards, keys) as u (kind,
	shard, key))
    order by a.kind, a.shard, a.key for update of a;
  return query
    select c.n, (f.epoch, f.session) is distinct from (c.epoch, c.session), f.epoch, f.session
    from unnest(kinds, shards, keys, epochs, sessions, versions) with ordinality
      as c (kind, shard, key, epoch, session, version, n)
    left join "cajun".fences f on f.kind = c.kind and f.shard = c.shard
    left join "cajun".actors a on a.kind = c.kind and a.shard = c.shard and a.key = c.key
    where (f.epoch, f.session) is distinct from (c.epoch, c.session) or coalesce(a.version, 0) <> c.version
    order by c.n limit 1;
  if found then
    return;
  end if;
  insert into "cajun".actors as a (kind, shard, key, version, record)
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
    insert into "cajun".actor_rows (kind, shard, key, name, value)
      select p.kind, p.shard, p.key, p.name, p.value
      from unnest(put_kinds, put_shards, put_keys, put_names, put_values) as p (kind, shard, key, name, value)
      on conflict (kind, shard, key, name) do update set value = excluded.value;
  end if;
  if cardinality(delete_names) > 0 then
    delete from "cajun".actor_rows r
      using unnest(delete_kinds, delete_shards, delete_keys, delete_names) as d (kind, shard, key, name)
      where r.kind = d.kind and r.shard = d.shard and r.key = d.key and r.name = d.name;
  end if;
  if cardinality(array_remove(dues, null)) > 0 then
    insert into "cajun".agendas (kind, shard, key, due, dead)
      select a.kind, a.shard, a.key, a.due, a.dead
      from unnest(kinds, shards, keys, dues, deads) as a (kind, shard, key, due, dead)
      where a.due <> 0 or a.dead <> 0
      on conflict (kind, shard, key) do update set due = excluded.due, dead = excluded.dead;
    delete from "cajun".agendas g
      using unnest(kinds, shards, keys, dues, deads) as a (kind, shard, key, due, dead)
      where a.due = 0 and a.dead = 0 and g.kind = a.kind and g.shard = a.shard and g.key = a.key;
  end if;
  if true = any (checks) then
    delete from "cajun".actors a
      using unnest(kinds, shards, keys, versions, checks) as c (kind, shard, key, version, checked)
      where c.checked and c.version = 0 and a.version = 0 and a.kind = c.kind and a.shard = c.shard and a.key = c.key;
  end if;
end
$$;


--
-- Name: commit_v4(bytea[], bigint[], bytea[], numeric[], bytea[], bigint[], bytea[], bytea[], bigint[], bytea[], bytea[], bytea[], bytea[], bigint[], bytea[], bytea[], bigint[], bigint[], boolean[], boolean[], bytea[], bigint[], bytea[], bytea[], bytea[], bytea[], bigint[], bytea[], bytea[], bytea[], boolean[]); Type: FUNCTION; Schema: cajun; Owner: -
--

CREATE FUNCTION cajun.commit_v4(kinds bytea[], shards bigint[], keys bytea[], epochs numeric[], sessions bytea[], versions bigint[], records bytea[], put_kinds bytea[], put_shards bigint[], put_keys bytea[], put_names bytea[], put_values bytea[], delete_kinds bytea[], delete_shards bigint[], delete_keys bytea[], delete_names bytea[], dues bigint[] DEFAULT NULL::bigint[], deads bigint[] DEFAULT NULL::bigint[], checks boolean[] DEFAULT NULL::boolean[], removals boolean[] DEFAULT NULL::boolean[], prefix_kinds bytea[] DEFAULT NULL::bytea[], prefix_shards bigint[] DEFAULT NULL::bigint[], prefix_keys bytea[] DEFAULT NULL::bytea[], prefix_firsts bytea[] DEFAULT NULL::bytea[], prefix_ends bytea[] DEFAULT NULL::bytea[], entry_kinds bytea[] DEFAULT NULL::bytea[], entry_shards bigint[] DEFAULT NULL::bigint[], entry_keys bytea[] DEFAULT NULL::bytea[], entry_indexes bytea[] DEFAULT NULL::bytea[], entry_values bytea[] DEFAULT NULL::bytea[], entry_puts boolean[] DEFAULT NULL::boolean[]) RETURNS TABLE(n bigint, fenced boolean, epoch numeric, session bytea)
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    SET enable_sort TO 'on'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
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
    left join lateral (select f.epoch, f.session from "cajun".fences f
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
    left join lateral (select a.version, a.tableoid, a.ctid from "cajun".actors a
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
    update "cajun".actors a set version = a.version + 1, record = records[s.n]
      from unnest(stored_numbers, stored_parts, stored_places) as s (n, part, place)
      where a.tableoid = s.part and a.ctid = s.place;
    get diagnostics written = row_count;
    if written <> cardinality(stored_numbers) then
      raise exception 'a locked actor was not updated: check the triggers and policies of the table actors';
    end if;
  end if;
  if new_actors > 0 then
    insert into "cajun".actors (kind, shard, key, version, record)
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
        lateral (select r.tableoid, r.ctid from "cajun".actor_rows r
          where r.kind = p.kind and r.shard = p.shard and r.key = p.key and r.name >= p.first and r.name < p.behind
          offset 0) r
      group by 1
    loop
      delete from "cajun".actor_rows where tableoid = part and ctid = any (places);
    end loop;
  end if;
  if cardinality(put_names) > 0 then
    insert into "cajun".actor_rows (kind, shard, key, name, value)
      select p.kind, p.shard, p.key, p.name, p.value
      from unnest(put_kinds, put_shards, put_keys, put_names, put_values) as p (kind, shard, key, name, value)
      on conflict (kind, shard, key, name) do update set value = excluded.value;
  end if;
  if cardinality(delete_names) > 0 then
    for part, places in select r.tableoid, array_agg(r.ctid)
      from unnest(delete_kinds, delete_shards, delete_keys, delete_names) as d (kind, shard, key, name),
        lateral (select r.tableoid, r.ctid from "cajun".actor_rows r
          where r.kind = d.kind and r.shard = d.shard and r.key = d.key and r.name = d.name offset 0) r
      group by 1
    loop
      delete from "cajun".actor_rows where tableoid = part and ctid = any (places);
    end loop;
  end if;
  if cardinality(array_remove(dues, null)) > 0 then
    insert into "cajun".agendas (kind, shard, key, due, dead)
      select a.kind, a.shard, a.key, a.due, a.dead
      from unnest(kinds, shards, keys, dues, deads) as a (kind, shard, key, due, dead)
      where a.due <> 0 or a.dead <> 0
      on conflict (kind, shard, key) do update set due = excluded.due, dead = excluded.dead;
  end if;
  if 0 = any (dues) or true = any (removals) then
    for part, places in select g.tableoid, array_agg(g.ctid)
      from unnest(kinds, shards, keys, dues, deads, removals) as c (kind, shard, key, due, dead, removed),
        lateral (select g.tableoid, g.ctid from "cajun".agendas g
          where g.kind = c.kind and g.shard = c.shard and g.key = c.key offset 0) g
      where c.removed or c.due = 0 and c.dead = 0
      group by 1
    loop
      delete from "cajun".agendas where tableoid = part and ctid = any (places);
    end loop;
  end if;
  if false = any (entry_puts) then
    for part, places in select i.tableoid, array_agg(i.ctid)
      from unnest(entry_kinds, entry_shards, entry_keys, entry_indexes, entry_values, entry_puts)
          as e (kind, shard, key, index, value, put),
        lateral (select i.tableoid, i.ctid from "cajun".index_entries i
          where i.kind = e.kind and i.index = e.index and i.value = e.value and i.key = e.key and i.shard = e.shard
          offset 0) i
      where not e.put
      group by 1
    loop
      delete from "cajun".index_entries where tableoid = part and ctid = any (places);
    end loop;
  end if;
  if true = any (entry_puts) then
    insert into "cajun".index_entries as i (kind, index, value, key, shard)
      select e.kind, e.index, e.value, e.key, e.shard
      from unnest(entry_kinds, entry_shards, entry_keys, entry_indexes, entry_values, entry_puts)
        as e (kind, shard, key, index, value, put)
      where e.put
      on conflict (kind, index, value, key) do update set shard = excluded.shard where i.shard <> excluded.shard;
  end if;
  if true = any (removals) then
    for part, places in select r.tableoid, array_agg(r.ctid)
      from unnest(kinds, shards, keys, removals) as c (kind, shard, key, removed),
        lateral (select r.tableoid, r.ctid from "cajun".actor_rows r
          where r.kind = c.kind and r.shard = c.shard and r.key = c.key offset 0) r
      where c.removed
      group by 1
    loop
      delete from "cajun".actor_rows where tableoid = part and ctid = any (places);
    end loop;
  end if;
  if true = any (removals) or true = any (checks) then
    for part, places in select a.tableoid, array_agg(a.ctid)
      from unnest(kinds, shards, keys, versions, checks, removals)
          as c (kind, shard, key, version, checked, removed),
        lateral (select a.tableoid, a.ctid from "cajun".actors a
          where a.kind = c.kind and a.shard = c.shard and a.key = c.key offset 0) a
      where c.removed or c.checked and c.version = 0
      group by 1
    loop
      delete from "cajun".actors where tableoid = part and ctid = any (places);
    end loop;
  end if;
end
$$;


--
-- Name: commit_v5(bytea[], bigint[], bytea[], numeric[], bytea[], bigint[], bytea[], bytea[], bigint[], bytea[], bytea[], bytea[], bytea[], bigint[], bytea[], bytea[], bigint[], bigint[], boolean[], boolean[], bytea[], bigint[], bytea[], bytea[], bytea[], bytea[], bigint[], bytea[], bytea[], bytea[], boolean[], integer[], bigint[], boolean[], integer[], integer[], bytea[], integer[], bigint[], bytea[], bytea[], integer[], bigint[], bytea[], bigint[], bytea[]); Type: FUNCTION; Schema: cajun; Owner: -
--

CREATE FUNCTION cajun.commit_v5(kinds bytea[], shards bigint[], keys bytea[], epochs numeric[], sessions bytea[], versions bigint[], records bytea[], put_kinds bytea[], put_shards bigint[], put_keys bytea[], put_names bytea[], put_values bytea[], delete_kinds bytea[], delete_shards bigint[], delete_keys bytea[], delete_names bytea[], dues bigint[], deads bigint[], checks boolean[], removals boolean[], prefix_kinds bytea[], prefix_shards bigint[], prefix_keys bytea[], prefix_firsts bytea[], prefix_ends bytea[], entry_kinds bytea[], entry_shards bigint[], entry_keys bytea[], entry_indexes bytea[], entry_values bytea[], entry_puts boolean[], of_commits integer[], of_collections bigint[], of_removals boolean[], of_first_bounds integer[], of_last_bounds integer[], bounds bytea[], row_ofs integer[], row_leads bigint[], row_names bytea[], row_values bytea[], span_ofs integer[], from_leads bigint[], from_names bytea[], to_leads bigint[], to_names bytea[]) RETURNS TABLE(n bigint, fenced boolean, epoch numeric, session bytea)
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
#variable_conflict use_column
declare
  owners bigint[] := '{}';
  one bigint;
  at int;
  part oid;
  places tid[];
begin
  return query select r.n, r.fenced, r.epoch, r.session from "cajun".commit_v4(kinds, shards, keys, epochs, sessions, versions, records,
    put_kinds, put_shards, put_keys, put_names, put_values, delete_kinds, delete_shards, delete_keys, delete_names,
    dues, deads, checks, removals, prefix_kinds, prefix_shards, prefix_keys, prefix_firsts, prefix_ends,
    entry_kinds, entry_shards, entry_keys, entry_indexes, entry_values, entry_puts) as r;
  if found then
    return;
  end if;
  for i in 1 .. cardinality(of_commits) loop
    at := of_commits[i];
    select c.id into one from "cajun".collections c
      where c.kind = kinds[at] and c.shard = shards[at] and c.key = keys[at]
        and c.collection between of_collections[i] and of_collections[i] order by c.collection;
    if one is null then
      one := "cajun".new_collection_v5(kinds[at], shards[at], keys[at], of_collections[i]);
    end if;
    owners[i] := one;
    if of_removals[i] then
      delete from "cajun".collections c where c.id = one;
    elsif of_first_bounds[i] > 0 then
      update "cajun".collections c set gaps = coalesce(bounds[of_first_bounds[i] : of_last_bounds[i]], '{}') where c.id = one;
    end if;
  end loop;
  if cardinality(span_ofs) > 0 then
    for part, places in select r.tableoid, array_agg(r.ctid)
      from unnest(span_ofs, from_leads, from_names, to_leads, to_names) as s (of, from_lead, from_name, to_lead, to_name),
        lateral (
          (select r.tableoid, r.ctid from "cajun".collection_rows r where s.from_lead < s.to_lead
            and r.owner = owners[s.of] and r.lead >= s.from_lead and r.lead < s.to_lead and r.name >= s.from_name offset 0)
          union all
          (select r.tableoid, r.ctid from "cajun".collection_rows r
            where r.owner = owners[s.of] and r.lead = s.to_lead and r.name >= s.from_name and r.name < s.to_name offset 0)) r
      group by 1
    loop
      delete from "cajun".collection_rows where tableoid = part and ctid = any (places);
    end loop;
  end if;
  if cardinality(row_ofs) > 0 then
    insert into "cajun".collection_rows (owner, lead, name, value)
      select owners[p.of], p.lead, p.name, p.value from unnest(row_ofs, row_leads, row_names, row_values) as p (of, lead, name, value)
      on conflict (owner, lead, name) do update set value = excluded.value;
  end if;
end
$$;


--
-- Name: find_v4(bytea, bytea, bytea, bytea, bytea, bytea, boolean, bigint); Type: FUNCTION; Schema: cajun; Owner: -
--

CREATE FUNCTION cajun.find_v4(in_kind bytea, in_index bytea, first_value bytea, first_key bytea, end_value bytea, end_key bytea, descending boolean, max_entries bigint) RETURNS TABLE(value bytea, shard bigint, key bytea)
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    AS $$
#variable_conflict use_column
begin
  if descending then
    return query select i.value, i.shard, i.key from "cajun".index_entries i
      where i.kind = in_kind and i.index = in_index
        and (i.value, i.key) >= (first_value, first_key) and (i.value, i.key) < (end_value, end_key)
      order by i.value desc, i.key desc limit max_entries;
  else
    return query select i.value, i.shard, i.key from "cajun".index_entries i
      where i.kind = in_kind and i.index = in_index
        and (i.value, i.key) >= (first_value, first_key) and (i.value, i.key) < (end_value, end_key)
      order by i.value, i.key limit max_entries;
  end if;
end
$$;


--
-- Name: home_of(bytea); Type: FUNCTION; Schema: cajun; Owner: -
--

CREATE FUNCTION cajun.home_of(key bytea) RETURNS text
    LANGUAGE plpgsql IMMUTABLE STRICT PARALLEL SAFE
    AS $$
declare
  slash int := position(decode('2f', 'hex') in key);
begin
  if slash > 0 then
    key := substr(key, 1, slash - 1);
  end if;
  if getdatabaseencoding() not in ('UTF8', 'SQL_ASCII') then
    return encode(key, 'escape');
  end if;
  if position(decode('00', 'hex') in key) > 0 then
    key := decode(replace(replace(encode(key, 'escape'), repeat(chr(92), 2), chr(92) || '134'),
      chr(92) || '000', chr(92) || '134000'), 'escape');
  end if;
  return convert_from(key, 'UTF8');
end
$$;


--
-- Name: index_float_v1(bigint); Type: FUNCTION; Schema: cajun; Owner: -
--

CREATE FUNCTION cajun.index_float_v1(number bigint) RETURNS double precision
    LANGUAGE sql IMMUTABLE STRICT
    AS $$
select case
  when number = 0 then 'NaN'
  when bits >> 52 = 2047 then sign * 'Infinity'::float8
  when bits >> 52 = 0 then sign * bits * power(2::float8, -1074)
  else sign * ((bits & ((1::bigint << 52) - 1)) + (1::bigint << 52)) * power(2::float8, (bits >> 52) - 1075)
end
from (select case when number < 0 then 1 else -1 end as sign,
  case when number < 0 then number else ~number end & 9223372036854775807 as bits) as f
$$;


--
-- Name: index_values_v1(text, bytea); Type: FUNCTION; Schema: cajun; Owner: -
--

CREATE FUNCTION cajun.index_values_v1(index text, value bytea) RETURNS text[]
    LANGUAGE plpgsql STABLE STRICT
    AS $$
declare
  columns text[] := string_to_array(index, ',');
  longest int := 512 / cardinality(columns) - 36; -- longer texts are cut and end with a hash
  encoding text;
  result text[] := '{}';
  at int := 0;
  first int;
  byte int;
  number bigint;
  raw bytea;
begin
  if index = '*' then
    return result;
  end if;
  foreach encoding in array columns loop
    encoding := split_part(encoding, ':', 2);
    if right(encoding, 1) = '?' then
      at := at + 1;
      if get_byte(value, at - 1) = 0 then
        result := result || null::text;
        continue;
      end if;
      encoding := left(encoding, -1);
    end if;
    if encoding = 'bool' then
      result := result || (get_byte(value, at) = 1)::text;
      at := at + 1;
    elsif encoding = 'bytes' then
      raw := '';
      first := at;
      loop
        byte := get_byte(value, at);
        at := at + 1;
        exit when byte = 0;
        if byte = 1 and at - first > longest then
          at := at + 32;
          raw := raw || decode('e280a6', 'hex');
          exit;
        elsif byte = 1 then
          byte := get_byte(value, at) - 1;
          at := at + 1;
        end if;
        raw := raw || set_byte(decode('00', 'hex'), 0, byte);
      end loop;
      result := result || "cajun".readable_v1(raw);
    else
      number := ('x' || encode(substr(value, at + 1, 8), 'hex'))::bit(64)::bigint;
      at := at + 8;
      if encoding in ('int', 'sint', 'sfixed') then
        result := result || (number # (1::bigint << 63))::text;
      elsif encoding in ('uint', 'fixed') then
        result := result || (number::numeric + case when number < 0 then 18446744073709551616 else 0 end)::text;
      elsif encoding = 'time' then
        result := result || (to_timestamp((number # (1::bigint << 63))::float8)
          + ('x' || encode(substr(value, at + 1, 4), 'hex'))::bit(32)::bigint % 2147483648 / 1000 * interval '1 microsecond')::text;
        at := at + 4;
      else
        result := result || "cajun".index_float_v1(number)::text;
      end if;
    end if;
  end loop;
  return result;
exception when others then
  return array[value::text];
end
$$;


--
-- Name: key_of(bytea); Type: FUNCTION; Schema: cajun; Owner: -
--

CREATE FUNCTION cajun.key_of(key bytea) RETURNS text
    LANGUAGE plpgsql IMMUTABLE STRICT COST 1 PARALLEL SAFE
    AS $$
begin
  if pg_catalog.getdatabaseencoding() operator(pg_catalog.<>) all ('{UTF8,SQL_ASCII}') then
    return pg_catalog.encode(key, 'escape');
  end if;
  if position(pg_catalog.decode('00', 'hex') in key) operator(pg_catalog.>) 0 then
    key := pg_catalog.decode(pg_catalog.replace(pg_catalog.replace(pg_catalog.encode(key, 'escape'),
      pg_catalog.repeat(pg_catalog.chr(92), 2), pg_catalog.textcat(pg_catalog.chr(92), '134')),
      pg_catalog.textcat(pg_catalog.chr(92), '000'), pg_catalog.textcat(pg_catalog.chr(92), '134000')), 'escape');
  end if;
  return pg_catalog.convert_from(key, 'UTF8');
end
$$;


--
-- Name: later_rows_v5(bytea, bigint, bytea, bytea, bytea[], bigint); Type: FUNCTION; Schema: cajun; Owner: -
--

CREATE FUNCTION cajun.later_rows_v5(in_kind bytea, in_shard bigint, in_key bytea, after bytea, bounds bytea[], max_rows bigint) RETURNS TABLE(name bytea, value bytea)
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
#variable_conflict use_column
begin
  bounds[cardinality(bounds)] := decode(repeat('ff', 1025), 'hex');
  return query select r.name, r.value from generate_series(1, cardinality(bounds) - 1) i,
    lateral (select r.name, r.value from "cajun".actor_rows r
      where bounds[i + 1] > after
        and r.kind = in_kind and r.shard = in_shard and r.key = in_key and r.name >= bounds[i] and r.name < bounds[i + 1]
      order by r.name limit case when i % 2 = 0 then max_rows end) r
    where r.name > after;
end
$$;


--
-- Name: load_v4(bytea, bigint, bytea); Type: FUNCTION; Schema: cajun; Owner: -
--

CREATE FUNCTION cajun.load_v4(in_kind bytea, in_shard bigint, in_key bytea) RETURNS TABLE(what integer, epoch numeric, version bigint, name bytea, value bytea)
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    AS $$
#variable_conflict use_column
begin
  return query
    select 0, f.epoch, null::bigint, null::bytea, f.session
    from "cajun".fences f where f.kind = in_kind and f.shard = in_shard;
  return query
    select 1, null::numeric, a.version, null::bytea, a.record
    from "cajun".actors a where a.kind = in_kind and a.shard = in_shard and a.key = in_key;
  return query
    select 2, null::numeric, null::bigint, r.name, r.value
    from "cajun".actor_rows r where r.kind = in_kind and r.shard = in_shard and r.key = in_key
    order by r.name;
end
$$;


--
-- Name: load_v5(bytea, bigint, bytea, bytea[], bigint); Type: FUNCTION; Schema: cajun; Owner: -
--

CREATE FUNCTION cajun.load_v5(in_kind bytea, in_shard bigint, in_key bytea, bounds bytea[], max_rows bigint) RETURNS TABLE(what integer, epoch numeric, version bigint, name bytea, value bytea)
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_sort TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
#variable_conflict use_column
declare
  returned bigint;
begin
  return query
    select 0, f.epoch, null::bigint, null::bytea, f.session
    from "cajun".fences f where f.kind = in_kind and f.shard = in_shard;
  return query
    select 1, null::numeric, a.version, null::bytea, a.record
    from "cajun".actors a where a.kind = in_kind and a.shard = in_shard and a.key = in_key;
  if not found then
    return;
  end if;
  return query
    select 2, null::numeric, null::bigint, r.name, r.value
    from "cajun".actor_rows r where r.kind = in_kind and r.shard = in_shard and r.key = in_key
    order by r.name limit max_rows;
  get diagnostics returned = row_count;
  if returned = max_rows then
    return query select 2, null::numeric, null::bigint, l.name, l.value
      from "cajun".later_rows_v5(in_kind, in_shard, in_key, (select r.name from "cajun".actor_rows r
        where r.kind = in_kind and r.shard = in_shard and r.key = in_key order by r.name offset max_rows - 1 limit 1), bounds, max_rows) l;
  end if;
end
$$;


--
-- Name: new_collection_v5(bytea, bigint, bytea, bigint); Type: FUNCTION; Schema: cajun; Owner: -
--

CREATE FUNCTION cajun.new_collection_v5(in_kind bytea, in_shard bigint, in_key bytea, in_collection bigint) RETURNS bigint
    LANGUAGE plpgsql
    AS $$
declare
  one bigint;
begin
  while one is null loop
    insert into "cajun".collections (id, kind, shard, key, collection, key_text)
      values (extract(epoch from clock_timestamp()) * 1000000, in_kind, in_shard, in_key, in_collection,
        -- The same text as in the view of the kind, so that the views can be joined.
        case when getdatabaseencoding() not in ('UTF8', 'SQL_ASCII') then encode(in_key, 'escape')
          else convert_from(decode(replace(replace(encode(in_key, 'escape'), repeat(chr(92), 2), chr(92) || '134'),
            chr(92) || '000', chr(92) || '134000'), 'escape'), 'UTF8') end)
      on conflict (id) do nothing returning id into one;
  end loop;
  return one;
end
$$;


--
-- Name: put_one_v5(bytea, bigint, bytea, numeric, bytea, bigint, bytea, bigint, bigint, bytea, bytea); Type: FUNCTION; Schema: cajun; Owner: -
--

CREATE FUNCTION cajun.put_one_v5(in_kind bytea, in_shard bigint, in_key bytea, in_epoch numeric, in_session bytea, in_version bigint, in_record bytea, in_collection bigint, in_lead bigint, in_name bytea, in_value bytea) RETURNS boolean
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_sort TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
begin
  with one as (
    select c.id from "cajun".collections c
      where c.kind = in_kind and c.shard = in_shard and c.key = in_key
        and c.collection between in_collection and in_collection order by c.collection
  ), written as (
    update "cajun".actors a set version = in_version + 1, record = in_record
      where a.kind = in_kind and a.shard = in_shard and a.key = in_key and a.version = in_version and exists (select from one)
        and exists (select from "cajun".fences f
          where f.kind = in_kind and f.shard = in_shard and f.epoch = in_epoch and f.session = in_session for share)
      returning 1)
  insert into "cajun".collection_rows (owner, lead, name, value) select (select id from one), in_lead, in_name, in_value from written
    on conflict (owner, lead, name) do update set value = excluded.value;
  return found;
end
$$;


--
-- Name: put_v5(bytea, bigint, bytea, numeric, bytea, bigint, bytea, bytea[], bytea[], bigint[], bigint[], bytea[], bytea[]); Type: FUNCTION; Schema: cajun; Owner: -
--

CREATE FUNCTION cajun.put_v5(in_kind bytea, in_shard bigint, in_key bytea, in_epoch numeric, in_session bytea, in_version bigint, in_record bytea, put_names bytea[], put_values bytea[], row_collections bigint[], row_leads bigint[], row_names bytea[], row_values bytea[]) RETURNS boolean
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_sort TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
#variable_conflict use_column
declare
  one bigint;
  first int := 1;
  last int;
begin
  update "cajun".actors a set version = in_version + 1, record = in_record
    where a.kind = in_kind and a.shard = in_shard and a.key = in_key and a.version = in_version
      and exists (select from "cajun".fences f
        where f.kind = in_kind and f.shard = in_shard and f.epoch = in_epoch and f.session = in_session for share)
    returning (select c.id from "cajun".collections c
      where c.kind = in_kind and c.shard = in_shard and c.key = in_key
        and c.collection between row_collections[1] and row_collections[1] order by c.collection) into one;
  if not found then
    return false;
  end if;
  if put_names is not null then
    insert into "cajun".actor_rows (kind, shard, key, name, value)
      select in_kind, in_shard, in_key, p.name, p.value from unnest(put_names, put_values) as p (name, value)
      on conflict (kind, shard, key, name) do update set value = excluded.value;
  end if;
  loop
    if one is null then
      one := "cajun".new_collection_v5(in_kind, in_shard, in_key, row_collections[first]);
    end if;
    last := first + cardinality(array_positions(row_collections, row_collections[first])) - 1;
    if first = last then
      insert into "cajun".collection_rows (owner, lead, name, value) values (one, row_leads[first], row_names[first], row_values[first])
        on conflict (owner, lead, name) do update set value = excluded.value;
    elsif row_leads[last]::numeric - row_leads[first] = last - first and not exists (select from "cajun".collection_rows r
        where r.owner = one and r.lead between row_leads[first] and row_leads[last]) then
      insert into "cajun".collection_rows (owner, lead, name, value)
        select one, unnest(row_leads[first : last]), unnest(row_names[first : last]), unnest(row_values[first : last]);
    else
      insert into "cajun".collection_rows (owner, lead, name, value)
        select one, unnest(row_leads[first : last]), unnest(row_names[first : last]), unnest(row_values[first : last])
        on conflict (owner, lead, name) do update set value = excluded.value;
    end if;
    if last = cardinality(row_collections) then
      return true;
    end if;
    first := last + 1;
    select c.id into one from "cajun".collections c
      where c.kind = in_kind and c.shard = in_shard and c.key = in_key
        and c.collection between row_collections[first] and row_collections[first] order by c.collection;
  end loop;
end
$$;


--
-- Name: readable_v1(bytea); Type: FUNCTION; Schema: cajun; Owner: -
--

CREATE FUNCTION cajun.readable_v1(raw bytea) RETURNS text
    LANGUAGE plpgsql IMMUTABLE STRICT
    AS $$
begin
  if position(decode('00', 'hex') in raw) = 0 then
    return convert_from(raw, 'UTF8');
  end if;
  return encode(raw, 'escape');
exception when untranslatable_character then
  return encode(raw, 'escape');
end
$$;


--
-- Name: rows_v5(bytea, bigint, bytea, bigint, boolean, bigint, boolean, bigint, bigint[], bytea[], bigint[], bytea[]); Type: FUNCTION; Schema: cajun; Owner: -
--

CREATE FUNCTION cajun.rows_v5(in_kind bytea, in_shard bigint, in_key bytea, in_collection bigint, descending boolean, max_rows bigint, keys_only boolean, max_bytes bigint, from_leads bigint[], from_names bytea[], to_leads bigint[], to_names bytea[]) RETURNS TABLE(name bytea, value bytea)
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
#variable_conflict use_column
declare
  one bigint;
begin
  select f.epoch::text::bytea, f.session into name, value from "cajun".fences f where f.kind = in_kind and f.shard = in_shard;
  return next;
  if in_collection <> 0 then
    select c.id into one from "cajun".collections c
      where c.kind = in_kind and c.shard = in_shard and c.key = in_key
        and c.collection between in_collection and in_collection order by c.collection;
  end if;
  if in_collection = 0 and not descending then
    return query select p.name, p.value from (
      select r.name, r.value, sum(length(r.value)) over (rows unbounded preceding) as bytes
      from unnest(from_names, to_names) as s (from_name, to_name),
        lateral (select r.name, case when not keys_only then r.value end as value from "cajun".actor_rows r
          where r.kind = in_kind and r.shard = in_shard and r.key = in_key and r.name >= s.from_name and r.name < s.to_name
          order by r.name) r
      limit max_rows) p where keys_only or p.bytes - length(p.value) < max_bytes;
  elsif in_collection = 0 then
    return query select p.name, p.value from (
      select r.name, r.value, sum(length(r.value)) over (rows unbounded preceding) as bytes
      from unnest(from_names, to_names) as s (from_name, to_name),
        lateral (select r.name, case when not keys_only then r.value end as value from "cajun".actor_rows r
          where r.kind = in_kind and r.shard = in_shard and r.key = in_key and r.name >= s.from_name and r.name < s.to_name
          order by r.name desc) r
      limit max_rows) p where keys_only or p.bytes - length(p.value) < max_bytes;
  elsif not descending then
    return query select p.name, p.value from (
      select r.name, r.value, sum(length(r.value)) over (rows unbounded preceding) as bytes
      from unnest(from_leads, from_names, to_leads, to_names) as s (from_lead, from_name, to_lead, to_name),
        lateral (
          (select r.name, case when not keys_only then r.value end as value from "cajun".collection_rows r
            where s.from_lead < s.to_lead and r.owner = one and r.lead >= s.from_lead and r.lead < s.to_lead and r.name >= s.from_name
            order by r.lead, r.name)
          union all
          (select r.name, case when not keys_only then r.value end from "cajun".collection_rows r
            where r.owner = one and r.lead = s.to_lead and r.name >= s.from_name and r.name < s.to_name order by r.name)) r
      limit max_rows) p where keys_only or p.bytes - length(p.value) < max_bytes;
  else
    return query select p.name, p.value from (
      select r.name, r.value, sum(length(r.value)) over (rows unbounded preceding) as bytes
      from unnest(from_leads, from_names, to_leads, to_names) as s (from_lead, from_name, to_lead, to_name),
        lateral (
          (select r.name, case when not keys_only then r.value end as value from "cajun".collection_rows r
            where s.from_lead < s.to_lead and r.owner = one and r.lead > s.from_lead and r.lead <= s.to_lead and r.name < s.to_name
            order by r.lead desc, r.name desc)
          union all
          (select r.name, case when not keys_only then r.value end from "cajun".collection_rows r
            where r.owner = one and r.lead = s.from_lead and r.name >= s.from_name and r.name < s.to_name order by r.name desc)) r
      limit max_rows) p where keys_only or p.bytes - length(p.value) < max_bytes;
  end if;
end
$$;


--
-- Name: scan_v4(bytea, bigint, bytea, bigint, bigint); Type: FUNCTION; Schema: cajun; Owner: -
--

CREATE FUNCTION cajun.scan_v4(in_kind bytea, in_shard bigint, after bytea, max_actors bigint, max_bytes bigint) RETURNS TABLE(key bytea, version bigint, name bytea, value bytea)
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    AS $$
#variable_conflict use_column
declare
  actor record;
  bytes bigint := 0;
  row_bytes constant bigint := 64; -- memory that each row needs besides its contents
begin
  for actor in
    select a.key, a.version, a.record from "cajun".actors a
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
      select r.name, r.value from "cajun".actor_rows r
      where r.kind = in_kind and r.shard = in_shard and r.key = actor.key
      order by r.name
    loop
      return next;
      bytes := bytes + row_bytes + octet_length(name) + octet_length(value);
    end loop;
    exit when bytes >= max_bytes;
  end loop;
end
$$;


--
-- Name: scan_v5(bytea, bigint, bytea, bigint, bigint, bytea[], bigint); Type: FUNCTION; Schema: cajun; Owner: -
--

CREATE FUNCTION cajun.scan_v5(in_kind bytea, in_shard bigint, after bytea, max_actors bigint, max_bytes bigint, bounds bytea[], max_rows bigint) RETURNS TABLE(key bytea, version bigint, name bytea, value bytea)
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_bitmapscan TO 'off'
    SET enable_sort TO 'off'
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
#variable_conflict use_column
declare
  actor record;
  returned bigint;
  bytes bigint := 0;
  row_bytes constant bigint := 64; -- memory that each row needs besides its contents
begin
  for actor in
    select a.key, a.version, a.record from "cajun".actors a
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
    returned := 0;
    for name, value in
      select r.name, r.value from "cajun".actor_rows r
      where r.kind = in_kind and r.shard = in_shard and r.key = actor.key
      order by r.name limit max_rows
    loop
      return next;
      returned := returned + 1;
      bytes := bytes + row_bytes + octet_length(name) + octet_length(value);
    end loop;
    if returned = max_rows then
      after := name;
      for name, value in select l.name, l.value from "cajun".later_rows_v5(in_kind, in_shard, actor.key, after, bounds, max_rows) l loop
        return next;
        bytes := bytes + row_bytes + octet_length(name) + octet_length(value);
      end loop;
    end if;
    exit when bytes >= max_bytes;
  end loop;
end
$$;


--
-- Name: seal_v1(bytea[], bigint[], numeric[], bytea[], boolean); Type: FUNCTION; Schema: cajun; Owner: -
--

CREATE FUNCTION cajun.seal_v1(kinds bytea[], shards bigint[], epochs numeric[], sessions bytea[], whole_table boolean) RETURNS TABLE(n bigint, epoch numeric, session bytea)
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    AS $$
#variable_conflict use_column
begin
  if whole_table then
    lock table "cajun".fences in exclusive mode;
  else
    perform set_config('lock_timeout', '250ms', true);
  end if;
  insert into "cajun".fences as f (kind, shard, epoch, session)
    select s.kind, s.shard, s.epoch, s.session
    from unnest(kinds, shards, epochs, sessions) as s (kind, shard, epoch, session)
    order by s.kind, s.shard
    on conflict (kind, shard) do update set epoch = excluded.epoch, session = excluded.session
    where f.epoch < excluded.epoch;
  return query
    select s.n, f.epoch, f.session
    from unnest(kinds, shards, epochs, sessions) with ordinality as s (kind, shard, epoch, session, n)
    join "cajun".fences f on f.kind = s.kind and f.shard = s.shard
    where (f.epoch, f.session) is distinct from (s.epoch, s.session);
end
$$;


--
-- Name: seal_v4(bytea[], bigint[], numeric[], bytea[], boolean); Type: FUNCTION; Schema: cajun; Owner: -
--

CREATE FUNCTION cajun.seal_v4(kinds bytea[], shards bigint[], epochs numeric[], sessions bytea[], whole_table boolean) RETURNS TABLE(n bigint, epoch numeric, session bytea)
    LANGUAGE plpgsql
    SET enable_seqscan TO 'off'
    SET enable_hashjoin TO 'off'
    SET enable_mergejoin TO 'off'
    AS $$
#variable_conflict use_column
begin
  if whole_table then
    lock table "cajun".fences in exclusive mode;
  else
    perform set_config('lock_timeout', '250ms', true);
  end if;
  insert into "cajun".fences as f (kind, shard, epoch, session)
    select s.kind, s.shard, s.epoch, s.session
    from unnest(kinds, shards, epochs, sessions) as s (kind, shard, epoch, session)
    order by s.kind, s.shard
    on conflict (kind, shard) do update set epoch = excluded.epoch, session = excluded.session
    where f.epoch < excluded.epoch;
  return query
    select s.n, f.epoch, f.session
    from unnest(kinds, shards, epochs, sessions) with ordinality as s (kind, shard, epoch, session, n),
      lateral (select f.epoch, f.session from "cajun".fences f where f.kind = s.kind and f.shard = s.shard offset 0) f
    where (f.epoch, f.session) is distinct from (s.epoch, s.session);
end
$$;


--
-- Name: span_v5(bytea, bigint, bytea, bigint, boolean, bigint, bigint, bigint, bytea, bigint, bytea); Type: FUNCTION; Schema: cajun; Owner: -
--

CREATE FUNCTION cajun.span_v5(in_kind bytea, in_shard bigint, in_key bytea, in_collection bigint, descending boolean, max_rows bigint, max_value bigint, from_lead bigint, from_name bytea, to_lead bigint, to_name bytea) RETURNS TABLE(name bytea, value bytea)
    LANGUAGE plpgsql STABLE
    SET enable_seqscan TO 'off'
    SET enable_sort TO 'off'
    SET jit TO 'off'
    SET max_parallel_workers_per_gather TO '0'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
#variable_conflict use_column
declare
  one bigint;
  returned bigint := 0;
begin
  select f.epoch::text::bytea, f.session, (select c.id from "cajun".collections c
      where c.kind = in_kind and c.shard = in_shard and c.key = in_key
        and c.collection between in_collection and in_collection order by c.collection) into name, value, one
    from "cajun".fences f where f.kind = in_kind and f.shard = in_shard;
  return next;
  if descending then
    if from_lead < to_lead then
      return query select r.name, case when length(r.value) <= max_value then r.value end from "cajun".collection_rows r
        where r.owner = one and r.lead > from_lead and r.lead <= to_lead and r.name < to_name
        order by r.lead desc, r.name desc limit max_rows;
      get diagnostics returned = row_count;
    end if;
    if returned < max_rows then
      return query select r.name, case when length(r.value) <= max_value then r.value end from "cajun".collection_rows r
        where r.owner = one and r.lead = from_lead and r.name >= from_name and r.name < to_name
        order by r.name desc limit max_rows - returned;
    end if;
  else
    if from_lead < to_lead then
      return query select r.name, case when length(r.value) <= max_value then r.value end from "cajun".collection_rows r
        where r.owner = one and r.lead >= from_lead and r.lead < to_lead and r.name >= from_name
        order by r.lead, r.name limit max_rows;
      get diagnostics returned = row_count;
    end if;
    if returned < max_rows then
      return query select r.name, case when length(r.value) <= max_value then r.value end from "cajun".collection_rows r
        where r.owner = one and r.lead = to_lead and r.name >= from_name and r.name < to_name
        order by r.name limit max_rows - returned;
    end if;
  end if;
end
$$;


SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: actor_rows; Type: TABLE; Schema: cajun; Owner: -
--

CREATE TABLE cajun.actor_rows (
    kind bytea NOT NULL,
    shard bigint NOT NULL,
    key bytea NOT NULL,
    name bytea NOT NULL,
    value bytea NOT NULL
)
WITH (fillfactor='80');


--
-- Name: actors; Type: TABLE; Schema: cajun; Owner: -
--

CREATE TABLE cajun.actors (
    kind bytea NOT NULL,
    shard bigint NOT NULL,
    key bytea NOT NULL,
    version bigint NOT NULL,
    record bytea NOT NULL
)
WITH (fillfactor='80');


--
-- Name: _cajun_1565a7122a63_source; Type: VIEW; Schema: cajun; Owner: -
--

CREATE VIEW cajun._cajun_1565a7122a63_source WITH (security_barrier='true') AS
 SELECT
        CASE
            WHEN (octet_length(encode(a.key, 'escape'::text)) = octet_length(a.key)) THEN encode(a.key, 'escape'::text)
            ELSE cajun.key_of(a.key)
        END AS key_text,
    (cajun.home_of(a.key) COLLATE "C") AS home,
    a.shard AS in_shard,
    a.key,
    a.record,
    a.apart
   FROM ( SELECT a_1.kind,
            a_1.shard,
            a_1.key,
            a_1.record,
            a_1.apart
           FROM ( SELECT a_2.kind,
                    a_2.shard,
                    a_2.key,
                    a_2.record,
                    '\x'::bytea AS apart
                   FROM cajun.actors a_2
                UNION ALL
                 SELECT a_2.kind,
                    a_2.shard,
                    a_2.key,
                    a_2.record,
                    r.value
                   FROM (cajun.actors a_2
                     JOIN cajun.actor_rows r ON (((r.kind = decode('666f72756d2e76312e426f617264'::text, 'hex'::text)) AND (r.shard = a_2.shard) AND (r.key = a_2.key) AND (r.name = decode('762f'::text, 'hex'::text)))))
                  WHERE (POSITION((decode('12'::text, 'hex'::text)) IN (substr(a_2.record, 19, 1))) = 0)) a_1
          WHERE ((POSITION((decode('12'::text, 'hex'::text)) IN (substr(a_1.record, 19, 1))) <> 0) = (a_1.apart = '\x'::bytea))) a
  WHERE (a.kind = decode('666f72756d2e76312e426f617264'::text, 'hex'::text));


--
-- Name: collection_rows; Type: TABLE; Schema: cajun; Owner: -
--

CREATE TABLE cajun.collection_rows (
    owner bigint NOT NULL,
    lead bigint NOT NULL,
    name bytea NOT NULL,
    value bytea NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.01');


--
-- Name: collections; Type: TABLE; Schema: cajun; Owner: -
--

CREATE TABLE cajun.collections (
    id bigint NOT NULL,
    kind bytea NOT NULL,
    shard bigint NOT NULL,
    key bytea NOT NULL,
    collection bigint NOT NULL,
    key_text text NOT NULL COLLATE pg_catalog."C",
    gaps bytea[] DEFAULT '{}'::bytea[] NOT NULL
)
WITH (fillfactor='80');


--
-- Name: _cajun_512625a0a197_source; Type: VIEW; Schema: cajun; Owner: -
--

CREATE VIEW cajun._cajun_512625a0a197_source WITH (security_barrier='true') AS
 SELECT c.key_text,
    (split_part(c.key_text, '/'::text, 1) COLLATE "C") AS home,
    a.lead,
    a.value
   FROM (( SELECT c_1.id,
            c_1.kind,
            c_1.collection,
            c_1.key_text,
            c_1.gaps[:] AS gaps
           FROM cajun.collections c_1
          ORDER BY c_1.kind) c
     JOIN cajun.collection_rows a ON ((a.owner = c.id)))
  WHERE (((c.collection >> 32) = 3) AND ((width_bucket(a.name, c.gaps) % 2) <> 1) AND (c.kind = decode('666f72756d2e76312e426f617264'::text, 'hex'::text)));


--
-- Name: _cajun_6d042c692819_source; Type: VIEW; Schema: cajun; Owner: -
--

CREATE VIEW cajun._cajun_6d042c692819_source WITH (security_barrier='true') AS
 SELECT c.key_text,
    (split_part(c.key_text, '/'::text, 1) COLLATE "C") AS home,
    a.lead,
    a.value
   FROM (( SELECT c_1.id,
            c_1.kind,
            c_1.collection,
            c_1.key_text,
            c_1.gaps[:] AS gaps
           FROM cajun.collections c_1
          ORDER BY c_1.kind) c
     JOIN cajun.collection_rows a ON ((a.owner = c.id)))
  WHERE (((c.collection >> 32) = 536870912) AND ((width_bucket(a.name, c.gaps) % 2) <> 1) AND (c.kind = decode('666f72756d2e76312e426f617264'::text, 'hex'::text)));


--
-- Name: _cajun_485672e948d9_source; Type: VIEW; Schema: cajun; Owner: -
--

CREATE VIEW cajun._cajun_485672e948d9_source WITH (security_barrier='true') AS
 SELECT c.key_text,
    (split_part(c.key_text, '/'::text, 1) COLLATE "C") AS home,
    a.lead,
    a.value
   FROM (( SELECT c_1.id,
            c_1.kind,
            c_1.collection,
            c_1.key_text,
            c_1.gaps[:] AS gaps
           FROM cajun.collections c_1
          ORDER BY c_1.kind) c
     JOIN cajun.collection_rows a ON ((a.owner = c.id)))
  WHERE (((c.collection >> 32) = 2) AND ((width_bucket(a.name, c.gaps) % 2) <> 1) AND (c.kind = decode('666f72756d2e76312e426f617264'::text, 'hex'::text)));


--
-- Name: _cajun_06e58ba04342_source; Type: VIEW; Schema: cajun; Owner: -
--

CREATE VIEW cajun._cajun_06e58ba04342_source WITH (security_barrier='true') AS
 SELECT c.key_text,
    (split_part(c.key_text, '/'::text, 1) COLLATE "C") AS home,
    a.lead,
    a.value
   FROM (( SELECT c_1.id,
            c_1.kind,
            c_1.collection,
            c_1.key_text,
            c_1.gaps[:] AS gaps
           FROM cajun.collections c_1
          ORDER BY c_1.kind) c
     JOIN cajun.collection_rows a ON ((a.owner = c.id)))
  WHERE (((c.collection >> 32) = 1) AND ((width_bucket(a.name, c.gaps) % 2) <> 1) AND (c.kind = decode('666f72756d2e76312e426f617264'::text, 'hex'::text)));


--
-- Name: _cajun_e80ac78349b0_source; Type: VIEW; Schema: cajun; Owner: -
--

CREATE VIEW cajun._cajun_e80ac78349b0_source WITH (security_barrier='true') AS
 SELECT c.key_text,
    (split_part(c.key_text, '/'::text, 1) COLLATE "C") AS home,
    a.lead,
    a.value
   FROM (( SELECT c_1.id,
            c_1.kind,
            c_1.collection,
            c_1.key_text,
            c_1.gaps[:] AS gaps
           FROM cajun.collections c_1
          ORDER BY c_1.kind) c
     JOIN cajun.collection_rows a ON ((a.owner = c.id)))
  WHERE (((c.collection >> 32) = 4) AND ((width_bucket(a.name, c.gaps) % 2) <> 1) AND (c.kind = decode('666f72756d2e76312e426f617264'::text, 'hex'::text)));


--
-- Name: _cajun_97650dcdc692_source; Type: VIEW; Schema: cajun; Owner: -
--

CREATE VIEW cajun._cajun_97650dcdc692_source WITH (security_barrier='true') AS
 SELECT
        CASE
            WHEN (octet_length(encode(a.key, 'escape'::text)) = octet_length(a.key)) THEN encode(a.key, 'escape'::text)
            ELSE cajun.key_of(a.key)
        END AS key_text,
    a.shard AS in_shard,
    a.key,
    a.record,
    a.apart
   FROM ( SELECT a_1.kind,
            a_1.shard,
            a_1.key,
            a_1.record,
            a_1.apart
           FROM ( SELECT a_2.kind,
                    a_2.shard,
                    a_2.key,
                    a_2.record,
                    '\x'::bytea AS apart
                   FROM cajun.actors a_2
                UNION ALL
                 SELECT a_2.kind,
                    a_2.shard,
                    a_2.key,
                    a_2.record,
                    r.value
                   FROM (cajun.actors a_2
                     JOIN cajun.actor_rows r ON (((r.kind = decode('666f72756d2e76312e4d61696c6572'::text, 'hex'::text)) AND (r.shard = a_2.shard) AND (r.key = a_2.key) AND (r.name = decode('762f'::text, 'hex'::text)))))
                  WHERE (POSITION((decode('12'::text, 'hex'::text)) IN (substr(a_2.record, 19, 1))) = 0)) a_1
          WHERE ((POSITION((decode('12'::text, 'hex'::text)) IN (substr(a_1.record, 19, 1))) <> 0) = (a_1.apart = '\x'::bytea))) a
  WHERE (a.kind = decode('666f72756d2e76312e4d61696c6572'::text, 'hex'::text));


--
-- Name: _cajun_bdff56da27bd_source; Type: VIEW; Schema: cajun; Owner: -
--

CREATE VIEW cajun._cajun_bdff56da27bd_source WITH (security_barrier='true') AS
 SELECT
        CASE
            WHEN (octet_length(encode(a.key, 'escape'::text)) = octet_length(a.key)) THEN encode(a.key, 'escape'::text)
            ELSE cajun.key_of(a.key)
        END AS key_text,
    a.shard AS in_shard,
    a.key,
    a.record,
    a.apart
   FROM ( SELECT a_1.kind,
            a_1.shard,
            a_1.key,
            a_1.record,
            a_1.apart
           FROM ( SELECT a_2.kind,
                    a_2.shard,
                    a_2.key,
                    a_2.record,
                    '\x'::bytea AS apart
                   FROM cajun.actors a_2
                UNION ALL
                 SELECT a_2.kind,
                    a_2.shard,
                    a_2.key,
                    a_2.record,
                    r.value
                   FROM (cajun.actors a_2
                     JOIN cajun.actor_rows r ON (((r.kind = decode('666f72756d2e76312e526561646572'::text, 'hex'::text)) AND (r.shard = a_2.shard) AND (r.key = a_2.key) AND (r.name = decode('762f'::text, 'hex'::text)))))
                  WHERE (POSITION((decode('12'::text, 'hex'::text)) IN (substr(a_2.record, 19, 1))) = 0)) a_1
          WHERE ((POSITION((decode('12'::text, 'hex'::text)) IN (substr(a_1.record, 19, 1))) <> 0) = (a_1.apart = '\x'::bytea))) a
  WHERE (a.kind = decode('666f72756d2e76312e526561646572'::text, 'hex'::text));


--
-- Name: _cajun_1c0fa97e7f5e_source; Type: VIEW; Schema: cajun; Owner: -
--

CREATE VIEW cajun._cajun_1c0fa97e7f5e_source WITH (security_barrier='true') AS
 SELECT
        CASE
            WHEN (octet_length(encode(a.key, 'escape'::text)) = octet_length(a.key)) THEN encode(a.key, 'escape'::text)
            ELSE cajun.key_of(a.key)
        END AS key_text,
    (cajun.home_of(a.key) COLLATE "C") AS home,
    a.shard AS in_shard,
    a.key,
    a.record,
    a.apart
   FROM ( SELECT a_1.kind,
            a_1.shard,
            a_1.key,
            a_1.record,
            a_1.apart
           FROM ( SELECT a_2.kind,
                    a_2.shard,
                    a_2.key,
                    a_2.record,
                    '\x'::bytea AS apart
                   FROM cajun.actors a_2
                UNION ALL
                 SELECT a_2.kind,
                    a_2.shard,
                    a_2.key,
                    a_2.record,
                    r.value
                   FROM (cajun.actors a_2
                     JOIN cajun.actor_rows r ON (((r.kind = decode('666f72756d2e76312e53697465'::text, 'hex'::text)) AND (r.shard = a_2.shard) AND (r.key = a_2.key) AND (r.name = decode('762f'::text, 'hex'::text)))))
                  WHERE (POSITION((decode('12'::text, 'hex'::text)) IN (substr(a_2.record, 19, 1))) = 0)) a_1
          WHERE ((POSITION((decode('12'::text, 'hex'::text)) IN (substr(a_1.record, 19, 1))) <> 0) = (a_1.apart = '\x'::bytea))) a
  WHERE (a.kind = decode('666f72756d2e76312e53697465'::text, 'hex'::text));


--
-- Name: agendas; Type: TABLE; Schema: cajun; Owner: -
--

CREATE TABLE cajun.agendas (
    kind bytea NOT NULL,
    shard bigint NOT NULL,
    key bytea NOT NULL,
    due bigint NOT NULL,
    dead bigint NOT NULL
)
WITH (fillfactor='80');


--
-- Name: fences; Type: TABLE; Schema: cajun; Owner: -
--

CREATE TABLE cajun.fences (
    kind bytea NOT NULL,
    shard bigint NOT NULL,
    epoch numeric(20,0) NOT NULL,
    session bytea NOT NULL
)
WITH (fillfactor='50');


--
-- Name: index_entries; Type: TABLE; Schema: cajun; Owner: -
--

CREATE TABLE cajun.index_entries (
    kind bytea NOT NULL,
    index bytea NOT NULL,
    value bytea NOT NULL,
    key bytea NOT NULL,
    shard bigint NOT NULL
);


--
-- Name: meta; Type: TABLE; Schema: cajun; Owner: -
--

CREATE TABLE cajun.meta (
    name text NOT NULL,
    value bytea NOT NULL
);


--
-- Name: readable_actors; Type: VIEW; Schema: cajun; Owner: -
--

CREATE VIEW cajun.readable_actors AS
 SELECT cajun.readable_v1(actors.kind) AS kind,
    cajun.readable_v1(actors.key) AS key,
    actors.shard,
    actors.version,
    octet_length(actors.record) AS bytes
   FROM cajun.actors
  WHERE ((NOT starts_with(encode(actors.kind, 'escape'::text), 'cajun.state.'::text)) AND (octet_length(actors.record) > 18) AND (get_byte(actors.record, 18) = 18));


--
-- Name: readable_index; Type: VIEW; Schema: cajun; Owner: -
--

CREATE VIEW cajun.readable_index AS
 SELECT cajun.readable_v1(e.kind) AS kind,
    cajun.readable_v1(e.index) AS index,
        CASE
            WHEN (NOT (EXISTS ( SELECT
               FROM regexp_matches(encode(e.index, 'escape'::text), '([0-9.]+):'::text, 'g'::text) f(f),
                LATERAL string_to_array(f.f[1], '.'::text) path(path),
                LATERAL generate_subscripts(path.path, 1) n(n),
                LATERAL ( SELECT
                       FROM cajun.meta
                      WHERE (meta.name = ((('hidden '::text || encode(e.kind, 'hex'::text)) || ' '::text) || array_to_string(path.path[1:n.n], '.'::text)))
                     OFFSET 0) m))) THEN cajun.index_values_v1(cajun.readable_v1(e.index), e.value)
            ELSE NULL::text[]
        END AS "values",
    cajun.readable_v1(e.key) AS key
   FROM cajun.index_entries e;


--
-- Data for Name: actor_rows; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.actor_rows (kind, shard, key, name, value) FROM stdin;
\\x63616a756e2e73746174652e76312e4b696e64	0	\\x6b696e6473	\\x666f72756d2e76312e426f617264	\\x1263787868617368363420616e64207769746820636f6c6c656374696f6e732028746869732072656c65617365206f662043616a756e20646f6573206e6f74206b6e6f77207468656d3a207573652076302e342e30206f722061206e65776572206f6e65291a0e666f72756d2e76312e426f6172642204736974652808
\\x63616a756e2e73746174652e76312e4b696e64	0	\\x6b696e6473	\\x666f72756d2e76312e4d61696c6572	\\x08081263787868617368363420616e64207769746820636f6c6c656374696f6e732028746869732072656c65617365206f662043616a756e20646f6573206e6f74206b6e6f77207468656d3a207573652076302e342e30206f722061206e65776572206f6e65291a0f666f72756d2e76312e4d61696c6572
\\x63616a756e2e73746174652e76312e4b696e64	0	\\x6b696e6473	\\x666f72756d2e76312e526561646572	\\x08081263787868617368363420616e64207769746820636f6c6c656374696f6e732028746869732072656c65617365206f662043616a756e20646f6573206e6f74206b6e6f77207468656d3a207573652076302e342e30206f722061206e65776572206f6e65291a0f666f72756d2e76312e526561646572
\\x63616a756e2e73746174652e76312e4b696e64	0	\\x6b696e6473	\\x666f72756d2e76312e53697465	\\x1263787868617368363420616e64207769746820636f6c6c656374696f6e732028746869732072656c65617365206f662043616a756e20646f6573206e6f74206b6e6f77207468656d3a207573652076302e342e30206f722061206e65776572206f6e65291a0d666f72756d2e76312e536974652204736974652808
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e426f617264	\\x0000000000000001	\\x0a370a13666f72756d2e76312e426f6172645374617465120f080112057469746c65180920015200120f08021205706f737473180320015200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e426f6172642f416c61726d2f7265706c79	\\x0000000000000001	\\x0a170a15676f6f676c652e70726f746f6275662e456d707479
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e426f6172642f436c6f73652f7265706c79	\\x0000000000000001	\\x0a170a15676f6f676c652e70726f746f6275662e456d707479
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e426f6172642f4f70656e2f7265706c79	\\x0000000000000001	\\x0a170a15676f6f676c652e70726f746f6275662e456d707479
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e426f6172642f5472696d2f7265706c79	\\x0000000000000001	\\x0a170a15676f6f676c652e70726f746f6275662e456d707479
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e426f6172642f57726974652f7265706c79	\\x0000000000000001	\\x0a460a0d666f72756d2e76312e506f73741210080112066e756d626572180320015200121008021206617574686f7218092001520012110803120770726f6772616d180920015200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e426f6172642f726f7773	\\x0000000000000001	\\x0a740a12666f72756d2e76312e426f617264526f7773121408011205706f737473180b2002280142010152001216080212076d656d62657273180b20022802420101520012190803120962795f617574686f72180b20022801420202015200121508041206766973697473180b2002280342010152000a460a0d666f72756d2e76312e506f73741210080112066e756d626572180320015200121008021206617574686f7218092001520012110803120770726f6772616d1809200152000a230a0f666f72756d2e76312e4d656d6265721210080112067265616465721809200152000a340a0e666f72756d2e76312e5669736974121008011206617574686f721809200152001210080212026174180b20012804520208010a3f0a19676f6f676c652e70726f746f6275662e54696d657374616d701211080112077365636f6e6473180320015200120f080212056e616e6f73180520015200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e426f6172642f73657276696365	\\x0000000000000001	\\x1ac2040a0e666f72756d2e76312e426f61726412070a05416c61726d12070a05436c6f736512060a044f70656e122c0a045265616432240a116964656d706f74656e63795f6c6576656c120f4e4f5f534944455f4546464543545312310a0953756d6d6172697a6532240a116964656d706f74656e63795f6c6576656c120f4e4f5f534944455f4546464543545312060a045472696d12070a0557726974651801221808011205706f7374732a0d0a036b657912066e756d626572221a080212076d656d626572732a0d0a036b6579120672656164657222240803120962795f617574686f722a150a036b6579120e617574686f722c206e756d626572223c08041206766973697473188080bc8ac9d2132a0d0a036b65791206617574686f722a090a0474696d651201322a0e0a0374746c1207323468306d3073220f0880808080021207686973746f72792a1f0a1021303a62797465732c313a6279746573120b686f6d652c207469746c652a1c0a0d303a62797465732c323a696e74120b686f6d652c20706f73747350015a210a0864656c6976657279121544454c49564552595f45584143544c595f4f4e43455a0f0a07686973746f72791204747275655a0c0a04686f6d651204736974655a160a07696e6465786573120b686f6d652c20706f7374735a1a0a04726f77731212666f72756d2e76312e426f617264526f77735a0b0a067368617264731201385a1c0a0573746174651213666f72756d2e76312e426f61726453746174655a150a06756e69717565120b686f6d652c207469746c65
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e4d61696c6572	\\x0000000000000001	\\x0a360a11666f72756d2e76312e5265636569766564120f0801120566697273741803200252001210080212067365636f6e64180320025200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e4d61696c65722f4d61696c2f72657175657374	\\x0000000000000001	\\x0a460a0d666f72756d2e76312e506f73741210080112066e756d626572180320015200121008021206617574686f7218092001520012110803120770726f6772616d180920015200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e4d61696c65722f5072696e742f72657175657374	\\x0000000000000001	\\x0a460a0d666f72756d2e76312e506f73741210080112066e756d626572180320015200121008021206617574686f7218092001520012110803120770726f6772616d180920015200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e4d61696c65722f73657276696365	\\x0000000000000001	\\x1af3020a0f666f72756d2e76312e4d61696c6572122b0a0347657432240a116964656d706f74656e63795f6c6576656c120f4e4f5f534944455f45464645435453125c0a044d61696c18012a0e7b7374726963745f6f726465727d320d0a057175657565120474727565321a0a1271756575652e7374726963745f6f7264657212047472756532170a1172657472792e6d61785f6261636b6f6666120231731284010a055072696e74180120012a207b7374726963745f6f726465722c20726174652031303030207065722031737d320f0a0770726f63657373120474727565320d0a05717565756512047472756532190a0a71756575652e72617465120b3130303020706572203173321a0a1271756575652e7374726963745f6f72646572120474727565180150015a210a0864656c6976657279121544454c49564552595f45584143544c595f4f4e43455a0b0a067368617264731201385a1a0a0573746174651211666f72756d2e76312e5265636569766564
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e526561646572	\\x0000000000000001	\\x0a360a11666f72756d2e76312e5265636569766564120f0801120566697273741803200252001210080212067365636f6e64180320025200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e5265616465722f416c6572742f72657175657374	\\x0000000000000001	\\x0a460a0d666f72756d2e76312e506f73741210080112066e756d626572180320015200121008021206617574686f7218092001520012110803120770726f6772616d180920015200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e5265616465722f486561722f72657175657374	\\x0000000000000001	\\x0a460a0d666f72756d2e76312e506f73741210080112066e756d626572180320015200121008021206617574686f7218092001520012110803120770726f6772616d180920015200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e5265616465722f73657276696365	\\x0000000000000001	\\x1aea010a0f666f72756d2e76312e526561646572123f0a05416c65727418012a0e7b6d61785f6c656e67746820317d320d0a05717565756512047472756532150a1071756575652e6d61785f6c656e677468120131122b0a0347657432240a116964656d706f74656e63795f6c6576656c120f4e4f5f534944455f4546464543545312190a04486561721801320f0a076f6e655f776179120474727565180150015a210a0864656c6976657279121544454c49564552595f45584143544c595f4f4e43455a0b0a067368617264731201385a1a0a0573746174651211666f72756d2e76312e5265636569766564
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e53697465	\\x0000000000000001	\\x0a250a12666f72756d2e76312e536974655374617465120f08011205706f737473180320015200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e536974652f436f756e742f7265706c79	\\x0000000000000001	\\x0a250a12666f72756d2e76312e536974655374617465120f08011205706f737473180320015200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e536974652f73657276696365	\\x0000000000000001	\\x1aa4010a0d666f72756d2e76312e5369746512070a05436f756e74122b0a0347657432240a116964656d706f74656e63795f6c6576656c120f4e4f5f534944455f45464645435453180150015a210a0864656c6976657279121544454c49564552595f45584143544c595f4f4e43455a0c0a04686f6d651204736974655a0b0a067368617264731201385a1b0a0573746174651212666f72756d2e76312e536974655374617465
\\x666f72756d2e76312e526561646572	2	\\x736c6f77	\\x712f416c657274	\\xca02120a041801300128013087b4e7b6b1bdfefb18
\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	\\x722f0000000200000000	\\x
\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	\\x722f2000000000000000	\\x7801
\\x666f72756d2e76312e426f617264	4	\\x61636d652f6661696c696e67	\\x722f2000000000000000	\\x7801
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f626c6f636b6564	\\x722f2000000000000000	\\x7801
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	\\x722f0000000200000000	\\x
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	\\x722f2000000000000000	\\x7801
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a4a	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408021203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313137c0029de6dedeb1bdfefb18
\\x666f72756d2e76312e426f617264	4	\\x61636d652f636c6f736564	\\x722f2000000000000000	\\x0a000a088000000000000003
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x712f4d61696c	\\xca02160a0410011801100f280130b9d9c5b1b1bdfefb18680f
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x712f5072696e74	\\xca02210a0f08011001180120e807288094ebdc03100f280130adfc8cb3b1bdfefb18680f
\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	\\x722f0000000100000000	\\x
\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	\\x722f0000000300000000	\\x
\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	\\x722f0000000400000000	\\x18d8efd6c1ae34288080bc8ac9d213
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a48	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408011203616e6e1a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313134c00298e1c2d5b1bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a49	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408011203616e6e1a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313135c00296aea5dcb1bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a4c	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408031203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313230c002e2f480e1b1bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a4d	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408031203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313231c002e8f2c1e2b1bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a5c	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214080b1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313434c002d9bbfe90b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x632f40666f72756d2e76312e426f6172642f34	\\x08ef92a6ba8ae88e8804121c08ef92a6ba8ae88e88041210d2319c047faac5f269b7953c56446a6e121c08f092a6ba8ae88e8804121084e3b48bf77f232383c327420f5056e7
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a4b	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408021203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313138c0029c8bf1dfb1bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a52	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408061203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313239c002a093a9eab1bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a53	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408061203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313330c002fbbed8eab1bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a54	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408071203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313332c002e8baeaeab1bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a55	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408071203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313333c002b984a2ebb1bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a4e	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408041203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313233c002809bbce3b1bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a4f	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408041203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313234c002a194e4e5b1bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a50	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408051203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313236c002b6c3b5e7b1bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a51	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408051203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313237c00286faaee8b1bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a56	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408081203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313335c002b5adf7f0b1bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a57	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408081203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313336c0029ea39df4b1bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a58	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408091203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313338c0029bdaaf80b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a59	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408091203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313339c002d3baf582b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a5a	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214080a1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313431c002b5a3e988b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	\\x712f5072696e74	\\xca022d0a0f08011001180120e807288094ebdc034a0c0893a4c1fab3bdfefb1810014a0c08ad91f0c4bbbdfefb181001
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a5b	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214080a1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313432c002a9909b90b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a60	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214080d1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313530c002c5f8f695b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a61	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214080d1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313531c002ccd0a796b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a6a	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408121203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313635c002b18a8da0b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a6e	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408141203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313731c002e292f9b3b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a5d	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214080b1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313435c002a9e8c991b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a5f	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214080c1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313438c002c6b3cd93b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a62	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214080e1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313533c002a19bad97b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a63	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214080e1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313534c002d1e5c998b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a66	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408101203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313539c0028982f89bb2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a67	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408101203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313630c00289c7f89cb2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a69	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408111203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313633c0029793e09eb2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a77	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408181203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313834c002eccfa9c0b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a5e	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214080c1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313437c002b6b09892b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a64	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214080f1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313536c0028b8cfe99b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a65	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214080f1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313537c002fddd9d9bb2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a68	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408111203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313632c00286a1f69db2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a6b	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408121203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313636c00286d497a1b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a6c	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408131203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313638c00290bc97afb2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a6f	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408141203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313732c002b7f7edb7b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a70	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408151203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313734c002fdbf8bb9b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a71	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408151203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313735c002b696a9b9b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a72	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408161203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313737c002b4b8cebab2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a73	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408161203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313738c002ce8b87bcb2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a74	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408171203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313830c002e9f1fdbcb2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a75	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408171203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313831c002d887adbdb2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a76	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408181203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313833c002d0feb6beb2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a6d	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408131203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313639c002f6f2cab1b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a7b	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214081a1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313930c002a3c793c8b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a87	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408201203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323038c002e5e58ee1b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a8e	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408241203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323139c0029ebdece7b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a79	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408191203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313837c00290f3ebc3b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a7a	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214081a1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313839c002f09d88c5b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a7d	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214081b1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313933c002a682accab2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a7e	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214081c1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313935c002f3edc2ccb2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a7f	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214081c1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313936c002e4f4accdb2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a82	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214081e1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323031c002fba0facfb2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a84	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214081f1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323034c00291bbdfdfb2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a89	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408211203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323131c0028789b6e2b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a8a	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408221203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323133c002cffdede3b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a78	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408191203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313836c00291f1cbc1b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a7c	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214081b1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313932c002ba98f7c8b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a80	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214081d1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313938c002cfa7a1ceb2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a81	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214081d1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432313939c002c4daa1cfb2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a83	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214081e1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323032c002aeb6f4ddb2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a85	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214081f1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323035c002f18395e0b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a86	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408201203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323037c002819abae0b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a8b	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408221203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323134c0028ff4afe5b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a8c	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408231203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323136c00284f6f6e5b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a8d	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408231203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323137c002fcbe88e7b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a88	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408211203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323130c002eccae3e1b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a94	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408271203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323238c0029bb38ef0b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a8f	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408241203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323230c002d7b081e9b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a90	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408251203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323232c002fa95a8eab2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a95	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408271203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323239c0028dfdc9f3b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a96	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408281203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323331c0028bd59ef4b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a97	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408281203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323332c002ced7abf7b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a9a	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214082a1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323337c002b0a7a9fbb2bdfefb18
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	\\x712f4d61696c	\\xca02060a0410011801
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	\\x632f40666f72756d2e76312e426f6172642f34	\\x08f892a6ba8ae88e8804121c08f892a6ba8ae88e880412101d3e499b4aa91f5a756a0616c1fd9bc4121c08f992a6ba8ae88e880412109dd66e017106e01fc0f62cd1e99780db
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	\\x722f0000000100000000	\\x
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	\\x722f0000000300000000	\\x
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	\\x722f0000000400000000	\\x188cf5d6c1ae34288080bc8ac9d213
\\x666f72756d2e76312e526561646572	2	\\x736c6f77	\\x772f04103b1db2db2593	\\x0a3f0a0f666f72756d2e76312e5265616465721204736c6f771a05416c65727422020802280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1240666f72756d2e76312e426f6172642f362a2240666f72756d2e76312e5265616465722f736c6f772f416c6572742f40666f72756d2e76312e426f6172642f362a23323932373938393732393938363731353331c00297dfa7a7b4bdfefb18
\\x666f72756d2e76312e526561646572	2	\\x736c6f77	\\x772f04103b1db2db2594	\\x0a3f0a0f666f72756d2e76312e5265616465721204736c6f771a05416c65727422020803280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1240666f72756d2e76312e426f6172642f362a2240666f72756d2e76312e5265616465722f736c6f772f416c6572742f40666f72756d2e76312e426f6172642f362a23323932373938393732393938363731353332c002bd869ca9b4bdfefb18
\\x666f72756d2e76312e4d61696c6572	1	\\x7a6574612f616c61726d6564	\\x682f04103b7b6d6ba2f2	\\x0a071a055072696e74a00199c397abb4bdfefb18c2015508d7ffb6adb4bdfefb18122308022088eb8dadb4bdfefb1828d0b391adb4bdfefb1842046e6f746550015dc17662fc122408012096fab1adb4bdfefb1828bdecb4adb4bdfefb1842057072696e7450015d47656744
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a91	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408251203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323233c002cbaaedebb2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a92	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408261203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323235c002cff5f9ecb2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a93	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408261203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323236c002a5b3c7eeb2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a9e	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214082c1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323433c002abe38e92b3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a9f	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214082c1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323434c002a4f58c95b3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3aa0	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214082d1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323436c002dac68898b3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a98	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408291203616e6e1a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323334c002c0e6bef8b2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a99	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408291203616e6e1a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323335c0029deec8fab2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a9b	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214082a1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323338c00280a0adfdb2bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a9c	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214082b1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323430c002d7db878eb3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3a9d	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214082b1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323431c00283d8ac8fb3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3aa1	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214082d1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323437c002d9fec59db3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3aa2	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214082e1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323439c0028f80aea5b3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3aa3	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214082e1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323530c002db9deda7b3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3aa4	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214082f1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323532c0028cb6abaab3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3aa5	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214082f1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323533c002f783fcaab3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3aa6	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408301203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323535c002c5ecf0abb3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3aa7	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408301203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323536c002f5bfadaeb3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3aa9	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408311203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323539c0029ca4feb2b3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3ab0	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408351203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323730c00283f2a7b8b3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3ab5	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408371203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323737c00280f4d3c5b3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3aa8	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408311203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323538c002d3ec92b1b3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3aab	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408321203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323632c002a6b782b5b3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3aac	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408331203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323634c002c0cff7b5b3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3aba	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214083a1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323835c002c6e3f5c9b3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3abf	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214083c1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323932c002d0ee81cbb3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3ac0	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214083d1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323934c002d4b4a1cbb3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3ac1	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214083d1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323935c0029ee6c1cbb3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3ac2	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214083e1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323937c002b594d7cbb3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3ac3	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214083e1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323938c002fba1e9cbb3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3ac4	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214083f1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333030c002b691fccbb3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3ac7	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408401203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333034c00282de87d6b3bdfefb18
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f626c6f636b6564	\\x722f0000000100000000	\\x
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f626c6f636b6564	\\x722f0000000300000000	\\x
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f626c6f636b6564	\\x722f0000000400000000	\\x18acf4d6c1ae34288080bc8ac9d213
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	\\x682f04103b7d27d9722f	\\x0a071a055072696e74a001d3c49af1b3bdfefb18c201550897e8abf6b3bdfefb181223080220bec4a8f2b3bdfefb1828ecefaef2b3bdfefb1842046e6f746550015dc17662fc12240801209bcca6f6b3bdfefb1828c9a2a9f6b3bdfefb1842057072696e7450015d47656744
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	\\x702f04103b7d27d97232	\\x0a590a0f666f72756d2e76312e4d61696c6572120c61636d652f6661696c696e671a055072696e74221408021203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001123b080312197072696e743a206661696c696e67206f6e20707572706f73651801208183e6ddb5bdfefb1828c0dc8bfcb3bdfefb1830c187dae1015001222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333538a001fb8ab7f6b3bdfefb18c002d8a4b5f6b3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3aaa	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408321203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323631c002a2a3e5b3b3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3aad	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408331203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323635c002acdcd4b6b3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3aae	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408341203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323637c002fcbcb1b7b3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3aaf	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408341203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323638c002fbfbfdb7b3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3ab1	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408351203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323731c002e086bdc1b3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3ab2	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408361203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323733c002fa9a85c2b3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3ab3	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408361203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323734c0028fbbcfc3b3bdfefb18
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	\\x712f4d61696c	\\xca02060a0410011801
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	\\x632f40666f72756d2e76312e426f6172642f36	\\x08a6b9bdc1d5e38e8804121c08a6b9bdc1d5e38e880412100d9555146bc925f3751ca9106331366e121c08a8b9bdc1d5e38e880412101d3e499b4aa91f5a756a0616c1fd9bc4121c08a9b9bdc1d5e38e880412109dd66e017106e01fc0f62cd1e99780db
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3ab4	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408371203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323736c002afaea9c4b3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3ab6	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408381203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323739c00299e8d1c8b3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3ab7	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408381203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323830c002da8da0c9b3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3ab8	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408391203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323832c002ac89b4c9b3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3ab9	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408391203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323833c002a3d2d6c9b3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3abb	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214083a1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323836c0029a989bcab3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3abc	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214083b1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323838c0028692afcab3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3abd	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214083b1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323839c002d0c3c3cab3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3abe	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214083c1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432323931c002d4c2e2cab3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3ac6	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408401203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333033c0029a8288d1b3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3ac8	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408411203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333036c002aef3acd6b3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3ac9	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408411203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333037c00288c1c9d6b3bdfefb18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x722f53707c4e00000000	\\x
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x722f68320d2800000000	\\x
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f04103b08098b3ac5	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214083f1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333031c002e694a3ceb3bdfefb18
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	\\x732f04103b7d27d972326e6f7465	\\xba011d080220cbead6f8b3bdfefb1828c0aceff8b3bdfefb1850015dc17662fc
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	\\x772f04103b7d27d97236	\\x0a5e0a0f666f72756d2e76312e4d61696c6572120c61636d652f6661696c696e671a044d61696c221408031203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333630c002a6f1ecf8b3bdfefb18
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	\\x772f04103b7d27d97230	\\x0a5e0a0f666f72756d2e76312e4d61696c6572120c61636d652f6661696c696e671a044d61696c221408021203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031232080312126661696c696e67206f6e20707572706f736520eee0adaab5bdfefb18288499caf8b3bdfefb18308baae3b10150011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333537c002ba9dadf2b3bdfefb18
\\x666f72756d2e76312e4d61696c6572	2	\\x61636d652f636c6f736564	\\x712f5072696e74	\\xca021f0a0f08011001180120e807288094ebdc034a0c08c0cff5cbbbbdfefb181001
\\x666f72756d2e76312e4d61696c6572	2	\\x61636d652f636c6f736564	\\x682f04103b7f9bdfb537	\\x0a071a055072696e74a001d4828392b4bdfefb18c2015508b4a5b293b4bdfefb181223080220e6a4f592b4bdfefb1828f9affd92b4bdfefb1842046e6f746550015dc17662fc1224080120ce87ae93b4bdfefb1828b0c4b093b4bdfefb1842057072696e7450015d47656744
\\x666f72756d2e76312e526561646572	2	\\x736c6f77	\\x772f04103b1db2db2592	\\x0a3f0a0f666f72756d2e76312e5265616465721204736c6f771a05416c65727422020801280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1240666f72756d2e76312e426f6172642f362a2240666f72756d2e76312e5265616465722f736c6f772f416c6572742f40666f72756d2e76312e426f6172642f362a23323932373938393732393938363731353330c002908a9ea0b4bdfefb18
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	\\x712f5072696e74	\\xca023b0a0f08011001180120e807288094ebdc034a0c08b8ededf8b3bdfefb1810014a0c08ad89ebffb3bdfefb1810014a0c08dcb0fad9bbbdfefb181002
\\x666f72756d2e76312e4d61696c6572	1	\\x7a6574612f616c61726d6564	\\x712f5072696e74	\\xca021f0a0f08011001180120e807288094ebdc034a0c08d2c0efe4bbbdfefb181001
\\x666f72756d2e76312e426f617264	4	\\x61636d652f6661696c696e67	\\x722f0000000100000000	\\x
\\x666f72756d2e76312e426f617264	4	\\x61636d652f6661696c696e67	\\x722f0000000300000000	\\x
\\x666f72756d2e76312e426f617264	4	\\x61636d652f6661696c696e67	\\x722f0000000400000000	\\x1894f4d6c1ae34288080bc8ac9d213
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	\\x682f04103b7d27d97235	\\x0a071a055072696e74a001e6f6dcf8b3bdfefb18c2015508a7c2a5fab3bdfefb181223080220aedfebf9b3bdfefb1828af80f9f9b3bdfefb1842046e6f746550015dc17662fc1224080120aeaca0fab3bdfefb1828d3e9a3fab3bdfefb1842057072696e7450015d47656744
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	\\x772f04103b7d27d97237	\\x0a590a0f666f72756d2e76312e4d61696c6572120c61636d652f6661696c696e671a055072696e74221408031203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333631c002bebd9bfcb3bdfefb18
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	\\x642f04103b7d27d97238	\\x0a5e0a0f666f72756d2e76312e4d61696c6572120c7a6574612f626c6f636b65641a044d61696c221408021203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc03122208011212626c6f636b6564206f6e20707572706f736528aa96dc8cb4bdfefb1850011a1140666f72756d2e76312e426f6172642f36222440666f72756d2e76312e426f6172642f362332393237393839373239393836373135323540ebddc3bcae344801c00284ca9b8ab4bdfefb18
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	\\x732f04103b7d27d9723a6e6f7465	\\xba011d080220e8eddd8cb4bdfefb1828b693a58db4bdfefb1850015dc17662fc
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	\\x772f04103b7d27d9723b	\\x0a5e0a0f666f72756d2e76312e4d61696c6572120c7a6574612f626c6f636b65641a044d61696c221408031203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f36222440666f72756d2e76312e426f6172642f3623323932373938393732393938363731353238c0028bbaae8db4bdfefb18
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	\\x732f04103b7d27d9723a7072696e74	\\xba01cd0108011aad0108021212626c6f636b6564206f6e20707572706f73652001325a0a362a6769746875622e636f6d2f63616a756e2d676f2f63616a756e2f696e7465726e616c2f7461736b2f70726f636573732e46696e616c1220313463636236383730366636373265363939663431383631346536613936636432370a132a6572726f72732e6572726f72537472696e67122031346363623638373036663637326536393966343138363134653661393663642085cd9490b4bdfefb1828b1a2a090b4bdfefb1850015d47656744
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	\\x772f04103b7d27d9723c	\\x0a590a0f666f72756d2e76312e4d61696c6572120c7a6574612f626c6f636b65641a055072696e74221408031203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f36222440666f72756d2e76312e426f6172642f3623323932373938393732393938363731353239c002d4ed8f90b4bdfefb18
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	\\x642f04103b7d27d9723a	\\x0a590a0f666f72756d2e76312e4d61696c6572120c7a6574612f626c6f636b65641a055072696e74221408021203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c6761400112320801121b756e6b6e6f776e3a20626c6f636b6564206f6e20707572706f7365180128fcf1bf90b4bdfefb183085cb981e5001222440666f72756d2e76312e426f6172642f362332393237393839373239393836373135323640f2ddc3bcae344801a001c2d9978bb4bdfefb18b201057072696e74c002a8db948bb4bdfefb18
\\x666f72756d2e76312e4d61696c6572	2	\\x61636d652f636c6f736564	\\x712f4d61696c	\\xca02060a0410011801
\\x666f72756d2e76312e4d61696c6572	2	\\x61636d652f636c6f736564	\\x632f40666f72756d2e76312e426f6172642f34	\\x08fb92a6ba8ae88e8804121c08fb92a6ba8ae88e8804121019e9edd01657309769b089b6ad045631121c08fc92a6ba8ae88e880412108517e707228d65924b11b70410ebb4e2
\\x666f72756d2e76312e526561646572	6	\\x616e6e	\\x712f416c657274	\\xca02060a0418013001
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	\\x732f04103b7d27d972327072696e74	\\xba0160080120becf83fcb3bdfefb18480350015d476567447a490a3b080312197072696e743a206661696c696e67206f6e20707572706f73651801208183e6ddb5bdfefb1828c0dc8bfcb3bdfefb1830c187dae101500110fadce7b0b4bdfefb181803
\\x666f72756d2e76312e426f617264	4	\\x61636d652f636c6f736564	\\x722f0000000100000000	\\x0a000a8104ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff1001
\\x666f72756d2e76312e426f617264	4	\\x61636d652f636c6f736564	\\x722f0000000300000000	\\x0a000a8104ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff1001
\\x666f72756d2e76312e426f617264	4	\\x61636d652f636c6f736564	\\x722f0000000400000000	\\x0a000a8104ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff1001
\\x666f72756d2e76312e4d61696c6572	1	\\x7a6574612f616c61726d6564	\\x712f4d61696c	\\xca02060a0410011801
\\x666f72756d2e76312e4d61696c6572	1	\\x7a6574612f616c61726d6564	\\x632f40666f72756d2e76312e426f6172642f36	\\x08aeb9bdc1d5e38e8804121c08aeb9bdc1d5e38e8804121019e9edd01657309769b089b6ad045631121c08afb9bdc1d5e38e880412108517e707228d65924b11b70410ebb4e2
\.


--
-- Data for Name: actors; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.actors (kind, shard, key, version, record) FROM stdin;
\\x63616a756e2e73746174652e76312e4b696e64	0	\\x6b696e6473	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e426f617264	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e426f6172642f416c61726d2f7265706c79	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e426f6172642f436c6f73652f7265706c79	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e426f6172642f4f70656e2f7265706c79	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e426f6172642f5472696d2f7265706c79	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e426f6172642f57726974652f7265706c79	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e426f6172642f726f7773	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e426f6172642f73657276696365	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e4d61696c6572	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e4d61696c65722f4d61696c2f72657175657374	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e4d61696c65722f5072696e742f72657175657374	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e4d61696c65722f73657276696365	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e526561646572	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e5265616465722f416c6572742f72657175657374	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e5265616465722f486561722f72657175657374	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e5265616465722f73657276696365	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e53697465	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e536974652f436f756e742f7265706c79	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e536974652f73657276696365	1	\\x
\\x63616a756e2e636f6c6c656374696f6e73	0	\\x6775617264	1	\\xff
\\x63616a756e2e73746174652e76312e4b696e644665617475726573	0	\\x666f72756d2e76312e426f617264	2	\\x12180a16696e6465782f21303a62797465732c313a627974657312090a07696e6465782f2a12150a13696e6465782f303a62797465732c323a696e7412240a22696e6465782f74746c206f6620636f6c6c656374696f6e20343a20323468306d307312290a27736368656d612f3866346633613666636466346539373938393261306662343339386262326265
\\x63616a756e2e73746174652e76312e4b696e644665617475726573	0	\\x666f72756d2e76312e526561646572	2	\\x12090a07696e6465782f2a12290a27736368656d612f3864333434383435613335616265346137633933303964323430333062333765
\\x63616a756e2e73746174652e76312e4b696e644665617475726573	0	\\x666f72756d2e76312e4d61696c6572	2	\\x12090a07696e6465782f2a12290a27736368656d612f3864333434383435613335616265346137633933303964323430333062333765
\\x63616a756e2e73746174652e76312e4b696e644665617475726573	0	\\x666f72756d2e76312e53697465	2	\\x12090a07696e6465782f2a12290a27736368656d612f6362333036313463326666326563633237303838346133666634313134626534
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	11	\\x0a10cc70dd699ce2d3a80000000000000298120a0a06416c61726d7310011a1e0a0d303a62797465732c323a696e74120d7a6574610080000000000000011a200a1021303a62797465732c313a6279746573120c7a65746100416c61726d73001a030a012a2d01d7e67492034e0a3008bb01122b08bb0112102fee830c84edd53c8ee10268bc0f992b1a1408011203616e6e1a0b7468652072656c65617365121a6f6f6c6375647a6765636b63753370796434626d337467337872aa01080880808080101001aa010c088080808080808080201002
\\x63616a756e2e73746174652e76312e436c61696d	4	\\x32303130613735363362663061646663356435636536383939646233313065666433353331333163663232336361663862356365396362323331366633316163	1	\\x
\\x63616a756e2e73746174652e76312e436c61696d	4	\\x64313232386638303337663336313461663334316635643866643837613662666661383765323931643438313235633266333636333332333266353566316631	1	\\x
\\x63616a756e2e73746174652e76312e436c61696d	6	\\x34313533303936653539356138646361616161306538633464376338333961326465343237363866343064636531333137323461343738373038323737653566	1	\\x
\\x63616a756e2e73746174652e76312e436c61696d	6	\\x61336361323465336637376431663832316136333130356639663336326134333265623162663865396562353162616236336533333463363838336365353535	1	\\x
\\x666f72756d2e76312e426f617264	4	\\x61636d652f636c6f736564	6	\\x0a10cc70dd699ce2d3a8000000000000029d20b6a8f5d9069203380a1a08db01121508db01121099e01fb5fac51c255e570467284642d3121a6f6f6c6375647a6765636b63753370796434626d337467337872aa010c088080808080808080201003
\\x666f72756d2e76312e526561646572	2	\\x736c6f77	5	\\x0a10cc70dd699ce2d3a8000000000000029112030a01011a030a012a2d019856fd92034c0a3608acb9bdc1d5e38e8804121408acb9bdc1d5e38e8804120895a27f9ca9dd66d3121408adb9bdc1d5e38e8804120895a27f9ca9dd66d3121240666f72756d2e76312e426f6172642f362a92033a0a1c0803121808031210feac5e4171cc02aa9b9c12c0a54c28541a021001121a6f6f6c6375647a6765636b63753370796434626d337467337872
\\x666f72756d2e76312e426f617264	4	\\x61636d652f6661696c696e67	12	\\x0a10cc70dd699ce2d3a8000000000000024a12080a0448656c7010031a1e0a0d303a62797465732c323a696e74120d61636d650080000000000000031a1e0a1021303a62797465732c313a6279746573120a61636d650048656c70001a030a012a2d01c59a0b92034e0a3008ad01122b08ad0112105d0066a7f3f7e860df8829501b656cb21a1408031203626f621a0b7468652072656c65617365121a6f6f6c6375647a6765636b63753370796434626d337467337872aa01080880808080101003aa010c088080808080808080201004
\\x666f72756d2e76312e526561646572	1	\\x657665	80	\\x0a10cc70dd699ce2d3a8000000000000021912520a500102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f501a030a012a2d018ab58292034c0a3608eb92a6ba8ae88e8804121408eb92a6ba8ae88e88041208ffb9711c9c2d1e6d121408ee92a6ba8ae88e88041208ffb9711c9c2d1e6d121240666f72756d2e76312e426f6172642f342a
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	162	\\x0a10cc70dd699ce2d3a8000000000000025c20b5a8f5d90692033a0a1c08021218080212103c62112a1d6b4ede2ce2808c7417dd561a021001121a6f6f6c6375647a6765636b63753370796434626d337467337872
\\x666f72756d2e76312e53697465	4	\\x61636d65	84	\\x0a10cc70dd699ce2d3a80000000000000267120208541a030a012a2d019845bc
\\x666f72756d2e76312e526561646572	6	\\x616e6e	7	\\x0a10cc70dd699ce2d3a8000000000000029212080a010112030102031a030a012a2d0149f72792034c0a3608acb9bdc1d5e38e8804121408acb9bdc1d5e38e8804120895a27f9ca9dd66d3121408adb9bdc1d5e38e8804120895a27f9ca9dd66d3121240666f72756d2e76312e426f6172642f362a
\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	154	\\x0a10cc70dd699ce2d3a8000000000000026b12080a044e65777310501a1e0a0d303a62797465732c323a696e74120d61636d650080000000000000501a1e0a1021303a62797465732c313a6279746573120a61636d65004e657773001a030a012a2d017b46fd9203380a1a08b701121508b701121083c9f66b96cb7c200dca947b71f7fa50121a6f6f6c6375647a6765636b63753370796434626d337467337872aa01080880808080101050aa010c088080808080808080201052
\\x666f72756d2e76312e4d61696c6572	1	\\x7a6574612f616c61726d6564	5	\\x0a10cc70dd699ce2d3a8000000000000029a12060a01011201011a030a012afa011408d7ffb6adb4bdfefb1810d7ffb6adb4bdfefb182d01f99667
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	9	\\x0a10cc70dd699ce2d3a8000000000000027012070a0101120201021a030a012afa011408a7c2a5fab3bdfefb1810a7c2a5fab3bdfefb182d0142f552
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	14	\\x0a10cc70dd699ce2d3a8000000000000029c12070a0101120201021a030a012afa01140897e8abf6b3bdfefb181097e8abf6b3bdfefb182d0164f827
\\x666f72756d2e76312e4d61696c6572	2	\\x61636d652f636c6f736564	4	\\x0a10cc70dd699ce2d3a8000000000000027812060a01011201011a030a012afa011408b4a5b293b4bdfefb1810b4a5b293b4bdfefb182d01a1c881
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f626c6f636b6564	9	\\x0a10cc70dd699ce2d3a8000000000000027412080a044e65777310031a1e0a0d303a62797465732c323a696e74120d7a6574610080000000000000031a1e0a1021303a62797465732c313a6279746573120a7a657461004e657773001a030a012a2d01ef02cf92034e0a3008b301122b08b30112105d0066a7f3f7e860df8829501b656cb21a1408031203626f621a0b7468652072656c65617365121a6f6f6c6375647a6765636b63753370796434626d337467337872aa01080880808080101003aa010c088080808080808080201004
\\x666f72756d2e76312e53697465	6	\\x7a657461	4	\\x0a10cc70dd699ce2d3a8000000000000027e120208041a030a012a2d010961ec
\.


--
-- Data for Name: agendas; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.agendas (kind, shard, key, due, dead) FROM stdin;
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	1	0
\\x666f72756d2e76312e526561646572	2	\\x736c6f77	1	0
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	1	0
\\x666f72756d2e76312e426f617264	4	\\x61636d652f6661696c696e67	1799192164884	0
\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	1799192164312	0
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	1	2
\\x666f72756d2e76312e4d61696c6572	2	\\x61636d652f636c6f736564	1799786165001	0
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f626c6f636b6564	1799192164908	0
\\x666f72756d2e76312e4d61696c6572	1	\\x7a6574612f616c61726d6564	1799786166001	0
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	1799192165004	0
\\x666f72756d2e76312e426f617264	4	\\x61636d652f636c6f736564	1	0
\.


--
-- Data for Name: collection_rows; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.collection_rows (owner, lead, name, value) FROM stdin;
1799181364275363	-1912229941097791488	\\x65766500	\\x0a03657665
1799181364275686	1	\\x8000000000000001	\\x0801120b08b4a8f5d90610d2e4cd7e1a046f6c67612a044f70656e321c6f6f6c6375647a6765636b63753370796434626d33746733787223344a130a057469746c65120222221a06224e657773224a220a0e6d656d626572735b22657665225d1a107b22726561646572223a22657665227d
1799181364281906	1	\\x8000000000000001	\\x0801120c08b4a8f5d90610bb8f8386011a046f6c67612a044f70656e321c6f6f6c6375647a6765636b63753370796434626d33746733787223354a130a057469746c65120222221a062248656c7022
1799181364296463	1	\\x8000000000000001	\\x0801120c08b4a8f5d90610addd928a011a046f6c67612a044f70656e321c6f6f6c6375647a6765636b63753370796434626d33746733787223364a130a057469746c65120222221a06224e65777322
1799181364300553	-2202702221458538496	\\x616e6e00	\\x0a03616e6e
1799181364300553	-906226868116520960	\\x736c6f7700	\\x0a04736c6f77
1799181364300719	1	\\x8000000000000001	\\x0801120c08b4a8f5d906108bf7a88e011a046f6c67612a044f70656e321c6f6f6c6375647a6765636b63753370796434626d33746733787223374a150a057469746c65120222221a0822416c61726d73224a220a0e6d656d626572735b22616e6e225d1a107b22726561646572223a22616e6e227d4a240a0f6d656d626572735b22736c6f77225d1a117b22726561646572223a22736c6f77227d
1799181364304826	1	\\x8000000000000001	\\x0801120c08b4a8f5d90610ad968291011a046f6c67612a044f70656e321c6f6f6c6375647a6765636b63753370796434626d33746733787223384a120a057469746c65120222221a05224f6c6422
1799181364317612	-2202702219311054848	\\x616e6e008000000000000001	\\x08011203616e6e1a0b7468652072656c65617365
1799181364275686	2	\\x8000000000000002	\\x0802120c08b4a8f5d906108added95011a046f6c67612a055772697465321c6f6f6c6375647a6765636b63753370796434626d33746733787223393a183435366238333239383164623936613938383265353262364a0d0a05706f7374731201301a01314a410a08706f7374735b315d1a357b226e756d626572223a2231222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22616e6e222c20315d1a357b226e756d626572223a2231222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22616e6e225d1a367b22617574686f72223a22616e6e222c226174223a22323032372d30312d30355432303a33363a30342e3331343130363739365a227d
1799181364317612	-2130376344435949568	\\x626f62008000000000000002	\\x08021203626f621a0b7468652072656c65617365
1799181364275686	3	\\x8000000000000003	\\x0803120c08b4a8f5d90610d0dbf897011a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722331313a183163613136346636633665323663636337306335393764304a0d0a05706f7374731201311a01324a410a08706f7374735b325d1a357b226e756d626572223a2232222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20325d1a357b226e756d626572223a2232222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3331383534393835375a227d
1799181364317612	-2130376344435949568	\\x626f62008000000000000003	\\x08031203626f621a0b7468652072656c65617365
1799181364317555	12	\\x800000000000000c	\\x080c1203626f621a0b7468652072656c65617365
1799181364275686	4	\\x8000000000000004	\\x0804120c08b4a8f5d90610f5da82a2011a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722331333a183235646165323566376637653561636266353864303031664a0d0a05706f7374731201321a01334a410a08706f7374735b335d1a357b226e756d626572223a2233222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20335d1a357b226e756d626572223a2233222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3333393632323131385a227d
1799181364317612	-2130376344435949568	\\x626f62008000000000000004	\\x08041203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f6200800000000000000c	\\x080c1203626f621a0b7468652072656c65617365
1799181364275686	5	\\x8000000000000005	\\x0805120c08b4a8f5d90610bbc4d3a4011a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722331353a186637316431313039653233343935653833613932653130344a0d0a05706f7374731201331a01344a410a08706f7374735b345d1a357b226e756d626572223a2234222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20345d1a357b226e756d626572223a2234222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3334353230363438355a227d
1799181364317612	-2130376344435949568	\\x626f62008000000000000005	\\x08051203626f621a0b7468652072656c65617365
1799181364317555	17	\\x8000000000000011	\\x08111203626f621a0b7468652072656c65617365
1799181364275686	6	\\x8000000000000006	\\x0806120c08b4a8f5d90610fcfad2a6011a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722331373a186530303762613332333737626463323863336165383934304a0d0a05706f7374731201341a01354a410a08706f7374735b355d1a357b226e756d626572223a2235222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20355d1a357b226e756d626572223a2235222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3334393339343231385a227d
1799181364317612	-2130376344435949568	\\x626f62008000000000000006	\\x08061203626f621a0b7468652072656c65617365
1799181364275686	13	\\x800000000000000d	\\x080d120c08b4a8f5d9061092f3f9ca011a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722333313a183961333839366262323138633866333061653938643561334a0f0a05706f737473120231311a0231324a430a09706f7374735b31325d1a367b226e756d626572223a223132222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2031325d1a367b226e756d626572223a223132222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3432353439333631365a227d
1799181364275686	7	\\x8000000000000007	\\x0807120c08b4a8f5d90610d3b7bfa7011a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722331393a186164376633393837343139663131343838663937636563664a0d0a05706f7374731201351a01364a410a08706f7374735b365d1a357b226e756d626572223a2236222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20365d1a357b226e756d626572223a2236222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3335313138323736375a227d
1799181364317612	-2130376344435949568	\\x626f62008000000000000007	\\x08071203626f621a0b7468652072656c65617365
1799181364317555	13	\\x800000000000000d	\\x080d1203626f621a0b7468652072656c65617365
1799181364275686	8	\\x8000000000000008	\\x0808120c08b4a8f5d90610b7e4baaa011a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722332313a183933616639333430323861366666633232363433393238374a0d0a05706f7374731201361a01374a410a08706f7374735b375d1a357b226e756d626572223a2237222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20375d1a357b226e756d626572223a2237222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3335363933393135375a227d
1799181364317612	-2130376344435949568	\\x626f62008000000000000008	\\x08081203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f6200800000000000000d	\\x080d1203626f621a0b7468652072656c65617365
1799181364275686	9	\\x8000000000000009	\\x0809120c08b4a8f5d90610efcab0ae011a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722332333a183532393466643636643639656462316135353964383066354a0d0a05706f7374731201371a01384a410a08706f7374735b385d1a357b226e756d626572223a2238222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20385d1a357b226e756d626572223a2238222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3336353631343635335a227d
1799181364317612	-2130376344435949568	\\x626f62008000000000000009	\\x08091203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000011	\\x08111203626f621a0b7468652072656c65617365
1799181364275686	10	\\x800000000000000a	\\x080a120c08b4a8f5d90610aeb8acb6011a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722332353a183662303265613866313263386636363565346563643131324a0d0a05706f7374731201381a01394a410a08706f7374735b395d1a357b226e756d626572223a2239222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20395d1a357b226e756d626572223a2239222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3338323237393638315a227d
1799181364317612	-2130376344435949568	\\x626f6200800000000000000a	\\x080a1203626f621a0b7468652072656c65617365
1799181364317643	-2202702221458538496	\\x616e6e00	\\x0a03616e6e120c08b4a8f5d90610bcf6acab02
1799181364275686	11	\\x800000000000000b	\\x080b120c08b4a8f5d90610e98a84c3011a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722332373a186633313135393663353532316331623866376437393637394a0e0a05706f7374731201391a0231304a430a09706f7374735b31305d1a367b226e756d626572223a223130222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2031305d1a367b226e756d626572223a223130222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3430383837343635345a227d
1799181364317555	11	\\x800000000000000b	\\x080b1203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f6200800000000000000b	\\x080b1203626f621a0b7468652072656c65617365
1799181364275686	12	\\x800000000000000c	\\x080c120c08b4a8f5d906109bceddc4011a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722332393a186639646366666530643965333639663635626366303837344a0f0a05706f737473120231301a0231314a430a09706f7374735b31315d1a367b226e756d626572223a223131222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2031315d1a367b226e756d626572223a223131222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3431323438343434345a227d
1799181364317555	15	\\x800000000000000f	\\x080f1203626f621a0b7468652072656c65617365
1799181364275686	14	\\x800000000000000e	\\x080e120c08b4a8f5d90610ceb28dd3011a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722333333a186130663732306161303537303037323739323766653163334a0f0a05706f737473120231321a0231334a430a09706f7374735b31335d1a367b226e756d626572223a223133222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2031335d1a367b226e756d626572223a223133222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3434323537323636395a227d
1799181364317555	14	\\x800000000000000e	\\x080e1203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f6200800000000000000e	\\x080e1203626f621a0b7468652072656c65617365
1799181364275686	15	\\x800000000000000f	\\x080f120c08b4a8f5d90610cda38bd6011a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722333353a183764346432336430616564356631626563383432666431344a0f0a05706f737473120231331a0231344a430a09706f7374735b31345d1a367b226e756d626572223a223134222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2031345d1a367b226e756d626572223a223134222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3434383837373336355a227d
1799181364317555	18	\\x8000000000000012	\\x08121203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000012	\\x08121203626f621a0b7468652072656c65617365
1799181364275686	19	\\x8000000000000013	\\x0813120c08b4a8f5d90610a793a9df011a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722334333a183361643734663265313833616264626464333739313830384a0f0a05706f737473120231371a0231384a430a09706f7374735b31385d1a367b226e756d626572223a223138222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2031385d1a367b226e756d626572223a223138222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3436383230393031375a227d
1799181364317555	23	\\x8000000000000017	\\x08171203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000017	\\x08171203626f621a0b7468652072656c65617365
1799181364275686	24	\\x8000000000000018	\\x0818120c08b4a8f5d9061093cac5f4011a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722335333a186435363034643532643332383265353335343532386464664a0f0a05706f737473120232321a0232334a430a09706f7374735b32335d1a367b226e756d626572223a223233222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2032335d1a367b226e756d626572223a223233222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3531323637373039315a227d
1799181364317555	24	\\x8000000000000018	\\x08181203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000018	\\x08181203626f621a0b7468652072656c65617365
1799181364275686	25	\\x8000000000000019	\\x0819120c08b4a8f5d90610eda486f7011a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722335353a183261343031646333663937656561323061613531306362394a0f0a05706f737473120232331a0232344a430a09706f7374735b32345d1a367b226e756d626572223a223234222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2032345d1a367b226e756d626572223a223234222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3531373934383736335a227d
1799181364317555	27	\\x800000000000001b	\\x081b1203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f6200800000000000001b	\\x081b1203626f621a0b7468652072656c65617365
1799181364275686	28	\\x800000000000001c	\\x081c120c08b4a8f5d90610d0c4b4ff011a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722336313a183236323430663933623864623638656434303563633163344a0f0a05706f737473120232361a0232374a430a09706f7374735b32375d1a367b226e756d626572223a223237222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2032375d1a367b226e756d626572223a223237222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3533353533303333375a227d
1799181364317555	30	\\x800000000000001e	\\x081e1203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f6200800000000000001e	\\x081e1203626f621a0b7468652072656c65617365
1799181364275686	31	\\x800000000000001f	\\x081f120c08b4a8f5d90610aec3bd8a021a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722336373a186133643531373663393565666133376263613766653661304a0f0a05706f737473120232391a0233304a430a09706f7374735b33305d1a367b226e756d626572223a223330222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2033305d1a367b226e756d626572223a223330222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3535383734303939335a227d
1799181364317555	33	\\x8000000000000021	\\x08211203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000021	\\x08211203626f621a0b7468652072656c65617365
1799181364275686	34	\\x8000000000000022	\\x0822120c08b4a8f5d9061085e9f89f021a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722337333a183064343530316665396132656435303835346433616138364a0f0a05706f737473120233321a0233334a430a09706f7374735b33335d1a367b226e756d626572223a223333222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2033335d1a367b226e756d626572223a223333222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3630333731383737315a227d
1799181364317555	41	\\x8000000000000029	\\x08291203616e6e1a0b7468652072656c65617365
1799181364317612	-2202702219311054848	\\x616e6e008000000000000029	\\x08291203616e6e1a0b7468652072656c65617365
1799181364275686	42	\\x800000000000002a	\\x082a120c08b4a8f5d90610dcc6b2ab021a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722338393a183431393737663632343530633661643431653465643038624a0f0a05706f737473120234301a0234314a430a09706f7374735b34315d1a367b226e756d626572223a223431222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22616e6e222c2034315d1a367b226e756d626572223a223431222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22616e6e225d1a367b22617574686f72223a22616e6e222c226174223a22323032372d30312d30355432303a33363a30342e3632373738343530385a227d
1799181364317555	43	\\x800000000000002b	\\x082b1203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f6200800000000000002b	\\x082b1203626f621a0b7468652072656c65617365
1799181364275686	44	\\x800000000000002c	\\x082c120c08b4a8f5d90610a5dccaae021a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722339333a186138396533303238653531373339326365346232663064644a0f0a05706f737473120234321a0234334a430a09706f7374735b34335d1a367b226e756d626572223a223433222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2034335d1a367b226e756d626572223a223433222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3633343437343331355a227d
1799181364317555	49	\\x8000000000000031	\\x08311203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000031	\\x08311203626f621a0b7468652072656c65617365
1799181364275686	50	\\x8000000000000032	\\x0832120c08b4a8f5d9061089b6c2d4021a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233130353a183463326137316364356433323161383262383562313037324a0f0a05706f737473120234381a0234394a430a09706f7374735b34395d1a367b226e756d626572223a223439222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2034395d1a367b226e756d626572223a223439222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3731333939343039395a227d
1799181364317555	50	\\x8000000000000032	\\x08321203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000032	\\x08321203626f621a0b7468652072656c65617365
1799181364275686	51	\\x8000000000000033	\\x0833120c08b4a8f5d90610b4acbfd7021a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233130373a183465613635613962386562613932613063316430373439614a0f0a05706f737473120234391a0235304a430a09706f7374735b35305d1a367b226e756d626572223a223530222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2035305d1a367b226e756d626572223a223530222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a460a0d7669736974735b22626f62225d1a357b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e37323032333730355a227d
1799181364317555	58	\\x800000000000003a	\\x083a1203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f6200800000000000003a	\\x083a1203626f621a0b7468652072656c65617365
1799181364275686	59	\\x800000000000003b	\\x083b120c08b4a8f5d906109bf2d6eb021a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233132333a186435656231373833356231366532383163366365613561644a0f0a05706f737473120235371a0235384a430a09706f7374735b35385d1a367b226e756d626572223a223538222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2035385d1a367b226e756d626572223a223538222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3736323538373030375a227d
1799181364317555	59	\\x800000000000003b	\\x083b1203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f6200800000000000003b	\\x083b1203626f621a0b7468652072656c65617365
1799181364275686	60	\\x800000000000003c	\\x083c120c08b4a8f5d90610a986c4ee021a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233132353a186463303335316639356136396637323063313436386430374a0f0a05706f737473120235381a0235394a430a09706f7374735b35395d1a367b226e756d626572223a223539222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2035395d1a367b226e756d626572223a223539222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3736383534313139375a227d
1799181364317555	65	\\x8000000000000041	\\x08411203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000041	\\x08411203626f621a0b7468652072656c65617365
1799181364275686	66	\\x8000000000000042	\\x0842120c08b4a8f5d90610d0e5d2fa021a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233133373a183338623464383866623636653135393332643366346530644a0f0a05706f737473120236341a0236354a430a09706f7374735b36355d1a367b226e756d626572223a223635222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2036355d1a367b226e756d626572223a223635222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3739333937363136385a227d
1799181364317612	-2130376344435949568	\\x626f6200800000000000000f	\\x080f1203626f621a0b7468652072656c65617365
1799181364275686	16	\\x8000000000000010	\\x0810120c08b4a8f5d90610bc9fdcd8011a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722333373a183866636262346539323366353431336533353936633131364a0f0a05706f737473120231341a0231354a430a09706f7374735b31355d1a367b226e756d626572223a223135222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2031355d1a367b226e756d626572223a223135222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a460a0d7669736974735b22626f62225d1a357b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e34353433303031365a227d
1799181364317555	16	\\x8000000000000010	\\x08101203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000010	\\x08101203626f621a0b7468652072656c65617365
1799181364275686	17	\\x8000000000000011	\\x0811120c08b4a8f5d90610dafeddda011a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722333393a183963353635343833363438393736643865646334663461394a0f0a05706f737473120231351a0231364a430a09706f7374735b31365d1a367b226e756d626572223a223136222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2031365d1a367b226e756d626572223a223136222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a450a0d7669736974735b22626f62225d1a347b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e343538363335385a227d
1799181364275686	39	\\x8000000000000027	\\x0827120c08b4a8f5d90610d08ba1a6021a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722338333a183832353761363738393161303564613835373361333066634a0f0a05706f737473120233371a0233384a430a09706f7374735b33385d1a367b226e756d626572223a223338222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2033385d1a367b226e756d626572223a223338222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3631363936363134395a227d
1799181364317555	39	\\x8000000000000027	\\x08271203626f621a0b7468652072656c65617365
1799181364317555	19	\\x8000000000000013	\\x08131203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000013	\\x08131203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000027	\\x08271203626f621a0b7468652072656c65617365
1799181364275686	20	\\x8000000000000014	\\x0814120c08b4a8f5d90610f6e1eae1011a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722334353a183864346263343436636131393935376462613138623136664a0f0a05706f737473120231381a0231394a430a09706f7374735b31395d1a367b226e756d626572223a223139222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2031395d1a367b226e756d626572223a223139222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3437333133303937345a227d
1799181364317555	20	\\x8000000000000014	\\x08141203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000014	\\x08141203626f621a0b7468652072656c65617365
1799181364317555	44	\\x800000000000002c	\\x082c1203626f621a0b7468652072656c65617365
1799181364275686	21	\\x8000000000000015	\\x0815120c08b4a8f5d90610ebb4a2e3011a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722334373a183930313131656233383137353034323361343363323638654a0f0a05706f737473120231391a0232304a430a09706f7374735b32305d1a367b226e756d626572223a223230222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2032305d1a367b226e756d626572223a223230222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3437363437323034315a227d
1799181364317555	21	\\x8000000000000015	\\x08151203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000015	\\x08151203626f621a0b7468652072656c65617365
1799181364275686	40	\\x8000000000000028	\\x0828120c08b4a8f5d906108fd0a4a8021a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722338353a183235373432333738323938383365646666646139633165324a0f0a05706f737473120233381a0233394a430a09706f7374735b33395d1a367b226e756d626572223a223339222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2033395d1a367b226e756d626572223a223339222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3632313234343532315a227d
1799181364275686	22	\\x8000000000000016	\\x0816120c08b4a8f5d90610aac7d3e4011a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722334393a186536306165303838363363643534613663316264666336314a0f0a05706f737473120232301a0232314a430a09706f7374735b32315d1a367b226e756d626572223a223231222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2032315d1a367b226e756d626572223a223231222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3437393431383135385a227d
1799181364317612	-2130376344435949568	\\x626f6200800000000000002c	\\x082c1203626f621a0b7468652072656c65617365
1799181364275686	45	\\x800000000000002d	\\x082d120c08b4a8f5d90610f1da9ab2021a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722339353a183663613763613264326266386139346232653330353730304a0f0a05706f737473120234331a0234344a430a09706f7374735b34345d1a367b226e756d626572223a223434222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2034345d1a367b226e756d626572223a223434222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a460a0d7669736974735b22626f62225d1a357b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e36343230373033325a227d
1799181364317555	25	\\x8000000000000019	\\x08191203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000019	\\x08191203626f621a0b7468652072656c65617365
1799181364317555	45	\\x800000000000002d	\\x082d1203626f621a0b7468652072656c65617365
1799181364275686	26	\\x800000000000001a	\\x081a120c08b4a8f5d90610a9888bfb011a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722335373a183337646639656438646636633764643630636664396131664a0f0a05706f737473120232341a0232354a430a09706f7374735b32355d1a367b226e756d626572223a223235222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2032355d1a367b226e756d626572223a223235222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3532363434373135375a227d
1799181364317555	26	\\x800000000000001a	\\x081a1203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f6200800000000000001a	\\x081a1203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f6200800000000000002d	\\x082d1203626f621a0b7468652072656c65617365
1799181364275686	27	\\x800000000000001b	\\x081b120c08b4a8f5d90610f89b86fd011a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722335393a183761383031316465306235363739376539303538373361654a0f0a05706f737473120232351a0232364a430a09706f7374735b32365d1a367b226e756d626572223a223236222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2032365d1a367b226e756d626572223a223236222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3533303538383934335a227d
1799181364317555	29	\\x800000000000001d	\\x081d1203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f6200800000000000001d	\\x081d1203626f621a0b7468652072656c65617365
1799181364275686	30	\\x800000000000001e	\\x081e120c08b4a8f5d90610ae90de85021a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722336353a186362623735623430323836393064373239383834333631334a0f0a05706f737473120232381a0232394a430a09706f7374735b32395d1a367b226e756d626572223a223239222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2032395d1a367b226e756d626572223a223239222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3534383734373730395a227d
1799181364317555	34	\\x8000000000000022	\\x08221203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000022	\\x08221203626f621a0b7468652072656c65617365
1799181364275686	35	\\x8000000000000023	\\x0823120c08b4a8f5d90610c3fcfaa0021a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722337353a183534623133313734643961646331373638663639363962624a0f0a05706f737473120233331a0233344a430a09706f7374735b33345d1a367b226e756d626572223a223334222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2033345d1a367b226e756d626572223a223334222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3630353930383336315a227d
1799181364317555	36	\\x8000000000000024	\\x08241203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000024	\\x08241203626f621a0b7468652072656c65617365
1799181364275686	37	\\x8000000000000025	\\x0825120c08b4a8f5d90610deabf6a3021a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722337393a183430356634636536393763333532323065353832326361354a0f0a05706f737473120233351a0233364a430a09706f7374735b33365d1a367b226e756d626572223a223336222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2033365d1a367b226e756d626572223a223336222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3631323039303333385a227d
1799181364317555	37	\\x8000000000000025	\\x08251203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000025	\\x08251203626f621a0b7468652072656c65617365
1799181364275686	38	\\x8000000000000026	\\x0826120c08b4a8f5d90610b7ecf6a4021a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722338313a186233396338633934346162666630383163643961613737334a0f0a05706f737473120233361a0233374a430a09706f7374735b33375d1a367b226e756d626572223a223337222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2033375d1a367b226e756d626572223a223337222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3631343137383534385a227d
1799181364317555	38	\\x8000000000000026	\\x08261203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000026	\\x08261203626f621a0b7468652072656c65617365
1799181364275686	18	\\x8000000000000012	\\x0812120c08b4a8f5d90610a6a0afdd011a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722334313a186363333430363039316665373838353334316637643131364a0f0a05706f737473120231361a0231374a430a09706f7374735b31375d1a367b226e756d626572223a223137222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2031375d1a367b226e756d626572223a223137222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3436343132363631325a227d
1799181364317555	22	\\x8000000000000016	\\x08161203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000016	\\x08161203626f621a0b7468652072656c65617365
1799181364275686	23	\\x8000000000000017	\\x0817120c08b4a8f5d906108799a9f1011a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722335313a186166623837633332383536623030306632663130333463364a0f0a05706f737473120232311a0232324a430a09706f7374735b32325d1a367b226e756d626572223a223232222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2032325d1a367b226e756d626572223a223232222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3530353933373232395a227d
1799181364317555	28	\\x800000000000001c	\\x081c1203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f6200800000000000001c	\\x081c1203626f621a0b7468652072656c65617365
1799181364275686	29	\\x800000000000001d	\\x081d120c08b4a8f5d90610fca4b782021a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722336333a186135626234343831613234656230323031616438313230354a0f0a05706f737473120232371a0232384a430a09706f7374735b32385d1a367b226e756d626572223a223238222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2032385d1a367b226e756d626572223a223238222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3534313839363739395a227d
1799181364317555	31	\\x800000000000001f	\\x081f1203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f6200800000000000001f	\\x081f1203626f621a0b7468652072656c65617365
1799181364275686	32	\\x8000000000000020	\\x0820120c08b4a8f5d90610cc8c808e021a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722336393a183261303639356531653162313732643338656366366633314a0f0a05706f737473120233301a0233314a430a09706f7374735b33315d1a367b226e756d626572223a223331222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2033315d1a367b226e756d626572223a223331222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3536353736323037315a227d
1799181364317555	32	\\x8000000000000020	\\x08201203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000020	\\x08201203626f621a0b7468652072656c65617365
1799181364275686	33	\\x8000000000000021	\\x0821120c08b4a8f5d90610d08bb691021a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722337313a183763343930383465646662633764333631633033653636344a0f0a05706f737473120233311a0233324a430a09706f7374735b33325d1a367b226e756d626572223a223332222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2033325d1a367b226e756d626572223a223332222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3537333239303035385a227d
1799181364317555	35	\\x8000000000000023	\\x08231203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000023	\\x08231203626f621a0b7468652072656c65617365
1799181364275686	36	\\x8000000000000024	\\x0824120c08b4a8f5d90610edc2baa2021a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722337373a186638366130636236656363616434363638366431343237364a0f0a05706f737473120233341a0233354a430a09706f7374735b33355d1a367b226e756d626572223a223335222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2033355d1a367b226e756d626572223a223335222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a460a0d7669736974735b22626f62225d1a357b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e36303930343734345a227d
1799181364317555	40	\\x8000000000000028	\\x08281203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000028	\\x08281203626f621a0b7468652072656c65617365
1799181364275686	41	\\x8000000000000029	\\x0829120c08b4a8f5d9061085ac80aa021a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722338373a186330346238323236343665366530376266313362363864614a0f0a05706f737473120233391a0234304a430a09706f7374735b34305d1a367b226e756d626572223a223430222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2034305d1a367b226e756d626572223a223430222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3632343836353135315a227d
1799181364317555	42	\\x800000000000002a	\\x082a1203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f6200800000000000002a	\\x082a1203626f621a0b7468652072656c65617365
1799181364275686	43	\\x800000000000002b	\\x082b120c08b4a8f5d90610e3d1bcac021a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722339313a186165336239623438396661383531313131333764336237614a0f0a05706f737473120234311a0234324a430a09706f7374735b34325d1a367b226e756d626572223a223432222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2034325d1a367b226e756d626572223a223432222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3633303034333531385a227d
1799181364317555	46	\\x800000000000002e	\\x082e1203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f6200800000000000002e	\\x082e1203626f621a0b7468652072656c65617365
1799181364275686	47	\\x800000000000002f	\\x082f120c08b4a8f5d90610f9fbb6b9021a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722339393a186639663537366238333437663561313262393166366233334a0f0a05706f737473120234351a0234364a430a09706f7374735b34365d1a367b226e756d626572223a223436222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2034365d1a367b226e756d626572223a223436222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3635373139353530345a227d
1799181364317555	48	\\x8000000000000030	\\x08301203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000030	\\x08301203626f621a0b7468652072656c65617365
1799181364275686	49	\\x8000000000000031	\\x0831120c08b4a8f5d90610dfe9bdc0021a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233130333a183163316361343138313639363432396138656433373133334a0f0a05706f737473120234371a0234384a430a09706f7374735b34385d1a367b226e756d626572223a223438222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2034385d1a367b226e756d626572223a223438222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3637303532343930365a227d
1799181364861891	-9223372036854775801	\\x0000000000000007	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408481203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333238c002c8d1cbe6b3bdfefb18
1799181364890393	2	\\x8000000000000002	\\x08021203626f621a0b7468652072656c65617365
1799181364890522	-2130376344435949568	\\x626f62008000000000000002	\\x08021203626f621a0b7468652072656c65617365
1799181364281906	3	\\x8000000000000003	\\x0803120c08b4a8f5d90610b3ddfda8031a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233137313a183532666236323232613262313335373763356632306635344a0d0a05706f7374731201311a01324a410a08706f7374735b325d1a357b226e756d626572223a2232222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20325d1a357b226e756d626572223a2232222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3839313138333939355a227d
1799181364890561	-2130376346583433216	\\x626f6200	\\x0a03626f62120c08b4a8f5d90610abb7fbaa03
1799181364861891	-9223372036854775799	\\x0000000000000009	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214084a1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333334c002f9facbf1b3bdfefb18
1799181365006270	1	\\x8000000000000001	\\x08011203616e6e1a0b7468652072656c65617365
1799181365006403	-2202702219311054848	\\x616e6e008000000000000001	\\x08011203616e6e1a0b7468652072656c65617365
1799181365006447	-2202702221458538496	\\x616e6e00	\\x0a03616e6e120b08b5a8f5d9061097bef901
1799181364300719	2	\\x8000000000000002	\\x0802120b08b5a8f5d90610a09e88021a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233138373a186361613866633339656666373561383334346231663037354a0d0a05706f7374731201301a01314a410a08706f7374735b315d1a357b226e756d626572223a2231222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22616e6e222c20315d1a357b226e756d626572223a2231222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22616e6e225d1a367b22617574686f72223a22616e6e222c226174223a22323032372d30312d30355432303a33363a30352e3030343038373537355a227d
1799181364275686	46	\\x800000000000002e	\\x082e120c08b4a8f5d90610f484e4b6021a046f6c67612a055772697465321d6f6f6c6375647a6765636b63753370796434626d3374673378722339373a183261376164306165373662613637333265643035336661664a0f0a05706f737473120234341a0234354a430a09706f7374735b34355d1a367b226e756d626572223a223435222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2034355d1a367b226e756d626572223a223435222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3635313538323636335a227d
1799181364317555	47	\\x800000000000002f	\\x082f1203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f6200800000000000002f	\\x082f1203626f621a0b7468652072656c65617365
1799181364275686	48	\\x8000000000000030	\\x0830120c08b4a8f5d90610b0d9d8bc021a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233130313a186236373137643734663164383766616161386334393464644a0f0a05706f737473120234361a0234374a430a09706f7374735b34375d1a367b226e756d626572223a223437222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2034375d1a367b226e756d626572223a223437222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3636333938373932345a227d
1799181364317555	73	\\x8000000000000049	\\x08491203626f621a0b7468652072656c65617365
1799181364275686	64	\\x8000000000000040	\\x0840120c08b4a8f5d90610cdd488f8021a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233133333a183131626431333736333939653966313466333032376635304a0f0a05706f737473120236321a0236334a430a09706f7374735b36335d1a367b226e756d626572223a223633222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2036335d1a367b226e756d626572223a223633222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3738383530313839375a227d
1799181364317555	64	\\x8000000000000040	\\x08401203626f621a0b7468652072656c65617365
1799181364317555	51	\\x8000000000000033	\\x08331203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000033	\\x08331203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000040	\\x08401203626f621a0b7468652072656c65617365
1799181364275686	52	\\x8000000000000034	\\x0834120c08b4a8f5d9061084e1f6da021a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233130393a186439636635353832353239323034366564373634366431324a0f0a05706f737473120235301a0235314a430a09706f7374735b35315d1a367b226e756d626572223a223531222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2035315d1a367b226e756d626572223a223531222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3732373433393530385a227d
1799181364317555	52	\\x8000000000000034	\\x08341203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000034	\\x08341203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000049	\\x08491203626f621a0b7468652072656c65617365
1799181364275686	53	\\x8000000000000035	\\x0835120c08b4a8f5d90610c3ad9fdc021a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233131313a183335636133376433333236333330643337393137356639624a0f0a05706f737473120235311a0235324a430a09706f7374735b35325d1a367b226e756d626572223a223532222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2035325d1a367b226e756d626572223a223532222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3733303132383534335a227d
1799181364317555	53	\\x8000000000000035	\\x08351203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000035	\\x08351203626f621a0b7468652072656c65617365
1799181364275686	65	\\x8000000000000041	\\x0841120c08b4a8f5d90610cae581f9021a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233133353a183835653466663238373562626635643762373061636435624a0f0a05706f737473120236331a0236344a430a09706f7374735b36345d1a367b226e756d626572223a223634222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2036345d1a367b226e756d626572223a223634222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3739303534353630345a227d
1799181364275686	54	\\x8000000000000036	\\x0836120c08b4a8f5d90610fdd1a3e0021a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233131333a186132333530363830383733616665383265643463343934304a0f0a05706f737473120235321a0235334a430a09706f7374735b35335d1a367b226e756d626572223a223533222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2035335d1a367b226e756d626572223a223533222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3733383634393234395a227d
1799181364317555	54	\\x8000000000000036	\\x08361203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000036	\\x08361203626f621a0b7468652072656c65617365
1799181364860626	-9223372036854775802	\\x0000000000000006	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408471203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333234c002eab687e2b3bdfefb18
1799181364275686	55	\\x8000000000000037	\\x0837120c08b4a8f5d90610e3e78be1021a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233131353a183137343035353237366664653063366632633033616638344a0f0a05706f737473120235331a0235344a430a09706f7374735b35345d1a367b226e756d626572223a223534222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2035345d1a367b226e756d626572223a223534222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3734303338383534365a227d
1799181364317555	55	\\x8000000000000037	\\x08371203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000037	\\x08371203626f621a0b7468652072656c65617365
1799181364317555	66	\\x8000000000000042	\\x08421203626f621a0b7468652072656c65617365
1799181364275686	56	\\x8000000000000038	\\x0838120c08b4a8f5d90610c7e8abe4021a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233131373a183962376535653962306164366462383833376233666436384a0f0a05706f737473120235341a0235354a430a09706f7374735b35355d1a367b226e756d626572223a223535222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2035355d1a367b226e756d626572223a223535222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3734373137323536315a227d
1799181364317555	56	\\x8000000000000038	\\x08381203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000038	\\x08381203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000042	\\x08421203626f621a0b7468652072656c65617365
1799181364275686	57	\\x8000000000000039	\\x0839120c08b4a8f5d906109e988fe5021a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233131393a183966636133346233643430666430666235383562363836624a0f0a05706f737473120235351a0235364a430a09706f7374735b35365d1a367b226e756d626572223a223536222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2035365d1a367b226e756d626572223a223536222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3734383833353934365a227d
1799181364317555	57	\\x8000000000000039	\\x08391203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000039	\\x08391203626f621a0b7468652072656c65617365
1799181364275686	58	\\x800000000000003a	\\x083a120c08b4a8f5d906109487dee7021a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233132313a186463396135323537383731376263363633386162366266654a0f0a05706f737473120235361a0235374a430a09706f7374735b35375d1a367b226e756d626572223a223537222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2035375d1a367b226e756d626572223a223537222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a460a0d7669736974735b22626f62225d1a357b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e37353433303039365a227d
1799181364317555	60	\\x800000000000003c	\\x083c1203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f6200800000000000003c	\\x083c1203626f621a0b7468652072656c65617365
1799181364275686	61	\\x800000000000003d	\\x083d120c08b4a8f5d90610c5a39cf0021a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233132373a183663343532396665653866636236346334663230666434304a0f0a05706f737473120235391a0236304a430a09706f7374735b36305d1a367b226e756d626572223a223630222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2036305d1a367b226e756d626572223a223630222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3737323130353934325a227d
1799181364317555	61	\\x800000000000003d	\\x083d1203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f6200800000000000003d	\\x083d1203626f621a0b7468652072656c65617365
1799181364275686	62	\\x800000000000003e	\\x083e120c08b4a8f5d90610ff9ba2f3021a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233132393a186230653935626338613237373366363865306235383330384a0f0a05706f737473120236301a0236314a430a09706f7374735b36315d1a367b226e756d626572223a223631222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2036315d1a367b226e756d626572223a223631222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3737383438343439375a227d
1799181364317555	62	\\x800000000000003e	\\x083e1203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f6200800000000000003e	\\x083e1203626f621a0b7468652072656c65617365
1799181364275686	63	\\x800000000000003f	\\x083f120c08b4a8f5d90610d8b4f8f5021a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233133313a186432656638363535376537383231653637346162616461354a0f0a05706f737473120236311a0236324a430a09706f7374735b36325d1a367b226e756d626572223a223632222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2036325d1a367b226e756d626572223a223632222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3738343130393939325a227d
1799181364317555	63	\\x800000000000003f	\\x083f1203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f6200800000000000003f	\\x083f1203626f621a0b7468652072656c65617365
1799181364275686	67	\\x8000000000000043	\\x0843120c08b4a8f5d906108d9e9684031a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233133393a183161366361613665653036353139353262333237396265304a0f0a05706f737473120236351a0236364a430a09706f7374735b36365d1a367b226e756d626572223a223636222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2036365d1a367b226e756d626572223a223636222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3831333930323931345a227d
1799181364317555	67	\\x8000000000000043	\\x08431203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000043	\\x08431203626f621a0b7468652072656c65617365
1799181364275686	68	\\x8000000000000044	\\x0844120c08b4a8f5d90610c391fa85031a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233134313a183339383836623134306562303634356533336461323264304a0f0a05706f737473120236361a0236374a430a09706f7374735b36375d1a367b226e756d626572223a223637222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2036375d1a367b226e756d626572223a223637222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a460a0d7669736974735b22626f62225d1a357b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e38313736393734395a227d
1799181364317555	68	\\x8000000000000044	\\x08441203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000044	\\x08441203626f621a0b7468652072656c65617365
1799181364275686	69	\\x8000000000000045	\\x0845120c08b4a8f5d90610d09cbd86031a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233134333a183662366164306363643538336533383232653563383637334a0f0a05706f737473120236371a0236384a430a09706f7374735b36385d1a367b226e756d626572223a223638222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2036385d1a367b226e756d626572223a223638222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3831383830363839375a227d
1799181364317555	69	\\x8000000000000045	\\x08451203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000045	\\x08451203626f621a0b7468652072656c65617365
1799181364275686	70	\\x8000000000000046	\\x0846120c08b4a8f5d90610a2a19288031a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233134353a183130653562316166393831386262326533653239383734364a0f0a05706f737473120236381a0236394a430a09706f7374735b36395d1a367b226e756d626572223a223639222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2036395d1a367b226e756d626572223a223639222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3832323330363933325a227d
1799181364317555	70	\\x8000000000000046	\\x08461203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000046	\\x08461203626f621a0b7468652072656c65617365
1799181364275686	71	\\x8000000000000047	\\x0847120c08b4a8f5d90610a591fc8a031a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233134373a183362363662653537383132303363303337646130376563654a0f0a05706f737473120236391a0237304a430a09706f7374735b37305d1a367b226e756d626572223a223730222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2037305d1a367b226e756d626572223a223730222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3832383234353431325a227d
1799181364317555	71	\\x8000000000000047	\\x08471203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000047	\\x08471203626f621a0b7468652072656c65617365
1799181364275686	72	\\x8000000000000048	\\x0848120c08b4a8f5d90610c098cf92031a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233134393a186432646531353036366639363464363530363837393563644a0f0a05706f737473120237301a0237314a430a09706f7374735b37315d1a367b226e756d626572223a223731222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2037315d1a367b226e756d626572223a223731222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3834343139353631325a227d
1799181364317555	72	\\x8000000000000048	\\x08481203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000048	\\x08481203626f621a0b7468652072656c65617365
1799181364275686	73	\\x8000000000000049	\\x0849120c08b4a8f5d90610a1bb9998031a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233135313a186330343466323838313836666336333731323230373438654a0f0a05706f737473120237311a0237324a430a09706f7374735b37325d1a367b226e756d626572223a223732222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2037325d1a367b226e756d626572223a223732222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3835353932373632325a227d
1799181364860626	-9223372036854775807	\\x0000000000000001	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408421203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333039c002adecdbd6b3bdfefb18
1799181364861891	-9223372036854775807	\\x0000000000000001	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408421203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333130c002b4c4acd8b3bdfefb18
1799181364860626	-9223372036854775806	\\x0000000000000002	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408431203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333132c002dce0f2d8b3bdfefb18
1799181364861891	-9223372036854775806	\\x0000000000000002	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408431203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333133c002909eedd9b3bdfefb18
1799181364317555	74	\\x800000000000004a	\\x084a1203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f6200800000000000004a	\\x084a1203626f621a0b7468652072656c65617365
1799181364275686	75	\\x800000000000004b	\\x084b120c08b4a8f5d90610a2e2959c031a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233135353a186338343936666434323938636366326233383032373037374a0f0a05706f737473120237331a0237344a430a09706f7374735b37345d1a367b226e756d626572223a223734222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2037345d1a367b226e756d626572223a223734222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3836343330343737395a227d
1799181364317555	75	\\x800000000000004b	\\x084b1203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f6200800000000000004b	\\x084b1203626f621a0b7468652072656c65617365
1799181364275686	76	\\x800000000000004c	\\x084c120c08b4a8f5d90610a79c8a9d031a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233135373a183738333636646637373035316438663066633466363437384a0f0a05706f737473120237341a0237354a430a09706f7374735b37355d1a367b226e756d626572223a223735222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2037355d1a367b226e756d626572223a223735222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3836363232313431395a227d
1799181364317555	76	\\x800000000000004c	\\x084c1203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f6200800000000000004c	\\x084c1203626f621a0b7468652072656c65617365
1799181364275686	77	\\x800000000000004d	\\x084d120c08b4a8f5d9061081b28b9e031a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233135393a183165376135376131306533336266303539346630353432334a0f0a05706f737473120237351a0237364a430a09706f7374735b37365d1a367b226e756d626572223a223736222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2037365d1a367b226e756d626572223a223736222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3836383333353430375a227d
1799181364317555	78	\\x800000000000004e	\\x084e1203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f6200800000000000004e	\\x084e1203626f621a0b7468652072656c65617365
1799181364275686	79	\\x800000000000004f	\\x084f120c08b4a8f5d90610f8f2b8a1031a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233136333a186664616136663462363538323362303635643466613238304a0f0a05706f737473120237371a0237384a430a09706f7374735b37385d1a367b226e756d626572223a223738222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2037385d1a367b226e756d626572223a223738222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3837353337343134385a227d
1799181364860626	-9223372036854775803	\\x0000000000000005	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408461203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333231c00292c7a8dfb3bdfefb18
1799181364861891	-9223372036854775803	\\x0000000000000005	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408461203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333232c0028195ece1b3bdfefb18
1799181364317643	-2130376346583433216	\\x626f6200	\\x0a03626f62120c08b4a8f5d90610cdc598a503
1799181364275686	74	\\x800000000000004a	\\x084a120c08b4a8f5d906108dc99e9b031a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233135333a183966313036633833356333303737313930313066316131614a0f0a05706f737473120237321a0237334a430a09706f7374735b37335d1a367b226e756d626572223a223733222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2037335d1a367b226e756d626572223a223733222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3836323333393033385a227d
1799181364860626	-9223372036854775805	\\x0000000000000003	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408441203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333135c002b9f7d6dab3bdfefb18
1799181364861891	-9223372036854775805	\\x0000000000000003	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408441203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333136c002d9c7a3dcb3bdfefb18
1799181364317555	77	\\x800000000000004d	\\x084d1203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f6200800000000000004d	\\x084d1203626f621a0b7468652072656c65617365
1799181364275686	78	\\x800000000000004e	\\x084e120c08b4a8f5d90610d787b09f031a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233136313a186130376132633463366563623333383132396365666131314a0f0a05706f737473120237361a0237374a430a09706f7374735b37375d1a367b226e756d626572223a223737222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2037375d1a367b226e756d626572223a223737222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3837313033323637385a227d
1799181364860626	-9223372036854775804	\\x0000000000000004	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408451203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333138c002f8bf9cddb3bdfefb18
1799181364861891	-9223372036854775804	\\x0000000000000004	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408451203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333139c00284e7efddb3bdfefb18
1799181364317555	79	\\x800000000000004f	\\x084f1203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f6200800000000000004f	\\x084f1203626f621a0b7468652072656c65617365
1799181364275686	80	\\x8000000000000050	\\x0850120c08b4a8f5d906108df8c6a4031a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233136353a183035383938623761323931396466626262366238363335304a0f0a05706f737473120237381a0237394a430a09706f7374735b37395d1a367b226e756d626572223a223739222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2037395d1a367b226e756d626572223a223739222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3838313830353834335a227d
1799181364317555	80	\\x8000000000000050	\\x08501203626f621a0b7468652072656c65617365
1799181364317612	-2130376344435949568	\\x626f62008000000000000050	\\x08501203626f621a0b7468652072656c65617365
1799181364275686	81	\\x8000000000000051	\\x0851120c08b4a8f5d906109ee79ca5031a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233136373a186334643035623133333537393135396539643961373935644a0f0a05706f737473120237391a0238304a430a09706f7374735b38305d1a367b226e756d626572223a223830222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2038305d1a367b226e756d626572223a223830222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3838333330333131375a227d
1799181364890393	1	\\x8000000000000001	\\x08011203616e6e1a0b7468652072656c65617365
1799181364890522	-2202702219311054848	\\x616e6e008000000000000001	\\x08011203616e6e1a0b7468652072656c65617365
1799181364890561	-2202702221458538496	\\x616e6e00	\\x0a03616e6e120c08b4a8f5d9061098e1e2a503
1799181364281906	2	\\x8000000000000002	\\x0802120c08b4a8f5d90610fdefe8a5031a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233136393a183730313934343630623632366532626633323565303932354a0d0a05706f7374731201301a01314a410a08706f7374735b315d1a357b226e756d626572223a2231222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22616e6e222c20315d1a357b226e756d626572223a2231222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22616e6e225d1a367b22617574686f72223a22616e6e222c226174223a22323032372d30312d30355432303a33363a30342e3838343531393036345a227d
1799181364890393	3	\\x8000000000000003	\\x08031203626f621a0b7468652072656c65617365
1799181364890522	-2130376344435949568	\\x626f62008000000000000003	\\x08031203626f621a0b7468652072656c65617365
1799181364281906	4	\\x8000000000000004	\\x0804120c08b4a8f5d906108f8580ab031a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233137333a183065623437666632666530373661623765653230323561384a0d0a05706f7374731201321a01334a410a08706f7374735b335d1a357b226e756d626572223a2233222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20335d1a357b226e756d626572223a2233222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3839353430393036375a227d
1799181364913607	1	\\x8000000000000001	\\x08011203616e6e1a0b7468652072656c65617365
1799181364913665	-2202702219311054848	\\x616e6e008000000000000001	\\x08011203616e6e1a0b7468652072656c65617365
1799181364913699	-2202702221458538496	\\x616e6e00	\\x0a03616e6e120c08b4a8f5d90610eeffebb203
1799181364296463	2	\\x8000000000000002	\\x0802120c08b4a8f5d906108b81f3b2031a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233137353a183861343339396239363239313534666438633065313731324a0d0a05706f7374731201301a01314a410a08706f7374735b315d1a357b226e756d626572223a2231222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22616e6e222c20315d1a357b226e756d626572223a2231222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22616e6e225d1a367b22617574686f72223a22616e6e222c226174223a22323032372d30312d30355432303a33363a30342e3931313933333432325a227d
1799181364860626	-9223372036854775798	\\x000000000000000a	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214084b1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333336c002afb4c6f6b3bdfefb18
1799181364861891	-9223372036854775798	\\x000000000000000a	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214084b1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333337c0028d94e5f8b3bdfefb18
1799181364861891	-9223372036854775797	\\x000000000000000b	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214084c1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333430c002c38eeeffb3bdfefb18
1799181364860626	-9223372036854775796	\\x000000000000000c	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214084d1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333432c002d5f8a180b4bdfefb18
1799181364861891	-9223372036854775796	\\x000000000000000c	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214084d1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333433c00284f3ce80b4bdfefb18
1799181364860626	-9223372036854775795	\\x000000000000000d	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214084e1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333435c002f7d1f880b4bdfefb18
1799181364861891	-9223372036854775795	\\x000000000000000d	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214084e1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333436c002f1b59d81b4bdfefb18
1799181364860626	-9223372036854775794	\\x000000000000000e	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214084f1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333438c002a386c281b4bdfefb18
1799181364861891	-9223372036854775794	\\x000000000000000e	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214084f1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333439c0029bddea81b4bdfefb18
1799181364860626	-9223372036854775793	\\x000000000000000f	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408501203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333531c002a9ac8d82b4bdfefb18
1799181364861891	-9223372036854775793	\\x000000000000000f	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408501203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333532c0028facb082b4bdfefb18
1799181364913607	3	\\x8000000000000003	\\x08031203626f621a0b7468652072656c65617365
1799181364913665	-2130376344435949568	\\x626f62008000000000000003	\\x08031203626f621a0b7468652072656c65617365
1799181364296463	4	\\x8000000000000004	\\x0804120c08b4a8f5d9061085f1a4cd031a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233137393a183135313162613831353932623233316633613731653131624a0d0a05706f7374731201321a01334a410a08706f7374735b335d1a357b226e756d626572223a2233222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20335d1a357b226e756d626572223a2233222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e3936373235303135315a227d
1799181364971562	1	\\x8000000000000001	\\x08011203616e6e1a0b7468652072656c65617365
1799181364971629	-2202702219311054848	\\x616e6e008000000000000001	\\x08011203616e6e1a0b7468652072656c65617365
1799181364971666	-2202702221458538496	\\x616e6e00	\\x0a03616e6e120c08b4a8f5d90610f5f8c5ce03
1799181364861891	-9223372036854775802	\\x0000000000000006	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408471203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333235c002e1efaae2b3bdfefb18
1799181364860626	-9223372036854775799	\\x0000000000000009	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214084a1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333333c002d49ae2ecb3bdfefb18
1799181364304826	3	\\x8000000000000003	\\x0803120b08b5a8f5d90610dd82ce1a1a046f6c67612a05436c6f7365321e6f6f6c6375647a6765636b63753370796434626d337467337872233231394001
1799181364860626	-9223372036854775801	\\x0000000000000007	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408481203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333237c002b0d481e3b3bdfefb18
1799181364860626	-9223372036854775800	\\x0000000000000008	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408491203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333330c00286f3c4e7b3bdfefb18
1799181364861891	-9223372036854775800	\\x0000000000000008	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408491203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333331c002c8e0a2e8b3bdfefb18
1799181364860626	-9223372036854775797	\\x000000000000000b	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214084c1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323932373939313234363439363432333339c002b8d3eff9b3bdfefb18
1799181364913607	2	\\x8000000000000002	\\x08021203626f621a0b7468652072656c65617365
1799181364913665	-2130376344435949568	\\x626f62008000000000000002	\\x08021203626f621a0b7468652072656c65617365
1799181364296463	3	\\x8000000000000003	\\x0803120c08b4a8f5d90610d28586b4031a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233137373a186164343365356364616231323833383539666562353030354a0d0a05706f7374731201311a01324a410a08706f7374735b325d1a357b226e756d626572223a2232222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20325d1a357b226e756d626572223a2232222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a460a0d7669736974735b22626f62225d1a357b22617574686f72223a22626f62222c226174223a22323032372d30312d30355432303a33363a30342e39313433393339395a227d
1799181364913699	-2130376346583433216	\\x626f6200	\\x0a03626f62120c08b4a8f5d90610e7a19ccd03
1799181364304826	2	\\x8000000000000002	\\x0802120c08b4a8f5d90610a78bccce031a046f6c67612a055772697465321e6f6f6c6375647a6765636b63753370796434626d337467337872233138313a183831353730653433653761616538373162383438306361384a0d0a05706f7374731201301a01314a410a08706f7374735b315d1a357b226e756d626572223a2231222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22616e6e222c20315d1a357b226e756d626572223a2231222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22616e6e225d1a367b22617574686f72223a22616e6e222c226174223a22323032372d30312d30355432303a33363a30342e3937303033303139375a227d
1799181364275686	82	\\x8000000000000052	\\x0852120c08b4a8f5d9061082acd1cf031a046f6c67612a045472696d321e6f6f6c6375647a6765636b63753370796434626d337467337872233138334a180a16706f7374735b66726f6d203120757020746f2031305d
\.


--
-- Data for Name: collections; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.collections (id, kind, shard, key, collection, key_text, gaps) FROM stdin;
1799181364275363	\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	8589934592	acme/paused	{}
1799181364275686	\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	2305843009213693952	acme/paused	{}
1799181364281906	\\x666f72756d2e76312e426f617264	4	\\x61636d652f6661696c696e67	2305843009213693952	acme/failing	{}
1799181364296463	\\x666f72756d2e76312e426f617264	6	\\x7a6574612f626c6f636b6564	2305843009213693952	zeta/blocked	{}
1799181364300553	\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	8589934592	zeta/alarmed	{}
1799181364300719	\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	2305843009213693952	zeta/alarmed	{}
1799181364317555	\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	4294967296	acme/paused	{}
1799181364317612	\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	12884901888	acme/paused	{}
1799181364317643	\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	17179869184	acme/paused	{}
1799181364860626	\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	6012442176988905472	acme/paused	{}
1799181364861891	\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	7508077994229891072	acme/paused	{}
1799181364890393	\\x666f72756d2e76312e426f617264	4	\\x61636d652f6661696c696e67	4294967296	acme/failing	{}
1799181364890522	\\x666f72756d2e76312e426f617264	4	\\x61636d652f6661696c696e67	12884901888	acme/failing	{}
1799181364890561	\\x666f72756d2e76312e426f617264	4	\\x61636d652f6661696c696e67	17179869184	acme/failing	{}
1799181364913607	\\x666f72756d2e76312e426f617264	6	\\x7a6574612f626c6f636b6564	4294967296	zeta/blocked	{}
1799181364913665	\\x666f72756d2e76312e426f617264	6	\\x7a6574612f626c6f636b6564	12884901888	zeta/blocked	{}
1799181364913699	\\x666f72756d2e76312e426f617264	6	\\x7a6574612f626c6f636b6564	17179869184	zeta/blocked	{}
1799181365006270	\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	4294967296	zeta/alarmed	{}
1799181365006403	\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	12884901888	zeta/alarmed	{}
1799181365006447	\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	17179869184	zeta/alarmed	{}
1799181364971562	\\x666f72756d2e76312e426f617264	4	\\x61636d652f636c6f736564	4294967296	acme/closed	{"\\\\x","\\\\xffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff"}
1799181364971629	\\x666f72756d2e76312e426f617264	4	\\x61636d652f636c6f736564	12884901888	acme/closed	{"\\\\x","\\\\xffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff"}
1799181364971666	\\x666f72756d2e76312e426f617264	4	\\x61636d652f636c6f736564	17179869184	acme/closed	{"\\\\x","\\\\xffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff"}
1799181364304826	\\x666f72756d2e76312e426f617264	4	\\x61636d652f636c6f736564	2305843009213693952	acme/closed	{"\\\\x","\\\\x8000000000000003"}
\.


--
-- Data for Name: fences; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.fences (kind, shard, epoch, session) FROM stdin;
\\x63616a756e2e73746174652e76312e4b696e64	0	1	\\x6b696e6473
\\x63616a756e2e73746174652e76312e4b696e644665617475726573	0	1	\\x6665617475726573
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	1	\\x736368656d6173
\\x63616a756e2e636f6c6c656374696f6e73	0	1	\\x6775617264
\\x666f72756d2e76312e4d61696c6572	0	1799181364206243899	\\x6f6f6c6375647a6765636b63753370796434626d337467337872
\\x666f72756d2e76312e526561646572	2	1799181364239798331	\\x6f6f6c6375647a6765636b63753370796434626d337467337872
\\x666f72756d2e76312e426f617264	4	1799181364256575547	\\x6f6f6c6375647a6765636b63753370796434626d337467337872
\\x63616a756e2e73746174652e76312e436c61696d	4	1	\\x636c61696d73
\\x666f72756d2e76312e426f617264	6	1799181364273352763	\\x6f6f6c6375647a6765636b63753370796434626d337467337872
\\x63616a756e2e73746174652e76312e436c61696d	6	1	\\x636c61696d73
\\x666f72756d2e76312e53697465	4	1799181364306907195	\\x6f6f6c6375647a6765636b63753370796434626d337467337872
\\x666f72756d2e76312e526561646572	1	1799181364323684411	\\x6f6f6c6375647a6765636b63753370796434626d337467337872
\\x666f72756d2e76312e4d61696c6572	3	1799181364877332539	\\x6f6f6c6375647a6765636b63753370796434626d337467337872
\\x666f72756d2e76312e53697465	6	1799181364894109755	\\x6f6f6c6375647a6765636b63753370796434626d337467337872
\\x666f72756d2e76312e4d61696c6572	2	1799181364977995835	\\x6f6f6c6375647a6765636b63753370796434626d337467337872
\\x666f72756d2e76312e526561646572	6	1799181364977995835	\\x6f6f6c6375647a6765636b63753370796434626d337467337872
\\x666f72756d2e76312e4d61696c6572	1	1799181365011550267	\\x6f6f6c6375647a6765636b63753370796434626d337467337872
\.


--
-- Data for Name: index_entries; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.index_entries (kind, index, value, key, shard) FROM stdin;
\\x666f72756d2e76312e426f617264	\\x21303a62797465732c313a6279746573	\\x61636d65004e65777300	\\x61636d652f706175736564	4
\\x666f72756d2e76312e426f617264	\\x2a	\\x	\\x61636d652f706175736564	4
\\x666f72756d2e76312e426f617264	\\x21303a62797465732c313a6279746573	\\x61636d650048656c7000	\\x61636d652f6661696c696e67	4
\\x666f72756d2e76312e426f617264	\\x2a	\\x	\\x61636d652f6661696c696e67	4
\\x666f72756d2e76312e426f617264	\\x21303a62797465732c313a6279746573	\\x7a657461004e65777300	\\x7a6574612f626c6f636b6564	6
\\x666f72756d2e76312e426f617264	\\x2a	\\x	\\x7a6574612f626c6f636b6564	6
\\x666f72756d2e76312e426f617264	\\x21303a62797465732c313a6279746573	\\x7a65746100416c61726d7300	\\x7a6574612f616c61726d6564	6
\\x666f72756d2e76312e426f617264	\\x2a	\\x	\\x7a6574612f616c61726d6564	6
\\x666f72756d2e76312e53697465	\\x2a	\\x	\\x61636d65	4
\\x666f72756d2e76312e526561646572	\\x2a	\\x	\\x657665	1
\\x666f72756d2e76312e426f617264	\\x303a62797465732c323a696e74	\\x61636d65008000000000000050	\\x61636d652f706175736564	4
\\x666f72756d2e76312e426f617264	\\x303a62797465732c323a696e74	\\x61636d65008000000000000003	\\x61636d652f6661696c696e67	4
\\x666f72756d2e76312e53697465	\\x2a	\\x	\\x7a657461	6
\\x666f72756d2e76312e4d61696c6572	\\x2a	\\x	\\x61636d652f6661696c696e67	3
\\x666f72756d2e76312e4d61696c6572	\\x2a	\\x	\\x7a6574612f626c6f636b6564	3
\\x666f72756d2e76312e426f617264	\\x303a62797465732c323a696e74	\\x7a657461008000000000000003	\\x7a6574612f626c6f636b6564	6
\\x666f72756d2e76312e4d61696c6572	\\x2a	\\x	\\x61636d652f636c6f736564	2
\\x666f72756d2e76312e426f617264	\\x303a62797465732c323a696e74	\\x7a657461008000000000000001	\\x7a6574612f616c61726d6564	6
\\x666f72756d2e76312e526561646572	\\x2a	\\x	\\x616e6e	6
\\x666f72756d2e76312e526561646572	\\x2a	\\x	\\x736c6f77	2
\\x666f72756d2e76312e4d61696c6572	\\x2a	\\x	\\x7a6574612f616c61726d6564	1
\.


--
-- Data for Name: meta; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.meta (name, value) FROM stdin;
version	\\x35
additions	\\x39
cluster	\\x32353777726c347732616372336a746d63736a6f7234617a3268
format	\\x32
_cajun_actors_by_home	\\x313739393138313336342e323735383130
view 666f72756d2e76312e426f617264	\\x7b226b696e64223a22666f72756d2e76312e426f617264222c22646566696e6974696f6e73223a5b22313536356137313232613633225d2c2273686f776e223a5b22426f61726453746174653a31222c22426f61726453746174653a32225d2c2275736564223a22313536356137313232613633222c226e616d6573223a5b225f63616a756e5f3135363561373132326136335f766172696e74222c225f63616a756e5f3135363561373132326136335f73697a65222c225f63616a756e5f3135363561373132326136335f736b6970222c225f63616a756e5f3135363561373132326136335f74657874222c225f63616a756e5f3135363561373132326136335f737472696e67222c225f63616a756e5f3135363561373132326136335f31225d2c22736368656d61223a226163746f7273222c22636f70696573223a747275657d
_cajun_collections_by_home	\\x313739393138313336342e333739393539
view 666f72756d2e76312e4d61696c6572	\\x7b226b696e64223a22666f72756d2e76312e4d61696c6572222c22646566696e6974696f6e73223a5b22393736353064636463363932225d2c2273686f776e223a5b2252656365697665643a31222c2252656365697665643a32225d2c2275736564223a22393736353064636463363932222c226e616d6573223a5b225f63616a756e5f3937363530646364633639325f766172696e74222c225f63616a756e5f3937363530646364633639325f73697a65222c225f63616a756e5f3937363530646364633639325f736b6970222c225f63616a756e5f3937363530646364633639325f74657874222c225f63616a756e5f3937363530646364633639325f31222c225f63616a756e5f3937363530646364633639325f32225d2c22736368656d61223a226163746f7273222c22636f70696573223a747275657d
view 666f72756d2e76312e526561646572	\\x7b226b696e64223a22666f72756d2e76312e526561646572222c22646566696e6974696f6e73223a5b22626466663536646132376264225d2c2273686f776e223a5b2252656365697665643a31222c2252656365697665643a32225d2c2275736564223a22626466663536646132376264222c226e616d6573223a5b225f63616a756e5f6264666635366461323762645f766172696e74222c225f63616a756e5f6264666635366461323762645f73697a65222c225f63616a756e5f6264666635366461323762645f736b6970222c225f63616a756e5f6264666635366461323762645f74657874222c225f63616a756e5f6264666635366461323762645f31222c225f63616a756e5f6264666635366461323762645f32225d2c22736368656d61223a226163746f7273222c22636f70696573223a747275657d
view 666f72756d2e76312e53697465	\\x7b226b696e64223a22666f72756d2e76312e53697465222c22646566696e6974696f6e73223a5b22316330666139376537663565225d2c2273686f776e223a5b225369746553746174653a31225d2c2275736564223a22316330666139376537663565222c226e616d6573223a5b225f63616a756e5f3163306661393765376635655f766172696e74222c225f63616a756e5f3163306661393765376635655f73697a65222c225f63616a756e5f3163306661393765376635655f736b6970222c225f63616a756e5f3163306661393765376635655f74657874222c225f63616a756e5f3163306661393765376635655f31225d2c22736368656d61223a226163746f7273222c22636f70696573223a747275657d
view 666f72756d2e76312e426f6172642f31	\\x7b226b696e64223a22666f72756d2e76312e426f6172642f31222c22646566696e6974696f6e73223a5b22303665353862613034333432225d2c2273686f776e223a5b22726f7773222c22506f73743a31222c22506f73743a32222c22506f73743a33225d2c2275736564223a22303665353862613034333432222c226e616d6573223a5b225f63616a756e5f3036653538626130343334325f766172696e74222c225f63616a756e5f3036653538626130343334325f73697a65222c225f63616a756e5f3036653538626130343334325f736b6970222c225f63616a756e5f3036653538626130343334325f74657874222c225f63616a756e5f3036653538626130343334325f737472696e67222c225f63616a756e5f3036653538626130343334325f31225d2c22736368656d61223a226163746f7273222c22636f70696573223a747275657d
view 666f72756d2e76312e426f6172642f32	\\x7b226b696e64223a22666f72756d2e76312e426f6172642f32222c22646566696e6974696f6e73223a5b22343835363732653934386439225d2c2273686f776e223a5b22726f7773222c224d656d6265723a31225d2c2275736564223a22343835363732653934386439222c226e616d6573223a5b225f63616a756e5f3438353637326539343864395f766172696e74222c225f63616a756e5f3438353637326539343864395f73697a65222c225f63616a756e5f3438353637326539343864395f736b6970222c225f63616a756e5f3438353637326539343864395f74657874222c225f63616a756e5f3438353637326539343864395f737472696e67222c225f63616a756e5f3438353637326539343864395f31225d2c22736368656d61223a226163746f7273222c22636f70696573223a747275657d
view 666f72756d2e76312e426f6172642f33	\\x7b226b696e64223a22666f72756d2e76312e426f6172642f33222c22646566696e6974696f6e73223a5b22353132363235613061313937225d2c2273686f776e223a5b22726f7773222c22506f73743a31222c22506f73743a32222c22506f73743a33225d2c2275736564223a22353132363235613061313937222c226e616d6573223a5b225f63616a756e5f3531323632356130613139375f766172696e74222c225f63616a756e5f3531323632356130613139375f73697a65222c225f63616a756e5f3531323632356130613139375f736b6970222c225f63616a756e5f3531323632356130613139375f74657874222c225f63616a756e5f3531323632356130613139375f737472696e67222c225f63616a756e5f3531323632356130613139375f31225d2c22736368656d61223a226163746f7273222c22636f70696573223a747275657d
view 666f72756d2e76312e426f6172642f34	\\x7b226b696e64223a22666f72756d2e76312e426f6172642f34222c22646566696e6974696f6e73223a5b22653830616337383334396230225d2c2273686f776e223a5b22726f7773222c2256697369743a31222c2256697369743a32225d2c2275736564223a22653830616337383334396230222c226e616d6573223a5b225f63616a756e5f6538306163373833343962305f766172696e74222c225f63616a756e5f6538306163373833343962305f73697a65222c225f63616a756e5f6538306163373833343962305f736b6970222c225f63616a756e5f6538306163373833343962305f74657874222c225f63616a756e5f6538306163373833343962305f737472696e67222c225f63616a756e5f6538306163373833343962305f6669656c64222c225f63616a756e5f6538306163373833343962305f74696d657374616d70222c225f63616a756e5f6538306163373833343962305f31225d2c22736368656d61223a226163746f7273222c22636f70696573223a747275657d
view 666f72756d2e76312e426f6172642f353336383730393132	\\x7b226b696e64223a22666f72756d2e76312e426f6172642f353336383730393132222c22646566696e6974696f6e73223a5b22366430343263363932383139225d2c2273686f776e223a5b22726f7773222c22456e7472793a31222c22456e7472793a32222c22456e7472793a33222c22456e7472793a34222c22456e7472793a35222c22456e7472793a36222c22456e7472793a37222c22456e7472793a38222c22456e7472793a39222c224368616e67653a31222c224368616e67653a32222c224368616e67653a33222c224368616e67653a34222c22696e20426f61726453746174653a31222c22696e20426f61726453746174653a32222c22696e20426f617264526f77733a31222c22696e20426f617264526f77733a32222c22696e20426f617264526f77733a33222c22696e20426f617264526f77733a34222c22696e20506f73743a31222c22696e20506f73743a32222c22696e20506f73743a33222c22696e204d656d6265723a31222c22696e2056697369743a31222c22696e2056697369743a32222c22696e2054696d657374616d703a31222c22696e2054696d657374616d703a32225d2c2275736564223a22366430343263363932383139222c226e616d6573223a5b225f63616a756e5f3664303432633639323831395f766172696e74222c225f63616a756e5f3664303432633639323831395f73697a65222c225f63616a756e5f3664303432633639323831395f736b6970222c225f63616a756e5f3664303432633639323831395f74657874222c225f63616a756e5f3664303432633639323831395f737472696e67222c225f63616a756e5f3664303432633639323831395f6669656c64222c225f63616a756e5f3664303432633639323831395f74696d657374616d70222c225f63616a756e5f3664303432633639323831395f32222c225f63616a756e5f3664303432633639323831395f31222c225f63616a756e5f3664303432633639323831395f33225d2c22736368656d61223a226163746f7273222c22636f70696573223a747275657d
\.


--
-- Name: actor_rows actor_rows_pkey; Type: CONSTRAINT; Schema: cajun; Owner: -
--

ALTER TABLE ONLY cajun.actor_rows
    ADD CONSTRAINT actor_rows_pkey PRIMARY KEY (kind, shard, key, name);


--
-- Name: actors actors_pkey; Type: CONSTRAINT; Schema: cajun; Owner: -
--

ALTER TABLE ONLY cajun.actors
    ADD CONSTRAINT actors_pkey PRIMARY KEY (kind, shard, key);


--
-- Name: agendas agendas_pkey; Type: CONSTRAINT; Schema: cajun; Owner: -
--

ALTER TABLE ONLY cajun.agendas
    ADD CONSTRAINT agendas_pkey PRIMARY KEY (kind, shard, key);


--
-- Name: collection_rows collection_rows_pkey; Type: CONSTRAINT; Schema: cajun; Owner: -
--

ALTER TABLE ONLY cajun.collection_rows
    ADD CONSTRAINT collection_rows_pkey PRIMARY KEY (owner, lead, name);


--
-- Name: collections collections_id_key; Type: CONSTRAINT; Schema: cajun; Owner: -
--

ALTER TABLE ONLY cajun.collections
    ADD CONSTRAINT collections_id_key UNIQUE (id);


--
-- Name: collections collections_pkey; Type: CONSTRAINT; Schema: cajun; Owner: -
--

ALTER TABLE ONLY cajun.collections
    ADD CONSTRAINT collections_pkey PRIMARY KEY (kind, shard, key, collection);


--
-- Name: fences fences_pkey; Type: CONSTRAINT; Schema: cajun; Owner: -
--

ALTER TABLE ONLY cajun.fences
    ADD CONSTRAINT fences_pkey PRIMARY KEY (kind, shard);


--
-- Name: index_entries index_entries_pkey; Type: CONSTRAINT; Schema: cajun; Owner: -
--

ALTER TABLE ONLY cajun.index_entries
    ADD CONSTRAINT index_entries_pkey PRIMARY KEY (kind, index, value, key) INCLUDE (shard);


--
-- Name: meta meta_pkey; Type: CONSTRAINT; Schema: cajun; Owner: -
--

ALTER TABLE ONLY cajun.meta
    ADD CONSTRAINT meta_pkey PRIMARY KEY (name);


--
-- Name: actors_by_home; Type: INDEX; Schema: cajun; Owner: -
--

CREATE INDEX actors_by_home ON cajun.actors USING btree (cajun.home_of(key) COLLATE "C", kind) WHERE (cajun.home_of(key) IS NOT NULL);


--
-- Name: actors_by_key; Type: INDEX; Schema: cajun; Owner: -
--

CREATE INDEX actors_by_key ON cajun.actors USING hash ((
CASE
    WHEN (octet_length(encode(key, 'escape'::text)) = octet_length(key)) THEN encode(key, 'escape'::text)
    ELSE cajun.key_of(key)
END)) WITH (fillfactor='100');


--
-- Name: collections_by_home; Type: INDEX; Schema: cajun; Owner: -
--

CREATE INDEX collections_by_home ON cajun.collections USING btree (split_part(key_text, '/'::text, 1), kind) WHERE (split_part(key_text, '/'::text, 1) IS NOT NULL);


--
-- Name: collections_kind_key_text_idx; Type: INDEX; Schema: cajun; Owner: -
--

CREATE INDEX collections_kind_key_text_idx ON cajun.collections USING btree (kind, key_text);


--
-- Name: actors_by_home; Type: STATISTICS; Schema: cajun; Owner: -
--

CREATE STATISTICS cajun.actors_by_home ON cajun.home_of(key) FROM cajun.actors;


--
-- Name: collections_by_home; Type: STATISTICS; Schema: cajun; Owner: -
--

CREATE STATISTICS cajun.collections_by_home ON split_part(key_text, '/'::text, 1) FROM cajun.collections;


--
-- PostgreSQL database dump complete
--


