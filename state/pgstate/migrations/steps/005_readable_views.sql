
create function {schema}.readable_v1(raw bytea) returns text language sql immutable strict
as $function$
select case when position('\x00'::bytea in raw) = 0 then convert_from(raw, 'UTF8') else encode(raw, 'escape') end
$function$;

create function {schema}.index_values_v1(index text, value bytea) returns text[] language plpgsql stable strict
as $function$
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
        raw := raw || set_byte('\x00', 0, byte);
      end loop;
      result := result || {schema}.readable_v1(raw);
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
        result := result || {schema}.index_float_v1(number)::text;
      end if;
    end if;
  end loop;
  return result;
exception when others then
  return array[value::text];
end
$function$;

create function {schema}.index_float_v1(number bigint) returns float8 language sql immutable strict
as $function$
select case
  when number = 0 then 'NaN'
  when bits >> 52 = 2047 then sign * 'Infinity'::float8
  when bits >> 52 = 0 then sign * bits * power(2::float8, -1074)
  else sign * ((bits & ((1::bigint << 52) - 1)) + (1::bigint << 52)) * power(2::float8, (bits >> 52) - 1075)
end
from (select case when number < 0 then 1 else -1 end as sign,
  case when number < 0 then number else ~number end & 9223372036854775807 as bits) as f
$function$;

create view {schema}.readable_actors as
  select {schema}.readable_v1(kind) as kind, {schema}.readable_v1(key) as key, shard, version,
    octet_length(record) as bytes
  from {schema}.actors where not starts_with(encode(kind, 'escape'), 'cajun.state.')
    and octet_length(record) > 18 and get_byte(record, 18) = 18;

create view {schema}.readable_index as
  select {schema}.readable_v1(kind) as kind, {schema}.readable_v1(index) as index,
    {schema}.index_values_v1({schema}.readable_v1(index), value) as values, {schema}.readable_v1(key) as key
  from {schema}.index_entries;
