// One customer uses the whole wallet page, with the example custody connector and its play chain.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { after, afterEach, before, test } from "node:test";
import type { Browser, Page } from "playwright-core";
import { type Leaf, type Proof, verifyLeaf } from "../src/wallet/liabilities.ts";
import {
  axeViolations,
  expectText,
  logInAsGuest,
  openPage,
  startBrowser,
  takeScreenshots,
} from "./browser.ts";
import { Exchange, LOCKSTEP, signedRequest, until } from "./exchange.ts";
import { registerUser, withToken } from "./guests.ts";
import {
  APPLY,
  download,
  loseResponse,
  reviewWithdrawal,
  STATEMENT,
  scanQrCode,
  showView,
  TRANSFER,
  totp,
} from "./wallet.ts";

const PASSWORD = "correct horse battery";
const HOME = "play-anna";
const CONFIRM = "dialog [type=submit]";
const EXAMPLES = resolve(import.meta.dirname, "../../examples");

let exchange: Exchange;
let browser: Browser;
let page: Page;
let anna: { id: number; token: string };
let secret: string;
let recoveryCodes: string[];
const browserErrors: string[] = [];

const file = (name: string) => join(exchange.directory, name);
const example = (script: string, ...options: string[]) =>
  execFileSync(join(EXAMPLES, script), options, { encoding: "utf8" });
const chain = (...options: string[]) => example("custody/play_chain.py", file("play-chain.db"), ...options);
const asAnna = (method: string, path: string, body?: object) =>
  withToken(anna.token, method, exchange.address + path, body);
const setTerms = (terms: Record<string, string>) =>
  exchange.as("admin", "PUT", "/admin/v1/custody/terms", { asset: "USDT", network: "PLAY", ...terms });

async function inspect(name: string): Promise<void> {
  assert.deepEqual(await axeViolations(page), []);
  await takeScreenshots(page, `wallet-${name}`);
  await page.setViewportSize({ width: 1440, height: 900 });
}

before(async () => {
  exchange = await Exchange.start("--dev-feeds");
  exchange.openContract();
  example("custody/play_customer.py", exchange.address, exchange.directory, "setup");
  await setTerms({
    minWithdrawal: "10",
    dailyLimit: "3000",
    approvalAbove: "500",
    addressDelaySeconds: "86400",
  });
  anna = await registerUser(exchange.address, "anna");
  browser = await startBrowser();
  page = await openPage(browser, exchange.address, browserErrors, { locale: "en-GB", colorScheme: "dark" });
});

afterEach(async () => {
  await page.unrouteAll({ behavior: "ignoreErrors" });
  assert.deepEqual(
    browserErrors.splice(0).filter((error) => !error.startsWith("Failed to load resource")),
    [],
  );
});

after(async () => {
  await browser?.close();
  await exchange?.stop();
});

test("the trading page's login carries over, even if the first refresh fails", async () => {
  await page.click("nav .login");
  await page.fill("[name=name]", "anna");
  await page.fill("[name=password]", PASSWORD);
  await page.click("#password-form [type=submit]");
  await page.waitForSelector("dialog", { state: "detached" });
  await page.route(/auth\/v1\/refresh/, (route) => route.abort(), { times: 1 });
  await page.click('nav [href="/wallet"]');
  await expectText(page, "#spot-balances", /No funds yet/);
});

test("a deposit address appears once the connector supplies one, and receives funds", async () => {
  await showView(page, "deposit");
  await expectText(page, "#deposit-form", /No deposit address is available yet/);
  const { apiKey, apiSecret } = exchange.key("admin");
  exchange.children.push(
    spawn(
      join(EXAMPLES, "custody/connector.py"),
      ["--url", exchange.address, "--chain", file("play-chain.db")],
      {
        env: { ...process.env, LOCKSTEP_API_KEY: apiKey, LOCKSTEP_API_SECRET: apiSecret },
        stdio: "ignore",
      },
    ),
  );
  const address = await page.innerText("#deposit-address");
  chain("send", address, "BTC", "0.5");
  chain("send", address, "USDT", "5000");
  assert.equal(await scanQrCode(page), address);
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.click(".copyable button");
  await until(async () => (await page.evaluate(() => navigator.clipboard.readText())) === address);
  await expectText(page, "#deposits", /5,000\.00 USDT/);
  await inspect("deposit");
});

