// A page of the rows of a symbol that moves to another cluster.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "protocol/symbol_parts.h"

namespace lockstep {

// How far the rows have been read. Any node of the cluster can go on from there.
struct RowsPlace {
  enum class Reads : char { kOpenOrders = 'o', kRows = 'r', kChanges = 'c' };

  // Everything up to this position of the log has been read, or is being read. 0: nothing.
  std::int64_t position = 0;
  Reads reads = Reads::kOpenOrders;
  // The last key that was read; empty: none. One among the changes has a meaning only for the same
  // process, because each node lists them in its own batches.
  std::string last;
};

struct HistoryPage {
  using Part = std::array<std::byte, kSymbolPartBytes>;

  std::vector<Part> parts;  // pieces of rows (MovedHistory), and open orders (MigratedOrder)
  RowsPlace after;          // asks for the next page
  bool more = false;        // there are more rows now
};

}  // namespace lockstep
