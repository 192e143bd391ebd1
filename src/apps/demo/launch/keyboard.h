// Reads single key presses from standard input, which may also be a pipe or a file.
//
// Lifetime: a terminal neither echoes nor waits for Enter while this object exists. A background
// job leaves its terminal alone.
#pragma once

#include <termios.h>

#include <chrono>
#include <optional>

namespace lockstep {

class Keyboard {
 public:
  Keyboard() = default;
  ~Keyboard();
  Keyboard(const Keyboard&) = delete;
  Keyboard& operator=(const Keyboard&) = delete;

  // Returns the next key, or nullopt after the timeout.
  [[nodiscard]] std::optional<char> Read(std::chrono::milliseconds timeout);

 private:
  // Returns false if reading would stop this process, because it runs in the background.
  [[nodiscard]] bool Acquire();

  std::optional<termios> saved_settings_;
  bool has_ended_ = false;
};

}  // namespace lockstep
