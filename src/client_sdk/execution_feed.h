// The private events of one account in one cluster. Several nodes send all of them; the user
// receives each one once, in order and without a gap.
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
  // `session`: called when the first event arrives. `options` must outlive this object.
  ExecutionFeed(std::string cluster, const sdk::ClientOptions& options,
                std::function<ClusterSession&()> session);

  // The last delivered event; missed events after it must be requested. Nothing: the user wants no
  // events, or none is known yet.
  [[nodiscard]] std::optional<std::uint64_t> last_sequence() const { return last_; }

  void TakeEvent(std::size_t node, std::span<const std::byte> message,
                 const ReferenceData& reference);
  // `message`: LogonAck or ResendEnd.
  void TakeMessage(std::span<const std::byte> message);
  // Delivers the events that waited because their symbols were unknown.
  void TakeReference(const ReferenceData& reference);
  // Such events wait, so the reference data should be loaded.
  [[nodiscard]] bool WaitsForReference() const { return !waiting_.empty(); }

 private:
  void Tell(std::span<const std::byte> message, const ReferenceData& reference);

  const std::string cluster_;
  const sdk::ClientOptions& options_;
  const std::function<ClusterSession&()> session_;
  std::optional<std::uint64_t> last_;
  std::deque<std::vector<std::byte>> waiting_;
};

}  // namespace lockstep
