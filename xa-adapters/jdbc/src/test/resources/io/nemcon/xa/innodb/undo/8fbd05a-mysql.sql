SET SESSION sql_mode = 'STRICT_ALL_TABLES,NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES'
;;
CREATE TABLE IF NOT EXISTS nemcon_number (
  server BIGINT NOT NULL,
  connection BIGINT NOT NULL,
  number BIGINT NOT NULL AUTO_INCREMENT,
  at TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP,
  PRIMARY KEY (server, connection),
  KEY (number)
) ENGINE=InnoDB
;;
CREATE TABLE IF NOT EXISTS nemcon_branch (
  tx BIGINT NOT NULL PRIMARY KEY,
  gtrid VARBINARY(28) NOT NULL,
  bqual VARBINARY(12) NOT NULL,
  state CHAR(1) CHARACTER SET ascii COLLATE ascii_bin NOT NULL,
  place BIGINT NOT NULL COMMENT 'in the order of their votes',
  application VARCHAR(128) CHARACTER SET utf8mb4 NOT NULL,
  since BIGINT NOT NULL COMMENT 'ms since 1970, UTC',
  worker BIGINT NULL COMMENT 'the connection that undoes it',
  shipped TINYINT NOT NULL DEFAULT 0 COMMENT 'images: 0 there, 1 shipped, 2 removed',
  images INT NULL COMMENT 'how many there were at its vote',
  UNIQUE KEY branch (gtrid, bqual),
  KEY state (state),
  KEY shipped (shipped, place)
) ENGINE=InnoDB
;;
CREATE TABLE IF NOT EXISTS nemcon_guarded_table (
  number INT NOT NULL PRIMARY KEY,
  name VARCHAR(64) CHARACTER SET utf8mb4 NOT NULL,
  image VARCHAR(64) CHARACTER SET utf8mb4 NOT NULL,
  capture VARCHAR(8) NOT NULL COMMENT 'UNDO, or REDO for images alone',
  manifest CHAR(32) NOT NULL DEFAULT '' COMMENT 'of its columns, keys and triggers',
  UNIQUE KEY name (name)
) ENGINE=InnoDB
;;
CREATE TABLE IF NOT EXISTS nemcon_redo (
  one TINYINT NOT NULL PRIMARY KEY,
  shipping_until BIGINT NOT NULL DEFAULT 0 COMMENT 'ms since 1970, UTC; 0 never',
  floor BIGINT NOT NULL DEFAULT 0,
  keep_ms BIGINT NOT NULL DEFAULT 86400000
) ENGINE=InnoDB
;;
INSERT IGNORE INTO nemcon_redo (one) VALUES (1)
;;
CREATE TABLE IF NOT EXISTS nemcon_told (number BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY) ENGINE=InnoDB
;;
CREATE TABLE IF NOT EXISTS nemcon_news (
  number BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY,
  behind BIGINT NOT NULL,
  ended MEDIUMTEXT CHARACTER SET ascii COLLATE ascii_bin NULL,
  at TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP
) ENGINE=InnoDB
;;
INSERT INTO nemcon_told () VALUES ()
;;
INSERT IGNORE INTO nemcon_news (number, behind) VALUES ((CAST(LAST_INSERT_ID() DIV 16777216 AS SIGNED) + 1), 0)
;;
CREATE TABLE IF NOT EXISTS nemcon_left_out (name VARCHAR(64) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL PRIMARY KEY) ENGINE=InnoDB
;;
ALTER TABLE `account` ADD COLUMN nemcon_tx BIGINT DEFAULT NULL INVISIBLE
;;
CREATE TABLE IF NOT EXISTS `nemcon_image_account` (
  tx BIGINT NOT NULL,
  seq BIGINT UNSIGNED NOT NULL,
  op CHAR(1) NOT NULL,
  `old_id` int NULL,
  `old_balance` bigint NULL,
  `new_id` int NULL,
  `new_balance` bigint NULL,
  PRIMARY KEY (tx, seq)
) ENGINE=InnoDB
;;
CREATE TABLE IF NOT EXISTS `nemcon_gone_1_b8be2b6a` (`id` int NOT NULL, nemcon_tx BIGINT NOT NULL, PRIMARY KEY (`id`), KEY (nemcon_tx)) ENGINE=InnoDB
;;
CREATE TABLE IF NOT EXISTS `nemcon_pin_1` (`id` int, PRIMARY KEY (`id`), FOREIGN KEY (`id`) REFERENCES `account` (`id`)) ENGINE=InnoDB
;;
DROP PROCEDURE IF EXISTS nemcon_await
;;
CREATE PROCEDURE nemcon_await (IN what TEXT CHARACTER SET utf8mb4) MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  SET @nemcon_state = NULL;
  IF @@transaction_isolation <> 'SERIALIZABLE' THEN
    SELECT MAX(IF(b.state = 'U' AND b.worker = CONNECTION_ID(), 'R', b.state)) INTO @nemcon_state FROM nemcon_branch b WHERE b.tx = @nemcon_guard;
  END IF;
  IF IFNULL(@nemcon_state, 'V') IN ('V', 'U') THEN
    SET @nemcon_waits = UNIX_TIMESTAMP(SYSDATE(6));
    SELECT MAX(n.behind), 0 INTO @nemcon_behind, @nemcon_known FROM nemcon_news n WHERE n.number = -@nemcon_guard LOCK IN SHARE MODE;
    look: WHILE @nemcon_behind IS NOT NULL DO
      INSERT INTO nemcon_told () VALUES (); SET @nemcon_told = (CAST(LAST_INSERT_ID() DIV 16777216 AS SIGNED) + 1) - 1;
      SET @nemcon_state = 'V', @nemcon_older = 0, @nemcon_at = @nemcon_told;
      WHILE @nemcon_at > @nemcon_known AND @nemcon_state = 'V' AND @nemcon_older < 20 DO
        SELECT IFNULL(MAX(MID(n.ended, NULLIF(LOCATE(CONCAT(' ', @nemcon_guard, '='), n.ended), 0) + LENGTH(@nemcon_guard) + 2, 1)), 'V'),
            IF(MAX(n.behind) > @nemcon_behind, 0, @nemcon_older + 1)
          INTO @nemcon_state, @nemcon_older FROM nemcon_news n WHERE n.number = @nemcon_at LOCK IN SHARE MODE;
        SET @nemcon_at = @nemcon_at - 1;
      END WHILE;
      SET @nemcon_known = @nemcon_told;
      IF @nemcon_state = 'C' THEN LEAVE look; END IF;
      IF @nemcon_state = 'U' OR UNIX_TIMESTAMP(SYSDATE(6)) - @nemcon_waits >= IF(@@innodb_lock_wait_timeout > 3600, 50, @@innodb_lock_wait_timeout) THEN
        SELECT MAX(CONCAT('transaction ', LOWER(HEX(b.gtrid)), ' of application ', b.application, ', begun ', UNIX_TIMESTAMP() - b.since DIV 1000, ' s ago'))
          INTO @nemcon_whose FROM nemcon_branch b WHERE b.tx = @nemcon_guard;
        SET @nemcon_whose = LEFT(CONCAT(IF(@nemcon_state = 'U', 'being undone: ', 'not decided yet: '), IFNULL(REPLACE(REPLACE(@nemcon_whose, ' of application ', ' of '), ', begun ', ', '), 'a younger transaction'), ': ', what), 128);
        SIGNAL SQLSTATE '40001' SET MYSQL_ERRNO = 1205, MESSAGE_TEXT = @nemcon_whose;
      END IF;
      SET @nemcon_waited = 1;
      IF UNIX_TIMESTAMP(SYSDATE(6)) - @nemcon_waits < 0.1 THEN
        DO SLEEP(LEAST(0.05, 0.002 + (UNIX_TIMESTAMP(SYSDATE(6)) - @nemcon_waits) / 20));
      ELSE BEGIN
        DECLARE CONTINUE HANDLER FOR 1235 DO SLEEP(0.02);
        DO GET_LOCK(CONCAT('nemcon wait ', CRC32(DATABASE()), ' ', CONNECTION_ID(), ' ', @nemcon_guard), 0), SLEEP(GREATEST(0.02, LEAST(0.05, 0.002 + (UNIX_TIMESTAMP(SYSDATE(6)) - @nemcon_waits) / 20))), RELEASE_LOCK(CONCAT('nemcon wait ', CRC32(DATABASE()), ' ', CONNECTION_ID(), ' ', @nemcon_guard));
        SET @nemcon_waits = IF(IS_USED_LOCK(CONCAT('nemcon cancel ', CONNECTION_ID())) IS NULL, @nemcon_waits, 0);
      END; END IF;
    END WHILE;
  END IF;
END
;;
DROP PROCEDURE IF EXISTS nemcon_require_open
;;
CREATE PROCEDURE nemcon_require_open () READS SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE still_open INT;
  SELECT COUNT(*) INTO still_open FROM nemcon_branch b FORCE INDEX (PRIMARY) WHERE b.tx = @nemcon_intent AND b.state = 'V' LOCK IN SHARE MODE;
  IF still_open = 0 THEN
    SIGNAL SQLSTATE '40000' SET MYSQL_ERRNO = 30304, MESSAGE_TEXT = 'the branch was rolled back or undone, so it cannot write any more; look for COMMIT, ROLLBACK and DDL in routines';
  END IF;
