// play_runs: replays the output of record_runs from standard input on the engine. Prints one line
// per run, with the final state digest and the checksums of all events and snapshots.
#include <cinttypes>
#include <cstddef>
#include <cstdint>
#include <cstdio>
#include <cstring>
#include <memory>
#include <optional>
#include <span>
#include <vector>

#include "base/assert.h"
#include "base/crc32c.h"
#include "engine/matching_engine.h"
#include "testing/arm64/recorded_step.h"
#include "testing/support/memory_snapshot.h"
#include "testing/support/recording_sink.h"

namespace lockstep::testing {
namespace {

using Kind = RecordedStep::Kind;

class PlayedRun {
 public:
  explicit PlayedRun(const EngineLimits& limits)
      : limits_(limits), engine_(std::make_unique<MatchingEngine>(limits, sink_)) {}

  void Play(const RecordedStep& step, std::span<const std::byte> bytes) {
    if (step.kind == Kind::kEntry) {
      engine_->Apply(step.position, step.timestamp_ns, bytes);
      ++entries_;
    } else if (step.kind == Kind::kQuery) {
      engine_->Query(bytes);
    } else {
      Reload();
    }
    for (const std::vector<std::byte>& event : sink_.Take()) {
      events_crc_ = Crc32c(event, events_crc_);
      ++events_;
    }
  }

  void Print(std::span<const std::byte> name) const {
    std::printf("%.*s: entries %" PRIu64 " events %" PRIu64 " digest %016" PRIx64
                " events-crc %08" PRIx32 " snapshots-crc %08" PRIx32 "\n",
                static_cast<int>(name.size()), reinterpret_cast<const char*>(name.data()), entries_,
                events_, engine_->Digest(), events_crc_, snapshots_crc_);
  }

 private:
  void Reload() {
    testing_support::MemorySnapshot snapshot;
    LOCKSTEP_ASSERT(engine_->Audit().ok());
    LOCKSTEP_ASSERT(engine_->WriteSnapshot(snapshot));
    snapshots_crc_ = Crc32c(snapshot.bytes(), snapshots_crc_);
    engine_ = std::make_unique<MatchingEngine>(limits_, sink_);
    LOCKSTEP_ASSERT(engine_->LoadSnapshot(snapshot).ok());
  }

  const EngineLimits limits_;
  RecordingSink sink_;
  std::unique_ptr<MatchingEngine> engine_;
  std::uint64_t entries_ = 0;
  std::uint64_t events_ = 0;
  std::uint32_t events_crc_ = 0;
  std::uint32_t snapshots_crc_ = 0;
};

// Returns false if the input ends in the middle of a run.
bool PlayAll() {
  std::optional<PlayedRun> run;
  std::vector<std::byte> bytes;
  for (RecordedStep step; std::fread(&step, sizeof(step), 1, stdin) == 1;) {
    bytes.resize(step.bytes);
    if (!bytes.empty() && std::fread(bytes.data(), bytes.size(), 1, stdin) != 1) {
      return false;
    }
    if (step.kind == Kind::kBegin) {
      EngineLimits limits;
      LOCKSTEP_ASSERT(bytes.size() == sizeof(limits));
      std::memcpy(&limits, bytes.data(), sizeof(limits));
      run.emplace(limits);
    } else if (!run) {
      return false;
    } else if (step.kind == Kind::kEnd) {
      run->Print(bytes);
      run.reset();
    } else {
      run->Play(step, bytes);
    }
  }
  return !run;
}

}  // namespace
}  // namespace lockstep::testing

int main() {
  if (!lockstep::testing::PlayAll()) {
    std::fputs("play_runs: the input is not a sequence of whole runs\n", stderr);
    return 1;
  }
  return 0;
}
