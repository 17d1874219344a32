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
    SET plan_cache_mode TO 'force_generic_plan'
    SET jit TO 'off'
    AS $$
#variable_conflict use_column
declare
  written bigint;
begin
  perform 1
    from (select distinct u.kind, u.shard from unnest(kinds, shards) as u (kind, shard) order by u.kind, u.shard) c,
      lateral (select 1 from "cajun".fences f where f.kind = c.kind and f.shard = c.shard for share) f;
  perform 1
    from (select u.* from unnest(kinds, shards, keys) as u (kind, shard, key) order by u.kind, u.shard, u.key) c,
      lateral (select 1 from "cajun".actors a
        where a.kind = c.kind and a.shard = c.shard and a.key = c.key for update) a;
  return query
    select c.n, (f.epoch, f.session) is distinct from (c.epoch, c.session), f.epoch, f.session
    from unnest(kinds, shards, keys, epochs, sessions, versions) with ordinality
      as c (kind, shard, key, epoch, session, version, n)
    left join lateral (select f.epoch, f.session from "cajun".fences f
      where f.kind = c.kind and f.shard = c.shard offset 0) f on true
    left join lateral (select a.version from "cajun".actors a
      where a.kind = c.kind and a.shard = c.shard and a.key = c.key offset 0) a on true
    where (f.epoch, f.session) is distinct from (c.epoch, c.session) or coalesce(a.version, 0) <> c.version
    order by c.n limit 1;
  if found then
    return;
  end if;
  insert into "cajun".actors as a (kind, shard, key, version, record)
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
    delete from "cajun".actor_rows where ctid = any (array(
      select r.ctid from unnest(prefix_kinds, prefix_shards, prefix_keys, prefix_firsts, prefix_ends)
          as p (kind, shard, key, first, behind),
        lateral (select r.ctid from "cajun".actor_rows r
          where r.kind = p.kind and r.shard = p.shard and r.key = p.key and r.name >= p.first and r.name < p.behind
          offset 0) r));
  end if;
  if cardinality(put_names) > 0 then
    insert into "cajun".actor_rows (kind, shard, key, name, value)
      select p.kind, p.shard, p.key, p.name, p.value
      from unnest(put_kinds, put_shards, put_keys, put_names, put_values) as p (kind, shard, key, name, value)
      on conflict (kind, shard, key, name) do update set value = excluded.value;
  end if;
  if cardinality(delete_names) > 0 then
    delete from "cajun".actor_rows where ctid = any (array(
      select r.ctid from unnest(delete_kinds, delete_shards, delete_keys, delete_names) as d (kind, shard, key, name),
        lateral (select r.ctid from "cajun".actor_rows r
          where r.kind = d.kind and r.shard = d.shard and r.key = d.key and r.name = d.name offset 0) r));
  end if;
  if cardinality(array_remove(dues, null)) > 0 then
    insert into "cajun".agendas (kind, shard, key, due, dead)
      select a.kind, a.shard, a.key, a.due, a.dead
      from unnest(kinds, shards, keys, dues, deads) as a (kind, shard, key, due, dead)
      where a.due <> 0 or a.dead <> 0
      on conflict (kind, shard, key) do update set due = excluded.due, dead = excluded.dead;
  end if;
  if 0 = any (dues) or true = any (removals) then
    delete from "cajun".agendas where ctid = any (array(
      select g.ctid from unnest(kinds, shards, keys, dues, deads, removals) as c (kind, shard, key, due, dead, removed),
        lateral (select g.ctid from "cajun".agendas g
          where g.kind = c.kind and g.shard = c.shard and g.key = c.key offset 0) g
      where c.removed or c.due = 0 and c.dead = 0));
  end if;
  if false = any (entry_puts) then
    delete from "cajun".index_entries where ctid = any (array(
      select i.ctid from unnest(entry_kinds, entry_shards, entry_keys, entry_indexes, entry_values, entry_puts)
          as e (kind, shard, key, index, value, put),
        lateral (select i.ctid from "cajun".index_entries i
          where i.kind = e.kind and i.index = e.index and i.value = e.value and i.key = e.key and i.shard = e.shard
          offset 0) i
      where not e.put));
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
    delete from "cajun".actor_rows where ctid = any (array(
      select r.ctid from unnest(kinds, shards, keys, removals) as c (kind, shard, key, removed),
        lateral (select r.ctid from "cajun".actor_rows r
          where r.kind = c.kind and r.shard = c.shard and r.key = c.key offset 0) r
      where c.removed));
  end if;
  if true = any (removals) or true = any (checks) then
    delete from "cajun".actors where ctid = any (array(
      select a.ctid from unnest(kinds, shards, keys, versions, checks, removals)
          as c (kind, shard, key, version, checked, removed),
        lateral (select a.ctid from "cajun".actors a
          where a.kind = c.kind and a.shard = c.shard and a.key = c.key offset 0) a
      where c.removed or c.checked and c.version = 0));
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
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
#variable_conflict use_column
declare
  owners bigint[] := '{}';
  one bigint;
  at int;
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
      where c.kind = kinds[at] and c.shard = shards[at] and c.key = keys[at] and c.collection = of_collections[i];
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
    delete from "cajun".collection_rows where ctid = any (array(
      select r.ctid
      from unnest(span_ofs, from_leads, from_names, to_leads, to_names) as s (of, from_lead, from_name, to_lead, to_name),
        lateral (
          (select r.ctid from "cajun".collection_rows r where s.from_lead < s.to_lead
            and r.owner = owners[s.of] and r.lead >= s.from_lead and r.lead < s.to_lead and r.name >= s.from_name offset 0)
          union all
          (select r.ctid from "cajun".collection_rows r
            where r.owner = owners[s.of] and r.lead = s.to_lead and r.name >= s.from_name and r.name < s.to_name offset 0)) r));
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
    SET jit TO 'off'
    SET plan_cache_mode TO 'force_generic_plan'
    AS $$
