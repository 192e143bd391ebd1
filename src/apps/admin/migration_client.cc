#include "apps/admin/migration_client.h"

#include <cstdint>
#include <cstdio>
#include <utility>

#include "admin/api/admin_client.h"
#include "admin/api/admin_response.h"
#include "admin/api/admin_route.h"
#include "apps/common/command_error.h"
#include "base/clock.h"
#include "base/exit_codes.h"
#include "base/status.h"
#include "client/rest/rest_request.h"
#include "client/routing/partition_map.h"
#include "net/http_request.h"
#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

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
Result<PartitionMap> FetchMap(AdminClient& client, std::uint64_t epoch) {
  RestParameters parameters;
  parameters.Add("epoch", epoch).Add("waitMs", std::uint64_t{epoch == 0 ? 0 : kMapWaitMs});
  const auto response = RequireOk(client.ReadPublic(routes::kMap, parameters));
  if (response) {
    return ParsePartitionMap(response->body);
  }
  return response.error().http_status() == kHttpNotModified ? Result<PartitionMap>()
                                                            : std::unexpected(response.error());
}

// Returns what blocks the migration. Empty if nothing does, or if the Coordinator is too old to
// say.
std::string FetchBlocker(AdminClient& client, const std::string& symbol) {
  std::string reason;
  if (const auto response = client.ReadPublic(routes::kMigrations)) {
    JsonReader(response->json).TakeEach("moves", [&](JsonReader migration) {
      if (migration.Text("symbol") == symbol) {
        migration.Take("waitsFor", reason);
      }
    });
  }
  return reason;
}

int MigrateWith(AdminClient& client, const AdminArguments& arguments, const std::string& symbol,
                const std::string& to) {
  const auto begun =
      client.Send(routes::kBeginMigration, RestParameters().Add("symbol", symbol).Add("to", to));
  if (const int exit_code = PrintAdminResponse(arguments, begun); exit_code != 0) {
    return exit_code;
  }
  const std::int64_t started_ns = SystemClock().MonotonicNs();
  std::string last_printed;
  for (std::uint64_t epoch = 0;;) {
    const auto map = FetchMap(client, epoch);
    if (!map) {
      return arguments.Fail(
          {StatusCode::kUnavailable,
           map.error().message() + " The migration continues in the background."});
    }
    const ListedMigration* const migration = map->FindMigration(symbol);
    std::string progress =
        migration == nullptr ? FetchBlocker(client, symbol) : ProgressText(*migration);
    if (!arguments.json && !progress.empty() && progress != last_printed) {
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
      if (migration->is_aborted && arguments.failure != nullptr) {
        *arguments.failure = {StatusCode::kUnavailable, ProgressText(*migration)};
      }
      return migration->is_aborted ? kExitFailed : 0;
    }
  }
}

}  // namespace

int MigrateSymbol(const AdminArguments& arguments, const std::string& symbol,
                  const std::string& to) {
  AdminClient client = arguments.Connect();
  return MigrateWith(client, arguments, symbol, to);
}

int DrainCluster(const AdminArguments& arguments, const std::string& cluster,
                 const std::string& to) {
  AdminClient client = arguments.Connect();
  const auto map = FetchMap(client, 0);
  if (!map) {
    return arguments.Fail(map.error());
  }
  if (map->FindCluster(cluster) == nullptr) {
    return FailCommand("admin", "there is no cluster " + cluster);
  }
  int migrated = 0;
  for (const PlacedSymbol& symbol : map->symbols) {
    if (symbol.cluster != cluster) {
      continue;
    }
    if (const int result = MigrateWith(client, arguments, symbol.symbol, to); result != 0) {
      return result;
    }
    ++migrated;
  }
  if (!arguments.json) {
    std::printf("cluster %s owns no market now; %d migrated\n", cluster.c_str(), migrated);
  }
  return 0;
}

}  // namespace lockstep
