// Tests the trading page served by an edge, which relays all requests to the clusters behind it.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { Browser } from "playwright-core";
import { openPage, order, startBrowser } from "./browser.ts";
import { Exchange, until } from "./exchange.ts";

let exchange: Exchange;
let edge: string;
let browser: Browser;

before(async () => {
  exchange = await Exchange.start("--coordinator", "embedded");
  edge = await exchange.startEdge();
  await until(async () => (await fetch(`${edge}/api/v3/exchangeInfo`)).ok);
  browser = await startBrowser();
});

after(async () => {
  await browser?.close();
  await exchange?.stop();
});

test("an order placed through an edge appears in the book and in open orders", async () => {
  const page = await openPage(browser, edge, [], { locale: "en-GB" });
  const { apiKey, apiSecret } = exchange.key("taker");
  await page.click("nav .login");
  await page.fill("[name=apiKey]", apiKey);
  await page.fill("[name=secretKey]", apiSecret);
  await page.click("#api-key-form [type=submit]");
  await page.waitForSelector("dialog", { state: "detached" });
  await order(page, "buy", "59000", "0.01");
  await page.waitForSelector("#orders tbody tr:has-text('59,000.00')");
  await page.waitForSelector(".bids .row.own:has-text('59,000.00')");
  const depth = await (await fetch(`${exchange.address}/api/v3/depth?symbol=BTCUSDT`)).json();
  assert.deepEqual(depth.bids, [["59000.00000000", "0.01000000"]]);
});

test("a node and an edge serve the wallet page", async () => {
  for (const address of [exchange.address, edge]) {
    assert.match(await (await fetch(`${address}/wallet`)).text(), /<!doctype html>/i);
  }
});
