// Spot markets with any legal scales, ticks, steps and prices, whose filters and rules change under
// open orders. The engine must agree with its model, and must keep the promises of ADR 0005.
#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <iostream>
#include <map>
#include <utility>
#include <vector>

#include "lockstep_sbe/AssetDefinition.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/RulesActivated.h"
#include "lockstep_sbe/SymbolDefinition.h"
#include "protocol/entry.h"
#include "protocol/rules.h"
#include "testing/differential/generator.h"
#include "testing/differential/random_run.h"

namespace lockstep::testing {
namespace {

#ifdef NDEBUG
constexpr std::uint64_t kCommandsAtAnyScale = 1'000'000;
#else
constexpr std::uint64_t kCommandsAtAnyScale = 100'000;
#endif
constexpr std::size_t kStepsPerScale = 2'500;

struct RoundingTally {
  std::uint64_t fills = 0;
  std::uint64_t fills_with_fractions = 0;
  std::uint64_t withheld_units = 0;
};

// Knows no rule of the engine, and reads only events. It compares what each order has paid or
// received with the exact value of its fills.
class RoundingReferee {
 public:
  explicit RoundingReferee(RoundingTally& tally) : tally_(tally) {}

  void Observe(const std::vector<Message>& entry) {
    for (const Message& event : entry) {
      const std::uint16_t kind = ReadMessageHeader(event).template_id;
      if (kind == sbe::AssetDefinition::sbeTemplateId()) {
        const auto asset = Decode<sbe::AssetDefinition>(event);
        asset_scales_[asset.asset()] = asset.scale();
      } else if (kind == sbe::SymbolDefinition::sbeTemplateId()) {
        const auto symbol = Decode<sbe::SymbolDefinition>(event);
        notionals_[symbol.symbol()] = model::Notional(asset_scales_[symbol.quoteAsset()],
                                                      symbol.priceScale(), symbol.quantityScale());
      } else if (kind == sbe::RulesActivated::sbeTemplateId()) {
        next_rules_ = Decode<sbe::RulesActivated>(event).rules();
      } else if (kind == sbe::ExecutionReport::sbeTemplateId()) {
        auto report = Decode<sbe::ExecutionReport>(event);
        HandleReport(report);
      }
    }
    rules_ = next_rules_;
  }

 private:
  struct Totals {
    model::Wide exact = 0;
    model::Wide quote = 0;
  };

  void HandleReport(sbe::ExecutionReport& report) {
    const std::pair key(report.header().symbol(), report.orderId());
    const bool is_new =
        report.orderId() >
        std::exchange(last_ids_[key.first], std::max(last_ids_[key.first], key.second));
    if (is_new && rules_ >= kRulesOfExactLocks) {
      orders_[key] = {};
    }
    // A prevented match may exchange funds, and its report does not say whether it has.
    if (report.execType() == sbe::ExecType::TRADE_PREVENTION &&
        report.selfTradePrevention() == sbe::SelfTradePrevention::TRANSFER) {
      orders_.erase(key);
    }
    if (report.execType() != sbe::ExecType::TRADE) {
      return;
    }
    const auto found = orders_.find(key);
    const bool buys = report.side() == sbe::Side::BUY;
    if (found != orders_.end()) {
      const model::Notional& notional = notionals_[key.first];
      const model::Wide exact = notional.Exact(report.lastPrice(), report.lastQuantity());
      Totals& totals = found->second;
      totals.exact += exact;
      totals.quote += report.lastQuote();
      ++tally_.fills;
      tally_.fills_with_fractions += notional.Floor(exact) != notional.Ceil(exact) ? 1U : 0U;
      if (!buys && totals.quote == notional.Floor(totals.exact) - 1) {
        ++tally_.withheld_units;
        ++totals.quote;
      }
      EXPECT_TRUE(totals.quote ==
                  (buys ? notional.Ceil(totals.exact) : notional.Floor(totals.exact)))
          << "symbol " << key.first << ", order " << key.second;
    }
  }

  RoundingTally& tally_;
  std::map<std::uint32_t, int> asset_scales_;
  std::map<std::uint32_t, model::Notional> notionals_;
  std::map<std::uint32_t, std::uint64_t> last_ids_;
  std::map<std::pair<std::uint32_t, std::uint64_t>, Totals> orders_;
  std::uint32_t rules_ = 0;
  std::uint32_t next_rules_ = 0;
};

TEST(RoundingDifferentialTest, EngineAndModelAgreeAtAnyScale) {
  const std::uint64_t commands =
      FromEnvironment("LOCKSTEP_DIFFERENTIAL_COMMANDS", kCommandsAtAnyScale);
  RoundingTally tally;
  std::uint64_t seed = FromEnvironment("LOCKSTEP_DIFFERENTIAL_SEED", 1);
  for (std::uint64_t done = 0; done < commands; ++seed, done += kStepsPerScale) {
    Generator generator(seed, Numbers::kAny);
    RoundingReferee referee(tally);
    std::size_t steps = 0;
    const auto next = [&](const model::ModelEngine& model) {
      Step step = generator.Next(model);
      if (++steps == kStepsPerScale / 4) {
        step.kind = StepKind::kCommand;
        step.message = Bytes(ActivateRules{.rules = kNewestRules, .known_by_all = kNewestRules});
      }
      return step;
    };
    // The audit holds each lock to its order, and the fee account to its floor.
    const auto found =
        RunRandomly({.seed = seed,
                     .run = {generator.limits(), generator.Opening()},
                     .steps = kStepsPerScale,
                     .next = next,
                     .observe = [&](const std::vector<Message>& entry) { referee.Observe(entry); },
                     .audits_each_entry = seed % 4 == 0},
                    MakeEngineMachine);
    ASSERT_FALSE(found.has_value()) << "seed " << seed << "; left: model, right: engine\n"
                                    << Counterexample(*found, MakeEngineMachine);
    ASSERT_FALSE(HasFailure()) << "seed " << seed;
  }
  std::cout << tally.fills << " fills, " << tally.fills_with_fractions << " with fractions, "
            << tally.withheld_units << " units withheld\n";
  EXPECT_GT(tally.fills_with_fractions, commands / 200);
  // Only an empty fee account withholds a unit.
  EXPECT_LE(tally.withheld_units, tally.fills_with_fractions / 1'000);
}

}  // namespace
}  // namespace lockstep::testing
