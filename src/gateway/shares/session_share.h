// One session's part of its customer's share: a slot on the port, and its unread output.
//
// While CustomerLimits::sessions is set, customers without funds hold at most a quarter of a port
// together, and all customers seven eighths. The rest is for operators and new connections.
//
// Threads: the session's loop.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

#include "gateway/shares/customer_share.h"

namespace lockstep {

inline constexpr std::string_view kTooManySessionsText =
    "Too many sessions for this customer or this port.";

class SessionShare {
 public:
  SessionShare() = default;
  ~SessionShare() { Release(); }
  SessionShare(const SessionShare&) = delete;
  SessionShare& operator=(const SessionShare&) = delete;

  // Returns false if there is no slot. A null `share` needs none. Requires that none is held.
  [[nodiscard]] bool Acquire(CustomerShare* share, SessionKind kind,
                             std::size_t port_connections = SIZE_MAX);
  // Idempotent.
  void Release();

  // Call a few times a second. Returns false if the session must end as a slow consumer.
  [[nodiscard]] bool ReportUnread(std::size_t bytes);

 private:
  // A session with a smaller backlog is never ended for exceeding its customer's unread limit.
  static constexpr std::size_t kHarmlessUnreadBytes = std::size_t{256} << 10U;

  void LeaveUnfunded();

  CustomerShare* share_ = nullptr;
  CustomerShare* unfunded_ = nullptr;  // set while the session also counts in the common share
  std::size_t kind_ = 0;
  std::size_t port_ = 0;  // the kind under which all sessions of its port count
  std::size_t unread_bytes_ = 0;
};

}  // namespace lockstep
