SET SESSION sql_mode = 'STRICT_ALL_TABLES,NO_AUTO_VALUE_ON_ZERO,ALLOW_INVALID_DATES'
;;
CREATE SEQUENCE IF NOT EXISTS nemcon_number INCREMENT BY 0 CACHE 1000 ENGINE=InnoDB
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
ALTER TABLE nemcon_redo ADD COLUMN IF NOT EXISTS log_id VARCHAR(120) CHARACTER SET utf8mb4 NULL, ADD COLUMN IF NOT EXISTS first_number BIGINT NULL
;;
UPDATE nemcon_redo SET first_number = UNIX_TIMESTAMP(SYSDATE(6)) * 10000000, log_id = CONCAT(LEFT(SHA2(CONCAT(UUID(), RAND()), 256), 16), ' of ', CONCAT(LEFT(@@hostname, 60), ':', @@port, '/', LEFT(SHA2(CONCAT_WS(' ', @@hostname, @@port, @@datadir, (SELECT MAX(VARIABLE_VALUE) FROM information_schema.GLOBAL_VARIABLES WHERE VARIABLE_NAME = 'SERVER_UID')), 256), 8))) WHERE log_id IS NULL
;;
SET @nemcon_first = (SELECT first_number FROM nemcon_redo)
;;
EXECUTE IMMEDIATE CONCAT('DO SETVAL(nemcon_number, ', @nemcon_first, ')')
;;
CREATE SEQUENCE IF NOT EXISTS nemcon_told INCREMENT BY 0 CACHE 1000 ENGINE=InnoDB
;;
CREATE TABLE IF NOT EXISTS nemcon_news (
  number BIGINT NOT NULL AUTO_INCREMENT PRIMARY KEY,
  behind BIGINT NOT NULL,
  ended MEDIUMTEXT CHARACTER SET ascii COLLATE ascii_bin NULL,
  at TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP
) ENGINE=InnoDB
;;
INSERT IGNORE INTO nemcon_news (number, behind) SELECT next_not_cached_value, 0 FROM nemcon_told
;;
CREATE TABLE IF NOT EXISTS nemcon_left_out (name VARCHAR(64) CHARACTER SET utf8mb4 COLLATE utf8mb4_bin NOT NULL PRIMARY KEY) ENGINE=InnoDB
;;
ALTER TABLE `person` ADD COLUMN IF NOT EXISTS nemcon_tx BIGINT INVISIBLE DEFAULT NULL
;;
CREATE TABLE IF NOT EXISTS `nemcon_image_person` (
  tx BIGINT NOT NULL,
  seq BIGINT UNSIGNED NOT NULL,
  op CHAR(1) NOT NULL,
  `old_id` int(11) NULL,
  `old_mail` varchar(50) CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci NULL,
  `new_id` int(11) NULL,
  `new_mail` varchar(50) CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci NULL,
  PRIMARY KEY (tx, seq)
) ENGINE=InnoDB
;;
CREATE TABLE IF NOT EXISTS `nemcon_gone_1_8d99534b` (`id` int(11) NOT NULL, nemcon_tx BIGINT NOT NULL, PRIMARY KEY (`id`), KEY (nemcon_tx)) ENGINE=InnoDB
;;
CREATE TABLE IF NOT EXISTS `nemcon_gone_1_12614ef5` (`mail` varchar(50) CHARACTER SET utf8mb4 COLLATE utf8mb4_general_ci NOT NULL, nemcon_tx BIGINT NOT NULL, PRIMARY KEY (`mail`), KEY (nemcon_tx)) ENGINE=InnoDB
;;
CREATE TABLE IF NOT EXISTS `nemcon_left_1_8d99534b` (`id` int(11) NOT NULL, nemcon_tx BIGINT NOT NULL, PRIMARY KEY (`id`, nemcon_tx), KEY (nemcon_tx)) ENGINE=InnoDB
;;
CREATE TABLE IF NOT EXISTS `nemcon_pin_1` (`id` int(11), FOREIGN KEY (`id`) REFERENCES `person` (`id`)) ENGINE=InnoDB
;;
ALTER TABLE `pet` ADD COLUMN IF NOT EXISTS nemcon_tx BIGINT INVISIBLE DEFAULT NULL
;;
CREATE TABLE IF NOT EXISTS `nemcon_image_pet` (
  tx BIGINT NOT NULL,
  seq BIGINT UNSIGNED NOT NULL,
  op CHAR(1) NOT NULL,
  `old_id` int(11) NULL,
  `old_owner` int(11) NULL,
  `old_changed` timestamp(6) NULL,
  `new_id` int(11) NULL,
  `new_owner` int(11) NULL,
  `new_changed` timestamp(6) NULL,
  PRIMARY KEY (tx, seq)
) ENGINE=InnoDB
;;
CREATE TABLE IF NOT EXISTS `nemcon_gone_2_8d99534b` (`id` int(11) NOT NULL, nemcon_tx BIGINT NOT NULL, PRIMARY KEY (`id`), KEY (nemcon_tx)) ENGINE=InnoDB
;;
CREATE TABLE IF NOT EXISTS `nemcon_pin_2` (`id` int(11), FOREIGN KEY (`id`) REFERENCES `pet` (`id`)) ENGINE=InnoDB
;;
CREATE OR REPLACE TRIGGER `nemcon_bi_person` BEFORE INSERT ON `person` FOR EACH ROW
BEGIN
  SET @nemcon_me = IF(@nemcon_capture IS NULL, NULL, LASTVAL(nemcon_number));
  SET NEW.nemcon_tx = IF(@nemcon_capture = 1, -@nemcon_me, NULL);
END
;;
CREATE OR REPLACE TRIGGER `nemcon_bu_person` BEFORE UPDATE ON `person` FOR EACH ROW
BEGIN
  SET @nemcon_me = IF(@nemcon_capture IS NULL, NULL, LASTVAL(nemcon_number));
  IF OLD.nemcon_tx IS NOT NULL AND NOT ABS(OLD.nemcon_tx) <=> @nemcon_me THEN
    SET @nemcon_guard = ABS(OLD.nemcon_tx);
    SET @nemcon_state = NULL;
    IF @@transaction_isolation <> 'SERIALIZABLE' THEN -- there even a plain read would lock
      SELECT MAX(IF(b.state = 'U' AND b.worker = CONNECTION_ID(), 'R', b.state)) INTO @nemcon_state FROM nemcon_branch b WHERE b.tx = @nemcon_guard;
    END IF;
    IF IFNULL(@nemcon_state, 'V') IN ('V', 'U') THEN -- or so it was when this transaction began
      SET @nemcon_waits = UNIX_TIMESTAMP(SYSDATE(6));
      SELECT MAX(n.behind), 0 INTO @nemcon_behind, @nemcon_known FROM nemcon_news n WHERE n.number = -@nemcon_guard LOCK IN SHARE MODE;
      look: WHILE @nemcon_behind IS NOT NULL DO -- else it never voted, or is over for long
        SELECT t.next_not_cached_value - 1 INTO @nemcon_told FROM nemcon_told t;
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
          SET @nemcon_whose = LEFT(CONCAT(CONCAT('row ', CONCAT_WS(', ', CONCAT('id=', IFNULL(LEFT(OLD.`id`, 60), 'NULL'))), ' of person'), ' belongs to ', IFNULL(@nemcon_whose, 'a transaction younger than this one'),
            IF(@nemcon_state = 'U', ', which is being undone', ', which is not decided yet'), '; try again'), 300);
          SIGNAL SQLSTATE '40001' SET MYSQL_ERRNO = 1205, MESSAGE_TEXT = @nemcon_whose;
        END IF;
        SET @nemcon_waited = 1;
        DO SLEEP(0.002);
      END WHILE;
    END IF;
  END IF;
  IF NOT (NEW.`id` <=> OLD.`id` AND BINARY NEW.`mail` <=> BINARY OLD.`mail`) THEN
    SET NEW.nemcon_tx = IF(@nemcon_capture = 1, IF(OLD.nemcon_tx = -@nemcon_me OR NOT (NEW.`id` <=> OLD.`id`), -@nemcon_me, @nemcon_me), NULL);
  END IF;
  IF @nemcon_capture IS NOT NULL AND (@nemcon_capture = 2 OR ABS(NEW.nemcon_tx) = @nemcon_me) THEN
    INSERT INTO `nemcon_image_person` (tx, seq, op, `old_id`, `old_mail`, `new_id`, `new_mail`)
      VALUES (@nemcon_me, UUID_SHORT(), 'U', OLD.`id`, OLD.`mail`, NEW.`id`, NEW.`mail`);
    SET @nemcon_changed_1 = 1, @nemcon_images = @nemcon_images + (@nemcon_capture = 1);
  END IF;
  IF NOT (OLD.`id` <=> NEW.`id`) OR NOT (OLD.`mail` <=> NEW.`mail`) THEN
    IF @nemcon_capture IS NOT NULL THEN
      IF NOT (OLD.`id` <=> NEW.`id`) THEN
        INSERT INTO `nemcon_gone_1_8d99534b` VALUES (OLD.`id`, @nemcon_me) ON DUPLICATE KEY UPDATE nemcon_tx = @nemcon_me;
      END IF;
      IF NOT (OLD.`mail` <=> NEW.`mail`) AND OLD.`mail` IS NOT NULL THEN
        INSERT INTO `nemcon_gone_1_12614ef5` VALUES (OLD.`mail`, @nemcon_me) ON DUPLICATE KEY UPDATE nemcon_tx = @nemcon_me;
      END IF;
    END IF;
    SET @nemcon_look = 0, @nemcon_below = NULL;
    WHILE @nemcon_look < 2 DO
      SET @nemcon_look = @nemcon_look + 1, @nemcon_guard = NULL;
      CASE @nemcon_look
      WHEN 1 THEN
        IF NOT (OLD.`id` <=> NEW.`id`) THEN BEGIN
          DECLARE EXIT HANDLER FOR 1062
            SELECT nemcon_tx, CONCAT('key ', LEFT(CONCAT_WS(', ', LEFT(NEW.`id`, 60)), 60), ' of person') INTO @nemcon_guard, @nemcon_what FROM `nemcon_gone_1_8d99534b` WHERE `nemcon_gone_1_8d99534b`.`id` = NEW.`id` FOR UPDATE;
          INSERT INTO `nemcon_gone_1_8d99534b` VALUES (NEW.`id`, 0);
          DELETE FROM `nemcon_gone_1_8d99534b` WHERE `nemcon_gone_1_8d99534b`.`id` = NEW.`id`;
        END; ELSE BEGIN END; END IF;
      WHEN 2 THEN
        IF NOT (OLD.`mail` <=> NEW.`mail`) AND NEW.`mail` IS NOT NULL THEN BEGIN
          DECLARE EXIT HANDLER FOR 1062
            SELECT nemcon_tx, CONCAT('key ', LEFT(CONCAT_WS(', ', LEFT(CONVERT(NEW.`mail` USING utf8mb4), 60)), 60), ' of person') INTO @nemcon_guard, @nemcon_what FROM `nemcon_gone_1_12614ef5` WHERE `nemcon_gone_1_12614ef5`.`mail` = NEW.`mail` FOR UPDATE;
          INSERT INTO `nemcon_gone_1_12614ef5` VALUES (NEW.`mail`, 0);
          DELETE FROM `nemcon_gone_1_12614ef5` WHERE `nemcon_gone_1_12614ef5`.`mail` = NEW.`mail`;
        END; ELSE BEGIN END; END IF;
      END CASE;
      IF @nemcon_guard <> IFNULL(@nemcon_me, 0) THEN
        SET @nemcon_state = NULL;
        IF @@transaction_isolation <> 'SERIALIZABLE' THEN -- there even a plain read would lock
          SELECT MAX(IF(b.state = 'U' AND b.worker = CONNECTION_ID(), 'R', b.state)) INTO @nemcon_state FROM nemcon_branch b WHERE b.tx = @nemcon_guard;
        END IF;
        IF IFNULL(@nemcon_state, 'V') IN ('V', 'U') THEN -- or so it was when this transaction began
          SET @nemcon_waits = UNIX_TIMESTAMP(SYSDATE(6));
          SELECT MAX(n.behind), 0 INTO @nemcon_behind, @nemcon_known FROM nemcon_news n WHERE n.number = -@nemcon_guard LOCK IN SHARE MODE;
          look: WHILE @nemcon_behind IS NOT NULL DO -- else it never voted, or is over for long
            SELECT t.next_not_cached_value - 1 INTO @nemcon_told FROM nemcon_told t;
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
              SET @nemcon_whose = LEFT(CONCAT(@nemcon_what, ' belongs to ', IFNULL(@nemcon_whose, 'a transaction younger than this one'),
                IF(@nemcon_state = 'U', ', which is being undone', ', which is not decided yet'), '; try again'), 300);
              SIGNAL SQLSTATE '40001' SET MYSQL_ERRNO = 1205, MESSAGE_TEXT = @nemcon_whose;
            END IF;
            SET @nemcon_waited = 1;
            DO SLEEP(0.002);
          END WHILE;
        END IF;
      END IF;
    END WHILE;
  END IF;
