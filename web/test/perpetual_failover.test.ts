// The leader dies after it has executed a partial close, and the page never gets its response.
import assert from "node:assert/strict";
import { join } from "node:path";
import { after, before, test } from "node:test";
import type { Browser } from "playwright-core";
import { expectText, openPage, startBrowser } from "./browser.ts";
import { Cluster, until } from "./exchange.ts";
import { confirmDialog, fillDialog, Perpetuals } from "./perpetuals.ts";

let cluster: Cluster;
let perpetuals: Perpetuals;
let browser: Browser;

const leader = async () => cluster.addresses[await cluster.awaitLeader()] as string;

before(async () => {
  cluster = await Cluster.start();
  await until(async () => (await fetch(`${await leader()}/api/v3/exchangeInfo?symbol=ETHUSDT`)).ok);
  browser = await startBrowser();
  perpetuals = new Perpetuals(join(cluster.directory, "keys"), leader);
  await perpetuals.list("BTC", 60_000, "0.0005", "0:50:0.004");
  await perpetuals.open();
});

after(async () => {
  await browser?.close();
  await perpetuals?.stop();
  await cluster?.stop();
});

test("a partial close runs once, and the stop loss still ends with the position on the new leader", async () => {
  await perpetuals.trade("BUY", "0.5");
  const page = await openPage(browser, `${await leader()}/?symbol=BTCUSDT.P`, [], { locale: "en-GB" });
  await perpetuals.logIn(page);
  await fillDialog(page, ".set-exits", { takeProfit: "63000", stopLoss: "58000" });
  await confirmDialog(page);

  let isKilled = false;
  await page.route(/fapi\/v1\/order/, async (route) => {
    if (isKilled) {
      return route.continue();
    }
    if ((await route.fetch()).ok() && !isKilled) {
      isKilled = true;
      await cluster.kill(cluster.addresses.indexOf(new URL(route.request().url()).origin));
    }
    await route.abort();
  });
  await fillDialog(page, ".close-position", { "close-amount": "0.1" });
  await confirmDialog(page);
  assert.ok(isKilled);
  assert.equal(await perpetuals.size(), 0.4);
  await expectText(page, ".position", /Long\s+0.400.*63,000.00\s+58,000.00/s);
  await expectText(page, ".receipt", /Sold\s+0.100\s+59,900.00/);

  await fillDialog(page, ".set-exits", { stopLoss: "58500" });
  await confirmDialog(page);
  assert.deepEqual(await perpetuals.triggers(), [58_500, 63_000]);
  await fillDialog(page, ".close-position", {});
  await confirmDialog(page);
  assert.deepEqual([await perpetuals.size(), await perpetuals.triggers()], [0, []]);
});
