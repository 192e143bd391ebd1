// Tests who gets demo funds from POST /dev/funds, and how often.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { Exchange, startProcess, stopProcess } from "./exchange.ts";
import { claimFunds, DEMO_FUNDS, freeBalances, registerUser, withToken } from "./guests.ts";

let exchange: Exchange;
let address: string;

before(async () => {
  exchange = await Exchange.start("--dev-feeds");
  address = exchange.address;
});

after(() => exchange?.stop());

async function restart(...options: string[]): Promise<void> {
  for (const child of exchange.children.splice(0)) {
    await stopProcess(child, "SIGKILL");
  }
  const ports = ["--listen", "127.0.0.1:0", "--sbe", "127.0.0.1:0"];
  const started = await startProcess(
    "exchange",
    "--auth",
    "--data",
    exchange.directory,
    ...ports,
    ...options,
  );
  exchange.children.push(started.child);
  address = started.address;
}

test("concurrent requests credit once, and a later user does not displace an earlier one", async () => {
  const early = await registerUser(address, "early");
  for (const { token } of [await registerUser(address, "late"), early]) {
    const results = await Promise.all([1, 2, 3, 4].map(() => claimFunds(address, token)));
    assert.deepEqual(results, [true, true, true, true]);
    assert.deepEqual(await freeBalances(address, token), DEMO_FUNDS);
  }
});

test("an interrupted grant is completed", async () => {
  const { id, token } = await registerUser(address, "interrupted");
  exchange.admin(`deposit ${id} USDT 100000 --source ${999_000 + (id % 128)} --number ${3 * id}`);
  assert.equal(await claimFunds(address, token), true);
  assert.deepEqual(await freeBalances(address, token), DEMO_FUNDS);
});

test("an account with spot or futures funds gets nothing", async () => {
  const { id, token } = await registerUser(address, "customer");
  exchange.admin(`deposit ${id} USDT 100000 --source 7 --number 1`);
  assert.equal(await claimFunds(address, token), false);
  exchange.openContract();
  await withToken(
    token,
    "POST",
    `${address}/sapi/v1/asset/transfer?type=MAIN_UMFUTURE&asset=USDT&amount=100000`,
  );
  assert.equal(await claimFunds(address, token), false);
  assert.deepEqual(await freeBalances(address, token), {});
});

test("a sub-account, an unregistered account and a sender without TRADE get nothing", async () => {
  const { token, logIn } = await registerUser(address, "owner");
  const { accountId } = await withToken(token, "POST", `${address}/auth/v1/account`, { label: "second" });
  assert.equal(await claimFunds(address, await logIn({ accountId })), false);
  assert.equal(await claimFunds(address, await logIn({ permissions: ["READ"] })), -2015);
  assert.equal(await claimFunds(address, "invalid"), -1002);
  assert.deepEqual(await exchange.as("taker", "POST", "/dev/funds", {}), { granted: false });
  assert.equal((await withToken(token, "POST", `${address}/dev/funds?amount=5`)).code, -1104);
  assert.deepEqual(await freeBalances(address, token), {});
});

test("nothing is credited without --dev, and a restart does not refill an emptied account", async () => {
  const spender = await registerUser(address, "spender");
  await claimFunds(address, spender.token);
  Object.entries(DEMO_FUNDS).forEach(([asset, amount], index) => {
    exchange.admin(`withdraw ${spender.id} ${asset} ${amount} --source 8 --number ${index + 1}`);
  });

  await restart();
  const { token } = await registerUser(address, "newcomer");
  assert.equal((await fetch(`${address}/dev/funds`)).status, 204);
  assert.equal(await claimFunds(address, token), -1000);
  assert.deepEqual(await freeBalances(address, token), {});

  await restart("--dev");
  assert.deepEqual(await freeBalances(address, token), {});
  assert.equal(await claimFunds(address, spender.token), true);
  assert.deepEqual(await freeBalances(address, spender.token), {});
});
