// A user registers with a username and password, trades without an API key, and creates a key for a program.
import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import type { Browser, Page } from "playwright-core";
import { expectText, openPage, order, startBrowser } from "./browser.ts";
import { Exchange, signedRequest, until } from "./exchange.ts";

const FIRST_ACCOUNT = "10001"; // the first account ID that a new Auth service assigns

let exchange: Exchange;
let browser: Browser;
let page: Page;

before(async () => {
  exchange = await Exchange.start();
  browser = await startBrowser();
  page = await openPage(browser, exchange.address, [], { locale: "en-GB" });
});

after(async () => {
  await browser?.close();
  await exchange?.stop();
});

test("a short password is rejected, and a new user is logged in immediately", async () => {
  await page.click("nav .login");
  await page.click("#toggle-register");
  await page.fill("[name=name]", "anna");
  await page.fill("[name=password]", "short");
  await page.click("#password-form [type=submit]");
  assert.equal(
    await page.$eval("[name=password]", (field) => (field as HTMLInputElement).validity.tooShort),
    true,
  );
  await page.fill("[name=password]", "correct horse battery");
  await page.click("#password-form [type=submit]");
  await page.waitForSelector("dialog", { state: "detached" });
});

test("the user trades with demo funds and an operator's deposit, including after a reload", async () => {
  const deposit = { accountId: FIRST_ACCOUNT, asset: "USDT", amount: "5000", source: "7", number: "1" };
  await exchange.as("admin", "POST", "/admin/v1/deposit", deposit);
  await page.waitForSelector(".balances :text('105,000.00')");
  await page.reload();
  await page.waitForSelector(".balances :text('105,000.00')");
  await order(page, "buy", "50000", "0.01");
  await page.waitForSelector("#orders tbody tr");
  await page.waitForSelector(".balances :text('104,500.00')");
});

test("an API key has only the selected permissions, and stops working when revoked", async () => {
  await page.click("#keys");
  await page.fill("[name=label]", "<b>bot</b>");
  await page.fill("[name=addresses]", "127.0.0.0/8, ::1");
  await page.click("#new-key [type=submit]");
  await page.waitForSelector(".created");
  const [apiKey, apiSecret] = await page.$$eval(".created input", (fields) =>
    fields.map((field) => (field as HTMLInputElement).value),
  );
  await expectText(page, ".api-keys li", /<b>bot<\/b>.*\s+READ · 127.0.0.0\/8 · ::1/);
  const key = { apiKey: apiKey ?? "", apiSecret: apiSecret ?? "" };
  const request = (method: string, path: string, parameters = {}) =>
    signedRequest(exchange.address, key, method, path, parameters);
  assert.equal((await request("GET", "/api/v3/openOrders")).length, 1);
  await assert.rejects(request("DELETE", "/api/v3/openOrders", { symbol: "BTCUSDT" }), /-2015/);
  await page.click(".api-keys button");
  await page.waitForSelector(".api-keys li", { state: "detached" });
  await page.check("[value=WITHDRAW]");
  await page.fill("#new-key [name=password]", "correct horse battery");
  await page.click("#new-key [type=submit]");
  await expectText(page, ".api-keys li", /READ · WITHDRAW/);
  await until(() =>
    request("GET", "/api/v3/openOrders").then(
      () => false,
      () => true,
    ),
  );
});

test("logging out ends the session, and a wrong password is rejected with a message", async () => {
  await page.keyboard.press("Escape");
  await page.click("nav .login");
  await page.waitForSelector("#send:has-text('Trade with demo funds')");
  assert.equal(await page.evaluate(() => sessionStorage.length), 0);
  await page.click("nav .login");
  await page.fill("[name=name]", "anna");
  await page.fill("[name=password]", "wrong horse battery");
  await page.click("#password-form [type=submit]");
  await page.waitForSelector("dialog [role=alert]:has-text('-9103')");
});
