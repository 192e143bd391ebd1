// Tests the market list, the chart, the panels' states and the notices, with failed, slow and late responses.
import assert from "node:assert/strict";
import type { ChildProcess } from "node:child_process";
import { after, afterEach, before, test } from "node:test";
import type { Browser, Page, Route, WebSocketRoute } from "playwright-core";
import { axeViolations, expectText, openPage, startBrowser, takeScreenshots } from "./browser.ts";
import { Exchange, until } from "./exchange.ts";
import { listedMarkets, selectMarket } from "./markets.ts";

let exchange: Exchange;
let feeder: ChildProcess;
let browser: Browser;
let page: Page;
const browserErrors: string[] = [];

const DESKTOP = { width: 1440, height: 900 };

function place(who: "maker" | "taker", name: string, side: string, price: string, quantity = "0.1") {
  const path = name.endsWith(".P") ? "/fapi/v1/order" : "/api/v3/order";
  const symbol = name.replace(".P", "");
  return exchange.as(who, "POST", path, { symbol, type: "LIMIT", timeInForce: "GTC", side, price, quantity });
}

async function trade(name: string, price: string): Promise<void> {
  await place("maker", name, "SELL", price);
  await place("taker", name, "BUY", price);
}

const succeeds = (request: Promise<unknown>) =>
  request.then(
    () => true,
    () => false,
  );
const textOf = (selector: string) => page.locator(selector).innerText();
const fail = (route: Route) => route.fulfill({ status: 503 });
const allReady = () => until(async () => (await page.locator(".panel-state").count()) === 0);
const nextFrames = () =>
  page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));

/** Records the texts that the page draws on canvases. Returns a function that redraws the chart and returns its texts. */
async function watchCanvas(): Promise<() => Promise<string>> {
  const texts = await page.evaluateHandle(() => {
    const drawn: string[] = [];
    const { fillText } = CanvasRenderingContext2D.prototype;
    CanvasRenderingContext2D.prototype.fillText = function (...parameters) {
      drawn.push(parameters[0]);
      fillText.apply(this, parameters);
    };
    return drawn;
  });
  return async () => {
    await texts.evaluate((drawn) => drawn.splice(0));
    for (const height of [DESKTOP.height - 2, DESKTOP.height]) {
      await page.setViewportSize({ ...DESKTOP, height });
      await nextFrames();
    }
    return texts.evaluate((drawn) => drawn.join("\n"));
  };
}

before(async () => {
  exchange = await Exchange.start("--dev-feeds", "--dev-symbols", "BTCUSDT,ETHUSDT");
  exchange.openContract();
  feeder = exchange.children.at(-1) as ChildProcess;
  await trade("BTCUSDT", "61000");
  await trade("ETHUSDT", "3000");
  await trade("ETHUSDT", "3030");
  await place("maker", "BTCUSDT", "SELL", "61500");
  await place("maker", "ETHUSDT", "SELL", "3050");
  for (const who of ["maker", "taker"] as const) {
    await exchange.as(who, "POST", "/sapi/v1/futures/transfer", { asset: "USDT", amount: "1000", type: "1" });
  }
  // The contract opens once its index has been live for 3 s.
  await until(() => succeeds(place("maker", "BTCUSDT.P", "SELL", "60000")));
  await until(() => succeeds(place("taker", "BTCUSDT.P", "BUY", "60000")));
  browser = await startBrowser();
  page = await openPage(browser, exchange.address, browserErrors, {
    locale: "en-GB",
    colorScheme: "dark",
    bypassCSP: true,
  });
});

afterEach(async () => {
  await page.unrouteAll({ behavior: "ignoreErrors" });
  await page.setViewportSize(DESKTOP);
});

after(async () => {
  await browser?.close();
  await exchange?.stop();
});

