// Advances a member's off-site position: asks the standby, takes the backup's reports, and compares
// both with the member's own log. Also keeps the operator's waiver.
//
// Followers ask the standby too, though rarely, so that their waivers end when the leader's does.
// Lifetime: stop the gateways' loops before destroying the keeper.
// Threads: any. The work runs on a thread of its own.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "base/clock.h"
#include "base/status.h"
#include "gateway/offsite_position.h"
#include "gateway/offsite_rule.h"
#include "net/client/http_client.h"
#include "net/io_thread.h"
#include "node/promotion/fence.h"

namespace lockstep {

class Metrics;
class StateMachineDriver;
class TimelineKeeper;
struct ExchangeConfig;

class OffsiteKeeper {
 public:
  // The arguments must outlive the keeper. `clock` tells the log's time.
  OffsiteKeeper(const ExchangeConfig& config, const Clock& clock, const StateMachineDriver& driver,
                OffsitePosition& position, TimelineKeeper& timeline);
  ~OffsiteKeeper() { loop_.Stop(); }
  OffsiteKeeper(const OffsiteKeeper&) = delete;
  OffsiteKeeper& operator=(const OffsiteKeeper&) = delete;

  // Does nothing if the settings name no second site. Call before the gateways serve.
  // `ask_store` runs on the keeper's thread, with the position that the backup should upload.
  void Start(std::function<void(std::int64_t)> ask_store);
  void AddMetrics(Metrics& metrics) const;

  void OnStoreReport(const CopyEnd& end);
  // Lets responses pass unconfirmed until the second site has caught up, even across restarts.
  // `done` runs on any thread. kInvalidArgument: the settings name no second site. kIoError.
  void Waive(std::function<void(Status)> done);

 private:
  // All of these run on the keeper's thread.
  void Step();
  void AskStandby();
  void AskOlderStandby();
  void OnStandbyAsked(const std::optional<CopyEnd>& end);
  void RememberStandbyStore(const std::string& store);
  [[nodiscard]] bool StoreMayConfirm() const;
  [[nodiscard]] std::optional<bool> HasEntry(const CopyEnd& end);
  void EndWaiverIfCaughtUp(const CopyEnd& confirmed);

  const ExchangeConfig& config_;
  const Clock& clock_;
  const StateMachineDriver& driver_;
  OffsitePosition& position_;
  TimelineKeeper& timeline_;
  const Result<FenceChannel> channel_;
  const std::int64_t log_base_;
  OffsiteRule rule_{[this](const CopyEnd& end) { return HasEntry(end); }};
  std::function<void(std::int64_t)> ask_store_;
  std::int64_t recording_ = -1;
  std::string standby_store_;   // the store that the standby's promotion would fence
  std::int64_t waived_ns_ = 0;  // log time; the other times are monotonic
  std::int64_t demand_ends_ns_ = 0;
  std::int64_t asked_ns_ = 0;  // when the last request to the standby ended; 0: none has
  // The oldest wanted position that the standby has not confirmed, and since when it is wanted.
  std::int64_t awaited_position_ = 0;
  std::int64_t awaited_since_ns_ = 0;
  std::int64_t standby_position_ = 0;
  std::int64_t asked_of_store_ = 0;
  bool is_asking_ = false;
  bool standby_responds_ = false;
  bool is_step_due_ = false;
  std::atomic<bool> has_fork_{false};
  IoThread loop_{"offsite"};
  HttpClient client_{loop_};
};

}  // namespace lockstep
