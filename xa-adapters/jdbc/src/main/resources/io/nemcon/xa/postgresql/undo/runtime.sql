--- The server counts changed rows anyway, but includes those of the session's last transactions. So this and the next function only tell when a closer look is needed.
--- They have no search path of their own, so that the server can inline them into their callers, which have one.
create or replace function nemcon.may_have_written(p_table oid) returns boolean
language sql volatile as $$
  select pg_stat_get_xact_tuples_inserted(p_table) + pg_stat_get_xact_tuples_updated(p_table) + pg_stat_get_xact_tuples_deleted(p_table) > 0 or current_setting('track_counts') = 'off'
$$;

--- The same for the tables that were created after the last check of the schema.
create or replace function nemcon.may_have_written_new() returns boolean
language plpgsql volatile set search_path = pg_catalog, pg_temp set enable_seqscan = off set jit = off as $$
begin
  return exists (select from pg_class r where r.oid > (select c.newest from nemcon.choice c) and r.relpersistence <> 't' and nemcon.may_have_written(r.oid));
end $$;

--- Nearly every change of the schema writes to one of these catalogs.
create or replace function nemcon.may_have_changed_schema() returns boolean
language sql volatile as $$
  select pg_stat_get_xact_tuples_inserted('pg_depend'::regclass) + pg_stat_get_xact_tuples_deleted('pg_depend'::regclass)
    + pg_stat_get_xact_tuples_updated('pg_class'::regclass) + pg_stat_get_xact_tuples_updated('pg_attribute'::regclass) + pg_stat_get_xact_tuples_updated('pg_trigger'::regclass)
    + pg_stat_get_xact_tuples_updated('pg_proc'::regclass) + pg_stat_get_xact_tuples_inserted('pg_enum'::regclass)
    + pg_stat_get_xact_tuples_inserted('pg_namespace'::regclass) + pg_stat_get_xact_tuples_deleted('pg_namespace'::regclass) > 0
    or current_setting('track_counts') = 'off'
$$;

--- Whether a row of the catalog that this transaction sees was written by it, or by one of its subtransactions.
create or replace function nemcon.is_own(p_xmin xid) returns boolean
language plpgsql set search_path = pg_catalog, pg_temp as $$
begin
  return txid_status(txid_current() + ((p_xmin::text::bigint - txid_current()) & 4294967295)) = 'in progress';
exception when invalid_parameter_value then
  return false; -- a frozen row, whose number is in the future again
end $$;

--- Describes a change of the schema that this transaction has made; null if it has made none, or only to temporary objects. For databases without the event triggers, which only a superuser can create.
--- What was dropped is known only by its lock.
create or replace function nemcon.schema_change() returns text
language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  has_temporary boolean := pg_my_temp_schema() <> 0;
  locked oid[];
  dropped_from oid[];
  permanent oid[];
begin
  select coalesce(array_agg(l.relation) filter (where l.locktype = 'relation'), '{}'), coalesce(array_agg(l.classid) filter (where l.locktype = 'object' and l.mode = 'AccessExclusiveLock'), '{}')
  into locked, dropped_from from pg_locks l where l.pid = pg_backend_pid() and l.mode in ('ShareLock', 'ShareRowExclusiveLock', 'AccessExclusiveLock')
    and (l.classid, l.objid) is distinct from ('pg_namespace'::regclass::oid, pg_my_temp_schema()); -- a session empties the temporary schema that it takes over from an earlier one
  permanent := array(select c.oid from pg_class c where c.oid = any (locked) and c.relpersistence <> 't');
  if exists (select from unnest(locked) r, nemcon.choice c where not exists (select from pg_class t where t.oid = r) and (not has_temporary or r = any (c.relations)))
      or dropped_from <> '{}' and (not has_temporary or permanent <> '{}' or dropped_from && array['pg_proc'::regclass, 'pg_namespace'::regclass]::oid[]) then
    return 'DROP';
  end if;
  return (
  select 'CREATE or ALTER of ' || pg_describe_object(w.catalog, w.object, 0) from (
    select 'pg_class'::regclass, c.oid, c.xmin from pg_class c where c.relpersistence <> 't'
    union all select 'pg_class'::regclass, a.attrelid, a.xmin from pg_attribute a where a.attrelid = any (permanent)
    union all select 'pg_class'::regclass, c.conrelid, c.xmin from pg_constraint c where c.conrelid = any (permanent)
    union all select 'pg_class'::regclass, t.tgrelid, t.xmin from pg_trigger t where t.tgrelid = any (permanent)
    union all select 'pg_class'::regclass, r.ev_class, r.xmin from pg_rewrite r where r.ev_class = any (permanent)
    union all select 'pg_class'::regclass, p.polrelid, p.xmin from pg_policy p where p.polrelid = any (permanent)
    union all select 'pg_proc'::regclass, p.oid, p.xmin from pg_proc p where p.pronamespace <> pg_my_temp_schema()
    union all select 'pg_type'::regclass, t.oid, t.xmin from pg_type t join pg_namespace n on n.oid = t.typnamespace where n.nspname !~ '^pg_(toast_)?temp_'
    union all select 'pg_type'::regclass, e.enumtypid, e.xmin from pg_enum e
    union all select 'pg_namespace'::regclass, n.oid, n.xmin from pg_namespace n where n.nspname !~ '^pg_(toast_)?temp_') w (catalog, object, written_by)
  where case when (w.written_by::text::bigint - (select txid_current())) & 4294967295 < 100000000 then nemcon.is_own(w.written_by) end
  limit 1);
