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
-- Name: _cajun_12f659d7671f_source; Type: VIEW; Schema: cajun; Owner: -
--

CREATE VIEW cajun._cajun_12f659d7671f_source WITH (security_barrier='true') AS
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
                     JOIN cajun.actor_rows r ON (((r.kind = decode('6b6565702e76312e4775657374'::text, 'hex'::text)) AND (r.shard = a_2.shard) AND (r.key = a_2.key) AND (r.name = decode('762f'::text, 'hex'::text)))))
                  WHERE (POSITION((decode('12'::text, 'hex'::text)) IN (substr(a_2.record, 19, 1))) = 0)) a_1
          WHERE ((POSITION((decode('12'::text, 'hex'::text)) IN (substr(a_1.record, 19, 1))) <> 0) = (a_1.apart = '\x'::bytea))) a
  WHERE (a.kind = decode('6b6565702e76312e4775657374'::text, 'hex'::text));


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
\\x63616a756e2e73746174652e76312e4b696e64	0	\\x6b696e6473	\\x6b6565702e76312e4775657374	\\x08021263787868617368363420616e64207769746820636f6c6c656374696f6e732028746869732072656c65617365206f662043616a756e20646f6573206e6f74206b6e6f77207468656d3a207573652076302e342e30206f722061206e65776572206f6e65291a0d6b6565702e76312e4775657374
\\x63616a756e2e73746174652e76312e4b696e64	0	\\x6b696e6473	\\x6b6565702e76312e4b6565706572	\\x08081263787868617368363420616e64207769746820636f6c6c656374696f6e732028746869732072656c65617365206f662043616a756e20646f6573206e6f74206b6e6f77207468656d3a207573652076302e342e30206f722061206e65776572206f6e65291a0e6b6565702e76312e4b6565706572
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e4775657374	\\x0000000000000001	\\x0a380a126b6565702e76312e47756573745374617465120e080112046e616d6518092001520012120802120473746179180b20012801520208010a3e0a18676f6f676c652e70726f746f6275662e4475726174696f6e1211080112077365636f6e6473180320015200120f080212056e616e6f73180520015200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e47756573742f47726565742f7265706c79	\\x0000000000000001	\\x0a380a126b6565702e76312e47756573745374617465120e080112046e616d6518092001520012120802120473746179180b20012801520208010a3e0a18676f6f676c652e70726f746f6275662e4475726174696f6e1211080112077365636f6e6473180320015200120f080212056e616e6f73180520015200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e47756573742f73657276696365	\\x0000000000000001	\\x1ab8010a0d6b6565702e76312e4775657374122a0a05477265657432210a0864656c6976657279121544454c49564552595f45584143544c595f4f4e43451801308080bc8ac9d21350015a210a0864656c6976657279121544454c49564552595f45584143544c595f4f4e43455a0b0a067368617264731201325a1b0a05737461746512126b6565702e76312e477565737453746174655a0e0a0374746c1207323468306d30735a120a04756e646f120a554e444f5f52454e4557
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e4b6565706572	\\x0000000000000001	\\x0a330a136b6565702e76312e4b65657065725374617465120d0801120373756d180320015200120d080212036c6f67180920025200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e4b65657065722f4164642f7265706c79	\\x0000000000000001	\\x0a240a136b6565702e76312e416464526573706f6e7365120d0801120373756d180320015200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e4b65657065722f42726f6b656e2f72657175657374	\\x0000000000000001	\\x0a210a126b6565702e76312e41646452657175657374120b080112016e180320015200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e4b65657065722f486f70656c6573732f72657175657374	\\x0000000000000001	\\x0a210a126b6565702e76312e41646452657175657374120b080112016e180320015200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e4b65657065722f4c617465722f72657175657374	\\x0000000000000001	\\x0a210a126b6565702e76312e41646452657175657374120b080112016e180320015200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e4b65657065722f4d6f76652f7265706c79	\\x0000000000000001	\\x0a240a136b6565702e76312e416464526573706f6e7365120d0801120373756d180320015200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e4b65657065722f54656c6c2f7265706c79	\\x0000000000000001	\\x0a240a136b6565702e76312e416464526573706f6e7365120d0801120373756d180320015200
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e4b65657065722f73657276696365	\\x0000000000000001	\\x1a8b040a0e6b6565702e76312e4b656570657212280a0341646432210a0864656c6976657279121544454c49564552595f45584143544c595f4f4e4345123e0a0642726f6b656e180132210a0864656c6976657279121544454c49564552595f45584143544c595f4f4e4345320f0a076f6e655f776179120474727565122b0a0347657432240a116964656d706f74656e63795f6c6576656c120f4e4f5f534944455f4546464543545312590a08486f70656c657373180132210a0864656c6976657279121544454c49564552595f45584143544c595f4f4e4345320f0a076f6e655f77617912047472756532170a1272657472792e6d61785f617474656d707473120131123d0a054c61746572180132210a0864656c6976657279121544454c49564552595f45584143544c595f4f4e4345320f0a076f6e655f77617912047472756512290a044d6f766532210a0864656c6976657279121544454c49564552595f45584143544c595f4f4e434512290a0454656c6c32210a0864656c6976657279121544454c49564552595f45584143544c595f4f4e434518012a0c0a05313a696e74120373756d50015a210a0864656c6976657279121544454c49564552595f45584143544c595f4f4e43455a0b0a067368617264731201385a1c0a05737461746512136b6565702e76312e4b656570657253746174655a120a04756e646f120a554e444f5f52454e4557
\\x6b6565702e76312e4b6565706572	3	\\x61	\\x6b2f416464006f726465722d31	\\x0a2c121041e985e609803bf8042b3d6e804673991a0208072a146661b0cbabd342af1261ceaec3aefc14ee11312010c09d8fda06
\\x6b6565702e76312e4b6565706572	3	\\x61	\\x742f666172	\\x0a3a0a0e6b6565702e76312e4b65657065721201611a054c61746572220208052803380140014a0366617250e5d390dae597c6ed2e5880c0e285e36828e5d390dae597c6ed2e3080c0e285e36838a9dfd3add6a7cf8d04
\\x6b6565702e76312e4b6565706572	3	\\x61	\\x742f736f6f6e	\\x0a350a0e6b6565702e76312e4b65657065721201611a054c61746572220308e8072803380140014a04736f6f6e50a3cbd5cdd6b1cbfc1828a3cbd5cdd6b1cbfc1838a8dfd3add6a7cf8d04
\\x6b6565702e76312e4b6565706572	3	\\x61	\\x642f041b3d3d65b4efa7	\\x0a290a0e6b6565702e76312e4b65657065721201611a08486f70656c657373220208052803380140016001122108011213686f70656c657373206f6e20707572706f7365289defc58cf7afcbfc181a13406b6565702e76312e4b65657065722f332f612224406b6565702e76312e4b65657065722f3323323935383937353334343331353535343935408c80e5ddaf344801
\\x6b6565702e76312e4b6565706572	1	\\x70656e64696e67	\\x692f041b3d6cf4f25fa9	\\x0a290a0e6b6565702e76312e4b6565706572120770656e64696e671a0642726f6b656e2202080928034001122e0801121162726f6b656e206f6e20707572706f736520a7e5e9b5f7afcbfc1828fcdc849ef7afcbfc1830cff8e4171a1a6a763736346d347476346276627170786177376a633271653634221d6a763736346d347476346276627170786177376a633271653634233133
\\x6b6565702e76312e4b6565706572	3	\\x61	\\x642f041b3d3d65b4efa4	\\x0a300a0e6b6565702e76312e4b65657065721208612d667269656e641a08486f70656c657373220208052803380140016001122108011213686f70656c657373206f6e20707572706f73652891a0c0a0f7afcbfc1840b680e5ddaf34
\\x6b6565702e76312e4b6565706572	4	\\x612d667269656e64	\\x632f406b6565702e76312e4b65657065722f33	\\x08a4dfd3add6a7cf8d04122608a5dfd3add6a7cf8d0412100fde252f83be867185bf6e822ec63d222a082b2e362cbb010269
\\x6b6565702e76312e4b6565706572	3	\\x61	\\x6f2f041b3d3d65b4efa6	\\x0a2e0a0e6b6565702e76312e4b6565706572120a612d737472616e6765721a0642726f6b656e22020805280338014001122e0802121162726f6b656e206f6e20707572706f736520ddccd6e9f7afcbfc18289ab4cd96f7afcbfc1830c9f28853
\.


