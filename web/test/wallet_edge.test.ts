// The wallet page behind an edge, for a demo guest with funds on two clusters.
import assert from "node:assert/strict";
import { type ChildProcess, execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import type { Browser, Page } from "playwright-core";
import { expectText, logInAsGuest, openPage, order, startBrowser } from "./browser.ts";
import { Clusters, LOCKSTEP, startProcess, stopProcess, until } from "./exchange.ts";
import { guestToken, withToken } from "./guests.ts";
import { APPLY, download, loseResponse, reviewWithdrawal, showView, totp } from "./wallet.ts";

const ANY_PORT = ["--listen", "127.0.0.1:0"];
const directory = mkdtempSync(join(tmpdir(), "lockstep-web-auth-"));
let auth: { address: string; child: ChildProcess };
let clusters: Clusters;
let edge: string;
let browser: Browser;
let page: Page;
let token: string;
let accountId: number;
let admin: string[];

before(async () => {
  const secret = join(directory, "feed-secret");
  execFileSync(LOCKSTEP, ["auth", "feed-secret", secret]);
  const store = ["--data", join(directory, "auth"), "--feed-secret", secret];
  auth = await startProcess("auth", "serve", ...store, ...ANY_PORT);
  const service = new URL(auth.address).host;
  clusters = await Clusters.start(`\n[auth]\nservice = "${service}"\nsecret = "${secret}"\n`);
  const coordinator = new URL(clusters.address).host;
  admin = ["admin", "--http", coordinator, "--keys", join(clusters.directory, "keys/dev-keys.json")];
  execFileSync(LOCKSTEP, [...admin, "cluster", "custody", "B"]);
  const options = ["--coordinator", coordinator, "--auth", service, "--whole-responses"];
  const started = await startProcess("edge", ...options, ...ANY_PORT);
  clusters.children.push(started.child);
  edge = started.address;
  await until(async () => (await fetch(`${edge}/api/v3/exchangeInfo?symbol=BTCUSDT`)).ok);
  browser = await startBrowser();
  page = await openPage(browser, `${edge}/?symbol=BTCUSDT`, [], { locale: "en-GB" });
  await logInAsGuest(page);
  token = await guestToken(page);
  accountId = (await withToken(token, "GET", `${edge}/api/v3/account`)).uid;
  execFileSync(LOCKSTEP, [...admin, "custody", "terms", "USDT", "PLAY", "--address-delay-seconds", "0"]);
});

after(async () => {
  await browser?.close();
  await clusters?.stop();
  await stopProcess(auth.child, "SIGTERM");
  rmSync(directory, { recursive: true, force: true });
});

test("an order on one cluster does not hide the funds on the other", async () => {
  await expectText(page, ".balances", /100,000\.00/);
  await order(page, "buy", "50000", "0.01");
  await page.waitForSelector("#orders tbody tr:has-text('50,000.00')");
  await expectText(page, ".balances", /99,500\.00/);
  await withToken(token, "DELETE", `${edge}/api/v3/openOrders?symbol=BTCUSDT`);
  await expectText(page, ".balances", /100,000\.00/);
});

test("a withdrawal draws on both clusters, and runs once despite a lost response", async () => {
  await page.goto(`${edge}/wallet#security`);
  await page.click("[type=submit]");
  const secret = await page.innerText("#totp-secret");
  await page.fill("[name=code]", totp(secret));
  await page.click("[type=submit]");
  await page.click("#codes-saved");
  await showView(page, "withdraw");
  await expectText(page, "[data-fact=dailyLimit]", /No limit/);
  await page.click("#add-address");
  await page.fill("[name=address]", "play-home");
  await page.fill("[name=code]", totp(secret, 1));
  await page.click("dialog [type=submit]");
  await expectText(page, ".addresses", /Ready/);
  await loseResponse(page, APPLY);
  await reviewWithdrawal(page, "play-home", "99993");
  await page.click("dialog [type=submit]");
  await expectText(page, ".outcome", /Withdrawal requested/);
  await expectText(page, "[data-fact=available]", /\s7\.00/);
  assert.equal((await withToken(token, "GET", `${edge}/sapi/v1/capital/withdraw/history`)).length, 1);
});

test("the statement has the rows of both clusters under one header", async () => {
  await showView(page, "statement");
  const lines = (await download(page, "[type=submit]")).trim().split("\n");
  assert.match(lines.map((line) => line.split(",")[0]).join(""), /^clusterA+B+$/);
});

test("an exchange without futures says so, and a cluster's outage is announced", async () => {
  await showView(page, "transfer");
  await expectText(page, "#transfer-form", /lists no futures/);
  await stopProcess(clusters.children[0] as ChildProcess, "SIGKILL");
  await expectText(page, "#missing", /not responding: A/);
  await page.reload();
  await expectText(page, "#missing", /not responding: A/);
});

test("the trading page opens and trades on the cluster that is left, where other clients get no partial response", async () => {
  const headers = { Authorization: `Bearer ${token}` };
  assert.equal((await fetch(`${edge}/api/v3/account`, { headers })).status, 503);
  const deposit = ["deposit", String(accountId), "USDT", "10", "--source", "7", "--number", "1"];
  execFileSync(LOCKSTEP, [...admin, ...deposit]);
  await page.goto(`${edge}/?symbol=ETHUSDT`);
  await order(page, "buy", "600", "0.01");
  await page.waitForSelector("#orders tbody tr:has-text('600.00')");
});
