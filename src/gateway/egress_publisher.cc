#include "gateway/egress_publisher.h"

#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "base/assert.h"
#include "base/clock.h"
#include "base/limits.h"
#include "base/os/large_buffer.h"
#include "base/os/prefetch.h"
#include "base/strong_id.h"
#include "base/threads/event_ring.h"
#include "gateway/event_headers.h"
#include "gateway/order_latencies.h"
#include "gateway/private_event_store.h"
#include "lockstep_sbe/AccountDefinition.h"
#include "lockstep_sbe/AccountTerms.h"
#include "lockstep_sbe/AddressReport.h"
#include "lockstep_sbe/AssetDefinition.h"
#include "lockstep_sbe/BalanceRow.h"
#include "lockstep_sbe/BalanceUpdate.h"
#include "lockstep_sbe/BatchEnd.h"
#include "lockstep_sbe/CancelAllReport.h"
#include "lockstep_sbe/ContractDefinition.h"
#include "lockstep_sbe/CustodyBalance.h"
#include "lockstep_sbe/CustodyTerms.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/FeeTier.h"
#include "lockstep_sbe/FundsMissing.h"
#include "lockstep_sbe/FuturesWalletRow.h"
#include "lockstep_sbe/HoldingRow.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/HouseFunds.h"
#include "lockstep_sbe/MarginCall.h"
#include "lockstep_sbe/MarginRow.h"
#include "lockstep_sbe/MoveReport.h"
#include "lockstep_sbe/NetworkRules.h"
#include "lockstep_sbe/OpenInterestRow.h"
#include "lockstep_sbe/OpeningReport.h"
#include "lockstep_sbe/OrderListReport.h"
#include "lockstep_sbe/PaymentReport.h"
#include "lockstep_sbe/PositionsClosed.h"
#include "lockstep_sbe/PricePosted.h"
#include "lockstep_sbe/QueryEnd.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/RequestReplayed.h"
#include "lockstep_sbe/RulesActivated.h"
#include "lockstep_sbe/SessionEvent.h"
#include "lockstep_sbe/SymbolDefinition.h"
#include "lockstep_sbe/SymbolPart.h"
#include "lockstep_sbe/TermRow.h"
#include "lockstep_sbe/TimelineReport.h"
#include "lockstep_sbe/TimelineRow.h"
#include "lockstep_sbe/TransferPair.h"
#include "lockstep_sbe/TransferReport.h"
#include "lockstep_sbe/TransferRow.h"
#include "protocol/due_work.h"
#include "protocol/entry.h"
#include "protocol/frame.h"

