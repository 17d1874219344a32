
create or replace view {schema}.readable_index as
  select {schema}.readable_v1(e.kind) as kind, {schema}.readable_v1(e.index) as index,
    case when not exists (
      select from regexp_matches(encode(e.index, 'escape'), '([0-9.]+):', 'g') f, string_to_array(f[1], '.') path, generate_subscripts(path, 1) n,
        lateral (select from {schema}.meta where name = 'hidden ' || encode(e.kind, 'hex') || ' ' || array_to_string(path[1:n], '.') offset 0) m
    ) then {schema}.index_values_v1({schema}.readable_v1(e.index), e.value) end as values, {schema}.readable_v1(e.key) as key
  from {schema}.index_entries e;
