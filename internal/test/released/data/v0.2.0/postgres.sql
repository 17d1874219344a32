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
          raw := raw || convert_to('…', 'UTF8');
          exit;
        elsif byte = 1 then
          byte := get_byte(value, at) - 1;
          at := at + 1;
        end if;
        raw := raw || set_byte('\x00', 0, byte);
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
-- Name: readable_v1(bytea); Type: FUNCTION; Schema: cajun; Owner: -
--

CREATE FUNCTION cajun.readable_v1(raw bytea) RETURNS text
    LANGUAGE sql IMMUTABLE STRICT
    AS $$
select case when position('\x00'::bytea in raw) = 0 then convert_from(raw, 'UTF8') else encode(raw, 'escape') end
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
 SELECT cajun.readable_v1(index_entries.kind) AS kind,
    cajun.readable_v1(index_entries.index) AS index,
    cajun.index_values_v1(cajun.readable_v1(index_entries.index), index_entries.value) AS "values",
    cajun.readable_v1(index_entries.key) AS key
   FROM cajun.index_entries;


--
-- Data for Name: actor_rows; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.actor_rows (kind, shard, key, name, value) FROM stdin;
\\x63616a756e2e73746174652e76312e4b696e64	0	\\x6b696e6473	\\x6b6565702e76312e4775657374	\\x0802120878786861736836341a0d6b6565702e76312e4775657374
\\x63616a756e2e73746174652e76312e4b696e64	0	\\x6b696e6473	\\x6b6565702e76312e4b6565706572	\\x0808120878786861736836341a0e6b6565702e76312e4b6565706572
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e4775657374	\\x0000000000000001	\\x0a320a126b6565702e76312e47756573745374617465120c080112046e616d6518092001120e0802120473746179180b200128010a3a0a18676f6f676c652e70726f746f6275662e4475726174696f6e120f080112077365636f6e647318032001120d080212056e616e6f7318052001
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e4b6565706572	\\x0000000000000001	\\x0a2f0a136b6565702e76312e4b65657065725374617465120b0801120373756d18032001120b080212036c6f6718092002
\\x6b6565702e76312e4b6565706572	5	\\x6d616e792d30	\\x632f6332706d786e676570366d746a6b673568376166376f7374356b	\\x0801121408011210e3ee51bbf75148c61c2db4ccbcdf82c4
\\x6b6565702e76312e4b6565706572	1	\\x6d616e792d31	\\x632f6332706d786e676570366d746a6b673568376166376f7374356b	\\x0802121808021210faea8a7868f9332e6706a55f03c2427d1a020801
\\x6b6565702e76312e4b6565706572	0	\\x6d616e792d32	\\x632f6332706d786e676570366d746a6b673568376166376f7374356b	\\x0803121808031210016efad8a817045b95d3611c35ed51f31a020802
\\x6b6565702e76312e4b6565706572	7	\\x6d616e792d33	\\x632f6332706d786e676570366d746a6b673568376166376f7374356b	\\x0804121808041210fd446d4a2ffbea460e14a0a36b9a04a31a020803
\\x6b6565702e76312e4b6565706572	3	\\x6d616e792d34	\\x632f6332706d786e676570366d746a6b673568376166376f7374356b	\\x08051218080512109601166d3b170b72d1ad64f647e6dde71a020804
\\x6b6565702e76312e4b6565706572	1	\\x6d616e792d35	\\x632f6332706d786e676570366d746a6b673568376166376f7374356b	\\x080612180806121034dd489a04aa4a5d0f8c16319c56430c1a020805
\\x6b6565702e76312e4b6565706572	1	\\x6d616e792d36	\\x632f6332706d786e676570366d746a6b673568376166376f7374356b	\\x0807121808071210c9fd84f6b8851d1f83c94f53b521ce771a020806
\\x6b6565702e76312e4b6565706572	6	\\x6d616e792d37	\\x632f6332706d786e676570366d746a6b673568376166376f7374356b	\\x080812180808121041e985e609803bf8042b3d6e804673991a020807
\\x6b6565702e76312e4b6565706572	5	\\x6d616e792d38	\\x632f6332706d786e676570366d746a6b673568376166376f7374356b	\\x0809121808091210f170d7e5609f505d72e8fc2ef42ad1fa1a020808
\\x6b6565702e76312e4b6565706572	0	\\x6d616e792d39	\\x632f6332706d786e676570366d746a6b673568376166376f7374356b	\\x080a1218080a12103b8f1786166ec461071509fa71c598841a020809
\\x6b6565702e76312e4b6565706572	3	\\x61	\\x6b2f416464006f726465722d31	\\x0a16121041e985e609803bf8042b3d6e804673991a02080710f285b9d906
\\x6b6565702e76312e4b6565706572	3	\\x61	\\x632f6332706d786e676570366d746a6b673568376166376f7374356b	\\x080b1218080b12106b6f39b58c6a668cfbfb8960e08841a61a020807
\\x6b6565702e76312e4b6565706572	3	\\x61	\\x742f666172	\\x0a3a0a0e6b6565702e76312e4b65657065721201611a054c61746572220208052803380140014a0366617250e1a1adb0ec8f85eb2e5880c0e285e36828e1a1adb0ec8f85eb2e3080c0e285e36838878080808020
\\x6b6565702e76312e4b6565706572	3	\\x61	\\x742f736f6f6e	\\x0a350a0e6b6565702e76312e4b65657065721201611a054c61746572220308e8072803380140014a04736f6f6e50e197f2a3dda98afa1828e197f2a3dda98afa1838868080808020
\\x6b6565702e76312e4b6565706572	3	\\x61	\\x642f0000010000000005	\\x0a290a0e6b6565702e76312e4b65657065721201611a08486f70656c657373220208052803380140016001122108011213686f70656c657373206f6e20707572706f736528adc9e2ebfda78afa181a13406b6565702e76312e4b65657065722f332f61221f406b6565702e76312e4b65657065722f33233130393935313136323737383140dfc6bcbcaa344801
\\x6b6565702e76312e4b6565706572	3	\\x61	\\x642f0000010000000002	\\x0a300a0e6b6565702e76312e4b65657065721208612d667269656e641a08486f70656c657373220208052803380140016001122108011213686f70656c657373206f6e20707572706f73652885a89094fea78afa1840b3c7bcbcaa34
\\x6b6565702e76312e4775657374	0	\\x616e6e	\\x632f6332706d786e676570366d746a6b673568376166376f7374356b	\\x080c121b080c1210e20eb2cd7c3c6c39cce4b267e36d2d421a050a03416e6e
\\x6b6565702e76312e4b6565706572	4	\\x612d667269656e64	\\x632f406b6565702e76312e4b65657065722f33	\\x0882808080802012190883808080802012100fde252f83be867185bf6e822ec63d22
\\x6b6565702e76312e4b6565706572	1	\\x70656e64696e67	\\x632f6332706d786e676570366d746a6b673568376166376f7374356b	\\x080d1214080d1210c87e928a670202f4ff07d134e5e3eba4
\\x6b6565702e76312e4b6565706572	3	\\x61	\\x6f2f0000010000000004	\\x0a2e0a0e6b6565702e76312e4b6565706572120a612d737472616e6765721a0642726f6b656e22020805280338014001122e0803121162726f6b656e206f6e20707572706f7365209accd5f0fea78afa1828ae9295f6fda78afa18308783c07a
\\x6b6565702e76312e4b6565706572	1	\\x70656e64696e67	\\x692f0000010000000002	\\x0a290a0e6b6565702e76312e4b6565706572120770656e64696e671a0642726f6b656e2202080928034001122e0802121162726f6b656e206f6e20707572706f736520d7fdfceafea78afa1828d09bfdaafea78afa1830cac6ff3f1a1a6332706d786e676570366d746a6b673568376166376f7374356b221d6332706d786e676570366d746a6b673568376166376f7374356b233133
\.


