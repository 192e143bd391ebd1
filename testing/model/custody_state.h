// The state of docs/reference/matching.md §20 in simple containers. The model keeps every payment
// whole.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "protocol/custody.h"
#include "testing/model/arithmetic.h"

namespace lockstep::model {

struct CustodyState {
  struct Supplied {
    PaymentAddress address;
    std::uint64_t account = 0;  // 0: none
    bool is_in_pool = true;
    bool is_shown = false;      // to its account
    bool is_duplicate = false;  // of another spelling, which stands for it
    bool is_contested = false;
  };
  struct Listed {
    PaymentAddress address;
    std::int64_t listed_ns = 0;
  };
  struct Moved {
    std::int64_t day = 0;
    std::int64_t amount = 0;
  };
  struct Proposal {
    std::uint64_t action = 0;
    std::uint64_t by = 0;
    std::int64_t day = 0;
    std::uint64_t high = 0;  // of the action's hash
  };
  struct Expiring {
    std::uint64_t id = 0;
    std::int64_t finished_s = 0;
    std::int64_t horizon_s = 0;  // once it has expired
  };
  struct Dust {
    std::uint32_t asset = 0;
    Wide amount = 0;  // in 10^-18 of a unit; below 0 after a reversal
  };
  struct Shortfall {
    std::uint64_t account = 0;
    std::uint32_t asset = 0;
    std::int64_t amount = 0;
  };
  using Allowlist = std::array<std::optional<Listed>, 20>;

  std::vector<NetworkTerms> terms;  // in order of creation
  std::vector<Supplied> addresses;  // oldest first
  std::map<std::uint64_t, Allowlist> allowlists;
  std::vector<Payment> payments;    // by id − 1
  std::vector<std::uint64_t> open;  // ids of open withdrawals, in the order of the query
  std::map<std::pair<std::uint64_t, std::uint32_t>, Moved> moved_alone;  // by operator and asset
  std::map<std::uint64_t, Proposal> proposals;                           // by place
  std::deque<Expiring> expiring_deposits;                                // oldest first
  std::deque<Expiring> expiring_withdrawals;                             // oldest first
  std::set<std::uint64_t> expired;                                       // payment ids
  std::vector<NetworkRules> rules;                                       // in order of creation
  std::map<std::uint64_t, std::int64_t> dust_of;                         // by payment id
  // These three are in the order of the query.
  std::vector<Dust> dust;  // each asset that has ever had dust, a held deposit or a shortfall
  std::vector<Shortfall> shortfalls;
  std::vector<std::uint64_t> held;  // payment ids
  std::uint64_t payments_before_rules_9 = 0;
  std::int64_t horizon_s = 0;
  std::int64_t last_undated_ns = 0;  // when such a deposit was credited
  std::int64_t last_dated_ns = 0;
  std::set<std::pair<std::uint64_t, std::uint64_t>> opening_plans;
  // The import's name and the amount, by account and asset.
  std::map<std::pair<std::uint64_t, std::uint32_t>, std::pair<std::string, std::int64_t>> openings;
  std::map<std::uint64_t, std::int64_t> cutoffs;  // Unix time, by account

  // Whether the payment's external id or client id is still recognised.
  [[nodiscard]] bool KnowsIdOf(const Payment& payment) const {
    return !expired.contains(payment.id);
  }
};

}  // namespace lockstep::model
