--liquibase formatted sql logicalFilePath:pieces

--changeset shop:2
alter table item drop column junk;
alter table item add column pieces int default 7;
