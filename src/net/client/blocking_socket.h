// A blocking wrapper around ClientSocket. Every call has a deadline.
//
// Errors: kInvalidArgument (bad address, unknown host name or untrusted server certificate),
// kUnavailable (the deadline passed, or no name server responds), kIoError (the connection was
// refused or closed).
// Threads: not thread-safe.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <utility>

#include "base/status.h"
#include "net/client/client_socket.h"
#include "net/tls/trust.h"

namespace lockstep {

using Deadline = std::chrono::steady_clock::time_point;

[[nodiscard]] inline Deadline DeadlineAfter(std::int64_t timeout_ms) {
  return std::chrono::steady_clock::now() + std::chrono::milliseconds(timeout_ms);
}

class BlockingSocket {
 public:
  // `address` is in ParseAddress format. The deadline does not apply to the DNS lookup.
  [[nodiscard]] static Result<BlockingSocket> Connect(const std::string& address, Deadline deadline,
                                                      ServerKind kind = ServerKind::kOwn);

  // Writes all of `bytes`. After an error, some of them may have been sent.
  [[nodiscard]] Status Write(std::string_view bytes, Deadline deadline);
  // Writes at least one byte. After kUnavailable, nothing has been sent.
  [[nodiscard]] Result<std::size_t> WriteSome(std::string_view bytes, Deadline deadline);
  // Reads at least one byte. With an expired deadline it polls without waiting. kUnavailable loses
  // no data.
  [[nodiscard]] Result<std::size_t> Read(std::span<char> into, Deadline deadline);

  // Host and port, for the Host header and for messages.
  [[nodiscard]] const std::string& authority() const { return authority_; }
  [[nodiscard]] int descriptor() const { return socket_.descriptor(); }

 private:
  BlockingSocket(ClientSocket socket, std::string authority)
      : socket_(std::move(socket)), authority_(std::move(authority)) {}
  [[nodiscard]] Status FinishConnecting(Deadline deadline);
  // Returns false if the deadline has passed.
  [[nodiscard]] bool Wait(short events, Deadline deadline) const;

  ClientSocket socket_;
  std::string authority_;
};

}  // namespace lockstep
