// Follows one coin through the API and the pages: listed, deposited, traded, renamed, suspended, delisted and withdrawn.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import type { Browser, Page } from "playwright-core";
import { awaitLogin, expectText, openPage, order, startBrowser } from "./browser.ts";
import { Exchange, LOCKSTEP, signedRequest, until } from "./exchange.ts";
import {
  confirm,
  confirmWithProblems,
  fillListing,
  logIn,
  openView,
  PAGE_OPTIONS,
  review,
  Users,
  unexpected,
  untilAccepted,
} from "./operators.ts";
import { openWalletWithKey, showView } from "./wallet.ts";

const SYMBOL = "MATICUSDT";
const ROW = `[data-row='/${SYMBOL}']`;
const DEPOSIT_ADDRESS = "0x52908400098527886E0F7030069857D2E4169EE7";
const HOME_ADDRESS = "0x8617E340B3D01FA5F11F306F4090FD50E238070D";

let exchange: Exchange;
let alice: Awaited<ReturnType<Users["register"]>>;
let browser: Browser;
let ops: Page;
let trading: Page;
let wallet: Page;
const browserErrors: string[] = [];

const asAlice = (method: string, path: string, parameters: Record<string, string> = {}) =>
  signedRequest(exchange.address, alice.key, method, path, parameters);
const custody = (method: string, path: string, parameters: Record<string, string>) =>
  exchange.as("admin", method, `/admin/v1/custody/${path}`, parameters);
const deposit = (asset: string, externalId: string, amount: string) =>
  custody("POST", "deposit", { asset, network: "ETH", address: DEPOSIT_ADDRESS, externalId, amount });
const limit = (side: string, price: string, quantity: string) => ({
  symbol: SYMBOL,
  type: "LIMIT",
  timeInForce: "GTC",
  side,
  price,
  quantity,
});

async function balances(): Promise<Record<string, [free: number, locked: number]>> {
  const account = await asAlice("GET", "/api/v3/account", { omitZeroBalances: "true" });
  const rows: Record<string, string>[] = account.balances;
  return Object.fromEntries(rows.map(({ asset, free, locked }) => [asset, [Number(free), Number(locked)]]));
}

async function delist(time: string): Promise<void> {
  await ops.click(`${ROW} button:text-is("Delist")`);
  await ops.fill("[name=delistTime]", time);
  await ops.click("#delisting [type=submit]");
  await ops.fill("dialog [name=typed]", SYMBOL);
  await confirm(ops);
}

async function rename(asset: string, newName: string): Promise<void> {
  await ops.selectOption("#renaming [name=asset]", asset);
  await ops.fill("#renaming [name=newName]", newName);
  await ops.click("#renaming [type=submit]");
}

/** Returns the audit's row for POL, if the custody system reports this holding. */
function audit(holding: string): string {
  const file = join(exchange.directory, "custody.csv");
  writeFileSync(file, `asset,amount\nBTC,1000000000\nETH,1000000000\nUSDT,10000000000\n${holding}\n`);
  const options = ["inspect", "audit", exchange.directory, "--custody", file];
  return /^POL .*/m.exec(execFileSync(LOCKSTEP, options, { encoding: "utf8", stdio: "pipe" }))?.[0] ?? "";
}

before(async () => {
  exchange = await Exchange.start();
  alice = await new Users(exchange.address, join(exchange.directory, "auth")).register("alice", "bot");
  await untilAccepted(exchange.address, alice.key, "GET", "/api/v3/account", {});
  browser = await startBrowser();
  ops = await openPage(browser, `${exchange.address}/ops`, browserErrors, PAGE_OPTIONS, "nav .login");
  await logIn(ops, exchange.key("admin"));
});

after(async () => {
  await browser?.close();
  await exchange?.stop();
  assert.deepEqual(unexpected(browserErrors), []);
});

test("listed", async () => {
  await openView(ops, "markets");
  await ops.click("#list-market");
  await fillListing(ops, {
    baseAsset: "MATIC",
    tickSize: "0.0001",
    stepSize: "0.1",
    makerFee: "0",
    takerFee: "0",
  });
  await ops.click("#listing [type=submit]");
  await confirm(ops);
  await expectText(ops, ROW, /Trading/);
  await custody("PUT", "terms", {
    asset: "MATIC",
    network: "ETH",
    withdrawalFee: "1",
    addressDelaySeconds: "0",
  });
  exchange.admin(`custody add-address ETH ${DEPOSIT_ADDRESS}`);
  exchange.admin(`custody allow ${alice.main} ETH ${HOME_ADDRESS}`);
});

test("deposited, with 18 decimals", async () => {
  wallet = await openWalletWithKey(browser, exchange.address, alice.key);
  await showView(wallet, "deposit");
  await expectText(wallet, "#deposit-address", new RegExp(DEPOSIT_ADDRESS, "i"));
  await deposit("MATIC", "first", "1000.123456789012345678");
  await wallet.reload();
  await expectText(wallet, "#deposits", /1,000\.12345678 MATIC/);
});

