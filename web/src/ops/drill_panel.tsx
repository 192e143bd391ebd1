import { useEffect } from "preact/hooks";
import { useChanges } from "../common/changes.ts";
import { drill, type Outcome } from "./drill.ts";
import { tell } from "./i18n.ts";
import { nodes } from "./nodes.ts";
import { operator } from "./operator.ts";
import { type Pen, Plot } from "./plot.tsx";

/** Changes of the leader; in a --dev cluster also the button that causes one. */
export function DrillPanel({ onLogin }: { onLogin: () => void }) {
  useChanges("drill", "nodes", "operator");
  useEffect(() => void drill.start(), []);
  const isOffered = drill.isOffered && nodes.all.length > 1;
  return (
    <section id="drill">
      <h2>
        {tell(isOffered ? "killLeader" : "handovers")}
        <span class="grow" />
        {isOffered && <span class="soft">--dev</span>}
      </h2>
      {isOffered ? <Kill onLogin={onLogin} /> : <Handovers />}
    </section>
  );
}

function Handovers() {
  return nodes.handovers.length === 0 ? (
    <p class="soft">{tell("noHandovers")}</p>
  ) : (
    <ul>
      {nodes.handovers.map(({ time, from, to }) => (
        <li key={time}>
          {new Date(time).toISOString().slice(11, 19)} · {tell("node")} {from} → {tell("node")} {to}
        </li>
      ))}
    </ul>
  );
}

function Kill({ onLogin }: { onLogin: () => void }) {
  const [outcome, ...earlier] = drill.outcomes;
  const isWhole = nodes.areInStep;
  const { isRunning } = drill;
  const press = () => (operator.identity ? void drill.run() : onLogin());
  return (
    <>
      {drill.trouble ? (
        <p class="bad" role="alert">
          {drill.trouble}
        </p>
      ) : outcome && !isRunning ? (
        <Result outcome={outcome} />
      ) : (
        <p class="soft">{tell("killHelp")}</p>
      )}
      <Plot topic="drill" title={tell("ordersAnswered")} draw={drawAnswers} />
      <p class="soft">
        {tell("ordersAnswered")}
        {earlier.length > 0 && ` · ${tell("earlier")}: ${earlier.map((one) => ms(one.pauseMs)).join(", ")}`}
      </p>
      <button type="button" id="kill" disabled={isRunning || !isWhole} onClick={press}>
        {isRunning
          ? tell("running")
          : !isWhole
            ? tell("waitsForNodes")
            : operator.identity
              ? `${tell("killLeader")}: ${tell("node")} ${nodes.leader?.id}`
              : tell("adminToAct")}
      </button>
    </>
  );
}

const ms = (value: number) => `${Math.round(value)} ms`;

function Result({ outcome }: { outcome: Outcome }) {
  const { pauseMs, phases, orders, lost, doubled } = outcome;
  return (
    <div class="result" data-lost={lost} data-doubled={doubled} data-orders={orders}>
      <p>
        <b>{ms(pauseMs)}</b> {tell("pause")} · {orders} {tell("ordersWord")}, {lost} {tell("lost")}, {doubled}{" "}
        {tell("doubled")}
      </p>
      <p class="soft">
        {[
          phases.noticed !== null && `${tell("phaseNoticed")} ${ms(phases.noticed)}`,
          phases.led !== null && `${tell("phaseLed")} ${ms(phases.led)}`,
          `${tell("phaseAnswered")} ${ms(phases.answered)}`,
        ]
          .filter(Boolean)
          .join(" · ")}
      </p>
    </div>
  );
}

/** How many orders were answered in each 20 ms, from a second before the kill on. */
function drawAnswers({ context, width, height, colour }: Pen): void {
  const from = -1_000;
  const bin = 20;
  const to = Math.max(2_000, drill.now);
  const x = (time: number) => ((time - from) / (to - from)) * width;
  const counts = new Map<number, number>();
  for (const time of drill.answers) {
    const at = Math.floor(time / bin);
    counts.set(at, (counts.get(at) ?? 0) + 1);
  }
  const top = Math.sqrt(Math.max(4, ...counts.values()));
  for (const [at, count] of counts) {
    const bar = (height - 4) * (Math.sqrt(count) / top);
    context.fillStyle = colour(at < 0 ? "edge" : "buy");
    context.fillRect(x(at * bin), height - bar, Math.max(1, x(bin) - x(0) - 1), bar);
  }
  if (drill.answers.length > 0) {
    context.fillStyle = colour("sell");
    context.fillRect(x(0), 0, 1.5, height);
  }
}
