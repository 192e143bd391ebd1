// Polls each node of the page's cluster twice a second. A standalone exchange counts as a cluster of one.
import { markChanged } from "../common/changes.ts";

export interface Status {
  member: number;
  role: string;
  term: number;
  leader: number;
  takesCommands: boolean;
  committedPosition: number;
  appliedPosition: number;
  snapshotPosition: number;
  wallNs: number;
  digests: [position: number, digest: string][];
  version?: string;
  members?: { id: number; rest: string }[];
}

/** What a node did in one interval. */
export interface Activity {
  bytes: number | null; // log bytes applied; null if the node did not respond
  leads: boolean;
}

export interface ClusterNode {
  id: number;
  address: string;
  status: Status | null;
  /** The node's clock minus this computer's, accurate to half a round trip. */
  clockOffsetMs: number;
  activity: Activity[];
}

/** A leader change that happened while this page was open. */
export interface LeaderChange {
  time: number;
  from: number;
  to: number;
}

const INTERVAL_MS = 500;
const MAX_ACTIVITY = 60;
const MAX_LEADER_CHANGES = 8;
const TIMEOUT_MS = 2_000;

class Nodes {
  all: ClusterNode[] = [];
  leaderChanges: LeaderChange[] = [];
  /** This address serves no node status; it may be an edge. */
  isNotANode = false;
  hasPolled = false;
  private previousLeader: number | null = null;

  /** The node that accepts orders. */
  get leader(): ClusterNode | null {
    return this.all.find(({ status }) => status?.takesCommands) ?? null;
  }

  /** There is a leader and all other nodes follow it, so the cluster can afford to lose a node. */
  get areInSync(): boolean {
    const leaders = this.leader?.status;
    const follows = ({ status }: ClusterNode) =>
      status?.leader === leaders?.member && status?.term === leaders?.term;
    return Boolean(leaders) && this.all.every(follows);
  }

  start(): void {
    this.all = [{ id: -1, address: location.origin, status: null, clockOffsetMs: 0, activity: [] }];
    void this.poll();
  }

  /** How many log bytes the node's engine lags behind the highest committed log position of any node. */
  lag(node: ClusterNode): number {
    const newest = Math.max(...this.all.map(({ status }) => status?.committedPosition ?? 0));
    return Math.max(0, newest - (node.status?.appliedPosition ?? 0));
  }

  /** Whether the node's digest matches the leader's at their newest common log position; null if they have none. */
  digestMatches(node: ClusterNode): boolean | null {
    const leaders = new Map(this.leader?.status?.digests ?? []);
    const common = (node.status?.digests ?? []).filter(([position]) => leaders.has(position));
    const newest = common.sort(([a], [b]) => b - a)[0];
    return newest ? leaders.get(newest[0]) === newest[1] : null;
  }

  /** The node's clock minus the median of all nodes' clocks. */
  clockSkewMs(node: ClusterNode): number {
    const clocks = this.all.filter(({ status }) => status).map(({ clockOffsetMs }) => clockOffsetMs);
    clocks.sort((a, b) => a - b);
    return node.clockOffsetMs - (clocks[Math.floor(clocks.length / 2)] ?? 0);
  }

  private async poll(): Promise<void> {
    const startedAt = performance.now();
    await Promise.all(this.all.map((node) => this.pollNode(node)));
    this.hasPolled = true;
    this.addMembers();
    const leader = this.leader?.id ?? null;
    if (leader !== null) {
      if (this.previousLeader !== null && this.previousLeader !== leader) {
        this.leaderChanges.unshift({ time: Date.now(), from: this.previousLeader, to: leader });
        this.leaderChanges.length = Math.min(this.leaderChanges.length, MAX_LEADER_CHANGES);
      }
      this.previousLeader = leader;
    }
    markChanged("nodes");
    const waited = performance.now() - startedAt;
    window.setTimeout(() => void this.poll(), Math.max(0, INTERVAL_MS - waited));
  }

  private async pollNode(node: ClusterNode): Promise<void> {
    const before = node.status;
    const sentAt = Date.now();
    try {
      const response = await fetch(`${node.address}/cluster/v1/status`, {
        signal: AbortSignal.timeout(TIMEOUT_MS),
      });
      this.isNotANode = response.status === 404;
      node.status = response.ok ? ((await response.json()) as Status) : null;
    } catch {
      node.status = null;
    }
    const { status } = node;
    if (status) {
      node.id = status.member;
      node.clockOffsetMs = status.wallNs / 1e6 - (sentAt + Date.now()) / 2;
    }
    const bytes = status
      ? Math.max(0, status.appliedPosition - (before?.appliedPosition ?? status.appliedPosition))
      : null;
    node.activity.push({ bytes, leads: status?.takesCommands ?? false });
    node.activity.splice(0, node.activity.length - MAX_ACTIVITY);
  }

  /** Each node lists all members. The page's own node keeps the address at which the browser reached it. */
  private addMembers(): void {
    const members = this.all.map(({ status }) => status?.members).find((list) => list && list.length > 0);
    for (const { id, rest } of members ?? []) {
      if (!this.all.some((node) => node.id === id)) {
        const address = rest.includes("://") ? rest : `${location.protocol}//${rest}`;
        this.all.push({ id, address, status: null, clockOffsetMs: 0, activity: [] });
        this.all.sort((a, b) => a.id - b.id);
      }
    }
  }
}

export const nodes = new Nodes();