END
;;
DROP PROCEDURE IF EXISTS nemcon_guard_row
;;
CREATE PROCEDURE nemcon_guard_row (IN mark BIGINT, IN what TEXT CHARACTER SET utf8mb4) MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  SET @nemcon_me = IF(@nemcon_capture IS NULL, NULL, (SELECT MAX(n.number) FROM nemcon_number n WHERE n.server = @@server_id AND n.connection = CONNECTION_ID()));
  IF @nemcon_intent IS NOT NULL THEN CALL nemcon_require_open(); END IF;
  IF mark IS NOT NULL AND NOT ABS(mark) <=> @nemcon_me THEN
    SET @nemcon_guard = ABS(mark);
    SET @nemcon_state = NULL;
    IF @@transaction_isolation <> 'SERIALIZABLE' THEN
      SELECT MAX(IF(b.state = 'U' AND b.worker = CONNECTION_ID(), 'R', b.state)) INTO @nemcon_state FROM nemcon_branch b WHERE b.tx = @nemcon_guard;
    END IF;
    IF IFNULL(@nemcon_state, 'V') IN ('V', 'U') THEN
      SET @nemcon_waits = UNIX_TIMESTAMP(SYSDATE(6));
      SELECT MAX(n.behind), 0 INTO @nemcon_behind, @nemcon_known FROM nemcon_news n WHERE n.number = -@nemcon_guard LOCK IN SHARE MODE;
      look: WHILE @nemcon_behind IS NOT NULL DO
        INSERT INTO nemcon_told () VALUES (); SET @nemcon_told = (CAST(LAST_INSERT_ID() DIV 16777216 AS SIGNED) + 1) - 1;
        SET @nemcon_state = 'V', @nemcon_older = 0, @nemcon_at = @nemcon_told;
        WHILE @nemcon_at > @nemcon_known AND @nemcon_state = 'V' AND @nemcon_older < 20 DO
          SELECT IFNULL(MAX(MID(n.ended, NULLIF(LOCATE(CONCAT(' ', @nemcon_guard, '='), n.ended), 0) + LENGTH(@nemcon_guard) + 2, 1)), 'V'),
              IF(MAX(n.behind) > @nemcon_behind, 0, @nemcon_older + 1)
            INTO @nemcon_state, @nemcon_older FROM nemcon_news n WHERE n.number = @nemcon_at LOCK IN SHARE MODE;
          SET @nemcon_at = @nemcon_at - 1;
        END WHILE;
        SET @nemcon_known = @nemcon_told;
        IF @nemcon_state = 'C' THEN LEAVE look; END IF;
        IF @nemcon_state = 'U' OR UNIX_TIMESTAMP(SYSDATE(6)) - @nemcon_waits >= IF(@@innodb_lock_wait_timeout > 3600, 50, @@innodb_lock_wait_timeout) THEN
          SELECT MAX(CONCAT('transaction ', LOWER(HEX(b.gtrid)), ' of application ', b.application, ', begun ', UNIX_TIMESTAMP() - b.since DIV 1000, ' s ago'))
            INTO @nemcon_whose FROM nemcon_branch b WHERE b.tx = @nemcon_guard;
          SET @nemcon_whose = LEFT(CONCAT(IF(@nemcon_state = 'U', 'being undone: ', 'not decided yet: '), IFNULL(REPLACE(REPLACE(@nemcon_whose, ' of application ', ' of '), ', begun ', ', '), 'a younger transaction'), ': ', what), 128);
          SIGNAL SQLSTATE '40001' SET MYSQL_ERRNO = 1205, MESSAGE_TEXT = @nemcon_whose;
        END IF;
        SET @nemcon_waited = 1;
        IF UNIX_TIMESTAMP(SYSDATE(6)) - @nemcon_waits < 0.1 THEN
          DO SLEEP(LEAST(0.05, 0.002 + (UNIX_TIMESTAMP(SYSDATE(6)) - @nemcon_waits) / 20));
        ELSE BEGIN
          DECLARE CONTINUE HANDLER FOR 1235 DO SLEEP(0.02);
          DO GET_LOCK(CONCAT('nemcon wait ', CRC32(DATABASE()), ' ', CONNECTION_ID(), ' ', @nemcon_guard), 0), SLEEP(GREATEST(0.02, LEAST(0.05, 0.002 + (UNIX_TIMESTAMP(SYSDATE(6)) - @nemcon_waits) / 20))), RELEASE_LOCK(CONCAT('nemcon wait ', CRC32(DATABASE()), ' ', CONNECTION_ID(), ' ', @nemcon_guard));
          SET @nemcon_waits = IF(IS_USED_LOCK(CONCAT('nemcon cancel ', CONNECTION_ID())) IS NULL, @nemcon_waits, 0);
        END; END IF;
      END WHILE;
    END IF;
  END IF;
END
;;
LOCK TABLES `account` WRITE
;;
DROP TRIGGER IF EXISTS `nemcon_bi_account`
;;
CREATE TRIGGER `nemcon_bi_account` BEFORE INSERT ON `account` FOR EACH ROW
BEGIN
  SET @nemcon_me = IF(@nemcon_capture IS NULL, NULL, (SELECT MAX(n.number) FROM nemcon_number n WHERE n.server = @@server_id AND n.connection = CONNECTION_ID()));
  SET NEW.nemcon_tx = IF(@nemcon_capture = 1, -@nemcon_me, NULL);
END
;;
DROP TRIGGER IF EXISTS `nemcon_bu_account`
;;
CREATE TRIGGER `nemcon_bu_account` BEFORE UPDATE ON `account` FOR EACH ROW
BEGIN
  DECLARE EXIT HANDLER FOR 1054, 1305
    IF @nemcon_capture IS NOT NULL OR EXISTS (SELECT 1 FROM nemcon_branch b FORCE INDEX (state) WHERE b.state IN ('V', 'U') LOCK IN SHARE MODE) THEN
      SIGNAL SQLSTATE '42S22' SET MYSQL_ERRNO = 1054, MESSAGE_TEXT = 'run nemcon undo install: a column was dropped or renamed in table account or a related one, or routines are missing';
    END IF;
  IF @nemcon_capture IS NOT NULL OR OLD.nemcon_tx IS NOT NULL THEN
    CALL nemcon_guard_row(OLD.nemcon_tx, CONCAT('row ', CONCAT_WS(', ', CONCAT('id=', IFNULL(LEFT(OLD.`id`, 60), 'NULL'))), ' of account'));
    BEGIN
      DECLARE EXIT HANDLER FOR 1054 IF @nemcon_capture IS NOT NULL THEN RESIGNAL; END IF;
      IF NOT (NEW.`id` <=> OLD.`id` AND NEW.`balance` <=> OLD.`balance`) THEN
        SET NEW.nemcon_tx = IF(@nemcon_capture = 1, IF(OLD.nemcon_tx = -@nemcon_me, -@nemcon_me, @nemcon_me), NULL);
      END IF;
    END;
    IF (@nemcon_capture = 1 OR @nemcon_capture = 2 AND NOT (@nemcon_restores <=> 1)) AND (@nemcon_capture = 2 OR ABS(NEW.nemcon_tx) = @nemcon_me) THEN
      INSERT INTO `nemcon_image_account` (tx, seq, op, `old_id`, `old_balance`, `new_id`, `new_balance`)
        VALUES (@nemcon_me, UUID_SHORT(), 'U', OLD.`id`, OLD.`balance`, NEW.`id`, NEW.`balance`);
      SET @nemcon_changed_1 = 1, @nemcon_images = @nemcon_images + (@nemcon_capture = 1);
    END IF;
  END IF;
  IF NOT (OLD.`id` <=> NEW.`id`) THEN
    IF @nemcon_capture IS NOT NULL THEN
      INSERT INTO `nemcon_gone_1_b8be2b6a` VALUES (OLD.`id`, @nemcon_me) ON DUPLICATE KEY UPDATE nemcon_tx = @nemcon_me;
    END IF;
    SET @nemcon_guard = NULL;
    BEGIN
      DECLARE EXIT HANDLER FOR 1062 SELECT nemcon_tx INTO @nemcon_guard FROM `nemcon_gone_1_b8be2b6a` WHERE `nemcon_gone_1_b8be2b6a`.`id` = NEW.`id` FOR UPDATE;
      INSERT INTO `nemcon_gone_1_b8be2b6a` VALUES (NEW.`id`, 0);
      DELETE FROM `nemcon_gone_1_b8be2b6a` WHERE `nemcon_gone_1_b8be2b6a`.`id` = NEW.`id`;
    END;
    IF @nemcon_guard <> IF(@nemcon_capture IS NULL, 0, IFNULL(@nemcon_me, 0)) THEN CALL nemcon_await(CONCAT('key ', LEFT(CONCAT_WS(', ', LEFT(NEW.`id`, 60)), 60), ' of account')); END IF;
  END IF;
