// Compares the engine with its model on random commands: every event must be equal.
// LOCKSTEP_DIFFERENTIAL_COMMANDS and LOCKSTEP_DIFFERENTIAL_SEED choose the number of commands and
// the first seed.
#include <gtest/gtest.h>

#include <iostream>
#include <map>
#include <memory>
#include <string>

#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/RejectReason.h"
#include "protocol/entry.h"
#include "testing/differential/generator.h"
#include "testing/differential/random_run.h"
#include "testing/differential/request_numbers.h"
#include "testing/differential/run.h"

namespace lockstep::testing {
namespace {

#ifdef NDEBUG
constexpr std::uint64_t kCommands = 4'000'000;
#else
constexpr std::uint64_t kCommands = 400'000;
#endif
constexpr std::size_t kStepsPerSeed = 20'000;

// How often each reject reason occurred: a run proves nothing about a rule that it never hits.
using ReasonCounts = std::map<std::uint16_t, std::uint64_t>;

void Count(const std::vector<Message>& events, ReasonCounts& reasons) {
  for (const Message& event : events) {
    if (ReadMessageHeader(event).template_id == sbe::Reject::sbeTemplateId()) {
      ++reasons[Decode<sbe::Reject>(event).reasonRaw()];
    }
  }
}

std::optional<Found> RunSeed(std::uint64_t seed, std::size_t steps, const MachineFactory& right,
                             ReasonCounts* reasons = nullptr) {
  Generator generator(seed);
  RequestNumbers numbers(seed);
  return RunRandomly(
      {.seed = seed,
       .run = {generator.limits(), generator.Opening()},
       .steps = steps,
       .next =
           [&](const model::ModelEngine& model) { return numbers.Change(generator.Next(model)); },
       .observe =
           [&](const std::vector<Message>& events) {
             if (reasons != nullptr) {
               Count(events, *reasons);
             }
           }},
      right);
}

TEST(DifferentialTest, EngineAndModelAgreeOnEveryEvent) {
  const std::uint64_t commands = FromEnvironment("LOCKSTEP_DIFFERENTIAL_COMMANDS", kCommands);
  const std::uint64_t first_seed = FromEnvironment("LOCKSTEP_DIFFERENTIAL_SEED", 1);
  ReasonCounts reasons;
  std::uint64_t done = 0;
  for (std::uint64_t seed = first_seed; done < commands; ++seed) {
    const auto found = RunSeed(seed, kStepsPerSeed, MakeEngineMachine, &reasons);
    ASSERT_FALSE(found.has_value()) << "seed " << seed << "; left: model, right: engine\n"
                                    << Counterexample(*found, MakeEngineMachine);
    done += kStepsPerSeed;
  }
  std::cout << done << " steps from seed " << first_seed << "; rejects by reason:";
  for (const auto& [reason, count] : reasons) {
    std::cout << ' ' << sbe::RejectReason::c_str(static_cast<sbe::RejectReason::Value>(reason))
              << '=' << count;
  }
  std::cout << '\n';
  for (std::uint16_t reason = 1; done >= 200'000 && reason < sbe::RejectReason::NO_OPEN_ORDERS;
       ++reason) {
    EXPECT_GT(reasons[reason], 0U)
        << "never returned: "
        << sbe::RejectReason::c_str(static_cast<sbe::RejectReason::Value>(reason));
  }
  for (const std::uint16_t reason :
       {sbe::RejectReason::REQUEST_ID_TOO_OLD, sbe::RejectReason::NOT_IN_THIS_PHASE,
        sbe::RejectReason::INVALID_TRIGGER, sbe::RejectReason::TRIGGER_REACHED}) {
    EXPECT_TRUE(done < 200'000 || reasons[reason] > 0) << reason;
  }
}

// ---- tests of the comparison itself: it must catch a model with one wrong rule ----

class LifoQueue final : public model::ModelEngine {
 public:
  using ModelEngine::ModelEngine;

 protected:
  void JoinQueue(model::Queue& queue, std::uint64_t order_id) const override {
    queue.push_front(order_id);
  }
};

class BuyerPaysRoundedDown final : public model::ModelEngine {
 public:
  using ModelEngine::ModelEngine;

 protected:
  [[nodiscard]] model::Wide BuyerPays(const model::Symbol& symbol, const model::Order& /*buyer*/,
                                      std::int64_t price, std::int64_t quantity) const override {
    return symbol.notional.Floor(price, quantity);
  }
};

class FeeRoundedAway final : public model::ModelEngine {
 public:
  using ModelEngine::ModelEngine;

 protected:
  [[nodiscard]] model::Wide Fee(model::Wide received, std::int32_t fee_ppm) const override {
    const model::Wide product = received * fee_ppm;
    const model::Wide toward_zero = product / 1'000'000;
    return product < 0 && product % 1'000'000 != 0 ? toward_zero - 1 : toward_zero;
  }
};

class RequestsForgottenLate final : public model::ModelEngine {
 public:
  using ModelEngine::ModelEngine;

 protected:
  [[nodiscard]] bool IsForgotten(const model::RememberedRequest&) const override { return false; }
};

class SeriesForgottenLate final : public model::ModelEngine {
 public:
  using ModelEngine::ModelEngine;

 protected:
  [[nodiscard]] bool IsPast(std::int64_t) const override { return false; }
};

class TriggersMustBePassed final : public model::ModelEngine {
 public:
  using ModelEngine::ModelEngine;

 protected:
  [[nodiscard]] bool IsTriggeredAt(const model::OrderRequest& order,
                                   std::int64_t price) const override {
    return price != order.trigger && ModelEngine::IsTriggeredAt(order, price);
  }
};

template <class Broken>
void ExpectFoundAndShrunk(std::size_t max_steps) {
  const MachineFactory broken = [](const EngineLimits& limits) {
    return std::make_unique<ModelMachine>(std::make_unique<Broken>(limits));
  };
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    const auto found = RunSeed(seed, kStepsPerSeed, broken);
    if (!found) {
      continue;
    }
    Run small = Shrink(found->run, MakeModelMachine, broken, kMaxReplays);
    const auto mismatch = Replay(small, MakeModelMachine, broken);
    ASSERT_TRUE(mismatch.has_value());
    const std::string text = Describe(small, *mismatch);
    EXPECT_LE(small.steps.size(), max_steps) << text;
    EXPECT_NE(text.find("\n> "), std::string::npos);
    EXPECT_NE(text.find("# right:"), std::string::npos);
    return;
  }
  FAIL() << "no seed found the error";
}

// Setup takes seven steps: two assets, a symbol, two accounts and their deposits. The remaining
// steps show the error.
TEST(DifferentialTest, FindsBrokenTimePriority) { ExpectFoundAndShrunk<LifoQueue>(14); }
TEST(DifferentialTest, FindsWrongCostRounding) { ExpectFoundAndShrunk<BuyerPaysRoundedDown>(13); }
TEST(DifferentialTest, FindsWrongFeeRounding) { ExpectFoundAndShrunk<FeeRoundedAway>(13); }
// The smallest request table has eight slots.
TEST(DifferentialTest, FindsRequestsKeptTooLong) {
  ExpectFoundAndShrunk<RequestsForgottenLate>(12);
}
TEST(DifferentialTest, FindsSeriesKeptTooLong) { ExpectFoundAndShrunk<SeriesForgottenLate>(12); }

// One trade must precede the order, and another must trigger it.
TEST(DifferentialTest, FindsLateTriggers) { ExpectFoundAndShrunk<TriggersMustBePassed>(20); }

TEST(DifferentialTest, TheSameSeedGivesTheSameRun) {
  const auto text = [] {
    Generator generator(7);
    std::string lines;
    const model::ModelEngine model(generator.limits());
    for (int i = 0; i < 200; ++i) {
      const Step step = generator.Next(model);
      lines += std::string(reinterpret_cast<const char*>(step.message.data()), step.message.size());
    }
    return lines;
  };
  EXPECT_EQ(text(), text());
}

}  // namespace
}  // namespace lockstep::testing
