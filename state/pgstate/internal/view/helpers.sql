-- The functions that the generated ones call. A definition gets those that it needs. An empty line separates two functions, and
-- each one calls only earlier ones. {f} is the schema with the beginning of their names. Positions count from 0.
--
-- No bytes make them fail, because a field can have had another type. They catch no error, because parallel queries cannot. So
-- {padding} zero bytes follow each message: reading a little too far is no error.

-- varint returns the number at a position, and size the number of its bytes.
create or replace function {f}varint(raw bytea, at int) returns bigint language plpgsql immutable parallel safe as $f$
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

create or replace function {f}size(raw bytea, at int) returns int language plpgsql immutable parallel safe as $f$
declare size int := 1;
begin
  while get_byte(raw, at) > 127 loop at := at + 1; size := size + 1; end loop;
  return size;
end $f$;

-- skip returns the position behind the field whose tag is at a position. If there is no such field, it returns one more than
-- the end of the message.
create or replace function {f}skip(raw bytea, at int) returns int language plpgsql immutable parallel safe as $f$
declare stop int := length(raw) - {padding}; groups int := 0; wire int; size bigint;
begin
  loop
    exit when get_byte(raw, at) < 8;
    wire := get_byte(raw, at) & 7;
    at := at + {f}size(raw, at);
    size := case wire when 0 then 0 when 1 then 8 when 2 then {f}varint(raw, at) when 3 then 0 when 4 then 0 when 5 then 4 else -1 end;
    exit when size not between 0 and stop;
    at := at + size + case when wire in (0, 2) then {f}size(raw, at) else 0 end;
    groups := groups + case wire when 3 then 1 when 4 then -1 else 0 end;
    exit when at > stop or groups < 0;
    if groups = 0 then return at; end if;
  end loop;
  return stop + 1;
end $f$;

-- text returns any bytes as text. It writes a zero byte as an escape, and other bytes too if they are no text in this database.
create or replace function {f}text(raw bytea) returns text language plpgsql stable strict parallel safe as $f$
begin
  if getdatabaseencoding() not in ('UTF8', 'SQL_ASCII') or encode(raw, 'hex') !~ ('^(?:[0-7].|(?:c[2-9a-f]|d.|e0[ab].|ed[89].|e[1-9abcef][89ab].|'
      '(?:f0[9ab].|f48.|f[1-3][89ab].)[89ab].)[89ab].)*$') then
    return encode(raw, 'escape');
  end if;
  if position(decode('00', 'hex') in raw) > 0 then
    raw := decode(replace(replace(encode(raw, 'escape'), repeat(chr(92), 2), chr(92) || '134'), chr(92) || '000', chr(92) || '134000'), 'escape');
  end if;
  return convert_from(raw, 'UTF8');
end $f$;

-- string returns the text whose length is at a position. It is not part of its callers, because each transaction prepares their expressions again.
create or replace function {f}string(raw bytea, at int) returns text language plpgsql stable parallel safe as $f$
begin
  raw := case when get_byte(raw, at) < 128 then substr(raw, at + 2, get_byte(raw, at))
    else substr(raw, at + 1 + {f}size(raw, at), ({f}varint(raw, at) & 1073741823)::int) end;
  return case when octet_length(encode(raw, 'escape')) = length(raw) then encode(raw, 'escape') else {f}text(raw) end;
end $f$;

-- map returns the entries of a map as an object. A key with an escape can look like another key, and then gets a backslash.
create or replace function {f}map(entries jsonb[]) returns jsonb language sql immutable parallel safe as $f$
select jsonb_object_agg((e ->> 'key') || repeat(chr(92), case when (e -> 'escaped')::boolean then n::int - 1 else 0 end), e -> 'value')
from (select e, row_number() over (partition by e -> 'key' order by e -> 'escaped') as n from unnest(entries) e where e is not null) o $f$;

create or replace function {f}unsigned(v bigint) returns numeric language sql immutable parallel safe as $f$
select case when v < 0 then v + 18446744073709551616 else v end $f$;

