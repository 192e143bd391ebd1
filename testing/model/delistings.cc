// docs/reference/matching.md §7, "Delisting".
#include "protocol/commands.h"
#include "testing/model/contracts.h"
#include "testing/model/model_engine.h"

namespace lockstep::model {

using enum sbe::RejectReason::Value;

namespace {

constexpr std::int64_t kSecondNs = 1'000'000'000;

}  // namespace

void ModelEngine::DelistSymbol(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::DelistSymbol>(command);
  Symbol* symbol = FindSymbol(codec.symbol());
  if (symbol == nullptr) {
    return Reject(UNKNOWN_SYMBOL);
  }
  const std::int64_t at_ns = codec.delistNs();
  if (symbol->is_contract || codec.relists() > 1 || at_ns < 0 || at_ns > UINT32_MAX * kSecondNs) {
    return Reject(INVALID_DEFINITION);
  }
  if (codec.relists() == 1) {
    symbol->delist_ns = 0;
    delisting_.erase(symbol->id);
  } else if (at_ns > now_ns_) {
    if (IsDelisted(*symbol)) {
      return Reject(MARKET_CLOSED);
    }
    symbol->delist_ns = at_ns + (kSecondNs - at_ns % kSecondNs) % kSecondNs;
  } else {
    if (!IsDelisted(*symbol)) {
      symbol->delist_ns = now_ns_;
    }
    CloseDelisted(*symbol);
    const bool was_unsolicited = events_.SetUnsolicited(true);
    CancelDelistedOrders(*symbol);
    events_.SetUnsolicited(was_unsolicited);
    outcome_ = {};
  }
  RespondWithSymbol(*symbol);
}

void ModelEngine::CloseDelisted(Symbol& symbol) {
  symbol.status = sbe::TradingStatus::CLOSED;
  uncrossing_.erase(symbol.id);
  if (!symbol.orders.empty()) {
    delisting_.insert(symbol.id);
  }
}

void ModelEngine::BeginDelistings() {
  for (auto& [id, symbol] : symbols_) {
    if (IsDelisted(symbol)) {
      const bool was_closed = symbol.status == sbe::TradingStatus::CLOSED;
      CloseDelisted(symbol);
      if (!was_closed) {
        ++symbol.sequence;
        events_.SymbolDefinition(AddressOf(0, id), symbol, false);
      }
    }
  }
}

void ModelEngine::CancelDelistedOrders(Symbol& symbol) {
  for (std::uint32_t count = 0; count < limits_.cancels_in_entry && !symbol.orders.empty();
       ++count) {
    const std::uint64_t order = Contracts::FirstToCancel(symbol);
    CancelResting(symbol, order != 0 ? order : symbol.deferred.front(), sbe::EndReason::DELISTED,
                  {});
  }
  if (symbol.orders.empty()) {
    delisting_.erase(symbol.id);
  }
}

}  // namespace lockstep::model
