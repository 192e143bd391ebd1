// Tests the order options: icebergs, and buy orders with a take profit and a stop loss.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { Browser, Page } from "playwright-core";
import { expectText, logInAsGuest, openPage, startBrowser } from "./browser.ts";
import { Exchange, until } from "./exchange.ts";
import { selectMarket } from "./markets.ts";

let exchange: Exchange;
let browser: Browser;
let page: Page;
const browserErrors: string[] = [];

const LIMIT = { symbol: "BTCUSDT", type: "LIMIT", timeInForce: "GTC" };
const trade = (side: string, price: string, quantity: string) =>
  exchange.as("taker", "POST", "/api/v3/order", { ...LIMIT, side, price, quantity });

before(async () => {
  exchange = await Exchange.start();
  for (const [side, price] of [
    ["BUY", "59990"],
    ["SELL", "60010"],
  ] as const) {
    await exchange.as("maker", "POST", "/api/v3/order", { ...LIMIT, side, price, quantity: "1" });
  }
  browser = await startBrowser();
  page = await openPage(browser, exchange.address, browserErrors, { locale: "en-GB" });
  await logInAsGuest(page);
});

after(async () => {
  await browser?.close();
  await exchange?.stop();
});

const rows = () => page.locator("#orders tbody tr").count();
const fillFields = async (texts: Record<string, string>) => {
  for (const [name, text] of Object.entries(texts)) {
    await page.fill(`#${name}`, text);
  }
};
const cancelOrders = async () => {
  await page.click("#orders .cancel");
  await until(async () => (await rows()) === 0);
};
/** Returns the bid quantity at this price, according to the REST API. */
const bidQuantity = async (price: string) => {
  const depth = await (await fetch(`${exchange.address}/api/v3/depth?symbol=BTCUSDT`)).json();
  return depth.bids.find(([level]: [string]) => Number(level) === Number(price))?.[1];
};

test("the book shows only an iceberg's visible amount, including after a reprice", async () => {
  await fillFields({ price: "59000", amount: "0.1", displayQty: "0.2" });
  await expectText(page, "#preview", /Max visible amount\s+0.1/);
  await fillFields({ displayQty: "0.0001" });
  await expectText(page, "#preview", /Min visible amount\s+0.001/);
  await fillFields({ displayQty: "a little" });
  await expectText(page, "#preview", /Invalid number/);
  await page.waitForSelector("#send[aria-disabled=true]");
  await fillFields({ displayQty: "0.03" });
  await expectText(page, "#preview", /Visible \/ total\s+0.03000 \/ 0.10000/);
  await page.click("#send");
  await expectText(page, "#orders tbody tr", /Buy Limit\s+59,000.00\s+0.10000\s+visible 0.03000/);
  assert.equal(await bidQuantity("59000"), "0.03000000");

  await page.click("#orders .edit");
  await page.locator("#orders tbody [aria-label=Price]").fill("59100");
  await page.click("#orders .save");
  await expectText(page, "#orders tbody tr", /59,100.00\s+0.10000\s+visible 0.03000/);
  assert.equal(await bidQuantity("59100"), "0.03000000");
  await cancelOrders();
  await fillFields({ displayQty: "" });
});

test("one click places a bracket order, and one click cancels all its legs", async () => {
  await fillFields({ price: "59500", amount: "0.1", tpPrice: "59000", slPrice: "59500" });
  await expectText(page, "#preview", /TP must be above\s+59500\s+SL must be below\s+59500/);
  await page.waitForSelector("#send[aria-disabled=true]");
  await fillFields({ tpPrice: "61,000", slPrice: "58000" });
  await expectText(
    page,
    "#preview",
    /Take profit at 61,000.00\s+\+137.80 USDT\s+or stop loss at 58,000.00\s+−161.59 USDT/,
  );
  await page.click("#send");
  await until(async () => (await rows()) === 3);
  await expectText(
    page,
    "#orders tbody",
    /Buy Limit\s+59,500.00[^└]*└ Sell Stop loss\s+58,000.00 →[^└]*Pending/,
  );
  await expectText(page, "#orders tbody", /└ Sell Take profit\s+61,000.00\s+0.10000\s+Pending/);
  assert.equal(await page.locator("#orders .cancel").innerText(), "Cancel ×3");
  await cancelOrders();
});

