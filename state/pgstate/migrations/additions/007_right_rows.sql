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
  written bigint;
  part oid;
  places tid[];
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

create or replace function {schema}.commit_v5(
  kinds bytea[], shards bigint[], keys bytea[], epochs numeric[], sessions bytea[], versions bigint[], records bytea[],
  put_kinds bytea[], put_shards bigint[], put_keys bytea[], put_names bytea[], put_values bytea[],
  delete_kinds bytea[], delete_shards bigint[], delete_keys bytea[], delete_names bytea[],
  dues bigint[], deads bigint[], checks boolean[], removals boolean[],
  prefix_kinds bytea[], prefix_shards bigint[], prefix_keys bytea[], prefix_firsts bytea[], prefix_ends bytea[],
  entry_kinds bytea[], entry_shards bigint[], entry_keys bytea[], entry_indexes bytea[], entry_values bytea[], entry_puts boolean[],
  of_commits int[], of_collections bigint[], of_removals boolean[], of_first_bounds int[], of_last_bounds int[], bounds bytea[],
  row_ofs int[], row_leads bigint[], row_names bytea[], row_values bytea[],
  span_ofs int[], from_leads bigint[], from_names bytea[], to_leads bigint[], to_names bytea[]
) returns table (n bigint, fenced boolean, epoch numeric, session bytea) language plpgsql
set enable_seqscan = off set enable_bitmapscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan
as $function$
#variable_conflict use_column
declare
  owners bigint[] := '{}';
  one bigint;
  at int;
  part oid;
  places tid[];
begin
  return query select r.n, r.fenced, r.epoch, r.session from {schema}.commit_v4(kinds, shards, keys, epochs, sessions, versions, records,
    put_kinds, put_shards, put_keys, put_names, put_values, delete_kinds, delete_shards, delete_keys, delete_names,
    dues, deads, checks, removals, prefix_kinds, prefix_shards, prefix_keys, prefix_firsts, prefix_ends,
    entry_kinds, entry_shards, entry_keys, entry_indexes, entry_values, entry_puts) as r;
  if found then
    return;
  end if;
  for i in 1 .. cardinality(of_commits) loop
    at := of_commits[i];
    select c.id into one from {schema}.collections c
      where c.kind = kinds[at] and c.shard = shards[at] and c.key = keys[at]
        and c.collection between of_collections[i] and of_collections[i] order by c.collection;
    if one is null then
      one := {schema}.new_collection_v5(kinds[at], shards[at], keys[at], of_collections[i]);
    end if;
    owners[i] := one;
    if of_removals[i] then
      delete from {schema}.collections c where c.id = one;
    elsif of_first_bounds[i] > 0 then
      update {schema}.collections c set gaps = coalesce(bounds[of_first_bounds[i] : of_last_bounds[i]], '{}') where c.id = one;
    end if;
  end loop;
  if cardinality(span_ofs) > 0 then
    for part, places in select r.tableoid, array_agg(r.ctid)
      from unnest(span_ofs, from_leads, from_names, to_leads, to_names) as s (of, from_lead, from_name, to_lead, to_name),
        lateral (
          (select r.tableoid, r.ctid from {schema}.collection_rows r where s.from_lead < s.to_lead
            and r.owner = owners[s.of] and r.lead >= s.from_lead and r.lead < s.to_lead and r.name >= s.from_name offset 0)
          union all
          (select r.tableoid, r.ctid from {schema}.collection_rows r
            where r.owner = owners[s.of] and r.lead = s.to_lead and r.name >= s.from_name and r.name < s.to_name offset 0)) r
      group by 1
    loop
      delete from {schema}.collection_rows where tableoid = part and ctid = any (places);
    end loop;
  end if;
  if cardinality(row_ofs) > 0 then
    insert into {schema}.collection_rows (owner, lead, name, value)
      select owners[p.of], p.lead, p.name, p.value from unnest(row_ofs, row_leads, row_names, row_values) as p (of, lead, name, value)
      on conflict (owner, lead, name) do update set value = excluded.value;
  end if;
end
$function$;

create or replace function {schema}.put_one_v5(
  in_kind bytea, in_shard bigint, in_key bytea, in_epoch numeric, in_session bytea, in_version bigint, in_record bytea,
  in_collection bigint, in_lead bigint, in_name bytea, in_value bytea
) returns boolean language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan
as $function$
begin
  with one as (
    select c.id from {schema}.collections c
      where c.kind = in_kind and c.shard = in_shard and c.key = in_key
        and c.collection between in_collection and in_collection order by c.collection
  ), written as (
    update {schema}.actors a set version = in_version + 1, record = in_record
      where a.kind = in_kind and a.shard = in_shard and a.key = in_key and a.version = in_version and exists (select from one)
        and exists (select from {schema}.fences f
          where f.kind = in_kind and f.shard = in_shard and f.epoch = in_epoch and f.session = in_session for share)
      returning 1)
  insert into {schema}.collection_rows (owner, lead, name, value) select (select id from one), in_lead, in_name, in_value from written
    on conflict (owner, lead, name) do update set value = excluded.value;
  return found;
