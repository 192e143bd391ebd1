// The banner and the status line. Both show the same status, so they cannot disagree.
import "./status_line.css";
import { useEffect, useState } from "preact/hooks";
import { account } from "../account/account.ts";
import { useChanges } from "../common/changes.ts";
import { Dialog } from "../common/dialogs.tsx";
import { t } from "../common/i18n.ts";
import { defineTexts } from "../common/texts.ts";
import { formatTime } from "../common/time.ts";
import { market } from "../market/market.ts";
import { marketNotice } from "../market/notice.ts";

const tStatus = defineTexts({
  bookUpdateId: ["Book update ID", "订单簿更新 ID"],
  commitLatency: ["Last order acknowledged in", "最近委托确认用时"],
  details: ["Connection details", "连接详情"],
  leader: ["Leader", "主节点"],
  node: ["Market data from", "行情来源"],
  roundTrip: ["Round trip", "往返时延"],
  term: ["Term", "任期"],
  unknown: ["Market status unknown", "市场状态未知"],
});

type Connection = "connecting" | "connected" | "failover" | "disconnected";

interface Status {
  kind: string;
  title: string;
  /** The banner's explanation. Without one there is no banner. */
  text?: string;
}

const DEBOUNCE_MS = 300;

function currentConnection(): Connection {
  if (!market.isLive || market.feed?.statusLoader.state === "loading") {
    return market.isDown && market.lastMessageAt > 0 ? "disconnected" : "connecting";
  }
  const isReconnecting = account.user !== null && !account.isLive && account.wasLive;
  return isReconnecting || market.leader?.leader === -1 ? "failover" : "connected";
}

/** Ignores an interruption of less than 300 ms, so that the banner does not flicker. */
function useConnection(): Connection {
  const now = currentConnection();
  const [debounced, setDebounced] = useState(now);
  useEffect(() => {
    const timer = window.setTimeout(() => setDebounced(now), now === "connected" ? 0 : DEBOUNCE_MS);
    return () => window.clearTimeout(timer);
  }, [now]);
  useEffect(() => {
    document.body.dataset.state = debounced;
  }, [debounced]);
  return debounced;
}

function statusOf(connection: Connection): Status {
  const status = { kind: connection, title: t(connection) };
  if (connection === "disconnected" || connection === "failover") {
    return { ...status, text: t(connection === "failover" ? "failoverBanner" : "staleBanner") };
  }
  const state = market.feed?.statusLoader.state;
  const isUnknown = market.isLive && (state === "stale" || state === "failed");
  return marketNotice() ?? (isUnknown ? { kind: "unknown", title: tStatus("unknown") } : status);
}

/** Puts the banner above `children` and the status line below them. */
export function StatusFrame({ children }: { children: preact.ComponentChildren }) {
  useChanges("connection");
  const { kind, title, text } = statusOf(useConnection());
  const [hasDetails, setDetails] = useState(false);
  return (
    <>
      <div id="banner" role="status" hidden={!text}>
        {text && (
          <>
            <b>{title}</b> {text}
          </>
        )}
      </div>
      {children}
      <footer>
        <button
          type="button"
          id="status"
          data-status={kind}
          title={tStatus("details")}
          aria-haspopup="dialog"
          onClick={() => setDetails(true)}
        >
          <span class="step" aria-hidden="true">
            <i />
            <i />
            <i />
          </span>
          {title}
        </button>
        <span class="grow" />
        <Clock />
      </footer>
      {hasDetails && <Details onClose={() => setDetails(false)} />}
    </>
  );
}

/** Returns the time, and re-renders the component every second. */
function useClock(): number {
  const [now, setNow] = useState(Date.now());
  useEffect(() => {
    const timer = window.setInterval(() => setNow(Date.now()), 1_000);
    return () => window.clearInterval(timer);
  }, []);
  return now;
}

function Clock() {
  return <span>{formatTime(useClock())} UTC</span>;
}

function Details({ onClose }: { onClose: () => void }) {
  useClock();
  const duration = (ms: number | null | undefined) => (ms ? `${ms.toFixed(1)} ms` : null);
  const rows = [
    ["node", market.base],
    ["leader", market.leader?.rest],
    ["term", market.leader?.term],
    ["roundTrip", duration(market.latencyMs)],
    ["commitLatency", duration(account.receipts.find(({ ms }) => ms !== null)?.ms)],
    ["bookUpdateId", market.book.lastUpdateId.toLocaleString("en")],
  ] as const;
  return (
    <Dialog title={tStatus("details")} onClose={onClose}>
      <dl class="connection-details">
        {rows.map(([name, value]) => (
          <div key={name} hidden={value === null || value === undefined}>
            <dt>{tStatus(name)}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
    </Dialog>
  );
}
