import { useChanges } from "../../common/changes.ts";
import { PanelState } from "../../common/panel_state.tsx";
import { type OpsTextKey, tOps } from "../i18n.ts";
import { bytes, currentAlerts, currentCapacity } from "./alerts.ts";
import { metrics } from "./metrics.ts";

const MAX_RESOURCES = 5;

export function MetricsState() {
  return metrics.needsLogin ? <p class="soft">{tOps("adminToSee")}</p> : <PanelState state={metrics.state} />;
}

export function AlertsPanel() {
  useChanges("metrics", "nodes", "operator");
  const alerts = currentAlerts();
  const firing = alerts.filter(({ fires }) => fires).length;
  return (
    <section id="alerts">
      <h2>
        {tOps("alerts")} {firing > 0 && <span class="warn">{`${firing} ${tOps("firing")}`}</span>}
      </h2>
      <MetricsState />
      <ul>
        {alerts.map(({ textKey, help, value, limit, fires }) => (
          <li key={textKey} class={fires ? "fires" : value === null ? "unknown" : ""}>
            <i aria-hidden="true" />
            <span>
              {tOps(textKey)}
              {fires && <small>{tOps(help)}</small>}
            </span>
            <b>{value ?? tOps("notMeasured")}</b>
            <span class="soft">{limit}</span>
          </li>
        ))}
      </ul>
      <h2 class="top">{tOps("capacity")}</h2>
      <ul class="capacity">
        {currentCapacity()
          .slice(0, MAX_RESOURCES)
          .map(({ name, used, size, isBytes }) => (
            <li key={name}>
              <span>{tOps(name as OpsTextKey)}</span>
              <progress max={size} value={used} aria-label={tOps(name as OpsTextKey)} />
              <span class="soft">
                {isBytes
                  ? `${bytes(used)} / ${bytes(size)}`
                  : `${used.toLocaleString("en")} / ${size.toLocaleString("en")}`}
              </span>
            </li>
          ))}
      </ul>
    </section>
  );
}
