// The methods of sdk::Client for perpetual contracts.
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/strong_id.h"
#include "client/cluster_client.h"
#include "client/command_builder.h"
#include "client/wire.h"
#include "lockstep/sdk.h"
#include "lockstep_sbe/FuturesWalletRow.h"
#include "lockstep_sbe/HoldingRow.h"
#include "protocol/contracts.h"
#include "protocol/reference_data.h"
#include "sdk/client_impl.h"
#include "sdk/cluster_directory.h"
#include "sdk/cluster_session.h"
#include "sdk/cluster_view.h"
#include "sdk/order_messages.h"

namespace lockstep::sdk {
namespace {

using Change = sbe::HoldingChange;

// `scale`: the scale of the value in the message.
OrderCommand ChangeCommand(std::string_view symbol, Change::Value change, Decimal value, int scale,
                           PositionSide side = PositionSide::kBoth) {
  return {.symbol = std::string(symbol),
          .request_id = {},
          .prepare = [=](const lockstep::SymbolInfo& info,
                         std::string& reason) -> ClusterSession::Build {
            const auto units = ToUnits(value, scale, "amount", reason);
            if (!units) {
              return nullptr;
            }
            return [=, id = info.id.value()](CommandBuilder& commands) {
              return commands.ChangeHolding(id, change, *units,
                                            static_cast<sbe::HoldingSide::Value>(side));
            };
          }};
}

OrderResponse ToFailure(const Listing& listing) {
  OrderResponse response;
  response.outcome = listing.outcome;
  response.reason = listing.reason;
  return response;
}

// Buffers the rows, because they may name a contract that the client does not know yet.
class PositionsOperation final : public Operation {
 public:
  void OnRow(std::span<const std::byte> row) override {
    rows_.emplace_back(row.begin(), row.end());
  }
  void OnOutcome(lockstep::Outcome outcome, std::span<const std::byte> message,
                 const std::string& refusal) override {
    ReadQueryOutcome(outcome, message, refusal, response_.outcome, response_.reason);
  }

  PositionsResponse Read(ClusterView& cluster) {
    for (const std::vector<std::byte>& row : rows_) {
      if (const auto wallet = As<sbe::FuturesWalletRow>(row)) {
        response_.wallet = {wallet->wallet(), kContractScale};
        response_.available = {wallet->available(), kContractScale};
        response_.withdrawable = {wallet->withdrawable(), kContractScale};
        response_.position_mode = static_cast<PositionMode>(wallet->isHedged());
      } else if (auto position = As<sbe::HoldingRow>(row); position && !Add(*position, cluster)) {
        break;
      }
    }
    return std::move(response_);
  }

 private:
  bool Add(sbe::HoldingRow& row, ClusterView& cluster) {
    const SymbolId id(row.header().symbol());
    const std::string error =
        cluster.reference()->FindSymbol(id) == nullptr ? cluster.LoadReference() : "";
    const std::shared_ptr<const ReferenceData> reference = cluster.reference();
    const lockstep::SymbolInfo* const symbol = reference->FindSymbol(id);
    if (symbol == nullptr) {
      response_.outcome = Outcome::kUnknown;
      response_.reason = "a position is in an unknown contract: " + error;
      return false;
    }
    response_.holdings.push_back({.symbol = symbol->name,
                                  .side = static_cast<PositionSide>(row.sideRaw()),
                                  .quantity = {row.quantity(), symbol->quantity_scale},
                                  .average_price = {row.averagePrice(), kContractScale},
                                  .mark = {row.mark(), kContractScale},
                                  .profit = {row.profit(), kContractScale},
                                  .liquidation_price = {row.liquidationPrice(), kContractScale},
                                  .initial_margin = {row.initialMargin(), kContractScale},
                                  .order_margin = {row.orderMargin(), kContractScale},
                                  .maintenance_margin = {row.maintenanceMargin(), kContractScale},
                                  .isolated_margin = {row.isolatedMargin(), kContractScale},
                                  .leverage = row.leverage(),
                                  .margin_type = static_cast<MarginType>(row.isIsolated())});
    return true;
  }

  std::vector<std::vector<std::byte>> rows_;
  PositionsResponse response_;
};

}  // namespace

Listing FindAnyContract(ClusterDirectory& directory) {
  Listing none;
  if (ClusterSession::IsInHandler()) {
    none.reason = kInHandler;
    return none;
  }
  none.reason = "the exchange has no perpetual contract";
  for (const bool reload : {false, true}) {
    for (ClusterView* cluster : directory.clusters()) {
      if (const std::string error = reload ? cluster->LoadReference() : ""; !error.empty()) {
        none.outcome = Outcome::kNotExecuted;
        none.reason = error;
      }
      const std::shared_ptr<const ReferenceData> reference = cluster->reference();
      for (const auto& [id, symbol] : reference->symbols()) {
        if (symbol.perpetual) {
          return directory.Find(symbol.name);
        }
      }
    }
  }
  return none;
}

OrderResponse Client::MoveToFuturesWallet(Decimal amount) {
  const Listing any = FindAnyContract(impl_->directory());
  return any.symbol == nullptr
             ? ToFailure(any)
             : impl_->Run(ChangeCommand(any.symbol->name, Change::WALLET, amount, kContractScale));
}

OrderResponse Client::SetLeverage(std::string_view symbol, int leverage) {
  return impl_->Run(ChangeCommand(symbol, Change::LEVERAGE, {leverage, 0}, 0));
}

OrderResponse Client::SetMarginType(std::string_view symbol, MarginType type) {
  return impl_->Run(
      ChangeCommand(symbol, Change::MARGIN_TYPE, {static_cast<std::int64_t>(type), 0}, 0));
}

OrderResponse Client::SetPositionMode(PositionMode mode) {
  const Listing any = FindAnyContract(impl_->directory());
  return any.symbol == nullptr ? ToFailure(any)
                               : impl_->Run(ChangeCommand(any.symbol->name, Change::POSITION_MODE,
                                                          {static_cast<std::int64_t>(mode), 0}, 0));
}

OrderResponse Client::MoveMargin(std::string_view symbol, PositionSide side, Decimal amount) {
  return impl_->Run(ChangeCommand(symbol, Change::MARGIN, amount, kContractScale, side));
}

PositionsResponse Client::Holdings() {
  const Listing any = FindAnyContract(impl_->directory());
  if (any.symbol == nullptr) {
    PositionsResponse response;
    response.outcome = any.outcome;
    response.reason = any.reason;
    return response;
  }
  PositionsOperation operation;
  // FindAnyContract has already rejected a call from a handler.
  static_cast<void>(any.cluster->session().Run(
      operation, [](CommandBuilder& commands) { return commands.Query(QueryKind::kPositions); }));
  return operation.Read(*any.cluster);
}

}  // namespace lockstep::sdk
