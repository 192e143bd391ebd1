// One page of the rows of a symbol that is migrating to another cluster.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "protocol/symbol_parts.h"

namespace lockstep {

// How far the export has got. Any node of the cluster can resume from here.
struct ExportCursor {
  enum class Reads : char { kOpenOrders = 'o', kRows = 'r', kChanges = 'c' };

  // Everything up to this log position has been or is being exported; 0: nothing.
  std::int64_t position = 0;
  Reads reads = Reads::kOpenOrders;
  // The last key read; empty: none. In the kChanges phase the key is valid only for the same
  // process, because each node batches its changes differently.
  std::string last;
};

struct HistoryPage {
  using Part = std::array<std::byte, kSymbolPartBytes>;

  std::vector<Part> parts;  // pieces of rows (MigratedHistory), and open orders (MigratedOrder)
  ExportCursor after;       // pass this to get the next page
  bool more = false;        // more rows are available now
};

}  // namespace lockstep