--
-- Data for Name: actors; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.actors (kind, shard, key, version, record) FROM stdin;
\\x63616a756e2e73746174652e76312e4b696e64	0	\\x6b696e6473	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e4775657374	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e47756573742f47726565742f7265706c79	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e47756573742f73657276696365	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e4b6565706572	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e4b65657065722f4164642f7265706c79	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e4b65657065722f42726f6b656e2f72657175657374	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e4b65657065722f486f70656c6573732f72657175657374	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e4b65657065722f4c617465722f72657175657374	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e4b65657065722f4d6f76652f7265706c79	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e4b65657065722f54656c6c2f7265706c79	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e4b65657065722f73657276696365	1	\\x
\\x63616a756e2e73746174652e76312e4b696e644665617475726573	0	\\x6b6565702e76312e4b6565706572	2	\\x12090a07696e6465782f2a120d0a0b696e6465782f313a696e7412290a27736368656d612f653538383534313836346264393265376130623165663735313238353639376612100a0e6167656e64612f6661696c696e67
\\x63616a756e2e73746174652e76312e4b696e644665617475726573	0	\\x6b6565702e76312e4775657374	2	\\x12090a07696e6465782f2a120b0a09696e6465782f74746c12290a27736368656d612f623462636230353064326565393264353439366262313131643337646364663812100a0e6167656e64612f6661696c696e67
\\x6b6565702e76312e4b6565706572	5	\\x6d616e792d30	1	\\x0a109508f10d8985fb81000000000000000220c0fa89da069203400a220801121e08011210e3ee51bbf75148c61c2db4ccbcdf82c42a080000000000000000121a6a763736346d347476346276627170786177376a633271653634
\\x6b6565702e76312e4b6565706572	1	\\x6d616e792d31	1	\\x0a109508f10d8985fb810000000000000004120208011a110a05313a696e74120880000000000000011a030a012a2d01c64c119203440a260802122208021210faea8a7868f9332e6706a55f03c2427d1a0208012a08ed7aead4b89ab6fc121a6a763736346d347476346276627170786177376a633271653634
\\x6b6565702e76312e4b6565706572	0	\\x6d616e792d32	1	\\x0a109508f10d8985fb810000000000000006120208021a110a05313a696e74120880000000000000021a030a012a2d0150b66c9203440a260803122208031210016efad8a817045b95d3611c35ed51f31a0208022a084b180fec3ef3d4ac121a6a763736346d347476346276627170786177376a633271653634
\\x6b6565702e76312e4b6565706572	7	\\x6d616e792d33	1	\\x0a109508f10d8985fb810000000000000008120208031a110a05313a696e74120880000000000000031a030a012a2d0191f2c59203440a260804122208041210fd446d4a2ffbea460e14a0a36b9a04a31a0208032a089c2b5aef47d495cc121a6a763736346d347476346276627170786177376a633271653634
\\x6b6565702e76312e4b6565706572	3	\\x6d616e792d34	1	\\x0a109508f10d8985fb81000000000000000a120208041a110a05313a696e74120880000000000000041a030a012a2d01a130a49203440a2608051222080512109601166d3b170b72d1ad64f647e6dde71a0208042a08f1b173a6ab16b8f1121a6a763736346d347476346276627170786177376a633271653634
\\x6b6565702e76312e4b6565706572	1	\\x6d616e792d35	1	\\x0a109508f10d8985fb81000000000000000c120208051a110a05313a696e74120880000000000000051a030a012a2d0129bd799203440a26080612220806121034dd489a04aa4a5d0f8c16319c56430c1a0208052a082b2e362cbb010269121a6a763736346d347476346276627170786177376a633271653634
\\x6b6565702e76312e4b6565706572	1	\\x6d616e792d36	1	\\x0a109508f10d8985fb81000000000000000e120208061a110a05313a696e74120880000000000000061a030a012a2d0141d9d39203440a260807122208071210c9fd84f6b8851d1f83c94f53b521ce771a0208062a08dbc353b07c9bb74d121a6a763736346d347476346276627170786177376a633271653634
\\x6b6565702e76312e4b6565706572	6	\\x6d616e792d37	1	\\x0a109508f10d8985fb810000000000000010120208071a110a05313a696e74120880000000000000071a030a012a2d012164999203440a26080812220808121041e985e609803bf8042b3d6e804673991a0208072a086661b0cbabd342af121a6a763736346d347476346276627170786177376a633271653634
\\x6b6565702e76312e4b6565706572	5	\\x6d616e792d38	1	\\x0a109508f10d8985fb810000000000000012120208081a110a05313a696e74120880000000000000081a030a012a2d012b9c7c9203440a260809122208091210f170d7e5609f505d72e8fc2ef42ad1fa1a0208082a0883e273decb1515b9121a6a763736346d347476346276627170786177376a633271653634
\\x6b6565702e76312e4b6565706572	0	\\x6d616e792d39	1	\\x0a109508f10d8985fb810000000000000014120208091a110a05313a696e74120880000000000000091a030a012a2d01a3f1f59203440a26080a1222080a12103b8f1786166ec461071509fa71c598841a0208092a082b2c2bf7ab0137b0121a6a763736346d347476346276627170786177376a633271653634
\\x6b6565702e76312e4775657374	0	\\x616e6e	1	\\x0a109508f10d8985fb81000000000000001c12050a03416e6e1a030a012a20c0fa89da062d01f6ee2b9203470a29080c1225080c1210e20eb2cd7c3c6c39cce4b267e36d2d421a050a03416e6e2a08d9d2e48bbb3d62e3121a6a763736346d347476346276627170786177376a633271653634
\\x6b6565702e76312e4b6565706572	1	\\x70656e64696e67	2	\\x0a109508f10d8985fb81000000000000001f20c0fa89da069203400a22080d121e080d1210c87e928a670202f4ff07d134e5e3eba42a08c137d9003e0b6bd6121a6a763736346d347476346276627170786177376a633271653634
\\x6b6565702e76312e4b6565706572	4	\\x612d667269656e64	1	\\x0a109508f10d8985fb810000000000000021120b080512076c6174657220351a110a05313a696e74120880000000000000051a030a012a2d01039069
\\x6b6565702e76312e4b6565706572	3	\\x61	7	\\x0a109508f10d8985fb810000000000000024120208071a110a05313a696e74120880000000000000071a030a012a2d01fab9919203440a26080b1222080b12106b6f39b58c6a668cfbfb8960e08841a61a0208072a082b2e362cbb010269121a6a763736346d347476346276627170786177376a633271653634
\.


