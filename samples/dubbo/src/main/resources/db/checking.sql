CREATE TABLE IF NOT EXISTS account (id int PRIMARY KEY, balance int NOT NULL CHECK (balance >= 0));
CREATE TABLE IF NOT EXISTS transfer (amount int NOT NULL CHECK (amount > 0));
INSERT INTO account VALUES (1, 100) ON CONFLICT DO NOTHING;
