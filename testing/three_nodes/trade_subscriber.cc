#include "testing/three_nodes/trade_subscriber.h"

#include <fmt/format.h>
#include <time.h>

#include <cstdint>
#include <string>
#include <utility>

#include "base/status.h"
#include "base/time_units.h"
#include "client/credentials.h"
#include "client/sbe_client.h"
#include "client/wire.h"
#include "lockstep_sbe/SubscribeAck.h"
#include "lockstep_sbe/Trade.h"
#include "testing/launch/local_cluster.h"
#include "testing/support/public_trades.h"

namespace lockstep::testing_system {
namespace {

constexpr std::uint32_t kSymbol = 1;
constexpr std::uint8_t kTradesKind = 1;
constexpr std::int64_t kStayNs = 500 * kNsPerMs;
constexpr std::int64_t kConnectMs = 500;
constexpr std::int64_t kFillNs = 60'000 * kNsPerMs;

void Pause() {
  const timespec pause = {0, 5 * kNsPerMs};
  nanosleep(&pause, nullptr);
}

}  // namespace

TradeSubscriber::TradeSubscriber(const LocalCluster& cluster, Credentials credentials)
    : cluster_(cluster), credentials_(std::move(credentials)), thread_([this] { Run(); }) {}

TradeSubscriber::~TradeSubscriber() { Stop(); }

void TradeSubscriber::Stop() {
  stopping_.store(true);
  if (thread_.joinable()) {
    thread_.join();
  }
}

void TradeSubscriber::Fault(const std::string& what) {
  if (fault_.empty()) {
    fault_ = what;
  }
}

void TradeSubscriber::Run() {
  while (!stopping_.load()) {
    node_ = (node_ + 1) % cluster_.size();
    if (SwitchTo(node_)) {
      switches_.fetch_add(1);
      FillFrom(cluster_.http_address(node_), UINT64_MAX);
      Listen();
    } else {
      Pause();
    }
  }
}

bool TradeSubscriber::SwitchTo(int node) {
  last_on_connection_ = 0;
  auto client = SbeClient::Connect(cluster_.sbe_address(node), kConnectMs);
  if (!client || !(*client)->Logon(credentials_, {}, kConnectMs) ||
      !(*client)->Send(commands_.Subscribe(kSymbol, kTradesKind)).ok()) {
    return false;
  }
  client_ = std::move(*client);
  return true;
}

// Listens until it is time to switch nodes or the connection closes. A node that lags sends nothing
// new until it has caught up.
void TradeSubscriber::Listen() {
  const std::int64_t until_ns = clock_.MonotonicNs() + kStayNs;
  while (!stopping_.load() && clock_.MonotonicNs() < until_ns) {
    const auto message = client_->Receive(20);
    if (!message) {
      if (message.error().code() != StatusCode::kUnavailable) {
        return;
      }
      continue;
    }
    if (auto trade = As<sbe::Trade>(*message)) {
      OnStreamedTrade(trade->tradeId(), {trade->price(), trade->quantity()});
    }
  }
}

void TradeSubscriber::OnStreamedTrade(std::uint64_t id, const SeenTrade& trade) {
  if (last_on_connection_ != 0 && id != last_on_connection_ + 1) {
    return Fault(fmt::format("on one connection to node {} trade {} came after {}", node_, id,
                             last_on_connection_));
  }
  last_on_connection_ = id;
  if (!trades_.empty() && id > trades_.rbegin()->first + 1) {
    FillUpTo(id);
  }
  Record(id, trade);
}

void TradeSubscriber::Record(std::uint64_t id, const SeenTrade& trade) {
  const auto [known, is_new] = trades_.emplace(id, trade);
  if (!is_new && !(known->second == trade)) {
    return Fault(fmt::format("node {} reports trade {} differently", node_, id));
  }
  if (trades_.size() != trades_.rbegin()->first - trades_.begin()->first + 1) {
    return Fault(fmt::format("there is a gap before trade {} of node {}", id, node_));
  }
  last_id_.store(trades_.rbegin()->first);
}

void TradeSubscriber::FillUpTo(std::uint64_t id) {
  const std::int64_t deadline_ns = clock_.MonotonicNs() + kFillNs;
  int node = node_;
  while (trades_.rbegin()->first + 1 < id && clock_.MonotonicNs() < deadline_ns) {
    if (!FillFrom(cluster_.http_address(node), id)) {
      // Try another node: this one may be gone or may have stored less. All nodes must have the
      // same trades.
      node = (node + 1) % cluster_.size();
      Pause();
    }
  }
}

bool TradeSubscriber::FillFrom(const std::string& http_address, std::uint64_t id) {
  if (trades_.empty()) {
    return false;
  }
  const auto page = TradesFrom(http_address, trades_.rbegin()->first + 1);
  if (!page || page->empty()) {
    return false;
  }
  for (const PublicTrade& trade : *page) {
    if (trade.id < id) {
      Record(trade.id, {trade.price_ticks, trade.quantity_lots});
      ++filled_;
    }
  }
  return true;
}

}  // namespace lockstep::testing_system
