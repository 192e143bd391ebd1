// Perpetual contracts for tests, on an exchange or a cluster with --dev-feeds. The maker quotes, and the taker is the user.
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Page } from "playwright-core";
import { LOCKSTEP, signedRequest, until } from "./exchange.ts";

type Row = Record<string, string>;
type Trader = "maker" | "taker";

const FEEDS = [901, 902, 903];

export class Perpetuals {
  /** The index price of each contract. A test moves the mark price by changing it. */
  readonly prices = new Map<string, number>();
  private readonly keyDirectory: string;
  private readonly leader: () => Promise<string>;
  private isStopped = false;
  private readonly feeding: Promise<void>;

  constructor(keyDirectory: string, leader: () => Promise<string>) {
    this.keyDirectory = keyDirectory;
    this.leader = leader;
    this.feeding = this.feed();
  }

  /** Call this while the exchange is still running. */
  async stop(): Promise<void> {
    this.isStopped = true;
    await this.feeding;
  }

  async list(base: string, price: number, takerFee: string, tiers: string, more = ""): Promise<void> {
    const name = `${base}USDT.P`;
    for (const command of [
      `symbol create ${name} --base ${base} --quote USDT --price-scale 2 --quantity-scale 3 --taker-fee ${takerFee}`,
      `contract set ${name} --feeds ${FEEDS} --fund ${2000 + this.prices.size} --mark ${price} --tiers ${tiers} ${more}`,
    ]) {
      const options = [
        "--http",
        new URL(await this.leader()).host,
        "--keys",
        join(this.keyDirectory, "dev-keys.json"),
      ];
      await promisify(execFile)(LOCKSTEP, ["admin", ...options, ...command.trim().split(" ")]);
    }
    this.prices.set(`${base}USDT`, price);
  }

  /** Funds both futures wallets, and quotes each contract with an ask at the index and a bid 100 below it. */
  async open(): Promise<void> {
    for (const [trader, amount] of [
      ["maker", "100000"],
      ["taker", "10000"],
    ] as const) {
      await this.call(trader, "POST", "/sapi/v1/futures/transfer", { asset: "USDT", amount, type: "1" });
    }
    for (const [symbol, price] of this.prices) {
      const quote = { symbol, type: "LIMIT", timeInForce: "GTC", quantity: "8" };
      await this.call("maker", "POST", "/fapi/v1/order", { ...quote, side: "SELL", price: String(price) });
      await this.call("maker", "POST", "/fapi/v1/order", {
        ...quote,
        side: "BUY",
        price: String(price - 100),
      });
    }
  }

  /** Sends a request once, but waits while the index is stale or no node leads. */
  async call(trader: Trader, method: string, path: string, parameters: Row): Promise<Row[]> {
    let result: Row[] = [];
    let nonce = crypto.randomUUID();
    await until(async () => {
      try {
        const request = method === "GET" ? parameters : { ...parameters, nonce };
        result = await signedRequest(
          await this.leader(),
          this.read("dev-keys")[trader],
          method,
          path,
          request,
        );
        return true;
      } catch (error) {
        if (String(error).includes('"code":-4105')) {
          nonce = crypto.randomUUID();
        } else if (!String(error).includes(": 503 ")) {
          throw error;
        }
        return false;
      }
    });
    return result;
  }

  /** Trades at the market on the user's account, as another client would. */
  async trade(side: string, quantity: string, more: Row = {}): Promise<void> {
    await this.call("taker", "POST", "/fapi/v1/order", {
      symbol: "BTCUSDT",
      type: "MARKET",
      side,
      quantity,
      ...more,
    });
  }

  get(path: string): Promise<Row[]> {
    return this.call("taker", "GET", `/fapi/${path}`, { symbol: "BTCUSDT" });
  }

  async size(): Promise<number> {
    return Number((await this.get("v2/positionRisk"))[0]?.positionAmt);
  }

  /** The trigger prices of the user's open conditional orders, lowest first. */
  async triggers(): Promise<number[]> {
    return (await this.get("v1/openAlgoOrders")).map((row) => Number(row.triggerPrice)).sort((a, b) => a - b);
  }

  async logIn(page: Page, trader: Trader = "taker"): Promise<void> {
    const { apiKey, apiSecret } = this.read("dev-keys")[trader];
    await page.click("nav .login");
    await page.waitForSelector("#demo");
    if (!(await page.isVisible("[name=apiKey]"))) {
      await page.click("dialog summary");
    }
    await page.fill("[name=apiKey]", apiKey);
    await page.fill("[name=secretKey]", apiSecret);
    await page.click("#api-key-form [type=submit]");
    await page.waitForSelector("dialog", { state: "detached" });
  }

  private read(name: string) {
    return JSON.parse(readFileSync(join(this.keyDirectory, `${name}.json`), "utf8"));
  }

  private async feed(): Promise<void> {
    while (!this.isStopped) {
      await this.postPrices().catch(() => undefined); // the leader may have been killed
      await new Promise((done) => setTimeout(done, 500));
    }
  }

  async postPrices(): Promise<void> {
    for (const [symbol, price] of this.prices) {
      const address = await this.leader();
      for (const { apiKey, secretKey } of FEEDS.map((feed) => this.read(`feed-${feed}`))) {
        await signedRequest(address, { apiKey, apiSecret: secretKey }, "POST", "/fapi/v1/feedPrice", {
          symbol,
          price: String(price),
        });
      }
    }
  }
}

/** Opens a position's dialog with `button`, and fills in the fields with these IDs. */
export async function fillDialog(page: Page, button: string, texts: Row): Promise<void> {
  await page.click(`#positions ${button}`);
  await page.waitForSelector("dialog[open]");
  for (const [id, text] of Object.entries(texts)) {
    await page.fill(`#${id}`, text);
  }
}

/** Confirms the dialog twice at once, as an impatient user does, and waits for it to close. */
export async function confirmDialog(page: Page): Promise<void> {
  await page.locator("dialog [type=submit]:enabled").evaluate((button: HTMLElement) => {
    button.click();
    button.click();
  });
  await page.waitForSelector("dialog", { state: "detached" });
}
