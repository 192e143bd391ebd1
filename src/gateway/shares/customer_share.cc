#include "gateway/shares/customer_share.h"

#include <algorithm>
#include <atomic>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <functional>
#include <mutex>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "base/counter.h"
#include "base/strong_id.h"
#include "base/threads/ingress_ring.h"
#include "base/time_units.h"
#include "gateway/shares/customer_limits.h"
#include "gateway/shares/demand.h"
#include "gateway/shares/disk_budget.h"
#include "gateway/shares/reserve_use.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/permissions.h"

namespace lockstep {
namespace {

constexpr std::uint64_t kBurstSeconds = 2;
constexpr std::uint64_t kRingTurnsPerSecond = 1'000;
constexpr std::uint64_t kRingTurnBurst = 256;
constexpr std::uint64_t kMinimumPerSecond = 10;
constexpr std::uint64_t kMinimumBurst = 32;
// Each session gets a copy of its account's events, so this many sessions double a message's cost.
constexpr std::uint64_t kSessionsPerMessage = 16;
// In free commands. A transfer also writes to the other cluster's history and to both audit logs.
// A user costs nothing to register, so one without funds gets fewer commands.
constexpr std::uint32_t kPaidFillEarns = 1'000;
constexpr std::uint32_t kTransferCost = 32;
constexpr std::uint32_t kUnfundedCost = 16;
// A larger debt is forgiven, so that a customer waits at most 86 s at the shipped rate.
constexpr std::uint32_t kMaxFreeCommandDebt = 200;
// A funds check is this word, with which no query starts, then the main account and its sub-accounts.
constexpr std::uint64_t kFundsCheckMark = UINT64_MAX;
// How long the result of a check is used. A deposit must count soon.
constexpr std::int64_t kFundedForNs = 5 * kNsPerSecond;
constexpr std::int64_t kUnfundedForNs = 250 * kNsPerMs;

std::uint64_t OverdraftPerSecond(const CustomerLimits& limits) {
  const auto [low, high] = std::minmax(limits.messages_per_second, limits.overhead_per_second);
  return low != 0 ? low : high;
}

// What protects a position has a budget of its own.
Lane StorageLaneOf(std::span<const std::byte> command) {
  return AddsMargin(command) ? Lane::kUrgent : LaneOfCommand(command);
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
      minimum(kMinimumPerSecond * factor, kMinimumBurst * factor),
      free_commands(limits.free_commands_per_day * factor, limits.free_commands_per_day * factor,
                    kNsPerDay, kMaxFreeCommandDebt) {}

CustomerShare::CustomerShare(CustomerShares& all, std::uint64_t factor, AccountId main_account)
    : all_(all),
      factor_(factor),
      main_account_(main_account),
      budgets_{Budget(all.limits(), factor, Lane::kOrdinary),
               Budget(all.limits(), factor, Lane::kUrgent),
               Budget(all.limits(), factor, Lane::kRead)},
      beyond_disk_share_(1, kMinimumBurst),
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
  // NOLINTNEXTLINE(clang-analyzer-core.DivideZero): the factor is at least 1
  return sessions < step ? 1 : 1 + static_cast<std::uint32_t>(sessions / step);
}

bool CustomerShare::CheckFunds() {
  if (main_account_.IsNone() || funds_.load() == Funds::kGranted) {
    return true;
  }
  std::vector<std::uint64_t> words = {kFundsCheckMark, main_account_.value()};
  for (const AccountId account : all_.keys_.SubAccountsOf(main_account_)) {
    words.push_back(account.value());
  }
  is_checking_funds_.store(true);
  if (!all_.queries_.TryWrite(std::as_bytes(std::span(words)))) {
    is_checking_funds_.store(false);
    return false;
  }
  return true;
}

std::optional<ShareLimit> CustomerShare::Admit(Demand demand, bool is_overdue,
                                               std::int64_t now_ns) {
  using enum CustomerShares::RingLoad;
  if (now_ns >= next_funds_check_ns_.load(std::memory_order_relaxed) && !is_checking_funds()) {
    CheckFunds();
  }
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
  if (!is_funded()) {
    return;  // an order that finds nothing to buy needs no money
  }
  // Both lanes earn, because an order that trades makes its cancel fail.
  for (const Lane lane : {Lane::kOrdinary, Lane::kUrgent}) {
    Own(lane).overhead.Refund(2 * commands);
  }
}

CustomerShare& CustomerShare::DiskPayer() { return lacks_funds() ? all_.unfunded() : *this; }

bool CustomerShare::HasDiskRoom(Lane lane) {
  const DiskBudget& disk = all_.disk();
  if (!disk.is_low() ||
      (!Reserve(ReservePurpose::kSession).IsOverdrawn(disk) &&
       DiskPayer().Own(lane).disk.Get(all_.clock().WallNs()) <
           (lane == Lane::kUrgent ? disk.UrgentShare(factor_) : disk.OrdinaryShare(factor_)))) {
    return true;
  }
  Count(all_.hits(ShareLimit::kDisk));
  return false;
}

void CustomerShare::ChargeDisk(Lane lane, std::uint64_t records) {
  DiskPayer().Own(lane).disk.Add(records * DiskBudget::kRecordBytes, all_.clock().WallNs());
}

bool CustomerShare::AdmitToDisk(std::span<const std::byte> command) {
  const std::uint16_t template_id = ReadMessageHeader(command).template_id;
  if (template_id == sbe::PostPrice::sbeTemplateId() && funds_.load() == Funds::kGranted) {
    return true;
  }
  const Lane lane = StorageLaneOf(command);
  const std::int64_t now_ns = all_.clock().MonotonicNs();
  ReserveUse& reserve = Reserve(ReservePurposeOf(command));
  if (reserve.IsPaused(all_.disk(), now_ns)) {
    Count(all_.hits(ShareLimit::kDisk));
    return false;
  }
  if (!HasDiskRoom(lane)) {
    // A durable session cannot take a step back, and its cancels wait behind that step.
    const bool must_pass =
        lane == Lane::kUrgent || template_id == sbe::SessionStep::sbeTemplateId();
    SharedBucket& beyond = DiskPayer().beyond_disk_share_;
    if (!must_pass || !beyond.HasTokens(now_ns)) {
      return false;
    }
    beyond.Take(1, now_ns);
  }
  reserve.Take(all_.disk(), now_ns);
  ChargeDisk(lane, std::max(NewOrdersIn(command), 1U));
  return true;
}

bool CustomerShare::HasFreeCommand(std::span<const std::byte> command) {
  if (RowsStoredBy(command) == 0 ||
      Own(StorageLaneOf(command)).free_commands.HasTokens(all_.clock().MonotonicNs())) {
    return true;
  }
  Count(all_.hits(ShareLimit::kDisk));
  return false;
}

bool CustomerShare::TakeFreeCommands(std::span<const std::byte> command) {
  // A durable session cannot take a step back, so it has asked HasFreeCommand before.
  const bool is_step = ReadMessageHeader(command).template_id == sbe::SessionStep::sbeTemplateId();
  command = CommandIn(command);
  const std::uint32_t rows = command.empty() ? 0 : RowsStoredBy(command);
  if (rows == 0) {
    return true;
  }
  SharedBucket& free_commands = Own(StorageLaneOf(command)).free_commands;
  const std::int64_t now_ns = all_.clock().MonotonicNs();
  if (!is_step && !free_commands.HasTokens(now_ns)) {
    Count(all_.hits(ShareLimit::kDisk));
    return false;
  }
  free_commands.Take(rows * (lacks_funds() ? kUnfundedCost : 1), now_ns);
  return true;
}

void CustomerShare::OnPaidFill() {
  for (const Lane lane : {Lane::kOrdinary, Lane::kUrgent}) {
    Own(lane).free_commands.Refund(kPaidFillEarns);
  }
}

void CustomerShare::OnTransferSent() {
  Own(Lane::kOrdinary).free_commands.Take(kTransferCost, all_.clock().MonotonicNs());
}

CustomerShares::CustomerShares(CustomerLimits limits, const KeyStore& keys, const Clock& clock,
                               const IngressRing& commands, IngressRing& queries)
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
    share = &shares_.emplace_back(*this, is_maker ? limits_.market_maker_factor : 1, main_account);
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

bool CustomerShares::ServeFundsCheck(std::span<const std::byte> query,
                                     const std::function<bool(AccountId)>& has_funds) const {
  using Funds = CustomerShare::Funds;
  const std::size_t words = query.size() / sizeof(std::uint64_t);
  const auto word = [query](std::size_t index) {
    std::uint64_t value = 0;
    std::memcpy(&value, &query[index * sizeof(value)], sizeof(value));
    return value;
  };
  CustomerShare* const share =
      words >= 2 && word(0) == kFundsCheckMark ? Find(AccountId(word(1))) : nullptr;
  if (share == nullptr) {
    return false;
  }
  bool is_funded = false;
  for (std::size_t i = 1; i < words && !is_funded; ++i) {
    is_funded = has_funds(AccountId(word(i)));
  }
  if (Funds before = share->funds_.load(); before != Funds::kGranted) {
    share->funds_.compare_exchange_strong(before, is_funded ? Funds::kHeld : Funds::kNone);
  }
  share->next_funds_check_ns_.store(clock_.MonotonicNs() +
                                    (is_funded ? kFundedForNs : kUnfundedForNs));
  share->is_checking_funds_.store(false);
  return true;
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
      share != nullptr && share->lacks_funds() && percent >= kUnfundedPercent) {
    return true;
  }
  if (ReadMessageHeader(command).template_id == sbe::PostPrice::sbeTemplateId()) {
    return percent >= kPricesPercent;
  }
  return percent >= kCancelsPercent || LaneOfCommand(command) != Lane::kUrgent;
}

}  // namespace lockstep
