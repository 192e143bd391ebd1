// Guests with a separate Auth service: behind an edge with two clusters, and on a cluster whose leader is killed.
import assert from "node:assert/strict";
import { type ChildProcess, execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import type { Browser } from "playwright-core";
import { awaitLogin, logInAsGuest, openPage, order, startBrowser } from "./browser.ts";
import { Cluster, Clusters, LOCKSTEP, signedRequest, startProcess, stopProcess, until } from "./exchange.ts";
import { claimFunds, createApiKey, DEMO_FUNDS, freeBalances, guestToken, registerUser } from "./guests.ts";

const ANY_PORT = ["--listen", "127.0.0.1:0"];
const directory = mkdtempSync(join(tmpdir(), "lockstep-web-auth-"));
let auth: { address: string; child: ChildProcess };
let settings: string;
let browser: Browser;

const host = (address: string) => new URL(address).host;

before(async () => {
  const secret = join(directory, "feed-secret");
  execFileSync(LOCKSTEP, ["auth", "feed-secret", secret]);
  auth = await startProcess(
    "auth",
    "--data",
    join(directory, "auth"),
    "serve",
    ...ANY_PORT,
    "--feed-secret",
    secret,
  );
  settings = `\n[auth]\nservice = "${host(auth.address)}"\nsecret = "${secret}"\n`;
  browser = await startBrowser();
});

after(async () => {
  await browser?.close();
  await stopProcess(auth.child, "SIGTERM");
  rmSync(directory, { recursive: true, force: true });
});

test("behind an edge, a guest is funded once and trades on both clusters", async (context) => {
  const clusters = await Clusters.start(settings);
  context.after(() => clusters.stop());
  const services = ["--coordinator", host(clusters.address), "--auth", host(auth.address)];
  const { address: edge, child } = await startProcess("edge", ...services, ...ANY_PORT);
  clusters.children.push(child);
  await until(async () => (await fetch(`${edge}/api/v3/marketStatus?symbol=ETHUSDT`)).ok);

  const page = await openPage(browser, `${edge}/?symbol=ETHUSDT`, [], { locale: "en-GB" });
  context.after(() => page.close());
  await logInAsGuest(page);
  await page.waitForSelector(".balances :text('100,000.00')");
  await order(page, "buy", "2000", "1");
  await page.waitForSelector("#orders tbody tr:has-text('2,000.00')");
  const key = await createApiKey(page, "TRADE");
  const buy = {
    symbol: "BTCUSDT",
    side: "BUY",
    type: "LIMIT_MAKER",
    price: "50000",
    quantity: "0.1",
    nonce: "1",
  };
  // The key takes a moment to reach the nodes.
  await until(() => signedRequest(edge, key, "POST", "/api/v3/order", buy).catch(() => false));
  await page.waitForSelector(".balances :text('93,000.00')");

  const clusterB = `http://127.0.0.1:${Number(new URL(clusters.address).port) + 3}`;
  const { id, token } = await registerUser(clusterB, "customer");
  assert.equal(await claimFunds(clusterB, token), -9024);
  const deposit = { accountId: String(id), asset: "USDT", amount: "5", source: "7", number: "1" };
  await signedRequest(clusterB, clusters.key("admin"), "POST", "/admin/v1/deposit", deposit);
  assert.equal(await claimFunds(edge, token), false);
  assert.deepEqual(await freeBalances(edge, token), { USDT: "5.00000000" });
});

test("a guest on a follower is funded once, although the leader dies before its response arrives", async (context) => {
  const cluster = await Cluster.start(settings);
  context.after(() => cluster.stop());
  const leader = await cluster.awaitLeader();
  const follower = cluster.addresses[(leader + 1) % 3] as string;
  await until(
    async () =>
      (await fetch(`${follower}/api/v3/marketStatus?symbol=BTCUSDT`).catch(() => null))?.ok ?? false,
  );
  assert.equal((await fetch(`${follower}/auth/v1/feed`, { method: "POST" })).status, 404);

  const page = await openPage(browser, follower, [], { locale: "en-GB" });
  await page.click("nav .login");
  await page.waitForSelector("#demo");
  await page.route(
    /\/dev\/funds/,
    async (route) => {
      await route.fetch();
      await cluster.kill(leader);
      await route.abort();
    },
    { times: 1 },
  );
  await page.click("#demo");
  await awaitLogin(page);
  await page.waitForSelector(".balances :text('100,000.00')");
  const successor = cluster.addresses[await cluster.awaitLeader()] as string;
  assert.notEqual(successor, cluster.addresses[leader]);
  assert.deepEqual(await freeBalances(successor, await guestToken(page)), DEMO_FUNDS);
});
