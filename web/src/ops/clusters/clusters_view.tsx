import { useChanges } from "../../common/changes.ts";
import { PanelState } from "../../common/panel_state.tsx";
import { actions, type OnAction } from "../admin/actions.ts";
import { AuditPanel } from "../admin/audit_panel.tsx";
import { operator } from "../admin/operator.ts";
import { type OpsTextKey, tOps } from "../i18n.ts";
import { clusters, type Migration } from "./clusters.ts";

export function ClustersView({ onAction }: { onAction: OnAction }) {
  return (
    <main class="clusters">
      <MapPanel onAction={onAction} />
      <MigrationsPanel onAction={onAction} />
      <AuditPanel />
    </main>
  );
}

function MapPanel({ onAction }: { onAction: OnAction }) {
  useChanges("clusters", "operator");
  const { map, states } = clusters;
  const isUnreachable = Object.values(states).every((state) => state === "stale" || state === "failed");
  const all = map?.clusters ?? [];
  return (
    <section id="map">
      <div role="status">
        <h1 class={isUnreachable ? "bad" : ""}>
          {tOps(isUnreachable ? "coordinatorUnreachable" : "clusters")}
        </h1>
      </div>
      <PanelState state={states.map === "ready" ? states.nodes : states.map} />
      {map && all.length === 0 && <p class="empty">{tOps("noClusters")}</p>}
      <div class="cards">
        {all.map(({ cluster, nodes }) => {
          const markets = clusters.listMarkets(cluster);
          const others = all.map((item) => item.cluster).filter((name) => name !== cluster);
          const canMigrate = operator.may("ADMIN") && others.length > 0;
          return (
            <article key={cluster} data-cluster={cluster}>
              <h2>
                {tOps("cluster")} {cluster}
                <span class="grow" />
                {canMigrate && markets.length > 0 && (
                  <TargetSelect
                    text={tOps("migrateAllTo")}
                    label={tOps("migrateAll")}
                    others={others}
                    onSelect={(to) => onAction(clusters.drain(cluster, to))}
                  />
                )}
              </h2>
              <ul class="members">
                {nodes.map(({ node, rest }) => (
                  <Member key={node} cluster={cluster} node={node} address={rest} />
                ))}
              </ul>
              <ul class="markets">
                {markets.length === 0 && <li class="soft">{tOps("noMarket")}</li>}
                {markets.map((symbol) => (
                  <li key={symbol} data-market={symbol}>
                    <span class="grow">{symbol}</span>
                    {canMigrate && !clusters.findMigration(symbol) && (
                      <TargetSelect
                        text={tOps("migrateTo")}
                        label={`${tOps("migrate")} ${symbol}`}
                        others={others}
                        onSelect={(to) => onAction(actions.migrate(symbol, to))}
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

const ROLES: Record<string, OpsTextKey> = {
  LEADER: "leader",
  FOLLOWER: "follower",
  UNREACHABLE: "unreachable",
};

function Member({ cluster, node, address }: { cluster: string; node: number; address: string }) {
  const role = clusters.findRole(cluster, node);
  return (
    <li data-role={role}>
      <a href={`${address}/ops`}>
        {tOps("node")} {node}
      </a>
      <span class="soft grow">{address.replace(/^https?:\/\//, "")}</span>
      <b>{role === null ? "–" : tOps(ROLES[role] ?? "candidate")}</b>
    </li>
  );
}

/** A drop-down that selects the target cluster of a migration. */
function TargetSelect({
  text,
  label,
  others,
  onSelect,
}: {
  text: string;
  label: string;
  others: string[];
  onSelect: (to: string) => void;
}) {
  return (
    <select
      class="small"
      aria-label={label}
      value=""
      onChange={(event) => {
        const to = event.currentTarget.value;
        event.currentTarget.value = "";
        onSelect(to);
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

function describe({ phase, calledOff, from, to, reason, waitsFor }: Migration): string {
  if (calledOff) {
    return `${tOps(phase === "SETTLED" ? "migrationCancelled" : "rollingBack")} ${from} · ${reason}`;
  }
  if (phase === "SETTLED") {
    return tOps("migrated");
  }
  if (waitsFor) {
    return `${tOps("waiting")} ${waitsFor}`;
  }
  return phase === "NAMED" ? `${tOps("tradingOn")} ${to}` : tOps("copying");
}

function MigrationsPanel({ onAction }: { onAction: OnAction }) {
  useChanges("clusters", "operator");
  const migrations = clusters.migrations.toSorted(
    (a, b) => Number(a.phase === "SETTLED") - Number(b.phase === "SETTLED"),
  );
  return (
    <section id="migrations">
      <h2>{tOps("migrations")}</h2>
      <PanelState state={clusters.states.moves} />
      {clusters.states.moves === "ready" && migrations.length === 0 && (
        <p class="empty">{tOps("noMigrations")}</p>
      )}
      <ul>
        {migrations.map((migration) => (
          <li key={migration.symbol} data-migration={migration.symbol} data-phase={migration.phase}>
            <span>{migration.symbol}</span>
            <b>
              {migration.from} → {migration.to}
            </b>
            <span class={migration.calledOff || migration.waitsFor ? "warn grow" : "soft grow"}>
              {describe(migration)}
            </span>
            {operator.may("ADMIN") && migration.phase === "MOVING" && !migration.calledOff && (
              <button
                type="button"
                class="small"
                onClick={() => onAction(actions.cancelMigration(migration.symbol))}
              >
                {tOps("cancelMigration")}
              </button>
            )}
          </li>
        ))}
      </ul>
    </section>
  );
}