--
-- Data for Name: actors; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.actors (kind, shard, key, version, record) FROM stdin;
\\x63616a756e2e73746174652e76312e4b696e64	0	\\x6b696e6473	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e4775657374	1	\\x
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	\\x6b6565702e76312e4b6565706572	1	\\x
\\x63616a756e2e73746174652e76312e4b696e644665617475726573	0	\\x6b6565702e76312e4b6565706572	2	\\x12090a07696e6465782f2a120d0a0b696e6465782f313a696e7412290a27736368656d612f6535383835343138363462643932653761306231656637353132383536393766
\\x63616a756e2e73746174652e76312e4b696e644665617475726573	0	\\x6b6565702e76312e4775657374	2	\\x12090a07696e6465782f2a120b0a09696e6465782f74746c12290a27736368656d612f6234626362303530643265653932643534393662623131316433376463646638
\\x6b6565702e76312e4b6565706572	5	\\x6d616e792d30	1	\\x0a10927795757c9d7c37000000000000000120f1e2b3d906
\\x6b6565702e76312e4b6565706572	1	\\x6d616e792d31	1	\\x0a10927795757c9d7c370000000000000002120208011a110a05313a696e74120880000000000000011a030a012a
\\x6b6565702e76312e4b6565706572	0	\\x6d616e792d32	1	\\x0a10927795757c9d7c370000000000000003120208021a110a05313a696e74120880000000000000021a030a012a
\\x6b6565702e76312e4b6565706572	7	\\x6d616e792d33	1	\\x0a10927795757c9d7c370000000000000004120208031a110a05313a696e74120880000000000000031a030a012a
\\x6b6565702e76312e4b6565706572	3	\\x6d616e792d34	1	\\x0a10927795757c9d7c370000000000000005120208041a110a05313a696e74120880000000000000041a030a012a
\\x6b6565702e76312e4b6565706572	1	\\x6d616e792d35	1	\\x0a10927795757c9d7c370000000000000006120208051a110a05313a696e74120880000000000000051a030a012a
\\x6b6565702e76312e4b6565706572	1	\\x6d616e792d36	1	\\x0a10927795757c9d7c370000000000000007120208061a110a05313a696e74120880000000000000061a030a012a
\\x6b6565702e76312e4b6565706572	6	\\x6d616e792d37	1	\\x0a10927795757c9d7c370000000000000008120208071a110a05313a696e74120880000000000000071a030a012a
\\x6b6565702e76312e4b6565706572	5	\\x6d616e792d38	1	\\x0a10927795757c9d7c370000000000000009120208081a110a05313a696e74120880000000000000081a030a012a
\\x6b6565702e76312e4b6565706572	0	\\x6d616e792d39	1	\\x0a10927795757c9d7c37000000000000000a120208091a110a05313a696e74120880000000000000091a030a012a
\\x6b6565702e76312e4775657374	0	\\x616e6e	1	\\x0a10927795757c9d7c37000000000000000f12050a03416e6e1a030a012a20f2e2b3d906
\\x6b6565702e76312e4b6565706572	4	\\x612d667269656e64	1	\\x0a10927795757c9d7c370000000000000011120b080512076c6174657220351a110a05313a696e74120880000000000000051a030a012a
\\x6b6565702e76312e4b6565706572	3	\\x61	7	\\x0a10927795757c9d7c370000000000000014120208071a110a05313a696e74120880000000000000071a030a012a
\\x6b6565702e76312e4b6565706572	1	\\x70656e64696e67	3	\\x0a10927795757c9d7c37000000000000001620f2e2b3d906
\.