end $$;

--- Says why a branch can't vote.
create or replace function nemcon.refuse_vote(p_decided boolean) returns void
language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  left_out text := nullif(current_setting('nemcon.left_out', true), '');
  change text := nullif(current_setting('nemcon.changed_schema', true), '');
begin
  if current_setting('nemcon.capture', true) is distinct from 'on' then
    raise exception 'the work of this branch was not captured, for its session lost the setting nemcon.capture'
      using errcode = '55000',
      hint = 'RESET ALL does not remove it, but SET, DISCARD and poolers between the application and the server do.';
  end if;
  if current_setting('transaction_isolation') = 'serializable' then
    raise exception 'a SERIALIZABLE transaction can''t take part in undo mode' using errcode = '0A000',
      hint = 'Use READ COMMITTED or REPEATABLE READ, with SELECT ... FOR UPDATE or a lock of Nemcon where that is not enough.';
  end if;
  if not p_decided and left_out is null and (select c.unnoticed <> '{}' from nemcon.choice c) then
    left_out := (select nemcon.shown(nemcon.root_of(l.relation)) from pg_locks l, nemcon.choice c
      where l.pid = pg_backend_pid() and l.mode = 'RowExclusiveLock' and l.relation = any (c.unnoticed) and nemcon.may_have_written(l.relation) limit 1);
  end if;
  if not p_decided and left_out is null and (current_setting('transaction_isolation') <> 'read committed' or nemcon.may_have_written_new()) then -- an older snapshot does not show a new table
    left_out := (select o.identity from pg_locks l, nemcon.choice c, pg_identify_object('pg_class'::regclass, l.relation, 0) o
      where l.pid = pg_backend_pid() and l.mode = 'RowExclusiveLock' and l.relation > c.newest and o.type = 'table' and o.schema !~ '^(pg_temp|nemcon$)' and nemcon.may_have_written(l.relation)
        and not exists (select from pg_trigger g where g.tgrelid in (l.relation, nemcon.root_of(l.relation)) and g.tgname in ('Z_nemcon', 'Z_nemcon_left_out')) limit 1);
  end if;
  if not p_decided and left_out is not null then
    raise exception 'table % is not guarded, so what this transaction did there could not be taken back', left_out
      using errcode = '55000', hint = format('nemcon undo install --tables %s; or, if its rows may stay whatever becomes of their transaction: ALTER TABLE %1$s DISABLE TRIGGER "Z_nemcon_left_out"', left_out);
  end if;
  if not p_decided and change is null and nemcon.may_have_changed_schema() and not exists (select from pg_event_trigger e where e.evtname = 'nemcon_table_changed' and e.evtenabled <> 'D') then
    change := nemcon.schema_change();
  end if;
  if not p_decided and change is not null then
    raise exception '% can''t be taken back, so a transaction of undo mode can''t have it', change using errcode = '0A000', hint = 'Change the schema outside of transactions.';
  end if;
  if not p_decided and pg_stat_get_xact_tuples_inserted('pg_largeobject'::regclass) + pg_stat_get_xact_tuples_updated('pg_largeobject'::regclass)
      + pg_stat_get_xact_tuples_deleted('pg_largeobject'::regclass) > 0 then
    raise exception 'what this transaction did to large objects could not be taken back' using errcode = '0A000', hint = 'Use a column of type bytea.';
  end if;
