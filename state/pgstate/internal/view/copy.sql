-- What all copies of a store share. copy.go explains them. {s} is the schema of the store, and {c} is that schema with the beginning of
-- the names here. A row of a copy has a part and a name: the shard and the key of an actor, or the ID of a collection and the key of a row.

-- {c}list has a row for each copy. number is that of the collection, or 0. A pass has reached the position after_part and after_name, which is null
-- at its end. round counts how often it had to go back. is_altered is true until all rows are written for a new definition.
create table if not exists {c}list (id text primary key, kind bytea not null, number bigint not null, definition text not null,
  columns jsonb not null, shown text[], token text not null, fingerprint text not null default '', wishes bigint not null default 0,
  round bigint not null default 0, after_part bigint, after_name bytea not null default '', triggers oid[], trigger_versions xid[],
  is_altered boolean not null default false);

-- {c}backlog has the rows that could not be written. tries is 0 after a commit, 1 after an attempt with others, and 2 after one alone.
do $do$
begin
  if to_regclass('{c}backlog') is null then
    create table {c}backlog (id text, part bigint, name bytea, tries int not null, noted timestamptz not null,
      code text not null, reason text not null, culprit text not null, primary key (id, part, name)) with (vacuum_truncate = false);
    create index on {c}backlog (id, tries, noted);
  end if;
  if to_regtype('{c}row') is null then
    create type {c}row as (part bigint, name bytea, key text, value bytea); -- value is null if the row does not exist
  end if;
end $do$;

create or replace function {c}lead(name bytea) returns bigint language sql immutable as $f$
select ('x' || rpad(encode(substr(name, 1, 8), 'hex'), 16, '0'))::bit(64)::bigint # (1::bigint << 63) $f$;

-- state returns the state of an actor, or null. It does not unpack one in a row.
create or replace function {c}state(of_kind bytea, of_shard bigint, of_key bytea, stored bytea) returns bytea language plpgsql stable strict as $f$
declare size int; head bytea := substr(stored, 19, 5); -- each use of a large record unpacks it again
begin
  if substr(head, 1, 1) <> decode('12', 'hex') then
    return (select value from {s}.actor_rows where kind = of_kind and shard = of_shard and key = of_key and name = {state row} and length(value) > 0);
  end if;
  for at in 1 .. length(head) - 1 loop
    size := coalesce(size, 0) | ((get_byte(head, at) & 127) << (7 * (at - 1)));
    if get_byte(head, at) < 128 then return substr(stored, at + 20, size); end if;
  end loop;
  return '';
end $f$;

-- is_apart reports whether a record says that its state is in a row. Only numbers and messages come before that field.
create or replace function {c}is_apart(stored bytea) returns boolean language plpgsql immutable strict as $f$
declare at int := 18; tag int; size bigint;
begin
  while at < length(stored) and get_byte(stored, at) < 128 loop
    tag := get_byte(stored, at); at := at + 1; size := 0;
    if tag & 7 = 5 then at := at + 4; continue; end if;
    for shift in 0 .. least(9, length(stored) - at - 1) loop
      size := size | ((get_byte(stored, at) & 127)::bigint << (7 * shift)); at := at + 1;
      exit when get_byte(stored, at - 1) < 128;
    end loop;
    if tag & 7 = 2 then at := at + (size & 1073741823); end if;
  end loop;
  return substr(stored, at + 1, 3) = decode('a00101', 'hex');
end $f$;

-- is_exact reports whether a copy has all rows as they are stored, in the snapshot of the caller. A trigger that was disabled for a
-- while has another version. A restored one is another trigger. Nine are on the tables of the store, and one watches the copy itself.
create or replace function {c}is_exact(of_id text, of_token text) returns boolean language plpgsql stable parallel safe as $f$
begin
  return exists (select from {c}list l where l.id = of_id and l.token = coalesce(of_token, l.token) and l.after_part is null
    and not exists (select from {c}backlog b where b.id = of_id)
    and (select bool_or(tgname = '_copy_' || of_id and t.xmin = any (l.trigger_versions)) from pg_trigger t where t.oid = any (l.triggers)) is not false
    and 9 = (select count(*) from pg_trigger t where tgname between '_copy_' and '_copy_z'
      and tgenabled = case tgname when '_copy_replica' then 'R' else 'O' end::"char"
      and (t.oid <> all (l.triggers) or t.xmin = any (l.trigger_versions))
      and tgrelid in (case l.number when 0 then '{s}.actors'::regclass else '{s}.collections' end,
        case l.number when 0 then '{s}.actor_rows'::regclass else '{s}.collection_rows' end)));
