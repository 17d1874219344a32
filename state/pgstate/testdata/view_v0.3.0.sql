-- What a node of release 58024d6 creates for the kind a.Account with sql_copy and this state:
--   message State { int64 cents = 1; google.protobuf.Any detail = 2; }
create schema {v};
comment on schema {v} is 'The actors that Cajun stores in the schema {store}.';
create function "{v}"._cajun_v1_varint(raw bytea, at int) returns bigint language plpgsql immutable parallel safe as $f$
declare n int; v bigint := 0; shift int := 0;
begin
  loop
    n := get_byte(raw, at);
    v := v | ((n & 127)::bigint << shift);
    exit when n < 128;
    at := at + 1; shift := shift + 7;
  end loop;
  return v;
end $f$;

create function "{v}"._cajun_v1_size(raw bytea, at int) returns int language plpgsql immutable parallel safe as $f$
declare size int := 1;
begin
  while get_byte(raw, at) > 127 loop at := at + 1; size := size + 1; end loop;
  return size;
end $f$;

-- skip returns the position behind the field whose tag is at a position.
create function "{v}"._cajun_v1_skip(raw bytea, at int) returns int language plpgsql immutable parallel safe as $f$
declare wire int := get_byte(raw, at) & 7;
begin
  at := at + "{v}"._cajun_v1_size(raw, at);
  if wire = 3 then -- a group
    while get_byte(raw, at) & 7 <> 4 loop at := "{v}"._cajun_v1_skip(raw, at); end loop;
    return at + "{v}"._cajun_v1_size(raw, at);
  end if;
  return at + case wire when 0 then "{v}"._cajun_v1_size(raw, at) when 1 then 8 when 5 then 4 else "{v}"._cajun_v1_size(raw, at) + "{v}"._cajun_v1_varint(raw, at)::int end;
end $f$;

-- text returns any bytes as text. It writes a zero byte as an escape, and other bytes too if they are no text in this database.
-- It catches no error, because parallel queries cannot.
create function "{v}"._cajun_v1_text(raw bytea) returns text language plpgsql stable strict parallel safe set search_path = pg_catalog as $f$
declare at int;
begin
  if getdatabaseencoding() not in ('UTF8', 'SQL_ASCII') or encode(raw, 'hex') !~ ('^([0-7].|(c[2-9a-f]|d.|e0[ab].|ed[89].|e[1-9abcef][89ab].|'
      '(f0[9ab].|f48.|f[1-3][89ab].)[89ab].)[89ab].)*$') then
    return encode(raw, 'escape');
  end if;
  loop
    at := position(decode('00', 'hex') in raw);
    exit when at = 0;
    raw := overlay(raw placing decode('5c303030', 'hex') from at for 1);
  end loop;
  return convert_from(raw, 'UTF8');
end $f$;

create or replace function "{v}"._cajun_94e25e02cddf_2(raw bytea) returns jsonb language plpgsql stable parallel safe as $f$
declare c1 text; c2 bytea; 
  at int := 0; before int; behind int; stop int := length(raw); zeros boolean := position(decode('00', 'hex') in raw) > 0;
begin
  raw := raw || decode('0000', 'hex'); -- matches no tag
  while at < stop loop
    before := at;
    if get_byte(raw, at) = 10 then c1 := case when zeros and position(decode('00', 'hex') in case when get_byte(raw, at + 1) < 128 then substr(raw, at + 3, get_byte(raw, at + 1)) else substr(raw, at + 2 + "{v}"._cajun_v1_size(raw, at + 1), "{v}"._cajun_v1_varint(raw, at + 1)::int) end) > 0 then "{v}"._cajun_v1_text(case when get_byte(raw, at + 1) < 128 then substr(raw, at + 3, get_byte(raw, at + 1)) else substr(raw, at + 2 + "{v}"._cajun_v1_size(raw, at + 1), "{v}"._cajun_v1_varint(raw, at + 1)::int) end) else convert_from(case when get_byte(raw, at + 1) < 128 then substr(raw, at + 3, get_byte(raw, at + 1)) else substr(raw, at + 2 + "{v}"._cajun_v1_size(raw, at + 1), "{v}"._cajun_v1_varint(raw, at + 1)::int) end, 'UTF8') end; at := case when get_byte(raw, at + 1) < 128 then at + 2 + get_byte(raw, at + 1) else "{v}"._cajun_v1_skip(raw, at) end; end if;
    if get_byte(raw, at) = 18 then c2 := case when get_byte(raw, at + 1) < 128 then substr(raw, at + 3, get_byte(raw, at + 1)) else substr(raw, at + 2 + "{v}"._cajun_v1_size(raw, at + 1), "{v}"._cajun_v1_varint(raw, at + 1)::int) end; at := case when get_byte(raw, at + 1) < 128 then at + 2 + get_byte(raw, at + 1) else "{v}"._cajun_v1_skip(raw, at) end; end if;
    if at = before then at := "{v}"._cajun_v1_skip(raw, at); end if;
  end loop;
  return jsonb_build_object(E'type_url', to_jsonb(coalesce(c1, '')), E'value', to_jsonb(replace(encode(coalesce(c2, ''), 'base64'), chr(10), '')));
