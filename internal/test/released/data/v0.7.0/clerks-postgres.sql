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
-- Name: await_commits_v10(); Type: FUNCTION; Schema: cajun; Owner: -
--

CREATE FUNCTION cajun.await_commits_v10() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'pg_catalog', 'pg_temp'
    AS $$
declare
  session_key int;
begin
  for session_key in select distinct hashtext(encode(r.session, 'hex')) from replaced r order by 1 loop
    perform pg_advisory_xact_lock(tg_relid::int, session_key);
  end loop;
  return null;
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
-- Name: commit_v10(bytea[], bigint[], bytea[], numeric[], bytea[], bigint[], bytea[], bytea[], bigint[], bytea[], bytea[], bytea[], bytea[], bigint[], bytea[], bytea[]); Type: FUNCTION; Schema: cajun; Owner: -
--

CREATE FUNCTION cajun.commit_v10(kinds bytea[], shards bigint[], keys bytea[], epochs numeric[], sessions bytea[], versions bigint[], records bytea[], put_kinds bytea[], put_shards bigint[], put_keys bytea[], put_names bytea[], put_values bytea[], delete_kinds bytea[], delete_shards bigint[], delete_keys bytea[], delete_names bytea[]) RETURNS TABLE(n bigint, fenced boolean, epoch numeric, session bytea)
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
    lock table "cajun".fences in row exclusive mode;
    perform from pg_catalog.pg_trigger t
      where t.tgrelid = '"cajun".fences'::regclass and t.tgname = 'await_commits' and t.tgenabled = 'A';
    if found then
      has_lock := pg_try_advisory_xact_lock_shared('"cajun".fences'::regclass::int, hashtext(encode(sessions[1], 'hex')));
    end if;
  end if;
  if not has_lock then
    return query select * from "cajun".commit_v4(kinds, shards, keys, epochs, sessions, versions, records,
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
    left join lateral (select f.epoch, f.session from "cajun".fences f
      where f.kind = c.kind and f.shard = c.shard offset 0) f on true
    left join lateral (select a.version, a.tableoid, a.ctid from "cajun".actors a
      where a.kind = c.kind and a.shard = c.shard and a.key = c.key offset 0) a on true;

  if first_fenced = least(first_fenced, first_conflict) then
    select f.epoch, f.session into stored_epoch, stored_session from "cajun".fences f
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
  update "cajun".actors a set version = a.version + 1, record = records[s.n]
    from unnest(numbers, parts, places) as s (n, part, place)
    where a.tableoid = s.part and a.ctid = s.place and a.version = versions[s.n];
  get diagnostics written = row_count;
  if written <> cardinality(numbers) then
    raise exception 'an actor was changed meanwhile; if that persists, check the triggers and policies of the table actors'
      using errcode = 'serialization_failure';
  end if;

  -- The rest is the same as in commit_v4.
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
ALTER TABLE ONLY cajun.actor_rows ALTER COLUMN value SET COMPRESSION lz4;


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
ALTER TABLE ONLY cajun.actors ALTER COLUMN record SET COMPRESSION lz4;


--
-- Name: _cajun_80c77029bde4_source; Type: VIEW; Schema: cajun; Owner: -
--

CREATE VIEW cajun._cajun_80c77029bde4_source WITH (security_barrier='true') AS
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
                     JOIN cajun.actor_rows r ON (((r.kind = decode('6b6565702e76312e436c65726b'::text, 'hex'::text)) AND (r.shard = a_2.shard) AND (r.key = a_2.key) AND (r.name = decode('762f'::text, 'hex'::text)))))
                  WHERE (POSITION((decode('12'::text, 'hex'::text)) IN (substr(a_2.record, 19, 1))) = 0)) a_1
          WHERE ((POSITION((decode('12'::text, 'hex'::text)) IN (substr(a_1.record, 19, 1))) <> 0) = (a_1.apart = '\x'::bytea))) a
  WHERE (a.kind = decode('6b6565702e76312e436c65726b'::text, 'hex'::text));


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
-- Name: collection_rows; Type: TABLE; Schema: cajun; Owner: -
--

