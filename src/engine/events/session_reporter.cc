#include "engine/events/session_reporter.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <span>

#include "base/event_sink.h"
#include "base/limits.h"
#include "engine/state/session_places.h"
#include "engine/state/session_table.h"
#include "engine/state/snapshot_io.h"
#include "lockstep_sbe/SessionEvent.h"
#include "protocol/entry.h"
#include "protocol/order_attributes.h"
#include "protocol/report_copy.h"

namespace lockstep {
namespace {

class SingleEventSink final : public EventSink {
 public:
  [[nodiscard]] std::span<const std::byte> event() const { return {bytes_.data(), length_}; }

 private:
  std::byte* ClaimSlowly(std::size_t /*length*/) override { return bytes_.data(); }
  void CommitSlowly(std::size_t length) override { length_ = length; }

  alignas(8) std::array<std::byte, limits::kMaxEventBytes> bytes_{};
  std::size_t length_ = 0;
};

}  // namespace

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
  SessionEvent event = {.kind = SessionEventKind::POSITION_CHANGED, .detail = BytesOf(fill)};
  SendFromPlace({account, 0}, event);
  event.sub_account = account;
  SendFromPlace({state_.customers.OwnerOf(state_.accounts.Find(account)), kFirstFirmPlace}, event);
}

// The copies come first, because the report must stay the last event: the engine may still amend it.
void SessionReporter::CopyToFirm(const Symbol& symbol, const Order& order,
                                 const OrderReport& report) const {
  const std::uint32_t firm = state_.customers.OwnerOf(order.account);
  if (!HasFirmDropCopy(state_.sessions.get(), firm)) {
    return state_.accounts.SetMayBeCopied(order.account, false);
  }
  SingleEventSink sink;
  const Balance omitted{};
  events_.RedirectedTo(sink).WriteExecution(symbol, order,
                                            {.account = state_.accounts[order.account].id,
                                             .private_sequence = 0,
                                             .execution_id = symbol.record.last_execution_id + 1,
                                             .base = &omitted,
                                             .quote = &omitted},
                                            report);
  SendFromPlace({firm, kFirstFirmPlace}, ReportCopy().Pack(sink.event()));
}

void SessionReporter::SendFromPlace(TableKey first, const SessionEvent& event) const {
  for (TableKey key = first; key[1] < kPlacesPerAccount; ++key[1]) {
    if (state_.sessions->sessions.Find(key) != nullptr) {
      Send(key, event);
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
  constexpr std::size_t kCopyBytes = ReportCopy::kDetailBytes +
                                     2 * (1 + limits::kMaxClientOrderIdBytes) + 1 +
                                     sizeof(OrderAttributes);
  constexpr std::size_t kDataBytes =
      2 + sizeof(event.sub_account) +
      std::max({kMaxNoteBytes, kMaxCommandNoteBytes + sizeof(OrderSummary), kCopyBytes});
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
      .reserved(event.sub_account != 0 ? 1 : 0);
  codec.putNote(SbeBuffer(event.note.data()), static_cast<std::uint8_t>(event.note.size()));
  std::array<std::byte, UINT8_MAX> detail;
  std::byte* end = std::ranges::copy(event.detail, detail.data()).out;
  if (event.sub_account != 0) {
    end = std::ranges::copy(BytesOf(event.sub_account), end).out;
  }
  codec.putDetail(SbeBuffer(detail.data()), static_cast<std::uint8_t>(end - detail.data()));
  events_.Commit(codec);
}

}  // namespace lockstep
