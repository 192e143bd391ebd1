#include "gateway/sbe/session_input.h"

#include "gateway/sbe/client_message.h"
#include "gateway/sbe/session.h"
#include "gateway/shares/demand.h"
#include "lockstep_sbe/Logon.h"
#include "lockstep_sbe/Query.h"
#include "lockstep_sbe/SessionError.h"
#include "protocol/entry.h"
#include "protocol/wire/from_client.h"
#include "protocol/wire/wire_version.h"

namespace lockstep {

SessionInput::SessionInput(Session& session, SessionServices& services)
    : session_(session),
      services_(services),
      pacer_(services.shares == nullptr ? nullptr : &services.shares->unfunded()) {}

bool SessionInput::OnMessage(std::span<std::byte> message) {
  return WireVersionOf(message) == WireVersion::kOne ? PassOrHold(message) : OnVersionTwo(message);
}

bool SessionInput::OnVersionTwo(std::span<std::byte> message) {
  if (session_.state() == Session::State::kAwaitingLogon &&
      ReadMessageHeader(message).template_id == sbe::Logon::sbeTemplateId()) {
    session_.outbound().set_version(WireVersion::kTwo);
  }
  const FromClient translated(message);
  return PassOrHold(translated.message());
}

bool SessionInput::PassOrHold(std::span<std::byte> message) {
  const std::int64_t now_ns = services_.clock.MonotonicNs();
  if (!IsWaiting() && Admits(message, now_ns)) {
    return Pass(message, now_ns);
  }
  waiting_.emplace_back(message.begin(), message.end());
  return true;
}

bool SessionInput::Pass(std::span<std::byte> message, std::int64_t now_ns) {
  if (WireVersionOf(message) == WireVersion::kOne) {
    return session_.OnMessage(message, now_ns);
  }
  const FromClient failed(message);
  if (failed.is_truncated() || session_.state() != Session::State::kActive) {
    session_.CloseMalformed(failed.error());
  } else {
    session_.last_received_ns_ = now_ns;
    session_.RejectMessage(message, sbe::SessionError::MALFORMED, failed.error());
  }
  return session_.state() != Session::State::kClosing;
}

void SessionInput::OnKey() {
  if (services_.shares != nullptr) {
    pacer_ = CustomerPacer(services_.shares->OfKey(session_.account_, session_.permissions_));
  }
}

bool SessionInput::IsWaiting() const {
  return (is_logon_waiting_ || !waiting_.empty()) && session_.state() != Session::State::kClosing;
}

void SessionInput::ContinueLogon() {
  is_logon_waiting_ = !pacer_.Admit(kLogonDemand, session_.last_received_ns_);
  if (is_logon_waiting_) {
    return;
  }
  // The session's slot depends on the customer's funds.
  CustomerShare* const share = pacer_.share();
  const bool will_know_funds = share == nullptr || share->is_funded() || share->CheckFunds();
  // The engine's response marks a definite point in its event stream: events up to the account's
  // last sequence number arrive before the response, and all others after it.
  if (!will_know_funds ||
      !services_.ingress.SubmitSequenceQuery(session_.origin(), session_.received_wall_ns_)) {
    session_.Close(sbe::SessionError::BACK_PRESSURED, "too busy to log on, connect again");
  }
}

void SessionInput::Resume() {
  const std::int64_t now_ns = services_.clock.MonotonicNs();
  session_.last_received_ns_ = now_ns;  // the client's heartbeats are not being read
  session_.received_wall_ns_ = services_.clock.WallNs();
  if (is_logon_waiting_ && session_.state() == Session::State::kLoggingOn) {
    ContinueLogon();
  }
  while (IsWaiting() && !is_logon_waiting_ && Admits(waiting_.front(), now_ns)) {
    Pass(waiting_.front(), now_ns);
    waiting_.pop_front();
  }
}

bool SessionInput::Admits(std::span<const std::byte> message, std::int64_t now_ns) {
  const std::uint16_t template_id = ReadMessageHeader(message).template_id;
  const CustomerShare* const share = pacer_.share();
  if (share == nullptr || (session_.state() == Session::State::kAwaitingLogon &&
                           template_id == sbe::Logon::sbeTemplateId())) {
    return true;
  }
  // A client must learn at once that it needs another node.
  if (IsOrderCommand(template_id) &&
      (services_.stop.error != sbe::SessionError::NONE || !services_.in_flight.AcceptsCommands())) {
    return true;
  }
  // A query that waits for its read index has not paid its deposit yet.
  if (template_id == sbe::Query::sbeTemplateId() &&
      share->all().limits().overhead_per_second != 0 &&
      session_.commands_.queries() >= CustomerShare::kMaxQueriesInFlight * share->factor()) {
    return false;
  }
  return pacer_.Admit(DemandOf(message), now_ns);
}

}  // namespace lockstep
