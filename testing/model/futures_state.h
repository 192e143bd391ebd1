// The state of docs/reference/futures-rules.md §1 in simple containers.
#pragma once

#include <array>
#include <cstdint>
#include <deque>
#include <list>
#include <map>
#include <vector>

#include "lockstep_sbe/HoldingSide.h"
#include "protocol/contracts.h"
#include "testing/model/arithmetic.h"

namespace lockstep::model {

using PositionSide = sbe::HoldingSide::Value;

// The owner of a wallet: an account id, or FundOf(contract).
using Holder = std::uint64_t;
inline constexpr Holder kFirstFund = Holder{1} << 63U;
constexpr Holder FundOf(std::uint32_t contract) { return kFirstFund + contract; }

// Identifies one position or, with contract 0, all cross positions of the holder.
struct PositionKey {
  Holder holder = 0;
  std::uint32_t contract = 0;
  bool is_short = false;  // the SHORT position in hedge mode

  friend bool operator==(const PositionKey&, const PositionKey&) = default;
};
using MarginGroup = PositionKey;

// The result of a margin group's last margin check.
enum class MarginStatus : std::uint8_t { kHealthy, kLow, kInLiquidation };

struct Position {
  std::int64_t lots = 0;
  Wide cost = 0;
  Wide isolated = 0;
  Wide realised = 0;
  Wide funding_index = 0;
  std::uint64_t number = 0;  // in the order of opening
  // Risk thresholds; 0: none. A cross contract account keeps them in its first position.
  Wide low = 0;
  Wide high = 0;
  MarginStatus margin_status = MarginStatus::kHealthy;  // isolated positions only
};

struct ContractAccount {
  std::uint32_t contract = 0;
  std::int32_t leverage = 0;
  bool is_isolated = false;
  Wide fee_credit = 0;
  std::array<Position, 2> positions;
};

struct Wallet {
  Wide balance = 0;
  bool is_hedged = false;
  MarginStatus margin_status = MarginStatus::kHealthy;  // of the cross margin group
  std::list<ContractAccount> contract_accounts;         // newest first
};

// What a position's trades have gained against the settled mark.
struct Unsettled {
  PositionKey key;
  Wide gain = 0;
  Wide carried = 0;
  Wide early = 0;
  int settlements = 0;
};

struct FeedPrice {
  std::uint64_t number = 0;
  std::int64_t price = 0;
  std::int64_t quoted_ns = 0;
};

struct FundingSpec {
  std::int64_t hours = 0;
  std::int64_t interest = 0;
  std::int64_t cap = 0;
  std::int64_t max_leverage = 0;
};

// §5.
struct Prices {
  std::map<std::uint32_t, FeedPrice> posted;  // by feed
  std::int64_t index = 0;
  std::int64_t updated_ns = 0;
  std::int64_t live_since_ns = 0;  // 0: the index is not live
  bool is_stale = true;
  std::deque<Wide> basis = std::deque<Wide>(30, 0);
  std::int64_t sampled = 0;  // the 5 s interval of the last sample
  FundingSpec period;
  std::int64_t begins_ns = 0;
  std::int64_t ends_ns = 0;
  std::vector<std::int64_t> premiums;
  std::int64_t last_rate = 0;
  std::vector<std::int64_t> since_delisting;  // the index of each second
};

struct Contract {
  // As given in SetContract.
  TierRows tier_rows{};
  FeedRows feed_rows{};
  FundingSpec funding;
  std::int32_t liquidation_ppm = 0;
  std::uint64_t fund_account = 0;
  std::vector<TierRow> tiers;
  std::vector<FeedRow> feeds;

  Prices prices;
  std::int64_t mark = 0;
  std::int64_t settled_mark = 0;
  Wide old_debt = 0;
  Wide funding_index = 0;
  Wide pot = 0;
  std::uint64_t next_visit = 0;  // a position's number; 0: none
  bool is_reviewed = false;
  std::int64_t closes_ns = 0;
  bool is_closing = false;
};

struct Futures {
  std::map<std::uint32_t, Contract> contracts;  // by the id of the symbol
  std::map<Holder, Wallet> wallets;
  std::uint32_t asset = 0;
  std::uint64_t opened = 0;
  Wide fees = 0;
  Wide paid_in = 0;
  bool counts_realised = false;       // rules 7
  bool has_safeguards = false;        // rules 8
  bool is_fair = false;               // rules 9
  bool holds_gains = false;           // rules 10
  std::vector<Unsettled> unsettled;   // in the order of the first trades
  std::vector<std::uint64_t> makers;  // accounts that the incoming order has traded with

  // Margin groups with pending work (§6 and §7).
  std::list<MarginGroup> scheduled;  // to check in the next second
  std::list<MarginGroup> waiting;    // to check in this second
  std::list<MarginGroup> queued;     // awaiting a forced order
  bool is_settled = false;
  std::uint64_t thresholds_from = 0;  // Symbol::number of the next contract to scan
  bool has_work = false;
  bool funds_wait = false;
};

}  // namespace lockstep::model