test("the connector refills its pool of 20 addresses", async () => {
  const addresses = new Set<string>();
  for (let count = 0; count < 25; count++) {
    const { accountId } = await asAnna("POST", "/auth/v1/account", { label: `sub${count}` });
    const { apiKey, secretKey } = await asAnna("POST", "/auth/v1/key", {
      label: "key",
      accountId,
      permissions: ["READ"],
    });
    await until(() =>
      signedRequest(
        exchange.address,
        { apiKey, apiSecret: secretKey },
        "GET",
        "/sapi/v1/capital/deposit/address",
        { coin: "BTC" },
      ).then(
        ({ address }) => addresses.add(address).size > count,
        () => false,
      ),
    );
  }
});

test("a slow response never puts one network's address under another network", async () => {
  await setTerms({ asset: "ETH", network: "MEMO" });
  exchange.admin("custody add-address MEMO shared&amp --tag 4711");
  await page.reload();
  await page.selectOption("#coin", "ETH");
  await page.waitForSelector("#deposit-address", { state: "detached" });
  await page.selectOption("#network", "MEMO");
  await expectText(page, "#deposit-memo", /^4711$/);
  await expectText(page, "#deposit-address", /^shared&amp$/);
  await page.route(/deposit\/address.*PLAY/, () => undefined);
  await page.selectOption("#network", "PLAY");
  await page.waitForSelector("#deposit-form .panel-state");
  assert.equal(await page.locator("#deposit-address, .qr").count(), 0);
});

test("a transfer runs once despite a double click and a lost response", async () => {
  await showView(page, "transfer");
  await loseResponse(page, TRANSFER);
  await page.fill("#amount", "1,200");
  await expectText(page, "#amount-note", /Read as 1200/);
  await page.dblclick("#transfer-form [type=submit]");
  await expectText(page, ".outcome", /Transfer completed/);
  await page.click("#swap");
  await expectText(page, "[data-fact=available]", /1,200\.00 USDT/);
  await page.fill("#amount", "200");
  await page.click("#transfer-form [type=submit]");
  await expectText(
    page,
    "#transfers tbody",
    /^[\d\s:-]+Futures\s+Spot\s+200\.00 USDT[\d\s:-]+Spot\s+Futures\s+1,200\.00 USDT\s*$/,
  );
  await inspect("transfer");
});

test("the total covers spot and futures, and names what it cannot value", async () => {
  await showView(page, "overview");
  await expectText(page, "#unpriced", /BTC/);
  const order = { symbol: "BTCUSDT", type: "LIMIT", timeInForce: "GTC", price: "60000", quantity: "0.01" };
  await exchange.as("maker", "POST", "/api/v3/order", { ...order, side: "SELL" });
  await exchange.as("taker", "POST", "/api/v3/order", { ...order, side: "BUY" });
  await page.route(/fapi\/v3\/account/, (route) => route.abort());
  await page.reload();
  await page.waitForSelector("#futures-balances [data-load=failed]");
  await expectText(page, "#spot-balances [data-row=USDT]", /4,000\.00/);
  assert.equal(await page.innerText("#total"), "–");
  await page.unrouteAll();
  await expectText(page, "#total", /35,000\.00 USDT/);
  await inspect("overview");
});

test("withdrawals lead to the authenticator's set-up", async () => {
  await page.click('[href="#withdraw/USDT"]');
  await page.click("#withdraw-form .callout a");
  await page.fill("[name=password]", PASSWORD);
  await page.click("#authenticator [type=submit]");
  secret = await page.innerText("#totp-secret");
  assert.equal(new URL(await scanQrCode(page)).searchParams.get("secret"), secret);
  await inspect("security");
  await page.fill("[name=code]", totp(secret));
  await page.click("#authenticator [type=submit]");
  recoveryCodes = (await download(page, "#authenticator .secondary")).trim().split("\n");
  assert.equal(recoveryCodes.length, 10);
  await page.click("#codes-saved");
  await expectText(page, "[data-fact=status]", /Enabled/);
});

test("a new address needs a valid code, and is locked during its delay", async () => {
  await showView(page, "withdraw");
  await page.selectOption("#coin", "USDT");
  await page.click("#add-address");
  await page.fill("[name=address]", ` ${HOME} `);
  await page.fill("[name=password]", PASSWORD);
  await page.fill("[name=code]", "A".repeat(16));
  await page.click(CONFIRM);
  await expectText(page, "dialog .outcome", /code is wrong/);
  await page.fill("[name=code]", totp(secret, 1));
  await page.click(CONFIRM);
  await expectText(page, ".addresses", /play-anna\s+PLAY · Locked until/);
  await page.waitForSelector("#destination option:disabled", { state: "attached" });
  for (const [amount, note] of [
    ["9", /Minimum amount: 10/],
    ["3001", /Daily limit: 3,000/],
    ["4001", /Insufficient/],
    ["-1", /Enter a number/],
  ] as const) {
    await page.fill("#amount", amount);
    await expectText(page, "#amount-note", note);
  }
});

