// Builds the pages into dist/. `npm run dev` serves them with live reload, in front of the exchange at EXCHANGE.
import { defineConfig } from "vite";

const exchange = process.env.EXCHANGE ?? "http://127.0.0.1:8080";
const upstream = { target: exchange, changeOrigin: true, ws: true };

export default defineConfig({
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