end $$;

--- Commits other branches together with a vote, given as gtrid, bqual, gtrid, bqual ...: decided ones that only wait for that. Neither fails nor waits for them, for somebody else may be at it: then
--- their rows have an xmax. Returns how many it has committed.
--- Without seqscan, so that a plan made for a small table goes on being good. Then without jit too: the server takes the scan of a table with one row for so much work that it would compile each, for half a second.
create or replace function nemcon.commit_others(p_others bytea[]) returns int
language plpgsql set search_path = pg_catalog, pg_temp set enable_seqscan = off set jit = off set plan_cache_mode = force_generic_plan as $$
declare
  others int;
begin
  if txid_current() & 127 = 0 and current_setting('transaction_isolation') = 'read committed' then
    perform nemcon.raise_settled(); -- before this transaction marks any, for it may be rolled back
  end if;
  if cardinality(p_others) = 2 then
    update nemcon.branch b set state = 'C', ended = clock_timestamp(), watched = false
    where b.gtrid = p_others[1] and b.bqual = p_others[2] and b.state::text = 'V' and b.xmax = 0 and current_setting('transaction_isolation') = 'read committed';
  else
    update nemcon.branch b set state = 'C', ended = clock_timestamp(), watched = false
    where b.gtrid = any (p_others) and b.bqual = any (p_others) and b.state::text = 'V' and b.xmax = 0 and current_setting('transaction_isolation') = 'read committed';
  end if;
  get diagnostics others = row_count;
  return others;
end $$;

--- The vote of a branch, in the transaction that did its work: once this commits, the branch is prepared, or over if it was decided. Commits others too, if there are any.
--- Answers the transaction's number in all but the last five bits; in four of them, how many of the others it has committed; in the last one, whether the transaction had to wait for a branch.
--- As few functions as can be, for each of them costs as much as to find a row. So one condition finds all that is out of the ordinary; the count of scans is a look at large objects.
create or replace function nemcon.vote(p_gtrid bytea, p_bqual bytea, p_decided boolean, p_others bytea[]) returns bigint
language plpgsql security definer set search_path = pg_catalog, pg_temp as $$
declare
  application text := current_setting('application_name');
  remarks int := 0;
  without_trigger oid[];
  has_newer boolean;
begin
  if concat(current_setting('nemcon.capture', true), current_setting('transaction_isolation'), current_setting('nemcon.left_out', true), current_setting('nemcon.changed_schema', true),
      current_setting('nemcon.waited', true), pg_stat_get_xact_numscans(2683)) <> 'onread committed0' -- pg_largeobject_loid_pn_index
      or not p_decided and nemcon.may_have_changed_schema() then
    perform nemcon.refuse_vote(p_decided);
    remarks := case when current_setting('nemcon.waited', true) = 'on' then 1 else 0 end;
  elsif not p_decided then
    -- A small plan first, because the server sets up every part of a plan, also those that it does not run.
    select c.unnoticed, c.newest < (select r.oid from pg_class r order by r.oid desc limit 1) into without_trigger, has_newer from nemcon.choice c;
    if has_newer or without_trigger <> '{}' then
      perform nemcon.refuse_vote(false) where exists (select from unnest(without_trigger) t where nemcon.may_have_written(t)) or has_newer and nemcon.may_have_written_new();
    end if;
  end if;
  if application in ('', 'PostgreSQL JDBC Driver') then
    application := concat_ws(' at ', session_user, host(inet_client_addr()));
  end if;
  if p_decided then
    insert into nemcon.branch (tx, gtrid, bqual, state, one_phase, application, ended, place)
    values (pg_current_xact_id(), p_gtrid, p_bqual, 'C', true, application, clock_timestamp(), nextval('nemcon.image_seq'));
  else
    insert into nemcon.branch (tx, gtrid, bqual, state, application, place, images)
    values (pg_current_xact_id(), p_gtrid, p_bqual, 'V', application, nextval('nemcon.image_seq'), concat('0', current_setting('nemcon.images', true))::bigint);
  end if;
  if p_others is not null then
    remarks := remarks + 2 * nemcon.commit_others(p_others);
  end if;
  return txid_current() * 32 + remarks;
end $$;

