create table item (id int primary key, junk int);
insert into item values (1, 0);