END
;;
DROP TRIGGER IF EXISTS `nemcon_bd_account`
;;
CREATE TRIGGER `nemcon_bd_account` BEFORE DELETE ON `account` FOR EACH ROW
BEGIN
  DECLARE EXIT HANDLER FOR 1054, 1305
    IF @nemcon_capture IS NOT NULL OR EXISTS (SELECT 1 FROM nemcon_branch b FORCE INDEX (state) WHERE b.state IN ('V', 'U') LOCK IN SHARE MODE) THEN
      SIGNAL SQLSTATE '42S22' SET MYSQL_ERRNO = 1054, MESSAGE_TEXT = 'run nemcon undo install: a column was dropped or renamed in table account or a related one, or routines are missing';
    END IF;
  IF @nemcon_capture IS NOT NULL OR OLD.nemcon_tx IS NOT NULL THEN
    CALL nemcon_guard_row(OLD.nemcon_tx, CONCAT('row ', CONCAT_WS(', ', CONCAT('id=', IFNULL(LEFT(OLD.`id`, 60), 'NULL'))), ' of account'));
  END IF;
END
;;
DROP TRIGGER IF EXISTS `nemcon_ai_account`
;;
CREATE TRIGGER `nemcon_ai_account` AFTER INSERT ON `account` FOR EACH ROW
BEGIN
  DECLARE EXIT HANDLER FOR 1054, 1305
    IF @nemcon_capture IS NOT NULL OR EXISTS (SELECT 1 FROM nemcon_branch b FORCE INDEX (state) WHERE b.state IN ('V', 'U') LOCK IN SHARE MODE) THEN
      SIGNAL SQLSTATE '42S22' SET MYSQL_ERRNO = 1054, MESSAGE_TEXT = 'run nemcon undo install: a column was dropped or renamed in table account or a related one, or routines are missing';
    END IF;
  IF (@nemcon_capture = 1 OR @nemcon_capture = 2 AND NOT (@nemcon_restores <=> 1)) THEN
    IF @nemcon_intent IS NOT NULL THEN CALL nemcon_require_open(); END IF;
    INSERT INTO `nemcon_image_account` (tx, seq, op, `new_id`, `new_balance`)
      VALUES (@nemcon_me, UUID_SHORT(), 'I', NEW.`id`, NEW.`balance`);
    SET @nemcon_changed_1 = 1, @nemcon_images = @nemcon_images + (@nemcon_capture = 1);
  END IF;
  SET @nemcon_guard = NULL;
  BEGIN
    DECLARE EXIT HANDLER FOR 1062 SELECT nemcon_tx INTO @nemcon_guard FROM `nemcon_gone_1_b8be2b6a` WHERE `nemcon_gone_1_b8be2b6a`.`id` = NEW.`id` FOR UPDATE;
    INSERT INTO `nemcon_gone_1_b8be2b6a` VALUES (NEW.`id`, 0);
    DELETE FROM `nemcon_gone_1_b8be2b6a` WHERE `nemcon_gone_1_b8be2b6a`.`id` = NEW.`id`;
  END;
  IF @nemcon_guard <> IF(@nemcon_capture IS NULL, 0, IFNULL(@nemcon_me, 0)) THEN CALL nemcon_await(CONCAT('key ', LEFT(CONCAT_WS(', ', LEFT(NEW.`id`, 60)), 60), ' of account')); END IF;
END
;;
DROP TRIGGER IF EXISTS `nemcon_au_account`
;;
DROP TRIGGER IF EXISTS `nemcon_ad_account`
;;
CREATE TRIGGER `nemcon_ad_account` AFTER DELETE ON `account` FOR EACH ROW
BEGIN
  DECLARE EXIT HANDLER FOR 1054, 1305
    IF @nemcon_capture IS NOT NULL OR EXISTS (SELECT 1 FROM nemcon_branch b FORCE INDEX (state) WHERE b.state IN ('V', 'U') LOCK IN SHARE MODE) THEN
      SIGNAL SQLSTATE '42S22' SET MYSQL_ERRNO = 1054, MESSAGE_TEXT = 'run nemcon undo install: a column was dropped or renamed in table account or a related one, or routines are missing';
    END IF;
  IF @nemcon_capture IS NOT NULL THEN
    IF (@nemcon_capture = 1 OR @nemcon_capture = 2 AND NOT (@nemcon_restores <=> 1)) THEN
      INSERT INTO `nemcon_image_account` (tx, seq, op, `old_id`, `old_balance`)
        VALUES (@nemcon_me, UUID_SHORT(), 'D', OLD.`id`, OLD.`balance`);
      SET @nemcon_changed_1 = 1, @nemcon_images = @nemcon_images + (@nemcon_capture = 1);
    END IF;
    INSERT INTO `nemcon_gone_1_b8be2b6a` VALUES (OLD.`id`, @nemcon_me) ON DUPLICATE KEY UPDATE nemcon_tx = @nemcon_me;
  END IF;
END
;;
UNLOCK TABLES
;;
DROP PROCEDURE IF EXISTS `nemcon_undo_account`
;;
CREATE PROCEDURE `nemcon_undo_account` (IN of_tx BIGINT, IN of_seq BIGINT UNSIGNED, OUT problem TEXT CHARACTER SET utf8mb4)
  MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE nemcon_op CHAR(1);
  DECLARE `old_id` int;
  DECLARE `old_balance` bigint;
  DECLARE `new_id` int;
  DECLARE `new_balance` bigint;
  DECLARE difference, failure TEXT CHARACTER SET utf8mb4;
  DECLARE as_before BOOLEAN DEFAULT FALSE;
  DECLARE CONTINUE HANDLER FOR NOT FOUND BEGIN END;
  SELECT i.op, i.`old_id`, i.`old_balance`, i.`new_id`, i.`new_balance` INTO nemcon_op, `old_id`, `old_balance`, `new_id`, `new_balance` FROM `nemcon_image_account` i WHERE i.tx = of_tx AND i.seq = of_seq;
  BEGIN
    DECLARE EXIT HANDLER FOR 1020, 1205, 1213, 1021, 1030, 1037, 1038, 1041, 1114, 1197, 1206, 1047, 1290, 1836, 1053, 1317, 1927, 1969 RESIGNAL;
    DECLARE EXIT HANDLER FOR SQLEXCEPTION GET DIAGNOSTICS CONDITION 1 failure = MESSAGE_TEXT;
    IF nemcon_op <> 'D' THEN
      SET difference = IF(nemcon_op = 'I', NULL, 'it is gone');
      SELECT CONCAT_WS('; ', IF(`new_id` IS NULL OR `account`.`id` <=> `new_id`, NULL, CONCAT('id is ', IFNULL(LEFT(`account`.`id`, 60), 'NULL'), ', the branch had left ', IFNULL(LEFT(`new_id`, 60), 'NULL'), ' and found ', IFNULL(LEFT(`old_id`, 60), 'NULL'))),
        IF(`new_balance` IS NULL OR `account`.`balance` <=> `new_balance`, NULL, CONCAT('balance is ', IFNULL(LEFT(`account`.`balance`, 60), 'NULL'), ', the branch had left ', IFNULL(LEFT(`new_balance`, 60), 'NULL'), ' and found ', IFNULL(LEFT(`old_balance`, 60), 'NULL'))))
        INTO difference FROM `account` WHERE `account`.`id` = `new_id` FOR UPDATE;
    END IF;
    IF nemcon_op <> 'I' AND IFNULL(difference, '-') <> '' OR nemcon_op = 'U' AND NOT (`new_id` <=> `old_id`) THEN -- another row may have got what was meant for this one
      SELECT `account`.`id` <=> `old_id` AND `account`.`balance` <=> `old_balance` INTO as_before FROM `account` WHERE `account`.`id` = `old_id` FOR UPDATE;
    END IF;
    IF difference IS NULL AND nemcon_op = 'I' OR as_before THEN -- IGNORE has left it as it was, after its triggers had run
      SET difference = '';
    ELSEIF IFNULL(difference, '') = '' THEN
      SET @nemcon_restores = 1, @nemcon_of = of_tx, @nemcon_seq = of_seq;
      CASE nemcon_op
      WHEN 'I' THEN
        DELETE FROM `account` WHERE `account`.`id` = `new_id`;
      WHEN 'U' THEN
        UPDATE `account` SET `id` = `old_id`, `balance` = `old_balance` WHERE `account`.`id` = `new_id`;
      ELSE
        INSERT INTO `account` (`id`, `balance`) VALUES (`old_id`, `old_balance`);
      END CASE;
      IF nemcon_op = 'I' THEN
        SELECT 'it is still there after it was deleted' INTO failure FROM `account` WHERE `account`.`id` = `new_id` FOR UPDATE;
      ELSE
        SET failure = 'it is missing after it was written';
        SELECT CONCAT_WS('; ', IF(`account`.`id` <=> `old_id`, NULL, CONCAT('id is ', IFNULL(LEFT(`account`.`id`, 60), 'NULL'), ' instead of ', IFNULL(LEFT(`old_id`, 60), 'NULL'))),
          IF(`account`.`balance` <=> `old_balance`, NULL, CONCAT('balance is ', IFNULL(LEFT(`account`.`balance`, 60), 'NULL'), ' instead of ', IFNULL(LEFT(`old_balance`, 60), 'NULL'))))
          INTO failure FROM `account` WHERE `account`.`id` = `old_id` FOR UPDATE;
      END IF;
    END IF;
  END;
  SET @nemcon_restores = NULL;
  IF failure <> '' THEN
    SET difference = CONCAT('not restored: ', failure, CASE nemcon_op WHEN 'I' THEN '' WHEN 'U' THEN '' ELSE '' END);
  END IF;
  SET problem = IF(difference <> '', CONCAT('account', ' | ', CONCAT_WS(', ', CONCAT('id=', IFNULL(LEFT(IFNULL(`new_id`, `old_id`), 60), 'NULL'))), ' | ', difference, IF(nemcon_op = 'I', '', CONCAT('; its old values: ', CONCAT_WS(', ', CONCAT('id=', IFNULL(LEFT(`old_id`, 60), 'NULL')), CONCAT('balance=', IFNULL(LEFT(`old_balance`, 60), 'NULL')))))), NULL);
