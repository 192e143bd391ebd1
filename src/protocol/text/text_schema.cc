#include "protocol/text/text_schema.h"

#include <cctype>
#include <cstddef>

#include "lockstep_sbe/AccountDefinition.h"
#include "lockstep_sbe/AccountTerms.h"
#include "lockstep_sbe/AssetDefinition.h"
#include "lockstep_sbe/AuctionReport.h"
#include "lockstep_sbe/BalanceRow.h"
#include "lockstep_sbe/BalanceUpdate.h"
#include "lockstep_sbe/BatchEnd.h"
#include "lockstep_sbe/BookUpdate.h"
#include "lockstep_sbe/CancelAllReport.h"
#include "lockstep_sbe/ContractDefinition.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/FeeTier.h"
#include "lockstep_sbe/FundsMissing.h"
#include "lockstep_sbe/FuturesWalletRow.h"
#include "lockstep_sbe/HoldingRow.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/LeadershipTerm.h"
#include "lockstep_sbe/MarginCall.h"
#include "lockstep_sbe/MarkPrice.h"
#include "lockstep_sbe/MoveReport.h"
#include "lockstep_sbe/OrderListReport.h"
#include "lockstep_sbe/PricePosted.h"
#include "lockstep_sbe/Query.h"
#include "lockstep_sbe/QueryEnd.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/RequestReplayed.h"
#include "lockstep_sbe/RulesActivated.h"
#include "lockstep_sbe/SymbolDefinition.h"
#include "lockstep_sbe/SymbolPart.h"
#include "lockstep_sbe/Trade.h"
#include "lockstep_sbe/TransferPair.h"
#include "lockstep_sbe/TransferReport.h"
#include "lockstep_sbe/TransferRow.h"
#include "protocol/commands.h"
#include "protocol/contracts.h"
#include "protocol/last_values.h"