begin
  with one as (
    select c.id from "cajun".collections c
      where c.kind = in_kind and c.shard = in_shard and c.key = in_key and c.collection = in_collection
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
      where c.kind = in_kind and c.shard = in_shard and c.key = in_key and c.collection = row_collections[1]) into one;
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
      where c.kind = in_kind and c.shard = in_shard and c.key = in_key and c.collection = row_collections[first];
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
      where c.kind = in_kind and c.shard = in_shard and c.key = in_key and c.collection = in_collection;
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
      where c.kind = in_kind and c.shard = in_shard and c.key = in_key and c.collection = in_collection) into name, value, one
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
\\x63616a756e2e73746174652e76312e4b696e64	0	\\x6b696e6473	\\x666f72756d2e76312e53697465	\\x1268787868617368363420616e6420776974682070726f636573736573206f7220756e69717565206669656c64732028746869732072656c65617365206f662043616a756e20646f6573206e6f74206b6e6f77207468656d3a207573652061206e65776572206f6e65291a0d666f72756d2e76312e536974652204736974652808
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e426f617264	\\x0000000000000001	\\x0a330a13666f72756d2e76312e426f6172645374617465120d080112057469746c6518092001120d08021205706f73747318032001
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e426f6172642f726f7773	\\x0000000000000001	\\x0a6c0a12666f72756d2e76312e426f617264526f7773121208011205706f737473180b200228014201011214080212076d656d62657273180b2002280242010112170803120962795f617574686f72180b2002280142020201121308041206766973697473180b200228034201010a400a0d666f72756d2e76312e506f7374120e080112066e756d62657218032001120e08021206617574686f7218092001120f0803120770726f6772616d180920010a210a0f666f72756d2e76312e4d656d626572120e08011206726561646572180920010a2e0a0e666f72756d2e76312e5669736974120e08011206617574686f7218092001120c080212026174180b200128040a3b0a19676f6f676c652e70726f746f6275662e54696d657374616d70120f080112077365636f6e647318032001120d080212056e616e6f7318052001
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e4d61696c6572	\\x0000000000000001	\\x0a320a11666f72756d2e76312e5265636569766564120d08011205666972737418032002120e080212067365636f6e6418032002
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e526561646572	\\x0000000000000001	\\x0a320a11666f72756d2e76312e5265636569766564120d08011205666972737418032002120e080212067365636f6e6418032002
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e53697465	\\x0000000000000001	\\x0a230a12666f72756d2e76312e536974655374617465120d08011205706f73747318032001
\\x63616a756e2e73746174652e76312e4b696e64	0	\\x6b696e6473	\\x666f72756d2e76312e4d61696c6572	\\x08081263787868617368363420616e64207769746820636f6c6c656374696f6e732028746869732072656c65617365206f662043616a756e20646f6573206e6f74206b6e6f77207468656d3a207573652076302e342e30206f722061206e65776572206f6e65291a0f666f72756d2e76312e4d61696c6572
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x632f68716a6d766b7276747570627070753775767161636f76347275	\\x08021218080212103c62112a1d6b4ede2ce2808c7417dd561a021001
\\x63616a756e2e73746174652e76312e4b696e64	0	\\x6b696e6473	\\x666f72756d2e76312e526561646572	\\x08081263787868617368363420616e64207769746820636f6c6c656374696f6e732028746869732072656c65617365206f662043616a756e20646f6573206e6f74206b6e6f77207468656d3a207573652076302e342e30206f722061206e65776572206f6e65291a0f666f72756d2e76312e526561646572
\\x666f72756d2e76312e526561646572	2	\\x736c6f77	\\x632f68716a6d766b7276747570627070753775767161636f76347275	\\x0803121808031210feac5e4171cc02aa9b9c12c0a54c28541a021001
\\x666f72756d2e76312e526561646572	2	\\x736c6f77	\\x712f416c657274	\\xca02120a0418013001280130e1898d9cbec3e6fa18
\\x63616a756e2e73746174652e76312e4b696e64	0	\\x6b696e6473	\\x666f72756d2e76312e426f617264	\\x1263787868617368363420616e64207769746820636f6c6c656374696f6e732028746869732072656c65617365206f662043616a756e20646f6573206e6f74206b6e6f77207468656d3a207573652076302e342e30206f722061206e65776572206f6e65291a0e666f72756d2e76312e426f6172642204736974652808
\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	\\x722f0000000200000000	\\x
\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	\\x722f2000000000000000	\\x7801
\\x666f72756d2e76312e426f617264	4	\\x61636d652f6661696c696e67	\\x722f2000000000000000	\\x7801
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f626c6f636b6564	\\x722f2000000000000000	\\x7801
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	\\x722f0000000200000000	\\x
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	\\x722f2000000000000000	\\x7801
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x712f4d61696c	\\xca02140a0410011801100f28013091d2e8ffbdc3e6fa18
\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	\\x722f0000000100000000	\\x
\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	\\x722f0000000300000000	\\x
\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	\\x722f0000000400000000	\\x18ccbd8183ac34288080bc8ac9d213
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57a8	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408011203616e6e1a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353231c002fdbea6e6bec3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x712f5072696e74	\\xca021f0a0f08011001180120e807288094ebdc03100f280130e791da89bec3e6fa18
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	\\x632f68716a6d766b7276747570627070753775767161636f76347275	\\x08bb01122b08bb0112102fee830c84edd53c8ee10268bc0f992b1a1408011203616e6e1a0b7468652072656c65617365
\\x666f72756d2e76312e426f617264	4	\\x61636d652f636c6f736564	\\x632f68716a6d766b7276747570627070753775767161636f76347275	\\x08db01121508db01121099e01fb5fac51c255e570467284642d3
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f626c6f636b6564	\\x632f68716a6d766b7276747570627070753775767161636f76347275	\\x08b301122b08b30112105d0066a7f3f7e860df8829501b656cb21a1408031203626f621a0b7468652072656c65617365
\\x666f72756d2e76312e426f617264	4	\\x61636d652f636c6f736564	\\x722f2000000000000000	\\x0a000a088000000000000003
\\x666f72756d2e76312e426f617264	4	\\x61636d652f6661696c696e67	\\x632f68716a6d766b7276747570627070753775767161636f76347275	\\x08ad01122b08ad0112105d0066a7f3f7e860df8829501b656cb21a1408031203626f621a0b7468652072656c65617365
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57a9	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408011203616e6e1a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353232c002abcf90ebbec3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57ac	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408031203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353237c0028de69afabec3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57b1	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408051203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353334c0028c96858bbfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57b3	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408061203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353337c002a9d1be8dbfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57b4	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408071203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353339c002f9f6f091bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57b5	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408071203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353430c002fe90e192bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57b6	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408081203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353432c002f4dcf095bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57b7	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408081203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353433c0028b989296bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57b9	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408091203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353436c002aeb8bb99bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57aa	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408021203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353234c002bcf4e7f2bec3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57ab	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408021203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353235c0028492e8f4bec3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57ad	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408031203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353238c002b3c7d3ffbec3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57ae	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408041203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353330c002fb97de81bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57af	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408041203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353331c0028f898d85bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57b0	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408051203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353333c002b9a9cb87bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57b2	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408061203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353336c002e8ffd88cbfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57ba	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214080a1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353438c002d09fde9bbfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57bb	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214080a1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353439c0029988869cbfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57b8	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408091203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353435c002d1edc498bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57be	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214080c1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353534c002d6d4dd9fbfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57c0	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214080d1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353537c002bac6bfa3bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57c3	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214080e1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353631c002c1bddca7bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57c5	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214080f1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353634c002eec5b7abbfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57c6	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408101203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353636c002fbc282acbfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57c7	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408101203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353637c002d6cfedacbfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57cd	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408131203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353736c002e1f1e9bbbfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57bf	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214080c1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353535c002bde289a3bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57c1	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214080d1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353538c002dbdcf1a3bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57c4	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214080f1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353633c002fcacd0a9bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57ca	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408121203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353732c0028c96e7b3bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57d8	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408191203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353933c002d3c2b6cabfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57d9	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408191203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353934c002c189d7cabfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57da	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214081a1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353936c00297befecabfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57dd	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214081b1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363030c002d8dca1cfbfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57de	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214081c1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363032c002b3968bd1bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57bc	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214080b1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353531c002d3f2b09cbfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57bd	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214080b1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353532c002d7d6f39cbfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57c2	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214080e1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353630c002878ad8a5bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57c8	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408111203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353639c002de9ae0b0bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57c9	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408111203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353730c002d884f3b2bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57cb	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408121203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353733c002bba2d8b6bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x632f40666f72756d2e76312e426f6172642f34	\\x08ce90cfdeb3ab9efd03121c08ce90cfdeb3ab9efd031210d2319c047faac5f269b7953c56446a6e121c08cf90cfdeb3ab9efd03121084e3b48bf77f232383c327420f5056e7
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57cc	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408131203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353735c002d8a99db8bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57ce	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408141203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353738c002d294e3bcbfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57cf	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408141203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353739c002d4fd98bebfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57d0	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408151203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353831c002d5a387c0bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57d1	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408151203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353832c002dcb389c2bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57d2	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408161203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353834c002b9c7dbc3bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57d5	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408171203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353838c002f593d7c7bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57d6	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408181203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353930c002abe385c8bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57d7	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408181203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353931c002fec2ccc9bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57db	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214081a1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353937c00280f8a6cbbfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57e7	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408201203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363135c002a1e5b4e0bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57e8	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408211203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363137c002afebb7e3bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57e9	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408211203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363138c002cdae98e4bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57ea	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408221203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363230c00281edcde4bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57eb	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408221203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363231c002b8f89fe6bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57ec	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408231203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363233c002e8c9a5e7bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57fa	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214082a1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363434c002fb98e1febfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57fb	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214082a1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363435c002febae9ffbfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	\\x682f03fa797735dac97c	\\x0a071a055072696e74a00185b3cfdcc0c3e6fa18c2015508e6b6b3e1c0c3e6fa181223080220d88cd6ddc0c3e6fa1828af89d7ddc0c3e6fa1842046e6f746550015d30324ea71224080120a7f0a2e1c0c3e6fa182881c0b1e1c0c3e6fa1842057072696e7450015d55d80663
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57d3	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408161203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353835c002f8afeac5bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57d4	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408171203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353837c002c5bfd8c6bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57dc	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214081b1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637353939c002e3e7cacdbfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57e1	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214081d1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363036c002e6abe4d4bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57e4	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214081f1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363131c002c8b7f8d7bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57df	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214081c1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363033c002e9dcc0d2bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57e0	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214081d1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363035c002ae8c8fd4bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57e2	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214081e1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363038c00281d998d5bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57e3	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214081e1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363039c002a0c9d0d6bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57e5	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214081f1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363132c00289dc90d9bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57e6	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408201203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363134c002d3ead2dabfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57ed	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408231203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363234c002b8e0c0eabfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57f1	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408251203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363330c002c3a3b7f2bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57f2	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408261203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363332c002febf80f3bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57f4	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408271203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363335c00282bddff5bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57f8	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408291203616e6e1a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363431c002faebccfcbfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57f9	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408291203616e6e1a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363432c002c1f5a7febfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a580b	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408321203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363639c00292d2f593c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a580d	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408331203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363732c0028dbee895c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57ee	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408241203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363236c002c2a6fcedbfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57ef	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408241203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363237c002fadec7eebfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57f0	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408251203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363239c002a8fbd4f0bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57f3	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408261203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363333c0028de3a3f4bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57f5	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408271203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363336c00281e2b5f7bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57f6	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408281203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363338c002bcaa9bf9bfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57f7	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408281203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363339c002e1d4defbbfc3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57fe	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214082c1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363530c002d6f1d585c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57ff	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214082c1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363531c002e684cd86c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a5800	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214082d1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363533c002ff838089c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a5801	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214082d1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363534c002fdeca689c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a5803	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214082e1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363537c002bfebb08ac0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a5829	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408411203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373134c002b9f1c6b4c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a5802	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214082e1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363536c002e3b8ca89c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a5804	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214082f1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363539c002f8caef8ac0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a5805	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214082f1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363630c0029fdeb58bc0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a580a	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408321203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363638c002998ff892c0c3e6fa18
\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	\\x632f68716a6d766b7276747570627070753775767161636f76347275	\\x08b701121508b701121083c9f66b96cb7c200dca947b71f7fa50
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57fc	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214082b1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363437c002fdb5bd80c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a57fd	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214082b1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363438c002a189bc84c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a5807	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408301203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363633c0028ca3998ec0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a5808	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408311203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363635c00298d8ea8fc0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a5809	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408311203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363636c002c182af91c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a580c	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408331203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363731c002b2fbb295c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a5810	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408351203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363737c002d2ab9e9cc0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a5806	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408301203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363632c002fc98808cc0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a580f	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408341203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363735c002baebaa9ac0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a5812	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408361203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363830c002bbd8cb9ec0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a5813	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408361203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363831c00293d28ea1c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a5814	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408371203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363833c002fad0aea2c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a5815	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408371203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363834c002ce998ea3c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a5816	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408381203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363836c002ca85b5a3c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a5817	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408381203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363837c00292f8f8a3c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	\\x712f5072696e74	\\xca022d0a0f08011001180120e807288094ebdc034a0c08acfcb8bac4c3e6fa1810014a0c08abc58d9bc8c3e6fa181001
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a580e	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408341203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363734c002c2c5aa98c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a5818	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408391203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363839c002f1de93a5c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a5819	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408391203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363930c00292c189a7c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a581a	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214083a1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363932c002f0f8e9a7c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a581b	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214083a1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363933c00296d3cba8c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a581d	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214083b1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363936c002fdb2cda9c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a581e	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214083c1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363938c002b187fbaac0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a581f	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214083c1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363939c002ac9eb3abc0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a5820	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214083d1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373031c002b0b9f4abc0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a5821	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214083d1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373032c002d5d799adc0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a5827	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408401203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373131c002a4f5bcb3c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	\\x642f03fa797735dac97d	\\x0a5e0a0f666f72756d2e76312e4d61696c6572120c7a6574612f626c6f636b65641a044d61696c221408021203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc03122208011212626c6f636b6564206f6e20707572706f73652881eea6e1c0c3e6fa1850011a1140666f72756d2e76312e426f6172642f36222440666f72756d2e76312e426f6172642f362332383636373437353030333932363232303140e2aaeefdab344801c002ebcdd2ddc0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a5811	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408351203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363738c00294e38c9dc0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a5823	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214083e1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373035c002f0cac6afc0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a5824	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214083f1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373037c002cff8f5afc0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a5825	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214083f1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373038c002fab8a0b0c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a5826	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408401203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373130c002b5d69bb2c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a581c	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214083b1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637363935c002fad08ea9c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a5822	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214083e1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373034c00280f4e4adc0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x772f03fa79603e6a5828	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408411203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373133c002b0cefbb3c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	\\x682f03fa797735dac974	\\x0a071a055072696e74a001e89daecdc0c3e6fa18c2015508d0b0c6cec0c3e6fa181223080220c3cbf9cdc0c3e6fa1828dedafbcdc0c3e6fa1842046e6f746550015d30324ea71224080120bbc0c2cec0c3e6fa182881dac4cec0c3e6fa1842057072696e7450015d55d80663
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	\\x702f03fa797735dac977	\\x0a590a0f666f72756d2e76312e4d61696c6572120c61636d652f6661696c696e671a055072696e74221408021203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001123a080212197072696e743a206661696c696e67206f6e20707572706f7365180120e6b196b5c1c3e6fa182888b9ced5c0c3e6fa1830b8e7c75f5001222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373635a001bada91d0c0c3e6fa18c002bda090d0c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	\\x732f03fa797735dac9777072696e74	\\xba0115080120a6bccad5c0c3e6fa18480250015d55d80663
\\x666f72756d2e76312e526561646572	2	\\x736c6f77	\\x772f03fa7928229f92d1	\\x0a3f0a0f666f72756d2e76312e5265616465721204736c6f771a05416c65727422020801280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1240666f72756d2e76312e426f6172642f362a2240666f72756d2e76312e5265616465722f736c6f772f416c6572742f40666f72756d2e76312e426f6172642f362a23323836363734373530303339323632323036c0029edb8cf1c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	\\x772f03fa797735dac975	\\x0a5e0a0f666f72756d2e76312e4d61696c6572120c61636d652f6661696c696e671a044d61696c221408021203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031232080312126661696c696e67206f6e20707572706f73652098dfd1b4c2c3e6fa1828f4f4fad0c0c3e6fa18309bd4d6e30150011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373634c002f7e2b3cfc0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	1	\\x7a6574612f616c61726d6564	\\x682f03fa7906fbde7522	\\x0a071a055072696e74a001d3baaefac0c3e6fa18c20155089fd7d2fbc0c3e6fa181223080220c4ad9ffbc0c3e6fa1828fef2a1fbc0c3e6fa1842046e6f746550015d30324ea71224080120a1b1d0fbc0c3e6fa1828acaad1fbc0c3e6fa1842057072696e7450015d55d80663
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x722f53707c4e00000000	\\x
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	\\x722f68320d2800000000	\\x
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	\\x732f03fa797735dac9776e6f7465	\\xba011d080220f793f5d1c0c3e6fa18289bf9f5d1c0c3e6fa1850015d30324ea7
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	\\x772f03fa797735dac979	\\x0a590a0f666f72756d2e76312e4d61696c6572120c61636d652f6661696c696e671a055072696e74221408031203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373638c002c9a5f2d2c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	\\x732f03fa797735dac97f7072696e74	\\xba013708011a1808021212626c6f636b6564206f6e20707572706f73652001208acdd2e4c0c3e6fa1828df9bdce4c0c3e6fa1850015d55d80663
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	\\x772f03fa797735dac981	\\x0a590a0f666f72756d2e76312e4d61696c6572120c7a6574612f626c6f636b65641a055072696e74221408031203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f36222440666f72756d2e76312e426f6172642f3623323836363734373530303339323632323035c002e3decfe4c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	\\x642f03fa797735dac97f	\\x0a590a0f666f72756d2e76312e4d61696c6572120c7a6574612f626c6f636b65641a055072696e74221408021203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c6761400112320801121b756e6b6e6f776e3a20626c6f636b6564206f6e20707572706f73651801289995fae5c0c3e6fa1830cac9e6075001222440666f72756d2e76312e426f6172642f362332383636373437353030333932363232303240ebaaeefdab344801a001e5eeb5e1c0c3e6fa18b201057072696e74c002a797aee1c0c3e6fa18
\\x666f72756d2e76312e426f617264	4	\\x61636d652f6661696c696e67	\\x722f0000000100000000	\\x
\\x666f72756d2e76312e426f617264	4	\\x61636d652f6661696c696e67	\\x722f0000000300000000	\\x
\\x666f72756d2e76312e426f617264	4	\\x61636d652f6661696c696e67	\\x722f0000000400000000	\\x18a4c18183ac34288080bc8ac9d213
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	\\x712f4d61696c	\\xca02060a0410011801
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	\\x732f03fa797735dac97f6e6f7465	\\xba011d080220ace2b3e2c0c3e6fa1828b8ceb4e2c0c3e6fa1850015d30324ea7
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	\\x772f03fa797735dac980	\\x0a5e0a0f666f72756d2e76312e4d61696c6572120c7a6574612f626c6f636b65641a044d61696c221408031203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f36222440666f72756d2e76312e426f6172642f3623323836363734373530303339323632323034c002a5e5b7e2c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	\\x632f40666f72756d2e76312e426f6172642f36	\\x08fa87a891a9a59efd03121c08fa87a891a9a59efd0312100d9555146bc925f3751ca9106331366e121c08fc87a891a9a59efd0312101d3e499b4aa91f5a756a0616c1fd9bc4121c08fd87a891a9a59efd0312109dd66e017106e01fc0f62cd1e99780db
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	\\x772f03fa797735dac978	\\x0a5e0a0f666f72756d2e76312e4d61696c6572120c61636d652f6661696c696e671a044d61696c221408031203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373637c0028fecedd1c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	\\x632f40666f72756d2e76312e426f6172642f34	\\x08d790cfdeb3ab9efd03121c08d790cfdeb3ab9efd0312101d3e499b4aa91f5a756a0616c1fd9bc4121c08d890cfdeb3ab9efd0312109dd66e017106e01fc0f62cd1e99780db
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f626c6f636b6564	\\x722f0000000100000000	\\x
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f626c6f636b6564	\\x722f0000000300000000	\\x
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f626c6f636b6564	\\x722f0000000400000000	\\x18c4c18183ac34288080bc8ac9d213
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	\\x712f4d61696c	\\xca02060a0410011801
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	\\x712f5072696e74	\\xca023b0a0f08011001180120e807288094ebdc034a0c08f883b5cfc0c3e6fa1810014a0c08eb868ed8c0c3e6fa1810014a0c08abc7e491c8c3e6fa181002
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	\\x6f2f03fa792a922a04012a	\\x0ae7040a0f666f72756d2e76312e5265616465721a0448656172221408011203616e6e1a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676138014001c20297041080808080201a001a8104ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff280132076d656d62657273
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	\\x722f0000000100000000	\\x
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	\\x722f0000000300000000	\\x
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	\\x722f0000000400000000	\\x18f8c18183ac34288080bc8ac9d213
\\x666f72756d2e76312e526561646572	6	\\x616e6e	\\x712f416c657274	\\xca02060a0418013001
\\x666f72756d2e76312e4d61696c6572	1	\\x7a6574612f616c61726d6564	\\x712f5072696e74	\\xca021f0a0f08011001180120e807288094ebdc034a0c08aee985b4c8c3e6fa181001
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	\\x6f2f03fa792a922a03ff2a	\\x0ad6040a0f666f72756d2e76312e5265616465721a05416c65727422020802280332170a0f63616a756e2d7072696e636970616c12046f6c676138014001c20297041080808080201a001a8104ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff280132076d656d62657273
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	\\x6f2f03fa792a922a04002a	\\x0ad6040a0f666f72756d2e76312e5265616465721a05416c65727422020803280332170a0f63616a756e2d7072696e636970616c12046f6c676138014001c20297041080808080201a001a8104ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff280132076d656d62657273
\\x666f72756d2e76312e4d61696c6572	2	\\x61636d652f636c6f736564	\\x712f4d61696c	\\xca02060a0410011801
\\x666f72756d2e76312e4d61696c6572	2	\\x61636d652f636c6f736564	\\x632f40666f72756d2e76312e426f6172642f34	\\x08da90cfdeb3ab9efd03121c08da90cfdeb3ab9efd03121019e9edd01657309769b089b6ad045631121c08db90cfdeb3ab9efd0312108517e707228d65924b11b70410ebb4e2
\\x666f72756d2e76312e4d61696c6572	2	\\x61636d652f636c6f736564	\\x712f5072696e74	\\xca021f0a0f08011001180120e807288094ebdc034a0c0892d3e2a6c8c3e6fa181001
\\x666f72756d2e76312e4d61696c6572	2	\\x61636d652f636c6f736564	\\x682f03fa795c259c2b0e	\\x0a071a055072696e74a001b2f98aedc0c3e6fa18c20155089795dff0c0c3e6fa181223080220ecd9adefc0c3e6fa1828f0e5b1efc0c3e6fa1842046e6f746550015d30324ea71224080120a19edcf0c0c3e6fa1828efbeddf0c0c3e6fa1842057072696e7450015d55d80663
\\x666f72756d2e76312e4d61696c6572	1	\\x7a6574612f616c61726d6564	\\x712f4d61696c	\\xca02060a0410011801
\\x666f72756d2e76312e4d61696c6572	1	\\x7a6574612f616c61726d6564	\\x632f40666f72756d2e76312e426f6172642f36	\\x088288a891a9a59efd03121c088288a891a9a59efd03121019e9edd01657309769b089b6ad045631121c088388a891a9a59efd0312108517e707228d65924b11b70410ebb4e2
\\x666f72756d2e76312e426f617264	4	\\x61636d652f636c6f736564	\\x722f0000000100000000	\\x0a000a8104ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff1001
\\x666f72756d2e76312e426f617264	4	\\x61636d652f636c6f736564	\\x722f0000000300000000	\\x0a000a8104ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff1001
\\x666f72756d2e76312e426f617264	4	\\x61636d652f636c6f736564	\\x722f0000000400000000	\\x0a000a8104ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff1001
\.