test("a reload forgets the step-up, and a withdrawal with a lost response is paid once", async () => {
  await setTerms({ addressDelaySeconds: "0" });
  await page.reload();
  await reviewWithdrawal(page, HOME, "200");
  await expectText(page, "dialog [data-fact=received]", /199\.00 USDT/);
  assert.deepEqual(await axeViolations(page), []);
  await page.screenshot({ path: resolve(import.meta.dirname, "../../build/logs/page/wallet-review.png") });
  await page.fill("[name=password]", PASSWORD);
  await page.fill("[name=code]", recoveryCodes.pop() ?? "");
  await loseResponse(page, APPLY);
  await page.click(CONFIRM);
  await expectText(page, "#withdrawals tbody", /199\.00 USDT.*Completed/s);
  assert.equal(chain("transfers").match(/to play-anna/g)?.length, 1);
  await page.waitForSelector("dialog", { state: "detached" });
});

test("a rate limit after a lost response leaves the outcome open, and trying again withdraws once", async () => {
  await reviewWithdrawal(page, HOME, "600");
  assert.equal(await page.innerText("dialog :focus"), "Close");
  await page.route(APPLY, (route) => route.fulfill({ status: 429, json: { code: -1003, msg: "" } }), {
    times: 1,
  });
  await loseResponse(page, APPLY);
  await page.click(CONFIRM);
  await expectText(page, "dialog", /may have succeeded/);
  await page.click(CONFIRM);
  await expectText(page, "#withdraw-form .outcome", /Withdrawal requested/);
  await expectText(page, "#withdrawals tbody tr", /599\.00 USDT.*Awaiting approval/s);
  assert.equal((await asAnna("GET", "/sapi/v1/capital/withdraw/history")).length, 2);
  await inspect("withdraw");
});

test("cancelling refunds a withdrawal, and an address can be removed, both despite lost responses", async () => {
  await loseResponse(page, /withdraw\/cancel/);
  await loseResponse(page, /withdraw\/address\?/);
  await page.click("#withdrawals .action");
  await page.click(CONFIRM);
  await expectText(page, "#withdrawals .outcome", /cancelled and refunded/);
  await expectText(page, "[data-fact=available]", /3,800\.00/);
  await page.click(".addresses button");
  await page.click(CONFIRM);
  await expectText(page, "#address-book .outcome", /Address removed/);
  await page.waitForSelector(".addresses li", { state: "detached" });
});

test("the histories have pages, and show markup as text", async () => {
  for (let amount = 1; amount <= 10; amount++) {
    await asAnna("POST", `/sapi/v1/futures/transfer?asset=USDT&amount=${amount}&type=${1 + (amount % 2)}`);
  }
  await page.route(/deposit\/hisrec/, async (route) => {
    const [row] = await (await route.fetch()).json();
    await route.fulfill({ json: [{ ...row, txId: "<img src=x>" }] });
  });
  await showView(page, "history");
  await expectText(page, "#deposits", /<img src=x>/);
  await expectText(page, "#transfers tbody tr", /10\.00 USDT/);
  await page.click("#transfers :text('Older')");
  await expectText(page, "#transfers tbody tr", /\s200\.00 USDT/);
  await inspect("history");
});

test("the statement has every page despite a failed request, and only the chosen period", async () => {
  await showView(page, "statement");
  let requests = 0;
  await page.route(/statement.*format=csv/, (route) =>
    ++requests === 3 ? route.abort() : route.continue({ url: `${route.request().url()}&limit=7` }),
  );
  const csv = await download(page, "[type=submit]");
  const headers = { Authorization: `Bearer ${anna.token}` };
  assert.equal(
    csv,
    await (await fetch(`${exchange.address}/sapi/v1/account/statement?format=csv`, { headers })).text(),
  );
  await expectText(page, ".outcome", /Statement saved\. Rows: 29/);
  await inspect("statement");
  await page.fill("#first-day", "2020-01-01");
  await page.fill("#last-day", "2020-12-31");
  assert.match(await download(page, "[type=submit]"), /^cluster,.*\s*$/);
  await page.route(STATEMENT, (route) =>
    route.fulfill({ status: 400, json: { code: -1130, msg: "Invalid." } }),
  );
  await page.click("[type=submit]");
  await expectText(page, ".outcome", /no file was saved/);
});

