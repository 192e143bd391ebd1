#include "apps/inspect/past_state.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <expected>
#include <filesystem>
#include <memory>
#include <span>
#include <string>
#include <system_error>
#include <utility>

#include "apps/inspect/inspect_output.h"
#include "base/clock.h"
#include "base/os/data_directory.h"
#include "engine/snapshot/snapshot_header.h"
#include "lockstep_sbe/Query.h"
#include "protocol/entry.h"
#include "sequencer/snapshot_file.h"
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
    state->starts_.push_back({.position = 0, .time_ns = 0});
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
    auto reader = SnapshotFileReader::Open(store.PathOf(position));
    SnapshotHeader header{};
    const Status read = reader ? ReadSnapshotHeader(*reader, UINT32_MAX, header) : reader.error();
    if (!read.ok()) {
      PrintInspectNote("snapshot skipped: " + read.message());
    } else if (position >= log_.start()) {
      starts_.push_back({.position = position, .time_ns = header.now_ns});
    }
  }
  return Status::Ok();
}

Status PastState::StartBefore(const LogMoment& moment) {
  const SnapshotStore store(data_part::kSnapshots.In(directory_), PrintInspectNote);
  EngineLimits engine_limits;
  engine_limits.writes_postings = false;
  Status failure(StatusCode::kInvalidArgument,
                 directory_ + ": " + Reach() + "; an earlier moment needs an older backup");
  for (const LogMoment& start : starts_) {
    if (!moment.Includes(start)) {
      continue;
    }
    engine_ = std::make_unique<MatchingEngine>(engine_limits, static_cast<EventSink&>(*this));
    if (start.position != 0) {
      if (const auto loaded = store.LoadOne(start.position, *engine_); !loaded) {
        PrintInspectNote("snapshot skipped: " + loaded.error().message());
        failure = {loaded.error().code(), directory_ + ": no snapshot could be loaded"};
        continue;
      }
    }
    moment_ = start;
    snapshot_position_ = start.position;
    entries_ = 0;
    replay_ns_ = 0;
    return Status::Ok();
  }
  return failure;
}

Status PastState::MoveTo(const LogMoment& moment) {
  if (engine_ == nullptr || !moment.Includes(moment_)) {
    LOCKSTEP_RETURN_IF_ERROR(StartBefore(moment));
  }
  const SystemClock clock;
  const std::int64_t started_ns = clock.MonotonicNs();
  const auto end = log_.Read(
      moment_.position, moment, [this](const LogMoment& at, std::span<const std::byte> entry) {
        engine_->Apply(at.position, at.time_ns, entry);
        moment_ = {.position = at.position, .time_ns = std::max(at.time_ns, moment_.time_ns)};
        ++entries_;
      });
  replay_ns_ += clock.MonotonicNs() - started_ns;
  if (!end) {
    return end.error();
  }
  if (const auto rules = engine_->Rules(); !rules.is_known) {
    return {
        StatusCode::kUnimplemented,
        fmt::format(
            "{}: the log activates rules {}, which this program does not know: use a newer program",
            directory_, rules.number)};
  }
  if (moment.position != INT64_MAX && moment.position > *end) {
    return {StatusCode::kInvalidArgument,
            fmt::format("{}: position {} is beyond the log, whose last entry is at {}", directory_,
                        moment.position, MomentText(moment_))};
  }
  is_at_end_ = *end != INT64_MAX;
  return Status::Ok();
}

std::string PastState::Reach() const {
  return "the data reaches back to " +
         (earliest().position == 0 ? "the start of the log" : MomentText(earliest()));
}

std::string PastState::Origin() const {
  return fmt::format("snapshot at position {}, then {} entries in {:.3f} s", snapshot_position_,
                     entries_, static_cast<double>(replay_ns_) * 1e-9);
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
  }
  for (const auto& [id, symbol] : reference.symbols()) {
    sheet.symbols.push_back(id.value());
  }
  return sheet;
}

}  // namespace lockstep
