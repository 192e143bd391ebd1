// Logs in on the trading page of a running exchange, for testing/deploy/layout_test.py: log_in.ts URL NAME PASSWORD
import { chromium } from "playwright-core";
import { awaitLogin, openPage } from "./browser.ts";

const [address = "", name = "", password = ""] = process.argv.slice(2);
const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
  args: ["--no-sandbox", "--disable-gpu", "--no-proxy-server"],
});
try {
  // The caller checks the certificate against the exchange's own authority.
  const page = await openPage(browser, address, [], { ignoreHTTPSErrors: true, locale: "en-GB" });
  await page.click("nav .login");
  await page.fill("[name=name]", name);
  await page.fill("[name=password]", password);
  await page.click("#password-form [type=submit]");
  await awaitLogin(page);
  await page.waitForSelector(`nav .login[title="${name}"]`);
} finally {
  await browser.close();
}