namespace lockstep {
namespace {

// Whether the event goes to all sessions of the account, not just the originating one. Order list
// and position reports have no sequence number, because other events or a query imply them.
bool IsForAccount(std::uint16_t template_id, std::uint64_t private_sequence,
                  std::span<const std::byte> message) {
  if (template_id == sbe::SessionEvent::sbeTemplateId()) {
    const std::uint8_t kind = Decode<sbe::SessionEvent>(message).kindRaw();
    return kind == sbe::SessionEventKind::POSITION_CHANGED || kind == sbe::SessionEventKind::COPY ||
           kind == sbe::SessionEventKind::CLOSED;
  }
  if (template_id == sbe::CancelAllReport::sbeTemplateId()) {
    // A repeat may have taken the CancelAll over from a session that still awaits its end.
    return EventHeaderOf(message).commandIndex() == kDueWorkIndex;
  }
  return private_sequence != 0 || template_id == sbe::OrderListReport::sbeTemplateId() ||
         template_id == sbe::HoldingUpdate::sbeTemplateId() ||
         template_id == sbe::MarginCall::sbeTemplateId();
}

}  // namespace
EgressPublisher::EgressPublisher(EventRing::Reader& reader, PrivateEventStore* store,
                                 const Clock& clock, NodeId node, EventObserver* observer)
    : reader_(reader), store_(store), clock_(clock), node_(node), observer_(observer) {}

void EgressPublisher::Register(SessionId id, EgressSession& session) {
  // Two sessions with the same id would get each other's events.
  LOCKSTEP_ASSERT(!sessions_.contains(id.value()));
  sessions_[id.value()] = {&session, AccountId(), false};
}

void EgressPublisher::Join(SessionId id, AccountId account) {
  sessions_.at(id.value()).account = account;
  sessions_of_account_[account.value()].push_back(id.value());
}

void EgressPublisher::Remove(SessionId id) {
  const auto found = sessions_.find(id.value());
  if (found == sessions_.end()) {
    return;
  }
  const auto of_account = sessions_of_account_.find(found->second.account.value());
  if (of_account != sessions_of_account_.end()) {
    std::erase(of_account->second, id.value());
    if (of_account->second.empty()) {
      sessions_of_account_.erase(of_account);
    }
  }
  sessions_.erase(found);
}

std::size_t EgressPublisher::Poll(std::size_t limit) {
  const std::size_t handled =
      reader_.Poll([this](std::span<const std::byte> message) { OnEvent(message); }, limit);
  for (Registered* entry : touched_) {
    entry->touched = false;
    entry->session->FlushEvents();
  }
  touched_.clear();
  return handled;
}

void EgressPublisher::Prefault() {
  // Both sides of each fill, and the other commands of the entry.
  constexpr std::size_t kEvents = std::size_t{2} * limits::kMaxFillsPerOrder + 1'000;
  constexpr std::size_t kHeadersAndIdBytes = 56;
  constexpr std::size_t kBytes =
      kEvents * (sbe::ExecutionReport::sbeBlockLength() + kHeadersAndIdBytes);
  held_.reserve(kEvents);
  held_bytes_.reserve(kBytes);
  if (!PrefaultMemory({held_bytes_.data(), kBytes}, prefaulted_event_bytes_)) {
    PrefaultMemory(std::as_bytes(std::span(held_.data(), kEvents)), prefaulted_pending_bytes_);
  }
  if (store_ != nullptr) {
    store_->GrowStock(kBytes);
  }
}

void EgressPublisher::OnEvent(std::span<const std::byte> message) {
  PrefetchAhead(message.data(), message.size());
  const std::uint16_t template_id = ReadMessageHeader(message).template_id;
  if (observer_ != nullptr) {
    observer_->OnRingEvent(template_id, message);
  }
  switch (template_id) {
    case sbe::BatchEnd::sbeTemplateId(): {
      auto end = Decode<sbe::BatchEnd>(message);
      Release({.sequenced_ns = end.timestampNs(),
               .matched_ns = end.matchedNs(),
               .sent_ns = clock_.WallNs()},
              false, end.replaying() != 0);
      break;
    }
    case sbe::QueryEnd::sbeTemplateId():
      Hold(template_id, message);
      Release({.sequenced_ns = 0, .matched_ns = 0, .sent_ns = clock_.WallNs()}, true, false);
      break;
    case sbe::SessionEvent::sbeTemplateId():
      if (delivers_session_events_) {
        Hold(template_id, message);
      }
      break;
    case sbe::ExecutionReport::sbeTemplateId():
    case sbe::Reject::sbeTemplateId():
    case sbe::BalanceUpdate::sbeTemplateId():
    case sbe::OrderListReport::sbeTemplateId():
    case sbe::CancelAllReport::sbeTemplateId():
    case sbe::RequestReplayed::sbeTemplateId():
    case sbe::AssetDefinition::sbeTemplateId():
    case sbe::SymbolDefinition::sbeTemplateId():
    case sbe::AccountDefinition::sbeTemplateId():
    case sbe::AccountTerms::sbeTemplateId():
    case sbe::FeeTier::sbeTemplateId():
    case sbe::ContractDefinition::sbeTemplateId():
    case sbe::PricePosted::sbeTemplateId():
    case sbe::HoldingUpdate::sbeTemplateId():
    case sbe::MarginCall::sbeTemplateId():
    case sbe::HoldingRow::sbeTemplateId():
    case sbe::FuturesWalletRow::sbeTemplateId():
    case sbe::RulesActivated::sbeTemplateId():
    case sbe::BalanceRow::sbeTemplateId():
    case sbe::TransferReport::sbeTemplateId():
    case sbe::FundsMissing::sbeTemplateId():
    case sbe::TransferRow::sbeTemplateId():
    case sbe::TransferPair::sbeTemplateId():
    case sbe::MoveReport::sbeTemplateId():
    case sbe::SymbolPart::sbeTemplateId():
    case sbe::CustodyTerms::sbeTemplateId():
    case sbe::NetworkRules::sbeTemplateId():
    case sbe::CustodyBalance::sbeTemplateId():
    case sbe::AddressReport::sbeTemplateId():
    case sbe::PaymentReport::sbeTemplateId():
    case sbe::HouseFunds::sbeTemplateId():
    case sbe::MarginRow::sbeTemplateId():
    case sbe::OpenInterestRow::sbeTemplateId():
    case sbe::PositionsClosed::sbeTemplateId():
    case sbe::TimelineReport::sbeTemplateId():
    case sbe::TermRow::sbeTemplateId():
    case sbe::TimelineRow::sbeTemplateId():
    case sbe::OpeningReport::sbeTemplateId():
      Hold(template_id, message);
      break;
    default:
      break;  // public events belong to market data
  }
}

void EgressPublisher::Hold(std::uint16_t template_id, std::span<const std::byte> message) {
  const sbe::EventHeader header = EventHeaderOf(message);
  const sbe::ReplyHeader reply = ReplyHeaderOf(message);
  if (template_id == sbe::TransferReport::sbeTemplateId() && !held_.empty()) {
    PrivateEvent& last = held_.back().event;
    last.is_transfer = last.is_transfer || last.command_index == header.commandIndex();
  }
  const bool numbered = reply.privateSequence() != 0;
  const std::uint64_t origin_session =
      reply.originNode() == node_.value() ? reply.originSession() : 0;
  const bool is_kept = numbered && store_ != nullptr;
  const auto is_awaited = [&] {
    return sessions_.contains(origin_session) ||
           (HasJoinedSessions() && IsForAccount(template_id, reply.privateSequence(), message) &&
            sessions_of_account_.contains(header.account()));
  };
  if (!is_kept && !is_awaited()) {
    return;
  }
  const std::size_t offset = held_bytes_.size();
  held_bytes_.resize(offset + kFrameHeaderBytes);
  WriteFrameHeader(&held_bytes_[offset], message.size());
  held_bytes_.insert(held_bytes_.end(), message.begin(), message.end());
  PrefetchAhead(held_bytes_.data() + held_bytes_.size(), message.size());
  held_.push_back({.event = {.template_id = template_id,
                             .command_index = header.commandIndex(),
                             .is_query_response = false,
                             .own = false,
                             .position = header.position(),
                             .account = AccountId(header.account()),
                             .private_sequence = reply.privateSequence(),
                             .framed = {}},
                   .origin_session = origin_session,
                   .offset = offset,
                   .length = kFrameHeaderBytes + message.size()});
}

void EgressPublisher::Release(const EntryLatencies::Stamps& stamps, bool is_query_response,
                              bool replaying) {
  EntryLatencies answered(latencies_, stamps);
  for (Pending& pending : held_) {
    PrivateEvent& event = pending.event;
    if (is_query_response) {
      // QueryEnd reports the account's last private sequence and has none of its own.
      event.is_query_response = true;
      event.private_sequence = 0;
    }
    event.framed = std::span(held_bytes_).subspan(pending.offset, pending.length);
    sbe::ReplyHeader reply = ReplyHeaderOf(event.message());
    reply.matchedNs(stamps.matched_ns);
    reply.sentNs(stamps.sent_ns);
    if (event.private_sequence != 0 && store_ != nullptr) {
      store_->Add(event.account, event.private_sequence, event.framed);
    }
    if (!replaying) {
      Route(event, pending.origin_session);
      if (event.own && !is_query_response && event.command_index != kDueWorkIndex) {
        answered.OnEvent(event.command_index, reply.receivedNs());
      }
    }
  }
  answered.Finish();
  if (meter_) {
    meter_->OnEntryEnd();
  }
  held_.clear();
  held_bytes_.clear();
}

void EgressPublisher::Route(PrivateEvent& event, std::uint64_t origin_session) {
  const auto origin = sessions_.find(origin_session);
  if (HasJoinedSessions() &&
      IsForAccount(event.template_id, event.private_sequence, event.message())) {
    const auto of_account = sessions_of_account_.find(event.account.value());
    if (of_account != sessions_of_account_.end()) {
      for (const std::uint64_t id : of_account->second) {
        if (id != origin_session) {
          Deliver(sessions_.at(id), event);
        }
      }
    }
  }
  if (origin != sessions_.end()) {
    event.own = true;
    if (meter_) {
      meter_->OnEvent(event);
    }
    Deliver(origin->second, event);
  }
}

void EgressPublisher::Deliver(Registered& to, const PrivateEvent& event) {
  to.session->OnPrivateEvent(event);
  if (!to.touched) {
    to.touched = true;
    touched_.push_back(&to);
  }
}

}  // namespace lockstep
