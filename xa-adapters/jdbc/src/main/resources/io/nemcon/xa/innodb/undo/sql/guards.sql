-- Parts of the triggers, by which a writer waits for an undecided branch. GuardCheck, Cascades, TableTriggers and
-- EndNotifications explain them.

--- refuseCascade
IF @@foreign_key_checks${condition} THEN
  ${countChildren}
  IF @nemcon_children > 0 AND @nemcon_capture IS NOT NULL THEN
    SIGNAL SQLSTATE '27000' SET MESSAGE_TEXT = ${message};
  ELSEIF @nemcon_children > 0 THEN
${waitForChildren}
  END IF;
END IF;

--- waitForCascade
BEGIN
  DECLARE nemcon_found, nemcon_beyond BIGINT DEFAULT 0;
  DECLARE nemcon_query INT DEFAULT 1;
${declareCursors}  DECLARE CONTINUE HANDLER FOR NOT FOUND SET nemcon_found = NULL;
${openCursors}  WHILE nemcon_query <= ${number} DO
    CASE nemcon_query
${fetch}    END CASE;
    IF nemcon_found IS NULL THEN
      SET nemcon_query = nemcon_query + 1;
    ELSE
      SET @nemcon_guard = nemcon_found;
${waitForBranch}
    END IF;
  END WHILE;
END

--- waitForBranch
SET @nemcon_state = NULL;
IF ${isolation} <> 'SERIALIZABLE' THEN
  SELECT MAX(IF(b.state = 'U' AND b.worker = CONNECTION_ID(), 'R', b.state)) INTO @nemcon_state FROM nemcon_branch b WHERE b.tx = @nemcon_guard;
END IF;
IF IFNULL(@nemcon_state, 'V') IN ('V', 'U') THEN
  SET @nemcon_waits = UNIX_TIMESTAMP(SYSDATE(6));
  ${findVote}
  look: WHILE @nemcon_behind IS NOT NULL DO
${lookUpState}
    IF @nemcon_state = 'C' THEN LEAVE look; END IF;
    IF @nemcon_state = 'U' OR UNIX_TIMESTAMP(SYSDATE(6)) - @nemcon_waits >= IF(@@innodb_lock_wait_timeout > ${waitForEver}, ${waitByDefault}, @@innodb_lock_wait_timeout) THEN
      SELECT MAX(CONCAT('transaction ', LOWER(HEX(b.gtrid)), ' of application ', b.application, ', begun ', UNIX_TIMESTAMP() - b.since DIV 1000, ' s ago'))
        INTO @nemcon_whose FROM nemcon_branch b WHERE b.tx = @nemcon_guard;
      SET @nemcon_whose = ${message};
      SIGNAL SQLSTATE '${sqlState}' SET MYSQL_ERRNO = ${errorCode}, MESSAGE_TEXT = @nemcon_whose;
    END IF;
    SET @nemcon_waited = 1;
    IF UNIX_TIMESTAMP(SYSDATE(6)) - @nemcon_waits < 0.1 THEN
      DO SLEEP(${pause});
    ELSE BEGIN
      DECLARE CONTINUE HANDLER FOR ${notSupported} DO SLEEP(0.02);
      DO GET_LOCK(${marker}, 0), SLEEP(GREATEST(0.02, ${pause})), RELEASE_LOCK(${marker});
      SET @nemcon_waits = IF(IS_USED_LOCK(${cancelRequest}) IS NULL, @nemcon_waits, 0);
    END; END IF;
  END WHILE;
END IF;

--- missingColumnHandler
DECLARE EXIT HANDLER FOR ${unknownColumn}, ${unknownRoutine}
  IF @nemcon_capture IS NOT NULL OR EXISTS (SELECT 1 FROM nemcon_branch b FORCE INDEX (state) WHERE b.state IN ('V', 'U') LOCK IN SHARE MODE) THEN
    SIGNAL SQLSTATE '42S22' SET MYSQL_ERRNO = ${unknownColumn}, MESSAGE_TEXT = ${message};
  END IF;

--- guardRow
CREATE OR REPLACE PROCEDURE nemcon_guard_row (IN mark BIGINT, IN what TEXT CHARACTER SET utf8mb4) MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  ${setMe}  ${checkIntent}  IF mark IS NOT NULL AND NOT ABS(mark) <=> @nemcon_me THEN
    SET @nemcon_guard = ABS(mark);
${waitForBranch}
  END IF;
END

--- keepRestoredValues
IF @nemcon_restores = ${tableNumber} THEN
  SELECT COUNT(*) INTO @nemcon_may FROM nemcon_branch b WHERE b.tx = @nemcon_of AND b.state = 'U' AND b.worker = CONNECTION_ID();
  IF @nemcon_may > 0 OR @nemcon_of = @nemcon_me THEN
    BEGIN
      ${declareImage}
      ${selectImage} FROM ${imageTable} i WHERE i.tx = @nemcon_of AND i.seq = @nemcon_seq;
      SET ${assignments};
    END;
  END IF;
END IF;

--- commitAndNotify
${drawNumber}REPEAT
  BEGIN
    DECLARE EXIT HANDLER FOR 1205
    BEGIN
      IF @@innodb_rollback_on_timeout THEN RESIGNAL; END IF;
      INSERT INTO nemcon_news (behind, ended) VALUES (${nextNumber}, ${ended});
    END;
    INSERT INTO nemcon_news (behind, ended) VALUES (${nextNumber}, ${ended});
  END;
  SET @nemcon_inserted = LAST_INSERT_ID();
  ${readNewest}
UNTIL @nemcon_inserted > @nemcon_told END REPEAT;
COMMIT;
${notify}

--- lookUpState
${readNewest}
SET @nemcon_state = 'V', @nemcon_older = 0, @nemcon_at = @nemcon_told;
WHILE @nemcon_at > @nemcon_known AND @nemcon_state = 'V' AND @nemcon_older < ${underWayMax} DO
  SELECT IFNULL(MAX(MID(n.ended, NULLIF(LOCATE(CONCAT(' ', @nemcon_guard, '='), n.ended), 0) + LENGTH(@nemcon_guard) + 2, 1)), 'V'),
      IF(MAX(n.behind) > @nemcon_behind, 0, @nemcon_older + 1)
    INTO @nemcon_state, @nemcon_older FROM nemcon_news n WHERE n.number = @nemcon_at LOCK IN SHARE MODE;
  SET @nemcon_at = @nemcon_at - 1;
END WHILE;
SET @nemcon_known = @nemcon_told;
