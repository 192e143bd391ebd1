// The request ids of a client that counts its requests (docs/protocol.md, "Exactly once").
//
// A series can have 128 requests without an answer. When there are more, further series begin. An
// unused series costs the client 48 bytes, and the exchange forgets it after 120 s.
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

  // `high`: a random number, the high half of the first series. The others follow it.
  explicit SequencedIds(std::uint64_t high) : next_high_(high) {}

  // Nothing: too many requests have no answer.
  [[nodiscard]] std::optional<RequestId> Next();
  // The request has its answer. Ids that are not from here are ignored.
  void Close(const RequestId& id);
  // Nobody waits for the answer any more, but the caller may repeat the request. So its series ends
  // here, and the exchange remembers it for 120 s.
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