end $f$;

-- guard is in each query that reads a copy through a view.
create or replace function {c}guard(id text, token text) returns boolean language plpgsql stable parallel safe {entry} as $f$
begin
  if {c}is_exact(id, token) then return true; end if;
  raise 'the table of sql_copy is not exact for this transaction, so the view has not read it' using errcode = 'serialization_failure',
    hint = 'Try again in a new transaction. The view decodes the stored rows until the table is exact.';
end $f$;

-- leave lets the views decode. If that fails, guard refuses the queries with cached plans until a node has done it. It runs no DDL.
create or replace function {c}leave(id text) returns void language plpgsql set lock_timeout = 1 as $f$
begin
  execute format('select {s}.%I(false)', '_copy_' || id || '_choose');
exception when others then
end $f$;

-- rewind lets the pass over a copy go back to the beginning of a part.
create or replace function {c}rewind(of_id text, part bigint) returns void language sql set lock_timeout = 0 as $f$
update {c}list set round = round + 1, after_part = least(after_part, part - 1), after_name = '' where id = of_id;
select {c}leave(of_id) $f$;

create or replace function {c}postpone(of_id text, batch {c}row[], tries int, code text, reason text, culprit text) returns void
language sql set lock_timeout = 0 as $f$
insert into {c}backlog select of_id, r.part, r.name, tries, clock_timestamp(), code, reason, culprit from unnest(batch) r
  on conflict (id, part, name) do update
  set tries = excluded.tries, noted = excluded.noted, code = excluded.code, reason = excluded.reason, culprit = excluded.culprit;
select {c}leave(of_id) $f$;

-- in_time fails if large work on a copy would use up the time of a commit, which has 2 s if it has statements of the program.
-- A pass has less time, because commits wait for its locks.
create or replace function {c}in_time(tries int) returns boolean language plpgsql as $f$
begin
  if clock_timestamp() - statement_timestamp() > (case tries when 0 then interval '1 s' when 1 then '0.5 s' end) then
    raise 'the rows take too long to write them together';
  end if;
  return true;
end $f$;

-- check fails if a table has something that makes writes unsafe. The caller has locked the table, so nobody adds such things. A deferrable
-- constraint would fail at the end of the commit, where nothing can catch it. A cached plan that a rule has emptied would stay empty.
create or replace function {c}check(copy regclass) returns void language plpgsql as $f$
declare reason text;
begin
  select case when tgdeferrable then 'a deferrable constraint, which could make commits fail'
      else format('the trigger %I before each row, which could skip or change rows', tgname) end
    into reason from pg_trigger where tgrelid = copy and (tgdeferrable or tgtype & 3 = 3 and tgenabled <> 'D')
    union all select format('the rule %I, which could skip or change rows', rulename) from pg_rewrite where ev_class = copy
    union all select 'the setting unlogged, with which a crash would empty it' from pg_class where oid = copy and relpersistence <> 'p';
  if found then raise 'the table has %', reason; end if;
end $f$;

-- owners_path returns the search path that a new session of the owner gets from its role or its database, or else PostgreSQL's default
-- without the schemas in which each role may create objects. The code that administrators add to a copy runs with it, and with the owner's
-- rights. Nothing in it comes from the caller, whose temporary tables are last.
create or replace function {c}owners_path() returns text language plpgsql stable as $f$
begin
  return concat_ws(', ', nullif(coalesce((select substr(setting, length('search_path=') + 1) from pg_db_role_setting, unnest(setconfig) setting
    where setdatabase in (0, (select oid from pg_database where datname = current_database()))
      and setrole in (0, quote_ident(current_user)::regrole::oid) and starts_with(setting, 'search_path=')
    order by setrole = 0, setdatabase = 0 limit 1),
    (select string_agg(quote_ident(nspname), ', ' order by nspname = 'public') from pg_namespace
      where nspname in (current_user, 'public') and not has_schema_privilege('public', oid, 'create'))), ''), 'pg_temp');
