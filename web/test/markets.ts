// Switches the trading page to another market, as a user does.
import type { Page } from "playwright-core";

/** Selects a market in the market list. `name` is the symbol, with ".P" appended for a perpetual: "BTCUSDT.P". */
export async function selectMarket(page: Page, name: string): Promise<void> {
  await page.click("#market");
  await page.click(`#market-list [data-market="${name}"]`);
  await page.waitForSelector(`#market[data-market="${name}"]`);
}

/** Returns the names of the markets in the market list, in their order. */
export async function listedMarkets(page: Page): Promise<string[]> {
  await page.click("#market");
  const rows = page.locator("#market-list [data-market]");
  await rows.first().waitFor();
  const names = await rows.evaluateAll((items) =>
    items.map((item) => item.getAttribute("data-market") ?? ""),
  );
  await page.keyboard.press("Escape");
  await page.waitForSelector("#market-list", { state: "detached" });
  return names;
}
