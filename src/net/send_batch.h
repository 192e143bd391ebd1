// Sends bytes to many sockets: with one system call through io_uring, or with one send() for each
// socket where the kernel or a sandbox forbids io_uring. The results are the same.
//
// Usage: fill room() and call Add, once for each socket; then call SendAll. No send waits for its
// socket, and none is still in progress when SendAll returns.
// Threads: one at a time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string_view>
#include <vector>

namespace lockstep {

class SendBatch {
 public:
  enum class Method : std::uint8_t { kIoUringIfAllowed, kSend };
  struct Outcome {
    bool failed;
    std::size_t bytes;  // fewer than were added if the socket is full
  };

  static constexpr std::size_t kMaxSends = 64;
  static constexpr std::size_t kMaxBytes = std::size_t{256} << 10U;

  explicit SendBatch(Method method = Method::kIoUringIfAllowed);
  ~SendBatch();
  SendBatch(const SendBatch&) = delete;
  SendBatch& operator=(const SendBatch&) = delete;

  // The space for the next socket's bytes. Empty once the batch has kMaxSends.
  [[nodiscard]] std::span<char> room();
  // Adds the first `bytes` of room(). A socket may occur only once in a batch.
  void Add(int socket, std::size_t bytes);
  // Empties the batch. The outcomes are in the order of Add, and valid until the next SendAll.
  [[nodiscard]] std::span<const Outcome> SendAll();

  [[nodiscard]] bool uses_io_uring() const { return ring_ != nullptr; }

 private:
  class Ring;
  struct Entry {
    int socket;
    std::string_view bytes;
  };

  std::unique_ptr<Ring> ring_;  // null: io_uring is not used
  std::vector<char> buffer_;
  std::size_t used_ = 0;  // bytes of buffer_
  std::vector<Entry> entries_;
  std::vector<Outcome> outcomes_;
};

}  // namespace lockstep
