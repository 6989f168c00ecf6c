-- Procedures that a connection calls for its branches. BranchProcedures, KeptWork and Rehearsal explain them.

--- vote
CREATE OR REPLACE PROCEDURE nemcon_vote (IN the_gtrid VARBINARY(28), IN the_bqual VARBINARY(12), IN how TINYINT)
  MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE me BIGINT DEFAULT ${ownNumber};
  DECLARE images_now INT DEFAULT 0;
  DECLARE EXIT HANDLER FOR 1062 SIGNAL SQLSTATE '40000'
    SET MYSQL_ERRNO = ${undoneBefore}, MESSAGE_TEXT = 'the branch was undone before it voted';
  DECLARE EXIT HANDLER FOR 1305 SIGNAL SQLSTATE '2D000'
    SET MYSQL_ERRNO = ${endedBefore}, MESSAGE_TEXT = 'a statement has committed or rolled back the work before its end; look for COMMIT and DDL in routines';
  IF @nemcon_silent = 1 AND how <> 1 THEN
    SIGNAL SQLSTATE '25000' SET MYSQL_ERRNO = ${notCaptured},
      MESSAGE_TEXT = 'nemcon.undo.firstDecides is set, so nothing is kept of what it did, and its commit would have to decide: without locks, and in one process';
  END IF;
  IF IFNULL(@nemcon_capture, @nemcon_silent) IS NULL OR me IS NULL THEN
    SIGNAL SQLSTATE '25000' SET MYSQL_ERRNO = ${notCaptured},
      MESSAGE_TEXT = 'the session has lost its variables, so its work was not captured; let nothing reset it between the pool and the server';
  END IF;
  ${requireWritable}
  RELEASE SAVEPOINT nemcon;${rehearsal}
  IF how = 2 AND @nemcon_images IS NOT NULL THEN
    SET images_now = @nemcon_images;
  ELSEIF how <> 1 THEN
${countImages}
  END IF;
  IF @nemcon_intent = me THEN
    CALL nemcon_require_open();
    ${drawNumber}UPDATE nemcon_branch SET state = IF(how = 1, 'O', 'V'), place = ${nextNumber}, since = UNIX_TIMESTAMP(SYSDATE(3)) * 1000, images = images_now WHERE tx = me;
    DELETE FROM nemcon_news WHERE number = -me;
  ELSE
    ${drawNumber}INSERT INTO nemcon_branch (tx, gtrid, bqual, state, place, application, since, images, shipped)
      VALUES (me, the_gtrid, the_bqual, IF(how = 1, 'O', 'V'), ${nextNumber}, SUBSTRING_INDEX(USER(), '@', 1), UNIX_TIMESTAMP(SYSDATE(3)) * 1000, images_now, IF(@nemcon_silent = 1, 2, 0));
  END IF;
  IF how <> 1 THEN
    ${announceVote}
  END IF;
  COMMIT;
  SAVEPOINT nemcon;
  SET @nemcon_images = 0, @nemcon_intent = NULL;
  IF @nemcon_waited IS NOT NULL THEN
    SELECT @nemcon_waited AS nemcon_waited;
    SET @nemcon_waited = NULL;
  END IF;
END

--- rollback
CREATE OR REPLACE PROCEDURE nemcon_rollback (IN the_gtrid VARBINARY(28), IN the_bqual VARBINARY(12))
  MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE me BIGINT DEFAULT ${ownNumber};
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
    ${drawNumber}DO ${nextNumber}; -- the next branch needs a number that no row has
  ELSEIF ended AND EXISTS (SELECT 1 FROM nemcon_images WHERE tx = me) THEN
    ${drawNumber}INSERT INTO nemcon_branch (tx, gtrid, bqual, state, place, application, since)
      VALUES (me, the_gtrid, the_bqual, 'V', ${nextNumber}, SUBSTRING_INDEX(USER(), '@', 1), UNIX_TIMESTAMP(SYSDATE(3)) * 1000);
    ${announceVote}
    COMMIT;
    CALL nemcon_undo(the_gtrid, the_bqual, FALSE);
  END IF;
  COMMIT;
  SAVEPOINT nemcon;
  SET @nemcon_images = 0;
END

