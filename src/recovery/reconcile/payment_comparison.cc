#include "recovery/reconcile/payment_comparison.h"

#include <fmt/format.h>

#include <algorithm>
#include <cstddef>
#include <set>
#include <string_view>
#include <utility>

#include "admin/api/admin_endpoint.h"
#include "admin/api/admin_response.h"
#include "base/time_units.h"
#include "lockstep_sbe/PaymentState.h"
#include "protocol/decimal.h"

namespace lockstep {
namespace {

Result<TimelineRequest> PayoutOf(const ClusterFacts& cluster,
                                 const CustodyRecord::Withdrawal& paid) {
  const TimelineFact* const asset = FindAssetFact(cluster, paid.asset);
  TimelineRequest payout{
      .kind = sbe::TimelineStepKind::PAYOUT, .number = paid.id, .account = paid.account};
  if (asset == nullptr || paid.account == 0 || paid.transaction.empty() ||
      ParseDecimal(paid.amount, static_cast<int>(asset->detail), payout.amount) !=
          DecimalError::kNone ||
      payout.amount <= 0) {
    return Error(
        StatusCode::kInvalidArgument,
        fmt::format("withdrawal {} needs an account, a known asset, an amount and a transaction",
                    paid.id));
  }
  payout.asset = asset->asset;
  return payout;
}

Status CompareWithdrawals(const TimelineClient& client, const ClusterFacts& cluster,
                          const CustodyRecord& record, PaymentComparison& result) {
  std::set<std::pair<std::uint64_t, std::uint64_t>> debited;
  for (const TimelineFact& fact : cluster.rows) {
    if (fact.kind == sbe::TimelineRowKind::PAYOUT) {
      debited.emplace(fact.number, fact.account);
    } else if (fact.kind == sbe::TimelineRowKind::WITHDRAWAL && fact.detail == kParkingClaimant) {
      result.parked.emplace(fact.number, "");
    }
  }
  std::vector<std::string> ids(record.withdrawals.size());
  std::ranges::transform(record.withdrawals, ids.begin(),
                         [](const auto& paid) { return std::to_string(paid.id); });
  LOCKSTEP_ASSIGN_OR_RETURN(const auto receipts, client.Receipts(cluster.name, "withdrawals", ids));
  for (std::size_t i = 0; i < ids.size(); ++i) {
    const CustodyRecord::Withdrawal& paid = record.withdrawals[i];
    const TimelineFact& known = receipts[i];
    if (known.state == sbe::PaymentState::CONFIRMED || debited.contains({paid.id, paid.account})) {
      continue;
    }
    LOCKSTEP_ASSIGN_OR_RETURN(const auto payout, PayoutOf(cluster, paid));
    if (known.account != payout.account || known.asset != payout.asset ||
        known.amount != payout.amount) {
      result.payouts.push_back(payout);
      result.differences.push_back(
          fmt::format("{} must debit account {} with {} {}: withdrawal {} was paid", cluster.name,
                      paid.account, paid.amount, paid.asset, paid.id));
      // The ids of a timeline start at its time.
      result.needs_timeline |= std::cmp_greater(paid.id, cluster.state.began_ns / kNsPerUs);
    } else if (known.state != sbe::PaymentState::CLAIMED || known.detail == kParkingClaimant) {
      result.parked[paid.id] = paid.transaction;
      result.needs_timeline |= known.state != sbe::PaymentState::CLAIMED;
    }
  }
  for (const auto& [id, transaction] : result.parked) {
    result.differences.push_back(fmt::format("{} holds withdrawal {}, which was {}", cluster.name,
                                             id, transaction.empty() ? "not paid" : "paid"));
  }
  return Status::Ok();
}

RestParameters ParkedClaim(std::uint64_t withdrawal) {
  return RestParameters().Add("id", withdrawal).Add("claimant", kParkingClaimant);
}

RestParameters DepositParameters(const CustodyRecord::Deposit& deposit) {
  RestParameters parameters;
  parameters.Add("externalId", deposit.id).Add("asset", deposit.asset);
  parameters.Add("network", deposit.network).Add("amount", deposit.amount);
  if (deposit.time_ms != 0 && !deposit.is_reversed) {
    parameters.Add("arrivalSeconds",
                   static_cast<std::uint64_t>(deposit.time_ms / (kNsPerSecond / kNsPerMs)));
  }
  return parameters;
}

AdminEndpointId RowOf(const CustodyRecord::Deposit& deposit) {
  return deposit.is_reversed ? AdminEndpointId::kReverseDeposit : AdminEndpointId::kCreditDeposit;
}

AdminStatus ReportByAddress(const TimelineClient& client, const std::string& cluster,
                            const CustodyRecord::Deposit& deposit) {
  RestParameters parameters = DepositParameters(deposit);
  parameters.Add("address", deposit.address);
  if (!deposit.tag.empty()) {
    parameters.Add("addressTag", deposit.tag);
  }
  return client.Execute(cluster, RowOf(deposit), parameters);
}

// By its address if possible, because the connector repeats it in that form.
AdminStatus RepairDeposit(const TimelineClient& client, const std::string& cluster,
                          const CustodyRecord::Deposit& deposit) {
  if (!deposit.address.empty()) {
    AdminStatus status = ReportByAddress(client, cluster, deposit);
    if (status.code() != StatusCode::kInvalidArgument || status.NeedsSecondOperator() ||
        deposit.account == 0) {
      return status;
    }
  }
  return client.Execute(cluster, RowOf(deposit),
                        DepositParameters(deposit).Add("accountId", deposit.account));
}

// Returns the code of the cluster's refusal, which it also adds to `unrepaired`; 0: there was none.
Result<std::int64_t> TryRepair(const TimelineClient& client, const ClusterFacts& cluster,
                               const CustodyRecord::Deposit& deposit,
                               std::vector<std::string>& unrepaired) {
  const AdminStatus status = RepairDeposit(client, cluster.name, deposit);
  if (status.code() == StatusCode::kInvalidArgument) {
    unrepaired.push_back(fmt::format("deposit {} of {} {}: {}", deposit.id, deposit.amount,
                                     deposit.asset, status.message()));
  } else if (!status.ok()) {
    return std::unexpected(status);
  }
  return status.api_code();
}

}  // namespace

Result<PaymentComparison> ComparePayments(const TimelineClient& client, const ClusterFacts& cluster,
                                          const CustodyRecord& record) {
  PaymentComparison result;
  LOCKSTEP_RETURN_IF_ERROR(CompareWithdrawals(client, cluster, record, result));
  std::vector<std::string> ids(record.deposits.size());
  std::ranges::transform(record.deposits, ids.begin(), &CustodyRecord::Deposit::id);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto receipts, client.Receipts(cluster.name, "deposits", ids));
  for (std::size_t i = 0; i < ids.size(); ++i) {
    const CustodyRecord::Deposit& deposit = record.deposits[i];
    const std::uint8_t state = receipts[i].state;
    if (deposit.is_reversed) {
      if (state != sbe::PaymentState::NONE && state != sbe::PaymentState::REVERSED) {
        result.reversals.push_back(deposit);
        result.differences.push_back(fmt::format("{} must reverse deposit {} of {} {}",
                                                 cluster.name, deposit.id, deposit.amount,
                                                 deposit.asset));
      }
    } else if (state == sbe::PaymentState::HELD ||
               (state == sbe::PaymentState::NONE && deposit.is_pending)) {
      result.pending.push_back(deposit);
    } else if (state == sbe::PaymentState::NONE) {
      result.deposits.push_back(deposit);
      result.differences.push_back(fmt::format("{} lacks deposit {} of {} {}", cluster.name,
                                               deposit.id, deposit.amount, deposit.asset));
    }
  }
  return result;
}

