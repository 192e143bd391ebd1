#include "history/stored_sessions.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "base/limits.h"
#include "base/threads/yield_counter.h"
#include "history/completeness.h"
#include "history/store/history_cursor.h"
#include "history/store/kept_rows.h"
#include "history/store/keys.h"
#include "lockstep_sbe/SessionEvent.h"
#include "protocol/entry.h"

namespace lockstep {
namespace {

// Merges a stream's SessionEvents with the events of its account.
//
// An account event's number follows from a neighbouring SessionEvent, the anchor. The result is
// right only if no SessionEvent between the two is missing. Both must therefore be newer than the
// last gap and than all expired rows.
class StreamReader {
 public:
  StreamReader(const HistoryStore& store, const SessionWindowQuery& query,
               std::int64_t gap_end_position, std::int64_t now_ns)
      : account_(query.account.value()),
        gap_end_position_(gap_end_position),
        now_ns_(now_ns),
        stream_prefix_(HistoryKey(HistoryTable::kSessionEvents).Put64(query.stream)),
        account_prefix_(HistoryKey(HistoryTable::kAccountEvents).Put64(account_)),
        own_(store, stream_prefix_),
        shared_(store, account_prefix_) {
    if (own_.Seek(HistoryKey(stream_prefix_).Put64(query.first)) || own_.SeekToLast()) {
      ReadAnchor();
    }
  }

  // Requires consecutive numbers from the query's first. Returns false if the event is gone or
  // unreadable, which ends the reading.
  bool AddTo(SessionWindow& window, std::uint64_t number) {
    if (!anchor_) {
      return false;
    }
    if (number != anchor_->number) {
      return AddAccountEvent(window, *anchor_, number);
    }
    window.Add(std::as_bytes(std::span(own_.value())));
    if (own_.Next()) {
      ReadAnchor();
    }
    return true;
  }

  [[nodiscard]] Status status() const {
    if (is_malformed_) {
      return {StatusCode::kCorruption, "history: a session's event is malformed"};
    }
    return own_.status().ok() ? shared_.status() : own_.status();
  }

 private:
  static constexpr std::size_t kNumberOffset = SeriesBytes(HistoryTable::kAccountEvents);

  struct Anchor {
    std::uint64_t number = 0;
    std::uint64_t account_sequence = 0;
    EventStamp stamp;
  };

  void ReadAnchor() {
    anchor_.reset();
    const std::string_view value = own_.value();
    const auto stamp = StampOfEventRow(value);
    if (!stamp || value.size() < kMessageHeaderBytes + sbe::SessionEvent::sbeBlockLength()) {
      is_malformed_ = true;
      return;
    }
    auto event = Decode<sbe::SessionEvent>(std::as_bytes(std::span(value)));
    if (event.header().account() == account_) {
      anchor_ = Anchor{
          .number = event.number(), .account_sequence = event.accountSequence(), .stamp = *stamp};
      now_ns_ = std::max(now_ns_, stamp->time_ns);
    }
  }

  bool AddAccountEvent(SessionWindow& window, const Anchor& anchor, std::uint64_t number) {
    const std::uint64_t sequence =
        anchor.account_sequence + number - anchor.number + (number < anchor.number ? 1 : 0);
    if (number > anchor.number && sequence <= anchor.account_sequence) {
      return false;  // the sum has wrapped around
    }
    const bool has_row =
        has_sought_ ? shared_.Next() : shared_.Seek(HistoryKey(account_prefix_).Put64(sequence));
    has_sought_ = true;
    if (!has_row || KeyNumber64(shared_.key(), kNumberOffset) != sequence) {
      return false;
    }
    const auto stamp = StampOfEventRow(shared_.value());
    is_malformed_ = !stamp;
    if (!stamp || !IsCompleteSince(*stamp) || !IsCompleteSince(anchor.stamp)) {
      return false;
    }
    window.Add(std::as_bytes(std::span(shared_.value())));
    return true;
  }

  [[nodiscard]] bool IsCompleteSince(const EventStamp& stamp) const {
    return stamp.log_position > gap_end_position_ && stamp.time_ns >= now_ns_ - kEventRowKeepNs;
  }

  const std::uint64_t account_;
  const std::int64_t gap_end_position_;
  std::int64_t now_ns_;
  const HistoryKey stream_prefix_;
  const HistoryKey account_prefix_;
  HistoryCursor own_;
  HistoryCursor shared_;
  std::optional<Anchor> anchor_;  // the stream's next SessionEvent, or else its last
  bool has_sought_ = false;
  bool is_malformed_ = false;
};

}  // namespace

Result<SessionWindow> ReadStoredWindow(const HistoryStore& store, const SessionWindowQuery& query,
                                       std::int64_t now_ns) {
  SessionWindow window;
  if (query.first > query.last) {
    return window;
  }
  std::uint64_t gap_end = 0;
  LOCKSTEP_RETURN_IF_ERROR(ReadLastGapEnd(store, gap_end));
  StreamReader reader(store, query, static_cast<std::int64_t>(gap_end), now_ns);
  window.Reserve(std::min(query.max_bytes, SessionWindowQuery().max_bytes) +
                 limits::kMaxEventBytes);
  YieldCounter yields;
  for (std::uint64_t number = query.first; number != 0 && number <= query.last; ++number) {
    if (!reader.AddTo(window, number) || window.bytes() >= query.max_bytes) {
      break;
    }
    yields.Step();
  }
  LOCKSTEP_RETURN_IF_ERROR(reader.status());
  if (window.empty()) {
    return Error(StatusCode::kNotFound,
                 "history no longer has message " + std::to_string(query.first));
  }
  return window;
}

}  // namespace lockstep
