// Each visitor of a demo gets an account, demo funds and API keys, also when requests fail.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { Browser, Page } from "playwright-core";
import { awaitLogin, axeViolations, expectText, logInAsGuest, openPage, startBrowser } from "./browser.ts";
import { Exchange, signedRequest, until } from "./exchange.ts";
import { createApiKey, DEMO_FUNDS, freeBalances, guestAccountId, guestToken } from "./guests.ts";

let exchange: Exchange;
let browser: Browser;
let first: Page;
let second: Page;

const open = (address: string) => openPage(browser, address, [], { locale: "en-GB", bypassCSP: true });

before(async () => {
  exchange = await Exchange.start();
  browser = await startBrowser();
  first = await open(exchange.address);
  second = await open(exchange.address);
});

after(async () => {
  await browser?.close();
  await exchange?.stop();
});

async function logOut(page: Page): Promise<void> {
  await page.click("nav .login");
  await page.waitForSelector("#keys", { state: "detached" });
}

test("one click gives a funded account, whose API key works for a bot", async () => {
  await first.click("#send:text('Trade with demo funds')");
  await awaitLogin(first);
  await first.waitForSelector(".balances :text('100,000.00')");
  const key = await createApiKey(first, "TRADE");
  const buy = { symbol: "BTCUSDT", side: "BUY", type: "LIMIT_MAKER", price: "50000", quantity: "0.1" };
  await signedRequest(exchange.address, key, "POST", "/api/v3/order", buy);
  await first.waitForSelector(".balances :text('95,000.00')");
});

test("a second visitor gets another account, funded once despite failed requests and a lost response", async () => {
  await second.route("**/dev/funds", (route) => route.abort());
  await second.click("nav .login");
  await second.waitForSelector("dialog [data-load=failed]");
  await second.unroute("**/dev/funds");
  await second.route("**/auth/v1/login", (route) => route.abort(), { times: 1 });
  await second.click("#demo");
  await expectText(second, ".demo [role=alert]", /did not respond/);
  assert.deepEqual(await axeViolations(second), []);

  const claim = /\/dev\/funds/;
  await second.route(claim, (route) => route.fulfill({ status: 429, json: { code: -1003, msg: "" } }), {
    times: 1,
  });
  await second.click("#demo");
  await expectText(second, "#claim-form", /have not arrived/);
  await second.route(claim, (route) => route.fetch().then(() => route.abort()), { times: 1 });
  await second.click("#claim-form [type=submit]");
  await second.waitForSelector("dialog", { state: "detached" });
  assert.deepEqual(await freeBalances(exchange.address, await guestToken(second)), DEMO_FUNDS);
  assert.equal(await guestAccountId(second), "10002");
});

test("a guest returns to the same account, or starts again with a new one", async () => {
  await logOut(first);
  await logInAsGuest(first);
  await first.waitForSelector(".balances :text('95,000.00')");
  await logOut(first);
  await first.click("nav .login");
  await first.click("#new-guest");
  await first.waitForSelector(".balances :text('100,000.00')");
});

test("the key list shows its load state, and a key that withdraws needs an IP address", async () => {
  let fail = () => {};
  const failure = new Promise<void>((done) => {
    fail = done;
  });
  await second.route("**/auth/v1/keys", (route) => failure.then(() => route.abort()));
  await second.click("#keys");
  await second.waitForSelector("dialog [data-load=loading]");
  fail();
  await second.waitForSelector("dialog [data-load=failed]");
  assert.doesNotMatch(await second.innerText("dialog"), /no API keys/);
  await second.unroute("**/auth/v1/keys");
  await expectText(second, "dialog", /no API keys/);

  await second.fill("[name=label]", "payouts");
  await second.check("[value=TRANSFER]");
  await second.check("[value=WITHDRAW]");
  await second.waitForSelector("[name=addresses]:invalid");
  await second.fill("[name=addresses]", "127.0.0.1");
  await second.route("**/auth/v1/key", (route) => route.fetch().then(() => route.abort()), { times: 1 });
  await second.click("#new-key [type=submit]");
  await expectText(second, "#new-key [role=alert]", /revoke it and create another/);
  await expectText(second, ".api-keys li", /READ · TRANSFER · WITHDRAW · 127.0.0.1/);
  assert.deepEqual(await axeViolations(second), []);
});

test("at the registration limit, the page says so and offers the shared account", async () => {
  await logOut(first);
  await first.click("nav .login");
  // Repeats the page's request until the service refuses it, because the limit restarts on the hour.
  await first.route("**/auth/v1/user", (route) =>
    until(async () => {
      const response = await route.fetch({ postData: { name: "", password: "" } });
      return response.status() === 429 && route.fulfill({ response }).then(() => true);
    }),
  );
  await first.click("#new-guest");
  await expectText(first, ".demo [role=alert]", /Too many accounts were created from your IP address/);
  await first.click("#shared-demo");
  await first.waitForSelector(".balances :text('100,000.00')");
});

test("with closed registration, the click gives the shared account", async (context) => {
  const closed = await Exchange.start("--closed");
  context.after(() => closed.stop());
  const page = await open(closed.address);
  await logInAsGuest(page);
  await page.waitForSelector(".balances :text('100,000.00')");
});
