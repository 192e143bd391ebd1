// The part of Session that writes commands and queries to the rings.
#include <algorithm>
#include <string_view>
#include <utility>

#include "gateway/event_headers.h"
#include "gateway/sbe/client_message.h"
#include "gateway/sbe/session.h"
#include "lockstep_sbe/CancelAll.h"
#include "lockstep_sbe/CommandHeader.h"
#include "lockstep_sbe/PostPrice.h"
#include "lockstep_sbe/Query.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/Subscribe.h"
#include "protocol/entry.h"
#include "protocol/request_window.h"

namespace lockstep {
namespace {

using Error = sbe::SessionError;

constexpr std::uint32_t kBackPressureRetryMs = 10;
// An election takes tenths of a second.
constexpr std::uint32_t kNoLeaderRetryMs = 50;
// About as long as a symbol pauses during a migration.
constexpr std::uint32_t kMigratingRetryMs = 20;
// A new map reaches all nodes within this time.
constexpr std::uint32_t kNoMapRetryMs = 500;
constexpr std::string_view kUnknownText = "outcome unknown, retry with the same request id";

}  // namespace

void Session::OnQuery(std::span<std::byte> message) {
  HandleResendFlag(message);
  if (!MayRead()) {
    RejectMessage(message, Error::PERMISSION_DENIED, kMayNotReadText);
  } else if (!IsServedHere(message)) {
    return;
  } else if (const auto* const cluster = services_.in_flight.cluster();
             cluster != nullptr && !cluster->MayResponseQueries(services_.clock.MonotonicNs())) {
    const std::uint16_t template_id = ReadMessageHeader(message).template_id;
    RedirectToLeader(RequestIdOf(message, template_id), template_id);
  } else if (InFlightCount() >= services_.limits.max_in_flight) {
    RejectMessage(message, Error::TOO_MANY_REQUESTS, "too many outstanding requests");
  } else if (!services_.ingress.SubmitQuery(message, origin(), received_wall_ns_)) {
    Count(services_.counters.back_pressured);
    RejectMessage(message, Error::BACK_PRESSURED, "the engine is behind", kBackPressureRetryMs);
  } else {
    ++queries_;
    Count(services_.counters.queries_accepted);
  }
}

void Session::OnCommand(std::span<std::byte> message) {
  HandleResendFlag(message);
  const std::uint16_t template_id = ReadMessageHeader(message).template_id;
  const std::uint32_t needed = IsAdminCommand(template_id)                      ? kPermissionAdmin
                               : template_id == sbe::PostPrice::sbeTemplateId() ? kPermissionFeed
                                                                                : kPermissionTrade;
  const bool audited = needed == kPermissionAdmin && services_.audited != nullptr;
  if ((permissions_ & needed) == 0) {
    const std::string_view text = needed == kPermissionAdmin ? "this key lacks the ADMIN permission"
                                  : needed == kPermissionFeed ? "this key lacks the FEED permission"
                                                              : "this key may not TRADE";
    if (audited) {
      services_.audited->RecordRejection(sender(), message, Error::PERMISSION_DENIED, text);
    }
    RejectMessage(message, Error::PERMISSION_DENIED, text);
  } else if (services_.stop.error != Error::NONE) {
    RejectMessage(message, services_.stop.error, services_.stop.text);
  } else if (!IsServedHere(message)) {
    return;
  } else if (!services_.in_flight.TakesCommands()) {
    RedirectToLeader(RequestIdOf(message, template_id), template_id);
  } else if (InFlightCount() >= services_.limits.max_in_flight) {
    RejectMessage(message, Error::TOO_MANY_REQUESTS, "too many outstanding requests");
  } else if (audited || !held_.empty() || !FitsItsSeries(message)) {
    Hold(message, audited);
  } else if (SendCommand(message, received_wall_ns_, 0) == SendResult::kNoRoom) {
    Hold(message, false);
  }
}

AuditedCommands::Sender Session::sender() const {
  return {
      .session = id_, .account = account_, .api_key = api_key_, .peer = transport_.PeerAddress()};
}

void Session::Hold(std::span<const std::byte> message, bool announced) {
  held_.push_back({.message = {message.begin(), message.end()},
                   .waits = announced,
                   .intent = 0,
                   .received_ns = received_wall_ns_});
  if (announced) {
    services_.audited->Announce(sender(), message);
  }
}

void Session::OnAnnounced(const Result<std::uint64_t>& intent) {
  const auto oldest = std::ranges::find_if(held_, [](const Held& held) { return held.waits; });
  if (state_ != State::kActive || oldest == held_.end()) {
    if (intent) {
      services_.audited->Rejected(*intent, Error::NOT_LOGGED_ON, "the session had ended");
    }
    return;
  }
  oldest->waits = false;
  if (intent) {
    oldest->intent = *intent;
  } else {
    RejectMessage(oldest->message, Error::STORAGE_FAILED,
                  "not done, the audit log cannot be written: " + intent.error().message());
    held_.erase(oldest);
  }
  SendHeld();
}

void Session::SendHeld() {
  while (!held_.empty() && !held_.front().waits && state_ == State::kActive &&
         FitsItsSeries(held_.front().message)) {
    Held held = std::move(held_.front());
    held_.pop_front();
    const SendResult sent = SendCommand(held.message, held.received_ns, held.intent);
    if (sent == SendResult::kNoRoom) {
      held_.push_front(std::move(held));
      return;
    }
    if (sent == SendResult::kRejected && held.intent != 0) {
      services_.audited->Rejected(
          held.intent,
          services_.in_flight.TakesCommands() ? Error::BACK_PRESSURED : Error::NOT_LEADER,
          "the gateway takes none now");
    }
  }
}

Session::SendResult Session::SendCommand(std::span<std::byte> message, std::int64_t received_ns,
                                         std::uint64_t intent) {
  const std::uint16_t template_id = ReadMessageHeader(message).template_id;
  const RequestId request_id = RequestIdOf(message, template_id);
  if (services_.stop.error != Error::NONE) {  // this may have changed while the command was held
    RejectMessage(message, services_.stop.error, services_.stop.text);
    return SendResult::kRejected;
  }
  SentCommand command;
  command.request_id = request_id;
  command.template_id = template_id;
  command.is_sequenced = IsSequenced(message);
  Origin from = origin();
  std::uint64_t only_in = Leadership::kNoIngressEpoch;
  if (command.is_sequenced) {
    from.flags = services_.rules < kRulesOfSequencedRequests ? 0 : kCommandIsSequenced;
    if (flags_resends_) {
      if (!KeepsOrder()) {
        RedirectToLeader(request_id, template_id);
        return SendResult::kRejected;
      }
      only_in = ordered_epoch_;
    }
  }
  const auto written = services_.in_flight.Send(
      command, [&] { return services_.ingress.SubmitCommand(message, from, received_ns); },
      only_in);
  switch (written) {
    case CommandsInFlight::Written::kYes:
      break;
    case CommandsInFlight::Written::kNotLeading:
      RedirectToLeader(request_id, template_id);
      return SendResult::kRejected;
    case CommandsInFlight::Written::kRingFull:
      Count(services_.counters.back_pressured);
      if (command.is_sequenced) {
        return SendResult::kNoRoom;
      }
      RejectMessage(message, Error::BACK_PRESSURED, "the sequencer is behind",
                    kBackPressureRetryMs);
      return SendResult::kRejected;
  }
  if (intent != 0) {
    services_.audited->Sent(id_, request_id, intent);
  }
  *commands_.Add() = command;
  if (command.is_sequenced) {
    series_[request_id.high].Open(request_id.low);
  }
  Count(services_.counters.commands_accepted);
  return SendResult::kDone;
}

void Session::HandleResendFlag(std::span<const std::byte> message) {
  const sbe::CommandHeader header(SbeBuffer(message.data()), kMessageHeaderBytes, message.size(),
                                  sbe::CommandHeader::sbeSchemaVersion());
  if (!flags_resends_ || (header.flags() & kCommandBeginsAgain) == 0) {
    return;
  }
  // The client also resends the commands that are held here.
  std::erase_if(held_, [](const Held& held) { return !held.waits && held.intent == 0; });
  was_redirected_ = false;
  ordered_epoch_ = services_.in_flight.ingress_epoch();
}

bool Session::KeepsOrder() {
  const std::uint64_t ingress_epoch = services_.in_flight.ingress_epoch();
  if (commands_.empty() && !was_redirected_) {
    ordered_epoch_ = ingress_epoch;
  }
  return !was_redirected_ && ingress_epoch == ordered_epoch_;
}

bool Session::IsSequenced(std::span<const std::byte> message) const {
  if (!sequences_requests_) {
    return false;
  }
  const sbe::CommandHeader header(SbeBuffer(message.data()), kMessageHeaderBytes, message.size(),
                                  sbe::CommandHeader::sbeSchemaVersion());
  return (header.flags() & kCommandIsSequenced) != 0;
}

// The client may have a response before this gateway does, because another node may have sent it.
// So an early request is held, not rejected.
bool Session::FitsItsSeries(std::span<const std::byte> message) const {
  if (!IsSequenced(message)) {
    return true;
  }
  const RequestId id = RequestIdOf(message, ReadMessageHeader(message).template_id);
  const auto series = series_.find(id.high);
  return series == series_.end() || series->second.Allows(id.low);
}

// Called when the command has been answered, or never will be.
void Session::ReleaseFromSeries(const SentCommand& command) {
  const auto series = command.is_sequenced ? series_.find(command.request_id.high) : series_.end();
  if (series == series_.end()) {
    return;
  }
  series->second.Close(command.request_id.low);
  // Most clients have one series. Keep it, because it will be reused immediately.
  if (series_.size() > 1 && series->second.IsClosed()) {
    series_.erase(series);
  }
}

// A session's commands reach the engine in the order sent, so a command's first event responds to
// the oldest command with that request id. That is nearly always the first in the table: only
// commands that never reached the engine precede it. All events of a command share one log position
// and command index.
void Session::OnCommandEvent(const PrivateEvent& event) {
  if (event.position == answered_position_ && event.command_index == answered_command_index_) {
    return;
  }
  const auto oldest =
      std::ranges::find(commands_, RequestIdOfEvent(event.message()), &SentCommand::request_id);
  if (oldest != commands_.end()) {
    answered_position_ = event.position;
    answered_command_index_ = event.command_index;
    ReleaseFromSeries(*oldest);
    commands_.Remove(oldest);
    SendHeld();
  }
}

void Session::OnResolution(Resolution resolution, CommandTable<SentCommand>::Commands& commands) {
  // If the client has started a resend since, that resend covers these commands.
  bool needs_resend = was_redirected_;
  for (const SentCommand& command : commands) {
    needs_resend |= command.last_epoch >= ordered_epoch_;
    ReleaseFromSeries(command);
    if (resolution != Resolution::kNeverHappened) {
      Send(MakeSessionReject({.request_id = command.request_id,
                              .error = resolution == Resolution::kUnknown ? Error::OUTCOME_UNKNOWN
                                                                          : Error::STORAGE_FAILED,
                              .template_id = command.template_id,
                              .closing = false,
                              .retry_after_ms = 0,
                              .text = kUnknownText})
               .bytes());
      continue;
    }
    if (services_.audited != nullptr) {
      services_.audited->NotDone(id_, command.request_id, Error::NOT_LEADER,
                                 "it never reached the log: this node did not lead any more");
    }
    if (state_ == State::kActive) {
      RedirectToLeader(command.request_id, command.template_id);
    }
  }
  was_redirected_ = needs_resend;
  SendHeld();
  transport_.Flush();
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
    case PartitionView::Place::kNotKnown:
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
                          .text = "the symbol is moving to another cluster"})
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
      return false;
    }
    services_.market_data->Unsubscribe(SubscriberId(id_.value()), *services_.market_data_sink,
                                       SymbolId(what.first), static_cast<FeedKind>(what.second),
                                       request_id);
    RedirectToOwner(request_id, sbe::Subscribe::sbeTemplateId(), found);
    return true;
  });
}

