// Allocates the ids of a client's sequenced requests (docs/trade/protocol.md, "Exactly once").
//
// A series can have 128 requests in flight; more requests start further series. An unused series
// costs the client 48 bytes, and the exchange forgets it after 120 s.
// Threads: one at a time.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include "base/strong_id.h"
#include "protocol/request_window.h"

namespace lockstep {

class SequencedIds {
 public:
  static constexpr std::size_t kMaxSeries = 64;

  // `high`: a random number, the high half of the first series' ids. Later series count up from it.
  explicit SequencedIds(std::uint64_t high) : next_high_(high) {}

  // Returns nullopt if too many requests are in flight.
  [[nodiscard]] std::optional<RequestId> Next();
  // Call this when the request has its response. Ignores ids from other sources.
  void Close(const RequestId& id);
  // Call this when the caller stops waiting for the response but may still resend the request. The
  // request's series ends here, and the exchange remembers it for 120 s.
  void GiveUp(const RequestId& id);

 private:
  struct Series {
    std::uint64_t high;
    RequestWindow window;
  };
  [[nodiscard]] std::vector<Series>::iterator Find(const RequestId& id);

  std::uint64_t next_high_;
  std::vector<Series> series_;
};

}  // namespace lockstep
