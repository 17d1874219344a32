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
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e426f6172642f73657276696365	\\x0000000000000001	\\x1ad6040a0e666f72756d2e76312e426f61726412070a05416c61726d12070a05436c6f736512060a044f70656e122c0a045265616432240a116964656d706f74656e63795f6c6576656c120f4e4f5f534944455f4546464543545312310a0953756d6d6172697a6532240a116964656d706f74656e63795f6c6576656c120f4e4f5f534944455f4546464543545312060a045472696d12070a0557726974651801221808011205706f7374732a0d0a036b657912066e756d626572221a080212076d656d626572732a0d0a036b6579120672656164657222240803120962795f617574686f722a150a036b6579120e617574686f722c206e756d626572223c08041206766973697473188080bc8ac9d2132a0d0a036b65791206617574686f722a090a0474696d651201322a0e0a0374746c1207323468306d3073220f0880808080021207686973746f72792a1f0a1021303a62797465732c313a6279746573120b686f6d652c207469746c652a1c0a0d303a62797465732c323a696e74120b686f6d652c20706f73747350015a210a0864656c6976657279121544454c49564552595f45584143544c595f4f4e43455a0f0a07686973746f72791204747275655a0c0a04686f6d651204736974655a160a07696e6465786573120b686f6d652c20706f7374735a1a0a04726f77731212666f72756d2e76312e426f617264526f77735a0b0a067368617264731201385a1c0a0573746174651213666f72756d2e76312e426f61726453746174655a120a04756e646f120a554e444f5f52454e45575a150a06756e69717565120b686f6d652c207469746c65
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e4d61696c6572	\\x0000000000000001	\\x0a360a11666f72756d2e76312e5265636569766564120f0801120566697273741803200252001210080212067365636f6e64180320025200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e4d61696c65722f4d61696c2f72657175657374	\\x0000000000000001	\\x0a460a0d666f72756d2e76312e506f73741210080112066e756d626572180320015200121008021206617574686f7218092001520012110803120770726f6772616d180920015200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e4d61696c65722f5072696e742f72657175657374	\\x0000000000000001	\\x0a460a0d666f72756d2e76312e506f73741210080112066e756d626572180320015200121008021206617574686f7218092001520012110803120770726f6772616d180920015200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e4d61696c65722f73657276696365	\\x0000000000000001	\\x1a87030a0f666f72756d2e76312e4d61696c6572122b0a0347657432240a116964656d706f74656e63795f6c6576656c120f4e4f5f534944455f45464645435453125c0a044d61696c18012a0e7b7374726963745f6f726465727d320d0a057175657565120474727565321a0a1271756575652e7374726963745f6f7264657212047472756532170a1172657472792e6d61785f6261636b6f6666120231731284010a055072696e74180120012a207b7374726963745f6f726465722c20726174652031303030207065722031737d320f0a0770726f63657373120474727565320d0a05717565756512047472756532190a0a71756575652e72617465120b3130303020706572203173321a0a1271756575652e7374726963745f6f72646572120474727565180150015a210a0864656c6976657279121544454c49564552595f45584143544c595f4f4e43455a0b0a067368617264731201385a1a0a0573746174651211666f72756d2e76312e52656365697665645a120a04756e646f120a554e444f5f52454e4557
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e526561646572	\\x0000000000000001	\\x0a360a11666f72756d2e76312e5265636569766564120f0801120566697273741803200252001210080212067365636f6e64180320025200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e5265616465722f416c6572742f72657175657374	\\x0000000000000001	\\x0a460a0d666f72756d2e76312e506f73741210080112066e756d626572180320015200121008021206617574686f7218092001520012110803120770726f6772616d180920015200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e5265616465722f486561722f72657175657374	\\x0000000000000001	\\x0a460a0d666f72756d2e76312e506f73741210080112066e756d626572180320015200121008021206617574686f7218092001520012110803120770726f6772616d180920015200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e5265616465722f73657276696365	\\x0000000000000001	\\x1afe010a0f666f72756d2e76312e526561646572123f0a05416c65727418012a0e7b6d61785f6c656e67746820317d320d0a05717565756512047472756532150a1071756575652e6d61785f6c656e677468120131122b0a0347657432240a116964656d706f74656e63795f6c6576656c120f4e4f5f534944455f4546464543545312190a04486561721801320f0a076f6e655f776179120474727565180150015a210a0864656c6976657279121544454c49564552595f45584143544c595f4f4e43455a0b0a067368617264731201385a1a0a0573746174651211666f72756d2e76312e52656365697665645a120a04756e646f120a554e444f5f52454e4557
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e53697465	\\x0000000000000001	\\x0a250a12666f72756d2e76312e536974655374617465120f08011205706f737473180320015200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e536974652f436f756e742f7265706c79	\\x0000000000000001	\\x0a250a12666f72756d2e76312e536974655374617465120f08011205706f737473180320015200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e536974652f73657276696365	\\x0000000000000001	\\x1ab8010a0d666f72756d2e76312e5369746512070a05436f756e74122b0a0347657432240a116964656d706f74656e63795f6c6576656c120f4e4f5f534944455f45464645435453180150015a210a0864656c6976657279121544454c49564552595f45584143544c595f4f4e43455a0c0a04686f6d651204736974655a0b0a067368617264731201385a1b0a0573746174651212666f72756d2e76312e5369746553746174655a120a04756e646f120a554e444f5f52454e4557
\\x666f72756d2e76312e526561646572	2	\\x736c6f77	\\x712f416c657274	\\xca02120a0418013001280130b49d9ff9bdb0cbfc18
\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	\\x722f0000000200000000	\\x
\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	\\x722f2000000000000000	\\x7801
\\x666f72756d2e76312e426f617264	4	\\x61636d652f6661696c696e67	\\x722f2000000000000000	\\x7801
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f626c6f636b6564	\\x722f2000000000000000	\\x7801
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	\\x722f0000000200000000	\\x
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	\\x722f2000000000000000	\\x7801
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783452e	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408041203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393032c002cdc4dadebfb0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x712f4d61696c	\\xca02160a0410011801100f280130cda5f5d1bdb0cbfc18680f
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x712f5072696e74	\\xca02210a0f08011001180120e807288094ebdc03100f280130addae6d4bdb0cbfc18680f
\\x666f72756d2e76312e426f617264	4	\\x61636d652f636c6f736564	\\x722f2000000000000000	\\x
\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	\\x722f0000000100000000	\\x
\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	\\x722f0000000300000000	\\x
\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	\\x722f0000000400000000	\\x18f4adf9e2af34288080bc8ac9d213
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834527	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408011203616e6e1a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533383932c00298be9a92bfb0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834528	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408011203616e6e1a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533383933c002e09f9996bfb0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783454e	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408141203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393530c002d29bc380c1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834529	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408021203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533383935c002b1c98daebfb0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783452a	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408021203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533383936c00283f784c3bfb0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783452b	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408031203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533383938c002a7a3f0cebfb0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783452d	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408041203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393031c002dfe1a2dcbfb0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783454f	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408151203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393532c002ace2de89c1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834590	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408351203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303439c002fbe9b0fdc2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834557	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408191203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393634c002a186cca1c1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834558	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408191203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393635c002f7d89da2c1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834573	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408271203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303036c002ece5a585c2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834596	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408381203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303538c002a2d1fb8cc3b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x632f40666f72756d2e76312e426f6172642f34	\\x08af9494e1c8a4cf8d04122608af9494e1c8a4cf8d0412102905399cee44b96ac7f05c7ddd3017b62a08e1080c8ef7c912af122608b19494e1c8a4cf8d041210d2319c047faac5f269b7953c56446a6e2a08d72233905b17c14d122608b29494e1c8a4cf8d04121084e3b48bf77f232383c327420f5056e72a08d72233905b17c14d
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783452c	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408031203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533383939c0029e8ef4d0bfb0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834533	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408071203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393130c002a3cf84fabfb0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834534	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408071203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393131c002f183fd82c0b0cbfc18
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	\\x732f041b3d632c60b00e7072696e74	\\xba015e080120adb3a6b7c4b0cbfc1848027a480a3a080212197072696e743a206661696c696e67206f6e20707572706f7365180120f4f1d3abc5b0cbfc1828c9988dbec4b0cbfc1830f3bfc66d5001109d93dcd1c4b0cbfc181802c80101b80203
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783452f	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408051203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393034c002acfec4e3bfb0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834530	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408051203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393035c002a9aec0eabfb0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834531	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408061203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393037c00285eef7eabfb0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834532	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408061203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393038c002fd84f0ebbfb0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783453b	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214080b1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393232c002b292bea0c0b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834535	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408081203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393133c0028186c484c0b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834536	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408081203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393134c002d8ca928cc0b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834537	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408091203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393136c002d9aadc90c0b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834538	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408091203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393137c0028ad48892c0b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834539	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214080a1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393139c002ec97cb98c0b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783453a	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214080a1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393230c002cacff69ac0b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783453c	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214080b1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393233c002aeeaa1b7c0b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834542	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214080e1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393332c002d1ce91d0c0b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834543	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214080f1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393334c002dceaf9d5c0b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834545	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408101203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393337c002a1e6d0e2c0b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834546	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408101203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393338c002b29af7e5c0b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834547	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408111203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393430c002e8c299e9c0b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834549	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408121203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393433c002bcc3abf0c0b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783457a	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214082a1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303136c002c6dee0aac2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	\\x732f041b3d632c60b0116e6f7465	\\xba011c080220bd8f8bb3c4b0cbfc1828e7c4f8bdc4b0cbfc18c80101b80201
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783453d	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214080c1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393235c002f19282bec0b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783453e	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214080c1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393236c002f5b3bfc0c0b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783453f	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214080d1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393238c002da8384c3c0b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834540	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214080d1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393239c002888d90c5c0b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834541	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214080e1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393331c002bb9bc9c7c0b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834544	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214080f1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393335c002869c87dec0b0cbfc18
\\x666f72756d2e76312e4d61696c6572	1	\\x7a6574612f616c61726d6564	\\x712f5072696e74	\\xca021f0a0f08011001180120e807288094ebdc034a0c08cfabdc8bccb0cbfc181001
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834548	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408111203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393431c002b5bba7efc0b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783454b	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408131203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393436c002d3aaf7f6c0b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834559	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214081a1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393637c002e0eab0a6c1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783455a	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214081a1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393638c002a28dfdaec1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783455f	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214081d1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393736c002b694f9bcc1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834560	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214081d1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393737c002cdacefc0c1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834570	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408251203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303031c002dbd5e5f7c1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834571	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408261203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303033c00281b3a082c2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834572	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408261203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303034c002d9c3b184c2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783454a	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408121203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393434c002d5d0daf3c0b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783454c	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408131203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393437c0028dd1cafac0b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783454d	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408141203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393439c002bc98cffdc0b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834550	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408151203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393533c002b4f3848dc1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834551	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408161203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393535c002db818590c1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834552	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408161203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393536c002fdfbf394c1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834553	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408171203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393538c002d1c3be95c1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834554	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408171203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393539c002a4e4dc96c1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834555	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408181203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393631c002f6f0f697c1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834556	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408181203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393632c002f480919cc1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834561	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214081e1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393739c002c8f2dec4c1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783456f	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408251203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303030c002e2cf90f6c1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834574	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408271203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303037c002c3fee28ac2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783455b	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214081b1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393730c002bdcdc0b0c1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783455c	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214081b1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393731c002c3e3d5b1c1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783455d	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214081c1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393733c00298b59eb5c1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783455e	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214081c1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393734c002fcad94b7c1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834562	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214081e1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393830c002f983c0c9c1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834563	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214081f1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393832c002facdf6ccc1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834568	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408211203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393839c002c3c4b1dec1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834569	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408221203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393931c002f7a6bce1c1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783456a	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408221203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393932c002f8f09de4c1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783456e	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408241203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393938c00289dcebf1c1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834564	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214081f1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393833c0028fdcd2cfc1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834565	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408201203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393835c002a6aeced2c1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834566	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408201203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393836c002d197e4d4c1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834567	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408211203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393838c0028c8789d8c1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783456b	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408231203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393934c002f3b997e8c1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783456c	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408231203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393935c002d6f2e9e9c1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783456d	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408241203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323533393937c002fca5d3efc1b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783457b	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214082b1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303138c002c2b7a5b0c2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834575	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408281203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303039c0028ae8fc92c2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834576	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408281203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303130c002b4d8fd96c2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834578	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408291203616e6e1a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303133c00289e395a4c2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834579	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214082a1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303135c00295e6a8a6c2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783457c	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214082b1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303139c002e5ffaab3c2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783457f	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214082d1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303234c002bef9f8b7c2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834580	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214082d1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303235c002a4e8b2b8c2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834581	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214082e1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303237c00298b3c2bac2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783458f	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408351203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303438c002d3e4ebf7c2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834591	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408361203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303531c00299a7a880c3b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834592	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408361203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303532c0029eb7a085c3b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834593	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408371203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303534c002f3d3bd87c3b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834599	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214083a1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303633c002e1f4d89bc3b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d72678345a5	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408401203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303831c00285e186c3c3b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834577	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408291203616e6e1a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303132c0029d8ec59cc2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x722f53707c4e00000000	\\x
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x722f68320d2800000000	\\x
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	\\x712f4d61696c	\\xca02060a0410011801
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	\\x632f40666f72756d2e76312e426f6172642f34	\\x08ba9494e1c8a4cf8d04122608ba9494e1c8a4cf8d0412101d3e499b4aa91f5a756a0616c1fd9bc42a08cfa581f57346ce03122608bb9494e1c8a4cf8d0412109dd66e017106e01fc0f62cd1e99780db2a08cfa581f57346ce03
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783457d	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214082c1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303231c0028180b8b6c2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783457e	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214082c1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303232c00290d2b2b7c2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834588	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408311203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303337c002ad95b1e8c2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834589	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408321203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303339c002d3ee9de9c2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783458a	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408321203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303430c002ce84a8ecc2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783458b	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408331203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303432c002e1f6a6edc2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834582	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214082e1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303238c002e5bbeacfc2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834583	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214082f1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303330c0028bbecedbc2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834584	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214082f1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303331c002f69ac2ddc2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834585	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408301203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303333c002f9b297e1c2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834586	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408301203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303334c002b99d81e4c2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834587	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408311203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303336c002d0b594e6c2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783458c	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408331203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303433c002fb81e5eec2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783458d	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408341203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303435c002b7a5c8f0c2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783458e	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408341203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303436c002ef87fef3c2b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834597	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408391203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303630c002d1adad96c3b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834594	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408371203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303535c002f5f08689c3b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834595	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408381203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303537c002a3ccdb8bc3b0cbfc18
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	\\x772f041b3d632c60b00b	\\x0a5e0a0f666f72756d2e76312e4d61696c6572120c61636d652f6661696c696e671a044d61696c221408031203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534313338c002bfc0eb8ec4b0cbfc18
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	\\x682f041b3d632c60b004	\\x0a0e1a055072696e74f8028080808008a001d2c9daffc3b0cbfc18c2017208dea1df97c4b0cbfc181222080220d0e98a84c4b0cbfc18288db3e48bc4b0cbfc1842046e6f7465c80101b802011226080120fdc7b192c4b0cbfc1828fef6e395c4b0cbfc1842057072696e74c80101b80203c00204321a0a180a1408011203616e6e1a0b7468652072656c656173651014
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	\\x772f041b3d632c60b00f	\\x0a5e0a0f666f72756d2e76312e4d61696c6572120c7a6574612f626c6f636b65641a044d61696c221408031203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f36222440666f72756d2e76312e426f6172642f3623323935383937343731323333353830303337c002a6d3f79cc4b0cbfc18
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	\\x772f041b3d632c60b010	\\x0a590a0f666f72756d2e76312e4d61696c6572120c7a6574612f626c6f636b65641a055072696e74221408031203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f36222440666f72756d2e76312e426f6172642f3623323935383937343731323333353830303338c002c8ffc3a6c4b0cbfc18
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	\\x682f041b3d632c60b008	\\x0a0e1a055072696e74f8028080808008a001f1b48689c4b0cbfc18c2017208efdb89adc4b0cbfc181222080220a695988cc4b0cbfc1828a8e4ec96c4b0cbfc1842046e6f7465c80101b802011226080120b1e4c9a6c4b0cbfc1828b48a82adc4b0cbfc1842057072696e74c80101b80203c00204321a0a180a1408011203616e6e1a0b7468652072656c656173651014
\\x666f72756d2e76312e526561646572	2	\\x736c6f77	\\x772f041b3d03281a9ce5	\\x0a3f0a0f666f72756d2e76312e5265616465721204736c6f771a05416c65727422020801280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1240666f72756d2e76312e426f6172642f362a2240666f72756d2e76312e5265616465722f736c6f772f416c6572742f40666f72756d2e76312e426f6172642f362a23323935383937343731323333353830303339c002bb918ab2c4b0cbfc18
\\x666f72756d2e76312e4d61696c6572	2	\\x61636d652f636c6f736564	\\x712f5072696e74	\\xca021f0a0f08011001180120e807288094ebdc034a0c08b3fedbebcbb0cbfc181001
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	\\x702f041b3d632c60b00e	\\x0a600a0f666f72756d2e76312e4d61696c6572120c61636d652f6661696c696e671a055072696e74221408021203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001f8028080808008123a080212197072696e743a206661696c696e67206f6e20707572706f7365180120f4f1d3abc5b0cbfc1828c9988dbec4b0cbfc1830f3bfc66d5001222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534313336a001ba86e997c4b0cbfc18c002aec0d48bc4b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783459d	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214083c1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303639c002c598c7a5c3b0cbfc18
\\x666f72756d2e76312e426f617264	4	\\x61636d652f6661696c696e67	\\x722f0000000100000000	\\x
\\x666f72756d2e76312e426f617264	4	\\x61636d652f6661696c696e67	\\x722f0000000300000000	\\x
\\x666f72756d2e76312e426f617264	4	\\x61636d652f6661696c696e67	\\x722f0000000400000000	\\x18fcb7f9e2af34288080bc8ac9d213
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	\\x772f041b3d632c60b005	\\x0a5e0a0f666f72756d2e76312e4d61696c6572120c61636d652f6661696c696e671a044d61696c221408021203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031232080312126661696c696e67206f6e20707572706f736520ca9c8ffdc5b0cbfc1828b2c4f188c4b0cbfc1830a7b19df40150011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534313335c00284f68e84c4b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d7267834598	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408391203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303631c002d5c6c798c3b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783459b	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214083b1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303636c002bbefe0a1c3b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783459e	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214083c1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303730c002c092c6abc3b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d72678345a0	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214083d1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303733c00280ddb1b2c3b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d72678345a1	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214083e1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303735c002ffe3b8b7c3b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d72678345a2	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214083e1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303736c002b4c787bcc3b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d72678345a3	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214083f1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303738c002b09ea0bdc3b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d72678345a4	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214083f1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303739c002edbcd0c0c3b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783459a	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214083a1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303634c002b5a2e49ec3b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783459c	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214083b1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303637c002eab2e4a4c3b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d726783459f	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214083d1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303732c002d192c7acc3b0cbfc18
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	\\x772f041b3d632c60b00c	\\x0a590a0f666f72756d2e76312e4d61696c6572120c61636d652f6661696c696e671a055072696e74221408031203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534313339c002c5fea892c4b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d72678345a6	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408401203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303832c00283bda5c4c3b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d72678345a7	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408411203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303834c002969ca2c6c3b0cbfc18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f041b3d72678345a8	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408411203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303835c00295f694c7c3b0cbfc18
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	\\x712f5072696e74	\\xca022d0a0f08011001180120e807288094ebdc034a0c08cb8df2d6c9b0cbfc1810014a0c08d9cac2d1cbb0cbfc181002
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f626c6f636b6564	\\x722f0000000100000000	\\x
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f626c6f636b6564	\\x722f0000000300000000	\\x
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f626c6f636b6564	\\x722f0000000400000000	\\x18b0b8f9e2af34288080bc8ac9d213
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	\\x712f4d61696c	\\xca02060a0410011801
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	\\x632f40666f72756d2e76312e426f6172642f36	\\x0885b8c1f6eaa5cf8d0412260885b8c1f6eaa5cf8d0412101d3e499b4aa91f5a756a0616c1fd9bc42a08cfa581f57346ce0312260886b8c1f6eaa5cf8d0412109dd66e017106e01fc0f62cd1e99780db2a08cfa581f57346ce03
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	\\x712f5072696e74	\\xca022d0a0f08011001180120e807288094ebdc034a0c08848da3e0c9b0cbfc1810014a0c0896c5ebe6cbb0cbfc181002
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	\\x642f041b3d632c60b00a	\\x0a5e0a0f666f72756d2e76312e4d61696c6572120c7a6574612f626c6f636b65641a044d61696c221408021203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc03122208011212626c6f636b6564206f6e20707572706f7365288680e890c4b0cbfc1850011a1140666f72756d2e76312e426f6172642f36222440666f72756d2e76312e426f6172642f362332393538393734373132333335383030333440d3a1e6ddaf344801c00296e89b8cc4b0cbfc18
\\x666f72756d2e76312e4d61696c6572	2	\\x61636d652f636c6f736564	\\x712f4d61696c	\\xca02060a0410011801
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	\\x722f0000000100000000	\\x
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	\\x722f0000000300000000	\\x
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	\\x722f0000000400000000	\\x1880b9f9e2af34288080bc8ac9d213
\\x666f72756d2e76312e4d61696c6572	2	\\x61636d652f636c6f736564	\\x632f40666f72756d2e76312e426f6172642f34	\\x08bd9494e1c8a4cf8d04122608bd9494e1c8a4cf8d04121019e9edd01657309769b089b6ad0456312a089cdbb73c459b361d122608be9494e1c8a4cf8d0412108517e707228d65924b11b70410ebb4e22a089cdbb73c459b361d
\\x666f72756d2e76312e526561646572	6	\\x616e6e	\\x712f416c657274	\\xca02060a0418013001
\\x666f72756d2e76312e4d61696c6572	1	\\x7a6574612f616c61726d6564	\\x712f4d61696c	\\xca02060a0410011801
\\x666f72756d2e76312e4d61696c6572	1	\\x7a6574612f616c61726d6564	\\x632f40666f72756d2e76312e426f6172642f36	\\x088bb8c1f6eaa5cf8d041226088bb8c1f6eaa5cf8d04121019e9edd01657309769b089b6ad0456312a089cdbb73c459b361d1226088cb8c1f6eaa5cf8d0412108517e707228d65924b11b70410ebb4e22a089cdbb73c459b361d
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	\\x732f041b3d632c60b00e6e6f7465	\\xba011c080220eaa2e59cc4b0cbfc1828e599a1adc4b0cbfc18c80101b80201
\\x666f72756d2e76312e526561646572	2	\\x736c6f77	\\x772f041b3d03281a9ce6	\\x0a3f0a0f666f72756d2e76312e5265616465721204736c6f771a05416c65727422020802280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1240666f72756d2e76312e426f6172642f362a2240666f72756d2e76312e5265616465722f736c6f772f416c6572742f40666f72756d2e76312e426f6172642f362a23323935383937343731323333353830303430c0029ae9c9bfc4b0cbfc18
\\x666f72756d2e76312e4d61696c6572	2	\\x61636d652f636c6f736564	\\x682f041b3d1dab0032e9	\\x0a0e1a055072696e74f8028080808008a001f9caa4afc4b0cbfc18c201720884cbf2cac4b0cbfc181222080220d4da8cb8c4b0cbfc1828a0b4a2c2c4b0cbfc1842046e6f7465c80101b802011226080120b4cbdac7c4b0cbfc18288182f4c9c4b0cbfc1842057072696e74c80101b80203c00204321a0a180a1408011203616e6e1a0b7468652072656c656173651014
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	\\x732f041b3d632c60b0117072696e74	\\xba01cf0108011aad0108021212626c6f636b6564206f6e20707572706f73652001325a0a362a6769746875622e636f6d2f63616a756e2d676f2f63616a756e2f696e7465726e616c2f7461736b2f70726f636573732e46696e616c1220313463636236383730366636373265363939663431383631346536613936636432370a132a6572726f72732e6572726f72537472696e671220313463636236383730366636373265363939663431383631346536613936636420a2a3a2ccc4b0cbfc1828def9c4d1c4b0cbfc18c80101b80203c00204
\\x666f72756d2e76312e526561646572	2	\\x736c6f77	\\x772f041b3d03281a9ce7	\\x0a3f0a0f666f72756d2e76312e5265616465721204736c6f771a05416c65727422020803280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1240666f72756d2e76312e426f6172642f362a2240666f72756d2e76312e5265616465722f736c6f772f416c6572742f40666f72756d2e76312e426f6172642f362a23323935383937343731323333353830303431c002cbd7e7e0c4b0cbfc18
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	\\x642f041b3d632c60b011	\\x0a600a0f666f72756d2e76312e4d61696c6572120c7a6574612f626c6f636b65641a055072696e74221408021203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001f802808080800812320801121b756e6b6e6f776e3a20626c6f636b6564206f6e20707572706f7365180128cca1c5e0c4b0cbfc1830c7f9d5195001222440666f72756d2e76312e426f6172642f362332393538393734373132333335383030333540faa2e6ddaf344801a001bea692adc4b0cbfc18b201057072696e74c002c497a995c4b0cbfc18
\\x666f72756d2e76312e4d61696c6572	1	\\x7a6574612f616c61726d6564	\\x682f041b3d7f007a76e3	\\x0a0e1a055072696e74f8028080808008a00191ae83d2c4b0cbfc18c201720885bafeeec4b0cbfc18122208022092b6aae4c4b0cbfc1828cfdadbe8c4b0cbfc1842046e6f7465c80101b802011226080120a289d8ecc4b0cbfc18288ce8f2eec4b0cbfc1842057072696e74c80101b80203c00204321a0a180a1408011203616e6e1a0b7468652072656c656173651014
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
\\x63616a756e2e73746174652e76312e4b696e644665617475726573	0	\\x666f72756d2e76312e4d61696c6572	2	\\x12090a07696e6465782f2a12290a27736368656d612f386433343438343561333561626534613763393330396432343033306233376512100a0e6167656e64612f6661696c696e67
\\x63616a756e2e73746174652e76312e4b696e644665617475726573	0	\\x666f72756d2e76312e53697465	2	\\x12090a07696e6465782f2a12290a27736368656d612f636233303631346332666632656363323730383834613366663431313462653412100a0e6167656e64612f6661696c696e67
\\x63616a756e2e73746174652e76312e4b696e644665617475726573	0	\\x666f72756d2e76312e526561646572	2	\\x12090a07696e6465782f2a12290a27736368656d612f386433343438343561333561626534613763393330396432343033306233376512100a0e6167656e64612f6661696c696e67
\\x63616a756e2e73746174652e76312e4b696e644665617475726573	0	\\x666f72756d2e76312e426f617264	2	\\x12180a16696e6465782f21303a62797465732c313a627974657312090a07696e6465782f2a12150a13696e6465782f303a62797465732c323a696e7412240a22696e6465782f74746c206f6620636f6c6c656374696f6e20343a20323468306d307312290a27736368656d612f386634663361366663646634653937393839326130666234333938626232626512100a0e6167656e64612f6661696c696e67
\\x63616a756e2e73746174652e76312e436c61696d	4	\\x32303130613735363362663061646663356435636536383939646233313065666433353331333163663232336361663862356365396362323331366633316163	1	\\x
\\x63616a756e2e73746174652e76312e436c61696d	4	\\x64313232386638303337663336313461663334316635643866643837613662666661383765323931643438313235633266333636333332333266353566316631	1	\\x
\\x63616a756e2e73746174652e76312e436c61696d	6	\\x34313533303936653539356138646361616161306538633464376338333961326465343237363866343064636531333137323461343738373038323737653566	1	\\x
\\x63616a756e2e73746174652e76312e436c61696d	6	\\x61336361323465336637376431663832316136333130356639663336326134333265623162663865396562353162616236336533333463363838336365353535	1	\\x
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	13	\\x0a10262e51b084f32813000000000000029812070a0101120201021a030a012afa011408efdb89adc4b0cbfc1810efdb89adc4b0cbfc182d011db379
\\x666f72756d2e76312e53697465	6	\\x7a657461	4	\\x0a10262e51b084f328130000000000000272120208041a030a012a2d013928e2
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	11	\\x0a10262e51b084f3281300000000000002a4120a0a06416c61726d7310011a1e0a0d303a62797465732c323a696e74120d7a6574610080000000000000011a200a1021303a62797465732c313a6279746573120c7a65746100416c61726d73001a030a012a2d017448579203580a3a08bb01123508bb0112102fee830c84edd53c8ee10268bc0f992b1a1408011203616e6e1a0b7468652072656c656173652a08e3f05845419c4b78121a71336c7573666f62366564757a6d6771697933366a346a366270aa01080880808080101001aa010c088080808080808080201002
\\x666f72756d2e76312e426f617264	4	\\x61636d652f6661696c696e67	12	\\x0a10262e51b084f32813000000000000026712080a0448656c7010031a1e0a0d303a62797465732c323a696e74120d61636d650080000000000000031a1e0a1021303a62797465732c313a6279746573120a61636d650048656c70001a030a012a2d0141e9b79203580a3a08ad01123508ad0112105d0066a7f3f7e860df8829501b656cb21a1408031203626f621a0b7468652072656c656173652a086809b2e3e00e048e121a71336c7573666f62366564757a6d6771697933366a346a366270aa01080880808080101003aa010c088080808080808080201004
\\x666f72756d2e76312e526561646572	2	\\x736c6f77	5	\\x0a10262e51b084f3281300000000000002a312030a01011a030a012a2d0154838292034c0a360889b8c1f6eaa5cf8d0412140889b8c1f6eaa5cf8d04120895a27f9ca9dd66d31214088ab8c1f6eaa5cf8d04120895a27f9ca9dd66d3121240666f72756d2e76312e426f6172642f362a9203440a260803122208031210feac5e4171cc02aa9b9c12c0a54c28541a0210012a08306fa1001510512f121a71336c7573666f62366564757a6d6771697933366a346a366270
\\x666f72756d2e76312e426f617264	4	\\x61636d652f636c6f736564	7	\\x0a10262e51b084f3281300000000000002a720d5fa89da069203420a2408db01121f08db01121099e01fb5fac51c255e570467284642d32a080000000000000000121a71336c7573666f62366564757a6d6771697933366a346a366270aa010c088080808080808080201003
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f626c6f636b6564	11	\\x0a10262e51b084f32813000000000000027912080a044e65777310031a1e0a0d303a62797465732c323a696e74120d7a6574610080000000000000031a1e0a1021303a62797465732c313a6279746573120a7a657461004e657773001a030a012a2d012af4489203580a3a08b301123508b30112105d0066a7f3f7e860df8829501b656cb21a1408031203626f621a0b7468652072656c656173652a086809b2e3e00e048e121a71336c7573666f62366564757a6d6771697933366a346a366270aa01080880808080101003aa010c088080808080808080201004
\\x666f72756d2e76312e526561646572	1	\\x657665	80	\\x0a10262e51b084f32813000000000000022012520a500102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f501a030a012a2d017930db92034c0a3608ad9494e1c8a4cf8d04121408ad9494e1c8a4cf8d041208ffb9711c9c2d1e6d121408b09494e1c8a4cf8d041208ffb9711c9c2d1e6d121240666f72756d2e76312e426f6172642f342a
\\x666f72756d2e76312e53697465	4	\\x61636d65	84	\\x0a10262e51b084f32813000000000000025a120208541a030a012a2d0115a1b3
\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	149	\\x0a10262e51b084f32813000000000000026012080a044e65777310501a1e0a0d303a62797465732c323a696e74120d61636d650080000000000000501a1e0a1021303a62797465732c313a6279746573120a61636d65004e657773001a030a012a2d01bc757a9203420a2408b701121f08b701121083c9f66b96cb7c200dca947b71f7fa502a0839f082478303f360121a71336c7573666f62366564757a6d6771697933366a346a366270aa01080880808080101050aa010c088080808080808080201052
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	162	\\x0a10262e51b084f32813000000000000024820d3fa89da069203440a2608021222080212103c62112a1d6b4ede2ce2808c7417dd561a0210012a08ffc9fc0b06531d13121a71336c7573666f62366564757a6d6771697933366a346a366270
\\x666f72756d2e76312e4d61696c6572	2	\\x61636d652f636c6f736564	8	\\x0a10262e51b084f32813000000000000028b12060a01011201011a030a012afa01140884cbf2cac4b0cbfc181084cbf2cac4b0cbfc182d013d40a8
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	16	\\x0a10262e51b084f32813000000000000029a12070a0101120201021a030a012afa011408dea1df97c4b0cbfc1810dea1df97c4b0cbfc182d011a5dbb
\\x666f72756d2e76312e526561646572	6	\\x616e6e	7	\\x0a10262e51b084f3281300000000000002a112080a010112030102031a030a012a2d01325bc892034c0a360889b8c1f6eaa5cf8d0412140889b8c1f6eaa5cf8d04120895a27f9ca9dd66d31214088ab8c1f6eaa5cf8d04120895a27f9ca9dd66d3121240666f72756d2e76312e426f6172642f362a
\\x666f72756d2e76312e4d61696c6572	1	\\x7a6574612f616c61726d6564	7	\\x0a10262e51b084f3281300000000000002a512060a01011201011a030a012afa01140885bafeeec4b0cbfc181085bafeeec4b0cbfc182d019c1477
\.