END
;;
DROP PROCEDURE IF EXISTS `nemcon_prune_account`
;;
CREATE PROCEDURE `nemcon_prune_account` (IN me BIGINT) MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE of_seq BIGINT UNSIGNED;
  DECLARE skipped CURSOR FOR SELECT i.seq FROM `nemcon_image_account` i WHERE i.tx = me AND i.op <> 'I' AND (
    SELECT NOT (ABS(t.nemcon_tx) <=> me) AND t.`id` <=> i.`old_id` AND t.`balance` <=> i.`old_balance`
      FROM `account` t WHERE t.`id` = i.`old_id` LOCK IN SHARE MODE);
  DECLARE EXIT HANDLER FOR NOT FOUND BEGIN END;
  OPEN skipped;
  LOOP
    FETCH skipped INTO of_seq;
    DELETE FROM `nemcon_image_account` WHERE tx = me AND seq = of_seq;
  END LOOP;
END
;;
CREATE OR REPLACE SQL SECURITY DEFINER VIEW `nemcon_settled_account` AS
  SELECT t.`id`, t.`balance` FROM `account` t
    WHERE t.nemcon_tx IS NULL OR NOT EXISTS (SELECT 1 FROM nemcon_branch b WHERE b.tx = ABS(t.nemcon_tx) AND b.state IN ('V', 'U') AND b.place <> b.tx)
  UNION ALL
  SELECT i.`old_id` AS `id`, i.`old_balance` AS `balance` FROM nemcon_branch b JOIN `nemcon_image_account` i ON i.tx = b.tx
    WHERE b.state IN ('V', 'U') AND b.place <> b.tx AND i.op <> 'I'
      AND NOT EXISTS (SELECT 1 FROM `nemcon_image_account` earlier WHERE earlier.tx = i.tx AND earlier.seq < i.seq AND earlier.`new_id` = i.`old_id`)
;;
CREATE OR REPLACE SQL SECURITY DEFINER VIEW nemcon_branches AS
  SELECT gtrid, bqual, state, place, application, since, shipped, tx FROM nemcon_branch
;;
CREATE OR REPLACE SQL SECURITY DEFINER VIEW nemcon_images AS
  SELECT 1 AS number, tx, seq, op FROM `nemcon_image_account`
;;
DROP FUNCTION IF EXISTS nemcon_holders
;;
CREATE FUNCTION nemcon_holders () RETURNS VARCHAR(400) CHARACTER SET utf8mb4 READS SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE who VARCHAR(300) CHARACTER SET utf8mb4;
  DECLARE EXIT HANDLER FOR SQLEXCEPTION RETURN 'another transaction holds a row that is needed; GRANT PROCESS to the definer of this procedure to see which';
  SELECT GROUP_CONCAT('connection ', t.trx_mysql_thread_id, ' of ', IFNULL(p.USER, '?'), ', since ', TIMESTAMPDIFF(SECOND, t.trx_started, NOW()), ' s' ORDER BY t.trx_started SEPARATOR '; ')
    INTO who FROM information_schema.INNODB_TRX t LEFT JOIN information_schema.PROCESSLIST p ON p.ID = t.trx_mysql_thread_id
    WHERE t.trx_rows_locked > 0 AND t.trx_mysql_thread_id <> CONNECTION_ID();
  RETURN LEFT(CONCAT('another transaction holds a row that is needed', IFNULL(CONCAT(', one of: ', who), '')), 400);
END
;;
DROP PROCEDURE IF EXISTS nemcon_restore
;;
CREATE PROCEDURE nemcon_restore (IN of_tx BIGINT, IN me BIGINT, IN leave_changed BOOLEAN, INOUT left_alone LONGTEXT CHARACTER SET utf8mb4)
  MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE of_seq, started BIGINT UNSIGNED;
  DECLARE of_number INT;
  DECLARE caused INT DEFAULT 0;
  DECLARE problem TEXT CHARACTER SET utf8mb4;
  DECLARE capture_before INT DEFAULT @nemcon_capture;
  DECLARE keys_before INT DEFAULT @@foreign_key_checks;
  DECLARE zone_before VARCHAR(64) DEFAULT @@time_zone;
  DECLARE changes CURSOR FOR SELECT number, seq FROM nemcon_images WHERE tx = of_tx ORDER BY seq DESC;
  DECLARE CONTINUE HANDLER FOR NOT FOUND BEGIN END;
  DECLARE EXIT HANDLER FOR SQLEXCEPTION
  BEGIN
    SET @nemcon_capture = capture_before, @nemcon_undoing = NULL, @nemcon_restores = NULL, SESSION time_zone = zone_before, SESSION foreign_key_checks = keys_before;
    RESIGNAL;
  END;
  SET @nemcon_capture = NULL, @nemcon_undoing = 1, SESSION time_zone = '+00:00', SESSION foreign_key_checks = 0;
  OPEN changes;
  each_change: LOOP
    SET of_number = NULL, caused = caused + 1;
    IF @nemcon_capture = 2 AND started IS NOT NULL THEN
      SELECT number, seq INTO of_number, of_seq FROM nemcon_images WHERE tx = me AND seq > started ORDER BY seq DESC LIMIT 1;
    END IF;
    IF of_number IS NULL THEN
      FETCH changes INTO of_number, of_seq;
      IF of_number IS NULL THEN LEAVE each_change; END IF;
      SET caused = 0, started = UUID_SHORT();
    END IF;
    IF leave_changed THEN SAVEPOINT nemcon_change; END IF;
    IF caused > 1000000 THEN
      SELECT CONCAT(MAX(g.name), ' | ? | not restored: the triggers of the application fire each other without end'), NULL
        INTO problem, started FROM nemcon_guarded_table g WHERE g.number = of_number;
    ELSE
      CASE of_number
      WHEN 1 THEN CALL `nemcon_undo_account`(IF(caused > 0, me, of_tx), of_seq, problem);
      END CASE;
    END IF;
    IF problem IS NOT NULL AND leave_changed THEN
      ROLLBACK TO SAVEPOINT nemcon_change;
      SET left_alone = CONCAT(left_alone, REPLACE(REPLACE(problem, '\r', ' '), '\n', ' '), '\n');
    ELSEIF problem IS NOT NULL THEN
      SET @nemcon_problem = problem, problem = LEFT(problem, 500);
      SET problem = LEFT(problem, 128); SIGNAL SQLSTATE 'NU001' SET MYSQL_ERRNO = 30301, MESSAGE_TEXT = problem;
    END IF;
    IF caused > 0 THEN
      CASE of_number
      WHEN 1 THEN DELETE FROM `nemcon_image_account` WHERE tx = me AND seq = of_seq;
      END CASE;
    END IF;
  END LOOP;
  CLOSE changes;
  SET @nemcon_capture = capture_before, @nemcon_undoing = NULL, @nemcon_restores = NULL, SESSION time_zone = zone_before, SESSION foreign_key_checks = keys_before;
