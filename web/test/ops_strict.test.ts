// Tests the operator page with the settings of a new installation, from an address that is not internal.
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import type { Browser } from "playwright-core";
import { expectText, openPage, startBrowser } from "./browser.ts";
import { Exchange } from "./exchange.ts";
import { logIn, PAGE_OPTIONS, unexpected } from "./operators.ts";

const directory = mkdtempSync(join(tmpdir(), "lockstep-settings-"));
let exchange: Exchange;
let browser: Browser;

before(async () => {
  const settings = join(directory, "exchange.toml");
  writeFileSync(settings, '[operators]\ninternal_addresses = ""\nrequire_signed_routes = true\n');
  exchange = await Exchange.start("--config", settings);
  browser = await startBrowser();
});

after(async () => {
  await browser?.close();
  await exchange?.stop();
  rmSync(directory, { recursive: true });
});

test("a visitor sees that trading is up, and only an operator sees how full the pools are", async () => {
  const browserErrors: string[] = [];
  const page = await openPage(browser, `${exchange.address}/ops`, browserErrors, PAGE_OPTIONS, "#summary");
  await expectText(page, "#summary", /Trading is up/);
  await expectText(page, "#alerts", /Log in as operator/);
  assert.equal(await page.locator(".capacity li").count(), 0);

  await logIn(page, exchange.key("admin"));
  await expectText(page, ".capacity", /Accounts/);
  await expectText(page, "#metrics", /Open connections\s+\d/);
  assert.deepEqual(unexpected(browserErrors), []);
});
