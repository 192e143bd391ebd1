#include "apps/admin/migration_client.h"

#include <cstdint>
#include <cstdio>
#include <string_view>
#include <utility>

#include "apps/common/command_error.h"
#include "base/clock.h"
#include "base/exit_codes.h"
#include "base/status.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "client/routing/partition_map.h"
#include "net/http_request.h"
#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

constexpr std::int64_t kTimeoutMs = 10'000;
constexpr std::uint32_t kMapWaitMs = 2'000;

std::string ProgressText(const ListedMigration& migration) {
  const std::string prefix = "migration " + std::to_string(migration.number) + ": ";
  if (migration.is_aborted) {
    return prefix + (migration.phase == MigrationPhase::kSettled ? "aborted" : "aborting") +
           ", cluster " + migration.from + " trades " + migration.symbol + " (" + migration.reason +
           ")";
  }
  switch (migration.phase) {
    case MigrationPhase::kMigrating:
      return prefix + "from cluster " + migration.from + " to cluster " + migration.to;
    case MigrationPhase::kAssigned:
      return prefix + "cluster " + migration.to + " trades " + migration.symbol;
    case MigrationPhase::kSettled:
      break;
  }
  return prefix + "done";
}

// Long-polls for the next map after `epoch`. Returns an empty map if the poll times out.
Result<PartitionMap> FetchMap(RestClient& client, std::uint64_t epoch) {
  RestParameters parameters;
  parameters.Add("epoch", epoch).Add("waitMs", std::uint64_t{epoch == 0 ? 0 : kMapWaitMs});
  LOCKSTEP_ASSIGN_OR_RETURN(
      const auto response,
      client.Send(MakePublicRequest("/coordinator/v1/map", parameters), kTimeoutMs));
  return response.status == kHttpNotModified ? PartitionMap() : ParsePartitionMap(response.body);
}

// Returns what blocks the migration. Empty if nothing does, or if the Coordinator is too old to
// say.
std::string FetchBlocker(RestClient& client, const std::string& symbol) {
  const auto response = client.Send(MakePublicRequest("/coordinator/v1/moves", {}), kTimeoutMs);
  if (!response) {
    return {};
  }
  return ReadJson<std::string>(response->body, "the list of migrations",
                               [&](JsonReader& reader, std::string& reason) {
                                 reader.TakeEach("moves", [&](const JsonReader& migration) {
                                   std::string name;
                                   migration.Take("symbol", name);
                                   if (name == symbol) {
                                     migration.Take("waitsFor", reason);
                                   }
                                 });
                                 return Status::Ok();
                               })
      .value_or("");
}

}  // namespace

int MigrateSymbol(const MigrationContext& context, const std::string& symbol,
                  const std::string& to) {
  if (const int exit_code = context.begin(symbol, to); exit_code != 0) {
    return exit_code;
  }
  const std::int64_t started_ns = SystemClock().MonotonicNs();
  std::string last_printed;
  std::uint64_t epoch = 0;
  RestClient client(context.coordinator);
  for (;;) {
    const auto map = FetchMap(client, epoch);
    if (!map) {
      return FailCommand("admin", context.coordinator + ": " + map.error().message() +
                                      ". The migration continues in the background.");
    }
    const ListedMigration* const migration = map->FindMigration(symbol);
    std::string progress =
        migration == nullptr ? FetchBlocker(client, symbol) : ProgressText(*migration);
    if (!context.is_quiet && !progress.empty() && progress != last_printed) {
      std::printf("%6.0f ms  %s%s\n",
                  static_cast<double>(SystemClock().MonotonicNs() - started_ns) / 1e6,
                  migration == nullptr ? "waiting: " : "", progress.c_str());
      std::fflush(stdout);
      last_printed = std::move(progress);
    }
    if (migration == nullptr) {
      continue;  // nothing has changed
    }
    epoch = map->epoch;
    if (migration->phase == MigrationPhase::kSettled) {
      return migration->is_aborted ? kExitFailed : 0;
    }
  }
}

int DrainCluster(const MigrationContext& context, const std::string& cluster,
                 const std::string& to) {
  RestClient client(context.coordinator);
  const auto map = FetchMap(client, 0);
  if (!map) {
    return FailCommand("admin", context.coordinator + ": " + map.error().message());
  }
  if (map->FindCluster(cluster) == nullptr) {
    return FailCommand("admin", "there is no cluster " + cluster);
  }
  int migrated = 0;
  for (const PlacedSymbol& symbol : map->symbols) {
    if (symbol.cluster != cluster) {
      continue;
    }
    if (const int result = MigrateSymbol(context, symbol.symbol, to); result != 0) {
      return result;
    }
    ++migrated;
  }
  if (!context.is_quiet) {
    std::printf("cluster %s owns no market now; %d migrated\n", cluster.c_str(), migrated);
  }
  return 0;
}

}  // namespace lockstep