end
$function$;

create or replace function {schema}.put_v5(
  in_kind bytea, in_shard bigint, in_key bytea, in_epoch numeric, in_session bytea, in_version bigint, in_record bytea,
  put_names bytea[], put_values bytea[], row_collections bigint[], row_leads bigint[], row_names bytea[], row_values bytea[]
) returns boolean language plpgsql
set enable_seqscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan
as $function$
#variable_conflict use_column
declare
  one bigint;
  first int := 1;
  last int;
begin
  update {schema}.actors a set version = in_version + 1, record = in_record
    where a.kind = in_kind and a.shard = in_shard and a.key = in_key and a.version = in_version
      and exists (select from {schema}.fences f
        where f.kind = in_kind and f.shard = in_shard and f.epoch = in_epoch and f.session = in_session for share)
    returning (select c.id from {schema}.collections c
      where c.kind = in_kind and c.shard = in_shard and c.key = in_key
        and c.collection between row_collections[1] and row_collections[1] order by c.collection) into one;
  if not found then
    return false;
  end if;
  if put_names is not null then
    insert into {schema}.actor_rows (kind, shard, key, name, value)
      select in_kind, in_shard, in_key, p.name, p.value from unnest(put_names, put_values) as p (name, value)
      on conflict (kind, shard, key, name) do update set value = excluded.value;
  end if;
  loop
    if one is null then
      one := {schema}.new_collection_v5(in_kind, in_shard, in_key, row_collections[first]);
    end if;
    last := first + cardinality(array_positions(row_collections, row_collections[first])) - 1;
    if first = last then
      insert into {schema}.collection_rows (owner, lead, name, value) values (one, row_leads[first], row_names[first], row_values[first])
        on conflict (owner, lead, name) do update set value = excluded.value;
    elsif row_leads[last]::numeric - row_leads[first] = last - first and not exists (select from {schema}.collection_rows r
        where r.owner = one and r.lead between row_leads[first] and row_leads[last]) then
      insert into {schema}.collection_rows (owner, lead, name, value)
        select one, unnest(row_leads[first : last]), unnest(row_names[first : last]), unnest(row_values[first : last]);
    else
      insert into {schema}.collection_rows (owner, lead, name, value)
        select one, unnest(row_leads[first : last]), unnest(row_names[first : last]), unnest(row_values[first : last])
        on conflict (owner, lead, name) do update set value = excluded.value;
    end if;
    if last = cardinality(row_collections) then
      return true;
    end if;
    first := last + 1;
    select c.id into one from {schema}.collections c
      where c.kind = in_kind and c.shard = in_shard and c.key = in_key
        and c.collection between row_collections[first] and row_collections[first] order by c.collection;
  end loop;
end
$function$;

create or replace function {schema}.span_v5(
  in_kind bytea, in_shard bigint, in_key bytea, in_collection bigint, descending boolean, max_rows bigint, max_value bigint,
  from_lead bigint, from_name bytea, to_lead bigint, to_name bytea
) returns table (name bytea, value bytea) language plpgsql stable
set enable_seqscan = off set enable_sort = off set jit = off set max_parallel_workers_per_gather = 0
set plan_cache_mode = force_generic_plan
as $function$
#variable_conflict use_column
declare
  one bigint;
  returned bigint := 0;
begin
  select f.epoch::text::bytea, f.session, (select c.id from {schema}.collections c
      where c.kind = in_kind and c.shard = in_shard and c.key = in_key
        and c.collection between in_collection and in_collection order by c.collection) into name, value, one
    from {schema}.fences f where f.kind = in_kind and f.shard = in_shard;
  return next;
  if descending then
    if from_lead < to_lead then
      return query select r.name, case when length(r.value) <= max_value then r.value end from {schema}.collection_rows r
        where r.owner = one and r.lead > from_lead and r.lead <= to_lead and r.name < to_name
        order by r.lead desc, r.name desc limit max_rows;
      get diagnostics returned = row_count;
    end if;
    if returned < max_rows then
      return query select r.name, case when length(r.value) <= max_value then r.value end from {schema}.collection_rows r
        where r.owner = one and r.lead = from_lead and r.name >= from_name and r.name < to_name
        order by r.name desc limit max_rows - returned;
    end if;
  else
    if from_lead < to_lead then
      return query select r.name, case when length(r.value) <= max_value then r.value end from {schema}.collection_rows r
        where r.owner = one and r.lead >= from_lead and r.lead < to_lead and r.name >= from_name
        order by r.lead, r.name limit max_rows;
      get diagnostics returned = row_count;
    end if;
    if returned < max_rows then
      return query select r.name, case when length(r.value) <= max_value then r.value end from {schema}.collection_rows r
        where r.owner = one and r.lead = to_lead and r.name >= from_name and r.name < to_name
        order by r.name limit max_rows - returned;
    end if;
  end if;
