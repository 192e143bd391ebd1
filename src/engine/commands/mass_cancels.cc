// Commands that cancel all of an account's orders, now or when nobody asks for more time: §6 of
// docs/matching.md.
#include "engine/engine_core.h"

namespace lockstep {
namespace {

constexpr std::uint8_t kClosed = 5;  // TradingStatus
// Of countdowns, in one entry: other commands are answered between them.
constexpr std::uint64_t kCancelledInEntry = 1'000;

}  // namespace

// `only`: slot; 0: all symbols that are not closed. `side`: 0: both. Returns how many.
std::uint64_t MatchingEngine::Impl::CancelOrdersOf(std::uint32_t account, std::uint32_t only,
                                                   std::uint8_t side, EndReason reason,
                                                   OrderGroup group) {
  std::uint64_t count = 0;
  for (std::uint32_t i = 0; i < symbol_count_; ++i) {
    const std::uint32_t symbol = symbols_by_id_[i];
    if (only != 0 ? symbol != only : symbols_[symbol].record.status == kClosed) {
      continue;
    }
    const std::uint32_t pair = FindAccountSymbol(account, symbol);
    const std::uint32_t before = pair == 0 ? 0 : account_symbols_[pair].open_count;
    std::uint32_t slot = pair == 0 ? 0 : account_symbols_[pair].oldest;
    while (slot != 0) {
      // The others of its list, which end with it, are its neighbours.
      const std::uint32_t list = ListOf(slot);
      std::uint32_t next = book_.orders[slot].newer;
      while (list != 0 && next != 0 && ListOf(next) == list) {
        next = book_.orders[next].newer;
      }
      const Order& order = book_.orders[slot];
      if ((side == 0 || order.side == side) &&
          (group == OrderGroup::kAll ||
           order.HasTrigger() == (group == OrderGroup::kWithTrigger))) {
        CancelResting(slot, reason, {});
      } else if (list != 0) {
        next = book_.orders[slot].newer;
      }
      slot = next;
    }
    count += pair == 0 ? 0 : before - account_symbols_[pair].open_count;
  }
  return count;
}

RejectReason MatchingEngine::Impl::CancelAll(std::span<const std::byte> command) {
  auto codec = Decode<sbe::CancelAll>(command);
  const std::uint32_t wanted = codec.symbol();
  const EndReason reason =
      codec.reasonRaw() == EndReason::DISCONNECT ? EndReason::DISCONNECT : EndReason::CANCEL_ALL;
  RejectReason refusal = FindParties(wanted, 0, false);
  if (wanted == 0 && refusal == RejectReason::UNKNOWN_SYMBOL) {
    refusal = RejectReason::NONE;
  } else if (refusal == RejectReason::NONE && symbols_[symbol_].record.status == kClosed) {
    refusal = RejectReason::MARKET_CLOSED;
  }
  const std::uint8_t side = rules_ >= kRulesOfSides ? codec.sideRaw() : 0;
  if (refusal == RejectReason::NONE && side > kSell) {
    refusal = RejectReason::INVALID_SIDE;
  }
  const std::uint16_t group = wanted != 0 && symbols_[symbol_].is_contract ? codec.reserved16() : 0;
  if (refusal == RejectReason::NONE &&
      group > static_cast<std::uint16_t>(OrderGroup::kWithTrigger)) {
    refusal = RejectReason::INVALID_ORDER_TYPE;
  }
  if (refusal != RejectReason::NONE) {
    return Refuse(refusal, {});
  }
  const std::uint64_t count = CancelOrdersOf(account_, wanted == 0 ? 0 : symbol_, side, reason,
                                             static_cast<OrderGroup>(group));
  outcome_ = MatchOutcome{};
  outcome_.cumulative_lots = static_cast<std::int64_t>(count);
  events_.WriteCancelAllReport(SymbolSequence(), count);
  return RejectReason::NONE;
}

RejectReason MatchingEngine::Impl::CancelAllAfter(std::span<const std::byte> command) {
  account_ = FindAccount(context_.account);
  if (account_ == 0) {
    return Refuse(RejectReason::UNKNOWN_ACCOUNT, {});
  }
  const std::uint32_t countdown_ms = Decode<sbe::CancelAllAfter>(command).countdownMs();
  countdowns_.Set({.ends_ns = countdown_ms == 0 ? 0 : now_ns_ + countdown_ms * kNsPerMs,
                   .account_id = context_.account,
                   .account = account_});
  events_.WriteCancelAllReport(0, 0);
  return RejectReason::NONE;
}

void MatchingEngine::Impl::EndCountdowns() {
  const CommandContext* const answered = events_.AnswerNobody();
  std::uint64_t cancelled = 0;
  while (countdowns_.NextDeadlineNs() <= now_ns_ && cancelled < kCancelledInEntry) {
    Countdowns::Countdown ended = countdowns_.First();
    ended.ends_ns = 0;
    countdowns_.Set(ended);
    cancelled += 1 + CancelOrdersOf(ended.account, 0, 0, EndReason::DISCONNECT, OrderGroup::kAll);
  }
  events_.AnswerAgain(answered);
}

}  // namespace lockstep