END
;;
CREATE OR REPLACE TRIGGER `nemcon_bd_person` BEFORE DELETE ON `person` FOR EACH ROW
BEGIN
  SET @nemcon_me = IF(@nemcon_capture IS NULL, NULL, LASTVAL(nemcon_number));
  IF OLD.nemcon_tx IS NOT NULL AND NOT ABS(OLD.nemcon_tx) <=> @nemcon_me THEN
    SET @nemcon_guard = ABS(OLD.nemcon_tx);
    SET @nemcon_state = NULL;
    IF @@transaction_isolation <> 'SERIALIZABLE' THEN -- there even a plain read would lock
      SELECT MAX(IF(b.state = 'U' AND b.worker = CONNECTION_ID(), 'R', b.state)) INTO @nemcon_state FROM nemcon_branch b WHERE b.tx = @nemcon_guard;
    END IF;
    IF IFNULL(@nemcon_state, 'V') IN ('V', 'U') THEN -- or so it was when this transaction began
      SET @nemcon_waits = UNIX_TIMESTAMP(SYSDATE(6));
      SELECT MAX(n.behind), 0 INTO @nemcon_behind, @nemcon_known FROM nemcon_news n WHERE n.number = -@nemcon_guard LOCK IN SHARE MODE;
      look: WHILE @nemcon_behind IS NOT NULL DO -- else it never voted, or is over for long
        SELECT t.next_not_cached_value - 1 INTO @nemcon_told FROM nemcon_told t;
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
          SET @nemcon_whose = LEFT(CONCAT(CONCAT('row ', CONCAT_WS(', ', CONCAT('id=', IFNULL(LEFT(OLD.`id`, 60), 'NULL'))), ' of person'), ' belongs to ', IFNULL(@nemcon_whose, 'a transaction younger than this one'),
            IF(@nemcon_state = 'U', ', which is being undone', ', which is not decided yet'), '; try again'), 300);
          SIGNAL SQLSTATE '40001' SET MYSQL_ERRNO = 1205, MESSAGE_TEXT = @nemcon_whose;
        END IF;
        SET @nemcon_waited = 1;
        DO SLEEP(0.002);
      END WHILE;
    END IF;
  END IF;
END
;;
CREATE OR REPLACE TRIGGER `nemcon_ai_person` AFTER INSERT ON `person` FOR EACH ROW
BEGIN
  IF @nemcon_capture IS NOT NULL THEN
    INSERT INTO `nemcon_image_person` (tx, seq, op, `new_id`, `new_mail`)
      VALUES (@nemcon_me, UUID_SHORT(), 'I', NEW.`id`, NEW.`mail`);
    SET @nemcon_changed_1 = 1, @nemcon_images = @nemcon_images + (@nemcon_capture = 1);
  END IF;
  SET @nemcon_look = 0, @nemcon_below = NULL;
  WHILE @nemcon_look < 2 DO
    SET @nemcon_look = @nemcon_look + 1, @nemcon_guard = NULL;
    CASE @nemcon_look
    WHEN 1 THEN
      BEGIN
        DECLARE EXIT HANDLER FOR 1062
          SELECT nemcon_tx, CONCAT('key ', LEFT(CONCAT_WS(', ', LEFT(NEW.`id`, 60)), 60), ' of person') INTO @nemcon_guard, @nemcon_what FROM `nemcon_gone_1_8d99534b` WHERE `nemcon_gone_1_8d99534b`.`id` = NEW.`id` FOR UPDATE;
        INSERT INTO `nemcon_gone_1_8d99534b` VALUES (NEW.`id`, 0);
        DELETE FROM `nemcon_gone_1_8d99534b` WHERE `nemcon_gone_1_8d99534b`.`id` = NEW.`id`;
      END;
    WHEN 2 THEN
      IF NEW.`mail` IS NOT NULL THEN BEGIN
        DECLARE EXIT HANDLER FOR 1062
          SELECT nemcon_tx, CONCAT('key ', LEFT(CONCAT_WS(', ', LEFT(CONVERT(NEW.`mail` USING utf8mb4), 60)), 60), ' of person') INTO @nemcon_guard, @nemcon_what FROM `nemcon_gone_1_12614ef5` WHERE `nemcon_gone_1_12614ef5`.`mail` = NEW.`mail` FOR UPDATE;
        INSERT INTO `nemcon_gone_1_12614ef5` VALUES (NEW.`mail`, 0);
        DELETE FROM `nemcon_gone_1_12614ef5` WHERE `nemcon_gone_1_12614ef5`.`mail` = NEW.`mail`;
      END; ELSE BEGIN END; END IF;
    END CASE;
    IF @nemcon_guard <> IFNULL(@nemcon_me, 0) THEN
      SET @nemcon_state = NULL;
      IF @@transaction_isolation <> 'SERIALIZABLE' THEN -- there even a plain read would lock
        SELECT MAX(IF(b.state = 'U' AND b.worker = CONNECTION_ID(), 'R', b.state)) INTO @nemcon_state FROM nemcon_branch b WHERE b.tx = @nemcon_guard;
      END IF;
      IF IFNULL(@nemcon_state, 'V') IN ('V', 'U') THEN -- or so it was when this transaction began
        SET @nemcon_waits = UNIX_TIMESTAMP(SYSDATE(6));
        SELECT MAX(n.behind), 0 INTO @nemcon_behind, @nemcon_known FROM nemcon_news n WHERE n.number = -@nemcon_guard LOCK IN SHARE MODE;
        look: WHILE @nemcon_behind IS NOT NULL DO -- else it never voted, or is over for long
          SELECT t.next_not_cached_value - 1 INTO @nemcon_told FROM nemcon_told t;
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
            SET @nemcon_whose = LEFT(CONCAT(@nemcon_what, ' belongs to ', IFNULL(@nemcon_whose, 'a transaction younger than this one'),
              IF(@nemcon_state = 'U', ', which is being undone', ', which is not decided yet'), '; try again'), 300);
            SIGNAL SQLSTATE '40001' SET MYSQL_ERRNO = 1205, MESSAGE_TEXT = @nemcon_whose;
          END IF;
          SET @nemcon_waited = 1;
          DO SLEEP(0.002);
        END WHILE;
      END IF;
    END IF;
  END WHILE;