CREATE TABLE cajun.collection_rows (
    owner bigint NOT NULL,
    lead bigint NOT NULL,
    name bytea NOT NULL,
    value bytea NOT NULL
)
WITH (autovacuum_vacuum_scale_factor='0.01');
ALTER TABLE ONLY cajun.collection_rows ALTER COLUMN value SET COMPRESSION lz4;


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
\\x63616a756e2e73746174652e76312e4b696e64	0	\\x6b696e6473	\\x6b6565702e76312e436c65726b	\\x08021263787868617368363420616e64207769746820636f6c6c656374696f6e732028746869732072656c65617365206f662043616a756e20646f6573206e6f74206b6e6f77207468656d3a207573652076302e342e30206f722061206e65776572206f6e65291a0d6b6565702e76312e436c65726b
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e436c65726b	\\x0000000000000001	\\x0a560a126b6565702e76312e436c65726b5374617465120e080112046e616d65180920015200120d0802120373756d180320015200121208031208617070726f766564180820015200120d080412036c6f67180920025200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e436c65726b2f417070726f76652f7265706c79	\\x0000000000000001	\\x0a560a126b6565702e76312e436c65726b5374617465120e080112046e616d65180920015200120d0802120373756d180320015200121208031208617070726f766564180820015200120d080412036c6f67180920025200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e436c65726b2f4f726465722f72657175657374	\\x0000000000000001	\\x0a210a126b6565702e76312e41646452657175657374120b080112016e180320015200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e436c65726b2f52656e616d652f7265706c79	\\x0000000000000001	\\x0a560a126b6565702e76312e436c65726b5374617465120e080112046e616d65180920015200120d0802120373756d180320015200121208031208617070726f766564180820015200120d080412036c6f67180920025200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e436c65726b2f52696e672f72657175657374	\\x0000000000000001	\\x0a210a126b6565702e76312e41646452657175657374120b080112016e180320015200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e436c65726b2f73657276696365	\\x0000000000000001	\\x1a81020a0d6b6565702e76312e436c65726b12090a07417070726f7665122b0a0347657432240a116964656d706f74656e63795f6c6576656c120f4e4f5f534944455f45464645435453121c0a054f7264657218012001320f0a0770726f6365737312047472756512080a0652656e616d6512190a0452696e671801320f0a076f6e655f77617912047472756518012a100a0821313a627974657312046e616d6550015a210a0864656c6976657279121544454c49564552595f45584143544c595f4f4e43455a0b0a067368617264731201325a1b0a05737461746512126b6565702e76312e436c65726b53746174655a120a04756e646f120a554e444f5f52454e4557
\\x6b6565702e76312e436c65726b	1	\\x74696d6564	\\x742f6e696768746c79	\\x0a440a0d6b6565702e76312e436c65726b120574696d65641a0452696e6722020801280340014a076e696768746c79820114302032202a202a202a20417369612f546f6b796f2880c09a9df7e0ddfc18308080bc8ac9d21338fd89b0fcadafcf8d04
\\x6b6565702e76312e436c65726b	1	\\x74696d6564	\\x742f6461746564	\\x0a350a0d6b6565702e76312e436c65726b120574696d65641a0452696e6722020803280340014a05646174656450eccbe4c3fd97c6ed2e28eccbe4c3fd97c6ed2e38ff89b0fcadafcf8d04
\\x6b6565702e76312e436c65726b	1	\\x74696d6564	\\x742f706175736564	\\x0a430a0d6b6565702e76312e436c65726b120574696d65641a0452696e6722020802280340014a06706175736564820114302031202a202a202a20417369612f546f6b796f120a20ffffffffffffffff7f288080b89794f8dcfc18308080bc8ac9d21338fe89b0fcadafcf8d04
\\x6b6565702e76312e436c65726b	0	\\x656e646564	\\x682f041b3d3e2a8e9eef	\\x0a0e1a054f72646572f8028080808008a0018eb8ec938fb0cbfc18c201e30108ff92b99e8fb0cbfc181227080120f6f5f7938fb0cbfc1828b2df87958fb0cbfc184206636861726765c80101b80201c00202122208022087bf8b958fb0cbfc1828c8fb90958fb0cbfc184204626f6f6bc80101b802031230080320879cf0968fb0cbfc1828aab4f1968fb0cbfc183086a1c8e5fd97c6ed2e4208617070726f76616cc80101b802051224080220c297bb9a8fb0cbfc1828d9b8ef9a8fb0cbfc18420666696e697368c80101b8020732320a060a0208031002120e0a08617070726f76616c12021004120a0a04626f6f6b12021001120c0a066368617267651202100d
\\x6b6565702e76312e436c65726b	0	\\x6661696c6564	\\x732f041b3d3e2a8e9ef3626f6f6b	\\xba0129080212022d3120a4afe79f8fb0cbfc1828aef5f19f8fb0cbfc18c80101b80203e202060a0400000000
\\x6b6565702e76312e436c65726b	0	\\x6661696c6564	\\x732f041b3d3e2a8e9ef3636861726765	\\xba012e0801120d227468652072656c656173652220aeb1ad9e8fb0cbfc1828e2f2e39f8fb0cbfc18c80101b80201c00202
\\x6b6565702e76312e436c65726b	0	\\x77616974696e67	\\x732f041b3d3e2a8e9ef1626f6f6b	\\xba012808021201352080befc9d8fb0cbfc1828feafe7a08fb0cbfc18c80101b80203e202060a0400000000
\\x6b6565702e76312e436c65726b	0	\\x77616974696e67	\\x732f041b3d3e2a8e9ef1636861726765	\\xba012e0801120d227468652072656c656173652220e9d9e4968fb0cbfc182881f9929d8fb0cbfc18c80101b80201c00202
\\x6b6565702e76312e436c65726b	0	\\x6661696c6564	\\x732f041b3d3e2a8e9ef3726566757365	\\xba01cf0108011aad010802121272656675736564206f6e20707572706f73652001325a0a362a6769746875622e636f6d2f63616a756e2d676f2f63616a756e2f696e7465726e616c2f7461736b2f70726f636573732e46696e616c1220353466633965303362646164366434643335623139346635393539306139653532370a132a6572726f72732e6572726f72537472696e671220353466633965303362646164366434643335623139346635393539306139653520c9a0aca58fb0cbfc1828c5c7eaa88fb0cbfc18c80101b80205c00206
\\x6b6565702e76312e436c65726b	0	\\x6661696c6564	\\x642f041b3d3e2a8e9ef3	\\x0a360a0d6b6565702e76312e436c65726b12066661696c65641a054f72646572220b08ffffffffffffffffff0128034001f802808080800812300801121b756e6b6e6f776e3a2072656675736564206f6e20707572706f7365180128cf8ba2aa8fb0cbfc1830eba0a616221d766f717073656b33776774326171796337776161686f7a796d7223313140f5b2e5ddaf344801a001c980a39e8fb0cbfc18b20106726566757365
\\x6b6565702e76312e436c65726b	0	\\x77616974696e67	\\x732f041b3d3e2a8e9ef1617070726f76616c	\\xba011c080320ccf99ba98fb0cbfc1830d582f4f7fd97c6ed2ec80101b80205
\\x6b6565702e76312e436c65726b	0	\\x77616974696e67	\\x702f041b3d3e2a8e9ef1	\\x0a2e0a0d6b6565702e76312e436c65726b120777616974696e671a054f726465722202080528034001f8028080808008221d766f717073656b33776774326171796337776161686f7a796d72233130a001f38bdc968fb0cbfc18a801d582f4f7fd97c6ed2e
\.


