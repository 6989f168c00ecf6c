--- Removes the views of tables that a statement names, for they would forbid to change or to drop a column: of all tables if it names none. nemcon undo install makes them anew.
create or replace function nemcon.make_way(p_statement text default '') returns void
language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  old_view text;
begin
  for old_view in
    select format('%I.%I', n.nspname, v.relname)
    from nemcon.guarded_table g join pg_class t on t.oid = g.relation join pg_class v on v.relname = nemcon.view_name(g.relation, g.no) join pg_namespace n on n.oid = v.relnamespace
    where n.nspname in ('nemcon_settled', 'nemcon_locked') and v.relkind = 'v'
      and (position(lower(t.relname) in lower(p_statement)) > 0 or p_statement !~* '(alter|drop)\s+table') -- else it stands in a function, and may be any
  loop
    execute format('drop view %s', old_view);
    perform set_config('nemcon.views_dropped', 'on', true);
  end loop;
end $$;

--- Before a table is altered or dropped. The views come back when that is done.
create or replace function nemcon.before_change() returns event_trigger
language plpgsql security definer set search_path = pg_catalog, pg_temp as $$
declare
  callers text;
begin
  if current_setting('nemcon.upkeep', true) is distinct from 'on' then
    get diagnostics callers = pg_context; -- has the statement's own text if a PL/pgSQL function runs it
    perform set_config('nemcon.upkeep', 'on', true), nemcon.make_way(coalesce(substring(callers from '^[^\n]*?\nSQL statement "(.*?)"\nPL/pgSQL function'), current_query())), set_config('nemcon.upkeep', '', true);
  end if;
end $$;

--- The guarded tables that a statement may have changed. One about tables has locked those, and a foreign key concerns both of its sides. Any other may concern all.
create or replace function nemcon.tables_touched_by(p_tag text) returns int[]
language plpgsql set search_path = pg_catalog, pg_temp as $$
begin
  if p_tag !~ '(TABLE|TABLE AS|INDEX|TRIGGER|VIEW|SEQUENCE|POLICY|RULE|COMMENT|GRANT|REVOKE)$' then
    return array(select g.no from nemcon.guarded_table g);
  end if;
  return array(
    with locked (relation) as (
      select distinct nemcon.root_of(coalesce(x.indrelid, l.relation)) from pg_locks l left join pg_index x on x.indexrelid = l.relation
      where l.pid = pg_backend_pid() and l.locktype = 'relation' and l.mode not in ('AccessShareLock', 'RowShareLock', 'RowExclusiveLock'))
    select g.no from nemcon.guarded_table g
    where g.relation in (select l.relation from locked l union select unnest(array[f.conrelid, f.confrelid]) from locked l, nemcon.foreign_keys_of(l.relation) f));
end $$;

--- After each change of the schema: brings the triggers of guarded tables up to date, or refuses the change while a transaction still needs the table as it was.
create or replace function nemcon.follow_change() returns event_trigger
language plpgsql security definer set search_path = pg_catalog, pg_temp set jit = off as $$
declare
  t record;
  step record;
  is_permanent boolean;
  touched int[];
  stale int[];
