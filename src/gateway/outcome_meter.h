// Refunds or adds to the overhead that requests paid in advance (shares/customer_share.h).
//
// Cost: consecutive commands of one account are settled together.
// Threads: one gateway's loop.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>

#include "base/strong_id.h"

namespace lockstep {

class CustomerShares;
struct PrivateEvent;

class OutcomeMeter {
 public:
  explicit OutcomeMeter(CustomerShares& shares) : shares_(shares) {}

  // Call with each event that one of the loop's sessions has caused, before that session gets it.
  void OnEvent(const PrivateEvent& event);
  void OnEntryEnd();

 private:
  void Settle();

  CustomerShares& shares_;
  AccountId account_;
  std::uint32_t useful_commands_ = 0;
  std::uint32_t status_reports_ = 0;
  std::optional<std::uint16_t> last_useful_;  // the command's index in this entry
};

// Credits free commands (CustomerLimits) for fills that paid a fee, and charges them for transfers
// to other clusters. Exactly one loop of a node passes it every event of the ring.
class FreeCommandMeter {
 public:
  void OnEvent(CustomerShares& shares, std::uint16_t template_id, std::span<const std::byte> event);

 private:
  // A fill's maker is reported before its taker. If either pays a fee, both earn free commands.
  AccountId maker_;
  bool has_maker_paid_ = false;
};

// Charges fills and FIX status reports to the customer's share of a low disk, because one command
// can cause thousands. A fill or a cancelled order also refunds a command in ReserveUse. Exactly
// one loop of a node calls this with every event of the ring.
void ChargeEventToDisk(CustomerShares& shares, std::uint16_t template_id,
                       std::span<const std::byte> event);

}  // namespace lockstep
