// A guest trades a perpetual contract on the trading page.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { Browser, Page } from "playwright-core";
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

let exchange: Exchange;
let browser: Browser;
let page: Page;
const browserErrors: string[] = [];

before(async () => {
  exchange = await Exchange.start("--dev-feeds");
  exchange.openContract();
  await exchange.as("maker", "POST", "/sapi/v1/futures/transfer", {
    asset: "USDT",
    amount: "100000",
    type: "1",
  });
  for (const [side, price] of [
    ["SELL", "60000"],
    ["BUY", "59900"],
  ] as const) {
    const quote = { symbol: "BTCUSDT", type: "LIMIT", timeInForce: "GTC", quantity: "2", side, price };
    // The index price must be live for 3 s before the contract accepts orders.
    await until(() =>
      exchange.as("maker", "POST", "/fapi/v1/order", quote).then(
        () => true,
        () => false,
      ),
    );
  }
  browser = await startBrowser();
  page = await openPage(browser, exchange.address, browserErrors, {
    locale: "en-GB",
    colorScheme: "dark",
    bypassCSP: true,
  });
});

after(async () => {
  await browser?.close();
  await exchange?.stop();
});

test("the contract has its own book, a mark price and a funding countdown", async () => {
  await page.selectOption(".market", "BTCUSDT.P");
  await expectText(page, ".asks .row:not(.empty)", /60,000.00\s+2.000/);
  await expectText(page, "#funding", /^−?0\.\d{4} % · 0\d:\d\d:\d\d$/);
});

test("the preview predicts the position's liquidation price", async () => {
  await logInAsGuest(page);
  await page.fill("#transfer", "10,000.00");
  await page.click("#toFutures");
  await expectText(page, "#futures-wallet", /10,000.00\s+10,000.00/);
  await page.selectOption("#margin-type", "ISOLATED");
  await page.selectOption("#leverage", "10");
  await page.fill("#price", "60000");
  await page.fill("#amount", "0.5");
  await expectText(
    page,
    "#preview",
    /margin\s+3,000.00 USDT\s+New position\s+0.500 BTC @ 60,000.00\s+Est\. liq\. price\s+54,246.98/,
  );
  await page.dblclick("#send");
  await expectText(page, "#positions tbody tr", /Long 0.500\s+60,000.00\s+54,246.98\s+2,985.00 10×/);
  assert.deepEqual(await axeViolations(page), []);
  await takeScreenshots(page, "perpetual");
  await page.setViewportSize({ width: 1440, height: 900 });
});

test("a stop is placed and cancelled, and the position is closed", async () => {
  await page.click(".kinds button:nth-child(3)");
  await page.fill("#trigger", "58000");
  await page.selectOption("#reduceOnly", "true");
  await order(page, "sell", "", "0.5");
  await page.click("#positions .tabs button:nth-child(2)");
  await expectText(page, "#positions tbody tr", /Sell Stop loss\s+Market\s+58,000.00.*0.500/s);
  await page.click("#positions .cancel");
  await expectText(page, "#positions .scroll", /No open orders/);
  await page.click("#positions .tabs button:nth-child(1)");
  await page.click("#positions .small");
  await page.click("#positions .armed");
  await expectText(page, "#positions .scroll", /No positions/);
  // The realised loss is 50, and the fees are 15 and 14.975.
  await expectText(page, "#futures-wallet", /9,920.02\s+9,920.02/);
});

test("the spot market of the same pair has a separate book and balance", async () => {
  await page.selectOption(".market", "BTCUSDT");
  await page.waitForSelector('body[data-state="connected"] #orders');
  await expectText(page, ".balances", /USDT\s+90,000.00/);
  await until(async () => (await page.locator(".asks .row:not(.empty)").count()) === 0);
  assert.deepEqual(browserErrors, []);
});
