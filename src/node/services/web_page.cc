#include "node/services/web_page.h"

#include <string>
#include <utility>

#include "base/os/plain_text.h"
#include "node/services/node_keys.h"

namespace lockstep {

std::unique_ptr<PageHandler> MakeWebPage(const ExchangeConfig& config) {
  PageHandler::Options options;
  for (const ClusterMember& member : config.members) {
    const bool has_scheme = member.rest.starts_with("http");
    options.nodes.push_back(has_scheme ? member.rest : "http://" + member.rest);
  }
  if (config.dev) {
    options.visitor_key = ReadTextFile(NodeKeys::VisitorKeyPath(config)).value_or("");
  }
  return std::make_unique<PageHandler>(BuiltPageFiles(), std::move(options));
}

std::unique_ptr<PageHandler> MakeClustersPage() {
  return std::make_unique<PageHandler>(
      BuiltPageFiles(),
      PageHandler::Options{.nodes = {}, .visitor_key = {}, .only_page = "/clusters"});
}

std::vector<WebRoute> RoutesOf(PageHandler& page) {
  std::vector<WebRoute> routes;
  for (const char* path : {"/", "/wallet", "/ops", "/clusters", "/assets", "/dev/key"}) {
    routes.push_back({.path = path, .http = &page, .always_serves = true});
  }
  return routes;
}

}  // namespace lockstep
