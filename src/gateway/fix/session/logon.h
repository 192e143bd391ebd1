// The Logon of both dialects: its fields, its authentication and its refusal.
//
// Threads: the loop thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/strong_id.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/session/fix_counters.h"

namespace lockstep::fix {

class Message;
class Transport;
struct Services;

enum class Port : std::uint8_t { kOrder, kMarket };

struct Logon {
  // ---- from the connection ----
  Port port = Port::kOrder;
  std::string peer = {};  // numeric address
  bool is_tls = false;

  // ---- from the message ----
  Dialect dialect = Dialect::kStandard;
  std::string client_comp_id = {};  // its SenderCompID
  std::string server_comp_id = {};  // its TargetCompID
  std::uint64_t number = 1;         // MsgSeqNum; always 1 for a plain session
  std::int64_t heartbeat_seconds = 30;
  bool resets_numbers = false;               // ResetSeqNumFlag; implies number 1
  bool is_drop_copy = false;                 // DropCopyFlag, or a key without TRADE
  bool cancels_on_disconnect = false;        // standard order entry only
  bool cancels_own_orders = false;           // limits that to the orders of this connection
  bool follows_migrations = false;           // standard order port only
  bool only_own_responses = false;           // Binance's ResponseMode 2
  bool includes_sub_accounts = false;        // a firm's drop copy
  std::uint64_t next_expected = 0;           // NextExpectedMsgSeqNum; 0: absent
  std::size_t max_message_bytes = SIZE_MAX;  // MaxMessageSize
  std::string api_key = {};

  // ---- from the key ----
  AccountId account = AccountId();
  bool only_cancels = false;  // while the key is stale: the Auth service is down

  [[nodiscard]] bool IsDurable() const {
    return port == Port::kOrder && dialect == Dialect::kStandard;
  }
};

// When a refused Logon of a durable session gets a Logout with the reason. QuickFIX counts any
// Logout as the next expected message, so a client that keeps its numbers would skip a report.
enum class Explain : std::uint8_t {
  kOnResetFlag,  // the standard disconnects a stranger or a duplicate without a message
  kOnNumberOne,  // also if the Logon resets the numbers without the flag
  kAlways,       // only a reset can open the session
  kAlreadyDone,
};

struct LogonRefusal {
  LogonFailure failure;
  std::string text;
  int binance_code = 0;  // if set, a Reject with this ErrorCode precedes the Logout
  Explain explain = Explain::kOnResetFlag;
};

// The values of tags 35, 49, 56, 34 and 52, joined by SOH. `number`, if set, replaces that of 34.
[[nodiscard]] std::string SignedTextOf(const Message& message, std::string_view number = {});
// The decoded RawData; empty if there is none.
[[nodiscard]] std::string SignatureOf(const Message& message);

// Validates and authenticates a Logon, and fills in `logon`, whose connection fields must be set.
[[nodiscard]] std::optional<LogonRefusal> VerifyLogon(const Message& message,
                                                      const Services& services, Logon& logon);

// The same for a Logon that resets a connected session. `logon` must be a copy of the first one.
// The signature may cover `next_in` in place of 1, because stock engines renumber such a Logon after
// the application has signed it.
[[nodiscard]] std::optional<LogonRefusal> VerifyReset(const Message& message,
                                                      const Services& services,
                                                      std::uint64_t next_in, Logon& logon);

// Refuses a NextExpectedMsgSeqNum that is too high for a response with the number `next_out`.
[[nodiscard]] std::optional<LogonRefusal> CheckNextExpected(std::uint64_t next_expected,
                                                            std::uint64_t next_out);

// Whether the key still allows the session.
[[nodiscard]] bool IsStillAuthorized(const Logon& logon, const Services& services);
// Returns the current value for Logon::only_cancels.
[[nodiscard]] bool MayOnlyCancel(const Logon& logon, const Services& services);

// Logs and counts the reason, and closes the connection. The client gets a Logout with the reason
// only if it cannot mistake that for a message of a durable session.
void RefuseLogon(const Logon& logon, const LogonRefusal& refusal, Services& services,
                 Transport& transport);

}  // namespace lockstep::fix
