// Tests the trading page as a trader uses it, in a real browser against a real exchange.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { Browser, Page } from "playwright-core";
import { axeViolations, expectText, logInAsGuest, openPage, order, startBrowser } from "./browser.ts";
import { Exchange, until } from "./exchange.ts";

let exchange: Exchange;
let browser: Browser;
let page: Page;
const browserErrors: string[] = [];

const LIMIT = { symbol: "BTCUSDT", type: "LIMIT", timeInForce: "GTC" };

before(async () => {
  exchange = await Exchange.start();
  for (const [side, price, quantity] of [
    ["BUY", "59990", "1"],
    ["BUY", "59980", "2"],
    ["SELL", "60010", "1"],
    ["SELL", "60020", "2"],
  ] as const) {
    await exchange.as("maker", "POST", "/api/v3/order", { ...LIMIT, side, price, quantity });
  }
  browser = await startBrowser();
  page = await openPage(browser, exchange.address, browserErrors, { locale: "en-GB" });
});

after(async () => {
  await browser?.close();
  await exchange?.stop();
});

const openRows = () => page.locator("#orders tbody tr").count();
const levels = (side: "asks" | "bids") =>
  page.$$eval(`.${side} .row:not(.empty)`, (rows) =>
    rows.map((row) => [".price", ".amount"].map((part) => row.querySelector(part)?.textContent).join(" x ")),
  );

test("the book matches the REST depth, including after updates", async () => {
  assert.deepEqual(await levels("asks"), ["60,010.00 x 1.00000", "60,020.00 x 2.00000"]);
  assert.deepEqual(await levels("bids"), ["59,990.00 x 1.00000", "59,980.00 x 2.00000"]);
  const ids = { side: "BUY", price: "59995", quantity: "0.5" };
  const { orderId } = await exchange.as("maker", "POST", "/api/v3/order", { ...LIMIT, ...ids });
  await until(async () => (await levels("bids"))[0] === "59,995.00 x 0.50000");
  await exchange.as("maker", "DELETE", "/api/v3/order", { symbol: "BTCUSDT", orderId: String(orderId) });
  await until(async () => (await levels("bids"))[0] === "59,990.00 x 1.00000");
});

test("an invalid key is rejected with a message", async () => {
  await page.click("nav .login");
  await page.click("dialog summary");
  await page.fill("[name=apiKey]", "a".repeat(64));
  await page.fill("[name=secretKey]", "b".repeat(64));
  await page.click("#api-key-form [type=submit]");
  await page.waitForSelector("dialog [role=alert]:has-text('-2015')");
  await page.keyboard.press("Escape");
});

test("a guest logs in with one click, places an order and cancels it", async () => {
  await logInAsGuest(page);
  assert.ok(!page.url().includes("?"), "the URL contains no key");
  await order(page, "buy", "59,985.50", "0,01");
  await expectText(page, "#orders tbody tr", /BTC\/USDT\s+Buy Limit\s+59,985.50\s+0.01000\s+0 %\s+599.85/);
  await page.click("#orders .cancel");
  await until(async () => (await openRows()) === 0);
  await page.click("#orders .tabs button:nth-child(3)");
  await page.waitForSelector("#orders td:text('Cancelled')");
  await page.click("#orders .tabs button:nth-child(1)");
});

test("an open order is amended in its row", async () => {
  const price = () => page.locator("#orders tbody [aria-label=Price]");
  const amount = () => page.locator("#orders tbody [aria-label=Amount]");
  await order(page, "buy", "59000", "0.02");
  const number = () => page.locator("#orders tbody tr").getAttribute("data-order");
  await page.waitForSelector("#orders tbody tr");
  const first = await number();
  await page.click("#orders .edit");
  await amount().fill("0.015");
  await amount().press("Enter");
  await expectText(page, "#orders tbody tr", /Buy Limit\s+59,000.00\s+0.01500/);
  assert.equal(await number(), first, "reducing the amount keeps the order ID and its priority");

  await page.click("#orders .edit");
  await price().fill("none");
  await price().press("Enter");
  assert.equal(await price().getAttribute("aria-invalid"), "true");
  await price().fill("58,000.5");
  await page.click("#orders .save");
  await expectText(page, "#orders tbody tr", /Buy Limit\s+58,000.50\s+0.01500/);
  assert.equal(await openRows(), 1);

  await page.click("#orders .edit");
  await amount().fill("7");
  await amount().press("Escape");
  await expectText(page, "#orders tbody tr", /58,000.50\s+0.01500/);
  await page.click("#orders .cancel");
  await until(async () => (await openRows()) === 0);
});

test("ten clicks place one order", async () => {
  await page.fill("#price", "59000");
  await page.fill("#amount", "0.001");
  await page.$eval("#send", (button) => {
    for (let click = 0; click < 10; click++) {
      (button as HTMLElement).click();
    }
  });
  await page.waitForSelector("#orders tbody tr");
  const depth = await (await fetch(`${exchange.address}/api/v3/depth?symbol=BTCUSDT`)).json();
  const level = depth.bids.find(([price]: [string]) => price === "59000.00000000");
  assert.equal(level?.[1], "0.00100000");
  await page.click("#orders .cancel");
  await until(async () => (await openRows()) === 0);
});

