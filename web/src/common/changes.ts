// Tracks which topics have changed since the last frame. Messages update the model; then one animation frame redraws
// the changed parts of the whole page. A hidden page gets no frames, so it draws nothing.
import { useLayoutEffect, useState } from "preact/hooks";

export type Topic =
  | "account"
  | "book"
  | "candles"
  | "clusters"
  | "connection"
  | "drill"
  | "market"
  | "metrics"
  | "nodes"
  | "operator"
  | "settings"
  | "ticker"
  | "ticket"
  | "trades";

const watchers = new Map<Topic, Set<() => void>>();
const changed = new Set<Topic>();
let frame = 0;

export function markChanged(...topics: Topic[]): void {
  for (const topic of topics) {
    changed.add(topic);
  }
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

/** Calls `watcher` in the frame after any of these topics changes. Returns a function that unsubscribes. */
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

/** Re-renders the component when any of these topics changes. */
export function useChanges(...topics: Topic[]): void {
  const [, setRenderCount] = useState(0);
  // A plain effect would run after the paint, and miss the changes until then.
  useLayoutEffect(() => watch(topics, () => setRenderCount((count) => count + 1)), []);
}
