#include "gateway/api/symbol_list.h"

#include <cstddef>

#include "protocol/text/json_writer.h"

namespace lockstep {

std::string SymbolListOf(const std::vector<std::string>& names) {
  std::string list;
  JsonWriter json(list);
  json.List(names, [&](const std::string& name) { json.Value(name); });
  return list;
}

std::map<std::string, std::vector<std::string>> SymbolsByCluster(std::string_view list,
                                                                 const PartitionState& state) {
  std::map<std::string, std::vector<std::string>> by_cluster;
  for (std::size_t at = list.find('"'); at != std::string_view::npos;) {
    const std::size_t end = list.find('"', at + 1);
    // Names of symbols have no escapes, so the text between the quotes is the name.
    const PlacedSymbol* const placed = end == std::string_view::npos
                                           ? nullptr
                                           : state.FindSymbol(list.substr(at + 1, end - at - 1));
    if (placed == nullptr) {
      return {};
    }
    by_cluster[placed->cluster].push_back(placed->symbol);
    at = list.find('"', end + 1);
  }
  return by_cluster;
}

}  // namespace lockstep
