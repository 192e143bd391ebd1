#include "apps/common/password_prompt.h"

#include <termios.h>
#include <unistd.h>

#include <cstdio>
#include <iostream>

#include "base/os/plain_text.h"

namespace lockstep {
namespace {

std::string PromptWithoutEcho(const char* prompt) {
  std::fprintf(stderr, "%s: ", prompt);
  termios before{};
  const bool is_changed = tcgetattr(STDIN_FILENO, &before) == 0;
  termios silent = before;
  silent.c_lflag &= ~static_cast<tcflag_t>(ECHO);
  if (is_changed) {
    tcsetattr(STDIN_FILENO, TCSAFLUSH, &silent);
  }
  std::string text;
  std::getline(std::cin, text);
  if (is_changed) {
    tcsetattr(STDIN_FILENO, TCSAFLUSH, &before);
  }
  std::fputs("\n", stderr);
  return text;
}

}  // namespace

Result<std::string> ReadNewPassword() {
  std::string password;
  if (isatty(STDIN_FILENO) == 0) {
    // Strip the byte-order mark or line ending that editors and PowerShell may add.
    std::getline(std::cin, password);
    password = PlainLine(password);
  } else {
    password = PromptWithoutEcho("Password");
    if (PromptWithoutEcho("Repeat the password") != password) {
      return Error(StatusCode::kInvalidArgument, "the two passwords differ");
    }
  }
  if (password.empty()) {
    return Error(StatusCode::kInvalidArgument, "there is no password on standard input");
  }
  return password;
}

}  // namespace lockstep
