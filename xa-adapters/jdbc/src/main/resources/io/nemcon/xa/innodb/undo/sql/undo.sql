-- The undo of a branch. Undoing, Restoring, TableUndo and SkippedChanges explain it.

--- restore
CREATE OR REPLACE PROCEDURE nemcon_restore (IN of_tx BIGINT, IN me BIGINT, IN leave_changed BOOLEAN, INOUT left_alone LONGTEXT CHARACTER SET utf8mb4)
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
    ${resetSession}
    RESIGNAL;
  END;
  SET @nemcon_capture = ${capture}, @nemcon_undoing = 1, SESSION time_zone = '+00:00', SESSION foreign_key_checks = 0;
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
    IF caused > ${causedMax} THEN
      SELECT CONCAT(MAX(g.name), ' | ? | ${notRestored}the triggers of the application fire each other without end'), NULL
        INTO problem, started FROM nemcon_guarded_table g WHERE g.number = of_number;
    ELSE
${undoChange}
    END IF;
    IF problem IS NOT NULL AND leave_changed THEN
      ROLLBACK TO SAVEPOINT nemcon_change;
      SET left_alone = CONCAT(left_alone, REPLACE(REPLACE(problem, '\r', ' '), '\n', ' '), '\n');
    ELSEIF problem IS NOT NULL THEN
      SET @nemcon_problem = problem, problem = LEFT(problem, 500);
      SIGNAL SQLSTATE 'NU001' SET MYSQL_ERRNO = ${errorCode}, MESSAGE_TEXT = problem;
    END IF;
    IF caused > 0 THEN
${deleteImage}
    END IF;
  END LOOP;
  CLOSE changes;
  ${resetSession}
END

--- pruneSkipped
CREATE OR REPLACE PROCEDURE ${procedure} (IN me BIGINT) MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE of_seq BIGINT UNSIGNED;
  DECLARE skipped CURSOR FOR SELECT i.seq FROM ${imageTable} i WHERE i.tx = me AND i.op <> 'I' AND (
    SELECT NOT (ABS(t.${mark}) <=> me) AND ${isUnchanged}
      FROM ${table} t WHERE ${sameKey} LOCK IN SHARE MODE);
  DECLARE EXIT HANDLER FOR NOT FOUND BEGIN END;
  OPEN skipped;
  LOOP
    FETCH skipped INTO of_seq;
    DELETE FROM ${imageTable} WHERE tx = me AND seq = of_seq;
  END LOOP;
END

--- undoChange
CREATE OR REPLACE PROCEDURE ${procedure} (IN of_tx BIGINT, IN of_seq BIGINT UNSIGNED, OUT problem TEXT CHARACTER SET utf8mb4)
  MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  ${declareImage}
  DECLARE difference, failure TEXT CHARACTER SET utf8mb4;
  DECLARE as_before BOOLEAN DEFAULT FALSE;
  DECLARE CONTINUE HANDLER FOR NOT FOUND BEGIN END;
  ${selectImage} FROM ${imageTable} i WHERE i.tx = of_tx AND i.seq = of_seq;
  BEGIN
    DECLARE EXIT HANDLER FOR ${transientErrors} RESIGNAL;
    DECLARE EXIT HANDLER FOR SQLEXCEPTION GET DIAGNOSTICS CONDITION 1 failure = MESSAGE_TEXT;
${checkBefore}
    IF difference IS NULL AND ${op} = 'I' OR as_before THEN -- IGNORE has left it as it was, after its triggers had run
      SET difference = '';
    ELSEIF IFNULL(difference, '') = '' THEN
      SET @nemcon_restores = ${tableNumber}, @nemcon_of = of_tx, @nemcon_seq = of_seq;
${restoreAndCheck}
    END IF;
  END;
  SET @nemcon_restores = NULL;
  IF failure <> '' THEN
    SET difference = CONCAT('${notRestored}', failure, ${triggersThatRan});
  END IF;
  SET problem = IF(difference <> '', CONCAT(${tableName}, ' | ', ${key}, ' | ', difference, IF(${op} = 'I', '', ${oldValues})), NULL);
END

--- checkBefore
IF ${op} <> 'D' THEN
  SET difference = IF(${op} = 'I', NULL, 'it is gone');
  SELECT ${differences}
    INTO difference FROM ${table} WHERE ${hasNewKey} FOR UPDATE;
END IF;
IF ${op} <> 'I' AND IFNULL(difference, '-') <> '' OR ${op} = 'U' AND NOT (${sameKey}) THEN -- another row may have got what was meant for this one
  SELECT ${sameRow} INTO as_before FROM ${table} WHERE ${hasOldKey} FOR UPDATE;
END IF;

--- restoreAndCheck
CASE ${op}
WHEN 'I' THEN
  DELETE FROM ${table} WHERE ${hasNewKey};
WHEN 'U' THEN
  UPDATE ${table} SET ${assignments} WHERE ${hasNewKey};
