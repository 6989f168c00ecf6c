alter table item drop column junk;
alter table item add column pieces int default 7;