END
;;
DROP PROCEDURE IF EXISTS nemcon_undo
;;
CREATE PROCEDURE nemcon_undo (IN the_gtrid VARBINARY(28), IN the_bqual VARBINARY(12), IN leave_changed BOOLEAN)
  MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE of_tx, me BIGINT;
  DECLARE of_state CHAR(1);
  DECLARE missing, of_images INT DEFAULT 0;
  DECLARE why, left_alone LONGTEXT CHARACTER SET utf8mb4 DEFAULT '';
  DECLARE code INT;
  DECLARE wait_before INT DEFAULT @@innodb_lock_wait_timeout;
  DECLARE CONTINUE HANDLER FOR NOT FOUND BEGIN END;
  DECLARE EXIT HANDLER FOR SQLEXCEPTION
  BEGIN
    GET DIAGNOSTICS CONDITION 1 code = MYSQL_ERRNO;
    ROLLBACK;
    SET SESSION innodb_lock_wait_timeout = wait_before;
    SAVEPOINT nemcon;
    IF code = 1205 THEN
      SET why = nemcon_holders();
      SET why = LEFT(why, 128); RESIGNAL SET MESSAGE_TEXT = why;
    END IF;
    RESIGNAL;
  END;
  IF CAST(@@GLOBAL.read_only AS CHAR) NOT IN ('0', 'OFF') THEN SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 1290, MESSAGE_TEXT = 'the server is read-only (read_only is ON), so the undo log cannot be changed'; END IF;
  SET @nemcon_problem = NULL, SESSION innodb_lock_wait_timeout = 2;
  ROLLBACK;
  SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
  START TRANSACTION;
  SELECT tx, state INTO of_tx, of_state FROM nemcon_branch WHERE gtrid = the_gtrid AND bqual = the_bqual FOR UPDATE;
  IF of_tx IS NULL THEN
    REPLACE INTO nemcon_number (server, connection) VALUES (@@server_id, CONNECTION_ID()); INSERT IGNORE INTO nemcon_branch (tx, gtrid, bqual, state, place, application, since, shipped)
      VALUES ((SELECT MAX(n.number) FROM nemcon_number n WHERE n.server = @@server_id AND n.connection = CONNECTION_ID()), the_gtrid, the_bqual, 'R', 0, '', UNIX_TIMESTAMP(SYSDATE(3)) * 1000, 2);
    IF ROW_COUNT() = 0 THEN -- it has voted at this moment
      SELECT tx, state INTO of_tx, of_state FROM nemcon_branch WHERE gtrid = the_gtrid AND bqual = the_bqual FOR UPDATE;
    END IF;
  END IF;
  IF of_state IN ('V', 'U') THEN -- first of all whoever waits for its rows is told to let them go
    UPDATE nemcon_branch SET state = 'U', worker = CONNECTION_ID() WHERE tx = of_tx;
    REPLACE INTO nemcon_number (server, connection) VALUES (@@server_id, CONNECTION_ID()); BEGIN
      DECLARE EXIT HANDLER FOR 1205
      BEGIN
        IF @@innodb_rollback_on_timeout THEN RESIGNAL; END IF;
        INSERT INTO nemcon_news (behind, ended) VALUES ((SELECT MAX(n.number) FROM nemcon_number n WHERE n.server = @@server_id AND n.connection = CONNECTION_ID()), CONCAT(' ', of_tx, '=U'));
      END;
      INSERT INTO nemcon_news (behind, ended) VALUES ((SELECT MAX(n.number) FROM nemcon_number n WHERE n.server = @@server_id AND n.connection = CONNECTION_ID()), CONCAT(' ', of_tx, '=U'));
    END;
    COMMIT;
    START TRANSACTION;
    INSERT INTO nemcon_told (number) VALUES (LAST_INSERT_ID() * 16777216);
    ROLLBACK;
    COMMIT; -- without auto-commit even the sequence has begun a transaction
    SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
    START TRANSACTION;
    REPLACE INTO nemcon_number (server, connection) VALUES (@@server_id, CONNECTION_ID()); SET me = (SELECT MAX(n.number) FROM nemcon_number n WHERE n.server = @@server_id AND n.connection = CONNECTION_ID());
    SET of_state = NULL;
    SELECT state INTO of_state FROM nemcon_branch WHERE tx = of_tx AND worker = CONNECTION_ID() FOR UPDATE;
    IF IFNULL(of_state, '') <> 'U' THEN
      SIGNAL SQLSTATE '40001' SET MESSAGE_TEXT = 'another connection undoes this branch at the same time';
    END IF;
    SELECT IFNULL(MAX(images), 0) - (SELECT COUNT(*) FROM nemcon_images i WHERE i.tx = of_tx), MAX(images) INTO missing, of_images FROM nemcon_branch WHERE tx = of_tx;
    IF missing > 0 THEN
      SET why = CONCAT('nemcon_images | tx=', of_tx, ' | ', missing, ' of ', of_images, ' images are gone, so not all can be taken back');
      IF NOT leave_changed THEN SET why = LEFT(why, 128); SIGNAL SQLSTATE 'NU001' SET MYSQL_ERRNO = 30301, MESSAGE_TEXT = why; END IF;
      SET left_alone = CONCAT(why, '\n');
    END IF;
    CALL nemcon_restore(of_tx, me, leave_changed, left_alone);
    DELETE FROM `nemcon_image_account` WHERE tx IN (of_tx, me);
    DELETE FROM `nemcon_gone_1_b8be2b6a` WHERE nemcon_tx IN (of_tx, me);
    UPDATE nemcon_branch SET state = 'R', worker = NULL, shipped = 2 WHERE tx = of_tx;
    SET of_state = 'R';
  END IF;
  COMMIT;
  SET SESSION innodb_lock_wait_timeout = wait_before;
  SAVEPOINT nemcon;
  SELECT IFNULL(of_state, 'R') AS state, left_alone;
END
;;
DROP PROCEDURE IF EXISTS nemcon_join
;;
CREATE PROCEDURE nemcon_join () MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  IF CAST(@@GLOBAL.read_only AS CHAR) NOT IN ('0', 'OFF') THEN SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 1290, MESSAGE_TEXT = 'the server is read-only (read_only is ON), so the undo log cannot be changed'; END IF;
  REPLACE INTO nemcon_number (server, connection) VALUES (@@server_id, CONNECTION_ID()); SET @nemcon_capture = IF((SELECT MAX(n.number) FROM nemcon_number n WHERE n.server = @@server_id AND n.connection = CONNECTION_ID()) > 0, 1, NULL), @nemcon_silent = NULL, @nemcon_images = 0, @nemcon_intent = NULL;
  COMMIT;
  SET autocommit = 0;
  SAVEPOINT nemcon;
END
;;
DROP PROCEDURE IF EXISTS nemcon_leave
;;
CREATE PROCEDURE nemcon_leave () SQL SECURITY DEFINER
BEGIN
  SET @nemcon_capture = NULL, @nemcon_silent = NULL, @nemcon_intent = NULL;
  SET autocommit = 1;
END
;;
DROP PROCEDURE IF EXISTS nemcon_vote
;;
CREATE PROCEDURE nemcon_vote (IN the_gtrid VARBINARY(28), IN the_bqual VARBINARY(12), IN how TINYINT)
  MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE me BIGINT DEFAULT (SELECT MAX(n.number) FROM nemcon_number n WHERE n.server = @@server_id AND n.connection = CONNECTION_ID());
  DECLARE images_now INT DEFAULT 0;
  DECLARE EXIT HANDLER FOR 1062 SIGNAL SQLSTATE '40000'
    SET MYSQL_ERRNO = 30302, MESSAGE_TEXT = 'the branch was undone before it voted';
  DECLARE EXIT HANDLER FOR 1305 SIGNAL SQLSTATE '2D000'
    SET MYSQL_ERRNO = 30304, MESSAGE_TEXT = 'a statement has committed or rolled back the work before its end; look for COMMIT and DDL in routines';
  IF @nemcon_silent = 1 AND how <> 1 THEN
    SIGNAL SQLSTATE '25000' SET MYSQL_ERRNO = 30303,
      MESSAGE_TEXT = 'nemcon.undo.firstDecides is set, so nothing is kept of what it did, and its commit would have to decide: without locks, and in o';
  END IF;
  IF IFNULL(@nemcon_capture, @nemcon_silent) IS NULL OR me IS NULL THEN
    SIGNAL SQLSTATE '25000' SET MYSQL_ERRNO = 30303,
      MESSAGE_TEXT = 'the session has lost its variables, so its work was not captured; let nothing reset it between the pool and the server';
  END IF;
  IF CAST(@@GLOBAL.read_only AS CHAR) NOT IN ('0', 'OFF') THEN SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 1290, MESSAGE_TEXT = 'the server is read-only (read_only is ON), so the undo log cannot be changed'; END IF;
  RELEASE SAVEPOINT nemcon;
  IF how = 2 AND @nemcon_images IS NOT NULL THEN
    SET images_now = @nemcon_images;
  ELSEIF how <> 1 THEN
    IF @nemcon_changed_1 IS NOT NULL THEN
      CALL `nemcon_prune_account`(me);
      SELECT images_now + COUNT(*), NULL INTO images_now, @nemcon_changed_1 FROM `nemcon_image_account` i WHERE i.tx = me;
    END IF;
  END IF;
  IF @nemcon_intent = me THEN
    CALL nemcon_require_open();
    REPLACE INTO nemcon_number (server, connection) VALUES (@@server_id, CONNECTION_ID()); UPDATE nemcon_branch SET state = IF(how = 1, 'O', 'V'), place = (SELECT MAX(n.number) FROM nemcon_number n WHERE n.server = @@server_id AND n.connection = CONNECTION_ID()), since = UNIX_TIMESTAMP(SYSDATE(3)) * 1000, images = images_now WHERE tx = me;
    DELETE FROM nemcon_news WHERE number = -me;
  ELSE
    REPLACE INTO nemcon_number (server, connection) VALUES (@@server_id, CONNECTION_ID()); INSERT INTO nemcon_branch (tx, gtrid, bqual, state, place, application, since, images, shipped)
      VALUES (me, the_gtrid, the_bqual, IF(how = 1, 'O', 'V'), (SELECT MAX(n.number) FROM nemcon_number n WHERE n.server = @@server_id AND n.connection = CONNECTION_ID()), SUBSTRING_INDEX(USER(), '@', 1), UNIX_TIMESTAMP(SYSDATE(3)) * 1000, images_now, IF(@nemcon_silent = 1, 2, 0));
  END IF;
  IF how <> 1 THEN
    INSERT INTO nemcon_news (number, behind) VALUES (-me, (SELECT MAX(n.number) FROM nemcon_number n WHERE n.server = @@server_id AND n.connection = CONNECTION_ID()));
  END IF;
  COMMIT;
  SAVEPOINT nemcon;
  SET @nemcon_images = 0, @nemcon_intent = NULL;
  IF @nemcon_waited IS NOT NULL THEN
    SELECT @nemcon_waited AS nemcon_waited;
    SET @nemcon_waited = NULL;
  END IF;
