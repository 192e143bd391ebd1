// An engine without a log or readers, for benchmarks that submit commands one at a time.
//
// Threads: single-threaded.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "base/assert.h"
#include "base/event_sink.h"
#include "base/limits.h"
#include "engine/matching_engine.h"
#include "lockstep_sbe/Tick.h"
#include "protocol/entry.h"

namespace lockstep {

class StandaloneEngine : private EventSink {
 public:
  explicit StandaloneEngine(const EngineLimits& limits)
      : engine_(std::make_unique<MatchingEngine>(limits, static_cast<EventSink&>(*this))) {}

  // Applies an entry with one command.
  template <class Codec, class Fill>
  void Send(Fill&& fill) {
    std::byte message[limits::kMaxCommandBytes] = {};
    auto command = Encode<Codec>(message, sizeof(message));
    fill(command);
    EntryBuilder entry(buffer_.data(), buffer_.size());
    entry.Begin(1, 1, static_cast<std::uint64_t>(position_ + 1));
    LOCKSTEP_ASSERT(entry.Add({message, kMessageHeaderBytes + command.encodedLength()}));
    Apply(entry.Finish());
  }
  void Tick() {
    Send<sbe::Tick>([](sbe::Tick&) {});
  }
  // Each entry advances the time by one microsecond.
  void Apply(std::span<const std::byte> entry) {
    ++position_;
    time_ns_ += 1'000;
    engine_->Apply(position_, time_ns_, entry);
  }
  void Wait(std::int64_t ns) { time_ns_ += ns; }

  // Whether the engine has deferred work that is due in the next entry.
  [[nodiscard]] bool HasNext() const { return engine_->NextDeadlineNs() <= time_ns_; }
  [[nodiscard]] std::int64_t time_ns() const { return time_ns_; }
  [[nodiscard]] const MatchingEngine& engine() const { return *engine_; }

 protected:
  virtual void OnEvent(std::span<const std::byte> /*event*/) {}

 private:
  std::byte* ClaimSlowly(std::size_t /*length*/) override { return event_.data(); }
  void CommitSlowly(std::size_t length) override { OnEvent({event_.data(), length}); }

  std::vector<std::byte> event_ = std::vector<std::byte>(limits::kMaxEventBytes);
  std::vector<std::byte> buffer_ = std::vector<std::byte>(limits::kMaxBatchBytes);
  std::unique_ptr<MatchingEngine> engine_;
  std::int64_t position_ = 0;
  std::int64_t time_ns_ = 0;
};

}  // namespace lockstep
