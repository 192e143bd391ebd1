// Tests the day's work on a single exchange, with an operator for each role.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import type { Browser, Page } from "playwright-core";
import { axeViolations, expectText, openPage, startBrowser } from "./browser.ts";
import { Exchange, signedRequest } from "./exchange.ts";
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

const MARKUP = "<img/src=x><i>bots</i>";
const ADDRESS = "0x52908400098527886E0F7030069857D2E4169EE7";

let exchange: Exchange;
let users: Users;
let staff: Record<"support" | "risk" | "finance", ApiKey>;
let alice: Awaited<ReturnType<Users["register"]>>;
let browser: Browser;
let page: Page;
const browserErrors: string[] = [];

const asAlice = (path: string, parameters: Record<string, string>) =>
  signedRequest(exchange.address, alice.key, "POST", path, parameters);
const limit = (side: string, price: string, quantity: string) => ({
  symbol: "BTCUSDT",
  type: "LIMIT",
  timeInForce: "GTC",
  side,
  price,
  quantity,
});

before(async () => {
  exchange = await Exchange.start("--dev-feeds");
  exchange.openContract();
  users = new Users(exchange.address, join(exchange.directory, "auth"));
  staff = {
    support: users.hire("sam", "SUPPORT"),
    risk: users.hire("rita", "RISK"),
    finance: users.hire("fiona", "FINANCE"),
  };
  alice = await users.register("alice", MARKUP);
  await untilAccepted(exchange.address, alice.key, "GET", "/api/v3/account", {});
  const terms = {
    asset: "USDT",
    network: "ETH",
    withdrawalFee: "1",
    secondApprovalAbove: "1000",
    addressDelaySeconds: "0",
  };
  await exchange.as("admin", "PUT", "/admin/v1/custody/terms", terms);
  exchange.admin(`custody deposit USDT ETH 50000 --id first-deposit --account ${alice.main}`);
  exchange.admin(`custody allow ${alice.main} ETH ${ADDRESS}`);
  const transfer = { asset: "USDT", type: "1" };
  await asAlice("/sapi/v1/futures/transfer", { ...transfer, amount: "403" });
  await exchange.as("maker", "POST", "/sapi/v1/futures/transfer", { ...transfer, amount: "50000" });
  await untilAccepted(
    exchange.address,
    exchange.key("maker"),
    "POST",
    "/fapi/v1/order",
    limit("SELL", "60000", "0.1"),
  );
  await untilAccepted(exchange.address, alice.key, "POST", "/fapi/v1/order", limit("BUY", "60000", "0.1"));
  await asAlice("/api/v3/order", limit("BUY", "50000", "0.02"));
  browser = await startBrowser();
  page = await openPage(
    browser,
    `${exchange.address}/ops#customers`,
    browserErrors,
    PAGE_OPTIONS,
    "#login-prompt",
  );
});

after(async () => {
  await browser?.close();
  await exchange?.stop();
});

test("SUPPORT finds a customer by name or by any account, and the customer's text stays text", async () => {
  await logIn(page, staff.support);
  for (const query of ["nobody", "987654", MARKUP]) {
    await search(page, query);
    await page.waitForSelector("#no-customer");
  }
  for (const query of [alice.sub, "alice"]) {
    await search(page, query);
    await expectText(page, "#customer h2", /^alice$/);
  }
  await expectText(page, "#customer-wallets", /Spot\s+USDT\s+48,597\s+1,000\s+49,597.+Futures\s+USDT/s);
  await expectText(page, "#customer-positions", /BTCUSDT\.P \d+×\s+0\.1\s+60,000/);
  await expectText(page, "#customer-orders", /Buy\s+50,000\s+–\s+0\.02/);
  await expectText(page, "#customer-statement", /DEPOSIT\s+SPOT\s+USDT\s+50,000\s+50,000\s+first-deposit/);
  await expectText(page, "#customer-keys", new RegExp(MARKUP));
  assert.equal(await page.locator("main :is(img, i)").count(), 0);
});

test("a statement has pages, and its CSV has the rows of all of them", async () => {
  const deposits = 1_010;
  for (let first = 0; first < deposits; first += 10) {
    const ids = Array.from({ length: 10 }, (_, index) => `tx${first + index}`);
    const deposit = { accountId: alice.sub, asset: "USDT", network: "ETH", amount: "1" };
    await Promise.all(
      ids.map((externalId) =>
        exchange.as("admin", "POST", "/admin/v1/custody/deposit", { ...deposit, externalId }),
      ),
    );
  }
  await page.selectOption("#customer-statement [name=account]", alice.sub);
  await page.click("button:text('Later')");
  await expectText(page, "#customer-statement tbody tr", /USDT\s+1\s+51\s/);
  await page.route(/format=csv&after=/, (route) => route.abort(), { times: 1 });
  await page.click("#export");
  await expectText(page, "#customer-statement [role=alert]", /no file was saved/);
  const [download] = await Promise.all([page.waitForEvent("download"), page.click("#export")]);
  assert.equal(
    readFileSync(await download.path(), "utf8")
      .trim()
      .split("\n").length,
    1 + deposits,
  );
});

