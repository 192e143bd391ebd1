// lockstep edge: one address in front of several clusters. See docs/operate/clusters.md.
#include <CLI/CLI.hpp>
#include <cstddef>
#include <memory>

#include "apps/common/http_options.h"
#include "apps/common/serve_until_stopped.h"
#include "apps/common/subcommands.h"
#include "node/config/exchange_config.h"
#include "node/services/edge_server.h"

namespace lockstep {
void AddEdgeCommand(CLI::App& root, int& exit_code) {
  CLI::App& edge =
      *root.add_subcommand("edge", "Serve several clusters through one address, until SIGTERM");
  auto config = std::make_shared<EdgeServerConfig>();
  edge.add_option("--coordinator", config->coordinators,
                  "The Coordinator's address:port, or several separated by commas")
      ->required();
  edge.add_option("--auth", config->auth_services,
                  "The Auth service's address:port, or several separated by commas. The edge then "
                  "offers registration, login and API key management");
  AddHttpOptions(edge, config->http);
  edge.add_option(
      "--map", config->map_path,
      "Cache file for the latest map, so that the edge can start without a Coordinator");
  edge.add_flag("--share-market-streams", config->shares_market_streams,
                "Let one address hold at most half of the market streams")
      ->envname("LOCKSTEP_SHARE_MARKET_STREAMS");
  edge.add_flag(
          "--whole-responses", config->has_whole_responses,
          "Fail a merged response if any cluster fails, unless the client asks for a partial one")
      ->envname("LOCKSTEP_WHOLE_RESPONSES");
  edge.add_option("--gateway-loops", config->gateway_loops,
                  "Number of threads each for requests and for market streams; default: half of "
                  "the cores")
      ->check(CLI::Range(std::size_t{1}, kMaxGatewayLoops));
  edge.callback(
      [config, &exit_code] { exit_code = ServeUntilStopped<EdgeServer>("edge", *config); });
}

}  // namespace lockstep
