--- The schemas in which functions of constraints and indexes look for what they call without a schema. A superuser's undo leaves out those in which everybody may create functions.
create or replace function nemcon.search_path_of(p_table oid) returns text
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return (
  select concat_ws(', ', 'pg_catalog', string_agg(quote_ident(n.nspname), ', ' order by n.oid <> t.relnamespace, n.nspname), 'pg_temp')
  from pg_class t, pg_namespace n
  where t.oid = p_table and n.nspname <> 'pg_catalog'
    and (n.oid = t.relnamespace or n.nspname = 'public' or n.oid in (
      select p.pronamespace from pg_constraint c join pg_depend d on d.classid = 'pg_constraint'::regclass and d.objid = c.oid and d.refclassid = 'pg_proc'::regclass join pg_proc p on p.oid = d.refobjid
      where c.conrelid = p_table))
    and not (has_schema_privilege('public', n.oid, 'CREATE') and (select r.rolsuper from pg_namespace l join pg_roles r on r.oid = l.nspowner where l.nspname = 'nemcon')));
end $$;

--- The function that takes back one change of one table, if the row is as that had left it. It runs with the application's schemas on its path, so it names the schema of each function that it calls.
create or replace function nemcon.undo_sql(p_table oid, p_no int, p_image text) returns text
language plpgsql stable set search_path = pg_catalog, pg_temp as $f$
declare
  columns text := (select string_agg(c.name, ', ' order by c.num) from nemcon.columns_of(p_table) c);
  here text := (select string_agg(format('t.%s::%s', c.name, c.type_is), ', ' order by c.num) from nemcon.columns_of(p_table) c);
  was text := (select string_agg(format('i.%I', 'old_' || c.kept), ', ' order by c.num) from nemcon.columns_of(p_table) c);
  became text := (select string_agg(format('i.%I', 'new_' || c.kept), ', ' order by c.num) from nemcon.columns_of(p_table) c);
  settable text := (select string_agg(format('%s = i.%I', c.name, 'old_' || c.kept), ', ' order by c.num) from nemcon.columns_of(p_table) c where not c.always);
  identities text := (select string_agg(format('row(i.%I)::record *<> row(i.%I)::record', 'old_' || c.kept, 'new_' || c.kept), ' or ') from nemcon.columns_of(p_table) c where c.always);
  by_old text := (select string_agg(format('t.%s %s i.%I', c.name, nemcon.operator_named(nemcon.equality_of(x.indclass[k])), 'old_' || c.kept), ' and ' order by k)
    from pg_index x, generate_series(0, x.indnkeyatts - 1) k, nemcon.columns_of(p_table) c where x.indrelid = p_table and x.indisprimary and c.num = x.indkey[k]);
  by_new text := (select string_agg(format('t.%s %s i.%I', c.name, nemcon.operator_named(nemcon.equality_of(x.indclass[k])), 'new_' || c.kept), ' and ' order by k)
    from pg_index x, generate_series(0, x.indnkeyatts - 1) k, nemcon.columns_of(p_table) c where x.indrelid = p_table and x.indisprimary and c.num = x.indkey[k]);
  key_words text := (select string_agg(format('%L || coalesce(i.%I, i.%I)::text', case when k > 0 then ', ' else '' end || c.name || '=', 'new_' || c.kept, 'old_' || c.kept), ' || ' order by k)
    from pg_index x, generate_series(0, x.indnkeyatts - 1) k, nemcon.columns_of(p_table) c where x.indrelid = p_table and x.indisprimary and c.num = x.indkey[k]);
  differences text := (select string_agg(format(
      E'      case when row(t.%1$s::%2$s)::record *<> row(i.%3$I)::record or i.op = ''U'' and row(i.%3$I)::record *<> row(i.%5$I)::record then pg_catalog.format(''%%s is %%s, the branch had left %%s and found %%s'', %4$L, coalesce(t.%1$s::text, ''null''), coalesce(i.%3$I::text, ''null''), coalesce(i.%5$I::text, ''null'')) end',
      c.name, c.type_is, 'new_' || c.kept, c.name, 'old_' || c.kept), E',\n' order by c.num) from nemcon.columns_of(p_table) c);
begin
  return format($x$create or replace function nemcon.undo_%1$s(p_tx xid8, p_seq bigint) returns void
language plpgsql set search_path = %15$s as $body$
-- The checksum of the search path, so that an install notices a change of it: %16$s
declare
  i nemcon.%2$I;
  difference text;
begin
  select * into i from nemcon.%2$I where tx = p_tx and seq = p_seq;
  if i.op = 'I' then
    delete from %3$s t where %4$s and row(%5$s)::record *= row(%6$s)::record;
  elsif i.op = 'D' then
    insert into %3$s (%7$s) overriding system value values (%8$s);%9$s
  else
    update %3$s t set %10$s where %4$s and row(%5$s)::record *= row(%6$s)::record;
  end if;
  if found or i.op = 'I' and not exists (select from %3$s t where %4$s)
      or i.op = 'U' and exists (select from %3$s t where %11$s and row(%5$s)::record *= row(%8$s)::record) then
    return;
  end if;
  select pg_catalog.concat_ws('; ',
%12$s)
    into difference from %3$s t where %4$s;
  difference := coalesce(difference, 'it is gone, the branch had found ' || row(%8$s)::text);
  raise exception 'row %% of table %% was changed past its guard: %%', %13$s, %14$L, difference
    using errcode = 'NU001', table = %14$L, column = %13$s, detail = difference;
end $body$$x$,
    p_no, p_image, p_table::regclass, by_new, here, became, columns, was,
    case when identities is null then '' else format($x$
  elsif (%1$s) and not exists (select from pg_catalog.pg_attribute a where a.attrelid = %8$L::regclass::oid and a.attidentity = 'a') then
    update %2$s t set (%6$s) = row(%7$s) where %3$s and row(%4$s)::record *= row(%5$s)::record;
  elsif %1$s then
    delete from %2$s t where %3$s and row(%4$s)::record *= row(%5$s)::record;
    if found then
      insert into %2$s (%6$s) overriding system value values (%7$s);
    end if;$x$, identities, p_table::regclass, by_new, here, became, columns, was, p_table::regclass) end,
    coalesce(settable, (nemcon.key_of(p_table, ''))[1] || ' = default'), by_old, differences, key_words, nemcon.shown(p_table),
    nemcon.search_path_of(p_table), md5(nemcon.search_path_of(p_table)));
