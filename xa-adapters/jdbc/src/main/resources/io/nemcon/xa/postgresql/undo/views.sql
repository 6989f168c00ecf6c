--- What the views of a table are called: as the table is; with its schema where an earlier one has that name.
create or replace function nemcon.view_name(p_table oid, p_no int) returns text
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return (
  select case when exists (select from nemcon.guarded_table g join pg_class o on o.oid = g.relation where o.relname = c.relname and g.no < p_no) then left(n.nspname || '.' || c.relname, 63) else c.relname end
  from pg_class c join pg_namespace n on n.oid = c.relnamespace where c.oid = p_table);
end $$;

--- The table as it is to whoever wants to see decided work alone: rows of undecided transactions are as those had found them.
create or replace function nemcon.settled_sql(p_table oid, p_image text) returns text
language plpgsql stable set search_path = pg_catalog, pg_temp as $f$
begin
  return (
  select format($x$select %1$s from %2$s t
where not exists (select from nemcon.undecided b join nemcon.%3$I i on i.tx = b.tx where %4$s)
union all
select %5$s from (
  select %6$s from nemcon.undecided b join nemcon.%3$I i on i.tx = b.tx
  where i.op in ('U', 'D') and not exists (select from nemcon.%3$I e where e.tx = i.tx and e.seq < i.seq and %7$s)) o$x$,
    (select string_agg(format('t.%I', a.attname), ', ' order by a.attnum) from pg_attribute a where a.attrelid = p_table and a.attnum > 0 and not a.attisdropped),
    p_table::regclass, p_image, nemcon.about(p_table, nemcon.key_of(p_table, 't.')),
    (select string_agg(case when a.attgenerated = '' then quote_ident(a.attname) else format('(%s)::%s as %I', pg_get_expr(d.adbin, d.adrelid), format_type(a.atttypid, a.atttypmod), a.attname) end, ', ' order by a.attnum)
      from pg_attribute a left join pg_attrdef d on d.adrelid = a.attrelid and d.adnum = a.attnum where a.attrelid = p_table and a.attnum > 0 and not a.attisdropped),
    (select string_agg(case when c.name = any (nemcon.key_of(p_table, '')) -- as the index of images has it
        then format('coalesce(i.%I, i.%I)::%s as %s', 'old_' || c.kept, 'new_' || c.kept, format_type(a.atttypid, a.atttypmod), c.name)
        else format('i.%I::%s as %s', 'old_' || c.kept, format_type(a.atttypid, a.atttypmod), c.name) end, ', ' order by c.num)
      from nemcon.columns_of(p_table) c join pg_attribute a on a.attrelid = p_table and a.attnum = c.num),
    (select string_agg(format('e.%I %s i.%I', 'new_' || c.kept, nemcon.operator_named(nemcon.equality_of(x.indclass[k])), 'old_' || c.kept), ' and ' order by k)
      from pg_index x, generate_series(0, x.indnkeyatts - 1) k, nemcon.columns_of(p_table) c where x.indrelid = p_table and x.indisprimary and c.num = x.indkey[k])));
end $f$;

--- The table to whoever locks rows of it, with FOR UPDATE or FOR SHARE: waits for undecided transactions as a writer does.
create or replace function nemcon.locked_sql(p_table oid, p_no int) returns text
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return (
  select format('select %s from %s t where nemcon.wait_for_row_%s(%s)',
    (select string_agg(format('t.%I', a.attname), ', ' order by a.attnum) from pg_attribute a where a.attrelid = p_table and a.attnum > 0 and not a.attisdropped),
    p_table::regclass, p_no, array_to_string(nemcon.key_of(p_table, 't.'), ', ')));
end $$;

