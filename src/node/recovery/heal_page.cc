#include "node/recovery/heal_page.h"

#include <fmt/format.h>

#include <algorithm>
#include <optional>
#include <utility>
#include <vector>

#include "base/logging.h"
#include "net/web/response_head.h"
#include "node/metrics/web_metrics.h"
#include "node/services/service_setup.h"

namespace lockstep {
namespace {

// The code that a node uses in all responses while it is not serving.
constexpr int kCodeUnavailable = -1001;
constexpr double kPercent = 100;

}  // namespace

HealPage::HealPage(const ExchangeConfig& config) {
  metrics_.AddGauge("lockstep_healing", "1: this node is replacing its data with another node's",
                    {}, [] { return 1.0; });
  metrics_.AddGauge("lockstep_healing_copied_ratio",
                    "Fraction of the other node's data that has been copied", {},
                    [this] { return copied_.load(); });
  const auto options = ToWebOptions({.address = config.http_address,
                                     .tls = config.tls,
                                     .trusted_proxies = config.trusted_proxies,
                                     .internal_addresses = config.internal_addresses,
                                     .connections_per_address = config.connections_per_address,
                                     .idle_timeout_s = config.idle_timeout_s});
  Status status = options ? Status::Ok() : options.error();
  if (status.ok()) {
    auto web = WebServer::Start(*options,
                                {.clock = clock_,
                                 .trading = loop_,
                                 .stream = loop_,
                                 .metrics = metrics_,
                                 .trouble = [this] { return std::optional(Text()); }},
                                {{.path = "/cluster", .http = this, .always_serves = true}});
    status = web ? Status::Ok() : web.error();
    web_ = web ? std::move(*web) : nullptr;
  }
  if (status.ok()) {
    AddWebMetrics(metrics_, web_->counters());
  } else {
    LogWarning("heal", "/metrics is not available meanwhile: {}", status.message());
  }
  loop_.Start();
}

HealPage::~HealPage() {
  loop_.Stop();
  web_.reset();
}

void HealPage::SetStatusText(std::string text) {
  const std::scoped_lock lock(mutex_);
  text_ = std::move(text);
}

void HealPage::SetProgress(std::int64_t done_bytes, std::int64_t total_bytes) {
  copied_.store(static_cast<double>(done_bytes) /
                static_cast<double>(std::max<std::int64_t>(total_bytes, 1)));
}

std::string HealPage::Text() const {
  const std::scoped_lock lock(mutex_);
  const double copied = copied_.load();
  return "healing: " + text_ + (copied > 0 ? fmt::format(", {:.0f} %", copied * kPercent) : "");
}

void HealPage::Handle(const HttpRequest& /*request*/, std::shared_ptr<HttpResponder> responder) {
  responder->Send(MakeErrorReply(503, kCodeUnavailable, Text()));
}

}  // namespace lockstep
