#include "node/services/node_fix.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <utility>

#include "gateway/fix/server/fix_server.h"
#include "gateway/fix/session/logon.h"
#include "node/config/host_port.h"
#include "node/metrics/fix_metrics.h"

namespace lockstep {
namespace {

struct FixPortSetting {
  fix::Port port;
  const char* name;
  std::string FixConfig::* address;
};
// The market port comes first: it listens at once, so an order port at the same address fails.
constexpr std::array<FixPortSetting, 2> kFixPorts = {{
    {fix::Port::kMarket, "fix_market", &FixConfig::market_address},
    {fix::Port::kOrder, "fix_orders", &FixConfig::order_address},
}};

// History, market data, and each loop of HTTP and of the binary gateway have a ring reader too.
constexpr std::size_t FixLoopsFor(std::size_t gateway_loops) {
  return std::min(gateway_loops, EventRing::kMaxReaders - 2 - 2 * gateway_loops);
}
static_assert(2 + 2 * kMaxGatewayLoops < EventRing::kMaxReaders);

}  // namespace

Status NodeFix::Check(const ExchangeConfig& config) {
  for (const FixPortSetting& setting : kFixPorts) {
    const std::string& text = config.fix.*setting.address;
    if (text.empty()) {
      continue;
    }
    if (const auto address = ParseHostPort(text, !config.tls.empty()); !address) {
      return address.error();
    }
  }
  if (config.fix.accepts_passwords && config.tls.empty()) {
    return {StatusCode::kInvalidArgument, "fix.passwords needs TLS: set [tls] certificate and key"};
  }
  return Status::Ok();
}

NodeFix::NodeFix(const ExchangeConfig& config, EventRing& events) : config_(config) {
  const bool has_port = !config.fix.order_address.empty() || !config.fix.market_address.empty();
  while (has_port && readers_.size() < FixLoopsFor(config.gateway_loops)) {
    readers_.push_back(&events.Attach());
  }
}

NodeFix::~NodeFix() = default;

void NodeFix::Start(const fix::NodeParts& parts,
                    std::function<bool(const std::function<void()>&)> fast_path, Metrics& metrics) {
  if (readers_.empty()) {
    return;
  }
  server_ = std::make_unique<fix::Server>(
      fix::ServerConfig{
          .tls = config_.tls, .cores = config_.fix.cores, .fast_path = std::move(fast_path)},
      parts, readers_);
  AddFixMetrics(metrics, *server_, !config_.fix.order_address.empty());
  server_->Start();
}

Status NodeFix::Listen() {
  for (const FixPortSetting& setting : kFixPorts) {
    const std::string& text = config_.fix.*setting.address;
    if (text.empty()) {
      continue;
    }
    LOCKSTEP_ASSIGN_OR_RETURN(const auto address, ParseHostPort(text));
    LOCKSTEP_ASSIGN_OR_RETURN(const auto number,
                              server_->Listen(setting.port, address.host, address.port));
    ready_text_ = std::string(" ") + setting.name + "=" + WithPort(text, number) + ready_text_;
  }
  return Status::Ok();
}

void NodeFix::SetStorageFailed(bool has_failed) {
  if (server_ != nullptr) {
    server_->SetStorageFailed(has_failed);
  }
}

void NodeFix::BeginDrain() {
  if (server_ != nullptr) {
    server_->BeginDrain();
  }
}

bool NodeFix::AwaitDrain(std::int64_t timeout_ns) {
  return server_ == nullptr || server_->AwaitDrain(timeout_ns);
}

void NodeFix::Stop() {
  if (server_ != nullptr) {
    server_->Stop();
  }
}

}  // namespace lockstep
