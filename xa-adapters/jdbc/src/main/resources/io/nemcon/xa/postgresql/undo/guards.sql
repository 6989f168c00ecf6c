--- The columns that an index depends on: of its keys, of its expressions and of its condition.
create or replace function nemcon.columns_of_index(p_index oid) returns int2[]
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return (
  select array_agg(distinct n order by n) from (
    select unnest(x.indkey::int2[]) from pg_index x where x.indexrelid = p_index
    union all
    select d.refobjsubid::int2 from pg_index x left join pg_constraint c on c.conindid = x.indexrelid and c.conrelid = x.indrelid
      join pg_depend d on d.classid = 'pg_class'::regclass and d.objid = x.indexrelid or d.classid = 'pg_constraint'::regclass and d.objid = c.oid
      where x.indexrelid = p_index and d.refclassid = 'pg_class'::regclass and d.refobjid = x.indrelid) s (n)
  where n > 0);
end $$;

--- Whether an update changes one of these columns, be it only in bytes.
create or replace function nemcon.differs_sql(p_table oid, p_columns int2[]) returns text
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return (
  select format('row(%s)::record *<> row(%s)::record', string_agg('old.' || c.name, ', ' order by c.num), string_agg('new.' || c.name, ', ' order by c.num))
  from nemcon.columns_of(p_table) c where c.num = any (p_columns));
end $$;

--- The opposite, for an update alone: not true for an insert or a delete. Compares numbers, dates and the like as they are, for two records take the server three times as long.
create or replace function nemcon.same_sql(p_table oid, p_columns int2[]) returns text
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return (
  select case when bool_and(a.attnotnull and a.atttypid in (20, 21, 23, 26, 1082, 1114, 1184, 2950))
    then string_agg(format('old.%s operator(pg_catalog.=) new.%1$s', c.name), ' and ' order by c.num) else format('not (%s)', nemcon.differs_sql(p_table, p_columns)) end
  from nemcon.columns_of(p_table) c join pg_attribute a on a.attrelid = p_table and a.attnum = c.num where c.num = any (p_columns));
end $$;

--- What a unique index, or one of an exclusion constraint, compares: in an image, in the new row, in the old one, and how.
create or replace function nemcon.parts_of(p_index oid) returns table (place int, in_image text, in_new text, in_old text, operator oid, is_column boolean)
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
#variable_conflict use_column
begin
  return query
  select k + 1,
    case when c.num is not null then format('i.%I', 'old_' || c.kept) else format('nemcon.part_%s_%s(%s)', p_index, k + 1, a.in_image) end,
    case when c.num is not null then 'new.' || c.name else format('nemcon.part_%s_%s(%s)', p_index, k + 1, a.in_new) end,
    case when c.num is not null then 'old.' || c.name else format('nemcon.part_%s_%s(%s)', p_index, k + 1, a.in_old) end,
    coalesce(e.conexclop[k + 1], nemcon.equality_of(x.indclass[k])), c.num is not null
  from pg_index x cross join generate_series(0, x.indnkeyatts - 1) k
    left join pg_constraint e on e.conindid = x.indexrelid and e.contype = 'x'
    left join lateral nemcon.columns_of(x.indrelid) c on c.num = x.indkey[k]
    cross join lateral (select string_agg(format('i.%I', 'old_' || d.kept), ', ' order by d.num), string_agg('new.' || d.name, ', ' order by d.num), string_agg('old.' || d.name, ', ' order by d.num)
      from nemcon.columns_of(x.indrelid) d where d.num = any (nemcon.columns_of_index(p_index))) a (in_image, in_new, in_old)
  where x.indexrelid = p_index;
end $$;

