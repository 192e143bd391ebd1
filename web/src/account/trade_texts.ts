// The texts of positions, their dialogs, the history tables and the ticket's stops.
import { explainError } from "../common/i18n.ts";
import { defineTexts } from "../common/texts.ts";
import type { Rejection } from "./session.ts";

export const tTrade = defineTexts({
  actions: ["Actions", "操作"],
  activation: ["Activation", "激活价"],
  activationHint: ["optional", "选填"],
  addMargin: ["Add", "增加"],
  adjustMargin: ["Adjust margin", "调整保证金"],
  adl: ["ADL", "自动减仓"],
  adlHelp: [
    "Auto-deleveraging rank: the more bars are lit, the sooner the position is reduced if the insurance fund runs out.",
    "自动减仓排名：亮起的格数越多，保险基金不足时越先被减仓。",
  ],
  attachHelp: [
    "A reduce-only stop for this order's amount. It watches the last price from now on, even with the page closed, and is used up if it triggers before the order fills.",
    "数量与本委托相同的只减仓条件委托，下单后即按最新价格触发，关闭页面后仍然有效；若在本委托成交前触发，则不再保留。",
  ],
  averagePrice: ["Avg. price", "成交均价"],
  beyondLiquidation: [
    "The position would be liquidated before this price.",
    "到达该价格之前仓位就会被强平。",
  ],
  callbackRate: ["Callback rate", "回调率"],
  closePosition: ["Close position", "平仓"],
  confirm: ["Confirm", "确认"],
  cross: ["Cross", "全仓"],
  date: ["Time (UTC)", "时间 (UTC)"],
  endsWithPosition: ["Ends with position", "随仓位结束"],
  enterCallbackRate: ["Enter a callback rate", "请输入回调率"],
  entirePosition: ["Entire position", "全部仓位"],
  estimatedPnl: ["Est. PnL before fees", "预计盈亏（未扣手续费）"],
  exitsHelp: [
    "TP/SL close the entire position at the market, and are cancelled when the position closes or flips. Clear a price to remove its order.",
    "止盈止损以市价平掉全部仓位，并在平仓或反向开仓后自动撤销。清空价格即可撤销对应委托。",
  ],
  fundingFees: ["Funding", "资金费用"],
  isolated: ["Isolated", "逐仓"],
  lastPrice: ["Last price", "最新价格"],
  liqPrice: ["Liq. price", "强平价格"],
  liquidatedFirst: ["Beyond the liq. price", "超出强平价格"],
  maker: ["Maker", "挂单方"],
  marginRatio: ["Margin ratio", "保证金率"],
  marginRatioHelp: ["The position is liquidated at 100 %.", "达到 100 % 时仓位将被强平。"],
  maxIs: ["The maximum is", "最多为"],
  mustBeAbove: ["Must be above", "必须高于"],
  mustBeBelow: ["Must be below", "必须低于"],
  newestOnly: ["Only the newest 100 rows are shown.", "仅显示最近 100 条记录。"],
  noFunding: ["No funding payments yet in this market.", "该市场暂无资金费用记录。"],
  noLastPrice: ["No last price yet", "暂无最新价格"],
  noLong: ["No long position to reduce", "没有可减少的多仓"],
  noRealisedPnl: ["No realised PnL yet in this market.", "该市场暂无已实现盈亏。"],
  noShort: ["No short position to reduce", "没有可减少的空仓"],
  opensNothing: ["TP/SL need an opening order", "止盈止损仅适用于开仓委托"],
  otherStops: ["Other stops for this position, under Open orders:", "该仓位的其他条件委托（见当前委托）："],
  partlyClosed: ["The order expired before it was filled. Closed:", "委托未全部成交即已过期。已平仓："],
  pnlAndRoe: ["Unrealised PnL (ROE)", "未实现盈亏 (收益率)"],
  reduceOnlyHelp: [
    "The order never opens a position. A reduce-only stop is cancelled when its position closes.",
    "该委托不会开仓。只减仓的条件委托在平仓后自动撤销。",
  ],
  removeMargin: ["Remove", "减少"],
  role: ["Role", "角色"],
  side: ["Side", "方向"],
  size: ["Size", "数量"],
  symbol: ["Symbol", "合约"],
  taker: ["Taker", "吃单方"],
  total: ["Total", "金额"],
  totalShown: ["Total of these rows", "以上记录合计"],
  tpSl: ["TP/SL", "止盈/止损"],
  trailingStop: ["Trailing stop", "跟踪止损"],
  trailRange: ["Must be 0.1 % to 10 %", "须在 0.1 % 至 10 % 之间"],
  triggerBy: ["Trigger by", "触发类型"],
  triggered: ["Triggered", "已触发"],
  waitingForAccount: ["Waiting for positions", "正在等待仓位数据"],
});

const ERRORS: Record<string, readonly [string, string]> = {
  [-2021]: ["The order would trigger immediately.", "该委托会立即触发。"],
  [-4047]: ["Cancel the open orders before changing the margin mode.", "请先撤销委托，再更改保证金模式。"],
  [-4048]: ["Close the position before changing the margin mode.", "请先平仓，再更改保证金模式。"],
  [-4050]: ["Insufficient available balance.", "可用余额不足。"],
  [-4051]: ["The position needs this margin.", "仓位保证金不足，无法减少。"],
  [-4161]: ["An open isolated position cannot lower its leverage.", "逐仓持仓时不能降低杠杆。"],
  [-4509]: ["The position is no longer open.", "该仓位已不存在。"],
};
const tError = defineTexts(ERRORS);

export const explainRejection = ({ code, text }: Rejection): string =>
  `${code in ERRORS ? tError(String(code)) : explainError(code, text)} (${code})`;
