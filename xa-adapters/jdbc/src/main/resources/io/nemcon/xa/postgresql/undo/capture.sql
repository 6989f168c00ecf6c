--- The trigger function of one table: waits for whoever has a row or a value that this change needs, then writes the image.
create or replace function nemcon.capture_sql(p_table oid, p_no int, p_image text) returns text
language plpgsql stable set search_path = pg_catalog, pg_temp as $f$
declare
  row_held constant text := '(select i.tx from nemcon.%I i where %s order by i.seq desc limit 1)';
  own text := format(row_held, p_image, nemcon.about(p_table, nemcon.key_of(p_table, 'old.')));
  taken text := format(row_held, p_image, nemcon.about(p_table, nemcon.key_of(p_table, 'new.')));
  values_taken text[];
  parents text[];
  parents_writers text[];
  children text[];
  meet_values text;
  meet_children text;
  key_columns int2[];
  rekeyed text := format('row(%s)::record *<> row(%s)::record', array_to_string(nemcon.key_of(p_table, 'old.'), ', '), array_to_string(nemcon.key_of(p_table, 'new.'), ', '));
  image_columns text := (select string_agg(quote_ident('old_' || c.kept), ', ' order by c.num) || ', ' || string_agg(quote_ident('new_' || c.kept), ', ' order by c.num)
    from nemcon.columns_of(p_table) c);
  old_values text := (select string_agg('old.' || c.name, ', ' order by c.num) from nemcon.columns_of(p_table) c);
  new_values text := (select string_agg('new.' || c.name, ', ' order by c.num) from nemcon.columns_of(p_table) c);
  new_key_columns text := (select string_agg(quote_ident('new_' || c.kept), ', ') from nemcon.columns_of(p_table) c where 'new.' || c.name = any (nemcon.key_of(p_table, 'new.')));
  new_key_values text := (select string_agg('new.' || c.name, ', ') from nemcon.columns_of(p_table) c where 'new.' || c.name = any (nemcon.key_of(p_table, 'new.')));
