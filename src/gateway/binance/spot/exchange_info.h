// GET /api/v3/exchangeInfo: the spot symbols, their filters, and the rate limits.
//
// Cost: requests with the same filters share one list until a symbol or the partition map changes.
// Threads: the trading loop.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "client/routing/partition_state.h"
#include "gateway/api/api_call.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/binance/common/gateway_state.h"
#include "gateway/binance/common/symbol_texts.h"
#include "net/io_thread.h"
#include "protocol/text/json_writer.h"

namespace lockstep {

class SpotExchangeInfo {
 public:
  SpotExchangeInfo(const GatewayState& state, IoThread& trading);

  void Handle(const ApiCall& call, ParameterReader& reader);

 private:
  struct Selection {
    std::vector<const SymbolInfo*> symbols;
    bool has_all = false;  // list all symbols instead of `symbols`
    std::string status;    // the status filter; empty: any
    bool with_permission_sets = true;
  };
  using SharedText = std::shared_ptr<const std::string>;

  [[nodiscard]] static Selection ReadSelection(ParameterReader& reader);
  void Respond(const ApiCall& call, const Selection& selection);
  // Returns the end of the response, from the array of symbols on.
  [[nodiscard]] const SharedText& ListAll(const Selection& selection);
  void WriteAll(JsonWriter& json, const Selection& selection);
  [[nodiscard]] SymbolTexts& TextsFor(const Selection& selection) {
    return selection.with_permission_sets ? full_texts_ : short_texts_;
  }

  const GatewayState& state_;
  SymbolTexts full_texts_;
  SymbolTexts short_texts_;                                   // without permission sets
  std::map<std::pair<std::string, bool>, SharedText> lists_;  // by the filters of Selection
  // What lists_ was built from:
  std::uint64_t revision_ = 0;
  std::shared_ptr<const PartitionState> partition_;
};

// Appends the symbol's filters under these rules to an open array.
void WriteSymbolFilters(JsonWriter& json, const SymbolInfo& symbol, std::uint32_t rules);

}  // namespace lockstep
