#include "testing/support/commands.h"

#include <array>
#include <string_view>

#include "base/assert.h"
#include "base/limits.h"
#include "lockstep_sbe/Query.h"
#include "protocol/commands.h"
#include "protocol/contracts.h"
#include "protocol/entry.h"
#include "protocol/order_attributes.h"

namespace lockstep::testing {
namespace {

// Large enough for any command, even one with oversized strings.
using Buffer = std::array<std::byte, 1'024>;

template <class Codec>
Codec Begin(Buffer& buffer, std::uint64_t account, const Origin& origin) {
  Codec codec = Encode<Codec>(buffer.data(), buffer.size());
  codec.header()
      .originNode(origin.node)
      .originSession(origin.session)
      .requestIdHigh(origin.request_high)
      .requestIdLow(origin.request_low)
      .account(account)
      .gatewayReceivedNs(origin.received_ns);
  return codec;
}

template <class Codec>
Command Finish(const Buffer& buffer, Codec& codec) {
  const auto length = static_cast<std::ptrdiff_t>(kMessageHeaderBytes + codec.encodedLength());
  return {buffer.begin(), buffer.begin() + length};
}

template <class Enum>
auto Raw(std::uint8_t value) {
  return static_cast<typename Enum::Value>(value);
}

template <class Codec>
void PutOrder(Codec& codec, const NewOrder& order) {
  codec.price(order.price)
      .quantity(order.quantity)
      .quoteQuantity(order.quote_quantity)
      .symbol(order.symbol)
      .side(Raw<sbe::Side>(order.side))
      .orderType(Raw<sbe::OrderType>(order.type))
      .timeInForce(Raw<sbe::TimeInForce>(order.time_in_force))
      .selfTradePrevention(Raw<sbe::SelfTradePrevention>(order.stp));
}

template <class Codec>
void PutAttributes(Codec& codec, const NewOrder& order) {
  const OrderAttributes attributes{
      .stop_price = order.trigger,
      .working_ns = 0,
      .trailing_ns = 0,
      .trailing_delta = order.trailing_delta,
      .peg = order.peg,
      .reserved = {},
      .list_id = 0,
      .display_quantity = order.display,
      .named_price = 0,
      .holding_side = order.holding_side,
      .reduce_only = order.reduce_only ? std::uint8_t{1} : std::uint8_t{0},
      .on_mark = static_cast<std::uint8_t>(order.on_mark),
      .post_only = static_cast<std::uint8_t>(order.post_only),
      .price_protect = static_cast<std::uint8_t>(order.price_protect),
      .ends_with_position = static_cast<std::uint8_t>(order.ends_with_position),
      .expires_s = order.expires_s,
      .strategy = order.strategy};
  if (attributes != OrderAttributes{}) {
    codec.putTerms(reinterpret_cast<const char*>(&attributes), attributes.BytesInCommand());
  }
}

void PutListed(sbe::ListedOrder& codec, const NewOrder& order) {
  codec.price(order.price)
      .quantity(order.quantity)
      .stopPrice(order.trigger)
      .displayQuantity(order.display)
      .trailingDelta(order.trailing_delta)
      .side(order.side)
      .orderType(order.type)
      .timeInForce(order.time_in_force)
      .selfTradePrevention(order.stp);
}

void PutFilters(sbe::SymbolFilters& filters, const SymbolRules& rules) {
  filters.minPrice(rules.min_price)
      .maxPrice(rules.max_price)
      .tickMultiple(rules.tick_multiple)
      .minQuantity(rules.min_quantity)
      .maxQuantity(rules.max_quantity)
      .lotMultiple(rules.lot_multiple)
      .minNotional(rules.min_notional)
      .maxNotional(rules.max_notional)
      .bidMultiplierUpPpm(rules.bid_up_ppm)
      .bidMultiplierDownPpm(rules.bid_down_ppm)
      .askMultiplierUpPpm(rules.ask_up_ppm)
      .askMultiplierDownPpm(rules.ask_down_ppm)
      .maxOpenOrders(rules.max_open_orders)
      .priceRangePpm(rules.price_range_ppm);
}

template <class Codec>
Command FundsBytes(const AdjustBalance& command) {
  Buffer buffer{};
  auto codec = Begin<Codec>(buffer, 0, command.origin);
  codec.targetAccount(command.target)
      .amount(command.amount)
      .source(command.source)
      .number(command.number)
      .asset(command.asset);
  return Finish(buffer, codec);
}

template <class Codec>
Command EndBytes(const EndTransfer& command) {
  Buffer buffer{};
  auto codec = Begin<Codec>(buffer, 0, command.origin);
  codec.number(command.number).putTarget(std::string_view(command.target));
  return Finish(buffer, codec);
}

}  // namespace

Command Bytes(const NewOrder& command) {
  Buffer buffer{};
  auto codec = Begin<sbe::NewOrder>(buffer, command.account, command.origin);
  PutOrder(codec, command);
  codec.putClientOrderId(std::string_view(command.client_order_id));
  PutAttributes(codec, command);
  return Finish(buffer, codec);
}

Command Bytes(const CancelOrder& command) {
  Buffer buffer{};
  auto codec = Begin<sbe::CancelOrder>(buffer, command.account, command.origin);
  codec.orderId(command.order_id).symbol(command.symbol).reserved(command.only_in_status);
  codec.putOrigClientOrderId(std::string_view(command.orig_client_order_id))
      .putClientOrderId(std::string_view(command.client_order_id));
  return Finish(buffer, codec);
}

Command Bytes(const CancelAll& command) {
  Buffer buffer{};
  auto codec = Begin<sbe::CancelAll>(buffer, command.account, command.origin);
  codec.symbol(command.symbol).reason(Raw<sbe::EndReason>(command.reason));
  codec.side(Raw<sbe::Side>(command.side)).reserved16(command.group);
  return Finish(buffer, codec);
}

Command Bytes(const CancelAllAfter& command) {
  Buffer buffer{};
  auto codec = Begin<sbe::CancelAllAfter>(buffer, command.account, command.origin);
  codec.countdownMs(command.countdown_ms).symbol(command.symbol);
  return Finish(buffer, codec);
}

Command Bytes(const AmendOrder& command) {
  Buffer buffer{};
  auto codec = Begin<sbe::AmendOrder>(buffer, command.account, command.origin);
  codec.orderId(command.order_id).newQuantity(command.new_quantity).symbol(command.symbol);
  codec.putOrigClientOrderId(std::string_view(command.orig_client_order_id))
      .putClientOrderId(std::string_view(command.client_order_id));
  return Finish(buffer, codec);
}

Command Bytes(const ReplaceOrder& command) {
  Buffer buffer{};
  auto codec = Begin<sbe::ReplaceOrder>(buffer, command.account, command.origin);
  codec.orderId(command.order_id)
      .newPrice(command.new_price)
      .newQuantity(command.new_quantity)
      .symbol(command.symbol)
      .peg(command.peg)
      .reduceOnly(static_cast<std::uint8_t>(command.reduce_only))
      .side(Raw<sbe::Side>(command.side));
  codec.putOrigClientOrderId(std::string_view(command.orig_client_order_id));
  return Finish(buffer, codec);
}

Command Bytes(const CancelReplace& command) {
  Buffer buffer{};
  auto codec = Begin<sbe::CancelReplace>(buffer, command.order.account, command.order.origin);
  PutOrder(codec, command.order);
  codec.cancelOrderId(command.cancel_order_id).mode(Raw<sbe::CancelReplaceMode>(command.mode));
  codec.reserved8(command.only_in_status);
  codec.putCancelClientOrderId(std::string_view(command.cancel_client_order_id))
      .putClientOrderId(std::string_view(command.order.client_order_id));
  PutAttributes(codec, command.order);
  return Finish(buffer, codec);
}

Command Bytes(const PlaceOrderList& command) {
  Buffer buffer{};
  auto codec = Begin<sbe::PlaceOrderList>(buffer, command.account, command.origin);
  codec.symbol(command.symbol);
  codec.workingPeg(command.working.peg).firstPeg(command.first.peg).secondPeg(command.second.peg);
  PutListed(codec.working(), command.working);
  PutListed(codec.first(), command.first);
  PutListed(codec.second(), command.second);
  codec.putListClientOrderId(std::string_view(command.client_order_id))
      .putWorkingClientOrderId(std::string_view(command.working.client_order_id))
      .putFirstClientOrderId(std::string_view(command.first.client_order_id))
      .putSecondClientOrderId(std::string_view(command.second.client_order_id));
  AppendLabels({command.working.strategy, command.first.strategy, command.second.strategy}, codec);
  return Finish(buffer, codec);
}

Command Bytes(const CancelOrderList& command) {
  Buffer buffer{};
  auto codec = Begin<sbe::CancelOrderList>(buffer, command.account, command.origin);
  codec.orderListId(command.list_id).symbol(command.symbol);
  codec.putOrigListClientOrderId(std::string_view(command.orig_client_order_id))
      .putClientOrderId(std::string_view(command.client_order_id));
  return Finish(buffer, codec);
}

Command Bytes(const CreateAsset& command) {
  Buffer buffer{};
  auto codec = Begin<sbe::CreateAsset>(buffer, 0, command.origin);
  codec.asset(command.asset).scale(command.scale).putName(command.name);
  return Finish(buffer, codec);
}

Command Bytes(const CreateSymbol& command) {
  Buffer buffer{};
  auto codec = Begin<sbe::CreateSymbol>(buffer, 0, command.origin);
  codec.symbol(command.symbol)
      .baseAsset(command.base_asset)
      .quoteAsset(command.quote_asset)
      .makerFeePpm(command.rules.maker_fee_ppm)
      .takerFeePpm(command.rules.taker_fee_ppm)
      .priceScale(command.price_scale)
      .quantityScale(command.quantity_scale)
      .status(Raw<sbe::TradingStatus>(command.status))
      .putName(command.name);
  PutFilters(codec.filters(), command.rules);
  PutLimits(codec, command.rules.limits);
  return Finish(buffer, codec);
}

Command Bytes(const SetSymbolStatus& command) {
  Buffer buffer{};
  auto codec = Begin<sbe::SetSymbolStatus>(buffer, 0, command.origin);
  codec.symbol(command.symbol).status(Raw<sbe::TradingStatus>(command.status));
  return Finish(buffer, codec);
}

Command Bytes(const SetFeeTier& command) {
  Buffer buffer{};
  auto codec = Begin<sbe::SetFeeTier>(buffer, 0, command.origin);
  codec.volume(command.volume).asset(command.asset).tier(static_cast<std::uint8_t>(command.tier));
  codec.makerFeePpm(command.maker_fee_ppm).takerFeePpm(command.taker_fee_ppm);
  return Finish(buffer, codec);
}

Command Bytes(const SetAccountTerms& command) {
  Buffer buffer{};
  auto codec = Begin<sbe::SetAccountTerms>(buffer, 0, command.origin);
  codec.targetAccount(command.target).tradeGroup(command.trade_group);
  codec.makerFeePpm(command.maker_fee_ppm).takerFeePpm(command.taker_fee_ppm);
  codec.term(static_cast<sbe::AccountTerm::Value>(command.term));
  return Finish(buffer, codec);
}

Command Bytes(const SetContract& command) {
  Buffer buffer{};
  auto codec = Begin<sbe::SetContract>(buffer, 0, command.origin);
  codec.firstMark(command.first_mark).fundAccount(command.fund).symbol(command.symbol);
  codec.fundingInterest(command.interest).fundingCap(command.cap).fundingHours(command.hours);
  codec.liquidationFeePpm(command.liquidation_fee_ppm);
  TierRows tiers{};
  tiers[0] = {
      .floor = 0, .max_leverage = command.leverage, .maintenance_ppm = command.maintenance_ppm};
  FeedRows feeds{};
  for (std::uint32_t i = 0; i < 3; ++i) {
    feeds[i] = {.account = command.first_feed + i, .weight = 1, .is_own_market = 0};
  }
  std::ranges::copy(command.tiers, tiers.begin());
  std::ranges::copy(command.feeds, feeds.begin());
  codec.putTiers(reinterpret_cast<const char*>(tiers.data()));
  codec.putFeeds(reinterpret_cast<const char*>(feeds.data()));
  return Finish(buffer, codec);
}

Command Bytes(const PostPrice& command) {
  Buffer buffer{};
  auto codec = Begin<sbe::PostPrice>(buffer, command.feed, command.origin);
  codec.number(command.number).feedTimeNs(command.feed_time_ns).price(command.price);
  codec.symbol(command.symbol);
  return Finish(buffer, codec);
}

Command Bytes(const ChangeHolding& command) {
  Buffer buffer{};
  auto codec = Begin<sbe::ChangeHolding>(buffer, command.account, command.origin);
  codec.value(command.value).symbol(command.symbol);
  codec.change(static_cast<sbe::HoldingChange::Value>(command.change));
  codec.side(static_cast<sbe::HoldingSide::Value>(command.side));
  return Finish(buffer, codec);
}

Command Bytes(const RenameAsset& command) {
  Buffer buffer{};
  auto codec = Begin<sbe::RenameAsset>(buffer, 0, command.origin);
  codec.asset(command.asset).putName(command.name);
  return Finish(buffer, codec);
}

Command Bytes(const DelistSymbol& command) {
  Buffer buffer{};
  auto codec = Begin<sbe::DelistSymbol>(buffer, 0, command.origin);
  codec.symbol(command.symbol).delistNs(command.delist_ns).relists(command.relists);
  return Finish(buffer, codec);
}

Command Bytes(const DelistContract& command) {
  Buffer buffer{};
  auto codec = Begin<sbe::DelistContract>(buffer, 0, command.origin);
  codec.symbol(command.symbol);
  return Finish(buffer, codec);
}

Command Bytes(const SetSymbolRules& command) {
  Buffer buffer{};
  auto codec = Begin<sbe::SetSymbolRules>(buffer, 0, command.origin);
  codec.symbol(command.symbol)
      .makerFeePpm(command.rules.maker_fee_ppm)
      .takerFeePpm(command.rules.taker_fee_ppm);
  PutFilters(codec.filters(), command.rules);
  PutLimits(codec, command.rules.limits);
  return Finish(buffer, codec);
}

Command Bytes(const CreateAccount& command) {
  Buffer buffer{};
  auto codec = Begin<sbe::CreateAccount>(buffer, 0, command.origin);
  codec.newAccount(command.target);
  return Finish(buffer, codec);
}

Command Bytes(const SetAccountStatus& command) {
  Buffer buffer{};
  auto codec = Begin<sbe::SetAccountStatus>(buffer, 0, command.origin);
  codec.targetAccount(command.target).status(Raw<sbe::AccountStatus>(command.status));
  return Finish(buffer, codec);
}

Command Bytes(const AdjustBalance& command) {
  return command.withdraw ? FundsBytes<sbe::Withdraw>(command) : FundsBytes<sbe::Deposit>(command);
}

Command Bytes(const Tick& command) {
  Buffer buffer{};
  auto codec = Begin<sbe::Tick>(buffer, 0, command.origin);
  return Finish(buffer, codec);
}

Command Bytes(const SetPoolSizes& command) {
  Buffer buffer{};
  auto codec = Begin<sbe::SetPoolSizes>(buffer, 0, command.origin);
  codec.accounts(command.accounts).assets(command.assets).symbols(command.symbols);
  codec.orders(command.orders).accountSymbols(command.account_symbols);
  codec.requests(command.requests).sources(command.sources).reserved(0);
  return Finish(buffer, codec);
}

Command Bytes(const ActivateRules& command) {
  Buffer buffer{};
  auto codec = Begin<sbe::ActivateRules>(buffer, 0, command.origin);
  codec.rules(command.rules).knownByAll(command.known_by_all);
  return Finish(buffer, codec);
}

Command Bytes(const TransferOut& command) {
  Buffer buffer{};
  auto codec = Begin<sbe::TransferOut>(buffer, command.account, command.origin);
  codec.amount(command.amount).asset(command.asset).mayBeLess(command.may_be_less);
  codec.putTarget(std::string_view(command.target));
  return Finish(buffer, codec);
}

Command Bytes(const TransferIn& command) {
  Buffer buffer{};
  auto codec = Begin<sbe::TransferIn>(buffer, 0, command.origin);
  codec.targetAccount(command.target)
      .amount(command.amount)
      .number(command.number)
      .settled(command.settled)
      .asset(command.asset)
      .assetScale(command.asset_scale)
      .accountStatus(Raw<sbe::AccountStatus>(command.account_status));
  codec.putAssetName(std::string_view(command.asset_name));
  codec.putSource(std::string_view(command.source));
  return Finish(buffer, codec);
}

Command Bytes(const EndTransfer& command) {
  return command.credited ? EndBytes<sbe::TransferDone>(command)
                          : EndBytes<sbe::TransferBack>(command);
}

Command Bytes(const Query& command) {
  Buffer buffer{};
  auto codec = Begin<sbe::Query>(buffer, command.account, command.origin);
  codec.orderId(command.order_id)
      .afterOrderId(command.after_order_id)
      .symbol(command.symbol)
      .maxRows(command.max_rows)
      .kind(command.kind);
  codec.putOrigClientOrderId(std::string_view(command.orig_client_order_id));
  return Finish(buffer, codec);
}

std::vector<std::byte> Entry(std::span<const Command> commands) {
  std::vector<std::byte> buffer(limits::kMaxBatchBytes);
  EntryBuilder builder(buffer.data(), buffer.size());
  builder.Begin(1, 1, 1);
  for (const Command& command : commands) {
    LOCKSTEP_ASSERT(builder.Add(command));
  }
  const auto entry = builder.Finish();
  return {entry.begin(), entry.end()};
}

}  // namespace lockstep::testing
