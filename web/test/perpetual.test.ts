// A user trades perpetual contracts on the trading page. The tests run in order on one account.
import assert from "node:assert/strict";
import { after, afterEach, before, test } from "node:test";
import type { Browser, Page, Route } from "playwright-core";
import {
  axeViolations,
  expectText,
  logInAsGuest,
  openPage,
  order,
  startBrowser,
  takeScreenshots,
} from "./browser.ts";
import { Exchange, until } from "./exchange.ts";
import { selectMarket } from "./markets.ts";
import { confirmDialog, fillDialog, Perpetuals } from "./perpetuals.ts";

let exchange: Exchange;
let perpetuals: Perpetuals;
let browser: Browser;
let page: Page;
const browserErrors: string[] = [];

before(async () => {
  exchange = await Exchange.start("--dev-feeds");
  perpetuals = new Perpetuals(exchange.directory, async () => exchange.address);
  await perpetuals.list("BTC", 60_000, "0.0005", "0:50:0.004");
  await perpetuals.list("ETH", 3_000, "0.001", "0:25:0.01");
  browser = await startBrowser();
  await perpetuals.open();
  page = await openPage(browser, `${exchange.address}/?symbol=BTCUSDT.P`, browserErrors, {
    locale: "en-GB",
    colorScheme: "dark",
    bypassCSP: true,
  });
  await perpetuals.logIn(page);
});

afterEach(() => page.unrouteAll({ behavior: "ignoreErrors" }));

after(async () => {
  await browser?.close();
  await perpetuals?.stop();
  await exchange?.stop();
});

const tab = (name: string) => page.click(`#positions [data-tab=${name}]`);
const kind = (name: string) => page.click(`#ticket .kinds :text-is("${name}")`);
const expectPanel = (text: RegExp) => expectText(page, "#positions .scroll", text);
const expectValue = (field: string, text: string) =>
  until(async () => (await page.inputValue(field)) === text);
const expectAccessible = async () => assert.deepEqual(await axeViolations(page), []);
const setExits = async (texts: Record<string, string>) => {
  await fillDialog(page, ".set-exits", texts);
  await confirmDialog(page);
};
const loseNextResponse = (url: RegExp) =>
  page.route(url, (route) => route.fetch().then(() => route.abort()), { times: 1 });
const reject = (code: number, msg: string) => (route: Route) =>
  route.fulfill({ status: 400, json: { code, msg } });

/** Delays the responses from `url` until the returned function is called. */
async function holdResponses(url: RegExp) {
  let release = () => {};
  const released = new Promise<void>((done) => {
    release = done;
  });
  await page.route(url, async (route) => {
    const response = await route.fetch();
    await released;
    await route.fulfill({ response });
  });
  return release;
}

test("the contract has its own book and a funding countdown", async () => {
  await expectText(page, ".asks .row:not(.empty)", /60,000.00\s+8.000/);
  await expectText(page, "#funding", /0\.\d{4} %.*0\d:\d\d:\d\d/s);
});

test("the preview predicts the position, whose row follows the mark price", async () => {
  await loseNextResponse(/futures\/transfer/);
  await page.fill("#transfer", "1,000.00");
  await page.click("#toFutures");
  await expectText(page, "#futures-wallet", /11,000.00\s+11,000.00/);
  await page.selectOption("#margin-type", "ISOLATED");
  await page.selectOption("#leverage", "10");
  await page.fill("#price", "60000");
  await page.fill("#amount", "0.1");
  await expectValue("#total", "6000.00");
  await page.fill("#total", "30059");
  await expectValue("#amount", "0.500");
  await expectText(
    page,
    "#preview",
    /margin\s+3,000.00 USDT\s+New position\s+0.500 BTC @ 60,000.00\s+Est\. liq\. price\s+54,246.98/,
  );
  await page.dblclick("#send");
  await expectPanel(/Isolated 10×\s+Long\s+0.500\s+60,000.00\s+60,000.00\s+54,246.98\s+4.02 %\s+2,985.00/);
  await page.waitForSelector('.adl[aria-label="ADL 1/5"]');
  perpetuals.prices.set("BTCUSDT", 60_600);
  await expectPanel(/60,600.00\s+54,246.98\s+3.68 %\s+2,985.00\s+\+300.00\s+\+10.00 %/);
  await page.waitForSelector('.adl[aria-label="ADL 5/5"]');
  await expectText(page, "#futures-wallet", /10,985.00/);
});