--
-- Data for Name: agendas; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.agendas (kind, shard, key, due, dead) FROM stdin;
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	1	0
\\x666f72756d2e76312e526561646572	2	\\x736c6f77	1	0
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	1	0
\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	1799530370804	0
\\x666f72756d2e76312e426f617264	4	\\x61636d652f6661696c696e67	1799530372092	0
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f626c6f636b6564	1799530372144	0
\\x666f72756d2e76312e4d61696c6572	2	\\x61636d652f636c6f736564	1800124373001	0
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	1	2
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	1799530372224	0
\\x666f72756d2e76312e4d61696c6572	1	\\x7a6574612f616c61726d6564	1800124373001	0
\\x666f72756d2e76312e426f617264	4	\\x61636d652f636c6f736564	1799609574001	0
\.


--
-- Data for Name: collection_rows; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.collection_rows (owner, lead, name, value) FROM stdin;
1799519570631892	-1912229941097791488	\\x65766500	\\x0a03657665
1799519570632800	1	\\x8000000000000001	\\x0801120c08d2fa89da0610f7bfc687021a046f6c67612a044f70656e321c71336c7573666f62366564757a6d6771697933366a346a36627023344a130a057469746c65120222221a06224e657773224a220a0e6d656d626572735b22657665225d1a107b22726561646572223a22657665227d
1799519570657697	1	\\x8000000000000001	\\x0801120c08d2fa89da0610b2939eb7021a046f6c67612a044f70656e321c71336c7573666f62366564757a6d6771697933366a346a36627023354a130a057469746c65120222221a062248656c7022
1799519570721131	1	\\x8000000000000001	\\x0801120c08d2fa89da0610e1eebdce021a046f6c67612a044f70656e321c71336c7573666f62366564757a6d6771697933366a346a36627023364a130a057469746c65120222221a06224e65777322
1799519570742549	-2202702221458538496	\\x616e6e00	\\x0a03616e6e
1799519570742549	-906226868116520960	\\x736c6f7700	\\x0a04736c6f77
1799519570745936	1	\\x8000000000000001	\\x0801120c08d2fa89da0610fba8c4e0021a046f6c67612a044f70656e321c71336c7573666f62366564757a6d6771697933366a346a36627023374a150a057469746c65120222221a0822416c61726d73224a220a0e6d656d626572735b22616e6e225d1a107b22726561646572223a22616e6e227d4a240a0f6d656d626572735b22736c6f77225d1a117b22726561646572223a22736c6f77227d
1799519570833786	-2202702219311054848	\\x616e6e008000000000000001	\\x08011203616e6e1a0b7468652072656c65617365
1799519570632800	2	\\x8000000000000002	\\x0802120c08d2fa89da0610d1ba9282031a046f6c67612a055772697465321c71336c7573666f62366564757a6d6771697933366a346a36627023393a186535623038303239383631363136653737346233336332614a0d0a05706f7374731201301a01314a410a08706f7374735b315d1a357b226e756d626572223a2231222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22616e6e222c20315d1a357b226e756d626572223a2231222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22616e6e225d1a367b22617574686f72223a22616e6e222c226174223a22323032372d30312d30395431383a33323a35302e3830343530393935375a227d
1799519570833786	-2130376344435949568	\\x626f62008000000000000002	\\x08021203626f621a0b7468652072656c65617365
1799519570632800	3	\\x8000000000000003	\\x0803120c08d2fa89da0610a2e99091031a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702331313a183466613632306266306461653166643738386535383366344a0d0a05706f7374731201311a01324a410a08706f7374735b325d1a357b226e756d626572223a2232222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20325d1a357b226e756d626572223a2232222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35302e3834303934323934355a227d
1799519570833786	-2130376344435949568	\\x626f62008000000000000003	\\x08031203626f621a0b7468652072656c65617365
1799519570833427	12	\\x800000000000000c	\\x080c1203626f621a0b7468652072656c65617365
1799519570632800	4	\\x8000000000000004	\\x0804120c08d2fa89da0610b68d9dbb031a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702331333a183764323864353966343936373432303231303364303564644a0d0a05706f7374731201321a01334a410a08706f7374735b335d1a357b226e756d626572223a2233222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20335d1a357b226e756d626572223a2233222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35302e3932393136303938325a227d
1799519570833786	-2130376344435949568	\\x626f62008000000000000004	\\x08041203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f6200800000000000000c	\\x080c1203626f621a0b7468652072656c65617365
1799519570632800	5	\\x8000000000000005	\\x0805120c08d2fa89da061099978ecf031a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702331353a183861313333393238653337316336653335656462396539644a0d0a05706f7374731201331a01344a410a08706f7374735b345d1a357b226e756d626572223a2234222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20345d1a357b226e756d626572223a2234222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35302e3937313030393137385a227d
1799519570833786	-2130376344435949568	\\x626f62008000000000000005	\\x08051203626f621a0b7468652072656c65617365
1799519570833427	23	\\x8000000000000017	\\x08171203626f621a0b7468652072656c65617365
1799519570632800	6	\\x8000000000000006	\\x0806120c08d2fa89da0610e3b8d6d9031a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702331373a183734383463663061373234646464386634316664333165384a0d0a05706f7374731201341a01354a410a08706f7374735b355d1a357b226e756d626572223a2235222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20355d1a357b226e756d626572223a2235222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35302e3939333037363938315a227d
1799519570833786	-2130376344435949568	\\x626f62008000000000000006	\\x08061203626f621a0b7468652072656c65617365
1799519570632800	13	\\x800000000000000d	\\x080d120b08d3fa89da06108feb96471a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702333313a183838666464636434633065386237363033373133316533624a0f0a05706f737473120231311a0231324a430a09706f7374735b31325d1a367b226e756d626572223a223132222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2031325d1a367b226e756d626572223a223132222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3134383839303438385a227d
1799519570632800	7	\\x8000000000000007	\\x0807120b08d3fa89da0610e1b7bd041a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702331393a183339396538653065656263376431656165313366353663614a0d0a05706f7374731201351a01364a410a08706f7374735b365d1a357b226e756d626572223a2236222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20365d1a357b226e756d626572223a2236222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3030383534363934395a227d
1799519570833786	-2130376344435949568	\\x626f62008000000000000007	\\x08071203626f621a0b7468652072656c65617365
1799519570833427	13	\\x800000000000000d	\\x080d1203626f621a0b7468652072656c65617365
1799519570632800	8	\\x8000000000000008	\\x0808120b08d3fa89da0610a7b6fe0a1a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702332313a186636313064666337346666313433303439623632346431354a0d0a05706f7374731201361a01374a410a08706f7374735b375d1a357b226e756d626572223a2237222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20375d1a357b226e756d626572223a2237222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3032323734383035365a227d
1799519570833786	-2130376344435949568	\\x626f62008000000000000008	\\x08081203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f6200800000000000000d	\\x080d1203626f621a0b7468652072656c65617365
1799519570632800	9	\\x8000000000000009	\\x0809120b08d3fa89da0610cbd1a0241a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702332333a183730316537343564656230363633343236616564613637374a0d0a05706f7374731201371a01384a410a08706f7374735b385d1a357b226e756d626572223a2238222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20385d1a357b226e756d626572223a2238222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3037353736343432375a227d
1799519570833786	-2130376344435949568	\\x626f62008000000000000009	\\x08091203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000017	\\x08171203626f621a0b7468652072656c65617365
1799519570632800	10	\\x800000000000000a	\\x080a120b08d3fa89da0610cca4d62e1a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702332353a183665376261393233373962353438636430353639643337374a0d0a05706f7374731201381a01394a410a08706f7374735b395d1a357b226e756d626572223a2239222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20395d1a357b226e756d626572223a2239222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a450a0d7669736974735b22626f62225d1a347b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e303937353231325a227d
1799519570833786	-2130376344435949568	\\x626f6200800000000000000a	\\x080a1203626f621a0b7468652072656c65617365
1799519570833427	14	\\x800000000000000e	\\x080e1203626f621a0b7468652072656c65617365
1799519570632800	11	\\x800000000000000b	\\x080b120b08d3fa89da0610a28aa7341a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702332373a186232616532396533616365326639636235303365343166394a0e0a05706f7374731201391a0231304a430a09706f7374735b31305d1a367b226e756d626572223a223130222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2031305d1a367b226e756d626572223a223130222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3130393330363335395a227d
1799519570833427	11	\\x800000000000000b	\\x080b1203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f6200800000000000000b	\\x080b1203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f6200800000000000000e	\\x080e1203626f621a0b7468652072656c65617365
1799519570632800	12	\\x800000000000000c	\\x080c120b08d3fa89da0610affeb23b1a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702332393a186430616232353432303235316266303962383032653463624a0f0a05706f737473120231301a0231314a430a09706f7374735b31315d1a367b226e756d626572223a223131222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2031315d1a367b226e756d626572223a223131222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3132333331373636345a227d
1799519570833427	20	\\x8000000000000014	\\x08141203626f621a0b7468652072656c65617365
1799519570833427	58	\\x800000000000003a	\\x083a1203626f621a0b7468652072656c65617365
1799519570632800	14	\\x800000000000000e	\\x080e120b08d3fa89da06109ebaf14e1a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702333333a183436373134313831653962323736336161666562373331324a0f0a05706f737473120231321a0231334a430a09706f7374735b31335d1a367b226e756d626572223a223133222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2031335d1a367b226e756d626572223a223133222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3136353037303937335a227d
1799519570833427	17	\\x8000000000000011	\\x08111203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000011	\\x08111203626f621a0b7468652072656c65617365
1799519570632800	18	\\x8000000000000012	\\x0812120b08d3fa89da0610dbb183771a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702334313a183261616231623633626539346438306237613038303830614a0f0a05706f737473120231361a0231374a430a09706f7374735b31375d1a367b226e756d626572223a223137222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2031375d1a367b226e756d626572223a223137222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3234393239343333395a227d
1799519570833427	18	\\x8000000000000012	\\x08121203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000012	\\x08121203626f621a0b7468652072656c65617365
1799519570632800	19	\\x8000000000000013	\\x0813120c08d3fa89da0610e2cd9b86011a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702334333a183566613164353639383766646331386166616339626334394a0f0a05706f737473120231371a0231384a430a09706f7374735b31385d1a367b226e756d626572223a223138222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2031385d1a367b226e756d626572223a223138222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3238313136383039395a227d
1799519570833427	27	\\x800000000000001b	\\x081b1203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f6200800000000000001b	\\x081b1203626f621a0b7468652072656c65617365
1799519570632800	28	\\x800000000000001c	\\x081c120c08d3fa89da0610c8f0accf011a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702336313a183561373163633839303662656432633835393762383666384a0f0a05706f737473120232361a0232374a430a09706f7374735b32375d1a367b226e756d626572223a223237222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2032375d1a367b226e756d626572223a223237222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3433343533393135365a227d
1799519570833427	28	\\x800000000000001c	\\x081c1203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f6200800000000000001c	\\x081c1203626f621a0b7468652072656c65617365
1799519570632800	29	\\x800000000000001d	\\x081d120c08d3fa89da061084cd8dd5011a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702336333a183331393163366361653238373539383939343637626137664a0f0a05706f737473120232371a0232384a430a09706f7374735b32385d1a367b226e756d626572223a223238222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2032385d1a367b226e756d626572223a223238222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3434363633303430345a227d
1799519570833427	29	\\x800000000000001d	\\x081d1203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f6200800000000000001d	\\x081d1203626f621a0b7468652072656c65617365
1799519570632800	30	\\x800000000000001e	\\x081e120c08d3fa89da0610bee89ada011a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702336353a183030383530633337313834323539303266666334343135624a0f0a05706f737473120232381a0232394a430a09706f7374735b32395d1a367b226e756d626572223a223239222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2032395d1a367b226e756d626572223a223239222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3435373331363938385a227d
1799519570833427	33	\\x8000000000000021	\\x08211203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000021	\\x08211203626f621a0b7468652072656c65617365
1799519570632800	34	\\x8000000000000022	\\x0822120c08d3fa89da0610d9b5d7f4011a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702337333a186531353030303965633265623836336531366466666235664a0f0a05706f737473120233321a0233334a430a09706f7374735b33335d1a367b226e756d626572223a223333222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2033335d1a367b226e756d626572223a223333222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3531323832393037395a227d
1799519570833427	42	\\x800000000000002a	\\x082a1203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f6200800000000000002a	\\x082a1203626f621a0b7468652072656c65617365
1799519570632800	43	\\x800000000000002b	\\x082b120c08d3fa89da06109983e1bd021a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702339313a186566633466383333303561333631656164633339383636614a0f0a05706f737473120234311a0234324a430a09706f7374735b34325d1a367b226e756d626572223a223432222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2034325d1a367b226e756d626572223a223432222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3636363034333434395a227d
1799519570833427	71	\\x8000000000000047	\\x08471203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000047	\\x08471203626f621a0b7468652072656c65617365
1799519570632800	72	\\x8000000000000048	\\x0848120b08d4fa89da0610c3ecfa081a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233134393a183837666164363966333030663138346566396233616166614a0f0a05706f737473120237301a0237314a430a09706f7374735b37315d1a367b226e756d626572223a223731222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2037315d1a367b226e756d626572223a223731222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35322e3031383538353234325a227d
1799519572033352	-9223372036854775807	\\x0000000000000001	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408421203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303837c002ebfa80c8c3b0cbfc18
1799519572037080	-9223372036854775807	\\x0000000000000001	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408421203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303838c00289a2d1cbc3b0cbfc18
1799519572033352	-9223372036854775805	\\x0000000000000003	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408441203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303933c002f1be9dd0c3b0cbfc18
1799519572033352	-9223372036854775803	\\x0000000000000005	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408461203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303939c0029f98b3d5c3b0cbfc18
1799519572037080	-9223372036854775803	\\x0000000000000005	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408461203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534313030c002908ac4d7c3b0cbfc18
1799519572033352	-9223372036854775802	\\x0000000000000006	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408471203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534313032c00286f2ffd7c3b0cbfc18
1799519570833427	76	\\x800000000000004c	\\x084c1203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f6200800000000000004c	\\x084c1203626f621a0b7468652072656c65617365
1799519570632800	77	\\x800000000000004d	\\x084d120b08d4fa89da0610c5ced41d1a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233135393a183534633632393339356132633938343332333061316435614a0f0a05706f737473120237351a0237364a430a09706f7374735b37365d1a367b226e756d626572223a223736222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2037365d1a367b226e756d626572223a223736222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35322e3036313839383739335a227d
1799519572037080	-9223372036854775802	\\x0000000000000006	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408471203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534313033c002c7e98ed9c3b0cbfc18
1799519572033352	-9223372036854775801	\\x0000000000000007	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408481203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534313035c002f7b8bddbc3b0cbfc18
1799519570833427	79	\\x800000000000004f	\\x084f1203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f6200800000000000004f	\\x084f1203626f621a0b7468652072656c65617365
1799519570632800	80	\\x8000000000000050	\\x0850120b08d4fa89da06109ceefc271a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233136353a186164313964666664346431343861616433646361366130334a0f0a05706f737473120237381a0237394a430a09706f7374735b37395d1a367b226e756d626572223a223739222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2037395d1a367b226e756d626572223a223739222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35322e3038333635383937315a227d
1799519572100589	3	\\x8000000000000003	\\x08031203626f621a0b7468652072656c65617365
1799519572100725	-2130376344435949568	\\x626f62008000000000000003	\\x08031203626f621a0b7468652072656c65617365
1799519572148793	-2202702221458538496	\\x616e6e00	\\x0a03616e6e120b08d4fa89da0610f19b8846
1799519570632800	15	\\x800000000000000f	\\x080f120b08d3fa89da06109cdaf1571a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702333353a183434306430636462633537643861636562393665656532654a0f0a05706f737473120231331a0231344a430a09706f7374735b31345d1a367b226e756d626572223a223134222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2031345d1a367b226e756d626572223a223134222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3138313934303538375a227d
1799519570833427	15	\\x800000000000000f	\\x080f1203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f6200800000000000000f	\\x080f1203626f621a0b7468652072656c65617365
1799519570632800	16	\\x8000000000000010	\\x0810120b08d3fa89da0610d4dec5661a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702333373a186564396564353438613831386238366133343562396335644a0f0a05706f737473120231341a0231354a430a09706f7374735b31355d1a367b226e756d626572223a223135222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2031355d1a367b226e756d626572223a223135222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3231303533373930335a227d
1799519570833427	16	\\x8000000000000010	\\x08101203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000010	\\x08101203626f621a0b7468652072656c65617365
1799519570632800	17	\\x8000000000000011	\\x0811120b08d3fa89da061080eae0721a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702333393a183331633165326239363866373937636238303063623639644a0f0a05706f737473120231351a0231364a430a09706f7374735b31365d1a367b226e756d626572223a223136222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2031365d1a367b226e756d626572223a223136222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3234303336343738365a227d
1799519570833427	19	\\x8000000000000013	\\x08131203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000013	\\x08131203626f621a0b7468652072656c65617365
1799519570632800	20	\\x8000000000000014	\\x0814120c08d3fa89da0610cdfedd8a011a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702334353a183964326261353065346161656562623836663435616664654a0f0a05706f737473120231381a0231394a430a09706f7374735b31395d1a367b226e756d626572223a223139222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2031395d1a367b226e756d626572223a223139222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a460a0d7669736974735b22626f62225d1a357b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e32393036303132315a227d
1799519570833427	21	\\x8000000000000015	\\x08151203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000015	\\x08151203626f621a0b7468652072656c65617365
1799519570632800	22	\\x8000000000000016	\\x0816120c08d3fa89da0610d0bbfd94011a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702334393a186662356661633931386639383064613461646166336639384a0f0a05706f737473120232301a0232314a430a09706f7374735b32315d1a367b226e756d626572223a223231222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2032315d1a367b226e756d626572223a223231222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3331313231373334315a227d
1799519570833427	22	\\x8000000000000016	\\x08161203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000016	\\x08161203626f621a0b7468652072656c65617365
1799519570632800	23	\\x8000000000000017	\\x0817120c08d3fa89da0610a6baa09e011a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702335313a186233643835663833323663393830323463326161333838304a0f0a05706f737473120232311a0232324a430a09706f7374735b32325d1a367b226e756d626572223a223232222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2032325d1a367b226e756d626572223a223232222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3332383331313832365a227d
1799519570833427	25	\\x8000000000000019	\\x08191203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000019	\\x08191203626f621a0b7468652072656c65617365
1799519570632800	26	\\x800000000000001a	\\x081a120c08d3fa89da06109bf491bf011a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702335373a183761383334313333633738663462366366333161333439334a0f0a05706f737473120232341a0232354a430a09706f7374735b32355d1a367b226e756d626572223a223235222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2032355d1a367b226e756d626572223a223235222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3339353939343435375a227d
1799519570833427	31	\\x800000000000001f	\\x081f1203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f6200800000000000001f	\\x081f1203626f621a0b7468652072656c65617365
1799519570632800	32	\\x8000000000000020	\\x0820120c08d3fa89da0610aecfc0e6011a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702336393a183061386666326664343937623262383066636130313934334a0f0a05706f737473120233301a0233314a430a09706f7374735b33315d1a367b226e756d626572223a223331222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2033315d1a367b226e756d626572223a223331222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3438333134343838325a227d
1799519570833427	34	\\x8000000000000022	\\x08221203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000022	\\x08221203626f621a0b7468652072656c65617365
1799519570632800	35	\\x8000000000000023	\\x0823120c08d3fa89da0610bcb9a7f9011a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702337353a183737333265613437656535373165633835323036356437654a0f0a05706f737473120233331a0233344a430a09706f7374735b33345d1a367b226e756d626572223a223334222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2033345d1a367b226e756d626572223a223334222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3532323535383434325a227d
1799519570833427	35	\\x8000000000000023	\\x08231203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000023	\\x08231203626f621a0b7468652072656c65617365
1799519570632800	36	\\x8000000000000024	\\x0824120c08d3fa89da0610a0dea184021a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702337373a183965626632383461653939316635333861383037396465304a0f0a05706f737473120233341a0233354a430a09706f7374735b33355d1a367b226e756d626572223a223335222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2033355d1a367b226e756d626572223a223335222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3534313732373236325a227d
1799519570833427	36	\\x8000000000000024	\\x08241203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000024	\\x08241203626f621a0b7468652072656c65617365
1799519570632800	37	\\x8000000000000025	\\x0825120c08d3fa89da0610d9dabf8f021a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702337393a186433373162646632333239313938373030666365646237304a0f0a05706f737473120233351a0233364a430a09706f7374735b33365d1a367b226e756d626572223a223336222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2033365d1a367b226e756d626572223a223336222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3536393037353930345a227d
1799519570833427	41	\\x8000000000000029	\\x08291203616e6e1a0b7468652072656c65617365
1799519570833786	-2202702219311054848	\\x616e6e008000000000000029	\\x08291203616e6e1a0b7468652072656c65617365
1799519570833910	-2202702221458538496	\\x616e6e00	\\x0a03616e6e120c08d3fa89da0610edf9d0b402
1799519570632800	42	\\x800000000000002a	\\x082a120c08d3fa89da0610f9c5e1b4021a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702338393a183863323563326132363663393830396535316533366539364a0f0a05706f737473120234301a0234314a430a09706f7374735b34315d1a367b226e756d626572223a223431222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22616e6e222c2034315d1a367b226e756d626572223a223431222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22616e6e225d1a367b22617574686f72223a22616e6e222c226174223a22323032372d30312d30395431383a33323a35312e3634373234393133335a227d
1799519570833427	55	\\x8000000000000037	\\x08371203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000037	\\x08371203626f621a0b7468652072656c65617365
1799519570632800	56	\\x8000000000000038	\\x0838120c08d3fa89da0610fab89e9f031a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233131373a183631393034623661323438613366363934613034383333664a0f0a05706f737473120235341a0235354a430a09706f7374735b35355d1a367b226e756d626572223a223535222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2035355d1a367b226e756d626572223a223535222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3837303630303830315a227d
1799519570833427	56	\\x8000000000000038	\\x08381203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000038	\\x08381203626f621a0b7468652072656c65617365
1799519570632800	57	\\x8000000000000039	\\x0839120c08d3fa89da061097b18da9031a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233131393a183133313462306639386664353833616636613163326634314a0f0a05706f737473120235351a0235364a430a09706f7374735b35365d1a367b226e756d626572223a223536222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2035365d1a367b226e756d626572223a223536222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a450a0d7669736974735b22626f62225d1a347b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e383835373737355a227d
1799519570833427	60	\\x800000000000003c	\\x083c1203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f6200800000000000003c	\\x083c1203626f621a0b7468652072656c65617365
1799519570632800	61	\\x800000000000003d	\\x083d120c08d3fa89da0610e2dec5bd031a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233132373a186238323163306530303664366139353733373036376261624a0f0a05706f737473120235391a0236304a430a09706f7374735b36305d1a367b226e756d626572223a223630222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2036305d1a367b226e756d626572223a223630222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3933343139303434335a227d
1799519570833786	-2130376344435949568	\\x626f62008000000000000014	\\x08141203626f621a0b7468652072656c65617365
1799519570632800	21	\\x8000000000000015	\\x0815120c08d3fa89da0610f288938f011a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702334373a186431656634363065336362356161306337626636336635644a0f0a05706f737473120231391a0232304a430a09706f7374735b32305d1a367b226e756d626572223a223230222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2032305d1a367b226e756d626572223a223230222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3239393931373933395a227d
1799519570833427	44	\\x800000000000002c	\\x082c1203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f6200800000000000002c	\\x082c1203626f621a0b7468652072656c65617365
1799519570632800	45	\\x800000000000002d	\\x082d120c08d3fa89da0610fed8bfcc021a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702339353a183139373733386531326461636235373362353930653231644a0f0a05706f737473120234331a0234344a430a09706f7374735b34345d1a367b226e756d626572223a223434222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2034345d1a367b226e756d626572223a223434222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3639373038323738355a227d
1799519570833427	47	\\x800000000000002f	\\x082f1203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f6200800000000000002f	\\x082f1203626f621a0b7468652072656c65617365
1799519570833910	-2130376346583433216	\\x626f6200	\\x0a03626f62120b08d4fa89da0610c4c5b62a
1799519570632800	48	\\x8000000000000030	\\x0830120c08d3fa89da0610e7addbdb021a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233130313a183364306166333564383635663864333536393534313732354a0f0a05706f737473120234361a0234374a430a09706f7374735b34375d1a367b226e756d626572223a223437222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2034375d1a367b226e756d626572223a223437222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3732383937383633365a227d
1799519570833427	48	\\x8000000000000030	\\x08301203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000030	\\x08301203626f621a0b7468652072656c65617365
1799519570632800	49	\\x8000000000000031	\\x0831120c08d3fa89da0610adba88fc021a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233130333a183534663231663730333962616335356331396665323630374a0f0a05706f737473120234371a0234384a430a09706f7374735b34385d1a367b226e756d626572223a223438222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2034385d1a367b226e756d626572223a223438222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3739363732383034385a227d
1799519570833427	49	\\x8000000000000031	\\x08311203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000031	\\x08311203626f621a0b7468652072656c65617365
1799519570632800	50	\\x8000000000000032	\\x0832120c08d3fa89da0610e786d581031a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233130353a183732656466323930383432633834326461653239376566664a0f0a05706f737473120234381a0234394a430a09706f7374735b34395d1a367b226e756d626572223a223439222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2034395d1a367b226e756d626572223a223439222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3830383538323338375a227d
1799519570833427	51	\\x8000000000000033	\\x08331203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000033	\\x08331203626f621a0b7468652072656c65617365
1799519570632800	52	\\x8000000000000034	\\x0834120c08d3fa89da0610bcc39e8b031a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233130393a186163356161633764656535666632366263633239316539314a0f0a05706f737473120235301a0235314a430a09706f7374735b35315d1a367b226e756d626572223a223531222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2035315d1a367b226e756d626572223a223531222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3832383638303838355a227d
1799519570833427	52	\\x8000000000000034	\\x08341203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000034	\\x08341203626f621a0b7468652072656c65617365
1799519570632800	53	\\x8000000000000035	\\x0835120c08d3fa89da0610e4f1fc8d031a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233131313a183734636465623734343639343331613134653639613064374a0f0a05706f737473120235311a0235324a430a09706f7374735b35325d1a367b226e756d626572223a223532222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2035325d1a367b226e756d626572223a223532222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3833343434303238385a227d
1799519570833427	53	\\x8000000000000035	\\x08351203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000035	\\x08351203626f621a0b7468652072656c65617365
1799519570632800	54	\\x8000000000000036	\\x0836120c08d3fa89da0610aeeaae96031a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233131333a183966626230343236346230323431346161613064323366614a0f0a05706f737473120235321a0235334a430a09706f7374735b35335d1a367b226e756d626572223a223533222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2035335d1a367b226e756d626572223a223533222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3834393936303937335a227d
1799519570833427	54	\\x8000000000000036	\\x08361203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000036	\\x08361203626f621a0b7468652072656c65617365
1799519570632800	55	\\x8000000000000037	\\x0837120c08d3fa89da061089aea99b031a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233131353a183331376135356132636230343238346362633133323731664a0f0a05706f737473120235331a0235344a430a09706f7374735b35345d1a367b226e756d626572223a223534222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2035345d1a367b226e756d626572223a223534222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3836323336353337335a227d
1799519570632800	24	\\x8000000000000018	\\x0818120c08d3fa89da0610e8e881ab011a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702335333a186262326463393937343231343537303437336264333435624a0f0a05706f737473120232321a0232334a430a09706f7374735b32335d1a367b226e756d626572223a223233222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2032335d1a367b226e756d626572223a223233222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3335383239393738395a227d
1799519570833427	24	\\x8000000000000018	\\x08181203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000018	\\x08181203626f621a0b7468652072656c65617365
1799519570632800	25	\\x8000000000000019	\\x0819120c08d3fa89da0610d880bab3011a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702335353a186432333863363066363362333233376539316534363739394a0f0a05706f737473120232331a0232344a430a09706f7374735b32345d1a367b226e756d626572223a223234222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2032345d1a367b226e756d626572223a223234222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3337363034313830325a227d
1799519570833427	26	\\x800000000000001a	\\x081a1203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f6200800000000000001a	\\x081a1203626f621a0b7468652072656c65617365
1799519570632800	27	\\x800000000000001b	\\x081b120c08d3fa89da0610ddf4aec4011a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702335393a183636313564363764393436333566386266613031396661644a0f0a05706f737473120232351a0232364a430a09706f7374735b32365d1a367b226e756d626572223a223236222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2032365d1a367b226e756d626572223a223236222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3431313535313636325a227d
1799519570833427	30	\\x800000000000001e	\\x081e1203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f6200800000000000001e	\\x081e1203626f621a0b7468652072656c65617365
1799519570632800	31	\\x800000000000001f	\\x081f120c08d3fa89da0610c49e91e1011a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702336373a186563666537613261643331623536326138306465356366654a0f0a05706f737473120232391a0233304a430a09706f7374735b33305d1a367b226e756d626572223a223330222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2033305d1a367b226e756d626572223a223330222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3436393835363636395a227d
1799519570833427	32	\\x8000000000000020	\\x08201203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000020	\\x08201203626f621a0b7468652072656c65617365
1799519570632800	33	\\x8000000000000021	\\x0821120c08d3fa89da0610e182a0ee011a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702337313a186135366261396635393136613566366265383835316233394a0f0a05706f737473120233311a0233324a430a09706f7374735b33325d1a367b226e756d626572223a223332222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2033325d1a367b226e756d626572223a223332222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3439393335383439345a227d
1799519570833427	37	\\x8000000000000025	\\x08251203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000025	\\x08251203626f621a0b7468652072656c65617365
1799519570632800	38	\\x8000000000000026	\\x0826120c08d3fa89da0610e2dfaf94021a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702338313a186137626535643862623431633732643734353935623736314a0f0a05706f737473120233361a0233374a430a09706f7374735b33375d1a367b226e756d626572223a223337222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2033375d1a367b226e756d626572223a223337222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3537333239373231385a227d
1799519570833427	38	\\x8000000000000026	\\x08261203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000026	\\x08261203626f621a0b7468652072656c65617365
1799519570632800	39	\\x8000000000000027	\\x0827120c08d3fa89da0610befd9599021a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702338333a183333613331666232376561376634633038303533626634394a0f0a05706f737473120233371a0233384a430a09706f7374735b33385d1a367b226e756d626572223a223338222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2033385d1a367b226e756d626572223a223338222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3538393334313034395a227d
1799519570833427	39	\\x8000000000000027	\\x08271203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000027	\\x08271203626f621a0b7468652072656c65617365
1799519570632800	40	\\x8000000000000028	\\x0828120c08d3fa89da061093bbcba0021a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702338353a183531393635333831653831623730376338353233313061344a0f0a05706f737473120233381a0233394a430a09706f7374735b33395d1a367b226e756d626572223a223339222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2033395d1a367b226e756d626572223a223339222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3630343839383232385a227d
1799519570833427	40	\\x8000000000000028	\\x08281203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000028	\\x08281203626f621a0b7468652072656c65617365
1799519570632800	41	\\x8000000000000029	\\x0829120c08d3fa89da0610cbeca0ad021a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702338373a183431393838326639376136656231383732396536363766354a0f0a05706f737473120233391a0234304a430a09706f7374735b34305d1a367b226e756d626572223a223430222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2034305d1a367b226e756d626572223a223430222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3633303539303833375a227d
1799519570833427	43	\\x800000000000002b	\\x082b1203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f6200800000000000002b	\\x082b1203626f621a0b7468652072656c65617365
1799519570632800	44	\\x800000000000002c	\\x082c120c08d3fa89da0610ea82d4c7021a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702339333a183436346430353766306230323462346539356232326661304a0f0a05706f737473120234321a0234334a430a09706f7374735b34335d1a367b226e756d626572223a223433222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2034335d1a367b226e756d626572223a223433222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3638363839383336355a227d
1799519570833427	45	\\x800000000000002d	\\x082d1203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f6200800000000000002d	\\x082d1203626f621a0b7468652072656c65617365
1799519570632800	46	\\x800000000000002e	\\x082e120c08d3fa89da0610d8889ed4021a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702339373a183531313162663735666434373630613338333361613265394a0f0a05706f737473120234341a0234354a430a09706f7374735b34355d1a367b226e756d626572223a223435222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2034355d1a367b226e756d626572223a223435222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3731313138313730335a227d
1799519570833427	46	\\x800000000000002e	\\x082e1203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f6200800000000000002e	\\x082e1203626f621a0b7468652072656c65617365
1799519570632800	47	\\x800000000000002f	\\x082f120c08d3fa89da0610dedcb9da021a046f6c67612a055772697465321d71336c7573666f62366564757a6d6771697933366a346a3662702339393a183965336566373162386464313737353635653234303861624a0f0a05706f737473120234351a0234364a430a09706f7374735b34365d1a367b226e756d626572223a223436222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2034365d1a367b226e756d626572223a223436222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3732343538383034385a227d
1799519570833427	50	\\x8000000000000032	\\x08321203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000032	\\x08321203626f621a0b7468652072656c65617365
1799519570632800	51	\\x8000000000000033	\\x0833120c08d3fa89da06109993c088031a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233130373a183664626536303865353333626461306137346331326139374a0f0a05706f737473120234391a0235304a430a09706f7374735b35305d1a367b226e756d626572223a223530222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2035305d1a367b226e756d626572223a223530222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3831383030333933355a227d
1799519570833427	57	\\x8000000000000039	\\x08391203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000039	\\x08391203626f621a0b7468652072656c65617365
1799519570632800	58	\\x800000000000003a	\\x083a120c08d3fa89da0610b8838ab2031a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233132313a186363633630353030363465303932323761346137376235394a0f0a05706f737473120235361a0235374a430a09706f7374735b35375d1a367b226e756d626572223a223537222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2035375d1a367b226e756d626572223a223537222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a460a0d7669736974735b22626f62225d1a357b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e39303336363231335a227d
1799519570833427	59	\\x800000000000003b	\\x083b1203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f6200800000000000003b	\\x083b1203626f621a0b7468652072656c65617365
1799519570632800	60	\\x800000000000003c	\\x083c120c08d3fa89da0610e7f2f7b9031a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233132353a186361663438633835363435336532303164616632656232374a0f0a05706f737473120235381a0235394a430a09706f7374735b35395d1a367b226e756d626572223a223539222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2035395d1a367b226e756d626572223a223539222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3932363632383338375a227d
1799519570833427	62	\\x800000000000003e	\\x083e1203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f6200800000000000003a	\\x083a1203626f621a0b7468652072656c65617365
1799519570632800	59	\\x800000000000003b	\\x083b120c08d3fa89da0610baf888b8031a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233132333a183638373137323331363531396438633164373139363038304a0f0a05706f737473120235371a0235384a430a09706f7374735b35385d1a367b226e756d626572223a223538222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2035385d1a367b226e756d626572223a223538222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3932323731353133325a227d
1799519570833427	63	\\x800000000000003f	\\x083f1203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f6200800000000000003f	\\x083f1203626f621a0b7468652072656c65617365
1799519570632800	64	\\x8000000000000040	\\x0840120c08d3fa89da0610b3a694c9031a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233133333a186234646131646361353362306139616538643564303830384a0f0a05706f737473120236321a0236334a430a09706f7374735b36335d1a367b226e756d626572223a223633222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2036335d1a367b226e756d626572223a223633222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3935383531363635325a227d
1799519570833427	72	\\x8000000000000048	\\x08481203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000048	\\x08481203626f621a0b7468652072656c65617365
1799519570632800	73	\\x8000000000000049	\\x0849120b08d4fa89da0610c3e3ea0a1a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233135313a183762636132356433663566613930653462323461613930644a0f0a05706f737473120237311a0237324a430a09706f7374735b37325d1a367b226e756d626572223a223732222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2037325d1a367b226e756d626572223a223732222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35322e3032323533373037365a227d
1799519572033352	-9223372036854775804	\\x0000000000000004	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408451203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303936c002a6bdbdd1c3b0cbfc18
1799519572037080	-9223372036854775804	\\x0000000000000004	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408451203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303937c002dbc699d3c3b0cbfc18
1799519570833427	77	\\x800000000000004d	\\x084d1203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f6200800000000000004d	\\x084d1203626f621a0b7468652072656c65617365
1799519570632800	78	\\x800000000000004e	\\x084e120b08d4fa89da0610e0af80201a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233136313a183865656264303966333265356135323338613736393337324a0f0a05706f737473120237361a0237374a430a09706f7374735b37375d1a367b226e756d626572223a223737222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2037375d1a367b226e756d626572223a223737222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35322e3036363932393036315a227d
1799519572033352	-9223372036854775799	\\x0000000000000009	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214084a1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534313131c002f2cadbe2c3b0cbfc18
1799519572037080	-9223372036854775799	\\x0000000000000009	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214084a1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534313132c002a7aaffe4c3b0cbfc18
1799519572037080	-9223372036854775798	\\x000000000000000a	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214084b1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534313135c00296eaa7e8c3b0cbfc18
1799519572100589	1	\\x8000000000000001	\\x08011203616e6e1a0b7468652072656c65617365
1799519572100725	-2202702219311054848	\\x616e6e008000000000000001	\\x08011203616e6e1a0b7468652072656c65617365
1799519572100781	-2202702221458538496	\\x616e6e00	\\x0a03616e6e120b08d4fa89da0610b1c4de2c
1799519570657697	2	\\x8000000000000002	\\x0802120b08d4fa89da0610aad2c42d1a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233136393a183066343534316331653338636536356334636535346638354a0d0a05706f7374731201301a01314a410a08706f7374735b315d1a357b226e756d626572223a2231222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22616e6e222c20315d1a357b226e756d626572223a2231222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22616e6e225d1a367b22617574686f72223a22616e6e222c226174223a22323032372d30312d30395431383a33323a35322e3039333832333533375a227d
1799519572033352	-9223372036854775795	\\x000000000000000d	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214084e1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534313233c002c9e0f1f0c3b0cbfc18
1799519572037080	-9223372036854775795	\\x000000000000000d	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214084e1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534313234c002a0adc2f5c3b0cbfc18
1799519572033352	-9223372036854775794	\\x000000000000000e	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214084f1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534313236c0029fe580f8c3b0cbfc18
1799519572037080	-9223372036854775794	\\x000000000000000e	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214084f1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534313237c002ffa3e6fdc3b0cbfc18
1799519570632800	82	\\x8000000000000052	\\x0852120b08d4fa89da0610acf5dd561a046f6c67612a045472696d321e71336c7573666f62366564757a6d6771697933366a346a366270233138334a180a16706f7374735b66726f6d203120757020746f2031305d
1799519570833427	61	\\x800000000000003d	\\x083d1203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f6200800000000000003d	\\x083d1203626f621a0b7468652072656c65617365
1799519570632800	62	\\x800000000000003e	\\x083e120c08d3fa89da0610b9f093c0031a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233132393a183131653934663737326536636565353836343365336237314a0f0a05706f737473120236301a0236314a430a09706f7374735b36315d1a367b226e756d626572223a223631222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2036315d1a367b226e756d626572223a223631222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3933393637323737395a227d
1799519570833427	66	\\x8000000000000042	\\x08421203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000042	\\x08421203626f621a0b7468652072656c65617365
1799519570632800	67	\\x8000000000000043	\\x0843120c08d3fa89da0610a2f6ffd4031a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233133393a183637333030356566623661356130336235326462316563654a0f0a05706f737473120236351a0236364a430a09706f7374735b36365d1a367b226e756d626572223a223636222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2036365d1a367b226e756d626572223a223636222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3937373937333331355a227d
1799519570833427	67	\\x8000000000000043	\\x08431203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000043	\\x08431203626f621a0b7468652072656c65617365
1799519570632800	68	\\x8000000000000044	\\x0844120c08d3fa89da0610c3a6c6da031a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233134313a186164376634333561656335306436313936303564626232324a0f0a05706f737473120236361a0236374a430a09706f7374735b36375d1a367b226e756d626572223a223637222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2036375d1a367b226e756d626572223a223637222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3938393931363732395a227d
1799519570833427	68	\\x8000000000000044	\\x08441203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000044	\\x08441203626f621a0b7468652072656c65617365
1799519570632800	69	\\x8000000000000045	\\x0845120c08d3fa89da0610da9beadb031a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233134333a183361626262346538643734653366353636303861623739384a0f0a05706f737473120236371a0236384a430a09706f7374735b36385d1a367b226e756d626572223a223638222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2036385d1a367b226e756d626572223a223638222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3939373638303930365a227d
1799519570833427	69	\\x8000000000000045	\\x08451203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000045	\\x08451203626f621a0b7468652072656c65617365
1799519570632800	70	\\x8000000000000046	\\x0846120c08d3fa89da0610a3cbe8dc031a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233134353a186161643137343430643263633430386238333739653964394a0f0a05706f737473120236381a0236394a430a09706f7374735b36395d1a367b226e756d626572223a223639222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2036395d1a367b226e756d626572223a223639222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3939393639323931375a227d
1799519572148622	2	\\x8000000000000002	\\x08021203626f621a0b7468652072656c65617365
1799519572148740	-2130376344435949568	\\x626f62008000000000000002	\\x08021203626f621a0b7468652072656c65617365
1799519570721131	3	\\x8000000000000003	\\x0803120b08d4fa89da06109be9dd471a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233137373a186338336163326633633130616538613061646634323939324a0d0a05706f7374731201311a01324a410a08706f7374735b325d1a357b226e756d626572223a2232222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20325d1a357b226e756d626572223a2232222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35322e3135303232353538395a227d
1799519572148622	3	\\x8000000000000003	\\x08031203626f621a0b7468652072656c65617365
1799519572148740	-2130376344435949568	\\x626f62008000000000000003	\\x08031203626f621a0b7468652072656c65617365
1799519572148793	-2130376346583433216	\\x626f6200	\\x0a03626f62120b08d4fa89da061090c5a24d
1799519570721131	4	\\x8000000000000004	\\x0804120b08d4fa89da061083c4ae4d1a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233137393a183936376436623465653836323761383534313165303866324a0d0a05706f7374731201321a01334a410a08706f7374735b335d1a357b226e756d626572223a2233222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20335d1a357b226e756d626572223a2233222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35322e3136323034363630385a227d
1799519572227508	1	\\x8000000000000001	\\x08011203616e6e1a0b7468652072656c65617365
1799519572227655	-2202702219311054848	\\x616e6e008000000000000001	\\x08011203616e6e1a0b7468652072656c65617365
1799519572227711	-2202702221458538496	\\x616e6e00	\\x0a03616e6e120b08d4fa89da0610bbf0fb6a
1799519570745936	2	\\x8000000000000002	\\x0802120b08d4fa89da06109ef0886b1a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233138373a186137366632613936383130666536663663333461333235374a0d0a05706f7374731201301a01314a410a08706f7374735b315d1a357b226e756d626572223a2231222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22616e6e222c20315d1a357b226e756d626572223a2231222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22616e6e225d1a367b22617574686f72223a22616e6e222c226174223a22323032372d30312d30395431383a33323a35322e3232343332373733395a227d
1799519570772056	3	\\x8000000000000003	\\x0803120c08d4fa89da0610ebc981b8011a046f6c67612a05436c6f7365321e71336c7573666f62366564757a6d6771697933366a346a366270233231394001
1799519570833786	-2130376344435949568	\\x626f6200800000000000003e	\\x083e1203626f621a0b7468652072656c65617365
1799519570632800	63	\\x800000000000003f	\\x083f120c08d3fa89da061087c3e8c4031a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233133313a183361633561383435363535663464613463306130623237634a0f0a05706f737473120236311a0236324a430a09706f7374735b36325d1a367b226e756d626572223a223632222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2036325d1a367b226e756d626572223a223632222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3934393338303537375a227d
1799519570833427	64	\\x8000000000000040	\\x08401203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000040	\\x08401203626f621a0b7468652072656c65617365
1799519570632800	65	\\x8000000000000041	\\x0841120c08d3fa89da0610dd82facd031a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233133353a183261356664386261306363386366343035633338306230314a0f0a05706f737473120236331a0236344a430a09706f7374735b36345d1a367b226e756d626572223a223634222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2036345d1a367b226e756d626572223a223634222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e3936383538343834335a227d
1799519570833427	65	\\x8000000000000041	\\x08411203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000041	\\x08411203626f621a0b7468652072656c65617365
1799519570632800	66	\\x8000000000000042	\\x0842120c08d3fa89da0610e2bcb7cf031a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233133373a186264326635373331356433333265653566386562343634384a0f0a05706f737473120236341a0236354a430a09706f7374735b36355d1a367b226e756d626572223a223635222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2036355d1a367b226e756d626572223a223635222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a460a0d7669736974735b22626f62225d1a357b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35312e39373136363837325a227d
1799519570833427	70	\\x8000000000000046	\\x08461203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000046	\\x08461203626f621a0b7468652072656c65617365
1799519570632800	71	\\x8000000000000047	\\x0847120b08d4fa89da0610c4d98f051a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233134373a183764653664666461353739313532653230616461626563384a0f0a05706f737473120236391a0237304a430a09706f7374735b37305d1a367b226e756d626572223a223730222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2037305d1a367b226e756d626572223a223730222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a450a0d7669736974735b22626f62225d1a347b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35322e303130353330395a227d
1799519570833427	73	\\x8000000000000049	\\x08491203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000049	\\x08491203626f621a0b7468652072656c65617365
1799519570632800	74	\\x800000000000004a	\\x084a120b08d4fa89da06109aa1840e1a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233135333a186561373637363139633265356237333537353738306233384a0f0a05706f737473120237321a0237334a430a09706f7374735b37335d1a367b226e756d626572223a223733222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2037335d1a367b226e756d626572223a223733222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a460a0d7669736974735b22626f62225d1a357b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35322e30323931383439345a227d
1799519572033352	-9223372036854775806	\\x0000000000000002	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408431203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303930c00294a3b3cdc3b0cbfc18
1799519572037080	-9223372036854775806	\\x0000000000000002	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408431203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303931c0028cf3cacfc3b0cbfc18
1799519572037080	-9223372036854775805	\\x0000000000000003	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408441203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534303934c002f3bcf3d0c3b0cbfc18
1799519570833427	74	\\x800000000000004a	\\x084a1203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f6200800000000000004a	\\x084a1203626f621a0b7468652072656c65617365
1799519570632800	75	\\x800000000000004b	\\x084b120b08d4fa89da06109c91cb141a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233135353a183333633366663735303535646665353033613237316135654a0f0a05706f737473120237331a0237344a430a09706f7374735b37345d1a367b226e756d626572223a223734222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2037345d1a367b226e756d626572223a223734222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35322e3034303834303932335a227d
1799519570833427	75	\\x800000000000004b	\\x084b1203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f6200800000000000004b	\\x084b1203626f621a0b7468652072656c65617365
1799519570632800	76	\\x800000000000004c	\\x084c120b08d4fa89da06108ebfa31b1a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233135373a186535383633303535386262393264333335356431636439384a0f0a05706f737473120237341a0237354a430a09706f7374735b37355d1a367b226e756d626572223a223735222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2037355d1a367b226e756d626572223a223735222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a460a0d7669736974735b22626f62225d1a357b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35322e30353639393935395a227d
1799519572037080	-9223372036854775801	\\x0000000000000007	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408481203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534313036c00280c48addc3b0cbfc18
1799519572033352	-9223372036854775800	\\x0000000000000008	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408491203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534313038c002f3e288e0c3b0cbfc18
1799519570833427	78	\\x800000000000004e	\\x084e1203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f6200800000000000004e	\\x084e1203626f621a0b7468652072656c65617365
1799519570632800	79	\\x800000000000004f	\\x084f120b08d4fa89da0610da859b251a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233136333a186330373966396631653463336261373161373533633864654a0f0a05706f737473120237371a0237384a430a09706f7374735b37385d1a367b226e756d626572223a223738222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2037385d1a367b226e756d626572223a223738222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35322e3037373831323339335a227d
1799519572037080	-9223372036854775800	\\x0000000000000008	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408491203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534313039c002b5c7a7e1c3b0cbfc18
1799519570833427	80	\\x8000000000000050	\\x08501203626f621a0b7468652072656c65617365
1799519570833786	-2130376344435949568	\\x626f62008000000000000050	\\x08501203626f621a0b7468652072656c65617365
1799519570632800	81	\\x8000000000000051	\\x0851120b08d4fa89da0610a1a9c12a1a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233136373a183732383531343633656337393165376262613931633233664a0f0a05706f737473120237391a0238304a430a09706f7374735b38305d1a367b226e756d626572223a223830222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2038305d1a367b226e756d626572223a223830222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a460a0d7669736974735b22626f62225d1a357b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35322e30383839373430325a227d
1799519572033352	-9223372036854775798	\\x000000000000000a	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214084b1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534313134c002e5f8ffe5c3b0cbfc18
1799519572033352	-9223372036854775797	\\x000000000000000b	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214084c1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534313137c00295da8fe9c3b0cbfc18
1799519572037080	-9223372036854775797	\\x000000000000000b	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214084c1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534313138c002a4ccf0e9c3b0cbfc18
1799519572033352	-9223372036854775796	\\x000000000000000c	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214084d1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534313230c002bfc7f2ebc3b0cbfc18
1799519572037080	-9223372036854775796	\\x000000000000000c	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214084d1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534313231c002d6e5f0ecc3b0cbfc18
1799519572100589	2	\\x8000000000000002	\\x08021203626f621a0b7468652072656c65617365
1799519572100725	-2130376344435949568	\\x626f62008000000000000002	\\x08021203626f621a0b7468652072656c65617365
1799519570657697	3	\\x8000000000000003	\\x0803120b08d4fa89da0610e0a8e9341a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233137313a183766343435303061626534633635373635336137623336314a0d0a05706f7374731201311a01324a410a08706f7374735b325d1a357b226e756d626572223a2232222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20325d1a357b226e756d626572223a2232222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35322e3131303533323730325a227d
1799519572100781	-2130376346583433216	\\x626f6200	\\x0a03626f62120b08d4fa89da0610aaeeb638
1799519572148622	1	\\x8000000000000001	\\x08011203616e6e1a0b7468652072656c65617365
1799519572148740	-2202702219311054848	\\x616e6e008000000000000001	\\x08011203616e6e1a0b7468652072656c65617365
1799519570657697	4	\\x8000000000000004	\\x0804120b08d4fa89da0610988cc6381a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233137333a183964633237383439633030666635396538373661653861324a0d0a05706f7374731201321a01334a410a08706f7374735b335d1a357b226e756d626572223a2233222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20335d1a357b226e756d626572223a2233222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a460a0d7669736974735b22626f62225d1a357b22617574686f72223a22626f62222c226174223a22323032372d30312d30395431383a33323a35322e31313833333933375a227d
1799519572033352	-9223372036854775793	\\x000000000000000f	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408501203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534313239c002cfe8c8ffc3b0cbfc18
1799519572037080	-9223372036854775793	\\x000000000000000f	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408501203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323935383937343237373032323534313330c002f094fd83c4b0cbfc18
1799519570721131	2	\\x8000000000000002	\\x0802120b08d4fa89da0610a4c394461a046f6c67612a055772697465321e71336c7573666f62366564757a6d6771697933366a346a366270233137353a186262646433633862333565313234373464336635353937634a0d0a05706f7374731201301a01314a410a08706f7374735b315d1a357b226e756d626572223a2231222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22616e6e222c20315d1a357b226e756d626572223a2231222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22616e6e225d1a367b22617574686f72223a22616e6e222c226174223a22323032372d30312d30395431383a33323a35322e3134363933353238315a227d
\.