test("after a failed klines request, the chart drops the previous market and tries again", async () => {
  await expectText(page, ".candle", /C 61,000.00/);
  const canvasTexts = await watchCanvas();
  await until(async () => /61,000/.test(await canvasTexts()));
  await page.route(/klines/, fail);
  await selectMarket(page, "ETHUSDT");
  await expectText(page, ".asks", /3,050.00/);
  assert.doesNotMatch(await canvasTexts(), /\d\d,\d{3}/, "the price axis is still BTC's");
  assert.doesNotMatch(await textOf("#chart"), /61,000/);
  await expectText(page, "#chart .panel-state", /Could not load. Retrying/);
  await page.unrouteAll();
  await expectText(page, ".candle", /C 3,030.00/);
  await allReady();
});

test("slow responses show as loading, and never appear under the next market", async () => {
  const held: Route[] = [];
  await page.route(/api\/v3\/(klines|depth|trades)\?symbol=BTCUSDT/, (route) => held.push(route));
  await selectMarket(page, "BTCUSDT");
  await until(async () => held.length >= 3);
  assert.equal(await page.locator(":is(#chart, #book) .panel-state").count(), 3);
  for (const panel of ["header", "#chart", "#book"]) {
    assert.doesNotMatch(await textOf(panel), /3,0\d\d/);
  }
  // The perpetual has the same symbol as the spot market.
  await selectMarket(page, "BTCUSDT.P");
  await expectText(page, ".candle", /C 60,000.00/);
  for (const route of held) {
    await route.continue();
    await (await route.request().response())?.finished();
  }
  await nextFrames();
  for (const panel of ["header", "#chart", "#book"]) {
    assert.doesNotMatch(await textOf(panel), /61,\d{3}/);
  }
});

test("the book, the trades and the market's status report a failure and recover", async () => {
  const data = /\/(depth|trades)\?/;
  await page.route(data, fail);
  await page.route(/marketStatus/, fail);
  await selectMarket(page, "ETHUSDT");
  await until(async () => (await page.locator("#book .panel-state[data-load=failed]").count()) === 2);
  await page.unroute(data);
  await expectText(page, "#book", /3,050.00.*3,000.00/s);
  await expectText(page, "#status", /Market status unknown/);
  await page.unrouteAll();
  await expectText(page, "#status", /Connected/);
});

test("the market list shows prices, filters, and works with the keyboard", async () => {
  assert.deepEqual(await listedMarkets(page), ["BTCUSDT", "ETHUSDT", "BTCUSDT.P"]);
  await page.route(/ticker\/24hr/, fail);
  await page.keyboard.press("/");
  await expectText(page, "#market-list .panel-state", /Could not load/);
  await page.unrouteAll();
  await expectText(
    page,
    "#market-options",
    /61,000.00.*ETH\/USDT\s+3,030.00\s+▲ 1.00 %\s+603 USDT.*Perp\s+60,000.00/s,
  );
  assert.deepEqual(await axeViolations(page), []);
  await page.click("#market-list .tabs :text('Perps')");
  await expectText(page, "#market-options", /^BTC\/USDT Perp[^/]*$/);
  await page.click("#market-list .tabs :text('All')");
  await page.fill("#market-list input", "<img src=x>(");
  await expectText(page, "#market-list .empty", /No markets found/);
  await page.keyboard.press("Enter");
  await page.fill("#market-list input", "btc/usdt");
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await page.waitForSelector('#market[data-market="BTCUSDT.P"]:focus');
});

test("a reload returns to the market, even if the first request for it fails", async () => {
  await page.route(/fapi\/v1\/exchangeInfo/, fail, { times: 1 });
  await page.reload();
  await expectText(page, "#market", /BTC\/USDT\s+Perp/);
});

test("a stale index is announced, and the status line agrees", async () => {
  await selectMarket(page, "BTCUSDT.P");
  await expectText(page, "footer", /Connected/);
  feeder.kill("SIGSTOP");
  try {
    await expectText(page, "footer", /Index price stale/);
    await expectText(page, "#banner", /Index price stale Only reduce-only orders/);
    await assert.rejects(place("taker", "BTCUSDT.P", "BUY", "59000", "0.01"), /-4105/);
    assert.deepEqual(await axeViolations(page), []);
    await takeScreenshots(page, "stale-index");
  } finally {
    feeder.kill("SIGCONT");
  }
  await expectText(page, "footer", /Connected/);
  assert.ok(await page.isHidden("#banner"));
});