test("isolated margin is added once although the response is lost, and removed up to its max", async () => {
  await loseNextResponse(/positionMargin/);
  await fillDialog(page, ".adjust-margin", { "margin-amount": "1000" });
  await expectText(page, "dialog", /2,985.00 → 3,985.00 USDT\s+Est. liq. price\s+52,238.95/);
  await expectAccessible();
  await confirmDialog(page);
  await expectPanel(/52,238.95.*3,985.00/s);
  await fillDialog(page, ".adjust-margin", { "margin-amount": "1000" });
  await page.click("dialog :text-is('Remove')");
  await expectText(page, "#margin-amount-note", /maximum is 955/);
  await page.click("dialog .switch");
  await confirmDialog(page);
  await expectPanel(/3,030.00/);
});

test("TP/SL are checked against the mark price and the liquidation price", async () => {
  await fillDialog(page, ".set-exits", { takeProfit: "60100", stopLoss: "50000" });
  await expectText(page, "dialog", /Must be above 60600.*liquidated before this price/s);
  assert.ok(await page.isDisabled("dialog [type=submit]"));
  await page.fill("#takeProfit", "63000");
  await page.fill("#stopLoss", "58000");
  await expectText(page, "dialog", /\+1,500.00 USDT.*−1,000.00 USDT/s);
  await expectAccessible();
  await confirmDialog(page);
  assert.deepEqual(await perpetuals.triggers(), [58_000, 63_000]);
  await expectText(page, ".set-exits", /63,000.00\s+58,000.00/);
  await expectAccessible();
});

test("a stop loss is replaced without a moment in which the position has none", async () => {
  await page.route(/v1\/algoOrder/, reject(-9999, "<b>no</b>"), { times: 1 });
  await fillDialog(page, ".set-exits", { stopLoss: "58500" });
  await page.click("dialog [type=submit]");
  await expectText(page, "dialog [role=alert]", /^<b>no<\/b>/);
  assert.deepEqual(await perpetuals.triggers(), [58_000, 63_000]);

  await page.route(/algoOrder\?.*algoId=/, reject(-9999, "no cancel"), { times: 1 });
  await page.click("dialog [type=submit]");
  await expectText(page, "dialog [role=alert]", /no cancel/);
  assert.deepEqual(await perpetuals.triggers(), [58_000, 58_500, 63_000]);
  await confirmDialog(page);
  assert.deepEqual(await perpetuals.triggers(), [58_500, 63_000]);
});

test("a phone shows leverage and every figure, and closes a part once although the response is lost", async () => {
  await takeScreenshots(page, "perpetual"); // ends at the size of a phone
  assert.ok(await page.isVisible("#leverage"));
  assert.equal(await page.locator(".position td:visible").count(), 11);
  assert.equal(await page.$eval("#positions .scroll", (box) => box.scrollWidth - box.clientWidth), 0);
  await loseNextResponse(/fapi\/v1\/order/);
  await fillDialog(page, ".close-position", { "close-amount": "0.6" });
  await expectText(page, "#close-amount-note", /maximum is 0.5/);
  await page.click("dialog :text-is('10%')");
  await expectAccessible();
  await confirmDialog(page);
  assert.equal(await perpetuals.size(), 0.45);
  assert.deepEqual(await perpetuals.triggers(), [58_500, 63_000]);
  await page.setViewportSize({ width: 1440, height: 900 });
});

test("a close whose outcome is unknown cannot be confirmed again", async () => {
  await page.route(/fapi\/v1\/order/, reject(-1003, "Too much request weight used"));
  await loseNextResponse(/fapi\/v1\/order/);
  await fillDialog(page, ".close-position", { "close-amount": "0.05" });
  await page.click("dialog [type=submit]");
  await expectText(page, "dialog", /Long 0.400.*status unknown/s);
  assert.ok(await page.isDisabled("dialog [type=submit]"));
  await page.click("dialog .close");
});

