
create table {schema}.agendas (
  kind bytea not null,
  shard bigint not null,
  key bytea not null,
  due bigint not null,
  dead bigint not null,
  primary key (kind, shard, key)
) with (fillfactor = 80);
do $rights$
declare
  r record;
begin
  for r in
    select a.privilege_type as what, case a.grantee when 0 then 'public' else a.grantee::regrole::text end as whom
    from pg_catalog.pg_class c, pg_catalog.aclexplode(coalesce(c.relacl, pg_catalog.acldefault('r', c.relowner))) a
    where c.oid = '{schema}.actor_rows'::regclass
  loop
    execute format('grant %s on {schema}.agendas to %s', r.what, r.whom);
  end loop;
end
$rights$;

create function {schema}.commit_v2(
  kinds bytea[], shards bigint[], keys bytea[], epochs numeric[], sessions bytea[], versions bigint[], records bytea[],
  put_kinds bytea[], put_shards bigint[], put_keys bytea[], put_names bytea[], put_values bytea[],
  delete_kinds bytea[], delete_shards bigint[], delete_keys bytea[], delete_names bytea[],
  dues bigint[], deads bigint[]
) returns table (n bigint, fenced boolean, epoch numeric, session bytea) language plpgsql
set enable_seqscan = off set enable_hashjoin = off set enable_mergejoin = off
as $function$
#variable_conflict use_column
begin
  return query select r.n, r.fenced, r.epoch, r.session from {schema}.commit_v1(
    kinds, shards, keys, epochs, sessions, versions, records,
    put_kinds, put_shards, put_keys, put_names, put_values,
    delete_kinds, delete_shards, delete_keys, delete_names) as r;
  if found then
    return;
  end if;
  insert into {schema}.agendas (kind, shard, key, due, dead)
    select a.kind, a.shard, a.key, a.due, a.dead
    from unnest(kinds, shards, keys, dues, deads) as a (kind, shard, key, due, dead)
    where a.due <> 0 or a.dead <> 0
    on conflict (kind, shard, key) do update set due = excluded.due, dead = excluded.dead;
  delete from {schema}.agendas g
    using unnest(kinds, shards, keys, dues, deads) as a (kind, shard, key, due, dead)
    where a.due = 0 and a.dead = 0 and g.kind = a.kind and g.shard = a.shard and g.key = a.key;
end
$function$;
