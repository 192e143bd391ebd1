#include "recovery/reconcile/fact_index.h"

#include "lockstep_sbe/SymbolRole.h"
#include "protocol/rules.h"

namespace lockstep {

FactIndex::FactIndex(const ClusterFacts& facts) : facts_(&facts) {
  using Kind = sbe::TimelineRowKind;
  for (const TimelineFact& fact : facts.rows) {
    const auto end = [&]() -> ChannelEnd& {
      return ends_[{fact.peer, fact.symbol, fact.state != 0 || fact.kind == Kind::OPEN}];
    };
    if (fact.kind == Kind::PAIR) {
      end().last = fact.number;
      end().settled = fact.detail;
      end().horizon = facts.rules < kRulesOfTimelines ? fact.number : 0;
    } else if (fact.kind == Kind::OPEN || fact.kind == Kind::REFUSED) {
      end().pending[fact.number] = fact;
    } else if (fact.kind == Kind::CROSSING) {
      end().crossings[CrossingId::Of(fact)] = fact.amount;
    } else if (fact.kind == Kind::HORIZON) {
      end().horizon = fact.number;
    } else if (fact.kind == Kind::SYMBOL) {
      symbols_[fact.symbol] = fact;
    }
  }
}

ChannelEnd& FactIndex::End(const FactIndex& peer, std::uint32_t symbol, bool is_sent) {
  ChannelEnd& end = ends_[{PeerKey(peer.name()), symbol, is_sent}];
  if (symbol != 0) {
    end.horizon = HorizonOf(symbol);
  }
  return end;
}

TimelineFact FactIndex::SymbolFact(std::uint32_t symbol) const {
  const auto found = symbols_.find(symbol);
  return found == symbols_.end() ? TimelineFact{.state = sbe::SymbolRole::AWAY} : found->second;
}

std::uint64_t FactIndex::HorizonOf(std::uint32_t symbol) const {
  if (facts_->rules < kRulesOfTimelines) {
    return SymbolFact(symbol).number;
  }
  const auto found = ends_.find({0, symbol, false});
  return found == ends_.end() ? 0 : found->second.horizon;
}

}  // namespace lockstep
