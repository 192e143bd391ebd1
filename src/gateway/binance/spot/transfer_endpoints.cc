#include "gateway/binance/spot/transfer_endpoints.h"

#include <algorithm>
#include <charconv>
#include <cstddef>
#include <utility>
#include <vector>

#include "gateway/binance/common/history_range.h"
#include "gateway/binance/common/order_request.h"
#include "protocol/text/json_writer.h"
#include "protocol/transfers.h"

namespace lockstep {
namespace {

using Reason = sbe::RejectReason;

constexpr std::string_view kTypes = "ISOLATEDMARGIN_ISOLATEDMARGIN";
constexpr unsigned kNumberBits = 20;

ApiError ErrorOf(Reason::Value reason) {
  switch (reason) {
    case Reason::INSUFFICIENT_BALANCE:
      return MakeError(ErrorKind::kTransferTooLarge);
    case Reason::UNKNOWN_ACCOUNT:
    case Reason::ACCOUNT_DISABLED:
      return MakeError(ErrorKind::kTransferRefused, "this action is disabled on this account");
    case Reason::NONE:
    case Reason::TOO_MANY_SOURCES:
      return MakeError(ErrorKind::kBusy);
    default:
      return MakeError(reason, RefusedAction::kPlace);
  }
}

// Numbers count for each pair of clusters. The id also tells the pairs apart, and fits into the
// numbers of JavaScript.
std::uint64_t TransferId(std::string_view from, std::string_view to, std::uint64_t number) {
  std::uint64_t hash = 0xcbf2'9ce4'8422'2325ULL;  // FNV-1a
  for (const std::string_view name : {from, std::string_view(">"), to}) {
    for (const char c : name) {
      hash = (hash ^ static_cast<unsigned char>(c)) * 0x100'0000'01b3ULL;
    }
  }
  return number << kNumberBits | hash >> (64U - kNumberBits);
}

// `write`: writes the members of the answer. It is not called if the transfer was refused.
template <class Write>
ApiResponse TransferResponse(const CommandOutcome& outcome, const Write& write) {
  if (!outcome.transfer) {
    return AnswerOf(ErrorOf(outcome.rejects.empty() ? Reason::NONE : outcome.rejects.back()));
  }
  ApiResponse response;
  JsonWriter json(response.body);
  json.BeginObject();
  write(json, *outcome.transfer);
  json.EndObject();
  return response;
}

}  // namespace

std::shared_ptr<const FundsFetch> ParseFundsFetch(std::string_view text) {
  const std::size_t first = text.find(' ');
  const std::size_t second = text.find(' ', first == std::string_view::npos ? first : first + 1);
  if (second == std::string_view::npos) {
    return nullptr;
  }
  auto fetch = std::make_shared<FundsFetch>();
  fetch->to = text.substr(0, first);
  fetch->asset = text.substr(first + 1, second - first - 1);
  const char* const end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data() + second + 1, end, fetch->units);
  return error == std::errc() && stop == end && fetch->units > 0 && IsClusterName(fetch->to)
             ? fetch
             : nullptr;
}

std::string ToText(const FundsFetch& fetch) {
  return fetch.to + " " + fetch.asset + " " + std::to_string(fetch.units);
}

std::string TransferEndpoints::ReadTarget(ParameterReader& reader) const {
  if (reader.Mandatory("type") != kTypes) {
    reader.Fail(ErrorKind::kInvalidParameter, "type");
  }
  const std::string_view from = reader.Mandatory("fromSymbol");
  std::string to(reader.Mandatory("toSymbol"));
  if (state_.partition == nullptr || from != state_.partition->own()) {
    reader.Fail(ErrorKind::kInvalidParameter, "fromSymbol");
  }
  const auto map = state_.partition == nullptr ? nullptr : state_.partition->state();
  if (to == from || map == nullptr || map->map().FindCluster(to) == nullptr) {
    reader.Fail(ErrorKind::kInvalidParameter, "toSymbol");
  }
  return to;
}

