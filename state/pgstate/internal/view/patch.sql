-- The functions that find what has changed in a large state. patch.go explains them. The rules of helpers.sql apply here, too.

-- behind returns the position behind the values that follow each other from a position on, and have the same tag. It is much of the cost
-- of a small change, so the usual elements of a list have a loop of their own.
create or replace function {f}behind(raw bytea, at int, tag bytea) returns int language plpgsql immutable as $f$
declare stop int := length(raw) - {padding}; size int := length(tag); lead int := get_byte(tag, 0); has_length boolean := lead & 7 = 2;
begin
  while at < stop and substr(raw, at + 1, size) = tag loop
    if size = 1 and has_length and get_byte(raw, at + 1) < 128 then
      while get_byte(raw, at) = lead and get_byte(raw, at + 1) < 128 loop at := at + 2 + get_byte(raw, at + 1); end loop;
    else
      at := {behind value};
    end if;
  end loop;
  return at;
end $f$;

-- ends is like behind, but returns the position behind each of the first values.
create or replace function {f}ends(raw bytea, at int, tag bytea, most int) returns int[] language plpgsql immutable as $f$
declare stop int := length(raw) - {padding}; size int := length(tag); has_length boolean := get_byte(tag, 0) & 7 = 2; ends int[] := '{}';
begin
  for n in 1 .. most loop
    exit when at >= stop or substr(raw, at + 1, size) <> tag;
    at := {behind value};
    ends[n] := at;
  end loop;
  return ends;
end $f$;

-- tag returns the bytes of the tag at a position, or null if protobuf would not write it like that.
create or replace function {f}tag(raw bytea, at int) returns bytea language plpgsql immutable as $f$
declare size int := {f}size(raw, at);
begin
  return case when size <= 5 and get_byte(raw, at + size - 1) >= case size when 1 then 8 else 1 end then substr(raw, at + 1, size) end;
end $f$;

-- nest returns a field with a message. Its length always has four bytes.
create or replace function {f}nest(tag bytea, raw bytea) returns bytea language sql immutable as $f$
select tag || substr(int8send(((n & 127 | 128) << 24) | (((n >> 7) & 127 | 128) << 16) | (((n >> 14) & 127 | 128) << 8) | (n >> 21)), 5) || raw
from (select length(raw)::bigint as n) size $f$;

-- align finds the earlier values of a field among the later ones, which begin at a position. bounds has the positions before, between and
-- behind the earlier ones. It returns the position behind the later ones, the bytes of those that it has not found on the other side, and
-- the number of the later ones. picks has these as ranges of indexes, where the added values follow the earlier ones. If no found
-- value has another index now, place_of_added is the index of the last values that it has added together.
--
-- It takes twice as many values for added after each miss, and all others in its last round. So it searches a long list only a few times.
create or replace function {f}align(earlier bytea, bounds int[], later bytea, tag bytea, inout at int,
  out added bytea, out removed bytea, out total int, out picks text, out place_of_added int) language plpgsql immutable as $f$
declare
  rounds constant int := 64; behind constant int := cardinality(bounds);
  next int := 1; next_added int := behind - 1; step int := 1; ends int[]; place int; first int; last int; high int; middle int;
  has_moved boolean := false;
begin
  added := ''; removed := ''; total := 0;
  for round in 1 .. rounds loop
    ends := {f}ends(later, at, tag, case round when rounds then length(later) else step end);
    exit when cardinality(ends) = 0;
    place := bounds[next] - 1
      + nullif(position(substr(later, at + 1, ends[1] - at) in substr(earlier, bounds[next] + 1, bounds[behind] - bounds[next])), 0);
    first := width_bucket(place, bounds);
    if round < rounds and bounds[first] = place then
      last := first + 1; high := behind;
      while last < high loop
        middle := (last + high + 1) / 2;
        if substr(earlier, bounds[last] + 1, bounds[middle] - bounds[last]) = substr(later, at + bounds[last] - place + 1, bounds[middle] - bounds[last])
          then last := middle; else high := middle - 1; end if;
      end loop;
      removed := removed || substr(earlier, bounds[next] + 1, place - bounds[next]);
      picks := concat_ws(', ', picks, first - 1 || ' to ' || last - 2);
      has_moved := has_moved or first - 1 <> total;
      total := total + last - first; at := at + bounds[last] - place; next := last; step := 1;
    else
      added := added || substr(later, at + 1, ends[cardinality(ends)] - at);
      picks := concat_ws(', ', picks, next_added || ' to ' || next_added + cardinality(ends) - 1);
      place_of_added := total;
      total := total + cardinality(ends); at := ends[cardinality(ends)]; next_added := next_added + cardinality(ends); step := least(2 * step, length(later));
    end if;
  end loop;
  removed := removed || substr(earlier, bounds[next] + 1, bounds[behind] - bounds[next]);
  if has_moved then place_of_added := null; end if;
end $f$;

-- compare returns what differs between two messages, or nulls if one is invalid, or has the values of a field in several places.
--
--   - fresh is the later message without what the earlier one has, too.
--   - gone is a message with the entries that have left its maps.
--   - edits has the argument of merge for each field of which fresh lacks something, or true if it lacks all.
create or replace function {f}compare(earlier bytea, later bytea, shapes jsonb, message text, depth int,
  out fresh bytea, out gone bytea, out edits jsonb) language plpgsql immutable as $f$
declare
  stop int := length(earlier); at int := 0; tag bytea; number bigint; n int;
  tags bytea[] := '{}'; starts int[] := '{0}'; bounds int[]; -- the earlier field n has tags[n], and ends before starts[n + 1]
  numbers bigint[] := '{}'; later_numbers bigint[] := '{}'; rivals bigint[] := '{}';
  shape jsonb; edit jsonb; first int; size int; run record; part record; rest bytea := ''; lost bytea := ''; found_edits jsonb := '{}';
