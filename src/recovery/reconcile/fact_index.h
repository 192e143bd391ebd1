// One cluster's facts, arranged for a comparison.
//
// Lifetime: must not outlive the facts.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <string>
#include <tuple>

#include "admin/api/cluster_facts.h"
#include "protocol/timeline/timeline.h"

namespace lockstep {

struct CrossingId {
  std::uint64_t number;
  std::uint64_t account;
  std::uint32_t asset;

  static CrossingId Of(const TimelineFact& fact) { return {fact.number, fact.account, fact.asset}; }
  friend std::strong_ordering operator<=>(const CrossingId&, const CrossingId&) = default;
};

// One cluster's view of the transfers in one direction between two clusters, or of a symbol's
// migrations. A *crossing* is an amount that has left or arrived with one of them.
struct ChannelEnd {
  std::uint64_t last = 0;
  std::uint64_t settled = 0;
  std::uint64_t horizon = 0;                      // crossings up to this number may be unknown
  std::map<std::uint64_t, TimelineFact> pending;  // open on the source, or refused on the target
  std::map<CrossingId, std::int64_t> crossings;

  [[nodiscard]] std::int64_t AmountOf(const CrossingId& id) const {
    const auto found = crossings.find(id);
    return found == crossings.end() ? 0 : found->second;
  }
};

class FactIndex {
 public:
  explicit FactIndex(const ClusterFacts& facts);

  [[nodiscard]] const std::string& name() const { return facts_->name; }
  [[nodiscard]] const ClusterFacts& facts() const { return *facts_; }
  [[nodiscard]] bool Waits() const {
    return (facts_->state.money_waits | facts_->state.is_held) != 0;
  }
  [[nodiscard]] const std::map<std::uint32_t, TimelineFact>& symbols() const { return symbols_; }

  // Symbol 0 selects the transfers. Adds an empty end if there is none.
  ChannelEnd& End(const FactIndex& peer, std::uint32_t symbol, bool is_sent);
  // For an unknown symbol, returns a fact with the state AWAY and the kind NONE.
  [[nodiscard]] TimelineFact SymbolFact(std::uint32_t symbol) const;
  [[nodiscard]] std::uint64_t HorizonOf(std::uint32_t symbol) const;

 private:
  const ClusterFacts* facts_;
  std::map<std::tuple<std::uint64_t, std::uint32_t, bool>, ChannelEnd> ends_;
  std::map<std::uint32_t, TimelineFact> symbols_;
};

}  // namespace lockstep
