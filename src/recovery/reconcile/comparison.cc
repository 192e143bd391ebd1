#include "recovery/reconcile/comparison.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <map>
#include <string_view>
#include <tuple>
#include <utility>

#include "base/limits.h"
#include "lockstep_sbe/SymbolRole.h"
#include "protocol/decimal.h"
#include "protocol/rules.h"
#include "recovery/reconcile/fact_index.h"

namespace lockstep {
namespace {

class ClusterComparer {
 public:
  ClusterComparer(std::span<const ClusterFacts> facts, Motion motion)
      : facts_(facts), motion_(motion), clusters_(facts.begin(), facts.end()) {}

  ClusterComparison Run() {
    std::map<std::uint32_t, SymbolOwner> symbols;
    for (const ClusterFacts& cluster : facts_) {
      for (const TimelineFact& fact : cluster.rows) {
        if (fact.kind == sbe::TimelineRowKind::SHORTFALL) {
          debtors_.emplace(fact.account, fact.asset);
        } else if (fact.kind == sbe::TimelineRowKind::SYMBOL) {
          SymbolOwner& symbol = symbols[fact.symbol];
          symbol.symbol_id = fact.symbol;
          symbol.migration = std::max(symbol.migration, fact.number);
          if (fact.name.size() != 0) {
            symbol.symbol = fact.name.view();
          }
        }
      }
    }
    ForEachChannel(0, [&](const Channel& channel) { CompareTransfers(channel); });
    for (auto& [id, symbol] : symbols) {
      CompareSymbol(symbol);
    }
    return std::move(result_);
  }

 private:
  using Kind = sbe::TimelineStepKind;
  using Role = sbe::SymbolRole;

  struct Channel {
    const FactIndex& source;
    const FactIndex& target;
    ChannelEnd& sent;
    ChannelEnd& received;
    std::uint32_t symbol;
    bool is_still;
  };

  template <class Visit>
  void ForEachChannel(std::uint32_t symbol, const Visit& visit) {
    for (FactIndex& source : clusters_) {
      for (FactIndex& target : clusters_) {
        if (&source != &target) {
          visit(Channel{source, target, source.End(target, symbol, true),
                        target.End(source, symbol, false), symbol,
                        motion_ == Motion::kStill || source.Waits() || target.Waits()});
        }
      }
    }
  }

  void Repair(const FactIndex& cluster, const FactIndex& peer, TimelineRequest step) {
    step.timeline = cluster.facts().state.id;
    step.peer = std::string_view(peer.name());
    result_.repairs.push_back({cluster.name(), step});
  }

  void Report(const FactIndex& cluster, const FactIndex& other, const std::string& text,
              bool is_gap) {
    result_.differing.insert({cluster.name(), other.name()});
    result_.differences.push_back(cluster.name() + " " + text);
    if (is_gap) {
      result_.gaps.push_back(result_.differences.back());
    }
  }

  void ReportLoss(const FactIndex& cluster, const FactIndex& other, const std::string& text,
                  bool is_gap = false) {
    // Two moving clusters may have handed a symbol over between their reads.
    if (motion_ == Motion::kStill || cluster.Waits() || other.Waits()) {
      result_.went_back.insert(cluster.name());
    }
    Report(cluster, other, text, is_gap);
  }

  // ---- transfers ----

  void CompareTransfers(const Channel& channel) {
    const ChannelEnd& sent = channel.sent;
    const ChannelEnd& received = channel.received;
    if (!channel.is_still) {
      return CompareCrossings(channel, std::min(sent.settled, received.last), "transfer");
    }
    // The funds of a debtor return to a balance, from which they can be collected.
    const bool ends_all =
        CompareNumbers(channel) || std::ranges::any_of(sent.pending, [&](const auto& open) {
          return debtors_.contains({open.second.account, open.second.asset});
        });
    const auto undelivered = sent.pending.upper_bound(received.last);
    for (auto open = sent.pending.begin(); open != undelivered; ++open) {
      CompareOpenTransfer(channel, open->second, ends_all);
    }
    if (ends_all) {
      // Once the target has used up a number, no late delivery can credit it.
      const std::uint64_t last = std::max({sent.last, received.last, received.settled});
      if (received.last < last) {
        Repair(channel.target, channel.source, {.kind = Kind::AGREE, .number = last});
      }
      if (sent.last < last) {
        Repair(channel.source, channel.target,
               {.kind = Kind::AGREE, .number = last, .options = kTimelineSent});
      }
      for (auto open = undelivered; open != sent.pending.end(); ++open) {
        Repair(channel.source, channel.target, {.kind = Kind::END, .number = open->first});
      }
    }
    CompareCrossings(channel, UINT64_MAX, "transfer");
  }

