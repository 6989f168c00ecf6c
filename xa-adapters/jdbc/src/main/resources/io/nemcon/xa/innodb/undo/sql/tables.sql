-- Tables that exist once in each database. Base and MySqlDialect use them.

--- branches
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

--- guardedTables
CREATE TABLE IF NOT EXISTS nemcon_guarded_table (
  number INT NOT NULL PRIMARY KEY,
  name VARCHAR(64) CHARACTER SET utf8mb4 NOT NULL,
  image VARCHAR(64) CHARACTER SET utf8mb4 NOT NULL,
  capture VARCHAR(8) NOT NULL COMMENT 'UNDO, or REDO for images alone',
  manifest CHAR(32) NOT NULL DEFAULT '' COMMENT 'of its columns, keys and triggers',
  UNIQUE KEY name (name)
) ENGINE=InnoDB

--- mySqlNumbers
CREATE TABLE IF NOT EXISTS nemcon_number (
  server BIGINT NOT NULL,
  connection BIGINT NOT NULL,
  number BIGINT NOT NULL AUTO_INCREMENT,
  at TIMESTAMP NOT NULL DEFAULT CURRENT_TIMESTAMP,
  PRIMARY KEY (server, connection),
  KEY (number)
) ENGINE=InnoDB