--
-- Data for Name: actors; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.actors (kind, shard, key, version, record) FROM stdin;
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e426f617264	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e426f6172642f726f7773	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e4d61696c6572	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e526561646572	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x666f72756d2e76312e53697465	1	\\x
\\x63616a756e2e636f6c6c656374696f6e73	0	\\x6775617264	1	\\xff
\\x63616a756e2e73746174652e76312e4b696e644665617475726573	0	\\x666f72756d2e76312e53697465	2	\\x12090a07696e6465782f2a12290a27736368656d612f6362333036313463326666326563633237303838346133666634313134626534
\\x63616a756e2e73746174652e76312e4b696e644665617475726573	0	\\x666f72756d2e76312e526561646572	2	\\x12090a07696e6465782f2a12290a27736368656d612f3864333434383435613335616265346137633933303964323430333062333765
\\x63616a756e2e73746174652e76312e4b696e644665617475726573	0	\\x666f72756d2e76312e426f617264	2	\\x12180a16696e6465782f21303a62797465732c313a627974657312090a07696e6465782f2a12150a13696e6465782f303a62797465732c323a696e7412240a22696e6465782f74746c206f6620636f6c6c656374696f6e20343a20323468306d307312290a27736368656d612f3866346633613666636466346539373938393261306662343339386262326265
\\x63616a756e2e73746174652e76312e4b696e644665617475726573	0	\\x666f72756d2e76312e4d61696c6572	2	\\x12090a07696e6465782f2a12290a27736368656d612f3864333434383435613335616265346137633933303964323430333062333765
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	14	\\x0a10a00ab6de519b76fd000000000000028612070a0101120201021a030a012afa011408d0b0c6cec0c3e6fa1810d0b0c6cec0c3e6fa18
\\x63616a756e2e73746174652e76312e4b696e64	0	\\x6b696e6473	4	\\x
\\x63616a756e2e73746174652e76312e436c61696d	4	\\x32303130613735363362663061646663356435636536383939646233313065666433353331333163663232336361663862356365396362323331366633316163	1	\\x
\\x63616a756e2e73746174652e76312e436c61696d	4	\\x64313232386638303337663336313461663334316635643866643837613662666661383765323931643438313235633266333636333332333266353566316631	1	\\x
\\x63616a756e2e73746174652e76312e436c61696d	6	\\x34313533303936653539356138646361616161306538633464376338333961326465343237363866343064636531333137323461343738373038323737653566	1	\\x
\\x63616a756e2e73746174652e76312e436c61696d	6	\\x61336361323465336637376431663832316136333130356639663336326134333265623162663865396562353162616236336533333463363838336365353535	1	\\x
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	8	\\x0a10a00ab6de519b76fd000000000000028b120a0a06416c61726d7310011a1e0a0d303a62797465732c323a696e74120d7a6574610080000000000000011a200a1021303a62797465732c313a6279746573120c7a65746100416c61726d73001a030a012aaa01080880808080101001aa010c088080808080808080201002
\\x666f72756d2e76312e426f617264	4	\\x61636d652f636c6f736564	6	\\x0a10a00ab6de519b76fd000000000000028e20b0c3ccd906aa010c088080808080808080201003
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f626c6f636b6564	8	\\x0a10a00ab6de519b76fd000000000000026f12080a044e65777310031a1e0a0d303a62797465732c323a696e74120d7a6574610080000000000000031a1e0a1021303a62797465732c313a6279746573120a7a657461004e657773001a030a012aaa01080880808080101003aa010c088080808080808080201004
\\x666f72756d2e76312e53697465	6	\\x7a657461	4	\\x0a10a00ab6de519b76fd0000000000000277120208041a030a012a
\\x666f72756d2e76312e526561646572	2	\\x736c6f77	2	\\x0a10a00ab6de519b76fd000000000000027d20afc3ccd9069203360a2008fe87a891a9a59efd03121408fe87a891a9a59efd03120895a27f9ca9dd66d3121240666f72756d2e76312e426f6172642f362a
\\x666f72756d2e76312e426f617264	4	\\x61636d652f6661696c696e67	9	\\x0a10a00ab6de519b76fd000000000000024c12080a0448656c7010031a1e0a0d303a62797465732c323a696e74120d61636d650080000000000000031a1e0a1021303a62797465732c313a6279746573120a61636d650048656c70001a030a012aaa01080880808080101003aa010c088080808080808080201004
\\x666f72756d2e76312e526561646572	1	\\x657665	80	\\x0a10a00ab6de519b76fd000000000000021e12520a500102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f202122232425262728292a2b2c2d2e2f303132333435363738393a3b3c3d3e3f404142434445464748494a4b4c4d4e4f501a030a012a92034c0a3608ca90cfdeb3ab9efd03121408ca90cfdeb3ab9efd031208ffb9711c9c2d1e6d121408cd90cfdeb3ab9efd031208ffb9711c9c2d1e6d121240666f72756d2e76312e426f6172642f342a
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	8	\\x0a10a00ab6de519b76fd000000000000026b12070a0101120201021a030a012afa011408e6b6b3e1c0c3e6fa1810e6b6b3e1c0c3e6fa18
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	162	\\x0a10a00ab6de519b76fd000000000000026d20afc3ccd906
\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	153	\\x0a10a00ab6de519b76fd000000000000027012080a044e65777310501a1e0a0d303a62797465732c323a696e74120d61636d650080000000000000501a1e0a1021303a62797465732c313a6279746573120a61636d65004e657773001a030a012aaa01080880808080101050aa010c088080808080808080201052
\\x666f72756d2e76312e4d61696c6572	2	\\x61636d652f636c6f736564	4	\\x0a10a00ab6de519b76fd000000000000027c12060a01011201011a030a012afa0114089795dff0c0c3e6fa18109795dff0c0c3e6fa18
\\x666f72756d2e76312e526561646572	6	\\x616e6e	4	\\x0a10a00ab6de519b76fd00000000000002871204120201021a030a012a9203360a2008ff87a891a9a59efd03121408ff87a891a9a59efd03120895a27f9ca9dd66d3121240666f72756d2e76312e426f6172642f362a
\\x666f72756d2e76312e4d61696c6572	1	\\x7a6574612f616c61726d6564	5	\\x0a10a00ab6de519b76fd000000000000028d12060a01011201011a030a012afa0114089fd7d2fbc0c3e6fa18109fd7d2fbc0c3e6fa18
\\x666f72756d2e76312e53697465	4	\\x61636d65	84	\\x0a10a00ab6de519b76fd0000000000000262120208541a030a012a
\.


--
-- Data for Name: agendas; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.agendas (kind, shard, key, due, dead) FROM stdin;
\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	1	0
\\x666f72756d2e76312e526561646572	2	\\x736c6f77	1	0
\\x666f72756d2e76312e4d61696c6572	3	\\x61636d652f6661696c696e67	1	0
\\x666f72756d2e76312e426f617264	4	\\x61636d652f6661696c696e67	1798523871396	0
\\x666f72756d2e76312e4d61696c6572	3	\\x7a6574612f626c6f636b6564	1	2
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	1	0
\\x666f72756d2e76312e426f617264	6	\\x7a6574612f626c6f636b6564	1798523871428	0
\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	1798523870924	0
\\x666f72756d2e76312e4d61696c6572	2	\\x61636d652f636c6f736564	1799117872001	0
\\x666f72756d2e76312e4d61696c6572	1	\\x7a6574612f616c61726d6564	1799117872001	0
\\x666f72756d2e76312e426f617264	4	\\x61636d652f636c6f736564	1	0
\.


