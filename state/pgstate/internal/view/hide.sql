-- The functions that hide values in a change of a history. They read the texts of package difference, which may be cut at any place.
-- {f} is the schema with the beginning of their names. {quoted} matches the inside of a string, and {cut} ends a cut text.
-- The keys of the paths have two words:
--   * a message and the name of its field lead to the message of that field, or to "-" if the field is hidden.
--   * The message of the first name of a change is empty. In the message of a map, the name * leads to the values.
--   * [] and the name of a collection lead to one character for each field of its key: "-" if that is hidden.

create or replace function {f}tokens(whole text) returns text[] language plpgsql immutable parallel safe as $f$
begin
  return array(select m[1] from regexp_matches(whole, $r$"{quoted}"?|[][{},: ]|[^][{},: "]+$r$, 'g') m);
end $f$;

create or replace function {f}hide_keys(keys text, marks text) returns text language plpgsql immutable parallel safe as $f$
declare token text; shown text := ''; n int := 1;
begin
  foreach token in array {f}tokens(keys) loop
    if token = ',' then n := n + 1;
    elsif token in ('all', 'from', 'after', 'before', 'up', 'to') then n := 1;
    elsif token not in ('[', ']', ' ') and (substr(marks, n, 1) = '-' or strpos(marks, '+') = 0) then token := '(hidden)';
    end if;
    shown := shown || token;
  end loop;
  return shown;
end $f$;

create or replace function {f}hide_value(whole text, at text, paths jsonb) returns text language plpgsql immutable parallel safe as $f$
declare token text; name text; shown text[] := '{}'; around text[] := '{}'; depth int := 0; skipped int;
begin
  if whole is null or left(whole, 1) = '(' then return whole; end if; -- no value, but a remark
  if at = '-' then return '(hidden)'; end if;
  if at is null then return whole; end if;
  foreach token in array {f}tokens(whole) loop
    if skipped > 0 or skipped = 0 and token not in (',', '}', ']') then -- inside of a hidden value
      skipped := skipped + (token in ('{', '['))::int - (token in ('}', ']'))::int;
      continue;
    end if;
    shown := array_append(shown, token); skipped := null;
    if token in ('{', '[') then depth := depth + 1; around[depth] := at;
    elsif token in ('}', ']') then at := around[depth]; depth := greatest(depth - 1, 0);
    elsif token = ':' then
      at := coalesce(paths ->> (around[depth] || ' ' || btrim(name, '"')), paths ->> (around[depth] || ' *'));
      if at = '-' then shown := array_append(shown, '(hidden)'); skipped := 0; end if;
    end if;
    name := token;
  end loop;
  return array_to_string(shown, '') || case when skipped is null then '' else {cut} end;
end $f$;

create or replace function {f}hide_change(change jsonb) returns jsonb language plpgsql stable strict parallel safe cost 300
set search_path = pg_catalog, pg_temp as $f$
declare paths constant jsonb := {paths}; field text := change ->> 'field'; rest text := field; at text := ''; name text; marks text; keys text;
begin
  while rest <> '' and at <> '-' loop
    name := coalesce(substring(rest from $r$^(?:\[[^]]*\]?|[^.[]+)$r$), rest);
    rest := substr(rest, length(name) + 1);
    marks := case when at = '' then paths ->> ('[] ' || name) end;
    at := paths ->> (at || ' ' || name);
    if marks is not null and left(rest, 1) = '[' then -- only a list of the state with this name has had more behind its key
      keys := coalesce(substring(rest from $r$^\[(?:"{quoted}"|[^]"])*\]$r$), rest);
      rest := substr(rest, length(keys) + 1);
      field := name || {f}hide_keys(keys, marks) || rest;
      name := keys;
    end if;
    if at = '-' then field := left(field, length(field) - length(rest)); exit; end if;
    if rest = '' and right(name, length({cut})) = {cut} then at := '-'; end if; -- a cut name may be that of any field
    if left(rest, 1) = '[' then
      name := substring(rest from $r$^\[(?:"{quoted}"|[^]"])*\]$r$);
      if name is null and at is not null then at := '-'; end if; -- so may the name behind a cut key
      rest := substr(rest, length(name) + 1);
      at := coalesce(paths ->> (at || ' *'), at);
    end if;
    rest := ltrim(rest, '.');
  end loop;
  if at is null then return change; end if;
  return change || jsonb_build_object('field', field,
    'old', {f}hide_value(change ->> 'old', at, paths), 'new', {f}hide_value(change ->> 'new', at, paths));
end $f$;
