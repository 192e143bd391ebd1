// What an operator does on the page /ops, with a cluster of three nodes.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { Browser, Page } from "playwright-core";
import { openPage, seriousFaults, shows, startBrowser, takePictures, takeSmallPicture } from "./browser.ts";
import { Cluster, until } from "./exchange.ts";

let cluster: Cluster;
let browser: Browser;
let page: Page;
const complaints: string[] = [];

const IN_STEP = "#nodes:has([data-role=leader]):not(:has([data-role=away])) .node:nth-child(5)";

before(async () => {
  cluster = await Cluster.start();
  browser = await startBrowser();
  const options = { locale: "en-GB", colorScheme: "dark" } as const;
  page = await openPage(browser, `${cluster.addresses[0]}/ops`, complaints, options, IN_STEP);
});

after(async () => {
  await browser?.close();
  await cluster?.stop();
});

async function logIn(here: Page): Promise<void> {
  await here.click("nav .who");
  await here.fill("[name=apiKey]", cluster.key("admin").apiKey);
  await here.fill("[name=secretKey]", cluster.key("admin").apiSecret);
  await here.click("dialog [type=submit]");
  await here.waitForSelector("#markets li");
}

async function confirm(): Promise<void> {
  await page.click("dialog [type=submit]");
  await page.waitForSelector("dialog", { state: "detached" });
}

test("without an operator's key the page shows the nodes, and offers no act", async () => {
  assert.equal(await page.locator(".node[data-role]").count(), 3);
  assert.equal(await page.locator("#halt-all, #hand-over, #markets li").count(), 0);
  await page.click("nav .who");
  await page.fill("[name=apiKey]", cluster.key("taker").apiKey);
  await page.fill("[name=secretKey]", cluster.key("taker").apiSecret);
  await page.click("dialog [type=submit]");
  await page.waitForSelector("dialog [role=alert]:has-text('-2015')");
  await page.keyboard.press("Escape");
  await logIn(page);
});

test("halts are confirmed, done and in the audit log", async () => {
  await page.click("#markets li:has-text('BTCUSDT') button:text('Halt')");
  await shows(page, "dialog code", /^lockstep admin halt --symbol BTCUSDT$/);
  await confirm();
  await page.waitForSelector("#markets li[data-status=HALT]:has-text('BTCUSDT')");
  await page.waitForSelector(
    "#audit li:has-text('SET_SYMBOL_STATUS symbol=BTCUSDT status=HALT'):has-text('DONE')",
  );
  await page.click("#halt-all");
  assert.ok(await page.isDisabled("dialog [type=submit]"));
  await page.fill("[name=typed]", "HALT");
  await confirm();
  await page.waitForSelector("#verdict :text('No market trades.')");
  await page.click("button:text('Resume all')");
  await confirm();
  await page.waitForSelector("#markets:not(:has([data-status=HALT]))");
});

test("axe finds no serious fault in either theme", async () => {
  for (const colorScheme of ["dark", "light"] as const) {
    // The page forbids foreign scripts, so this one is not subject to its policy.
    const options = { bypassCSP: true, colorScheme };
    const other = await openPage(browser, `${cluster.addresses[0]}/ops`, [], options, IN_STEP);
    await logIn(other);
    assert.deepEqual(await seriousFaults(other), []);
    await other.context().close();
  }
});

test("the leader hands over its lead", async () => {
  const before = await cluster.awaitLeader();
  await page.click("#hand-over");
  await confirm();
  await until(async () => ![null, before].includes(await cluster.leader()));
  // The page asks twice a second: until then it shows the nodes as they were.
  await page.waitForSelector(`.node:nth-child(${3 + before})[data-role=follower]`);
  await page.waitForSelector(IN_STEP);
});

test("the leader is killed: the page shows the pause, and that no order was lost or placed twice", async () => {
  await page.click("#kill:enabled");
  const result = page.locator(".result");
  await page.waitForSelector(".result, #drill [role=alert]");
  assert.deepEqual(await page.locator("#drill [role=alert]").allInnerTexts(), []);
  await shows(page, ".result", /^\d+ ms\s+pause/);
  assert.ok(Number(await result.getAttribute("data-orders")) > 0);
  assert.equal(await result.getAttribute("data-lost"), "0");
  assert.equal(await result.getAttribute("data-doubled"), "0");
  await page.waitForSelector(IN_STEP); // the killed node is back
  await takeSmallPicture(page, "operations");
  await takePictures(page, "operations");
});

test("nothing on the page was against its security policy", () => {
  // That a node does not answer, because it was killed or only starts, is a complaint, too.
  const ofDeadNodes = /Failed to load resource|WebSocket connection|blocked by CORS policy/;
  assert.deepEqual(
    complaints.filter((text) => !ofDeadNodes.test(text)),
    [],
  );
});
