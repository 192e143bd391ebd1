// Passes one session's messages on, as fast as its customer's share admits them. Before the Logon,
// the session uses the common share of customers without funds. Messages of version 2 are
// translated first, so the rest of the gateway sees only the log's form.
//
// Bounds: holds the rest of one read, because the connection stops reading meanwhile.
// Lifetime: a member of its Session.
// Threads: the gateway's I/O thread.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <list>
#include <span>
#include <vector>

#include "gateway/sbe/session_services.h"
#include "gateway/shares/customer_pacer.h"
#include "gateway/shares/customer_share.h"

namespace lockstep {

class Session;

class SessionInput {
 public:
  SessionInput(Session& session, SessionServices& services);

  // Returns false to stop reading messages.
  bool OnMessage(std::span<std::byte> message);
  // Selects the customer's share. Call when the session gets a key, or its permissions change.
  void OnKey();
  // Asks the engine for the account's last private sequence, which completes a verified Logon.
  void ContinueLogon();

  // While this is true, the connection must not read. It calls Resume after RetryDelay.
  [[nodiscard]] bool IsWaiting() const;
  [[nodiscard]] std::chrono::milliseconds RetryDelay() const {
    return pacer_.RetryDelay(services_.clock.MonotonicNs());
  }
  void Resume();

  // Null if the session has no limits.
  [[nodiscard]] CustomerShare* share() const { return pacer_.share(); }

 private:
  // All three return false to stop reading messages.
  bool OnVersionTwo(std::span<std::byte> message);
  bool PassOrHold(std::span<std::byte> message);
  // Rejects a message that still has version 2, because its translation has failed.
  bool Pass(std::span<std::byte> message, std::int64_t now_ns);
  [[nodiscard]] bool Admits(std::span<const std::byte> message, std::int64_t now_ns);

  Session& session_;
  SessionServices& services_;
  CustomerPacer pacer_;
  std::list<std::vector<std::byte>> waiting_;
  bool is_logon_waiting_ = false;
};

}  // namespace lockstep
