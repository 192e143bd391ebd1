// Takes screenshots of `./dev demo` for review. README.md shows one of them.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { setTimeout } from "node:timers/promises";
import type { Browser } from "playwright-core";
import {
  logInAsGuest,
  openPage,
  order,
  startBrowser,
  takeScreenshots,
  takeWebpScreenshot,
} from "./browser.ts";
import { type Demo, startDemo } from "./demo.ts";

/** README.md shows the demo at this age. */
const AGE_MS = 10_000;

let demo: Demo;
let browser: Browser;
let aged: Promise<void>;

before(async () => {
  browser = await startBrowser();
  demo = await startDemo();
  aged = setTimeout(AGE_MS);
});

after(async () => {
  await browser?.close();
  await demo?.stop();
});

test("screenshots in each language, theme and size", async () => {
  const browserErrors: string[] = [];
  const options = { colorScheme: "dark", locale: "en-GB" } as const;
  const page = await openPage(browser, demo.address, browserErrors, options);
  await logInAsGuest(page);
  await page.waitForSelector(".plot canvas");
  const last = Number((await page.locator("header .last").innerText()).replace(",", ""));
  await order(page, "buy", (last - 70).toFixed(0), "0.05");
  await page.waitForSelector(".receipt:has-text('0.05000')");
  await order(page, "sell", (last + 420).toFixed(0), "0.08");
  await page.waitForSelector(".receipt:has-text('0.08000')");
  await aged;
  await takeWebpScreenshot(page, "trading");
  await takeScreenshots(page, "trading");
  assert.deepEqual(browserErrors, []);
});
