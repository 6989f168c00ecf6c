--- The trigger function of a table whose changes are kept for the redo log alone: it guards nothing, for the server prepares transactions itself.
create or replace function nemcon.keep_sql(p_table oid, p_no int, p_image text) returns text
language sql stable set search_path = pg_catalog, pg_temp as $f$
  select format($x$create or replace function nemcon.capture_%1$s() returns trigger
language plpgsql security definer set search_path = pg_catalog, pg_temp as $body$
begin
  if tg_nargs > 0 or current_setting('session_replication_role') = 'replica' then
    return null;
  end if;
  if tg_op = 'UPDATE' then
    insert into nemcon.%2$I (tx, seq, op, %3$s, %4$s) values (pg_current_xact_id(), nextval('nemcon.image_seq'), 'U', %5$s, %6$s);
  elsif tg_op = 'INSERT' then
    insert into nemcon.%2$I (tx, seq, op, %4$s) values (pg_current_xact_id(), nextval('nemcon.image_seq'), 'I', %6$s);
  else
    insert into nemcon.%2$I (tx, seq, op, %3$s) values (pg_current_xact_id(), nextval('nemcon.image_seq'), 'D', %5$s);
  end if;
  perform set_config('nemcon.kept', 'on', true);
  return null;
end $body$$x$, p_no, p_image,
    string_agg(quote_ident('old_' || c.kept), ', ' order by c.num), string_agg(quote_ident('new_' || c.kept), ', ' order by c.num),
    string_agg('old.' || c.name, ', ' order by c.num), string_agg('new.' || c.name, ', ' order by c.num))
  from nemcon.columns_of(p_table) c
$f$;

--- Notes whose changes these are, in the transaction that made them and just before it is prepared or committed: so whoever sees the row sees the work. Answers the transaction's id.
create or replace function nemcon.keep(p_gtrid bytea, p_bqual bytea) returns xid8
language plpgsql security definer set search_path = pg_catalog, pg_temp as $$
begin
  if current_setting('nemcon.kept', true) = 'on' then
    insert into nemcon.branch (tx, gtrid, bqual, state, one_phase, application, ended, place)
    values (pg_current_xact_id(), p_gtrid, p_bqual, 'C', true, current_setting('application_name'), clock_timestamp(), nextval('nemcon.image_seq'));
  end if;
  return pg_current_xact_id();
end $$;

--- Whether the images of a committed branch were copied, so that it counts as finished.
create or replace function nemcon.is_copied(p_gtrid bytea, p_bqual bytea) returns boolean
language sql stable security definer set search_path = pg_catalog, pg_temp as $$
  select not exists (select from nemcon.branch b where b.gtrid = p_gtrid and b.bqual = p_bqual and b.shipped = 0)
$$;
