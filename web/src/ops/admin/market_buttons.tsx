// The kill switches, for operators with the RISK role.
import { tOps } from "../i18n.ts";
import { actions, type OnAction } from "./actions.ts";
import { operator } from "./operator.ts";

export interface Market {
  symbol: string;
  symbolId: number;
  status: "TRADING" | "POST_ONLY" | "CANCEL_ONLY" | "HALT" | "CLOSED" | "AUCTION";
  /** When a spot market was or will be delisted. */
  delistTime?: number;
  priceScale: number;
  quantityScale: number;
  tickSize: string;
  stepSize: string;
  minNotional: string;
  makerFee: string;
  takerFee: string;
}

export const isDelisted = ({ status, delistTime }: Market): boolean =>
  status === "CLOSED" && delistTime !== undefined && delistTime <= Date.now();

interface Props {
  api: string;
  onAction: OnAction;
}

export function AllMarketsButtons({ api, onAction, markets }: Props & { markets: Market[] }) {
  return (
    operator.may("RISK") && (
      <>
        {markets.some(({ status }) => status === "HALT") && (
          <button type="button" class="small" onClick={() => onAction(actions.resumeAll(api))}>
            {tOps("resumeAll")}
          </button>
        )}
        <button type="button" class="small" id="halt-all" onClick={() => onAction(actions.haltAll(api))}>
          {tOps("haltAll")}
        </button>
      </>
    )
  );
}

export function MarketButtons({ api, onAction, market }: Props & { market: Market }) {
  const { symbol, status } = market;
  const button = (text: string, to: "TRADING" | "CANCEL_ONLY" | "HALT") => (
    <button type="button" class="small" onClick={() => onAction(actions.market(api, symbol, to))}>
      {text}
    </button>
  );
  return (
    operator.may("RISK") &&
    !isDelisted(market) && (
      <>
        {status === "TRADING" ? button(tOps("cancelOnly"), "CANCEL_ONLY") : button(tOps("resume"), "TRADING")}
        {status !== "HALT" && button(tOps("halt"), "HALT")}
      </>
    )
  );
}