END
;;
CREATE OR REPLACE TRIGGER `nemcon_au_person` AFTER UPDATE ON `person` FOR EACH ROW
BEGIN
  IF NOT (NEW.`id` <=> OLD.`id`) THEN
    SET @nemcon_look = 0, @nemcon_below = NULL;
    WHILE @nemcon_look < 1 DO
      SET @nemcon_look = @nemcon_look + 1, @nemcon_guard = NULL;
      CASE @nemcon_look
      WHEN 1 THEN
        IF NOT (NEW.`id` <=> OLD.`id`) THEN
          SELECT MAX(k.nemcon_tx), 'a child of a row of person' INTO @nemcon_guard, @nemcon_what FROM `nemcon_left_1_8d99534b` k WHERE k.`id` = OLD.`id` AND k.nemcon_tx <> IFNULL(@nemcon_me, 0) AND k.nemcon_tx < IFNULL(@nemcon_below, 9223372036854775807) LOCK IN SHARE MODE;
          SET @nemcon_below = @nemcon_guard, @nemcon_look = IF(@nemcon_guard IS NULL, @nemcon_look, @nemcon_look - 1);
        END IF;
      END CASE;
      IF @nemcon_guard <> IFNULL(@nemcon_me, 0) THEN
        SET @nemcon_state = NULL;
        IF @@transaction_isolation <> 'SERIALIZABLE' THEN -- there even a plain read would lock
          SELECT MAX(IF(b.state = 'U' AND b.worker = CONNECTION_ID(), 'R', b.state)) INTO @nemcon_state FROM nemcon_branch b WHERE b.tx = @nemcon_guard;
        END IF;
        IF IFNULL(@nemcon_state, 'V') IN ('V', 'U') THEN -- or so it was when this transaction began
          SET @nemcon_waits = UNIX_TIMESTAMP(SYSDATE(6));
          SELECT MAX(n.behind), 0 INTO @nemcon_behind, @nemcon_known FROM nemcon_news n WHERE n.number = -@nemcon_guard LOCK IN SHARE MODE;
          look: WHILE @nemcon_behind IS NOT NULL DO -- else it never voted, or is over for long
            SELECT t.next_not_cached_value - 1 INTO @nemcon_told FROM nemcon_told t;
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
              SET @nemcon_whose = LEFT(CONCAT(@nemcon_what, ' belongs to ', IFNULL(@nemcon_whose, 'a transaction younger than this one'),
                IF(@nemcon_state = 'U', ', which is being undone', ', which is not decided yet'), '; try again'), 300);
              SIGNAL SQLSTATE '40001' SET MYSQL_ERRNO = 1205, MESSAGE_TEXT = @nemcon_whose;
            END IF;
            SET @nemcon_waited = 1;
            DO SLEEP(0.002);
          END WHILE;
        END IF;
      END IF;
    END WHILE;
  END IF;
END
;;
CREATE OR REPLACE TRIGGER `nemcon_ad_person` AFTER DELETE ON `person` FOR EACH ROW
BEGIN
  IF @nemcon_capture IS NOT NULL THEN
    INSERT INTO `nemcon_image_person` (tx, seq, op, `old_id`, `old_mail`)
      VALUES (@nemcon_me, UUID_SHORT(), 'D', OLD.`id`, OLD.`mail`);
    SET @nemcon_changed_1 = 1, @nemcon_images = @nemcon_images + (@nemcon_capture = 1);
  END IF;
  IF @nemcon_capture IS NOT NULL THEN
    INSERT INTO `nemcon_gone_1_8d99534b` VALUES (OLD.`id`, @nemcon_me) ON DUPLICATE KEY UPDATE nemcon_tx = @nemcon_me;
    IF OLD.`mail` IS NOT NULL THEN
      INSERT INTO `nemcon_gone_1_12614ef5` VALUES (OLD.`mail`, @nemcon_me) ON DUPLICATE KEY UPDATE nemcon_tx = @nemcon_me;
    END IF;
  END IF;
  SET @nemcon_look = 0, @nemcon_below = NULL;
  WHILE @nemcon_look < 1 DO
    SET @nemcon_look = @nemcon_look + 1, @nemcon_guard = NULL;
    CASE @nemcon_look
    WHEN 1 THEN
      SELECT MAX(k.nemcon_tx), 'a child of a row of person' INTO @nemcon_guard, @nemcon_what FROM `nemcon_left_1_8d99534b` k WHERE k.`id` = OLD.`id` AND k.nemcon_tx <> IFNULL(@nemcon_me, 0) AND k.nemcon_tx < IFNULL(@nemcon_below, 9223372036854775807) LOCK IN SHARE MODE;
      SET @nemcon_below = @nemcon_guard, @nemcon_look = IF(@nemcon_guard IS NULL, @nemcon_look, @nemcon_look - 1);
    END CASE;
    IF @nemcon_guard <> IFNULL(@nemcon_me, 0) THEN
      SET @nemcon_state = NULL;
      IF @@transaction_isolation <> 'SERIALIZABLE' THEN -- there even a plain read would lock
        SELECT MAX(IF(b.state = 'U' AND b.worker = CONNECTION_ID(), 'R', b.state)) INTO @nemcon_state FROM nemcon_branch b WHERE b.tx = @nemcon_guard;
      END IF;
      IF IFNULL(@nemcon_state, 'V') IN ('V', 'U') THEN -- or so it was when this transaction began
        SET @nemcon_waits = UNIX_TIMESTAMP(SYSDATE(6));
        SELECT MAX(n.behind), 0 INTO @nemcon_behind, @nemcon_known FROM nemcon_news n WHERE n.number = -@nemcon_guard LOCK IN SHARE MODE;
        look: WHILE @nemcon_behind IS NOT NULL DO -- else it never voted, or is over for long
          SELECT t.next_not_cached_value - 1 INTO @nemcon_told FROM nemcon_told t;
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
            SET @nemcon_whose = LEFT(CONCAT(@nemcon_what, ' belongs to ', IFNULL(@nemcon_whose, 'a transaction younger than this one'),
              IF(@nemcon_state = 'U', ', which is being undone', ', which is not decided yet'), '; try again'), 300);
            SIGNAL SQLSTATE '40001' SET MYSQL_ERRNO = 1205, MESSAGE_TEXT = @nemcon_whose;
          END IF;
          SET @nemcon_waited = 1;
          DO SLEEP(0.002);
        END WHILE;
      END IF;
    END IF;
  END WHILE;
END
;;
CREATE OR REPLACE PROCEDURE `nemcon_undo_person` (IN of_tx BIGINT, IN of_seq BIGINT UNSIGNED)
  MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE nemcon_image ROW TYPE OF `nemcon_image_person`;
  DECLARE difference TEXT CHARACTER SET utf8mb4;
  DECLARE as_before BOOLEAN DEFAULT FALSE;
  SELECT * INTO nemcon_image FROM `nemcon_image_person` i WHERE i.tx = of_tx AND i.seq = of_seq;
  IF nemcon_image.op <> 'D' THEN
    SET difference = IF(nemcon_image.op = 'I', NULL, 'it is gone');
    SELECT CONCAT_WS('; ', IF(nemcon_image.`new_id` IS NULL OR `person`.`id` <=> nemcon_image.`new_id`, NULL, CONCAT('id is ', IFNULL(LEFT(`person`.`id`, 60), 'NULL'), ', the branch had left ', IFNULL(LEFT(nemcon_image.`new_id`, 60), 'NULL'), ' and found ', IFNULL(LEFT(nemcon_image.`old_id`, 60), 'NULL'))),
        IF(BINARY `person`.`mail` <=> BINARY nemcon_image.`new_mail`, NULL, CONCAT('mail is ', IFNULL(LEFT(CONVERT(`person`.`mail` USING utf8mb4), 60), 'NULL'), ', the branch had left ', IFNULL(LEFT(CONVERT(nemcon_image.`new_mail` USING utf8mb4), 60), 'NULL'), ' and found ', IFNULL(LEFT(CONVERT(nemcon_image.`old_mail` USING utf8mb4), 60), 'NULL'))))
      INTO difference FROM `person` WHERE `person`.`id` = nemcon_image.`new_id` FOR UPDATE;
  END IF;
  IF nemcon_image.op <> 'I' AND IFNULL(difference, '-') <> '' OR nemcon_image.op = 'U' AND NOT (nemcon_image.`new_id` <=> nemcon_image.`old_id`) THEN -- another row may have got what was meant for this one
    SELECT `person`.`id` <=> nemcon_image.`old_id` AND BINARY `person`.`mail` <=> BINARY nemcon_image.`old_mail` INTO as_before FROM `person` WHERE `person`.`id` = nemcon_image.`old_id` FOR UPDATE;
  END IF;
  IF difference IS NULL AND nemcon_image.op = 'I' OR as_before THEN
    SET as_before = TRUE; -- IGNORE has left it as it was, after its triggers had run
  ELSE
    IF difference <> '' THEN
      SET difference = LEFT(CONCAT('person', ' | ', CONCAT_WS(', ', CONCAT('id=', LEFT(IFNULL(nemcon_image.`new_id`, nemcon_image.`old_id`), 60))), ' | ', difference), 500);
      SIGNAL SQLSTATE 'NU001' SET MYSQL_ERRNO = 30301, MESSAGE_TEXT = difference;
    END IF;
    SET @nemcon_restores = 1, @nemcon_of = of_tx, @nemcon_seq = of_seq;
    CASE nemcon_image.op
    WHEN 'I' THEN
      DELETE FROM `person` WHERE `person`.`id` = nemcon_image.`new_id`;
    WHEN 'U' THEN
      UPDATE `person` SET `id` = nemcon_image.`old_id`, `mail` = nemcon_image.`old_mail` WHERE `person`.`id` = nemcon_image.`new_id`;
    ELSE
      INSERT INTO `person` (`id`, `mail`) VALUES (nemcon_image.`old_id`, nemcon_image.`old_mail`);
    END CASE;
    SET @nemcon_restores = NULL;
  END IF;
END
;;
CREATE OR REPLACE TRIGGER `nemcon_bi_pet` BEFORE INSERT ON `pet` FOR EACH ROW
BEGIN
  SET @nemcon_me = IF(@nemcon_capture IS NULL, NULL, LASTVAL(nemcon_number));
  SET NEW.nemcon_tx = IF(@nemcon_capture = 1, -@nemcon_me, NULL);
