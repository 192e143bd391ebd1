// Serves HTTP while a node heals: /metrics, /healthz with the progress, and 503 for all other
// requests. The other members treat the node as absent.
//
// Threads: any thread may call SetStatusText and SetProgress; the owner calls the other methods.
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <mutex>
#include <string>

#include "base/clock.h"
#include "net/io_thread.h"
#include "net/web/metrics.h"
#include "net/web/web_server.h"
#include "net/web_handler.h"
#include "node/config/exchange_config.h"

namespace lockstep {

class HealPage final : private HttpHandler {
 public:
  // If the port cannot be opened, prints the error to stderr; the node heals without the page.
  explicit HealPage(const ExchangeConfig& config);
  ~HealPage() override;
  HealPage(const HealPage&) = delete;
  HealPage& operator=(const HealPage&) = delete;

  void SetStatusText(std::string text);
  void SetProgress(std::int64_t done_bytes, std::int64_t total_bytes);

 private:
  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override;
  [[nodiscard]] std::string Text() const;

  const SystemClock clock_;
  mutable std::mutex mutex_;
  std::string text_;  // guarded by mutex_
  std::atomic<double> copied_{0};
  Metrics metrics_;
  IoThread loop_{"healing"};
  std::unique_ptr<WebServer> web_;  // null if the port could not be opened
};

}  // namespace lockstep
