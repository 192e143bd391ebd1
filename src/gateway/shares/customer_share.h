// What each customer may still use of a node's gateways.
//
// Every message is charged to the *overhead* budget in advance, and a command that changes an order
// or a balance earns back twice as much. So this budget never slows trading, but does slow a loop
// of rejections, heartbeats or queries. A lost response leaks nothing: time refills every budget.
//
// Customers without funds pay from one common budget. Only the engine knows who has funds, so a
// customer's messages prompt a funds check through the query ring. A small budget of each
// customer's own covers the wait for the first result.
//
// Cost: about 1,100 bytes for each customer that has authenticated since the start.
// Threads: any. Times are monotonic.
#pragma once

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <mutex>
#include <optional>
#include <span>
#include <vector>

#include "auth/key_store.h"
#include "base/clock.h"
#include "base/counter.h"
#include "base/strong_id.h"
#include "base/threads/ingress_ring.h"
#include "gateway/shares/customer_limits.h"
#include "gateway/shares/demand.h"
#include "gateway/shares/disk_budget.h"
#include "gateway/shares/order_allowance.h"
#include "gateway/shares/reserve_use.h"
#include "gateway/shares/shared_bucket.h"

namespace lockstep {

enum class ShareLimit : std::uint8_t {
  kOrders,
  kMessages,
  kOverhead,
  kRing,
  kSessions,
  kUnread,
  kDisk
};
inline constexpr std::array kShareLimitNames = {"orders",   "messages", "overhead", "ring",
                                                "sessions", "unread",   "disk"};

enum class SessionKind : std::uint8_t {
  kBinary,
  kFixOrders,
  kFixMarket,
  kFixDropCopy,
  kUserStream
};
using SessionCounts = std::array<Counter, 5>;  // by SessionKind

class CustomerShares;

class CustomerShare {
 public:
  // A query is charged this much overhead until its response arrives, so at most 32 are in flight.
  static constexpr std::uint32_t kQueryDeposit = 32;
  static constexpr std::uint32_t kMaxQueriesInFlight = 32;
  static constexpr std::uint32_t kRowsPerOverhead = 32;

  CustomerShare(CustomerShares& all, std::uint64_t factor, AccountId main_account = AccountId());

  // Charges the message, or returns the limit for which it must wait. An overdue message may
  // overdraw the budget, so that a busy connection does not starve the customer's other ones.
  [[nodiscard]] std::optional<ShareLimit> Admit(Demand demand, bool is_overdue,
                                                std::int64_t now_ns);
  // Charges the extra commands of an admitted message that has several.
  void ChargeCommands(Lane lane, std::uint32_t commands);
  void ChargeRead(std::uint32_t overhead);

  void OnQueryEnd(std::uint32_t rows);
  void OnUsefulCommands(std::uint32_t commands);

  // From now on the customer counts as funded, whatever it holds: a market maker or a price feed.
  void NoteFunds() { funds_.store(Funds::kGranted); }
  // Asks the engine whether any of the customer's accounts has funds. The result precedes the
  // response to any later query. Returns false if the query ring is full.
  bool CheckFunds();
  [[nodiscard]] bool is_checking_funds() const { return is_checking_funds_.load(); }
  // Both are false until the first check has ended.
  [[nodiscard]] bool is_funded() const { return funds_.load() >= Funds::kHeld; }
  [[nodiscard]] bool lacks_funds() const { return funds_.load() == Funds::kNone; }

  // Whether the lane has some of today's share of the disk left. If not, counts it in hits().
  [[nodiscard]] bool HasDiskRoom(Lane lane);
  void ChargeDisk(Lane lane, std::uint64_t records);
  [[nodiscard]] ReserveUse& Reserve(ReservePurpose purpose) {
    return DiskPayer().reserve_uses_[static_cast<std::size_t>(purpose)];
  }
  // Charges the command to a low disk, or returns false if there is no room for it.
  [[nodiscard]] bool AdmitToDisk(std::span<const std::byte> command);

  // Whether a free command (CustomerLimits) is left, if one is needed. If not, counts it in hits().
  [[nodiscard]] bool HasFreeCommand(std::span<const std::byte> command);
  // Takes the free commands that the command needs, or returns false if none is left.
  [[nodiscard]] bool TakeFreeCommands(std::span<const std::byte> command);
  // A fill with a fee earns free commands, and a transfer to another cluster costs several.
  void OnPaidFill();
  void OnTransferSent();

  [[nodiscard]] std::uint64_t factor() const { return factor_; }
  [[nodiscard]] OrderAllowance& orders() { return orders_; }
  [[nodiscard]] CustomerShares& all() const { return all_; }

