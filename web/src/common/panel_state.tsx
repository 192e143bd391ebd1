import "./panel_state.css";
import type { LoadState } from "./resource.ts";
import { defineTexts } from "./texts.ts";

const tState = defineTexts({
  loading: ["Loading…", "加载中…"],
  stale: ["Out of date. Retrying…", "数据已过时，正在重试…"],
  failed: ["Could not load. Retrying…", "加载失败，正在重试…"],
});

/** Says why a panel's data is missing or old. Shows nothing once the data is ready. */
export function PanelState({ state, error }: { state: LoadState; error?: string }) {
  return state === "ready" ? null : (
    <p class="panel-state" role="status" data-load={state} title={error}>
      {tState(state)}
    </p>
  );
}
