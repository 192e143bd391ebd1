#include "apps/demo/launch/keyboard.h"

#include <poll.h>
#include <unistd.h>

#include <thread>

namespace lockstep {
namespace {

bool IsBackgroundJob() {
  const pid_t foreground = tcgetpgrp(STDIN_FILENO);
  return foreground > 0 && foreground != getpgrp();
}

}  // namespace

Keyboard::~Keyboard() {
  if (saved_settings_ && !IsBackgroundJob()) {
    tcsetattr(STDIN_FILENO, TCSANOW, &*saved_settings_);
  }
}

bool Keyboard::Acquire() {
  if (IsBackgroundJob()) {
    return false;
  }
  // A shell restores its own settings when the job is suspended, so check them each time.
  termios settings{};
  if (tcgetattr(STDIN_FILENO, &settings) == 0 && (settings.c_lflag & ICANON) != 0) {
    saved_settings_ = settings;
    settings.c_lflag &= ~static_cast<tcflag_t>(ICANON | ECHO);
    settings.c_cc[VMIN] = 1;
    tcsetattr(STDIN_FILENO, TCSANOW, &settings);
  }
  return true;
}

std::optional<char> Keyboard::Read(std::chrono::milliseconds timeout) {
  if (has_ended_ || !Acquire()) {
    std::this_thread::sleep_for(timeout);
    return std::nullopt;
  }
  pollfd input{.fd = STDIN_FILENO, .events = POLLIN, .revents = 0};
  if (poll(&input, 1, static_cast<int>(timeout.count())) <= 0 || IsBackgroundJob()) {
    return std::nullopt;
  }
  char key = 0;
  has_ended_ = read(STDIN_FILENO, &key, 1) != 1;
  return has_ended_ ? std::nullopt : std::optional(key);
}

}  // namespace lockstep
