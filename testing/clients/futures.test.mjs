// @binance/derivatives-trading-usds-futures, unchanged: REST, the WebSocket API, market streams and the user data stream.
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { after, before, test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';

import { DerivativesTradingUsdsFutures } from '@binance/derivatives-trading-usds-futures';

const symbol = 'BTCUSDT';
const TIMEOUT_MS = 60_000;  // the client's default is 1 s for REST, and 5 s for the WebSocket API
const data = mkdtempSync(join(tmpdir(), 'lockstep-clients-'));
let server, helpers, address, keys;

const client = (account) => new DerivativesTradingUsdsFutures({
  configurationRestAPI: { ...keys[account], basePath: `http://${address}`, timeout: TIMEOUT_MS },
  configurationWebsocketAPI: { ...keys[account], wsURL: `ws://${address}/ws-fapi/v1`, timeout: TIMEOUT_MS },
  configurationWebsocketStreams: { wsURL: `ws://${address}/fstream` },
});
const rest = async (call) => (await call).data();
const first = (stream, isWanted) => new Promise((resolve) => stream.on('message', (event) => isWanted(event) && resolve(event)));

// The bots fund the futures wallets and quote both sides.
before(async () => {
  const lockstep = process.env.LOCKSTEP;
  server = spawn(lockstep, ['exchange', '--dev', '--dev-feeds', '--data', data, '--listen', '127.0.0.1:0', '--sbe', '127.0.0.1:0']);
  for await (const line of createInterface({ input: server.stdout })) {
    if (line.startsWith('ready')) {
      address = /http=(\S+)/.exec(line)[1];
      break;
    }
  }
  const access = ['--http', address, '--keys', join(data, 'dev-keys.json')];
  keys = JSON.parse(readFileSync(access[3], 'utf8'));
  execFileSync(lockstep, ['admin', ...access, ...'symbol create BTCUSDT.P --base BTC --quote USDT --price-scale 2 --quantity-scale 3'.split(' ')]);
  execFileSync(lockstep, ['admin', ...access, ...'contract set BTCUSDT.P --feeds 901,902,903 --fund 2000 --mark 60000 --tiers 0:50:0.01'.split(' ')]);
  writeFileSync(join(data, 'prices.csv'), 'time,price\n1777636800,60000\n1777640400,60000\n');
  const feeds = [901, 902, 903].flatMap((account) => ['--feed', join(data, `feed-${account}.json`), `file:${join(data, 'prices.csv')}`]);
  helpers = [spawn(lockstep, ['feeder', '--http', address, '--symbol', symbol, ...feeds]), spawn(lockstep, ['bots', ...access, '--symbol', 'BTCUSDT.P'])];
  while ((await rest(client('taker').restAPI.recentTradesList({ symbol }))).length === 0) await sleep(200);
});

after(async () => {
  for (const process of [...helpers, server]) {
    const exited = once(process, 'exit');
    process.kill('SIGTERM');
    assert.equal((await exited)[0], 0);
  }
  rmSync(data, { recursive: true });
});

test('a user sets leverage, reads a position, and places a stop and a batch', async () => {
  const maker = client('maker').restAPI;
  assert.equal((await rest(maker.changeInitialLeverage({ symbol, leverage: 10 }))).leverage, 10);
  const [position] = await rest(maker.positionInformationV3({ symbol }));
  assert.ok(Math.abs(position.markPrice - 60000) < 100);
  assert.equal(Number((await rest(maker.markPrice({ symbol }))).indexPrice), 60000);
  const stop = await rest(maker.newAlgoOrder({ algoType: 'CONDITIONAL', symbol, side: 'BUY', type: 'STOP_MARKET', triggerPrice: 70000, closePosition: 'true' }));
  assert.equal((await rest(maker.cancelAlgoOrder({ algoId: stop.algoId }))).msg, 'success');
  const batchOrders = [{ symbol, side: 'BUY', type: 'LIMIT', timeInForce: 'GTC', quantity: 0.01, price: 50000 }];
  const [{ orderId }] = await rest(maker.placeMultipleOrders({ batchOrders }));
  assert.equal((await rest(maker.cancelMultipleOrders({ symbol, orderIdList: [orderId] })))[0].status, 'CANCELED');
});

test('an order over the WebSocket API appears in the streams', async () => {
  const taker = client('taker');
  const { listenKey } = await rest(taker.restAPI.startUserDataStream());
  const streams = await taker.websocketStreams.connect();
  const filled = first(streams.userData(listenKey), (event) => event.e === 'ORDER_TRADE_UPDATE' && event.o.c === 'mine' && event.o.X === 'FILLED');
  assert.equal(Number((await first(streams.markPriceStream({ symbol }), () => true)).i), 60000);
  assert.ok((await first(streams.diffBookDepthStreams({ symbol }), () => true)).pu > 0);
  const api = await taker.websocketAPI.connect();
  const order = (await api.newOrder({ symbol, side: 'BUY', type: 'MARKET', quantity: 0.01, newClientOrderId: 'mine' })).data;
  assert.equal((await filled).o.i, order.orderId);
  await api.disconnect();
  await streams.disconnect();
});
