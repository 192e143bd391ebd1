#include "testing/launch/local_exchange.h"

#include <poll.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <string_view>
#include <utility>

#include "base/clock.h"
#include "base/time_units.h"

namespace lockstep {
namespace {

// The value of `name=` in the ready line.
std::string Field(std::string_view line, std::string_view name) {
  const std::string key = " " + std::string(name) + "=";
  const std::size_t at = line.find(key);
  if (at == std::string_view::npos) {
    return {};
  }
  line.remove_prefix(at + key.size());
  return std::string(line.substr(0, line.find(' ')));
}

}  // namespace

Result<std::unique_ptr<LocalExchange>> LocalExchange::Start(const std::string& executable,
                                                            const std::string& data_directory,
                                                            const std::vector<std::string>& more,
                                                            std::int64_t timeout_ms) {
  std::vector<std::string> subcommand = {"exchange", "--dev", "--data", data_directory};
  for (const char* address : {"--listen", "--sbe"}) {
    if (std::ranges::find(more, address) == more.end()) {
      subcommand.insert(subcommand.end(), {address, "127.0.0.1:0"});
    }
  }
  subcommand.insert(subcommand.end(), more.begin(), more.end());
  return Launch(executable, subcommand, timeout_ms);
}

Result<std::unique_ptr<LocalExchange>> LocalExchange::Launch(
    const std::string& executable, const std::vector<std::string>& subcommand,
    std::int64_t timeout_ms) {
  if (access(executable.c_str(), X_OK) != 0) {
    return Error(StatusCode::kIoError, executable + ": " + std::strerror(errno));
  }
  std::vector<std::string> arguments = {executable};
  arguments.insert(arguments.end(), subcommand.begin(), subcommand.end());
  auto child =
      ChildProcess::Start(std::move(arguments), [](int output) { dup2(output, STDOUT_FILENO); });
  if (!child) {
    return std::unexpected(child.error());
  }
  std::unique_ptr<LocalExchange> exchange(new LocalExchange(std::move(*child)));
  if (Status status = exchange->AwaitReady(timeout_ms); !status.ok()) {
    return std::unexpected(status);
  }
  return exchange;
}

Status LocalExchange::AwaitReady(std::int64_t timeout_ms) {
  const SystemClock clock;
  const std::int64_t deadline_ns = clock.MonotonicNs() + timeout_ms * kNsPerMs;
  std::string text;
  while (text.find('\n') == std::string::npos) {
    const std::int64_t wait_ms = (deadline_ns - clock.MonotonicNs()) / kNsPerMs;
    pollfd entry = {child_.output(), POLLIN, 0};
    if (wait_ms <= 0 || poll(&entry, 1, static_cast<int>(wait_ms)) == 0) {
      return {StatusCode::kUnavailable, "the exchange was not ready in time"};
    }
    std::array<char, 512> buffer{};
    const ssize_t count = read(child_.output(), buffer.data(), buffer.size());
    if (count <= 0) {
      return {StatusCode::kIoError, "the exchange exited before it was ready"};
    }
    text.append(buffer.data(), static_cast<std::size_t>(count));
  }
  ready_line_ = text.substr(0, text.find('\n'));
  if (!ready_line_.starts_with("ready")) {
    return {StatusCode::kIoError, "the exchange's first line is not 'ready': " + ready_line_};
  }
  sbe_address_ = Field(ready_line_, "sbe");
  http_address_ = Field(ready_line_, "http");
  keys_path_ = Field(ready_line_, "keys");
  return Status::Ok();
}

Result<int> LocalExchange::Terminate(std::int64_t timeout_ms) {
  child_.Signal(SIGTERM);
  return child_.AwaitExit(timeout_ms);
}

}  // namespace lockstep