 private:
  friend class CustomerShares;
  friend class SessionShare;

  enum class Funds : std::uint8_t { kUnknown, kNone, kHeld, kGranted };

  struct Budget {
    Budget(const CustomerLimits& limits, std::uint64_t factor, Lane lane);

    SharedBucket messages;
    SharedBucket overhead;
    SharedBucket ring_turns;  // while the command ring is congested
    SharedBucket overdraft;
    SharedBucket minimum;  // guaranteed, whatever other customers do
    SharedBucket free_commands;
    DailyBytes disk;
  };

  [[nodiscard]] Budget& Own(Lane lane) { return budgets_[static_cast<std::size_t>(lane)]; }
  // The customer's own budget, or the common budget of customers without funds.
  [[nodiscard]] Budget& Paying(Lane lane);
  [[nodiscard]] CustomerShare& DiskPayer();
  [[nodiscard]] std::uint32_t MessageCost() const;

  CustomerShares& all_;
  const std::uint64_t factor_;
  const AccountId main_account_;  // none: the common share
  std::atomic<Funds> funds_{Funds::kUnknown};
  std::atomic<bool> is_checking_funds_{false};
  std::atomic<std::int64_t> next_funds_check_ns_{0};
  std::array<Budget, kLaneCount> budgets_;
  SharedBucket beyond_disk_share_;  // so that a cancel-all always gets its turn
  std::array<ReserveUse, kReservePurposeCount> reserve_uses_;
  OrderAllowance orders_;
  SessionCounts sessions_{};
  Counter unread_bytes_{0};
};

class CustomerShares {
 public:
  enum class RingLoad : std::uint8_t { kLight, kCongested, kHalfFull };

  // The references must outlive this object.
  CustomerShares(CustomerLimits limits, const KeyStore& keys, const Clock& clock,
                 const IngressRing& commands, IngressRing& queries);

  // A share lives as long as this object. Only the first call for an account takes a lock.
  [[nodiscard]] CustomerShare& Of(AccountId account);
  // Null for an operator's key, which has no limits.
  [[nodiscard]] CustomerShare* OfKey(AccountId account, std::uint32_t permissions);
  // Null if the account has not authenticated.
  [[nodiscard]] CustomerShare* Find(AccountId account) const;
  // The common share of customers without funds, and of connections that have not logged on.
  [[nodiscard]] CustomerShare& unfunded() { return unfunded_; }

  // Call on the engine thread with each message of the query ring. Returns false if the message is
  // not a funds check.
  [[nodiscard]] bool ServeFundsCheck(std::span<const std::byte> query,
                                     const std::function<bool(AccountId)>& has_funds) const;

  [[nodiscard]] RingLoad LoadOf(Lane lane) const;
  // Whether a customer's command would take room that is reserved for more urgent ones.
  [[nodiscard]] bool WouldTakeReserve(AccountId sender, std::span<const std::byte> command) const;

  // Charges what the command stores to its sender, or returns false if the sender has no room.
  [[nodiscard]] bool AdmitsRows(AccountId sender, std::span<const std::byte> command) {
    return (limits_.free_commands_per_day == 0 || Of(sender).TakeFreeCommands(command)) &&
           (!disk_.is_low() || Of(sender).AdmitToDisk(command));
  }

  [[nodiscard]] const CustomerLimits& limits() const { return limits_; }
  [[nodiscard]] DiskBudget& disk() { return disk_; }
  [[nodiscard]] const Clock& clock() const { return clock_; }
  // How often the limit has delayed or refused something.
  [[nodiscard]] Counter& hits(ShareLimit limit) { return hits_[static_cast<std::size_t>(limit)]; }

 private:
  friend class CustomerShare;
  friend class SessionShare;

  struct Member {
    AccountId account;
    CustomerShare* share;
    const Member* next;
  };
  static constexpr std::size_t kChains = 65'521;  // a prime, because ids may have a stride

  // Requires the mutex.
  void Link(AccountId account, CustomerShare& share);

  const CustomerLimits limits_;
  const KeyStore& keys_;
  const Clock& clock_;
  const IngressRing& commands_;
  IngressRing& queries_;
  std::array<Counter, kShareLimitNames.size()> hits_{};
  DiskBudget disk_{limits_.disk_reserve_mib};
  CustomerShare unfunded_;
  SessionCounts sessions_{};  // of all customers
  // Guards the deques, and makes the checks and the counting of a new session one step.
  std::mutex mutex_;
  std::deque<CustomerShare> shares_;
  std::deque<Member> members_;
  std::vector<std::atomic<const Member*>> chains_;  // a hash table that only grows
};

}  // namespace lockstep