  // Returns whether either cluster lacks numbers.
  bool CompareNumbers(const Channel& channel) {
    const ChannelEnd& sent = channel.sent;
    const ChannelEnd& received = channel.received;
    // The lowest number above the target's last that is not open on the source.
    std::uint64_t finished = received.last + 1;
    while (sent.pending.contains(finished)) {
      ++finished;
    }
    const bool source_lacks = received.last > sent.last;
    const bool target_lacks = finished <= sent.last || received.settled > received.last;
    if (source_lacks) {
      ReportLoss(channel.source, channel.target,
                 fmt::format("has lost its transfers {} to {} for {}", sent.last + 1, received.last,
                             channel.target.name()),
                 received.horizon > sent.last);
    }
    if (target_lacks) {
      ReportLoss(channel.target, channel.source,
                 fmt::format("has lost transfers after number {} from {}", received.last,
                             channel.source.name()),
                 finished <= sent.horizon);
    }
    return source_lacks || target_lacks;
  }

  // The target has used the transfer's number.
  void CompareOpenTransfer(const Channel& channel, const TimelineFact& open, bool must_end) {
    const ChannelEnd& received = channel.received;
    const CrossingId id = CrossingId::Of(open);
    const auto refusal = received.pending.find(open.number);
    const bool is_refused = refusal != received.pending.end();
    const bool has_twin = received.AmountOf(id) == open.amount;
    const bool is_unknown = !has_twin && !is_refused && open.number <= received.horizon;
    const bool is_credited = has_twin || is_unknown;
    const bool is_same = is_credited || (is_refused && CrossingId::Of(refusal->second) == id &&
                                         refusal->second.amount == open.amount);
    const bool is_stuck = !is_same || open.number <= received.settled;
    if (is_stuck) {
      ReportLoss(channel.source, channel.target,
                 fmt::format("has transfer {} open ({} of account {}), but {} has {}", open.number,
                             DescribeFunds(facts_, open.asset, open.amount), open.account,
                             channel.target.name(), is_same ? "settled it" : "used up its number"),
                 is_unknown);
    }
    if (is_credited) {
      channel.sent.crossings.emplace(id, open.amount);
    }
    if (is_stuck || must_end) {
      Repair(channel.source, channel.target,
             {.kind = Kind::END,
              .number = open.number,
              .options = is_credited ? kTimelineCredited : std::uint8_t{0}});
    }
  }

  void CompareCrossings(const Channel& channel, std::uint64_t up_to, const std::string& what) {
    for (const bool is_sent : {false, true}) {
      const FactIndex& cluster = is_sent ? channel.source : channel.target;
      const FactIndex& peer = is_sent ? channel.target : channel.source;
      const ChannelEnd& own = is_sent ? channel.sent : channel.received;
      for (const auto& [id, amount] : (is_sent ? channel.received : channel.sent).crossings) {
        const std::int64_t missing = amount - own.AmountOf(id);
        if (missing <= 0 || id.number <= own.horizon || id.number > up_to) {
          continue;
        }
        ReportLoss(cluster, peer,
                   fmt::format("must {} account {} with {}: {} {} from {} to {}",
                               is_sent ? "debit" : "credit", id.account,
                               DescribeFunds(facts_, id.asset, missing), what, id.number,
                               channel.source.name(), channel.target.name()));
        Repair(cluster, peer,
               {.kind = Kind::CORRECT,
                .number = id.number,
                .account = id.account,
                .amount = amount,
                .asset = id.asset,
                .symbol = channel.symbol,
                .options = is_sent ? kTimelineSent : std::uint8_t{0}});
      }
    }
  }