ELSE
  INSERT INTO ${table} (${columns}) VALUES (${oldValues});
END CASE;
IF ${op} = 'I' THEN
  SELECT 'it is still there after it was deleted' INTO failure FROM ${table} WHERE ${hasNewKey} FOR UPDATE;
ELSE
  SET failure = 'it is missing after it was written';
  SELECT ${differences}
    INTO failure FROM ${table} WHERE ${hasOldKey} FOR UPDATE;
END IF;

--- undo
CREATE OR REPLACE PROCEDURE nemcon_undo (IN the_gtrid VARBINARY(28), IN the_bqual VARBINARY(12), IN leave_changed BOOLEAN)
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
      RESIGNAL SET MESSAGE_TEXT = why;
    END IF;
    RESIGNAL;
  END;
  ${requireWritable}
  SET @nemcon_problem = NULL, SESSION innodb_lock_wait_timeout = ${lockWaitSeconds};
  ROLLBACK;
  SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
  START TRANSACTION;
  SELECT tx, state INTO of_tx, of_state FROM nemcon_branch WHERE gtrid = the_gtrid AND bqual = the_bqual FOR UPDATE;
  IF of_tx IS NULL THEN
    ${drawNumber}INSERT IGNORE INTO nemcon_branch (tx, gtrid, bqual, state, place, application, since, shipped)
      VALUES (${nextNumber}, the_gtrid, the_bqual, 'R', 0, '', UNIX_TIMESTAMP(SYSDATE(3)) * 1000, 2);
    IF ROW_COUNT() = 0 THEN -- it has voted at this moment
      SELECT tx, state INTO of_tx, of_state FROM nemcon_branch WHERE gtrid = the_gtrid AND bqual = the_bqual FOR UPDATE;
    END IF;
  END IF;
  IF of_state IN ('V', 'U') THEN -- first of all whoever waits for its rows is told to let them go
    UPDATE nemcon_branch SET state = 'U', worker = CONNECTION_ID() WHERE tx = of_tx;
${commitAndNotify}
    COMMIT; -- without auto-commit even the sequence has begun a transaction
    SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
    START TRANSACTION;
    ${drawNumber}SET me = ${nextNumber};
    SET of_state = NULL;
    SELECT state INTO of_state FROM nemcon_branch WHERE tx = of_tx AND worker = CONNECTION_ID() FOR UPDATE;
    IF IFNULL(of_state, '') <> 'U' THEN
      SIGNAL SQLSTATE '40001' SET MESSAGE_TEXT = 'another connection undoes this branch at the same time';
    END IF;
    SELECT IFNULL(MAX(images), 0) - (SELECT COUNT(*) FROM nemcon_images i WHERE i.tx = of_tx), MAX(images) INTO missing, of_images FROM nemcon_branch WHERE tx = of_tx;
    IF missing > 0 THEN
      SET why = CONCAT('nemcon_images | tx=', of_tx, ' | ', missing, ' of ', of_images, ' images are gone, so not all can be taken back');
      IF NOT leave_changed THEN SIGNAL SQLSTATE 'NU001' SET MYSQL_ERRNO = ${errorCode}, MESSAGE_TEXT = why; END IF;
      SET left_alone = CONCAT(why, '\n');
    END IF;
    CALL nemcon_restore(of_tx, me, leave_changed, left_alone);
${forgetKeys}
    UPDATE nemcon_branch SET state = 'R', worker = NULL, shipped = 2 WHERE tx = of_tx;
    SET of_state = 'R';
  END IF;
  COMMIT;
  SET SESSION innodb_lock_wait_timeout = wait_before;
  SAVEPOINT nemcon;
  SELECT IFNULL(of_state, 'R') AS state, left_alone;
END

--- lockHolders
CREATE OR REPLACE FUNCTION nemcon_holders () RETURNS VARCHAR(400) CHARACTER SET utf8mb4 READS SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE who VARCHAR(300) CHARACTER SET utf8mb4;
  DECLARE EXIT HANDLER FOR SQLEXCEPTION RETURN 'another transaction holds a row that is needed; GRANT PROCESS to the definer of this procedure to see which';
  SELECT GROUP_CONCAT('connection ', t.trx_mysql_thread_id, ' of ', IFNULL(p.USER, '?'), ', since ', TIMESTAMPDIFF(SECOND, t.trx_started, NOW()), ' s' ORDER BY t.trx_started SEPARATOR '; ')
    INTO who FROM information_schema.INNODB_TRX t LEFT JOIN information_schema.PROCESSLIST p ON p.ID = t.trx_mysql_thread_id
    WHERE t.trx_rows_locked > 0 AND t.trx_mysql_thread_id <> CONNECTION_ID();
  RETURN LEFT(CONCAT('another transaction holds a row that is needed', IFNULL(CONCAT(', one of: ', who), '')), 400);
END