--- The same for applications that were started when the undo log lacked the function above. They commit their branches themselves.
create or replace function nemcon.vote(p_gtrid bytea, p_bqual bytea, p_decided boolean) returns xid8
language plpgsql security definer set search_path = pg_catalog, pg_temp as $$
begin
  perform nemcon.vote(p_gtrid, p_bqual, p_decided, null);
  return pg_current_xact_id();
end $$;

--- Phase two of a commit, for many branches at once. Without a forced write: after a crash it is done again.
create or replace function nemcon.mark_committed(p_gtrids bytea[], p_bquals bytea[]) returns int
language plpgsql security definer set search_path = pg_catalog, pg_temp
set enable_seqscan = off set jit = off set enable_hashjoin = off set enable_mergejoin = off set plan_cache_mode = force_generic_plan as $$
declare
  marked int;
begin
  perform set_config('synchronous_commit', 'off', true), set_config('lock_timeout', '2s', true);
  if pg_current_xact_id_if_assigned() is null and current_setting('transaction_isolation') = 'read committed' then -- else it may fail because of others who do the same
    perform nemcon.raise_settled();
  end if;
  if cardinality(p_gtrids) = 1 then
    update nemcon.branch b set state = 'C', ended = clock_timestamp(), watched = false
    where b.gtrid = p_gtrids[1] and b.bqual = p_bquals[1] and b.state = 'V';
  else -- without those that somebody else is at: nobody waits for two at once
    update nemcon.branch b set state = 'C', ended = clock_timestamp(), watched = false
    from (select o.tx from unnest(p_gtrids, p_bquals) as a (gtrid, bqual) join nemcon.branch o on o.gtrid = a.gtrid and o.bqual = a.bqual
      where o.state::text = 'V' for update of o skip locked) l
    where b.tx = l.tx;
  end if;
  get diagnostics marked = row_count;
  return marked;
end $$;

--- First step of an undo, committed by itself so that writers who wait for the branch give up. A branch that has not voted can't from here on.
create or replace function nemcon.start_undo(p_gtrid bytea, p_bqual bytea) returns "char"
language plpgsql security definer set search_path = pg_catalog, pg_temp as $$
declare
  found_state "char";
begin
  perform set_config('lock_timeout', '2s', true);
  insert into nemcon.branch (tx, gtrid, bqual, state, ended, shipped, watched)
  values (pg_current_xact_id(), p_gtrid, p_bqual, 'R', clock_timestamp(), 2, true)
  on conflict (gtrid, bqual) do nothing;
  if found then
    return 'R';
  end if;
  update nemcon.branch set state = 'U' where gtrid = p_gtrid and bqual = p_bqual and state::text = 'V';
  select state into found_state from nemcon.branch where gtrid = p_gtrid and bqual = p_bqual;
  return found_state;
end $$;

--- Whether this very transaction is an undo. The setting alone proves nothing, for anybody can set it.
create or replace function nemcon.undoes() returns boolean
language sql stable set search_path = pg_catalog, pg_temp as $$
  select exists (select from nemcon.branch b where b.tx = current_setting('nemcon.undoing', true)::xid8 and b.undone_by = pg_current_xact_id())
$$;

--- A writer waits here for a branch whose row it needs, as long as it would wait for a lock.
create or replace function nemcon.wait_for(p_tx xid8, p_table text, p_key text) returns void
language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  holder nemcon.branch;
  patience interval := current_setting('lock_timeout')::interval;
  started timestamptz := clock_timestamp();
  pause float8 := 0.0002;
  reason text := 'is not decided yet';
begin
  if patience = interval '0' then
    patience := interval '10 s';
  end if;
  loop
    select * into holder from nemcon.branch b where b.tx = p_tx;
    if not found or holder.state not in ('V', 'U') then
      return;
    end if;
    if holder.state = 'U' then
      reason := 'is being rolled back'; -- and that needs the row which this transaction has locked
      exit;
    end if;
    exit when clock_timestamp() - started >= patience or current_setting('transaction_isolation') <> 'read committed';
    if pause > 0.01 and has_function_privilege('pg_try_advisory_xact_lock_shared(int, int)', 'execute') then
      perform pg_try_advisory_xact_lock_shared(1313164611, (p_tx::text::bigint & 2147483647)::int); -- for guard_waits
    end if;
    perform set_config('nemcon.waited', 'on', true), pg_sleep(pause); -- the vote tells it
    pause := least(pause * 1.5, 0.02);
  end loop;
  raise exception 'row % of % belongs to transaction % of application %, begun % s ago, which %; try again',
    p_key, p_table, encode(holder.gtrid, 'hex'), holder.application,
    round(extract(epoch from clock_timestamp() - holder.since)), reason
    using errcode = '40001', table = p_table;
