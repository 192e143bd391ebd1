#include "history/folds/session_fold.h"

#include <string_view>

#include "history/store/keys.h"
#include "lockstep_sbe/BalanceUpdate.h"
#include "protocol/entry.h"
#include "protocol/sessions.h"

namespace lockstep {
namespace {

void AppendEventRow(HistoryTable table, std::uint64_t series, std::uint64_t number,
                    std::span<const std::byte> event, RowBatch& rows) {
  rows.Append(HistoryKey(table).Put64(series).Put64(number),
              std::string_view(reinterpret_cast<const char*>(event.data()), event.size()));
}

}  // namespace

bool SessionFold::OnSessionEvent(std::span<const std::byte> event, std::int64_t folded_position,
                                 RowBatch& rows) {
  const SessionEvent decoded = DecodeSessionEvent(event);
  if (decoded.stream == 0) {
    return false;
  }
  std::vector<std::uint64_t>& streams = streams_[decoded.account];
  std::erase(streams, decoded.stream);
  if (decoded.kind != SessionEventKind::FORGOTTEN) {
    streams.push_back(decoded.stream);
  } else if (streams.empty()) {
    streams_.erase(decoded.account);
  }
  if (decoded.number == 0 || decoded.log_position <= folded_position) {
    return false;
  }
  AppendEventRow(HistoryTable::kSessionEvents, decoded.stream, decoded.number, event, rows);
  return true;
}

void SessionFold::AppendAccountEvent(std::span<const std::byte> event, RowBatch& rows) const {
  // All private events begin with the same two headers.
  auto any = Decode<sbe::BalanceUpdate>(event);
  const std::uint64_t account = any.header().account();
  const std::uint64_t sequence = any.reply().privateSequence();
  if (sequence != 0 && streams_.contains(account)) {
    AppendEventRow(HistoryTable::kAccountEvents, account, sequence, event, rows);
  }
}

}  // namespace lockstep
