--- Why a table can't be guarded, and what to do; no row if it can.
create or replace function nemcon.unfit(p_table oid) returns table (words text, mend text)
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
#variable_conflict use_column
begin
  return query
  select r.words, r.mend
  from pg_class c join pg_namespace n on n.oid = c.relnamespace join pg_namespace l on l.nspname = 'nemcon', lateral (values
    (c.relkind not in ('r', 'p'), case c.relkind when 'f' then 'it is a foreign table' when 'v' then 'it is a view' when 'm' then 'it is a materialized view' else 'it is no table' end, 'guard the tables behind it, where they are'),
    (n.nspname in ('nemcon', 'pg_catalog', 'information_schema'), 'it belongs to the system', ''),
    (c.relispartition, 'it is a partition', (select format('guard %s', i.inhparent::regclass) from pg_inherits i where i.inhrelid = c.oid)),
    (c.relpersistence = 't', 'it is temporary, and gone when its session ends', ''),
    (c.relpersistence = 'u', 'it is unlogged, so a crash would empty it and keep its images', format('ALTER TABLE %s SET LOGGED', c.oid::regclass)),
    (not c.relispartition and c.relkind = 'r' and exists (select from pg_inherits i where c.oid in (i.inhrelid, i.inhparent)), 'it inherits from another table, or another one from it', 'use partitions'),
    (c.relkind in ('r', 'p') and not exists (select from pg_index x where x.indrelid = c.oid and x.indisprimary and x.indisvalid), 'it has no primary key, so a row can''t be told from another one', format('ALTER TABLE %s ADD PRIMARY KEY (...)', c.oid::regclass)),
    (c.relnatts > 790, 'it has too many columns to keep two images of them in one row', ''),
    (not pg_has_role(c.relowner, 'USAGE'), format('it belongs to %s', pg_get_userbyid(c.relowner)), format('run this as %s, or as a member of that role', pg_get_userbyid(c.relowner))),
    (pg_has_role(c.relowner, 'USAGE') and not pg_has_role(l.nspowner, c.relowner, 'USAGE'), format('it belongs to %s, and the undo log to %s', pg_get_userbyid(c.relowner), pg_get_userbyid(l.nspowner)),
      format('ALTER TABLE %s OWNER TO %I', c.oid::regclass, pg_get_userbyid(l.nspowner))),
    (exists (select from pg_attribute a where a.attrelid = c.oid and a.attgenerated <> '' and (
        exists (select from pg_index x where x.indexrelid = any (nemcon.unique_indexes(c.oid)) and a.attnum = any (nemcon.columns_in_root(x.indrelid, nemcon.columns_of_index(x.indexrelid))))
        or exists (select from nemcon.foreign_keys_of(c.oid) f where f.conrelid = c.oid and a.attnum = any (f.conkey) or f.confrelid = c.oid and a.attnum = any (f.confkey)))),
      'it has a key on a generated column', 'use a unique index on the expression')) r (so, words, mend)
  where c.oid = p_table and r.so;
end $$;

--- Every table that an application may have.
create or replace function nemcon.application_tables() returns setof oid
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return query
  select c.oid from pg_class c join pg_namespace n on n.oid = c.relnamespace
  where c.relkind in ('r', 'p') and not c.relispartition and c.relpersistence <> 't'
    and n.nspname not in ('pg_catalog', 'information_schema', 'nemcon', 'nemcon_settled', 'nemcon_locked', 'nemcon_tx') and n.nspname !~ '^pg_(toast|temp)'
    and not exists (select from pg_depend d where d.classid = 'pg_class'::regclass and d.objid = c.oid and d.deptype = 'e')
  order by n.nspname, c.relname;
end $$;

--- Whether a foreign key leads from a table to a guarded one, or back.
create or replace function nemcon.is_linked(p_table oid) returns boolean
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return (
  select exists (select from nemcon.foreign_keys_of(p_table) f join nemcon.guarded_table g on g.relation in (f.conrelid, f.confrelid) and g.capture = 'undo' where f.conrelid <> f.confrelid));
end $$;

--- Tables that an application may have, and that are not guarded.
create or replace function nemcon.left_out() returns table (relation oid, is_fit boolean, is_linked boolean)
language plpgsql stable set search_path = pg_catalog, pg_temp set jit = off set plan_cache_mode = force_generic_plan as $$
#variable_conflict use_column
begin
  return query
  select a, not exists (select from nemcon.unfit(a)), nemcon.is_linked(a) from nemcon.application_tables() a
  where not exists (select from nemcon.guarded_table g where g.relation = a);
end $$;

--- Tables that would have to be guarded too, for an undo could leave rows without their parents otherwise.
create or replace function nemcon.linked() returns table (relation oid, words text, mend text)
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
#variable_conflict use_column
begin
  return query
  select l.relation, 'a foreign key links it with a guarded table, so it has to be guarded too' || coalesce(', but ' || u.words, ''), coalesce(u.mend, 'name it with --tables')
  from nemcon.left_out() l left join lateral nemcon.unfit(l.relation) u on true where l.is_linked;
end $$;
