import { useState } from "preact/hooks";
import { useChanges } from "../common/changes.ts";
import { AuditPanel } from "./audit_panel.tsx";
import { clusters, type Move } from "./clusters.ts";
import { ActWindow, OperatorWindow } from "./dialogs.tsx";
import { OperatorsHead } from "./header.tsx";
import { type OpsWord, tell } from "./i18n.ts";
import { type Act, acts, operator } from "./operator.ts";

type OnAct = (act: Act | null) => void;

export function ClustersPage() {
  useChanges("settings");
  const [act, setAct] = useState<Act | null>(null);
  const [logsIn, setLogsIn] = useState(false);
  return (
    <>
      <OperatorsHead onLogin={() => setLogsIn(true)} />
      <main class="clusters">
        <MapPanel onAct={setAct} />
        <MovesPanel onAct={setAct} />
        <AuditPanel />
      </main>
      {act && <ActWindow act={act} onClose={() => setAct(null)} />}
      {logsIn && <OperatorWindow onClose={() => setLogsIn(false)} />}
    </>
  );
}

function MapPanel({ onAct }: { onAct: OnAct }) {
  useChanges("clusters", "operator");
  const { map, isAway } = clusters;
  const all = map?.clusters ?? [];
  return (
    <section id="map">
      <div role="status">
        <h1 class={isAway ? "bad" : ""}>{tell(isAway ? "coordinatorAway" : "clusters")}</h1>
      </div>
      {map && all.length === 0 && <p class="empty">{tell("noClusters")}</p>}
      <div class="cards">
        {all.map(({ cluster, nodes }) => {
          const markets = clusters.marketsOf(cluster);
          const others = all.map((one) => one.cluster).filter((name) => name !== cluster);
          const mayMove = operator.identity !== null && others.length > 0;
          return (
            <article key={cluster} data-cluster={cluster}>
              <h2>
                {tell("cluster")} {cluster}
                <span class="grow" />
                {mayMove && markets.length > 0 && (
                  <Targets
                    text={tell("moveAllTo")}
                    label={tell("moveAll")}
                    others={others}
                    onChoice={(to) => onAct(clusters.drain(cluster, to))}
                  />
                )}
              </h2>
              <ul class="members">
                {nodes.map(({ node, rest }) => (
                  <Member key={node} cluster={cluster} node={node} address={rest} />
                ))}
              </ul>
              <ul class="markets">
                {markets.length === 0 && <li class="soft">{tell("noMarket")}</li>}
                {markets.map((symbol) => (
                  <li key={symbol} data-market={symbol}>
                    <span class="grow">{symbol}</span>
                    {mayMove && !clusters.moveOf(symbol) && (
                      <Targets
                        text={tell("moveTo")}
                        label={`${tell("move")} ${symbol}`}
                        others={others}
                        onChoice={(to) => onAct(acts.move(symbol, to))}
                      />
                    )}
                  </li>
                ))}
              </ul>
            </article>
          );
        })}
      </div>
    </section>
  );
}

const ROLES: Record<string, OpsWord> = { LEADER: "leader", FOLLOWER: "follower", UNREACHABLE: "away" };

function Member({ cluster, node, address }: { cluster: string; node: number; address: string }) {
  const role = clusters.roleOf(cluster, node);
  return (
    <li data-role={role}>
      <a href={`${address}/ops`}>
        {tell("node")} {node}
      </a>
      <span class="soft grow">{address.replace(/^https?:\/\//, "")}</span>
      <b>{role === null ? "–" : tell(ROLES[role] ?? "candidate")}</b>
    </li>
  );
}

/** Asks for the cluster to which something moves. */
function Targets({
  text,
  label,
  others,
  onChoice,
}: {
  text: string;
  label: string;
  others: string[];
  onChoice: (to: string) => void;
}) {
  return (
    <select
      class="small"
      aria-label={label}
      value=""
      onChange={(event) => {
        const to = event.currentTarget.value;
        event.currentTarget.value = "";
        onChoice(to);
      }}
    >
      <option value="" disabled>
        {text}
      </option>
      {others.map((name) => (
        <option key={name}>{name}</option>
      ))}
    </select>
  );
}

function stateOf({ phase, calledOff, from, to, reason, waitsFor }: Move): string {
  if (calledOff) {
    return `${tell(phase === "SETTLED" ? "calledOff" : "goesBack")} ${from} · ${reason}`;
  }
  if (phase === "SETTLED") {
    return tell("moved");
  }
  if (waitsFor) {
    return `${tell("waits")} ${waitsFor}`;
  }
  return phase === "NAMED" ? `${tell("opened")} ${to}` : tell("copying");
}

function MovesPanel({ onAct }: { onAct: OnAct }) {
  useChanges("clusters", "operator");
  const moves = clusters.moves.toSorted(
    (a, b) => Number(a.phase === "SETTLED") - Number(b.phase === "SETTLED"),
  );
  return (
    <section id="moves">
      <h2>{tell("moves")}</h2>
      {moves.length === 0 && <p class="empty">{tell("noMoves")}</p>}
      <ul>
        {moves.map((move) => (
          <li key={move.symbol} data-move={move.symbol} data-phase={move.phase}>
            <span>{move.symbol}</span>
            <b>
              {move.from} → {move.to}
            </b>
            <span class={move.calledOff || move.waitsFor ? "warn grow" : "soft grow"}>{stateOf(move)}</span>
            {operator.identity && move.phase === "MOVING" && !move.calledOff && (
              <button type="button" class="small" onClick={() => onAct(acts.stay(move.symbol))}>
                {tell("callOff")}
              </button>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}
