// A visitor trades a perpetual contract on the trading page.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { Browser, Page } from "playwright-core";
import {
  logInAsVisitor,
  openPage,
  order,
  seriousFaults,
  shows,
  startBrowser,
  takePictures,
} from "./browser.ts";
import { Exchange, until } from "./exchange.ts";

let exchange: Exchange;
let browser: Browser;
let page: Page;
const complaints: string[] = [];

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
    // The index must live for 3 s first.
    await until(() =>
      exchange.as("maker", "POST", "/fapi/v1/order", quote).then(
        () => true,
        () => false,
      ),
    );
  }
  browser = await startBrowser();
  page = await openPage(browser, exchange.address, complaints, {
    locale: "en-GB",
    colorScheme: "dark",
    bypassCSP: true,
  });
});

after(async () => {
  await browser?.close();
  await exchange?.stop();
});

test("the contract has a book of its own, a mark, and the time to its funding", async () => {
  await page.selectOption(".market", "BTCUSDT.P");
  await shows(page, ".asks .row:not(.empty)", /60,000.00\s+2.000/);
  await shows(page, "#funding", /^−?0\.\d{4} % · 0\d:\d\d:\d\d$/);
});

test("the preview names the liquidation price that the position then has", async () => {
  await logInAsVisitor(page);
  await page.fill("#transfer", "10,000.00");
  await page.click("#toFutures");
  await shows(page, "#futures-wallet", /10,000.00\s+10,000.00/);
  await page.selectOption("#margin-type", "ISOLATED");
  await page.selectOption("#leverage", "10");
  await page.fill("#price", "60000");
  await page.fill("#amount", "0.5");
  await shows(
    page,
    "#preview",
    /margin\s+3,000.00 USDT\s+Position then\s+0.500 BTC @ 60,000.00\s+Liq.*\s+54,246.98/,
  );
  await page.dblclick("#send");
  await shows(page, "#positions tbody tr", /Long 0.500\s+60,000.00\s+54,246.98\s+2,985.00 10×/);
  assert.deepEqual(await seriousFaults(page), []);
  await takePictures(page, "perpetual");
  await page.setViewportSize({ width: 1440, height: 900 });
});

test("a stop is placed and cancelled, and the position is closed", async () => {
  await page.click(".kinds button:nth-child(3)");
  await page.fill("#trigger", "58000");
  await page.selectOption("#reduces", "true");
  await order(page, "sell", "", "0.5");
  await page.click("#positions .tabs button:nth-child(2)");
  await shows(page, "#positions tbody tr", /Sell Stop loss\s+Market\s+58,000.00.*0.500/s);
  await page.click("#positions .cancel");
  await shows(page, "#positions .scroll", /No open orders/);
  await page.click("#positions .tabs button:nth-child(1)");
  await page.click("#positions .small");
  await page.click("#positions .sure");
  await shows(page, "#positions .scroll", /No positions/);
  // 50 are lost, and the fees are 15 and 14.975.
  await shows(page, "#futures-wallet", /9,920.02\s+9,920.02/);
});

test("the spot market of the same pair is another one", async () => {
  await page.selectOption(".market", "BTCUSDT");
  await page.waitForSelector('body[data-state="inStep"] #orders');
  await shows(page, ".balances", /USDT\s+90,000.00/);
  await until(async () => (await page.locator(".asks .row:not(.empty)").count()) === 0);
  assert.deepEqual(complaints, []);
});
