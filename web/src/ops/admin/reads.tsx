// Admin reads, on one server or on all clusters. A cluster that fails is reported by name.
import { useEffect, useRef } from "preact/hooks";
import { PanelState } from "../../common/panel_state.tsx";
import { type Resource, useResource } from "../../common/resource.ts";
import { operator } from "./operator.ts";
import { CLUSTER_DOWN, messageOf, RequestError } from "./signed_request.ts";
import { tAdmin } from "./texts.ts";
import type { Venue } from "./venue.ts";

export const REFRESH_MS = 3_000;

/** Like useResource, but loads only while an operator is logged in, and again after each action. */
export function useRead<T>(key: string | null, load: () => Promise<T>, refreshMs = REFRESH_MS): Resource<T> {
  const { profile, revision } = operator;
  const resource = useResource(profile && key, load, refreshMs);
  const firstRevision = useRef(revision);
  useEffect(() => {
    if (revision !== firstRevision.current) {
      resource.reload();
    }
  }, [revision]);
  return resource;
}

export interface ClusterRows<T> {
  rows: (T & { cluster: string })[];
  missing: { cluster: string; error: string }[];
}

/** The parameters that direct a request to a cluster. */
export const onCluster = (cluster: string): Record<string, string> => (cluster ? { cluster } : {});

const reasonOf = (error: unknown) =>
  error instanceof RequestError && error.code === CLUSTER_DOWN ? tAdmin("unavailable") : messageOf(error);

/** Joins the rows of all clusters. Throws if no cluster responds. */
export async function readClusters<T>(
  venue: Venue,
  load: (cluster: string) => Promise<T[]>,
): Promise<ClusterRows<T>> {
  const parts = await Promise.all(
    venue.clusters.map(
      (cluster): Promise<ClusterRows<T>> =>
        load(cluster).then(
          (rows) => ({ rows: rows.map((row) => ({ ...row, cluster })), missing: [] }),
          (error) => ({ rows: [], missing: [{ cluster, error: reasonOf(error) }] }),
        ),
    ),
  );
  const missing = parts.flatMap((part) => part.missing);
  if (missing.length > 0 && missing.length === parts.length) {
    const texts = missing.map(({ cluster, error }) =>
      cluster ? `${tAdmin("cluster")} ${cluster}: ${error}` : error,
    );
    throw new Error(texts.join(" "));
  }
  return { rows: parts.flatMap((part) => part.rows), missing };
}

export function useClusterRows<T>(
  venue: Venue,
  key: string,
  load: (cluster: string) => Promise<T[]>,
  refreshMs = REFRESH_MS,
): Resource<ClusterRows<T>> {
  return useRead(`${venue.clusters} ${key}`, () => readClusters(venue, load), refreshMs);
}

/** Whether the absence of rows means that there are none. */
export const isComplete = ({ value }: Resource<ClusterRows<unknown>>): boolean => value?.missing.length === 0;

/** A panel's state, with the server's reason, which an operator needs to see. */
export function ReadState({ of }: { of: Resource<unknown> }) {
  return (
    <>
      <PanelState state={of.state} />
      {of.error && <p class="read-error soft">{of.error}</p>}
    </>
  );
}

/** A panel's state, and the clusters that it lacks. */
export function ClustersState({ of }: { of: Resource<ClusterRows<unknown>> }) {
  return (
    <>
      <ReadState of={of} />
      {of.value?.missing.map(({ cluster, error }) => (
        <p key={cluster} class="caution" role="status" data-missing={cluster}>
          {tAdmin("cluster")} {cluster} {tAdmin("isMissing")} <span class="soft">{error}</span>
        </p>
      ))}
    </>
  );
}