END
;;
CREATE OR REPLACE TRIGGER `nemcon_bu_pet` BEFORE UPDATE ON `pet` FOR EACH ROW
BEGIN
  SET @nemcon_me = IF(@nemcon_capture IS NULL, NULL, LASTVAL(nemcon_number));
  IF OLD.nemcon_tx IS NOT NULL AND NOT ABS(OLD.nemcon_tx) <=> @nemcon_me THEN
    SET @nemcon_guard = ABS(OLD.nemcon_tx);
    SET @nemcon_state = NULL;
    IF @@transaction_isolation <> 'SERIALIZABLE' THEN -- there even a plain read would lock
      SELECT MAX(IF(b.state = 'U' AND b.worker = CONNECTION_ID(), 'R', b.state)) INTO @nemcon_state FROM nemcon_branch b WHERE b.tx = @nemcon_guard;
    END IF;
    IF IFNULL(@nemcon_state, 'V') IN ('V', 'U') THEN -- or so it was when this transaction began
      SET @nemcon_waits = UNIX_TIMESTAMP(SYSDATE(6));
      SELECT MAX(n.behind), 0 INTO @nemcon_behind, @nemcon_known FROM nemcon_news n WHERE n.number = -@nemcon_guard LOCK IN SHARE MODE;
      look: WHILE @nemcon_behind IS NOT NULL DO -- else it never voted, or is over for long
        SELECT t.next_not_cached_value - 1 INTO @nemcon_told FROM nemcon_told t;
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
          SET @nemcon_whose = LEFT(CONCAT(CONCAT('row ', CONCAT_WS(', ', CONCAT('id=', IFNULL(LEFT(OLD.`id`, 60), 'NULL'))), ' of pet'), ' belongs to ', IFNULL(@nemcon_whose, 'a transaction younger than this one'),
            IF(@nemcon_state = 'U', ', which is being undone', ', which is not decided yet'), '; try again'), 300);
          SIGNAL SQLSTATE '40001' SET MYSQL_ERRNO = 1205, MESSAGE_TEXT = @nemcon_whose;
        END IF;
        SET @nemcon_waited = 1;
        DO SLEEP(0.002);
      END WHILE;
    END IF;
  END IF;
  IF NOT (NEW.`id` <=> OLD.`id` AND NEW.`owner` <=> OLD.`owner`) OR @nemcon_capture IS NOT NULL AND NOT (NEW.`id` <=> OLD.`id` AND NEW.`owner` <=> OLD.`owner` AND NEW.`changed` <=> OLD.`changed`) THEN
    SET NEW.nemcon_tx = IF(@nemcon_capture = 1, IF(OLD.nemcon_tx = -@nemcon_me, -@nemcon_me, @nemcon_me), NULL);
  END IF;
  IF @nemcon_restores = 2 AND EXISTS (SELECT 1 FROM nemcon_branch b WHERE b.state = 'U' AND b.worker = CONNECTION_ID()) THEN
    BEGIN
      DECLARE nemcon_image ROW TYPE OF `nemcon_image_pet`;
      SELECT * INTO nemcon_image FROM `nemcon_image_pet` i WHERE i.tx = @nemcon_of AND i.seq = @nemcon_seq;
      SET NEW.`id` = nemcon_image.`old_id`, NEW.`owner` = nemcon_image.`old_owner`, NEW.`changed` = nemcon_image.`old_changed`;
    END;
  END IF;
  IF @nemcon_capture IS NOT NULL AND (@nemcon_capture = 2 OR ABS(NEW.nemcon_tx) = @nemcon_me) THEN
    INSERT INTO `nemcon_image_pet` (tx, seq, op, `old_id`, `old_owner`, `old_changed`, `new_id`, `new_owner`, `new_changed`)
      VALUES (@nemcon_me, UUID_SHORT(), 'U', OLD.`id`, OLD.`owner`, OLD.`changed`, NEW.`id`, NEW.`owner`, NEW.`changed`);
    SET @nemcon_changed_2 = 1, @nemcon_images = @nemcon_images + (@nemcon_capture = 1);
  END IF;
  IF NOT (OLD.`id` <=> NEW.`id`) THEN
    IF @nemcon_capture IS NOT NULL THEN
      IF NOT (OLD.`id` <=> NEW.`id`) THEN
        INSERT INTO `nemcon_gone_2_8d99534b` VALUES (OLD.`id`, @nemcon_me) ON DUPLICATE KEY UPDATE nemcon_tx = @nemcon_me;
      END IF;
    END IF;
    SET @nemcon_look = 0, @nemcon_below = NULL;
    WHILE @nemcon_look < 1 DO
      SET @nemcon_look = @nemcon_look + 1, @nemcon_guard = NULL;
      CASE @nemcon_look
      WHEN 1 THEN
        IF NOT (OLD.`id` <=> NEW.`id`) THEN BEGIN
          DECLARE EXIT HANDLER FOR 1062
            SELECT nemcon_tx, CONCAT('key ', LEFT(CONCAT_WS(', ', LEFT(NEW.`id`, 60)), 60), ' of pet') INTO @nemcon_guard, @nemcon_what FROM `nemcon_gone_2_8d99534b` WHERE `nemcon_gone_2_8d99534b`.`id` = NEW.`id` FOR UPDATE;
          INSERT INTO `nemcon_gone_2_8d99534b` VALUES (NEW.`id`, 0);
          DELETE FROM `nemcon_gone_2_8d99534b` WHERE `nemcon_gone_2_8d99534b`.`id` = NEW.`id`;
        END; ELSE BEGIN END; END IF;
      END CASE;
      IF @nemcon_guard <> IFNULL(@nemcon_me, 0) THEN
        SET @nemcon_state = NULL;
        IF @@transaction_isolation <> 'SERIALIZABLE' THEN -- there even a plain read would lock
          SELECT MAX(IF(b.state = 'U' AND b.worker = CONNECTION_ID(), 'R', b.state)) INTO @nemcon_state FROM nemcon_branch b WHERE b.tx = @nemcon_guard;
        END IF;
        IF IFNULL(@nemcon_state, 'V') IN ('V', 'U') THEN -- or so it was when this transaction began
          SET @nemcon_waits = UNIX_TIMESTAMP(SYSDATE(6));
          SELECT MAX(n.behind), 0 INTO @nemcon_behind, @nemcon_known FROM nemcon_news n WHERE n.number = -@nemcon_guard LOCK IN SHARE MODE;
          look: WHILE @nemcon_behind IS NOT NULL DO -- else it never voted, or is over for long
            SELECT t.next_not_cached_value - 1 INTO @nemcon_told FROM nemcon_told t;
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
              SET @nemcon_whose = LEFT(CONCAT(@nemcon_what, ' belongs to ', IFNULL(@nemcon_whose, 'a transaction younger than this one'),
                IF(@nemcon_state = 'U', ', which is being undone', ', which is not decided yet'), '; try again'), 300);
              SIGNAL SQLSTATE '40001' SET MYSQL_ERRNO = 1205, MESSAGE_TEXT = @nemcon_whose;
            END IF;
            SET @nemcon_waited = 1;
            DO SLEEP(0.002);
          END WHILE;
        END IF;
      END IF;
    END WHILE;
  END IF;
END
;;
CREATE OR REPLACE TRIGGER `nemcon_bd_pet` BEFORE DELETE ON `pet` FOR EACH ROW
BEGIN
  SET @nemcon_me = IF(@nemcon_capture IS NULL, NULL, LASTVAL(nemcon_number));
  IF OLD.nemcon_tx IS NOT NULL AND NOT ABS(OLD.nemcon_tx) <=> @nemcon_me THEN
    SET @nemcon_guard = ABS(OLD.nemcon_tx);
    SET @nemcon_state = NULL;
    IF @@transaction_isolation <> 'SERIALIZABLE' THEN -- there even a plain read would lock
      SELECT MAX(IF(b.state = 'U' AND b.worker = CONNECTION_ID(), 'R', b.state)) INTO @nemcon_state FROM nemcon_branch b WHERE b.tx = @nemcon_guard;
    END IF;
    IF IFNULL(@nemcon_state, 'V') IN ('V', 'U') THEN -- or so it was when this transaction began
      SET @nemcon_waits = UNIX_TIMESTAMP(SYSDATE(6));
      SELECT MAX(n.behind), 0 INTO @nemcon_behind, @nemcon_known FROM nemcon_news n WHERE n.number = -@nemcon_guard LOCK IN SHARE MODE;
      look: WHILE @nemcon_behind IS NOT NULL DO -- else it never voted, or is over for long
        SELECT t.next_not_cached_value - 1 INTO @nemcon_told FROM nemcon_told t;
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
          SET @nemcon_whose = LEFT(CONCAT(CONCAT('row ', CONCAT_WS(', ', CONCAT('id=', IFNULL(LEFT(OLD.`id`, 60), 'NULL'))), ' of pet'), ' belongs to ', IFNULL(@nemcon_whose, 'a transaction younger than this one'),
            IF(@nemcon_state = 'U', ', which is being undone', ', which is not decided yet'), '; try again'), 300);
          SIGNAL SQLSTATE '40001' SET MYSQL_ERRNO = 1205, MESSAGE_TEXT = @nemcon_whose;
        END IF;
        SET @nemcon_waited = 1;
        DO SLEEP(0.002);
      END WHILE;
    END IF;
  END IF;
