import { useEffect, useRef, useState } from "preact/hooks";
import { account } from "../account/account.ts";
import { PanelState } from "../common/panel_state.tsx";
import { saveFile } from "./export.tsx";
import { Form } from "./form.tsx";
import type { Funds } from "./funds.ts";
import { Facts, Panel } from "./layout.tsx";
import { Refused } from "./requests.ts";
import { collectStatement } from "./statement.ts";
import { tw } from "./texts.ts";

const DAY_MS = 86_400_000;
const PERIODS = [
  ["week", 7],
  ["month", 30],
  ["quarter", 90],
  ["year", 365],
] as const;
const COLOURS = {
  exporting: "soft",
  exportRetrying: "warn",
  exported: "buy",
  exportIncomplete: "warn",
  exportFailed: "sell",
};

function lastDays(days: number): { first: string; last: string } {
  const date = (daysAgo: number) => new Date(account.now() - daysAgo * DAY_MS).toISOString().slice(0, 10);
  return { first: date(days - 1), last: date(0) };
}

export function StatementView({ funds: { spot } }: { funds: Funds }) {
  const [{ first, last }, setPeriod] = useState(lastDays(30));
  const [status, setStatus] = useState<[state: keyof typeof COLOURS, detail: number | string] | null>(null);
  const running = useRef<AbortController | null>(null);
  useEffect(() => () => running.current?.abort(), []);
  const clusters = spot.value?.clusters ?? [];
  const download = async () => {
    running.current = new AbortController();
    const { signal } = running.current;
    const period = { startTime: Date.parse(first), endTime: Date.parse(last) + DAY_MS };
    try {
      const statement = await collectStatement(period, clusters, signal, (rows, isRetrying) =>
        setStatus([isRetrying ? "exportRetrying" : "exporting", rows]),
      );
      const suffix = statement.isComplete ? "" : "-incomplete";
      saveFile(
        `statement-${spot.value?.accountId}-${first}-${last}${suffix}.csv`,
        "text/csv",
        statement.parts,
      );
      setStatus([statement.isComplete ? "exported" : "exportIncomplete", statement.rows]);
    } catch (error) {
      setStatus(signal.aborted ? null : ["exportFailed", error instanceof Refused ? error.message : ""]);
    }
  };
  const cancel = () => {
    running.current?.abort();
    setStatus(null);
  };
  return (
    <Panel id="statement-form" title="statement">
      <div class="column">
        <p class="soft">{tw("statementHelp")}</p>
        <PanelState {...spot} />
        <Form action="downloadCsv" isReady={!!spot.value} onSubmit={download}>
          <div class="buttons">
            {PERIODS.map(([name, days]) => (
              <button
                key={name}
                type="button"
                class="secondary"
                aria-pressed={first === lastDays(days).first && last === lastDays(days).last}
                onClick={() => setPeriod(lastDays(days))}
              >
                {tw(name)}
              </button>
            ))}
          </div>
          <div class="pair">
            <label>
              {tw("firstDay")}
              <input
                id="first-day"
                type="date"
                required
                min="1970-01-01"
                max={last}
                value={first}
                onInput={(event) => setPeriod({ first: event.currentTarget.value, last })}
              />
            </label>
            <label>
              {tw("lastDay")}
              <input
                id="last-day"
                type="date"
                required
                max={lastDays(1).last}
                value={last}
                onInput={(event) => setPeriod({ first, last: event.currentTarget.value })}
              />
            </label>
          </div>
          <Facts
            facts={[
              ["accountId", spot.value?.accountId],
              ["clusters", clusters.join(", ")],
            ]}
          />
        </Form>
        {status && (
          <p role="status" class={`outcome ${COLOURS[status[0]]}`}>
            {tw(status[0])} {status[1].toLocaleString("en")}
            {(status[0] === "exporting" || status[0] === "exportRetrying") && (
              <button type="button" class="action" onClick={cancel}>
                {tw("cancel")}
              </button>
            )}
          </p>
        )}
      </div>
    </Panel>
  );
}
