create or replace function {schema}.metadata_holds_v1(kinds bigint[], keys bytea[], revisions bigint[]) returns boolean
language plpgsql stable
as $function$
begin
  return not exists (
    select from unnest(kinds, keys, revisions) as c (kind, key, revision)
    left join lateral (select e.key, e.created, e.modified from {schema}.metadata_entries e where e.key = c.key offset 0) e on true
    where case c.kind
      when 1 then e.key is not null
      when 2 then e.key is null
      when 3 then e.created is distinct from c.revision
      else e.modified is distinct from c.revision
    end);
end
$function$;

create or replace function {schema}.metadata_commit_v1(
  kinds bigint[], keys bytea[], revisions bigint[],
  op_keys bytea[], op_values bytea[], op_leases bigint[],
  out applied boolean, out gone boolean, out revision bigint
) language plpgsql
set jit = off set plan_cache_mode = force_generic_plan
set enable_seqscan = off set enable_hashjoin = off set enable_mergejoin = off
as $function$
#variable_conflict use_column
declare
  size bigint;
  next bigint;
begin
  gone := false;
  select {schema}.metadata_holds_v1(kinds, keys, revisions), n.revision into applied, revision
    from {schema}.metadata_revision n where n.id = 1;
  if not applied or cardinality(op_keys) = 0 then
    return; -- Nothing has to be written, so this needs no lock.
  end if;
  select n.revision, n.revision + 1 into revision, next from {schema}.metadata_revision n where n.id = 1 for update;
  applied := cardinality(kinds) = 0 or {schema}.metadata_holds_v1(kinds, keys, revisions);
  if not applied then
    return;
  end if;
  gone := exists (select from unnest(op_leases) as o (lease)
    where o.lease <> 0 and not exists (select from {schema}.metadata_leases l where l.id = o.lease offset 0));
  if gone then
    return;
  end if;
  with put as (
    insert into {schema}.metadata_entries as e (key, value, created, modified, lease)
      select o.key, o.value, next, next, o.lease
      from unnest(op_keys, op_values, op_leases) as o (key, value, lease) where o.value is not null
      on conflict (key) do update set value = excluded.value, modified = excluded.modified, lease = excluded.lease
      returning e.key, e.value, e.created, e.lease),
  deleted as (
    delete from {schema}.metadata_entries e
      where e.key = any (array(select o.key from unnest(op_keys, op_values) as o (key, value) where o.value is null))
      returning e.key),
  changes as (
    insert into {schema}.metadata_changes (revision, key, value, created, lease)
      select next, key, value, created, lease from put union all select next, key, null, null, null from deleted
      returning 128 + length(key) + coalesce(length(value), 0) as size)
  select sum(c.size) into size from changes c;
  if size > 0 then
    revision := {schema}.metadata_publish_v1(size);
  end if;
end
$function$;
