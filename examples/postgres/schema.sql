-- The tables that follow.py fills. It runs this file at each start.
CREATE TABLE IF NOT EXISTS cursors (
  cluster text PRIMARY KEY,
  cursor text NOT NULL
);

-- An order's row has its latest state, from whichever cluster has had it last.
CREATE TABLE IF NOT EXISTS orders (
  symbol text,
  order_id bigint,
  account bigint NOT NULL,
  client_order_id text NOT NULL,
  side text NOT NULL,
  order_type text NOT NULL,
  status text NOT NULL,
  price numeric NOT NULL,
  quantity numeric NOT NULL,
  executed_quantity numeric NOT NULL,
  created timestamptz NOT NULL,
  version bigint NOT NULL,
  cluster text NOT NULL,
  position bigint NOT NULL,
  PRIMARY KEY (symbol, order_id)
);

CREATE TABLE IF NOT EXISTS trades (
  symbol text,
  trade_id bigint,
  time timestamptz NOT NULL,
  price numeric NOT NULL,
  quantity numeric NOT NULL,
  quote_quantity numeric NOT NULL,
  buyer bigint NOT NULL,
  buyer_customer bigint NOT NULL,
  buy_order_id bigint NOT NULL,
  buyer_fee numeric NOT NULL,
  buyer_fee_asset text NOT NULL,
  seller bigint NOT NULL,
  seller_customer bigint NOT NULL,
  sell_order_id bigint NOT NULL,
  seller_fee numeric NOT NULL,
  seller_fee_asset text NOT NULL,
  cluster text NOT NULL,
  position bigint NOT NULL,
  PRIMARY KEY (symbol, trade_id)
);

-- The trades that a cluster has lost, such as in a promotion.
CREATE TABLE IF NOT EXISTS lost_trades (LIKE trades);

-- Each cluster keeps its own balance of an asset.
CREATE TABLE IF NOT EXISTS balances (
  cluster text,
  account bigint,
  wallet text,
  asset_id bigint,
  asset text NOT NULL,
  free numeric NOT NULL,
  locked numeric NOT NULL,
  PRIMARY KEY (cluster, account, wallet, asset_id)
);