end $f$;

-- run executes a statement that can call the code of administrators. The statement must name the schema of each function and operator.
create or replace function {c}run(command text) returns void language plpgsql set search_path = pg_catalog, pg_temp as $f$
begin
  perform set_config('search_path', {c}owners_path(), true);
  execute command;
end $f$;

-- reason describes an error for the log, which must have no keys or values. PostgreSQL quotes them in the detail of a violated constraint (23)
-- or check option (44), and also in the message of a data exception (22) other than a division by zero.
-- The function withoutData in Go has the same rule.
create or replace function {c}reason(code text, message text, detail text) returns text language sql stable as $f$
select case when left(code, 2) = '22' and code <> '22012' then 'an expression fails for a value (SQLSTATE ' || code || ')'
  when left(code, 2) in ('23', '44') then message else concat_ws(': ', message, nullif(detail, '')) end $f$;

-- write changes rows of a copy, or else notes them in the backlog. The caller has locked their actors. It soon gives way to a lock on
-- the whole table. An exact copy is worth a longer wait for other locks, such as the one with which another commit extends a file.
-- earlier is null, or has the earlier state of each row that may be patched.
create or replace function {c}write(id text, batch {c}row[], tries int, earlier bytea[]) returns boolean language plpgsql
set lock_timeout = '50ms' set row_security = off set application_name = {writer} as $f$
declare culprit text; detail text; patches boolean := false;
begin
  if earlier is not null then patches := to_regproc('{c}' || id || '_patch') is not null; end if;
  perform set_config('application_name', {writer here}, true);
  for attempt in 1 .. 10 loop
    begin
      {calls}
      return false;
    exception when others or assert_failure then
      get stacked diagnostics culprit = constraint_name, detail = pg_exception_detail;
      if sqlstate = '55P03' and attempt < 10 and {c}is_exact(id, null) then
        continue when not exists (select from pg_locks where relation = (select {c}table(id)) and mode !~ '^(AccessShare|Row|ShareUpdate)');
      end if;
      perform {c}postpone(id, batch, tries, sqlstate, {c}reason(sqlstate, sqlerrm, detail), culprit);
      return false;
    end;
  end loop;
end $f$;

-- clear deletes a long range of rows from a copy, or else leaves that to a pass.
create or replace function {c}clear(id text, part bigint, first bytea, behind bytea) returns void language plpgsql
set lock_timeout = '50ms' set row_security = off set application_name = {writer} as $f$
declare copy regclass := {c}table(id); next bytea;
begin
  perform set_config('application_name', {writer here}, true);
  if current_setting('transaction_isolation') <> 'read committed' and not {c}is_exact(id, null) then
    raise 'the deletion may not see the rows';
  end if;
  while first is not null and {c}in_time(0) loop
    execute format('select _cajun_name from %s where _cajun_part = $1 and _cajun_name >= $2 and _cajun_name < $3 order by 1 offset 20000 limit 1', copy)
      into next using part, first, behind;
    perform {c}run(format('delete from %s where _cajun_part operator(pg_catalog.=) %L and _cajun_name operator(pg_catalog.>=) %L '
      'and _cajun_name operator(pg_catalog.<) %L', copy, part, first, coalesce(next, behind)));
    first := next;
  end loop;
  perform {c}check(copy);
exception when others or assert_failure then
  perform {c}rewind(id, part);
end $f$;