END
;;
CREATE OR REPLACE TRIGGER `nemcon_ai_pet` AFTER INSERT ON `pet` FOR EACH ROW
BEGIN
  IF @nemcon_capture IS NOT NULL THEN
    INSERT INTO `nemcon_image_pet` (tx, seq, op, `new_id`, `new_owner`, `new_changed`)
      VALUES (@nemcon_me, UUID_SHORT(), 'I', NEW.`id`, NEW.`owner`, NEW.`changed`);
    SET @nemcon_changed_2 = 1, @nemcon_images = @nemcon_images + (@nemcon_capture = 1);
  END IF;
  SET @nemcon_look = 0, @nemcon_below = NULL;
  WHILE @nemcon_look < 2 DO
    SET @nemcon_look = @nemcon_look + 1, @nemcon_guard = NULL;
    CASE @nemcon_look
    WHEN 1 THEN
      BEGIN
        DECLARE EXIT HANDLER FOR 1062
          SELECT nemcon_tx, CONCAT('key ', LEFT(CONCAT_WS(', ', LEFT(NEW.`id`, 60)), 60), ' of pet') INTO @nemcon_guard, @nemcon_what FROM `nemcon_gone_2_8d99534b` WHERE `nemcon_gone_2_8d99534b`.`id` = NEW.`id` FOR UPDATE;
        INSERT INTO `nemcon_gone_2_8d99534b` VALUES (NEW.`id`, 0);
        DELETE FROM `nemcon_gone_2_8d99534b` WHERE `nemcon_gone_2_8d99534b`.`id` = NEW.`id`;
      END;
    WHEN 2 THEN
      SELECT MAX(-`person`.nemcon_tx), 'the parent in person' INTO @nemcon_guard, @nemcon_what FROM `person` WHERE `person`.`id` = NEW.`owner` AND `person`.nemcon_tx < 0 LOCK IN SHARE MODE;
    END CASE;
    IF @nemcon_guard <> IFNULL(@nemcon_me, 0) THEN
      SET @nemcon_state = NULL;
      IF @@transaction_isolation <> 'SERIALIZABLE' THEN -- there even a plain read would lock
        SELECT MAX(IF(b.state = 'U' AND b.worker = CONNECTION_ID(), 'R', b.state)) INTO @nemcon_state FROM nemcon_branch b WHERE b.tx = @nemcon_guard;
      END IF;
      IF IFNULL(@nemcon_state, 'V') IN ('V', 'U') THEN -- or so it was when this transaction began
        SET @nemcon_waits = UNIX_TIMESTAMP(SYSDATE(6));
        SELECT MAX(n.behind), 0 INTO @nemcon_behind, @nemcon_known FROM nemcon_news n WHERE n.number = -@nemcon_guard LOCK IN SHARE MODE;
        look: WHILE @nemcon_behind IS NOT NULL DO -- else it never voted, or is over for long
          SELECT t.next_not_cached_value - 1 INTO @nemcon_told FROM nemcon_told t;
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
            SET @nemcon_whose = LEFT(CONCAT(@nemcon_what, ' belongs to ', IFNULL(@nemcon_whose, 'a transaction younger than this one'),
              IF(@nemcon_state = 'U', ', which is being undone', ', which is not decided yet'), '; try again'), 300);
            SIGNAL SQLSTATE '40001' SET MYSQL_ERRNO = 1205, MESSAGE_TEXT = @nemcon_whose;
          END IF;
          SET @nemcon_waited = 1;
          DO SLEEP(0.002);
        END WHILE;
      END IF;
    END IF;
  END WHILE;
END
;;
CREATE OR REPLACE TRIGGER `nemcon_au_pet` AFTER UPDATE ON `pet` FOR EACH ROW
BEGIN
  IF NOT (NEW.`owner` <=> OLD.`owner`) THEN
    IF @nemcon_capture IS NOT NULL THEN
      IF NOT (NEW.`owner` <=> OLD.`owner`) AND OLD.`owner` IS NOT NULL THEN
        INSERT IGNORE INTO `nemcon_left_1_8d99534b` VALUES (OLD.`owner`, @nemcon_me);
      END IF;
    END IF;
    SET @nemcon_look = 0, @nemcon_below = NULL;
    WHILE @nemcon_look < 1 DO
      SET @nemcon_look = @nemcon_look + 1, @nemcon_guard = NULL;
      CASE @nemcon_look
      WHEN 1 THEN
        IF NOT (NEW.`owner` <=> OLD.`owner`) THEN
          SELECT MAX(-`person`.nemcon_tx), 'the parent in person' INTO @nemcon_guard, @nemcon_what FROM `person` WHERE `person`.`id` = NEW.`owner` AND `person`.nemcon_tx < 0 LOCK IN SHARE MODE;
        END IF;
      END CASE;
      IF @nemcon_guard <> IFNULL(@nemcon_me, 0) THEN
        SET @nemcon_state = NULL;
        IF @@transaction_isolation <> 'SERIALIZABLE' THEN -- there even a plain read would lock
          SELECT MAX(IF(b.state = 'U' AND b.worker = CONNECTION_ID(), 'R', b.state)) INTO @nemcon_state FROM nemcon_branch b WHERE b.tx = @nemcon_guard;
        END IF;
        IF IFNULL(@nemcon_state, 'V') IN ('V', 'U') THEN -- or so it was when this transaction began
          SET @nemcon_waits = UNIX_TIMESTAMP(SYSDATE(6));
          SELECT MAX(n.behind), 0 INTO @nemcon_behind, @nemcon_known FROM nemcon_news n WHERE n.number = -@nemcon_guard LOCK IN SHARE MODE;
          look: WHILE @nemcon_behind IS NOT NULL DO -- else it never voted, or is over for long
            SELECT t.next_not_cached_value - 1 INTO @nemcon_told FROM nemcon_told t;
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
              SET @nemcon_whose = LEFT(CONCAT(@nemcon_what, ' belongs to ', IFNULL(@nemcon_whose, 'a transaction younger than this one'),
                IF(@nemcon_state = 'U', ', which is being undone', ', which is not decided yet'), '; try again'), 300);
              SIGNAL SQLSTATE '40001' SET MYSQL_ERRNO = 1205, MESSAGE_TEXT = @nemcon_whose;
            END IF;
            SET @nemcon_waited = 1;
            DO SLEEP(0.002);
          END WHILE;
        END IF;
      END IF;
    END WHILE;
  END IF;
END
;;
CREATE OR REPLACE TRIGGER `nemcon_ad_pet` AFTER DELETE ON `pet` FOR EACH ROW
BEGIN
  IF @nemcon_capture IS NOT NULL THEN
    INSERT INTO `nemcon_image_pet` (tx, seq, op, `old_id`, `old_owner`, `old_changed`)
      VALUES (@nemcon_me, UUID_SHORT(), 'D', OLD.`id`, OLD.`owner`, OLD.`changed`);
    SET @nemcon_changed_2 = 1, @nemcon_images = @nemcon_images + (@nemcon_capture = 1);
  END IF;
  IF @nemcon_capture IS NOT NULL THEN
    INSERT INTO `nemcon_gone_2_8d99534b` VALUES (OLD.`id`, @nemcon_me) ON DUPLICATE KEY UPDATE nemcon_tx = @nemcon_me;
    IF OLD.`owner` IS NOT NULL THEN
      INSERT IGNORE INTO `nemcon_left_1_8d99534b` VALUES (OLD.`owner`, @nemcon_me);
    END IF;
  END IF;
END
;;
CREATE OR REPLACE PROCEDURE `nemcon_undo_pet` (IN of_tx BIGINT, IN of_seq BIGINT UNSIGNED)
  MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE nemcon_image ROW TYPE OF `nemcon_image_pet`;
  DECLARE difference TEXT CHARACTER SET utf8mb4;
  DECLARE as_before BOOLEAN DEFAULT FALSE;
  SELECT * INTO nemcon_image FROM `nemcon_image_pet` i WHERE i.tx = of_tx AND i.seq = of_seq;
  IF nemcon_image.op <> 'D' THEN
    SET difference = IF(nemcon_image.op = 'I', NULL, 'it is gone');
    SELECT CONCAT_WS('; ', IF(nemcon_image.`new_id` IS NULL OR `pet`.`id` <=> nemcon_image.`new_id`, NULL, CONCAT('id is ', IFNULL(LEFT(`pet`.`id`, 60), 'NULL'), ', the branch had left ', IFNULL(LEFT(nemcon_image.`new_id`, 60), 'NULL'), ' and found ', IFNULL(LEFT(nemcon_image.`old_id`, 60), 'NULL'))),
        IF(`pet`.`owner` <=> nemcon_image.`new_owner`, NULL, CONCAT('owner is ', IFNULL(LEFT(`pet`.`owner`, 60), 'NULL'), ', the branch had left ', IFNULL(LEFT(nemcon_image.`new_owner`, 60), 'NULL'), ' and found ', IFNULL(LEFT(nemcon_image.`old_owner`, 60), 'NULL'))),
        IF(nemcon_image.`new_changed` IS NULL OR `pet`.`changed` <=> nemcon_image.`new_changed`, NULL, CONCAT('changed is ', IFNULL(LEFT(`pet`.`changed`, 60), 'NULL'), ', the branch had left ', IFNULL(LEFT(nemcon_image.`new_changed`, 60), 'NULL'), ' and found ', IFNULL(LEFT(nemcon_image.`old_changed`, 60), 'NULL'))))
      INTO difference FROM `pet` WHERE `pet`.`id` = nemcon_image.`new_id` FOR UPDATE;
  END IF;
  IF nemcon_image.op <> 'I' AND IFNULL(difference, '-') <> '' OR nemcon_image.op = 'U' AND NOT (nemcon_image.`new_id` <=> nemcon_image.`old_id`) THEN -- another row may have got what was meant for this one
    SELECT `pet`.`id` <=> nemcon_image.`old_id` AND `pet`.`owner` <=> nemcon_image.`old_owner` AND `pet`.`changed` <=> nemcon_image.`old_changed` INTO as_before FROM `pet` WHERE `pet`.`id` = nemcon_image.`old_id` FOR UPDATE;
  END IF;
  IF difference IS NULL AND nemcon_image.op = 'I' OR as_before THEN
    SET as_before = TRUE; -- IGNORE has left it as it was, after its triggers had run
  ELSE
    IF difference <> '' THEN
      SET difference = LEFT(CONCAT('pet', ' | ', CONCAT_WS(', ', CONCAT('id=', LEFT(IFNULL(nemcon_image.`new_id`, nemcon_image.`old_id`), 60))), ' | ', difference), 500);
      SIGNAL SQLSTATE 'NU001' SET MYSQL_ERRNO = 30301, MESSAGE_TEXT = difference;
    END IF;
    SET @nemcon_restores = 2, @nemcon_of = of_tx, @nemcon_seq = of_seq;
    CASE nemcon_image.op
    WHEN 'I' THEN
      DELETE FROM `pet` WHERE `pet`.`id` = nemcon_image.`new_id`;
    WHEN 'U' THEN
      UPDATE `pet` SET `id` = nemcon_image.`old_id`, `owner` = nemcon_image.`old_owner`, `changed` = nemcon_image.`old_changed` WHERE `pet`.`id` = nemcon_image.`new_id`;
    ELSE
      INSERT INTO `pet` (`id`, `owner`, `changed`) VALUES (nemcon_image.`old_id`, nemcon_image.`old_owner`, nemcon_image.`old_changed`);
    END CASE;
    SET @nemcon_restores = NULL;
  END IF;
