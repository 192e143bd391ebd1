// The rules number of the state, and the command that raises it: ActivateRules in §7 of
// docs/matching.md. protocol/rules.h lists the numbers.
#include "engine/engine_core.h"
#include "engine/memory/hash.h"
#include "engine/perpetual/perpetual_markets.h"

namespace lockstep {

// Whether a number is known follows from the command, not from this program: all programs must give
// the same answer.
RejectReason MatchingEngine::Impl::ActivateRules(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::ActivateRules>(command);
  if (codec.rules() > codec.knownByAll()) {
    return RejectReason::UNKNOWN_RULES;
  }
  if (codec.rules() < new_rules_) {
    return RejectReason::OLDER_RULES;
  }
  new_rules_ = codec.rules();
  events_.WriteRulesActivated(new_rules_);
  return RejectReason::NONE;
}

void MatchingEngine::Impl::TakeNewRules() {
  const bool begins_safeguards = rules_ < kRulesOfSolvency && new_rules_ >= kRulesOfSolvency;
  digest_ -= ActiveRulesDigest(rules_);
  rules_ = new_rules_;
  digest_ += ActiveRulesDigest(rules_);
  if (contracts_ != nullptr) {
    contracts_->TakeRulesNumber();
  }
  if (begins_safeguards) {
    BeginSafeguards();
  }
}

// 0 for rules 0: older programs do not have the number in their digest.
std::uint64_t MatchingEngine::Impl::ActiveRulesDigest(std::uint32_t rules) {
  return rules == 0 ? 0 : Mix(rules, 4);
}

RulesInForce MatchingEngine::Rules() const {
  return {.number = impl_->rules(), .is_known = impl_->rules() <= settings_.newest_rules};
}

}  // namespace lockstep