-- The triggers for many rows run once for each statement, because each call of write is a subtransaction. A record without a state only
-- counts if it had one before, so a large state in a row is not decoded for each step of a process. A full join is never a nested loop,
-- which a plan that was cached for one row would be. A commit that moves a state into a row writes the record first, and that is no deletion.
create or replace function {c}on_actors() returns trigger language plpgsql {entry} as $f$
begin
  if tg_table_schema <> {schema name} then
  elsif tg_op = 'UPDATE' then
    perform {write changes} from (select kind, shard, key, {c}state(kind, shard, key, n.record) as value,
          case when n.has_state and o.has_state then {c}state(kind, shard, key, o.record) end as before,
          case when not n.has_state then {c}is_apart(n.record) end as moves
        from (select *, substr(record, 19, 1) = decode('12', 'hex') as has_state from changed where kind = any ({kinds}) offset 0) n
          full join (select *, substr(record, 19, 1) = decode('12', 'hex') as has_state from earlier where kind = any ({kinds}) offset 0) o
          using (kind, shard, key)
        where n.has_state or o.has_state offset 0) a
      where {may differ} and (value is not null or moves is not true) group by kind;
  else
    perform {c}write({id of kind}, array_agg((shard, key, null, case tg_op when 'INSERT' then {c}state(kind, shard, key, record) end)::{c}row), 0, null)
      from changed where kind = any ({kinds}) group by kind;
  end if;
  return null;
end $f$;

-- on_states writes the states that a statement has changed in their rows. A trigger with an argument has the earlier rows.
create or replace function {c}on_states() returns trigger language plpgsql {entry} as $f$
begin
  if not exists (select from changed where name = {state row} and kind = any ({kinds})) then return null; end if;
  if tg_nargs > 0 then
    perform {write changes} from (select a.kind, a.shard, a.key, {c}state(a.kind, a.shard, a.key, a.record) as value,
          case when substr(a.record, 19, 1) <> decode('12', 'hex') and length(r.before) > 0 then r.before end as before
        from (select kind, shard, key, o.value as before from (select * from changed where name = {state row} and kind = any ({kinds})) n
            full join (select * from earlier where name = {state row} and kind = any ({kinds})) o using (kind, shard, key) offset 0) r,
          lateral (select * from {s}.actors where kind = r.kind and shard = r.shard and key = r.key offset 0) a
        where tg_table_schema = {schema name} offset 0) a
      where {may differ} group by kind;
    return null;
  end if;
  perform {c}write({id of kind}, array_agg((shard, key, null, {c}state(kind, shard, key, record))::{c}row), 0, null)
    from (select a.* from changed r, lateral (select * from {s}.actors where kind = r.kind and shard = r.shard and key = r.key offset 0) a
      where r.name = {state row} and r.kind = any ({kinds}) and tg_table_schema = {schema name}) a group by kind;
  return null;
end $f$;

-- has_statement_triggers reports whether on_states runs for each statement on actor_rows.
create or replace function {c}has_statement_triggers() returns boolean language plpgsql stable as $f$
begin
  return 3 = (select count(*) from pg_trigger where tgrelid = '{s}.actor_rows'::regclass and tgenabled = 'O'
    and tgname in ('_copies_insert', '_copies_update', '_copies_delete'));
end $f$;

-- on_actor_rows writes one state, unless on_states is sure to do that. So is_exact depends only on the nine triggers in the fingerprint.
-- An old snapshot may not show a disabled trigger. A statement that names a partition causes a pass, if that is watched.
create or replace function {c}on_actor_rows() returns trigger language plpgsql {entry} as $f$
declare r record := coalesce(new, old);
begin
  if current_setting('transaction_isolation') = 'read committed' and {c}has_statement_triggers() and (tg_relid = '{s}.actor_rows'::regclass
      or exists (select from pg_trigger where tgrelid = tg_relid and tgname = '_copy_partition' and tgenabled = 'A')) then
    return null;
  end if;
  perform {c}write({id of kind}, array[(shard, key, null, {c}state(kind, shard, key, record))::{c}row], 0, null) from {s}.actors
    where kind = r.kind and shard = r.shard and key = r.key and r.kind = any ({kinds}) and tg_table_schema = {schema name};
  return null;
end $f$;

