#include "testing/faults/fault_standby.h"

#include <fmt/format.h>

#include <cstdint>
#include <fstream>
#include <string_view>
#include <utility>

#include "base/time_units.h"
#include "testing/support/http_get.h"
#include "testing/support/run_lockstep.h"

namespace lockstep::testing_system {

FaultStandby::FaultStandby(LocalHost host, std::string directory)
    : host_(std::move(host)), directory_(std::move(directory)) {}

std::string FaultStandby::Section() const {
  return fmt::format(
      "\n[standby]\nhost = \"{0}\"\nport = 9100\nrest = \"{1}\"\nsbe = \"{0}:9107\"\n",
      host_.address, http_address());
}

Status FaultStandby::WriteSettings(const std::string& member_settings_path) const {
  std::ifstream member(member_settings_path);
  std::string line;
  // This is the last line that differs between the members.
  while (std::getline(member, line) && !line.starts_with("driver_directory")) {
  }
  std::ofstream own(data_directory() + ".toml");
  own << fmt::format(
             "[exchange]\nlisten = \"{}\"\nsbe = \"{}:9107\"\ndata = \"{}\"\nkeys = \"{}/keys\"\n"
             "[cluster]\nmember = \"standby\"\n",
             http_address(), host_.address, data_directory(), directory_)
      << member.rdbuf();
  return own.flush().good()
             ? Status::Ok()
             : Status(StatusCode::kIoError, "the standby's settings were not written");
}

Status FaultStandby::Start() {
  if (node_ != nullptr && node_->is_running()) {
    return Status::Ok();
  }
  Kill();
  auto node = LocalNode::Start(
      Executable(), {"node", "--config", data_directory() + ".toml"},
      [this](std::int64_t arrived_ns, std::string_view line) {
        const std::scoped_lock lock(mutex_);
        output_ += fmt::format("{} ms, standby: {}\n", arrived_ns / kNsPerMs, line);
      },
      host_.network);
  if (!node) {
    return node.error();
  }
  node_ = std::move(*node);
  return Status::Ok();
}

std::optional<NodeStatus> FaultStandby::FetchStatus() const {
  auto status = ParseNodeStatus(HttpGet(http_address(), "/cluster/v1/status", 10'000).body);
  return status ? std::optional(std::move(*status)) : std::nullopt;
}

std::string FaultStandby::Output() const {
  const std::scoped_lock lock(mutex_);
  return output_;
}

}  // namespace lockstep::testing_system
