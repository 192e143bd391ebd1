// The first market of a new cluster, and a trade that proves that the cluster works.
//
// Both can be repeated, also after an interruption. Errors: those of OperatorSession::Send.
// Threads: the main thread.
#pragma once

#include <string>

#include "apps/setup/operator_session.h"
#include "base/status.h"
#include "layout/layout.h"
#include "layout/market_terms.h"

namespace lockstep::setup {

// Creates the missing assets with 8 decimals, then the symbol. kAlreadyExists: the symbol exists,
// and keeps its terms.
[[nodiscard]] Status OpenMarket(OperatorSession& session, const MarketTerms& terms);

// Makes one trade between the operator's two test accounts, in a market of two worthless assets.
// Then withdraws both assets and halts that market.
[[nodiscard]] Status RunSmokeTest(OperatorSession& session);
// The same on each cluster of an exchange with Coordinators, through an edge if it has one.
[[nodiscard]] Status RunSmokeTests(const Layout& applied, const std::string& directory, int wait_s);

}  // namespace lockstep::setup
