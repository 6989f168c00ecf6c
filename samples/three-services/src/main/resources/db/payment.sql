CREATE TABLE IF NOT EXISTS account (customer text PRIMARY KEY, balance int NOT NULL CHECK (balance >= 0));
INSERT INTO account VALUES ('c-7', 30) ON CONFLICT DO NOTHING;
