#include "lockstep/client.h"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "client/cluster_client.h"
#include "client/command_builder.h"
#include "client/requests_in_flight.h"
#include "client/wire.h"
#include "lockstep/sdk.h"
#include "lockstep_sbe/BalanceRow.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/QueryEnd.h"
#include "protocol/reference_data.h"
#include "sdk/client_impl.h"
#include "sdk/client_on_host.h"
#include "sdk/cluster_directory.h"
#include "sdk/cluster_session.h"
#include "sdk/cluster_view.h"
#include "sdk/order_messages.h"

namespace lockstep::sdk {
namespace {

using Symbol = lockstep::SymbolInfo;
using Build = ClusterSession::Build;

// The command keeps a copy of `order`, because the message's fields point into its strings.
OrderCommand PlaceCommand(const NewOrder& order) {
  return {.symbol = order.symbol,
          .request_id = order.request_id,
          .response_at = NeverRests(order) ? ResponseAt::kOrderEnd : ResponseAt::kFirstEvent,
          .prepare = [order](const Symbol& symbol, std::string& reason) -> Build {
            const auto fields = ToFields(order, symbol, reason);
            if (!fields) {
              return nullptr;
            }
            return
                [fields = *fields](CommandBuilder& commands) { return commands.NewOrder(fields); };
          }};
}

OrderCommand PlaceListCommand(const OrderList& list) {
  return {.symbol = list.orders.empty() ? std::string() : list.orders.front().symbol,
          .request_id = list.request_id,
          .prepare = [list](const Symbol& symbol, std::string& reason) -> Build {
            const auto fields = ToFields(list, symbol, reason);
            if (!fields) {
              return nullptr;
            }
            return [fields = *fields](CommandBuilder& commands) {
              return commands.PlaceOrderList(fields);
            };
          }};
}

OrderCommand CancelReplaceCommand(const OrderCancelReplace& request) {
  OrderCommand command = PlaceCommand(request.order);
  command.prepare = [request](const Symbol& symbol, std::string& reason) -> Build {
    const auto order = ToFields(request.order, symbol, reason);
    if (!order) {
      return nullptr;
    }
    const CancelReplaceFields fields{
        .cancel = {request.cancel.order_id, request.cancel.client_order_id},
        .order = *order,
        .restriction = static_cast<std::uint8_t>(request.restriction),
        .allow_failure = request.allow_failure};
    return [fields](CommandBuilder& commands) { return commands.CancelReplace(fields); };
  };
  return command;
}

// A command for one order of the symbol. `make` receives the order's ids.
template <class Make>
OrderCommand CommandOn(std::string_view symbol, const OrderRef& order, Make make) {
  return {.symbol = std::string(symbol),
          .request_id = {},
          .prepare = [order, make](const Symbol& info, std::string& reason) -> Build {
            const lockstep::OrderRef ref{.order_id = order.order_id,
                                         .client_order_id = order.client_order_id};
            return make(info, ref, reason);
          }};
}

OrderCommand CancelCommand(std::string_view symbol, const OrderRef& order,
                           OrderCancelRestriction restriction = OrderCancelRestriction::kNone) {
  return CommandOn(
      symbol, order,
      [restriction](const Symbol& info, const lockstep::OrderRef& ref, std::string&) -> Build {
        return [id = info.id.value(), ref, restriction](CommandBuilder& commands) {
          return commands.CancelOrder(id, ref, static_cast<std::uint8_t>(restriction));
        };
      });
}

OrderCommand CancelAllCommand(std::string_view symbol) {
  return CommandOn(
      symbol, {}, [](const Symbol& info, const lockstep::OrderRef&, std::string&) -> Build {
        return [id = info.id.value()](CommandBuilder& commands) { return commands.CancelAll(id); };
      });
}

OrderCommand ReduceCommand(std::string_view symbol, const OrderRef& order, Decimal quantity) {
  return CommandOn(
      symbol, order,
      [quantity](const Symbol& info, const lockstep::OrderRef& ref, std::string& reason) -> Build {
        const auto lots = ToUnits(quantity, info.quantity_scale, "quantity", reason);
        if (!lots) {
          return nullptr;
        }
        return [id = info.id.value(), ref, lots = *lots](CommandBuilder& commands) {
          return commands.AmendOrder(id, ref, lots);
        };
      });
}

OrderCommand ReplaceCommand(std::string_view symbol, const OrderRef& order, Decimal price,
                            Decimal quantity) {
  return CommandOn(symbol, order,
                   [price, quantity](const Symbol& info, const lockstep::OrderRef& ref,
                                     std::string& reason) -> Build {
                     const auto ticks = ToUnits(price, info.price_scale, "price", reason);
                     const auto lots = ToUnits(quantity, info.quantity_scale, "quantity", reason);
                     if (!ticks || !lots) {
                       return nullptr;
                     }
                     return [id = info.id.value(), ref, ticks = *ticks,
                             lots = *lots](CommandBuilder& commands) {
                       return commands.ReplaceOrder(id, ref, ticks, lots);
                     };
                   });
}

class OrdersOperation final : public Operation {
 public:
  explicit OrdersOperation(std::shared_ptr<const Symbol> symbol) : symbol_(std::move(symbol)) {}
  void OnRow(std::span<const std::byte> row) override {
    if (auto report = As<sbe::ExecutionReport, 2>(row)) {
      response.orders.push_back(ToOpenOrder(*report, *symbol_));
    }
  }
  void OnOutcome(lockstep::Outcome outcome, std::span<const std::byte> message,
                 const std::string& refusal) override {
    if (outcome == lockstep::Outcome::kMoved) {
      migration = ParseSymbolRedirect(message);
    }
    ReadQueryOutcome(outcome, message, refusal, response.outcome, response.reason);
  }

