// Tests the chart on an exchange that has a past.
import assert from "node:assert/strict";
import { test } from "node:test";
import { expectText, openPage, startBrowser } from "./browser.ts";
import { Exchange, until } from "./exchange.ts";

test("the chart has moving averages and volume, and scrolls back through a failed request", async (context) => {
  const exchange = await Exchange.startWithPast(30);
  context.after(() => exchange.stop());
  const browser = await startBrowser();
  context.after(() => browser.close());
  const candles = async (): Promise<[number, ...string[]][]> =>
    (await fetch(`${exchange.address}/api/v3/klines?symbol=BTCUSDT&interval=1h&limit=1000`)).json();
  await until(async () => (await candles()).length > 700);

  const page = await openPage(browser, exchange.address, []);
  const older = /klines.*endTime/;
  await page.route(older, (route) => route.fulfill({ status: 503 }));
  await page.click("#chart .tabs :text('1h')");
  await expectText(page, ".chart-legend", /Vol \d/);
  const legend = async () => (await page.innerText(".chart-legend")).replaceAll(",", "");
  for (const length of [7, 25, 99]) {
    await until(async () => {
      const sum = (await candles()).slice(-length).reduce((total, row) => total + Number(row[4]), 0);
      const shown = new RegExp(`MA\\(${length}\\) ([\\d.]+)`).exec(await legend())?.[1];
      return Math.abs(Number(shown) - sum / length) <= 0.011;
    });
  }

  const dragUntil = (isThere: () => Promise<boolean>) =>
    until(async () => {
      await page.mouse.move(50, 400);
      await page.mouse.down();
      await page.mouse.move(650, 400, { steps: 6 });
      await page.mouse.up();
      await page.mouse.move(640, 400);
      return isThere();
    });
  await dragUntil(() => page.isVisible("#chart [data-load=failed]"));
  await page.unroute(older);
  await page.waitForSelector("#chart .panel-state", { state: "detached" });
  const oldest = (await candles()).slice(0, 150).map((row) => `C ${Number(row[4]).toFixed(2)}`);
  await dragUntil(async () => oldest.includes(/C [\d.]+/.exec(await legend())?.[0] ?? ""));

  await page.click("#latest");
  await page.waitForSelector("#latest", { state: "detached" });
  await page.click("#show-averages");
  await page.waitForSelector(".averages", { state: "detached" });
  assert.doesNotMatch(await legend(), /MA/);
});
