// Tests the Funding tab with a real settlement. The exchange's clock skips ahead (testing/support/machine_clock.c).
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { test } from "node:test";
import { expectText, openPage, startBrowser } from "./browser.ts";
import { Exchange } from "./exchange.ts";
import { Perpetuals } from "./perpetuals.ts";

const HOUR_MS = 3_600_000;
const CLOCK_SOURCE = resolve(import.meta.dirname, "../../testing/support/machine_clock.c");

/** Sets the clock of this process and its new children to `start`. Returns a function that skips ahead. */
function controlClock(directory: string, start: number): (ms: number) => void {
  const [library, times] = [join(directory, "clock.so"), join(directory, "times")];
  execFileSync("cc", ["-shared", "-fPIC", "-O2", "-o", library, CLOCK_SOURCE]);
  const realNow = Date.now;
  const setMs = start - realNow();
  let sleptMs = 0;
  const offsets = () => BigInt64Array.from([setMs, sleptMs], (ms) => BigInt(ms) * 1_000_000n);
  writeFileSync(times, offsets());
  Object.assign(process.env, { LD_PRELOAD: library, LOCKSTEP_TEST_CLOCK: times });
  Date.now = () => realNow() + setMs + sleptMs;
  return (ms) => {
    sleptMs += ms;
    writeFileSync(times, offsets(), { flag: "r+" });
  };
}

test("a funding payment appears with its date", async (context) => {
  const directory = mkdtempSync(join(tmpdir(), "lockstep-web-clock-"));
  const browser = await startBrowser();
  const due = Math.ceil(Date.now() / HOUR_MS) * HOUR_MS;
  const skip = controlClock(directory, due - HOUR_MS + 600_000);
  const exchange = await Exchange.start("--dev-feeds");
  const perpetuals = new Perpetuals(exchange.directory, async () => exchange.address);
  context.after(async () => {
    await browser.close();
    await perpetuals.stop();
    await exchange.stop();
    rmSync(directory, { recursive: true });
  });
  await perpetuals.list("BTC", 60_000, "0.0005", "0:50:0.004", "--funding-hours 1");
  await perpetuals.open();
  await perpetuals.trade("BUY", "1");
  await perpetuals.stop();
  while (Date.now() < due + 10_000) {
    // A stale index at the settlement would make the rate 0, so keep the prices well within their 10 s.
    skip(due - Date.now() > 30_000 ? 5_000 : 1_000);
    await perpetuals.postPrices();
  }
  const settlements = await (await fetch(`${exchange.address}/fapi/v1/fundingRate?symbol=BTCUSDT`)).json();
  assert.equal(settlements[0]?.fundingRate, "0.00001250"); // an eighth of 0.01 %
  assert.equal(await perpetuals.size(), 1);

  const page = await openPage(browser, `${exchange.address}/?symbol=BTCUSDT.P`, [], {}, "#positions");
  await perpetuals.logIn(page);
  await page.click("#positions [data-tab=funding]");
  const hour = new Date(due).toISOString().slice(0, 13).replace("T", "\\s");
  await expectText(
    page,
    "#positions .scroll",
    new RegExp(`${hour}:00:\\d\\d\\s+BTC/USDT Perp\\s+−0.7500 USDT`),
  );
});
