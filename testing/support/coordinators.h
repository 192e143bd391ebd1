// Coordinators as child processes: one with its own store, or several that share an etcd. Each
// keeps its address when it is killed and restarted. Errors fail the test.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <vector>

#include "testing/launch/local_exchange.h"

namespace lockstep::testing_system {

// Runs `lockstep admin … ACT` against this HTTP address, with the operator's key in this
// dev-keys.json.
void Administer(const std::string& address, const std::string& keys_file,
                const std::vector<std::string>& action);

class Coordinators {
 public:
  // Starts none yet. `directory`: for their data. `keys`: the directory with the operators' keys;
  // it must contain the file of dev keys before the first Administer. `etcd`: for each Coordinator
  // the addresses of the etcd members, in the format of --etcd; empty: one Coordinator without an
  // etcd.
  Coordinators(std::string directory, std::string keys, std::vector<std::string> etcd = {});

  void Start(std::size_t which = 0);
  void StartAll();
  void Kill(std::size_t which = 0) { running_[which]->Kill(); }

  [[nodiscard]] std::size_t size() const { return addresses_.size(); }
  [[nodiscard]] const std::string& address(std::size_t which = 0) const {
    return addresses_[which];
  }
  // All addresses, separated by commas, in the format of settings and the SDK.
  [[nodiscard]] std::string AddressList() const;

  void Administer(const std::vector<std::string>& action, std::size_t which = 0) const {
    testing_system::Administer(address(which), keys_ + "/dev-keys.json", action);
  }

 private:
  const std::string directory_;
  const std::string keys_;
  const std::vector<std::string> etcd_;
  std::vector<std::string> addresses_;
  std::vector<std::unique_ptr<LocalExchange>> running_;
};

}  // namespace lockstep::testing_system
