// Compares the engine with its model on durable sessions, amid spot and futures trading.
#include "protocol/sessions.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <iostream>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "lockstep_sbe/ExecutionReport.h"
#include "protocol/entry.h"
#include "protocol/rules.h"
#include "testing/differential/contract_generator.h"
#include "testing/differential/generator.h"
#include "testing/differential/random_run.h"
#include "testing/differential/run.h"
#include "testing/differential/session_generator.h"
#include "testing/support/commands.h"
#include "testing/support/machine.h"

namespace lockstep::testing {
namespace {

constexpr std::uint64_t kCoveringSessionSteps = 400'000;
#ifdef NDEBUG
constexpr std::uint64_t kSessionSteps = kCoveringSessionSteps;
#else
constexpr std::uint64_t kSessionSteps = 30'000;
#endif
constexpr std::size_t kStepsPerSessionRun = 10'000;

using SessionCounts = std::map<std::string, std::uint64_t>;

std::string SessionOutcomeOf(const Message& message) {
  const SessionEvent event = DecodeSessionEvent(message);
  if (event.kind == SessionEventKind::REFUSED) {
    return sbe::RejectReason::c_str(sbe::RejectReason::get(event.reason));
  }
  if (event.kind == SessionEventKind::POSITION_CHANGED) {
    return sbe::HoldingChange::c_str(sbe::HoldingChange::get(event.DetailAs<ForcedFill>().cause));
  }
  if (Decode<sbe::SessionEvent>(message).header().commandIndex() == UINT16_MAX) {
    return event.kind == SessionEventKind::CLOSED ? "OTHER_WRITER" : "EXPIRY";
  }
  return sbe::SessionEventKind::c_str(event.kind);
}

void CountSessions(const std::vector<Message>& events, SessionCounts& counts) {
  for (const Message& event : events) {
    const std::uint16_t kind = ReadMessageHeader(event).template_id;
    if (kind == sbe::SessionEvent::sbeTemplateId()) {
      ++counts[SessionOutcomeOf(event)];
    } else if (kind == sbe::ExecutionReport::sbeTemplateId()) {
      auto report = Decode<sbe::ExecutionReport>(event);
      report.skipClientOrderId();
      if (report.execType() == sbe::ExecType::REPLACED &&
          report.endReason() != sbe::EndReason::AMEND && report.requestClientOrderIdLength() != 0) {
        ++counts["RENAMED"];
      }
    }
  }
}

template <class Market>
std::optional<Found> RunWithSessions(std::uint64_t seed, SessionCounts& counts) {
  Market market(seed);
  SessionGenerator sessions(seed, [&](const auto& model) { return market.Next(model); });
  Run run{market.limits(), market.Opening()};
  if (seed % 5 != 0) {  // the other runs begin under older rules
    const std::uint32_t rules = seed % 3 == 0 ? kRulesOfSessions : kNewestRules;
    run.steps.push_back({StepKind::kCommand, run.steps.back().timestamp_ns,
                         Bytes(ActivateRules{.rules = rules, .known_by_all = rules})});
  }
  return RunRandomly({.seed = seed,
                      .run = std::move(run),
                      .steps = kStepsPerSessionRun,
                      .next = [&](const auto& model) { return sessions.Next(model); },
                      .observe = [&](const auto& events) { CountSessions(events, counts); }},
                     MakeEngineMachine);
}

TEST(SessionDifferentialTest, EngineAndModelAgreeOnEveryEvent) {
  const std::uint64_t steps = FromEnvironment("LOCKSTEP_DIFFERENTIAL_COMMANDS", kSessionSteps);
  const std::uint64_t first_seed = FromEnvironment("LOCKSTEP_DIFFERENTIAL_SEED", 1);
  SessionCounts counts;
  std::uint64_t done = 0;
  for (std::uint64_t seed = first_seed; done < steps; ++seed, done += kStepsPerSessionRun) {
    const auto found = seed % 2 == 0 ? RunWithSessions<ContractGenerator>(seed, counts)
                                     : RunWithSessions<Generator>(seed, counts);
    ASSERT_FALSE(found.has_value()) << "seed " << seed << "; left: model, right: engine\n"
                                    << Counterexample(*found, MakeEngineMachine);
  }
  std::cout << done << " steps from seed " << first_seed << ":";
  for (const auto& [outcome, count] : counts) {
    std::cout << ' ' << outcome << '=' << count;
  }
  std::cout << '\n';
  for (const char* outcome : {"OPENED",
                              "NUMBER_TOO_LOW",
                              "NOTE",
                              "COPY",
                              "REJECTED",
                              "CANCELED_ALL",
                              "STATUS",
                              "STATE",
                              "CLOSED",
                              "FORGOTTEN",
                              "OTHER_WRITER",
                              "EXPIRY",
                              "TAKEOVER",
                              "DELEVERAGING",
                              "DELISTING",
                              "RENAMED",
                              "MALFORMED_COMMAND",
                              "SESSION_CONNECTED",
                              "TOO_MANY_SESSIONS",
                              "SESSION_NEEDS_RESET",
                              "SESSION_OUT_OF_STEP",
                              "EXCHANGE_FULL",
                              "UNKNOWN_ACCOUNT"}) {
    EXPECT_TRUE(done < kCoveringSessionSteps || counts[outcome] > 0)
        << "never exercised: " << outcome;
  }
}

}  // namespace
}  // namespace lockstep::testing
