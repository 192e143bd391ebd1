// The private events of one account in one cluster. Every node sends all of them; the user receives
// each one exactly once, in order and without gaps.
//
// Threads: call all functions with the lock of the cluster's session held.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "lockstep/client.h"
#include "protocol/reference_data.h"

namespace lockstep {

class ClusterSession;

class ExecutionFeed {
 public:
  // `session` is first called when an event arrives. `options` must outlive this object.
  ExecutionFeed(std::string cluster, const sdk::ClientOptions& options,
                std::function<ClusterSession&()> session);

  // The sequence of the last delivered event; missed events after it must be requested. nullopt:
  // the user wants no events, or no sequence is known yet.
  [[nodiscard]] std::optional<std::uint64_t> last_sequence() const { return last_; }

  void HandleEvent(std::size_t node, std::span<const std::byte> message,
                   const ReferenceData& reference);
  // `message`: LogonAck or ResendEnd.
  void HandleMessage(std::span<const std::byte> message);
  // Delivers the events that were buffered because their symbols were unknown.
  void HandleReference(const ReferenceData& reference);
  // Whether such events are buffered, so that the reference data should be reloaded.
  [[nodiscard]] bool NeedsReference() const { return !waiting_.empty(); }

 private:
  void Deliver(std::span<const std::byte> message, const ReferenceData& reference);

  const std::string cluster_;
  const sdk::ClientOptions& options_;
  const std::function<ClusterSession&()> session_;
  std::optional<std::uint64_t> last_;
  std::deque<std::vector<std::byte>> waiting_;
};

}  // namespace lockstep
