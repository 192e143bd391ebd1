// A private engine that holds one cluster's state at a past moment, rebuilt from a snapshot and the
// log after it.
//
// Cost: the time and engine memory of a node's restart.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "apps/inspect/cut/cluster_cut.h"
#include "base/event_sink.h"
#include "base/limits.h"
#include "base/status.h"
#include "engine/matching_engine.h"
#include "protocol/query_kind.h"
#include "protocol/reference_data.h"
#include "recovery/replay/replayer.h"
#include "recovery/replay/stored_log.h"

namespace lockstep {

struct PastStateOptions {
  bool ignore_snapshots = false;
  std::int64_t skip_entry = 0;
};

class PastState final : private EventSink {
 public:
  using EventVisitor = std::function<void(std::span<const std::byte>)>;

  // kNotFound: the directory has no log. kCorruption: it has no snapshot to start the log from.
  [[nodiscard]] static Result<std::unique_ptr<PastState>> Open(const std::string& directory,
                                                               const PastStateOptions& options);

  // Moves forward by replaying, or backward by starting again. kInvalidArgument: the data does not
  // reach the moment. After any error the state is undefined.
  [[nodiscard]] Status MoveTo(const LogMoment& moment);

  [[nodiscard]] const StoredLog& log() const { return log_; }
  [[nodiscard]] const LogMoment& earliest() const { return starts_.back(); }
  // Says how far back the data reaches.
  [[nodiscard]] std::string Reach() const;

  // ---- after MoveTo ----

  // The last entry that the state includes.
  [[nodiscard]] const LogMoment& moment() const { return replayer_->moment(); }
  [[nodiscard]] bool is_at_end() const { return replayer_->source_end() != INT64_MAX; }
  [[nodiscard]] const MatchingEngine& engine() const { return *engine_; }
  // Says which snapshot and how many entries the state was built from.
  [[nodiscard]] std::string Origin() const;
  [[nodiscard]] ReferenceData ReadReference();
  [[nodiscard]] ClusterSheet ReadSheet(const std::string& cluster);
  void VisitImage(const EventVisitor& visit);
  // Visits the rows and the QueryEnd.
  void VisitQuery(QueryKind kind, std::uint64_t account, const EventVisitor& visit,
                  std::uint32_t symbol = 0, std::uint64_t after_order = 0);

 private:
  PastState(std::string directory, StoredLog log)
      : directory_(std::move(directory)), log_(std::move(log)) {}
  [[nodiscard]] Status ListSnapshots();
  [[nodiscard]] Status StartBefore(const LogMoment& moment);

  std::byte* ClaimSlowly(std::size_t /*length*/) override { return event_.data(); }
  void CommitSlowly(std::size_t length) override;

  const std::string directory_;
  const StoredLog log_;
  // Where a replay can start, newest first: snapshots, and position 0 if the log is complete.
  std::vector<LogMoment> starts_;
  std::unique_ptr<MatchingEngine> engine_;
  std::unique_ptr<Replayer> replayer_;
  std::int64_t snapshot_position_ = 0;
  std::int64_t replay_ns_ = 0;
  const EventVisitor* visitor_ = nullptr;
  alignas(8) std::array<std::byte, limits::kMaxEventBytes> event_{};
};

}  // namespace lockstep
