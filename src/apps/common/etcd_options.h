// --etcd and --etcd-prefix for every service that can store its records in an etcd.
#pragma once

#include <CLI/CLI.hpp>
#include <string>

#include "store/etcd_store.h"

namespace lockstep {

// `variable`: the name of an environment variable that can replace --etcd. The same name with
// _PREFIX at its end can replace --etcd-prefix.
inline void AddEtcdOptions(CLI::App& command, const std::string& variable, EtcdPlace& place) {
  command
      .add_option(
          "--etcd", place.members,
          "address:port of an etcd's members, which then stores the records; other services of "
          "this kind may share them. All other data are in --data")
      ->delimiter(',')
      ->envname(variable);
  command.add_option("--etcd-prefix", place.prefix, "Prefix of all keys in that etcd")
      ->capture_default_str()
      ->envname(variable + "_PREFIX");
}

}  // namespace lockstep
