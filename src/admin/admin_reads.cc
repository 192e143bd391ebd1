#include "admin/admin_reads.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "admin/account_overview.h"
#include "admin/actions/account_actions.h"
#include "admin/actions/admin_json.h"
#include "admin/actions/timeline_routes.h"
#include "admin/api/admin_endpoint.h"
#include "admin/audit_reader.h"
#include "admin/import_routes.h"
#include "admin/listing_previews.h"
#include "admin/rows_place_text.h"
#include "admin/term_routes.h"
#include "base/hex.h"
#include "base/status.h"
#include "base/strings.h"
#include "base/strong_id.h"
#include "client/routing/shortfall_board.h"
#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/engine_queries.h"
#include "gateway/api/parameter_reader.h"
#include "history/api/history_page.h"
#include "protocol/query_kind.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_writer.h"
#include "protocol/text/migration_state.h"
#include "protocol/text/transfer_list.h"

namespace lockstep {

void AdminReads::Handle(AdminEndpointId endpoint, const ApiCall& call, ParameterReader& reader) {
  switch (endpoint) {
    case AdminEndpointId::kAssets:
      return Assets(call, reader);
    case AdminEndpointId::kSymbols:
      return Symbols(call, reader);
    case AdminEndpointId::kPreviewAsset:
      return PreviewAsset(call, reader, reference_);
    case AdminEndpointId::kPreviewSymbol:
      return PreviewSymbol(call, reader, reference_);
    case AdminEndpointId::kFeeTiers:
      return FeeTiers(call, reader);
    case AdminEndpointId::kAccount:
    case AdminEndpointId::kAccountOverview:
      return ShowAccount(call, reader, reference_, queries_,
                         endpoint == AdminEndpointId::kAccountOverview);
    case AdminEndpointId::kAudit:
      return Audit(call, reader);
    case AdminEndpointId::kTransfers:
      return Transfers(call, reader);
    case AdminEndpointId::kTimeline:
      return ShowTimeline(call, reader, queries_,
                          std::max<std::int64_t>(clock_.MonotonicNs() - keys_.synced_ns(), 0));
    case AdminEndpointId::kTerms:
      return ShowTerms(call, reader, reference_, queries_, customers_);
    case AdminEndpointId::kImportState:
      return ShowImportState(call, reader, reference_, queries_);
    case AdminEndpointId::kMigrations:
      return Migrations(call, reader);
    default:
      break;
  }
  call.Reject(MakeError(ErrorKind::kUnsupportedOperation));
}

void AdminReads::Assets(const ApiCall& call, ParameterReader& reader) const {
  if (!ValidateParameters(call, reader)) {
    return;
  }
  ApiResponse response;
  JsonWriter json(response.body);
  json.Objects(reference_.assets(), [&](const auto& one) {
    WriteAssetMembers(json, one.second);
    WriteFormerNames(json, reference_, one.first);
  });
  call.reply->Send(std::move(response));
}

void AdminReads::FeeTiers(const ApiCall& call, ParameterReader& reader) const {
  if (!ValidateParameters(call, reader)) {
    return;
  }
  ApiResponse response;
  JsonWriter json(response.body);
  json.Objects(reference_.fee_tiers(),
               [&](const auto& one) { WriteFeeTierMembers(json, one.second); });
  call.reply->Send(std::move(response));
}

void AdminReads::Symbols(const ApiCall& call, ParameterReader& reader) const {
  const SymbolInfo* const one = reader.OptionalSymbol();
  if (!ValidateParameters(call, reader)) {
    return;
  }
  ApiResponse response;
  JsonWriter json(response.body);
  json.BeginArray();
  for (const auto& [id, symbol] : reference_.symbols()) {
    if (one == nullptr || one == &symbol) {
      json.BeginObject();
      WriteSymbolMembers(json, symbol);
      json.EndObject();
    }
  }
  json.EndArray();
  call.reply->Send(std::move(response));
}

void AdminReads::Transfers(const ApiCall& call, ParameterReader& reader) {
  constexpr std::chrono::milliseconds kMaxWait{500};  // well below a relay's timeout
  const std::string cluster(reader.Optional("cluster").value_or(""));
  const bool waits = reader.Boolean("awaitShortfalls").value_or(false);
  if (!ValidateParameters(call, reader)) {
    return;
  }
  if (!waits || partition_ == nullptr) {
    return SendTransfers(call, cluster);
  }
  const auto held = std::make_shared<std::optional<ApiCall>>(call);
  const auto review = [this, cluster, weak = std::weak_ptr(held)](bool is_due) {
    const auto waiting = weak.lock();
    if (waiting && *waiting && (is_due || partition_->shortfalls().Poll(clock_.WallNs()))) {
      SendTransfers(*std::exchange(*waiting, std::nullopt), cluster);
    }
  };
  partition_->shortfalls().Listen(held,
                                  [this, review] { loop_.Post([review] { review(false); }); });
  loop_.After(kMaxWait, [held, review] { review(true); });
  review(false);
}

void AdminReads::SendTransfers(const ApiCall& call, const std::string& cluster) {
  if (!queries_.QueryTransfers(
          AccountId(), cluster, call.received_ns, [this, call](const QueryResponse& result) {
            TransferList list = result.transfers;
            list.has_shortfalls =
                partition_ != nullptr && partition_->shortfalls().Poll(clock_.WallNs());
            call.reply->Send({.status = 200, .body = ToJson(list)});
          })) {
    call.Reject(MakeError(ErrorKind::kBusy));
  }
}

void AdminReads::Migrations(const ApiCall& call, ParameterReader& reader) {
  constexpr std::array<std::pair<std::string_view, QueryKind>, 3> kKinds = {
      {{"PARTS", QueryKind::kSymbolParts},
       {"REST", QueryKind::kSymbolRest},
       {"REQUESTS", QueryKind::kSymbolRequests}}};
  MigrationQuery query{
      .symbol = SymbolId(static_cast<std::uint32_t>(reader.Integer("symbolId").value_or(0)))};
  const std::string_view what = reader.Optional("what").value_or("STATE");
  query.since = reader.Integer("since").value_or(0);
  if (!ParseExact(reader.Optional("after").value_or("0"), query.after)) {
    reader.Fail(ErrorKind::kInvalidParameter, "after");
  }
  const std::string place(reader.Optional("place").value_or(""));
  const auto* const kind =
      std::ranges::find(kKinds, what, &std::pair<std::string_view, QueryKind>::first);
  const bool is_history = what == "HISTORY";
  const bool needs_rows = kind != kKinds.end();
  if (!is_history && !needs_rows && what != "STATE") {
    reader.Fail(ErrorKind::kInvalidParameter, "what");
  }
  if (!ValidateParameters(call, reader)) {
    return;
  }
  query.kind = needs_rows ? kind->second : QueryKind::kSymbolParts;
  query.after = needs_rows ? query.after : UINT64_MAX;
  if (!queries_.QueryMigration(
          query, call.received_ns,
          [this, call, is_history, place, symbol = query.symbol](const QueryResponse& result) {
            MigrationRows rows = result.migration;
            rows.process = process_;
            if (is_history) {
              return History(call, symbol, place, std::move(rows));
            }
            call.reply->Send({.status = 200, .body = ToJson(rows)});
          })) {
    call.Reject(MakeError(ErrorKind::kBusy));
  }
}

void AdminReads::History(const ApiCall& call, SymbolId symbol, std::string_view place,
                         MigrationRows rows) {
  history_(symbol, ParseRowsPlace(place, process_),
           [this, call, rows = std::move(rows)](Result<HistoryPage> page) mutable {
             loop_.Post([call, rows = std::move(rows), page = std::move(page)]() mutable {
               if (!page) {
                 call.Reject(MakeError(ErrorKind::kDisconnected));
                 return;
               }
               for (const HistoryPage::Part& part : page->parts) {
                 rows.rows.push_back(HexEncode(part));
               }
               rows.position =
                   page->after.reads == ExportCursor::Reads::kChanges ? page->after.position : 0;
               rows.place = ToText(page->after, rows.process);
               rows.more = page->more;
               call.reply->Send({.status = 200, .body = ToJson(rows)});
             });
           });
}

void AdminReads::Audit(const ApiCall& call, ParameterReader& reader) {
  const AuditRange range = ReadAuditRange(reader);
  if (ValidateParameters(call, reader)) {
    ReadAuditLines(audit_, loop_, range,
                   [call](ApiResponse response) { call.reply->Send(std::move(response)); });
  }
}

}  // namespace lockstep
