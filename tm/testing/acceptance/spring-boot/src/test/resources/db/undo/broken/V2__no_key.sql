alter table item drop constraint item_pkey;
