// A page opened on an exchange with no markets recovers by itself once a market is listed.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { Browser } from "playwright-core";
import { openPage, startBrowser } from "./browser.ts";
import { Exchange } from "./exchange.ts";

let exchange: Exchange;
let browser: Browser;

before(async () => {
  exchange = await Exchange.start("--dev-symbols", "none");
  browser = await startBrowser();
});

after(async () => {
  await browser?.close();
  await exchange?.stop();
});

test("the page shows the first market without a reload", async () => {
  const page = await openPage(
    browser,
    exchange.address,
    [],
    {},
    'body[data-state]:not([data-state="connected"])',
  );
  const response = await page.waitForResponse("**/api/v3/exchangeInfo*");
  assert.deepEqual((await response.json()).symbols, []);

  exchange.admin("symbol create ETHUSDT --base ETH --quote USDT --price-scale 2 --quantity-scale 4");
  await page.waitForSelector('body[data-state="connected"]');
  await page.waitForSelector("#market[data-market=ETHUSDT]");
});