test("the header shows the mark, the funding and the open interest, on a phone too", async () => {
  await expectText(page, "#open-interest", /^0.100 BTC$/);
  await expectText(page, "#mark", /^60,000.00$/);
  for (const size of [DESKTOP, { width: 390, height: 844 }]) {
    await page.setViewportSize(size);
    for (const selector of ["#mark", "#funding", "#open-interest"]) {
      const isUncovered = await page.$eval(selector, (element) => {
        const { left, right, top } = element.getBoundingClientRect();
        return [left + 2, right - 2].every((x) => document.elementFromPoint(x, top + 5) === element);
      });
      assert.ok(isUncovered, `${selector} at ${size.width} px`);
    }
  }
});

test("a position's entry and liquidation prices are lines on its own chart only", async () => {
  const canvasTexts = await watchCanvas();
  const { apiKey, apiSecret } = exchange.key("taker");
  await page.click("nav .login");
  await page.click("dialog summary");
  await page.fill("[name=apiKey]", apiKey);
  await page.fill("[name=secretKey]", apiSecret);
  await page.click("#api-key-form [type=submit]");
  await until(async () => {
    const texts = await canvasTexts();
    return /Long/.test(texts) && /Liq/.test(texts);
  });
  await selectMarket(page, "BTCUSDT");
  await expectText(page, ".candle", /C 61,000.00/);
  assert.doesNotMatch(await canvasTexts(), /Long|Liq/);
});

test("cancel-only, a halt, an auction and a delisting are announced for their market", async () => {
  const expectNotice = async (title: RegExp) => {
    await expectText(page, "#banner", title);
    await expectText(page, "#status", title);
  };
  exchange.admin("cancel-only --symbol BTCUSDT");
  await expectNotice(/Cancel only/);
  exchange.admin("halt --symbol BTCUSDT");
  await expectNotice(/Trading halted/);
  await selectMarket(page, "ETHUSDT");
  assert.doesNotMatch(await textOf("#status"), /halted/);
  exchange.admin("auction --symbol ETHUSDT");
  await place("taker", "ETHUSDT", "BUY", "3050");
  await expectNotice(/Auction/);
  await expectText(page, "#banner", /Indicative match: 0.10* ETH @ 3,050.00/);
  exchange.admin("resume --symbol ETHUSDT");
  await expectText(page, "#status", /Connected/);
  await selectMarket(page, "BTCUSDT.P");
  exchange.admin("contract delist BTCUSDT.P");
  await expectNotice(/Reduce only/);
  await expectText(page, "#banner", /settled at \d{4}-/);
});

test("technical details are behind the status line", async () => {
  assert.doesNotMatch(await textOf("body"), /update ID|latency/i);
  await page.click("#status");
  await expectText(page, "dialog", /Book update ID\s+\d/);
  assert.deepEqual(await axeViolations(page), []);
  await page.keyboard.press("Escape");
});

test("without the stream, each panel is marked stale, and then catches up", async () => {
  const sockets: WebSocketRoute[] = [];
  let isCut = false;
  await page.routeWebSocket(/\/stream$/, (socket) =>
    isCut ? socket.close() : sockets.push(socket.connectToServer()),
  );
  await page.goto(`${exchange.address}/?symbol=ETHUSDT`);
  await page.click("#chart .tabs :text('1m')");
  await expectText(page, ".candle", /C 3,0/);
  await allReady();
  isCut = true;
  await sockets.at(-1)?.close();
  await expectText(page, "#status", /Disconnected/);
  assert.equal(await page.locator(":is(#chart, #book) .panel-state[data-load=stale]").count(), 3);
  await page.waitForSelector("header .last[data-load=stale]");
  await trade("ETHUSDT", "2990");
  isCut = false;
  for (const panel of ["header .last", ".candle", ".trades"]) {
    await expectText(page, panel, /2,990.00/);
  }
  await allReady();
});

test("the browser logged no errors but the failed requests", () => {
  assert.deepEqual(
    browserErrors.filter((error) => !error.includes("status of 503")),
    [],
  );
});
