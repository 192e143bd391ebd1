#include "gateway/binance/spot/transfer_endpoints.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/cluster_routing.h"  // IWYU pragma: keep
#include "gateway/api/command_outcome.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/common/command_bytes.h"
#include "gateway/binance/common/history_range.h"
#include "history/api/history.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"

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
      return MakeError(ErrorKind::kTransferRejected, "this action is disabled on this account");
    case Reason::NOT_RECONCILED:
      return MakeError(ErrorKind::kTransferRejected, "transfers are suspended");
    case Reason::EXCHANGE_FULL: {
      ApiError error = MakeError(ErrorKind::kBusy);
      error.message = "Too many transfers are pending. Please try again once yours have arrived.";
      return error;
    }
    case Reason::NONE:
    case Reason::TOO_MANY_SOURCES:
      return MakeError(ErrorKind::kBusy);
    default:
      return MakeError(reason, RejectedAction::kPlace);
  }
}

// Transfers are numbered per pair of clusters. The id adds a hash of the pair and the timeline, and
// still fits in a JavaScript number.
std::uint64_t TransferId(std::string_view from, std::string_view to, const auto& transfer) {
  std::uint64_t hash = 0xcbf2'9ce4'8422'2325ULL;  // FNV-1a
  for (const std::string_view name : {from, std::string_view(">"), to}) {
    for (const char c : name) {
      hash = (hash ^ static_cast<unsigned char>(c)) * 0x100'0000'01b3ULL;
    }
  }
  return transfer.number << kNumberBits | ((hash >> (64U - kNumberBits)) ^ transfer.timeline_tag);
}

// `write` writes the members of the response. It is not called if the transfer was rejected.
template <class Write>
ApiResponse TransferResponse(const CommandOutcome& outcome, const Write& write) {
  if (!outcome.transfer) {
    return ErrorResponse(ErrorOf(outcome.rejects.empty() ? Reason::NONE : outcome.rejects.back()));
  }
  return {.body = JsonObject([&](JsonWriter& json) { write(json, *outcome.transfer); })};
}

}  // namespace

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
  // If the asset or the partition is missing, the reader has failed and the request was rejected.
  if (!ValidateParameters(call, reader) || asset == nullptr || state_.partition == nullptr) {
    return;
  }
  submitter_.Submit(call, SymbolId(),
                    CommandBytes::TransferOut(
                        {.asset = asset->id, .amount = amount, .to = to, .may_be_less = false},
                        call.identity.request_id),
                    [from = state_.partition->own(), to](const CommandOutcome& outcome) {
                      return TransferResponse(outcome, [&](JsonWriter& json, const auto& transfer) {
                        json.Field("tranId", TransferId(from, to, transfer));
                      });
                    });
}

void TransferEndpoints::History(const ApiCall& call, ParameterReader& reader) {
  const std::string to = ReadTarget(reader);
  const std::uint32_t page = reader.Limit("current", 1, kMaxRows);
  const std::uint32_t size = reader.Limit("size", 10, 100);
  // Without `limit`, reads the newest kMaxRows; with startTime, the oldest from that time on.
  const HistoryRange range = ReadRange(reader, {.default_limit = kMaxRows});
  if (!ValidateParameters(call, reader)) {
    return;
  }
  history_.Read(
      call,
      [account = call.identity.account, to, range](const HistoryView& view) {
        return view.Transfers(account, to, range);
      },
      [this, to, page, size](const ApiCall& original,
                             const std::vector<StoredTransfer>& transfers) {
        original.SendObject([&](JsonWriter& json) {
          json.Field("total", transfers.size());
          json.BeginArray("rows");
          // Newest first.
          const std::size_t first = std::size_t{page - 1} * size;
          for (std::size_t i = first; i < std::min(transfers.size(), first + size); ++i) {
            WriteTransfer(json, transfers[transfers.size() - 1 - i], to);
          }
          json.EndArray();
        });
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
  json.Field("tranId", TransferId(state_.partition->own(), to, transfer));
  json.TimeField("timestamp", transfer.time_ns);
  json.EndObject();
}

void TransferEndpoints::Fetch(const ApiCall& call) {
  const AssetInfo* const asset = state_.reference.FindAsset(call.fetch->asset);
  if (asset == nullptr) {
    return call.Reject(MakeError(ErrorKind::kInvalidParameter, "asset"));
  }
  // No Coordinator would complete a transfer to this cluster itself, or to an unknown one. A cluster
  // that fetches its own funds needs no edge's help.
  const auto map = state_.partition == nullptr ? nullptr : state_.partition->state();
  if (map == nullptr || map->map().FindCluster(call.fetch->to) == nullptr ||
      call.fetch->to == state_.partition->own() || FetchesOwnFunds(*map, call.fetch->to)) {
    return call.Reject(MakeError(ErrorKind::kInvalidParameter, "cluster"));
  }
  submitter_.Submit(call, SymbolId(),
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
