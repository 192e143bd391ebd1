// What the tests of the operator pages share: staff with roles, and the steps that every operator takes.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import type { Page } from "playwright-core";
import { axeViolations, takeScreenshots } from "./browser.ts";
import { LOCKSTEP, signedRequest, until } from "./exchange.ts";

export interface ApiKey {
  apiKey: string;
  apiSecret: string;
}

export const PAGE_OPTIONS = { locale: "en-GB", colorScheme: "dark" } as const;
const PASSWORD = "correct horse battery staple";

/** The users of the Auth service at `address`, whose files are in `directory`. */
export class Users {
  private readonly address: string;
  private readonly directory: string;

  constructor(address: string, directory: string) {
    this.address = address;
    this.directory = directory;
  }

  /** Runs `lockstep auth`. The command is split at spaces. */
  manage(command: string): string {
    const options = { input: `${PASSWORD}\n`, encoding: "utf8", stdio: "pipe" } as const;
    return execFileSync(LOCKSTEP, ["auth", "--data", this.directory, ...command.split(" ")], options);
  }

  hire(name: string, role: string): ApiKey {
    this.manage(`user create --roles ${role} ${name}`);
    return this.createKey(`${name} --permissions ${role}`);
  }

  /** Registers a customer with a sub-account and a key. Both are named `label`. */
  async register(name: string, label: string): Promise<{ main: string; sub: string; key: ApiKey }> {
    const { accounts } = await this.post("user", { name, password: PASSWORD });
    const { accessToken } = await this.post("login", { name, password: PASSWORD });
    const { accountId } = await this.post("account", { label }, accessToken);
    const key = this.createKey(
      `${name} --permissions READ,TRADE,TRANSFER,WITHDRAW --address 127.0.0.1 --label ${label}`,
    );
    return { main: String(accounts[0].accountId), sub: String(accountId), key };
  }

  private createKey(options: string): ApiKey {
    const lines = this.manage(`key create ${options}`).split("\n");
    const [apiKey = "", apiSecret = ""] = lines.map((line) => line.split("=")[1]);
    return { apiKey, apiSecret };
  }

  private async post(path: string, fields: object, token = "") {
    const response = await fetch(`${this.address}/auth/v1/${path}`, {
      method: "POST",
      headers: { "Content-Type": "application/json", Authorization: `Bearer ${token}` },
      body: JSON.stringify(fields),
    });
    assert.equal(response.status, 200);
    return response.json();
  }
}

/** Repeats a request until it succeeds, because new keys, maps and prices take a moment to arrive. */
export async function untilAccepted(...request: Parameters<typeof signedRequest>): Promise<void> {
  let failure: unknown;
  const attempt = async () => {
    failure = await signedRequest(...request).then(
      () => null,
      (error) => error,
    );
    await new Promise((done) => setTimeout(done, failure ? 250 : 0));
    return !failure;
  };
  await until(attempt).catch(() => Promise.reject(failure));
}

/** Logs in, after logging the previous operator out. */
export async function logIn(page: Page, key: ApiKey): Promise<void> {
  if (await page.isVisible("#roles")) {
    await page.click("nav .login");
    await page.waitForSelector("#roles", { state: "detached" });
  }
  await page.click("nav .login");
  await page.fill("[name=apiKey]", key.apiKey);
  await page.fill("[name=secretKey]", key.apiSecret);
  await confirm(page);
}

/** Submits the dialog, and expects success. */
export async function confirm(page: Page): Promise<void> {
  await page.click("dialog [type=submit]");
  await page
    .waitForSelector("dialog", { state: "detached" })
    .catch(async () => assert.fail(await page.innerText("dialog")));
}

/** Submits the dialog, and returns the problems that it reports. Closes it. */
export async function confirmWithProblems(page: Page): Promise<string> {
  await page.click("dialog [type=submit]");
  const problems = await page.innerText("dialog [role=alert]");
  await page.click("dialog .close");
  await page.waitForSelector("dialog", { state: "detached" });
  return problems;
}

export const openView = (page: Page, name: string) => page.click(`.views [href="#${name}"]`);

export async function search(page: Page, query: string): Promise<void> {
  await openView(page, "customers");
  await page.waitForSelector("#customer-search .empty");
  await page.fill("[name=customer]", query);
  await page.keyboard.press("Enter");
}

export async function fillListing(page: Page, fields: Record<string, string>): Promise<void> {
  for (const [name, value] of Object.entries(fields)) {
    const field = page.locator(`#listing [name=${name}]`);
    await (["type", "cluster"].includes(name) ? field.selectOption(value) : field.fill(value));
  }
}

/** Lets the next matching request execute, and drops its response. */
export async function loseResponse(page: Page, url: RegExp): Promise<void> {
  await page.route(url, (route) => route.fetch().then(() => route.abort()), { times: 1 });
}

/** Checks the view with axe, and takes its screenshots. */
export async function review(page: Page, name: string): Promise<void> {
  assert.deepEqual(await axeViolations(page), []);
  await takeScreenshots(page, name);
  await page.setViewportSize({ width: 1440, height: 900 });
}

/** Leaves out what the browser logs for each failed or rejected request. */
export const unexpected = (browserErrors: string[]) =>
  browserErrors.filter((text) => !/Failed to load resource/.test(text));
