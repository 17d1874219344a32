-- This script doubles the number of databases of package spread, here from one to two. Then each database gives half of
-- its shards to one new database.
--
-- 1. Stop all nodes, and make a backup.
-- 2. Copy the database to the new server, for example with pg_dump and pg_restore. With a replica that you promote, the
--    nodes stop only for a short time.
-- 3. Run this script in both databases. It deletes the shards that belong to the other one, and writes the new place in
--    the list. Set spread.position to 2 in the second database.
-- 4. Start the nodes with the new list.
--
-- From two to four, copy the first database to the third place and the second to the fourth. Set spread.total to 4.
-- Transactions between actors that are then in different databases fail from now on. The actors of a home stay together.
set spread.position = 1;
set spread.total = 2;
do $$
declare
  place int := current_setting('spread.position');
  total int := current_setting('spread.total');
  t text;
begin
  -- The nodes correct the tables of sql_copy after their start, and create these triggers again.
  drop function if exists cajun._copy_on_actors, cajun._copy_on_actor_rows, cajun._copy_on_states, cajun._copy_on_collections,
    cajun._copy_on_collection_rows cascade;
  if to_regclass('cajun.collection_rows') is not null then
    delete from cajun.collection_rows where owner in (select id from cajun.collections where shard % total <> place - 1);
  end if;
  for t in select table_name from information_schema.columns where table_schema = 'cajun' and column_name = 'shard'
    and table_name in ('fences', 'actors', 'actor_rows', 'agendas', 'index_entries', 'collections')
  loop
    execute format('delete from cajun.%I where shard %% %s <> %s', t, total, place - 1);
  end loop;
  update cajun.meta
    set value = convert_to(format('%s, database %s of %s',
      split_part(convert_from(value, 'UTF8'), ', database ', 1), place, total), 'UTF8')
    where name = 'cluster';
end $$;
