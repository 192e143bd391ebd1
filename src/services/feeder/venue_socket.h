// A WebSocket to another venue. Unlike a connection to the exchange, it accepts TLS 1.2 and always
// trusts the system's CAs.
//
// Errors: any error ends the connection, and its message names the cause.
// Threads: one at a time.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

#include "base/status.h"
#include "net/address.h"
#include "net/client/blocking_socket.h"
#include "net/client/http_response.h"
#include "net/client/websocket_client.h"
#include "services/feeder/venues.h"

namespace lockstep {

class VenueSocket {
 public:
  // Blocks for up to 10 s. Call it once, and the other methods only if it succeeds.
  [[nodiscard]] Status Open(const Subscription& subscription);
  // How long the venue wants to be left alone, if it has refused Open for a rate limit; else 0.
  [[nodiscard]] std::int64_t retry_after_ns() const { return retry_after_ns_; }

  [[nodiscard]] Status Send(std::string_view text);
  // Returns the next message, valid until the next call, or nullopt if none is complete yet.
  // Responds to the venue's ping frames.
  [[nodiscard]] Result<std::optional<std::string_view>> Receive(std::int64_t timeout_ms);

 private:
  // Asks KuCoin's REST API for a token, and opens the WebSocket that the response names.
  [[nodiscard]] Status OpenKucoin(const Subscription& subscription, Deadline deadline);
  [[nodiscard]] Status OpenWebSocket(const Address& address, const std::string& path,
                                     Deadline deadline);
  // Describes an unexpected HTTP status, and notes a rate limit.
  [[nodiscard]] Status Refusal(const Address& address, const HttpResponseParser& response);
  [[nodiscard]] Status Flush(Deadline deadline);
  [[nodiscard]] Status ReadSome(Deadline deadline);

  struct Link {
    BlockingSocket socket;
    WebSocketClient websocket;
  };
  std::unique_ptr<Link> link_;
  std::int64_t retry_after_ns_ = 0;
};

}  // namespace lockstep