test("the exits sell the bought amount net of fees, and the take profit cancels the stop loss", async () => {
  await fillFields({ price: "60010" });
  await page.click("#send:has-text('60,010.00')");
  await until(async () => (await rows()) === 2);
  await expectText(page, "#orders tbody", /Sell Stop loss\s+58,000.00 →\s+[\d,.]+\s+0.09990/);
  await expectText(page, "#orders tbody", /└ Sell Take profit\s+61,000.00\s+0.09990/);
  await trade("BUY", "61000", "1");
  await until(async () => (await rows()) === 0);
  await expectText(page, ".receipt", /Sold\s+0.09990\s+61,000.00/);
});

test("a bracket can consist of a trailing stop alone", async () => {
  await exchange.as("taker", "DELETE", "/api/v3/openOrders", { symbol: "BTCUSDT" });
  await fillFields({ price: "59600", tpPrice: "", slPrice: "2 %" });
  await expectText(page, "#preview", /Stop loss at −2 %/);
  await page.click("#send:has-text('59,600.00')");
  await until(async () => (await rows()) === 2);
  await expectText(page, "#orders tbody", /└ Sell Trailing stop\s+2 % →/);
  await cancelOrders();
});

test("an IOC buy cannot have a bracket, because it may fill in part", async () => {
  await page.selectOption("#time-in-force", "IOC");
  await page.waitForSelector("#slPrice", { state: "detached" });
  await page.waitForSelector("#displayQty", { state: "detached" });
  await page.selectOption("#time-in-force", "GTC");
  assert.equal(await page.inputValue("#slPrice"), "2 %", "the field keeps its input");
});

test("the submit button never moves", async () => {
  const positions = new Set<string>();
  const recordPosition = async () => {
    const box = await page.locator("#send").boundingBox();
    positions.add(`${box?.x} ${box?.y} ${box?.height}`);
  };
  for (const viewport of [
    { width: 1440, height: 900 },
    { width: 1024, height: 700 },
    { width: 390, height: 844 },
  ]) {
    await page.setViewportSize(viewport);
    positions.clear();
    for (const language of ["en", "zh-CN"]) {
      await page.waitForSelector(`html[lang=${language}]`);
      for (const side of [2, 1]) {
        await page.click(`.sides button:nth-child(${side})`);
        for (const kind of [2, 3, 4, 1]) {
          await page.click(`.kinds button:nth-child(${kind})`);
          await recordPosition();
        }
      }
      await fillFields({ price: "1.001", amount: "0.000001", displayQty: "1", tpPrice: "1", slPrice: "58k" });
      await recordPosition();
      await fillFields({
        price: "59500",
        amount: "0.1",
        displayQty: "0.01",
        tpPrice: "100000",
        slPrice: "50000",
      });
      await recordPosition();
      await page.click("#language");
    }
    assert.equal(positions.size, 1, [...positions].join(" · "));
  }
});

test("a trailing stop takes an activation price and a total, and keeps its market's name in another market", async () => {
  await page.click(".sides button:nth-child(2)");
  await page.click(".kinds :text-is('Trailing stop')");
  await fillFields({ callbackRate: "2", activation: "60000" });
  await expectText(page, "#activation-note", /Must be above 61000/);
  await fillFields({ activation: "62500", total: "612.5" });
  await page.click("#send:has-text('Sell 0.01000 BTC')");
  await page.waitForSelector("#orders tbody tr");
  await selectMarket(page, "ETHUSDT");
  await expectText(page, ".receipt", /Sell BTC\/USDT\s+0.01000/);
  await expectText(
    page,
    "#orders tbody",
    /\d{4}-\d\d-\d\d\s[\d:]{8}\s+BTC\/USDT\s+Sell Trailing stop\s+62,500.00 →\s+2 %/,
  );
  await cancelOrders();
});

test("the browser logged no errors", () => {
  assert.deepEqual(browserErrors, []);
});
