#include "gateway/shares/customer_share.h"

#include <algorithm>
#include <bit>
#include <utility>

#include "protocol/commands.h"
#include "protocol/entry.h"

namespace lockstep {
namespace {

constexpr std::uint64_t kBurstSeconds = 2;
constexpr std::uint64_t kRingTurnsPerSecond = 1'000;
constexpr std::uint64_t kRingTurnBurst = 256;
constexpr std::uint64_t kMinimumPerSecond = 10;
constexpr std::uint64_t kMinimumBurst = 32;
// Each session gets a copy of its account's events, so this many sessions double a message's cost.
constexpr std::uint64_t kSessionsPerMessage = 16;

std::uint64_t OverdraftPerSecond(const CustomerLimits& limits) {
  const auto [low, high] = std::minmax(limits.messages_per_second, limits.overhead_per_second);
  return low != 0 ? low : high;
}

// The reader may pass the tail between the two loads of UsedBytes.
std::size_t PercentUsed(const IngressRing& ring) {
  const std::size_t used = ring.UsedBytes();
  return used > ring.capacity() ? 0 : (used * 100) >> std::countr_zero(ring.capacity());
}

}  // namespace

CustomerShare::Budget::Budget(const CustomerLimits& limits, std::uint64_t factor, Lane lane)
    : messages(limits.messages_per_second * factor,
               limits.messages_per_second * factor * kBurstSeconds),
      overhead(limits.overhead_per_second * factor,
               factor * (lane == Lane::kRead ? std::uint64_t{kQueryDeposit} * kMaxQueriesInFlight
                                             : limits.overhead_per_second * kBurstSeconds)),
      ring_turns(kRingTurnsPerSecond * factor, kRingTurnBurst * factor),
      overdraft(OverdraftPerSecond(limits) * factor, OverdraftPerSecond(limits) * factor),
      minimum(kMinimumPerSecond * factor, kMinimumBurst * factor) {}

CustomerShare::CustomerShare(CustomerShares& all, std::uint64_t factor)
    : all_(all),
      factor_(factor),
      budgets_{Budget(all.limits(), factor, Lane::kOrdinary),
               Budget(all.limits(), factor, Lane::kUrgent),
               Budget(all.limits(), factor, Lane::kRead)},
      orders_(all.limits().orders_per_10_seconds * factor, all.limits().orders_per_day * factor,
              all.hits(ShareLimit::kOrders)) {}

CustomerShare::Budget& CustomerShare::Paying(Lane lane) {
  return is_funded() ? Own(lane) : all_.unfunded().Own(lane);
}

std::uint32_t CustomerShare::MessageCost() const {
  std::uint64_t sessions = 0;
  for (const Counter& count : sessions_) {
    sessions += count.load(std::memory_order_relaxed);
  }
  const std::uint64_t step = kSessionsPerMessage * factor_;
  return sessions < step ? 1 : 1 + static_cast<std::uint32_t>(sessions / step);
}

std::optional<ShareLimit> CustomerShare::Admit(Demand demand, bool is_overdue,
                                               std::int64_t now_ns) {
  using enum CustomerShares::RingLoad;
  Budget& own = Own(demand.lane);
  Budget& paying = Paying(demand.lane);
  const auto load = all_.LoadOf(demand.lane);
  const bool is_read = demand.lane == Lane::kRead;
  std::optional<ShareLimit> reached;
  if (!own.messages.HasTokens(now_ns)) {
    reached = ShareLimit::kMessages;
  } else if (!paying.overhead.HasTokens(now_ns)) {
    reached = ShareLimit::kOverhead;
  } else if (load == kHalfFull ||
             (load == kCongested && (is_read || !paying.ring_turns.HasTokens(now_ns)))) {
    reached = ShareLimit::kRing;
  }
  const bool others_may_be_cause =
      reached == ShareLimit::kRing || (reached == ShareLimit::kOverhead && !is_funded());
  if (others_may_be_cause && own.minimum.HasTokens(now_ns)) {
    own.minimum.Take(demand.overhead, now_ns);
  } else if (reached) {
    if (!is_overdue || load == kHalfFull || !paying.overdraft.HasTokens(now_ns)) {
      return reached;
    }
    paying.overdraft.Take(std::max(is_read ? kQueryDeposit : demand.overhead, MessageCost()),
                          now_ns);
  }
  own.messages.Take(MessageCost(), now_ns);
  paying.overhead.Take(demand.overhead, now_ns);
  if (load != kLight) {
    paying.ring_turns.Take(1, now_ns);
  }
  return std::nullopt;
}

void CustomerShare::ChargeCommands(Lane lane, std::uint32_t commands) {
  const std::int64_t now_ns = all_.clock().MonotonicNs();
  if (!Own(lane).messages.HasTokens(now_ns) || !Paying(lane).overhead.HasTokens(now_ns)) {
    Paying(lane).overdraft.Take(commands * MessageCost(), now_ns);
  }
  Own(lane).messages.Take(commands * MessageCost(), now_ns);
  Paying(lane).overhead.Take(commands, now_ns);
}

void CustomerShare::ChargeRead(std::uint32_t overhead) {
  Paying(Lane::kRead).overhead.Take(overhead, all_.clock().MonotonicNs());
}

void CustomerShare::OnQueryEnd(std::uint32_t rows) {
  // One step, so that no other loop spends a deposit that the rows have used up.
  const std::uint32_t cost = rows / kRowsPerOverhead;
  if (cost < kQueryDeposit) {
    Paying(Lane::kRead).overhead.Refund(kQueryDeposit - cost);
  } else {
    ChargeRead(cost - kQueryDeposit);
  }
}

void CustomerShare::OnUsefulCommands(std::uint32_t commands) {
  // Both lanes earn, because an order that trades makes its cancel fail.
  for (const Lane lane : {Lane::kOrdinary, Lane::kUrgent}) {
    Paying(lane).overhead.Refund(2 * commands);
  }
  NoteFunds();
}

CustomerShares::CustomerShares(CustomerLimits limits, const KeyStore& keys, const Clock& clock,
                               const IngressRing& commands, const IngressRing& queries)
    : limits_(std::move(limits)),
      keys_(keys),
      clock_(clock),
      commands_(commands),
      queries_(queries),
      unfunded_(*this, 1),
      chains_(kChains) {}

CustomerShare* CustomerShares::Find(AccountId account) const {
  const Member* member = chains_[account.value() % kChains].load(std::memory_order_acquire);
  while (member != nullptr && member->account != account) {
    member = member->next;
  }
  return member == nullptr ? nullptr : member->share;
}

void CustomerShares::Link(AccountId account, CustomerShare& share) {
  if (Find(account) == nullptr) {
    auto& chain = chains_[account.value() % kChains];
    members_.push_back({.account = account, .share = &share, .next = chain.load()});
    chain.store(&members_.back(), std::memory_order_release);
  }
}

CustomerShare& CustomerShares::Of(AccountId account) {
  if (CustomerShare* const known = Find(account)) {
    return *known;
  }
  const AccountId main_account = keys_.MainAccountOf(account);
  const std::lock_guard lock(mutex_);
  CustomerShare* share = Find(main_account);
  if (share == nullptr) {
    const bool is_maker = std::ranges::count(limits_.market_makers, main_account.value()) != 0;
    share = &shares_.emplace_back(*this, is_maker ? limits_.market_maker_factor : 1);
    if (is_maker) {
      share->NoteFunds();
    }
    Link(main_account, *share);
  }
  Link(account, *share);
  return *share;
}

CustomerShare* CustomerShares::OfKey(AccountId account, std::uint32_t permissions) {
  return (permissions & (kAllRoles | kPermissionHalt)) != 0 ? nullptr : &Of(account);
}

CustomerShares::RingLoad CustomerShares::LoadOf(Lane lane) const {
  const std::size_t percent = PercentUsed(lane == Lane::kRead ? queries_ : commands_);
  if (limits_.ring_percent == 0 || percent < limits_.ring_percent) {
    return RingLoad::kLight;
  }
  return percent < 50 ? RingLoad::kCongested : RingLoad::kHalfFull;
}

bool CustomerShares::WouldTakeReserve(AccountId sender, std::span<const std::byte> command) const {
  constexpr std::size_t kOrdersPercent = 75;
  constexpr std::size_t kUnfundedPercent = 80;
  constexpr std::size_t kCancelsPercent = 90;
  constexpr std::size_t kPricesPercent = 95;
  const std::size_t percent = PercentUsed(commands_);
  if (percent < kOrdersPercent || limits_.ring_percent == 0) {
    return false;
  }
  if (const CustomerShare* const share = Find(sender);
      share != nullptr && !share->is_funded() && percent >= kUnfundedPercent) {
    return true;
  }
  if (ReadMessageHeader(command).template_id == sbe::PostPrice::sbeTemplateId()) {
    return percent >= kPricesPercent;
  }
  return percent >= kCancelsPercent || LaneOfCommand(command) != Lane::kUrgent;
}

}  // namespace lockstep
