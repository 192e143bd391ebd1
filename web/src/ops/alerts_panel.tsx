import { useChanges } from "../common/changes.ts";
import { bytes, roomNow, rulesNow } from "./alerts.ts";
import { type OpsWord, tell } from "./i18n.ts";

const SHOWN_ROOMS = 5;

export function AlertsPanel() {
  useChanges("measures", "nodes");
  const rules = rulesNow();
  const firing = rules.filter(({ fires }) => fires).length;
  return (
    <section id="alerts">
      <h2>
        {tell("alerts")} {firing > 0 && <span class="warn">{`${firing} ${tell("firing")}`}</span>}
      </h2>
      <ul>
        {rules.map(({ word, help, value, limit, fires }) => (
          <li key={word} class={fires ? "fires" : value === null ? "unknown" : ""}>
            <i aria-hidden="true" />
            <span>
              {tell(word)}
              {fires && <small>{tell(help)}</small>}
            </span>
            <b>{value ?? tell("notMeasured")}</b>
            <span class="soft">{limit}</span>
          </li>
        ))}
      </ul>
      <h2 class="top">{tell("room")}</h2>
      <ul class="rooms">
        {roomNow()
          .slice(0, SHOWN_ROOMS)
          .map(({ name, used, size, isBytes }) => (
            <li key={name}>
              <span>{tell(name as OpsWord)}</span>
              <progress max={size} value={used} aria-label={tell(name as OpsWord)} />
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