end $$;

--- The sessions that wait for an undecided branch, for the detection of deadlocks. A session marks a long wait with an advisory lock, whose first key is the text NEMC as a number.
--- That lock can outlast the wait only if the branch has been decided, because an error releases it.
create or replace function nemcon.guard_waits() returns table (pid int, gtrid bytea)
language sql security definer set search_path = pg_catalog, pg_temp as $$
  select l.pid, b.gtrid from pg_locks l join nemcon.undecided b on b.tx::text::bigint & 2147483647 = l.objid::bigint
  where l.locktype = 'advisory' and l.classid = 1313164611 and l.objsubid = 2 and l.pid is not null
    and l.database = (select d.oid from pg_database d where d.datname = current_database())
$$;

--- Whether undecided work is in the images of a table. Looks again for a moment: a commit may return just before its branch is marked.
create or replace function nemcon.has_undecided(p_image text) returns boolean
language plpgsql volatile set search_path = pg_catalog, pg_temp as $$
declare
  found_any boolean;
begin
  for attempt in 1 .. 20 loop
    execute format('select exists (select from nemcon.undecided b join nemcon.%I i on i.tx = b.tx)', p_image) into found_any;
    exit when not found_any or current_setting('transaction_isolation') <> 'read committed';
    perform pg_sleep(0.005);
  end loop;
  return found_any;
end $$;

--- TRUNCATE passes the triggers of rows.
create or replace function nemcon.refuse_truncate() returns trigger
language plpgsql security definer set search_path = pg_catalog, pg_temp as $$
begin
  if current_setting('nemcon.capture', true) = 'on' then
    raise exception 'TRUNCATE of % can''t be undone', tg_relid::regclass using errcode = '0A000', hint = 'Use DELETE in a transaction of undo mode.';
  end if;
  if current_setting('transaction_isolation') <> 'read committed' then
    raise exception 'TRUNCATE of % takes isolation READ COMMITTED, for an older snapshot does not show whose rows they are', tg_relid::regclass using errcode = '0A000';
  end if;
  if nemcon.has_undecided('image_' || tg_argv[0]) then
    raise exception 'table % has rows of transactions that are not decided yet; try again', tg_relid::regclass using errcode = '40001';
  end if;
  return null;
end $$;

--- Notes that a transaction changed a table whose changes are not captured: then it can't vote.
create or replace function nemcon.note_left_out() returns trigger
language plpgsql set search_path = pg_catalog, pg_temp as $$
begin
  if current_setting('nemcon.capture', true) = 'on' then
    perform set_config('nemcon.left_out', regexp_replace(tg_relid::regclass::text, '^public\.', ''), true);
  end if;
  return null;
end $$;

--- What an agent asks for: the application's role has no rights on the tables.
create or replace function nemcon.undecided_branches() returns table (gtrid bytea, bqual bytea, age_ms bigint)
language sql stable security definer set search_path = pg_catalog, pg_temp as $$
  select b.gtrid, b.bqual, (extract(epoch from clock_timestamp() - b.since) * 1000)::bigint from nemcon.undecided b
$$;

--- The same without branches whose ids say that another database may have committed. Agents recognize an undo log of any release by this function.
create or replace function nemcon.open_branches() returns table (gtrid bytea, bqual bytea, age_ms bigint)
language sql stable security definer set search_path = pg_catalog, pg_temp as $$
  select b.gtrid, b.bqual, b.age_ms from nemcon.undecided_branches() b where length(b.bqual) < 9 or get_byte(b.bqual, 8) & 64 = 0
$$;

--- The same for one branch.
create or replace function nemcon.state_of(p_gtrid bytea, p_bqual bytea) returns "char"
language sql stable security definer set search_path = pg_catalog, pg_temp as $$
  select b.state from nemcon.branch b where b.gtrid = p_gtrid and b.bqual = p_bqual
$$;