--
-- Data for Name: collection_rows; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.collection_rows (owner, lead, name, value) FROM stdin;
1798513070845900	-1912229941097791488	\\x65766500	\\x0a03657665
1798513070846333	1	\\x8000000000000001	\\x0801120c08aec3ccd906109dcfc485031a046f6c67612a044f70656e321c68716a6d766b7276747570627070753775767161636f7634727523344a130a057469746c65120222221a06224e657773224a220a0e6d656d626572735b22657665225d1a107b22726561646572223a22657665227d
1798513070851750	1	\\x8000000000000001	\\x0801120c08aec3ccd90610bc95cb95031a046f6c67612a044f70656e321c68716a6d766b7276747570627070753775767161636f7634727523354a130a057469746c65120222221a062248656c7022
1798513070895054	1	\\x8000000000000001	\\x0801120c08aec3ccd90610fbe5ac9b031a046f6c67612a044f70656e321c68716a6d766b7276747570627070753775767161636f7634727523364a130a057469746c65120222221a06224e65777322
1798513070908527	-2202702221458538496	\\x616e6e00	\\x0a03616e6e
1798513070908527	-906226868116520960	\\x736c6f7700	\\x0a04736c6f77
1798513070908601	1	\\x8000000000000001	\\x0801120c08aec3ccd9061090f0a9af031a046f6c67612a044f70656e321c68716a6d766b7276747570627070753775767161636f7634727523374a150a057469746c65120222221a0822416c61726d73224a220a0e6d656d626572735b22616e6e225d1a107b22726561646572223a22616e6e227d4a240a0f6d656d626572735b22736c6f77225d1a117b22726561646572223a22736c6f77227d
1798513070913177	1	\\x8000000000000001	\\x0801120c08aec3ccd90610aaa5c6b2031a046f6c67612a044f70656e321c68716a6d766b7276747570627070753775767161636f7634727523384a120a057469746c65120222221a05224f6c6422
1798513070931396	-2202702219311054848	\\x616e6e008000000000000001	\\x08011203616e6e1a0b7468652072656c65617365
1798513070846333	2	\\x8000000000000002	\\x0802120c08aec3ccd90610919580ba031a046f6c67612a055772697465321c68716a6d766b7276747570627070753775767161636f7634727523393a183664373062303235636335643038313536356237663030314a0d0a05706f7374731201301a01314a410a08706f7374735b315d1a357b226e756d626572223a2231222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22616e6e222c20315d1a357b226e756d626572223a2231222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22616e6e225d1a367b22617574686f72223a22616e6e222c226174223a22323032362d31322d32395430323a35373a35302e3932363731373136345a227d
1798513070931396	-2130376344435949568	\\x626f62008000000000000002	\\x08021203626f621a0b7468652072656c65617365
1798513070846333	3	\\x8000000000000003	\\x0803120c08aec3ccd90610d4bcc1bc031a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752331313a183161353566356530633235353939633339653832303963334a0d0a05706f7374731201311a01324a410a08706f7374735b325d1a357b226e756d626572223a2232222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20325d1a357b226e756d626572223a2232222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35302e3933323131373933335a227d
1798513070931396	-2130376344435949568	\\x626f62008000000000000003	\\x08031203626f621a0b7468652072656c65617365
1798513070931326	12	\\x800000000000000c	\\x080c1203626f621a0b7468652072656c65617365
1798513070846333	4	\\x8000000000000004	\\x0804120c08aec3ccd90610bfb5e0ca031a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752331333a186234623464366463623661663139396439363861356635364a0d0a05706f7374731201321a01334a410a08706f7374735b335d1a357b226e756d626572223a2233222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20335d1a357b226e756d626572223a2233222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35302e3936313934373535385a227d
1798513070931396	-2130376344435949568	\\x626f62008000000000000004	\\x08041203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f6200800000000000000c	\\x080c1203626f621a0b7468652072656c65617365
1798513070846333	5	\\x8000000000000005	\\x0805120c08aec3ccd90610aff2cbd5031a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752331353a183862376439663632653865643335663563353633626262644a0d0a05706f7374731201331a01344a410a08706f7374735b345d1a357b226e756d626572223a2234222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20345d1a357b226e756d626572223a2234222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a460a0d7669736974735b22626f62225d1a357b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35302e39383436383633395a227d
1798513070931396	-2130376344435949568	\\x626f62008000000000000005	\\x08051203626f621a0b7468652072656c65617365
1798513070931326	15	\\x800000000000000f	\\x080f1203626f621a0b7468652072656c65617365
1798513070846333	6	\\x8000000000000006	\\x0806120c08aec3ccd90610f8db82db031a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752331373a183932396338336531333731363837616233396130363261344a0d0a05706f7374731201341a01354a410a08706f7374735b355d1a357b226e756d626572223a2235222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20355d1a357b226e756d626572223a2235222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35302e3939363035313133325a227d
1798513070931396	-2130376344435949568	\\x626f62008000000000000006	\\x08061203626f621a0b7468652072656c65617365
1798513070846333	13	\\x800000000000000d	\\x080d120b08afc3ccd90610edbac8131a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752333313a183637393262663135386638343566636132366339336266614a0f0a05706f737473120231311a0231324a430a09706f7374735b31325d1a367b226e756d626572223a223132222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2031325d1a367b226e756d626572223a223132222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3034303935343430325a227d
1798513070846333	7	\\x8000000000000007	\\x0807120b08afc3ccd9061086b2ab011a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752331393a183232333833666663303263636665616638343530333833394a0d0a05706f7374731201351a01364a410a08706f7374735b365d1a357b226e756d626572223a2236222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20365d1a357b226e756d626572223a2236222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3030323730303937395a227d
1798513070931396	-2130376344435949568	\\x626f62008000000000000007	\\x08071203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f6200800000000000000f	\\x080f1203626f621a0b7468652072656c65617365
1798513070846333	8	\\x8000000000000008	\\x0808120b08afc3ccd90610acd3e8061a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752332313a183232623131393332363731303361326231653033663538324a0d0a05706f7374731201361a01374a410a08706f7374735b375d1a357b226e756d626572223a2237222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20375d1a357b226e756d626572223a2237222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3031343138323739315a227d
1798513070931396	-2130376344435949568	\\x626f62008000000000000008	\\x08081203626f621a0b7468652072656c65617365
1798513070931326	18	\\x8000000000000012	\\x08121203626f621a0b7468652072656c65617365
1798513070846333	9	\\x8000000000000009	\\x0809120b08afc3ccd90610d094ae0d1a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752332333a186238313733323437343038373862373335306661666235384a0d0a05706f7374731201371a01384a410a08706f7374735b385d1a357b226e756d626572223a2238222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20385d1a357b226e756d626572223a2238222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3032373839353332385a227d
1798513070931396	-2130376344435949568	\\x626f62008000000000000009	\\x08091203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000012	\\x08121203626f621a0b7468652072656c65617365
1798513070846333	10	\\x800000000000000a	\\x080a120b08afc3ccd90610eeeac1101a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752332353a183766343163636335363364333766663837356363363662664a0d0a05706f7374731201381a01394a410a08706f7374735b395d1a357b226e756d626572223a2239222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20395d1a357b226e756d626572223a2239222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3033343532373733325a227d
1798513070931396	-2130376344435949568	\\x626f6200800000000000000a	\\x080a1203626f621a0b7468652072656c65617365
1798513070931433	-2202702221458538496	\\x616e6e00	\\x0a03616e6e120b08afc3ccd90610acc2dc69
1798513070846333	11	\\x800000000000000b	\\x080b120b08afc3ccd906108bace9111a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752332373a183431343162393735353761666161333338623661386235324a0e0a05706f7374731201391a0231304a430a09706f7374735b31305d1a367b226e756d626572223a223130222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2031305d1a367b226e756d626572223a223130222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3033373238363731375a227d
1798513070931326	11	\\x800000000000000b	\\x080b1203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f6200800000000000000b	\\x080b1203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000039	\\x08391203626f621a0b7468652072656c65617365
1798513070846333	12	\\x800000000000000c	\\x080c120b08afc3ccd9061083eacb121a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752332393a186564666237643065376236313933663331336561313137614a0f0a05706f737473120231301a0231314a430a09706f7374735b31315d1a367b226e756d626572223a223131222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2031315d1a367b226e756d626572223a223131222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3033383836383039375a227d
1798513070931326	13	\\x800000000000000d	\\x080d1203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f6200800000000000000d	\\x080d1203626f621a0b7468652072656c65617365
1798513070846333	14	\\x800000000000000e	\\x080e120b08afc3ccd90610b7d39e161a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752333333a183465386432663939323238303037663134383939393038364a0f0a05706f737473120231321a0231334a430a09706f7374735b31335d1a367b226e756d626572223a223133222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2031335d1a367b226e756d626572223a223133222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3034363533343732375a227d
1798513070931326	14	\\x800000000000000e	\\x080e1203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f6200800000000000000e	\\x080e1203626f621a0b7468652072656c65617365
1798513070846333	15	\\x800000000000000f	\\x080f120b08afc3ccd90610dbd18c1c1a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752333353a186532346461306530663465623733373262373837616534324a0f0a05706f737473120231331a0231344a430a09706f7374735b31345d1a367b226e756d626572223a223134222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2031345d1a367b226e756d626572223a223134222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3035383738303136385a227d
1798513070846333	70	\\x8000000000000046	\\x0846120c08afc3ccd90610899bc4a4011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233134353a183335353532343766326339666362343063636335663261334a0f0a05706f737473120236381a0236394a430a09706f7374735b36395d1a367b226e756d626572223a223639222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2036395d1a367b226e756d626572223a223639222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3334343935363236385a227d
1798513070931326	16	\\x8000000000000010	\\x08101203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000010	\\x08101203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f6200800000000000003d	\\x083d1203626f621a0b7468652072656c65617365
1798513070846333	17	\\x8000000000000011	\\x0811120b08afc3ccd90610bed185241a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752333393a183162353637333734613332306166613861646663333366304a0f0a05706f737473120231351a0231364a430a09706f7374735b31365d1a367b226e756d626572223a223136222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2031365d1a367b226e756d626572223a223136222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a460a0d7669736974735b22626f62225d1a357b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e30373534383138315a227d
1798513070931326	70	\\x8000000000000046	\\x08461203626f621a0b7468652072656c65617365
1798513070846333	62	\\x800000000000003e	\\x083e120c08afc3ccd90610a8d8b891011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233132393a183131623231623138306537343431626436303761646439324a0f0a05706f737473120236301a0236314a430a09706f7374735b36315d1a367b226e756d626572223a223631222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2036315d1a367b226e756d626572223a223631222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3330343933363939315a227d
1798513070931396	-2130376344435949568	\\x626f62008000000000000046	\\x08461203626f621a0b7468652072656c65617365
1798513070931326	21	\\x8000000000000015	\\x08151203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000015	\\x08151203626f621a0b7468652072656c65617365
1798513070846333	71	\\x8000000000000047	\\x0847120c08afc3ccd90610db9ca8a6011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233134373a183230633739306663353661366566346164363933333262374a0f0a05706f737473120236391a0237304a430a09706f7374735b37305d1a367b226e756d626572223a223730222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2037305d1a367b226e756d626572223a223730222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3334383638383435345a227d
1798513070846333	22	\\x8000000000000016	\\x0816120b08afc3ccd90610e1affc2f1a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752334393a183566636366343236313364306562323961306162386235364a0f0a05706f737473120232301a0232314a430a09706f7374735b32315d1a367b226e756d626572223a223231222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2032315d1a367b226e756d626572223a223231222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3130303532373031395a227d
1798513070931326	23	\\x8000000000000017	\\x08171203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000017	\\x08171203626f621a0b7468652072656c65617365
1798513070846333	24	\\x8000000000000018	\\x0818120b08afc3ccd90610dbf899351a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752335333a183039626166306638343239333034626165386536373033324a0f0a05706f737473120232321a0232334a430a09706f7374735b32335d1a367b226e756d626572223a223233222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2032335d1a367b226e756d626572223a223233222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3131313436343939335a227d
1798513070931326	69	\\x8000000000000045	\\x08451203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000045	\\x08451203626f621a0b7468652072656c65617365
1798513070931326	28	\\x800000000000001c	\\x081c1203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f6200800000000000001c	\\x081c1203626f621a0b7468652072656c65617365
1798513070846333	29	\\x800000000000001d	\\x081d120b08afc3ccd9061089d3e53f1a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752336333a183238643637663363313761346238386262386565396165644a0f0a05706f737473120232371a0232384a430a09706f7374735b32385d1a367b226e756d626572223a223238222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2032385d1a367b226e756d626572223a223238222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3133333635333231345a227d
1798513070931326	29	\\x800000000000001d	\\x081d1203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f6200800000000000001d	\\x081d1203626f621a0b7468652072656c65617365
1798513070846333	30	\\x800000000000001e	\\x081e120b08afc3ccd90610f2c2b0411a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752336353a183637356561373034656362303435653531396234643265364a0f0a05706f737473120232381a0232394a430a09706f7374735b32395d1a367b226e756d626572223a223239222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2032395d1a367b226e756d626572223a223239222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3133363939393238375a227d
1798513070931326	30	\\x800000000000001e	\\x081e1203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f6200800000000000001e	\\x081e1203626f621a0b7468652072656c65617365
1798513070846333	31	\\x800000000000001f	\\x081f120b08afc3ccd90610b1fbd7461a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752336373a183638393134343566323537353131386637316565613838634a0f0a05706f737473120232391a0233304a430a09706f7374735b33305d1a367b226e756d626572223a223330222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2033305d1a367b226e756d626572223a223330222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3134383134373031345a227d
1798513070931326	38	\\x8000000000000026	\\x08261203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000026	\\x08261203626f621a0b7468652072656c65617365
1798513070846333	39	\\x8000000000000027	\\x0827120b08afc3ccd9061088aef75d1a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752338333a183966323231353066396630636462326233396163393963354a0f0a05706f737473120233371a0233384a430a09706f7374735b33385d1a367b226e756d626572223a223338222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2033385d1a367b226e756d626572223a223338222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3139363839323632355a227d
1798513070931326	39	\\x8000000000000027	\\x08271203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000027	\\x08271203626f621a0b7468652072656c65617365
1798513070846333	40	\\x8000000000000028	\\x0828120b08afc3ccd9061089d2bc5e1a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752338353a186235366165616637643332353336346439396136353361634a0f0a05706f737473120233381a0233394a430a09706f7374735b33395d1a367b226e756d626572223a223339222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2033395d1a367b226e756d626572223a223339222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3139383035383537375a227d
1798513070931326	40	\\x8000000000000028	\\x08281203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000028	\\x08281203626f621a0b7468652072656c65617365
1798513070846333	41	\\x8000000000000029	\\x0829120b08afc3ccd906109acf82671a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752338373a183662383662616262376137326538636537366461323437664a0f0a05706f737473120233391a0234304a430a09706f7374735b34305d1a367b226e756d626572223a223430222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2034305d1a367b226e756d626572223a223430222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a450a0d7669736974735b22626f62225d1a347b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e323135393134375a227d
1798513070931326	41	\\x8000000000000029	\\x08291203616e6e1a0b7468652072656c65617365
1798513070931396	-2202702219311054848	\\x616e6e008000000000000029	\\x08291203616e6e1a0b7468652072656c65617365
1798513070846333	16	\\x8000000000000010	\\x0810120b08afc3ccd90610e48387211a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752333373a186338383931376163363836336132396131653666333839334a0f0a05706f737473120231341a0231354a430a09706f7374735b31355d1a367b226e756d626572223a223135222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2031355d1a367b226e756d626572223a223135222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a460a0d7669736974735b22626f62225d1a357b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e30363932323033385a227d
1798513070931326	17	\\x8000000000000011	\\x08111203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000011	\\x08111203626f621a0b7468652072656c65617365
1798513070846333	18	\\x8000000000000012	\\x0812120b08afc3ccd90610a7e99b261a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752334313a183639396237343531326562343766333833646364336339354a0f0a05706f737473120231361a0231374a430a09706f7374735b31375d1a367b226e756d626572223a223137222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2031375d1a367b226e756d626572223a223137222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3038303034363635345a227d
1798513070931326	31	\\x800000000000001f	\\x081f1203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f6200800000000000001f	\\x081f1203626f621a0b7468652072656c65617365
1798513070846333	32	\\x8000000000000020	\\x0820120b08afc3ccd90610aac5984a1a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752336393a183537326138306563663434656262613839366631386366644a0f0a05706f737473120233301a0233314a430a09706f7374735b33315d1a367b226e756d626572223a223331222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2033315d1a367b226e756d626572223a223331222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3135353439353834395a227d
1798513070931326	32	\\x8000000000000020	\\x08201203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000020	\\x08201203626f621a0b7468652072656c65617365
1798513070846333	33	\\x8000000000000021	\\x0821120b08afc3ccd90610fed4984d1a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752337313a186265626132303462376561343131303364373339666332644a0f0a05706f737473120233311a0233324a430a09706f7374735b33325d1a367b226e756d626572223a223332222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2033325d1a367b226e756d626572223a223332222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3136313736373333385a227d
1798513070931326	34	\\x8000000000000022	\\x08221203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000022	\\x08221203626f621a0b7468652072656c65617365
1798513070846333	35	\\x8000000000000023	\\x0823120b08afc3ccd90610a0ade14f1a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752337353a183164656462663262313136363163373865363863376466394a0f0a05706f737473120233331a0233344a430a09706f7374735b33345d1a367b226e756d626572223a223334222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2033345d1a367b226e756d626572223a223334222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3136363233393635395a227d
1798513070931326	35	\\x8000000000000023	\\x08231203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000023	\\x08231203626f621a0b7468652072656c65617365
1798513070846333	36	\\x8000000000000024	\\x0824120b08afc3ccd90610fea0a1521a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752337373a183337656465396564316465616262303438336164346437354a0f0a05706f737473120233341a0233354a430a09706f7374735b33355d1a367b226e756d626572223a223335222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2033355d1a367b226e756d626572223a223335222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3137323338303134335a227d
1798513070931326	36	\\x8000000000000024	\\x08241203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000024	\\x08241203626f621a0b7468652072656c65617365
1798513070846333	37	\\x8000000000000025	\\x0825120b08afc3ccd90610e1a5e4531a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752337393a183338333337393939383030303236336331366264663034654a0f0a05706f737473120233351a0233364a430a09706f7374735b33365d1a367b226e756d626572223a223336222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2033365d1a367b226e756d626572223a223336222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3137353632323532325a227d
1798513070931326	37	\\x8000000000000025	\\x08251203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000025	\\x08251203626f621a0b7468652072656c65617365
1798513070846333	38	\\x8000000000000026	\\x0826120b08afc3ccd90610eb9ae75a1a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752338313a183432313937343463353839396462616465396436343266334a0f0a05706f737473120233361a0233374a430a09706f7374735b33375d1a367b226e756d626572223a223337222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2033375d1a367b226e756d626572223a223337222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3139303332383435385a227d
1798513070931326	42	\\x800000000000002a	\\x082a1203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f6200800000000000002a	\\x082a1203626f621a0b7468652072656c65617365
1798513070846333	43	\\x800000000000002b	\\x082b120b08afc3ccd9061098de8c6c1a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752339313a183336303763613161623233333262356437363838353966344a0f0a05706f737473120234311a0234324a430a09706f7374735b34325d1a367b226e756d626572223a223432222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2034325d1a367b226e756d626572223a223432222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3232363630303938335a227d
1798513070931326	43	\\x800000000000002b	\\x082b1203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f6200800000000000002b	\\x082b1203626f621a0b7468652072656c65617365
1798513070846333	44	\\x800000000000002c	\\x082c120b08afc3ccd90610adbcef6e1a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752339333a183431333938343638313430656237326238383561333034394a0f0a05706f737473120234321a0234334a430a09706f7374735b34335d1a367b226e756d626572223a223433222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2034335d1a367b226e756d626572223a223433222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3233323431383430315a227d
1798513070931326	45	\\x800000000000002d	\\x082d1203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f6200800000000000002d	\\x082d1203626f621a0b7468652072656c65617365
1798513070846333	46	\\x800000000000002e	\\x082e120b08afc3ccd90610b3dbc7721a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752339373a183562613032653538323661393632626533663161646434324a0f0a05706f737473120234341a0234354a430a09706f7374735b34355d1a367b226e756d626572223a223435222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2034355d1a367b226e756d626572223a223435222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3234303136353830335a227d
1798513070931326	46	\\x800000000000002e	\\x082e1203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f6200800000000000002e	\\x082e1203626f621a0b7468652072656c65617365
1798513070846333	47	\\x800000000000002f	\\x082f120b08afc3ccd90610f6a7f3751a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752339393a186465653033633361356138383738386534643736396261304a0f0a05706f737473120234351a0234364a430a09706f7374735b34365d1a367b226e756d626572223a223436222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2034365d1a367b226e756d626572223a223436222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3234373136303539365a227d
1798513070931326	49	\\x8000000000000031	\\x08311203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000031	\\x08311203626f621a0b7468652072656c65617365
1798513070846333	50	\\x8000000000000032	\\x0832120b08afc3ccd906108fdecf791a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233130353a183631653535303836666332306266343861356230623062654a0f0a05706f737473120234381a0234394a430a09706f7374735b34395d1a367b226e756d626572223a223439222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2034395d1a367b226e756d626572223a223439222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3235343939373731355a227d
1798513070931326	50	\\x8000000000000032	\\x08321203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000032	\\x08321203626f621a0b7468652072656c65617365
1798513070846333	51	\\x8000000000000033	\\x0833120b08afc3ccd906108dd1cb7d1a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233130373a183939643232333031633763643732313432313535636536364a0f0a05706f737473120234391a0235304a430a09706f7374735b35305d1a367b226e756d626572223a223530222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2035305d1a367b226e756d626572223a223530222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3236333238343330365a227d
1798513070931326	51	\\x8000000000000033	\\x08331203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000033	\\x08331203626f621a0b7468652072656c65617365
1798513070846333	52	\\x8000000000000034	\\x0834120c08afc3ccd9061099d2ed81011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233130393a183136313932396534626439623161373238346237336235664a0f0a05706f737473120235301a0235314a430a09706f7374735b35315d1a367b226e756d626572223a223531222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2035315d1a367b226e756d626572223a223531222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3237323231323337375a227d
1798513070931326	57	\\x8000000000000039	\\x08391203626f621a0b7468652072656c65617365
1798513070846333	19	\\x8000000000000013	\\x0813120b08afc3ccd90610b79b97281a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752334333a183862636536643566366262656163393934363638663663364a0f0a05706f737473120231371a0231384a430a09706f7374735b31385d1a367b226e756d626572223a223138222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2031385d1a367b226e756d626572223a223138222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3038343133313939315a227d
1798513070931326	19	\\x8000000000000013	\\x08131203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000013	\\x08131203626f621a0b7468652072656c65617365
1798513070846333	20	\\x8000000000000014	\\x0814120b08afc3ccd90610cef7e12c1a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752334353a183833306462313263343233623563666437306638386330664a0f0a05706f737473120231381a0231394a430a09706f7374735b31395d1a367b226e756d626572223a223139222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2031395d1a367b226e756d626572223a223139222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3039333732363933315a227d
1798513070931326	20	\\x8000000000000014	\\x08141203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000014	\\x08141203626f621a0b7468652072656c65617365
1798513070846333	21	\\x8000000000000015	\\x0815120b08afc3ccd90610f1dd8f2f1a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752334373a183137373864653634333830623639656433333937636639324a0f0a05706f737473120231391a0232304a430a09706f7374735b32305d1a367b226e756d626572223a223230222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2032305d1a367b226e756d626572223a223230222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3039383731383639345a227d
1798513070931326	22	\\x8000000000000016	\\x08161203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000016	\\x08161203626f621a0b7468652072656c65617365
1798513070846333	23	\\x8000000000000017	\\x0817120b08afc3ccd90610d28fae311a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752335313a183139343237666130646432653761333937366435386237334a0f0a05706f737473120232311a0232324a430a09706f7374735b32325d1a367b226e756d626572223a223232222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2032325d1a367b226e756d626572223a223232222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3130333433323537385a227d
1798513070931326	24	\\x8000000000000018	\\x08181203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000018	\\x08181203626f621a0b7468652072656c65617365
1798513070846333	25	\\x8000000000000019	\\x0819120b08afc3ccd90610d5d987361a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752335353a183531303361616233383031666663346333646136363833324a0f0a05706f737473120232331a0232344a430a09706f7374735b32345d1a367b226e756d626572223a223234222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2032345d1a367b226e756d626572223a223234222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3131333239313932325a227d
1798513070931326	25	\\x8000000000000019	\\x08191203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000019	\\x08191203626f621a0b7468652072656c65617365
1798513070846333	26	\\x800000000000001a	\\x081a120b08afc3ccd906108b8abd371a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752335373a183036613835333133336261643433343130313033363339314a0f0a05706f737473120232341a0232354a430a09706f7374735b32355d1a367b226e756d626572223a223235222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2032355d1a367b226e756d626572223a223235222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3131363236343238365a227d
1798513070931326	26	\\x800000000000001a	\\x081a1203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f6200800000000000001a	\\x081a1203626f621a0b7468652072656c65617365
1798513070846333	27	\\x800000000000001b	\\x081b120b08afc3ccd90610d5e897391a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752335393a183531666235363363343262366230343939346637383032624a0f0a05706f737473120232351a0232364a430a09706f7374735b32365d1a367b226e756d626572223a223236222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2032365d1a367b226e756d626572223a223236222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a460a0d7669736974735b22626f62225d1a357b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e31313937383732335a227d
1798513070931326	27	\\x800000000000001b	\\x081b1203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f6200800000000000001b	\\x081b1203626f621a0b7468652072656c65617365
1798513070846333	28	\\x800000000000001c	\\x081c120b08afc3ccd90610f3fef03b1a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752336313a186330396632326639363739373232346235356232626532304a0f0a05706f737473120232361a0232374a430a09706f7374735b32375d1a367b226e756d626572223a223237222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2032375d1a367b226e756d626572223a223237222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3132353439303732365a227d
1798513070931326	33	\\x8000000000000021	\\x08211203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000021	\\x08211203626f621a0b7468652072656c65617365
1798513070846333	34	\\x8000000000000022	\\x0822120b08afc3ccd90610afc6bc4e1a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752337333a183564353538313130333865383362646237343763306465304a0f0a05706f737473120233321a0233334a430a09706f7374735b33335d1a367b226e756d626572223a223333222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2033335d1a367b226e756d626572223a223333222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3136343438363232375a227d
1798513070931326	47	\\x800000000000002f	\\x082f1203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f6200800000000000002f	\\x082f1203626f621a0b7468652072656c65617365
1798513070846333	48	\\x8000000000000030	\\x0830120b08afc3ccd90610a680f3771a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233130313a186538373062613032333764303434613533353764313261394a0f0a05706f737473120234361a0234374a430a09706f7374735b34375d1a367b226e756d626572223a223437222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2034375d1a367b226e756d626572223a223437222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3235313337303935365a227d
1798513070931326	48	\\x8000000000000030	\\x08301203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000030	\\x08301203626f621a0b7468652072656c65617365
1798513070846333	49	\\x8000000000000031	\\x0831120b08afc3ccd90610b2ec8c791a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233130333a186137643365656339343562616165326537393237646166634a0f0a05706f737473120234371a0234384a430a09706f7374735b34385d1a367b226e756d626572223a223438222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2034385d1a367b226e756d626572223a223438222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3235333839373835365a227d
1798513070931326	52	\\x8000000000000034	\\x08341203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000034	\\x08341203626f621a0b7468652072656c65617365
1798513070846333	53	\\x8000000000000035	\\x0835120c08afc3ccd90610e296ff83011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233131313a183066386166643836643263656634393230616162666361324a0f0a05706f737473120235311a0235324a430a09706f7374735b35325d1a367b226e756d626572223a223532222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2035325d1a367b226e756d626572223a223532222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3237363732353039345a227d
1798513070931326	53	\\x8000000000000035	\\x08351203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000035	\\x08351203626f621a0b7468652072656c65617365
1798513070846333	54	\\x8000000000000036	\\x0836120c08afc3ccd90610d4f2d684011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233131333a183064336331626132366663393937386465373261343537394a0f0a05706f737473120235321a0235334a430a09706f7374735b35335d1a367b226e756d626572223a223533222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2035335d1a367b226e756d626572223a223533222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a460a0d7669736974735b22626f62225d1a357b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e32373831383635385a227d
1798513070931326	56	\\x8000000000000038	\\x08381203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000038	\\x08381203626f621a0b7468652072656c65617365
1798513070846333	57	\\x8000000000000039	\\x0839120c08afc3ccd90610dcfda988011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233131393a183963353738353231353866666137373534613630666237364a0f0a05706f737473120235351a0235364a430a09706f7374735b35365d1a367b226e756d626572223a223536222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2035365d1a367b226e756d626572223a223536222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3238353738303832345a227d
1798513070931326	59	\\x800000000000003b	\\x083b1203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f6200800000000000003b	\\x083b1203626f621a0b7468652072656c65617365
1798513070846333	60	\\x800000000000003c	\\x083c120c08afc3ccd90610c187828d011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233132353a186434616334313634633066366533353265653361663866664a0f0a05706f737473120235381a0235394a430a09706f7374735b35395d1a367b226e756d626572223a223539222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2035395d1a367b226e756d626572223a223539222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3239353635323335325a227d
1798513070931326	61	\\x800000000000003d	\\x083d1203626f621a0b7468652072656c65617365
1798513070846333	42	\\x800000000000002a	\\x082a120b08afc3ccd90610f787e3691a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752338393a183535656563336234383361643463653663656366393364624a0f0a05706f737473120234301a0234314a430a09706f7374735b34315d1a367b226e756d626572223a223431222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22616e6e222c2034315d1a367b226e756d626572223a223431222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a460a0d7669736974735b22616e6e225d1a357b22617574686f72223a22616e6e222c226174223a22323032362d31322d32395430323a35373a35312e32323137313637385a227d
1798513070931326	44	\\x800000000000002c	\\x082c1203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f6200800000000000002c	\\x082c1203626f621a0b7468652072656c65617365
1798513070846333	45	\\x800000000000002d	\\x082d120b08afc3ccd906108381c7701a046f6c67612a055772697465321d68716a6d766b7276747570627070753775767161636f763472752339353a186636393330366635636332373338353332363134303666644a0f0a05706f737473120234331a0234344a430a09706f7374735b34345d1a367b226e756d626572223a223434222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2034345d1a367b226e756d626572223a223434222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3233353936343536395a227d
1798513070931326	54	\\x8000000000000036	\\x08361203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000036	\\x08361203626f621a0b7468652072656c65617365
1798513070846333	55	\\x8000000000000037	\\x0837120c08afc3ccd90610a8e79285011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233131353a183834666166366631396663333164363931343865623732654a0f0a05706f737473120235331a0235344a430a09706f7374735b35345d1a367b226e756d626572223a223534222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2035345d1a367b226e756d626572223a223534222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3237393137303637325a227d
1798513070931326	55	\\x8000000000000037	\\x08371203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000037	\\x08371203626f621a0b7468652072656c65617365
1798513070846333	56	\\x8000000000000038	\\x0838120c08afc3ccd90610fec0eb85011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233131373a183635633038626130613832613366356133396331313738384a0f0a05706f737473120235341a0235354a430a09706f7374735b35355d1a367b226e756d626572223a223535222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2035355d1a367b226e756d626572223a223535222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3238303632333232315a227d
1798513070931326	58	\\x800000000000003a	\\x083a1203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f6200800000000000003a	\\x083a1203626f621a0b7468652072656c65617365
1798513070846333	59	\\x800000000000003b	\\x083b120c08afc3ccd90610d4b0a38c011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233132333a186237323264613738383236656363653365616530376261344a0f0a05706f737473120235371a0235384a430a09706f7374735b35385d1a367b226e756d626572223a223538222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2035385d1a367b226e756d626572223a223538222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3239343037313730335a227d
1798513070931326	60	\\x800000000000003c	\\x083c1203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f6200800000000000003c	\\x083c1203626f621a0b7468652072656c65617365
1798513070846333	61	\\x800000000000003d	\\x083d120c08afc3ccd90610e9be8e8f011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233132373a183331346434613438666434326438613434393435393731304a0f0a05706f737473120235391a0236304a430a09706f7374735b36305d1a367b226e756d626572223a223630222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2036305d1a367b226e756d626572223a223630222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3330303034323433395a227d
1798513070931326	67	\\x8000000000000043	\\x08431203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000043	\\x08431203626f621a0b7468652072656c65617365
1798513070846333	68	\\x8000000000000044	\\x0844120c08afc3ccd90610ebc1969e011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233134313a186334623963623236376665363931316333376232653263634a0f0a05706f737473120236361a0236374a430a09706f7374735b36375d1a367b226e756d626572223a223637222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2036375d1a367b226e756d626572223a223637222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3333313632393933345a227d
1798513070931326	68	\\x8000000000000044	\\x08441203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000044	\\x08441203626f621a0b7468652072656c65617365
1798513070846333	69	\\x8000000000000045	\\x0845120c08afc3ccd9061096b398a2011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233134333a186361373737663137383462343230316663313735373839654a0f0a05706f737473120236371a0236384a430a09706f7374735b36385d1a367b226e756d626572223a223638222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2036385d1a367b226e756d626572223a223638222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3334303033353835385a227d
1798513070931326	71	\\x8000000000000047	\\x08471203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000047	\\x08471203626f621a0b7468652072656c65617365
1798513070846333	72	\\x8000000000000048	\\x0848120c08afc3ccd90610dbdff6a6011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233134393a186139333663323533616262626634623431636565613131344a0f0a05706f737473120237301a0237314a430a09706f7374735b37315d1a367b226e756d626572223a223731222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2037315d1a367b226e756d626572223a223731222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3334393939363835335a227d
1798513070931326	72	\\x8000000000000048	\\x08481203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000048	\\x08481203626f621a0b7468652072656c65617365
1798513070846333	73	\\x8000000000000049	\\x0849120c08afc3ccd90610ea83dfaa011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233135313a183565313137666337643239663537343932386662316330384a0f0a05706f737473120237311a0237324a430a09706f7374735b37325d1a367b226e756d626572223a223732222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2037325d1a367b226e756d626572223a223732222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3335373936383139345a227d
1798513070931433	-2130376346583433216	\\x626f6200	\\x0a03626f62120c08afc3ccd90610c6d9d2bb01
1798513071366910	-9223372036854775804	\\x0000000000000004	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408451203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373235c002f2fa8abcc0c3e6fa18
1798513070931326	78	\\x800000000000004e	\\x084e1203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f6200800000000000004e	\\x084e1203626f621a0b7468652072656c65617365
1798513070846333	79	\\x800000000000004f	\\x084f120c08afc3ccd90610b5d5f9b6011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233136333a186234316531333766376464373563326431663834313232324a0f0a05706f737473120237371a0237384a430a09706f7374735b37385d1a367b226e756d626572223a223738222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2037385d1a367b226e756d626572223a223738222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3338333538393835325a227d
1798513071372737	-9223372036854775804	\\x0000000000000004	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408451203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373236c0028fa1eebdc0c3e6fa18
1798513070931326	79	\\x800000000000004f	\\x084f1203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f6200800000000000004f	\\x084f1203626f621a0b7468652072656c65617365
1798513070846333	80	\\x8000000000000050	\\x0850120c08afc3ccd90610bab3a9ba011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233136353a183162373865623931626165623031656338353936336135384a0f0a05706f737473120237381a0237394a430a09706f7374735b37395d1a367b226e756d626572223a223739222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2037395d1a367b226e756d626572223a223739222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3339303634373335325a227d
1798513071372737	-9223372036854775803	\\x0000000000000005	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408461203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373239c00280ec99c1c0c3e6fa18
1798513071400682	1	\\x8000000000000001	\\x08011203616e6e1a0b7468652072656c65617365
1798513071400746	-2202702219311054848	\\x616e6e008000000000000001	\\x08011203616e6e1a0b7468652072656c65617365
1798513071400783	-2202702221458538496	\\x616e6e00	\\x0a03616e6e120c08afc3ccd90610c8e9b5be01
1798513070846333	58	\\x800000000000003a	\\x083a120c08afc3ccd90610ed8cfa88011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233132313a183665653038376439373834353933386639386530633562364a0f0a05706f737473120235361a0235374a430a09706f7374735b35375d1a367b226e756d626572223a223537222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2035375d1a367b226e756d626572223a223537222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3238373134393437365a227d
1798513070931326	62	\\x800000000000003e	\\x083e1203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f6200800000000000003e	\\x083e1203626f621a0b7468652072656c65617365
1798513070846333	63	\\x800000000000003f	\\x083f120c08afc3ccd90610f385c895011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233133313a186431386435316535343038396136356461636135366664334a0f0a05706f737473120236311a0236324a430a09706f7374735b36325d1a367b226e756d626572223a223632222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2036325d1a367b226e756d626572223a223632222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3331333535373232365a227d
1798513070931326	63	\\x800000000000003f	\\x083f1203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f6200800000000000003f	\\x083f1203626f621a0b7468652072656c65617365
1798513070846333	64	\\x8000000000000040	\\x0840120c08afc3ccd90610e6a69e96011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233133333a183762643031616637643164636364633766306164666134364a0f0a05706f737473120236321a0236334a430a09706f7374735b36335d1a367b226e756d626572223a223633222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2036335d1a367b226e756d626572223a223633222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3331343938373138335a227d
1798513070931326	64	\\x8000000000000040	\\x08401203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000040	\\x08401203626f621a0b7468652072656c65617365
1798513070846333	65	\\x8000000000000041	\\x0841120c08afc3ccd90610acbad798011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233133353a186465653032333933356535643339333361323939623236334a0f0a05706f737473120236331a0236344a430a09706f7374735b36345d1a367b226e756d626572223a223634222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2036345d1a367b226e756d626572223a223634222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3332303131313331345a227d
1798513070931326	65	\\x8000000000000041	\\x08411203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000041	\\x08411203626f621a0b7468652072656c65617365
1798513070846333	66	\\x8000000000000042	\\x0842120c08afc3ccd906108a9f9d99011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233133373a183031313837623636363364306431666439313137376561384a0f0a05706f737473120236341a0236354a430a09706f7374735b36355d1a367b226e756d626572223a223635222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2036355d1a367b226e756d626572223a223635222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a460a0d7669736974735b22626f62225d1a357b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e33323132363838335a227d
1798513070931326	66	\\x8000000000000042	\\x08421203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000042	\\x08421203626f621a0b7468652072656c65617365
1798513070846333	67	\\x8000000000000043	\\x0843120c08afc3ccd9061098c9ae9b011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233133393a183937353631346438373233623435653461316564656439354a0f0a05706f737473120236351a0236364a430a09706f7374735b36365d1a367b226e756d626572223a223636222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2036365d1a367b226e756d626572223a223636222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a460a0d7669736974735b22626f62225d1a357b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e33323537313837345a227d
1798513070931326	74	\\x800000000000004a	\\x084a1203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f6200800000000000004a	\\x084a1203626f621a0b7468652072656c65617365
1798513070846333	75	\\x800000000000004b	\\x084b120c08afc3ccd9061091f996ae011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233135353a183239333365306231353762303666616431373332306335304a0f0a05706f737473120237331a0237344a430a09706f7374735b37345d1a367b226e756d626572223a223734222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2037345d1a367b226e756d626572223a223734222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3336353139363533345a227d
1798513071366910	-9223372036854775807	\\x0000000000000001	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408421203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373136c002bbb586b5c0c3e6fa18
1798513071372737	-9223372036854775807	\\x0000000000000001	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408421203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373137c002bbb2fcb5c0c3e6fa18
1798513070931326	75	\\x800000000000004b	\\x084b1203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f6200800000000000004b	\\x084b1203626f621a0b7468652072656c65617365
1798513070846333	76	\\x800000000000004c	\\x084c120c08afc3ccd90610d3d8f9b1011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233135373a186234626563376166326336363362396661306165663431334a0f0a05706f737473120237341a0237354a430a09706f7374735b37355d1a367b226e756d626572223a223735222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2037355d1a367b226e756d626572223a223735222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3337333037333639385a227d
1798513071366910	-9223372036854775806	\\x0000000000000002	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408431203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373139c002e988edb8c0c3e6fa18
1798513071372737	-9223372036854775806	\\x0000000000000002	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408431203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373230c00297b5c2b9c0c3e6fa18
1798513071372737	-9223372036854775805	\\x0000000000000003	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408441203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373233c002b2cad5bac0c3e6fa18
1798513071366910	-9223372036854775802	\\x0000000000000006	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408471203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373331c002f8ac93c2c0c3e6fa18
1798513071372737	-9223372036854775802	\\x0000000000000006	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408471203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373332c002d0f9c2c3c0c3e6fa18
1798513071372737	-9223372036854775795	\\x000000000000000d	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214084e1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373533c002b5f195d5c0c3e6fa18
1798513070931326	73	\\x8000000000000049	\\x08491203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000049	\\x08491203626f621a0b7468652072656c65617365
1798513070846333	74	\\x800000000000004a	\\x084a120c08afc3ccd90610c8eb87ad011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233135333a183134323536616639643866383238306339396431326462664a0f0a05706f737473120237321a0237334a430a09706f7374735b37335d1a367b226e756d626572223a223733222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2037335d1a367b226e756d626572223a223733222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3336323831373630315a227d
1798513070931326	76	\\x800000000000004c	\\x084c1203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f6200800000000000004c	\\x084c1203626f621a0b7468652072656c65617365
1798513070846333	77	\\x800000000000004d	\\x084d120c08afc3ccd90610d9f790b3011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233135393a183237336430396438623565323262373861643561366164364a0f0a05706f737473120237351a0237364a430a09706f7374735b37365d1a367b226e756d626572223a223736222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2037365d1a367b226e756d626572223a223736222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3337353535303530345a227d
1798513071366910	-9223372036854775805	\\x0000000000000003	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408441203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373232c002b7f688bac0c3e6fa18
1798513070931326	77	\\x800000000000004d	\\x084d1203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f6200800000000000004d	\\x084d1203626f621a0b7468652072656c65617365
1798513070846333	78	\\x800000000000004e	\\x084e120c08afc3ccd90610d9e2f6b5011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233136313a183931343638633639613866356130393635326466646431384a0f0a05706f737473120237361a0237374a430a09706f7374735b37375d1a367b226e756d626572223a223737222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2037375d1a367b226e756d626572223a223737222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a460a0d7669736974735b22626f62225d1a357b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e33383134333034375a227d
1798513071366910	-9223372036854775803	\\x0000000000000005	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408461203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373238c002adc6c2c0c0c3e6fa18
1798513070931326	80	\\x8000000000000050	\\x08501203626f621a0b7468652072656c65617365
1798513070931396	-2130376344435949568	\\x626f62008000000000000050	\\x08501203626f621a0b7468652072656c65617365
1798513070846333	81	\\x8000000000000051	\\x0851120c08afc3ccd90610e2cbd8bb011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233136373a186236376165633931663134366262353630653737623833664a0f0a05706f737473120237391a0238304a430a09706f7374735b38305d1a367b226e756d626572223a223830222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4e0a1462795f617574686f725b22626f62222c2038305d1a367b226e756d626572223a223830222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3339333532323337345a227d
1798513071366910	-9223372036854775801	\\x0000000000000007	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408481203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373334c002be98f6c4c0c3e6fa18
1798513071372737	-9223372036854775801	\\x0000000000000007	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408481203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373335c002b090e2c6c0c3e6fa18
1798513071366910	-9223372036854775800	\\x0000000000000008	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408491203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373337c002aae588cac0c3e6fa18
1798513071372737	-9223372036854775800	\\x0000000000000008	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408491203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373338c002dbc7c2cac0c3e6fa18
1798513071366910	-9223372036854775799	\\x0000000000000009	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214084a1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373430c00291b0c1cbc0c3e6fa18
1798513071372737	-9223372036854775799	\\x0000000000000009	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214084a1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373431c002cd8b9ecdc0c3e6fa18
1798513071366910	-9223372036854775797	\\x000000000000000b	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214084c1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373436c002bbe2bccfc0c3e6fa18
1798513071400682	3	\\x8000000000000003	\\x08031203626f621a0b7468652072656c65617365
1798513071400746	-2130376344435949568	\\x626f62008000000000000003	\\x08031203626f621a0b7468652072656c65617365
1798513070851750	4	\\x8000000000000004	\\x0804120c08afc3ccd90610dddda0c9011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233137333a183264383465353838326139373466636565623139343033614a0d0a05706f7374731201321a01334a410a08706f7374735b335d1a357b226e756d626572223a2233222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20335d1a357b226e756d626572223a2233222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3432313936373933385a227d
1798513071372737	-9223372036854775797	\\x000000000000000b	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214084c1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373437c002c8dc94d0c0c3e6fa18
1798513071432310	3	\\x8000000000000003	\\x08031203626f621a0b7468652072656c65617365
1798513071432371	-2130376344435949568	\\x626f62008000000000000003	\\x08031203626f621a0b7468652072656c65617365
1798513070895054	4	\\x8000000000000004	\\x0804120c08afc3ccd90610d386cad9011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233137393a183938663739393931323737613031393132663963623933334a0d0a05706f7374731201321a01334a410a08706f7374735b335d1a357b226e756d626572223a2233222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20335d1a357b226e756d626572223a2233222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3435363139373738385a227d
1798513070913177	3	\\x8000000000000003	\\x0803120c08afc3ccd90610f2f0cefe011a046f6c67612a05436c6f7365321e68716a6d766b7276747570627070753775767161636f76347275233231394001
1798513070851750	2	\\x8000000000000002	\\x0802120c08afc3ccd90610f6c9bcbe011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233136393a186530376166636161646432643730383035383735643230634a0d0a05706f7374731201301a01314a410a08706f7374735b315d1a357b226e756d626572223a2231222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22616e6e222c20315d1a357b226e756d626572223a2231222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22616e6e225d1a367b22617574686f72223a22616e6e222c226174223a22323032362d31322d32395430323a35373a35312e3339393334303734345a227d
1798513071366910	-9223372036854775798	\\x000000000000000a	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214084b1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373433c002dbbbedcdc0c3e6fa18
1798513071400682	2	\\x8000000000000002	\\x08021203626f621a0b7468652072656c65617365
1798513071400746	-2130376344435949568	\\x626f62008000000000000002	\\x08021203626f621a0b7468652072656c65617365
1798513070851750	3	\\x8000000000000003	\\x0803120c08afc3ccd90610c987c6c0011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233137313a186630616237613939316564383338663739666235663134664a0d0a05706f7374731201311a01324a410a08706f7374735b325d1a357b226e756d626572223a2232222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20325d1a357b226e756d626572223a2232222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3430333730353236345a227d
1798513071372737	-9223372036854775798	\\x000000000000000a	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214084b1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373434c002caa0cccec0c3e6fa18
1798513071400783	-2130376346583433216	\\x626f6200	\\x0a03626f62120c08afc3ccd90610c2f09ac901
1798513071366910	-9223372036854775796	\\x000000000000000c	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214084d1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373439c002ddb480d1c0c3e6fa18
1798513071372737	-9223372036854775796	\\x000000000000000c	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214084d1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373530c002e89ef8d1c0c3e6fa18
1798513071366910	-9223372036854775795	\\x000000000000000d	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214084e1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373532c002d795f5d2c0c3e6fa18
1798513071432310	1	\\x8000000000000001	\\x08011203616e6e1a0b7468652072656c65617365
1798513071432371	-2202702219311054848	\\x616e6e008000000000000001	\\x08011203616e6e1a0b7468652072656c65617365
1798513071432406	-2202702221458538496	\\x616e6e00	\\x0a03616e6e120c08afc3ccd90610d5f4bfcd01
1798513070895054	2	\\x8000000000000002	\\x0802120c08afc3ccd906109ed4c6cd011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233137353a183333633662343839356663643232313239393338643238614a0d0a05706f7374731201301a01314a410a08706f7374735b315d1a357b226e756d626572223a2231222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22616e6e222c20315d1a357b226e756d626572223a2231222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22616e6e225d1a367b22617574686f72223a22616e6e222c226174223a22323032362d31322d32395430323a35373a35312e3433303936333238355a227d
1798513071432310	2	\\x8000000000000002	\\x08021203626f621a0b7468652072656c65617365
1798513071432371	-2130376344435949568	\\x626f62008000000000000002	\\x08021203626f621a0b7468652072656c65617365
1798513070895054	3	\\x8000000000000003	\\x0803120c08afc3ccd9061085c6fccf011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233137373a183436313561363630656134373363636231303231353564634a0d0a05706f7374731201311a01324a410a08706f7374735b325d1a357b226e756d626572223a2232222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22626f62222c20325d1a357b226e756d626572223a2232222c22617574686f72223a22626f62222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22626f62225d1a367b22617574686f72223a22626f62222c226174223a22323032362d31322d32395430323a35373a35312e3433363035313634395a227d
1798513071366910	-9223372036854775794	\\x000000000000000e	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c2214084f1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373535c00282d790d8c0c3e6fa18
1798513071432406	-2130376346583433216	\\x626f6200	\\x0a03626f62120c08afc3ccd906109c8dc4d901
1798513071462681	1	\\x8000000000000001	\\x08011203616e6e1a0b7468652072656c65617365
1798513071462893	-2202702219311054848	\\x616e6e008000000000000001	\\x08011203616e6e1a0b7468652072656c65617365
1798513071462937	-2202702221458538496	\\x616e6e00	\\x0a03616e6e120c08afc3ccd90610bbae82db01
1798513070913177	2	\\x8000000000000002	\\x0802120c08afc3ccd90610b5d586db011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233138313a183363343863366630383638333165316536333762643931394a0d0a05706f7374731201301a01314a410a08706f7374735b315d1a357b226e756d626572223a2231222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22616e6e222c20315d1a357b226e756d626572223a2231222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22616e6e225d1a367b22617574686f72223a22616e6e222c226174223a22323032362d31322d32395430323a35373a35312e3435393331353030335a227d
1798513071372737	-9223372036854775794	\\x000000000000000e	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e742214084f1203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373536c002d4f4fedfc0c3e6fa18
1798513071366910	-9223372036854775793	\\x000000000000000f	\\x0a5d0a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a044d61696c221408501203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c67614001788094ebdc031a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373538c002a2ebd6e4c0c3e6fa18
1798513070846333	82	\\x8000000000000052	\\x0852120c08afc3ccd9061083c3f3dc011a046f6c67612a045472696d321e68716a6d766b7276747570627070753775767161636f76347275233138334a180a16706f7374735b66726f6d203120757020746f2031305d
1798513071372737	-9223372036854775793	\\x000000000000000f	\\x0a580a0f666f72756d2e76312e4d61696c6572120b61636d652f7061757365641a055072696e74221408501203626f621a0b7468652072656c65617365280332170a0f63616a756e2d7072696e636970616c12046f6c676140011a1140666f72756d2e76312e426f6172642f34222440666f72756d2e76312e426f6172642f3423323836363734393539303434313637373539c0029abfe7e6c0c3e6fa18
1798513071484636	1	\\x8000000000000001	\\x08011203616e6e1a0b7468652072656c65617365
1798513071484817	-2202702219311054848	\\x616e6e008000000000000001	\\x08011203616e6e1a0b7468652072656c65617365
1798513071484881	-2202702221458538496	\\x616e6e00	\\x0a03616e6e120c08afc3ccd90610d3febee501
1798513070908601	2	\\x8000000000000002	\\x0802120c08afc3ccd90610e682c5e5011a046f6c67612a055772697465321e68716a6d766b7276747570627070753775767161636f76347275233138373a183065323534343665386432396539356234366265363064664a0d0a05706f7374731201301a01314a410a08706f7374735b315d1a357b226e756d626572223a2231222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a4c0a1362795f617574686f725b22616e6e222c20315d1a357b226e756d626572223a2231222c22617574686f72223a22616e6e222c2270726f6772616d223a227468652072656c65617365227d4a470a0d7669736974735b22616e6e225d1a367b22617574686f72223a22616e6e222c226174223a22323032362d31322d32395430323a35373a35312e3438313237393832375a227d
\.