--- The function that waits for one row.
create or replace function nemcon.wait_for_row_sql(p_table oid, p_no int, p_image text) returns text
language plpgsql stable set search_path = pg_catalog, pg_temp as $f$
begin
  return (
  select format($x$create or replace function nemcon.wait_for_row_%1$s(%2$s) returns boolean
language plpgsql volatile security definer cost 100000 set search_path = pg_catalog, pg_temp as $body$
declare
  holder xid8;
begin
  loop
    %3$s
    exit when holder is null;
    perform nemcon.wait_for(holder, %4$L, %5$s);
  end loop;
  return true;
end $body$$x$, p_no, string_agg(format('key_%s %s', k, c.type_is), ', ' order by k),
    nemcon.holder_sql(array[format('(select i.tx from nemcon.%I i where %s order by i.seq desc limit 1)', p_image, nemcon.about(p_table, array_agg('key_' || k order by k)))]),
    nemcon.shown(p_table), string_agg(format('%L || key_%s::text', case when k > 0 then ', ' else '' end || c.name || '=', k), ' || ' order by k))
  from pg_index x, generate_series(0, x.indnkeyatts - 1) k, nemcon.columns_of(p_table) c where x.indrelid = p_table and x.indisprimary and c.num = x.indkey[k]);
end $f$;

--- The views that each guarded table should have. None where rows are hidden from some roles, for a view would show them.
create or replace function nemcon.views(p_only int[]) returns table (schema_name text, view_name text, relation oid, definition text)
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
#variable_conflict use_column
begin
  return query
  select v.schema_name, nemcon.view_name(g.relation, g.no), g.relation::oid, v.definition
  from nemcon.guarded_table g join pg_class c on c.oid = g.relation and not c.relrowsecurity,
    lateral (values ('nemcon_settled', nemcon.settled_sql(g.relation, g.image_table)), ('nemcon_locked', nemcon.locked_sql(g.relation, g.no))) v (schema_name, definition)
  where g.capture = 'undo' and (p_only is null or g.no = any (p_only));
end $$;

--- Removes views that are not as they should be. They stand in the way of changes of their columns.
create or replace function nemcon.old_views_sql(p_only int[]) returns table (why text, sql text)
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
#variable_conflict use_column
begin
  return query
  select '', format('drop view %I.%I', n.nspname, c.relname)
  from pg_class c join pg_namespace n on n.oid = c.relnamespace
  where n.nspname in ('nemcon_settled', 'nemcon_locked') and c.relkind = 'v'
    and (p_only is null or exists (select from nemcon.guarded_table g where g.no = any (p_only) and nemcon.view_name(g.relation, g.no) = c.relname))
    and not exists (select from nemcon.views(p_only) v where v.schema_name = n.nspname and v.view_name = c.relname and md5(v.definition) = obj_description(c.oid, 'pg_class'));
end $$;

--- Makes those that are missing. Whoever may read or lock rows of the table may do so here.
create or replace function nemcon.new_views_sql(p_only int[]) returns table (why text, sql text)
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
#variable_conflict use_column
begin
  return query
  select s.why, s.sql
  from nemcon.views(p_only) v join pg_class c on c.oid = v.relation, lateral (
    select 1, format('For reads of %s', nemcon.shown(v.relation)), format('create view %I.%I as %s', v.schema_name, v.view_name, v.definition)
    union all
    select 2, '', format('comment on view %I.%I is %L', v.schema_name, v.view_name, md5(v.definition))
    union all
    select 3, '', format('grant %s on %I.%I to %s', string_agg(a.privilege_type, ', ' order by a.privilege_type), v.schema_name, v.view_name, case when a.grantee = 0 then 'public' else quote_ident(pg_get_userbyid(a.grantee)) end)
    from aclexplode(c.relacl) a
    where a.grantee <> c.relowner and (a.privilege_type = 'SELECT' or a.privilege_type = 'UPDATE' and v.schema_name = 'nemcon_locked')
    group by a.grantee) s (place, why, sql)
  where not exists (select from pg_class o join pg_namespace n on n.oid = o.relnamespace
    where n.nspname = v.schema_name and o.relname = v.view_name and md5(v.definition) = obj_description(o.oid, 'pg_class'))
  order by v.schema_name, v.view_name, s.place;
end $$;