--- Branches of one group that committed long ago and whose images are gone, behind a place.
create or replace function nemcon.ended_branches(p_group bytea, p_behind bigint, p_most int) returns table (gtrid bytea, bqual bytea, age_ms bigint, place bigint)
language sql stable security definer set search_path = pg_catalog, pg_temp as $$
  select b.gtrid, b.bqual, (extract(epoch from clock_timestamp() - b.ended) * 1000)::bigint, b.place from nemcon.branch b
  where b.shipped = 2 and b.place > p_behind and b.state = 'C' and not b.one_phase and b.ended < now() - interval '10 min' and substring(b.gtrid from 1 for 8) = p_group
  order by b.place limit p_most
$$;

--- Removes the rows of branches that nobody asks about any more.
create or replace function nemcon.forget(p_gtrids bytea[], p_bquals bytea[]) returns void
language sql security definer set search_path = pg_catalog, pg_temp set enable_seqscan = off set jit = off set enable_hashjoin = off set enable_mergejoin = off as $$
  delete from nemcon.branch b using unnest(p_gtrids, p_bquals) as a (gtrid, bqual) where b.gtrid = a.gtrid and b.bqual = a.bqual and b.state in ('C', 'R')
$$;

--- Removes the images of these local transactions.
create or replace function nemcon.remove_images(p_txs xid8[]) returns void
language plpgsql set search_path = pg_catalog, pg_temp set enable_seqscan = off set jit = off as $$
declare
  images text;
begin
  for images in select t.image_table from nemcon.guarded_table t loop
    execute format('delete from nemcon.%I where tx = any ($1)', images) using p_txs;
  end loop;
end $$;

--- Removes what can go without a question to the group, so many branches at most; returns for how many it did.
create or replace function nemcon.clean(p_most int) returns int
language plpgsql security definer set search_path = pg_catalog, pg_temp as $$
declare
  keeps nemcon.redo;
  txs xid8[];
  bound xid8;
  lowest xid8 := pg_snapshot_xmin(pg_current_snapshot());
  highest bigint;
  images text;
  removed int;
  cleaned int := 0;
begin
  perform set_config('synchronous_commit', 'off', true), set_config('lock_timeout', '2s', true);
  if pg_current_xact_id_if_assigned() is null then -- else it may have marked branches, and be rolled back
    perform nemcon.raise_settled();
  end if;
  -- Watches branches that are undecided for long, so that the others are always among the last.
  if (select lowest::text::bigint - c.watched_before::text::bigint > 1000 from nemcon.choice c) then
    select c.watched_before into bound from nemcon.choice c for update skip locked;
    if bound is not null then -- nobody else is at it
      update nemcon.branch b set watched = true where b.tx = any (array(
        select o.tx from nemcon.branch o where o.tx >= bound and o.tx < lowest and o.state in ('V', 'U') and not o.watched for update skip locked));
      lowest := nemcon.unwatched_from(); -- one that is being undone, or committed, is left for the next time
      update nemcon.choice c set watched_before = lowest where c.watched_before < lowest;
    end if;
  end if;
  select * into keeps from nemcon.redo;
  -- Images that were kept long enough: copied ones first; others only where nobody has copied for as long.
  for stage in reverse 1 .. case when keeps.shipping_until > extract(epoch from now()) * 1000 - keeps.keep_ms then 1 else 0 end loop
    select array_agg(c.tx), max(c.place) into txs, highest from (
      select b.tx, b.place, b.since, b.ended from nemcon.branch b where b.shipped = stage and b.state = 'C' order by b.place limit p_most for update of b skip locked) c
    where c.since < now() - keeps.keep_ms * interval '1 ms'
      -- The last ones stay: a backup may have been made while others beside them were committing, and is cleaned once it is restored.
      and c.ended < (select max(n.ended) from generate_series(0, 2) s, lateral (select b.ended from nemcon.branch b where b.shipped = s and b.state = 'C' order by b.place desc limit 1) n) - interval '1 min';
    if txs is not null then
      perform nemcon.remove_images(txs);
      update nemcon.branch b set shipped = 2 where b.tx = any (txs);
      update nemcon.redo set floor = greatest(floor, highest);
      cleaned := cardinality(txs);
      exit;
    end if;
  end loop;
  -- Undone ones: at once if they had voted; else when their session can't vote any more.
  select array_agg(c.tx) into txs from (
    select b.tx from nemcon.branch b
    where b.watched and b.state = 'R' and b.ended < now() - case when b.place is null then interval '1 h' else interval '1 min' end
    limit p_most - cleaned for update of b skip locked) c;
  if txs is not null then
    perform nemcon.remove_images(txs);
    delete from nemcon.branch b where b.tx = any (txs);
    cleaned := cleaned + cardinality(txs);
  end if;
  delete from nemcon.branch b where b.tx in (
    select o.tx from nemcon.branch o where o.shipped = 2 and o.one_phase and o.ended < now() - interval '1 h' order by o.place limit p_most);
  -- Images without a branch: written by statements outside of transactions.
  for images in select t.image_table from nemcon.guarded_table t loop
    execute format('delete from nemcon.%1$I where ctid = any (array(select i.ctid from nemcon.%1$I i'
      || ' where i.tx < coalesce((select b.tx from nemcon.branch b where b.shipped < 2 order by b.tx limit 1), pg_snapshot_xmin(pg_current_snapshot()))'
      || ' and not exists (select from nemcon.branch b where b.tx = i.tx) order by i.tx limit $1))', images) using p_most;
    get diagnostics removed = row_count;
    cleaned := greatest(cleaned, removed);
  end loop;
  -- Nobody has a snapshot so old any more; sessions that can't be seen may be a day old. Waiting for a writer's note could end in a deadlock, with the writer as its victim.
  delete from nemcon.given_up where ctid = any (array(select g.ctid from nemcon.given_up g where g.made < (
    select min(case when a.state is null then now() - interval '1 day' else coalesce(a.xact_start, now()) end) from pg_stat_activity a where a.backend_type = 'client backend')
    for update of g skip locked));
  return least(cleaned, p_most);