--
-- Data for Name: actors; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.actors (kind, shard, key, version, record) FROM stdin;
\\x63616a756e2e73746174652e76312e4b696e64	0	\\x6b696e6473	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e436c65726b	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e436c65726b2f417070726f76652f7265706c79	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e436c65726b2f4f726465722f72657175657374	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e436c65726b2f52656e616d652f7265706c79	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e436c65726b2f52696e672f72657175657374	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e436c65726b2f73657276696365	1	\\x
\\x63616a756e2e73746174652e76312e4b696e644665617475726573	0	\\x6b6565702e76312e436c65726b	2	\\x12100a0e696e6465782f21313a627974657312090a07696e6465782f2a12290a27736368656d612f343764356636336262363361633263373930353435363934616662653437373412100a0e6167656e64612f6661696c696e67
\\x63616a756e2e73746174652e76312e436c61696d	0	\\x31633330323833383031643639393930356165353336616632323966346130363665636561383236326331663135303232313539613031313162353266383265	1	\\x
\\x6b6565702e76312e436c65726b	1	\\x6e616d6564	1	\\x0a10496ba9d3b83a5a43000000000000000212050a03416e6e1a100a0821313a62797465731204416e6e001a030a012a2d01e4dd4c9203470a290801122508011210d16dde5e0ea5a4ae2abb58b9dc8787d61a050a03416e6e2a08d9d2e48bbb3d62e3121a766f717073656b33776774326171796337776161686f7a796d72
\\x6b6565702e76312e436c65726b	1	\\x72656e616d6564	2	\\x0a10496ba9d3b83a5a43000000000000000512080a06526f626572741a130a0821313a62797465731207526f62657274001a030a012a2d01fdf9a692034a0a2c08031228080312102864299bd8bbd375a9bda03a33e26ebe1a080a06526f626572742a08545cd9900e941383121a766f717073656b33776774326171796337776161686f7a796d72
\\x63616a756e2e73746174652e76312e436c61696d	0	\\x37366632356463323536386161306562386434393738313966333234323463323432346339623563613031656461323530663661306133343537643333363031	1	\\x
\\x6b6565702e76312e436c65726b	1	\\x74696d6564	4	\\x0a10496ba9d3b83a5a43000000000000000a20c6fa89da069203440a260807122208071210a48062b674cfec2b1500d719e5d614b61a0210012a08a7614728abc68e2d121a766f717073656b33776774326171796337776161686f7a796d72
\\x6b6565702e76312e436c65726b	0	\\x656e646564	6	\\x0a10496ba9d3b83a5a430000000000000015123d1003180122377468652072656c6561736520686173206368617267656420332c20616e64207468652072656c65617365206861732066696e69736865641a030a012afa011408ff92b99e8fb0cbfc1810ff92b99e8fb0cbfc182d01ad61299203400a220809121e080912104dccdc29217b94eac5416bf67a6facef2a084070cff0b5089701121a766f717073656b33776774326171796337776161686f7a796d72
\\x6b6565702e76312e436c65726b	0	\\x6661696c6564	5	\\x0a10496ba9d3b83a5a43000000000000001d120b10ffffffffffffffffff011a030a012a2d01146a419203400a22080b121e080b12100e6144c4218b9d143f4254ff71cb1ba12a0898369e83f697a86b121a766f717073656b33776774326171796337776161686f7a796d72
\\x6b6565702e76312e436c65726b	0	\\x77616974696e67	4	\\x0a10496ba9d3b83a5a430000000000000020120210051a030a012a2d01bbe0539203400a22080a121e080a1210db4dbed0cf930e755b151c7650586bc62a08a5453ae21be80b6f121a766f717073656b33776774326171796337776161686f7a796d72
\.


