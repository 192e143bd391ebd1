import { useChanges } from "../../common/changes.ts";
import { type Action, actions } from "../admin/actions.ts";
import { operator } from "../admin/operator.ts";
import { tOps } from "../i18n.ts";
import { bytes } from "./alerts.ts";
import { type ClusterNode, nodes } from "./nodes.ts";
import { Plot, type Surface } from "./plot.tsx";

const NEGLIGIBLE_LAG = 65_536; // log bytes by which the status responses of in-sync nodes may differ

export function NodesPanel({ onAction }: { onAction: (action: Action) => void }) {
  useChanges("nodes", "operator");
  const isCluster = nodes.all.length > 1;
  return (
    <section id="nodes">
      <h2>
        {tOps("nodes")}
        <span class="grow" />
        {operator.may("ADMIN") && isCluster && (
          <>
            <button type="button" class="small" onClick={() => onAction(actions.snapshot())}>
              {tOps("snapshot")}
            </button>
            <button type="button" class="small" id="step-down" onClick={() => onAction(actions.stepDown())}>
              {tOps("stepDown")}
            </button>
          </>
        )}
      </h2>
      <div class="node heads">
        <span>{tOps("node")}</span>
        <span>{tOps("role")}</span>
        <span>{tOps("log30")}</span>
        <span>{tOps("lag")}</span>
        <span>{tOps("state")}</span>
        <span>{tOps("clock")}</span>
      </div>
      {nodes.all.map((node) => (
        <Row key={node.address} node={node} />
      ))}
    </section>
  );
}

function Row({ node }: { node: ClusterNode }) {
  const role =
    node === nodes.leader
      ? "leader"
      : node.status
        ? "follower"
        : node.isUnreachable
          ? "unreachable"
          : "unknown";
  // A late status says nothing about the node's lag or clock.
  const status = node.isSlow ? null : node.status;
  const digestMatches = nodes.digestMatches(node);
  const lag = nodes.lag(node);
  const clock = nodes.clockSkewMs(node);
  return (
    <div class="node" data-role={role}>
      <span>
        <a href={`${node.address}/ops`}>
          {tOps("node")} {Math.max(0, node.id)}
        </a>
        <small class="soft">{new URL(node.address).host}</small>
      </span>
      <b>
        {tOps(role)}
        {node.status && node.isSlow && <small>{tOps("slow")}</small>}
      </b>
      <Plot topic="nodes" title={tOps("log30")} draw={(surface) => drawActivity(surface, node)} />
      <span>{status ? (lag < NEGLIGIBLE_LAG ? "0" : bytes(lag)) : "–"}</span>
      <span class={digestMatches === false ? "bad" : ""}>
        {!status || digestMatches === null ? "–" : tOps(digestMatches ? "same" : "differs")}
      </span>
      <span>{status ? `${clock < 0 ? "−" : "+"}${Math.abs(clock).toFixed(0)} ms` : "–"}</span>
    </div>
  );
}

/** Draws one bar per half second, on the same scale for all nodes. */
function drawActivity({ context, width, height, colour }: Surface, { activity }: ClusterNode): void {
  const max = 60;
  const step = width / max;
  const top = Math.max(
    1,
    ...nodes.all.flatMap((item) => item.activity.map(({ bytes: count }) => count ?? 0)),
  );
  for (const [index, { bytes: count, leads }] of activity.entries()) {
    const x = width - (activity.length - index) * step;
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
