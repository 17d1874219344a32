create function {schema}.key_of(key bytea) returns text language plpgsql immutable strict parallel safe cost 1
as $function$
begin
  if pg_catalog.getdatabaseencoding() operator(pg_catalog.<>) all ('{UTF8,SQL_ASCII}') then
    return pg_catalog.encode(key, 'escape');
  end if;
  if position(pg_catalog.decode('00', 'hex') in key) operator(pg_catalog.>) 0 then
    key := pg_catalog.decode(pg_catalog.replace(pg_catalog.replace(pg_catalog.encode(key, 'escape'),
      pg_catalog.repeat(pg_catalog.chr(92), 2), pg_catalog.textcat(pg_catalog.chr(92), '134')),
      pg_catalog.textcat(pg_catalog.chr(92), '000'), pg_catalog.textcat(pg_catalog.chr(92), '134000')), 'escape');
  end if;
  return pg_catalog.convert_from(key, 'UTF8');
end
$function$;

grant execute on function {schema}.key_of to public;

do $do$
begin
  if (select relkind = 'r' and pg_relation_size(oid) = 0 from pg_class where oid = '{schema}.actors'::regclass) then
    create index actors_by_key on {schema}.actors using hash ((case when octet_length(encode(key, 'escape')) = octet_length(key)
      then encode(key, 'escape') else {schema}.key_of(key) end)) with (fillfactor = 100);
  end if;
end
$do$;
