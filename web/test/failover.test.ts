// The leader of a cluster is killed while the page is open: the page goes on without a gap, and an order that was
// sent in that moment is placed once.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { Browser, Page } from "playwright-core";
import { logInAsVisitor, openPage, order, startBrowser } from "./browser.ts";
import { Cluster, signedRequest, until } from "./exchange.ts";

let cluster: Cluster;
let browser: Browser;

before(async () => {
  cluster = await Cluster.start();
  // The first leader creates the market.
  await until(async () => {
    const answers = cluster.addresses.map((address) =>
      fetch(`${address}/api/v3/exchangeInfo?symbol=BTCUSDT`).then((answer) => answer.ok),
    );
    return (await Promise.all(answers)).every((hasMarket) => hasMarket);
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
  const answer = await fetch(`${cluster.addresses[leader]}/api/v3/depth?symbol=BTCUSDT`);
  return ((await answer.json()) as { bids: [string, string][] }).bids;
}

test("pages of the dying leader and of another node go on, and the order is placed once", async () => {
  const leader = await cluster.awaitLeader();
  const other = (leader + 1) % 3;
  const complaints: string[] = [];
  const ofLeader = await openPage(browser, cluster.addresses[leader] as string, complaints);
  const ofOther = await openPage(browser, cluster.addresses[other] as string, complaints);
  await logInAsVisitor(ofLeader);
  await logInAsVisitor(ofOther);
  await order(ofOther, "buy", "50000", "0.001");
  await until(async () => (await rows(ofLeader)) === 1 && (await rows(ofOther)) === 1);

  await ofOther.fill("#price", "50001");
  await cluster.kill(leader);
  await ofOther.click("#send");
  await until(async () => (await rows(ofOther)) === 2);
  await until(async () => (await rows(ofLeader)) === 2);
  const expected = [
    ["50001.00000000", "0.00100000"],
    ["50000.00000000", "0.00100000"],
  ];
  assert.deepEqual(await bids(), expected);

  // Both pages show the book of the new leader, also what happens next.
  const now = await cluster.awaitLeader();
  await signedRequest(cluster.addresses[now] as string, cluster.key("maker"), "POST", "/api/v3/order", {
    symbol: "BTCUSDT",
    side: "SELL",
    type: "LIMIT",
    timeInForce: "GTC",
    price: "70000",
    quantity: "0.5",
  });
  for (const page of [ofLeader, ofOther]) {
    await page.waitForSelector('body[data-state="inStep"]');
    await page.waitForSelector(".asks .row:has-text('70,000.00')");
    await page.waitForSelector(".bids .row:has-text('50,001.00')");
  }
});
