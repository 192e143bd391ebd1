import type { Resource } from "../../common/resource.ts";
import type { OnAction } from "../admin/actions.ts";
import { AllMarketsButtons, type Market, MarketButtons } from "../admin/market_buttons.tsx";
import { NODE_API, operator } from "../admin/operator.ts";
import { ReadState } from "../admin/reads.tsx";
import { tOps } from "../i18n.ts";

/** The markets of this node's own cluster. */
export function MarketsPanel({ markets, onAction }: { markets: Resource<Market[]>; onAction: OnAction }) {
  return (
    <section id="markets">
      <h2>
        {tOps("markets")}
        <span class="grow" />
        <AllMarketsButtons api={NODE_API} markets={markets.value ?? []} onAction={onAction} />
      </h2>
      {operator.profile ? <ReadState of={markets} /> : <p class="empty">{tOps("adminToSee")}</p>}
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: the keyboard must be able to scroll the list */}
      <ul tabIndex={0}>
        {markets.value?.map((market) => (
          <li key={market.symbol} data-status={market.status}>
            <span>{market.symbol}</span>
            <b>{tOps(market.status)}</b>
            <MarketButtons api={NODE_API} market={market} onAction={onAction} />
          </li>
        ))}
      </ul>
    </section>
  );
}
