#include "client_sdk/cluster_view.h"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/strong_id.h"
#include "client/cluster_client.h"
#include "client/command_builder.h"
#include "client/node_link.h"
#include "client_sdk/cluster_session.h"
#include "client_sdk/migration_notice.h"
#include "client_sdk/order_messages.h"
#include "lockstep/client.h"
#include "lockstep/orders.h"
#include "protocol/reference_data.h"

namespace lockstep {

namespace {

std::vector<NodeAddresses> ToNodes(const std::vector<sdk::NodeAddress>& nodes) {
  std::vector<NodeAddresses> addresses;
  addresses.reserve(nodes.size());
  for (const sdk::NodeAddress& node : nodes) {
    addresses.emplace_back(node.sbe, node.rest);
  }
  return addresses;
}

}  // namespace

class ClusterView::ReferenceQuery final : public Operation {
 public:
  ReferenceQuery(ClusterView& view, std::function<void(const std::string&)> then)
      : view_(view), then_(std::move(then)) {}

  void TakeRow(std::span<const std::byte> row) override { reference_->Apply(row); }
  void TakeOutcome(Outcome outcome, std::span<const std::byte> message,
                   const std::string& refusal) override {
    sdk::Outcome to = sdk::Outcome::kUnknown;
    TakeQueryOutcome(outcome, message, refusal, to, fault_);
    if (to == sdk::Outcome::kDone) {
      view_.SetReference(reference_);
    }
  }
  void Done() override { then_(fault_); }
  [[nodiscard]] const std::string& fault() const { return fault_; }

 private:
  ClusterView& view_;
  const std::function<void(const std::string&)> then_;
  std::shared_ptr<ReferenceData> reference_ = std::make_shared<ReferenceData>();
  std::string fault_;
};

ClusterView::ClusterView(std::string name, const std::vector<sdk::NodeAddress>& nodes,
                         const sdk::ClientOptions& options, OnMoved on_moved)
    : name_(std::move(name)),
      options_(options),
      on_moved_(std::move(on_moved)),
      executions_(name_, options, [this]() -> ClusterSession& { return session_; }),
      market_feed_([this]() -> ClusterSession& { return session_; }),
      session_(SessionOptions(nodes, options), SessionHandlers(),
               options.on_execution || options.on_holding) {}

ClusterClientOptions ClusterView::SessionOptions(const std::vector<sdk::NodeAddress>& nodes,
                                                 const sdk::ClientOptions& options) {
  ClusterClientOptions session;
  session.nodes = ToNodes(nodes);
  session.way = options.transport == sdk::Transport::kBinary      ? NodeWay::kBinaryPort
                : options.transport == sdk::Transport::kWebSocket ? NodeWay::kWebSocket
                                                                  : NodeWay::kEither;
  session.credentials = {.api_key = options.api_key,
                         .api_secret = options.api_secret,
                         .private_key = options.private_key};
  session.standby = options.standby;
  session.deadline_ms = options.deadline.count();
  session.retry.attempts = options.attempts;
  return session;
}

ClusterSession::Handlers ClusterView::SessionHandlers() {
  return {.on_event =
              [this](std::size_t node, std::span<const std::byte> message) {
                executions_.TakeEvent(node, message, *reference());
                LoadIfMissing();
              },
          .on_message =
              [this](std::size_t node, std::span<const std::byte> message) {
                executions_.TakeMessage(message);
                market_feed_.TakeMessage(node, message);
                if (options_.on_holding) {
                  holdings_.TakeMessage(message);
                }
                if (holdings_.WaitsForReference()) {  // most messages are market data
                  TellPositions(*reference());
                  LoadIfMissing();
                }
              },
          .last_private_sequence = [this] { return executions_.last_sequence(); },
          .on_moved = [this](std::uint32_t symbol,
                             std::span<const std::byte> redirect) { TakeMoved(symbol, redirect); }};
}

void ClusterView::TellPositions(const ReferenceData& reference) {
  for (sdk::HoldingEvent& event : holdings_.TakeEvents(reference)) {
    session_.Tell([this, event = std::move(event)] { options_.on_holding(event); });
  }
}

void ClusterView::LoadIfMissing() {
  if ((executions_.WaitsForReference() || holdings_.WaitsForReference()) &&
      !is_loading_.exchange(true)) {
    session_.Tell(
        [this] { LoadReference([this](const std::string&) { is_loading_.store(false); }); });
  }
}

void ClusterView::TakeMoved(std::uint32_t symbol, std::span<const std::byte> redirect) {
  const std::shared_ptr<const ReferenceData> all = reference();
  const SymbolInfo* const info = all->FindSymbol(SymbolId(symbol));
  if (const auto move = ReadMove(redirect); move && info != nullptr) {
    session_.Tell([this, moved = info->name, to = *move] { on_moved_(moved, to); });
  }
}

void ClusterView::AddNodes(const std::vector<sdk::NodeAddress>& nodes) {
  session_.Do([&] { session_.client().AddNodes(ToNodes(nodes)); });
}

// ---- symbols ----

std::shared_ptr<const ReferenceData> ClusterView::reference() const {
  const std::lock_guard lock(mutex_);
  return reference_;
}

std::shared_ptr<const SymbolInfo> ClusterView::FindSymbol(std::string_view name) const {
  std::shared_ptr<const ReferenceData> all = reference();
  const SymbolInfo* symbol = all->FindSymbol(name);
  return symbol == nullptr ? nullptr : std::shared_ptr<const SymbolInfo>(std::move(all), symbol);
}

void ClusterView::SetReference(std::shared_ptr<const ReferenceData> reference) {
  std::shared_ptr<const ReferenceData> taken;
  {
    const std::lock_guard lock(mutex_);
    reference_ = std::move(reference);
    taken = reference_;
  }
  executions_.TakeReference(*taken);
  TellPositions(*taken);
}

void ClusterView::LoadReference(std::function<void(const std::string& fault)> then) {
  session_.Start(std::make_shared<ReferenceQuery>(*this, std::move(then)),
                 [](CommandBuilder& commands) { return commands.Query(QueryKind::kReference); });
}

std::string ClusterView::LoadReference() {
  ReferenceQuery query(*this, nullptr);
  if (!session_.Run(
          query, [](CommandBuilder& commands) { return commands.Query(QueryKind::kReference); })) {
    return "called by a handler";
  }
  return query.fault();
}

}  // namespace lockstep