--- Expressions of such indexes, as functions of the columns they depend on: so they can be asked of an image too.
create or replace function nemcon.parts_sql(p_table oid) returns setof text
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return query
  select format(E'create or replace function nemcon.part_%s_%s(%s) returns %s\nlanguage sql immutable set search_path = pg_catalog, pg_temp as $body$select %s$body$',
    x.indexrelid, k + 1, (select string_agg(d.name || ' ' || d.type_is, ', ' order by d.num) from nemcon.columns_of(x.indrelid) d where d.num = any (nemcon.columns_of_index(x.indexrelid))),
    format_type(a.atttypid, a.atttypmod), pg_get_indexdef(x.indexrelid, k + 1, false))
  from pg_index x, generate_series(0, x.indnkeyatts - 1) k, pg_attribute a
  where x.indexrelid = any (nemcon.unique_indexes(p_table)) and x.indkey[k] = 0 and a.attrelid = x.indexrelid and a.attnum = k + 1
  order by x.indexrelid, k;
end $$;

--- Adds a value to a hash, as the type's own equality has it; leaves it as it is where that type has none. Both sides of a foreign key come to the same. By way of an array, for the functions
--- of some types can't be called by themselves.
create or replace function nemcon.hash_sql(p_equality oid, p_value text, p_seed text) returns text
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return case when exists (select from pg_amop o join pg_am m on m.oid = o.amopmethod and m.amname = 'hash' join pg_type t on t.oid = o.amoplefttype
      where o.amopopr = p_equality and (t.typtype <> 'p' or t.typname = 'anyenum') -- the elements of arrays, ranges and records may have no hash function
        and exists (select from pg_amproc p where p.amprocfamily = o.amopfamily and p.amproclefttype = o.amoplefttype and p.amprocnum = 2))
    then format('case when %1$s is not null then hash_array_extended(array[%1$s], %2$s) end', p_value, p_seed) else p_seed end;
end $$;

--- The same for several values, the first one innermost.
create or replace function nemcon.hash_of_all(p_equalities oid[], p_values text[]) returns text
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
declare
  hash text := '0::bigint';
begin
  for i in 1 .. cardinality(p_values) loop
    hash := nemcon.hash_sql(p_equalities[i], p_values[i], hash);
  end loop;
  return hash;
end $$;

--- What keeps rows of a table apart: unique indexes and exclusion constraints. holder: the branch that gave up what a new row takes. given_up, taken: hashes of both; coarse where they tell little.
create or replace function nemcon.keys_of(p_table oid, p_image text) returns table (id oid, columns int2[], image_index text, holder text, given_up text, taken text, coarse boolean, is_primary boolean)
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
#variable_conflict use_column
begin
  return query
  select x.indexrelid, nemcon.columns_in_root(x.indrelid, nemcon.columns_of_index(x.indexrelid)),
    case when p.plain and not x.indisprimary then (select string_agg(quote_ident('old_' || c.kept), ', ' order by k) from generate_series(0, x.indnkeyatts - 1) k, nemcon.columns_of(x.indrelid) c where c.num = x.indkey[k]) end,
    case when x.indisprimary then null
    when p.plain then format('(select i.tx from nemcon.%I i where i.freed and %s order by i.seq desc limit 1)', p_image,
      string_agg(format('%s %s %s', q.in_image, nemcon.operator_named(q.operator), q.in_new), ' and ' order by q.place))
    else format('(select b.tx from nemcon.undecided b join nemcon.%I i on i.tx = b.tx where b.tx >= nemcon.settled_from() and b.tx <> pg_current_xact_id() and i.freed and %s limit 1)', p_image,
      string_agg(format(case when p.nulls_equal then '(%1$s %2$s %3$s or %1$s is null and %3$s is null)' else '%1$s %2$s %3$s' end,
        q.in_image, nemcon.operator_named(q.operator), q.in_new), ' and ' order by q.place)) end,
    case when p.hashed then nemcon.hash_of_all(array_agg(q.operator order by q.place), array_agg(q.in_old order by q.place)) else '0::bigint' end,
    case when p.hashed then nemcon.hash_of_all(array_agg(q.operator order by q.place), array_agg(q.in_new order by q.place)) else '0::bigint' end,
    not p.plain or nemcon.hash_of_all(array_agg(q.operator order by q.place), array_agg(q.in_old order by q.place)) = '0::bigint', x.indisprimary
  from pg_index x cross join lateral nemcon.parts_of(x.indexrelid) q
    cross join lateral (select coalesce((to_jsonb(x) ->> 'indnullsnotdistinct')::boolean, false)) n (nulls_equal)
    cross join lateral (select not x.indisexclusion and not 0 = any (x.indkey::int2[]) and not n.nulls_equal and x.indpred is null, n.nulls_equal, not x.indisexclusion and not n.nulls_equal) p (plain, nulls_equal, hashed)
  where x.indexrelid = any (nemcon.unique_indexes(p_table))
  group by x.indexrelid, x.indrelid, x.indisprimary, x.indnkeyatts, x.indkey, p.plain, p.nulls_equal, p.hashed;
