#include "admin/term_routes.h"

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "admin/actions/admin_error.h"
#include "admin/customer_term.h"
#include "lockstep_sbe/CopyTerm.h"

namespace lockstep {
namespace {

void WriteCustomerLimits(JsonWriter& json, const CustomerLimits& limits) {
  const std::map<std::string, std::uint64_t> rates = {
      {"orders_per_10_seconds", limits.orders_per_10_seconds},
      {"orders_per_day", limits.orders_per_day},
      {"messages_per_second", limits.messages_per_second},
      {"overhead_per_second", limits.overhead_per_second},
      {"sessions", limits.sessions}};
  json.ObjectsField("limits", rates, [&](const auto& rate) {
    json.Field("name", rate.first);
    json.Field("value", rate.second);
  });
  json.ObjectsField("marketMakers", limits.market_makers, [&](std::uint64_t account) {
    json.Field("accountId", account);
    json.Field("factor", limits.market_maker_factor);
  });
}

void WriteTermsPage(JsonWriter& json, const ReferenceData& reference,
                    const std::vector<ListedTerm>& rows) {
  std::vector<CustomerTerm> terms;
  for (const ListedTerm& row : rows) {
    if (row.kind == sbe::TermKind::REVISION) {
      json.Field("revision", row.subject);
      json.Field("lastAction", row.amount);
    } else {
      terms.push_back({row.kind, row.subject, row.changed_ns, row.amount, row.maker_fee_ppm,
                       row.taker_fee_ppm,
                       row.asset.IsNone() ? "" : reference.assets().at(row.asset).name});
    }
  }
  json.Field("terms", FormatTerms(terms));
}

}  // namespace

AdminAction MakeTermCopies(const ActionRequest& request, ParameterReader& reader,
                           const ReferenceData& reference) {
  const auto terms = ParseTerms(reader.Mandatory("terms"));
  if (!terms || terms->size() > kMaxTermCopies) {
    reader.Fail(ErrorKind::kInvalidParameter, "terms");
    return {};
  }
  AdminAction action;
  for (const CustomerTerm& term : *terms) {
    const AssetInfo* const asset = reference.FindAsset(term.asset);
    const auto fill = [&](auto& codec) {
      codec.kind(term.kind).subject(term.subject).changedNs(term.changed_ns).amount(term.amount);
      codec.makerFeePpm(term.maker_fee_ppm).takerFeePpm(term.taker_fee_ppm);
      codec.asset(asset == nullptr ? 0 : asset->id.value());
    };
    action.steps.push_back(
        {.command = AdminCommand::Of<sbe::CopyTerm>(StepId(request.id, action.steps.size()), fill),
         .account = request.account});
  }
  action.what = "a term";
  action.write_response = [](JsonWriter& json, const std::vector<StepOutcome>& outcomes) {
    json.Field("rows", outcomes.size());
  };
  return action;
}

void ShowTerms(const ApiCall& call, ParameterReader& reader, const ReferenceData& reference,
               EngineQueries& queries, const CustomerLimits& limits) {
  const auto from = static_cast<std::uint64_t>(reader.Integer("from").value_or(0));
  const auto known = static_cast<std::uint64_t>(reader.Integer("revision").value_or(0));
  const auto respond = [call, from, &reference, &limits](const QueryResponse& response) {
    if (response.reason != sbe::RejectReason::NONE) {
      return call.Reject(MakeAdminError(AdminErrorKind::kUnderOlderRules));
    }
    call.SendObject([&](JsonWriter& json) {
      WriteTermsPage(json, reference, response.terms);
      WriteCustomerLimits(json, limits);
      if (response.more) {
        json.Field("next", from + response.rows);
      }
    });
  };
  if (ValidateParameters(call, reader) &&
      !queries.QueryTerms(from, known, call.received_ns, respond)) {
    call.Reject(MakeError(ErrorKind::kBusy));
  }
}

}  // namespace lockstep