--
-- Data for Name: agendas; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.agendas (kind, shard, key, due, dead) FROM stdin;
\\x6b6565702e76312e4b6565706572	5	\\x6d616e792d30	1798197506001	0
\\x6b6565702e76312e4775657374	0	\\x616e6e	1798199307001	0
\\x6b6565702e76312e4b6565706572	3	\\x61	1	2
\\x6b6565702e76312e4b6565706572	1	\\x70656e64696e67	1	0
\.


--
-- Data for Name: fences; Type: TABLE DATA; Schema: cajun; Owner: -
--

COPY cajun.fences (kind, shard, epoch, session) FROM stdin;
\\x63616a756e2e73746174652e76312e4b696e64	0	1	\\x6b696e6473
\\x63616a756e2e73746174652e76312e4b696e644665617475726573	0	1	\\x6665617475726573
\\x63616a756e2e73746174652e76312e5374617465536368656d61	0	1	\\x736368656d6173
\\x6b6565702e76312e4b6565706572	5	1	\\x6332706d786e676570366d746a6b673568376166376f7374356b
\\x6b6565702e76312e4b6565706572	1	1	\\x6332706d786e676570366d746a6b673568376166376f7374356b
\\x6b6565702e76312e4b6565706572	0	1	\\x6332706d786e676570366d746a6b673568376166376f7374356b
\\x6b6565702e76312e4b6565706572	7	1	\\x6332706d786e676570366d746a6b673568376166376f7374356b
\\x6b6565702e76312e4b6565706572	3	1	\\x6332706d786e676570366d746a6b673568376166376f7374356b
\\x6b6565702e76312e4b6565706572	6	1	\\x6332706d786e676570366d746a6b673568376166376f7374356b
\\x6b6565702e76312e4775657374	0	1	\\x6332706d786e676570366d746a6b673568376166376f7374356b
\\x6b6565702e76312e4b6565706572	4	1	\\x6332706d786e676570366d746a6b673568376166376f7374356b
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
cluster	\\x6f6e64736161676164626d756f746237746f34667133616b3735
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
-- PostgreSQL database dump complete
--


