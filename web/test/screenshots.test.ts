// Takes screenshots of an active market for review. README.md shows one of them.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { Browser } from "playwright-core";
import {
  logInAsGuest,
  openPage,
  order,
  startBrowser,
  takeScreenshots,
  takeWebpScreenshot,
} from "./browser.ts";
import { Exchange, until } from "./exchange.ts";

/** The screenshot in README.md uses 2000 trades, which takes the bots a few minutes. */
const TRADES = Number(process.env.TRADES ?? 100);

let exchange: Exchange;
let browser: Browser;

before(async () => {
  exchange = await Exchange.start();
  exchange.startBots();
  await until(async () => {
    const response = await fetch(`${exchange.address}/api/v3/ticker/24hr?symbol=BTCUSDT`);
    return ((await response.json()) as { count: number }).count > TRADES;
  });
  browser = await startBrowser();
});

after(async () => {
  await browser?.close();
  await exchange?.stop();
});

test("screenshots in each language, theme and size", async () => {
  const browserErrors: string[] = [];
  const options = { colorScheme: "dark", locale: "en-GB" } as const;
  const page = await openPage(browser, exchange.address, browserErrors, options);
  await logInAsGuest(page);
  await page.waitForSelector(".plot canvas");
  const last = Number((await page.locator("header .last").innerText()).replace(",", ""));
  await order(page, "buy", (last - 40).toFixed(0), "0.05");
  await page.waitForSelector(".receipt:has-text('0.05000')");
  await order(page, "sell", (last + 40).toFixed(0), "0.08");
  await page.waitForSelector(".receipt:has-text('0.08000')");
  await takeWebpScreenshot(page, "trading");
  await takeScreenshots(page, "trading");
  assert.deepEqual(browserErrors, []);
});