test("the browser verifies the proof of liabilities, and a changed balance fails", async () => {
  await showView(page, "proof");
  await expectText(page, "#proof-check", /has not published/);
  execFileSync(LOCKSTEP, ["inspect", "liabilities", exchange.directory, "--roots", file("roots.json")]);
  await page.reload();
  await expectText(page, "#verdict", /To finish the check/);
  const saved = await download(page, "#save-proof");
  writeFileSync(file("proof.json"), saved);
  example("liabilities/verify_liabilities.py", file("roots.json"), file("proof.json"), String(anna.id));
  await page.setInputFiles("#roots", file("proof.json"));
  await expectText(page, "[role=alert]", /not a published/);
  await page.setInputFiles("#roots", file("roots.json"));
  await expectText(page, "#verdict", /Verified/);
  await expectText(page, "[data-row=USDT]", /4,800\.00.*Included/s);
  await expectText(page, "#proof-limits", /not a proof of reserves/);
  await inspect("proof");
  await page.route(/liabilityProof/, (route) => route.fulfill({ body: saved.replace('"4800.', '"4801.') }));
  await page.reload();
  await expectText(page, "#verdict", /Verification failed/);
  await expectText(page, "[data-row=USDT]", /Root does not match/);
});

test("the verifier rejects every other kind of forgery", () => {
  const proof: Proof = JSON.parse(readFileSync(file("proof.json"), "utf8"));
  const leaf = proof.assets[0] as Leaf;
  const verify = (mine: Leaf, ...assets: Leaf[]) =>
    verifyLeaf(mine, proof.time, anna.id, { ...proof, assets });
  const withSums = (sum: string) => ({ ...leaf, path: leaf.path.map((step) => ({ ...step, sum })) });
  assert.equal(verify(leaf, leaf), "included");
  assert.equal(verify(withSums("1"), leaf), "wrongRoot");
  for (const sum of ["-1", "1e3", "0.000000001", "184467440737.09551615"]) {
    assert.equal(verify(withSums(sum), leaf), "malformed", sum);
  }
  assert.equal(verify(leaf, { ...leaf, total: "1" }), "wrongTotal");
  assert.equal(verify(leaf), "noRoot");
  assert.equal(verify(leaf, leaf, leaf), "noRoot");
  assert.equal(verifyLeaf(leaf, proof.time, anna.id + 1, proof), "wrongRoot");
  assert.equal(verifyLeaf(leaf, proof.time + 1, anna.id, proof), "otherTime");
});

test("the operator's manual credits and debits are in the histories", async () => {
  const payment = { accountId: String(anna.id), asset: "USDT", source: "70" };
  await exchange.as("admin", "POST", "/admin/v1/deposit", { ...payment, amount: "12", number: "1" });
  await exchange.as("admin", "POST", "/admin/v1/withdrawal", { ...payment, amount: "7", number: "2" });
  await showView(page, "history");
  await expectText(page, "#deposits tbody tr", /12\.00 USDT\s+Booked by the operator/);
  await expectText(page, "#withdrawals tbody tr", /7\.00 USDT.*Booked by the operator.*Completed/s);
});

test("the login dialog takes a recovery code, on a keyboard with letters", async () => {
  const other = await openPage(browser, exchange.address, browserErrors, { locale: "en-GB" });
  await other.click("nav .login");
  await other.fill("[name=name]", "anna");
  await other.fill("[name=password]", PASSWORD);
  await other.click("#password-form [type=submit]");
  assert.equal(await other.getAttribute("[name=code]", "inputmode"), null);
  await other.fill("[name=code]", (recoveryCodes.pop() ?? "").toLowerCase().replace(/^.{8}/, "$& "));
  await other.click("#password-form [type=submit]");
  await other.waitForSelector("dialog", { state: "detached" });
  await other.close();
});

test("the authenticator can be removed", async () => {
  await showView(page, "security");
  await expectText(page, "[data-fact=codesLeft]", /8/);
  await page.click("summary");
  await page.fill("[name=password]", PASSWORD);
  await page.fill("[name=code]", recoveryCodes.pop() ?? "");
  await page.click("[type=submit]");
  await expectText(page, ".outcome", /Authenticator removed/);
});

test("a demo guest sees only their own funds, and sets up an authenticator without a password", async () => {
  await page.click("nav .login");
  await page.waitForSelector(".welcome button");
  await logInAsGuest(page);
  await page.click("#authenticator [type=submit]");
  await page.waitForSelector("#totp-secret");
  await showView(page, "overview");
  await expectText(page, "#spot-balances [data-row=USDT]", /100,000\.00/);
});
