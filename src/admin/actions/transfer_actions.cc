#include "admin/actions/transfer_actions.h"

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>
#include <vector>

#include "admin/actions/action_commands.h"
#include "admin/actions/admin_action.h"
#include "admin/actions/admin_requests.h"
#include "base/strong_id.h"
#include "base/time_units.h"
#include "client/routing/partition_view.h"
#include "client/routing/shortfall_board.h"
#include "gateway/api/api_error.h"
#include "gateway/api/parameter_reader.h"
#include "lockstep_sbe/TransferOut.h"
#include "lockstep_sbe/TransferState.h"
#include "protocol/reference_data.h"
#include "protocol/rules.h"
#include "protocol/text/json_writer.h"
#include "protocol/text/shortfall_list.h"
#include "protocol/text/transfer_list.h"
#include "protocol/transfers.h"

namespace lockstep {
namespace {

using Outcomes = std::vector<StepOutcome>;

// Keeps one action from filling the command ring.
constexpr std::size_t kMaxTransfers = 500;

std::string ReadCluster(ParameterReader& reader, std::string_view name) {
  std::string cluster(reader.Mandatory(name));
  if (!IsClusterName(cluster)) {
    reader.Fail(ErrorKind::kInvalidParameter, name);
  }
  return cluster;
}

std::vector<std::uint64_t> ReadNumbers(ParameterReader& reader, std::string_view name) {
  std::vector<std::uint64_t> numbers;
  std::string_view text = reader.Optional(name).value_or("");
  while (!text.empty()) {
    std::uint64_t number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    text.remove_prefix(static_cast<std::size_t>(end - text.data()));
    if (error != std::errc() || number == 0 || (!text.empty() && text.front() != ',')) {
      reader.Fail(ErrorKind::kInvalidParameter, name);
      return {};
    }
    text.remove_prefix(text.empty() ? 0 : 1);
    numbers.push_back(number);
  }
  return numbers;
}

void WriteResults(JsonWriter& json, const std::vector<std::uint64_t>& numbers,
                  const Outcomes& outcomes) {
  json.BeginArray("results");
  for (std::size_t i = 0; i < outcomes.size(); ++i) {
    json.BeginObject();
    json.Field("number", numbers[i]);
    json.Field("next", outcomes[i].transfer.next);
    json.Field("state", outcomes[i].replayed
                            ? "REPEATED"
                            : sbe::TransferState::c_str(outcomes[i].transfer.state));
    json.EndObject();
  }
  json.EndArray();
}

}  // namespace

AdminAction MakeTransfer(const ActionRequest& request, ParameterReader& reader,
                         const ReferenceData& reference) {
  const AccountId account = ReadAccountId(reader);
  const AssetAmount funds = ReadAssetAmount(reader, reference);
  const std::string to = ReadCluster(reader, "to");
  if (reader.failed()) {
    return {};
  }
  AdminAction action;
  action.steps.push_back({.command = AdminCommand::TransferOut(*funds.asset, funds.amount, to,
                                                               reference.rules(), request.id),
                          .account = account});
  action.what = "account " + std::to_string(account.value());
  action.write_response = [account, to, amount = funds.amount, asset = *funds.asset](
                              JsonWriter& json, const Outcomes& outcomes) {
    json.Field("accountId", account.value());
    json.Field("asset", asset.name);
    json.DecimalField("amount", amount, asset.scale);
    json.Field("to", to);
    json.Field("number", outcomes.front().transfer.number);
  };
  return action;
}

AdminAction MakeShortfallStep(const ActionRequest& request, ParameterReader& reader) {
  AdminAction action;
  action.write_response = [request, arrived = ReadNumbers(reader, "arrived"),
                           empty = ReadNumbers(reader, "empty")](JsonWriter& json,
                                                                 const Outcomes&) {
    if (request.partition == nullptr) {
      return WriteShortfallList(json, {});
    }
    ShortfallBoard& board = request.partition->shortfalls();
    for (const std::uint64_t id : arrived) {
      board.End(id, true);
    }
    for (const std::uint64_t id : empty) {
      board.End(id, false);
    }
    WriteShortfallList(json, arrived.empty() && empty.empty() ? board.Take(request.received_ns)
                                                              : std::vector<WalletShortfall>());
  };
  return action;
}

AdminAction MakeTransfersOut(const ActionRequest& request, ParameterReader& reader) {
  const std::string target = ReadCluster(reader, "target");
  const auto list = ParseShortfallList(reader.Mandatory("list"));
  if (!list || list->size() > kMaxTransfers) {
    reader.Fail(ErrorKind::kInvalidJsonParameter, "list");
  }
  if (reader.failed()) {
    return {};
  }
  // Older rules would take any mark for an operator's, which does not wait for a reconciliation.
  const TransferStarter starter = reader.rules() >= kRulesOfTransferQueues
                                      ? TransferStarter::kCoordinator
                                      : TransferStarter::kCustomer;
  AdminAction action;
  for (const WalletShortfall& shortfall : *list) {
    const auto fill = [&](sbe::TransferOut& codec) {
      codec.amount(shortfall.units).asset(shortfall.asset).reserved8(std::to_underlying(starter));
      codec.mayBeLess(shortfall.splits ? kTransferSplitsRest : 1).putTarget(target);
    };
    action.steps.push_back({.command = AdminCommand::Of<sbe::TransferOut>(
                                StepId(request.id, action.steps.size()), fill),
                            .account = AccountId(shortfall.account)});
  }
  action.tolerates_rejects = true;
  action.write_response = [request, list = *list](JsonWriter& json, const Outcomes& outcomes) {
    auto shortfall = list.begin();
    json.ObjectsField("results", outcomes, [&](const StepOutcome& outcome) {
      if (outcome.count == 0 && request.partition != nullptr &&
          request.partition->shortfalls().WasInTransit(
              shortfall->account, shortfall->asset,
              request.received_ns -
                  std::clamp<std::int64_t>(shortfall->searched_ms, 0, INT32_MAX) * kNsPerMs)) {
        json.Field("inTransit", true);
      }
      ++shortfall;
      json.Field("number", outcome.transfer.number);
      json.Field("next", outcome.transfer.next);
      json.Field("units", outcome.count);
      json.Field("state", outcome.reason == sbe::RejectReason::NONE ? "SENT" : "REFUSED");
    });
  };
  return action;
}

AdminAction MakeTransfersIn(const ActionRequest& request, ParameterReader& reader) {
  const std::string source = ReadCluster(reader, "source");
  const auto settled = static_cast<std::uint64_t>(reader.Integer("settled").value_or(0));
  const auto list = ParseTransferList(reader.Mandatory("list"));
  if (!list || list->transfers.size() > kMaxTransfers) {
    reader.Fail(ErrorKind::kInvalidJsonParameter, "list");
    return {};
  }
  AdminAction action;
  std::vector<std::uint64_t> numbers;
  for (const ListedTransfer& transfer : list->transfers) {
    action.steps.push_back({.command = AdminCommand::TransferIn(source, transfer, settled,
                                                                StepId(request.id, numbers.size())),
                            .account = request.account});
    numbers.push_back(transfer.number);
  }
  action.what = "transfers from " + source;
  action.write_response = [numbers = std::move(numbers)](JsonWriter& json,
                                                         const Outcomes& outcomes) {
    WriteResults(json, numbers, outcomes);
  };
  return action;
}

AdminAction MakeTransfersEnd(const ActionRequest& request, ParameterReader& reader) {
  const std::string target = ReadCluster(reader, "target");
  std::vector<std::uint64_t> numbers = ReadNumbers(reader, "credited");
  const std::size_t credited = numbers.size();
  const std::vector<std::uint64_t> rejected = ReadNumbers(reader, "refused");
  numbers.insert(numbers.end(), rejected.begin(), rejected.end());
  if (numbers.size() > kMaxTransfers) {
    reader.Fail(ErrorKind::kInvalidParameter, "credited");
    return {};
  }
  AdminAction action;
  for (std::size_t i = 0; i < numbers.size(); ++i) {
    action.steps.push_back({.command = AdminCommand::EndTransfer(target, numbers[i], i < credited,
                                                                 StepId(request.id, i)),
                            .account = request.account});
  }
  action.what = "transfers to " + target;
  action.write_response = [numbers = std::move(numbers)](JsonWriter& json,
                                                         const Outcomes& outcomes) {
    WriteResults(json, numbers, outcomes);
  };
  return action;
}

}  // namespace lockstep