--
-- Data for Name: collections; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.collections (id, kind, shard, key, collection, key_text, gaps) FROM stdin;
1798513070845900	\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	8589934592	acme/paused	{}
1798513070846333	\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	2305843009213693952	acme/paused	{}
1798513070851750	\\x666f72756d2e76312e426f617264	4	\\x61636d652f6661696c696e67	2305843009213693952	acme/failing	{}
1798513070895054	\\x666f72756d2e76312e426f617264	6	\\x7a6574612f626c6f636b6564	2305843009213693952	zeta/blocked	{}
1798513070908527	\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	8589934592	zeta/alarmed	{}
1798513070908601	\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	2305843009213693952	zeta/alarmed	{}
1798513070931326	\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	4294967296	acme/paused	{}
1798513070931396	\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	12884901888	acme/paused	{}
1798513070931433	\\x666f72756d2e76312e426f617264	4	\\x61636d652f706175736564	17179869184	acme/paused	{}
1798513071366910	\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	6012442176988905472	acme/paused	{}
1798513071372737	\\x666f72756d2e76312e4d61696c6572	0	\\x61636d652f706175736564	7508077994229891072	acme/paused	{}
1798513071400682	\\x666f72756d2e76312e426f617264	4	\\x61636d652f6661696c696e67	4294967296	acme/failing	{}
1798513071400746	\\x666f72756d2e76312e426f617264	4	\\x61636d652f6661696c696e67	12884901888	acme/failing	{}
1798513071400783	\\x666f72756d2e76312e426f617264	4	\\x61636d652f6661696c696e67	17179869184	acme/failing	{}
1798513071432310	\\x666f72756d2e76312e426f617264	6	\\x7a6574612f626c6f636b6564	4294967296	zeta/blocked	{}
1798513071432371	\\x666f72756d2e76312e426f617264	6	\\x7a6574612f626c6f636b6564	12884901888	zeta/blocked	{}
1798513071432406	\\x666f72756d2e76312e426f617264	6	\\x7a6574612f626c6f636b6564	17179869184	zeta/blocked	{}
1798513071484636	\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	4294967296	zeta/alarmed	{}
1798513071484817	\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	12884901888	zeta/alarmed	{}
1798513071484881	\\x666f72756d2e76312e426f617264	6	\\x7a6574612f616c61726d6564	17179869184	zeta/alarmed	{}
1798513071462681	\\x666f72756d2e76312e426f617264	4	\\x61636d652f636c6f736564	4294967296	acme/closed	{"\\\\x","\\\\xffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff"}
1798513071462893	\\x666f72756d2e76312e426f617264	4	\\x61636d652f636c6f736564	12884901888	acme/closed	{"\\\\x","\\\\xffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff"}
1798513071462937	\\x666f72756d2e76312e426f617264	4	\\x61636d652f636c6f736564	17179869184	acme/closed	{"\\\\x","\\\\xffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff"}
1798513070913177	\\x666f72756d2e76312e426f617264	4	\\x61636d652f636c6f736564	2305843009213693952	acme/closed	{"\\\\x","\\\\x8000000000000003"}
\.