--
-- Data for Name: agendas; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.agendas (kind, shard, key, due, dead) FROM stdin;
\\x6b6565702e76312e4b6565706572	5	\\x6d616e792d30	1799609553001	0
\\x6b6565702e76312e4775657374	0	\\x616e6e	1799611353001	0
\\x6b6565702e76312e4b6565706572	1	\\x70656e64696e67	1	0
\\x6b6565702e76312e4b6565706572	3	\\x61	1	2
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
\\x6b6565702e76312e4b6565706572	5	1799519551256533821	\\x6a763736346d347476346276627170786177376a633271653634
\\x6b6565702e76312e4b6565706572	1	1799519551290088253	\\x6a763736346d347476346276627170786177376a633271653634
\\x6b6565702e76312e4b6565706572	0	1799519551323642685	\\x6a763736346d347476346276627170786177376a633271653634
\\x6b6565702e76312e4b6565706572	7	1799519551390751549	\\x6a763736346d347476346276627170786177376a633271653634
\\x6b6565702e76312e4b6565706572	3	1799519551407528765	\\x6a763736346d347476346276627170786177376a633271653634
\\x6b6565702e76312e4b6565706572	6	1799519551457860413	\\x6a763736346d347476346276627170786177376a633271653634
\\x6b6565702e76312e4775657374	0	1799519551491414845	\\x6a763736346d347476346276627170786177376a633271653634
\\x6b6565702e76312e4b6565706572	4	1799519551508192061	\\x6a763736346d347476346276627170786177376a633271653634
\.


