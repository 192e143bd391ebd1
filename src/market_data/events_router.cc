#include "market_data/events_router.h"

#include <algorithm>

#include "base/assert.h"
#include "base/os/prefetch.h"
#include "base/threads/stop_thread.h"
#include "base/threads/thread_kind.h"
#include "lockstep_sbe/AssetDefinition.h"
#include "lockstep_sbe/AuctionReport.h"
#include "lockstep_sbe/BatchEnd.h"
#include "lockstep_sbe/BookUpdate.h"
#include "lockstep_sbe/ContractDefinition.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/HoldingUpdate.h"
#include "lockstep_sbe/MoveReport.h"
#include "lockstep_sbe/SymbolDefinition.h"
#include "lockstep_sbe/Trade.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/order_attributes.h"

namespace lockstep {
namespace {

// Large enough to amortise the cost of a duty cycle, small enough that requests and the ring's
// writer do not wait long.
constexpr std::size_t kEventsPerCycle = 4'096;
constexpr std::size_t kRequestsPerCycle = 256;
constexpr std::int64_t kMaxSleepNs = 1'000'000'000;
// The poll interval while there are no subscribers.
constexpr std::int64_t kDozeNs = 10'000'000;

// All events begin with the EventHeader, so any event's codec can read it.
std::uint16_t FlagsOf(std::span<const std::byte> message) {
  return Decode<sbe::Trade>(message).header().flags();
}
SymbolId SymbolOf(std::span<const std::byte> message) {
  return SymbolId(Decode<sbe::Trade>(message).header().symbol());
}

}  // namespace

void EventsRouter::Start() {
  LOCKSTEP_ASSERT(!thread_.joinable() && !stopping_);
  thread_ = std::thread([this] {
    ConfigureThread("router", ThreadKind::kLowLatency);
    Run();
  });
}

void EventsRouter::Stop() { StopThread(thread_, stopping_, reader_.waker()); }

void EventsRouter::Run() {
  for (;;) {
    const bool stopping = stopping_.load(std::memory_order_acquire);
    const std::uint64_t events_before = events_.load(std::memory_order_relaxed);
    const std::size_t done = DoWork();
    const std::uint64_t events = events_.load(std::memory_order_relaxed) - events_before;
    if (done == 0 && stopping) {
      return;
    }
    const bool may_doze = done == events && !HasSubscribers();
    if (done == 0 || (may_doze && reader_.Empty() && !stopping)) {
      Sleep(done > 1);  // a lone event ends an idle cluster's Tick
    }
  }
}

void EventsRouter::Sleep(bool dozing) {
  std::int64_t sleep_ns = dozing ? kDozeNs : kMaxSleepNs;
  if (observer_ != nullptr) {
    sleep_ns = std::min(sleep_ns, observer_->MaxSleepNs());
  }
  if (packet_feed_ != nullptr) {
    sleep_ns = std::min(sleep_ns, packet_feed_->MaxSleepNs());
  }
  Waker& waker = reader_.waker();
  reader_.Doze(dozing);
  waker.Arm();
  if ((dozing || reader_.Empty()) && IsIdle()) {
    waker.Wait(sleep_ns);
  }
  waker.Disarm();
  reader_.Doze(false);
}

bool EventsRouter::HasSubscribers() const {
  return !subscriptions_.empty() || packet_feed_ != nullptr ||
         (observer_ != nullptr && observer_->HasSubscribers());
}

bool EventsRouter::IsIdle() const {
  return !has_requests_.load(std::memory_order_acquire) &&
         (observer_ == nullptr || !observer_->RequestsWaiting()) &&
         !stopping_.load(std::memory_order_acquire);
}

std::size_t EventsRouter::DoWork() {
  if (observer_ != nullptr) {
    observer_->BeginDutyCycle();
  }
  const std::size_t events = reader_.Poll(
      [this](std::span<const std::byte> message) { OnEvent(message); }, kEventsPerCycle);
  events_.fetch_add(events, std::memory_order_relaxed);
  if (packet_feed_ != nullptr) {
    packet_feed_->Flush();
  }
  // Requests wait while the ring has more events, because snapshots of large books must not delay
  // the engine. They also wait in mid-entry, when the books hold unpublished changes.
  if (events == kEventsPerCycle || !unpublished_.empty()) {
    return events;
  }
  const std::size_t handled = HandleRequests();
  return events + handled + (observer_ == nullptr ? 0 : observer_->Work());
}

// ---- requests ----

void EventsRouter::Enqueue(const Request& request) {
  {
    const std::lock_guard lock(requests_mutex_);
    std::deque<Request>& own = requests_[request.subscriber.value()];
    if (own.empty()) {
      turns_.push_back(request.subscriber.value());
    } else if (request.type == RequestType::kDisconnected) {
      own.clear();
    }
    own.push_back(request);
    has_requests_.store(true, std::memory_order_release);
  }
  reader_.waker().Notify();
}

void EventsRouter::Subscribe(SubscriberId subscriber, MarketDataSink& sink, SymbolId symbol,
                             FeedKind kind, RequestId request_id) {
  Enqueue({RequestType::kSubscribe, kind, symbol, subscriber, &sink, request_id});
}

void EventsRouter::Unsubscribe(SubscriberId subscriber, MarketDataSink& sink, SymbolId symbol,
                               FeedKind kind, RequestId request_id) {
  Enqueue({RequestType::kUnsubscribe, kind, symbol, subscriber, &sink, request_id});
}

void EventsRouter::Disconnected(SubscriberId subscriber) {
  Enqueue({RequestType::kDisconnected, FeedKind::kTrades, SymbolId(), subscriber, nullptr, {}});
}

std::size_t EventsRouter::WaitingRequests(SubscriberId subscriber) {
  const std::lock_guard lock(requests_mutex_);
  const auto own = requests_.find(subscriber.value());
  return own == requests_.end() ? 0 : own->second.size();
}

std::optional<EventsRouter::Request> EventsRouter::TakeRequest() {
  const std::lock_guard lock(requests_mutex_);
  if (turns_.empty()) {
    return std::nullopt;
  }
  const auto own = requests_.find(turns_.front());
  turns_.pop_front();
  const Request request = own->second.front();
  own->second.pop_front();
  if (own->second.empty()) {
    requests_.erase(own);
  } else {
    turns_.push_back(own->first);
  }
  has_requests_.store(!turns_.empty(), std::memory_order_relaxed);
  return request;
}

std::size_t EventsRouter::HandleRequests() {
  if (!has_requests_.load(std::memory_order_acquire)) {
    return 0;
  }
  std::size_t handled = 0;
  while (const std::optional<Request> request = TakeRequest()) {
    const bool was_long = Handle(*request);
    if (++handled == kRequestsPerCycle || was_long) {
      break;
    }
  }
  return handled;
}

bool EventsRouter::Handle(const Request& request) {
  switch (request.type) {
    case RequestType::kSubscribe:
      return HandleSubscribe(request);
    case RequestType::kUnsubscribe:
      HandleUnsubscribe(request);
      return false;
    case RequestType::kDisconnected:
      HandleDisconnected(request.subscriber);
      return false;
  }
  return false;
}

bool EventsRouter::HandleSubscribe(const Request& request) {
  SymbolFeed* feed = Find(request.symbol);
  // The orders that a migration copies are not published, so an earlier snapshot would lack them.
  if (feed == nullptr ||
      (request.kind == FeedKind::kOrders && states_.IsArriving(request.symbol))) {
    FrameBuffer frames;
    AppendUnknownSymbol(frames, request.request_id);
    request.sink->Deliver({&request.subscriber, 1},
                          std::make_shared<const FrameBuffer>(std::move(frames)));
    return false;
  }
  std::vector<Subscription>& own = subscriptions_[request.subscriber.value()];
  const Subscription subscription{request.symbol, request.kind};
  if (std::find(own.begin(), own.end(), subscription) == own.end()) {
    own.push_back(subscription);
    subscription_count_.fetch_add(1, std::memory_order_relaxed);
  }
  FeedStamp stamp = StampOf(request.symbol);
  stamp.position = std::max(stamp.position, image_stamp_.position);
  stamp.timestamp_ns = std::max(stamp.timestamp_ns, image_stamp_.timestamp_ns);
  return feed->Subscribe(request.subscriber, *request.sink, request.kind, request.request_id, stamp,
                         states_.StateOf(request.symbol));
}

void EventsRouter::HandleUnsubscribe(const Request& request) {
  const auto own = subscriptions_.find(request.subscriber.value());
  if (own != subscriptions_.end()) {
    const std::size_t erased = std::erase(own->second, Subscription{request.symbol, request.kind});
    subscription_count_.fetch_sub(erased, std::memory_order_relaxed);
    if (own->second.empty()) {
      subscriptions_.erase(own);
    }
  }
  if (SymbolFeed* feed = Find(request.symbol)) {
    feed->Unsubscribe(request.subscriber, *request.sink, request.kind, request.request_id);
    return;
  }
  FrameBuffer ack;
  AppendSubscribeAck(ack, request.request_id, request.symbol, request.kind, true, 0);
  request.sink->Deliver({&request.subscriber, 1},
                        std::make_shared<const FrameBuffer>(std::move(ack)));
}

void EventsRouter::HandleDisconnected(SubscriberId subscriber) {
  const auto own = subscriptions_.find(subscriber.value());
  if (own == subscriptions_.end()) {
    return;
  }
  for (const auto& [symbol, kind] : own->second) {
    Known(symbol).Forget(subscriber, kind);
  }
  subscription_count_.fetch_sub(own->second.size(), std::memory_order_relaxed);
  subscriptions_.erase(own);
}

// ---- events ----

void EventsRouter::OnEvent(std::span<const std::byte> message) {
  PrefetchAhead(message.data(), message.size());
  const std::uint16_t template_id = ReadMessageHeader(message).template_id;
  counts_.Count(template_id, message);
  switch (template_id) {
    case sbe::Trade::sbeTemplateId(): {
      const SymbolId symbol = SymbolOf(message);
      SymbolFeed& feed = Known(symbol);
      OnBookChange(symbol, feed, message);
      feed.ApplyTrade(message);
      break;
    }
    case sbe::BookUpdate::sbeTemplateId(): {
      const SymbolId symbol = SymbolOf(message);
      SymbolFeed& feed = Known(symbol);
      if ((FlagsOf(message) & kEventImage) == 0) {
        OnBookChange(symbol, feed, message);
      }
      feed.ApplyBookUpdate(message);
      break;
    }
    case sbe::AuctionReport::sbeTemplateId():
      Known(SymbolOf(message)).ApplyAuction(message);
      states_.ApplyAuction(message);
      break;
    case sbe::MarkPrice::sbeTemplateId():
      OnMarkPrice(message);
      break;
    case sbe::ExecutionReport::sbeTemplateId():
      if (has_contracts_ && AttributesOf(message, 2).is_forced != 0) {
        Known(SymbolOf(message)).ApplyContractEvent(message);
      }
      break;
    case sbe::HoldingUpdate::sbeTemplateId():
      if ((FlagsOf(message) & kEventForced) != 0) {
        Known(SymbolOf(message)).ApplyContractEvent(message);
      }
      break;
    case sbe::ContractDefinition::sbeTemplateId():
      has_contracts_ = true;
      states_.ApplyContract(message);
      if (observer_ != nullptr) {
        observer_->OnDefinition(message);
      }
      break;
    case sbe::AssetDefinition::sbeTemplateId():
    case sbe::SymbolDefinition::sbeTemplateId():
      OnDefinition(message);
      break;
    case sbe::MoveReport::sbeTemplateId():
      OnMigrationReport(message);
      break;
    case sbe::BatchEnd::sbeTemplateId():
      OnBatchEnd(message);
      break;
    default:
      break;  // private events and query responses
  }
}

void EventsRouter::OnBookChange(SymbolId symbol, SymbolFeed& feed,
                                std::span<const std::byte> message) {
  MarkUnpublished(symbol, feed);
  if (packet_feed_ != nullptr) {
    packet_feed_->AddEvent(message);
  }
}

void EventsRouter::OnDefinition(std::span<const std::byte> message) {
  const std::uint16_t template_id = ReadMessageHeader(message).template_id;
  const bool image = (FlagsOf(message) & kEventImage) != 0;
  if (image) {
    OnImage(template_id);
  }
  if (observer_ != nullptr) {
    observer_->OnDefinition(message);
  }
  if (template_id != sbe::SymbolDefinition::sbeTemplateId()) {
    return;
  }
  auto definition = Decode<sbe::SymbolDefinition>(message);
  const SymbolId symbol(definition.symbol());
  SymbolFeed* feed = Find(symbol);
  if (feed == nullptr) {
    feed = feeds_.emplace(symbol.value(), std::make_unique<SymbolFeed>(symbol)).first->second.get();
    symbol_count_.store(feeds_.size(), std::memory_order_relaxed);
    states_.ApplyDefinition(message);
    if (observer_ != nullptr) {
      feed->SetObserver(observer_->OnSymbol(symbol, feed->book()));
    }
  }
  const std::uint64_t symbol_sequence = definition.header().symbolSequence();
  if (image) {
    states_.ApplyDefinition(message);
    image_stamp_.position = definition.header().position();
    image_stamp_.timestamp_ns = definition.header().timestampNs();
  } else if (symbol_sequence != feed->book().symbol_sequence()) {
    states_.ApplyDefinition(message);
    MarkUnpublished(symbol, *feed);
    if (packet_feed_ != nullptr) {
      packet_feed_->AddDefinition(message);
    }
  }
  feed->ApplyDefinition(symbol_sequence, definition.status(), image);
}

void EventsRouter::OnImage(std::uint16_t template_id) {
  // An image starts with its assets. If the engine finds a damaged snapshot and loads an older one,
  // a second image follows and replaces the first.
  if (template_id == sbe::SymbolDefinition::sbeTemplateId()) {
    image_has_books_ = true;
    return;
  }
  if (image_has_books_) {
    image_has_books_ = false;
    for (const auto& [symbol, feed] : feeds_) {
      feed->Clear();
    }
  }
}

void EventsRouter::OnMigrationReport(std::span<const std::byte> message) {
  states_.ApplyMigration(message);
  auto report = Decode<sbe::MoveReport>(message);
  SymbolFeed* const feed = Find(SymbolId(report.symbol()));
  if (feed != nullptr && report.role() == sbe::SymbolRole::FROZEN) {
    frozen_.push_back(feed);
  }
}

void EventsRouter::OnMarkPrice(std::span<const std::byte> message) {
  contracts_.Take(SymbolOf(message), MarkOf(message));
  SymbolFeed& feed = Known(SymbolOf(message));
  feed.ApplyContractEvent(message);
  const FrameBuffer& frame = feed.PublishMarkPrice(message);
  if (packet_feed_ != nullptr) {
    packet_feed_->AddFrame(frame);
  }
}

void EventsRouter::PublishStates() {
  for (const auto& [symbol, state] : states_.EndEntry()) {
    const FrameBuffer frame = Known(symbol).PublishState(StampOf(symbol), state);
    if (packet_feed_ != nullptr) {
      packet_feed_->AddFrame(frame);
    }
  }
}

void EventsRouter::OnBatchEnd(std::span<const std::byte> message) {
  auto end = Decode<sbe::BatchEnd>(message);
  timestamp_ns_.store(end.timestampNs(), std::memory_order_relaxed);
  position_.store(end.position(), std::memory_order_relaxed);
  if (states_.HasEvents()) {
    PublishStates();
  }
  if (packet_feed_ != nullptr) {
    packet_feed_->EndEntry(end.replaying() != 0);
  }
  for (const auto& [symbol, feed] : unpublished_) {
    if (end.replaying() != 0) {
      feed->Discard();
    } else {
      feed->Publish(StampOf(symbol));
    }
  }
  unpublished_.clear();
  for (SymbolFeed* feed : frozen_) {
    feed->Freeze();
  }
  frozen_.clear();
  if (observer_ != nullptr) {
    observer_->OnEntryEnd(end.replaying() != 0);
  }
  if (end.replaying() != 0) {
    counts_.Discard();
  } else {
    counts_.Commit();
  }
  batches_.fetch_add(1, std::memory_order_relaxed);
}

SymbolFeed* EventsRouter::Find(SymbolId symbol) const {
  const auto place = feeds_.find(symbol.value());
  return place == feeds_.end() ? nullptr : place->second.get();
}

SymbolFeed& EventsRouter::Known(SymbolId symbol) {
  if (symbol != last_symbol_ || last_feed_ == nullptr) {
    last_feed_ = Find(symbol);
    last_symbol_ = symbol;
    // A SymbolDefinition always precedes the first event of its symbol.
    LOCKSTEP_ASSERT(last_feed_ != nullptr);
  }
  return *last_feed_;
}

void EventsRouter::MarkUnpublished(SymbolId symbol, SymbolFeed& feed) {
  if (!feed.HasUnpublished()) {
    unpublished_.emplace_back(symbol, &feed);
  }
}

FeedStamp EventsRouter::StampOf(SymbolId symbol) const {
  return {.position = position_.load(std::memory_order_relaxed),
          .timestamp_ns = timestamp_ns_.load(std::memory_order_relaxed),
          .symbol = symbol};
}

EventsRouter::Summary EventsRouter::GetSummary() const {
  return {.position = position_.load(std::memory_order_relaxed),
          .timestamp_ns = timestamp_ns_.load(std::memory_order_relaxed),
          .events = events_.load(std::memory_order_relaxed),
          .batches = batches_.load(std::memory_order_relaxed),
          .subscriptions = subscription_count_.load(std::memory_order_relaxed),
          .symbols = symbol_count_.load(std::memory_order_relaxed),
          .lag_bytes = reader_.LagBytes()};
}

const SymbolBook* EventsRouter::FindBook(SymbolId symbol) const {
  const SymbolFeed* feed = Find(symbol);
  return feed == nullptr ? nullptr : &feed->book();
}

}  // namespace lockstep
