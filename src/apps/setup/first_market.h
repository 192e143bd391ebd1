// The first market of a new cluster, and a trade that proves that the cluster works.
//
// Both can be repeated, also after an interruption. Errors: those of OperatorSession::Send.
// Threads: the main thread.
#pragma once

#include <cstdint>
#include <string>

#include "apps/setup/operator_session.h"
#include "base/status.h"

namespace lockstep::setup {

struct MarketTerms {
  std::string base;
  std::string quote;
  std::uint64_t price_scale = 0;
  std::uint64_t quantity_scale = 0;
  std::string min_notional = "0";
  std::string maker_fee = "0";
  std::string taker_fee = "0";

  [[nodiscard]] std::string Symbol() const { return base + quote; }
};

// Assets cannot be removed, so call this before OpenMarket creates any. kInvalidArgument.
[[nodiscard]] Status CheckTerms(const MarketTerms& terms);

// Creates the missing assets with 8 decimals, then the symbol. kAlreadyExists: the symbol exists,
// and keeps its terms.
[[nodiscard]] Status OpenMarket(OperatorSession& session, const MarketTerms& terms);

// Makes one trade between the operator's two test accounts, in a market of two worthless assets.
// Then withdraws both assets and halts that market.
[[nodiscard]] Status RunSmokeTest(OperatorSession& session);

}  // namespace lockstep::setup