--
-- Data for Name: fences; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.fences (kind, shard, epoch, session) FROM stdin;
\\x63616a756e2e73746174652e76312e4b696e64	0	1	\\x6b696e6473
\\x63616a756e2e73746174652e76312e4b696e644665617475726573	0	1	\\x6665617475726573
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	1	\\x736368656d6173
\\x63616a756e2e636f6c6c656374696f6e73	0	1	\\x6775617264
\\x666f72756d2e76312e4d61696c6572	0	1798513070650423929	\\x68716a6d766b7276747570627070753775767161636f76347275
\\x666f72756d2e76312e526561646572	2	1798513070734310009	\\x68716a6d766b7276747570627070753775767161636f76347275
\\x666f72756d2e76312e426f617264	4	1798513070767864441	\\x68716a6d766b7276747570627070753775767161636f76347275
\\x63616a756e2e73746174652e76312e436c61696d	4	1	\\x636c61696d73
\\x666f72756d2e76312e426f617264	6	1798513070851750521	\\x68716a6d766b7276747570627070753775767161636f76347275
\\x63616a756e2e73746174652e76312e436c61696d	6	1	\\x636c61696d73
\\x666f72756d2e76312e53697465	4	1798513070902082169	\\x68716a6d766b7276747570627070753775767161636f76347275
\\x666f72756d2e76312e526561646572	1	1798513070935636601	\\x68716a6d766b7276747570627070753775767161636f76347275
\\x666f72756d2e76312e4d61696c6572	3	1798513071388621433	\\x68716a6d766b7276747570627070753775767161636f76347275
\\x666f72756d2e76312e53697465	6	1798513071422175865	\\x68716a6d766b7276747570627070753775767161636f76347275
\\x666f72756d2e76312e4d61696c6572	2	1798513071455730297	\\x68716a6d766b7276747570627070753775767161636f76347275
\\x666f72756d2e76312e526561646572	6	1798513071472507513	\\x68716a6d766b7276747570627070753775767161636f76347275
\\x666f72756d2e76312e4d61696c6572	1	1798513071472507513	\\x68716a6d766b7276747570627070753775767161636f76347275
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
\\x666f72756d2e76312e4d61696c6572	\\x2a	\\x	\\x61636d652f6661696c696e67	3
\\x666f72756d2e76312e426f617264	\\x303a62797465732c323a696e74	\\x61636d65008000000000000003	\\x61636d652f6661696c696e67	4
\\x666f72756d2e76312e53697465	\\x2a	\\x	\\x7a657461	6
\\x666f72756d2e76312e4d61696c6572	\\x2a	\\x	\\x7a6574612f626c6f636b6564	3
\\x666f72756d2e76312e426f617264	\\x303a62797465732c323a696e74	\\x7a657461008000000000000003	\\x7a6574612f626c6f636b6564	6
\\x666f72756d2e76312e426f617264	\\x303a62797465732c323a696e74	\\x7a657461008000000000000001	\\x7a6574612f616c61726d6564	6
\\x666f72756d2e76312e4d61696c6572	\\x2a	\\x	\\x61636d652f636c6f736564	2
\\x666f72756d2e76312e526561646572	\\x2a	\\x	\\x616e6e	6
\\x666f72756d2e76312e4d61696c6572	\\x2a	\\x	\\x7a6574612f616c61726d6564	1
\.