  OrdersResponse response;
  std::optional<SymbolRedirect> migration;

 private:
  const std::shared_ptr<const Symbol> symbol_;
};

// A command without a symbol.
class AccountOperation final : public Operation {
 public:
  void OnOutcome(lockstep::Outcome outcome, std::span<const std::byte> message,
                 const std::string& refusal) override {
    ReadOutcome(outcome, message, {}, refusal, response);
  }

  OrderResponse response;
};

class BalancesOperation final : public Operation {
 public:
  explicit BalancesOperation(std::shared_ptr<const ReferenceData> reference)
      : reference_(std::move(reference)) {}
  void OnRow(std::span<const std::byte> row) override {
    const auto balance = As<sbe::BalanceRow>(row);
    const AssetInfo* asset = balance ? reference_->FindAsset(AssetId(balance->asset())) : nullptr;
    if (asset != nullptr) {
      response.balances.push_back({.asset = asset->name,
                                   .free = {balance->free(), asset->scale},
                                   .locked = {balance->locked(), asset->scale}});
    }
  }
  void OnOutcome(lockstep::Outcome outcome, std::span<const std::byte> message,
                 const std::string& refusal) override {
    ReadQueryOutcome(outcome, message, refusal, response.outcome, response.reason);
    if (auto end = As<sbe::QueryEnd>(message)) {
      last_sequence = end->reply().privateSequence();
    }
  }

  BalancesResponse response;
  std::uint64_t last_sequence = 0;

