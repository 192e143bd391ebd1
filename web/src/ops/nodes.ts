// The nodes of the page's cluster, each asked twice a second. A lone exchange is a cluster of one.
import { change } from "../common/changes.ts";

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
export interface Beat {
  bytes: number | null; // of the log; null: it did not answer
  leads: boolean;
}

export interface ClusterNode {
  id: number;
  address: string;
  status: Status | null;
  /** Its clock minus this computer's, accurate to half a round trip. */
  clockMs: number;
  beats: Beat[];
}

/** The lead went to another node while this page was open. */
export interface Handover {
  time: number;
  from: number;
  to: number;
}

const INTERVAL_MS = 500;
const KEPT_BEATS = 60;
const KEPT_HANDOVERS = 8;
const PATIENCE_MS = 2_000;

class Nodes {
  all: ClusterNode[] = [];
  handovers: Handover[] = [];
  /** Nothing at this address reports a node's state, for example an edge. */
  isElsewhere = false;
  hasAsked = false;
  private ledBefore: number | null = null;

  /** The node that takes orders. */
  get leader(): ClusterNode | null {
    return this.all.find(({ status }) => status?.takesCommands) ?? null;
  }

  /** A node leads, and all others follow it: the cluster can lose a node. */
  get areInStep(): boolean {
    const leaders = this.leader?.status;
    const follows = ({ status }: ClusterNode) =>
      status?.leader === leaders?.member && status?.term === leaders?.term;
    return Boolean(leaders) && this.all.every(follows);
  }

  start(): void {
    this.all = [{ id: -1, address: location.origin, status: null, clockMs: 0, beats: [] }];
    void this.ask();
  }

  /** How far its engine is behind the newest position that any node reports, in bytes of the log. */
  lag(node: ClusterNode): number {
    const newest = Math.max(...this.all.map(({ status }) => status?.committedPosition ?? 0));
    return Math.max(0, newest - (node.status?.appliedPosition ?? 0));
  }

  /** Whether the node's state equals the leader's at the newest position that both report. Null: there is none. */
  agrees(node: ClusterNode): boolean | null {
    const leaders = new Map(this.leader?.status?.digests ?? []);
    const common = (node.status?.digests ?? []).filter(([position]) => leaders.has(position));
    const newest = common.sort(([a], [b]) => b - a)[0];
    return newest ? leaders.get(newest[0]) === newest[1] : null;
  }

  /** The node's clock minus the middle one of all clocks. */
  clockOffMs(node: ClusterNode): number {
    const clocks = this.all.filter(({ status }) => status).map(({ clockMs }) => clockMs);
    clocks.sort((a, b) => a - b);
    return node.clockMs - (clocks[Math.floor(clocks.length / 2)] ?? 0);
  }

  private async ask(): Promise<void> {
    const began = performance.now();
    await Promise.all(this.all.map((node) => this.askOne(node)));
    this.hasAsked = true;
    this.takeMembers();
    const leader = this.leader?.id ?? null;
    if (leader !== null) {
      if (this.ledBefore !== null && this.ledBefore !== leader) {
        this.handovers.unshift({ time: Date.now(), from: this.ledBefore, to: leader });
        this.handovers.length = Math.min(this.handovers.length, KEPT_HANDOVERS);
      }
      this.ledBefore = leader;
    }
    change("nodes");
    const waited = performance.now() - began;
    window.setTimeout(() => void this.ask(), Math.max(0, INTERVAL_MS - waited));
  }

  private async askOne(node: ClusterNode): Promise<void> {
    const before = node.status;
    const asked = Date.now();
    try {
      const answer = await fetch(`${node.address}/cluster/v1/status`, {
        signal: AbortSignal.timeout(PATIENCE_MS),
      });
      this.isElsewhere = answer.status === 404;
      node.status = answer.ok ? ((await answer.json()) as Status) : null;
    } catch {
      node.status = null;
    }
    const { status } = node;
    if (status) {
      node.id = status.member;
      node.clockMs = status.wallNs / 1e6 - (asked + Date.now()) / 2;
    }
    const bytes = status
      ? Math.max(0, status.appliedPosition - (before?.appliedPosition ?? status.appliedPosition))
      : null;
    node.beats.push({ bytes, leads: status?.takesCommands ?? false });
    node.beats.splice(0, node.beats.length - KEPT_BEATS);
  }

  /** Each node lists all members. The page's own node stays at the address that the browser has reached. */
  private takeMembers(): void {
    const members = this.all.map(({ status }) => status?.members).find((list) => list && list.length > 0);
    for (const { id, rest } of members ?? []) {
      if (!this.all.some((node) => node.id === id)) {
        const address = rest.includes("://") ? rest : `${location.protocol}//${rest}`;
        this.all.push({ id, address, status: null, clockMs: 0, beats: [] });
        this.all.sort((a, b) => a.id - b.id);
      }
    }
  }
}

export const nodes = new Nodes();