END
;;
DROP PROCEDURE IF EXISTS nemcon_rollback
;;
CREATE PROCEDURE nemcon_rollback (IN the_gtrid VARBINARY(28), IN the_bqual VARBINARY(12))
  MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE me BIGINT DEFAULT (SELECT MAX(n.number) FROM nemcon_number n WHERE n.server = @@server_id AND n.connection = CONNECTION_ID());
  DECLARE ended BOOLEAN DEFAULT FALSE;
  DECLARE has_intent BOOLEAN DEFAULT @nemcon_intent = me;
  BEGIN
    DECLARE EXIT HANDLER FOR 1305 SET ended = TRUE;
    RELEASE SAVEPOINT nemcon;
  END;
  ROLLBACK;
  SET @nemcon_intent = NULL;
  IF ended THEN
    SET autocommit = 0;
  END IF;
  IF ended AND has_intent THEN
    CALL nemcon_undo(the_gtrid, the_bqual, FALSE);
    REPLACE INTO nemcon_number (server, connection) VALUES (@@server_id, CONNECTION_ID()); DO (SELECT MAX(n.number) FROM nemcon_number n WHERE n.server = @@server_id AND n.connection = CONNECTION_ID()); -- the next branch needs a number that no row has
  ELSEIF ended AND EXISTS (SELECT 1 FROM nemcon_images WHERE tx = me) THEN
    REPLACE INTO nemcon_number (server, connection) VALUES (@@server_id, CONNECTION_ID()); INSERT INTO nemcon_branch (tx, gtrid, bqual, state, place, application, since)
      VALUES (me, the_gtrid, the_bqual, 'V', (SELECT MAX(n.number) FROM nemcon_number n WHERE n.server = @@server_id AND n.connection = CONNECTION_ID()), SUBSTRING_INDEX(USER(), '@', 1), UNIX_TIMESTAMP(SYSDATE(3)) * 1000);
    INSERT INTO nemcon_news (number, behind) VALUES (-me, (SELECT MAX(n.number) FROM nemcon_number n WHERE n.server = @@server_id AND n.connection = CONNECTION_ID()));
    COMMIT;
    CALL nemcon_undo(the_gtrid, the_bqual, FALSE);
  END IF;
  COMMIT;
  SAVEPOINT nemcon;
  SET @nemcon_images = 0;
END
;;
DROP PROCEDURE IF EXISTS nemcon_record_intent
;;
CREATE PROCEDURE nemcon_record_intent (IN the_gtrid VARBINARY(28), IN the_bqual VARBINARY(12))
  MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE me BIGINT DEFAULT (SELECT MAX(n.number) FROM nemcon_number n WHERE n.server = @@server_id AND n.connection = CONNECTION_ID());
  DECLARE EXIT HANDLER FOR 1062 SIGNAL SQLSTATE '40000'
    SET MYSQL_ERRNO = 30302, MESSAGE_TEXT = 'the branch was undone before it voted';
  IF CAST(@@GLOBAL.read_only AS CHAR) NOT IN ('0', 'OFF') THEN SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 1290, MESSAGE_TEXT = 'the server is read-only (read_only is ON), so the undo log cannot be changed'; END IF;
  IF @nemcon_capture = 1 AND NOT (@nemcon_intent <=> me) THEN
    INSERT INTO nemcon_branch (tx, gtrid, bqual, state, place, application, since)
      VALUES (me, the_gtrid, the_bqual, 'V', me, SUBSTRING_INDEX(USER(), '@', 1), UNIX_TIMESTAMP(SYSDATE(3)) * 1000);
    INSERT INTO nemcon_news (number, behind) VALUES (-me, (SELECT MAX(n.number) FROM nemcon_number n WHERE n.server = @@server_id AND n.connection = CONNECTION_ID()));
    SET @nemcon_intent = me;
  END IF;
END
;;
DROP PROCEDURE IF EXISTS nemcon_commit
;;
CREATE PROCEDURE nemcon_commit (IN branches MEDIUMBLOB) MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE at, done INT DEFAULT 0;
  DECLARE of_gtrid VARBINARY(28);
  DECLARE of_bqual VARBINARY(12);
  DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN ROLLBACK; RESIGNAL; END;
  IF CAST(@@GLOBAL.read_only AS CHAR) NOT IN ('0', 'OFF') THEN SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 1290, MESSAGE_TEXT = 'the server is read-only (read_only is ON), so the undo log cannot be changed'; END IF;
  IF @nemcon_commits IS NULL THEN -- a connection that does nothing else
    SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED;
    SET SESSION innodb_lock_wait_timeout = 1, @nemcon_commits = 1;
  END IF;
  START TRANSACTION;
  SET @nemcon_ended = '';
  WHILE at < LENGTH(branches) DO
    SET of_gtrid = SUBSTRING(branches, at + 1, 28), of_bqual = SUBSTRING(branches, at + 29, 12);
    SELECT MAX(CONCAT(' ', tx, '=C')) INTO @nemcon_one FROM nemcon_branch FORCE INDEX (branch) WHERE gtrid = of_gtrid AND bqual = of_bqual AND state = 'V' FOR UPDATE;
    SET @nemcon_ended = CONCAT(@nemcon_ended, IFNULL(@nemcon_one, ''));
    UPDATE nemcon_branch FORCE INDEX (branch) SET state = 'C' WHERE gtrid = of_gtrid AND bqual = of_bqual AND state = 'V';
    SET done = done + ROW_COUNT(), at = at + 40;
  END WHILE;
  IF done > 0 THEN
    REPLACE INTO nemcon_number (server, connection) VALUES (@@server_id, CONNECTION_ID()); BEGIN
      DECLARE EXIT HANDLER FOR 1205
      BEGIN
        IF @@innodb_rollback_on_timeout THEN RESIGNAL; END IF;
        INSERT INTO nemcon_news (behind, ended) VALUES ((SELECT MAX(n.number) FROM nemcon_number n WHERE n.server = @@server_id AND n.connection = CONNECTION_ID()), @nemcon_ended);
      END;
      INSERT INTO nemcon_news (behind, ended) VALUES ((SELECT MAX(n.number) FROM nemcon_number n WHERE n.server = @@server_id AND n.connection = CONNECTION_ID()), @nemcon_ended);
    END;
    COMMIT;
    START TRANSACTION;
    INSERT INTO nemcon_told (number) VALUES (LAST_INSERT_ID() * 16777216);
    ROLLBACK;
  END IF;
  COMMIT;
  SELECT done;
END
;;
DROP PROCEDURE IF EXISTS nemcon_forget
;;
CREATE PROCEDURE nemcon_forget (IN branches MEDIUMBLOB) MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE at INT DEFAULT 0;
  DECLARE of_tx BIGINT;
  DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN ROLLBACK; RESIGNAL; END;
  IF CAST(@@GLOBAL.read_only AS CHAR) NOT IN ('0', 'OFF') THEN SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 1290, MESSAGE_TEXT = 'the server is read-only (read_only is ON), so the undo log cannot be changed'; END IF;
  SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
  START TRANSACTION;
  WHILE at < LENGTH(branches) DO
    SELECT MAX(tx) INTO of_tx FROM nemcon_branch
      WHERE gtrid = SUBSTRING(branches, at + 1, 28) AND bqual = SUBSTRING(branches, at + 29, 12);
    DELETE FROM nemcon_branch WHERE tx = of_tx;
    DELETE FROM nemcon_news WHERE number = -of_tx;
    SET at = at + 40;
  END WHILE;
  COMMIT;
