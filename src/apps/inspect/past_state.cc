#include "apps/inspect/past_state.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <filesystem>
#include <iterator>
#include <memory>
#include <span>
#include <string>
#include <system_error>
#include <utility>

#include "apps/inspect/inspect_output.h"
#include "base/clock.h"
#include "base/os/data_directory.h"
#include "lockstep_sbe/Query.h"
#include "protocol/entry.h"
#include "sequencer/snapshot_store.h"

namespace lockstep {

Result<std::unique_ptr<PastState>> PastState::Open(const std::string& directory,
                                                   const PastStateOptions& options) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto log, StoredLog::Open(directory, options.skip_entry));
  std::unique_ptr<PastState> state(new PastState(directory, std::move(log)));
  std::error_code ignored;
  if (!options.ignore_snapshots &&
      std::filesystem::exists(data_part::kSnapshots.In(directory), ignored)) {
    LOCKSTEP_RETURN_IF_ERROR(state->ListSnapshots());
  }
  if (state->log_.start() == 0) {
    state->starts_.push_back(kStartOfLog);
  }
  if (state->starts_.empty()) {
    return Error(
        StatusCode::kCorruption,
        fmt::format("{}: the log begins at position {}, so the replay needs a good snapshot",
                    directory, state->log_.start()));
  }
  return state;
}

Status PastState::ListSnapshots() {
  const SnapshotStore store(data_part::kSnapshots.In(directory_), PrintInspectNote);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto positions, store.Positions());
  for (const std::int64_t position : positions) {
    if (const auto start = MomentOfSnapshot(directory_, position); !start) {
      PrintInspectNote("snapshot skipped: " + start.error().message());
    } else if (position >= log_.start()) {
      starts_.push_back(*start);
    }
  }
  return Status::Ok();
}

Status PastState::StartBefore(const LogMoment& moment) {
  EngineLimits engine_limits;
  engine_limits.writes_postings = false;
  Status failure(StatusCode::kInvalidArgument,
                 directory_ + ": " + Reach() + "; an earlier moment needs an older backup");
  for (const LogMoment& start : starts_) {
    if (!moment.Includes(start)) {
      continue;
    }
    engine_ = std::make_unique<MatchingEngine>(engine_limits, static_cast<EventSink&>(*this));
    replayer_ = std::make_unique<Replayer>(*engine_);
    if (start.position != 0) {
      if (const Status loaded = replayer_->LoadSnapshot(directory_, start.position); !loaded.ok()) {
        PrintInspectNote("snapshot skipped: " + loaded.message());
        failure = {loaded.code(), directory_ + ": no snapshot could be loaded"};
        continue;
      }
    }
    snapshot_position_ = start.position;
    replay_ns_ = 0;
    return Status::Ok();
  }
  return failure;
}

Status PastState::MoveTo(const LogMoment& moment) {
  if (engine_ == nullptr || !moment.Includes(replayer_->moment())) {
    LOCKSTEP_RETURN_IF_ERROR(StartBefore(moment));
  }
  const SystemClock clock;
  const std::int64_t started_ns = clock.MonotonicNs();
  if (const Status replayed = replayer_->Replay(log_, moment); !replayed.ok()) {
    // With several clusters, the operator must learn whose log this is.
    return replayed.message().contains(directory_)
               ? replayed
               : Status(replayed.code(), directory_ + ": " + replayed.message());
  }
  replay_ns_ += clock.MonotonicNs() - started_ns;
  if (moment.position != INT64_MAX && moment.position > replayer_->source_end()) {
    return {StatusCode::kInvalidArgument,
            fmt::format("{}: position {} is beyond the log, whose last entry is at {}", directory_,
                        moment.position, MomentText(replayer_->moment()))};
  }
  return Status::Ok();
}

std::string PastState::Reach() const {
  return "the data reaches back to " +
         (earliest().position == 0 ? "the start of the log" : MomentText(earliest()));
}

std::string PastState::Origin() const {
  return fmt::format("snapshot at position {}, then {} entries in {:.3f} s", snapshot_position_,
                     replayer_->entries(), static_cast<double>(replay_ns_) * 1e-9);
}

void PastState::CommitSlowly(std::size_t length) {
  if (visitor_ != nullptr) {
    (*visitor_)(std::span(event_).first(length));
  }
}

void PastState::VisitImage(const EventVisitor& visit) {
  visitor_ = &visit;
  engine_->WriteImage();
  visitor_ = nullptr;
}

void PastState::VisitQuery(QueryKind kind, std::uint64_t account, const EventVisitor& visit,
                           std::uint32_t symbol, std::uint64_t after_order) {
  std::array<std::byte, limits::kMaxCommandBytes> buffer{};
  auto query = Encode<sbe::Query>(buffer.data(), buffer.size());
  query.header().account(account);
  query.kind(static_cast<std::uint8_t>(kind)).symbol(symbol).afterOrderId(after_order);
  query.putOrigClientOrderId("", 0);
  visitor_ = &visit;
  engine_->Query(std::span(buffer).first(kMessageHeaderBytes + query.encodedLength()));
  visitor_ = nullptr;
}

ReferenceData PastState::ReadReference() {
  ReferenceData reference;
  VisitImage([&](std::span<const std::byte> event) { reference.Apply(event); });
  return reference;
}

ClusterSheet PastState::ReadSheet(const std::string& cluster) {
  ClusterSheet sheet{.name = cluster, .sheet = engine_->ReadBalanceSheet()};
  const ReferenceData reference = ReadReference();
  for (const auto& [id, asset] : reference.assets()) {
    sheet.assets.push_back(asset);
    std::ranges::copy(reference.FormerNames(id), std::back_inserter(sheet.former_names[id]));
  }
  for (const auto& [id, symbol] : reference.symbols()) {
    sheet.symbols.push_back(id.value());
  }
  return sheet;
}

}  // namespace lockstep
