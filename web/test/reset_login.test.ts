// Tests that support resets a password on the operator page, and that the customer sets a new one on the login page.
import assert from "node:assert/strict";
import { join } from "node:path";
import { after, before, test } from "node:test";
import type { Browser } from "playwright-core";
import { awaitLogin, axeViolations, expectText, openPage, startBrowser } from "./browser.ts";
import { Exchange } from "./exchange.ts";
import { logIn, PAGE_OPTIONS, search, Users, unexpected } from "./operators.ts";

let exchange: Exchange;
let browser: Browser;

before(async () => {
  exchange = await Exchange.start();
  browser = await startBrowser();
});

after(async () => {
  await browser?.close();
  await exchange?.stop();
});

test("SUPPORT gets a one-time code for a customer but not for an operator, and the code sets a password", async () => {
  const errors: string[] = [];
  const users = new Users(exchange.address, join(exchange.directory, "auth"));
  const support = users.hire("sam", "SUPPORT");
  users.hire("fiona", "FINANCE");
  await users.register("alice", "bots");
  const ops = await openPage(
    browser,
    `${exchange.address}/ops#customers`,
    errors,
    PAGE_OPTIONS,
    "#login-prompt",
  );
  await logIn(ops, support);
  await search(ops, "fiona");
  await expectText(ops, "#customer h2", /^fiona$/);
  assert.equal(await ops.locator("#reset-password").count(), 0);
  await search(ops, "alice");
  await ops.click("#reset-password");
  await ops.fill("dialog [name=typed]", "RESET");
  await ops.click("dialog [type=submit]");
  const code = await ops.innerText("#action-result dd");
  assert.match(code, /^[A-Z2-7]{4}(-[A-Z2-7]{4}){3}$/);
  assert.deepEqual(await axeViolations(ops), []);
  await ops.click("dialog .close");
  await expectText(ops, "#customer .remark", /no password yet/);

  const page = await openPage(browser, exchange.address, errors, PAGE_OPTIONS);
  await page.click("nav .login");
  await page.click("#redeem-code");
  await page.fill("[name=name]", "alice");
  await page.fill("[name=oneTimeCode]", "AAAA-AAAA-AAAA-AAAA");
  await page.fill("[name=password]", "a password of her own");
  await page.click("#password-form [type=submit]");
  await expectText(page, "#password-form [role=alert]", /code is wrong/);
  await page.fill("[name=oneTimeCode]", ` ${code.toLowerCase()} `);
  await page.click("#password-form [type=submit]");
  await awaitLogin(page);
  await page.waitForSelector('nav .login[title="alice"]');
  assert.deepEqual(unexpected(errors), []);
});
