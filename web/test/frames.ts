// A benchmark, not a test: measures the first paint with an empty cache, and the page's CPU load while 1,000 orders per
// second update the book. Run it by hand in web/: node test/frames.ts
import { createHmac } from "node:crypto";
import { startBrowser } from "./browser.ts";
import { Exchange } from "./exchange.ts";

const CHANGES_PER_SECOND = 1_000;
const SECONDS = 10;
const LEVELS = 40;
const RESTING_ORDERS = 100;

const exchange = await Exchange.start();
const { apiKey, apiSecret } = exchange.key("maker");
const socket = new WebSocket(`${exchange.address.replace("http", "ws")}/ws-api/v3`);
await new Promise((done) => {
  socket.onopen = done;
});
let responses = 0;
socket.onmessage = ({ data }) => {
  responses += JSON.parse(data).status === 200 ? 1 : 0;
};

/** Alternately places an order and cancels an older one, so that the visible levels keep changing. */
function sendRequest(number: number): void {
  const isNew = number % 2 === 0;
  const level = Math.floor(number / 2) % LEVELS;
  const order = {
    newClientOrderId: `level-${number / 2}`,
    price: String(level % 2 === 0 ? 59_999 - level : 60_000 + level),
    quantity: `0.0${10 + (number % 89)}`,
    side: level % 2 === 0 ? "BUY" : "SELL",
    timeInForce: "GTC",
    type: "LIMIT",
  };
  const parameters: Record<string, string | number> = {
    ...(isNew ? order : { origClientOrderId: `level-${(number - 1) / 2 - RESTING_ORDERS}` }),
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

let requests = 0;

async function updateBook(): Promise<void> {
  const startedAt = performance.now();
  for (let sent = 0; performance.now() - startedAt < SECONDS * 1_000;) {
    for (; sent < ((performance.now() - startedAt) / 1_000) * CHANGES_PER_SECOND; sent++) {
      sendRequest(requests++);
    }
    await new Promise((done) => setTimeout(done, 5));
  }
}

const browser = await startBrowser();
const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
await page.goto(exchange.address);
await page.waitForSelector('body[data-state="connected"]');
const paint = await page.evaluate(
  () => performance.getEntriesByName("first-contentful-paint")[0]?.startTime ?? Number.NaN,
);
await page.waitForSelector("canvas");
await page.waitForTimeout(1_000); // the chart's first drawing belongs to the page load
const bytes = await page.evaluate(() =>
  (performance.getEntries() as PerformanceResourceTiming[])
    .filter(({ entryType, name }) => entryType === "navigation" || name.includes("/assets/"))
    .reduce((sum, { encodedBodySize }) => sum + encodedBodySize, 0),
);
const longestFrame = page.evaluate(async (durationMs) => {
  const start = await new Promise(requestAnimationFrame);
  let longest = 0;
  for (let last = start; last - start < durationMs;) {
    const now = await new Promise(requestAnimationFrame);
    longest = Math.max(longest, now - last);
    last = now;
  }
  return longest;
}, SECONDS * 1_000);
await Promise.all([longestFrame, updateBook()]);
// Tracing costs frames, so CPU time is measured in a second round.
await browser.startTracing(page, { categories: ["devtools.timeline", "toplevel"] });
await updateBook();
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
console.log(`first paint after ${paint.toFixed(0)} ms; ${Math.round(bytes / 1_000)} KB compressed`);
console.log(`longest frame: ${(await longestFrame).toFixed(0)} ms`);
console.log(`${Math.round(responses / (2 * SECONDS))} updates per second`);
console.log(`longest task of the page: ${Math.max(...tasks).toFixed(1)} ms of CPU time`);
console.log(`the page uses ${(busy * 100).toFixed(0)} % of a core`);
socket.close();
await browser.close();
await exchange.stop();