test("a market order fills, and the page shows the trade and the new balance", async () => {
  await page.click(".kinds button:nth-child(2)");
  await page.fill("#amount", "0.1");
  await page.click("#send");
  await page.click("#orders .tabs button:nth-child(2)");
  await expectText(page, "#orders tbody tr", /60,010.00\s+0.10000\s+6,001.00/);
  await until(async () => (await page.locator(".balances").innerText()).includes("93,999.00"));
  await page.click("#orders .tabs button:nth-child(1)");
  await page.click(".kinds button:nth-child(1)");
});

test("a stop awaits its trigger and can be dragged, and a post-only order rests in the book", async () => {
  const cancelOrders = async () => {
    await page.click("#orders .cancel");
    await until(async () => (await openRows()) === 0);
  };
  const sellOrder = { symbol: "BTCUSDT", side: "SELL", type: "MARKET", quantity: "0.001" };
  await exchange.as("taker", "POST", "/api/v3/order", sellOrder); // at 59,990
  await page.click(".sides button:nth-child(2)");
  await page.click(".kinds button:nth-child(3)");
  await page.fill("#trigger", "59988");
  await page.fill("#price", "59900");
  await page.fill("#amount", "0.05");
  await page.click("#send:has-text('Sell 0.05000 BTC @ 59,988.00')");
  await expectText(page, "#orders tbody tr", /Sell Stop loss\s+59,988.00 →\s+59,900.00\s+0.05000/);

  const plot = page.locator(".plot");
  const box = (await plot.boundingBox()) ?? { x: 0, y: 0, width: 0, height: 0 };
  const x = box.x + box.width / 3;
  const isOnLine = () => plot.evaluate((element) => (element as HTMLElement).style.cursor === "ns-resize");
  let y = 0;
  // The chart may take up to a second to show the new price, and with it the order's line.
  await until(async () => {
    for (y = box.y + box.height; y > box.y; y -= 4) {
      await page.mouse.move(x, y);
      if (await isOnLine()) {
        return true;
      }
    }
    return false;
  });
  await page.mouse.down();
  await page.mouse.move(x, y + 14, { steps: 4 });
  await page.mouse.up();
  await expectText(page, "#orders tbody tr", /Sell Stop loss\s+59,98[0-7].* →\s+59,89/);
  await cancelOrders();

  // A take profit makes the stop an OCO, and cancelling one leg cancels both.
  await page.fill("#trigger", "59000");
  await page.fill("#price", "");
  await page.fill("#profit", "59000");
  await page.waitForSelector("#send[aria-disabled=true]");
  await page.fill("#profit", "61000");
  await page.click("#send");
  await until(async () => (await openRows()) === 2);
  await expectText(page, "#orders tbody", /Sell Take profit\s+61,000.00/);
  await cancelOrders();
  await page.fill("#profit", "");

  await page.click(".kinds button:nth-child(1)");
  await page.selectOption("#time-in-force", "POST");
  await page.fill("#price", "60500");
  await page.click("#send:has-text('60,500.00')");
  await expectText(page, "#orders tbody tr", /Sell Post only\s+60,500.00/);
  await page.click("#orders .edit");
  await page.locator("#orders tbody [aria-label=Price]").fill("60600");
  await page.click("#orders .save");
  await expectText(page, "#orders tbody tr", /Sell Post only\s+60,600.00/);
  await cancelOrders();
  await page.selectOption("#time-in-force", "GTC");
  await page.click(".sides button:nth-child(1)");
});

test("an invalid value is flagged on its field, and a bad price needs confirmation", async () => {
  await page.fill("#price", "60000.001");
  await expectText(page, "#price-note", /multiple of 0.01/);
  await order(page, "buy", "62000", "0.01");
  await page.waitForSelector("[role=alert]:has-text('3.33 %')");
  assert.equal(await openRows(), 0);
  await page.fill("#price", "1,234");
  await expectText(page, "#price-note", /read as 1234/);
});

test("the keyboard selects the side and steps the price, and Enter does not submit", async () => {
  await page.keyboard.press("Escape"); // leaves the field
  await page.keyboard.press("s");
  await page.waitForSelector("#ticket[data-side=SELL]");
  await page.keyboard.press("p");
  await page.keyboard.press("Control+A");
  await page.keyboard.type("61000");
  await page.keyboard.press("ArrowUp");
  await page.keyboard.press("Shift+ArrowUp");
  await until(async () => (await page.inputValue("#price")) === "61001.01");
  await page.keyboard.press("Enter");
  await page.keyboard.press("Control+A");
  await page.keyboard.type("0.01");
  await page.keyboard.press("Enter");
  assert.equal(await openRows(), 0);
  await until(async () => (await page.evaluate(() => document.activeElement?.id)) === "send");
});

test("a reload keeps the login, and logging out forgets the key", async () => {
  await page.reload();
  await page.waitForSelector(".balances :text('93,999.00')");
  await page.click("nav .login");
  await page.waitForSelector("#send:has-text('Trade with demo funds')");
  assert.equal(await page.evaluate(() => sessionStorage.length), 0);
});

test("axe finds no serious accessibility violations in either theme", async () => {
  for (const colorScheme of ["dark", "light"] as const) {
    // The Content-Security-Policy would block axe's script, so this page bypasses it.
    const other = await openPage(browser, exchange.address, [], { bypassCSP: true, colorScheme });
    assert.deepEqual(await axeViolations(other), []);
    await other.context().close();
  }
});

test("the browser logged no errors", () => {
  assert.deepEqual(browserErrors, []);
});
