--- The columns of a table whose values are kept: all but those that are computed. kept is what they are called in the image table, after old_ or new_.
create or replace function nemcon.columns_of(p_table oid) returns table (num int2, name text, kept text, type text, type_is text, always boolean)
language plpgsql stable rows 10 set search_path = pg_catalog, pg_temp as $$
declare
  a record;
begin
  for a in
    select c.attnum, c.attname, c.attcollation, c.attidentity, c.atttypid as typ, c.atttypmod as mod, (select t.typtype from pg_type t where t.oid = c.atttypid) as kind
    from pg_attribute c where c.attrelid = p_table and c.attnum > 0 and not c.attisdropped and c.attgenerated = '' order by c.attnum
  loop
    while a.kind = 'd' loop -- an image has the base type of a domain, without its checks
      select t.typbasetype, t.typtypmod, (select b.typtype from pg_type b where b.oid = t.typbasetype) into a.typ, a.mod, a.kind from pg_type t where t.oid = a.typ;
    end loop;
    num := a.attnum;
    name := quote_ident(a.attname);
    kept := case when octet_length(a.attname) <= 59 then a.attname::text else '#' || a.attnum end;
    type := format_type(a.typ, a.mod);
    if a.attcollation <> 0 and not (a.attcollation = 100 and a.typ in (25, 1042, 1043)) then -- the default collation of text, char and varchar
      type := type || coalesce((select format(' collate %I.%I', n.nspname, c.collname) from pg_collation c join pg_namespace n on n.oid = c.collnamespace
        where c.oid = a.attcollation and c.oid <> (select t.typcollation from pg_type t where t.oid = a.typ)), '');
    end if;
    type_is := format_type(a.typ, -1);
    always := a.attidentity = 'a';
    return next;
  end loop;
end $$;

--- The partitioned table at the top of a partition; any other table itself. Has no search path of its own, so that the server can inline it.
create or replace function nemcon.root_of(p_table oid) returns oid
language sql stable as $$
  select coalesce(pg_catalog.pg_partition_root(p_table::pg_catalog.regclass)::pg_catalog.oid, p_table)
$$;

--- A table with all its partitions.
create or replace function nemcon.with_partitions(p_table oid) returns oid[]
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return array(select p_table union select q.relid::oid from pg_partition_tree(p_table) q);
end $$;

--- The numbers that these columns of a partition have in the table at its top.
create or replace function nemcon.columns_in_root(p_table oid, p_columns int2[]) returns int2[]
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return array(
    select r.attnum from unnest(p_columns) with ordinality c (num, place) join pg_attribute a on a.attrelid = p_table and a.attnum = c.num
      join pg_attribute r on r.attrelid = nemcon.root_of(p_table) and r.attname = a.attname
    order by c.place);
end $$;

--- The unique indexes and exclusion constraints of a table, and those that its partitions have of their own. Of equal ones on several partitions only one: each is guarded as if it were on the whole table.
create or replace function nemcon.unique_indexes(p_table oid) returns oid[]
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
declare
  parts oid[] := nemcon.with_partitions(p_table);
begin
  return array(
    select min(x.indexrelid) from pg_index x join pg_class i on i.oid = x.indexrelid left join pg_constraint e on e.conindid = x.indexrelid and e.conrelid = x.indrelid and e.contype = 'x'
    where x.indrelid = any (parts) and (x.indisunique or x.indisexclusion) and (x.indrelid = p_table or not i.relispartition)
    group by case when x.indrelid = p_table then x.indexrelid::text else substring(pg_get_indexdef(x.indexrelid) from ' USING .*') end, e.conexclop);
end $$;

--- The foreign keys from and to a table or its partitions, each as if it were between the tables at the top. Of equal ones on several partitions only one.
create or replace function nemcon.foreign_keys_of(p_table oid) returns table (oid oid, conrelid oid, confrelid oid, conkey int2[], confkey int2[], conindid oid, conpfeqop oid[])
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
#variable_conflict use_column
declare
  parts oid[] := nemcon.with_partitions(p_table);
begin
  return query
  select min(f.oid), nemcon.root_of(f.conrelid), nemcon.root_of(f.confrelid), nemcon.columns_in_root(f.conrelid, f.conkey), nemcon.columns_in_root(f.confrelid, f.confkey), f.conindid, f.conpfeqop
  from pg_constraint f
  where f.oid = any (array( -- pg_constraint has no index of the referenced table
      select d.objid from pg_depend d where d.refclassid = 'pg_class'::regclass and d.refobjid = any (parts) and d.classid = 'pg_constraint'::regclass))
    and f.contype = 'f' and f.conparentid = 0 and (f.conrelid = any (parts) or f.confrelid = any (parts))
  group by 2, 3, 4, 5, 6, 7;
end $$;

--- An operator as it can be written anywhere.
create or replace function nemcon.operator_named(p_operator oid) returns text
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return (
  select format('operator(%I.%s)', n.nspname, o.oprname) from pg_operator o join pg_namespace n on n.oid = o.oprnamespace where o.oid = p_operator);
end $$;

--- What equality means to a column of an index.
create or replace function nemcon.equality_of(p_class oid) returns oid
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return (
  select a.amopopr from pg_opclass c join pg_amop a on a.amopfamily = c.opcfamily and a.amoplefttype = c.opcintype and a.amoprighttype = c.opcintype
  where c.oid = p_class and a.amopstrategy = 3);
end $$;

--- The condition that image i is about the row with this key. The values are in the order of the primary key.
create or replace function nemcon.about(p_table oid, p_values text[]) returns text
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return (
  select string_agg(format('coalesce(i.%I, i.%I) %s %s', 'old_' || c.kept, 'new_' || c.kept, nemcon.operator_named(nemcon.equality_of(x.indclass[k])), p_values[k + 1]), ' and ' order by k)
  from pg_index x, generate_series(0, x.indnkeyatts - 1) k, nemcon.columns_of(p_table) c
  where x.indrelid = p_table and x.indisprimary and c.num = x.indkey[k]);
end $$;

--- The primary key's columns with a prefix, in their order.
create or replace function nemcon.key_of(p_table oid, p_prefix text) returns text[]
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return (
  select array_agg(p_prefix || c.name order by k)
  from pg_index x, generate_series(0, x.indnkeyatts - 1) k, nemcon.columns_of(p_table) c
  where x.indrelid = p_table and x.indisprimary and c.num = x.indkey[k]);
end $$;

--- An expression that tells a row's key as people write it: id=5.
create or replace function nemcon.key_words(p_table oid, p_prefix text) returns text
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return (
  select string_agg(format('%L || %s::text', case when k > 1 then ', ' else '' end || name || '=', p_prefix || name), ' || ' order by k)
  from unnest(nemcon.key_of(p_table, '')) with ordinality q (name, k));
end $$;

--- How messages call a table.
create or replace function nemcon.shown(p_table oid) returns text
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return (
  select regexp_replace(p_table::regclass::text, '^public\.', ''));
end $$;
