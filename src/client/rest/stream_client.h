// One WebSocket to an exchange: market streams (/ws, /stream), or the WebSocket API (/ws-api/v3)
// with its user data stream.
//
// Shape: polled; buffers one message. The server disconnects slow consumers. Receive and Send
// respond to the server's pings: call one of them at least once a minute.
// Errors: kInvalidArgument (a bad address, a refused WebSocket or an untrusted server),
// kUnavailable (timeout; nothing is lost), kIoError (the connection has closed; open a new one, and
// fetch missed data over REST).
// Threads: one at a time.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "base/status.h"
#include "client/credentials.h"

namespace lockstep {

class StreamClient {
 public:
  // `address`: any form that ParseAddress accepts. `path` starts with '/', and may have a query.
  [[nodiscard]] static Result<std::unique_ptr<StreamClient>> Open(const std::string& address,
                                                                  const std::string& path,
                                                                  std::int64_t timeout_ms = 5'000);
  ~StreamClient();
  StreamClient(const StreamClient&) = delete;
  StreamClient& operator=(const StreamClient&) = delete;

  [[nodiscard]] Status Send(std::string_view text, std::int64_t timeout_ms = 5'000);
  // The message is valid until the next call on this object. A timeout of 0 does not block.
  [[nodiscard]] Result<std::string_view> Receive(std::int64_t timeout_ms);

 private:
  class Impl;
  explicit StreamClient(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

// Opens the WebSocket API and subscribes to the account's user data stream with
// userDataStream.subscribe.signature. Receive then returns {"subscriptionId":…,"event":…}.
// Errors: as for Open, and kInvalidArgument with the exchange's response if it rejects the request.
[[nodiscard]] Result<std::unique_ptr<StreamClient>> OpenUserDataStream(
    const std::string& address, const Credentials& credentials, std::int64_t timeout_ms = 5'000);

}  // namespace lockstep
