// Durable sessions: the command SessionStep and the event SessionEvent, as plain structs.
//
// Both sequence numbers of such a session are a function of the log ("Durable sessions" in
// docs/reference/matching.md). The engine knows nothing of FIX: it numbers the gateway's notes
// without reading them. A session's outgoing messages are its numbered SessionEvents and the
// sequenced events of its account.
#pragma once

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <span>
#include <string_view>

#include "base/limits.h"
#include "lockstep_sbe/SessionEvent.h"
#include "lockstep_sbe/SessionEventKind.h"
#include "lockstep_sbe/SessionStep.h"
#include "lockstep_sbe/SessionStepKind.h"
#include "protocol/entry.h"

namespace lockstep {

inline constexpr std::size_t kMaxSessionNameBytes = 32;
// Since rules 9, order entry sessions and drop copies count separately.
inline constexpr std::uint32_t kMaxSessionsPerAccount = 16;
// Few, because each adds one event to every report of a sub-account.
inline constexpr std::uint32_t kMaxFirmDropCopies = 4;
// A session without a connection is forgotten after this time, and so is a stored message.
inline constexpr std::int64_t kSessionRetentionSeconds = std::int64_t{7} * 24 * 3'600;

inline constexpr std::size_t kMaxNoteBytes = 254;
// The note of an EXECUTE step shares its events with an OrderSummary.
inline constexpr std::size_t kMaxCommandNoteBytes = 160;
// The room for a step's payload and note together.
inline constexpr std::size_t kMaxStepDataBytes =
    limits::kMaxCommandBytes - kMessageHeaderBytes - sbe::SessionStep::sbeBlockLength() - 2;

// The options of an OPEN step.
inline constexpr std::uint8_t kSessionCancelsOnDisconnect = 1;
inline constexpr std::uint8_t kSessionIsDropCopy = 2;
// Makes a drop copy a firm's drop copy, which also gets the reports of the account's sub-accounts.
inline constexpr std::uint8_t kSessionIncludesSubAccounts = 64;
// The account has sessions on all clusters, so its orders may migrate with their symbol.
inline constexpr std::uint8_t kSessionFollowsMigrations = 4;
// Since rules 9: cancel on disconnect covers only the orders that the connection has placed.
inline constexpr std::uint8_t kSessionCancelsOwnOrders = 8;
// The option of an EXECUTE step. If the step queries one order that is not open, the engine uses no
// sequence number and sends a STATE event, so that the gateway can respond from history.
inline constexpr std::uint8_t kStepOnlyIfOpen = 1;
// The option of a CLOSE step: only a reset opens the session again.
inline constexpr std::uint8_t kStepNeedsReset = 1;

constexpr bool CancelsOnDisconnect(std::uint16_t options) {
  return (options & kSessionCancelsOnDisconnect) != 0 && (options & kSessionIsDropCopy) == 0;
}

// A binary session is not durable. If it cancels on disconnect, the gateway sets one of these two
// CommandHeader flags on each of its commands. Rules below 9 ignore them.
inline constexpr std::uint16_t kCommandGuardsAccount = 256;
inline constexpr std::uint16_t kCommandGuardsOwnOrders = 512;
// Also set on the CancelAll that follows the session's end.
inline constexpr std::uint16_t kCommandEndsConnection = 1'024;
// The value of Logon.cancelOnDisconnect that selects kCommandGuardsOwnOrders.
inline constexpr std::uint8_t kLogonCancelsOwnOrders = 2;

using StepKind = sbe::SessionStepKind::Value;
using SessionEventKind = sbe::SessionEventKind::Value;

// The schema describes the fields.
struct SessionStep {
  StepKind kind = StepKind::NONE;
  std::uint8_t options = 0;
  std::uint64_t connection = 0;
  std::uint64_t number = 0;
  std::uint64_t next_in = 0;
  std::span<const std::byte> payload{};
  std::span<const std::byte> note{};
};

// An order as a status report shows it. Enumerations have the values of the schema.
struct OrderSummary {
  std::uint64_t order_id = 0;  // 0: no such order
  std::int64_t price_ticks = 0;
  std::int64_t stop_price_ticks = 0;
  std::int64_t quantity_lots = 0;
  std::int64_t display_lots = 0;
  std::int64_t leaves_lots = 0;
  std::int64_t cumulative_lots = 0;
  std::int64_t cumulative_quote = 0;
  std::uint32_t symbol = 0;
  std::uint8_t status = 0;
  std::uint8_t side = 0;
  std::uint8_t type = 0;
  std::uint8_t time_in_force = 0;
  std::uint8_t reduce_only = 0;
  std::uint8_t is_last = 0;  // the last STATUS of its step
  // 1: display_lots holds the Unix second at which the order expires. No iceberg has an expiry.
  std::uint8_t has_expiry = 0;
  std::uint8_t client_id_length = 0;
  char client_id[limits::kMaxClientOrderIdBytes] = {};

  [[nodiscard]] std::string_view ClientId() const { return {client_id, client_id_length}; }
  [[nodiscard]] std::int64_t DisplayLots() const { return has_expiry != 0 ? 0 : display_lots; }
  [[nodiscard]] std::int64_t ExpirySecond() const { return has_expiry != 0 ? display_lots : 0; }
  // 0: the order does not expire.
  void SetExpiry(std::int64_t expires_s) {
    if (expires_s != 0) {
      has_expiry = 1;
      display_lots = expires_s;
    }
  }
};
static_assert(sizeof(OrderSummary) == 112);

// The sender's view of the attributes that a replace cannot change. In a step's payload, this is
// the TrailingRecord of a ReplaceOrder. 0: the sender did not state the field.
struct [[gnu::packed]] RestatedOrder {
  static constexpr std::int64_t kNeverExpires = -1;