Result<bool> CreditUntilLostAddress(const TimelineClient& client, const ClusterFacts& cluster,
                                    const PaymentComparison& comparison) {
  for (const CustodyRecord::Deposit& deposit : comparison.deposits) {
    if (deposit.address.empty() || deposit.account == 0) {
      continue;
    }
    const AdminStatus status = ReportByAddress(client, cluster.name, deposit);
    if (!status.ok() && status.code() != StatusCode::kInvalidArgument) {
      return Error(status.code(), status.message());
    }
    if (status.api_code() == admin_code::kUnknownAddress) {
      return true;
    }
  }
  return false;
}

Status RepairPayments(const TimelineClient& client, const ClusterFacts& cluster,
                      PaymentComparison& comparison, std::vector<std::string>& unrepaired) {
  std::vector<CustodyRecord::Deposit> tried;
  for (const CustodyRecord::Deposit& deposit : comparison.deposits) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto refusal, TryRepair(client, cluster, deposit, unrepaired));
    // The books include a deposit whose time lies before a cutoff or an expired receipt.
    if (deposit.time_ms == 0 || refusal != admin_code::kTooOld) {
      tried.push_back(deposit);
    }
  }
  std::vector<std::string> ids(tried.size());
  std::ranges::transform(tried, ids.begin(), &CustodyRecord::Deposit::id);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto receipts, client.Receipts(cluster.name, "deposits", ids));
  for (std::size_t i = 0; i < tried.size(); ++i) {
    if (receipts[i].state != sbe::PaymentState::CONFIRMED) {
      comparison.pending.push_back(tried[i]);
    }
  }
  for (const auto& [id, transaction] : comparison.parked) {
    if (!transaction.empty()) {
      LOCKSTEP_RETURN_IF_ERROR(client.Execute(cluster.name, AdminEndpointId::kConfirmWithdrawal,
                                              ParkedClaim(id).Add("txId", transaction)));
    }
  }
  return Status::Ok();
}

Status RepeatReversals(const TimelineClient& client, const ClusterFacts& cluster,
                       const PaymentComparison& comparison, std::vector<std::string>& unrepaired) {
  for (const CustodyRecord::Deposit& deposit : comparison.reversals) {
    if (const auto refusal = TryRepair(client, cluster, deposit, unrepaired); !refusal) {
      return refusal.error();
    }
  }
  return Status::Ok();
}

Status RefundUnpaid(const TimelineClient& client, const ClusterFacts& cluster,
                    const PaymentComparison& comparison) {
  for (const auto& [id, transaction] : comparison.parked) {
    if (transaction.empty()) {
      LOCKSTEP_RETURN_IF_ERROR(
          client.Execute(cluster.name, AdminEndpointId::kReleaseWithdrawal, ParkedClaim(id)));
    }
  }
  return Status::Ok();
}

}  // namespace lockstep
