// Compares the clusters' fees, limits and freezes, and finds what each cluster lacks.
// Threads: pure functions.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "admin/customer_term.h"

namespace lockstep {

// The settings of a cluster's leader.
struct ClusterLimits {
  std::map<std::string, std::int64_t> rates;           // by name; 0: no limit
  std::map<std::int64_t, std::int64_t> market_makers;  // each account's factor
};

struct ClusterTerms {
  using Key = std::pair<sbe::TermKind::Value, std::uint64_t>;  // kind and subject

  void Add(const CustomerTerm& term) { terms[{term.kind, term.subject}] = term; }

  std::map<Key, CustomerTerm> terms;
  std::set<std::uint64_t> frozen;  // accounts
  ClusterLimits limits;
  std::uint64_t mark = 0;  // of the last queued action that the cluster had executed
};

struct TermsPlan {
  std::map<std::string, std::vector<CustomerTerm>> copies;  // by cluster, in the order of sending
  std::set<std::string> differences;                        // that only an operator can settle
};

// Without `has_all_clusters`, some trading volume may be unknown, so the plan lowers no volume.
[[nodiscard]] TermsPlan PlanTerms(const std::map<std::string, ClusterTerms>& clusters,
                                  bool has_all_clusters);

// Names a limit that is lower for some customer in `target`; empty: there is none.
[[nodiscard]] std::string FindLowerLimit(const ClusterLimits& source, const ClusterLimits& target);

}  // namespace lockstep
