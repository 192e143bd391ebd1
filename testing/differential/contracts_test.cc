// Compares the engine with its model on perpetual contracts. After each entry, both also audit
// themselves: the conservation invariant holds, every unhealthy margin group is in liquidation or
// due for a margin check, and the engine's MarginCache, which the model lacks, is not stale.
#include <gtest/gtest.h>

#include <algorithm>
#include <iostream>
#include <map>
#include <memory>
#include <string>

#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/MarginCall.h"
#include "lockstep_sbe/MarkPrice.h"
#include "lockstep_sbe/Reject.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "testing/differential/contract_generator.h"
#include "testing/differential/random_run.h"

namespace lockstep::testing {
namespace {

#ifdef NDEBUG
constexpr std::uint64_t kContractCommands = 1'000'000;
#else
constexpr std::uint64_t kContractCommands = 100'000;
#endif
constexpr std::size_t kStepsPerMarket = 25'000;

// How often each rule was exercised, by the name of its reason or change.
using RuleCounts = std::map<std::string, std::uint64_t>;

void CountRule(const Message& event, RuleCounts& counts) {
  const std::uint16_t kind = ReadMessageHeader(event).template_id;
  if (kind == sbe::Reject::sbeTemplateId()) {
    ++counts[sbe::RejectReason::c_str(Decode<sbe::Reject>(event).reason())];
  } else if (kind == sbe::HoldingUpdate::sbeTemplateId()) {
    auto update = Decode<sbe::HoldingUpdate>(event);
    const bool is_haircut = (update.header().flags() & kEventHaircut) != 0;
    ++counts[is_haircut ? "HAIRCUT" : sbe::HoldingChange::c_str(update.change())];
  } else if (kind == sbe::ExecutionReport::sbeTemplateId()) {
    ++counts[sbe::EndReason::c_str(Decode<sbe::ExecutionReport>(event).endReason())];
  } else if (kind == sbe::MarginCall::sbeTemplateId()) {
    ++counts["MARGIN_CALL"];
  } else if (kind == sbe::MarkPrice::sbeTemplateId()) {
    const auto mark = Decode<sbe::MarkPrice>(event);
    counts["BEHIND"] += mark.isBehind();
    counts["STALE"] += mark.isStale();
  }
}

// A negative wallet without a cross position is bad debt that nobody would ever pay.
void ExpectNoDebts(const model::Futures& futures) {
  for (const auto& [holder, wallet] : futures.wallets) {
    const bool holds = std::ranges::any_of(
        wallet.contract_accounts, [](const model::ContractAccount& contract_account) {
          return !contract_account.is_isolated && (contract_account.positions[0].lots != 0 ||
                                                   contract_account.positions[1].lots != 0);
        });
    EXPECT_TRUE(holds || holder >= model::kFirstFund || wallet.balance >= 0)
        << "account " << holder << " has " << model::Narrow(wallet.balance);
  }
}

std::optional<Found> RunMarket(std::uint64_t seed, const MachineFactory& right, RuleCounts& counts,
                               Numbers numbers = Numbers::kSmall) {
  ContractGenerator generator(seed, numbers);
  const auto next = [&](const model::ModelEngine& model) {
    if (generator.first_rules() >= 7 && !::testing::Test::HasFailure()) {
      ExpectNoDebts(model.futures());
    }
    return generator.Next(model);
  };
  const auto observe = [&](const std::vector<Message>& events) {
    for (const Message& event : events) {
      CountRule(event, counts);
    }
  };
  return RunRandomly({.seed = seed,
                      .run = {generator.limits(), generator.Opening()},
                      .steps = kStepsPerMarket,
                      .next = next,
                      .observe = observe,
                      .audits_each_entry = true},
                     right);
}

TEST(ContractDifferentialTest, EngineAndModelAgreeAtAnyScale) {
  // One market alone may never reach a funding.
  const std::uint64_t commands = FromEnvironment(
      "LOCKSTEP_DIFFERENTIAL_COMMANDS", std::max(kContractCommands / 4, 4 * kStepsPerMarket));
  RuleCounts counts;
  std::uint64_t seed = FromEnvironment("LOCKSTEP_DIFFERENTIAL_SEED", 1);
  for (std::uint64_t done = 0; done < commands; ++seed, done += kStepsPerMarket) {
    const auto found = RunMarket(seed, MakeEngineMachine, counts, Numbers::kAny);
    ASSERT_FALSE(found.has_value()) << "seed " << seed << "; left: model, right: engine\n"
                                    << Counterexample(*found, MakeEngineMachine);
    ASSERT_FALSE(HasFailure()) << "seed " << seed;
  }
  for (const char* rule : {"TRADE", "FUNDING", "TAKEOVER", "PRICE_NOT_ON_TICK"}) {
    EXPECT_GT(counts[rule], 0U) << rule;
  }
}

TEST(ContractDifferentialTest, EngineAndModelAgreeOnEveryEvent) {
  const std::uint64_t commands =
      FromEnvironment("LOCKSTEP_DIFFERENTIAL_COMMANDS", kContractCommands);
  const std::uint64_t first_seed = FromEnvironment("LOCKSTEP_DIFFERENTIAL_SEED", 1);
  RuleCounts counts;
  std::uint64_t done = 0;
  for (std::uint64_t seed = first_seed; done < commands; ++seed, done += kStepsPerMarket) {
    const auto found = RunMarket(seed, MakeEngineMachine, counts);
    ASSERT_FALSE(found.has_value()) << "seed " << seed << "; left: model, right: engine\n"
                                    << Counterexample(*found, MakeEngineMachine);
    ASSERT_FALSE(HasFailure()) << "seed " << seed;
  }
  std::cout << done << " steps from seed " << first_seed << ":";
  for (const auto& [rule, count] : counts) {
    std::cout << ' ' << rule << '=' << count;
  }
  std::cout << '\n';
  for (const char* rule : {"FUNDING",
                           "TAKEOVER",
                           "DELEVERAGING",
                           "DELISTING",
                           "LIQUIDATION_FEE",
                           "HAIRCUT",
                           "LIQUIDATION",
                           "MARGIN_CALL",
                           "BEHIND",
                           "STALE",
                           "NO_EQUITY",
                           "HOLDING_REDUCED",
                           "GOOD_TILL_DATE",
                           "PRICE_PROTECTION",
                           "NOTHING_TO_PEG_TO",
                           "CANCEL_REPLACE",
                           "DELISTED",
                           "TRIGGERED",
                           "REJECTED",
                           "FILL_OR_KILL",
                           "WRONG_HOLDING_SIDE",
                           "IN_LIQUIDATION",
                           "ONLY_REDUCING",
                           "NOTHING_TO_REDUCE",
                           "HOLDING_TOO_LARGE",
                           "MARGIN_INSUFFICIENT",
                           "MARGIN_FOR_LEVERAGE",
                           "LOWER_ISOLATED_LEVERAGE",
                           "HAS_HOLDING",
                           "MARGIN",
                           "FUND",
                           "OLD_PRICE"}) {
    EXPECT_TRUE(done < 1'000'000 || counts[rule] > 0) << "never exercised: " << rule;
  }
}

class RebateRoundedDown final : public model::ModelEngine {
 public:
  using ModelEngine::ModelEngine;

 protected:
  [[nodiscard]] model::Wide Fee(model::Wide notional, std::int32_t fee_ppm) const override {
    return model::RoundDown(notional * fee_ppm, 1'000'000);
  }
};

TEST(ContractDifferentialTest, FindsARoundingErrorOfOneUnit) {
  const MachineFactory broken = [](const EngineLimits& limits) {
    return std::make_unique<ModelMachine>(std::make_unique<RebateRoundedDown>(limits));
  };
  RuleCounts counts;
  std::uint64_t seed = 1;
  while (seed <= 20 && !RunMarket(seed, broken, counts)) {
    ++seed;
  }
  EXPECT_LE(seed, 20U);
}

}  // namespace
}  // namespace lockstep::testing