test("traded", async () => {
  trading = await openPage(browser, `${exchange.address}/?symbol=${SYMBOL}`, browserErrors, PAGE_OPTIONS);
  await trading.click("nav .login");
  await trading.fill("[name=name]", "alice");
  await trading.fill("[name=password]", "correct horse battery staple");
  await trading.click("#password-form [type=submit]");
  await awaitLogin(trading);
  await order(trading, "sell", "0.5", "300");
  await until(async () => (await balances()).MATIC?.[1] === 300);
  await exchange.as("taker", "POST", "/api/v3/order", limit("BUY", "0.5", "200"));
  await asAlice("POST", "/api/v3/order", { ...limit("BUY", "0.4", "100"), icebergQty: "50" });
  await asAlice("POST", "/api/v3/order", {
    ...limit("SELL", "0.3", "50"),
    type: "STOP_LOSS_LIMIT",
    stopPrice: "0.31",
  });
  assert.deepEqual(await balances(), { MATIC: [650.12345678, 150], USDT: [60, 40] });
});

test("renamed", async () => {
  await ops.click("#rename-asset");
  await review(ops, "ops-rename");
  await rename("MATIC", "pol");
  await confirm(ops);
  assert.deepEqual(await balances(), { POL: [650.12345678, 150], USDT: [60, 40] });
  await wallet.reload();
  await expectText(wallet, "#deposits", /1,000\.12345678 POL/);
  const { address } = await asAlice("GET", "/sapi/v1/capital/deposit/address", { coin: "POL" });
  assert.equal(address.toLowerCase(), DEPOSIT_ADDRESS.toLowerCase());
  assert.doesNotMatch(JSON.stringify(await asAlice("GET", "/sapi/v1/account/statement")), /"MATIC"/);

  for (const name of ["MATIC", "POL"]) {
    assert.equal((await deposit(name, "first", "1000.123456789012345678")).alreadyApplied, true);
  }
  await ops.click("#rename-asset");
  await rename("ETH", "MATIC");
  assert.match(await confirmWithProblems(ops), /MATIC is a former name of POL/);
  await ops.click("#renaming button.small");
});

test("suspended", async () => {
  await custody("PUT", "terms", { asset: "POL", network: "ETH", depositEnable: "false" });
  await deposit("MATIC", "late", "7");
  assert.deepEqual((await balances()).POL, [650.12345678, 150]);
  const coins = await asAlice("GET", "/sapi/v1/capital/config/getall");
  assert.equal(coins.find(({ coin }: { coin: string }) => coin === "POL").depositAllEnable, false);
  await wallet.reload();
  await expectText(wallet, "#deposit-form", /suspended/i);
});

test("delisted, after an announcement", async () => {
  await delist("2090-01-02T03:00");
  await expectText(ops, ROW, /Delisting at 2090-01-02 03:00:00 UTC/);
  await expectText(trading, "#banner", /Delisting soon.+2090-01-02 03:00:00 UTC/);
  assert.deepEqual(await asAlice("GET", "/sapi/v1/spot/delist-schedule"), [
    { delistTime: Date.parse("2090-01-02T03:00Z"), symbols: [SYMBOL] },
  ]);
  await review(ops, "ops-delisting");

  await ops.click(`${ROW} button:text-is("Revoke delisting")`);
  await confirm(ops);
  await delist("");
  await expectText(ops, ROW, /Delisted/);
  await expectText(trading, "#banner", /Delisted/);
  assert.deepEqual(await balances(), { POL: [800.12345678, 0], USDT: [100, 0] });
  assert.deepEqual(await asAlice("GET", "/api/v3/openOrders"), []);
  assert.equal((await asAlice("GET", "/api/v3/myTrades", { symbol: SYMBOL })).length, 1);
});

test("withdrawn, and the books equal the custody's", async () => {
  await custody("POST", "deposit/approve", { externalId: "late" });
  const withdrawal = { coin: "POL", address: HOME_ADDRESS, amount: "807.12345678" };
  const { id } = await asAlice("POST", "/sapi/v1/capital/withdraw/apply", withdrawal);
  await custody("POST", "withdrawal/approve", { id });
  await custody("POST", "withdrawal/claim", { id, claimant: "1" });
  await custody("POST", "withdrawal/confirm", { id, claimant: "1", txId: "out" });
  assert.deepEqual(await balances(), { USDT: [100, 0] });
  await showView(wallet, "withdraw");
  await expectText(wallet, "#withdrawals", /806\.12345678 POL/);

  // The taker's 200, the withdrawal fee and the dust remain. The custody system may use either name.
  assert.match(audit("POL,201.000000009012345678"), /agrees/);
  assert.match(audit("MATIC,201.000000009012345678"), /agrees/);
  assert.throws(() => audit("POL,201.000000009012345677"), /too little POL/);
});