end $$;

--- The lowest undecided branch that is not watched, or will be. What is below the xmin of a snapshot has ended, and its branch is seen.
create or replace function nemcon.unwatched_from() returns xid8
language plpgsql stable set search_path = pg_catalog, pg_temp set enable_seqscan = off set jit = off as $$
declare
  bound xid8 := (select greatest(c.watched_before, nemcon.settled_from()) from nemcon.choice c);
  over xid8 := pg_snapshot_xmin(pg_current_snapshot()); -- above may be all that was committed since a long transaction began
begin
  return coalesce((select b.tx from nemcon.branch b where b.tx >= bound and b.tx < over and b.state in ('V', 'U') and not b.watched order by b.tx limit 1), over);
end $$;

--- What settled_before may be. No transaction after a restore elsewhere, until its branches are over: their rows have new numbers here.
create or replace function nemcon.settled_now() returns bigint
language plpgsql stable set search_path = pg_catalog, pg_temp set enable_seqscan = off set jit = off as $$
begin
  return (
  select nemcon.this_run() + case when c.server is distinct from nemcon.server_now() or o.highest >= pg_snapshot_xmax(pg_current_snapshot())::text::bigint then 0
    else least(o.lowest, nemcon.unwatched_from()::text::bigint, 8796093022207) end
  from nemcon.choice c, (
    select min(b.tx::text::bigint) as lowest, max(b.tx::text::bigint) as highest from nemcon.branch b where b.watched and b.state in ('V', 'U')) o);
end $$;

--- Raises settled_before and watched_before. Not after this transaction has marked branches, for that may be rolled back, and the sequence is not. Not for a few transactions, or an idle server would write on and on.
create or replace function nemcon.raise_settled() returns void
language plpgsql set search_path = pg_catalog, pg_temp as $$
declare
  last bigint := coalesce(pg_sequence_last_value('nemcon.settled_before'), 0);
  lowest xid8;
begin
  if nemcon.this_run() + pg_snapshot_xmax(pg_current_snapshot())::text::bigint - last between 0 and 63 then
    return;
  end if;
  lowest := nemcon.unwatched_from();
  -- A smaller step than above, because the newest branches are still undecided. With the same step the result would be dropped, and the next call would compute it again.
  perform setval('nemcon.settled_before', s.latest) from nemcon.settled_now() s (latest) where s.latest - last not between 0 and 31;
  if (select lowest::text::bigint - c.watched_before::text::bigint > 500 from nemcon.choice c) then
    update nemcon.choice c set watched_before = lowest where c.one = (select n.one from nemcon.choice n for update skip locked) and c.watched_before < lowest; -- somebody else notes the same
  end if;
end $$;

--- How much waits for a decision.
create or replace function nemcon.backlog() returns table (undecided bigint, oldest_ms bigint)
language sql stable security definer set search_path = pg_catalog, pg_temp as $$
  select count(*), coalesce((extract(epoch from clock_timestamp() - min(b.since)) * 1000)::bigint, 0) from nemcon.undecided b
$$;