create or replace function {c}on_collection_rows() returns trigger language plpgsql {entry} as $f$
begin
  perform {c}write(c.copy, array_agg((r.owner, r.name, c.key_text,
      case when tg_op <> 'DELETE' and width_bucket(r.name, c.gaps) % 2 = 0 then r.value end)::{c}row), 0, null)
    from changed r, lateral (select {id of collection} as copy, key_text, gaps from {s}.collections where id = r.owner offset 0) c
    where c.copy is not null and tg_table_schema = {schema name} group by c.copy;
  return null;
end $f$;

-- show writes the rows that an import has staged, or else leaves many to a pass. The gap over all keys also ends when the sweep of a dropped
-- generation begins, whose rows the commit is about to purge. The header tells that case: its field is_dropped follows the last gap.
create or replace function {c}show(id text, shown record) returns void language plpgsql as $f$
begin
  if exists (select from {s}.actor_rows r where (r.kind, r.shard, r.key) = (shown.kind, shown.shard, shown.key)
      and r.name = {header row} || int8send(shown.collection) and position({end of keys} || decode('1001', 'hex') in r.value) > 0) then
  elsif clock_timestamp() - statement_timestamp() > interval '0.5 s' or (select count(*) > 5000 or sum(size) > 4 << 20
      from (select octet_length(r.value) as size from {s}.collection_rows r where r.owner = shown.id limit 5001) sizes) then
    perform {c}rewind(id, shown.id);
  else
    perform {c}write(id, array_agg((r.owner, r.name, shown.key_text, r.value)::{c}row), 0, null) from {s}.collection_rows r
      where r.owner = shown.id and width_bucket(r.name, shown.gaps) % 2 = 0 having count(*) > 0;
  end if;
end $f$;

-- on_collections deletes the rows in new gaps, and those of a removed collection. A commit changes a collection before its rows. It
-- ends a gap only where it purges or puts them, unless it is the one over all keys.
create or replace function {c}on_collections() returns trigger language plpgsql {entry} as $f$
declare kind bytea := old.kind; collection bigint := old.collection; id text := {id of collection}; batch {c}row[]; more {c}row[]; span record;
begin
  if id is null or tg_table_schema <> {schema name} then return null; end if;
  if tg_op = 'UPDATE' and old.gaps = array[''::bytea, {end of keys}] and new.gaps <> old.gaps then
    perform {c}show(id, new);
    return null;
  end if;
  for span in select * from (select bound as first, lead(bound) over (order by bound) as behind
        from unnest(old.gaps || new.gaps || array['', decode(repeat('ff', 1024), 'hex')]) bound) s
      where s.first < s.behind and width_bucket(s.first, old.gaps) % 2 = 0 and (tg_op = 'DELETE' or width_bucket(s.first, new.gaps) % 2 = 1) loop
    more := array(select (old.id, r.name, null, null)::{c}row from {s}.collection_rows r where r.owner = old.id
      and r.lead between {c}lead(span.first) and {c}lead(span.behind) and r.name >= span.first and r.name < span.behind limit 5001);
    if cardinality(batch || more) > 5000 then
      perform {c}clear(id, old.id, span.first, span.behind);
    else
      batch := batch || more;
    end if;
  end loop;
  if cardinality(batch) > 0 then
    perform {c}write(id, batch, 0, null);
  end if;
  return null;
end $f$;

-- on_edit runs if somebody else changes the rows of a copy, truncates a table of the store, or changes it without the other triggers.
-- It refuses a change inside of Cajun's own write, because each pass would cause that change again.
create or replace function {c}on_edit() returns trigger language plpgsql {entry} as $f$
begin
  if tg_nargs > 0 and starts_with(current_setting('application_name'), {writer}) then
    raise 'a trigger writes the table %, which could change its rows', tg_table_name;
  end if;
  perform {c}rewind(id, 0) from {c}list where id = coalesce(tg_argv[0], id);
  return null;
end $f$;

