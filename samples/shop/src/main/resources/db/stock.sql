CREATE TABLE item (
    name varchar(255) PRIMARY KEY,
    pieces int NOT NULL CHECK (pieces >= 0),
    version bigint NOT NULL DEFAULT 0
);
INSERT INTO item (name, pieces) VALUES ('tea', 10);
