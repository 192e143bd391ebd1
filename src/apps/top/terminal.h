// Puts the terminal into full-screen mode: alternate screen, no echo, unbuffered keys. The
// destructor restores the previous state.
//
// Ctrl-C still raises SIGINT.
// Threads: single-threaded. Only one instance may exist at a time.
#pragma once

#include <termios.h>

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

namespace lockstep {

class Terminal {
 public:
  // Standard input and output must be terminals (see IsInteractive).
  Terminal();
  ~Terminal();
  Terminal(const Terminal&) = delete;
  Terminal& operator=(const Terminal&) = delete;

  [[nodiscard]] static bool IsInteractive();

  // Returns 24 if the terminal does not report its size.
  [[nodiscard]] static std::size_t Rows();

  // Draws from the top left corner. Lines that do not fit are omitted.
  void Draw(const std::vector<std::string>& lines) const;

  // Returns a pending key press, if any. Does not block.
  [[nodiscard]] std::optional<char> ReadKey() const;

 private:
  static void Write(const std::string& bytes);

  termios saved_settings_{};
};

}  // namespace lockstep
