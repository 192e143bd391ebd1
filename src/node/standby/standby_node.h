// The part of an exchange process that makes it a standby: it owns the feed, tells the gateways
// which member leads, and reports status, health and metrics.
//
// Threads: the main thread calls Start, Watch and BeginStop; any thread may call the other methods.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "base/leadership.h"
#include "base/status.h"
#include "net/web/metrics.h"
#include "net/web_handler.h"
#include "node/standby/standby_feed.h"
#include "sequencer/state_machine_driver.h"

namespace lockstep {

class StandbyNode final : public HttpHandler {
 public:
  // All parts must outlive the node.
  struct Parts {
    const ExchangeConfig& config;
    Leadership& leadership;
    const StateMachineDriver& driver;
    StandbySequencer& sequencer;
    HistoryRecorder& history;
  };

  explicit StandbyNode(const Parts& parts)
      : parts_(parts), feed_(parts.config, parts.sequencer, parts.history) {}

  // See StandbyFeed.
  [[nodiscard]] Status Start() { return feed_.Start(); }
  void BeginStop() { feed_.BeginStop(); }
  // Call a few times a second.
  void Watch();

  // Why the standby's data is stale or suspect; empty if it is neither.
  [[nodiscard]] std::optional<std::string> Trouble() const;
  void AddMetrics(Metrics& metrics) const;
  // Serves /cluster/v1/status.
  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override;

 private:
  [[nodiscard]] std::string StatusJson() const;

  const Parts parts_;
  StandbyFeed feed_;
};

}  // namespace lockstep
