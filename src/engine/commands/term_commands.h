// Sets and lists fee tiers and the parts of account profiles: §17 of docs/reference/matching.md.
//
// Lifetime: one command or query.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "engine/events/event_writer.h"
#include "engine/events/reporter.h"
#include "engine/state/current_command.h"
#include "engine/state/engine_state.h"
#include "lockstep_sbe/TermKind.h"

namespace lockstep {

class TermCommands {
 public:
  TermCommands(EngineState& state, CurrentCommand& current, EventWriter& events)
      : state_(state),
        profiles_(state.profiles),
        current_(current),
        reporter_(state, current, events) {}

  RejectReason SetAccountTerms(std::span<const std::byte> command);
  RejectReason SetFeeTier(std::span<const std::byte> command);
  RejectReason CopyTerm(std::span<const std::byte> command);

  // The first page starts with the revision, and has nothing else if that is `known_revision`.
  // Volumes are those before `day`, because an idle engine's clock stands still.
  // The summary's `rows` counts the accounts that were examined.
  [[nodiscard]] QuerySummary Query(std::uint64_t skip, std::uint64_t known_revision,
                                   std::uint32_t day) const;

 private:
  struct Term {
    sbe::TermKind::Value kind;
    std::uint64_t subject = 0;
    std::int64_t changed_ns = 0;
    std::int64_t amount = 0;
    FeeRates rates = {};
    std::uint32_t asset = 0;  // slot
  };

  [[nodiscard]] Term TierTerm(std::uint32_t tier) const;
  [[nodiscard]] Term AccountTerm(AccountSlot account, sbe::TermKind::Value kind) const;
  [[nodiscard]] std::int64_t LastTierChangeNs() const;
  // The timestamp for an operator's change: later than `changed_ns`, even if that came from a
  // cluster whose clock is ahead.
  [[nodiscard]] std::int64_t TimeAfter(std::int64_t changed_ns) const;
  void StoreTier(const Term& term);
  void Store(AccountSlot account, const Term& term);
  RejectReason CopyTier(const Term& term);
  RejectReason CopyAccountTerm(const Term& term);
  // Returns the number of rows.
  [[nodiscard]] std::uint32_t ListAccount(AccountSlot account, std::uint32_t day) const;
  void Report(const Term& term) const;

  EngineState& state_;
  AccountProfileTable& profiles_;
  const CurrentCommand& current_;
  const Reporter reporter_;
};

}  // namespace lockstep
