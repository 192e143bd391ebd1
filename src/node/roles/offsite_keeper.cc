#include "node/roles/offsite_keeper.h"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <system_error>
#include <utility>

#include "admin/timeline_keeper.h"
#include "base/digest_trail.h"
#include "base/logging.h"
#include "base/os/data_directory.h"
#include "base/os/posix_file.h"
#include "base/os/text_file.h"
#include "base/time_units.h"
#include "gateway/held_responses.h"
#include "net/web/metrics.h"
#include "node/config/exchange_config.h"
#include "node/config/member_addresses.h"
#include "node/config/member_secret.h"
#include "protocol/text/json_reader.h"
#include "sequencer/aeron/recording/log_base.h"
#include "sequencer/aeron/recording/log_guard.h"
#include "sequencer/aeron/recording/recording_reader.h"
#include "sequencer/state_machine_driver.h"

namespace lockstep {
namespace {

// Returns nullopt unless the status is a standby's. A standby syncs each entry before it applies it.
std::optional<CopyEnd> CopyEndOfStatus(const std::string& status) {
  const auto document = ParseJson(status);
  const auto* const standby = FindJsonMember(document, "standby");
  if (standby == nullptr) {
    return std::nullopt;
  }
  JsonReader reader(*standby);
  const CopyEnd end{.position = reader.Number("verifiedPosition"),
                    .time_ns = reader.Number("timeNs")};
  return end.position == JsonReader(document).Number("appliedPosition") ? end : CopyEnd();
}

}  // namespace

OffsiteKeeper::OffsiteKeeper(const ExchangeConfig& config, const Clock& clock,
                             const StateMachineDriver& driver, OffsitePosition& position,
                             TimelineKeeper& timeline)
    : config_(config),
      clock_(clock),
      driver_(driver),
      position_(position),
      timeline_(timeline),
      // The fence keeper and the sequencer report the errors of these two.
      channel_(FenceChannel::Open(config)),
      log_base_(ReadLogBase(config.data_directory).value_or(0)) {}

void OffsiteKeeper::Start(std::function<void(std::int64_t)> ask_store) {
  if (!config_.standby && config_.offsite_store.empty()) {
    return;
  }
  const std::string& data = config_.data_directory;
  ask_store_ = std::move(ask_store);
  standby_store_ = ReadWholeTextFile(data_part::kStandbyStore.In(data)).value_or("");
  position_.SetWaived(ReadWholeTextFile(data_part::kOffsiteWaived.In(data)).has_value());
  const auto on_demand = [this] {
    demand_ends_ns_ = clock_.MonotonicNs() + HeldResponses::kTimeoutNs;
    Step();
  };
  position_.Require([this] { return driver_.begun_position(); },
                    [this, on_demand] { loop_.Post(on_demand); });
  loop_.Every(std::chrono::milliseconds(250), [this] {
    Step();
    timeline_.AskSecondSite(position_);
  });
  loop_.Start();
}

void OffsiteKeeper::Step() {
  constexpr std::chrono::milliseconds kBusyStep{2};
  constexpr std::int64_t kFailedPauseNs = 100 * kNsPerMs;
  constexpr std::int64_t kIdlePauseNs = 400 * kNsPerMs;
  // Each upload adds an object to the store, so the standby goes first.
  constexpr std::int64_t kStandbyHeadStartNs = 300 * kNsPerMs;

  const CopyEnd confirmed = rule_.Confirmed(driver_.applied_position());
  position_.Confirm(confirmed.position);
  EndWaiverIfCaughtUp(confirmed);
  if (!has_fork_.exchange(rule_.HasFork()) && has_fork_) {
    LogError("offsite", "ALARM: the second site has entries that this cluster lacks");
  }
  const CopyEnd own{.position = driver_.applied_position(), .time_ns = driver_.time_ns()};
  // If entries were applied between the two readings, they describe no single entry.
  if (const CopyEnd lost = rule_.LostEntry(own);
      lost.position != 0 && own.position == driver_.applied_position()) {
    timeline_.OnLostEntry(lost.time_ns);
  }

  const std::int64_t now_ns = clock_.MonotonicNs();
  const std::int64_t wanted = position_.wanted();
  const bool is_busy = !position_.Covers(wanted) && now_ns < demand_ends_ns_;
  const std::int64_t busy_pause_ns = standby_responds_ ? kNsPerMs : kFailedPauseNs;
  if (config_.standby && channel_ && !is_asking_ &&
      now_ns - asked_ns_ >= (is_busy ? busy_pause_ns : kIdlePauseNs)) {
    AskStandby();
  }
  if (!is_busy) {
    return;
  }
  if (standby_position_ >= awaited_position_) {
    awaited_position_ = wanted;
    awaited_since_ns_ = now_ns;
  }
  if (StoreMayConfirm() &&
      (!standby_responds_ || now_ns - awaited_since_ns_ >= kStandbyHeadStartNs) &&
      std::exchange(asked_of_store_, wanted) != wanted) {
    ask_store_(wanted);
  }
  if (!std::exchange(is_step_due_, true)) {
    loop_.After(kBusyStep, [this] {
      is_step_due_ = false;
      Step();
    });
  }
}

// ---- the standby ----

void OffsiteKeeper::AskStandby() {
  is_asking_ = true;
  channel_->Send(client_, PeerAddressOf(*config_.standby), {.wanted_position = position_.wanted()},
                 [this](const Result<FenceMessage>& response) {
                   if (!response || response->predecessor) {
                     return OnStandbyAsked(std::nullopt);
                   }
                   RememberStandbyStore(response->store);
                   if (response->synced_position < 0) {
                     return AskOlderStandby();
                   }
                   OnStandbyAsked(CopyEnd{response->synced_position, response->synced_time_ns});
                 });
}

// A standby of an earlier release shows its end only in its status.
void OffsiteKeeper::AskOlderStandby() {
  client_.Send({.address = PeerAddressOf(*config_.standby),
                .target = "/cluster/v1/status",
                .headers = {{"X-MBX-APIKEY", StatusToken(config_)}},
                .timeout = kFenceTimeout},
               [this](const Result<HttpResult>& result) {
                 OnStandbyAsked(result ? CopyEndOfStatus(result->body) : std::nullopt);
               });
}

void OffsiteKeeper::OnStandbyAsked(const std::optional<CopyEnd>& end) {
  is_asking_ = false;
  asked_ns_ = clock_.MonotonicNs();
  standby_responds_ = end.has_value();
  if (end) {
    standby_position_ = end->position;
    rule_.OnReport(OffsiteCopy::kStandby, *end);
  }
  Step();
}

// ---- the store ----

// The file lets a member rely on the store after a restart, although the standby is gone.
void OffsiteKeeper::RememberStandbyStore(const std::string& store) {
  if (std::exchange(standby_store_, store) == store) {
    return;
  }
  if (const Status status =
          ReplaceTextFile(data_part::kStandbyStore.In(config_.data_directory), store);
      !status.ok()) {
    LogWarning("offsite", "{}", status.message());
  }
}

// A promotion that does not read the store would lose what only the store has confirmed.
bool OffsiteKeeper::StoreMayConfirm() const {
  return !config_.offsite_store.empty() &&
         (!config_.standby || (asked_ns_ != 0 && standby_store_ == config_.offsite_store));
}

void OffsiteKeeper::OnStoreReport(const CopyEnd& end) {
  loop_.Post([this, end] {
    if (StoreMayConfirm()) {
      rule_.OnReport(OffsiteCopy::kStore, end);
      Step();
    }
  });
}

// Reads the log from the nearest sample of the digest trail, which is the end of an entry.
std::optional<bool> OffsiteKeeper::HasEntry(const CopyEnd& end) {
  constexpr std::int64_t kMaxScanBytes = std::int64_t{32} << 20U;
  const std::string& data = config_.data_directory;
  std::int64_t from = log_base_;
  for (const DigestAt& sample : driver_.digest_trail().Recent()) {
    if (sample.position < end.position) {
      from = std::max(from, sample.position);
    }
  }
  if (recording_ < 0) {
    const auto recording = FindLogRecording(data);
    recording_ = recording ? recording->id : -1;
  }
  if (recording_ < 0 || end.position <= from || end.position - from > kMaxScanBytes) {
    return std::nullopt;
  }
  auto reader = RecordingReader::Open(data_part::kArchive.In(data), recording_, from - log_base_,
                                      driver_.applied_position() - log_base_);
  if (!reader) {
    return std::nullopt;
  }
  for (auto next = reader->Next(); next && *next; next = reader->Next()) {
    if (const CopyEnd own{log_base_ + (*next)->position, (*next)->timestamp_ns};
        own.position >= end.position) {
      return own == end;
    }
  }
  return std::nullopt;
}

// ---- the waiver ----

void OffsiteKeeper::Waive(std::function<void(Status)> done) {
  if (!position_.is_required()) {
    return done({StatusCode::kInvalidArgument, "this node has no standby and no offsite_store"});
  }
  loop_.Post([this, done = std::move(done)] {
    const Status stored = ReplaceTextFile(data_part::kOffsiteWaived.In(config_.data_directory),
                                          "until the second site has caught up\n");
    if (stored.ok()) {
      waived_ns_ = clock_.WallNs();
      position_.SetWaived(true);
      LogWarning("offsite", "payments no longer wait for the second site");
    }
    done(stored);
  });
}

void OffsiteKeeper::EndWaiverIfCaughtUp(const CopyEnd& confirmed) {
  if (!position_.is_waived() || confirmed.time_ns <= waived_ns_ ||
      clock_.WallNs() - confirmed.time_ns > HeldResponses::kTimeoutNs) {
    return;
  }
  // After an error the waiver stays in force and visible, as it would be after a restart.
  std::error_code error;
  std::filesystem::remove(data_part::kOffsiteWaived.In(config_.data_directory), error);
  if (!error && SyncDirectory(config_.data_directory).ok()) {
    position_.SetWaived(false);
    LogInfo("offsite", "payments wait for the second site again");
  }
}

void OffsiteKeeper::AddMetrics(Metrics& metrics) const {
  metrics.AddGauge("lockstep_offsite_position", "End of the log that the second site has confirmed",
                   {}, [this] { return static_cast<double>(position_.confirmed()); });
  metrics.AddGauge("lockstep_offsite_waived",
                   "1: an operator has waived the wait for the second site", {},
                   [this] { return position_.is_waived() ? 1.0 : 0.0; });
  metrics.AddGauge("lockstep_offsite_forked",
                   "1: the second site has entries that this cluster lacks", {},
                   [this] { return has_fork_ ? 1.0 : 0.0; });
  metrics.AddCounter("lockstep_offsite_timeouts_total",
                     "Responses that the second site did not confirm in time", {},
                     [this] { return static_cast<double>(position_.timeouts()); });
}

}  // namespace lockstep