test("a limit close and a trailing stop rest as open orders, and closing by hand ends them and TP/SL", async () => {
  await fillDialog(page, ".close-position", { "close-amount": "0.1" });
  await page.click("dialog :text-is('Limit')");
  await page.fill("#close-price", "62000");
  await confirmDialog(page);
  await kind("Trailing stop");
  await expectText(page, "#send", /No short position/);
  await page.click(".sides :text-is('Sell')");
  await page.fill("#callbackRate", "11");
  await expectText(page, "#callbackRate-note", /0.1 % to 10 %/);
  await page.fill("#callbackRate", "1.5");
  await page.fill("#activation", "61000");
  await page.click("#ticket :text-is('Max')");
  await page.click("#send:has-text('0.400')");
  await tab("open");
  await expectPanel(
    /Sell Trailing stop\s+Ends with position\s+Market\s+≥ 61,000.00, 1.5 %\s+Last price\s+0.400/,
  );
  await expectPanel(/Sell Limit\s+Reduce only\s+62,000.00\s+–\s+0.100/);
  await expectPanel(/≤ 58,500.00\s+Mark price\s+Entire position/);
  await expectAccessible();
  await tab("positions");
  await fillDialog(page, ".close-position", {});
  await confirmDialog(page);
  await expectPanel(/No positions/);
  await perpetuals.trade("BUY", "0.1");
  assert.deepEqual([await perpetuals.triggers(), await perpetuals.get("v1/openOrders")], [[], []]);
  await expectText(page, ".set-exits", /^– \/ –$/);
});

test("a flip ends TP/SL and closes the position's dialog", async () => {
  await setExits({ takeProfit: "63000", stopLoss: "58000" });
  await fillDialog(page, ".close-position", {});
  await perpetuals.trade("SELL", "0.2");
  await page.waitForSelector("dialog", { state: "detached" });
  await expectPanel(/Short\s+0.100/);
  assert.deepEqual(await perpetuals.triggers(), []);
});

test("a take profit closes a position that has grown, and ends the stop loss", async () => {
  await setExits({ takeProfit: "60100", stopLoss: "62000" });
  await perpetuals.trade("SELL", "0.1");
  perpetuals.prices.set("BTCUSDT", 60_000);
  await expectPanel(/No positions/);
  assert.deepEqual(await perpetuals.triggers(), []);
});

test("a stop from the ticket does not outlive its position and open the opposite one", async () => {
  await perpetuals.trade("BUY", "0.1");
  await expectPanel(/Long\s+0.100/);
  await kind("Stop");
  await page.fill("#trigger", "59950");
  await order(page, "sell", "", "0.1");
  await until(async () => (await perpetuals.triggers()).length === 1);
  await perpetuals.trade("SELL", "0.1"); // at 59,900, which is past the trigger
  assert.equal(await perpetuals.size(), 0);
  assert.deepEqual(await perpetuals.triggers(), []);
});

test("a stop may open a position once the user clears Reduce only", async () => {
  await page.fill("#trigger", "58000");
  await expectText(page, "#send", /No long position/);
  await page.click("#reduceOnly");
  await page.click("#send");
  await tab("open");
  await expectPanel(/Sell Stop loss\s+Market\s+≤ 58,000.00/);
  await page.click("#positions .cancel");
  await expectPanel(/No open orders/);
});

test("trades, orders, realised PnL and funding have dates, and a failed list is retried", async () => {
  await page.route(/userTrades/, (route) => route.abort());
  await tab("trades");
  await expectPanel(/^Could not load/);
  await page.unrouteAll();
  await expectPanel(
    /\d{4}-\d\d-\d\d\s[\d:]{8}\s+BTC\/USDT Perp\s+Sell\s+59,900.00\s+0.100\s+Taker\s+2.9950 USDT\s+−10.0000/,
  );
  await tab("orders");
  await expectPanel(/\d{4}-\d\d-\d\d.*Cancelled.*Filled.*Expired.*Triggered/s);
  await expectAccessible();
  await tab("realised");
  await expectPanel(/\d{4}-\d\d-\d\d.*Total of these rows −90.0000 USDT/s);
});

test("the form is empty after a market switch", async () => {
  await kind("Limit");
  await page.fill("#price", "59000");
  await page.fill("#amount", "0.25");
  await selectMarket(page, "ETHUSDT");
  await expectText(page, "#ticket .field:has(#amount)", /ETH/);
  assert.deepEqual([await page.inputValue("#price"), await page.inputValue("#amount")], ["", ""]);
});