  std::uint8_t type = 0;
  std::uint8_t self_trade_prevention = 0;  // the schema's value plus 1
  std::uint8_t may_open = 0;               // 1: the order is not reduce-only
  std::int64_t display_lots = 0;
  std::int64_t stop_price_ticks = 0;
  std::int64_t expires_s = 0;

  friend bool operator==(const RestatedOrder&, const RestatedOrder&) = default;
};
static_assert(sizeof(RestatedOrder) == 27);

// A change of a position that no ExecutionReport shows.
struct ForcedFill {
  std::int64_t bought_lots = 0;  // negative: sold
  std::int64_t notional = 0;     // positive, in the quote asset
  std::uint32_t symbol = 0;
  std::uint8_t cause = 0;  // a HoldingChange
  std::uint8_t reserved[3] = {};
};

// The schema describes the fields. The spans point into the decoded message.
struct SessionEvent {
  SessionEventKind kind = SessionEventKind::NONE;
  std::uint16_t reason = 0;
  std::uint32_t count = 0;
  std::int64_t log_position = 0;
  std::int64_t timestamp_ns = 0;
  std::uint64_t account = 0;
  std::uint64_t stream = 0;
  std::uint64_t connection = 0;
  std::uint64_t number = 0;
  std::uint64_t next_in = 0;
  std::uint64_t next_out = 0;
  std::uint64_t account_sequence = 0;
  std::span<const std::byte> note{};
  std::span<const std::byte> detail{};
  std::uint64_t sub_account = 0;  // in a firm's drop copy; 0: the event is about `account`

  // Until the stream's next numbered SessionEvent, an event of the account has the number
  // privateSequence + Offset(). The sum wraps around.
  [[nodiscard]] std::uint64_t Offset() const { return next_out - 1 - account_sequence; }

  // Reads an OrderSummary or a ForcedFill. It is all zeros if the event has none.
  template <class Detail>
  [[nodiscard]] Detail DetailAs() const {
    Detail result;
    if (detail.size() == sizeof(result)) {
      std::memcpy(&result, detail.data(), sizeof(result));
    }
    return result;
  }
};

// Encodes the step with an empty CommandHeader. Requires at most 254 bytes of payload, and at most
// kMaxStepDataBytes with the note.
inline std::span<std::byte> EncodeSessionStep(
    const SessionStep& step, std::span<std::byte, limits::kMaxCommandBytes> buffer) {
  std::memset(buffer.data(), 0, kMessageHeaderBytes + sbe::SessionStep::sbeBlockLength());
  auto codec = Encode<sbe::SessionStep>(buffer.data(), buffer.size());
  codec.connection(step.connection).number(step.number).nextIn(step.next_in);
  codec.kind(step.kind).options(step.options);
  codec.putPayload(SbeBuffer(step.payload.data()), static_cast<std::uint8_t>(step.payload.size()));
  codec.putNote(SbeBuffer(step.note.data()), static_cast<std::uint8_t>(step.note.size()));
  return buffer.first(kMessageHeaderBytes + codec.encodedLength());
}

// Requires a checked shape. An unknown kind becomes NONE.
inline SessionStep DecodeSessionStep(std::span<const std::byte> message) {
  auto codec = Decode<sbe::SessionStep>(message);
  const std::string_view payload = codec.getPayloadAsStringView();
  const std::string_view note = codec.getNoteAsStringView();
  const std::uint8_t kind = codec.kindRaw();
  return {.kind = kind <= StepKind::LINK ? static_cast<StepKind>(kind) : StepKind::NONE,
          .options = codec.options(),
          .connection = codec.connection(),
          .number = codec.number(),
          .next_in = codec.nextIn(),
          .payload = std::as_bytes(std::span(payload)),
          .note = std::as_bytes(std::span(note))};
}

// Requires an event that the engine has written.
inline SessionEvent DecodeSessionEvent(std::span<const std::byte> message) {
  auto codec = Decode<sbe::SessionEvent>(message);
  const std::string_view note = codec.getNoteAsStringView();
  std::string_view detail = codec.getDetailAsStringView();
  std::uint64_t sub_account = 0;
  if (codec.reserved() != 0 && detail.size() >= sizeof(sub_account)) {
    std::memcpy(&sub_account, &detail[detail.size() - sizeof(sub_account)], sizeof(sub_account));
    detail.remove_suffix(sizeof(sub_account));
  }
  return {.kind = static_cast<SessionEventKind>(codec.kindRaw()),
          .reason = codec.reasonRaw(),
          .count = codec.count(),
          .log_position = codec.header().position(),
          .timestamp_ns = codec.header().timestampNs(),
          .account = codec.header().account(),
          .stream = codec.stream(),
          .connection = codec.connection(),
          .number = codec.number(),
          .next_in = codec.nextIn(),
          .next_out = codec.nextOut(),
          .account_sequence = codec.accountSequence(),
          .note = std::as_bytes(std::span(note)),
          .detail = std::as_bytes(std::span(detail)),
          .sub_account = sub_account};
}

}  // namespace lockstep
