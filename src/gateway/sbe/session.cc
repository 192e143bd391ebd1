#include "gateway/sbe/session.h"

#include <cstring>

#include "auth/key_hold.h"
#include "base/os/smooth_clock.h"
#include "gateway/event_headers.h"
#include "gateway/sbe/client_message.h"
#include "lockstep_sbe/CancelAllReport.h"
#include "lockstep_sbe/FeedResendRequest.h"
#include "lockstep_sbe/Heartbeat.h"
#include "lockstep_sbe/Logon.h"
#include "lockstep_sbe/Logout.h"
#include "lockstep_sbe/Query.h"
#include "lockstep_sbe/QueryEnd.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/ResendRequest.h"
#include "lockstep_sbe/Subscribe.h"
#include "protocol/command_senders.h"
#include "protocol/commands.h"
#include "protocol/due_work.h"
#include "protocol/request_window.h"
#include "protocol/rules.h"
#include "protocol/sessions.h"
#include "protocol/shape.h"

namespace lockstep {
namespace {

using Error = sbe::SessionError;

// About as long as a symbol pauses during a migration.
constexpr std::uint32_t kMigratingRetryMs = 20;
// A new map reaches all nodes within this time.
constexpr std::uint32_t kNoMapRetryMs = 500;
// With PacketStore::kMaxResend packets each, enough to recover from the loss of a whole busy feed.
constexpr std::uint32_t kFeedResendsPerSecond = 100;

constexpr MessageShape kSessionShapes[] = {
    ShapeOf<sbe::Logon>(1),
    ShapeOf<sbe::Heartbeat>(0),
    ShapeOf<sbe::Logout>(0),
    ShapeOf<sbe::ResendRequest>(0),
    ShapeOf<sbe::Subscribe>(0),
    ShapeOf<sbe::Query>(1),
    ShapeOf<sbe::FeedResendRequest>(0),
};

bool IsMigrationReject(const PrivateEvent& event) {
  const std::uint16_t id = event.template_id;
  return (id == sbe::Reject::sbeTemplateId() &&
          Decode<sbe::Reject>(event.message()).reason() == sbe::RejectReason::SYMBOL_MOVES) ||
         (id == sbe::QueryEnd::sbeTemplateId() &&
          Decode<sbe::QueryEnd>(event.message()).reason() == sbe::RejectReason::SYMBOL_MOVES);
}

std::uint32_t Milliseconds(std::int64_t ns) { return static_cast<std::uint32_t>(ns / 1'000'000); }

std::string_view FrameErrorText(FrameError error) {
  switch (error) {
    case FrameError::kNone:
      break;
    case FrameError::kTooShort:
      return "frame length does not cover a message header";
    case FrameError::kTooLarge:
      return "frame length above the largest client message";
    case FrameError::kWrongEncoding:
      return "frame encoding is not 0xEB50 (SBE 1.0 little-endian)";
  }
  return "";
}

}  // namespace

Session::Session(SessionId id, SessionServices& services, SessionTransport& transport)
    : id_(id),
      services_(services),
      transport_(transport),
      challenge_(NewChallenge()),
      parser_(services.limits.max_inbound_message_bytes),
      throttle_(services.limits.max_messages_per_second),
      feed_resend_throttle_(kFeedResendsPerSecond),
      event_feed_(services.events, services.clock, services.limits.resend_window_bytes),
      commands_(*this, services),
      input_(*this, services),
      started_ns_(services.clock.MonotonicNs()),
      last_received_ns_(started_ns_),
      last_sent_ns_(started_ns_) {
  services_.egress.Register(id_, *this);
  Send(MakeChallenge(services_.clock.WallNs(), Milliseconds(services_.limits.heartbeat_interval_ns),
                     static_cast<std::uint32_t>(services_.limits.max_inbound_message_bytes),
                     challenge_)
           .bytes());
}

Session::~Session() {
  EnterClosing();
  services_.egress.Remove(id_);
  if (has_used_feed_) {
    services_.market_data->Disconnected(SubscriberId(id_.value()));
  }
}

void Session::OnBytes(std::span<std::byte> bytes) {
  if (state_ == State::kClosing) {
    return;
  }
  Count(services_.counters.bytes_received, bytes.size());
  received_wall_ns_ = services_.clock.WallNs();
  const FrameError error = parser_.Feed(
      bytes, [this](std::span<std::byte> message) { return input_.OnMessage(message); });
  if (error == FrameError::kTooLarge && state_ != State::kClosing) {
    Count(services_.counters.malformed);
    Close(Error::MESSAGE_TOO_LARGE, FrameErrorText(error));
  } else if (error != FrameError::kNone && state_ != State::kClosing) {
    CloseMalformed(FrameErrorText(error));
  }
}

bool Session::OnMessage(std::span<std::byte> message, std::int64_t now_ns) {
  last_received_ns_ = now_ns;
  const MessageHeaderView header = ReadMessageHeader(message);
  const std::uint16_t template_id = header.template_id;
  if (header.schema_id != sbe::Logon::sbeSchemaId()) {
    CloseMalformed("schema id is not 7001");
    return false;
  }
  if (!throttle_.Take(now_ns)) {
    RejectMessage(message, Error::TOO_MANY_REQUESTS, "messages per second",
                  throttle_.RetryAfterMs(now_ns));
    return state_ != State::kClosing;
  }
  const bool command = IsOrderCommand(template_id) || IsAdminCommand(template_id);
  const ShapeError shape =
      command ? CheckShape(message, kCommandShapes) : CheckShape(message, kSessionShapes);
  if (shape == ShapeError::kUnknownTemplate) {
    RejectMessage(message, Error::UNKNOWN_TEMPLATE, "no client message has this template id");
  } else if (shape == ShapeError::kMalformed) {
    CloseMalformed("message shorter than its fields");
  } else if (!command && template_id != sbe::Query::sbeTemplateId()) {
    OnSessionMessage(template_id, message);
  } else if (state_ == State::kAwaitingLogon) {
    Close(Error::NOT_LOGGED_ON, "log on first");
  } else if (state_ == State::kLoggingOn) {
    RejectMessage(message, Error::NOT_LOGGED_ON, "wait for LogonAck");
  } else if (command) {
    commands_.OnCommand(message);
  } else {
    commands_.OnQuery(message);
  }
  return state_ != State::kClosing;
}

void Session::OnSessionMessage(std::uint16_t template_id, std::span<const std::byte> message) {
  switch (template_id) {
    case sbe::Logon::sbeTemplateId():
      OnLogon(message);
      return;
    case sbe::Heartbeat::sbeTemplateId():
      OnHeartbeat(message);
      return;
    case sbe::Logout::sbeTemplateId():
      EnterClosing();
      return;
    default:
      break;
  }
  if (state_ == State::kAwaitingLogon) {
    Close(Error::NOT_LOGGED_ON, "log on first");
  } else if (state_ == State::kLoggingOn) {
    RejectMessage(message, Error::NOT_LOGGED_ON, "wait for LogonAck");
  } else if (template_id == sbe::ResendRequest::sbeTemplateId()) {
    OnResendRequest(message);
  } else if (template_id == sbe::FeedResendRequest::sbeTemplateId()) {
    OnFeedResendRequest(message);
  } else {
    OnSubscribe(message);
  }
}

void Session::OnLogon(std::span<const std::byte> message) {
  if (state_ != State::kAwaitingLogon) {
    RejectMessage(message, Error::ALREADY_LOGGED_ON, "this connection is logged on");
    return;
  }
  auto logon = Decode<sbe::Logon>(message);
  const std::string peer = transport_.PeerAddress();
  LogonClaim claim{.api_key = {}, .timestamp_ns = logon.timestampNs(), .mac = {}, .peer = peer};
  std::memcpy(claim.mac.data(), logon.mac(), claim.mac.size());
  claim.api_key = logon.getApiKeyAsStringView();
  if (CheckShape(message, ShapeOf<sbe::Logon>(2)) == ShapeError::kNone) {
    claim.signature = logon.getSignatureAsStringView();
  }
  const KeyStore& keys = services_.authenticator.keys();
  // Read the generation before the key, so that the next tick notices a change in between.
  key_generation_ = keys.generation();
  std::shared_ptr<const KeyRecord> key;
  const Authenticator& authenticator = services_.authenticator;
  LogonResult result = authenticator.Verify(claim, challenge_, received_wall_ns_, key);
  if (result == LogonResult::kTimestampOutsideWindow) {
    // The system clock may have been stepped, and the process clock may not have caught up yet.
    result = authenticator.Verify(claim, challenge_, MachineNsOf(services_.clock), key);
  }
  switch (result) {
    case LogonResult::kAccepted:
      break;
    case LogonResult::kBadCredentials:
      Count(services_.counters.logon_failures);
      Close(Error::BAD_CREDENTIALS, "unknown API key or wrong mac");
      return;
    case LogonResult::kTimestampOutsideWindow:
      Count(services_.counters.logon_failures);
      Close(Error::TIMESTAMP_OUTSIDE_WINDOW, "timestampNs is too far from the server's clock");
      return;
  }
  if (IsOnHold(keys, claim.api_key)) {
    Close(Error::BACK_PRESSURED, "the exchange has restarted and is checking its API keys");
    return;
  }
  if (logon.cancelOnDisconnect() != 0 && !CustomerMaySendAll<sbe::CancelAll>(key->permissions)) {
    Count(services_.counters.logon_failures);
    Close(Error::PERMISSION_DENIED, "cancelOnDisconnect needs a key with TRADE");
    return;
  }
  const bool cancels_own_orders = logon.cancelOnDisconnect() == kLogonCancelsOwnOrders;
  if (cancels_own_orders && services_.rules < kRulesOfOrderGuards) {
    Count(services_.counters.logon_failures);
    Close(Error::PERMISSION_DENIED, "cancelOnDisconnect = 2 needs rules 9 on this cluster");
    return;
  }
  account_ = key->account;
  permissions_ = key->permissions;
  api_key_ = claim.api_key;
  if (logon.cancelOnDisconnect() != 0) {
    guard_flag_ = cancels_own_orders ? kCommandGuardsOwnOrders : kCommandGuardsAccount;
  }
  resend_requested_ = logon.resend() != 0;
  commands_.OnLogon(logon.countsRequests() != 0, logon.countsRequests() == kSequencedWithResume);
  resend_after_ = logon.lastPrivateSequence();
  state_ = State::kLoggingOn;
  input_.OnKey();
  input_.ContinueLogon();
}

void Session::CompleteLogon(std::uint64_t last_private_sequence) {
  if (!slot_.Acquire(input_.share(), SessionKind::kBinary, services_.limits.max_connections)) {
    return Close(Error::TOO_MANY_CONNECTIONS, kTooManySessionsText);
  }
  state_ = State::kActive;
  cancel_on_disconnect_ = guard_flag_ != 0;
  commands_.GuardAccount();
  services_.events.RecordLast(account_, last_private_sequence);
  services_.egress.Join(id_, account_);
  Count(services_.counters.sessions_open);
  Send(MakeLogonAck(account_, id_, last_private_sequence, permissions_,
                    Milliseconds(services_.limits.heartbeat_interval_ns))
           .bytes());
  event_feed_.Begin(account_, last_private_sequence);
  if (resend_requested_ && !MayRead()) {
    // A client without READ gets no resent events, but may be waiting for the ResendEnd.
    Send(MakeResendEnd(resend_after_ + 1, last_private_sequence, last_private_sequence + 1, 0)
             .bytes());
  } else if (resend_requested_ && event_feed_.StartResend(resend_after_ + 1, 0)) {
    PumpEvents();
  }
}

void Session::OnHeartbeat(std::span<const std::byte> message) {
  if (Decode<sbe::Heartbeat>(message).echo() != 0) {
    Send(MakeHeartbeat(services_.clock.WallNs(), false).bytes());
  }
}

void Session::OnResendRequest(std::span<const std::byte> message) {
  if (!MayRead()) {
    RejectMessage(message, Error::PERMISSION_DENIED, kMayNotReadText);
    return;
  }
  auto request = Decode<sbe::ResendRequest>(message);
  if (!event_feed_.StartResend(request.fromSequence(), request.toSequence())) {
    RejectMessage(message, Error::TOO_MANY_REQUESTS, "a resend is in progress: wait for ResendEnd");
    return;
  }
  PumpEvents();
}

void Session::OnFeedResendRequest(std::span<const std::byte> message) {
  const PacketStore* const store = services_.feed_packets;
  if (store == nullptr) {
    RejectMessage(message, Error::UNKNOWN_TEMPLATE, "this node has no UDP feed");
    return;
  }
  if (!feed_resend_throttle_.Take(last_received_ns_)) {
    RejectMessage(message, Error::TOO_MANY_REQUESTS, "resends of the UDP feed per second",
                  feed_resend_throttle_.RetryAfterMs(last_received_ns_));
    return;
  }
  auto request = Decode<sbe::FeedResendRequest>(message);
  const auto found = store->Find(request.feedId(), request.firstPacket(), request.count());
  for (const PacketStore::Packet& packet : found.packets) {
    outbound_.AppendShared(packet);
  }
  Send(MakeFeedResendEnd(store->feed_id(), request.firstPacket(), found).bytes());
}

void Session::OnSubscribe(std::span<const std::byte> message) {
  auto request = Decode<sbe::Subscribe>(message);
  const auto kind = static_cast<std::uint8_t>(request.kindRaw());
  if (services_.market_data == nullptr) {
    RejectMessage(message, Error::UNKNOWN_SYMBOL, "no market data on this gateway");
    return;
  }
  if (kind < static_cast<std::uint8_t>(FeedKind::kTrades) ||
      kind > static_cast<std::uint8_t>(FeedKind::kMarkPrice)) {
    CloseMalformed("unknown MarketDataKind");
    return;
  }
  const SubscriberId subscriber(id_.value());
  const SymbolId symbol(request.symbol());
  const RequestId request_id{request.requestIdHigh(), request.requestIdLow()};
  const auto feed_kind = static_cast<FeedKind>(kind);
  if (request.unsubscribe() == 0 && !IsServedHere(message)) {
    return;
  }
  // Enough to replace every subscription twice without waiting for an acknowledgement.
  constexpr std::size_t kMaxWaitingRequests = 4'096;
  if (services_.market_data->WaitingRequests(subscriber) >= kMaxWaitingRequests) {
    RejectMessage(message, Error::TOO_MANY_SUBSCRIPTIONS, "wait for the earlier acknowledgements");
    return;
  }
  has_used_feed_ = true;
  if (request.unsubscribe() != 0) {
    subscriptions_.erase({symbol.value(), kind});
    services_.market_data->Unsubscribe(subscriber, *services_.market_data_sink, symbol, feed_kind,
                                       request_id);
    return;
  }
  subscriptions_.insert_or_assign({symbol.value(), kind}, request_id);
  if (subscriptions_.size() > services_.limits.max_subscriptions) {
    subscriptions_.erase({symbol.value(), kind});
    RejectMessage(message, Error::TOO_MANY_SUBSCRIPTIONS, "unsubscribe from something first");
    return;
  }
  services_.market_data->Subscribe(subscriber, *services_.market_data_sink, symbol, feed_kind,
                                   request_id);
}

void Session::OnPrivateEvent(const PrivateEvent& event) {
  if (commands_.funded().Intercept(event)) {
    return;
  }
  const bool is_due_work = event.command_index == kDueWorkIndex;
  if (is_due_work && event.template_id == sbe::CancelAllReport::sbeTemplateId()) {
    if ((commands_.OnCancelAllEnd(event) || event.own) && state_ == State::kActive) {
      Count(services_.counters.private_events_sent);
      Send(event.framed);
    }
    return;
  }
  if (event.own && !event.is_query_response && !is_due_work) {
    const bool is_held = (permissions_ & kPermissionAdmin) != 0 && commands_.HoldForOffsite(event);
    commands_.OnCommandEvent(event);
    // A client would take the number of a sub-account's BalanceUpdate for one of its own.
    if (is_held || (event.account != account_ && event.private_sequence != 0 &&
                    commands_.answered_template_id() == sbe::InternalTransfer::sbeTemplateId())) {
      return;
    }
  }
  if (state_ == State::kLoggingOn) {
    if (event.template_id == sbe::QueryEnd::sbeTemplateId()) {
      auto end = Decode<sbe::QueryEnd>(event.message());
      CompleteLogon(end.reply().privateSequence());
    }
    return;
  }
  if (state_ != State::kActive) {
    return;
  }
  if (event.template_id == sbe::QueryEnd::sbeTemplateId()) {
    commands_.OnQueryEnd();
  }
  if (event.own && IsMigrationReject(event)) {
    RespondMigrating(event);
    return;
  }
  if (!MayRead()) {
    if (event.own) {
      Count(services_.counters.private_events_sent);
      EventFeed::AppendWithoutNumber(event.framed, outbound_);
      OnQueued();
    }
    return;
  }
  const bool numbered_here = event.private_sequence != 0 && event.account == account_;
  if (!numbered_here || event_feed_.TakeLive(event.private_sequence)) {
    Count(services_.counters.private_events_sent);
    Send(event.framed);
  } else {
    // Earlier events must be sent from the store first.
    PumpEvents();
  }
}

void Session::OnMarketData(std::shared_ptr<const std::vector<std::byte>> framed_messages) {
  if (state_ != State::kActive) {
    return;
  }
  outbound_.AppendShared(std::move(framed_messages));
  OnQueued();
}

bool Session::OnTick() {
  if (state_ == State::kClosing) {
    return false;
  }
  const std::int64_t now_ns = services_.clock.MonotonicNs();
  if (state_ != State::kActive) {
    if (now_ns - started_ns_ >= services_.limits.logon_timeout_ns) {
      Close(Error::LOGON_TIMEOUT, "not logged on in time");
      return true;
    }
    return false;
  }
  if (!slot_.ReportUnread(outbound_.size())) {
    Count(services_.counters.slow_consumers);
    Close(Error::SLOW_CONSUMER, "too many bytes are queued for this customer");
    return true;
  }
  CheckKeyStillValid();
  commands_.GuardAccount();
  EndMigratedSubscriptions();
  commands_.funded().OnTick();
  commands_.SendHeld();  // the ring may have room now
  if (state_ == State::kActive && now_ns - last_received_ns_ >= services_.limits.idle_timeout_ns) {
    Count(services_.counters.heartbeat_timeouts);
    Close(Error::HEARTBEAT_TIMEOUT, "no complete message within the idle timeout");
  }
  if (state_ == State::kActive &&
      now_ns - last_sent_ns_ >= services_.limits.heartbeat_interval_ns) {
    Send(MakeHeartbeat(services_.clock.WallNs(), false).bytes());
  }
  return !outbound_.empty() || state_ == State::kClosing;
}

void Session::CheckKeyStillValid() {
  const KeyStore& keys = services_.authenticator.keys();
  const std::uint64_t generation = keys.generation();
  if (generation == key_generation_) {
    return;
  }
  key_generation_ = generation;
  const auto key = keys.Find(api_key_);
  if (key == nullptr || !key->IsUsable(services_.clock.WallNs())) {
    Close(Error::BAD_CREDENTIALS, "the API key has been revoked");
    return;
  }
  if (!key->addresses.Admits(transport_.PeerAddress())) {
    Close(Error::BAD_CREDENTIALS, "the API key is no longer allowed from this address");
    return;
  }
  if (key->account != account_) {
    Close(Error::BAD_CREDENTIALS, "the API key now belongs to another account");
    return;
  }
  // The cancel happens now, while it is still the consequence of a logon that was allowed.
  if (cancel_on_disconnect_ && !CustomerMaySendAll<sbe::CancelAll>(key->permissions)) {
    Close(Error::BAD_CREDENTIALS, "the API key has lost TRADE, which cancelOnDisconnect needs");
    return;
  }
  if (!MayRead() && (key->permissions & kPermissionRead) != 0) {
    event_feed_.Begin(account_, services_.events.Last(account_));  // new events only
  }
  if (std::exchange(permissions_, key->permissions) != key->permissions) {
    input_.OnKey();
  }
}

void Session::OnDrained() { PumpEvents(); }

void Session::PumpEvents() {
  if (state_ != State::kActive || !MayRead()) {
    return;
  }
  const std::size_t before = outbound_.size();
  if (!event_feed_.Pump(outbound_)) {
    Count(services_.counters.slow_consumers);
    Close(Error::SLOW_CONSUMER, "unsent events are no longer stored");
  }
  if (outbound_.size() != before) {
    last_sent_ns_ = services_.clock.MonotonicNs();
  }
}

void Session::Close(sbe::SessionError::Value error, std::string_view text) {
  if (state_ == State::kClosing) {
    return;
  }
  outbound_.Append(MakeSessionReject({.request_id = {},
                                      .error = error,
                                      .template_id = 0,
                                      .closing = true,
                                      .retry_after_ms = 0,
                                      .text = text})
                       .bytes());
  EnterClosing();
}

void Session::EnterClosing() {
  if (state_ == State::kActive) {
    services_.counters.sessions_open.fetch_sub(1, std::memory_order_relaxed);
  }
  state_ = State::kClosing;
  slot_.Release();
}

void Session::CloseMalformed(std::string_view text) {
  Count(services_.counters.malformed);
  Close(Error::MALFORMED, text);
}

void Session::RejectMessage(std::span<const std::byte> message, sbe::SessionError::Value error,
                            std::string_view text, std::uint32_t retry_after_ms) {
  Count(services_.counters.messages_refused);
  const std::uint16_t template_id = ReadMessageHeader(message).template_id;
  Send(MakeSessionReject({.request_id = RequestIdOf(message, template_id),
                          .error = error,
                          .template_id = template_id,
                          .closing = false,
                          .retry_after_ms = retry_after_ms,
                          .text = text})
           .bytes());
}

bool Session::TakeCancelOnDisconnect() {
  EnterClosing();  // no held command may follow the cancel
  return std::exchange(cancel_on_disconnect_, false);
}

bool Session::SubmitDisconnectCancel() {
  if (!commands_.SubmitDisconnectCancel()) {
    return false;
  }
  cancel_on_disconnect_ = false;
  return true;
}

AuditedCommands::Sender Session::sender() const {
  return {
      .session = id_, .account = account_, .api_key = api_key_, .peer = transport_.PeerAddress()};
}

void Session::NotifyLeader(const LeaderHint& hint) {
  if (state_ == State::kActive) {
    Send(MakeNewLeaderEvent(hint).bytes());
  }
}

void Session::Send(std::span<const std::byte> framed_message) {
  if (state_ != State::kClosing) {
    outbound_.Append(framed_message);
    OnQueued();
  }
}

void Session::OnQueued() {
  last_sent_ns_ = services_.clock.MonotonicNs();
  if (outbound_.size() > services_.limits.max_outbound_bytes) {
    Count(services_.counters.slow_consumers);
    Close(Error::SLOW_CONSUMER, "too many bytes are queued for this client");
  }
}

// ---- routing between clusters ----

bool Session::IsServedHere(std::span<const std::byte> message) {
  if (services_.partition == nullptr) {
    return true;
  }
  const std::uint16_t template_id = ReadMessageHeader(message).template_id;
  const std::uint32_t symbol = SymbolOf(message, template_id);
  if (symbol == 0) {
    return true;
  }
  const PartitionView::Found found = services_.partition->Find(symbol);
  switch (found.place) {
    case PartitionView::Place::kHere:
      return true;
    case PartitionView::Place::kElsewhere:
      RedirectToOwner(RequestIdOf(message, template_id), template_id, found);
      break;
    case PartitionView::Place::kNowhere:
      RejectMessage(message, Error::UNKNOWN_SYMBOL, "no cluster has this symbol");
      break;
    case PartitionView::Place::kNoMap:
      RejectMessage(message, Error::BACK_PRESSURED, "the partition map is not available yet",
                    kNoMapRetryMs);
      break;
  }
  return false;
}

void Session::RedirectToOwner(const RequestId& request_id, std::uint16_t template_id,
                              const PartitionView::Found& owner) {
  Count(services_.cluster_counters.redirected);
  Send(MakeRedirect({.request_id = request_id, .template_id = template_id, .retry_after_ms = 0},
                    owner)
           .bytes());
}

void Session::RespondMigrating(const PrivateEvent& event) {
  const RequestId request_id = RequestIdOfEvent(event.message());
  const std::uint16_t template_id = event.template_id == sbe::Reject::sbeTemplateId()
                                        ? Decode<sbe::Reject>(event.message()).commandTemplateId()
                                        : sbe::Query::sbeTemplateId();
  if (services_.partition != nullptr) {
    const PartitionView::Found found =
        services_.partition->Find(EventHeaderOf(event.message()).symbol());
    if (found.place == PartitionView::Place::kElsewhere) {
      return RedirectToOwner(request_id, template_id, found);
    }
  }
  Send(MakeSessionReject({.request_id = request_id,
                          .error = Error::BACK_PRESSURED,
                          .template_id = template_id,
                          .closing = false,
                          .retry_after_ms = kMigratingRetryMs,
                          .text = "the symbol is migrating to another cluster"})
           .bytes());
}

void Session::EndMigratedSubscriptions() {
  const auto map = services_.partition == nullptr || subscriptions_.empty()
                       ? nullptr
                       : services_.partition->state();
  if (map == nullptr || map->map().epoch == map_epoch_) {
    return;
  }
  map_epoch_ = map->map().epoch;
  std::erase_if(subscriptions_, [this](const auto& subscription) {
    const auto& [what, request_id] = subscription;
    const PartitionView::Found found = services_.partition->Find(what.first);
    if (found.place != PartitionView::Place::kElsewhere) {
      if (found.place == PartitionView::Place::kHere &&
          found.state->FindSymbol(what.first)->cluster != services_.partition->own()) {
        map_epoch_ = 0;  // this node's log may be behind the map, so look again
      }
      return false;
    }
    services_.market_data->Unsubscribe(SubscriberId(id_.value()), *services_.market_data_sink,
                                       SymbolId(what.first), static_cast<FeedKind>(what.second),
                                       request_id);
    RedirectToOwner(request_id, sbe::Subscribe::sbeTemplateId(), found);
    return true;
  });
}

}  // namespace lockstep