begin
  earlier := earlier || decode(repeat('00', {padding}), 'hex');
  while at < stop loop
    tag := {f}tag(earlier, at); number := {f}varint(earlier, at) >> 3;
    if tag is null or number = any (numbers) or cardinality(numbers) = {max fields} then return; end if;
    at := {f}behind(earlier, at, tag);
    tags := tags || tag; numbers := numbers || number; starts := starts || at;
  end loop;
  if at > stop then return; end if;
  stop := length(later); at := 0;
  later := later || decode(repeat('00', {padding}), 'hex');
  while at < stop loop
    tag := {f}tag(later, at); number := {f}varint(later, at) >> 3;
    if tag is null or number = any (later_numbers) or cardinality(later_numbers) = {max fields} then return; end if;
    later_numbers := later_numbers || number;
    n := array_position(tags, tag); first := starts[n]; size := starts[n + 1] - first;
    shape := shapes -> message -> number::text; edit := null;
    if substr(earlier, first + 1, size) = substr(later, at + 1, size) and substr(later, at + size + 1, length(tag)) <> tag then
      if shape is null then rest := rest || substr(later, at + 1, size); else edit := 'true'; end if;
      at := at + size;
    elsif (size >= {min field} and shape ? 'sort' and get_byte(tag, 0) & 7 = 2) is not true then
      size := {f}behind(later, at, tag) - at;
      rest := rest || substr(later, at + 1, size); at := at + size;
    else
      bounds := first || {f}ends(earlier, first, tag, size);
      run := {f}align(earlier, bounds, later, tag, at);
      if run.at > stop then
        return;
      elsif shape ->> 'sort' = 'list' and length(run.added) < run.at - at then
        edit := jsonb_build_object('picks', run.picks, 'count', cardinality(bounds) - 1, 'total', run.total, 'place', run.place_of_added);
        rest := rest || run.added;
      elsif shape ->> 'sort' = 'map' and length(run.added) + length(run.removed) < run.at - at then
        edit := jsonb_build_object('total', run.total);
        rest := rest || run.added; lost := lost || run.removed;
      elsif shape ->> 'sort' = 'message' and depth < {max depth} and run.total = 1 and cardinality(bounds) = 2 then
        part := {f}compare(substr(run.removed, length(tag) + {f}size(earlier, first + length(tag)) + 1),
          substr(run.added, length(tag) + {f}size(later, at + length(tag)) + 1), shapes, shape ->> 'of', depth + 1);
        if part.edits <> '{}' then
          edit := jsonb_build_object('fields', part.edits);
          rest := rest || {f}nest(tag, part.fresh);
          if part.gone <> '' then lost := lost || {f}nest(tag, part.gone); end if;
        end if;
      end if;
      if edit is null then rest := rest || substr(later, at + 1, run.at - at); end if;
      at := run.at;
    end if;
    if edit is not null then
      found_edits := found_edits || jsonb_build_object(shape ->> 'name', edit);
      rivals := rivals || (shape ->> 'rivals')::bigint[];
    end if;
  end loop;
  if at = stop and not rivals && (numbers || later_numbers) then
    fresh := rest; gone := lost; edits := found_edits;
  end if;
end $f$;

-- merge returns the later JSON of a field from the earlier one, from that of the results of compare, and from the field's edit. It
-- returns null if the values do not add up, which happens if some were invalid or too large, or if a map had a key twice.
create or replace function {f}merge(earlier jsonb, fresh jsonb, gone jsonb, edit jsonb) returns jsonb language plpgsql immutable as $f$
declare field record; keys text[]; count int := edit ->> 'count'; total int := edit ->> 'total'; place int := edit ->> 'place';
begin
  if jsonb_typeof(earlier) = 'array' and jsonb_typeof(fresh) = 'array' and edit ? 'picks' then
    if jsonb_array_length(earlier) <> count then return null; end if;
    -- Each operator builds the whole list again, so the usual changes use only one.
    if place < count and total = count and jsonb_array_length(fresh) = 1 then return jsonb_set(earlier, array[place::text], fresh -> 0); end if;
    if fresh <> '[]' then earlier := earlier || fresh; end if;
    if place is not null and total = jsonb_array_length(earlier) then return earlier; end if;
    return jsonb_path_query_array(earlier, ('strict $[' || (edit ->> 'picks') || ']')::jsonpath);
  elsif (jsonb_typeof(earlier), jsonb_typeof(fresh)) is distinct from ('object', 'object') then
    return null;
  elsif edit ? 'fields' then
    for field in select * from jsonb_each(edit -> 'fields') order by value <> 'true' loop
      if field.value = 'true' then
        fresh := fresh - field.key;
      else
        fresh := jsonb_set(fresh, array[field.key], {f}merge(earlier -> field.key, fresh -> field.key, gone -> field.key, field.value));
      end if;
    end loop;
    return earlier || fresh;
  end if;
  gone := coalesce(gone, '{}');
  if exists (select from jsonb_object_keys(gone || fresh) key where strpos(key, chr(92)) > 0) then return null; end if; -- see map
  keys := array(select key from jsonb_object_keys(gone) key where not fresh ? key);
  if cardinality(keys) > 0 then earlier := earlier - keys; end if;
  if fresh <> '{}' then earlier := earlier || fresh; end if;
  return case when (select count(*) from jsonb_object_keys(earlier)) = total then earlier end;
end $f$;