  // ---- symbols ----

  static bool Trades(const TimelineFact& symbol) {
    return symbol.state == Role::OPEN || symbol.state == Role::LEAVING;
  }
  static bool IsGone(const TimelineFact& symbol) {
    return symbol.state == Role::AWAY && symbol.detail == 0;
  }

  // The clusters that have had the symbol. Empty if its last migration names an absent cluster.
  std::vector<const FactIndex*> PartiesOf(const SymbolOwner& symbol) {
    std::set<std::uint64_t> named;
    for (const FactIndex& cluster : clusters_) {
      if (const TimelineFact fact = cluster.SymbolFact(symbol.symbol_id);
          fact.number == symbol.migration && fact.peer != 0 && !Trades(fact)) {
        named.insert(fact.peer);
      }
    }
    ForEachChannel(symbol.symbol_id, [&](const Channel& channel) {
      if (!channel.sent.crossings.empty() || !channel.received.crossings.empty()) {
        named.insert({PeerKey(channel.source.name()), PeerKey(channel.target.name())});
      }
    });
    std::vector<const FactIndex*> parties;
    for (const FactIndex& cluster : clusters_) {
      const TimelineFact fact = cluster.SymbolFact(symbol.symbol_id);
      const bool is_named = named.erase(PeerKey(cluster.name())) != 0;
      if (fact.name.size() == 0 ? is_named : fact.name.view() == symbol.symbol) {
        parties.push_back(&cluster);
      }
    }
    return named.empty() && !symbol.symbol.empty() ? parties : std::vector<const FactIndex*>();
  }

  // The newest book wins. Without any book, the last cluster that had the whole symbol reopens it.
  void CompareSymbol(SymbolOwner& symbol) {
    const std::vector<const FactIndex*> parties = PartiesOf(symbol);
    // Clusters may have listed the same symbol independently.
    const auto trades = [&](const FactIndex* one) {
      return Trades(one->SymbolFact(symbol.symbol_id));
    };
    if (parties.empty() || (symbol.migration == 0 && std::ranges::count_if(parties, trades) != 1)) {
      return;
    }
    const FactIndex& owner = *std::ranges::max(parties, {}, [&](const FactIndex* cluster) {
      const TimelineFact fact = cluster->SymbolFact(symbol.symbol_id);
      return std::tuple(Trades(fact) || fact.state == Role::FROZEN, fact.name.size() != 0,
                        fact.state != Role::COMING, fact.number, Trades(fact),
                        cluster->facts().state.money_waits == 0);
    });
    symbol.cluster = owner.name();
    result_.owners.push_back(symbol);
    const bool waits = std::ranges::any_of(parties, &FactIndex::Waits);
    const bool is_at_rest = std::ranges::all_of(parties, [&](const FactIndex* cluster) {
      const TimelineFact fact = cluster->SymbolFact(symbol.symbol_id);
      return fact.state == Role::OPEN || IsGone(fact);
    });
    if (symbol.migration == 0 || (!waits && (motion_ == Motion::kMoving || !is_at_rest))) {
      return;
    }
    const std::size_t before = result_.repairs.size();
    CompareOwner(symbol, owner, parties);
    for (const FactIndex* const cluster : parties) {
      if (cluster != &owner) {
        CompareFormerOwner(symbol, owner, *cluster);
      }
    }
    // These steps add crossings, so the amounts are compared after them.
    const std::size_t after = result_.repairs.size();
    ForEachChannel(symbol.symbol_id, [&](const Channel& channel) {
      const TimelineFact source = channel.source.SymbolFact(symbol.symbol_id);
      if (channel.is_still && (IsGone(source) || (&channel.source == &owner && Trades(source)))) {
        CompareCrossings(channel, UINT64_MAX, symbol.symbol + "'s migration");
      }
    });
    if (after != before) {
      result_.repairs.resize(after);
    }
  }

