// Encodes and frames the messages that the gateway itself originates. Values use the units of
// schema/lockstep.xml.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "base/strong_id.h"
#include "client/routing/partition_view.h"
#include "gateway/authenticator.h"
#include "gateway/cluster_membership.h"
#include "lockstep_sbe/SessionError.h"
#include "market_data/packet_store.h"

namespace lockstep {

// One framed message of at most 640 bytes: the largest, Redirect, has 6 + 8 + 48 + 255 + 33 + 255.
class FramedMessage {
 public:
  [[nodiscard]] std::span<const std::byte> bytes() const { return std::span(buffer_).first(size_); }

 private:
  template <class Codec, class Fill>
  friend FramedMessage MakeFramed(Fill&& fill);

  std::array<std::byte, 640> buffer_{};
  std::size_t size_ = 0;
};

struct Rejection {
  RequestId request_id;
  sbe::SessionError::Value error = sbe::SessionError::NONE;
  std::uint16_t template_id = 0;  // of the rejected message; 0: no particular message
  bool closing = false;
  std::uint32_t retry_after_ms = 0;
  std::string_view text;  // truncated to 254 bytes
};

// The contents of a Redirect. If `hint` has no address, no leader is known and the client retries
// after `retry_after_ms`.
struct RedirectInfo {
  RequestId request_id;
  std::uint16_t template_id = 0;  // of the redirected message
  std::uint32_t retry_after_ms = 0;
};

FramedMessage MakeChallenge(std::int64_t server_time_ns, std::uint32_t heartbeat_interval_ms,
                            std::uint32_t max_message_bytes, const LogonChallenge& challenge);
FramedMessage MakeLogonAck(AccountId account, SessionId session, std::uint64_t private_sequence,
                           std::uint32_t permissions, std::uint32_t heartbeat_interval_ms);
FramedMessage MakeSessionReject(const Rejection& rejection);
FramedMessage MakeRedirect(const RedirectInfo& redirect, const LeaderHint& hint);
// Redirects to the cluster that trades the symbol. Requires PartitionView::Place::kElsewhere.
FramedMessage MakeRedirect(const RedirectInfo& redirect, const PartitionView::Found& owner);
FramedMessage MakeNewLeaderEvent(const LeaderHint& hint);
FramedMessage MakeHeartbeat(std::int64_t sent_ns, bool echo);
FramedMessage MakeResendEnd(std::uint64_t from_sequence, std::uint64_t to_sequence,
                            std::uint64_t first_available, std::uint64_t sent_count);
FramedMessage MakeFeedResendEnd(std::uint64_t feed_id, std::uint64_t first_packet,
                                const PacketStore::Found& sent);

}  // namespace lockstep