--
-- Data for Name: collections; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.collections (id, kind, shard, key, collection, key_text, gaps) FROM stdin;
1799519570631892	\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	8589934592	acme/paused	{}
1799519570632800	\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	2305843009213693952	acme/paused	{}
1799519570657697	\\x666f72756d2e76312e426f617264	4	\\x61636d652f6661696c696e67	2305843009213693952	acme/failing	{}
1799519570721131	\\x666f72756d2e76312e426f617264	6	\\x7a6574612f626c6f636b6564	2305843009213693952	zeta/blocked	{}
1799519570742549	\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	8589934592	zeta/alarmed	{}
1799519570745936	\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	2305843009213693952	zeta/alarmed	{}
1799519570833427	\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	4294967296	acme/paused	{}
1799519570833786	\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	12884901888	acme/paused	{}
1799519570833910	\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	17179869184	acme/paused	{}
1799519572033352	\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	6012442176988905472	acme/paused	{}
1799519572037080	\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	7508077994229891072	acme/paused	{}
1799519572100589	\\x666f72756d2e76312e426f617264	4	\\x61636d652f6661696c696e67	4294967296	acme/failing	{}
1799519572100725	\\x666f72756d2e76312e426f617264	4	\\x61636d652f6661696c696e67	12884901888	acme/failing	{}
1799519572100781	\\x666f72756d2e76312e426f617264	4	\\x61636d652f6661696c696e67	17179869184	acme/failing	{}
1799519572148622	\\x666f72756d2e76312e426f617264	6	\\x7a6574612f626c6f636b6564	4294967296	zeta/blocked	{}
1799519572148740	\\x666f72756d2e76312e426f617264	6	\\x7a6574612f626c6f636b6564	12884901888	zeta/blocked	{}
1799519572148793	\\x666f72756d2e76312e426f617264	6	\\x7a6574612f626c6f636b6564	17179869184	zeta/blocked	{}
1799519572227508	\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	4294967296	zeta/alarmed	{}
1799519572227655	\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	12884901888	zeta/alarmed	{}
1799519572227711	\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	17179869184	zeta/alarmed	{}
1799519570772056	\\x666f72756d2e76312e426f617264	4	\\x61636d652f636c6f736564	2305843009213693952	acme/closed	{}
\.


