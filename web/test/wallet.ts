// Steps that the tests of the wallet page share.
import { createHmac } from "node:crypto";
import { readFileSync } from "node:fs";
import type { Browser, Page } from "playwright-core";
import decodeQR from "qr/decode.js";
import { openPage } from "./browser.ts";

export const APPLY = /\/withdraw\/apply\?/;
export const TRANSFER = /\/futures\/transfer\?/;
export const STATEMENT = /\/account\/statement\?/;

export async function openWalletWithKey(
  browser: Browser,
  address: string,
  key: { apiKey: string; apiSecret: string },
): Promise<Page> {
  const page = await openPage(browser, `${address}/wallet`, [], { locale: "en-GB" }, ".welcome button");
  await page.evaluate(
    (stored) => sessionStorage.setItem("key", stored),
    JSON.stringify({ apiKey: key.apiKey, secretKey: key.apiSecret }),
  );
  await page.reload();
  await page.waitForSelector("#total");
  return page;
}

export async function showView(page: Page, view: string): Promise<void> {
  await page.click(`.views [href="#${view}"]`);
  await page.waitForSelector(`main[data-view=${view}]`);
}

export async function reviewWithdrawal(page: Page, address: string, amount: string): Promise<void> {
  await page.selectOption("#coin", "USDT");
  await page.selectOption("#destination", address);
  await page.fill("#amount", amount);
  await page.click("#withdraw-form [type=submit]");
  await page.waitForSelector("dialog[open]");
}

/** Lets the exchange execute the next matching request, runs `meanwhile`, and then drops the response. */
export async function loseResponse(
  page: Page,
  url: RegExp,
  meanwhile?: () => Promise<unknown>,
): Promise<void> {
  let isLost = false;
  await page.route(url, async (route) => {
    if (isLost) {
      return route.fallback();
    }
    const response = await route.fetch();
    if (!response.ok()) {
      return route.fulfill({ response });
    }
    isLost = true;
    await meanwhile?.();
    return route.abort();
  });
}

export async function download(page: Page, button: string): Promise<string> {
  const [file] = await Promise.all([page.waitForEvent("download"), page.click(button)]);
  return readFileSync(await file.path(), "utf8");
}

/** Decodes the QR code as the page draws it. */
export async function scanQrCode(page: Page): Promise<string> {
  const png = [...(await page.locator(".qr").screenshot())];
  const { width, height, pixels } = await page.evaluate(async (bytes) => {
    const image = await createImageBitmap(new Blob([new Uint8Array(bytes)]));
    const { width, height } = image;
    const canvas = new OffscreenCanvas(width, height).getContext("2d");
    canvas?.drawImage(image, 0, 0);
    return { width, height, pixels: canvas?.getImageData(0, 0, width, height).data.join() ?? "" };
  }, png);
  return decodeQR({ width, height, data: Uint8Array.from(pixels.split(","), Number) });
}

/** Computes an authenticator's code (RFC 6238), `steps` periods of 30 s from now. */
export function totp(secret: string, steps = 0): string {
  const key = [...secret].reduce(
    (bits, letter) => bits * 32n + BigInt("ABCDEFGHIJKLMNOPQRSTUVWXYZ234567".indexOf(letter)),
    0n,
  );
  const counter = Buffer.alloc(8);
  counter.writeBigUInt64BE(BigInt(Math.floor(Date.now() / 30_000) + steps));
  const mac = createHmac("sha1", Buffer.from(key.toString(16).padStart(40, "0"), "hex"))
    .update(counter)
    .digest();
  return String((mac.readUInt32BE(mac.readUInt8(19) & 15) & 0x7fffffff) % 1_000_000).padStart(6, "0");
}