test("a slow or failed read never shows one customer under another's name", async () => {
  const overview = /account\/overview/;
  const id = "9007199254740993"; // a JavaScript number would round it
  exchange.admin(`account create ${id}`);
  let release = () => {};
  const released = new Promise<void>((done) => {
    release = done;
  });
  await page.route(overview, (route) => released.then(() => route.abort()));
  await page.fill("[name=customer]", id);
  await page.keyboard.press("Enter");
  await page.waitForSelector("#customer-wallets [data-load=loading]");
  assert.equal(await page.locator("#customer-wallets :is(table, .empty)").count(), 0);
  release();
  await page.waitForSelector("#customer-wallets [data-load=failed]");
  await page.unrouteAll({ behavior: "wait" });
  await expectText(page, "#customer tbody", new RegExp(`${id}\\s+Active`));
});

test("the risk view shows the accounts nearest to liquidation, open interest, funds and fees", async () => {
  await exchange.as("maker", "POST", "/fapi/v1/fundPayment", { symbol: "BTCUSDT", amount: "2500" });
  await openView(page, "risk");
  await expectText(
    page,
    "#near-liquidation tbody tr",
    new RegExp(`^${alice.main}\\s+Cross\\s+6,000.00.+24.00\\s+\\d.\\d\\d%`),
  );
  await expectText(page, "#open-interest", /BTCUSDT\.P\s+0\.1\s+60,000\s+6,000\.00/);
  await expectText(page, "#insurance", /BTCUSDT\.P\s+USDT\s+2,500/);
  await expectText(page, "#fees", /USDT\s+0\s+3\s+3/);
  await review(page, "ops-risk");
  await page.route(/v1\/funds/, (route) => route.abort());
  await page.waitForSelector("#fees:has([data-load=stale]) table");
  await page.unrouteAll({ behavior: "wait" });
  await page.waitForSelector("#fees:not(:has([data-load]))");
  await page.click("#near-liquidation a");
  await expectText(page, "#customer h2", /^alice$/);
});

test("each role is offered only its own actions", async () => {
  await asAlice("/sapi/v1/capital/withdraw/apply", { coin: "USDT", address: ADDRESS, amount: "200" });
  const offers = async (key: ApiKey) => {
    await logIn(page, key);
    const buttons = async (panel: string) => {
      await page.waitForSelector(`${panel} table`);
      return page.locator(`${panel} button`).allInnerTexts();
    };
    const texts = [
      ...(await openView(page, "markets").then(() => buttons("#all-markets"))),
      ...(await search(page, "alice").then(() => buttons("#customer"))),
      ...(await openView(page, "withdrawals").then(() => buttons("#held"))),
    ];
    return [...new Set(texts)].join(", ");
  };
  assert.equal(await offers(staff.support), "Reset password");
  assert.equal(
    await offers(staff.risk),
    "Halt all, Cancel only, Halt, Cancel orders, Close positions, Freeze",
  );
  assert.equal(await offers(staff.finance), "Reject, Approve");
});

test("a large withdrawal needs two operators, even if the first approval is sent twice", async () => {
  await asAlice("/sapi/v1/capital/withdraw/apply", { coin: "USDT", address: ADDRESS, amount: "12500.5" });
  const row = "tr:has-text('12,499.5 USDT')";
  await loseResponse(page, /withdrawal\/approve/);
  await page.click(`${row} .approve`);
  await expectText(page, "dialog", new RegExp(`${ADDRESS}\\s+A second operator must also approve`));
  assert.deepEqual(await axeViolations(page), []);
  await confirm(page);
  await expectText(page, `#held ${row} [data-title='Approvals needed']`, /^1$/);
  await page.click(`${row} .approve`);
  assert.match(await confirmWithProblems(page), /Another operator must approve/);
  await logIn(page, exchange.key("admin"));
  await page.click(`${row} .approve`);
  await confirm(page);
  await page.waitForSelector(`#approved ${row}`);
  await review(page, "ops-withdrawals");
});

test("a rejected withdrawal is refunded once, although the response is lost", async () => {
  await loseResponse(page, /withdrawal\/reject/);
  await page.click("tr:has-text('199 USDT') .reject");
  await confirm(page);
  await page.waitForSelector("#held .empty");
  await search(page, "alice");
  await expectText(page, "#customer-wallets", /USDT\s+36,096\.5\s/);
  await review(page, "ops-customer");
});

