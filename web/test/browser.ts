// Runs Debian's Chromium headless. It can reach only this machine.
import assert from "node:assert/strict";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import {
  type Browser,
  type BrowserContext,
  type BrowserContextOptions,
  chromium,
  type Page,
} from "playwright-core";
import { TIMEOUT_MS, until } from "./exchange.ts";

const OPTIONS = [
  "--no-sandbox",
  "--disable-gpu",
  "--no-proxy-server",
  "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE ::1",
];
const SCREENSHOTS = resolve(import.meta.dirname, "../../build/logs/page");
const SIZES = { desktop: { width: 1440, height: 900 }, phone: { width: 390, height: 844 } };

export function startBrowser(): Promise<Browser> {
  return chromium.launch({ executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium", args: OPTIONS });
}

/** Replaces the program's embedded pages with those in `directory`, so that a change needs no relink. */
async function servePagesFrom(context: BrowserContext, directory: string): Promise<void> {
  // Chromium treats an intercepted page as one from the internet.
  await context.grantPermissions(["local-network-access"]);
  await context.route(/^https?:\/\/[^/]+\/(|ops|clusters|wallet|assets\/.*)(\?.*)?$/, (route) => {
    const name = new URL(route.request().url()).pathname.slice(1) || "index";
    return route.fulfill({ path: resolve(directory, name.startsWith("assets/") ? name : `${name}.html`) });
  });
}

/** Opens the page and waits for `ready`. Page errors and console errors are appended to `browserErrors`. */
export async function openPage(
  browser: Browser,
  address: string,
  browserErrors: string[],
  options: BrowserContextOptions = {},
  ready = 'body[data-state="connected"]',
): Promise<Page> {
  const context = await browser.newContext({ viewport: { width: 1440, height: 900 }, ...options });
  context.setDefaultTimeout(TIMEOUT_MS);
  if (process.env.PAGES) {
    await servePagesFrom(context, process.env.PAGES);
  }
  const page = await context.newPage();
  page.on("pageerror", (error) => browserErrors.push(String(error.stack ?? error)));
  page.on("console", (message) => {
    // When a test cuts a connection, a heartbeat may meet the closing socket. The page then reconnects.
    if (message.type() === "error" && !message.text().startsWith("WebSocket is already in CLOSING")) {
      browserErrors.push(message.text());
    }
  });
  await page.goto(address);
  await page.waitForSelector(ready);
  return page;
}

/** Takes screenshots for review in both languages, both themes and two sizes. Asserts that nothing overflows. */
export async function takeScreenshots(page: Page, name: string): Promise<void> {
  mkdirSync(SCREENSHOTS, { recursive: true });
  for (const [size, viewport] of Object.entries(SIZES)) {
    await page.setViewportSize(viewport);
    for (const theme of ["dark", "light"]) {
      await page.waitForSelector(`html[data-theme=${theme}]`);
      for (const language of ["en", "zh-CN"]) {
        await page.waitForSelector(`html[lang=${language}]`);
        await page.screenshot({
          path: `${SCREENSHOTS}/${name}-${size}-${theme}-${language.slice(0, 2)}.png`,
        });
        assert.equal(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth), 0);
        await page.click("#language");
      }
      await page.click("#theme");
    }
  }
}

/** Takes a screenshot in WebP, which is about a third of the size of a PNG. */
export async function takeWebpScreenshot(page: Page, name: string): Promise<void> {
  mkdirSync(SCREENSHOTS, { recursive: true });
  const browser = await page.context().newCDPSession(page);
  const { data } = await browser.send("Page.captureScreenshot", { format: "webp", quality: 80 });
  writeFileSync(`${SCREENSHOTS}/${name}.webp`, Buffer.from(data, "base64"));
}

/** Waits until the first matching element shows `text`, because the page renders a change after its event. */
export async function expectText(page: Page, selector: string, text: RegExp): Promise<void> {
  let shown = "";
  const drawn = async () => {
    // A row may be replaced while it is read.
    shown = await page
      .locator(selector)
      .first()
      .innerText()
      .catch(() => shown);
    return text.test(shown);
  };
  await until(drawn).catch(() => assert.match(shown, text));
}

/** Returns axe's serious and critical accessibility violations. The page must be opened with `bypassCSP`. */
export async function axeViolations(page: Page): Promise<string[]> {
  await page.evaluate(readFileSync(new URL(import.meta.resolve("axe-core/axe.min.js")), "utf8"));
  const { violations } = (await page.evaluate("axe.run()")) as {
    violations: { id: string; impact: string; nodes: { html: string }[] }[];
  };
  return violations
    .filter(({ impact }) => impact === "serious" || impact === "critical")
    .map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html).join(" ")}`);
}

/** Waits for the login dialog to close. If it stays open, the failure shows what it says. */
export async function awaitLogin(page: Page): Promise<void> {
  await page
    .waitForSelector("dialog", { state: "detached" })
    .catch(async () => assert.fail(`the login did not finish: ${await page.innerText("dialog")}`));
}

export async function logInAsGuest(page: Page): Promise<void> {
  await page.click("nav .login");
  await page.click("#demo");
  await awaitLogin(page);
}

/** Fills in the ticket and submits the order. */
export async function order(page: Page, side: "buy" | "sell", price: string, amount: string): Promise<void> {
  await page.click(`.sides button:nth-child(${side === "buy" ? 1 : 2})`);
  await page.fill("#price", price);
  await page.fill("#amount", amount);
  await page.click("#send");
}
