// A held deposit and its reversal, as the customer's wallet and the operators' page show them.
import assert from "node:assert/strict";
import { join } from "node:path";
import { after, before, test } from "node:test";
import type { Browser, Page } from "playwright-core";
import { expectText, openPage, startBrowser } from "./browser.ts";
import { Exchange } from "./exchange.ts";
import { confirm, logIn, openView, PAGE_OPTIONS, Users, unexpected, untilAccepted } from "./operators.ts";
import { openWalletWithKey, showView } from "./wallet.ts";

const DEPOSIT = "USDT ETH 5.000000001 --id small --address mine";

let exchange: Exchange;
let account: string;
let browser: Browser;
let ops: Page;
let wallet: Page;
const browserErrors: string[] = [];

before(async () => {
  exchange = await Exchange.start();
  const alice = await new Users(exchange.address, join(exchange.directory, "auth")).register("alice", "bot");
  account = alice.main;
  await untilAccepted(exchange.address, alice.key, "GET", "/api/v3/account", {});
  exchange.admin("custody terms USDT ETH --min-deposit 10 --withdrawal-step 0.000001");
  exchange.admin(`custody add-address ETH mine --account ${account}`);
  exchange.admin(`custody deposit ${DEPOSIT}`);
  browser = await startBrowser();
  wallet = await openWalletWithKey(browser, exchange.address, alice.key);
  ops = await openPage(browser, `${exchange.address}/ops`, browserErrors, PAGE_OPTIONS, "nav .login");
  await logIn(ops, exchange.key("admin"));
});

after(async () => {
  await browser?.close();
  await exchange?.stop();
  assert.deepEqual(unexpected(browserErrors), []);
});

test("a deposit below the minimum waits for an operator", async () => {
  await showView(wallet, "withdraw");
  await expectText(wallet, "#withdraw-form", /Daily limit\s+No limit/);
  await showView(wallet, "deposit");
  await expectText(wallet, "#deposit-form", /Minimum deposit\s+10\.00 USDT/);
  await expectText(wallet, "#deposits", /5\.00 USDT.*not credited/s);
  await openView(ops, "withdrawals");
  await expectText(ops, "#uncredited", /USDT\s+5\s+0\.000000001\s/);
  await ops.click("#held-deposits .approve");
  await confirm(ops);
  await ops.waitForSelector("#held-deposits .empty");
  await expectText(wallet, "#deposits", /Completed/);
});

test("a reversal shows in the history, and what was spent shows as a shortfall", async () => {
  exchange.admin(`withdraw ${account} USDT 2 --source 7 --number 1`);
  exchange.admin(`custody reverse ${DEPOSIT}`);
  await expectText(wallet, "#deposits", /Reversed by the network/);
  await expectText(ops, "#shortfalls", new RegExp(`${account}\\s+2 USDT`));
});