END
;;
DROP PROCEDURE IF EXISTS nemcon_clean
;;
CREATE PROCEDURE nemcon_clean (IN branches_max INT) MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE done, now_ms, newest, highest, settled, settled_behind BIGINT DEFAULT 0;
  DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN ROLLBACK; RESIGNAL; END;
  IF CAST(@@GLOBAL.read_only AS CHAR) NOT IN ('0', 'OFF') THEN SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 1290, MESSAGE_TEXT = 'the server is read-only (read_only is ON), so the undo log cannot be changed'; END IF;
  SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
  START TRANSACTION;
  SET now_ms = UNIX_TIMESTAMP(SYSDATE(3)) * 1000;
  BEGIN
    DECLARE no_more BOOLEAN DEFAULT FALSE;
    DECLARE kept_tx BIGINT;
    DECLARE kept_rows CURSOR FOR SELECT DISTINCT k.nemcon_tx AS tx FROM `nemcon_gone_1_b8be2b6a` k LEFT JOIN nemcon_branch b ON b.tx = k.nemcon_tx AND b.state IN ('V', 'U') WHERE b.tx IS NULL LIMIT branches_max;
    DECLARE CONTINUE HANDLER FOR NOT FOUND SET no_more = TRUE;
    OPEN kept_rows;
    each_kept: LOOP
    FETCH kept_rows INTO kept_tx;
    IF no_more THEN LEAVE each_kept; END IF;
    BEGIN
      DECLARE EXIT HANDLER FOR 1205 IF @@innodb_rollback_on_timeout THEN RESIGNAL; END IF;
      SET SESSION innodb_lock_wait_timeout = 1; DELETE FROM `nemcon_gone_1_b8be2b6a` WHERE nemcon_tx = kept_tx;
      SET done = done + 1;
    END;
  END LOOP; CLOSE kept_rows; END;
  COMMIT; SET TRANSACTION ISOLATION LEVEL READ COMMITTED; START TRANSACTION;
  SELECT MAX(last.since), MAX(last.place) INTO newest, highest FROM (
    (SELECT since, place FROM nemcon_branch WHERE shipped = 0 ORDER BY place DESC LIMIT 1) UNION ALL
    (SELECT since, place FROM nemcon_branch WHERE shipped = 1 ORDER BY place DESC LIMIT 1) UNION ALL
    (SELECT since, place FROM nemcon_branch WHERE shipped = 2 ORDER BY place DESC LIMIT 1)) last;
  BEGIN
  DECLARE no_more BOOLEAN DEFAULT FALSE;
  DECLARE old_tx, old_place BIGINT;
  DECLARE old_rows CURSOR FOR SELECT b.tx, b.place FROM (
      (SELECT * FROM nemcon_branch WHERE shipped = 1 ORDER BY place LIMIT branches_max) UNION ALL
      (SELECT * FROM nemcon_branch WHERE shipped = 0 ORDER BY place LIMIT branches_max)) b JOIN nemcon_redo r
      WHERE b.state IN ('C', 'O') AND b.since < now_ms - r.keep_ms AND b.since < newest - 60000
        AND (b.shipped = 1 OR r.shipping_until < now_ms - r.keep_ms)
      ORDER BY b.place LIMIT branches_max;
  DECLARE CONTINUE HANDLER FOR NOT FOUND SET no_more = TRUE;
  OPEN old_rows;
  each_old: LOOP
  FETCH old_rows INTO old_tx, old_place;
  IF no_more THEN LEAVE each_old; END IF;
    DELETE FROM `nemcon_image_account` WHERE tx = old_tx;
    UPDATE nemcon_branch SET shipped = 2 WHERE tx = old_tx;
    UPDATE nemcon_redo SET floor = GREATEST(floor, old_place);
    SET done = done + 1;
  END LOOP; CLOSE old_rows; END;
  BEGIN
  DECLARE no_more BOOLEAN DEFAULT FALSE;
  DECLARE late_tx BIGINT;
  DECLARE late_rows CURSOR FOR SELECT tx FROM nemcon_branch
      WHERE shipped = 2 AND state IN ('R', 'O') AND since < now_ms - 3600000 AND (place < highest OR place = 0) LIMIT branches_max;
  DECLARE CONTINUE HANDLER FOR NOT FOUND SET no_more = TRUE;
  OPEN late_rows;
  each_late: LOOP
  FETCH late_rows INTO late_tx;
  IF no_more THEN LEAVE each_late; END IF;
    DELETE FROM nemcon_branch WHERE tx = late_tx;
    DELETE FROM nemcon_news WHERE number = -late_tx;
    SET done = done + 1;
  END LOOP; CLOSE late_rows; END;
  BEGIN
    DECLARE no_more BOOLEAN DEFAULT FALSE;
    DECLARE ended_tx BIGINT;
    DECLARE ended_rows CURSOR FOR SELECT v.tx FROM (SELECT -number AS tx FROM nemcon_news WHERE number < 0 ORDER BY number DESC LIMIT branches_max) v LEFT JOIN nemcon_branch b ON b.tx = v.tx
      WHERE b.tx IS NULL OR b.state NOT IN ('V', 'U') AND b.since < now_ms - 3600000;
    DECLARE CONTINUE HANDLER FOR NOT FOUND SET no_more = TRUE;
    OPEN ended_rows;
    each_ended: LOOP
    FETCH ended_rows INTO ended_tx;
    IF no_more THEN LEAVE each_ended; END IF;
    DELETE FROM nemcon_news WHERE number = -ended_tx;
    SET done = done + 1;
  END LOOP; CLOSE ended_rows; END;
  INSERT INTO nemcon_told () VALUES (); SET settled = (CAST(LAST_INSERT_ID() DIV 16777216 AS SIGNED) + 1) - 10 * 20;
  SET settled_behind = (SELECT behind FROM nemcon_news WHERE number = settled);
  BEGIN
    DECLARE no_more BOOLEAN DEFAULT FALSE;
    DECLARE undecided_tx BIGINT;
    DECLARE undecided_rows CURSOR FOR SELECT b.tx FROM nemcon_branch b JOIN nemcon_news v ON v.number = -b.tx WHERE b.state IN ('V', 'U') AND v.behind < settled_behind LIMIT branches_max;
    DECLARE CONTINUE HANDLER FOR NOT FOUND SET no_more = TRUE;
    OPEN undecided_rows;
    each_undecided: LOOP
    FETCH undecided_rows INTO undecided_tx;
    IF no_more THEN LEAVE each_undecided; END IF;
    BEGIN
      DECLARE EXIT HANDLER FOR 1205 IF @@innodb_rollback_on_timeout THEN RESIGNAL; END IF; -- somebody waits for it
      SET SESSION innodb_lock_wait_timeout = 1; UPDATE nemcon_news SET behind = settled_behind WHERE number = -undecided_tx;
    END;
  END LOOP; CLOSE undecided_rows; END;
  DELETE FROM nemcon_news WHERE number > 0 AND number < LEAST(settled, (SELECT * FROM (SELECT MIN(number) FROM nemcon_news WHERE number > 0) first) + branches_max)
    AND at < NOW() - INTERVAL 2 HOUR;BEGIN
    DECLARE EXIT HANDLER FOR 1205 IF @@innodb_rollback_on_timeout THEN RESIGNAL; END IF; -- a transaction that has waited is still open
    DELETE FROM nemcon_told WHERE number = LAST_INSERT_ID(); -- which this cleaning has drawn
    SET SESSION innodb_lock_wait_timeout = 1; DELETE FROM nemcon_told WHERE number < settled * 16777216;
  END;
  BEGIN
    DECLARE no_more BOOLEAN DEFAULT FALSE;
    DECLARE gone_connection BIGINT;
    DECLARE gone_rows CURSOR FOR SELECT n.connection FROM nemcon_number n LEFT JOIN information_schema.PROCESSLIST p ON p.ID = n.connection WHERE n.server = @@server_id AND n.at < NOW() - INTERVAL 1 DAY AND p.ID IS NULL AND EXISTS (SELECT 1 FROM information_schema.USER_PRIVILEGES WHERE PRIVILEGE_TYPE = 'PROCESS' AND REPLACE(GRANTEE, '''', '') = CURRENT_USER()) LIMIT branches_max;
    DECLARE CONTINUE HANDLER FOR NOT FOUND SET no_more = TRUE;
    OPEN gone_rows;
    each_gone: LOOP
    FETCH gone_rows INTO gone_connection;
    IF no_more THEN LEAVE each_gone; END IF;
    DELETE FROM nemcon_number WHERE server = @@server_id AND connection = gone_connection;
  END LOOP; CLOSE gone_rows; END;
  COMMIT;
  SELECT LEAST(done, branches_max) AS done;
END
;;
DROP PROCEDURE IF EXISTS nemcon_backlog
;;
CREATE PROCEDURE nemcon_backlog () READS SQL DATA SQL SECURITY DEFINER
  SELECT COUNT(*), IFNULL(UNIX_TIMESTAMP(SYSDATE(3)) * 1000 - MIN(since), 0), (SELECT COUNT(DISTINCT nemcon_tx) FROM `nemcon_gone_1_b8be2b6a`)
    FROM nemcon_branch WHERE state IN ('V', 'U')
;;
DROP PROCEDURE IF EXISTS nemcon_reaching
;;
CREATE PROCEDURE nemcon_reaching (OUT written MEDIUMTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin, OUT called MEDIUMTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin)
  READS SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE new_ones, earlier, any_name, called_name MEDIUMTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
  DECLARE length_before BIGINT DEFAULT @@group_concat_max_len;
  DECLARE EXIT HANDLER FOR SQLEXCEPTION, SQLWARNING SET written = NULL, called = NULL, SESSION group_concat_max_len = length_before;
  SET SESSION group_concat_max_len = 16000000;
  SELECT GROUP_CONCAT(d.TABLE_NAME SEPARATOR '|') INTO new_ones FROM (SELECT t.TABLE_NAME FROM information_schema.TABLES t WHERE t.TABLE_SCHEMA = DATABASE() AND t.TABLE_TYPE IN ('BASE TABLE', 'SYSTEM VERSIONED')
  AND (t.TABLE_NAME NOT LIKE 'nemcon\\_%' OR t.TABLE_NAME = 'nemcon_outbox')
  AND NOT EXISTS (SELECT 1 FROM nemcon_guarded_table g WHERE g.name = t.TABLE_NAME)
  AND NOT EXISTS (SELECT 1 FROM nemcon_left_out l WHERE l.name = t.TABLE_NAME)) d;
  SELECT CONCAT_WS('|', new_ones, GROUP_CONCAT(DISTINCT r.REFERENCED_TABLE_NAME SEPARATOR '|')) INTO new_ones FROM information_schema.REFERENTIAL_CONSTRAINTS r
    WHERE r.CONSTRAINT_SCHEMA = DATABASE() AND LOCATE(CONCAT('|', r.TABLE_NAME, '|'), CONCAT('|', new_ones, '|')) > 0;
  SET written = new_ones, called = 'execute';
  REPEAT
    SET earlier = CONCAT(written, '|', called);
    IF earlier NOT REGEXP '^[A-Za-z0-9_]+([|][A-Za-z0-9_]+)*$' THEN SIGNAL SQLSTATE '45000'; END IF;
    SET any_name = CONCAT('(?i)(?<![a-z_])(', earlier, ')(?![a-z0-9_])'), called_name = CONCAT('(?i)(?<![a-z_])(', called, ')(?![a-z0-9_])');
    SET called = CONCAT_WS('|', 'execute',
      (SELECT GROUP_CONCAT(ROUTINE_NAME ORDER BY ROUTINE_NAME SEPARATOR '|') FROM information_schema.ROUTINES
        WHERE ROUTINE_SCHEMA NOT IN ('sys', 'mysql') AND ROUTINE_NAME NOT LIKE 'nemcon\\_%' AND (IFNULL(ROUTINE_DEFINITION, '') = '' OR CONVERT(ROUTINE_DEFINITION USING utf8mb4) COLLATE utf8mb4_bin REGEXP any_name)),
      (SELECT GROUP_CONCAT(TABLE_NAME ORDER BY TABLE_NAME SEPARATOR '|') FROM information_schema.VIEWS
        WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME NOT LIKE 'nemcon\\_%' AND (IFNULL(VIEW_DEFINITION, '') = '' OR CONVERT(VIEW_DEFINITION USING utf8mb4) COLLATE utf8mb4_bin REGEXP called_name)));
    SET written = CONCAT_WS('|', new_ones,
      (SELECT GROUP_CONCAT(TABLE_NAME ORDER BY TABLE_NAME SEPARATOR '|') FROM information_schema.VIEWS
        WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME NOT LIKE 'nemcon\\_%' AND (IFNULL(VIEW_DEFINITION, '') = '' OR CONVERT(VIEW_DEFINITION USING utf8mb4) COLLATE utf8mb4_bin REGEXP any_name)),
      (SELECT GROUP_CONCAT(EVENT_OBJECT_TABLE ORDER BY EVENT_OBJECT_TABLE SEPARATOR '|') FROM information_schema.TRIGGERS
        WHERE EVENT_OBJECT_SCHEMA = DATABASE() AND TRIGGER_NAME NOT LIKE 'nemcon\\_%' AND (IFNULL(ACTION_STATEMENT, '') = '' OR CONVERT(ACTION_STATEMENT USING utf8mb4) COLLATE utf8mb4_bin REGEXP any_name)));
  UNTIL LENGTH(earlier) >= LENGTH(CONCAT(written, '|', called)) END REPEAT;
  SET SESSION group_concat_max_len = length_before;
END
;;
DROP FUNCTION IF EXISTS nemcon_manifest
;;
CREATE FUNCTION nemcon_manifest (the_table VARCHAR(64) CHARACTER SET utf8mb3 COLLATE utf8mb3_bin) RETURNS CHAR(32) READS SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE columns_now, keys_now, parents_now, triggers_now CHAR(32);
  DECLARE length_before BIGINT DEFAULT @@group_concat_max_len;
  SET SESSION group_concat_max_len = 100000000;
  SELECT LEFT(SHA2(GROUP_CONCAT(COLUMN_NAME, ' ', COLUMN_TYPE, ' ', IFNULL(COLLATION_NAME, ''), ' ', IS_NULLABLE, IF(IFNULL(GENERATION_EXPRESSION, '') = '', 'NEVER', 'ALWAYS') ORDER BY ORDINAL_POSITION), 256), 32)
    INTO columns_now FROM information_schema.COLUMNS WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = the_table;
  SELECT LEFT(SHA2(GROUP_CONCAT(INDEX_NAME, ' ', COLUMN_NAME, ' ', IFNULL(SUB_PART, 0) ORDER BY INDEX_NAME, SEQ_IN_INDEX), 256), 32)
    INTO keys_now FROM information_schema.STATISTICS WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = the_table AND NON_UNIQUE = 0;
  SELECT LEFT(SHA2(GROUP_CONCAT(CONSTRAINT_NAME, ' ', REFERENCED_TABLE_NAME, ' ', UPDATE_RULE, DELETE_RULE ORDER BY CONSTRAINT_NAME), 256), 32)
    INTO parents_now FROM information_schema.REFERENTIAL_CONSTRAINTS WHERE CONSTRAINT_SCHEMA = DATABASE() AND TABLE_NAME = the_table;
  SELECT LEFT(SHA2(GROUP_CONCAT(TRIGGER_NAME, ' ', ACTION_TIMING, EVENT_MANIPULATION, ACTION_ORDER, IF(TRIGGER_NAME LIKE 'nemcon\\_%', ACTION_STATEMENT, REGEXP_REPLACE(ACTION_STATEMENT, '(--|#)[^\n]*|/[*](?s:.*?)[*]/|[[:space:]]+', ''))
      ORDER BY ACTION_TIMING, EVENT_MANIPULATION, ACTION_ORDER), 256), 32)
    INTO triggers_now FROM information_schema.TRIGGERS WHERE EVENT_OBJECT_SCHEMA = DATABASE() AND EVENT_OBJECT_TABLE = the_table;
  SET SESSION group_concat_max_len = length_before;
  RETURN LEFT(SHA2(CONCAT_WS(' ', columns_now, keys_now, parents_now, triggers_now), 256), 32);
END
;;
DROP PROCEDURE IF EXISTS nemcon_damage
;;
CREATE PROCEDURE nemcon_damage () COMMENT '954737ed' MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE new_tables, written, called MEDIUMTEXT CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;
  SELECT GROUP_CONCAT(d.TABLE_NAME SEPARATOR ', ') INTO new_tables FROM (SELECT t.TABLE_NAME FROM information_schema.TABLES t WHERE t.TABLE_SCHEMA = DATABASE() AND t.TABLE_TYPE IN ('BASE TABLE', 'SYSTEM VERSIONED')
  AND (t.TABLE_NAME NOT LIKE 'nemcon\\_%' OR t.TABLE_NAME = 'nemcon_outbox')
  AND NOT EXISTS (SELECT 1 FROM nemcon_guarded_table g WHERE g.name = t.TABLE_NAME)
  AND NOT EXISTS (SELECT 1 FROM nemcon_left_out l WHERE l.name = t.TABLE_NAME)) d;
  IF new_tables IS NOT NULL THEN
    CALL nemcon_reaching(written, called);
  END IF;
  SELECT IFNULL((SELECT GROUP_CONCAT(g.name COLLATE utf8mb4_bin SEPARATOR ', ') FROM nemcon_guarded_table g WHERE g.manifest <> nemcon_manifest(g.name)),
      IF(EXISTS (SELECT 1 FROM nemcon_left_out), (SELECT GROUP_CONCAT(DISTINCT l.name SEPARATOR ', ') FROM information_schema.REFERENTIAL_CONSTRAINTS r
  JOIN nemcon_left_out l ON BINARY l.name = BINARY r.TABLE_NAME
  JOIN nemcon_guarded_table g ON BINARY g.name = BINARY r.REFERENCED_TABLE_NAME
  WHERE r.CONSTRAINT_SCHEMA = DATABASE() AND r.UNIQUE_CONSTRAINT_SCHEMA = DATABASE()), NULL)),
    new_tables,
    NOT EXISTS (SELECT 1 FROM information_schema.ROUTINES r WHERE r.ROUTINE_TYPE <> 'PROCEDURE' AND r.ROUTINE_SCHEMA NOT IN ('sys', 'mysql') AND r.ROUTINE_NAME NOT LIKE 'nemcon\\_%'),
    written, called;
  COMMIT;
  SAVEPOINT nemcon;
END
;;
DELETE FROM nemcon_left_out
;;
DELETE FROM nemcon_guarded_table WHERE name NOT IN ('', 'account')
;;
REPLACE INTO nemcon_guarded_table (number, name, image, capture, manifest) VALUES (1, 'account', 'nemcon_image_account', 'UNDO', nemcon_manifest('account'))
