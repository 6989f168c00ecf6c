--- Everything of undo mode is in this schema, and in views beside it.
create schema if not exists nemcon;

--- Views of guarded tables without the work of undecided transactions. What somebody may read there is as in the tables.
create schema if not exists nemcon_settled;

---
grant usage on schema nemcon_settled to public;

--- Views of guarded tables for SELECT ... FOR UPDATE and FOR SHARE: they wait for undecided transactions.
create schema if not exists nemcon_locked;

---
grant usage on schema nemcon_locked to public;

--- Orders the images of all tables.
create sequence if not exists nemcon.image_seq;

--- A number below which no local transaction is undecided, nor will be, and above that nemcon.this_run(). What such a one wrote needs no look into the undo log.
create sequence if not exists nemcon.settled_before minvalue 0 start 0;

--- One row for each branch of a transaction that changed rows here. tx is its local transaction; state V voted, U being undone, C committed, R undone, or not to vote any more.
--- place orders branches as they saw each other's work. shipped: 0 images not yet copied for the redo log, 1 copied, 2 images removed.
create table if not exists nemcon.branch (
  tx xid8 primary key,
  gtrid bytea not null,
  bqual bytea not null,
  state "char" not null,
  one_phase boolean not null default false,
  application text not null default '',
  since timestamptz not null default now(),
  ended timestamptz,
  place bigint,
  shipped smallint not null default 0,
  images bigint,
  undone_by xid8,
  unique (gtrid, bqual)
) with (fillfactor = 80, vacuum_truncate = false);

--- Whether the branch has to be found later: undone ones, and those that are undecided for long. No index has state itself, so that a commit changes the branch's row alone, and none of its indexes.
alter table nemcon.branch add column if not exists watched boolean not null default false;

---
drop index if exists nemcon.branch_open;

--- Undecided ones too, for those of a log that was taken over from another server have numbers among which nobody searches.
update nemcon.branch set watched = true where state <> 'C' and not watched;

---
create index if not exists branch_watched on nemcon.branch (tx) where watched;

--- Finds what is to be copied, and what can go.
create index if not exists branch_shipped on nemcon.branch (shipped, place);

--- How long images are kept, and whether somebody copies them.
create table if not exists nemcon.redo (
  one boolean primary key default true check (one),
  shipping_until bigint not null default 0,
  floor bigint not null default 0,
  keep_ms bigint not null default 86400000
);

---
insert into nemcon.redo default values on conflict do nothing;

--- Which tables are captured, and what they looked like then.
create table if not exists nemcon.guarded_table (
  no int primary key,
  relation regclass not null unique,
  image_table text not null,
  capture text not null,
  columns jsonb not null,
  manifest text[] not null default '{}'
);

--- Whether all tables are to be guarded, those that are made later too; the state of the catalog in which nothing was damaged; and the server whose transactions the numbers are.
create table if not exists nemcon.choice (
  one boolean primary key default true check (one),
  all_tables boolean not null default false,
  catalog_then text,
  server text
);

---
insert into nemcon.choice default values on conflict do nothing;

--- Each undecided branch below this number is watched.
alter table nemcon.choice add column if not exists watched_before xid8 not null default '0';

--- As of catalog_then: the relations that are not temporary, and the tables that have no trigger of the undo log at all.
alter table nemcon.choice add column if not exists relations oid[] not null default '{}', add column if not exists unnoticed oid[] not null default '{}';

--- The highest oid among those relations. A table above it was created after the last check of the schema.
alter table nemcon.choice add column if not exists newest oid not null default 4294967295;

--- The table of branches has another oid after a dump was restored. restored_at is the local transaction that noticed the last restore.
alter table nemcon.choice add column if not exists log oid, add column if not exists restored_at xid8;

---
update nemcon.choice set log = 'nemcon.branch'::regclass::oid where log is null;

--- What was given up lately: met by writers with an older snapshot, who can't see its image. A crash may empty it, for it ends them too.
create unlogged table if not exists nemcon.given_up (
  place oid,
  value bigint,
  slot int,
  made timestamptz not null default clock_timestamp(),
  primary key (place, value, slot)
);

--- The local transaction that wrote the note last.
alter table nemcon.given_up add column if not exists tx xid8;

--- Tells this run of the server and this database from others, by bits above any number of a transaction. So settled_before counts for nothing in a dump restored elsewhere, or in a standby.
--- Immutable, for no session outlives its server's run: so it is computed once in each session and not once in each transaction.
create or replace function nemcon.this_run() returns bigint
language sql immutable set search_path = pg_catalog, pg_temp as $$
  select (((date_part('epoch', pg_postmaster_start_time()) * 1000000)::bigint + 'nemcon.settled_before'::regclass::oid::bigint) & 1048575) << 43
$$;

--- settled_before as the number of a transaction; 0 if it counts for nothing here. Not for who reads with an old snapshot: that may show what was undone since.
create or replace function nemcon.settled_from() returns xid8
language plpgsql stable set search_path = pg_catalog, pg_temp as $$
declare
  number bigint := pg_sequence_last_value('nemcon.settled_before') - nemcon.this_run();
begin
  return case when number between 0 and 8796093022207 then number else 0 end::text::xid8;
end $$;

--- settled_before for the condition of a trigger; far from all transactions if it counts for nothing here. Declared immutable, so that the server calls it once for a statement and not for each row:
--- an older value is a lower one, and only makes the trigger run more often.
create or replace function nemcon.settled_at_statement() returns bigint
language plpgsql immutable security definer set search_path = pg_catalog, pg_temp as $$
begin
  return coalesce(pg_sequence_last_value('nemcon.settled_before'), 0) - nemcon.this_run();
end $$;

--- All branches that are not over: the watched ones, and some of the last. The numbers above are those that take_over gives out. One SELECT, so that who knows a branch's number looks at that one alone.
create or replace view nemcon.undecided as
select b.tx, b.gtrid, b.bqual, b.state, b.since from nemcon.branch b
where b.state in ('V', 'U') and (b.watched or b.tx >= (select c.watched_before from nemcon.choice c) and b.tx < '4611686018427387904'::xid8);
