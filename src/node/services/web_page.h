// The web pages of an exchange, node, edge or Coordinator, with the settings that a browser needs.
#pragma once

#include <memory>
#include <vector>

#include "net/web/route_table.h"
#include "node/config/exchange_config.h"
#include "node/services/page_handler.h"

namespace lockstep {

// Call once the keys exist, because a --dev exchange has a visitor key.
[[nodiscard]] std::unique_ptr<PageHandler> MakeWebPage(const ExchangeConfig& config);

// The page of a standalone Coordinator.
[[nodiscard]] std::unique_ptr<PageHandler> MakeClustersPage();

// These routes are served during startup too. `page` must outlive them.
[[nodiscard]] std::vector<WebRoute> RoutesOf(PageHandler& page);

}  // namespace lockstep
