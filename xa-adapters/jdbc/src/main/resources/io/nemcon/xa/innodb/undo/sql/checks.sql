-- Checks that the schema is as it was at the installation. Manifest and NewTables explain them.

--- manifest
CREATE OR REPLACE FUNCTION nemcon_manifest (the_table VARCHAR(64) CHARACTER SET utf8mb3 COLLATE utf8mb3_bin) RETURNS CHAR(32) READS SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE columns_now, keys_now, parents_now, triggers_now CHAR(32);
  DECLARE length_before BIGINT DEFAULT @@group_concat_max_len;
  SET SESSION group_concat_max_len = 100000000;
  SELECT ${hashColumns}
    INTO columns_now FROM information_schema.COLUMNS WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = the_table;
  SELECT ${hashKeys}
    INTO keys_now FROM information_schema.STATISTICS WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = the_table AND NON_UNIQUE = 0;
  SELECT ${hashParents}
    INTO parents_now FROM information_schema.REFERENTIAL_CONSTRAINTS WHERE CONSTRAINT_SCHEMA = DATABASE() AND TABLE_NAME = the_table;
  SELECT ${hashTriggers}
    INTO triggers_now FROM information_schema.TRIGGERS WHERE EVENT_OBJECT_SCHEMA = DATABASE() AND EVENT_OBJECT_TABLE = the_table;
  SET SESSION group_concat_max_len = length_before;
  RETURN ${hashAll};
END

--- damage
CREATE OR REPLACE PROCEDURE nemcon_damage () COMMENT '${release}' MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE new_tables, written, called MEDIUMTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
  SELECT GROUP_CONCAT(d.TABLE_NAME SEPARATOR ', ') INTO new_tables FROM (${newTables}) d;
  IF new_tables IS NOT NULL THEN
    CALL nemcon_reaching(written, called);
  END IF;
  SELECT IFNULL((SELECT GROUP_CONCAT(g.name COLLATE utf8mb4_bin SEPARATOR ', ') FROM nemcon_guarded_table g WHERE g.manifest <> nemcon_manifest(g.name)),
      IF(EXISTS (SELECT 1 FROM nemcon_left_out), (${tiedTables}), NULL)),
    new_tables,
    ${triggersCount},
    written, called;
  COMMIT;
  SAVEPOINT nemcon;
END

--- reaching
CREATE OR REPLACE PROCEDURE nemcon_reaching (OUT written MEDIUMTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin, OUT called MEDIUMTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin)
  READS SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE new_ones, earlier, any_name, called_name MEDIUMTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
  DECLARE length_before BIGINT DEFAULT @@group_concat_max_len;
  DECLARE EXIT HANDLER FOR SQLEXCEPTION, SQLWARNING SET written = NULL, called = NULL, SESSION group_concat_max_len = length_before;
  SET SESSION group_concat_max_len = 16000000;
  SELECT GROUP_CONCAT(d.TABLE_NAME SEPARATOR '|') INTO new_ones FROM (${newTables}) d;
  SELECT CONCAT_WS('|', new_ones, GROUP_CONCAT(DISTINCT r.REFERENCED_TABLE_NAME SEPARATOR '|')) INTO new_ones FROM information_schema.REFERENTIAL_CONSTRAINTS r
    WHERE r.CONSTRAINT_SCHEMA = DATABASE() AND LOCATE(CONCAT('|', r.TABLE_NAME, '|'), CONCAT('|', new_ones, '|')) > 0;
  SET written = new_ones, called = 'execute';
  REPEAT
    SET earlier = CONCAT(written, '|', called);
    IF earlier NOT REGEXP '^[A-Za-z0-9_]+([|][A-Za-z0-9_]+)*$' THEN SIGNAL SQLSTATE '45000'; END IF;
    SET any_name = CONCAT('${beforeName}', earlier, '${afterName}'), called_name = CONCAT('${beforeName}', called, '${afterName}');
    SET called = CONCAT_WS('|', 'execute',
      (SELECT GROUP_CONCAT(ROUTINE_NAME ORDER BY ROUTINE_NAME SEPARATOR '|') FROM information_schema.ROUTINES
        WHERE ROUTINE_SCHEMA NOT IN ('sys', 'mysql') AND ROUTINE_NAME NOT LIKE 'nemcon\\_%' AND ${routineMentions}),
      (SELECT GROUP_CONCAT(TABLE_NAME ORDER BY TABLE_NAME SEPARATOR '|') FROM information_schema.VIEWS
        WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME NOT LIKE 'nemcon\\_%' AND ${viewCalls}));
    SET written = CONCAT_WS('|', new_ones,
      (SELECT GROUP_CONCAT(TABLE_NAME ORDER BY TABLE_NAME SEPARATOR '|') FROM information_schema.VIEWS
        WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME NOT LIKE 'nemcon\\_%' AND ${viewMentions}),
      (SELECT GROUP_CONCAT(EVENT_OBJECT_TABLE ORDER BY EVENT_OBJECT_TABLE SEPARATOR '|') FROM information_schema.TRIGGERS
        WHERE EVENT_OBJECT_SCHEMA = DATABASE() AND TRIGGER_NAME NOT LIKE 'nemcon\\_%' AND ${triggerMentions}));
  UNTIL LENGTH(earlier) >= LENGTH(CONCAT(written, '|', called)) END REPEAT;
  SET SESSION group_concat_max_len = length_before;
END