--
-- Data for Name: meta; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.meta (name, value) FROM stdin;
version	\\x35
additions	\\x36
cluster	\\x7575716f6672766770616e756b6e65666b737a3566733471366b
format	\\x32
_cajun_actors_by_home	\\x313739383531333037302e363935333631
view 666f72756d2e76312e426f617264	\\x7b226b696e64223a22666f72756d2e76312e426f617264222c22646566696e6974696f6e73223a5b22393763626663356131633462225d2c2273686f776e223a5b22426f61726453746174653a31222c22426f61726453746174653a32225d2c2275736564223a22393763626663356131633462222c226e616d6573223a5b225f63616a756e5f3937636266633561316334625f766172696e74222c225f63616a756e5f3937636266633561316334625f73697a65222c225f63616a756e5f3937636266633561316334625f736b6970222c225f63616a756e5f3937636266633561316334625f74657874222c225f63616a756e5f3937636266633561316334625f31225d2c22736368656d61223a226163746f7273227d
_cajun_collections_by_home	\\x313739383531333037302e383230383533
view 666f72756d2e76312e4d61696c6572	\\x7b226b696e64223a22666f72756d2e76312e4d61696c6572222c22646566696e6974696f6e73223a5b22646133613338623930353536225d2c2273686f776e223a5b2252656365697665643a31222c2252656365697665643a32225d2c2275736564223a22646133613338623930353536222c226e616d6573223a5b225f63616a756e5f6461336133386239303535365f766172696e74222c225f63616a756e5f6461336133386239303535365f73697a65222c225f63616a756e5f6461336133386239303535365f736b6970222c225f63616a756e5f6461336133386239303535365f74657874222c225f63616a756e5f6461336133386239303535365f31222c225f63616a756e5f6461336133386239303535365f32225d2c22736368656d61223a226163746f7273227d
view 666f72756d2e76312e526561646572	\\x7b226b696e64223a22666f72756d2e76312e526561646572222c22646566696e6974696f6e73223a5b22376336303562643764343539225d2c2273686f776e223a5b2252656365697665643a31222c2252656365697665643a32225d2c2275736564223a22376336303562643764343539222c226e616d6573223a5b225f63616a756e5f3763363035626437643435395f766172696e74222c225f63616a756e5f3763363035626437643435395f73697a65222c225f63616a756e5f3763363035626437643435395f736b6970222c225f63616a756e5f3763363035626437643435395f74657874222c225f63616a756e5f3763363035626437643435395f31222c225f63616a756e5f3763363035626437643435395f32225d2c22736368656d61223a226163746f7273227d
view 666f72756d2e76312e53697465	\\x7b226b696e64223a22666f72756d2e76312e53697465222c22646566696e6974696f6e73223a5b22393836353466663162333033225d2c2273686f776e223a5b225369746553746174653a31225d2c2275736564223a22393836353466663162333033222c226e616d6573223a5b225f63616a756e5f3938363534666631623330335f766172696e74222c225f63616a756e5f3938363534666631623330335f73697a65222c225f63616a756e5f3938363534666631623330335f736b6970222c225f63616a756e5f3938363534666631623330335f74657874222c225f63616a756e5f3938363534666631623330335f31225d2c22736368656d61223a226163746f7273227d
view 666f72756d2e76312e426f6172642f31	\\x7b226b696e64223a22666f72756d2e76312e426f6172642f31222c22646566696e6974696f6e73223a5b22666266343062643936393530225d2c2273686f776e223a5b22726f7773222c22506f73743a31222c22506f73743a32222c22506f73743a33225d2c2275736564223a22666266343062643936393530222c226e616d6573223a5b225f63616a756e5f6662663430626439363935305f766172696e74222c225f63616a756e5f6662663430626439363935305f73697a65222c225f63616a756e5f6662663430626439363935305f736b6970222c225f63616a756e5f6662663430626439363935305f74657874222c225f63616a756e5f6662663430626439363935305f31225d2c22736368656d61223a226163746f7273227d
view 666f72756d2e76312e426f6172642f32	\\x7b226b696e64223a22666f72756d2e76312e426f6172642f32222c22646566696e6974696f6e73223a5b22353033306538343134643239225d2c2273686f776e223a5b22726f7773222c224d656d6265723a31225d2c2275736564223a22353033306538343134643239222c226e616d6573223a5b225f63616a756e5f3530333065383431346432395f766172696e74222c225f63616a756e5f3530333065383431346432395f73697a65222c225f63616a756e5f3530333065383431346432395f736b6970222c225f63616a756e5f3530333065383431346432395f74657874222c225f63616a756e5f3530333065383431346432395f31225d2c22736368656d61223a226163746f7273227d
view 666f72756d2e76312e426f6172642f33	\\x7b226b696e64223a22666f72756d2e76312e426f6172642f33222c22646566696e6974696f6e73223a5b22303063386466303362393137225d2c2273686f776e223a5b22726f7773222c22506f73743a31222c22506f73743a32222c22506f73743a33225d2c2275736564223a22303063386466303362393137222c226e616d6573223a5b225f63616a756e5f3030633864663033623931375f766172696e74222c225f63616a756e5f3030633864663033623931375f73697a65222c225f63616a756e5f3030633864663033623931375f736b6970222c225f63616a756e5f3030633864663033623931375f74657874222c225f63616a756e5f3030633864663033623931375f31225d2c22736368656d61223a226163746f7273227d
view 666f72756d2e76312e426f6172642f34	\\x7b226b696e64223a22666f72756d2e76312e426f6172642f34222c22646566696e6974696f6e73223a5b22356239616239353833656636225d2c2273686f776e223a5b22726f7773222c2256697369743a31222c2256697369743a32225d2c2275736564223a22356239616239353833656636222c226e616d6573223a5b225f63616a756e5f3562396162393538336566365f766172696e74222c225f63616a756e5f3562396162393538336566365f73697a65222c225f63616a756e5f3562396162393538336566365f736b6970222c225f63616a756e5f3562396162393538336566365f74657874222c225f63616a756e5f3562396162393538336566365f6669656c64222c225f63616a756e5f3562396162393538336566365f74696d657374616d70222c225f63616a756e5f3562396162393538336566365f31225d2c22736368656d61223a226163746f7273227d
view 666f72756d2e76312e426f6172642f353336383730393132	\\x7b226b696e64223a22666f72756d2e76312e426f6172642f353336383730393132222c22646566696e6974696f6e73223a5b22316261666666353235613634225d2c2273686f776e223a5b22726f7773222c22456e7472793a31222c22456e7472793a32222c22456e7472793a33222c22456e7472793a34222c22456e7472793a35222c22456e7472793a36222c22456e7472793a37222c22456e7472793a38222c22456e7472793a39222c224368616e67653a31222c224368616e67653a32222c224368616e67653a33222c224368616e67653a34225d2c2275736564223a22316261666666353235613634222c226e616d6573223a5b225f63616a756e5f3162616666663532356136345f766172696e74222c225f63616a756e5f3162616666663532356136345f73697a65222c225f63616a756e5f3162616666663532356136345f736b6970222c225f63616a756e5f3162616666663532356136345f74657874222c225f63616a756e5f3162616666663532356136345f6669656c64222c225f63616a756e5f3162616666663532356136345f74696d657374616d70222c225f63616a756e5f3162616666663532356136345f32222c225f63616a756e5f3162616666663532356136345f31222c225f63616a756e5f3162616666663532356136345f33225d2c22736368656d61223a226163746f7273227d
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