--
-- Data for Name: agendas; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.agendas (kind, shard, key, due, dead) FROM stdin;
\\x6b6565702e76312e436c65726b	1	\\x74696d6564	1799600399998	0
\\x6b6565702e76312e436c65726b	0	\\x656e646564	1800124358001	0
\\x6b6565702e76312e436c65726b	0	\\x6661696c6564	0	1
\\x6b6565702e76312e436c65726b	0	\\x77616974696e67	3376319558000	0
\.


--
-- Data for Name: collection_rows; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.collection_rows (owner, lead, name, value) FROM stdin;
\.


--
-- Data for Name: collections; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.collections (id, kind, shard, key, collection, key_text, gaps) FROM stdin;
\.


--
-- Data for Name: fences; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.fences (kind, shard, epoch, session) FROM stdin;
\\x63616a756e2e73746174652e76312e4b696e64	0	1	\\x6b696e6473
\\x63616a756e2e73746174652e76312e4b696e644665617475726573	0	1	\\x6665617475726573
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	1	\\x736368656d6173
\\x6b6565702e76312e436c65726b	1	1799519557715761981	\\x766f717073656b33776774326171796337776161686f7a796d72
\\x63616a756e2e73746174652e76312e436c61696d	0	1	\\x636c61696d73
\\x6b6565702e76312e436c65726b	0	1799519557917088573	\\x766f717073656b33776774326171796337776161686f7a796d72
\.


