#include "engine/events/session_reporter.h"

#include <cstddef>
#include <cstdint>

#include "engine/sessions/session_table.h"
#include "engine/state/snapshot_io.h"
#include "lockstep_sbe/SessionEvent.h"
#include "protocol/entry.h"

namespace lockstep {

void SessionReporter::Send(const TableKey& session, SessionEvent event) const {
  auto& sessions = state_.sessions->sessions;
  SessionRow row = *sessions.Find(session);
  ++row.offset;
  sessions.Put(session, row);
  Describe(session, event);
  event.number = event.next_out - 1;
  Write(event);
}

void SessionReporter::Report(const TableKey& session, SessionEvent event) const {
  Describe(session, event);
  Write(event);
}

RejectReason SessionReporter::Refuse(const SessionStep& step, RejectReason reason) const {
  Write({.kind = SessionEventKind::REFUSED,
         .reason = static_cast<std::uint16_t>(reason),
         .account = events_.context().account,
         .connection = step.connection,
         .note = step.note});
  return reason;
}

void SessionReporter::SendToAll(std::uint64_t account, const ForcedFill& fill) const {
  if (state_.sessions == nullptr) {
    return;
  }
  for (std::uint64_t place = 0; place < kMaxSessionsPerAccount; ++place) {
    if (state_.sessions->sessions.Find({account, place}) != nullptr) {
      Send({account, place}, {.kind = SessionEventKind::POSITION_CHANGED, .detail = BytesOf(fill)});
    }
  }
}

void SessionReporter::WriteImage() const {
  if (state_.sessions == nullptr) {
    return;
  }
  for (const auto& row : state_.sessions->sessions.rows()) {
    Report(row.key, {.kind = SessionEventKind::STATE});
  }
}

void SessionReporter::Describe(const TableKey& session, SessionEvent& event) const {
  const SessionTable& table = *state_.sessions;
  const SessionRow& row = *table.sessions.Find(session);
  event.account = session[0];
  const ConnectionRow* const connection = table.connections.Find({event.account, row.connection});
  event.stream = row.stream;
  event.connection = row.connection;
  event.next_in = connection == nullptr ? row.next_in : connection->next_in;
  event.account_sequence = state_.accounts[state_.accounts.Find(event.account)].private_sequence;
  event.next_out = event.account_sequence + row.offset + 1;
}

void SessionReporter::Write(const SessionEvent& event) const {
  constexpr std::size_t kDataBytes = 2 + kMaxCommandNoteBytes + sizeof(OrderSummary);
  static_assert(kDataBytes >= 2 + kMaxNoteBytes);
  auto codec = events_.Begin<sbe::SessionEvent, 0, kDataBytes>(event.account, 0, 0);
  events_.FillReply(codec, 0, event.account == events_.context().account);
  codec.stream(event.stream)
      .connection(event.connection)
      .number(event.number)
      .nextIn(event.next_in)
      .nextOut(event.next_out)
      .accountSequence(event.account_sequence)
      .count(event.count)
      .reason(static_cast<RejectReason>(event.reason))
      .kind(event.kind)
      .reserved(0);
  codec.putNote(SbeBuffer(event.note.data()), static_cast<std::uint8_t>(event.note.size()));
  codec.putDetail(SbeBuffer(event.detail.data()), static_cast<std::uint8_t>(event.detail.size()));
  events_.Commit(codec);
}

}  // namespace lockstep
