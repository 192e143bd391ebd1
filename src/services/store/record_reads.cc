#include "services/store/record_reads.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <ranges>
#include <string_view>

#include "base/strong_id.h"
#include "engine/matching_engine.h"
#include "engine/state/record_batch.h"
#include "engine/state/record_table.h"
#include "engine/state/record_terms.h"
#include "protocol/rules.h"
#include "services/store/record_messages.h"

namespace lockstep {
namespace {

constexpr std::size_t kExaminedPerPage = 256;
constexpr std::size_t kRecordPageBytes = std::size_t{16} << 10U;

template <class Rows>
void FillRecordPage(Rows rows, const RecordRequest& request, RecordResponse& response) {
  std::size_t examined = 0;
  std::size_t taken = 0;
  for (const auto& [name, row] : rows) {
    if (name.starts_with(request.name)) {
      AppendWrite(response.records, {name, row.value, row.version});
      ++taken;
    } else if (request.kind == RecordRequest::Kind::kList) {
      return;
    }
    if (++examined == kExaminedPerPage || taken >= request.count ||
        response.records.size() >= kRecordPageBytes) {
      response.next = row.version;
      return;
    }
  }
}

void ReadRecordTable(const RecordTable& table, const RecordRequest& request,
                     RecordResponse& response) {
  const RecordTable::ByName& names = table.by_name();
  const RecordTable::ByVersion& versions = table.by_version();
  response.last = table.Last();
  switch (request.kind) {
    case RecordRequest::Kind::kPoint:
      response.was_at = table.WasAt(request.point);
      response.has_forgotten = table.HasForgotten(request.point.version);
      break;
    case RecordRequest::Kind::kRead:
      if (const auto found = names.find(request.name); found != names.end()) {
        BatchWrite record{.name = found->first, .expected_version = found->second.version};
        if (found->second.version != request.point.version) {
          record.value = found->second.value;
        }
        AppendWrite(response.records, record);
      }
      break;
    case RecordRequest::Kind::kList:
      FillRecordPage(std::ranges::subrange(names.upper_bound(std::max(request.name, request.bytes)),
                                           names.end()),
                     request, response);
      break;
    case RecordRequest::Kind::kChanged:
      FillRecordPage(
          std::views::transform(
              std::ranges::subrange(versions.upper_bound(request.point.version), versions.end()),
              [](const auto& entry) -> const auto& { return *entry.second; }),
          request, response);
      break;
    case RecordRequest::Kind::kCommit:
      response.outcome = table.OutcomeOf(request.point.commit);
      break;
  }
}

// Returns the bytes of the first id in `ids` whose account has funds; empty: none has.
std::string_view FindFundedAccount(const MatchingEngine& engine, std::string_view ids) {
  std::uint64_t id = 0;
  for (ids = ids.substr(0, kExaminedPerPage * sizeof(id)); ids.size() >= sizeof(id);
       ids.remove_prefix(sizeof(id))) {
    std::memcpy(&id, ids.data(), sizeof(id));
    if (engine.IsFunded(AccountId(id))) {
      return ids.substr(0, sizeof(id));
    }
  }
  return {};
}

}  // namespace

RecordResponse ReadRecords(const MatchingEngine& engine, const RecordRequest& request,
                           std::uint32_t capacity_mib) {
  if (engine.Rules().number < kRulesOfRecords) {
    return {.kind = RecordResponse::Kind::kOldRules};
  }
  RecordResponse response{.may_lack_revocations = request.service == RecordService::kAuth &&
                                                  engine.Timeline().HoldsKeys(),
                          .timeline = engine.Timeline().id};
  std::uint64_t used = 0;
  if (const ServiceRecords* const records = engine.records(); records != nullptr) {
    ReadRecordTable(records->Of(request.service), request, response);
    used = records->Of(request.service).used_bytes();
  }
  if (request.kind == RecordRequest::Kind::kPoint) {
    const std::uint64_t limit = (std::uint64_t{capacity_mib} << 20U) / 4 * 3;  // for kAddition
    response.next = limit - std::min(used, limit);
    response.records = FindFundedAccount(engine, request.bytes);
  }
  return response;
}

}  // namespace lockstep
