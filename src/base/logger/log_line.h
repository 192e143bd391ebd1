// Formats one message as exactly one line, whatever bytes it contains.
//
// Control characters, line separators, direction marks and invalid UTF-8 become JSON escapes in
// both formats. A message that does not fit ends in "…".
// Cost: linear, without allocations or locks, so a signal handler may use it.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <string_view>

#include "base/logging.h"

namespace lockstep {

class LogLine {
 public:
  // A write of this size to a pipe does not mix with other writes.
  static constexpr std::size_t kMaxBytes = 4096;

  // `component` is a short word from our code. The parts of `message` are joined into one text.
  LogLine(LogFormat format, std::int64_t wall_ns, LogLevel level, std::string_view component,
          std::initializer_list<std::string_view> message);

  // Includes the line end.
  [[nodiscard]] std::string_view text() const { return {bytes_.data(), size_}; }

 private:
  void Append(std::string_view text);
  void AppendDigits(std::int64_t value, std::size_t digits, int base = 10);
  void AppendTime(std::int64_t wall_ns);
  // Returns false if the line is full.
  bool AppendEscaped(std::string_view text, bool is_json);

  std::array<char, kMaxBytes> bytes_{};
  std::size_t size_ = 0;
};

}  // namespace lockstep
