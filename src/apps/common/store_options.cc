#include "apps/common/store_options.h"

#include <cstdio>
#include <memory>
#include <utility>

#include "apps/common/command_error.h"
#include "base/clock.h"
#include "base/status.h"
#include "sequencer/directory_lock.h"

namespace lockstep {
namespace {

Status MoveStoppedService(const StoreLocation& named_source, const StoreLocation& target) {
  StoreLocation source = target;
  source.log.nodes = named_source.log.nodes;
  source.etcd.members = named_source.etcd.members;
  if (!named_source.etcd.prefix.empty()) {
    source.etcd.prefix = named_source.etcd.prefix;
  }
  const SystemClock clock;
  const auto lock = LockDataDirectory(target.directory, clock, 0);
  if (!lock) {
    return lock.error();
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto count, MoveStore(source, target, clock));
  if (count == 0) {
    std::printf("the store has already moved\n");
  } else {
    std::printf("%zu records are moved and verified, and the old store is retired\n", count);
  }
  return Status::Ok();
}

}  // namespace

void AddStoreOptions(CLI::App& command, const std::string& variable, EtcdLocation& etcd,
                     LogLocation& log) {
  command
      .add_option("--home", log.nodes,
                  "HTTP or peer address of each node and the standby of the home cluster. Its log "
                  "then stores the records, which other instances of this service may share")
      ->delimiter(',')
      ->allow_extra_args(false)
      ->envname(variable + "_HOME");
  command
      .add_option("--home-secret", log.secret_file,
                  "The file of those nodes' [auth] secret, or else their master.key; default: "
                  "--feed-secret")
      ->envname(variable + "_HOME_SECRET");
  command
      .add_option("--etcd", etcd.members,
                  "address:port of each etcd member. etcd then stores the records, which other "
                  "instances of this service may share. All other data stays in --data")
      ->delimiter(',')
      ->envname(variable + "_ETCD");
  command.add_option("--etcd-prefix", etcd.prefix, "Prefix for all etcd keys")
      ->capture_default_str()
      ->envname(variable + "_ETCD_PREFIX");
}

void AddMoveStoreCommand(CLI::App& service, std::function<StoreLocation()> target, int& exit_code) {
  CLI::App& command = *service.add_subcommand(
      "move-store",
      "Move the stopped service's records to --home, --etcd or else the file in --data");
  command.fallthrough();
  auto source = std::make_shared<StoreLocation>();
  command
      .add_option("--from-home", source->log.nodes,
                  "The source is this cluster's log; default: the file in --data")
      ->delimiter(',');
  command.add_option("--from-etcd", source->etcd.members, "The source is this etcd")
      ->delimiter(',');
  command.add_option("--from-etcd-prefix", source->etcd.prefix,
                     "The source's prefix; default: --etcd-prefix");
  command.final_callback(
      [source, name = service.get_name(), locate = std::move(target), &exit_code] {
        const Status moved = MoveStoppedService(*source, locate());
        exit_code = moved.ok() ? 0 : FailCommand(name, moved);
      });
}

}  // namespace lockstep