--- recordIntent
CREATE OR REPLACE PROCEDURE nemcon_record_intent (IN the_gtrid VARBINARY(28), IN the_bqual VARBINARY(12))
  MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE me BIGINT DEFAULT ${ownNumber};
  DECLARE EXIT HANDLER FOR 1062 SIGNAL SQLSTATE '40000'
    SET MYSQL_ERRNO = ${undoneBefore}, MESSAGE_TEXT = 'the branch was undone before it voted';
  ${requireWritable}
  IF @nemcon_capture = 1 AND NOT (@nemcon_intent <=> me) THEN
    INSERT INTO nemcon_branch (tx, gtrid, bqual, state, place, application, since)
      VALUES (me, the_gtrid, the_bqual, 'V', me, SUBSTRING_INDEX(USER(), '@', 1), UNIX_TIMESTAMP(SYSDATE(3)) * 1000);
    ${announceVote}
    SET @nemcon_intent = me;
  END IF;
END

--- requireOpen
CREATE OR REPLACE PROCEDURE nemcon_require_open () READS SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE still_open INT;
  SELECT COUNT(*) INTO still_open FROM nemcon_branch b FORCE INDEX (PRIMARY) WHERE b.tx = @nemcon_intent AND b.state = 'V' LOCK IN SHARE MODE;
  IF still_open = 0 THEN
    SIGNAL SQLSTATE '40000' SET MYSQL_ERRNO = ${endedBefore}, MESSAGE_TEXT = 'the branch was rolled back or undone, so it cannot write any more; look for COMMIT, ROLLBACK and DDL in routines';
  END IF;
END

--- commit
CREATE OR REPLACE PROCEDURE nemcon_commit (IN branches MEDIUMBLOB) MODIFIES SQL DATA SQL SECURITY DEFINER COMMENT 'revision 2'
BEGIN
  DECLARE at, done INT DEFAULT 0;
  DECLARE of_gtrid VARBINARY(28);
  DECLARE of_bqual VARBINARY(12);
  DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN ROLLBACK; RESIGNAL; END;
  ${requireWritable}
  IF @nemcon_commits IS NULL THEN -- a connection that does nothing else
    SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED;
    SET SESSION innodb_lock_wait_timeout = 1, @nemcon_commits = 1;
  END IF;
  START TRANSACTION;
  SET @nemcon_ended = '';
  WHILE at < LENGTH(branches) DO
    SET of_gtrid = SUBSTRING(branches, at + 1, 28), of_bqual = SUBSTRING(branches, at + 29, 12);
    ${commitVoted}
    SET done = done + ROW_COUNT(), at = at + 40;
  END WHILE;
  IF done > 0 THEN
${commitAndNotify}
  END IF;
  COMMIT;
  SELECT done;
END

--- forget
CREATE OR REPLACE PROCEDURE nemcon_forget (IN branches MEDIUMBLOB) MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE at INT DEFAULT 0;
  DECLARE of_tx BIGINT;
  DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN ROLLBACK; RESIGNAL; END;
  ${requireWritable}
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

--- keepForRedo
CREATE OR REPLACE PROCEDURE nemcon_keep (IN the_gtrid VARBINARY(28), IN the_bqual VARBINARY(12)) MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  IF @nemcon_kept IS NOT NULL THEN
    ${drawPlace}INSERT INTO nemcon_branch (tx, gtrid, bqual, state, place, application, since)
      VALUES (@nemcon_keeps, the_gtrid, the_bqual, 'O', ${place}, SUBSTRING_INDEX(USER(), '@', 1), UNIX_TIMESTAMP(SYSDATE(3)) * 1000);
  END IF;
  SET @nemcon_keeps = NULL, @nemcon_kept = NULL;
END

--- rehearsal

IF @nemcon_rehearse IS NOT NULL THEN
  SET @nemcon_rehearse = NULL;
  IF how <> 1 THEN
    BEGIN
      DECLARE unused LONGTEXT CHARACTER SET utf8mb4;
      DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN ROLLBACK;${restoreVariables} RESIGNAL; END;
      ${hideVariables}SAVEPOINT nemcon_rehearsal;
      CALL nemcon_restore(me, me, FALSE, unused);
      ROLLBACK TO SAVEPOINT nemcon_rehearsal;${restoreVariables}
    END;
  END IF;
END IF;
