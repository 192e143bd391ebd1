#include "apps/admin/migration_commands.h"

#include <cstdint>
#include <cstdio>
#include <string_view>
#include <utility>

#include "apps/common/exit_codes.h"
#include "base/clock.h"
#include "base/status.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "protocol/text/json_reader.h"
#include "routing/partition_map.h"

namespace lockstep {
namespace {

constexpr std::int64_t kTimeoutMs = 10'000;
constexpr std::uint32_t kMapWaitMs = 2'000;
constexpr unsigned kNotModified = 304;

std::string TextOf(const ListedMove& move) {
  const std::string what = "move " + std::to_string(move.number) + ": ";
  if (move.is_called_off) {
    return what +
           (move.phase == MigrationPhase::kSettled ? "called off, cluster "
                                                   : "returns to cluster ") +
           move.from + " trades " + move.symbol + " (" + move.reason + ")";
  }
  switch (move.phase) {
    case MigrationPhase::kMoving:
      return what + "from cluster " + move.from + " to cluster " + move.to;
    case MigrationPhase::kNamed:
      return what + "cluster " + move.to + " trades " + move.symbol;
    case MigrationPhase::kSettled:
      break;
  }
  return what + "done";
}

// The next map after `epoch`. An empty one: there was none for a while.
Result<PartitionMap> AskForMap(RestClient& client, std::uint64_t epoch) {
  RestParameters parameters;
  parameters.Add("epoch", epoch).Add("waitMs", std::uint64_t{epoch == 0 ? 0 : kMapWaitMs});
  const auto response =
      client.Send(MakePublicRequest("/coordinator/v1/map", parameters), kTimeoutMs);
  if (!response) {
    return std::unexpected(response.error());
  }
  return response->status == kNotModified ? PartitionMap() : ParsePartitionMap(response->body);
}

// Why the move does not go on. Empty: it does, or an older Coordinator does not say it.
std::string WaitsFor(RestClient& client, const std::string& symbol) {
  const auto response = client.Send(MakePublicRequest("/coordinator/v1/moves", {}), kTimeoutMs);
  if (!response) {
    return {};
  }
  return ReadJson<std::string>(response->body, "the list of moves",
                               [&](JsonReader& reader, std::string& reason) {
                                 reader.TakeEach("moves", [&](const JsonReader& move) {
                                   std::string name;
                                   move.Take("symbol", name);
                                   if (name == symbol) {
                                     move.Take("waitsFor", reason);
                                   }
                                 });
                                 return Status::Ok();
                               })
      .value_or("");
}

}  // namespace

int MoveSymbol(const MoveCalls& calls, const std::string& symbol, const std::string& to) {
  if (const int begun = calls.begin(symbol, to); begun != 0) {
    return begun;
  }
  const std::int64_t began_ns = SystemClock().MonotonicNs();
  std::string told;
  std::uint64_t epoch = 0;
  RestClient client(calls.coordinator);
  for (;;) {
    const auto map = AskForMap(client, epoch);
    if (!map) {
      std::fprintf(stderr, "admin: %s: %s. The move goes on without us.\n",
                   calls.coordinator.c_str(), map.error().message().c_str());
      return kExitFailed;
    }
    const ListedMove* const move = map->FindMove(symbol);
    std::string now = move == nullptr ? WaitsFor(client, symbol) : TextOf(*move);
    if (!calls.is_quiet && !now.empty() && now != told) {
      std::printf("%6.0f ms  %s%s\n",
                  static_cast<double>(SystemClock().MonotonicNs() - began_ns) / 1e6,
                  move == nullptr ? "waits: " : "", now.c_str());
      std::fflush(stdout);
      told = std::move(now);
    }
    if (move == nullptr) {
      continue;  // nothing has changed
    }
    epoch = map->epoch;
    if (move->phase == MigrationPhase::kSettled) {
      return move->is_called_off ? kExitFailed : 0;
    }
  }
}

int DrainCluster(const MoveCalls& calls, const std::string& cluster, const std::string& to) {
  RestClient client(calls.coordinator);
  const auto map = AskForMap(client, 0);
  if (!map) {
    std::fprintf(stderr, "admin: %s: %s\n", calls.coordinator.c_str(),
                 map.error().message().c_str());
    return kExitFailed;
  }
  if (map->FindCluster(cluster) == nullptr) {
    std::fprintf(stderr, "admin: there is no cluster %s\n", cluster.c_str());
    return kExitFailed;
  }
  int moved = 0;
  for (const PlacedSymbol& symbol : map->symbols) {
    if (symbol.cluster != cluster) {
      continue;
    }
    if (const int result = MoveSymbol(calls, symbol.symbol, to); result != 0) {
      return result;
    }
    ++moved;
  }
  if (!calls.is_quiet) {
    std::printf("cluster %s owns no market now; %d moved\n", cluster.c_str(), moved);
  }
  return 0;
}

}  // namespace lockstep
