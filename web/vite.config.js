// Builds the pages into dist/. `npm run dev` serves them with live reload, in front of the exchange at EXCHANGE.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { defineConfig } from "vite";

const exchange = process.env.EXCHANGE ?? "http://127.0.0.1:8080";
const upstream = { target: exchange, changeOrigin: true, ws: true };

// notices/ has the texts that a library's npm package leaves out.
function noticeOf(name) {
  const folder = `node_modules/${name}`;
  const { version, license } = JSON.parse(readFileSync(`${folder}/package.json`, "utf8"));
  const shipped = readdirSync(folder).filter((file) => /^(licen[cs]e|notice)/i.test(file));
  const paths = [`notices/${name}.txt`, ...shipped.map((file) => `${folder}/${file}`)].filter(existsSync);
  if (paths.length === 0) {
    throw new Error(`${name} has no licence text: add notices/${name}.txt`);
  }
  const texts = paths.map((path) => readFileSync(path, "utf8").trim());
  return [`==== ${name} ${version} (${license}) ====`, ...texts].join("\n\n");
}

// Minifying removes the notices of the bundled libraries, so a file carries them.
const notices = {
  name: "notices",
  generateBundle(_, bundle) {
    const modules = Object.values(bundle).flatMap((file) => file.moduleIds ?? []);
    const names = modules.flatMap((path) => path.match(/node_modules\/((@[^/]+\/)?[^/]+)/)?.[1] ?? []);
    const source = `${[...new Set(names)].sort().map(noticeOf).join("\n\n\n")}\n`;
    this.emitFile({ type: "asset", fileName: "assets/licences.txt", source });
  },
};

export default defineConfig({
  plugins: [notices],
  build: {
    target: "es2022",
    assetsInlineLimit: 0, // the Content-Security-Policy allows no data: URLs
    rollupOptions: { input: ["index.html", "wallet.html", "ops.html", "clusters.html"] },
    modulePreload: { polyfill: false },
    reportCompressedSize: true,
  },
  oxc: { jsx: { runtime: "automatic", importSource: "preact" } },
  server: {
    host: "127.0.0.1",
    proxy: Object.fromEntries(
      [
        "/.well-known",
        "/admin",
        "/api",
        "/auth",
        "/cluster",
        "/coordinator",
        "/dev",
        "/fapi",
        "/fstream",
        "/leaderz",
        "/metrics",
        "/sapi",
        "/stream",
        "/ws-api",
      ].map((path) => [path, upstream]),
    ),
  },
});
