create table public.purchases as select key as wallet, number, cents from actors.wallet_purchases;

drop trigger only_actor on wallets;
drop function only_actor;
