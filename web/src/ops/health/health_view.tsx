import { useChanges } from "../../common/changes.ts";
import type { OnAction } from "../admin/actions.ts";
import { AuditPanel } from "../admin/audit_panel.tsx";
import type { Market } from "../admin/market_buttons.tsx";
import { NODE_API, operator } from "../admin/operator.ts";
import { useRead } from "../admin/reads.tsx";
import { type OpsTextKey, tOps } from "../i18n.ts";
import { bytes } from "./alerts.ts";
import { AlertsPanel, MetricsState } from "./alerts_panel.tsx";
import { DrillPanel } from "./drill_panel.tsx";
import { MarketsPanel } from "./markets_panel.tsx";
import { total } from "./metric_values.ts";
import { MAX_SAMPLES, metrics } from "./metrics.ts";
import { nodes } from "./nodes.ts";
import { NodesPanel } from "./nodes_panel.tsx";
import { drawLine, Plot } from "./plot.tsx";

export function HealthView({ onAction, onLogin }: { onAction: OnAction; onLogin: () => void }) {
  const markets = useRead("symbols", () => operator.read<Market[]>(`${NODE_API}/symbols`));
  return (
    <main class="ops">
      <Summary markets={markets.value ?? []} />
      <NodesPanel onAction={onAction} />
      <DrillPanel onLogin={onLogin} />
      <MetricsPanel />
      <AlertsPanel />
      <MarketsPanel markets={markets} onAction={onAction} />
      <AuditPanel />
    </main>
  );
}

/** Says in one line whether trading is up. */
function summarise(markets: Market[]): { text: string; isOk: boolean } {
  if (!nodes.hasPolled) {
    return { text: tOps("connecting"), isOk: true };
  }
  if (nodes.isNotANode) {
    return { text: tOps("notANode"), isOk: true };
  }
  const up = nodes.all.filter(({ status }) => status).length;
  if (up === 0) {
    return { text: tOps("noResponse"), isOk: false };
  }
  if (nodes.leader ? nodes.leader.isSlow : nodes.all.some(({ status, isSlow }) => status && isSlow)) {
    return { text: tOps("slowResponses"), isOk: false };
  }
  if (!nodes.leader) {
    return { text: tOps("noLeader"), isOk: false };
  }
  if (markets.length > 0 && markets.every(({ status }) => status !== "TRADING")) {
    return { text: tOps("allHalted"), isOk: false };
  }
  const prompt = nodes.all.filter(({ status, isSlow }) => status && !isSlow).length;
  const isHealthy = prompt === nodes.all.length;
  const rest = isHealthy
    ? tOps("allInSync")
    : up === nodes.all.length
      ? tOps("slowNode")
      : `${up} / ${nodes.all.length} ${tOps("nodesUp")}`;
  return { text: `${tOps("tradingUp")} ${nodes.all.length > 1 ? rest : ""}`, isOk: isHealthy };
}

function Summary({ markets }: { markets: Market[] }) {
  useChanges("nodes", "metrics", "operator");
  const { text, isOk } = summarise(markets);
  const { leader } = nodes;
  const commands = metrics.rates("lockstep_engine_commands_total").at(-1) ?? null;
  const figure = (value: number | null) => (value === null ? "–" : Math.round(value).toLocaleString("en"));
  const clients = total(metrics.now, "lockstep_web_connections");
  return (
    <section id="summary">
      <span class="step" aria-hidden="true">
        {nodes.all.map(({ id, status }) => (
          <i key={id} class={status ? "" : "off"} />
        ))}
      </span>
      <div class="grow">
        <div role="status">
          <h1 class={isOk ? "" : "bad"}>{text}</h1>
        </div>
        <p class="soft">
          {leader &&
            `${tOps("node")} ${leader.id} ${tOps("isLeader")} · ${(leader.status?.committedPosition ?? leader.status?.appliedPosition)?.toLocaleString("en")}`}
        </p>
      </div>
      <p class="big">
        <b>{figure(commands)}</b> {tOps("commandsShort")}
      </p>
      <p class="big">
        <b>{figure(clients && clients + (total(metrics.now, "lockstep_gateway_connections") ?? 0))}</b>{" "}
        {tOps("clients")}
      </p>
    </section>
  );
}

function MetricsPanel() {
  useChanges("metrics", "operator");
  const plain = (value: number) => value.toLocaleString("en", { maximumFractionDigits: value < 10 ? 1 : 0 });
  const milliseconds = (value: number) => `${(value * 1_000).toFixed(1)} ms`;
  const appliedPositions = metrics.levels("lockstep_log_applied_position");
  const engine = metrics.levels("lockstep_log_committed_position").map((committed, index) => {
    const applied = appliedPositions[index] ?? null;
    return committed === null || applied === null ? null : Math.max(0, committed - applied);
  });
  const all: { textKey: OpsTextKey; values: (number | null)[]; format: (value: number) => string }[] = [
    { textKey: "commands", values: metrics.rates("lockstep_engine_commands_total"), format: plain },
    { textKey: "trades", values: metrics.rates("lockstep_trades_total"), format: plain },
    {
      textKey: "orderLatency",
      values: metrics.quantiles("lockstep_order_seconds", 0.99),
      format: milliseconds,
    },
    { textKey: "engineLag", values: engine, format: bytes },
    { textKey: "connections", values: metrics.levels("lockstep_web_connections"), format: plain },
    { textKey: "errors", values: metrics.rates("lockstep_web_answers_total", '"5xx"'), format: plain },
  ];
  return (
    <section id="metrics">
      <div class="metrics-head">
        <h2>
          {tOps("metrics")} <span class="soft">{tOps("metricsScope")}</span>
        </h2>
        <MetricsState />
      </div>
      {all.map(({ textKey, values, format }) => {
        const now = values.at(-1) ?? null;
        return (
          <div class="metric" key={textKey}>
            <p>
              <span class="soft">{tOps(textKey)}</span>
              <b>{now === null ? tOps("noData") : format(now)}</b>
            </p>
            <Plot
              topic="metrics"
              title={tOps(textKey)}
              draw={(surface) => drawLine(surface, values, MAX_SAMPLES - 1)}
            />
          </div>
        );
      })}
    </section>
  );
}
