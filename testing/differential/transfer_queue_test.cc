// The other random runs have too few open transfers to reach a customer's share of them.
#include <gtest/gtest.h>

#include <cstdint>
#include <set>
#include <span>
#include <utility>
#include <vector>

#include "engine/config/engine_limits.h"
#include "lockstep_sbe/Reject.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/rules.h"
#include "testing/differential/run.h"
#include "testing/support/commands.h"
#include "testing/support/machine.h"

namespace lockstep::testing {
namespace {

TEST(TransferQueueDifferentialTest, EngineAndModelRefuseTheSameTransfers) {
  EngineLimits limits = EngineLimits::ForTests();
  limits.max_accounts = 16'384;
  const auto engine = MakeEngineMachine(limits);
  const auto model = MakeModelMachine(limits);
  SideBySide both(*engine, *model);
  const auto is_rejected = [&](Message command) {
    const Step step{.timestamp_ns = 1, .message = std::move(command)};
    std::vector<Message> events;
    EXPECT_FALSE(both.Execute(std::span(&step, 1), &events).has_value());
    return ReadMessageHeader(events.at(0)).template_id == sbe::Reject::sbeTemplateId();
  };
  is_rejected(Bytes(ActivateRules{.rules = kNewestRules, .known_by_all = kNewestRules}));
  is_rejected(Bytes(CreateAsset{.name = "USDT"}));

  std::set<std::uint8_t> refused_starters;
  for (std::uint64_t account = 1; account <= 6; ++account) {
    is_rejected(Bytes(CreateAccount{.target = account}));
    is_rejected(Bytes(AdjustBalance{.target = account, .amount = 10'000, .number = account}));
    for (const int starter : {0, 2, 1}) {
      Message transfer = Bytes(TransferOut{.account = account, .amount = 1, .target = "B"});
      Decode<sbe::TransferOut>(transfer).reserved8(static_cast<std::uint8_t>(starter));
      for (int sent = 0; sent < (starter == 1 ? 20 : 600); ++sent) {
        if (is_rejected(transfer)) {
          refused_starters.insert(static_cast<std::uint8_t>(starter));
          break;
        }
      }
    }
  }
  EXPECT_EQ(refused_starters, (std::set<std::uint8_t>{0, 2}));
}

}  // namespace
}  // namespace lockstep::testing
