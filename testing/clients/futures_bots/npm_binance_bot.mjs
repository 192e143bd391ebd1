// A futures bot on the npm package `binance`; see README.md. A trailing stop protects the position.
import { createInterface } from 'node:readline';
import { USDMClient, WebsocketAPIClient, WebsocketClient } from 'binance';

const symbol = 'BTCUSDT';
const { address, apiKey, apiSecret } = JSON.parse(process.argv.at(-1));
const restOptions = { api_key: apiKey, api_secret: apiSecret, baseUrl: `http://${address}` };
const book = { position: 0, wallet: 0, mark: 0, syncs: 0, updates: 0, errors: [] };
console.log = console.info = console.error;  // the client's own log

const rest = new USDMClient(restOptions);
const streams = new WebsocketClient({ ...restOptions, restOptions, wsUrl: `ws://${address}/fstream`, beautify: true });
// The client appends /ws-fapi/v1.
const api = new WebsocketAPIClient({ ...restOptions, restOptions, wsUrl: `ws://${address}` });

async function resync({ wsKey }) {
  if (!wsKey.includes('userData')) return;
  let account, updates;
  do {  // a snapshot must not overwrite a newer event
    updates = book.updates;
    account = await rest.getAccountInformationV3();
  } while (updates !== book.updates);
  book.wallet = account.totalWalletBalance;
  book.position = account.positions[0]?.positionAmt ?? 0;
  book.syncs++;
}

function onEvent(event) {
  if (event.eventType === 'markPriceUpdate') book.mark = event.markPrice;
  if (event.eventType !== 'ACCOUNT_UPDATE') return;
  book.updates++;
  for (const balance of event.updateData.updatedBalances) book.wallet = balance.walletBalance;
  for (const position of event.updateData.updatedPositions) book.position = position.positionAmount;
}

const commands = {
  async open() {
    await rest.setLeverage({ symbol, leverage: 50 });
    await rest.submitNewOrder({ symbol, side: 'BUY', type: 'MARKET', quantity: 0.5 });
  },
  protect: () => rest.submitNewAlgoOrder({
    algoType: 'CONDITIONAL', symbol, side: 'SELL', type: 'TRAILING_STOP_MARKET', quantity: 0.1, callbackRate: 1, workingType: 'MARK_PRICE', reduceOnly: 'true',
  }),
  add: () => api.submitNewFuturesOrder('usdm', { symbol, side: 'BUY', type: 'MARKET', quantity: 0.1, timestamp: Date.now() }),
  book() {},
};

streams.on('open', resync).on('reconnected', resync).on('formattedMessage', onEvent);
streams.on('exception', (error) => book.errors.push(JSON.stringify(error)));
await streams.subscribeUsdFuturesUserDataStream();
await streams.subscribeMarkPrice(symbol, 'usdm', 1000);
for await (const command of createInterface({ input: process.stdin })) {
  await commands[command]();
  process.stdout.write(`${JSON.stringify(book)}\n`);
}
process.exit();