end $f$;
create or replace function "{v}"._cajun_94e25e02cddf_1(stored bytea, apart bytea, out c1 jsonb) language plpgsql stable strict parallel safe cost 300
set search_path = pg_catalog, pg_temp as $f$
declare raw bytea := case when apart <> '' then apart when get_byte(stored, 19) < 128 then substr(stored, 21, get_byte(stored, 19))
  else substr(stored, 20 + "{v}"._cajun_v1_size(substr(stored, 20, 5), 0), "{v}"._cajun_v1_varint(substr(stored, 20, 5), 0)::int) end;
  at int := 0; before int; behind int; stop int := length(raw); zeros boolean := position(decode('00', 'hex') in raw) > 0;
begin
  raw := raw || decode('0000', 'hex'); -- matches no tag
  while at < stop loop
    before := at;
    while get_byte(raw, at) = 8 loop at := at + 1 + case when get_byte(raw, at + 1) < 128 then 1 when get_byte(raw, at + 2) < 128 then 2 else "{v}"._cajun_v1_size(raw, at + 1) end; end loop;
    if get_byte(raw, at) = 18 then c1 := "{v}"._cajun_94e25e02cddf_2(case when get_byte(raw, at + 1) < 128 then substr(raw, at + 3, get_byte(raw, at + 1)) else substr(raw, at + 2 + "{v}"._cajun_v1_size(raw, at + 1), "{v}"._cajun_v1_varint(raw, at + 1)::int) end); at := case when get_byte(raw, at + 1) < 128 then at + 2 + get_byte(raw, at + 1) else "{v}"._cajun_v1_skip(raw, at) end; end if;
    if at = before then at := "{v}"._cajun_v1_skip(raw, at); end if;
  end loop;
end $f$;
create or replace function "{v}"._cajun_94e25e02cddf_3(stored bytea, apart bytea, out c1 bigint) language plpgsql stable strict parallel safe cost 300
set search_path = pg_catalog, pg_temp as $f$
declare raw bytea := case when apart <> '' then apart when get_byte(stored, 19) < 128 then substr(stored, 21, get_byte(stored, 19))
  else substr(stored, 20 + "{v}"._cajun_v1_size(substr(stored, 20, 5), 0), "{v}"._cajun_v1_varint(substr(stored, 20, 5), 0)::int) end;
  at int := 0; before int; behind int; stop int := length(raw); zeros boolean := position(decode('00', 'hex') in raw) > 0;
begin
  raw := raw || decode('0000', 'hex'); -- matches no tag
  while at < stop loop
    before := at;
    if get_byte(raw, at) = 8 then c1 := (case when get_byte(raw, at + 1) < 128 then get_byte(raw, at + 1) when get_byte(raw, at + 2) < 128 then (get_byte(raw, at + 1) & 127) | (get_byte(raw, at + 2) << 7) else "{v}"._cajun_v1_varint(raw, at + 1) end); at := at + 1 + case when get_byte(raw, at + 1) < 128 then 1 when get_byte(raw, at + 2) < 128 then 2 else "{v}"._cajun_v1_size(raw, at + 1) end; end if;
    while get_byte(raw, at) = 18 loop at := case when get_byte(raw, at + 1) < 128 then at + 2 + get_byte(raw, at + 1) else "{v}"._cajun_v1_skip(raw, at) end; end loop;
    if at = before then at := "{v}"._cajun_v1_skip(raw, at); end if;
  end loop;
