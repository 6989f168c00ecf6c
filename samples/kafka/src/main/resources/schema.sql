CREATE TABLE IF NOT EXISTS invoice (order_id text NOT NULL);
