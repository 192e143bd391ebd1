// What has changed since the last frame. Messages change the model; one animation frame for the whole page
// then draws what has changed. A hidden page gets no frames, so it draws nothing.
import { useEffect, useState } from "preact/hooks";

export type Topic =
  | "account"
  | "book"
  | "clusters"
  | "connection"
  | "drill"
  | "market"
  | "measures"
  | "nodes"
  | "operator"
  | "settings"
  | "ticker"
  | "ticket"
  | "trades";

const watchers = new Map<Topic, Set<() => void>>();
const changed = new Set<Topic>();
let frame = 0;

export function change(topic: Topic): void {
  changed.add(topic);
  if (frame === 0) {
    frame = requestAnimationFrame(draw);
  }
}

function draw(): void {
  frame = 0;
  const run = new Set<() => void>();
  for (const topic of changed) {
    for (const watcher of watchers.get(topic) ?? []) {
      run.add(watcher);
    }
  }
  changed.clear();
  for (const watcher of run) {
    watcher();
  }
}

/** Calls `watcher` in the frame after a change of these topics. Returns the function that ends this. */
export function watch(topics: readonly Topic[], watcher: () => void): () => void {
  for (const topic of topics) {
    const all = watchers.get(topic) ?? new Set();
    watchers.set(topic, all.add(watcher));
  }
  return () => {
    for (const topic of topics) {
      watchers.get(topic)?.delete(watcher);
    }
  };
}

/** Draws the component again after a change of these topics. */
export function useChanges(...topics: Topic[]): void {
  const [, again] = useState(0);
  useEffect(() => watch(topics, () => again((count) => count + 1)), []);
}
