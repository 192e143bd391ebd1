#include "client/node_link.h"

#include <expected>
#include <string_view>

#include "client/wire.h"
#include "lockstep_sbe/Challenge.h"
#include "lockstep_sbe/LogonAck.h"
#include "lockstep_sbe/ResendEnd.h"
#include "lockstep_sbe/SessionError.h"
#include "lockstep_sbe/SessionReject.h"

namespace lockstep {
namespace {

constexpr std::int64_t kQuietNs = 1'000'000'000;
// How long to wait for the response to a ping. A process on a busy machine may stall for tenths of
// a second.
constexpr std::int64_t kPingTimeoutNs = 2'000'000'000;
// The max time from connecting to the logon response, even on a busy machine.
constexpr std::int64_t kLogonTimeoutNs = 1'000'000'000;
// Behind a firewall that drops packets, the server just seems slow. So fall back to the other
// transport after this shorter time.
constexpr std::int64_t kFallbackNs = 400'000'000;
// The interval between probes of the binary port, and the timeout of one probe.
constexpr std::int64_t kProbeEveryNs = 10'000'000'000;
constexpr std::int64_t kProbeNs = 1'000'000'000;

std::string_view WithoutScheme(std::string_view url) {
  const std::size_t scheme = url.find("://");
  return scheme == std::string_view::npos ? url : url.substr(scheme + 3);
}

std::string WithScheme(const std::string& web) {
  return web.contains("://") ? web : "http://" + web;
}

}  // namespace

bool NodeAddresses::IsSameNode(const NodeAddresses& other) const {
  return (!sbe.empty() && sbe == other.sbe) ||
         (!web.empty() && WithoutScheme(web) == WithoutScheme(other.web));
}

void NodeLink::MergeAddresses(const NodeAddresses& more) {
  if (addresses_.sbe.empty()) {
    prefers_web_ = true;  // the last connection used the WebSocket too
    addresses_.sbe = more.sbe;
  }
  if (addresses_.web.empty()) {
    addresses_.web = more.web;
  }
}

bool NodeLink::IsOverdue(std::int64_t now_ns) const {
  const bool may_be_blocked = IsSilent() && HasBothTransports() && !is_over_web_;
  return now_ns - last_heard_ns() > (may_be_blocked ? kFallbackNs : kLogonTimeoutNs);
}

bool NodeLink::HasBetterTransport(std::int64_t now_ns) {
  if (!IsReady() || !HasBothTransports()) {
    return false;
  }
  if (!prefers_web_) {
    return is_over_web_;
  }
  if (probe_ == nullptr) {
    if (now_ns - std::max(probed_ns_, opened_ns_) >= kProbeEveryNs) {
      probed_ns_ = now_ns;
      auto probe = SbeClient::Begin(addresses_.sbe, *host_);
      probe_ = probe ? std::move(*probe) : nullptr;
    }
    return false;
  }
  const auto challenge = probe_->Receive(0);
  prefers_web_ = !challenge;
  if (challenge || challenge.error().code() != StatusCode::kUnavailable ||
      now_ns - probed_ns_ > kProbeNs) {
    probe_.reset();
  }
  return !prefers_web_;
}

bool NodeLink::Open(std::int64_t now_ns) {
  is_over_web_ = transport_ == NodeTransport::kWebSocket || addresses_.sbe.empty() ||
                 (HasBothTransports() && prefers_web_);
  auto connection =
      SbeClient::Begin(is_over_web_ ? WithScheme(addresses_.web) : addresses_.sbe, *host_);
  if (!connection) {
    refusal_ = connection.error().message();
    return false;
  }
  connection_ = std::move(*connection);
  state_ = State::kOpening;
  opened_ns_ = now_ns;
  pinged_ns_ = 0;
  is_marked_for_close_ = false;
  return true;
}

void NodeLink::Close(std::int64_t next_try_ns) {
  if (connection_ != nullptr && IsSilent() && HasBothTransports()) {
    prefers_web_ = !prefers_web_;
    next_try_ns = prefers_web_ ? 0 : next_try_ns;
  }
  probe_.reset();
  connection_.reset();
  state_ = State::kClosed;
  next_try_ns_ = next_try_ns;
}

Result<std::span<const std::byte>> NodeLink::Receive(const Credentials& credentials,
                                                     const std::function<LogonOptions()>& logon) {
  for (;;) {
    auto message = connection_->Receive(0);
    if (!message) {
      if (message.error().code() != StatusCode::kUnavailable && IsSilent()) {
        refusal_ = message.error().message();
      }
      return message;
    }
    if (state_ == State::kOpening && As<sbe::Challenge>(*message)) {
      const LogonOptions options = logon();
      resend_wanted_ = options.resend;
      Status sent = connection_->SendLogon(credentials, options);
      if (sent.ok()) {
        sent = connection_->Flush();
      }
      if (!sent.ok()) {
        return std::unexpected(sent);
      }
      continue;
    }
    if (state_ != State::kReady) {
      UpdateState(*message);
    }
    return message;
  }
}

bool NodeLink::IsAlive(std::int64_t now_ns) {
  if (now_ns - connection_->last_received_ns() < kQuietNs) {
    pinged_ns_ = 0;
    return true;
  }
  if (pinged_ns_ == 0) {
    pinged_ns_ = now_ns;
    return connection_->Ping().ok();
  }
  return now_ns - pinged_ns_ < kPingTimeoutNs;
}

void NodeLink::UpdateState(std::span<const std::byte> message) {
  if (auto ack = As<sbe::LogonAck>(message)) {
    session_ = ack->session();
    refusal_.clear();
    state_ = resend_wanted_ ? State::kResending : State::kReady;
  } else if (TemplateIdOf(message) == sbe::ResendEnd::sbeTemplateId()) {
    state_ = State::kReady;
  } else if (auto reject = As<sbe::SessionReject, 1>(message); reject && reject->closing() != 0) {
    refusal_ =
        NameOfError(reject->sessionErrorRaw()) + ": " + std::string(reject->getTextAsStringView());
  }
}

}  // namespace lockstep
