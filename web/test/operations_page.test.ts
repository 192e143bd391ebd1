// Tests /ops as an operator uses it, against a three-node cluster.
import assert from "node:assert/strict";
import { after, before, type TestContext, test } from "node:test";
import type { Browser, Page, Route } from "playwright-core";
import {
  axeViolations,
  expectText,
  openPage,
  startBrowser,
  takeScreenshots,
  takeWebpScreenshot,
} from "./browser.ts";
import { Cluster, until } from "./exchange.ts";
import { confirm, logIn, openView, search } from "./operators.ts";

let cluster: Cluster;
let browser: Browser;
let page: Page;
const browserErrors: string[] = [];

const IN_SYNC =
  "#nodes:has([data-role=leader]):not(:has([data-role=unreachable], [data-role=unknown])) .node:nth-child(5)";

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

test("without an admin key the page shows the nodes and offers no actions", async () => {
  assert.equal(await page.locator(".node[data-role]").count(), 3);
  assert.equal(await page.locator("#halt-all, #step-down, #markets li").count(), 0);
  await page.click("nav .login");
  await page.fill("[name=apiKey]", cluster.key("taker").apiKey);
  await page.fill("[name=secretKey]", cluster.key("taker").apiSecret);
  await page.click("dialog [type=submit]");
  await page.waitForSelector("dialog [role=alert]:has-text('-2015')");
  await page.keyboard.press("Escape");
  await logIn(page, cluster.key("admin"));
});

test("a halt is confirmed, executed and written to the audit log", async () => {
  await page.click("#markets li:has-text('BTCUSDT') button:text('Halt')");
  await expectText(page, "dialog code", /^lockstep admin halt --symbol BTCUSDT$/);
  await confirm(page);
  await page.waitForSelector("#markets li[data-status=HALT]:has-text('BTCUSDT')");
  await page.waitForSelector(
    "#audit li:has-text('SET_SYMBOL_STATUS symbol=BTCUSDT status=HALT'):has-text('DONE')",
  );
  await page.click("#halt-all");
  assert.ok(await page.isDisabled("dialog [type=submit]"));
  await page.fill("[name=typed]", "HALT");
  await confirm(page);
  await page.waitForSelector("#summary :text('No market is trading.')");
  await page.click("#kill:enabled");
  await expectText(page, "#drill [role=alert]", /did not finish.+Market is closed/);
  await page.click("button:text('Resume all')");
  await confirm(page);
  await page.waitForSelector("#markets:not(:has([data-status=HALT]))");
});

test("axe finds no serious violations in either theme", async () => {
  for (const colorScheme of ["dark", "light"] as const) {
    // The Content-Security-Policy would block axe's script, so this page bypasses it.
    const options = { bypassCSP: true, colorScheme };
    const other = await openPage(browser, `${cluster.addresses[0]}/ops`, [], options, IN_SYNC);
    await logIn(other, cluster.key("admin"));
    await other.waitForSelector("#markets li");
    assert.deepEqual(await axeViolations(other), []);
    await other.context().close();
  }
});

test("the leader steps down", async () => {
  const before = await cluster.awaitLeader();
  await page.click("#step-down");
  await confirm(page);
  await until(async () => ![null, before].includes(await cluster.leader()));
  // The page polls twice a second, and shows the old roles until the next poll.
  await page.waitForSelector(`.node:nth-child(${3 + before})[data-role=follower]`);
  await page.waitForSelector(IN_SYNC);
});

test("the drill kills the leader and reports the pause, with no order lost or duplicated", async () => {
  await page.click("#kill:enabled");
  await page.waitForSelector("#drill [role=alert]", { state: "detached" });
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

/** Delays each status request by 2.5 s. Returns a function that counts the delayed requests. */
async function slowDown(target: Page): Promise<() => number> {
  let count = 0;
  await target.route("**/cluster/v1/status", async (route) => {
    await new Promise((done) => setTimeout(done, 2_500));
    count++;
    await route.continue();
  });
  return () => count;
}

async function openAnotherPage(context: TestContext): Promise<Page> {
  const other = await openPage(browser, `${cluster.addresses[0]}/ops`, browserErrors, {}, IN_SYNC);
  context.after(async () => {
    await other.unrouteAll({ behavior: "ignoreErrors" });
    await other.context().close();
  });
  return other;
}

test("slow nodes are reported as slow, and only failing ones as not responding", async (context) => {
  const other = await openAnotherPage(context);
  const headlines = await other.locator("#summary h1").evaluateHandle((headline) => {
    const seen: string[] = [];
    new MutationObserver(() => seen.push(headline.textContent ?? "")).observe(headline, {
      subtree: true,
      childList: true,
      characterData: true,
    });
    return seen;
  });
  const delayed = await slowDown(other);
  await until(async () => delayed() >= 6);
  assert.doesNotMatch((await headlines.jsonValue()).join(), /No node is responding/);
  await expectText(other, "#summary h1", /Responses are slow/);
  await other.route("**/cluster/v1/status", (route) => route.abort());
  await expectText(other, "#summary h1", /No node is responding/);
});

test("the drill gives its verdict although responses are slow and its kill request is lost", async (context) => {
  const other = await openAnotherPage(context);
  await logIn(other, cluster.key("admin"));
  await other.route(/cluster\/v1\/crash/, (route) => route.abort(), { times: 1 });
  await other.click("#kill:enabled");
  await slowDown(other);
  await expectText(other, ".result, #drill [role=alert]", /0 lost, 0 duplicated\s+Passed/);
});

test("a freeze succeeds although the leader is killed before its response arrives", async () => {
  await page.waitForSelector("#kill:enabled");
  await search(page, "2");
  await page.click("#freeze");
  const killLeader = async (route: Route) => {
    await route.fetch();
    await cluster.kill(await cluster.awaitLeader());
    await route.abort();
  };
  await page.route(/account\/status/, killLeader, { times: 1 });
  await confirm(page);
  await expectText(page, "#customer tbody", /Frozen/);
  await openView(page, "health");
  await expectText(page, "#summary h1", /Trading is up. 2 \/ 3 nodes are up/);
});

test("the page never violated its Content-Security-Policy", () => {
  // The browser also logs an error for each request to a node that was killed or is still starting.
  const deadNodeErrors = /Failed to load resource|WebSocket connection|blocked by CORS policy/;
  assert.deepEqual(
    browserErrors.filter((text) => !deadNodeErrors.test(text)),
    [],
  );
});