--
-- Data for Name: fences; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.fences (kind, shard, epoch, session) FROM stdin;
\\x63616a756e2e73746174652e76312e4b696e64	0	1	\\x6b696e6473
\\x63616a756e2e73746174652e76312e4b696e644665617475726573	0	1	\\x6665617475726573
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	1	\\x736368656d6173
\\x666f72756d2e76312e4d61696c6572	0	1799519570382560061	\\x71336c7573666f62366564757a6d6771697933366a346a366270
\\x666f72756d2e76312e526561646572	2	1799519570483223357	\\x71336c7573666f62366564757a6d6771697933366a346a366270
\\x666f72756d2e76312e426f617264	4	1799519570516777789	\\x71336c7573666f62366564757a6d6771697933366a346a366270
\\x63616a756e2e73746174652e76312e436c61696d	4	1	\\x636c61696d73
\\x666f72756d2e76312e426f617264	6	1799519570667772733	\\x71336c7573666f62366564757a6d6771697933366a346a366270
\\x63616a756e2e73746174652e76312e436c61696d	6	1	\\x636c61696d73
\\x666f72756d2e76312e53697465	4	1799519570768436029	\\x71336c7573666f62366564757a6d6771697933366a346a366270
\\x666f72756d2e76312e526561646572	1	1799519570852322109	\\x71336c7573666f62366564757a6d6771697933366a346a366270
\\x666f72756d2e76312e4d61696c6572	3	1799519572110613309	\\x71336c7573666f62366564757a6d6771697933366a346a366270
\\x666f72756d2e76312e53697465	6	1799519572127390525	\\x71336c7573666f62366564757a6d6771697933366a346a366270
\\x666f72756d2e76312e4d61696c6572	2	1799519572177722173	\\x71336c7573666f62366564757a6d6771697933366a346a366270
\\x666f72756d2e76312e526561646572	6	1799519572211276605	\\x71336c7573666f62366564757a6d6771697933366a346a366270
\\x666f72756d2e76312e4d61696c6572	1	1799519572244831037	\\x71336c7573666f62366564757a6d6771697933366a346a366270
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
\\x666f72756d2e76312e426f617264	\\x303a62797465732c323a696e74	\\x7a657461008000000000000003	\\x7a6574612f626c6f636b6564	6
\\x666f72756d2e76312e4d61696c6572	\\x2a	\\x	\\x7a6574612f626c6f636b6564	3
\\x666f72756d2e76312e426f617264	\\x303a62797465732c323a696e74	\\x7a657461008000000000000001	\\x7a6574612f616c61726d6564	6
\\x666f72756d2e76312e4d61696c6572	\\x2a	\\x	\\x61636d652f636c6f736564	2
\\x666f72756d2e76312e526561646572	\\x2a	\\x	\\x616e6e	6
\\x666f72756d2e76312e4d61696c6572	\\x2a	\\x	\\x7a6574612f616c61726d6564	1
\\x666f72756d2e76312e526561646572	\\x2a	\\x	\\x736c6f77	2
\.


