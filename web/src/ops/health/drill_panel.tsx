import { useEffect } from "preact/hooks";
import { useChanges } from "../../common/changes.ts";
import { operator } from "../admin/operator.ts";
import { tOps } from "../i18n.ts";
import { drill, type Outcome } from "./drill.ts";
import { nodes } from "./nodes.ts";
import { Plot, type Surface } from "./plot.tsx";

/** Lists leader changes. In a --dev cluster, offers the failover drill instead. */
export function DrillPanel({ onLogin }: { onLogin: () => void }) {
  useChanges("drill", "nodes", "operator");
  const isCluster = nodes.all.length > 1;
  useEffect(() => {
    if (isCluster) {
      void drill.start();
    }
  }, [isCluster, operator.profile === null]);
  const isAvailable = drill.isAvailable && (!operator.profile || operator.may("ADMIN"));
  return (
    <section id="drill">
      <h2>
        {tOps(isAvailable ? "killLeader" : "leaderChanges")}
        <span class="grow" />
        {isAvailable && <span class="soft">--dev</span>}
      </h2>
      {isAvailable ? <Kill onLogin={onLogin} /> : <LeaderChanges />}
    </section>
  );
}

function LeaderChanges() {
  return nodes.leaderChanges.length === 0 ? (
    <p class="soft">{tOps("noLeaderChanges")}</p>
  ) : (
    <ul>
      {nodes.leaderChanges.map(({ time, from, to }) => (
        <li key={time}>
          {new Date(time).toISOString().slice(11, 19)} · {tOps("node")} {from} → {tOps("node")} {to}
        </li>
      ))}
    </ul>
  );
}

function Kill({ onLogin }: { onLogin: () => void }) {
  const [outcome, ...earlier] = drill.outcomes;
  const isHealthy = nodes.areInSync;
  const { isRunning } = drill;
  const press = () => (operator.profile ? void drill.run() : onLogin());
  return (
    <>
      {drill.error ? (
        <p class="bad" role="alert">
          {tOps("drillAborted")} {drill.error}
        </p>
      ) : outcome && !isRunning ? (
        <Result outcome={outcome} />
      ) : (
        <p class="soft">{tOps("killHelp")}</p>
      )}
      <Plot topic="drill" title={tOps("ordersAcknowledged")} draw={drawAcks} />
      <p class="soft">
        {tOps("ordersAcknowledged")}
        {earlier.length > 0 && ` · ${tOps("earlier")}: ${earlier.map((item) => ms(item.pauseMs)).join(", ")}`}
      </p>
      <button type="button" id="kill" disabled={isRunning || !isHealthy} onClick={press}>
        {isRunning
          ? tOps("running")
          : !isHealthy
            ? tOps("waitingForNodes")
            : operator.profile
              ? `${tOps("killLeader")}: ${tOps("node")} ${nodes.leader?.id}`
              : tOps("adminToAct")}
      </button>
    </>
  );
}

const ms = (value: number) => `${Math.round(value)} ms`;

function Result({ outcome }: { outcome: Outcome }) {
  const { pauseMs, phases, orders, lost, duplicated } = outcome;
  const hasPassed = lost === 0 && duplicated === 0;
  return (
    <div class="result" data-lost={lost} data-duplicated={duplicated} data-orders={orders}>
      <p>
        <b>{ms(pauseMs)}</b> {tOps("pause")} · {orders} {tOps("ordersUnit")}, {lost} {tOps("lost")},{" "}
        {duplicated} {tOps("duplicated")}
      </p>
      <p class={hasPassed ? "verdict buy" : "verdict bad"} role="status">
        {tOps(hasPassed ? "drillPassed" : "drillFailed")}
      </p>
      <p class="soft">
        {[
          phases.disconnected !== null && `${tOps("phaseDisconnected")} ${ms(phases.disconnected)}`,
          phases.elected !== null && `${tOps("phaseElected")} ${ms(phases.elected)}`,
          `${tOps("phaseAcknowledged")} ${ms(phases.acknowledged)}`,
        ]
          .filter(Boolean)
          .join(" · ")}
      </p>
    </div>
  );
}

/** Plots the orders acknowledged per 20 ms, starting one second before the kill. */
function drawAcks({ context, width, height, colour }: Surface): void {
  const from = -1_000;
  const bin = 20;
  const to = Math.max(2_000, drill.now);
  const x = (time: number) => ((time - from) / (to - from)) * width;
  const counts = new Map<number, number>();
  for (const time of drill.ackTimes) {
    const slot = Math.floor(time / bin);
    counts.set(slot, (counts.get(slot) ?? 0) + 1);
  }
  const top = Math.sqrt(Math.max(4, ...counts.values()));
  for (const [slot, count] of counts) {
    const bar = (height - 4) * (Math.sqrt(count) / top);
    context.fillStyle = colour(slot < 0 ? "edge" : "buy");
    context.fillRect(x(slot * bin), height - bar, Math.max(1, x(bin) - x(0) - 1), bar);
  }
  if (drill.ackTimes.length > 0) {
    context.fillStyle = colour("sell");
    context.fillRect(x(0), 0, 1.5, height);
  }
}
