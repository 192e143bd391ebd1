#include "testing/differential/request_numbers.h"

#include <algorithm>

#include "lockstep_sbe/CommandHeader.h"
#include "protocol/entry.h"
#include "protocol/request_window.h"
#include "protocol/rules.h"
#include "protocol/transfers.h"
#include "testing/support/commands.h"

namespace lockstep::testing {

RequestNumbers::RequestNumbers(std::uint64_t seed)
    : random_(~seed), steps_until_rules_(random_.Pick<std::int64_t>({10, 1'000, 10'000, 50'000})) {}

Step RequestNumbers::Change(Step step) {
  constexpr std::size_t kHeaderEnd = kMessageHeaderBytes + sbe::CommandHeader::encodedLength();
  if (step.kind == StepKind::kQuery || step.message.size() < kHeaderEnd) {
    return step;
  }
  if (steps_until_rules_-- == 0) {
    const std::uint32_t rules = random_.Pick<std::uint32_t>(
        {kRulesOfSequencedRequests, kRulesOfTransfers, kRulesOfTriggers, kRulesOfTrails,
         kRulesOfIcebergs, kRulesOfAccountProfiles, kRulesOfSolvency, kNewestRules});
    step.message = Bytes(ActivateRules{.rules = rules, .known_by_all = rules});
    return step;
  }
  sbe::CommandHeader header(SbeBuffer(step.message.data()), kMessageHeaderBytes,
                            step.message.size(), sbe::CommandHeader::sbeSchemaVersion());
  const std::uint16_t may_transfer =
      random_.Chance(30) ? random_.Pick<std::uint16_t>(
                               {kCommandMayTransfer, kCommandMayTransfer | kCommandReplaysShortfall,
                                kCommandGivesUp, kCommandMayTransfer | kCommandHasWaited})
                         : std::uint16_t{0};
  header.flags(may_transfer);
  if (random_.Chance(50)) {
    return step;
  }
  // Unsequenced requests also use 0 and 1 as their high half.
  const auto high = static_cast<std::uint64_t>(random_.Between(0, 3));
  std::uint64_t& highest = highest_[{header.account(), high}];
  header.requestIdHigh(high).requestIdLow(NextNumber(highest));
  header.flags(static_cast<std::uint16_t>(
      may_transfer | (random_.Chance(95) ? kCommandIsSequenced : std::uint16_t{0})));
  highest = std::max(highest, header.requestIdLow());
  return step;
}

std::uint64_t RequestNumbers::NextNumber(std::uint64_t& highest) {
  const auto back = [&](std::int64_t min, std::int64_t max) {
    return highest - std::min(highest, static_cast<std::uint64_t>(random_.Between(min, max)));
  };
  const std::int64_t dice = random_.Between(0, 99);
  if (dice < 75) {
    return highest + 1;
  }
  if (dice < 90) {
    return back(0, 12);
  }
  if (dice < 95) {
    return back(120, 130);
  }
  return highest + static_cast<std::uint64_t>(random_.Chance(50) ? random_.Between(2, 12)
                                                                 : random_.Between(100, 140));
}

}  // namespace lockstep::testing