END
;;
CREATE OR REPLACE SQL SECURITY DEFINER VIEW `nemcon_settled_person` AS
  SELECT t.`id`, t.`mail` FROM `person` t
    WHERE t.nemcon_tx IS NULL OR NOT EXISTS (SELECT 1 FROM nemcon_branch b WHERE b.tx = ABS(t.nemcon_tx) AND b.state IN ('V', 'U'))
  UNION ALL
  SELECT i.`old_id` AS `id`, i.`old_mail` AS `mail` FROM nemcon_branch b JOIN `nemcon_image_person` i ON i.tx = b.tx
    WHERE b.state IN ('V', 'U') AND i.op <> 'I'
      AND NOT EXISTS (SELECT 1 FROM `nemcon_image_person` earlier WHERE earlier.tx = i.tx AND earlier.seq < i.seq AND earlier.`new_id` = i.`old_id`)
;;
CREATE OR REPLACE SQL SECURITY DEFINER VIEW `nemcon_settled_pet` AS
  SELECT t.`id`, t.`owner`, t.`changed` FROM `pet` t
    WHERE t.nemcon_tx IS NULL OR NOT EXISTS (SELECT 1 FROM nemcon_branch b WHERE b.tx = ABS(t.nemcon_tx) AND b.state IN ('V', 'U'))
  UNION ALL
  SELECT i.`old_id` AS `id`, i.`old_owner` AS `owner`, i.`old_changed` AS `changed` FROM nemcon_branch b JOIN `nemcon_image_pet` i ON i.tx = b.tx
    WHERE b.state IN ('V', 'U') AND i.op <> 'I'
      AND NOT EXISTS (SELECT 1 FROM `nemcon_image_pet` earlier WHERE earlier.tx = i.tx AND earlier.seq < i.seq AND earlier.`new_id` = i.`old_id`)
;;
CREATE OR REPLACE SQL SECURITY DEFINER VIEW nemcon_branches AS
  SELECT gtrid, bqual, state, place, application, since, shipped FROM nemcon_branch
;;
CREATE OR REPLACE SQL SECURITY DEFINER VIEW nemcon_images AS
  SELECT 1 AS number, tx, seq, op FROM `nemcon_image_person`
  UNION ALL SELECT 2 AS number, tx, seq, op FROM `nemcon_image_pet`
;;
CREATE OR REPLACE FUNCTION nemcon_holders () RETURNS VARCHAR(400) CHARACTER SET utf8mb4 READS SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE who VARCHAR(300) CHARACTER SET utf8mb4;
  DECLARE EXIT HANDLER FOR SQLEXCEPTION RETURN 'another transaction holds a row that is needed; GRANT PROCESS to the definer of this procedure to see which';
  SELECT GROUP_CONCAT('connection ', t.trx_mysql_thread_id, ' of ', IFNULL(p.USER, '?'), ', since ', TIMESTAMPDIFF(SECOND, t.trx_started, NOW()), ' s' ORDER BY t.trx_started SEPARATOR '; ')
    INTO who FROM information_schema.INNODB_TRX t LEFT JOIN information_schema.PROCESSLIST p ON p.ID = t.trx_mysql_thread_id
    WHERE t.trx_rows_locked > 0 AND t.trx_mysql_thread_id <> CONNECTION_ID();
  RETURN LEFT(CONCAT('another transaction holds a row that is needed', IFNULL(CONCAT(', one of: ', who), '')), 400);
END
;;
CREATE OR REPLACE PROCEDURE nemcon_undo (IN the_gtrid VARBINARY(28), IN the_bqual VARBINARY(12), IN leave_changed BOOLEAN)
  MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE of_tx, me BIGINT;
  DECLARE of_seq, caused_seq, before_seq BIGINT UNSIGNED;
  DECLARE of_state CHAR(1);
  DECLARE of_number, rounds, missing, of_images INT DEFAULT 0;
  DECLARE done BOOLEAN DEFAULT FALSE;
  DECLARE why, left_alone LONGTEXT DEFAULT '';
  DECLARE code INT;
  DECLARE wait_before INT DEFAULT @@innodb_lock_wait_timeout;
  DECLARE capture_before INT DEFAULT @nemcon_capture;
  DECLARE keys_before INT DEFAULT @@foreign_key_checks;
  DECLARE zone_before VARCHAR(64) DEFAULT @@time_zone;
  DECLARE changes CURSOR FOR SELECT number, seq FROM nemcon_images WHERE tx = of_tx ORDER BY seq DESC;
  DECLARE CONTINUE HANDLER FOR NOT FOUND SET done = TRUE;
  DECLARE EXIT HANDLER FOR SQLEXCEPTION
  BEGIN
    GET DIAGNOSTICS CONDITION 1 code = MYSQL_ERRNO;
    ROLLBACK;
    SET @nemcon_capture = capture_before, @nemcon_restores = NULL, SESSION innodb_lock_wait_timeout = wait_before, SESSION time_zone = zone_before, SESSION foreign_key_checks = keys_before;
    SAVEPOINT nemcon;
    IF code = 1205 THEN
      SET why = nemcon_holders();
      RESIGNAL SET MESSAGE_TEXT = why;
    END IF;
    RESIGNAL;
  END;
  SET @nemcon_capture = NULL, SESSION innodb_lock_wait_timeout = 2, SESSION time_zone = '+00:00', SESSION foreign_key_checks = 0;
  ROLLBACK;
  SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
  START TRANSACTION;
  SELECT tx, state INTO of_tx, of_state FROM nemcon_branch WHERE gtrid = the_gtrid AND bqual = the_bqual FOR UPDATE;
  IF of_tx IS NULL THEN
    INSERT IGNORE INTO nemcon_branch (tx, gtrid, bqual, state, place, application, since, shipped)
      VALUES (NEXTVAL(nemcon_number), the_gtrid, the_bqual, 'R', 0, '', UNIX_TIMESTAMP(SYSDATE(3)) * 1000, 2);
    IF ROW_COUNT() = 0 THEN -- it has voted at this moment
      SELECT tx, state INTO of_tx, of_state FROM nemcon_branch WHERE gtrid = the_gtrid AND bqual = the_bqual FOR UPDATE;
    END IF;
  END IF;
  IF of_state IN ('V', 'U') THEN -- first of all whoever waits for its rows is told to let them go
    UPDATE nemcon_branch SET state = 'U', worker = CONNECTION_ID() WHERE tx = of_tx;
    BEGIN
      DECLARE EXIT HANDLER FOR 1205
      BEGIN
        IF @@innodb_rollback_on_timeout THEN RESIGNAL; END IF;
        INSERT INTO nemcon_news (behind, ended) VALUES (NEXTVAL(nemcon_number), CONCAT(' ', of_tx, '=U'));
      END;
      INSERT INTO nemcon_news (behind, ended) VALUES (NEXTVAL(nemcon_number), CONCAT(' ', of_tx, '=U'));
    END;
    COMMIT;
    EXECUTE IMMEDIATE CONCAT('DO SETVAL(nemcon_told, ', LAST_INSERT_ID(), ')');
    COMMIT; -- without auto-commit even the sequence has begun a transaction
    SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
    START TRANSACTION;
    SET me = NEXTVAL(nemcon_number);
    SET of_state = NULL;
    SELECT state INTO of_state FROM nemcon_branch WHERE tx = of_tx AND worker = CONNECTION_ID() FOR UPDATE;
    IF IFNULL(of_state, '') <> 'U' THEN
      SIGNAL SQLSTATE '40001' SET MESSAGE_TEXT = 'another connection undoes this branch at the same time';
    END IF;
    SELECT IFNULL(MAX(images), 0) - (SELECT COUNT(*) FROM nemcon_images i WHERE i.tx = of_tx), MAX(images) INTO missing, of_images FROM nemcon_branch WHERE tx = of_tx;
    IF missing > 0 THEN
      SET why = CONCAT('nemcon_images | tx=', of_tx, ' | ', missing, ' of ', of_images, ' images are gone, so not all can be taken back');
      IF NOT leave_changed THEN SIGNAL SQLSTATE 'NU001' SET MYSQL_ERRNO = 30301, MESSAGE_TEXT = why; END IF;
      SET left_alone = CONCAT(why, '\n');
    END IF;
    OPEN changes;
    SET done = FALSE;
    each_change: LOOP
      FETCH changes INTO of_number, of_seq;
      IF done THEN LEAVE each_change; END IF;
      BEGIN
        DECLARE EXIT HANDLER FOR 30301
        BEGIN
          IF NOT leave_changed THEN RESIGNAL; END IF;
          GET DIAGNOSTICS CONDITION 1 why = MESSAGE_TEXT;
          SET left_alone = CONCAT(left_alone, why, '\n');
        END;
        SET @nemcon_capture = 2, before_seq = UUID_SHORT();
        CASE of_number
        WHEN 1 THEN CALL `nemcon_undo_person`(of_tx, of_seq);
        WHEN 2 THEN CALL `nemcon_undo_pet`(of_tx, of_seq);
        END CASE;
        CASE of_number
        WHEN 1 THEN DELETE FROM `nemcon_image_person` WHERE tx = me AND seq > before_seq;
        WHEN 2 THEN DELETE FROM `nemcon_image_pet` WHERE tx = me AND seq > before_seq;
        END CASE;
        caused: LOOP
          SET caused_seq = NULL, rounds = rounds + 1;
          SELECT number, seq INTO of_number, caused_seq FROM nemcon_images WHERE tx = me ORDER BY seq DESC LIMIT 1;
          IF caused_seq IS NULL THEN LEAVE caused; END IF;
          IF rounds > 1000000 THEN SIGNAL SQLSTATE '54000' SET MESSAGE_TEXT = 'triggers of the application go on answering each other'; END IF;
          SET before_seq = UUID_SHORT();
          CASE of_number
          WHEN 1 THEN CALL `nemcon_undo_person`(me, caused_seq);
          WHEN 2 THEN CALL `nemcon_undo_pet`(me, caused_seq);
          END CASE;
          CASE of_number
          WHEN 1 THEN DELETE FROM `nemcon_image_person` WHERE tx = me AND (seq > before_seq OR seq = caused_seq);
          WHEN 2 THEN DELETE FROM `nemcon_image_pet` WHERE tx = me AND (seq > before_seq OR seq = caused_seq);
          END CASE;
        END LOOP;
        SET @nemcon_capture = NULL;
      END;
      SET done = FALSE;
    END LOOP;
    CLOSE changes;
    DELETE FROM `nemcon_image_person` WHERE tx = of_tx;
    DELETE FROM `nemcon_gone_1_8d99534b` WHERE nemcon_tx IN (of_tx, me);
    DELETE FROM `nemcon_gone_1_12614ef5` WHERE nemcon_tx IN (of_tx, me);
    DELETE FROM `nemcon_left_1_8d99534b` WHERE nemcon_tx IN (of_tx, me);
    DELETE FROM `nemcon_image_pet` WHERE tx = of_tx;
    DELETE FROM `nemcon_gone_2_8d99534b` WHERE nemcon_tx IN (of_tx, me);
    UPDATE nemcon_branch SET state = 'R', worker = NULL, shipped = 2 WHERE tx = of_tx;
    SET of_state = 'R';
  END IF;
  COMMIT;
  SET @nemcon_capture = capture_before, SESSION innodb_lock_wait_timeout = wait_before, SESSION time_zone = zone_before, SESSION foreign_key_checks = keys_before;
  SAVEPOINT nemcon;
  SELECT IFNULL(of_state, 'R') AS state, left_alone;