-- lock locks the actors of some rows in the order of commits, and returns the rows whose actors exist.
create or replace function {c}lock(l {c}list, batch {c}row[]) returns setof {c}row language plpgsql as $f$
begin
  return query select r.* from (select coalesce(c.shard, r.part) as shard, coalesce(c.key, r.name) as key, array_agg(r) as its
      from unnest(batch) r left join lateral (select shard, key from {s}.collections where l.number <> 0 and id = r.part offset 0) c on true
      where l.number = 0 or c.key is not null group by 1, 2 order by 1, 2) o,
    lateral (select o.its from {s}.actors a where a.kind = l.kind and a.shard = o.shard and a.key = o.key for share) a, unnest(a.its) r;
end $f$;

-- renew makes rows of a copy equal to the stored ones. It only writes a row if it has locked its actor or the row itself. So a commit
-- that it does not see writes the row afterwards. It takes its locks in the order of commits, and then those of actors that are new.
create or replace function {c}renew(l {c}list, copy regclass, batch {c}row[]) returns void language plpgsql as $f$
declare locked {c}row[] := array(select {c}lock(l, batch)); one {c}row; tries int := case cardinality(batch) when 1 then 2 else 1 end;
begin
  if exists (select from {c}backlog where id = l.id) then
    foreach one in array batch loop
      delete from {c}backlog where ctid = (select ctid from {c}backlog where id = l.id and part = one.part and name between one.name and one.name
        order by name for update);
    end loop;
  end if;
  if cardinality(locked) < cardinality(batch) then
    execute format('select array(select r from unnest($1) r union select r from unnest($2) r,
        lateral (select from %s where _cajun_part = r.part and _cajun_name = r.name for update) c)', copy)
      into locked using array(select {c}lock(l, batch)), batch;
  end if;
  if l.number = 0 then
    batch := array(select (r.part, r.name, null, (select {c}state(a.kind, a.shard, a.key, a.record) from {s}.actors a
      where a.kind = l.kind and a.shard = r.part and a.key = r.name))::{c}row from unnest(locked) r);
  else
    batch := array(select (r.part, r.name, c.key_text, (select value from {s}.collection_rows where owner = r.part and lead = {c}lead(r.name)
        and name = r.name and width_bucket(r.name, c.gaps) % 2 = 0 and c.kind = l.kind and c.collection >> 32 = l.number))::{c}row
      from unnest(locked) r left join lateral (select * from {s}.collections where id = r.part offset 0) c on true);
  end if;
  perform {c}write(l.id, batch, tries, null);
end $f$;

-- exchange deletes the rows that a unique index or an exclusion has refused, and inserts them again, or else changes nothing. Each of
-- them may only conflict with the earlier value of another one.
create or replace function {c}exchange(l {c}list, copy regclass) returns void language plpgsql as $f$
declare batch {c}row[] := array(select (part, name, null, null)::{c}row from {c}backlog
  where id = l.id and tries = 2 and code in ('23505', '23P01') order by noted limit 1000);
begin
  if cardinality(batch) < 2 then return; end if;
  perform {c}write(l.id, array(select {c}lock(l, batch)), 1, null);
  perform {c}renew(l, copy, batch);
  if exists (select from unnest(batch) r join {c}backlog b on (b.id, b.part, b.name) = (l.id, r.part, r.name)) then
    raise 'the rows still conflict';
  end if;
exception when raise_exception then
end $f$;

-- ahead returns the next rows of a pass, from the store and from the copy.
create or replace function {c}ahead(l {c}list, copy regclass) returns {c}row[] language plpgsql as $f$
declare batch {c}row[] := '{}'; one bigint;
begin
  if l.number = 0 then
    batch := array(select (shard, key, null, null)::{c}row from {s}.actors
      where kind = l.kind and (shard, key) > (l.after_part, l.after_name) order by shard, key limit {batch});
  else
    for one in select id from {s}.collections where id >= l.after_part and kind || '' = l.kind and collection >> 32 = l.number order by id loop
      batch := batch || array(select (one, name, null, null)::{c}row from {s}.collection_rows where owner = one
        and (lead, name) > ({c}lead(case one when l.after_part then l.after_name else '' end), case one when l.after_part then l.after_name else '' end)
        order by lead, name limit {batch});
      exit when cardinality(batch) >= {batch};
    end loop;
  end if;
  execute format('select array(select r from unnest($1) r union (select (_cajun_part, _cajun_name, null, null)::{c}row from %s
      where (_cajun_part, _cajun_name) > ($2, $3) order by _cajun_part, _cajun_name limit {batch}) order by 1 limit {batch})', copy)
    into batch using batch, l.after_part, l.after_name;
  return batch;
