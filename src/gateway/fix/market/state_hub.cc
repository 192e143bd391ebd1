#include "gateway/fix/market/state_hub.h"

#include <algorithm>
#include <cstdint>

#include "client/routing/partition_view.h"
#include "gateway/fix/market/market_view.h"
#include "gateway/fix/market/state_messages.h"
#include "gateway/fix/session/fix_services.h"
#include "gateway/fix/session/plain_session.h"
#include "lockstep_sbe/MarkPriceUpdate.h"
#include "lockstep_sbe/SessionReject.h"
#include "lockstep_sbe/StatusUpdate.h"
#include "lockstep_sbe/SubscribeAck.h"
#include "protocol/entry.h"

namespace lockstep::fix {
namespace {

void SendState(const Subscription& subscription, std::span<const std::byte> update,
               bool is_change) {
  PlainSession& session = *subscription.session;
  if (subscription.terms.kind == ViewKind::kStatus) {
    WriteSecurityStatus(session.writer(), subscription, update, is_change);
    session.Send();
  } else if (!update.empty() || subscription.terms.kind == ViewKind::kPriceSnapshots) {
    WriteContractPrices(session.writer(), subscription, update);
    session.Send();
  }
}

// The id of a request to the feed consists of the kind and the symbol.
template <class Response>
std::pair<SymbolId, FeedKind> StreamOfResponse(std::span<const std::byte> message) {
  const auto response = Decode<Response>(message);
  return {SymbolId(static_cast<std::uint32_t>(response.requestIdLow())),
          static_cast<FeedKind>(response.requestIdHigh())};
}

}  // namespace

StateHub::Key StateHub::KeyOf(const Subscription& subscription) {
  return {subscription.symbol->id,
          subscription.terms.kind == ViewKind::kStatus ? FeedKind::kStatus : FeedKind::kMarkPrice};
}

bool StateHub::Fetch(const Subscription& subscription) {
  const auto [stream, is_new] = streams_.try_emplace(KeyOf(subscription));
  if (is_new) {
    const auto [symbol, kind] = stream->first;
    services_.market_data->Subscribe(id_, sink_, symbol, kind,
                                     RequestId{std::to_underlying(kind), symbol.value()});
  }
  return stream->second.is_acknowledged;
}

void StateHub::SendCurrent(const Subscription& subscription) const {
  SendState(subscription, streams_.at(KeyOf(subscription)).latest, /*is_change=*/false);
}

void StateHub::Subscribe(Subscription& subscription) {
  streams_.at(KeyOf(subscription)).subscriptions.push_back(&subscription);
  SendCurrent(subscription);
}

void StateHub::Unsubscribe(Subscription& subscription) {
  std::erase(streams_.at(KeyOf(subscription)).subscriptions, &subscription);
}

bool StateHub::HasDepartedSymbol() const {
  return services_.partition != nullptr && std::ranges::any_of(streams_, [this](const auto& entry) {
           return !entry.second.subscriptions.empty() &&
                  services_.partition->Find(entry.first.first.value()).place !=
                      PartitionView::Place::kHere;
         });
}

bool StateHub::OnFeedMessage(std::span<const std::byte> message) {
  switch (ReadMessageHeader(message).template_id) {
    case sbe::StatusUpdate::sbeTemplateId():
      Publish(FeedKind::kStatus, message);
      return true;
    case sbe::MarkPriceUpdate::sbeTemplateId():
      Publish(FeedKind::kMarkPrice, message);
      return true;
    case sbe::SubscribeAck::sbeTemplateId(): {
      const auto stream = streams_.find(StreamOfResponse<sbe::SubscribeAck>(message));
      if (stream != streams_.end()) {
        stream->second.is_acknowledged = true;
      }
      return stream != streams_.end();
    }
    case sbe::SessionReject::sbeTemplateId():
      // The feed has not seen a new symbol yet. The next Fetch asks again.
      return streams_.erase(StreamOfResponse<sbe::SessionReject>(message)) != 0;
    default:
      return false;
  }
}

void StateHub::Publish(FeedKind kind, std::span<const std::byte> message) {
  // Both messages start with an EventHeader.
  const SymbolId symbol(Decode<sbe::MarkPriceUpdate>(message).header().symbol());
  Stream& stream = streams_.at({symbol, kind});
  stream.latest.assign(message.begin(), message.end());
  for (const Subscription* subscription : stream.subscriptions) {
    SendState(*subscription, message, /*is_change=*/true);
    unflushed_.insert(subscription->session);
  }
}

void StateHub::Flush() {
  for (PlainSession* session : unflushed_) {
    session->Flush();
  }
  unflushed_.clear();
}

}  // namespace lockstep::fix
