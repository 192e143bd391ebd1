// Compares the engine with its model on accounts that have no row yet. The engine reads slot 0 for
// them, while the model gives them a real, empty account. So equal events show that a trader sees
// no difference.
#include "protocol/registered_accounts.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "lockstep_sbe/CommandHeader.h"
#include "lockstep_sbe/CreateAccount.h"
#include "lockstep_sbe/Deposit.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/RejectReason.h"
#include "lockstep_sbe/SetAccountStatus.h"
#include "lockstep_sbe/SetAccountTerms.h"
#include "lockstep_sbe/Withdraw.h"
#include "protocol/entry.h"
#include "protocol/rules.h"
#include "testing/differential/contract_generator.h"
#include "testing/differential/generator.h"
#include "testing/differential/random_run.h"
#include "testing/differential/request_numbers.h"
#include "testing/differential/run.h"
#include "testing/support/commands.h"

namespace lockstep::testing {
namespace {

constexpr std::uint64_t kFirstNewcomer = 10'001;

// Hands some of a run's commands to new accounts, and marks most accounts as registered.
class Newcomers {
 public:
  explicit Newcomers(std::uint64_t seed) : random_(seed * 31) {}

  Step Change(Step step) {
    constexpr std::size_t kBody = kMessageHeaderBytes + sbe::CommandHeader::encodedLength();
    if (step.message.size() < kBody + sizeof(account_)) {
      return step;
    }
    sbe::CommandHeader header(SbeBuffer(step.message.data()), kMessageHeaderBytes,
                              step.message.size(), sbe::CommandHeader::sbeSchemaVersion());
    if (random_.Chance(95)) {
      header.flags(header.flags() | kCommandSenderIsRegistered | kCommandTargetIsRegistered);
    }
    if (!random_.Chance(25)) {
      return step;
    }
    account_ += random_.Chance(10) ? 1U : 0U;
    // The bodies of these commands begin with their target.
    constexpr std::array kWithTarget = {
        sbe::CreateAccount::sbeTemplateId(), sbe::SetAccountStatus::sbeTemplateId(),
        sbe::SetAccountTerms::sbeTemplateId(), sbe::Deposit::sbeTemplateId(),
        sbe::Withdraw::sbeTemplateId()};
    if (std::ranges::count(kWithTarget, ReadMessageHeader(step.message).template_id) != 0) {
      std::memcpy(step.message.data() + kBody, &account_, sizeof(account_));
    } else {
      header.account(account_);
    }
    return step;
  }

 private:
  Random random_;
  std::uint64_t account_ = kFirstNewcomer;
};

// Counts the reject reasons that the newcomers get. `next` gives the generator's next step.
template <class Next>
void RunWithNewcomers(std::uint64_t seed, Run opening, const Next& next,
                      std::map<std::string, int>& reasons) {
  opening.limits.max_accounts += seed % 4 == 0 ? 10U : 200U;  // some runs fill the pool
  Newcomers newcomers(seed);
  const auto observe = [&](const std::vector<Message>& events) {
    for (const Message& event : events) {
      if (ReadMessageHeader(event).template_id == sbe::Reject::sbeTemplateId()) {
        auto reject = Decode<sbe::Reject>(event);
        reasons[sbe::RejectReason::c_str(reject.reason())] +=
            reject.header().account() >= kFirstNewcomer ? 1 : 0;
      }
    }
  };
  const auto found = RunRandomly(
      {.seed = seed,
       .run = std::move(opening),
       .steps = 5'000,
       .next = [&](const model::ModelEngine& model) { return newcomers.Change(next(model)); },
       .observe = observe},
      MakeEngineMachine);
  ASSERT_FALSE(found.has_value()) << "seed " << seed << "; left: model, right: engine\n"
                                  << Counterexample(*found, MakeEngineMachine);
}

std::uint64_t NewcomerRuns() {
  return FromEnvironment("LOCKSTEP_DIFFERENTIAL_COMMANDS", 200'000) / 5'000;
}

TEST(RegisteredAccountsDifferentialTest, Spot) {
  std::map<std::string, int> reasons;
  for (std::uint64_t seed = 1; seed <= NewcomerRuns(); ++seed) {
    Generator generator(seed);
    RequestNumbers numbers(seed);
    testing::Run opening{generator.limits(), generator.Opening()};
    if (seed % 5 != 0) {  // the other runs begin under older rules, which ignore the flags
      opening.steps.push_back({.timestamp_ns = opening.steps.back().timestamp_ns,
                               .message = Bytes(ActivateRules{.rules = kRulesOfRegisteredAccounts,
                                                              .known_by_all = kNewestRules})});
    }
    const auto next = [&](const auto& model) { return numbers.Change(generator.Next(model)); };
    ASSERT_NO_FATAL_FAILURE(RunWithNewcomers(seed, std::move(opening), next, reasons));
  }
  for (const char* reason : {"UNKNOWN_ACCOUNT", "INSUFFICIENT_BALANCE", "FUNDS_MISSING",
                             "UNKNOWN_ORDER", "EXCHANGE_FULL", "REQUEST_TABLE_FULL"}) {
    EXPECT_GT(reasons[reason], 0) << reason;
  }
}

TEST(RegisteredAccountsDifferentialTest, Contracts) {
  std::map<std::string, int> reasons;
  for (std::uint64_t seed = 1; seed <= NewcomerRuns(); ++seed) {
    ContractGenerator generator(seed);
    const auto next = [&](const auto& model) { return generator.Next(model); };
    ASSERT_NO_FATAL_FAILURE(
        RunWithNewcomers(seed, {generator.limits(), generator.Opening()}, next, reasons));
  }
  for (const char* reason : {"MARGIN_INSUFFICIENT", "NOTHING_TO_CHANGE", "NO_HOLDING"}) {
    EXPECT_GT(reasons[reason], 0) << reason;
  }
}

}  // namespace
}  // namespace lockstep::testing