void TransferEndpoints::Transfer(const ApiCall& call, ParameterReader& reader) {
  const std::string to = ReadTarget(reader);
  const AssetInfo* const asset = state_.reference.FindAsset(reader.Mandatory("asset"));
  if (asset == nullptr) {
    reader.Fail(ErrorKind::kInvalidParameter, "asset");
  }
  static_cast<void>(reader.Mandatory("amount"));
  const std::int64_t amount =
      asset == nullptr ? 0 : reader.Decimal("amount", asset->scale, "LOT_SIZE").value_or(0);
  if (amount == 0) {
    reader.Fail(ErrorKind::kInvalidParameter, "amount");
  }
  // If the asset or the map is missing, the reader has an error, and the request was refused.
  if (!IsComplete(call, reader) || asset == nullptr || state_.partition == nullptr) {
    return;
  }
  desk_.Submit(call, SymbolId(),
               CommandBytes::TransferOut(
                   {.asset = asset->id, .amount = amount, .to = to, .may_be_less = false},
                   call.identity.request_id),
               [from = state_.partition->own(), to](const CommandOutcome& outcome) {
                 return TransferResponse(outcome, [&](JsonWriter& json, const auto& transfer) {
                   json.Field("tranId", TransferId(from, to, transfer.number));
                 });
               });
}

void TransferEndpoints::History(const ApiCall& call, ParameterReader& reader) {
  const std::string to = ReadTarget(reader);
  const std::uint32_t page = reader.Limit("current", 1, kMaxRows);
  const std::uint32_t size = reader.Limit("size", 10, 100);
  // Without `limit`: the newest kMaxRows. With a start time, the oldest from there on.
  const HistoryRange range =
      ReadRange(reader, {.from_id_name = {}, .if_not_sent = kMaxRows, .most = kMaxRows});
  if (!IsComplete(call, reader)) {
    return;
  }
  history_.Ask(
      call,
      [account = call.identity.account, to, range](const HistoryView& view) {
        return view.Transfers(account, to, range);
      },
      [this, kept = call, to, page, size](const std::vector<StoredTransfer>& transfers) {
        ApiResponse response;
        JsonWriter json(response.body, kept.microseconds);
        json.BeginObject();
        json.Field("total", transfers.size());
        json.Key("rows");
        json.BeginArray();
        // The newest first.
        const std::size_t first = std::size_t{page - 1} * size;
        for (std::size_t i = first; i < std::min(transfers.size(), first + size); ++i) {
          WriteTransfer(json, transfers[transfers.size() - 1 - i], to);
        }
        json.EndArray();
        json.EndObject();
        kept.reply->Send(std::move(response));
      });
}

void TransferEndpoints::WriteTransfer(JsonWriter& json, const StoredTransfer& transfer,
                                      const std::string& to) const {
  const AssetInfo* const asset = state_.reference.FindAsset(transfer.asset);
  json.BeginObject();
  json.Field("asset", asset == nullptr ? std::string() : asset->name);
  json.DecimalField("amount", transfer.amount, asset == nullptr ? 0 : asset->scale);
  json.Field("type", kTypes);
  json.Field("status", transfer.state == sbe::TransferState::FINISHED   ? "CONFIRMED"
                       : transfer.state == sbe::TransferState::RETURNED ? "FAILED"
                                                                        : "PENDING");
  json.Field("tranId", TransferId(state_.partition->own(), to, transfer.number));
  json.TimeField("timestamp", transfer.time_ns);
  json.EndObject();
}

void TransferEndpoints::Fetch(const ApiCall& call) {
  const AssetInfo* const asset = state_.reference.FindAsset(call.fetch->asset);
  if (asset == nullptr) {
    return call.Refuse(MakeError(ErrorKind::kInvalidParameter, "asset"));
  }
  desk_.Submit(call, SymbolId(),
               CommandBytes::TransferOut({.asset = asset->id,
                                          .amount = call.fetch->units,
                                          .to = call.fetch->to,
                                          .may_be_less = true},
                                         call.identity.request_id),
               [](const CommandOutcome& outcome) {
                 return TransferResponse(outcome, [](JsonWriter& json, const auto& transfer) {
                   json.Field("units", transfer.amount);
                 });
               });
}

}  // namespace lockstep
