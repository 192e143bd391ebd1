// The Logon of both dialects: its fields, its authentication and its refusal.
//
// Threads: the loop thread.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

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
  bool resets_numbers = false;         // ResetSeqNumFlag; implies number 1
  bool is_drop_copy = false;           // DropCopyFlag, or a key without TRADE
  bool cancels_on_disconnect = false;  // standard order entry only
  bool cancels_own_orders = false;     // limits that to the orders of this connection
  bool follows_migrations = false;     // standard order port only
  bool only_own_responses = false;     // Binance's ResponseMode 2
  std::string api_key = {};

  // ---- from the key ----
  AccountId account = AccountId();
  bool only_cancels = false;  // while the key is stale

  [[nodiscard]] bool IsDurable() const {
    return port == Port::kOrder && dialect == Dialect::kStandard;
  }
};

struct LogonRefusal {
  LogonFailure failure;
  std::string text;
  int binance_code = 0;  // if set, a Reject with this ErrorCode precedes the Logout
};

// The values of tags 35, 49, 56, 34 and 52, joined by SOH.
[[nodiscard]] std::string SignedTextOf(const Message& message);

// Validates and authenticates a Logon, and fills in `logon`, whose connection fields must be set.
// For a Logon within a session, pass a copy of the first one, and compare the accounts afterwards.
[[nodiscard]] std::optional<LogonRefusal> VerifyLogon(const Message& message,
                                                      const Services& services, Logon& logon);

// Whether the key still allows the session.
[[nodiscard]] bool IsStillAuthorized(const Logon& logon, const Services& services);
// Returns the current value for Logon::only_cancels.
[[nodiscard]] bool MayOnlyCancel(const Logon& logon, const Services& services);

// Logs and counts the reason, and closes the connection. The client gets a Logout with the reason
// only if it cannot mistake that for a message of a durable session.
void RefuseLogon(const Logon& logon, const LogonRefusal& refusal, Services& services,
                 Transport& transport);

}  // namespace lockstep::fix
