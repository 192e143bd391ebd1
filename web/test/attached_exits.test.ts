// A user attaches TP/SL to opening futures orders. The book is 59,900 to 60,000, and the tests run in order.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { Browser, Page } from "playwright-core";
import { axeViolations, expectText, openPage, order, startBrowser, takeWebpScreenshot } from "./browser.ts";
import { Exchange, until } from "./exchange.ts";
import { Perpetuals } from "./perpetuals.ts";

let exchange: Exchange;
let perpetuals: Perpetuals;
let browser: Browser;
let page: Page;
const browserErrors: string[] = [];

async function openTab() {
  const options = { locale: "en-GB", bypassCSP: true };
  page = await openPage(browser, `${exchange.address}/?symbol=BTCUSDT.P`, browserErrors, options);
  await perpetuals.logIn(page);
  await page.click("#positions [data-tab=open]");
}

const makerOrder = (side: string, price: string, quantity: string) =>
  perpetuals.call("maker", "POST", "/fapi/v1/order", {
    symbol: "BTCUSDT",
    type: "LIMIT",
    timeInForce: "GTC",
    side,
    price,
    quantity,
    selfTradePreventionMode: "NONE",
  });

async function setLastPrice(price: string) {
  await makerOrder("BUY", price, "0.01");
  await makerOrder("SELL", price, "0.01");
}

async function fillExits(profit: string, stop: string) {
  await page.fill("#tpPrice", profit);
  await page.fill("#slPrice", stop);
}

/** Waits until the exchange has exactly these stops. */
async function expectStops(...expected: string[]) {
  let stops: string[] = [];
  await until(async () => {
    const rows = await perpetuals.get("v1/openAlgoOrders");
    stops = rows
      .map((row) => `${Number(row.quantity)} at ${Number(row.triggerPrice)} ${row.timeInForce}`)
      .sort();
    return String(stops) === String(expected);
  }).catch(() => assert.deepEqual(stops, expected));
}

const cancelEntry = () => page.click("#positions tr:has(.attached) .cancel");

before(async () => {
  exchange = await Exchange.start("--dev-feeds");
  perpetuals = new Perpetuals(exchange.directory, async () => exchange.address);
  await perpetuals.list("BTC", 60_000, "0.0005", "0:50:0.004");
  browser = await startBrowser();
  await perpetuals.open();
  await setLastPrice("59960");
  await openTab();
});

after(async () => {
  await browser?.close();
  await perpetuals?.stop();
  await exchange?.stop();
});

test("exits must lie beyond both the order's price and the last price", async () => {
  await page.fill("#price", "59950");
  await page.fill("#amount", "0.2");
  await fillExits("59955", "59955");
  await expectText(page, "#preview", /Must be above 59960.*Must be below 59950/s);
  await page.waitForSelector("#send[aria-disabled=true]");
  await fillExits("", "5000");
  await expectText(page, "#preview", /Stop loss\s+Beyond the liq. price/);
  await fillExits("59980", "59920");
  await expectText(page, "#preview", /6.00 USDT.*−6.00 USDT/s);
});

test("a refused exit keeps the order from being placed, and a refused order takes its exits along", async () => {
  await page.route(/type=TAKE_PROFIT_MARKET/, (route) => setLastPrice("59990").then(() => route.continue()), {
    times: 1,
  });
  await page.click("#send");
  await expectText(page, ".rejection", /trigger immediately/);
  assert.deepEqual([await perpetuals.triggers(), await perpetuals.get("v1/allOrders")], [[], []]);
  await setLastPrice("59960");
  await order(page, "buy", "59950", "50");
  await expectText(page, ".rejection", /-2019/);
  assert.deepEqual(await perpetuals.triggers(), []);
});

test("the exits of a resting order ignore the price, and its cancel ends them", async () => {
  await order(page, "buy", "59950", "0.2");
  await expectText(page, ".attached", /59,980.00 \/ 59,920.00/);
  assert.deepEqual(await axeViolations(page), []);
  await takeWebpScreenshot(page, "attached-exits");
  await setLastPrice("59990");
  await expectStops("0.2 at 59920 GTE_GTC", "0.2 at 59980 GTE_GTC");
  await cancelEntry();
  await expectStops();
});

test("a partial fill keeps its exits after a cancel, and they end with the position", async () => {
  await fillExits("61000", "59920");
  await page.click("#send");
  await page.waitForSelector(".attached");
  await makerOrder("SELL", "59950", "0.05");
  await cancelEntry();
  await expectStops("0.2 at 59920 GTE_GTC", "0.2 at 61000 GTE_GTC");
  await page.click("#positions [data-tab=positions]");
  await expectText(page, ".position", /\+2/);
  await setLastPrice("59910");
  await expectText(page, "#positions .scroll", /No positions/);
  await expectStops();
});

test("the stop loss works while the tab is closed, and the take profit ends with the position", async () => {
  await setLastPrice("59960");
  await page.click("#positions [data-tab=open]");
  await page.click("#send");
  await page.waitForSelector(".attached");
  await page.context().close();
  await makerOrder("SELL", "59950", "0.2");
  assert.equal(await perpetuals.size(), 0.2);
  await setLastPrice("59910");
  await until(async () => (await perpetuals.size()) === 0);
  await expectStops();
  await openTab();
});

test("a market sell in hedge mode gets its exits once, although a response is lost", async () => {
  await perpetuals.call("taker", "POST", "/fapi/v1/positionSide/dual", { dualSidePosition: "true" });
  await perpetuals.trade("BUY", "0.01", { positionSide: "LONG" });
  await page.click("#positions [data-tab=positions]");
  await page.waitForSelector(".position");
  await page.route(/v1\/algoOrder/, (route) => route.fetch().then(() => route.abort()), { times: 1 });
  await page.click(".sides :text-is('Sell')");
  await page.click("#ticket .kinds :text-is('Market')");
  await page.fill("#amount", "0.1");
  await fillExits("59000", "61000");
  await page.dblclick("#send");
  await expectStops("0.1 at 59000 GTE_GTC", "0.1 at 61000 GTE_GTC");
  await expectText(page, "#positions .scroll", /Long.*– \/ –.*Short\s+0.100.*\+2/s);
  await takeWebpScreenshot(page, "attached-exits-filled");
  assert.deepEqual(
    browserErrors.filter((text) => !text.startsWith("Failed to load resource")),
    [],
  );
});