END
;;
CREATE OR REPLACE PROCEDURE nemcon_join () MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  SET @nemcon_capture = IF(NEXTVAL(nemcon_number) > 0, 1, NULL), @nemcon_silent = NULL, @nemcon_images = 0;
  COMMIT;
  SET autocommit = 0;
  SAVEPOINT nemcon;
END
;;
CREATE OR REPLACE PROCEDURE nemcon_leave () SQL SECURITY DEFINER
BEGIN
  SET @nemcon_capture = NULL, @nemcon_silent = NULL;
  SET autocommit = 1;
END
;;
CREATE OR REPLACE PROCEDURE nemcon_vote (IN the_gtrid VARBINARY(28), IN the_bqual VARBINARY(12), IN how TINYINT)
  MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE me BIGINT DEFAULT LASTVAL(nemcon_number);
  DECLARE images_now INT DEFAULT 0;
  DECLARE EXIT HANDLER FOR 1062 SIGNAL SQLSTATE '40000'
    SET MYSQL_ERRNO = 30302, MESSAGE_TEXT = 'the branch was undone before it voted';
  DECLARE EXIT HANDLER FOR 1305 SIGNAL SQLSTATE '40000'
    SET MYSQL_ERRNO = 30304, MESSAGE_TEXT = 'a statement has committed or rolled back the work before its end; look for COMMIT and DDL in routines';
  IF @nemcon_silent = 1 AND how <> 1 THEN
    SIGNAL SQLSTATE '25000' SET MYSQL_ERRNO = 30303,
      MESSAGE_TEXT = 'nemcon.undo.firstDecides is set, so nothing is kept of what it did, and its commit would have to decide: without locks, and in one process';
  END IF;
  IF IFNULL(@nemcon_capture, @nemcon_silent) IS NULL OR me IS NULL THEN
    SIGNAL SQLSTATE '25000' SET MYSQL_ERRNO = 30303,
      MESSAGE_TEXT = 'the session has lost its variables, so its work was not captured; let nothing reset it between the pool and the server';
  END IF;
  RELEASE SAVEPOINT nemcon;
  IF how = 2 AND @nemcon_images IS NOT NULL THEN
    SET images_now = @nemcon_images;
  ELSEIF how <> 1 THEN
    IF @nemcon_changed_1 IS NOT NULL THEN
      SELECT images_now + COUNT(*), NULL INTO images_now, @nemcon_changed_1 FROM `nemcon_image_person` i WHERE i.tx = me;
    END IF;
    IF @nemcon_changed_2 IS NOT NULL THEN
      SELECT images_now + COUNT(*), NULL INTO images_now, @nemcon_changed_2 FROM `nemcon_image_pet` i WHERE i.tx = me;
    END IF;
  END IF;
  INSERT INTO nemcon_branch (tx, gtrid, bqual, state, place, application, since, images, shipped)
    VALUES (me, the_gtrid, the_bqual, IF(how = 1, 'O', 'V'), NEXTVAL(nemcon_number), SUBSTRING_INDEX(USER(), '@', 1), UNIX_TIMESTAMP(SYSDATE(3)) * 1000, images_now, IF(@nemcon_silent = 1, 2, 0));
  IF how <> 1 THEN
    INSERT INTO nemcon_news (number, behind) VALUES (-me, LASTVAL(nemcon_number));
  END IF;
  COMMIT;
  SAVEPOINT nemcon;
  SET @nemcon_images = 0;
  IF @nemcon_waited IS NOT NULL THEN
    SELECT @nemcon_waited AS nemcon_waited;
    SET @nemcon_waited = NULL;
  END IF;
END
;;
CREATE OR REPLACE PROCEDURE nemcon_rollback (IN the_gtrid VARBINARY(28), IN the_bqual VARBINARY(12))
  MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE me BIGINT DEFAULT LASTVAL(nemcon_number);
  DECLARE ended BOOLEAN DEFAULT FALSE;
  BEGIN
    DECLARE EXIT HANDLER FOR 1305 SET ended = TRUE;
    RELEASE SAVEPOINT nemcon;
  END;
  ROLLBACK;
  IF ended AND EXISTS (SELECT 1 FROM nemcon_images WHERE tx = me) THEN
    INSERT INTO nemcon_branch (tx, gtrid, bqual, state, place, application, since)
      VALUES (me, the_gtrid, the_bqual, 'V', NEXTVAL(nemcon_number), SUBSTRING_INDEX(USER(), '@', 1), UNIX_TIMESTAMP(SYSDATE(3)) * 1000);
    INSERT INTO nemcon_news (number, behind) VALUES (-me, LASTVAL(nemcon_number));
    COMMIT;
    CALL nemcon_undo(the_gtrid, the_bqual, FALSE);
  END IF;
  COMMIT;
  SAVEPOINT nemcon;
  SET @nemcon_images = 0;
END
;;
CREATE OR REPLACE PROCEDURE nemcon_commit (IN branches MEDIUMBLOB) MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE at, done INT DEFAULT 0;
  DECLARE of_gtrid VARBINARY(28);
  DECLARE of_bqual VARBINARY(12);
  DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN ROLLBACK; RESIGNAL; END;
  IF @nemcon_commits IS NULL THEN -- a connection that does nothing else
    SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED;
    SET SESSION innodb_lock_wait_timeout = 1, @nemcon_commits = 1;
  END IF;
  START TRANSACTION;
  SET @nemcon_ended = '';
  WHILE at < LENGTH(branches) DO
    SET of_gtrid = SUBSTRING(branches, at + 1, 28), of_bqual = SUBSTRING(branches, at + 29, 12);
    UPDATE nemcon_branch FORCE INDEX (branch) SET state = 'C', worker = IF((@nemcon_ended := CONCAT(@nemcon_ended, ' ', tx, '=C')) IS NULL, NULL, NULL)
      WHERE gtrid = of_gtrid AND bqual = of_bqual AND state = 'V';
    SET done = done + ROW_COUNT(), at = at + 40;
  END WHILE;
  IF done > 0 THEN
    BEGIN
      DECLARE EXIT HANDLER FOR 1205
      BEGIN
        IF @@innodb_rollback_on_timeout THEN RESIGNAL; END IF;
        INSERT INTO nemcon_news (behind, ended) VALUES (NEXTVAL(nemcon_number), @nemcon_ended);
      END;
      INSERT INTO nemcon_news (behind, ended) VALUES (NEXTVAL(nemcon_number), @nemcon_ended);
    END;
    COMMIT;
    EXECUTE IMMEDIATE CONCAT('DO SETVAL(nemcon_told, ', LAST_INSERT_ID(), ')');
  END IF;
  COMMIT;
  SELECT done;
