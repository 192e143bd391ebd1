// Coordinators as child processes: one with its own store, or several that share an etcd cluster.
// Each keeps its address across restarts. Errors fail the test.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <vector>

#include "testing/launch/local_exchange.h"

namespace lockstep::testing_system {

// Runs `lockstep admin … ACTION` against `address`, with the operator's key from `keys_file` (a
// dev-keys.json).
void Administer(const std::string& address, const std::string& keys_file,
                const std::vector<std::string>& action);

class Coordinators {
 public:
  // Does not start any process.
  // - `directory` holds the Coordinators' data.
  // - `keys` is the operators' key directory; dev-keys.json must exist before the first Administer.
  // - `etcd` has one --etcd value per Coordinator. Empty: one Coordinator without etcd.
  Coordinators(std::string directory, std::string keys, std::vector<std::string> etcd = {});

  void Start(std::size_t which = 0);
  void StartAll();
  void Kill(std::size_t which = 0) { running_[which]->Kill(); }

  [[nodiscard]] std::size_t size() const { return addresses_.size(); }
  [[nodiscard]] const std::string& address(std::size_t which = 0) const {
    return addresses_[which];
  }
  // All addresses, comma-separated, as the settings and the SDK expect.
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