--
-- Data for Name: meta; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.meta (name, value) FROM stdin;
version	\\x35
additions	\\x3130
cluster	\\x6e736e7471616d62363536367a6c796871736e70693233353734
format	\\x32
_cajun_actors_by_home	\\x313739393531393537302e353835363730
view 666f72756d2e76312e426f617264	\\x7b226b696e64223a22666f72756d2e76312e426f617264222c22646566696e6974696f6e73223a5b22313536356137313232613633225d2c2273686f776e223a5b22426f61726453746174653a31222c22426f61726453746174653a32225d2c2275736564223a22313536356137313232613633222c226e616d6573223a5b225f63616a756e5f3135363561373132326136335f766172696e74222c225f63616a756e5f3135363561373132326136335f73697a65222c225f63616a756e5f3135363561373132326136335f736b6970222c225f63616a756e5f3135363561373132326136335f74657874222c225f63616a756e5f3135363561373132326136335f737472696e67222c225f63616a756e5f3135363561373132326136335f31225d2c22736368656d61223a226163746f7273222c22636f70696573223a747275657d
_cajun_collections_by_home	\\x313739393531393537302e373438363731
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
-- Name: fences await_commits; Type: TRIGGER; Schema: cajun; Owner: -
--

CREATE TRIGGER await_commits AFTER UPDATE ON cajun.fences REFERENCING OLD TABLE AS replaced FOR EACH STATEMENT EXECUTE FUNCTION cajun.await_commits_v10();

ALTER TABLE cajun.fences ENABLE ALWAYS TRIGGER await_commits;


--
-- PostgreSQL database dump complete
--