end $$;

--- The branch that put a parent there: who has its row, if that inserted it or changed its keys.
create or replace function nemcon.parent_holder(p_parent oid, p_image text, p_found_by text, p_key text[], p_condition text, p_moved text) returns text
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return (
  select format('(select b.tx from %1$s(select i.tx from nemcon.%2$I i where %3$s order by i.seq desc limit 1) l %4$sjoin nemcon.branch b on b.tx = l.tx'
    || ' where b.state in (''V'', ''U'') and exists (select from nemcon.%2$I i where i.tx = b.tx and (i.op in (''I'', ''K'')%6$s) and %3$s)%5$s limit 1)',
    p_found_by, p_image, nemcon.about(p_parent, p_key), case when p_found_by = '' then '' else 'on true ' end, p_condition, p_moved));
end $$;

--- The columns of the new row that name its parent, in the order of the parent's primary key; null if the foreign key refers to another key.
create or replace function nemcon.parent_key(p_child oid, p_child_columns int2[], p_parent oid, p_parent_columns int2[]) returns text[]
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return (
  select array_agg('new.' || c.name order by k) from pg_index x, generate_series(0, x.indnkeyatts - 1) k, nemcon.columns_of(p_child) c
  where x.indrelid = p_parent and x.indisprimary and x.indnkeyatts = cardinality(p_parent_columns) and c.num = p_child_columns[array_position(p_parent_columns, x.indkey[k])]
  having count(*) = cardinality(p_parent_columns));
end $$;

--- Foreign keys between guarded tables. parent_holder: the branch that put the parent there which a new child needs. child_holder: the branch that took a child from the parent that goes.
create or replace function nemcon.references_of(p_table oid) returns table (id oid, child oid, parent oid, child_columns int2[], parent_columns int2[], image_index text, parent_holder text, child_holder text, given_up text, left_behind text)
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
#variable_conflict use_column
begin
  return query
  select f.oid, f.conrelid, f.confrelid, f.conkey, f.confkey,
    string_agg(format('%I', 'old_' || c.kept), ', ' order by k),
    case when f.conindid = (select x.indexrelid from pg_index x where x.indrelid = f.confrelid and x.indisprimary) then
      nemcon.parent_holder(f.confrelid, pt.image_table, '', nemcon.parent_key(f.conrelid, f.conkey, f.confrelid, f.confkey), '', '')
    else
      nemcon.parent_holder(f.confrelid, pt.image_table, format('%s p join lateral ', pt.relation), nemcon.key_of(f.confrelid, 'p.'),
        string_agg(format(' and p.%s %s new.%s', p.name, nemcon.operator_named(f.conpfeqop[k]), c.name), '' order by k),
        format(' or row(%s)::record *<> row(%s)::record', string_agg(format('i.%I', 'old_' || p.kept), ', ' order by k), string_agg(format('i.%I', 'new_' || p.kept), ', ' order by k)))
    end,
    format('(select b.tx from nemcon.%I i join nemcon.branch b on b.tx = i.tx where i.freed and %s and b.state in (''V'', ''U'') and b.tx <> pg_current_xact_id()'
        || ' and i.tx >= nemcon.settled_from() and (tg_op = ''DELETE'' or %s) limit 1)', ct.image_table,
      string_agg(format('old.%s %s i.%I', p.name, nemcon.operator_named(f.conpfeqop[k]), 'old_' || c.kept), ' and ' order by k), nemcon.differs_sql(f.confrelid, f.confkey)),
    nemcon.hash_of_all(f.conpfeqop, array_agg('old.' || c.name order by k)),
    nemcon.hash_of_all(f.conpfeqop, array_agg('old.' || p.name order by k))
  from nemcon.foreign_keys_of(p_table) f
    join nemcon.guarded_table ct on ct.relation = f.conrelid and ct.capture = 'undo'
    join nemcon.guarded_table pt on pt.relation = f.confrelid and pt.capture = 'undo',
    generate_series(1, cardinality(f.conkey)) k, nemcon.columns_of(f.conrelid) c, nemcon.columns_of(f.confrelid) p
  where c.num = f.conkey[k] and p.num = f.confkey[k]
  group by f.oid, f.conrelid, f.confrelid, f.conkey, f.confkey, f.conindid, f.conpfeqop, ct.image_table, pt.image_table, pt.relation;
