// A page that reaches an exchange without a market goes on by itself when there is one.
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
    'body[data-state]:not([data-state="inStep"])',
  );
  const answer = await page.waitForResponse("**/api/v3/exchangeInfo*");
  assert.deepEqual((await answer.json()).symbols, []);

  exchange.admin("symbol create ETHUSDT --base ETH --quote USDT --price-scale 2 --quantity-scale 4");
  await page.waitForSelector('body[data-state="inStep"]');
  await page.waitForSelector("option[value=ETHUSDT]:checked", { state: "attached" });
});
