// The web pages of an exchange, a node, an edge or a Coordinator, with the settings that a browser must know.
#pragma once

#include <memory>
#include <vector>

#include "net/web/route_table.h"
#include "node/config/exchange_config.h"
#include "pages/page_handler.h"

namespace lockstep {

// Call this when the keys exist: a --dev exchange has one for visitors.
[[nodiscard]] std::unique_ptr<PageHandler> MakeWebPage(const ExchangeConfig& config);

// The page of a Coordinator that runs alone.
[[nodiscard]] std::unique_ptr<PageHandler> MakeClustersPage();

// They are also served while the process starts. `page` outlives them.
[[nodiscard]] std::vector<WebRoute> RoutesOf(PageHandler& page);

}  // namespace lockstep
