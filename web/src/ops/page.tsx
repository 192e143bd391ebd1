import { useState } from "preact/hooks";
import { useChanges } from "../common/changes.ts";
import { bytes } from "./alerts.ts";
import { AlertsPanel } from "./alerts_panel.tsx";
import { ActWindow, OperatorWindow } from "./dialogs.tsx";
import { DrillPanel } from "./drill_panel.tsx";
import { OperatorsHead } from "./header.tsx";
import { type OpsWord, tell } from "./i18n.ts";
import { MarketsPanel } from "./markets_panel.tsx";
import { KEPT, measures, total } from "./metrics.ts";
import { nodes } from "./nodes.ts";
import { NodesPanel } from "./nodes_panel.tsx";
import { type Act, operator } from "./operator.ts";
import { drawLine, Plot } from "./plot.tsx";

export function OperationsPage() {
  useChanges("settings");
  const [act, setAct] = useState<Act | null>(null);
  const [logsIn, setLogsIn] = useState(false);
  return (
    <>
      <OperatorsHead onLogin={() => setLogsIn(true)}>
        <a href="/">{tell("trading")}</a>
      </OperatorsHead>
      <main class="ops">
        <Verdict />
        <NodesPanel onAct={setAct} />
        <DrillPanel onLogin={() => setLogsIn(true)} />
        <Measurements />
        <AlertsPanel />
        <MarketsPanel onAct={setAct} />
      </main>
      {act && <ActWindow act={act} onClose={() => setAct(null)} />}
      {logsIn && <OperatorWindow onClose={() => setLogsIn(false)} />}
    </>
  );
}

/** One sentence: does trading go on? */
function verdict(): { text: string; isWell: boolean } {
  if (!nodes.hasAsked) {
    return { text: tell("connecting"), isWell: true };
  }
  if (nodes.isElsewhere) {
    return { text: tell("elsewhere"), isWell: true };
  }
  const up = nodes.all.filter(({ status }) => status).length;
  if (up === 0) {
    return { text: tell("noAnswer"), isWell: false };
  }
  if (!nodes.leader) {
    return { text: tell("nobodyLeads"), isWell: false };
  }
  if (operator.markets.length > 0 && operator.markets.every(({ status }) => status !== "TRADING")) {
    return { text: tell("allHalted"), isWell: false };
  }
  const isWhole = up === nodes.all.length;
  const rest = isWhole ? tell("inStep") : `${up} / ${nodes.all.length} ${tell("someAway")}`;
  return { text: `${tell("goesOn")} ${nodes.all.length > 1 ? rest : ""}`, isWell: isWhole };
}

function Verdict() {
  useChanges("nodes", "measures", "operator");
  const { text, isWell } = verdict();
  const { leader } = nodes;
  const commands = measures.rates("lockstep_engine_commands_total").at(-1) ?? null;
  const figure = (value: number | null) => (value === null ? "–" : Math.round(value).toLocaleString("en"));
  const clients = total(measures.now, "lockstep_web_connections");
  return (
    <section id="verdict">
      <span class="step" aria-hidden="true">
        {nodes.all.map(({ id, status }) => (
          <i key={id} class={status ? "" : "off"} />
        ))}
      </span>
      <div class="grow">
        <div role="status">
          <h1 class={isWell ? "" : "bad"}>{text}</h1>
        </div>
        <p class="soft">
          {leader &&
            `${tell("node")} ${leader.id} ${tell("leads")} · ${leader.status?.committedPosition.toLocaleString("en")}`}
        </p>
      </div>
      <p class="big">
        <b>{figure(commands)}</b> {tell("commandsShort")}
      </p>
      <p class="big">
        <b>{figure(clients && clients + (total(measures.now, "lockstep_gateway_connections") ?? 0))}</b>{" "}
        {tell("clients")}
      </p>
    </section>
  );
}

function Measurements() {
  useChanges("measures");
  const plain = (value: number) => value.toLocaleString("en", { maximumFractionDigits: value < 10 ? 1 : 0 });
  const milliseconds = (value: number) => `${(value * 1_000).toFixed(1)} ms`;
  const engine = measures.levels("lockstep_log_committed_position").map((committed, at) => {
    const applied = measures.levels("lockstep_log_applied_position")[at] ?? null;
    return committed === null || applied === null ? null : Math.max(0, committed - applied);
  });
  const all: { word: OpsWord; values: (number | null)[]; write: (value: number) => string }[] = [
    { word: "commands", values: measures.rates("lockstep_engine_commands_total"), write: plain },
    { word: "trades", values: measures.rates("lockstep_trades_total"), write: plain },
    { word: "orderTime", values: measures.quantiles("lockstep_order_seconds", 0.99), write: milliseconds },
    { word: "engineLag", values: engine, write: bytes },
    { word: "connections", values: measures.levels("lockstep_web_connections"), write: plain },
    { word: "errors", values: measures.rates("lockstep_web_answers_total", '"5xx"'), write: plain },
  ];
  return (
    <section id="measurements">
      <h2>
        {tell("measurements")} <span class="soft">{tell("measuresOf")}</span>
      </h2>
      {all.map(({ word, values, write }) => {
        const now = values.at(-1) ?? null;
        return (
          <div class="measure" key={word}>
            <p>
              <span class="soft">{tell(word)}</span>
              <b>{now === null ? tell("noData") : write(now)}</b>
            </p>
            <Plot topic="measures" title={tell(word)} draw={(pen) => drawLine(pen, values, KEPT - 1)} />
          </div>
        );
      })}
    </section>
  );
}
