-- Removal of what nobody needs any more. Cleaning explains it.

--- clean
CREATE OR REPLACE PROCEDURE nemcon_clean (IN branches_max INT) MODIFIES SQL DATA SQL SECURITY DEFINER
BEGIN
  DECLARE done, now_ms, newest, highest, settled, settled_behind BIGINT DEFAULT 0;
  DECLARE EXIT HANDLER FOR SQLEXCEPTION BEGIN ROLLBACK; RESIGNAL; END;
  ${requireWritable}
  SET TRANSACTION ISOLATION LEVEL READ COMMITTED;
  START TRANSACTION;
  SET now_ms = UNIX_TIMESTAMP(SYSDATE(3)) * 1000;
${cleanKeys}
  SELECT MAX(last.since), MAX(last.place) INTO newest, highest FROM (
    (SELECT since, place FROM nemcon_branch WHERE shipped = 0 ORDER BY place DESC LIMIT 1) UNION ALL
    (SELECT since, place FROM nemcon_branch WHERE shipped = 1 ORDER BY place DESC LIMIT 1) UNION ALL
    (SELECT since, place FROM nemcon_branch WHERE shipped = 2 ORDER BY place DESC LIMIT 1)) last;
  ${forEachOld}
${deleteImages}
    UPDATE nemcon_branch SET shipped = 2 WHERE tx = ${oldTx};
    UPDATE nemcon_redo SET floor = GREATEST(floor, ${oldPlace});
    SET done = done + 1;
  ${endOld}
  ${forEachLate}
    DELETE FROM nemcon_branch WHERE tx = ${lateTx};
    ${deleteVote}
    SET done = done + 1;
  ${endLate}
${cleanNotifications}
  COMMIT;
  SELECT LEAST(done, branches_max) AS done;
END

--- cleanKeys
${forEachBranch}
  BEGIN
    DECLARE EXIT HANDLER FOR 1205 IF @@innodb_rollback_on_timeout THEN RESIGNAL; END IF;
    ${deleteKeys}
    SET done = done + 1;
  END;
${endBranch}
COMMIT; SET TRANSACTION ISOLATION LEVEL READ COMMITTED; START TRANSACTION;

--- cleanNotifications
${forEachEnded}
  DELETE FROM nemcon_news WHERE number = -${endedTx};
  SET done = done + 1;
${endEnded}
${drawNewest}SET settled = ${nextNewest} - 10 * ${underWayMax};
SET settled_behind = (SELECT behind FROM nemcon_news WHERE number = settled);
${forEachUndecided}
  BEGIN
    DECLARE EXIT HANDLER FOR 1205 IF @@innodb_rollback_on_timeout THEN RESIGNAL; END IF; -- somebody waits for it
    ${advanceVote}
  END;
${endUndecided}
DELETE FROM nemcon_news WHERE number > 0 AND number < LEAST(settled, (SELECT * FROM (SELECT MIN(number) FROM nemcon_news WHERE number > 0) first) + branches_max)
  AND at < NOW() - INTERVAL 2 HOUR;${cleanDialect}

--- cleanMySqlCounters

BEGIN
  DECLARE EXIT HANDLER FOR 1205 IF @@innodb_rollback_on_timeout THEN RESIGNAL; END IF; -- a transaction that has waited is still open
  DELETE FROM nemcon_told WHERE number = LAST_INSERT_ID(); -- which this cleaning has drawn
  ${deleteOld}
END;
${forEachClosed}
  DELETE FROM nemcon_number WHERE server = @@server_id AND connection = ${connection};
${endClosed}
