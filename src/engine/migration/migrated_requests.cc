#include "engine/migration/migrated_requests.h"

#include <algorithm>
#include <cstddef>
#include <utility>

#include "protocol/request_window.h"

namespace lockstep {
namespace {

// A page ends after about this many series, even if they have nothing new.
constexpr std::uint32_t kMaxSeriesOfPage = 8'192;

MigratedRequest ToPart(const SequencedRequests::Request& id, const RequestOutcome& outcome,
                       bool is_sequenced) {
  return {.kind = MigratedRequest::kKind,
          .is_sequenced = is_sequenced ? std::uint8_t{1} : std::uint8_t{0},
          .order_status = outcome.order_status,
          .cancel_reason = outcome.cancel_reason,
          .reason = outcome.reason,
          .template_id = outcome.template_id,
          .account = id.account,
          .request_id_high = id.high,
          .request_id_low = id.low,
          .position = outcome.log_position,
          .order_id = outcome.order_id,
          .cumulative_lots = outcome.cumulative_lots,
          .cumulative_quote = outcome.cumulative_quote,
          .command_index = outcome.command_index,
          .reserved = {}};
}

}  // namespace

RejectReason ImportRequest(Deduplicator& deduplicator, const MigratedRequest& part) {
  if (!MustMigrate(part)) {
    return RejectReason::NONE;
  }
  CommandHeaderView request{};
  request.flags = part.is_sequenced != 0 ? kCommandIsSequenced : 0;
  request.account = part.account;
  request.request_id_high = part.request_id_high;
  request.request_id_low = part.request_id_low;
  return deduplicator.Import(request, {.log_position = part.position,
                                       .order_id = part.order_id,
                                       .cumulative_lots = part.cumulative_lots,
                                       .cumulative_quote = part.cumulative_quote,
                                       .command_index = part.command_index,
                                       .template_id = part.template_id,
                                       .reason = part.reason,
                                       .order_status = part.order_status,
                                       .cancel_reason = part.cancel_reason});
}

QuerySummary ExportRequests(const Deduplicator& deduplicator, std::uint32_t second,
                            const RequestPage& page, EventWriter& events) {
  // The places of the rows from the RequestTable start here.
  constexpr std::uint64_t kOthers = std::uint64_t{1} << 63U;
  const auto [since, after, max_rows] = page;
  const SequencedRequests& sequenced = deduplicator.sequenced();
  const RequestTable& table = deduplicator.table();
  QuerySummary response;
  const auto write = [&](std::uint64_t place, const SequencedRequests::Request& id,
                         const RequestOutcome& outcome, bool is_sequenced) {
    events.WriteSymbolPart(place, BytesOfPart(ToPart(id, outcome, is_sequenced)));
    ++response.rows;
  };
  if (after < kOthers) {
    bool has_place = false;
    for (auto series = static_cast<std::uint32_t>(after); series < sequenced.last(); ++series) {
      if (response.rows >= max_rows || has_place) {
        response.more = true;
        return response;
      }
      sequenced.ForEachResult(
          series + 1, second,
          [&](const SequencedRequests::Request& id, const RequestOutcome& outcome) {
            // The next page begins at the last row, so a long page ends with a row that is known.
            const bool ends_page =
                series - after >= kMaxSeriesOfPage && !std::exchange(has_place, true);
            if (outcome.log_position > since || ends_page) {
              write(series + 1, id, outcome, true);
            }
          });
    }
  }
  const std::size_t newer =
      table.ForEachAfter(since, SIZE_MAX, [](const RequestResult&) { return true; });
  const std::size_t read = std::min<std::size_t>(after < kOthers ? 0 : after - kOthers, newer);
  const std::size_t count = std::min<std::size_t>(newer - read, max_rows);
  response.more = read + count < newer;
  // The pages go from the newest results to the oldest.
  std::size_t left = count;
  table.ForEachAfter(since, newer - read - count, [&](const RequestResult& result) {
    if (left == 0) {
      return false;
    }
    write(kOthers + read + count,
          {.hash = 0,
           .second = 0,
           .account = result.account,
           .high = result.request_id_high,
           .low = result.request_id_low},
          result.outcome, false);
    return --left != 0;
  });
  return response;
}

}  // namespace lockstep
