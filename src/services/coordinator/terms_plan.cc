#include "services/coordinator/terms_plan.h"

#include <fmt/format.h>

#include <algorithm>
#include <functional>

namespace lockstep {
namespace {

using sbe::TermKind;
using TermsByCluster = std::map<std::string, ClusterTerms>;

// What all clusters should have.
struct CommonTerms {
  CustomerTerm last_tier;  // its asset measures the volumes
  std::map<ClusterTerms::Key, CustomerTerm> newest;
  std::map<std::uint64_t, std::int64_t> volumes;  // by account
  std::int64_t lowest_tier_volume = INT64_MAX;
  std::set<std::uint64_t> frozen;  // on any cluster
};

// Returns a term that was never set if the cluster has none, or one in another asset.
CustomerTerm FindTerm(const ClusterTerms& cluster, const ClusterTerms::Key& key,
                      const std::string& asset) {
  const auto found = cluster.terms.find(key);
  return found != cluster.terms.end() && found->second.asset == asset ? found->second
                                                                      : CustomerTerm();
}

CustomerTerm LastTierOf(const ClusterTerms& cluster) {
  CustomerTerm last;
  for (auto at = cluster.terms.lower_bound({TermKind::TIER, 0});
       at != cluster.terms.end() && at->second.kind == TermKind::TIER; ++at) {
    last = at->second.changed_ns > last.changed_ns ? at->second : last;
  }
  return last;
}

void MergeTerm(CommonTerms& common, const CustomerTerm& term) {
  if (term.kind == TermKind::STATUS ||
      (!term.asset.empty() && term.asset != common.last_tier.asset)) {
    return;
  }
  if (term.kind == TermKind::VOLUME || term.kind == TermKind::OTHER_VOLUME) {
    common.volumes[term.subject] += term.kind == TermKind::VOLUME ? term.amount : 0;
  } else if (CustomerTerm& newest = common.newest[{term.kind, term.subject}];
             term.changed_ns > newest.changed_ns) {
    newest = term;
  }
}

CommonTerms MergeTerms(const TermsByCluster& clusters) {
  CommonTerms common;
  for (const auto& [name, cluster] : clusters) {
    common.last_tier =
        std::ranges::max({common.last_tier, LastTierOf(cluster)}, {}, &CustomerTerm::changed_ns);
    common.frozen.insert(cluster.frozen.begin(), cluster.frozen.end());
  }
  for (const auto& [name, cluster] : clusters) {
    for (const auto& [key, term] : cluster.terms) {
      MergeTerm(common, term);
    }
  }
  for (const auto& [key, term] : common.newest) {
    if (term.kind == TermKind::TIER && term.amount != 0) {
      common.lowest_tier_volume = std::min(common.lowest_tier_volume, term.amount);
    }
  }
  return common;
}

void PlanSettings(const CommonTerms& common, const ClusterTerms& cluster,
                  std::vector<CustomerTerm>& copies, std::set<std::string>& differences) {
  for (const auto& [key, term] : common.newest) {
    const CustomerTerm own = FindTerm(cluster, key, term.asset);
    if (own.changed_ns < term.changed_ns) {
      copies.push_back(term);
    } else if (own != term) {
      differences.insert(fmt::format("{} {} differs between clusters: set it again",
                                     TermKind::c_str(term.kind), term.subject));
    }
  }
  // Only the newest tier can change a cluster's volume asset.
  std::ranges::stable_sort(copies, std::greater(), &CustomerTerm::changed_ns);
}

void PlanVolumes(const CommonTerms& common, const ClusterTerms& cluster, bool may_lower,
                 std::vector<CustomerTerm>& copies) {
  const std::string& asset = common.last_tier.asset;
  for (const auto& [account, total] : common.volumes) {
    const std::int64_t own = FindTerm(cluster, {TermKind::VOLUME, account}, asset).amount;
    const std::int64_t known = FindTerm(cluster, {TermKind::OTHER_VOLUME, account}, asset).amount;
    // An account below all tiers must not take a row on every cluster.
    const std::int64_t other = total < common.lowest_tier_volume ? 0 : total - own;
    if (other > known || (other < known && may_lower)) {
      copies.push_back(
          {.kind = TermKind::OTHER_VOLUME, .subject = account, .amount = other, .asset = asset});
    }
  }
}

}  // namespace

TermsPlan PlanTerms(const TermsByCluster& clusters, bool has_all_clusters) {
  const CommonTerms common = MergeTerms(clusters);
  TermsPlan plan;
  for (const auto& [name, cluster] : clusters) {
    std::vector<CustomerTerm>& copies = plan.copies[name];
    PlanSettings(common, cluster, copies, plan.differences);
    PlanVolumes(common, cluster, has_all_clusters, copies);
    if (const CustomerTerm last = LastTierOf(cluster);
        last.changed_ns == common.last_tier.changed_ns && last.asset != common.last_tier.asset) {
      plan.differences.insert("the clusters measure volume in different assets: set a tier again");
      std::erase_if(copies, [](const CustomerTerm& term) { return !term.asset.empty(); });
    }
    // A copy would give a frozen account an active row.
    std::erase_if(copies, [&](const CustomerTerm& term) {
      return term.kind != TermKind::TIER && common.frozen.contains(term.subject) &&
             !cluster.frozen.contains(term.subject);
    });
    for (const std::uint64_t account : common.frozen) {
      if (!cluster.frozen.contains(account)) {
        plan.differences.insert(
            fmt::format("account {} is disabled, but not on cluster {}", account, name));
      }
    }
    for (const auto& [other_name, other] : clusters) {
      if (const std::string limit = FindLowerLimit(other.limits, cluster.limits); !limit.empty()) {
        plan.differences.insert(fmt::format("cluster {} has a lower {}", name, limit));
      }
    }
  }
  return plan;
}

std::string FindLowerLimit(const ClusterLimits& source, const ClusterLimits& target) {
  for (const auto& [name, rate] : target.rates) {
    const auto before = source.rates.find(name);
    if (rate != 0 && before != source.rates.end() &&
        (before->second == 0 || before->second > rate)) {
      return "[customers] " + name;
    }
  }
  for (const auto& [account, factor] : source.market_makers) {
    const auto after = target.market_makers.find(account);
    if (after == target.market_makers.end() || after->second < factor) {
      return fmt::format("limit for account {}: see [customers] market_makers", account);
    }
  }
  return {};
}

}  // namespace lockstep
