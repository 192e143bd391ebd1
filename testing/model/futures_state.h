// The state of docs/futures-rules.md §1 in simple containers.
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

using HoldingSide = sbe::HoldingSide::Value;

// Whose wallet it is: an account's id, or FundOf a contract.
using Holder = std::uint64_t;
inline constexpr Holder kFirstFund = Holder{1} << 63U;
constexpr Holder FundOf(std::uint32_t contract) { return kFirstFund + contract; }

// One holding; or, with the contract 0, all cross holdings of the holder.
struct PositionKey {
  Holder holder = 0;
  std::uint32_t contract = 0;
  bool is_short = false;  // the SHORT one of hedge mode

  friend bool operator==(const PositionKey&, const PositionKey&) = default;
};
using MarginGroup = PositionKey;

// What the last look has found of a scope.
enum class Finding : std::uint8_t { kHealthy, kLow, kInLiquidation };

struct Holding {
  std::int64_t lots = 0;
  Wide cost = 0;
  Wide isolated = 0;
  Wide realised = 0;
  Wide funding_index = 0;
  std::uint64_t number = 0;  // of its opening
  // The alarms of a cross stake are in its first holding. 0: none.
  Wide low = 0;
  Wide high = 0;
  Finding finding = Finding::kHealthy;  // if it is isolated
};

struct ContractAccount {
  std::uint32_t contract = 0;
  std::int32_t leverage = 0;
  bool is_isolated = false;
  std::array<Holding, 2> holdings;
};

struct Wallet {
  Wide money = 0;
  bool is_hedged = false;
  Finding finding = Finding::kHealthy;           // of the cross scope
  std::list<ContractAccount> contract_accounts;  // the newest first
};

struct FeedPrice {
  std::uint64_t number = 0;
  std::int64_t price = 0;
  std::int64_t born_ns = 0;
};

struct FundingTerms {
  std::int64_t hours = 0;
  std::int64_t interest = 0;
  std::int64_t cap = 0;
  std::int64_t highest_leverage = 0;
};

// §5.
struct Prices {
  std::map<std::uint32_t, FeedPrice> posted;  // by feed
  std::int64_t index = 0;
  std::int64_t lives_since_ns = 0;  // 0: it does not live
  bool is_stale = true;
  std::deque<Wide> basis = std::deque<Wide>(30, 0);
  std::int64_t sampled = 0;  // which 5 s had the last samples
  FundingTerms period;
  std::int64_t begins_ns = 0;
  std::int64_t ends_ns = 0;
  std::vector<std::int64_t> premiums;
  std::int64_t last_rate = 0;
  std::vector<std::int64_t> since_delisting;  // the index of each second
};

struct Contract {
  // As the command has named them.
  TierRows tier_rows{};
  FeedRows feed_rows{};
  FundingTerms funding;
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
  std::uint64_t next_visit = 0;  // the number of a holding; 0: none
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
  std::vector<std::uint64_t> makers;  // the accounts that the incoming order has traded with

  // §6 and §7.
  std::list<MarginGroup> noted;    // for the next second
  std::list<MarginGroup> waiting;  // for this one
  std::list<MarginGroup> queued;   // for a forced order
  bool is_settled = false;
  std::uint64_t alarms_from = 0;  // Symbol::number of the contract whose alarms are next
  bool has_work = false;
  bool funds_wait = false;
};

}  // namespace lockstep::model
