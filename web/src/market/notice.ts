// What restricts trading in a market, in the words that the banner, the status line and the ticket share.
import { formatFixed } from "../common/decimal.ts";
import { defineTexts } from "../common/texts.ts";
import { formatDateTime } from "../common/time.ts";
import type { Feed } from "./feed.ts";
import type { Instrument } from "./instrument.ts";
import { market } from "./market.ts";

export const noticeTitle = defineTexts({
  auction: ["Auction", "集合竞价"],
  cancelOnly: ["Cancel only", "仅可撤单"],
  closed: ["Market closed", "市场已关闭"],
  delisted: ["Delisted", "已下架"],
  delisting: ["Delisting soon", "即将下架"],
  halt: ["Trading halted", "暂停交易"],
  postOnly: ["Post only", "只做挂单"],
  reduceOnly: ["Reduce only", "只减仓"],
  settling: ["Settling", "结算中"],
  staleIndex: ["Index price stale", "指数价格已过期"],
});

const tNotice = defineTexts({
  auction: [
    "Limit orders are collected now and match at a single price when the auction ends.",
    "现在接受限价委托，竞价结束时按同一价格撮合。",
  ],
  cancelOnly: ["You can cancel open orders, but cannot place new ones.", "可以撤销当前委托，但不能下单。"],
  closed: ["This market accepts no orders.", "此市场不接受委托。"],
  delisted: [
    "This market is delisted, and its orders are cancelled. Your funds stay in your wallet.",
    "该市场已下架，委托均已撤销。您的资产仍在钱包中。",
  ],
  delisting: ["Trading ends, and all open orders are cancelled, at", "停止交易并撤销全部委托的时间："],
  halt: ["No orders are accepted or matched until trading resumes.", "恢复交易前，不接受也不撮合委托。"],
  postOnly: ["Only post-only limit orders are accepted.", "目前只接受只做挂单的限价委托。"],
  reduceOnly: ["This contract accepts only orders that reduce a position.", "该合约目前只接受减仓委托。"],
  settling: [
    "This contract is delisted, and its positions are being settled.",
    "该合约已下架，正在结算持仓。",
  ],
  staleIndex: [
    "Only reduce-only orders are accepted. The mark price is frozen and liquidations are paused.",
    "目前只接受只减仓委托。标记价格已冻结，强平已暂停。",
  ],
  indicative: ["Indicative match:", "参考成交："],
  settlement: ["It will be delisted and settled at", "下架结算时间："],
});

export type NoticeKind = Parameters<typeof noticeTitle>[0];

export interface Notice {
  kind: NoticeKind;
  title: string;
  text: string;
  /** The exchange rejects every new order. */
  blocksOrders: boolean;
  /** The exchange rejects orders that could open or increase a position. */
  onlyReducing: boolean;
}

/** The restriction that exchangeInfo shows. It reports cancel-only and an auction as a halt. */
export function listedRestriction({ status, closesAt }: Instrument): NoticeKind | null {
  switch (status) {
    case "TRADING":
      return closesAt ? "reduceOnly" : null;
    case "SETTLING":
      return "settling";
    case "BREAK":
    case "CLOSE":
      return "closed";
    default:
      return "halt";
  }
}

function restriction({ instrument, status }: Feed): NoticeKind | null {
  switch (status?.tradingStatus) {
    case "TRADING": // any other status makes the index stale too
      if (status.delistTime) {
        return "delisting";
      }
      return status.indexStale ? "staleIndex" : status.reduceOnly ? "reduceOnly" : null;
    case "POST_ONLY":
      return "postOnly";
    case "CANCEL_ONLY":
      return instrument.status === "SETTLING" ? "settling" : "cancelOnly";
    case "HALT":
      return "halt";
    case "AUCTION":
      return "auction";
    case "CLOSED":
      return status.delisted ? "delisted" : "closed";
    default:
      return listedRestriction(instrument);
  }
}

/** The selected market's restriction, or null if it trades normally. Changes with the topic "connection". */
export function marketNotice(): Notice | null {
  const { feed } = market;
  const kind = feed && restriction(feed);
  if (!kind) {
    return null;
  }
  return {
    kind,
    title: noticeTitle(kind),
    text: tNotice(kind) + details(kind, feed),
    blocksOrders: ["cancelOnly", "closed", "delisted", "halt", "settling"].includes(kind),
    onlyReducing: kind === "reduceOnly" || kind === "staleIndex",
  };
}

function details(kind: NoticeKind, { instrument, auction, status }: Feed): string {
  if (kind === "delisting" && status?.delistTime) {
    return ` ${formatDateTime(status.delistTime)} UTC`;
  }
  if (kind === "auction" && auction?.amount) {
    const amount = formatFixed(auction.amount, instrument.amountDecimals);
    const price = formatFixed(auction.price, instrument.priceDecimals);
    return ` ${tNotice("indicative")} ${amount} ${instrument.base} @ ${price}`;
  }
  return instrument.closesAt && (kind === "reduceOnly" || kind === "staleIndex")
    ? ` ${tNotice("settlement")} ${formatDateTime(instrument.closesAt)} UTC`
    : "";
}
