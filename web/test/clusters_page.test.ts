// Tests the Coordinator's page as an operator of several clusters uses it.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { Browser, Page } from "playwright-core";
import { axeViolations, expectText, openPage, startBrowser, takeScreenshots } from "./browser.ts";
import { Clusters } from "./exchange.ts";
import { logIn } from "./operators.ts";

let clusters: Clusters;
let browser: Browser;
let page: Page;
const browserErrors: string[] = [];

const BOTH_LEAD = ".cards:has([data-cluster=A] [data-role=LEADER]):has([data-cluster=B] [data-role=LEADER])";
const marketRow = (cluster: string, symbol: string) => `[data-cluster=${cluster}] [data-market=${symbol}]`;

before(async () => {
  clusters = await Clusters.start();
  browser = await startBrowser();
  const options = { locale: "en-GB", colorScheme: "dark" } as const;
  page = await openPage(browser, `${clusters.address}/clusters`, browserErrors, options, BOTH_LEAD);
});

after(async () => {
  await browser?.close();
  await clusters?.stop();
});

test("without an admin key the page shows the partition map and offers no actions", async () => {
  await page.waitForSelector(marketRow("A", "BTCUSDT"));
  await page.waitForSelector(marketRow("B", "ETHUSDT"));
  assert.equal(await page.locator("#map select").count(), 0);
});

test("the Coordinator serves the same page at /ops", async () => {
  const read = async (path: string) => (await fetch(clusters.address + path)).text();
  assert.equal(await read("/ops"), await read("/clusters"));
});

test("a market migrates to another cluster", async () => {
  await logIn(page, clusters.key("admin"));
  await page.selectOption(`${marketRow("A", "BTCUSDT")} select`, "B");
  await expectText(page, "dialog code", /^lockstep admin symbol move BTCUSDT --to B$/);
  await page.click("dialog [type=submit]");
  await page.waitForSelector(marketRow("B", "BTCUSDT"));
  await page.waitForSelector("[data-migration=BTCUSDT][data-phase=SETTLED]:has-text('Migrated')");
  await page.waitForSelector("#audit li:has-text('MOVE_SYMBOL symbol=BTCUSDT to=B'):has-text('DONE')");
});

test("draining a cluster migrates all its markets", async () => {
  await page.selectOption("[data-cluster=B] h2 select", "A");
  await expectText(page, "dialog code", /^lockstep admin cluster drain B --to A$/);
  await page.click("dialog [type=submit]");
  await page.waitForSelector(marketRow("A", "BTCUSDT"));
  await page.waitForSelector(marketRow("A", "ETHUSDT"));
  await page.waitForSelector("#migrations:not(:has([data-phase=MOVING], [data-phase=NAMED]))");
  await takeScreenshots(page, "clusters");
});

test("axe finds no serious violations in either theme", async () => {
  for (const colorScheme of ["dark", "light"] as const) {
    const options = { bypassCSP: true, colorScheme };
    const other = await openPage(browser, `${clusters.address}/clusters`, [], options, BOTH_LEAD);
    await logIn(other, clusters.key("admin"));
    assert.deepEqual(await axeViolations(other), []);
    await other.context().close();
  }
});

test("the browser logged no errors", () => {
  assert.deepEqual(browserErrors, []);
});