end $f$;

--- Makes up for foreign keys that kept still: neither may a row go that others refer to, nor one come back whose parent is gone.
create or replace function nemcon.check_references(p_tx xid8, p_tables int[]) returns void
language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  f record;
  broken boolean;
begin
  for f in
    select c.conname, c.conrelid, c.confrelid, c.convalidated, ct.image_table as child_images, pt.image_table as parent_images,
      (select string_agg(format('p.%I %s c.%I', pa.attname, nemcon.operator_named(c.conpfeqop[k]), ca.attname), ' and ') from generate_subscripts(c.conkey, 1) k
        join pg_attribute pa on pa.attrelid = c.confrelid and pa.attnum = c.confkey[k] join pg_attribute ca on ca.attrelid = c.conrelid and ca.attnum = c.conkey[k]) as refers,
      (select string_agg(format('i.%I %s c.%I', 'new_' || pa.kept, nemcon.operator_named(c.conpfeqop[k]), ca.attname), ' and ') from generate_subscripts(c.conkey, 1) k
        join nemcon.columns_of(c.confrelid) pa on pa.num = c.confkey[k] join pg_attribute ca on ca.attrelid = c.conrelid and ca.attnum = c.conkey[k]) as referred,
      (select string_agg(format('c.%I is not null', ca.attname), ' and ') from unnest(c.conkey) k join pg_attribute ca on ca.attrelid = c.conrelid and ca.attnum = k) as complete
    from pg_constraint c left join nemcon.guarded_table ct on ct.relation = nemcon.root_of(c.conrelid) and ct.no = any (p_tables)
      left join nemcon.guarded_table pt on pt.relation = nemcon.root_of(c.confrelid) and pt.no = any (p_tables)
    where c.contype = 'f' and c.conparentid = 0 and (ct.no is not null or pt.no is not null)
  loop
    broken := false;
    if f.parent_images is not null then
      execute format('select exists (select from nemcon.%I i join %s c on %s where i.tx = $1 and i.op in (''I'', ''U'') and (i.op = ''I'' or i.freed) and not exists (select from %s p where %s))',
        f.parent_images, f.conrelid::regclass, f.referred, f.confrelid::regclass, f.refers) into broken using p_tx;
    end if;
    if f.child_images is not null and f.convalidated and not broken then -- a key that is NOT VALID may have had orphans before
      execute format('select exists (select from nemcon.%I i join %s c on %s where i.tx = $1 and i.freed and %s and not exists (select from %s p where %s))',
        f.child_images, f.conrelid::regclass, nemcon.about(f.conrelid, nemcon.key_of(f.conrelid, 'c.')), f.complete, f.confrelid::regclass, f.refers) into broken using p_tx;
    end if;
    if broken then
      raise exception 'rows of table % refer to rows of table % that would not be there', nemcon.shown(f.conrelid), nemcon.shown(f.confrelid)
        using errcode = 'NU001', table = nemcon.shown(f.conrelid), column = f.conname, detail = 'its parent was removed, or is about to go with this undo';
    end if;
  end loop;
  -- Deferrable unique keys kept still too.
  for f in
    select c.conname, c.conrelid, g.image_table, string_agg(format('i.%I', 'old_' || a.kept), ', ' order by k) as taken_back,
      string_agg(format('t.%s %s v.%I', a.name, nemcon.operator_named(nemcon.equality_of(x.indclass[k - 1])), 'old_' || a.kept), ' and ' order by k) as same
    from pg_constraint c join nemcon.guarded_table g on g.relation = nemcon.root_of(c.conrelid) and g.no = any (p_tables) join pg_index x on x.indexrelid = c.conindid,
      generate_subscripts(c.conkey, 1) k, nemcon.columns_of(c.conrelid) a
    where c.condeferrable and c.contype in ('p', 'u') and c.conparentid = 0 and a.num = c.conkey[k]
    group by c.conname, c.conrelid, g.image_table
  loop
    execute format('select exists (select from (select %s from nemcon.%I i where i.tx = $1 and i.freed) v where (select count(*) from %s t where %s) > 1)',
      f.taken_back, f.image_table, f.conrelid::regclass, f.same) into broken using p_tx;
    if broken then
      raise exception 'a value that comes back to table % is taken by another row', nemcon.shown(f.conrelid)
        using errcode = 'NU001', table = nemcon.shown(f.conrelid), column = f.conname, detail = 'a value that comes back is taken by another row';
    end if;
  end loop;
end $$;