end $f$;

create table if not exists "{store}"._cajun_94e25e02cddf_copy (shard bigint not null, key bytea not null, commit bytea not null, state jsonb not null,
  primary key (shard, key));
create or replace function "{v}"._cajun_94e25e02cddf_fill(after_shard bigint, after_key bytea, out last_shard bigint, out last_key bytea) language plpgsql
set search_path = pg_catalog set timezone = 'UTC' set intervalstyle = 'iso_8601' set extra_float_digits = 3 set jit = off
set enable_seqscan = off set enable_bitmapscan = off as $f$
declare end_shard bigint; end_key bytea;
begin
  select a.shard, a.key into last_shard, last_key from "{store}".actors a
    where a.kind = decode('612e4163636f756e74', 'hex') and (a.shard, a.key) > (after_shard, after_key) order by a.shard, a.key offset 1999 limit 1;
  end_shard := coalesce(last_shard, 4294967296); end_key := coalesce(last_key, '');
  with present as materialized (select a.*, substr(a.record, 3, 16) as commit from (select * from (select a.kind, a.shard, a.key, a.record, ''::bytea as apart from "{store}".actors a
  union all select a.kind, a.shard, a.key, a.record, r.value from "{store}".actors a join "{store}".actor_rows r
    on r.kind = decode('612e4163636f756e74', 'hex') and r.shard = a.shard and r.key = a.key and r.name = decode('762f', 'hex')) a where (position(decode('12', 'hex') in substr(a.record, 19, 1)) <> 0) = (a.apart = '')) a where a.kind = decode('612e4163636f756e74', 'hex')
      and a.shard between after_shard and end_shard and (a.shard, a.key) > (after_shard, after_key) and (a.shard, a.key) <= (end_shard, end_key)),
    copied as materialized (select c.shard, c.key, c.commit from "{store}"._cajun_94e25e02cddf_copy c
      where (c.shard, c.key) > (after_shard, after_key) and (c.shard, c.key) <= (end_shard, end_key)),
    removed as (delete from "{store}"._cajun_94e25e02cddf_copy c using (select shard, key from copied except select shard, key from present) gone
      where c.shard = gone.shard and c.key = gone.key)
  insert into "{store}"._cajun_94e25e02cddf_copy select t.shard, t.key, t.commit, jsonb_build_array(coalesce(t.s, 0), "{v}"._cajun_94e25e02cddf_1(t.record, t.apart))
    from (select a.*, "{v}"._cajun_94e25e02cddf_3(a.record, a.apart) as s from present a where a.commit not in (select commit from copied) offset 0) t
    on conflict (shard, key) do update set commit = excluded.commit, state = excluded.state;
end $f$;

create view {v}.account with (security_barrier) as select (case when position(decode('00', 'hex') in t.key) = 0 then convert_from(t.key, 'UTF8') else "{v}"._cajun_v1_text(t.key) end) collate "default" as "key",
  case when t.copy is null then coalesce(t.s, 0) else (t.copy ->> 0)::bigint end as "cents",
  case when t.copy is null then "{v}"._cajun_94e25e02cddf_1(t.record, t.apart) else nullif(t.copy -> 1, 'null') end as "detail"
from (select a.key, case when c.state is null then a.record end as record, a.apart, c.state as copy, "{v}"._cajun_94e25e02cddf_3(case when c.state is null then a.record end, a.apart) as s from (select * from (select a.kind, a.shard, a.key, a.record, ''::bytea as apart from "{store}".actors a
  union all select a.kind, a.shard, a.key, a.record, r.value from "{store}".actors a join "{store}".actor_rows r
    on r.kind = decode('612e4163636f756e74', 'hex') and r.shard = a.shard and r.key = a.key and r.name = decode('762f', 'hex')) a where (position(decode('12', 'hex') in substr(a.record, 19, 1)) <> 0) = (a.apart = '')) a left join "{store}"._cajun_94e25e02cddf_copy c on c.commit = substr(a.record, 3, 16) where a.kind = decode('612e4163636f756e74', 'hex') order by a.kind) t;
comment on view {v}.account is '{"copy":true,"definitions":["94e25e02cddf"],"kind":"a.Account","name":"a.Account","shown":["Any:1","Any:2","State:1","State:2"]}';
select "{v}"._cajun_94e25e02cddf_fill(-1, '');