// ---- routing within a cluster ----

void Session::RedirectToLeader(const RequestId& request_id, std::uint16_t template_id) {
  was_redirected_ = true;
  // A node that accepts commands but holds no lease may still be the only leader.
  const ClusterMembership& cluster = *services_.in_flight.cluster();
  const LeaderHint hint =
      cluster.TakesCommands() ? LeaderHint{.term = cluster.term()} : cluster.Hint();
  Count(hint.address != nullptr ? services_.cluster_counters.redirected
                                : services_.cluster_counters.no_leader);
  Send(MakeRedirect({.request_id = request_id,
                     .template_id = template_id,
                     .retry_after_ms = kNoLeaderRetryMs},
                    hint)
           .bytes());
}

void Session::TellLeader(const LeaderHint& hint) {
  if (state_ == State::kActive) {
    Send(MakeNewLeaderEvent(hint).bytes());
  }
}

bool Session::SubmitDisconnectCancel() {
  SentCommand cancel;
  cancel.template_id = sbe::CancelAll::sbeTemplateId();
  const auto written = services_.in_flight.Send(cancel, [&] {
    return services_.ingress.SubmitDisconnectCancel(origin(), services_.clock.WallNs());
  });
  if (written != CommandsInFlight::Written::kYes) {
    return false;
  }
  cancel_on_disconnect_ = false;
  *commands_.Add() = cancel;
  return true;
}

}  // namespace lockstep