end $$;

--- Asks which undecided branch is among these.
create or replace function nemcon.holder_sql(p_candidates text[]) returns text
language plpgsql immutable set search_path = pg_catalog, pg_temp as $$
begin
  return (
  select format('select b.tx into holder from nemcon.branch b where b.state in (''V'', ''U'') and b.tx = %s and b.tx is distinct from pg_current_xact_id_if_assigned() limit 1;',
    case when cardinality(p_candidates) = 1 then p_candidates[1] else format(E'any (array[\n        %s])', array_to_string(p_candidates, E',\n        ')) end));
end $$;

--- Notes what a change gives up, for writers with an older snapshot, who can't see its image. Those in one place at once write to different slots, so that they don't wait for each other.
--- A transaction writes each note once: every further version would slow down the next look at it.
create or replace function nemcon.give_up_sql(p_table oid, p_image text) returns text
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
begin
  return (
  select format(E'insert into nemcon.given_up as g (place, value, slot, tx)\n        select v.place, v.value, case when v.coarse then pg_backend_pid() & 31 else 0 end, pg_current_xact_id() from (values\n          %s) v (place, value, coarse, so)\n'
      || E'        where v.so and v.value is not null on conflict (place, value, slot) do update set made = excluded.made, tx = excluded.tx where g.tx is distinct from excluded.tx;',
    string_agg(format('(%s::oid, %s, %s, tg_op = ''DELETE'' or %s)', g.id, g.given_up, g.coarse::text, nemcon.differs_sql(p_table, g.columns)), E',\n          ' order by g.id))
  from (
    select k.id, k.given_up, k.coarse, k.columns from nemcon.keys_of(p_table, p_image) k
    union all
    select r.id, r.given_up, true, r.child_columns from nemcon.references_of(p_table) r where r.child = p_table) g);
end $$;

--- Meets those notes: the server refuses the insert with 40001 if one is newer than this transaction's snapshot.
create or replace function nemcon.meet_sql(p_places oid[], p_values text[], p_coarse boolean[]) returns text
language plpgsql immutable set search_path = pg_catalog, pg_temp as $$
begin
  return (
  select format(E'insert into nemcon.given_up (place, value, slot)\n        select v.place, v.value, s from (values\n          %s) v (place, value, slots), generate_series(0, v.slots) s\n'
      || E'        where v.value is not null on conflict (place, value, slot) do nothing;',
    string_agg(format('(%s::oid, %s, %s)', p_places[i], p_values[i], case when p_coarse[i] then 31 else 0 end), E',\n          '))
  from generate_subscripts(p_places, 1) i having count(*) > 0);
end $$;
