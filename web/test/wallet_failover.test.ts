// The wallet page on a follower, which sends its requests to another origin: the leader.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { after, before, test } from "node:test";
import type { Browser, Page } from "playwright-core";
import { expectText, startBrowser } from "./browser.ts";
import { Cluster, LOCKSTEP, signedRequest, until } from "./exchange.ts";
import {
  APPLY,
  download,
  loseResponse,
  openWalletWithKey,
  reviewWithdrawal,
  showView,
  TRANSFER,
} from "./wallet.ts";

let cluster: Cluster;
let browser: Browser;
let follower: string;
let page: Page;

/** Retries while the cluster has no leader, so a change needs a nonce. */
async function asTaker<T>(method: string, path: string, parameters: Record<string, string> = {}): Promise<T> {
  let result: T | undefined;
  await until(async () => {
    result = await signedRequest(follower, cluster.key("taker"), method, path, parameters).catch(
      () => undefined,
    );
    return result !== undefined;
  });
  return result as T;
}

before(async () => {
  cluster = await Cluster.start();
  const leader = await cluster.awaitLeader();
  follower = cluster.addresses[(leader + 1) % 3] as string;
  const taker = () =>
    asTaker<{ uid: number; balances: unknown[] }>("GET", "/api/v3/account", { omitZeroBalances: "true" });
  await until(async () => (await taker()).balances.length >= 3); // the first leader funds the account
  const admin = [
    "admin",
    "--http",
    new URL(follower).host,
    "--keys",
    join(cluster.directory, "keys/dev-keys.json"),
  ];
  for (const command of [
    "symbol create BTCUSDT.P --base BTC --quote USDT --price-scale 2 --quantity-scale 3",
    "contract set BTCUSDT.P --feeds 901,902,903 --fund 2000 --mark 60000 --tiers 0:50:0.004",
    "custody terms USDT PLAY --address-delay-seconds 0",
    `custody allow ${(await taker()).uid} PLAY play-home`,
  ]) {
    execFileSync(LOCKSTEP, [...admin, ...command.split(" ")]);
  }
  browser = await startBrowser();
  page = await openWalletWithKey(browser, follower, cluster.key("taker"));
});

after(async () => {
  await browser?.close();
  await cluster?.stop();
});

test("the statement follows the leader's cursor across origins", async () => {
  for (let batch = 0; batch < 26; batch++) {
    const transfer = (_: unknown, index: number) =>
      asTaker("POST", "/sapi/v1/futures/transfer", {
        asset: "USDT",
        amount: "1",
        type: "1",
        nonce: `${batch}-${index}`,
      });
    await Promise.all(Array.from({ length: 20 }, transfer));
  }
  await showView(page, "statement");
  assert.equal((await download(page, "[type=submit]")).match(/WALLET_TRANSFER/g)?.length, 1_040);
});

test("a withdrawal and a transfer run once if the leader dies before it responds", async () => {
  const other = await openWalletWithKey(
    browser,
    cluster.addresses[await cluster.awaitLeader()] as string,
    cluster.key("taker"),
  );
  await showView(other, "transfer");
  await other.fill("#amount", "80");
  await showView(page, "withdraw");
  await reviewWithdrawal(page, "play-home", "50");
  let executed = 0;
  const killed = until(async () => executed === 2).then(async () => {
    const leader = await cluster.awaitLeader();
    follower = cluster.addresses[(leader + 1) % 3] as string;
    await cluster.kill(leader);
  });
  const awaitKill = () => {
    executed++;
    return killed;
  };
  await loseResponse(page, APPLY, awaitKill);
  await loseResponse(other, TRANSFER, awaitKill);
  await Promise.all([page.click("dialog [type=submit]"), other.click("[type=submit]"), killed]);
  await expectText(page, ".outcome", /Withdrawal requested/);
  await expectText(other, ".outcome", /Transfer completed/);
  await expectText(page, "#withdrawals tbody", /50\.00 USDT/);
  assert.equal((await asTaker<unknown[]>("GET", "/sapi/v1/capital/withdraw/history")).length, 1);
  assert.equal((await asTaker<{ balance: string }[]>("GET", "/fapi/v3/balance"))[0]?.balance, "600.00000000");
});