test("a slow contract never shows another one's fees, tiers, history or receipts as its own", async () => {
  await selectMarket(page, "BTCUSDT.P");
  await tab("trades");
  await expectPanel(/59,900.00/);
  const release = await holdResponses(/(commissionRate|userTrades)\?symbol=ETHUSDT/);
  await selectMarket(page, "ETHUSDT.P");
  await page.fill("#price", "2900");
  await page.fill("#amount", "1");
  await expectPanel(/^(Loading|Could not load)/);
  await expectText(page, "#preview", /fee\s+– USDT.*−1.000 ETH.*liq. price\s+– USDT/s);
  await page.waitForSelector("#ticket .panel-state");
  assert.equal(await page.locator("#leverage [value='50']").count(), 0);
  await expectText(page, ".receipt", /Cancelled BTC\/USDT Perp/);
  release();
  await expectText(page, "#preview", /fee\s+2.9000 USDT/);
  await expectPanel(/No trades/);
  await selectMarket(page, "BTCUSDT.P");
  await tab("positions");
});

test("in hedge mode, each side has its own position and TP/SL", async () => {
  await perpetuals.call("taker", "POST", "/fapi/v1/positionSide/dual", { dualSidePosition: "true" });
  await perpetuals.trade("BUY", "0.1", { positionSide: "LONG" });
  await setExits({ takeProfit: "63000", stopLoss: "58000" });
  await setExits({ takeProfit: "" });
  await order(page, "sell", "59900", "0.2");
  await expectPanel(/Long\s+0.100.*–\s+58,000.00.*Short\s+0.200.*– \/ –/s);
  await fillDialog(page, "tr:has-text('Short') .close-position", {});
  await confirmDialog(page);
  assert.deepEqual([await perpetuals.size(), await perpetuals.triggers()], [0.1, [58_000]]);
});

test("a poll lists the open orders of one contract, which has a fortieth of the weight", async () => {
  await page.waitForRequest(/v1\/openOrders\?symbol=BTCUSDT/);
});

test("positions that cannot be refreshed are marked, and the next user never sees them", async () => {
  await page.route(/positionRisk/, (route) => route.abort());
  await page.waitForSelector("#positions:has(.position) [data-load=stale]");
  await page.unrouteAll();
  await page.waitForSelector("#positions [data-load]", { state: "detached" });

  const release = await holdResponses(/positionRisk/);
  await page.waitForRequest(/positionRisk/);
  await page.click("nav .login");
  await expectPanel(/Log in/);
  const fail = (route: Route) => route.abort();
  await page.route(/positionRisk/, fail);
  await perpetuals.logIn(page, "maker");
  release();
  await expectPanel(/^Could not load/);
  await expectText(page, "#futures-wallet", /–\s+–/);
  assert.deepEqual([await page.inputValue("#amount"), await page.locator(".receipt").count()], ["", 0]);
  await page.unroute(/positionRisk/, fail);
  await expectPanel(/Cross 20×\s+Short\s+0.100/);
});

test("a guest opens a position, and can only reduce it while the index is stale", async () => {
  await page.click("nav .login");
  await expectPanel(/Log in/);
  await logInAsGuest(page);
  await page.fill("#transfer", "1000");
  await page.click("#toFutures");
  await expectText(page, "#futures-wallet", /1,000.00/);
  await order(page, "buy", "60000", "0.1");
  await expectPanel(/Long\s+0.100/);
  perpetuals.prices.clear();
  await setExits({ stopLoss: "58000" });
  await expectText(page, "#send[aria-disabled=true]", /Index price stale/);
  await page.click("#reduceOnly");
  await order(page, "sell", "59900", "0.1");
  await expectPanel(/No positions/);
});

test("the spot market of the same pair has a separate book and no futures orders", async () => {
  await selectMarket(page, "BTCUSDT");
  await expectText(page, 'body[data-state="connected"] #orders', /No open orders/);
  await until(async () => (await page.locator(".asks .row:not(.empty)").count()) === 0);
  assert.deepEqual(
    browserErrors.filter((text) => !text.startsWith("Failed to load resource")),
    [],
  );
});
