// Carries the bytes of the binary protocol between a client and a node.
//
// Shape: only Wait blocks.
// Errors: kIoError with the reason, including a failure to connect.
// Threads: one at a time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>

#include "base/status.h"

namespace lockstep {

class ByteStream {
 public:
  virtual ~ByteStream() = default;

  // Returns the number of bytes accepted; 0: the write would block.
  [[nodiscard]] virtual Result<std::size_t> Write(std::span<const std::byte> bytes) = 0;
  // Returns the number of bytes read; 0: the read would block.
  [[nodiscard]] virtual Result<std::size_t> Read(std::span<std::byte> bytes) = 0;

  // The descriptor to poll; -1: none. It may change until the first bytes have been read.
  [[nodiscard]] virtual int fd() const = 0;
  // Whether accepted bytes are still unsent, or the connection is still being established. If so,
  // call Read when fd() is writable.
  [[nodiscard]] virtual bool HasUnsent() const = 0;
  // Waits until fd() is readable or, with `for_write`, writable. Returns false on timeout.
  [[nodiscard]] virtual bool Wait(bool for_write, std::int64_t timeout_ms) const = 0;
};

}  // namespace lockstep
