// The accounts of a demo's visitors.
import type { Page } from "playwright-core";
import { until } from "./exchange.ts";

/** Returns an access token of the guest that `page` has created. The guest must have no authenticator. */
export async function guestToken(page: Page): Promise<string> {
  const [name, password] = await page.evaluate(() => (localStorage.getItem("guest") ?? "").split(" "));
  const body = JSON.stringify({ name, password });
  const response = await fetch(new URL("/auth/v1/login", page.url()), { method: "POST", body });
  return (await response.json()).accessToken;
}

export async function guestAccountId(page: Page): Promise<string> {
  const headers = { Authorization: `Bearer ${await guestToken(page)}` };
  const response = await fetch(new URL("/api/v3/account", page.url()), { headers });
  return String((await response.json()).uid);
}

/** Logs in to account 999 with its API key, although the exchange at `address` has an Auth service. */
export async function logInAsSharedVisitor(page: Page, address: string): Promise<void> {
  const { apiKey, secretKey } = await (await fetch(`${address}/dev/key`)).json();
  await page.click("nav .login");
  await page.click("dialog summary");
  await page.fill("[name=apiKey]", apiKey);
  await page.fill("[name=secretKey]", secretKey);
  await page.click("#api-key-form [type=submit]");
  await page.waitForSelector("dialog", { state: "detached" });
}

/** Creates an API key in the dialog, with READ and `permissions`. */
export async function createApiKey(page: Page, ...permissions: string[]) {
  await page.click("#keys");
  await page.fill("[name=label]", "bot");
  for (const permission of permissions) {
    await page.check(`[name=permission][value=${permission}]`);
  }
  await page.click("#new-key [type=submit]");
  const fields = page.locator(".created input");
  const key = { apiKey: await fields.nth(0).inputValue(), apiSecret: await fields.nth(1).inputValue() };
  await page.keyboard.press("Escape");
  return key;
}

export const DEMO_FUNDS = { USDT: "100000.00000000", BTC: "1.00000000", ETH: "10.00000000" };

export async function withToken(token: string, method: string, url: string, body?: object) {
  const headers = { Authorization: `Bearer ${token}` };
  return (await fetch(url, { method, headers, ...(body && { body: JSON.stringify(body) }) })).json();
}

/** Returns the free balances by asset. Waits while the node has no lease or does not know the account yet. */
export async function freeBalances(address: string, token: string): Promise<Record<string, string>> {
  let rows: { asset: string; free: string }[] = [];
  await until(async () => {
    rows = (await withToken(token, "GET", `${address}/api/v3/account?omitZeroBalances=true`)).balances;
    return rows !== undefined;
  });
  return Object.fromEntries(rows.map(({ asset, free }) => [asset, free]));
}

/** Returns `granted`, or the error code. Retries as a client must. */
export async function claimFunds(address: string, token: string): Promise<boolean | number> {
  let result: boolean | number = false;
  await until(async () => {
    const { granted, code } = await withToken(token, "POST", `${address}/dev/funds`);
    result = granted ?? code;
    return ![-1001, -1007, -1008].includes(code);
  });
  return result;
}

/** Registers a user through the API, which credits nothing. */
export async function registerUser(address: string, name: string) {
  const user = { name, password: "correct horse battery" };
  const post = async (path: string, body: object) =>
    (await fetch(`${address}/auth/v1/${path}`, { method: "POST", body: JSON.stringify(body) })).json();
  await post("user", user);
  const logIn = async (scope = {}): Promise<string> =>
    (await post("login", { ...user, ...scope })).accessToken;
  const token = await logIn();
  await freeBalances(address, token);
  const { uid } = await withToken(token, "GET", `${address}/api/v3/account`);
  return { token, id: uid as number, logIn };
}