create or replace function {f}zigzag(v bigint) returns bigint language sql immutable parallel safe as $f$
select ((v >> 1) & 9223372036854775807) # -(v & 1) $f$;

-- field returns a number in a Timestamp or a Duration, or null if the bytes are no message.
create or replace function {f}field(raw bytea, tag int) returns bigint language plpgsql immutable parallel safe as $f$
declare at int := 0; v bigint := 0; stop int := length(raw);
begin
  raw := raw || decode(repeat('00', {padding}), 'hex');
  while at < stop loop
    if get_byte(raw, at) = tag then v := {f}varint(raw, at + 1); end if;
    at := {f}skip(raw, at);
  end loop;
  return case when at = stop then v end;
end $f$;

-- timestamp and duration turn values that protobuf does not allow into the nearest allowed ones, so that no query fails.
create or replace function {f}timestamp(raw bytea) returns timestamptz language plpgsql stable strict parallel safe as $f$
begin
  if length(raw) = 6 and get_byte(raw, 0) = 8 and get_byte(raw, 1) & get_byte(raw, 2) & get_byte(raw, 3) & get_byte(raw, 4) & ~get_byte(raw, 5) > 127 then
    -- a time between 1978 and 3058 without nanoseconds
    return to_timestamp(get_byte(raw, 1) & 127 | ((get_byte(raw, 2) & 127) << 7) | ((get_byte(raw, 3) & 127) << 14)
      | ((get_byte(raw, 4) & 127) << 21) | (get_byte(raw, 5)::bigint << 28));
  end if;
  return to_timestamp(greatest(least({f}field(raw, 8), 253402300799), -62135596800))
    + ({f}field(raw, 16) << 32 >> 32) / 1000 * interval '1 microsecond';
end $f$;

create or replace function {f}duration(raw bytea) returns interval language plpgsql immutable strict parallel safe as $f$
begin
  return make_interval(secs => greatest(least({f}field(raw, 8), 315576000000), -315576000000))
    + ({f}field(raw, 16) << 32 >> 32) / 1000 * interval '1 microsecond';
end $f$;

create or replace function {f}fixed32(raw bytea, at int) returns bigint language sql immutable parallel safe as $f$
select get_byte(raw, at) | (get_byte(raw, at + 1)::bigint << 8) | (get_byte(raw, at + 2)::bigint << 16) | (get_byte(raw, at + 3)::bigint << 24) $f$;

create or replace function {f}sfixed32(raw bytea, at int) returns bigint language sql immutable parallel safe as $f$
select ({f}fixed32(raw, at) # 2147483648) - 2147483648 $f$;

create or replace function {f}sfixed64(raw bytea, at int) returns bigint language sql immutable parallel safe as $f$
select {f}fixed32(raw, at) | ({f}fixed32(raw, at + 4) << 32) $f$;

create or replace function {f}fixed64(raw bytea, at int) returns numeric language sql immutable parallel safe as $f$
select {f}unsigned({f}sfixed64(raw, at)) $f$;

create or replace function {f}double(raw bytea, at int) returns float8 language plpgsql immutable parallel safe as $f$
declare v bigint := {f}sfixed64(raw, at); e int := (v >> 52) & 2047; m bigint := v & 4503599627370495;
begin
  return case when v < 0 then -1 else 1 end * case when e = 2047 then case when m = 0 then 'Infinity'::float8 else 'NaN' end
    when e = 0 then m * power(2::float8, -1074) else (m + (1::bigint << 52)) * power(2::float8, e - 1075) end;
end $f$;

create or replace function {f}float(raw bytea, at int) returns float4 language plpgsql immutable parallel safe as $f$
declare v bigint := {f}fixed32(raw, at); e int := (v >> 23) & 255; m bigint := v & 8388607;
begin
  return case when v > 2147483647 then -1 else 1 end * case when e = 255 then case when m = 0 then 'Infinity'::float8 else 'NaN' end
    when e = 0 then m * power(2::float8, -149) else (m + 8388608) * power(2::float8, e - 150) end;
end $f$;