begin
  with k as (select * from nemcon.keys_of(p_table, p_image)), r as (select * from nemcon.references_of(p_table))
  select (select array_agg(k.holder order by k.id) from k where not k.is_primary),
    (select array_agg(r.parent_holder order by r.id) from r where r.child = p_table),
    (select array_agg(case when p.key is null then r.parent_holder else format(row_held, g.image_table, nemcon.about(r.parent, p.key)) end order by r.id)
      from r join nemcon.guarded_table g on g.relation = r.parent, nemcon.parent_key(r.child, r.child_columns, r.parent, r.parent_columns) p (key) where r.child = p_table),
    (select array_agg(r.child_holder order by r.id) from r where r.parent = p_table),
    (select nemcon.meet_sql(array_agg(k.id order by k.id), array_agg(k.taken order by k.id), array_agg(k.coarse order by k.id)) from k),
    (select nemcon.meet_sql(array_agg(r.id order by r.id), array_agg(r.left_behind order by r.id), array_agg(true)) from r where r.parent = p_table),
    (select array_agg(distinct n) from (
      select unnest(k.columns) from k
      union all select unnest(r.child_columns) from r where r.child = p_table
      union all select unnest(r.parent_columns) from r where r.parent = p_table) s (n))
  into values_taken, parents, parents_writers, children, meet_values, meet_children, key_columns;
  return format($x$create or replace function nemcon.capture_%1$s() returns trigger
language plpgsql security definer set search_path = pg_catalog, pg_temp as $body$
declare
  capture text;
  freed boolean;
  holder xid8;
  count text;
begin
  -- The common case: an update that changes no key, and who wrote the row last was settled long ago. A savepoint's number is above that of its transaction.
  -- Short, for the server prepares each expression anew in each transaction, and every function in it takes as long as to find a row.
  if tg_nargs = 0 and %22$s and age(old.xmin) > abs(txid_current() + nemcon.this_run() - pg_sequence_last_value('nemcon.settled_before')) then
    if current_setting('nemcon.capture', true) = 'on' then
      insert into nemcon.%10$I (tx, seq, op, %11$s)
      values (pg_current_xact_id(), nextval('nemcon.image_seq'),
        case when set_config('nemcon.images', (concat('0', current_setting('nemcon.images', true))::bigint + 1)::text, true) <> '' then 'U'::"char" end, %12$s, %13$s);
    end if;
    return null;
  end if;
  capture := coalesce(current_setting('nemcon.capture', true), '');
  if capture = 'undo' and nemcon.undoes() then
    if tg_nargs = 0 then -- the undo checks its own result by these, and removes them
      insert into nemcon.%10$I (tx, seq, op, %11$s) values (pg_current_xact_id(), nextval('nemcon.image_seq'), left(tg_op, 1)::"char", %12$s, %13$s);
    end if;
    return null;
  end if;
  if tg_op = 'DELETE' then
    freed := true;
  elsif tg_op = 'UPDATE' and %2$s then
    freed := true;
  end if;
  if (tg_op = 'INSERT' or freed) and current_setting('transaction_isolation') <> 'read committed' then
    if tg_op <> 'DELETE' then
      %19$s
    end if;%20$s
  end if;
  loop
    if tg_op = 'INSERT' then
      %3$s
    elsif tg_op = 'DELETE' then
      %4$s
    elsif freed then
      %5$s
    else
      %6$s
    end if;
    exit when holder is null;
    perform nemcon.wait_for(holder, %7$L, case when tg_op = 'INSERT' then %8$s else %9$s end);
  end loop;
  if capture = 'on' and tg_nargs = 0 then
    if freed then
      %21$s
    end if;
    if tg_op = 'UPDATE' then
      insert into nemcon.%10$I (tx, seq, op, freed, %11$s)
      values (pg_current_xact_id(), nextval('nemcon.image_seq'), 'U', freed, %12$s, %13$s);
      if freed and %14$s then
        insert into nemcon.%10$I (tx, seq, op, %15$s) values (pg_current_xact_id(), nextval('nemcon.image_seq'), 'K', %16$s);
      end if;
    elsif tg_op = 'INSERT' then
      insert into nemcon.%10$I (tx, seq, op, %17$s)
      values (pg_current_xact_id(), nextval('nemcon.image_seq'), 'I', %13$s);
    else
      insert into nemcon.%10$I (tx, seq, op, freed, %18$s)
      values (pg_current_xact_id(), nextval('nemcon.image_seq'), 'D', true, %12$s);
    end if;
    count := current_setting('nemcon.images', true); -- goes back with a savepoint, as the image does
    count := set_config('nemcon.images', case when count <> '' then (count::bigint + 1)::text else '1' end, true);
  end if;
  return null;
end $body$$x$,
    p_no, nemcon.differs_sql(p_table, key_columns),
    -- A smaller plan first: the server takes longer to set one up than to run it, and only recent writers can be undecided.
    format(E'exit when (greatest(%s) >= nemcon.settled_from()) is not true;\n      ', array_to_string(array[taken] || values_taken || parents_writers, E',\n        '))
      || nemcon.holder_sql(array[taken] || values_taken || parents),
    nemcon.holder_sql(array[own] || children),
    nemcon.holder_sql(array[own, taken] || values_taken || parents || children),
    nemcon.holder_sql(array[own]),
    nemcon.shown(p_table), nemcon.key_words(p_table, 'new.'), nemcon.key_words(p_table, 'old.'),
    p_image, image_columns, old_values, new_values, rekeyed, new_key_columns, new_key_values,
    (select string_agg(quote_ident('new_' || c.kept), ', ' order by c.num) from nemcon.columns_of(p_table) c),
    (select string_agg(quote_ident('old_' || c.kept), ', ' order by c.num) from nemcon.columns_of(p_table) c),
    meet_values, E'\n    if tg_op <> ''INSERT'' then\n      ' || meet_children || E'\n    end if;', nemcon.give_up_sql(p_table, p_image), nemcon.same_sql(p_table, key_columns));
end $f$;