end $f$;

-- table returns the table of a copy, whatever its name is. Another store in the database can have the same ID.
create or replace function {c}table(id text) returns regclass language sql stable {entry} as $f$
select c.oid::regclass from pg_class c where c.relowner = quote_ident(current_user)::regrole and c.oid = coalesce(
  (select min(conrelid) from pg_constraint where conname = ('_copy_' || id || '_pkey')::name and connamespace = '{s}'::regnamespace),
  (select min(tgrelid) from pg_trigger where tgname = ('_copy_' || id)::name and tgfoid = to_regproc('{c}on_edit'))) $f$;

-- admit fails unless the session may change actors. Others could keep the locks of step and settle, and so stop commits or queries.
create or replace function {c}admit() returns void language plpgsql as $f$
begin
  if not has_table_privilege(coalesce(nullif(current_setting('role'), 'none'), session_user), '{s}.actors', 'update') then
    raise 'only a role that may change the actors can work on a table of sql_copy' using errcode = 'insufficient_privilege';
  end if;
end $f$;

-- step does a little of the work that is due for a copy, and returns false if there is none, or if another node does it. Rows that
-- have failed alone come last, and only if that was before a time.
create or replace function {c}step(of_id text, failed_before timestamptz) returns boolean language plpgsql {entry} set enable_sort = off as $f$
declare l {c}list; copy regclass := {c}table(of_id); batch {c}row[]; last {c}row;
begin
  perform {c}admit();
  if copy is null or current_setting('transaction_isolation') <> 'read committed'
    or not pg_try_advisory_xact_lock(hashtext('cajun copy'), hashtext({schema name} || of_id)) then return false; end if;
  execute format('lock table %s in row exclusive mode', copy); -- before any actor is locked
  select * into strict l from {c}list where id = of_id;
  if l.after_part is not null then
    batch := {c}ahead(l, copy);
    last := batch[cardinality(batch)];
    if last is null then perform {c}run(format('analyze (skip_locked) %s', copy)); else perform {c}renew(l, copy, batch); end if;
    update {c}list set after_part = last.part, after_name = coalesce(last.name, '') where id = of_id and round = l.round;
    return true;
  end if;
  for n in 0 .. 2 loop
    batch := array(select (part, name, null, null)::{c}row from {c}backlog where id = of_id and tries = n
      and noted < case n when 2 then failed_before else 'infinity' end order by noted limit case n when 0 then {batch} else 1 end);
    if cardinality(batch) > 0 then
      perform {c}renew(l, copy, batch);
      return true;
    end if;
  end loop;
  if failed_before > 'epoch' then perform {c}exchange(l, copy); end if;
  update {c}list set is_altered = false where id = of_id and is_altered and round = l.round and not exists (select from {c}backlog where id = of_id);
  return false;
end $f$;

-- settle lets the views read a copy if it is exact, and else decode. It reports whether that has changed.
create or replace function {c}settle(id text, out is_exact boolean, out has_changed boolean) language plpgsql {entry} as $f$
begin
  perform {c}admit();
  is_exact := {c}is_exact(id, null);
  execute format('select {s}.%I($1)', '_copy_' || id || '_choose') into has_changed using is_exact;
end $f$;

-- These show no row, and only read or call admit. All others have the rights of their caller, or are for triggers.
grant execute on function {c}guard, {c}table, {c}step, {c}settle to public;
revoke execute on function {c}on_actors, {c}on_actor_rows, {c}on_states, {c}on_collections, {c}on_collection_rows, {c}on_edit from public;
