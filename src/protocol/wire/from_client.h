// Turns a client's message of version 2 into the log's form.
#pragma once

#include <array>
#include <cstddef>
#include <span>
#include <string_view>

namespace lockstep {

// Lifetime: the result points into this object or into the input.
class FromClient {
 public:
  // Accepts any bytes that start with a message header of version 2 or later, and may change that
  // version. A message whose layout is the same in both versions passes unchecked.
  explicit FromClient(std::span<std::byte> input);
  FromClient(const FromClient&) = delete;
  FromClient& operator=(const FromClient&) = delete;

  // The message in version 1 or, if there is an error, the unchanged input.
  [[nodiscard]] std::span<std::byte> message() const { return message_; }
  // Why the message has no form in the log; empty if it has one.
  [[nodiscard]] std::string_view error() const { return error_; }
  // Whether the error is that the message is shorter than its fields.
  [[nodiscard]] bool is_truncated() const;

 private:
  // Holds the largest result, a PlaceOrderList with four strings of 254 bytes.
  std::array<std::byte, 1'280> buffer_;
  std::span<std::byte> message_;
  std::string_view error_;
};

}  // namespace lockstep
