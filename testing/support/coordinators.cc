#include "testing/support/coordinators.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "testing/launch/local_exchange.h"
#include "testing/launch/local_port.h"
#include "testing/support/run_lockstep.h"

namespace lockstep::testing_system {

void Administer(const std::string& address, const std::string& keys_file,
                const std::vector<std::string>& action) {
  std::vector<std::string> command = {"admin", "--http", address, "--keys", keys_file};
  command.insert(command.end(), action.begin(), action.end());
  const Finished done = RunLockstep(command);
  ASSERT_EQ(done.exit_code, 0) << done.output;
}

Coordinators::Coordinators(std::string directory, std::string keys, std::vector<std::string> etcd)
    : directory_(std::move(directory)), keys_(std::move(keys)), etcd_(std::move(etcd)) {
  const auto ports = ChooseLocalPorts(std::max<std::size_t>(1, etcd_.size()));
  EXPECT_TRUE(ports) << ports.error().message();
  for (const std::uint16_t port : ports.value_or(std::vector<std::uint16_t>())) {
    addresses_.push_back("127.0.0.1:" + std::to_string(port));
  }
  running_.resize(addresses_.size());
}

void Coordinators::Start(std::size_t which) {
  std::vector<std::string> command = {
      "coordinator", "--data", directory_ + "/coordinator" + std::to_string(which),
      "--keys",      keys_,    "--listen",
      address(which)};
  if (!etcd_.empty()) {
    command.insert(command.end(), {"--etcd", etcd_[which]});
  }
  auto started = LocalExchange::Launch(Executable(), command);
  ASSERT_TRUE(started) << started.error().message();
  running_[which] = std::move(*started);
}

void Coordinators::StartAll() {
  for (std::size_t i = 0; i < size(); ++i) {
    Start(i);
  }
}

std::string Coordinators::AddressList() const {
  std::string list;
  for (const std::string& address : addresses_) {
    list.append(list.empty() ? "" : ",").append(address);
  }
  return list;
}

}  // namespace lockstep::testing_system
