// A fence tells a cluster that its standby has replaced it. This file has the fence, and the one
// message that carries fences and leases between members, standby and `lockstep cluster`.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "auth/crypto/master_key.h"
#include "base/status.h"
#include "base/time_units.h"

namespace lockstep {

class HttpClient;
struct ExchangeConfig;

inline constexpr const char* kFencePath = "/cluster/fence";
// Enough for a TLS handshake and a request to the other side of the world.
inline constexpr std::chrono::milliseconds kFenceTimeout{1'500};
// Without a lease, a member accepts commands for this long after it last tried to ask the standby.
inline constexpr std::int64_t kFenceCheckValidNs = 5 * kNsPerSecond;

struct Fence {
  std::string cluster_id{};  // of the old cluster
  // The old cluster's log base is below this position, and that of every later cluster is not.
  std::int64_t position = 0;
  std::string standby{};               // the promoted standby's `rest` address
  std::vector<std::string> members{};  // the old members' peer addresses
};

[[nodiscard]] std::string ToJson(const Fence& fence);
// Returns nullopt if there is no file. kCorruption, kIoError.
[[nodiscard]] Result<std::optional<Fence>> ReadFenceFile(const std::string& path);

// The longest lease that this standby has ever granted, in seconds.
[[nodiscard]] Result<std::int64_t> ReadGrantedLease(const std::string& data_directory);
[[nodiscard]] Status WriteGrantedLease(const std::string& data_directory, std::int64_t seconds);

// A request or a response.
struct FenceMessage {
  std::string nonce{};                 // a response repeats the request's nonce
  std::optional<Fence> fence{};        // stops the old cluster; a response has it once it is stored
  std::optional<Fence> predecessor{};  // stops the cluster that the sender's cluster replaced
  std::int64_t log_base = 0;           // of the sender
  std::string standby{};               // the standby that is asked for a lease
  std::int64_t lease_seconds = 0;      // requested or granted
  // A member that needs a lease offers a token. A request that returns the token waives that need.
  std::string waiver_token{};
  bool is_waived = false;
  // Only a fenced leader reports these: its term, and the position of the last entry.
  std::int64_t final_term = -1;
  std::int64_t final_position = -1;
  // In a request, the position that a member's payments wait for. Only a standby fills in the rest:
  // its last synced entry (0: digest not verified), and the store that its promotion would fence.
  std::int64_t wanted_position = 0;
  std::int64_t synced_position = -1;
  std::int64_t synced_time_ns = 0;
  std::string store{};
};

[[nodiscard]] std::string NewFenceNonce();

// Seals messages with the members' secret.
// Threads: any.
class FenceChannel {
 public:
  using Done = std::function<void(Result<FenceMessage>)>;

  // Returns the errors of MemberCredentials.
  [[nodiscard]] static Result<FenceChannel> Open(const ExchangeConfig& config);

  [[nodiscard]] std::optional<FenceMessage> UnsealRequest(std::string_view body) const;
  [[nodiscard]] std::string SealResponse(const FenceMessage& response) const;

  // Sets the request's nonce. kInvalidArgument: the server has another secret, or no such route.
  // kUnavailable: no server responded. The channel must outlive the call.
  void Send(HttpClient& client, const std::string& address, FenceMessage request, Done done) const;
  // Sends to all addresses at once, and blocks for at most kFenceTimeout.
  [[nodiscard]] std::vector<Result<FenceMessage>> SendToAll(
      const std::vector<std::string>& addresses, const FenceMessage& request) const;

 private:
  explicit FenceChannel(MasterKey key);

  MasterKey key_;
};

}  // namespace lockstep
