// Compares the engine with its model on custody commands, amid spot and futures trading. The engine
// writes its postings here, so equal events also show that postings disturb no other event.
#include <gtest/gtest.h>

#include <iostream>
#include <map>
#include <memory>
#include <string>

#include "lockstep_sbe/BalanceUpdate.h"
#include "lockstep_sbe/HouseFunds.h"
#include "lockstep_sbe/Posting.h"
#include "lockstep_sbe/Reject.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "testing/differential/contract_generator.h"
#include "testing/differential/custody_generator.h"
#include "testing/differential/random_run.h"

namespace lockstep::testing {
namespace {

#ifdef NDEBUG
constexpr std::uint64_t kCustodySteps = 400'000;
#else
constexpr std::uint64_t kCustodySteps = 50'000;
#endif
constexpr std::size_t kStepsPerCustodyRun = 10'000;

// An engine whose postings are written, and then dropped.
class PostingMachine final : public Machine {
 public:
  explicit PostingMachine(const EngineLimits& limits) : engine_(limits) {}

  std::vector<Message> Apply(std::int64_t position, std::int64_t timestamp_ns,
                             std::span<const std::byte> entry) override {
    std::vector<Message> events = engine_.Apply(position, timestamp_ns, entry);
    std::erase_if(events, [](const Message& event) {
      return ReadMessageHeader(event).template_id == sbe::Posting::sbeTemplateId();
    });
    return events;
  }
  std::vector<Message> Query(std::span<const std::byte> query) override {
    return engine_.Query(query);
  }
  [[nodiscard]] Status Audit() override { return engine_.Audit(); }
  Result<std::vector<Message>> Reload() override { return engine_.Reload(); }

 private:
  EngineMachine engine_;
};

std::unique_ptr<Machine> MakePostingMachine(EngineLimits limits) {
  limits.writes_postings = true;
  return std::make_unique<PostingMachine>(limits);
}

// By reject reason, by kind and state of a payment, and by collected book.
using CustodyCounts = std::map<std::string, std::uint64_t>;

void CountCustody(const std::vector<Message>& events, CustodyCounts& counts) {
  std::uint16_t previous = 0;
  for (const Message& event : events) {
    const std::uint16_t kind = ReadMessageHeader(event).template_id;
    if (kind == sbe::Reject::sbeTemplateId()) {
      if (const auto reject = Decode<sbe::Reject>(event);
          FamilyOf(reject.commandTemplateId()) == CommandFamily::kCustody) {
        ++counts[sbe::RejectReason::c_str(reject.reason())];
      }
    } else if (kind == sbe::PaymentReport::sbeTemplateId()) {
      if (const auto report = Decode<sbe::PaymentReport>(event); report.isRepeat() == 0) {
        ++counts[std::string(sbe::PaymentKind::c_str(report.kind())) + "_" +
                 sbe::PaymentState::c_str(report.state())];
      }
    } else if (kind == sbe::HouseFunds::sbeTemplateId() &&
               previous == sbe::BalanceUpdate::sbeTemplateId()) {
      ++counts[sbe::LedgerBook::c_str(Decode<sbe::HouseFunds>(event).book())];
    }
    previous = kind;
  }
}

template <class Market>
std::optional<Found> RunWithCustody(std::uint64_t seed, CustodyCounts& counts) {
  Market market(seed);
  CustodyGenerator custody(seed, [&](const auto& model) { return market.Next(model); });
  return RunRandomly({.seed = seed,
                      .run = {market.limits(), market.Opening()},
                      .steps = kStepsPerCustodyRun,
                      .next = [&](const auto& model) { return custody.Next(model); },
                      .observe = [&](const auto& events) { CountCustody(events, counts); }},
                     MakePostingMachine);
}

TEST(CustodyDifferentialTest, EngineAndModelAgreeOnEveryEvent) {
  const std::uint64_t steps = FromEnvironment("LOCKSTEP_DIFFERENTIAL_COMMANDS", kCustodySteps);
  const std::uint64_t first_seed = FromEnvironment("LOCKSTEP_DIFFERENTIAL_SEED", 1);
  CustodyCounts counts;
  std::uint64_t done = 0;
  for (std::uint64_t seed = first_seed; done < steps; ++seed, done += kStepsPerCustodyRun) {
    const auto found = seed % 2 == 0 ? RunWithCustody<ContractGenerator>(seed, counts)
                                     : RunWithCustody<Generator>(seed, counts);
    ASSERT_FALSE(found.has_value()) << "seed " << seed << "; left: model, right: engine\n"
                                    << Counterexample(*found, MakePostingMachine);
  }
  std::cout << done << " steps from seed " << first_seed << ":";
  for (const auto& [outcome, count] : counts) {
    std::cout << ' ' << outcome << '=' << count;
  }
  std::cout << '\n';
  std::vector<std::string> outcomes = {
      "DEPOSIT_HELD",  "DEPOSIT_CONFIRMED", "DEPOSIT_REVERSED", "INTERNAL_CONFIRMED",
      "SPOT_FEES",     "FUTURES_FEES",      "INSURANCE",        "EXCHANGE_FULL",
      "ADDRESS_TAKEN", "MEMO_REQUIRED",     "WITHDRAWAL_STEP",  "UNKNOWN_DEPOSIT",
      "HAS_SHORTFALL"};
  for (const char* state :
       {"HELD", "APPROVED", "CLAIMED", "CONFIRMED", "CANCELED", "REJECTED", "RELEASED"}) {
    outcomes.push_back(std::string("WITHDRAWAL_") + state);
  }
  for (std::uint16_t reason = sbe::RejectReason::UNKNOWN_NETWORK;
       reason <= sbe::RejectReason::NEEDS_OTHER_APPROVER; ++reason) {
    outcomes.emplace_back(sbe::RejectReason::c_str(sbe::RejectReason::get(reason)));
  }
  for (const std::string& outcome : outcomes) {
    EXPECT_TRUE(done < 400'000 || counts[outcome] > 0) << "never exercised: " << outcome;
  }
}

}  // namespace
}  // namespace lockstep::testing
