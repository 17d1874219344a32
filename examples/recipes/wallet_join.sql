alter table wallets add column in_actor boolean not null default false;

create function only_actor() returns trigger language plpgsql as $$
begin
  if current_setting('app.writer', true) is distinct from 'actor' then
    raise exception 'only its actor may change the wallet %', old.id;
  end if;
  return coalesce(new, old);
end $$;

create trigger only_actor before update or delete on wallets
  for each row when (old.in_actor) execute function only_actor();
