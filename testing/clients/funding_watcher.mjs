// For test_funding.py: waits for a funding settlement with @binance/derivatives-trading-usds-futures. Arguments: the address, and the keys as JSON.
// Prints two lines of JSON: the first mark price event, then the payment event with the income and funding rate history.
import { DerivativesTradingUsdsFutures } from '@binance/derivatives-trading-usds-futures';

const symbol = 'BTCUSDT';
const [address, keys] = process.argv.slice(-2);
const client = new DerivativesTradingUsdsFutures({
  configurationRestAPI: { ...JSON.parse(keys), basePath: `http://${address}`, timeout: 60_000 },  // the client's default is 1 s
  configurationWebsocketStreams: { wsURL: `ws://${address}/fstream` },
});
const rest = async (call) => (await call).data();
const first = (stream, isWanted) => new Promise((resolve) => stream.on('message', (event) => isWanted(event) && resolve(event)));
const print = (value) => process.stdout.write(`${JSON.stringify(value)}\n`);
console.log = console.info = console.error;  // the client's own log

const { listenKey } = await rest(client.restAPI.startUserDataStream());
const streams = await client.websocketStreams.connect();
const funding = first(streams.userData(listenKey), (event) => event.e === 'ACCOUNT_UPDATE' && event.a.m === 'FUNDING_FEE');
print(await first(streams.markPriceStream({ symbol }), () => true));
const paid = (await funding).a;
// The clock jumps during the test, hence the wide recvWindow.
const income = await rest(client.restAPI.getIncomeHistory({ symbol, incomeType: 'FUNDING_FEE', recvWindow: 60000 }));
print({ paid, income, rates: await rest(client.restAPI.getFundingRateHistory({ symbol })) });
await streams.disconnect();