--
-- Data for Name: index_entries; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.index_entries (kind, index, value, key, shard) FROM stdin;
\\x6b6565702e76312e4b6565706572	\\x313a696e74	\\x8000000000000001	\\x6d616e792d31	1
\\x6b6565702e76312e4b6565706572	\\x2a	\\x	\\x6d616e792d31	1
\\x6b6565702e76312e4b6565706572	\\x313a696e74	\\x8000000000000002	\\x6d616e792d32	0
\\x6b6565702e76312e4b6565706572	\\x2a	\\x	\\x6d616e792d32	0
\\x6b6565702e76312e4b6565706572	\\x313a696e74	\\x8000000000000003	\\x6d616e792d33	7
\\x6b6565702e76312e4b6565706572	\\x2a	\\x	\\x6d616e792d33	7
\\x6b6565702e76312e4b6565706572	\\x313a696e74	\\x8000000000000004	\\x6d616e792d34	3
\\x6b6565702e76312e4b6565706572	\\x2a	\\x	\\x6d616e792d34	3
\\x6b6565702e76312e4b6565706572	\\x313a696e74	\\x8000000000000005	\\x6d616e792d35	1
\\x6b6565702e76312e4b6565706572	\\x2a	\\x	\\x6d616e792d35	1
\\x6b6565702e76312e4b6565706572	\\x313a696e74	\\x8000000000000006	\\x6d616e792d36	1
\\x6b6565702e76312e4b6565706572	\\x2a	\\x	\\x6d616e792d36	1
\\x6b6565702e76312e4b6565706572	\\x313a696e74	\\x8000000000000007	\\x6d616e792d37	6
\\x6b6565702e76312e4b6565706572	\\x2a	\\x	\\x6d616e792d37	6
\\x6b6565702e76312e4b6565706572	\\x313a696e74	\\x8000000000000008	\\x6d616e792d38	5
\\x6b6565702e76312e4b6565706572	\\x2a	\\x	\\x6d616e792d38	5
\\x6b6565702e76312e4b6565706572	\\x313a696e74	\\x8000000000000009	\\x6d616e792d39	0
\\x6b6565702e76312e4b6565706572	\\x2a	\\x	\\x6d616e792d39	0
\\x6b6565702e76312e4b6565706572	\\x313a696e74	\\x8000000000000007	\\x61	3
\\x6b6565702e76312e4b6565706572	\\x2a	\\x	\\x61	3
\\x6b6565702e76312e4775657374	\\x2a	\\x	\\x616e6e	0
\\x6b6565702e76312e4b6565706572	\\x313a696e74	\\x8000000000000005	\\x612d667269656e64	4
\\x6b6565702e76312e4b6565706572	\\x2a	\\x	\\x612d667269656e64	4
\.


--
-- Data for Name: meta; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.meta (name, value) FROM stdin;
version	\\x35
additions	\\x3130
cluster	\\x346f6a64636d326e786d616774696471786b366d76746d75656e
format	\\x32
view 6b6565702e76312e4775657374	\\x7b226b696e64223a226b6565702e76312e4775657374222c22646566696e6974696f6e73223a5b22313266363539643736373166225d2c2273686f776e223a5b22477565737453746174653a31222c22477565737453746174653a32225d2c2275736564223a22313266363539643736373166222c226e616d6573223a5b225f63616a756e5f3132663635396437363731665f766172696e74222c225f63616a756e5f3132663635396437363731665f73697a65222c225f63616a756e5f3132663635396437363731665f736b6970222c225f63616a756e5f3132663635396437363731665f74657874222c225f63616a756e5f3132663635396437363731665f737472696e67222c225f63616a756e5f3132663635396437363731665f6669656c64222c225f63616a756e5f3132663635396437363731665f6475726174696f6e222c225f63616a756e5f3132663635396437363731665f31225d2c22736368656d61223a226163746f7273222c22636f70696573223a747275657d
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


