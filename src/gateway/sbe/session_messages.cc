#include "gateway/sbe/session_messages.h"

#include <cstring>
#include <string>

#include "lockstep_sbe/Challenge.h"
#include "lockstep_sbe/FeedResendEnd.h"
#include "lockstep_sbe/Heartbeat.h"
#include "lockstep_sbe/LogonAck.h"
#include "lockstep_sbe/NewLeaderEvent.h"
#include "lockstep_sbe/Redirect.h"
#include "lockstep_sbe/ResendEnd.h"
#include "lockstep_sbe/SessionReject.h"
#include "net/address.h"
#include "protocol/entry.h"
#include "protocol/frame.h"

namespace lockstep {
namespace {

constexpr std::size_t kMaxTextBytes = 254;
static_assert(kFrameHeaderBytes + kMessageHeaderBytes + sbe::SessionReject::sbeBlockLength() + 1 +
                  kMaxTextBytes <=
              640);

static_assert(ClusterAddresses::kMaxHostBytes <= kMaxTextBytes);
static_assert(kFrameHeaderBytes + kMessageHeaderBytes + sbe::Redirect::sbeBlockLength() + 1 +
                  ClusterAddresses::kMaxHostBytes + 1 + PartitionMap::kMaxNameBytes + 1 +
                  kMaxTextBytes <=
              640);

std::uint8_t LengthOf(std::string_view text) { return static_cast<std::uint8_t>(text.size()); }

}  // namespace

// `fill` must set every field of the codec.
template <class Codec, class Fill>
FramedMessage MakeFramed(Fill&& fill) {
  FramedMessage framed;
  std::byte* message = framed.buffer_.data() + kFrameHeaderBytes;
  auto codec = Encode<Codec>(message, framed.buffer_.size() - kFrameHeaderBytes);
  fill(codec);
  const std::size_t message_bytes = kMessageHeaderBytes + codec.encodedLength();
  WriteFrameHeader(framed.buffer_.data(), message_bytes);
  framed.size_ = kFrameHeaderBytes + message_bytes;
  return framed;
}

FramedMessage MakeChallenge(std::int64_t server_time_ns, std::uint32_t heartbeat_interval_ms,
                            std::uint32_t max_message_bytes, const LogonChallenge& challenge) {
  return MakeFramed<sbe::Challenge>([&](sbe::Challenge& message) {
    message.serverTimeNs(server_time_ns).heartbeatIntervalMs(heartbeat_interval_ms);
    message.maxMessageBytes(max_message_bytes);
    std::memcpy(message.challenge(), challenge.data(), challenge.size());
  });
}

FramedMessage MakeLogonAck(AccountId account, SessionId session, std::uint64_t private_sequence,
                           std::uint32_t permissions, std::uint32_t heartbeat_interval_ms) {
  return MakeFramed<sbe::LogonAck>([&](sbe::LogonAck& message) {
    message.account(account.value()).session(session.value()).privateSequence(private_sequence);
    message.permissions(permissions).heartbeatIntervalMs(heartbeat_interval_ms);
  });
}

FramedMessage MakeSessionReject(const Rejection& rejection) {
  return MakeFramed<sbe::SessionReject>([&](sbe::SessionReject& message) {
    message.requestIdHigh(rejection.request_id.high).requestIdLow(rejection.request_id.low);
    message.sessionError(rejection.error).templateId(rejection.template_id);
    message.closing(rejection.closing ? 1 : 0).reserved8(0).reserved16(0);
    message.retryAfterMs(rejection.retry_after_ms).reserved32(0);
    const std::string_view text = rejection.text.substr(0, kMaxTextBytes);
    message.putText(text.data(), static_cast<std::uint8_t>(text.size()));
  });
}

FramedMessage MakeRedirect(const RedirectInfo& redirect, const LeaderHint& hint) {
  return MakeFramed<sbe::Redirect>([&](sbe::Redirect& message) {
    const MemberAddress no_address;
    const bool known = hint.address != nullptr;
    const MemberAddress& address = known ? *hint.address : no_address;
    message.requestIdHigh(redirect.request_id.high).requestIdLow(redirect.request_id.low);
    message.term(hint.term).leader(known ? hint.leader : Leadership::kNoLeader);
    message.retryAfterMs(known ? 0 : redirect.retry_after_ms);
    message.restPort(address.rest_port).sbePort(address.sbe_port);
    message.templateId(redirect.template_id).reserved16(0).epoch(0);
    message.putHost(address.SbeHost().data(), LengthOf(address.SbeHost()));
    message.putCluster("", 0).putNodes("", 0);
  });
}

FramedMessage MakeRedirect(const RedirectInfo& redirect, const PartitionView::Found& owner) {
  return MakeFramed<sbe::Redirect>([&](sbe::Redirect& message) {
    const Address sbe = ParseAddress(owner.node->sbe).value_or(Address());
    message.requestIdHigh(redirect.request_id.high).requestIdLow(redirect.request_id.low);
    message.term(0).leader(owner.node->node).retryAfterMs(0);
    message.restPort(ParseAddress(owner.node->rest).value_or(Address()).port).sbePort(sbe.port);
    message.templateId(redirect.template_id).reserved16(0);
    message.epoch(owner.state->map().epoch);
    message.putHost(sbe.host.data(), LengthOf(sbe.host));
    message.putCluster(owner.cluster->name.data(), LengthOf(owner.cluster->name));
    std::string nodes;
    for (const PartitionNode& node : owner.cluster->nodes) {
      if (nodes.size() + 1 + node.sbe.size() <= kMaxTextBytes) {
        nodes.append(nodes.empty() ? "" : " ").append(node.sbe);
      }
    }
    message.putNodes(nodes.data(), LengthOf(nodes));
  });
}

FramedMessage MakeNewLeaderEvent(const LeaderHint& hint) {
  return MakeFramed<sbe::NewLeaderEvent>([&](sbe::NewLeaderEvent& message) {
    const MemberAddress no_address;
    const MemberAddress& address = hint.address != nullptr ? *hint.address : no_address;
    message.term(hint.term).leader(hint.leader);
    message.restPort(address.rest_port).sbePort(address.sbe_port);
    message.putHost(address.SbeHost().data(), static_cast<std::uint8_t>(address.SbeHost().size()));
  });
}

FramedMessage MakeHeartbeat(std::int64_t sent_ns, bool echo) {
  return MakeFramed<sbe::Heartbeat>([&](sbe::Heartbeat& message) {
    message.sentNs(sent_ns).echo(echo ? 1 : 0).reserved8(0).reserved16(0).reserved32(0);
  });
}

FramedMessage MakeResendEnd(std::uint64_t from_sequence, std::uint64_t to_sequence,
                            std::uint64_t first_available, std::uint64_t sent_count) {
  return MakeFramed<sbe::ResendEnd>([&](sbe::ResendEnd& message) {
    message.fromSequence(from_sequence).toSequence(to_sequence);
    message.firstAvailable(first_available).sentCount(sent_count);
  });
}

FramedMessage MakeFeedResendEnd(std::uint64_t feed_id, std::uint64_t first_packet,
                                const PacketStore::Found& sent) {
  return MakeFramed<sbe::FeedResendEnd>([&](sbe::FeedResendEnd& message) {
    message.feedId(feed_id).firstPacket(first_packet).firstAvailable(sent.first_available);
    message.sentCount(static_cast<std::uint32_t>(sent.packets.size())).reserved32(0);
  });
}

}  // namespace lockstep
