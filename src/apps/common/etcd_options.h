// --etcd and --etcd-prefix, for every service that can store its records in etcd.
#pragma once

#include <CLI/CLI.hpp>
#include <string>

#include "store/etcd_store.h"

namespace lockstep {

// `variable` names the environment variable that stands in for --etcd. The same name with the
// suffix _PREFIX stands in for --etcd-prefix.
inline void AddEtcdOptions(CLI::App& command, const std::string& variable, EtcdLocation& place) {
  command
      .add_option("--etcd", place.members,
                  "address:port of each etcd member. etcd then stores the records, which other "
                  "instances of this service may share. All other data stays in --data")
      ->delimiter(',')
      ->envname(variable);
  command.add_option("--etcd-prefix", place.prefix, "Prefix for all etcd keys")
      ->capture_default_str()
      ->envname(variable + "_PREFIX");
}

}  // namespace lockstep
