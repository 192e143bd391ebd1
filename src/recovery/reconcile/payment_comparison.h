// Compares the custody cluster's payments with the custody system's record, and books missing ones.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "admin/api/cluster_facts.h"
#include "base/status.h"
#include "protocol/timeline/timeline.h"
#include "recovery/reconcile/reconciler.h"
#include "recovery/reconcile/timeline_client.h"

namespace lockstep {

struct PaymentComparison {
  std::vector<std::string> differences;
  bool needs_timeline = false;  // the cluster has lost a payment, and has not noticed
  std::vector<CustodyRecord::Deposit> deposits;  // to credit
  std::vector<CustodyRecord::Deposit> reversals;
  std::vector<CustodyRecord::Deposit> pending;  // in the holdings, but not in the books yet
  // The withdrawals that a timeline has *parked*, so that nobody can pay or cancel them. Each id
  // maps to its transaction, which is empty if the withdrawal was not paid.
  std::map<std::uint64_t, std::string> parked;
  std::vector<TimelineRequest> payouts;
};

// Changes nothing. kInvalidArgument: the record has an unknown asset, or an invalid amount or id.
[[nodiscard]] Result<PaymentComparison> ComparePayments(const TimelineClient& client,
                                                        const ClusterFacts& cluster,
                                                        const CustodyRecord& record);

// Credits the deposits that name both an address and an account. Stops and returns true at the
// first address that the cluster has assigned to nobody.
[[nodiscard]] Result<bool> CreditUntilLostAddress(const TimelineClient& client,
                                                  const ClusterFacts& cluster,
                                                  const PaymentComparison& comparison);

// Books the payments, except `payouts` and `reversals`. Requires a held cluster, and
// `needs_timeline` false. Adds refused deposits to `unrepaired`, and uncredited ones to `pending`.
[[nodiscard]] Status RepairPayments(const TimelineClient& client, const ClusterFacts& cluster,
                                    PaymentComparison& comparison,
                                    std::vector<std::string>& unrepaired);

// Call after all other debits: a reversal freezes a customer only if the funds are gone by then.
[[nodiscard]] Status RepeatReversals(const TimelineClient& client, const ClusterFacts& cluster,
                                     const PaymentComparison& comparison,
                                     std::vector<std::string>& unrepaired);

// Refunds the parked withdrawals that the record lacks.
[[nodiscard]] Status RefundUnpaid(const TimelineClient& client, const ClusterFacts& cluster,
                                  const PaymentComparison& comparison);

}  // namespace lockstep
