// The terminal while a program uses the whole screen: alternate screen, no echo, single keys. The
// destructor restores the previous state.
//
// Ctrl-C still raises SIGINT.
// Threads: one; only one object may exist at a time.
#pragma once

#include <termios.h>

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace lockstep {

class Terminal {
 public:
  // Standard input and output must be terminals (IsOne).
  Terminal();
  ~Terminal();
  Terminal(const Terminal&) = delete;
  Terminal& operator=(const Terminal&) = delete;

  [[nodiscard]] static bool IsOne();

  // 24 if the terminal does not report it.
  [[nodiscard]] static std::size_t Rows();

  // Draws from the top left corner. Lines that do not fit are omitted.
  void Draw(const std::vector<std::string>& lines) const;

  // Returns a waiting key, or nothing if there is none.
  [[nodiscard]] std::optional<char> ReadKey() const;

 private:
  static void Write(const std::string& bytes);

  termios before_{};
};

}  // namespace lockstep
