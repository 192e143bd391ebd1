// The first market of a new cluster, and a trade that proves that the cluster works.
//
// Both can be repeated, also after an interruption. Errors: those of OperatorSession::Send.
// Threads: the main thread.
#pragma once

#include <string>

#include "apps/deploy/layout/layout.h"
#include "apps/deploy/layout/market_terms.h"
#include "apps/deploy/operator_session.h"
#include "base/status.h"

namespace lockstep::setup {

// The operator's choice of scales, as parameters of the admin API. Empty text is not sent.
struct ScaleOptions {
  struct Asset {
    std::string scale{};  // empty: 8 for a new asset without supply and usd_price
    std::string supply{};
    std::string usd_price{};

    [[nodiscard]] bool IsEmpty() const { return (scale + supply + usd_price).empty(); }
  };
  Asset base{};
  Asset quote{};
  std::string price_scale{};
  std::string quantity_scale{};
  std::string tick_size{};
  std::string step_size{};
  std::string price{};
  bool is_dry_run = false;
};

// Shows the ceilings of the assets and the symbol. If all are valid, creates the missing assets and
// then the symbol. Ignores the scales in `terms`. kAlreadyExists: the symbol exists, and keeps its
// terms.
[[nodiscard]] Status OpenMarket(OperatorSession& session, const MarketTerms& terms,
                                const ScaleOptions& options);

// Makes one trade between the operator's two test accounts, in a market of two worthless assets.
// Then withdraws both assets and halts that market.
[[nodiscard]] Status RunSmokeTest(OperatorSession& session);
// Runs the smoke test on each cluster of an exchange with Coordinators, through an edge if any.
[[nodiscard]] Status RunSmokeTests(const Layout& applied, const std::string& directory, int wait_s);

}  // namespace lockstep::setup
