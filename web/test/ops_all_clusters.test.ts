// Tests the day's work at a Coordinator with two clusters and a separate Auth service, and at an embedded Coordinator.
import assert from "node:assert/strict";
import { type ChildProcess, execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import type { Browser, Page } from "playwright-core";
import { expectText, openPage, startBrowser } from "./browser.ts";
import { Exchange, freePorts, LOCKSTEP, signedRequest, startProcess, stopProcess } from "./exchange.ts";
import {
  type ApiKey,
  confirm,
  confirmWithProblems,
  fillListing,
  logIn,
  loseResponse,
  openView,
  PAGE_OPTIONS,
  review,
  search,
  Users,
  unexpected,
  untilAccepted,
} from "./operators.ts";

const directory = mkdtempSync(join(tmpdir(), "lockstep-web-ops-"));
const MARKETS = { A: "BTCUSDT", B: "ETHUSDT" };
const processes = new Map<string, { address: string; child: ChildProcess }>();
let admin: ApiKey;
let bob: Awaited<ReturnType<Users["register"]>>;
let browser: Browser;
let page: Page;
const browserErrors: string[] = [];

const addressOf = (name: string) => processes.get(name)?.address ?? "";
const start = async (name: string, ...options: string[]) =>
  processes.set(name, await startProcess(...options));
const kill = (name: string) => stopProcess(processes.get(name)?.child as ChildProcess, "SIGKILL");
const startCluster = (name: "A" | "B") =>
  start(
    name,
    "exchange",
    "--dev",
    "--dev-symbols",
    MARKETS[name],
    "--config",
    join(directory, `${name}.toml`),
  );
const asAdmin = (method: string, path: string, parameters: Record<string, string>) =>
  untilAccepted(addressOf("coordinator"), admin, method, `/coordinator/v1/${path}`, parameters);
const asBob = (cluster: string, path: string, parameters: Record<string, string>) =>
  untilAccepted(addressOf(cluster), bob.key, "POST", path, parameters);
const order = (symbol: string, side: string, price: string) => ({
  symbol,
  side,
  price,
  quantity: "1",
  type: "LIMIT",
  timeInForce: "GTC",
  selfTradePreventionMode: "NONE",
});

before(async () => {
  const port = await freePorts(6);
  const host = (offset: number) => `127.0.0.1:${port + offset}`;
  const [keys, secret, auth] = [join(directory, "keys"), join(directory, "secret"), join(directory, "auth")];
  execFileSync(LOCKSTEP, ["auth", "feed-secret", secret]);
  await start("auth", "auth", "serve", "--data", auth, "--listen", host(1), "--feed-secret", secret);
  const users = new Users(addressOf("auth"), auth);
  admin = users.hire("olga", "ADMIN");
  bob = await users.register("bob", "bots");
  const clusters = [
    { cluster: "A", id: 1 },
    { cluster: "B", id: 2 },
  ] as const;
  for (const { cluster, id } of clusters) {
    writeFileSync(
      join(directory, `${cluster}.toml`),
      `[exchange]\nlisten = "${host(2 * id)}"\nsbe = "${host(2 * id + 1)}"\ndata = "${directory}/${cluster}"\nkeys = "${keys}"\n` +
        `[coordinator]\nservice = "${host(0)}"\ncluster = "${cluster}"\n[auth]\nservice = "${host(1)}"\nsecret = "${secret}"\n`,
    );
    await startCluster(cluster);
  }
  const options = ["--keys", keys, "--listen", host(0), "--auth", host(1), "--feed-secret", secret];
  await start("coordinator", "coordinator", "--data", join(directory, "coordinator"), ...options);
  for (const { cluster, id } of clusters) {
    const symbol = MARKETS[cluster];
    const connection = ["--http", host(0), "--keys", join(keys, "dev-keys.json")];
    execFileSync(LOCKSTEP, [
      "admin",
      ...connection,
      "cluster",
      "set",
      cluster,
      `${host(2 * id)}/${host(2 * id + 1)}`,
    ]);
    await asAdmin("PUT", "placement", { symbol, symbolId: String(id), cluster });
    const deposit = { cluster, accountId: bob.main, source: "5" };
    await asAdmin("POST", "deposit", { ...deposit, number: "1", asset: "USDT", amount: "10000" });
    await asAdmin("POST", "deposit", { ...deposit, number: "2", asset: symbol.slice(0, 3), amount: "1" });
    // The seller pays a fee of 1 USDT on A, and of 2 USDT on B. The last order stays open.
    for (const side of ["SELL", "BUY", "BUY"]) {
      await asBob(cluster, "/api/v3/order", order(symbol, side, `${id}000`));
    }
  }
  browser = await startBrowser();
  page = await openPage(browser, `${addressOf("coordinator")}/clusters`, browserErrors, PAGE_OPTIONS, "#map");
  await logIn(page, admin);
});

after(async () => {
  await browser?.close();
  await Promise.all([...processes.keys()].map(kill));
  rmSync(directory, { recursive: true, force: true });
});

test("a customer's key can read neither roles nor customers", async () => {
  const read = (path: string, parameters = {}) =>
    signedRequest(addressOf("coordinator"), bob.key, "GET", path, parameters);
  await assert.rejects(read("/coordinator/v1/operator"), /-2015/);
  await assert.rejects(read("/coordinator/v1/customer", { name: "olga" }), /-9108/);
});

test("a market with two new assets is listed on the chosen cluster, although responses are lost", async () => {
  await openView(page, "markets");
  await page.click("#list-market");
  await fillListing(page, { cluster: "B", baseAsset: "ADA", quoteAsset: "EUR", quoteScale: "2" });
  await loseResponse(page, /v1\/asset\?/);
  await loseResponse(page, /v1\/symbol\?/);
  await page.click("#listing [type=submit]");
  await confirm(page);
  await expectText(page, "[data-row='B/ADAEUR']", /Trading/);
  const assets = (cluster: string) => signedRequest(addressOf(cluster), admin, "GET", "/admin/v1/assets", {});
  assert.deepEqual(await assets("A"), await assets("B"));
  await page.click("[data-row='B/ADAEUR'] button:text-is('Halt')");
  await confirm(page);
  await expectText(page, "[data-row='B/ADAEUR']", /Halted/);
});

test("a withdrawal is approved on the custody cluster", async () => {
  await openView(page, "withdrawals");
  await expectText(page, "#held", /name a custody cluster/);
  await asAdmin("PUT", "cluster/custody", { cluster: "B" });
  await asAdmin("PUT", "custody/terms", { asset: "USDT", network: "ETH", addressDelaySeconds: "0" });
  await asAdmin("POST", "custody/withdrawal-address", {
    accountId: bob.main,
    network: "ETH",
    address: "home",
  });
  await asBob("B", "/sapi/v1/capital/withdraw/apply", { coin: "USDT", address: "home", amount: "70" });
  await page.click("#held .approve");
  await confirm(page);
  await expectText(page, "#approved", /70 USDT/);
});

test("a customer and the fees are shown over all clusters", async () => {
  await search(page, "bob");
  await expectText(page, "#customer-orders", /A\s+BTCUSDT.+B\s+ETHUSDT/s);
  await page.selectOption("#customer-statement [name=cluster]", "B");
  await expectText(page, "#customer-statement", /WITHDRAWAL\s+SPOT\s+USDT\s+−70/);
  await openView(page, "risk");
  await expectText(page, "#fees [data-row=USDT]", /A: 1 · B: 2\s+3\s+0\s+3$/);
  await page.waitForSelector("#near-liquidation .empty");
});

test("a cluster that is down is named in each sum, and a freeze reaches it later", async () => {
  await kill("B");
  await expectText(page, "#fees [data-row=USDT]", /A: 1 · B: \?.+1 \(without B\)$/);
  await page.reload();
  await page.waitForSelector("#near-liquidation:not(:has(.empty)) [data-missing=B]");
  await search(page, "bob");
  await page.waitForSelector("#customer-wallets [data-missing=B]");
  await page.click("#freeze");
  assert.match(
    await confirmWithProblems(page),
    new RegExp(`Account ${bob.sub} · Cluster B: Not reached yet`),
  );
  await expectText(page, "#unfinished", /status=DISABLED\s+Cluster B: Not reached yet/);
  await review(page, "ops-outage");
  await startCluster("B");
  await page.waitForSelector("#unfinished", { state: "detached" });
  await expectText(page, "#customer tbody", /(Frozen.+){4}/s);
});

test("without the Auth service, an account is still found by its ID", async () => {
  await kill("auth");
  await search(page, "bob");
  await expectText(page, "#customer-search", /The Auth service is not responding/);
  await search(page, bob.main);
  await page.click("#unfreeze");
  await expectText(page, "dialog", /covers only one account/);
  await confirm(page);
  await expectText(page, "#customer tbody", /A\s+Active.+B\s+Active/s);
});

test("a node's page says that it covers only its own cluster", async () => {
  await page.goto(`${addressOf("A")}/ops#markets`);
  await logIn(page, admin);
  await expectText(page, "#scope", /^Cluster A: This node covers only its own cluster/);
  await page.waitForSelector("[data-row='A/BTCUSDT']");
  assert.equal(await page.locator("#list-market").count(), 0);
});

test("an exchange with an embedded Coordinator lists a market through it", async (context) => {
  const exchange = await Exchange.start("--coordinator", "embedded");
  context.after(() => exchange.stop());
  await page.goto(`${exchange.address}/ops#markets`);
  await logIn(page, exchange.key("admin"));
  await page.click("#list-market");
  await fillListing(page, { baseAsset: "ADA" });
  await page.click("#listing [type=submit]");
  await confirm(page);
  await untilAccepted(
    exchange.address,
    exchange.key("maker"),
    "POST",
    "/api/v3/order",
    order("ADAUSDT", "BUY", "10"),
  );
});

test("the browser logged no errors", () => {
  assert.deepEqual(unexpected(browserErrors), []);
});