 private:
  const std::shared_ptr<const ReferenceData> reference_;
};

}  // namespace

Client::Client(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
Client::~Client() = default;

std::unique_ptr<Client> Client::Open(ClientOptions options, std::string& error) {
  return ClientOnHost::Open(ClientHost::ThisMachine(), std::move(options), error);
}

std::unique_ptr<Client> ClientOnHost::Open(const ClientHost& host, ClientOptions options,
                                           std::string& error) {
  auto impl = std::make_unique<Client::Impl>(host, std::move(options));
  error = impl->Start();
  return error.empty() ? std::unique_ptr<Client>(new Client(std::move(impl))) : nullptr;
}

// ---- orders ----

OrderResponse Client::PlaceOrder(const NewOrder& order) { return impl_->Run(PlaceCommand(order)); }
void Client::PlaceOrder(const NewOrder& order, OrderHandler done) {
  impl_->Start(PlaceCommand(order), std::move(done));
}

OrderResponse Client::PlaceOrderList(const OrderList& list) {
  return impl_->Run(PlaceListCommand(list));
}
void Client::PlaceOrderList(const OrderList& list, OrderHandler done) {
  impl_->Start(PlaceListCommand(list), std::move(done));
}

OrderResponse Client::CancelOrder(std::string_view symbol, const OrderRef& order) {
  return impl_->Run(CancelCommand(symbol, order));
}
void Client::CancelOrder(std::string_view symbol, const OrderRef& order, OrderHandler done) {
  impl_->Start(CancelCommand(symbol, order), std::move(done));
}

OrderResponse Client::CancelOrderIf(std::string_view symbol, const OrderRef& order,
                                    OrderCancelRestriction restriction) {
  return impl_->Run(CancelCommand(symbol, order, restriction));
}
void Client::CancelOrderIf(std::string_view symbol, const OrderRef& order,
                           OrderCancelRestriction restriction, OrderHandler done) {
  impl_->Start(CancelCommand(symbol, order, restriction), std::move(done));
}

OrderResponse Client::CancelReplace(const OrderCancelReplace& request) {
  return impl_->Run(CancelReplaceCommand(request));
}
void Client::CancelReplace(const OrderCancelReplace& request, OrderHandler done) {
  impl_->Start(CancelReplaceCommand(request), std::move(done));
}

OrderResponse Client::CancelAll(std::string_view symbol) {
  return impl_->Run(CancelAllCommand(symbol));
}
void Client::CancelAll(std::string_view symbol, OrderHandler done) {
  impl_->Start(CancelAllCommand(symbol), std::move(done));
}

OrderResponse Client::CancelAllAfter(std::chrono::milliseconds countdown) {
  OrderResponse response;
  if (countdown.count() < 0 || countdown.count() > UINT32_MAX) {
    response.outcome = Outcome::kInvalid;
    response.reason = "the countdown is negative or longer than 49 days";
    return response;
  }
  if (!ClusterSession::IsInHandler()) {
    impl_->directory().countdown().Set(countdown);
  }
  response.outcome = Outcome::kDone;
  for (ClusterView* cluster : impl_->directory().clusters()) {
    AccountOperation operation;
    if (!cluster->session().Run(operation, [&](CommandBuilder& commands) {
          return commands.CancelAllAfter(static_cast<std::uint32_t>(countdown.count()));
        })) {
      response.outcome = Outcome::kInvalid;
      response.reason = kInHandler;
      return response;
    }
    if (!operation.response.ok()) {
      response = std::move(operation.response);
      response.reason.append(" (cluster ").append(cluster->name()).append(")");
    }
  }
  return response;
}

OrderResponse Client::ReduceOrder(std::string_view symbol, const OrderRef& order,
                                  Decimal quantity) {
  return impl_->Run(ReduceCommand(symbol, order, quantity));
}
void Client::ReduceOrder(std::string_view symbol, const OrderRef& order, Decimal quantity,
                         OrderHandler done) {
  impl_->Start(ReduceCommand(symbol, order, quantity), std::move(done));
}

OrderResponse Client::MoveOrder(std::string_view symbol, const OrderRef& order, Decimal price,
                                Decimal quantity) {
  return impl_->Run(ReplaceCommand(symbol, order, price, quantity));
}
void Client::MoveOrder(std::string_view symbol, const OrderRef& order, Decimal price,
                       Decimal quantity, OrderHandler done) {
  impl_->Start(ReplaceCommand(symbol, order, price, quantity), std::move(done));
}

// ---- queries ----

OrdersResponse Client::OpenOrders(std::string_view symbol) {
  const std::string name(symbol);
  for (bool redirected = false;; redirected = true) {
    const Listing listing = impl_->directory().Find(name);
    if (listing.symbol == nullptr) {
      return {.outcome = listing.outcome, .reason = listing.reason, .orders = {}};
    }
    OrdersOperation operation(listing.symbol);
    if (!listing.cluster->session().Run(operation, [&](CommandBuilder& commands) {
          return commands.Query(QueryKind::kOpenOrders, listing.symbol->id.value());
        })) {
      return {.outcome = Outcome::kInvalid, .reason = std::string(kInHandler), .orders = {}};
    }
    if (!operation.migration || redirected) {
      return std::move(operation.response);
    }
    impl_->directory().HandleMigration(name, *operation.migration);
  }
}

BalancesResponse Client::Balances() {
  BalancesResponse all;
  BalancesResponse failure;
  all.outcome = Outcome::kDone;
  const std::vector<ClusterView*> clusters = impl_->directory().clusters();
  for (ClusterView* cluster : clusters) {
    BalancesOperation operation(cluster->reference());
    if (!cluster->session().Run(operation, [](CommandBuilder& commands) {
          return commands.Query(QueryKind::kBalances);
        })) {
      all.outcome = Outcome::kInvalid;
      all.reason = kInHandler;
      return all;
    }
    if (!operation.response.ok()) {
      all.missing.push_back(cluster->name());
      failure = std::move(operation.response);
      continue;
    }
    all.last_sequences[cluster->name()] = operation.last_sequence;
    for (Balance& balance : operation.response.balances) {
      balance.cluster = cluster->name();
      all.balances.push_back(std::move(balance));
    }
  }
  if (all.missing.size() == clusters.size()) {
    all.outcome = failure.outcome;
    all.reason = std::move(failure.reason);
  }
  return all;
}

// ---- market data ----

Client::SubscriptionId Client::SubscribeTrades(std::string_view symbol,
                                               std::function<void(const Trade&)> handler) {
  return impl_->subscriptions().AddTrades(std::string(symbol), std::move(handler));
}

Client::SubscriptionId Client::SubscribeDepth(std::string_view symbol,
                                              std::function<void(const DepthChange&)> handler) {
  return impl_->subscriptions().AddDepth(std::string(symbol), std::move(handler));
}

Client::SubscriptionId Client::SubscribeOrderBook(
    std::string_view symbol, std::function<void(const OrderBookChange&)> handler) {
  return impl_->subscriptions().AddOrderBook(std::string(symbol), std::move(handler),
                                             impl_->uses_udp());
}

Client::SubscriptionId Client::SubscribeStatus(std::string_view symbol,
                                               std::function<void(const StatusChange&)> handler) {
  return impl_->subscriptions().AddStatus(std::string(symbol), std::move(handler));
}

Client::SubscriptionId Client::SubscribeMarkPrice(
    std::string_view symbol, std::function<void(const MarkPriceChange&)> handler) {
  return impl_->subscriptions().AddMarkPrice(std::string(symbol), std::move(handler));
}

void Client::Unsubscribe(SubscriptionId subscription) {
  impl_->subscriptions().Remove(subscription);
}

// ---- symbols and statistics ----

std::vector<SymbolInfo> Client::Symbols() const {
  std::vector<SymbolInfo> all;
  for (const ClusterView* cluster : impl_->directory().clusters()) {
    for (const auto& [id, symbol] : cluster->reference()->symbols()) {
      all.push_back({.symbol = symbol.name,
                     .base_asset = symbol.base.name,
                     .quote_asset = symbol.quote.name,
                     .price_decimals = symbol.price_scale,
                     .quantity_decimals = symbol.quantity_scale,
                     .cluster = cluster->name(),
                     .is_perpetual = symbol.perpetual.has_value()});
    }
  }
  return all;
}

ClientStatistics Client::Statistics() const {
  ClientStatistics all;
  for (ClusterView* cluster : impl_->directory().clusters()) {
    const ClusterClientCounters counters = cluster->session().counters();
    all.sent_again += counters.sent_again;
    all.redirects += counters.redirects;
    all.leader_changes_told += counters.leader_events;
    all.connections += counters.connections;
    all.websockets += counters.websockets;
    all.connections_lost += counters.connections_lost;
    cluster->session().Do([&] { cluster->market_feed().AddStatistics(all); });
  }
  return all;
}

}  // namespace lockstep::sdk
