--- The columns that the images have, by the numbers that they have in the table now. A restored dump leaves out dropped columns, so that a known column takes a number that was unused: then
--- columns are matched by name, and those that are gone get a number that no column has.
create or replace function nemcon.known_columns(p_table oid) returns jsonb
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
declare
  known jsonb := (select g.columns from nemcon.guarded_table g where g.relation = p_table);
begin
  if exists (select from nemcon.columns_of(p_table) c join jsonb_each_text(known) k on k.value = c.kept where not known ? c.num::text and c.num < k.key::int2) then
    return (select jsonb_object_agg(coalesce(c.num, -k.key::int2), k.value) from jsonb_each_text(known) k left join nemcon.columns_of(p_table) c on c.kept = k.value);
  end if;
  return known;
end $$;

--- The table that keeps the images of another one.
create or replace function nemcon.image_table_sql(p_table oid, p_image text) returns table (why text, sql text)
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
declare
  known jsonb := nemcon.known_columns(p_table);
begin
  if to_regclass('nemcon.' || quote_ident(p_image)) is null then
    return query select format('The images of %s', p_table::regclass),
      format(E'create table nemcon.%I (\n  tx xid8 not null,\n  seq bigint not null,\n  op "char" not null,\n  freed boolean,\n%s\n) with (vacuum_truncate = false)', p_image,
        (select string_agg(format('  %I %s', 'old_' || c.kept, c.type), E',\n' order by c.num) || E',\n' || string_agg(format('  %I %s', 'new_' || c.kept, c.type), E',\n' order by c.num)
         from nemcon.columns_of(p_table) c));
  else
    return query select 'Its columns as they are now', format('alter table nemcon.%I %s', p_image, string_agg(change, ', '))
      from (
        select format('drop column %I, drop column %I', 'old_' || k.value, 'new_' || k.value) as change
          from jsonb_each_text(known) k where not exists (select from nemcon.columns_of(p_table) c where c.num = k.key::int2)
        union all
        select format('add column %I %s, add column %I %s', 'old_' || c.kept, c.type, 'new_' || c.kept, c.type)
          from nemcon.columns_of(p_table) c where not known ? c.num::text
        union all
        select format('alter column %1$I type %2$s using %1$I::text::%2$s', side || (known ->> c.num::text), c.type)
          from nemcon.columns_of(p_table) c, (values ('old_'), ('new_')) s (side)
          where known ? c.num::text and exists (select from pg_attribute a
            where a.attrelid = ('nemcon.' || quote_ident(p_image))::regclass and a.attname = side || (known ->> c.num::text)
              and format_type(a.atttypid, a.atttypmod) <> regexp_replace(c.type, ' collate .*$', ''))
      ) x having count(*) > 0;
    return query select 'A column with another name', format('alter table nemcon.%I rename column %I to %I', p_image, side || (known ->> c.num::text), side || c.kept)
      from nemcon.columns_of(p_table) c, (values ('old_'), ('new_')) s (side) where known ->> c.num::text <> c.kept;
  end if;
  return query select 'Under a publication FOR ALL TABLES nothing could be deleted from it otherwise', format('alter table nemcon.%I replica identity full', p_image)
    where not exists (select from pg_class c where c.oid = to_regclass('nemcon.' || quote_ident(p_image)) and c.relreplident = 'f');
end $$;

--- What finds an image: by its branch, by its row, by what was given up.
create or replace function nemcon.image_indexes_sql(p_table oid, p_image text) returns table (why text, sql text)
language sql stable set search_path = pg_catalog, pg_temp as $$
  with wanted (name, columns) as (
    select p_image || '_tx', '(tx, seq)'
    union all
    select p_image || '_row', format('(%s, seq)', string_agg(format('coalesce(%I, %I)', 'old_' || c.kept, 'new_' || c.kept), ', ' order by k))
      from pg_index x, generate_series(0, x.indnkeyatts - 1) k, nemcon.columns_of(p_table) c
      where x.indrelid = p_table and x.indisprimary and c.num = x.indkey[k]
    union all
    select p_image || '_value_' || k.id, format('(%s, seq) where freed', k.image_index) from nemcon.keys_of(p_table, p_image) k where k.image_index is not null
    union all
    select p_image || '_parent_' || r.id, format('(%s, tx) where freed', r.image_index) from nemcon.references_of(p_table) r where r.child = p_table
  ), there (name) as (
    select c.relname from pg_index x join pg_class c on c.oid = x.indexrelid where x.indrelid = to_regclass('nemcon.' || quote_ident(p_image))
  )
  select '', format('create index %I on nemcon.%I %s', w.name, p_image, w.columns) from wanted w where w.name not in (select t.name from there t)
  union all
  select '', format('drop index nemcon.%I', t.name) from there t where t.name not in (select w.name from wanted w)
$$;
