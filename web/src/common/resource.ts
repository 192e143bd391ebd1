// Data that a panel loads from the exchange. A value belongs to a key, such as a market or a user, and is never returned
// for another key, however late it arrives.
import { useEffect, useState } from "preact/hooks";

/** `failed`: there is no value. `stale`: the value could not be refreshed. In both states the page keeps trying. */
export type LoadState = "loading" | "ready" | "stale" | "failed";

export interface Resource<T> {
  state: LoadState;
  value: T | undefined;
  /** Why the last attempt failed. */
  error: string;
  /** Loads again now, and keeps the value meanwhile. */
  reload: () => void;
}

/** The pause after `failures` failed attempts in a row. */
export const retryDelayMs = (failures: number): number => Math.min(250 * 2 ** failures, 8_000);

/**
 * Calls `load` when `key` changes, after a failure, and every `refreshMs` while the tab is visible. A null key loads
 * nothing. The key must name everything that `load` depends on, and `load` must throw when it fails or times out.
 */
export function useResource<T>(key: string | null, load: () => Promise<T>, refreshMs = 0): Resource<T> {
  const [result, setResult] = useState<{ key: string; value: T | undefined; error: string } | null>(null);
  const [reloads, setReloads] = useState(0);
  useEffect(() => {
    setResult((old) => (old?.key === key ? old : null));
    if (key === null) {
      return;
    }
    let isCurrent = true;
    let failures = 0;
    let timer = 0;
    const schedule = (delayMs: number) => {
      timer = window.setTimeout(() => (document.hidden ? schedule(500) : void attempt()), delayMs);
    };
    const attempt = async () => {
      try {
        const value = await load();
        if (isCurrent) {
          failures = 0;
          setResult({ key, value, error: "" });
          if (refreshMs > 0) {
            schedule(refreshMs);
          }
        }
      } catch (cause) {
        if (isCurrent) {
          const error = (cause instanceof Error && cause.message) || String(cause);
          setResult((old) => ({ key, value: old?.key === key ? old.value : undefined, error }));
          schedule(retryDelayMs(++failures));
        }
      }
    };
    void attempt();
    return () => {
      isCurrent = false;
      window.clearTimeout(timer);
    };
  }, [key, reloads, refreshMs]);

  const reload = () => setReloads((count) => count + 1);
  if (result === null || result.key !== key) {
    return { state: "loading", value: undefined, error: "", reload };
  }
  const { value, error } = result;
  return { state: !error ? "ready" : value === undefined ? "failed" : "stale", value, error, reload };
}
