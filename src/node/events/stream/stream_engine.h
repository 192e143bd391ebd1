// A second engine, for the event stream: encodes each entry's events and its state as SBE frames.
//
// The frames depend only on the log, and not on the entry at which this engine began to write them.
// Threads: one.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "base/event_sink.h"
#include "base/limits.h"
#include "engine/engine_view.h"
#include "engine/matching_engine.h"
#include "node/events/stream/event_translator.h"
#include "recovery/replay/log_source.h"

namespace lockstep {

class StreamEngine final : private EventSink {
 public:
  explicit StreamEngine(const EngineLimits& engine_limits) : engine_(engine_limits, *this) {}

  // Use this before Start to load a snapshot and apply entries. Their events are dropped.
  [[nodiscard]] MatchingEngine& engine() { return engine_; }
  // The position and time of the last applied entry.
  [[nodiscard]] LogMoment moment() const;

  void Start();
  [[nodiscard]] bool is_started() const { return is_started_; }

  // ---- these require Start ----

  // Applies the entry, and appends its events.
  void Apply(const LogMoment& at, std::span<const std::byte> entry, std::string& frames);
  // Appends one part of the state: the definitions, one account, or the end marker. Returns false
  // for the end marker. Parts count from 1.
  bool WriteStatePart(std::uint32_t part, std::string& frames);

 private:
  std::byte* ClaimSlowly(std::size_t /*length*/) override { return claimed_.data(); }
  void CommitSlowly(std::size_t length) override;

  // Calls `visit(event)` for the kept events, and forgets them.
  void Drain(const auto& visit);
  void WriteActions(std::span<const std::byte> entry);
  // The engine reports an insurance fund's position only when the fund trades.
  void NoteFundPosition(std::span<const std::byte> event);
  void ReportChangedFunds();

  // A command that was not executed.
  struct Refusal {
    std::uint16_t command_index;
    const char* reason;  // null: a repeat of an earlier request
  };

  alignas(8) std::array<std::byte, limits::kMaxEventBytes> claimed_{};
  bool is_started_ = false;
  std::vector<std::byte> kept_;  // each event after its length, aligned as in an event ring
  std::vector<Refusal> refusals_;
  std::map<std::uint32_t, EngineView::FundPosition> fund_positions_;  // as last reported
  EventTranslator translator_;
  MatchingEngine engine_;
};

}  // namespace lockstep
