// A ClientSocket for a thread that may wait: each call ends by a deadline.
//
// Errors: kInvalidArgument (the address, its name is unknown, or the server's certificate is not
// trusted), kUnavailable (the deadline passed, or no name server answers), kIoError (the connection
// was refused or has ended).
// Threads: one at a time.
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

namespace lockstep {

using Deadline = std::chrono::steady_clock::time_point;

[[nodiscard]] inline Deadline DeadlineAfter(std::int64_t timeout_ms) {
  return std::chrono::steady_clock::now() + std::chrono::milliseconds(timeout_ms);
}

class BlockingSocket {
 public:
  // `address`: as ParseAddress takes it. The system's look-up of a name is not ended by the deadline.
  [[nodiscard]] static Result<BlockingSocket> Connect(const std::string& address,
                                                      Deadline deadline);

  // Writes all of `bytes`. After an error a part of them may have been sent.
  [[nodiscard]] Status Write(std::string_view bytes, Deadline deadline);
  // Writes some of `bytes`, at least one. After kUnavailable nothing has been sent.
  [[nodiscard]] Result<std::size_t> WriteSome(std::string_view bytes, Deadline deadline);
  // At least one byte. A deadline that has passed asks without waiting. After kUnavailable nothing is
  // lost.
  [[nodiscard]] Result<std::size_t> Read(std::span<char> into, Deadline deadline);

  // Host and port, for the Host header and for messages.
  [[nodiscard]] const std::string& authority() const { return authority_; }

 private:
  BlockingSocket(ClientSocket socket, std::string authority)
      : socket_(std::move(socket)), authority_(std::move(authority)) {}
  [[nodiscard]] Status FinishConnecting(Deadline deadline);
  // False: the deadline has passed.
  [[nodiscard]] bool Wait(short events, Deadline deadline) const;

  ClientSocket socket_;
  std::string authority_;
};

}  // namespace lockstep