END
;;
CREATE OR REPLACE PROCEDURE nemcon_forget (IN branches MEDIUMBLOB) MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE at INT DEFAULT 0;
  DECLARE of_tx BIGINT;
  DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN ROLLBACK; RESIGNAL; END;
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
CREATE OR REPLACE PROCEDURE nemcon_clean (IN branches_max INT) MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE done, now_ms, newest, highest, settled, settled_behind BIGINT DEFAULT 0;
  DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN ROLLBACK; RESIGNAL; END;
  SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
  START TRANSACTION;
  SET now_ms = UNIX_TIMESTAMP(SYSDATE(3)) * 1000;
  FOR kept IN (SELECT DISTINCT k.nemcon_tx AS tx FROM `nemcon_gone_1_8d99534b` k LEFT JOIN nemcon_branch b ON b.tx = k.nemcon_tx AND b.state IN ('V', 'U') WHERE b.tx IS NULL LIMIT branches_max) DO
    DELETE FROM `nemcon_gone_1_8d99534b` WHERE nemcon_tx = kept.tx;
    SET done = done + 1;
  END FOR;
  FOR kept IN (SELECT DISTINCT k.nemcon_tx AS tx FROM `nemcon_gone_1_12614ef5` k LEFT JOIN nemcon_branch b ON b.tx = k.nemcon_tx AND b.state IN ('V', 'U') WHERE b.tx IS NULL LIMIT branches_max) DO
    DELETE FROM `nemcon_gone_1_12614ef5` WHERE nemcon_tx = kept.tx;
    SET done = done + 1;
  END FOR;
  FOR kept IN (SELECT DISTINCT k.nemcon_tx AS tx FROM `nemcon_left_1_8d99534b` k LEFT JOIN nemcon_branch b ON b.tx = k.nemcon_tx AND b.state IN ('V', 'U') WHERE b.tx IS NULL LIMIT branches_max) DO
    DELETE FROM `nemcon_left_1_8d99534b` WHERE nemcon_tx = kept.tx;
    SET done = done + 1;
  END FOR;
  FOR kept IN (SELECT DISTINCT k.nemcon_tx AS tx FROM `nemcon_gone_2_8d99534b` k LEFT JOIN nemcon_branch b ON b.tx = k.nemcon_tx AND b.state IN ('V', 'U') WHERE b.tx IS NULL LIMIT branches_max) DO
    DELETE FROM `nemcon_gone_2_8d99534b` WHERE nemcon_tx = kept.tx;
    SET done = done + 1;
  END FOR;
  SELECT MAX(last.since), MAX(last.place) INTO newest, highest FROM (
    (SELECT since, place FROM nemcon_branch WHERE shipped = 0 ORDER BY place DESC LIMIT 1) UNION ALL
    (SELECT since, place FROM nemcon_branch WHERE shipped = 1 ORDER BY place DESC LIMIT 1) UNION ALL
    (SELECT since, place FROM nemcon_branch WHERE shipped = 2 ORDER BY place DESC LIMIT 1)) last;
  FOR old IN (SELECT b.tx, b.place FROM (
      (SELECT * FROM nemcon_branch WHERE shipped = 1 ORDER BY place LIMIT branches_max) UNION ALL
      (SELECT * FROM nemcon_branch WHERE shipped = 0 ORDER BY place LIMIT branches_max)) b JOIN nemcon_redo r
      WHERE b.state IN ('C', 'O') AND b.since < now_ms - r.keep_ms AND b.since < newest - 60000
        AND (b.shipped = 1 OR r.shipping_until < now_ms - r.keep_ms)
      ORDER BY b.place LIMIT branches_max) DO
    DELETE FROM `nemcon_image_person` WHERE tx = old.tx;
    DELETE FROM `nemcon_image_pet` WHERE tx = old.tx;
    UPDATE nemcon_branch SET shipped = 2 WHERE tx = old.tx;
    UPDATE nemcon_redo SET floor = GREATEST(floor, old.place);
    SET done = done + 1;
  END FOR;
  FOR late IN (SELECT tx FROM nemcon_branch
      WHERE shipped = 2 AND state IN ('R', 'O') AND since < now_ms - 3600000 AND (place < highest OR place = 0) LIMIT branches_max) DO
    DELETE FROM nemcon_branch WHERE tx = late.tx;
    DELETE FROM nemcon_news WHERE number = -late.tx;
    SET done = done + 1;
  END FOR;
  FOR ended IN (SELECT v.tx FROM (SELECT -number AS tx FROM nemcon_news WHERE number < 0 ORDER BY number DESC LIMIT branches_max) v LEFT JOIN nemcon_branch b ON b.tx = v.tx
      WHERE b.tx IS NULL OR b.state NOT IN ('V', 'U') AND b.since < now_ms - 3600000) DO
    DELETE FROM nemcon_news WHERE number = -ended.tx;
    SET done = done + 1;
  END FOR;
  SET settled = (SELECT next_not_cached_value FROM nemcon_told) - 10 * 20;
  SET settled_behind = (SELECT behind FROM nemcon_news WHERE number = settled);
  FOR undecided IN (SELECT b.tx FROM nemcon_branch b JOIN nemcon_news v ON v.number = -b.tx WHERE b.state IN ('V', 'U') AND v.behind < settled_behind LIMIT branches_max) DO
    BEGIN
      DECLARE EXIT HANDLER FOR 1205 IF @@innodb_rollback_on_timeout THEN RESIGNAL; END IF; -- somebody waits for it
      SET STATEMENT innodb_lock_wait_timeout = 0 FOR UPDATE nemcon_news SET behind = settled_behind WHERE number = -undecided.tx;
    END;
  END FOR;
  DELETE FROM nemcon_news WHERE number > 0 AND number < LEAST(settled, (SELECT * FROM (SELECT MIN(number) FROM nemcon_news WHERE number > 0) first) + branches_max)
    AND at < NOW() - INTERVAL 2 HOUR;
  COMMIT;
  SELECT LEAST(done, branches_max) AS done;
END
;;
CREATE OR REPLACE PROCEDURE nemcon_backlog () READS SQL DATA SQL SECURITY DEFINER
  SELECT COUNT(*), IFNULL(UNIX_TIMESTAMP(SYSDATE(3)) * 1000 - MIN(since), 0), (SELECT COUNT(DISTINCT nemcon_tx) FROM `nemcon_gone_1_8d99534b`) + (SELECT COUNT(DISTINCT nemcon_tx) FROM `nemcon_gone_1_12614ef5`) + (SELECT COUNT(DISTINCT nemcon_tx) FROM `nemcon_left_1_8d99534b`) + (SELECT COUNT(DISTINCT nemcon_tx) FROM `nemcon_gone_2_8d99534b`)
    FROM nemcon_branch WHERE state IN ('V', 'U')
;;
CREATE OR REPLACE FUNCTION nemcon_manifest (the_table VARCHAR(64) CHARACTER SET utf8mb4) RETURNS CHAR(32) READS SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE columns_now, keys_now, parents_now, triggers_now CHAR(32);
  DECLARE length_before BIGINT DEFAULT @@group_concat_max_len;
  SET SESSION group_concat_max_len = 100000000;
  SELECT MD5(GROUP_CONCAT(COLUMN_NAME, ' ', COLUMN_TYPE, ' ', IFNULL(COLLATION_NAME, ''), ' ', IS_NULLABLE, IS_GENERATED ORDER BY ORDINAL_POSITION))
    INTO columns_now FROM information_schema.COLUMNS WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = the_table;
  SELECT MD5(GROUP_CONCAT(INDEX_NAME, ' ', COLUMN_NAME, ' ', IFNULL(SUB_PART, 0) ORDER BY INDEX_NAME, SEQ_IN_INDEX))
    INTO keys_now FROM information_schema.STATISTICS WHERE TABLE_SCHEMA = DATABASE() AND TABLE_NAME = the_table AND NON_UNIQUE = 0;
  SELECT MD5(GROUP_CONCAT(CONSTRAINT_NAME, ' ', REFERENCED_TABLE_NAME, ' ', UPDATE_RULE, DELETE_RULE ORDER BY CONSTRAINT_NAME))
    INTO parents_now FROM information_schema.REFERENTIAL_CONSTRAINTS WHERE CONSTRAINT_SCHEMA = DATABASE() AND TABLE_NAME = the_table;
  SELECT MD5(GROUP_CONCAT(TRIGGER_NAME, ' ', ACTION_TIMING, EVENT_MANIPULATION, ACTION_ORDER, IF(TRIGGER_NAME LIKE 'nemcon\\_%', ACTION_STATEMENT, '')
      ORDER BY ACTION_TIMING, EVENT_MANIPULATION, ACTION_ORDER))
    INTO triggers_now FROM information_schema.TRIGGERS WHERE EVENT_OBJECT_SCHEMA = DATABASE() AND EVENT_OBJECT_TABLE = the_table;
  SET SESSION group_concat_max_len = length_before;
  RETURN MD5(CONCAT_WS(' ', columns_now, keys_now, parents_now, triggers_now));
END
;;
CREATE OR REPLACE PROCEDURE nemcon_damage () COMMENT 'e2bc3b1e' MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  SELECT (SELECT GROUP_CONCAT(g.name SEPARATOR ', ') FROM nemcon_guarded_table g WHERE g.manifest <> nemcon_manifest(g.name)),
    (SELECT GROUP_CONCAT(d.TABLE_NAME SEPARATOR ', ') FROM (SELECT t.TABLE_NAME FROM information_schema.TABLES t WHERE t.TABLE_SCHEMA = DATABASE() AND t.TABLE_TYPE IN ('BASE TABLE', 'SYSTEM VERSIONED')
  AND (t.TABLE_NAME NOT LIKE 'nemcon\\_%' OR t.TABLE_NAME = 'nemcon_outbox')
  AND NOT EXISTS (SELECT 1 FROM nemcon_guarded_table g WHERE g.name = t.TABLE_NAME)
  AND NOT EXISTS (SELECT 1 FROM nemcon_left_out l WHERE l.name = t.TABLE_NAME)) d),
    FALSE;
  COMMIT;
  SAVEPOINT nemcon;
END
;;
REPLACE INTO nemcon_guarded_table (number, name, image, capture, manifest) VALUES (1, 'person', 'nemcon_image_person', 'UNDO', nemcon_manifest('person'))
;;
REPLACE INTO nemcon_guarded_table (number, name, image, capture, manifest) VALUES (2, 'pet', 'nemcon_image_pet', 'UNDO', nemcon_manifest('pet'))