test("ADMIN lists a market with a new asset, and the market accepts orders", async () => {
  await openView(page, "markets");
  await page.click("#list-market");
  const mistakes: [Record<string, string>, RegExp][] = [
    [{ baseAsset: "BTC" }, /already listed/],
    [{ baseAsset: "ada", baseScale: "2" }, /Step size: too many decimals/],
    [{ baseScale: "6", tickSize: "0" }, /Tick size: this value is not valid/],
    [{ tickSize: "0.0005", makerFee: "-0.2" }, /A rebate must not exceed/],
  ];
  for (const [fields, problem] of mistakes) {
    await fillListing(page, fields);
    await page.click("#listing [type=submit]");
    await expectText(page, "#listing [role=alert]", problem);
  }
  await fillListing(page, { makerFee: "-0.01" });
  await loseResponse(page, /v1\/asset\?/);
  await page.click("#listing [type=submit]");
  await confirm(page);
  await expectText(page, "[data-row='/ADAUSDT']", /Trading\s+0\.0005\s+0\.001\s+5\s+−0\.01% \/ 0\.1%/);
  await asAlice("/api/v3/order", { ...limit("BUY", "0.4005", "100"), symbol: "ADAUSDT" });
});

test("a token with a huge supply gets a proposed scale, and its ceilings are shown first", async () => {
  await page.click("#list-market");
  const token = { baseAsset: "BTT", baseSupply: "990000000000000", baseUsdPrice: "0.0000004" };
  await fillListing(page, { ...token, baseScale: "8", tickSize: "0.0000000001", stepSize: "1" });
  await page.click("#listing [type=submit]");
  await expectText(page, "#listing [role=alert]", /less than the supply .+ choose scale 3/);
  await fillListing(page, { baseScale: "" });
  await page.click("#listing [type=submit]");
  await expectText(
    page,
    "dialog dl",
    /4,611,686,018,427,387\.903 \(1,844,674,407 USD\).+461,168,601\.8427387903/s,
  );
  await confirm(page);
  await expectText(page, "[data-row='/BTTUSDT']", /Trading\s+0\.0000000001\s+1\s/);
});

test("the listing of a perpetual can be completed after its spec was rejected", async () => {
  await page.click("#list-market");
  await fillListing(page, {
    type: "perpetual",
    baseAsset: "ETH",
    feeds: "901,902,903",
    fundAccountId: "2001",
    firstMark: "3000",
    tiers: "0:100:0.5",
  });
  await review(page, "ops-markets");
  await page.click("#listing [type=submit]");
  assert.match(await confirmWithProblems(page), /contract set ETHUSDT\.P.+-9016/);
  await page.waitForSelector("[data-row='/ETHUSDT.P']");
  await fillListing(page, { tiers: "0:20:0.02" });
  await page.click("#listing [type=submit]");
  await confirm(page);
  await openView(page, "risk");
  await expectText(page, "#insurance", /ETHUSDT\.P/);
});

test("RISK cancels orders, freezes all accounts, and learns of a position that could not be closed", async () => {
  await logIn(page, staff.risk);
  await search(page, "alice");
  await page.click("#cancel-orders");
  await confirm(page);
  await page.waitForSelector("#customer-orders .empty");
  await page.click("#freeze");
  await confirm(page);
  await expectText(page, "#customer tbody", /Frozen.+Frozen/s);
  await assert.rejects(asAlice("/api/v3/order", limit("BUY", "50000", "0.02")), /-2010/);
  await page.click("#close-positions");
  await page.fill("[name=typed]", "CLOSE");
  await page.click("dialog [type=submit]");
  await expectText(page, "dialog [role=alert]", /still open: 1/); // the book is empty
  await untilAccepted(
    exchange.address,
    exchange.key("maker"),
    "POST",
    "/fapi/v1/order",
    limit("BUY", "60000", "0.1"),
  );
  await confirm(page);
  await page.waitForSelector("#customer-positions .empty");
  await page.click("#unfreeze");
  await confirm(page);
  await expectText(page, "#customer tbody", /Active.+Active/s);
});

test("a login survives a reload and a failed request, and ends when the role is removed", async () => {
  await page.route(/v1\/operator/, (route) => route.abort());
  await page.reload();
  await page.waitForSelector("main > [data-load=failed]");
  await page.unrouteAll({ behavior: "wait" });
  await expectText(page, "#customer h2", /^alice$/);
  users.manage("user roles rita NONE");
  await expectText(page, "#login-prompt", /-2015/);
  assert.equal(await page.locator("main table").count(), 0);
});

test("the browser logged no errors", () => {
  assert.deepEqual(unexpected(browserErrors), []);
});
