import { useChanges } from "../common/changes.ts";
import { bytes } from "./alerts.ts";
import { tell } from "./i18n.ts";
import { type ClusterNode, nodes } from "./nodes.ts";
import { type Act, acts, operator } from "./operator.ts";
import { type Pen, Plot } from "./plot.tsx";

const NEAR = 65_536; // bytes of the log between two answers of nodes that are in step

export function NodesPanel({ onAct }: { onAct: (act: Act) => void }) {
  useChanges("nodes", "operator");
  const isCluster = nodes.all.length > 1;
  return (
    <section id="nodes">
      <h2>
        {tell("nodes")}
        <span class="grow" />
        {operator.identity && isCluster && (
          <>
            <button type="button" class="small" onClick={() => onAct(acts.snapshot())}>
              {tell("snapshot")}
            </button>
            <button type="button" class="small" id="hand-over" onClick={() => onAct(acts.stepDown())}>
              {tell("handOver")}
            </button>
          </>
        )}
      </h2>
      <div class="node heads">
        <span>{tell("node")}</span>
        <span>{tell("role")}</span>
        <span>{tell("log30")}</span>
        <span>{tell("behind")}</span>
        <span>{tell("state")}</span>
        <span>{tell("clock")}</span>
      </div>
      {nodes.all.map((node) => (
        <Row key={node.address} node={node} />
      ))}
    </section>
  );
}

function Row({ node }: { node: ClusterNode }) {
  const { status } = node;
  const agrees = nodes.agrees(node);
  const lag = nodes.lag(node);
  const clock = nodes.clockOffMs(node);
  return (
    <div class="node" data-role={status?.takesCommands ? "leader" : status ? "follower" : "away"}>
      <span>
        <a href={`${node.address}/ops`}>
          {tell("node")} {Math.max(0, node.id)}
        </a>
        <small class="soft">{new URL(node.address).host}</small>
      </span>
      <b>{status ? tell(status.takesCommands ? "leader" : "follower") : tell("away")}</b>
      <Plot topic="nodes" title={tell("log30")} draw={(pen) => drawBeats(pen, node)} />
      <span>{status ? (lag < NEAR ? "0" : bytes(lag)) : "–"}</span>
      <span class={agrees === false ? "bad" : ""}>
        {!status || agrees === null ? "–" : tell(agrees ? "same" : "differs")}
      </span>
      <span>{status ? `${clock < 0 ? "−" : "+"}${Math.abs(clock).toFixed(0)} ms` : "–"}</span>
    </div>
  );
}

/** One bar for each half second. The same work has the same height on all nodes. */
function drawBeats({ context, width, height, colour }: Pen, { beats }: ClusterNode): void {
  const most = 60;
  const step = width / most;
  const top = Math.max(1, ...nodes.all.flatMap((one) => one.beats.map(({ bytes: count }) => count ?? 0)));
  for (const [at, { bytes: count, leads }] of beats.entries()) {
    const x = width - (beats.length - at) * step;
    if (count === null) {
      context.fillStyle = colour("sell");
      context.fillRect(x, height / 2, step, 1.5);
    } else {
      const bar = Math.max(2, (height - 6) * Math.sqrt(count / top));
      context.fillStyle = colour(leads ? "buy" : "edge");
      context.fillRect(x, (height - bar) / 2, Math.max(1, step - 2), bar);
    }
  }
}
