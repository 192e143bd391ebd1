#include "apps/demo/custody/play_connector.h"

#include <fmt/format.h>
#include <rapidjson/document.h>

#include "admin/api/admin_endpoint.h"
#include "base/time_units.h"
#include "client/rest/rest_request.h"
#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

constexpr std::int64_t kSpareAddresses = 20;
constexpr std::int64_t kRetryPaymentNs = 10 * kNsPerSecond;

}  // namespace

Status PlayConnector::RunRound() {
  std::erase_if(postponed_until_ns_,
                [this](const auto& entry) { return entry.second <= clock_.MonotonicNs(); });
  if (api_.point().empty()) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto stored, chain_.LastPoint());
    api_.WitnessFrom(stored);
  }
  LOCKSTEP_RETURN_IF_ERROR(SupplyAddresses());
  LOCKSTEP_ASSIGN_OR_RETURN(const auto deposits, chain_.UnreportedDeposits());
  for (const PlayTransfer& deposit : deposits) {
    Attempt("deposit " + deposit.id, [&] { return ReportDeposit(deposit); });
  }
  LOCKSTEP_RETURN_IF_ERROR(PayWithdrawals("CLAIMED"));
  return PayWithdrawals("APPROVED");
}

Status PlayConnector::SupplyAddresses() {
  rapidjson::Document all_terms;
  LOCKSTEP_RETURN_IF_ERROR(api_.Call(AdminEndpointId::kCustodyTerms, {}, &all_terms));
  std::int64_t unused = kSpareAddresses;
  JsonReader(all_terms).ForEachOf(&all_terms, "terms", [&](JsonReader& terms) {
    if (terms.Text("network") == kPlayNetwork) {
      unused = terms.Number("unusedAddresses");
    }
  });
  for (; unused < kSpareAddresses; ++unused) {
    LOCKSTEP_ASSIGN_OR_RETURN(const auto address, chain_.NewAddress());
    LOCKSTEP_RETURN_IF_ERROR(
        api_.Call(AdminEndpointId::kAddDepositAddress,
                  RestParameters().Add("network", kPlayNetwork).Add("address", address)));
  }
  return Status::Ok();
}

Status PlayConnector::ReportDeposit(PlayTransfer deposit) {
  rapidjson::Document credit;
  LOCKSTEP_RETURN_IF_ERROR(api_.Call(AdminEndpointId::kCreditDeposit,
                                     RestParameters()
                                         .Add("externalId", deposit.id)
                                         .Add("network", kPlayNetwork)
                                         .Add("address", deposit.address)
                                         .Add("asset", deposit.asset)
                                         .Add("amount", deposit.amount),
                                     &credit));
  deposit.account = JsonMemberText(credit, "accountId");
  LOCKSTEP_RETURN_IF_ERROR(chain_.NotePayment(deposit, api_.point()));
  // After a crash here, the deposit is reported again, and the exchange recognises its id.
  LOCKSTEP_RETURN_IF_ERROR(chain_.MarkReported(deposit.id));
  fmt::print("deposit {} credited: {} {}\n", deposit.id, deposit.amount, deposit.asset);
  return Status::Ok();
}

Status PlayConnector::PayWithdrawals(std::string_view state) {
  const bool are_claimed = state == "CLAIMED";
  std::string next;
  do {
    RestParameters query = RestParameters().Add("state", state);
    if (!next.empty()) {
      query.Add("from", next);
    }
    rapidjson::Document page;
    LOCKSTEP_RETURN_IF_ERROR(api_.Call(AdminEndpointId::kWithdrawals, query, &page));
    const rapidjson::Value* const rows = FindJsonMember(page, "withdrawals");
    if (rows == nullptr || !rows->IsArray()) {
      return {StatusCode::kCorruption, "the response lists no withdrawals"};
    }
    for (const rapidjson::Value& row : rows->GetArray()) {
      const auto text = [&row](const char* name) { return JsonMemberText(row, name); };
      if (text("network") != kPlayNetwork ||
          (are_claimed && text("claimant") != chain_.claimant())) {
        continue;
      }
      const PlayTransfer withdrawal{.id = text("id"),
                                    .address = text("address"),
                                    .asset = text("asset"),
                                    .amount = text("amount"),
                                    .tag = text("addressTag"),
                                    .account = text("accountId")};
      Attempt("withdrawal " + withdrawal.id, [&] { return Pay(withdrawal, are_claimed); });
    }
    next = JsonMemberText(page, "next");
  } while (!next.empty());
  return Status::Ok();
}

Status PlayConnector::Pay(const PlayTransfer& withdrawal, bool is_claimed) {
  RestParameters claim =
      RestParameters().Add("id", withdrawal.id).Add("claimant", chain_.claimant());
  // The customer may have cancelled since the list was read. Only a claim permits a payment.
  if (!is_claimed) {
    LOCKSTEP_RETURN_IF_ERROR(api_.Call(AdminEndpointId::kClaimWithdrawal, claim));
  }
  LOCKSTEP_RETURN_IF_ERROR(chain_.NotePayment(withdrawal, api_.point()));
  // After a crash from here on, the withdrawal is CLAIMED, and the wallet repeats its result.
  LOCKSTEP_ASSIGN_OR_RETURN(const auto transaction, chain_.PayOnce(withdrawal));
  if (!transaction) {
    LOCKSTEP_RETURN_IF_ERROR(api_.Call(AdminEndpointId::kReleaseWithdrawal, claim));
    fmt::print("withdrawal {} released: the wallet cannot pay to {}\n", withdrawal.id,
               withdrawal.address);
    return Status::Ok();
  }
  LOCKSTEP_RETURN_IF_ERROR(
      api_.Call(AdminEndpointId::kConfirmWithdrawal, claim.Add("txId", *transaction)));
  fmt::print("withdrawal {} paid: {} {}\n", withdrawal.id, withdrawal.amount, withdrawal.asset);
  return Status::Ok();
}

void PlayConnector::Attempt(const std::string& payment, const std::function<Status()>& step) {
  if (postponed_until_ns_.contains(payment)) {
    return;
  }
  if (const Status done = step(); !done.ok()) {
    fmt::print("{} failed: {}\n", payment, done.message());
    postponed_until_ns_[payment] = clock_.MonotonicNs() + kRetryPaymentNs;
  }
}

}  // namespace lockstep
