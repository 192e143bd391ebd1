// Tests the page over TLS and IPv6: its requests and WebSockets must use the same scheme and host as the page.
import assert from "node:assert/strict";
import { networkInterfaces } from "node:os";
import { test } from "node:test";
import { expectText, logInAsGuest, openPage, order, startBrowser } from "./browser.ts";
import { Exchange } from "./exchange.ts";

const addresses = Object.values(networkInterfaces()).flatMap((cards) => cards?.map((card) => card.address));
const skip = addresses.includes("::1") ? false : "this machine has no ::1";

test("a guest trades over TLS and IPv6", { skip }, async () => {
  const exchange = await Exchange.startSecure();
  const browser = await startBrowser();
  try {
    const browserErrors: string[] = [];
    const options = { ignoreHTTPSErrors: true, locale: "en-GB" };
    const page = await openPage(browser, exchange.address, browserErrors, options);
    assert.match(page.url(), /^https:\/\/\[::1\]:/);
    await logInAsGuest(page);
    await order(page, "buy", "59000", "0.01");
    await expectText(page, "#orders tbody tr", /Buy Limit\s+59,000.00/);
    assert.deepEqual(browserErrors, []);
  } finally {
    await browser.close();
    await exchange.stop();
  }
});
