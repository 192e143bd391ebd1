// A benchmark, not a test: measures the first paint with an empty cache, and the page's CPU load while 1,000 orders per
// second update the book. Run it by hand in web/: node test/frames.ts
import { createHmac } from "node:crypto";
import { startBrowser } from "./browser.ts";
import { Exchange } from "./exchange.ts";

const CHANGES_PER_SECOND = 1_000;
const SECONDS = 10;
const LEVELS = 200;

const exchange = await Exchange.start();
const { apiKey, apiSecret } = exchange.key("maker");
const socket = new WebSocket(`${exchange.address.replace("http", "ws")}/ws-api/v3`);
await new Promise((done) => {
  socket.onopen = done;
});
let responses = 0;
socket.onmessage = () => responses++;

/** Alternately places and cancels an order, so that every request changes the book. */
function sendRequest(number: number): void {
  const isNew = number % 2 === 0;
  const level = Math.floor(number / 2) % LEVELS;
  const order = {
    newClientOrderId: `level-${number / 2}`,
    price: String(59_900 - level),
    quantity: "0.01",
    side: "BUY",
    timeInForce: "GTC",
    type: "LIMIT",
  };
  const parameters: Record<string, string | number> = {
    ...(isNew ? order : { origClientOrderId: `level-${(number - 1) / 2}` }),
    apiKey,
    symbol: "BTCUSDT",
    timestamp: Date.now(),
  };
  const text = Object.keys(parameters)
    .sort()
    .map((name) => `${name}=${parameters[name]}`)
    .join("&");
  const signature = createHmac("sha256", apiSecret).update(text).digest("hex");
  const method = isNew ? "order.place" : "order.cancel";
  socket.send(JSON.stringify({ id: number, method, params: { ...parameters, signature } }));
}

const browser = await startBrowser();
const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
await page.goto(exchange.address);
await page.waitForSelector('body[data-state="connected"]');
const paint = await page.evaluate(
  () => performance.getEntriesByName("first-contentful-paint")[0]?.startTime ?? Number.NaN,
);
await browser.startTracing(page, { categories: ["devtools.timeline", "toplevel"] });
const startedAt = performance.now();
for (let sent = 0; performance.now() - startedAt < SECONDS * 1_000; ) {
  for (; sent < ((performance.now() - startedAt) / 1_000) * CHANGES_PER_SECOND; sent++) {
    sendRequest(sent);
  }
  await new Promise((done) => setTimeout(done, 5));
}
interface Span {
  name: string;
  pid: number;
  tid: number;
  tdur?: number; // CPU time in microseconds, which other load on the machine does not affect
}
const trace = JSON.parse((await browser.stopTracing()).toString()) as { traceEvents: Span[] };
const drawn = trace.traceEvents.find(({ name }) => name === "FireAnimationFrame");
const tasks = trace.traceEvents
  .filter(({ name, pid, tid }) => name.endsWith("RunTask") && pid === drawn?.pid && tid === drawn.tid)
  .map(({ tdur }) => (tdur ?? 0) / 1_000);
const outermost = trace.traceEvents.filter(
  ({ name, pid, tid }) => name === "ThreadControllerImpl::RunTask" && pid === drawn?.pid && tid === drawn.tid,
);
const busy = outermost.reduce((sum, { tdur }) => sum + (tdur ?? 0), 0) / 1e6 / SECONDS;
console.log(`first paint after ${paint.toFixed(0)} ms`);
console.log(`${Math.round(responses / SECONDS)} updates per second`);
console.log(`longest task of the page: ${Math.max(...tasks).toFixed(1)} ms of CPU time`);
console.log(`the page uses ${(busy * 100).toFixed(0)} % of a core`);
socket.close();
await browser.close();
await exchange.stop();
