// Pictures of a moving market, for people to look at. README.md shows one of them.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { Browser } from "playwright-core";
import { logInAsVisitor, openPage, order, startBrowser, takePictures, takeSmallPicture } from "./browser.ts";
import { Exchange, until } from "./exchange.ts";

/** The picture in README.md was made with 2000, for which the bots need some minutes. */
const TRADES = Number(process.env.TRADES ?? 100);

let exchange: Exchange;
let browser: Browser;

before(async () => {
  exchange = await Exchange.start();
  exchange.startBots();
  await until(async () => {
    const answer = await fetch(`${exchange.address}/api/v3/ticker/24hr?symbol=BTCUSDT`);
    return ((await answer.json()) as { count: number }).count > TRADES;
  });
  browser = await startBrowser();
});

after(async () => {
  await browser?.close();
  await exchange?.stop();
});

test("pictures in each language, theme and size", async () => {
  const complaints: string[] = [];
  const options = { colorScheme: "dark", locale: "en-GB" } as const;
  const page = await openPage(browser, exchange.address, complaints, options);
  await logInAsVisitor(page);
  await page.waitForSelector(".plot canvas");
  const last = Number((await page.locator("header .last").innerText()).replace(",", ""));
  await order(page, "buy", (last - 40).toFixed(0), "0.05");
  await page.waitForSelector(".receipt:has-text('0.05000')");
  await order(page, "sell", (last + 40).toFixed(0), "0.08");
  await page.waitForSelector(".receipt:has-text('0.08000')");
  await takeSmallPicture(page, "trading");
  await takePictures(page, "trading");
  assert.deepEqual(complaints, []);
});
