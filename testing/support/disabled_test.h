// Runs this test program again with a single disabled test, so that the caller can kill it or make
// its system calls fail.
#pragma once

#include <gtest/gtest.h>
#include <poll.h>
#include <unistd.h>

#include <cstddef>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <utility>
#include <vector>

#include "testing/launch/child_process.h"

namespace lockstep::testing_support {

// Starts `prefix… PROGRAM` with the test, and sets `variable` to `value` in its environment.
inline ChildProcess RunDisabledTest(const std::string& test, const std::string& variable,
                                    const std::string& value,
                                    std::vector<std::string> prefix = {}) {
  std::vector<std::string> arguments = std::move(prefix);
  arguments.insert(arguments.end(), {std::filesystem::read_symlink("/proc/self/exe").string(),
                                     "--gtest_filter=" + test, "--gtest_also_run_disabled_tests"});
  setenv(variable.c_str(), value.c_str(), 1);
  auto child =
      ChildProcess::Start(std::move(arguments), [](int output) { dup2(output, STDOUT_FILENO); });
  unsetenv(variable.c_str());
  EXPECT_TRUE(child) << child.error().message();
  return std::move(child).value();
}

// The child's next chunk of output. Empty: the child closed its output, or the wait timed out.
inline std::string NextOutput(const ChildProcess& child, int timeout_ms) {
  pollfd wait{.fd = child.output(), .events = POLLIN, .revents = 0};
  std::string text;
  if (poll(&wait, 1, timeout_ms) > 0) {
    text.resize(65'536);
    const ssize_t got = read(child.output(), text.data(), text.size());
    text.resize(got > 0 ? static_cast<std::size_t>(got) : 0);
  }
  return text;
}

}  // namespace lockstep::testing_support
