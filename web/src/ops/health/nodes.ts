// Polls each node of the page's cluster twice a second. A standalone exchange counts as a cluster of one.
// A slow node is not a dead one: it keeps its last status, and does not delay the polls of the other nodes.
import { markChanged } from "../../common/changes.ts";
import { operator } from "../admin/operator.ts";
import { type Server, sleep } from "../admin/signed_request.ts";

export interface Status {
  member: number;
  role: string;
  term: number;
  leader: number;
  takesCommands: boolean;
  appliedPosition: number;
  wallNs: number;
  /** The node shows the other fields only to operators and to its internal addresses. */
  publicPart?: boolean;
  committedPosition?: number;
  digests?: [position: number, digest: string][];
  version?: string;
  members?: { id: number; rest: string }[];
}

/** What a node did in one interval. */
export interface Activity {
  bytes: number | null; // log bytes applied; null if the node did not respond
  leads: boolean;
}

export interface ClusterNode extends Server {
  id: number;
  /** Null before the first response, and while the node is unreachable. */
  status: Status | null;
  /** When the page requested that status, on the scale of performance.now(). */
  statusAt: number;
  /** When the poll in flight began, on the same scale. */
  pollingSince: number | null;
  /** Failed polls in a row. */
  failures: number;
  isUnreachable: boolean;
  isSlow: boolean;
  /** The node has shown only the public part of its status. */
  needsKey: boolean;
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
const SLOW_MS = 2_000;
const TIMEOUT_MS = 15_000;
/** A single failed poll may be only a dropped connection. */
const MAX_FAILURES = 2;

function newNode(id: number, address: string): ClusterNode {
  return {
    id,
    address,
    status: null,
    statusAt: 0,
    pollingSince: null,
    failures: 0,
    isUnreachable: false,
    isSlow: false,
    needsKey: false,
    clockOffsetMs: 0,
    minClockOffsetMs: 0,
    activity: [],
  };
}

class Nodes {
  all: ClusterNode[] = [];
  leaderChanges: LeaderChange[] = [];
  /** This address serves no node status; it may be an edge. */
  isNotANode = false;
  private previousLeader: number | null = null;

  /** Each node has responded, or has proved unreachable. */
  get hasPolled(): boolean {
    return this.all.every(({ status, isUnreachable }) => status || isUnreachable);
  }

  /** The node that accepts orders. A former leader's last status has an older term. */
  get leader(): ClusterNode | null {
    const term = Math.max(...this.all.map(({ status }) => status?.term ?? -1));
    return this.all.find(({ status }) => status?.takesCommands && status.term === term) ?? null;
  }

  /** There is a leader and all other nodes follow it, so the cluster can afford to lose a node. */
  get areInSync(): boolean {
    const leaders = this.leader?.status;
    const follows = ({ status }: ClusterNode) =>
      status?.leader === leaders?.member && status?.term === leaders?.term;
    return Boolean(leaders) && this.all.every(follows);
  }

  start(): void {
    this.all = [newNode(-1, location.origin)];
    this.poll();
    window.setInterval(() => this.poll(), INTERVAL_MS);
  }

  /** Returns the node for an admin request: the leader, or else a node that can redirect the request. */
  async findServer(): Promise<Server> {
    while (!this.leader && !this.hasPolled) {
      await sleep(50);
    }
    return this.leader ?? this.all.find(({ status }) => status) ?? newNode(-1, location.origin);
  }

  /** How many log bytes the node's engine lags behind the highest committed log position of any node. */
  lag(node: ClusterNode): number {
    // A status from a later round of polls would make the node seem to lag.
    const comparable = this.all.filter(({ statusAt }) => statusAt < node.statusAt + INTERVAL_MS / 2);
    const newest = Math.max(
      ...comparable.map(({ status }) => status?.committedPosition ?? status?.appliedPosition ?? 0),
    );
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
    const clocks = this.all
      .filter(({ status, isSlow }) => status && !isSlow)
      .map(({ clockOffsetMs }) => clockOffsetMs);
    clocks.sort((a, b) => a - b);
    return node.clockOffsetMs - (clocks[Math.floor(clocks.length / 2)] ?? 0);
  }

  private poll(): void {
    for (const node of this.all) {
      if (node.pollingSince === null) {
        void this.pollNode(node);
      } else {
        node.isSlow ||= performance.now() - node.pollingSince > SLOW_MS;
        this.addActivity(node, 0);
      }
    }
  }

  private noteLeader(): void {
    const leader = this.leader?.id ?? null;
    if (leader !== null) {
      if (this.previousLeader !== null && this.previousLeader !== leader) {
        this.leaderChanges.unshift({ time: Date.now(), from: this.previousLeader, to: leader });
        this.leaderChanges.length = Math.min(this.leaderChanges.length, MAX_LEADER_CHANGES);
      }
      this.previousLeader = leader;
    }
  }

  private async pollNode(node: ClusterNode): Promise<void> {
    const before = node.status;
    const sentAt = performance.now();
    node.pollingSince = sentAt;
    const status = await this.fetchStatus(node);
    const elapsedMs = performance.now() - sentAt;
    node.pollingSince = null;
    node.isSlow = elapsedMs > SLOW_MS;
    node.failures = status ? 0 : node.failures + 1;
    node.isUnreachable = node.failures >= (elapsedMs < TIMEOUT_MS - INTERVAL_MS ? MAX_FAILURES : 1);
    if (status) {
      node.id = status.member;
      node.status = status;
      node.statusAt = sentAt;
      node.minClockOffsetMs = status.wallNs / 1e6 - Date.now();
      node.clockOffsetMs = node.minClockOffsetMs + elapsedMs / 2;
    } else if (node.isUnreachable) {
      node.status = null;
    }
    this.addMembers();
    this.noteLeader();
    this.addActivity(
      node,
      status && before ? Math.max(0, status.appliedPosition - before.appliedPosition) : 0,
    );
  }

  private async fetchStatus(node: ClusterNode): Promise<Status | null> {
    const path = "/cluster/v1/status";
    node.needsKey ||= node.status?.publicPart === true;
    try {
      if (node.needsKey && operator.profile) {
        return JSON.parse((await operator.send("GET", path, {}, node)).text) as Status;
      }
      const response = await fetch(`${node.address}${path}`, { signal: AbortSignal.timeout(TIMEOUT_MS) });
      this.isNotANode = response.status === 404;
      return response.ok ? ((await response.json()) as Status) : null;
    } catch {
      return null;
    }
  }

  private addActivity(node: ClusterNode, bytes: number): void {
    node.activity.push({ bytes: node.isUnreachable ? null : bytes, leads: node === this.leader });
    node.activity.splice(0, node.activity.length - MAX_ACTIVITY);
    markChanged("nodes");
  }

  /** Each node lists all members. The page's own node keeps the address at which the browser reached it. */
  private addMembers(): void {
    const members = this.all.map(({ status }) => status?.members).find((list) => list && list.length > 0);
    for (const { id, rest } of members ?? []) {
      if (!this.all.some((node) => node.id === id)) {
        const address = rest.includes("://") ? rest : `${location.protocol}//${rest}`;
        this.all.push(newNode(id, address));
        this.all.sort((a, b) => a.id - b.id);
      }
    }
  }
}

export const nodes = new Nodes();