end
$function$;

create or replace function {schema}.rows_v5(
  in_kind bytea, in_shard bigint, in_key bytea, in_collection bigint, descending boolean, max_rows bigint, keys_only boolean,
  max_bytes bigint, from_leads bigint[], from_names bytea[], to_leads bigint[], to_names bytea[]
) returns table (name bytea, value bytea) language plpgsql stable
set enable_seqscan = off set enable_bitmapscan = off set enable_sort = off set jit = off set plan_cache_mode = force_generic_plan
as $function$
#variable_conflict use_column
declare
  one bigint;
begin
  select f.epoch::text::bytea, f.session into name, value from {schema}.fences f where f.kind = in_kind and f.shard = in_shard;
  return next;
  if in_collection <> 0 then
    select c.id into one from {schema}.collections c
      where c.kind = in_kind and c.shard = in_shard and c.key = in_key
        and c.collection between in_collection and in_collection order by c.collection;
  end if;
  if in_collection = 0 and not descending then
    return query select p.name, p.value from (
      select r.name, r.value, sum(length(r.value)) over (rows unbounded preceding) as bytes
      from unnest(from_names, to_names) as s (from_name, to_name),
        lateral (select r.name, case when not keys_only then r.value end as value from {schema}.actor_rows r
          where r.kind = in_kind and r.shard = in_shard and r.key = in_key and r.name >= s.from_name and r.name < s.to_name
          order by r.name) r
      limit max_rows) p where keys_only or p.bytes - length(p.value) < max_bytes;
  elsif in_collection = 0 then
    return query select p.name, p.value from (
      select r.name, r.value, sum(length(r.value)) over (rows unbounded preceding) as bytes
      from unnest(from_names, to_names) as s (from_name, to_name),
        lateral (select r.name, case when not keys_only then r.value end as value from {schema}.actor_rows r
          where r.kind = in_kind and r.shard = in_shard and r.key = in_key and r.name >= s.from_name and r.name < s.to_name
          order by r.name desc) r
      limit max_rows) p where keys_only or p.bytes - length(p.value) < max_bytes;
  elsif not descending then
    return query select p.name, p.value from (
      select r.name, r.value, sum(length(r.value)) over (rows unbounded preceding) as bytes
      from unnest(from_leads, from_names, to_leads, to_names) as s (from_lead, from_name, to_lead, to_name),
        lateral (
          (select r.name, case when not keys_only then r.value end as value from {schema}.collection_rows r
            where s.from_lead < s.to_lead and r.owner = one and r.lead >= s.from_lead and r.lead < s.to_lead and r.name >= s.from_name
            order by r.lead, r.name)
          union all
          (select r.name, case when not keys_only then r.value end from {schema}.collection_rows r
            where r.owner = one and r.lead = s.to_lead and r.name >= s.from_name and r.name < s.to_name order by r.name)) r
      limit max_rows) p where keys_only or p.bytes - length(p.value) < max_bytes;
  else
    return query select p.name, p.value from (
      select r.name, r.value, sum(length(r.value)) over (rows unbounded preceding) as bytes
      from unnest(from_leads, from_names, to_leads, to_names) as s (from_lead, from_name, to_lead, to_name),
        lateral (
          (select r.name, case when not keys_only then r.value end as value from {schema}.collection_rows r
            where s.from_lead < s.to_lead and r.owner = one and r.lead > s.from_lead and r.lead <= s.to_lead and r.name < s.to_name
            order by r.lead desc, r.name desc)
          union all
          (select r.name, case when not keys_only then r.value end from {schema}.collection_rows r
            where r.owner = one and r.lead = s.from_lead and r.name >= s.from_name and r.name < s.to_name order by r.name desc)) r
      limit max_rows) p where keys_only or p.bytes - length(p.value) < max_bytes;
  end if;
end
$function$;
