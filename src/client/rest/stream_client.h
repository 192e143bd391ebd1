// One WebSocket to an exchange: market streams (/ws, /stream), or the WebSocket API (/ws-api/v3)
// with its user data stream.
//
// Shape: polled; holds one message. The server closes a connection whose client reads too slowly.
// Receive and Send answer the server's pings: call one of them at least every minute.
// Errors: kInvalidArgument (the address, or the server refuses the WebSocket or is not trusted),
// kUnavailable (the time passed; nothing is lost), kIoError (the connection has ended; open another
// one, and ask by REST for what was missed).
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
  // `address`: as ParseAddress takes it. `path` begins with '/', and may have a query.
  [[nodiscard]] static Result<std::unique_ptr<StreamClient>> Open(const std::string& address,
                                                                  const std::string& path,
                                                                  std::int64_t timeout_ms = 5'000);
  ~StreamClient();
  StreamClient(const StreamClient&) = delete;
  StreamClient& operator=(const StreamClient&) = delete;

  [[nodiscard]] Status Send(std::string_view text, std::int64_t timeout_ms = 5'000);
  // The next message; valid until the next call of this object. 0: does not wait.
  [[nodiscard]] Result<std::string_view> Receive(std::int64_t timeout_ms);

 private:
  class Impl;
  explicit StreamClient(std::unique_ptr<Impl> impl);
  std::unique_ptr<Impl> impl_;
};

// Opens the WebSocket API and subscribes to the account's user data stream by
// userDataStream.subscribe.signature. Receive then returns {"subscriptionId":…,"event":…}. Errors:
// those of Open, and kInvalidArgument with the exchange's answer when it refuses.
[[nodiscard]] Result<std::unique_ptr<StreamClient>> OpenUserDataStream(
    const std::string& address, const Credentials& credentials, std::int64_t timeout_ms = 5'000);

}  // namespace lockstep