--
-- Data for Name: index_entries; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.index_entries (kind, index, value, key, shard) FROM stdin;
\\x6b6565702e76312e436c65726b	\\x21313a6279746573	\\x416e6e00	\\x6e616d6564	1
\\x6b6565702e76312e436c65726b	\\x2a	\\x	\\x6e616d6564	1
\\x6b6565702e76312e436c65726b	\\x2a	\\x	\\x72656e616d6564	1
\\x6b6565702e76312e436c65726b	\\x21313a6279746573	\\x526f6265727400	\\x72656e616d6564	1
\\x6b6565702e76312e436c65726b	\\x2a	\\x	\\x656e646564	0
\\x6b6565702e76312e436c65726b	\\x2a	\\x	\\x6661696c6564	0
\\x6b6565702e76312e436c65726b	\\x2a	\\x	\\x77616974696e67	0
\.


--
-- Data for Name: meta; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.meta (name, value) FROM stdin;
version	\\x35
additions	\\x3130
cluster	\\x6273366c64776b7970767a6f6b373576656174696b35737a6f62
format	\\x32
view 6b6565702e76312e436c65726b	\\x7b226b696e64223a226b6565702e76312e436c65726b222c22646566696e6974696f6e73223a5b22383063373730323962646534225d2c2273686f776e223a5b22436c65726b53746174653a31222c22436c65726b53746174653a32222c22436c65726b53746174653a33222c22436c65726b53746174653a34225d2c2275736564223a22383063373730323962646534222c226e616d6573223a5b225f63616a756e5f3830633737303239626465345f766172696e74222c225f63616a756e5f3830633737303239626465345f73697a65222c225f63616a756e5f3830633737303239626465345f736b6970222c225f63616a756e5f3830633737303239626465345f74657874222c225f63616a756e5f3830633737303239626465345f737472696e67222c225f63616a756e5f3830633737303239626465345f31222c225f63616a756e5f3830633737303239626465345f32225d2c22736368656d61223a226163746f7273222c22636f70696573223a747275657d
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
-- Name: actors_by_key; Type: INDEX; Schema: cajun; Owner: -
--

CREATE INDEX actors_by_key ON cajun.actors USING hash ((
CASE
    WHEN (octet_length(encode(key, 'escape'::text)) = octet_length(key)) THEN encode(key, 'escape'::text)
    ELSE cajun.key_of(key)
END)) WITH (fillfactor='100');


--
-- Name: collections_kind_key_text_idx; Type: INDEX; Schema: cajun; Owner: -
--

CREATE INDEX collections_kind_key_text_idx ON cajun.collections USING btree (kind, key_text);


--
-- Name: fences await_commits; Type: TRIGGER; Schema: cajun; Owner: -
--

CREATE TRIGGER await_commits AFTER UPDATE ON cajun.fences REFERENCING OLD TABLE AS replaced FOR EACH STATEMENT EXECUTE FUNCTION cajun.await_commits_v10();

ALTER TABLE cajun.fences ENABLE ALWAYS TRIGGER await_commits;


--
-- PostgreSQL database dump complete
--


