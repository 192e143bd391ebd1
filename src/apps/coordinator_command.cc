// lockstep coordinator: tracks which cluster owns which symbol. See docs/operate/clusters.md.
#include <CLI/CLI.hpp>
#include <memory>

#include "apps/common/http_options.h"
#include "apps/common/serve_until_stopped.h"
#include "apps/common/store_options.h"
#include "apps/common/subcommands.h"
#include "node/services/coordinator_server.h"
#include "services/store/open_store.h"

namespace lockstep {
void AddCoordinatorCommand(CLI::App& root, int& exit_code) {
  CLI::App& coordinator = *root.add_subcommand(
      "coordinator", "Serve the map of which cluster owns which symbol, until SIGTERM");
  auto config = std::make_shared<CoordinatorServerConfig>();
  coordinator.add_option("--data", config->data_directory, "Data directory; created if missing")
      ->capture_default_str();
  AddStoreOptions(coordinator, "LOCKSTEP_COORDINATOR", config->etcd, config->log);
  AddHttpOptions(coordinator, config->http);
  AddSignedRoutesOption(coordinator, config->requires_signed_routes);
  coordinator.add_option(
      "--keys", config->key_directory,
      "Directory with the operators' keys, the same as on the nodes; default: DATA");
  coordinator.add_option("--auth", config->auth.service,
                         "Auth service's address:port, or several separated by commas; its ADMIN "
                         "keys are accepted too");
  coordinator.add_option("--feed-secret", config->auth.secret,
                         "Secret file that the Auth service and its gateways share");
  coordinator.add_flag(kBeginAnewOption, config->begin_anew, kBeginAnewHelp);
  AddMoveStoreCommand(coordinator, [config] { return StorePlaceOf(*config); }, exit_code);
  coordinator.callback([config, &coordinator, &exit_code] {
    if (coordinator.get_subcommands().empty()) {
      exit_code = ServeUntilStopped<CoordinatorServer>("coordinator", *config);
    }
  });
}

}  // namespace lockstep
