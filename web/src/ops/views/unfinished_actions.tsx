import { formatDateTime } from "../../common/time.ts";
import { describeAction } from "../admin/audit_panel.tsx";
import { COORDINATOR_API, operator } from "../admin/operator.ts";
import { ReadState, useRead } from "../admin/reads.tsx";
import { type Delivery, describeUndone } from "../admin/run_action.ts";
import { tView } from "./texts.ts";
import { Panel, Table } from "./view.tsx";

interface QueuedAction {
  act: string;
  number: number;
  time: number;
  parameters: Record<string, string>;
  clusters: Delivery[];
}

const FAILURE_SHOWN_MS = 24 * 3_600_000;

/** Returns the pending actions, and the recent failures that nobody has repeated: a cluster may reject an action late. */
async function loadUnfinished(): Promise<QueuedAction[]> {
  const list = async (all: boolean) =>
    (await operator.read<{ actions: QueuedAction[] }>(`${COORDINATOR_API}/actions`, { all })).actions;
  const [pending, recent] = await Promise.all([list(false), list(true)]);
  const inOrder = [...pending, ...recent.filter(({ time }) => Date.now() - time < FAILURE_SHOWN_MS)].sort(
    (a, b) => a.number - b.number,
  );
  const latest = new Map(inOrder.map((action) => [describeAction(action), action]));
  return [...latest.values()]
    .filter((action) => describeUndone(action).length > 0)
    .sort((a, b) => a.number - b.number);
}

/** Lists the actions of all operators that have not taken effect on every cluster. */
export function UnfinishedActions() {
  const actions = useRead("actions", loadUnfinished);
  if (!actions.error && !actions.value?.length) {
    return null;
  }
  return (
    <Panel id="unfinished" title={tView("unfinished")}>
      <ReadState of={actions} />
      <Table
        rows={actions.value}
        empty={false}
        columns={[
          ["time", (row) => formatDateTime(row.time)],
          ["action", describeAction, "long"],
          ["status", (row) => describeUndone(row).join(" "), "long"],
        ]}
      />
    </Panel>
  );
}
