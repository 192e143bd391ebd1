import { tOps } from "../i18n.ts";
import { operator } from "./operator.ts";
import { ReadState, useRead } from "./reads.tsx";

interface AuditLine {
  number: number;
  time: string;
  kind: string;
  act?: string;
  parameters?: Record<string, string>;
  intent?: number;
}

const SIGNING_PARAMETERS = ["nonce", "recvWindow"];

export function describeAction({ act, parameters = {} }: Pick<AuditLine, "act" | "parameters">): string {
  const shown = Object.entries(parameters).filter(([name]) => !SIGNING_PARAMETERS.includes(name));
  return [act, ...shown.map(([name, value]) => `${name}=${value}`)].join(" ");
}

export function AuditPanel() {
  const audit = useRead("audit", () => operator.read<AuditLine[]>(`${operator.api}/audit`, { limit: 40 }));
  const lines = audit.value?.toReversed() ?? [];
  // A later line holds the result of an INTENT line.
  const outcomeOf = (line: AuditLine) => (lines.find(({ intent }) => intent === line.number) ?? line).kind;
  return (
    <section id="audit">
      <h2>{tOps("audit")}</h2>
      {operator.profile ? <ReadState of={audit} /> : <p class="empty">{tOps("adminToSee")}</p>}
      {audit.value?.length === 0 && <p class="empty">{tOps("noAudit")}</p>}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the list */}
      <ul tabIndex={0}>
        {lines
          .filter(({ act }) => act)
          .map((line) => (
            <li key={line.number}>
              <time class="soft" dateTime={line.time}>
                {line.time.slice(11, 19)}
              </time>
              <span title={describeAction(line)}>{describeAction(line)}</span>
              <span class={outcomeOf(line) === "DONE" ? "soft" : "warn"}>{outcomeOf(line)}</span>
            </li>
          ))}
      </ul>
    </section>
  );
}
