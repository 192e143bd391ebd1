#include "sdk/cluster_view.h"

#include <chrono>
#include <utility>

#include "base/strong_id.h"
#include "client/command_builder.h"
#include "client/node_link.h"
#include "lockstep/sdk.h"
#include "sdk/order_messages.h"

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

  void OnRow(std::span<const std::byte> row) override { reference_->Apply(row); }
  void OnOutcome(Outcome outcome, std::span<const std::byte> message,
                 const std::string& refusal) override {
    sdk::Outcome to = sdk::Outcome::kUnknown;
    ReadQueryOutcome(outcome, message, refusal, to, error_);
    if (to == sdk::Outcome::kDone) {
      view_.SetReference(reference_);
    }
  }
  void Done() override { then_(error_); }
  [[nodiscard]] const std::string& error() const { return error_; }

 private:
  ClusterView& view_;
  const std::function<void(const std::string&)> then_;
  std::shared_ptr<ReferenceData> reference_ = std::make_shared<ReferenceData>();
  std::string error_;
};

ClusterView::ClusterView(std::string name, const std::vector<sdk::NodeAddress>& nodes,
                         const ClientHost& host, const sdk::ClientOptions& options,
                         OnMigrated on_migrated)
    : name_(std::move(name)),
      options_(options),
      on_migrated_(std::move(on_migrated)),
      executions_(name_, options, [this]() -> ClusterSession& { return session_; }),
      market_feed_([this]() -> ClusterSession& { return session_; }),
      session_(SessionOptions(nodes, host, options), SessionHandlers(),
               options.on_execution || options.on_holding) {}

ClusterClientOptions ClusterView::SessionOptions(const std::vector<sdk::NodeAddress>& nodes,
                                                 const ClientHost& host,
                                                 const sdk::ClientOptions& options) {
  ClusterClientOptions session;
  session.host = &host;
  session.nodes = ToNodes(nodes);
  session.transport = options.transport == sdk::Transport::kBinary      ? NodeTransport::kBinaryPort
                      : options.transport == sdk::Transport::kWebSocket ? NodeTransport::kWebSocket
                                                                        : NodeTransport::kEither;
  session.credentials = {.api_key = options.api_key,
                         .api_secret = options.api_secret,
                         .private_key = options.private_key};
  session.standby = options.standby;
  session.cancel_on_disconnect = std::to_underlying(options.cancel_on_disconnect);
  session.deadline_ms = options.deadline.count();
  session.retry.attempts = options.attempts;
  return session;
}

ClusterSession::Handlers ClusterView::SessionHandlers() {
  return {.on_event =
              [this](std::size_t node, std::span<const std::byte> message) {
                executions_.HandleEvent(node, message, *reference());
                LoadIfMissing();
              },
          .on_message =
              [this](std::size_t node, std::span<const std::byte> message) {
                executions_.HandleMessage(message);
                market_feed_.HandleMessage(node, message);
                if (options_.on_holding) {
                  positions_.HandleMessage(message);
                }
                if (positions_.NeedsReference()) {  // most messages are market data
                  DeliverPositionEvents(*reference());
                  LoadIfMissing();
                }
              },
          .last_private_sequence = [this] { return executions_.last_sequence(); },
          .on_migrated =
              [this](std::uint32_t symbol, std::span<const std::byte> redirect) {
                HandleRedirect(symbol, redirect);
              }};
}

void ClusterView::DeliverPositionEvents(const ReferenceData& reference) {
  for (sdk::PositionEvent& event : positions_.TakeEvents(reference)) {
    session_.Defer([this, event = std::move(event)] { options_.on_holding(event); });
  }
}

void ClusterView::LoadIfMissing() {
  if ((executions_.NeedsReference() || positions_.NeedsReference()) &&
      !is_loading_.exchange(true)) {
    session_.Defer(
        [this] { LoadReference([this](const std::string&) { is_loading_.store(false); }); });
  }
}

void ClusterView::HandleRedirect(std::uint32_t symbol, std::span<const std::byte> redirect) {
  const std::shared_ptr<const ReferenceData> all = reference();
  const SymbolInfo* const info = all->FindSymbol(SymbolId(symbol));
  if (const auto migration = ParseSymbolRedirect(redirect); migration && info != nullptr) {
    session_.Defer(
        [this, symbol_name = info->name, to = *migration] { on_migrated_(symbol_name, to); });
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
  executions_.HandleReference(*taken);
  DeliverPositionEvents(*taken);
}

void ClusterView::LoadReference(std::function<void(const std::string& error)> then) {
  session_.Start(std::make_shared<ReferenceQuery>(*this, std::move(then)),
                 [](CommandBuilder& commands) { return commands.Query(QueryKind::kReference); });
}

std::string ClusterView::LoadReference() {
  ReferenceQuery query(*this, nullptr);
  if (!session_.Run(
          query, [](CommandBuilder& commands) { return commands.Query(QueryKind::kReference); })) {
    return "called by a handler";
  }
  return query.error();
}

}  // namespace lockstep
