// What the page can reach: a single exchange, one cluster of several, or all clusters through a Coordinator.
import { COORDINATOR_API, NODE_API, operator } from "./operator.ts";
import { isRejection, parseReply, type Server, send } from "./signed_request.ts";

export interface Venue {
  scope: "single" | "oneCluster" | "allClusters";
  api: string;
  /** A single exchange is one cluster with an empty name. */
  clusters: string[];
  /** The partition map's symbols; empty without a Coordinator. */
  placements: { symbol: string; symbolId: number; cluster: string }[];
}

let mayEmbedCoordinator = true;

export async function loadVenue(): Promise<Venue> {
  const cluster = operator.profile?.cluster ?? "";
  const isNode = operator.api === NODE_API;
  if (!isNode || (cluster && mayEmbedCoordinator)) {
    try {
      const map = parseReply<{ clusters: { cluster: string }[]; symbols: Venue["placements"] }>(
        await send(`${COORDINATOR_API}/map`),
      );
      const clusters = map.clusters.map((item) => item.cluster);
      return { scope: "allClusters", api: COORDINATOR_API, clusters, placements: map.symbols };
    } catch (error) {
      if (!isNode || !isRejection(error) || error.status !== 404) {
        throw error;
      }
      mayEmbedCoordinator = false;
    }
  }
  return { scope: cluster ? "oneCluster" : "single", api: NODE_API, clusters: [cluster], placements: [] };
}

const CLOCK_MAX_AGE_MS = 60_000;
let clock = { readAt: 0, minOffsetMs: 0 };

/** Returns the Coordinator that serves this page. */
export async function findCoordinator(): Promise<Server> {
  if (Math.abs(Date.now() - clock.readAt) > CLOCK_MAX_AGE_MS) {
    const { serverTime } = parseReply<{ serverTime: number }>(await send(`${COORDINATOR_API}/exchangeInfo`));
    clock = { readAt: Date.now(), minOffsetMs: serverTime - Date.now() };
  }
  return { address: location.origin, minClockOffsetMs: clock.minOffsetMs };
}
