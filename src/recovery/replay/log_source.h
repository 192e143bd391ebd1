// The committed entries of a log, wherever they are stored: in a chunk (below), or in a journal or
// an Aeron recording (stored_log.h).
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>

#include "base/status.h"
#include "recovery/backup/log_chunk.h"

namespace lockstep {

// The state after all entries up to a position or a time. The default is the end of the log.
struct LogMoment {
  std::int64_t position = INT64_MAX;
  std::int64_t time_ns = INT64_MAX;

  [[nodiscard]] bool Includes(const LogMoment& other) const {
    return other.position <= position && other.time_ns <= time_ns;
  }
};

inline constexpr LogMoment kStartOfLog{.position = 0, .time_ns = 0};

// "position 4096 (2026-05-01T12:00:00.000000000Z)". `--at` accepts both parts.
[[nodiscard]] std::string MomentText(const LogMoment& moment);

class LogSource {
 public:
  using Visitor = std::function<void(const LogMoment&, std::span<const std::byte> entry)>;

  virtual ~LogSource() = default;

  // Visits the entries after position `from` that `until` includes, without those that an operator
  // has skipped. Returns the position where the source ends, or INT64_MAX if it has an entry beyond
  // `until`. kCorruption, kIoError.
  [[nodiscard]] virtual Result<std::int64_t> Read(std::int64_t from, const LogMoment& until,
                                                  const Visitor& visit) const = 0;

  // The digest that the cluster had after an entry, if the source has recorded it.
  [[nodiscard]] virtual std::optional<std::uint64_t> DigestAfter(std::int64_t /*position*/) const {
    return std::nullopt;
  }
};

// One chunk of a series. Chunks may overlap, because a replay reads only after its own position.
// Lifetime: the chunk must outlive this object.
class ChunkSource final : public LogSource {
 public:
  explicit ChunkSource(const LogChunk& chunk) : chunk_(chunk) {}

  [[nodiscard]] Result<std::int64_t> Read(std::int64_t from, const LogMoment& until,
                                          const Visitor& visit) const override;
  [[nodiscard]] std::optional<std::uint64_t> DigestAfter(std::int64_t position) const override;

 private:
  const LogChunk& chunk_;
};

}  // namespace lockstep