  void CompareOwner(const SymbolOwner& symbol, const FactIndex& owner,
                    const std::vector<const FactIndex*>& parties) {
    const TimelineFact fact = owner.SymbolFact(symbol.symbol_id);
    if (fact.state == Role::OPEN && fact.number == symbol.migration) {
      return;
    }
    const FactIndex* partner = &owner;
    for (const FactIndex* const cluster : parties) {
      partner = PeerKey(cluster->name()) == fact.peer ? cluster : partner;
    }
    TimelineRequest step{
        .kind = Kind::DISOWN, .number = symbol.migration, .symbol = symbol.symbol_id};
    if (fact.state == Role::AWAY || fact.state == Role::COMING) {
      ReportLoss(*partner, owner,
                 fmt::format("has lost {}, which reopens on {} without its orders", symbol.symbol,
                             owner.name()),
                 owner.HorizonOf(symbol.symbol_id) >= fact.number);
      Repair(owner, *partner, step);
    } else if (fact.state != Role::OPEN) {
      Report(owner, *partner, "keeps " + symbol.symbol + ", whose migration is unfinished", false);
    }
    step.kind = Kind::OWN;
    Repair(owner, owner, step);
  }

  void CompareFormerOwner(const SymbolOwner& symbol, const FactIndex& owner,
                          const FactIndex& cluster) {
    const TimelineFact fact = cluster.SymbolFact(symbol.symbol_id);
    if (Trades(fact)) {
      ReportLoss(
          cluster, owner,
          fmt::format("still trades {}, which has migrated to {}", symbol.symbol, owner.name()),
          owner.HorizonOf(symbol.symbol_id) >= symbol.migration);
      // The owner must skip the ids that this cluster has issued since it went back.
      if (owner.facts().rules >= kRulesOfTimelines) {
        Repair(owner, owner,
               {.kind = Kind::OWN, .number = symbol.migration, .symbol = symbol.symbol_id});
      }
    } else if (!IsGone(fact)) {
      Report(cluster, owner,
             fmt::format("has orders of {}, which belongs to {}", symbol.symbol, owner.name()),
             false);
    }
    // A cluster redirects requests to the peer of its last migration.
    const bool is_outdated = fact.peer != PeerKey(owner.name()) || fact.number != symbol.migration;
    if (!IsGone(fact) || (is_outdated && cluster.facts().rules >= kRulesOfTimelines)) {
      Repair(cluster, owner,
             {.kind = Kind::DISOWN, .number = symbol.migration, .symbol = symbol.symbol_id});
    }
  }

  const std::span<const ClusterFacts> facts_;
  const Motion motion_;
  std::vector<FactIndex> clusters_;
  std::set<std::pair<std::uint64_t, std::uint32_t>> debtors_;  // account, asset
  ClusterComparison result_;
};

}  // namespace

ClusterComparison CompareClusters(std::span<const ClusterFacts> clusters, Motion motion) {
  return ClusterComparer(clusters, motion).Run();
}

bool HasLostTransfers(const ClusterFacts& later, const ClusterFacts& earlier) {
  if (later.state.is_held != 0 || earlier.state.is_held != 0) {
    return false;  // a repair changes one cluster after the other
  }
  FactIndex own(later);
  FactIndex peer(earlier);
  const ChannelEnd& sent = own.End(peer, 0, true);
  const ChannelEnd& arrived = peer.End(own, 0, false);
  return arrived.last > sent.last || arrived.settled > sent.settled ||
         peer.End(own, 0, true).settled > own.End(peer, 0, false).last;
}

std::string DescribeFunds(std::span<const ClusterFacts> clusters, std::uint32_t asset,
                          std::int64_t amount) {
  for (const ClusterFacts& cluster : clusters) {
    for (const TimelineFact& fact : cluster.rows) {
      if (fact.kind == sbe::TimelineRowKind::ASSET && fact.asset == asset &&
          std::cmp_less_equal(fact.detail, limits::kMaxScale)) {
        std::string text = DecimalText(amount, static_cast<int>(fact.detail));
        text.erase(text.find_last_not_of('0') + 1);
        text.erase(text.find_last_not_of('.') + 1);
        return fmt::format("{} {}", text, fact.name.view());
      }
    }
  }
  return fmt::format("{} units of asset {}", amount, asset);
}

}  // namespace lockstep