namespace lockstep::text {
namespace {

// The generated c_str throws if an enum has no such value. The enums of this schema have no gaps,
// so comparing with the last value is enough.
template <class Enum, typename Enum::Value kLast>
std::string NameOf(std::uint64_t value) {
  if (value > static_cast<std::uint64_t>(kLast)) {
    return {};
  }
  std::string name = Enum::c_str(static_cast<typename Enum::Value>(value));
  for (char& c : name) {
    c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  }
  return name;
}

constexpr EnumName kSideName = NameOf<sbe::Side, sbe::Side::SELL>;
constexpr EnumName kTypeName = NameOf<sbe::OrderType, sbe::OrderType::TAKE_PROFIT_LIMIT>;
constexpr EnumName kTimeInForceName = NameOf<sbe::TimeInForce, sbe::TimeInForce::FOK>;
constexpr EnumName kStpName = NameOf<sbe::SelfTradePrevention, sbe::SelfTradePrevention::TRANSFER>;
constexpr EnumName kStatusName = NameOf<sbe::OrderStatus, sbe::OrderStatus::PENDING_NEW>;
constexpr EnumName kExecName = NameOf<sbe::ExecType, sbe::ExecType::STATUS>;
constexpr EnumName kEndName = NameOf<sbe::EndReason, kLastEndReason>;
constexpr EnumName kLiquidityName = NameOf<sbe::Liquidity, sbe::Liquidity::TAKER>;
constexpr EnumName kActionName = NameOf<sbe::BookAction, sbe::BookAction::MOVE>;
constexpr EnumName kTradingName = NameOf<sbe::TradingStatus, sbe::TradingStatus::AUCTION>;
constexpr EnumName kAccountName = NameOf<sbe::AccountStatus, sbe::AccountStatus::DISABLED>;
constexpr EnumName kTermName = NameOf<sbe::AccountTerm, sbe::AccountTerm::TRADE_GROUP>;
constexpr EnumName kModeName =
    NameOf<sbe::CancelReplaceMode, sbe::CancelReplaceMode::ALLOW_FAILURE>;
constexpr EnumName kReasonName = NameOf<sbe::RejectReason, kLastRejectReason>;
constexpr EnumName kContingencyName = NameOf<sbe::ContingencyType, sbe::ContingencyType::OTO>;
constexpr EnumName kListStatusName = NameOf<sbe::OrderListStatus, sbe::OrderListStatus::ALL_DONE>;
constexpr EnumName kRoleName = NameOf<sbe::SymbolRole, sbe::SymbolRole::LEAVING>;
constexpr EnumName kStepName = NameOf<sbe::MoveStep, sbe::MoveStep::EXPORT_AHEAD>;
constexpr EnumName kAuctionName = NameOf<sbe::AuctionState, sbe::AuctionState::DONE>;
constexpr EnumName kPositionSideName = NameOf<sbe::HoldingSide, sbe::HoldingSide::SHORT>;
constexpr EnumName kPositionChangeName = NameOf<sbe::HoldingChange, sbe::HoldingChange::FUND>;
constexpr EnumName kTransferName = NameOf<sbe::TransferState, sbe::TransferState::SETTLED>;

// The name of a template id, for the key `command` of Reject and RequestReplayed.
std::string TemplateName(std::uint64_t value) {
  const MessageText* message =
      value <= UINT16_MAX ? FindByTemplate(static_cast<std::uint16_t>(value)) : nullptr;
  return message == nullptr ? std::string() : std::string(message->word);
}

using enum FieldKind;

#define AT(Message, field) sbe::Message::field##EncodingOffset()

constexpr Field kCommandHeader[] = {
    {"request", AT(CommandHeader, requestIdHigh), kRequestId},
    {"session", AT(CommandHeader, originSession), kUint64},
    {"node", AT(CommandHeader, originNode), kUint16},
    {"received", AT(CommandHeader, gatewayReceivedNs), kInt64},
    {"flags", AT(CommandHeader, flags), kUint16},
};

constexpr Field kEventHeader[] = {
    {"symseq", AT(EventHeader, symbolSequence), kUint64},
    {"position", AT(EventHeader, position), kInt64},
    {"command_index", AT(EventHeader, commandIndex), kUint16},
    {"index", AT(EventHeader, eventIndex), kUint32},
    {"flags", AT(EventHeader, flags), kUint16},
    {"time", AT(EventHeader, timestampNs), kInt64},
};

constexpr std::size_t kReply = sbe::EventHeader::encodedLength();
constexpr Field kReplyHeader[] = {
    {"seq", kReply + AT(ReplyHeader, privateSequence), kUint64},
    {"request", kReply + AT(ReplyHeader, requestIdHigh), kRequestId},
    {"session", kReply + AT(ReplyHeader, originSession), kUint64},
    {"node", kReply + AT(ReplyHeader, originNode), kUint16},
    {"symseq", AT(EventHeader, symbolSequence), kUint64},
    {"position", AT(EventHeader, position), kInt64},
    {"command_index", AT(EventHeader, commandIndex), kUint16},
    {"index", AT(EventHeader, eventIndex), kUint32},
    {"flags", AT(EventHeader, flags), kUint16},
    {"time", AT(EventHeader, timestampNs), kInt64},
    {"received", kReply + AT(ReplyHeader, receivedNs), kInt64},
    {"matched", kReply + AT(ReplyHeader, matchedNs), kInt64},
    {"sent", kReply + AT(ReplyHeader, sentNs), kInt64},
};

constexpr Field kFilters[] = {
    {"min_price", AT(SymbolFilters, minPrice), kInt64},
    {"max_price", AT(SymbolFilters, maxPrice), kInt64},
    {"tick", AT(SymbolFilters, tickMultiple), kInt64},
    {"min_qty", AT(SymbolFilters, minQuantity), kInt64},
    {"max_qty", AT(SymbolFilters, maxQuantity), kInt64},
    {"lot", AT(SymbolFilters, lotMultiple), kInt64},
    {"min_notional", AT(SymbolFilters, minNotional), kInt64},
    {"max_notional", AT(SymbolFilters, maxNotional), kInt64},
    {"bid_up", AT(SymbolFilters, bidMultiplierUpPpm), kUint32},
    {"bid_down", AT(SymbolFilters, bidMultiplierDownPpm), kUint32},
    {"ask_up", AT(SymbolFilters, askMultiplierUpPpm), kUint32},
    {"ask_down", AT(SymbolFilters, askMultiplierDownPpm), kUint32},
    {"max_open", AT(SymbolFilters, maxOpenOrders), kUint32},
    {"range", AT(SymbolFilters, priceRangePpm), kUint32},
};

constexpr Field kByAccount = {"account", AT(CommandHeader, account), kUint64};
constexpr Field kOfAccount = {"account", AT(EventHeader, account), kUint64};
constexpr Field kOfSymbol = {"symbol", AT(EventHeader, symbol), kUint32};

// ---- commands ----

constexpr Field kNewOrder[] = {
    kByAccount,
    {"symbol", AT(NewOrder, symbol), kUint32},
    {"side", AT(NewOrder, side), kUint8, kSideName, true},
    {"type", AT(NewOrder, orderType), kUint8, kTypeName, true},
    {"price", AT(NewOrder, price), kInt64},
    {"qty", AT(NewOrder, quantity), kInt64},
    {"quote", AT(NewOrder, quoteQuantity), kInt64},
    {"tif", AT(NewOrder, timeInForce), kUint8, kTimeInForceName, true},
    {"stp", AT(NewOrder, selfTradePrevention), kUint8, kStpName},
};
constexpr Field kCancelOrder[] = {
    kByAccount,
    {"symbol", AT(CancelOrder, symbol), kUint32},
    {"order", AT(CancelOrder, orderId), kUint64},
};
constexpr Field kCancelAll[] = {
    kByAccount,
    {"symbol", AT(CancelAll, symbol), kUint32},
    {"reason", AT(CancelAll, reason), kUint8, kEndName},
    {"side", AT(CancelAll, side), kUint8, kSideName},
};
constexpr Field kCancelAllAfter[] = {
    kByAccount,
    {"after_ms", AT(CancelAllAfter, countdownMs), kUint32},
};
constexpr Field kAmendOrder[] = {
    kByAccount,
    {"symbol", AT(AmendOrder, symbol), kUint32},
    {"order", AT(AmendOrder, orderId), kUint64},
    {"qty", AT(AmendOrder, newQuantity), kInt64},
};
constexpr Field kReplaceOrder[] = {
    kByAccount,
    {"symbol", AT(ReplaceOrder, symbol), kUint32},
    {"order", AT(ReplaceOrder, orderId), kUint64},
    {"price", AT(ReplaceOrder, newPrice), kInt64},
    {"qty", AT(ReplaceOrder, newQuantity), kInt64},
};
constexpr Field kCancelReplace[] = {
    kByAccount,
    {"symbol", AT(CancelReplace, symbol), kUint32},
    {"order", AT(CancelReplace, cancelOrderId), kUint64},
    {"mode", AT(CancelReplace, mode), kUint8, kModeName, true},
    {"side", AT(CancelReplace, side), kUint8, kSideName, true},
    {"type", AT(CancelReplace, orderType), kUint8, kTypeName, true},
    {"price", AT(CancelReplace, price), kInt64},
    {"qty", AT(CancelReplace, quantity), kInt64},
    {"quote", AT(CancelReplace, quoteQuantity), kInt64},
    {"tif", AT(CancelReplace, timeInForce), kUint8, kTimeInForceName, true},
    {"stp", AT(CancelReplace, selfTradePrevention), kUint8, kStpName},
};
// The values of one order of a list. `name`: a literal before each key.
#define LISTED(name, order)                                                                        \
  {name "side", AT(PlaceOrderList, order) + AT(ListedOrder, side), kUint8, kSideName},             \
      {name "type", AT(PlaceOrderList, order) + AT(ListedOrder, orderType), kUint8, kTypeName},    \
      {name "price", AT(PlaceOrderList, order) + AT(ListedOrder, price), kInt64},                  \
      {name "qty", AT(PlaceOrderList, order) + AT(ListedOrder, quantity), kInt64},                 \
      {name "trigger", AT(PlaceOrderList, order) + AT(ListedOrder, stopPrice), kInt64},            \
      {name "delta", AT(PlaceOrderList, order) + AT(ListedOrder, trailingDelta), kUint32},         \
      {name "display", AT(PlaceOrderList, order) + AT(ListedOrder, displayQuantity), kInt64},      \
      {name "tif", AT(PlaceOrderList, order) + AT(ListedOrder, timeInForce), kUint8,               \
       kTimeInForceName},                                                                          \
  {                                                                                                \
    name "stp", AT(PlaceOrderList, order) + AT(ListedOrder, selfTradePrevention), kUint8, kStpName \
  }

constexpr Field kPlaceOrderList[] = {
    kByAccount,
    {"symbol", AT(PlaceOrderList, symbol), kUint32},
    LISTED("working_", working),
    {"working_peg", AT(PlaceOrderList, workingPeg), kUint8},
    LISTED("first_", first),
    {"first_peg", AT(PlaceOrderList, firstPeg), kUint8},
    LISTED("second_", second),
    {"second_peg", AT(PlaceOrderList, secondPeg), kUint8},
};
#undef LISTED

constexpr Field kCancelOrderList[] = {
    kByAccount,
    {"symbol", AT(CancelOrderList, symbol), kUint32},
    {"list", AT(CancelOrderList, orderListId), kUint64},
};
constexpr Field kCreateAsset[] = {
    {"asset", AT(CreateAsset, asset), kUint32},
    {"name", AT(CreateAsset, name), kName16},
    {"scale", AT(CreateAsset, scale), kUint8},
    kByAccount,
};
constexpr Field kCreateSymbol[] = {
    {"symbol", AT(CreateSymbol, symbol), kUint32},
    {"name", AT(CreateSymbol, name), kName16},
    {"base", AT(CreateSymbol, baseAsset), kUint32},
    {"quote_asset", AT(CreateSymbol, quoteAsset), kUint32},
    {"price_scale", AT(CreateSymbol, priceScale), kUint8},
    {"qty_scale", AT(CreateSymbol, quantityScale), kUint8},
    {"status", AT(CreateSymbol, status), kUint8, kTradingName, true},
    {"maker_fee", AT(CreateSymbol, makerFeePpm), kInt32},
    {"taker_fee", AT(CreateSymbol, takerFeePpm), kInt32},
    kByAccount,
};
constexpr Field kSetSymbolStatus[] = {
    {"symbol", AT(SetSymbolStatus, symbol), kUint32},
    {"status", AT(SetSymbolStatus, status), kUint8, kTradingName, true},
    kByAccount,
};
constexpr Field kSetSymbolRules[] = {
    {"symbol", AT(SetSymbolRules, symbol), kUint32},
    {"maker_fee", AT(SetSymbolRules, makerFeePpm), kInt32},
    {"taker_fee", AT(SetSymbolRules, takerFeePpm), kInt32},
    kByAccount,
};
constexpr Field kCreateAccount[] = {
    {"target", AT(CreateAccount, newAccount), kUint64},
    kByAccount,
};
constexpr Field kSetAccountStatus[] = {
    {"target", AT(SetAccountStatus, targetAccount), kUint64},
    {"status", AT(SetAccountStatus, status), kUint8, kAccountName, true},
    kByAccount,
};
constexpr Field kSetFeeTier[] = {
    {"tier", AT(SetFeeTier, tier), kUint8},
    {"asset", AT(SetFeeTier, asset), kUint32},
    {"volume", AT(SetFeeTier, volume), kInt64},
    {"maker_fee", AT(SetFeeTier, makerFeePpm), kInt32},
    {"taker_fee", AT(SetFeeTier, takerFeePpm), kInt32},
    kByAccount,
};
constexpr Field kSetAccountTerms[] = {
    {"target", AT(SetAccountTerms, targetAccount), kUint64},
    {"term", AT(SetAccountTerms, term), kUint8, kTermName, true},
    {"maker_fee", AT(SetAccountTerms, makerFeePpm), kInt32},
    {"taker_fee", AT(SetAccountTerms, takerFeePpm), kInt32},
    {"group", AT(SetAccountTerms, tradeGroup), kUint32},
    kByAccount,
};
constexpr Field kDeposit[] = {
    {"target", AT(Deposit, targetAccount), kUint64}, {"asset", AT(Deposit, asset), kUint32},
    {"amount", AT(Deposit, amount), kInt64},         {"source", AT(Deposit, source), kUint64},
    {"number", AT(Deposit, number), kUint64},        kByAccount,
};
static_assert(AT(Deposit, targetAccount) == AT(Withdraw, targetAccount) &&
              AT(Deposit, asset) == AT(Withdraw, asset) &&
              AT(Deposit, amount) == AT(Withdraw, amount) &&
              AT(Deposit, source) == AT(Withdraw, source) &&
              AT(Deposit, number) == AT(Withdraw, number));
constexpr Field kTick[] = {kByAccount};
constexpr Field kSetPoolSizes[] = {
    kByAccount,
    {"accounts", AT(SetPoolSizes, accounts), kUint32},
    {"assets", AT(SetPoolSizes, assets), kUint32},
    {"symbols", AT(SetPoolSizes, symbols), kUint32},
    {"orders", AT(SetPoolSizes, orders), kUint32},
    {"account_symbols", AT(SetPoolSizes, accountSymbols), kUint32},
    {"requests", AT(SetPoolSizes, requests), kUint32},
    {"sources", AT(SetPoolSizes, sources), kUint32},
};
constexpr Field kActivateRules[] = {
    kByAccount,
    {"rules", AT(ActivateRules, rules), kUint32},
    {"known_by_all", AT(ActivateRules, knownByAll), kUint32},
};
constexpr Field kTransferOut[] = {
    kByAccount,
    {"asset", AT(TransferOut, asset), kUint32},
    {"amount", AT(TransferOut, amount), kInt64},
    {"may_be_less", AT(TransferOut, mayBeLess), kUint8},
};
constexpr Field kTransferIn[] = {
    {"number", AT(TransferIn, number), kUint64},
    {"target", AT(TransferIn, targetAccount), kUint64},
    {"asset", AT(TransferIn, asset), kUint32},
    {"name", AT(TransferIn, assetName), kName16},
    {"scale", AT(TransferIn, assetScale), kUint8},
    {"amount", AT(TransferIn, amount), kInt64},
    {"status", AT(TransferIn, accountStatus), kUint8, kAccountName, true},
    {"settled", AT(TransferIn, settled), kUint64},
    kByAccount,
};
constexpr Field kTransferEnd[] = {
    {"number", AT(TransferDone, number), kUint64},
    kByAccount,
};
static_assert(AT(TransferDone, number) == AT(TransferBack, number));
constexpr Field kMoveSymbol[] = {
    {"step", AT(MoveSymbol, step), kUint8, kStepName, true},
    {"symbol", AT(MoveSymbol, symbol), kUint32},
    {"number", AT(MoveSymbol, number), kUint64},
    {"parts", AT(MoveSymbol, parts), kUint32},
    {"hash", AT(MoveSymbol, hash), kUint64},
    kByAccount,
};
// The parts themselves are records, and have no text.
// The first rows of the tables.
constexpr std::size_t kTierRow = sizeof(TierRow);
constexpr std::size_t kFeedRow = sizeof(FeedRow);
constexpr Field kSetContract[] = {
    {"symbol", AT(SetContract, symbol), kUint32},
    {"mark", AT(SetContract, firstMark), kInt64},
    {"fund", AT(SetContract, fundAccount), kUint64},
    {"hours", AT(SetContract, fundingHours), kUint16},
    {"interest", AT(SetContract, fundingInterest), kInt64},
    {"cap", AT(SetContract, fundingCap), kInt64},
    {"liquidation_fee", AT(SetContract, liquidationFeePpm), kInt32},
    {"leverage", AT(SetContract, tiers) + offsetof(TierRow, highest_leverage), kInt32},
    {"rate", AT(SetContract, tiers) + offsetof(TierRow, maintenance_ppm), kInt32},
    {"floor2", AT(SetContract, tiers) + kTierRow, kInt64},
    {"leverage2", AT(SetContract, tiers) + kTierRow + offsetof(TierRow, highest_leverage), kInt32},
    {"rate2", AT(SetContract, tiers) + kTierRow + offsetof(TierRow, maintenance_ppm), kInt32},
    {"feed", AT(SetContract, feeds), kUint32},
    {"weight", AT(SetContract, feeds) + offsetof(FeedRow, weight), kUint16},
    {"feed2", AT(SetContract, feeds) + kFeedRow, kUint32},
    {"weight2", AT(SetContract, feeds) + kFeedRow + offsetof(FeedRow, weight), kUint16},
    {"feed3", AT(SetContract, feeds) + 2 * kFeedRow, kUint32},
    {"weight3", AT(SetContract, feeds) + 2 * kFeedRow + offsetof(FeedRow, weight), kUint16},
};
constexpr Field kPostPrice[] = {
    kByAccount,
    {"symbol", AT(PostPrice, symbol), kUint32},
    {"number", AT(PostPrice, number), kUint64},
    {"feed_time", AT(PostPrice, feedTimeNs), kInt64},
    {"price", AT(PostPrice, price), kInt64},
};
constexpr Field kChangePosition[] = {
    kByAccount,
    {"symbol", AT(ChangeHolding, symbol), kUint32},
    {"change", AT(ChangeHolding, change), kUint8, kPositionChangeName, true},
    {"side", AT(ChangeHolding, side), kUint8, kPositionSideName, true},
    {"value", AT(ChangeHolding, value), kInt64},
};
constexpr Field kDelistContract[] = {
    {"symbol", AT(DelistContract, symbol), kUint32},
};
constexpr Field kImportChunk[] = {
    {"symbol", AT(ImportChunk, symbol), kUint32},
    {"number", AT(ImportChunk, number), kUint64},
    kByAccount,
};
constexpr Field kImportAhead[] = {
    {"symbol", AT(ImportAhead, symbol), kUint32},
    kByAccount,
};

// ---- events ----

constexpr Field kExecutionReport[] = {
    {"exec", AT(ExecutionReport, execType), kUint8, kExecName, true},
    kOfAccount,
    kOfSymbol,
    {"order", AT(ExecutionReport, orderId), kUint64},
    {"status", AT(ExecutionReport, orderStatus), kUint8, kStatusName},
    {"end", AT(ExecutionReport, endReason), kUint8, kEndName},
    {"side", AT(ExecutionReport, side), kUint8, kSideName, true},
    {"type", AT(ExecutionReport, orderType), kUint8, kTypeName, true},
    {"price", AT(ExecutionReport, price), kInt64},
    {"qty", AT(ExecutionReport, quantity), kInt64},
    {"quote", AT(ExecutionReport, quoteQuantity), kInt64},
    {"tif", AT(ExecutionReport, timeInForce), kUint8, kTimeInForceName, true},
    {"stp", AT(ExecutionReport, selfTradePrevention), kUint8, kStpName},
    {"leaves", AT(ExecutionReport, leavesQuantity), kInt64},
    {"cum", AT(ExecutionReport, cumulativeQuantity), kInt64},
    {"cum_quote", AT(ExecutionReport, cumulativeQuote), kInt64},
    {"prevented", AT(ExecutionReport, preventedQuantity), kInt64},
    {"liquidity", AT(ExecutionReport, liquidity), kUint8, kLiquidityName, true},
    {"trade_id", AT(ExecutionReport, tradeId), kUint64},
    {"counter", AT(ExecutionReport, counterOrderId), kUint64},
    {"last_price", AT(ExecutionReport, lastPrice), kInt64},
    {"last_qty", AT(ExecutionReport, lastQuantity), kInt64},
    {"last_quote", AT(ExecutionReport, lastQuote), kInt64},
    {"fee", AT(ExecutionReport, fee), kInt64},
    {"fee_asset", AT(ExecutionReport, feeAsset), kUint32},
    {"base_free", AT(ExecutionReport, baseFree), kInt64},
    {"base_locked", AT(ExecutionReport, baseLocked), kInt64},
    {"quote_free", AT(ExecutionReport, quoteFree), kInt64},
    {"quote_locked", AT(ExecutionReport, quoteLocked), kInt64},
    {"group", AT(ExecutionReport, tradeGroup), kUint32},
    {"exec_id", AT(ExecutionReport, executionId), kUint64},
    {"created", AT(ExecutionReport, createdNs), kInt64},
};
constexpr Field kOrderListReport[] = {
    {"status", AT(OrderListReport, listStatus), kUint8, kListStatusName, true},
    {"contingency", AT(OrderListReport, contingencyType), kUint8, kContingencyName, true},
    kOfAccount,
    kOfSymbol,
    {"list", AT(OrderListReport, orderListId), kUint64},
    {"order", AT(OrderListReport, firstOrderId), kUint64},
    {"orders", AT(OrderListReport, orderCount), kUint8},
    {"created", AT(OrderListReport, createdNs), kInt64},
};
constexpr Field kReject[] = {
    {"reason", AT(Reject, reason), kUint16, kReasonName, true},
    {"command", AT(Reject, commandTemplateId), kUint16, TemplateName},
    kOfAccount,
    kOfSymbol,
    {"order", AT(Reject, orderId), kUint64},
};
constexpr Field kTrade[] = {
    kOfSymbol,
    {"trade_id", AT(Trade, tradeId), kUint64},
    {"aggregate", AT(Trade, aggregateTradeId), kUint64},
    {"taker_side", AT(Trade, takerSide), kUint8, kSideName, true},
    {"price", AT(Trade, price), kInt64},
    {"qty", AT(Trade, quantity), kInt64},
    {"maker_order", AT(Trade, makerOrderId), kUint64},
    {"taker_order", AT(Trade, takerOrderId), kUint64},
    {"maker_leaves", AT(Trade, makerLeavesQuantity), kInt64},
    kOfAccount,
};
constexpr Field kBookUpdate[] = {
    {"action", AT(BookUpdate, action), kUint8, kActionName, true},
    kOfSymbol,
    {"order", AT(BookUpdate, orderId), kUint64},
    {"side", AT(BookUpdate, side), kUint8, kSideName, true},
    {"price", AT(BookUpdate, price), kInt64},
    {"qty", AT(BookUpdate, quantity), kInt64},
    {"old_price", AT(BookUpdate, oldPrice), kInt64},
    {"old_qty", AT(BookUpdate, oldQuantity), kInt64},
    kOfAccount,
};
constexpr Field kAuctionReport[] = {
    {"state", AT(AuctionReport, state), kUint8, kAuctionName, true},
    kOfSymbol,
    {"price", AT(AuctionReport, price), kInt64},
    {"qty", AT(AuctionReport, quantity), kInt64},
    {"surplus", AT(AuctionReport, surplus), kInt64},
    {"ends", AT(AuctionReport, earliestEndNs), kInt64},
    kOfAccount,
};
constexpr Field kBalanceUpdate[] = {
    kOfAccount,
    {"asset", AT(BalanceUpdate, asset), kUint32},
    {"change", AT(BalanceUpdate, change), kInt64},
    {"free", AT(BalanceUpdate, free), kInt64},
    {"locked", AT(BalanceUpdate, locked), kInt64},
    {"source", AT(BalanceUpdate, source), kUint64},
    {"number", AT(BalanceUpdate, number), kUint64},
    {"already", AT(BalanceUpdate, alreadyApplied), kUint8},
};
constexpr Field kCancelAllReport[] = {
    kOfAccount,
    kOfSymbol,
    {"count", AT(CancelAllReport, cancelledCount), kUint64},
};
constexpr Field kRequestReplayed[] = {
    {"command", AT(RequestReplayed, commandTemplateId), kUint16, TemplateName},
    kOfAccount,
    kOfSymbol,
    {"reason", AT(RequestReplayed, reason), kUint16, kReasonName},
    {"order", AT(RequestReplayed, orderId), kUint64},
    {"status", AT(RequestReplayed, orderStatus), kUint8, kStatusName},
    {"cum", AT(RequestReplayed, cumulativeQuantity), kInt64},
    {"cum_quote", AT(RequestReplayed, cumulativeQuote), kInt64},
    {"first_position", AT(RequestReplayed, firstPosition), kInt64},
    {"first_index", AT(RequestReplayed, firstCommandIndex), kUint16},
    {"cancel_reason", AT(RequestReplayed, cancelReason), kUint8, kReasonName},
};
constexpr Field kAssetDefinition[] = {
    {"asset", AT(AssetDefinition, asset), kUint32},
    {"name", AT(AssetDefinition, name), kName16},
    {"scale", AT(AssetDefinition, scale), kUint8},
    kOfAccount,
};
constexpr Field kSymbolDefinition[] = {
    {"symbol", AT(SymbolDefinition, symbol), kUint32},
    {"name", AT(SymbolDefinition, name), kName16},
    {"base", AT(SymbolDefinition, baseAsset), kUint32},
    {"quote_asset", AT(SymbolDefinition, quoteAsset), kUint32},
    {"price_scale", AT(SymbolDefinition, priceScale), kUint8},
    {"qty_scale", AT(SymbolDefinition, quantityScale), kUint8},
    {"status", AT(SymbolDefinition, status), kUint8, kTradingName, true},
    {"maker_fee", AT(SymbolDefinition, makerFeePpm), kInt32},
    {"taker_fee", AT(SymbolDefinition, takerFeePpm), kInt32},
    {"event_symbol", AT(EventHeader, symbol), kUint32},
    kOfAccount,
};
constexpr Field kAccountDefinition[] = {
    {"target", AT(AccountDefinition, targetAccount), kUint64},
    {"status", AT(AccountDefinition, status), kUint8, kAccountName, true},
    kOfAccount,
};
constexpr Field kFeeTier[] = {
    {"tier", AT(FeeTier, tier), kUint8},
    {"asset", AT(FeeTier, asset), kUint32},
    {"volume", AT(FeeTier, volume), kInt64},
    {"maker_fee", AT(FeeTier, makerFeePpm), kInt32},
    {"taker_fee", AT(FeeTier, takerFeePpm), kInt32},
};
constexpr Field kAccountTerms[] = {
    {"target", AT(AccountTerms, targetAccount), kUint64},
    {"tier", AT(AccountTerms, tier), kUint8},
    {"volume", AT(AccountTerms, volume), kInt64},
    {"own_fees", AT(AccountTerms, hasOwnFees), kUint8},
    {"maker_fee", AT(AccountTerms, makerFeePpm), kInt32},
    {"taker_fee", AT(AccountTerms, takerFeePpm), kInt32},
    {"group", AT(AccountTerms, tradeGroup), kUint32},
};
constexpr Field kRulesActivated[] = {
    {"rules", AT(RulesActivated, rules), kUint32},
    kOfAccount,
};
constexpr Field kContractDefinition[] = {
    {"symbol", AT(ContractDefinition, symbol), kUint32},
    {"fund", AT(ContractDefinition, fundAccount), kUint64},
    {"hours", AT(ContractDefinition, fundingHours), kUint16},
    {"interest", AT(ContractDefinition, fundingInterest), kInt64},
    {"cap", AT(ContractDefinition, fundingCap), kInt64},
    {"liquidation_fee", AT(ContractDefinition, liquidationFeePpm), kInt32},
    {"closes", AT(ContractDefinition, closesNs), kInt64},
    {"leverage", AT(ContractDefinition, tiers) + offsetof(TierRow, highest_leverage), kInt32},
    {"rate", AT(ContractDefinition, tiers) + offsetof(TierRow, maintenance_ppm), kInt32},
};
constexpr Field kMarkPrice[] = {
    kOfSymbol,
    {"mark", AT(MarkPrice, mark), kInt64},
    {"index_price", AT(MarkPrice, index), kInt64},
    {"stale", AT(MarkPrice, isStale), kUint8},
    {"funding", AT(MarkPrice, fundingRate), kInt64},
    {"next_funding", AT(MarkPrice, nextFundingRate), kInt64},
    {"next_time", AT(MarkPrice, nextFundingNs), kInt64},
    {"funded", AT(MarkPrice, isFunded), kUint8},
    {"sampled", AT(MarkPrice, hasPremium), kUint8},
    {"premium", AT(MarkPrice, premium), kInt64},
    {"open_interest", AT(MarkPrice, openInterest), kInt64},
    {"fund_equity", AT(MarkPrice, fundEquity), kInt64},
    {"fund_qty", AT(MarkPrice, fundQuantity), kInt64},
    {"behind", AT(MarkPrice, isBehind), kUint8},
};
constexpr Field kPricePosted[] = {
    kOfAccount,
    kOfSymbol,
    {"number", AT(PricePosted, number), kUint64},
};
constexpr Field kPositionUpdate[] = {
    kOfAccount,
    kOfSymbol,
    {"change", AT(HoldingUpdate, change), kUint8, kPositionChangeName, true},
    {"side", AT(HoldingUpdate, side), kUint8, kPositionSideName, true},
    {"wallet", AT(HoldingUpdate, wallet), kInt64},
    {"qty", AT(HoldingUpdate, quantity), kInt64},
    {"cost", AT(HoldingUpdate, cost), kInt64},
    {"isolated", AT(HoldingUpdate, isolatedMargin), kInt64},
    {"all_isolated", AT(HoldingUpdate, allIsolated), kInt64},
    {"profit", AT(HoldingUpdate, profit), kInt64},
    {"amount", AT(HoldingUpdate, amount), kInt64},
    {"funding", AT(HoldingUpdate, funding), kInt64},
    {"closed_qty", AT(HoldingUpdate, closedQuantity), kInt64},
    {"closed_notional", AT(HoldingUpdate, closedNotional), kInt64},
    {"trade", AT(HoldingUpdate, tradeId), kUint64},
    {"leverage", AT(HoldingUpdate, leverage), kInt32},
    {"is_isolated", AT(HoldingUpdate, isIsolated), kUint8},
    {"is_hedged", AT(HoldingUpdate, isHedged), kUint8},
};
constexpr Field kMarginCall[] = {
    kOfAccount,
    kOfSymbol,
    {"side", AT(MarginCall, side), kUint8, kPositionSideName, true},
    {"wallet", AT(MarginCall, wallet), kInt64},
    {"qty", AT(MarginCall, quantity), kInt64},
    {"isolated", AT(MarginCall, isolatedMargin), kInt64},
    {"mark", AT(MarginCall, mark), kInt64},
    {"profit", AT(MarginCall, profit), kInt64},
    {"maintenance", AT(MarginCall, maintenanceMargin), kInt64},
    {"is_isolated", AT(MarginCall, isIsolated), kUint8},
};
constexpr Field kPositionRow[] = {
    kOfAccount,
    kOfSymbol,
    {"side", AT(HoldingRow, side), kUint8, kPositionSideName, true},
    {"qty", AT(HoldingRow, quantity), kInt64},
    {"cost", AT(HoldingRow, cost), kInt64},
    {"average", AT(HoldingRow, averagePrice), kInt64},
    {"isolated", AT(HoldingRow, isolatedMargin), kInt64},
    {"mark", AT(HoldingRow, mark), kInt64},
    {"value", AT(HoldingRow, value), kInt64},
    {"profit", AT(HoldingRow, profit), kInt64},
    {"initial", AT(HoldingRow, initialMargin), kInt64},
    {"orders", AT(HoldingRow, orderMargin), kInt64},
    {"maintenance", AT(HoldingRow, maintenanceMargin), kInt64},
    {"liquidation", AT(HoldingRow, liquidationPrice), kInt64},
    {"open_buys", AT(HoldingRow, openBuys), kInt64},
    {"open_sells", AT(HoldingRow, openSells), kInt64},
    {"leverage", AT(HoldingRow, leverage), kInt32},
    {"is_isolated", AT(HoldingRow, isIsolated), kUint8},
    {"rank", AT(HoldingRow, deleveragingRank), kUint8},
};
constexpr Field kFuturesWalletRow[] = {
    kOfAccount,
    {"asset", AT(FuturesWalletRow, asset), kUint32},
    {"wallet", AT(FuturesWalletRow, wallet), kInt64},
    {"available", AT(FuturesWalletRow, available), kInt64},
    {"withdrawable", AT(FuturesWalletRow, withdrawable), kInt64},
    {"is_hedged", AT(FuturesWalletRow, isHedged), kUint8},
};
constexpr Field kTransferReport[] = {
    {"state", AT(TransferReport, state), kUint8, kTransferName, true},
    kOfAccount,
    {"asset", AT(TransferReport, asset), kUint32},
    {"amount", AT(TransferReport, amount), kInt64},
    {"number", AT(TransferReport, number), kUint64},
    {"next", AT(TransferReport, nextNumber), kUint64},
    {"reason", AT(TransferReport, reason), kUint16, kReasonName},
    {"sent_position", AT(TransferReport, sentPosition), kInt64},
    {"sent_time", AT(TransferReport, sentTimeNs), kInt64},
};
constexpr Field kFundsMissing[] = {
    kOfAccount,
    {"asset", AT(FundsMissing, asset), kUint32},
    {"missing", AT(FundsMissing, missing), kInt64},
};
constexpr Field kQuery[] = {
    kByAccount,
    {"kind", AT(Query, kind), kUint8},
    {"symbol", AT(Query, symbol), kUint32},
    {"order", AT(Query, orderId), kUint64},
    {"after", AT(Query, afterOrderId), kUint64},
    {"rows", AT(Query, maxRows), kUint32},
};
constexpr Field kBalanceRow[] = {
    kOfAccount,
    {"asset", AT(BalanceRow, asset), kUint32},
    {"free", AT(BalanceRow, free), kInt64},
    {"locked", AT(BalanceRow, locked), kInt64},
};
constexpr Field kQueryEnd[] = {
    kOfAccount,
    kOfSymbol,
    {"kind", AT(QueryEnd, kind), kUint8},
    {"rows", AT(QueryEnd, rows), kUint32},
    {"more", AT(QueryEnd, more), kUint8},
    {"digest", AT(QueryEnd, digest), kUint64},
    {"reason", AT(QueryEnd, reason), kUint16, kReasonName},
};
constexpr Field kTransferRow[] = {
    {"state", AT(TransferRow, state), kUint8, kTransferName, true},
    kOfAccount,
    {"asset", AT(TransferRow, asset), kUint32},
    {"name", AT(TransferRow, assetName), kName16},
    {"scale", AT(TransferRow, assetScale), kUint8},
    {"amount", AT(TransferRow, amount), kInt64},
    {"number", AT(TransferRow, number), kUint64},
    {"account_status", AT(TransferRow, accountStatus), kUint8, kAccountName},
    {"sent_position", AT(TransferRow, sentPosition), kInt64},
    {"sent_time", AT(TransferRow, sentTimeNs), kInt64},
};
constexpr Field kTransferPair[] = {
    {"sent", AT(TransferPair, lastSent), kUint64},
    {"sent_settled", AT(TransferPair, settledSent), kUint64},
    {"received", AT(TransferPair, lastReceived), kUint64},
    {"received_settled", AT(TransferPair, settledReceived), kUint64},
    {"open", AT(TransferPair, openCount), kUint32},
    {"refused", AT(TransferPair, refusedCount), kUint32},
    kOfAccount,
};
constexpr Field kMoveReport[] = {
    {"role", AT(MoveReport, role), kUint8, kRoleName, true},
    {"symbol", AT(MoveReport, symbol), kUint32},
    {"number", AT(MoveReport, number), kUint64},
    {"parts", AT(MoveReport, parts), kUint32},
    {"hash", AT(MoveReport, hash), kUint64},
    {"copied", AT(MoveReport, copied), kInt64},
    {"reason", AT(MoveReport, reason), kUint16, kReasonName},
    kOfAccount,
};
constexpr Field kSymbolPart[] = {
    {"place", AT(SymbolPart, place), kUint64},
    kOfAccount,
};
constexpr Field kEntryHeader[] = {
    {"boot", AT(EntryHeader, bootId), kUint64},
    {"batch", AT(EntryHeader, batchSequence), kUint64},
    {"commands", AT(EntryHeader, commandCount), kUint32},
    {"node", AT(EntryHeader, originNode), kUint16},
};
constexpr Field kLeadershipTerm[] = {
    {"position", AT(LeadershipTerm, position), kInt64},
    {"term", AT(LeadershipTerm, term), kInt64},
    {"ended_tenure", AT(LeadershipTerm, endedTenure), kUint64},
    {"leader", AT(LeadershipTerm, leader), kInt32},
};
constexpr Field kBatchEnd[] = {
    {"position", AT(BatchEnd, position), kInt64},
    {"boot", AT(BatchEnd, bootId), kUint64},
    {"batch", AT(BatchEnd, batchSequence), kUint64},
    {"commands", AT(BatchEnd, commandCount), kUint32},
    {"node", AT(BatchEnd, originNode), kUint16},
    {"replaying", AT(BatchEnd, replaying), kUint8},
    {"time", AT(BatchEnd, timestampNs), kInt64},
    {"matched", AT(BatchEnd, matchedNs), kInt64},
};

constexpr std::string_view kId[] = {"id"};
constexpr std::string_view kOrig[] = {"orig"};
constexpr std::string_view kOrigAndId[] = {"orig", "id"};
constexpr std::string_view kIdsOfPlacedList[] = {"id", "working_id", "first_id", "second_id"};
constexpr std::string_view kIdsOfList[] = {"id", "first_id", "second_id", "third_id"};
constexpr std::string_view kIdAndRequest[] = {"id", "request_client_id"};
constexpr std::string_view kCluster[] = {"cluster"};

// Whether the terms of an order follow the texts.
template <class Codec>
concept WithTerms = requires(Codec codec) { codec.termsLength(); };

template <class Codec>
constexpr MessageText Message(std::string_view word, std::span<const Field> prologue,
                              std::span<const Field> fields,
                              std::span<const std::string_view> data = {},
                              std::size_t filters = 0) {
  return {word,
          ShapeOf<Codec>(static_cast<std::uint8_t>(data.size())),
          static_cast<std::uint16_t>(filters),
          prologue,
          fields,
          data,
          WithTerms<Codec>};
}

constexpr MessageText kMessages[] = {
    Message<sbe::NewOrder>("new", kCommandHeader, kNewOrder, kId),
    Message<sbe::CancelOrder>("cancel", kCommandHeader, kCancelOrder, kOrigAndId),
    Message<sbe::CancelAll>("cancel_all", kCommandHeader, kCancelAll),
    Message<sbe::CancelAllAfter>("cancel_all_after", kCommandHeader, kCancelAllAfter),
    Message<sbe::AmendOrder>("amend", kCommandHeader, kAmendOrder, kOrigAndId),
    Message<sbe::ReplaceOrder>("replace", kCommandHeader, kReplaceOrder, kOrig),
    Message<sbe::CancelReplace>("cancel_replace", kCommandHeader, kCancelReplace, kOrigAndId),
    Message<sbe::PlaceOrderList>("place_list", kCommandHeader, kPlaceOrderList, kIdsOfPlacedList),
    Message<sbe::CancelOrderList>("cancel_list", kCommandHeader, kCancelOrderList, kOrigAndId),
    Message<sbe::CreateAsset>("create_asset", kCommandHeader, kCreateAsset),
    Message<sbe::CreateSymbol>("create_symbol", kCommandHeader, kCreateSymbol, {},
                               AT(CreateSymbol, filters)),
    Message<sbe::SetSymbolStatus>("set_symbol_status", kCommandHeader, kSetSymbolStatus),
    Message<sbe::SetSymbolRules>("set_symbol_rules", kCommandHeader, kSetSymbolRules, {},
                                 AT(SetSymbolRules, filters)),
    Message<sbe::CreateAccount>("create_account", kCommandHeader, kCreateAccount),
    Message<sbe::SetAccountStatus>("set_account_status", kCommandHeader, kSetAccountStatus),
    Message<sbe::SetFeeTier>("set_fee_tier", kCommandHeader, kSetFeeTier),
    Message<sbe::SetAccountTerms>("set_account_terms", kCommandHeader, kSetAccountTerms),
    Message<sbe::Deposit>("deposit", kCommandHeader, kDeposit),
    Message<sbe::Withdraw>("withdraw", kCommandHeader, kDeposit),
    Message<sbe::Tick>("tick", kCommandHeader, kTick),
    Message<sbe::SetPoolSizes>("set_pool_sizes", kCommandHeader, kSetPoolSizes),
    Message<sbe::ActivateRules>("activate_rules", kCommandHeader, kActivateRules),
    Message<sbe::TransferOut>("transfer_out", kCommandHeader, kTransferOut, kCluster),
    Message<sbe::TransferIn>("transfer_in", kCommandHeader, kTransferIn, kCluster),
    Message<sbe::TransferDone>("transfer_done", kCommandHeader, kTransferEnd, kCluster),
    Message<sbe::TransferBack>("transfer_back", kCommandHeader, kTransferEnd, kCluster),
    Message<sbe::MoveSymbol>("move_symbol", kCommandHeader, kMoveSymbol, kCluster),
    Message<sbe::ImportChunk>("import_chunk", kCommandHeader, kImportChunk),
    Message<sbe::ImportAhead>("import_ahead", kCommandHeader, kImportAhead),
    Message<sbe::SetContract>("set_contract", kCommandHeader, kSetContract),
    Message<sbe::PostPrice>("post_price", kCommandHeader, kPostPrice),
    Message<sbe::ChangeHolding>("change_holding", kCommandHeader, kChangePosition),
    Message<sbe::DelistContract>("delist_contract", kCommandHeader, kDelistContract),
    Message<sbe::EntryHeader>("entry", {}, kEntryHeader),
    Message<sbe::BatchEnd>("batch_end", {}, kBatchEnd),
    Message<sbe::LeadershipTerm>("leadership_term", {}, kLeadershipTerm),
    Message<sbe::ExecutionReport>("report", kReplyHeader, kExecutionReport, kIdAndRequest),
    Message<sbe::OrderListReport>("list", kReplyHeader, kOrderListReport, kIdsOfList),
    Message<sbe::Reject>("reject", kReplyHeader, kReject, kId),
    Message<sbe::Trade>("trade", kEventHeader, kTrade),
    Message<sbe::BookUpdate>("book", kEventHeader, kBookUpdate),
    Message<sbe::AuctionReport>("auction", kEventHeader, kAuctionReport),
    Message<sbe::BalanceUpdate>("balance", kReplyHeader, kBalanceUpdate),
    Message<sbe::CancelAllReport>("canceled_all", kReplyHeader, kCancelAllReport),
    Message<sbe::RequestReplayed>("replayed", kReplyHeader, kRequestReplayed),
    Message<sbe::AssetDefinition>("asset", kReplyHeader, kAssetDefinition),
    Message<sbe::SymbolDefinition>("symbol", kReplyHeader, kSymbolDefinition, {},
                                   AT(SymbolDefinition, filters)),
    Message<sbe::AccountDefinition>("account", kReplyHeader, kAccountDefinition),
    Message<sbe::FeeTier>("fee_tier", kReplyHeader, kFeeTier),
    Message<sbe::AccountTerms>("account_terms", kReplyHeader, kAccountTerms),
    Message<sbe::ContractDefinition>("contract", kReplyHeader, kContractDefinition),
    Message<sbe::MarkPrice>("mark_price", kEventHeader, kMarkPrice),
    Message<sbe::PricePosted>("price_posted", kReplyHeader, kPricePosted),
    Message<sbe::HoldingUpdate>("holding", kReplyHeader, kPositionUpdate),
    Message<sbe::MarginCall>("margin_call", kReplyHeader, kMarginCall),
    Message<sbe::HoldingRow>("holding_row", kReplyHeader, kPositionRow),
    Message<sbe::FuturesWalletRow>("futures_wallet_row", kReplyHeader, kFuturesWalletRow),
    Message<sbe::RulesActivated>("rules", kReplyHeader, kRulesActivated),
    Message<sbe::TransferReport>("transfer", kReplyHeader, kTransferReport, kCluster),
    Message<sbe::FundsMissing>("funds_missing", kReplyHeader, kFundsMissing),
    Message<sbe::MoveReport>("move", kReplyHeader, kMoveReport, kCluster),
    Message<sbe::Query>("query", kCommandHeader, kQuery, kOrig),
    Message<sbe::BalanceRow>("balance_row", kReplyHeader, kBalanceRow),
    Message<sbe::QueryEnd>("query_end", kReplyHeader, kQueryEnd),
    Message<sbe::TransferRow>("transfer_row", kReplyHeader, kTransferRow, kCluster),
    Message<sbe::TransferPair>("transfer_pair", kReplyHeader, kTransferPair, kCluster),
    Message<sbe::SymbolPart>("symbol_part", kReplyHeader, kSymbolPart),
};

#undef AT

}  // namespace

const MessageText* FindByTemplate(std::uint16_t template_id) {
  for (const MessageText& message : kMessages) {
    if (message.shape.template_id == template_id) {
      return &message;
    }
  }
  return nullptr;
}

const MessageText* FindByWord(std::string_view word) {
  for (const MessageText& message : kMessages) {
    if (message.word == word) {
      return &message;
    }
  }
  return nullptr;
}

std::span<const Field> FilterFields() { return kFilters; }

}  // namespace lockstep::text
