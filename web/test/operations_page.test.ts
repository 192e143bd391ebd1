// Tests /ops as an operator uses it, against a three-node cluster.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { Browser, Page } from "playwright-core";
import {
  axeViolations,
  expectText,
  openPage,
  startBrowser,
  takeScreenshots,
  takeWebpScreenshot,
} from "./browser.ts";
import { Cluster, until } from "./exchange.ts";

let cluster: Cluster;
let browser: Browser;
let page: Page;
const browserErrors: string[] = [];

const IN_SYNC = "#nodes:has([data-role=leader]):not(:has([data-role=unreachable])) .node:nth-child(5)";

before(async () => {
  cluster = await Cluster.start();
  browser = await startBrowser();
  const options = { locale: "en-GB", colorScheme: "dark" } as const;
  page = await openPage(browser, `${cluster.addresses[0]}/ops`, browserErrors, options, IN_SYNC);
});

after(async () => {
  await browser?.close();
  await cluster?.stop();
});

async function logIn(target: Page): Promise<void> {
  await target.click("nav .login");
  await target.fill("[name=apiKey]", cluster.key("admin").apiKey);
  await target.fill("[name=secretKey]", cluster.key("admin").apiSecret);
  await target.click("dialog [type=submit]");
  await target.waitForSelector("#markets li");
}

async function confirm(): Promise<void> {
  await page.click("dialog [type=submit]");
  await page.waitForSelector("dialog", { state: "detached" });
}

test("without an admin key the page shows the nodes and offers no actions", async () => {
  assert.equal(await page.locator(".node[data-role]").count(), 3);
  assert.equal(await page.locator("#halt-all, #step-down, #markets li").count(), 0);
  await page.click("nav .login");
  await page.fill("[name=apiKey]", cluster.key("taker").apiKey);
  await page.fill("[name=secretKey]", cluster.key("taker").apiSecret);
  await page.click("dialog [type=submit]");
  await page.waitForSelector("dialog [role=alert]:has-text('-2015')");
  await page.keyboard.press("Escape");
  await logIn(page);
});

test("a halt is confirmed, executed and written to the audit log", async () => {
  await page.click("#markets li:has-text('BTCUSDT') button:text('Halt')");
  await expectText(page, "dialog code", /^lockstep admin halt --symbol BTCUSDT$/);
  await confirm();
  await page.waitForSelector("#markets li[data-status=HALT]:has-text('BTCUSDT')");
  await page.waitForSelector(
    "#audit li:has-text('SET_SYMBOL_STATUS symbol=BTCUSDT status=HALT'):has-text('DONE')",
  );
  await page.click("#halt-all");
  assert.ok(await page.isDisabled("dialog [type=submit]"));
  await page.fill("[name=typed]", "HALT");
  await confirm();
  await page.waitForSelector("#summary :text('No market is trading.')");
  await page.click("button:text('Resume all')");
  await confirm();
  await page.waitForSelector("#markets:not(:has([data-status=HALT]))");
});

test("axe finds no serious violations in either theme", async () => {
  for (const colorScheme of ["dark", "light"] as const) {
    // The Content-Security-Policy would block axe's script, so this page bypasses it.
    const options = { bypassCSP: true, colorScheme };
    const other = await openPage(browser, `${cluster.addresses[0]}/ops`, [], options, IN_SYNC);
    await logIn(other);
    assert.deepEqual(await axeViolations(other), []);
    await other.context().close();
  }
});

test("the leader steps down", async () => {
  const before = await cluster.awaitLeader();
  await page.click("#step-down");
  await confirm();
  await until(async () => ![null, before].includes(await cluster.leader()));
  // The page polls twice a second, and shows the old roles until the next poll.
  await page.waitForSelector(`.node:nth-child(${3 + before})[data-role=follower]`);
  await page.waitForSelector(IN_SYNC);
});

test("the drill kills the leader and reports the pause, with no order lost or duplicated", async () => {
  await page.click("#kill:enabled");
  const result = page.locator(".result");
  await page.waitForSelector(".result, #drill [role=alert]");
  assert.deepEqual(await page.locator("#drill [role=alert]").allInnerTexts(), []);
  await expectText(page, ".result", /^\d+ ms\s+pause/);
  assert.ok(Number(await result.getAttribute("data-orders")) > 0);
  assert.equal(await result.getAttribute("data-lost"), "0");
  assert.equal(await result.getAttribute("data-duplicated"), "0");
  await page.waitForSelector(IN_SYNC); // the killed node is back
  await takeWebpScreenshot(page, "operations");
  await takeScreenshots(page, "operations");
});

test("the page never violated its Content-Security-Policy", () => {
  // The browser also logs an error for each request to a node that was killed or is still starting.
  const deadNodeErrors = /Failed to load resource|WebSocket connection|blocked by CORS policy/;
  assert.deepEqual(
    browserErrors.filter((text) => !deadNodeErrors.test(text)),
    [],
  );
});