begin
  if current_setting('nemcon.upkeep', true) = 'on' then
    return;
  end if;
  is_permanent := coalesce(current_setting('nemcon.dropped', true) = 'on', false) or exists (select from pg_event_trigger_ddl_commands() c where c.schema_name is distinct from 'pg_temp');
  if not is_permanent and current_setting('nemcon.views_dropped', true) is distinct from 'on' then
    return;
  end if;
  perform set_config('nemcon.dropped', '', true), set_config('nemcon.views_dropped', '', true);
  if is_permanent then
    perform set_config('nemcon.changed_schema', tg_tag, true); -- the vote looks at it
  end if;
  touched := nemcon.tables_touched_by(tg_tag);
  for t in
    select g.relation, g.image_table, m.now[1:2] is distinct from g.manifest[1:2] as other_shape, u.words, u.mend
    from (select * from nemcon.guarded_table d where d.no = any (touched) offset 0) g cross join lateral nemcon.manifest_of(g.relation, g.no) m (now) left join lateral nemcon.unfit(g.relation) u on true
    where g.manifest <> '{}' and m.now is distinct from g.manifest
  loop
    if t.words is not null then
      raise exception 'table % is guarded by undo mode, and could not be any more: %', nemcon.shown(t.relation), t.words using errcode = '55000', hint = t.mend;
    end if;
    if t.other_shape and nemcon.has_undecided(t.image_table) then
      raise exception 'table % has rows of transactions that are not decided yet, and they need it as it is; try again', nemcon.shown(t.relation) using errcode = '55006';
    end if;
  end loop;
  perform set_config('nemcon.upkeep', 'on', true);
  for t in select l.relation from nemcon.choice c, nemcon.left_out() l where l.is_fit and (c.all_tables or l.is_linked) loop
    for step in select e.sql from nemcon.entry_sql(t.relation, 'undo') e loop
      execute step.sql;
    end loop;
  end loop;
  touched := nemcon.tables_touched_by(tg_tag);
  stale := array(select g.no from nemcon.guarded_table g
    where case when g.no = any (touched) or g.manifest = '{}' then g.manifest is distinct from nemcon.manifest_of(g.relation, g.no) end
      or (select count(*) from pg_class v join pg_namespace n on n.oid = v.relnamespace
        where n.nspname in ('nemcon_settled', 'nemcon_locked') and v.relname = nemcon.view_name(g.relation, g.no)) < 2);
  for step in select * from nemcon.upkeep(stale) loop
    execute step.sql;
  end loop;
  if stale <> '{}' then
    perform nemcon.note_manifests(stale);
  end if;
  perform set_config('nemcon.upkeep', '', true);
end $$;

--- Removes what is left of dropped tables, whose numbers other tables may get. An undecided branch that loses images by this is not undone without an operator.
create or replace function nemcon.dropped_sql() returns setof text
language sql stable set search_path = pg_catalog, pg_temp as $$
  select unnest(array[format('delete from nemcon.guarded_table where no = %s', g.no), format('drop table if exists nemcon.%I', g.image_table)])
  from nemcon.guarded_table g where not exists (select from pg_class c where c.oid = g.relation)
  union all
  select format('drop function %s', p.oid::regprocedure) from pg_proc p, substring(p.proname from '^(?:capture|undo|wait_for_row)_([0-9]+)$') f (no)
  where p.pronamespace = 'nemcon'::regnamespace and f.no is not null
    and not exists (select from nemcon.guarded_table g join pg_class c on c.oid = g.relation where g.no::text = f.no)
$$;

--- Takes a dropped table out.
create or replace function nemcon.follow_drop() returns event_trigger
language plpgsql security definer set search_path = pg_catalog, pg_temp as $$
declare
  t record;
  step text;
begin
  if current_setting('nemcon.upkeep', true) is distinct from 'on' and exists (select from pg_event_trigger_dropped_objects() d where d.original and not d.is_temporary) then
    perform set_config('nemcon.dropped', 'on', true); -- follow_change is not told what was dropped
  end if;
  for t in
    select g.image_table, d.object_identity from pg_event_trigger_dropped_objects() d join nemcon.guarded_table g on g.relation::oid = d.objid
    where d.classid = 'pg_class'::regclass and d.objsubid = 0
  loop
    if nemcon.has_undecided(t.image_table) then
      raise exception 'table % has rows of transactions that are not decided yet; try again', t.object_identity using errcode = '55006';
    end if;
  end loop;
  if found then
    perform set_config('nemcon.upkeep', 'on', true);
    foreach step in array array(select nemcon.dropped_sql()) loop
      execute step;
    end loop;
    perform set_config('nemcon.upkeep', '', true);
  end if;
end $$;
