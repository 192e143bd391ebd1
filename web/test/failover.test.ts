// Kills a cluster's leader while the page is open. The page must continue without a gap, and an order sent at that
// moment must be placed exactly once.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { Browser, Page } from "playwright-core";
import { expectText, logInAsGuest, openPage, order, startBrowser } from "./browser.ts";
import { Cluster, signedRequest, until } from "./exchange.ts";

let cluster: Cluster;
let browser: Browser;

before(async () => {
  cluster = await Cluster.start();
  // The first leader creates the market.
  await until(async () => {
    const responses = cluster.addresses.map((address) =>
      fetch(`${address}/api/v3/exchangeInfo?symbol=BTCUSDT`).then((response) => response.ok),
    );
    return (await Promise.all(responses)).every((hasMarket) => hasMarket);
  });
  browser = await startBrowser();
});

after(async () => {
  await browser?.close();
  await cluster?.stop();
});

const rows = (page: Page) => page.locator("#orders tbody tr").count();

async function bids(): Promise<[string, string][]> {
  const leader = await cluster.awaitLeader();
  const response = await fetch(`${cluster.addresses[leader]}/api/v3/depth?symbol=BTCUSDT`);
  return ((await response.json()) as { bids: [string, string][] }).bids;
}

test("pages on the killed leader and on a follower both recover, and the order is placed once", async () => {
  const leader = await cluster.awaitLeader();
  const other = (leader + 1) % 3;
  const browserErrors: string[] = [];
  const leaderPage = await openPage(browser, cluster.addresses[leader] as string, browserErrors);
  const followerPage = await openPage(browser, cluster.addresses[other] as string, browserErrors);
  await logInAsGuest(leaderPage);
  await logInAsGuest(followerPage);
  await order(followerPage, "buy", "50000", "0.001");
  await until(async () => (await rows(leaderPage)) === 1 && (await rows(followerPage)) === 1);

  await followerPage.fill("#price", "50001");
  await cluster.kill(leader);
  await followerPage.click("#send");
  await until(async () => (await rows(followerPage)) === 2);
  await until(async () => (await rows(leaderPage)) === 2);
  const expected = [
    ["50001.00000000", "0.00100000"],
    ["50000.00000000", "0.00100000"],
  ];
  assert.deepEqual(await bids(), expected);

  // Both pages show the new leader's book, including later updates.
  const now = await cluster.awaitLeader();
  await signedRequest(cluster.addresses[now] as string, cluster.key("maker"), "POST", "/api/v3/order", {
    symbol: "BTCUSDT",
    side: "SELL",
    type: "LIMIT",
    timeInForce: "GTC",
    price: "70000",
    quantity: "0.5",
  });
  for (const page of [leaderPage, followerPage]) {
    await page.waitForSelector('body[data-state="connected"]');
    await page.waitForSelector(".asks .row:has-text('70,000.00')");
    await page.waitForSelector(".bids .row:has-text('50,001.00')");
  }

  // The chart, the trades, the market list and the market's status continue too.
  const address = cluster.addresses[await cluster.awaitLeader()] as string;
  const buy = { symbol: "BTCUSDT", side: "BUY", type: "MARKET", quantity: "0.1" };
  await signedRequest(address, cluster.key("taker"), "POST", "/api/v3/order", buy);
  const halt = { symbol: "BTCUSDT", status: "HALT" };
  await signedRequest(address, cluster.key("admin"), "PUT", "/admin/v1/symbol/status", halt);
  for (const page of [leaderPage, followerPage]) {
    await expectText(page, ".candle", /C 70,000.00/);
    await expectText(page, ".trades", /70,000.00\s+0.10000/);
    await expectText(page, "#status", /Trading halted/);
    await page.click("#market");
    await expectText(page, "#market-list [data-market=BTCUSDT]", /70,000.00/);
    await until(async () => (await page.locator(".panel-state").count()) === 0);
  }
});
