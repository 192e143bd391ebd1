#include "market_data/streams/stream_publisher.h"

#include <algorithm>

#include "base/ascii.h"
#include "base/strong_id.h"
#include "base/threads/turn_timer.h"
#include "base/time_units.h"
#include "lockstep_sbe/ContractDefinition.h"
#include "lockstep_sbe/SymbolDefinition.h"
#include "market_data/feed.h"
#include "market_data/streams/market/market_responses.h"
#include "market_data/streams/market/symbol_market.h"
#include "market_data/symbol_book.h"
#include "protocol/commands.h"
#include "protocol/contracts.h"
#include "protocol/entry.h"

namespace lockstep {
namespace {

constexpr std::size_t kWideQuerySymbols = 100;
constexpr std::int64_t kRequestTurnNs = kNsPerMs;

}  // namespace

// ---- requests ----

void StreamPublisher::Enqueue(Request request) {
  {
    const std::lock_guard lock(requests_mutex_);
    requests_.push_back(std::move(request));
    ++requests_made_;
  }
  has_requests_.store(true, std::memory_order_release);
  waker_.Notify();
}

void StreamPublisher::SubscribeStream(SubscriberId subscriber, StreamSink& sink, std::string name) {
  Enqueue({.type = RequestType::kSubscribe,
           .subscriber = subscriber,
           .sink = &sink,
           .name = std::move(name)});
}

void StreamPublisher::UnsubscribeStream(SubscriberId subscriber, StreamSink& sink,
                                        std::string name) {
  Enqueue({.type = RequestType::kUnsubscribe,
           .subscriber = subscriber,
           .sink = &sink,
           .name = std::move(name)});
}

void StreamPublisher::ForgetStreams(SubscriberId subscriber, StreamSink& sink) {
  Enqueue({.type = RequestType::kForget, .subscriber = subscriber, .sink = &sink});
}

void StreamPublisher::Ask(MarketQuery query, std::function<void(std::string)> response) {
  Enqueue(
      {.type = RequestType::kQuery, .query = std::move(query), .response = std::move(response)});
}

void StreamPublisher::EnqueueStep(SymbolId symbol, std::function<void(SymbolStreams&)> step) {
  Enqueue(
      {.type = RequestType::kContinue, .query = {.symbols = {symbol}}, .step = std::move(step)});
}

void StreamPublisher::Continue(SymbolId symbol, SeedReader read) {
  EnqueueStep(symbol, [this, symbol, read = std::move(read)](SymbolStreams& waiting) {
    read(waiting.AwaitSeed(), [this, symbol](std::int64_t position, SymbolSeed seed) {
      EnqueueStep(symbol, [position, seed = std::move(seed)](SymbolStreams& streams) {
        streams.Continue(position, seed);
      });
    });
  });
}

StreamFeed::Progress StreamPublisher::RequestProgress() const {
  return {.handled = requests_handled_.load(), .made = requests_made_.load()};
}

bool StreamPublisher::RequestsWaiting() const {
  return !wide_queries_.empty() || next_request_ < taken_requests_.size() ||
         has_requests_.load(std::memory_order_acquire);
}

void StreamPublisher::BeginDutyCycle() {
  if (next_request_ == taken_requests_.size()) {
    taken_requests_.clear();
    next_request_ = 0;
    if (has_requests_.load(std::memory_order_acquire)) {
      const std::lock_guard lock(requests_mutex_);
      has_requests_.store(false, std::memory_order_relaxed);
      std::swap(taken_requests_, requests_);
    }
  }
  if (!taken_requests_.empty() || !wide_queries_.empty() || !subscriptions_.empty()) {
    context_.now = {.wall_ns = clock_.WallNs(), .monotonic_ns = clock_.MonotonicNs()};
  }
}

std::size_t StreamPublisher::Work() { return HandleRequests() + RunTimers(); }

std::size_t StreamPublisher::HandleRequests() {
  std::size_t handled = 0;
  if (next_request_ < taken_requests_.size()) {
    const TurnTimer turn(kRequestTurnNs);
    do {
      Handle(taken_requests_[next_request_++]);
      ++handled;
    } while (next_request_ < taken_requests_.size() && !turn.IsOver());
    requests_handled_ += handled;
  }
  if (next_request_ == taken_requests_.size() && !wide_queries_.empty()) {
    Respond(wide_queries_.front());
    wide_queries_.pop_front();
    ++handled;
  }
  return handled;
}

void StreamPublisher::Handle(Request& request) {
  const std::vector<SymbolId>& symbols = request.query.symbols;
  switch (request.type) {
    case RequestType::kSubscribe:
      Subscribe(request.subscriber, *request.sink, request.name);
      break;
    case RequestType::kUnsubscribe:
      Unsubscribe(request.subscriber, *request.sink, request.name);
      break;
    case RequestType::kForget:
      Forget(request.subscriber, *request.sink);
      break;
    case RequestType::kQuery:
      if ((symbols.empty() ? spot_.ids : symbols).size() > kWideQuerySymbols) {
        wide_queries_.push_back(std::move(request));
      } else {
        Respond(request);
      }
      break;
    case RequestType::kContinue:
      if (const auto known = symbols_.find(symbols.front()); known != symbols_.end()) {
        request.step(*known->second);
      }
      break;
  }
}

void StreamPublisher::Respond(const Request& request) {
  if (request.query.symbols.empty()) {
    request.response(BuildMarketResponse(request.query, spot_.markets, context_.now.wall_ns));
    return;
  }
  std::vector<SymbolMarket*> requested;
  for (const SymbolId symbol : request.query.symbols) {
    const auto known = symbols_.find(symbol);
    if (known != symbols_.end()) {
      requested.push_back(&known->second->market());
    }
  }
  request.response(BuildMarketResponse(request.query, requested, context_.now.wall_ns));
}

// ---- subscriptions ----

void StreamPublisher::Subscribe(SubscriberId subscriber, StreamSink& sink,
                                const std::string& name) {
  std::unique_ptr<Subscription>& entry = subscriptions_[name];
  if (entry == nullptr) {
    entry = std::make_unique<Subscription>();
    entry->topic.name = name;
    entry->key = ParseStreamName(name);
    Attach(*entry);
    if (const auto& key = entry->key; key && entry->symbol == nullptr) {
      awaiting_symbol_[key->symbol].insert(entry.get());
    }
  }
  if (entry->topic.subscribers.Add(subscriber, sink)) {
    names_of_[{&sink, subscriber}].push_back(name);
  }
  if (entry->stream == nullptr) {
    return;
  }
  // A quiet market may have no update for hours, so a stream that has a current value starts with
  // it. Only the new subscriber gets this message; the others already have the value.
  Subscribers<StreamSink> all = std::exchange(entry->topic.subscribers, {});
  entry->topic.subscribers.Add(subscriber, sink);
  entry->stream->OnSubscriber();
  context_.outbox.Deliver();
  entry->topic.subscribers = std::move(all);
}

void StreamPublisher::Attach(Subscription& subscription) {
  if (!subscription.key.has_value()) {
    return;
  }
  const StreamKey& key = *subscription.key;
  if (key.symbol.empty()) {
    subscription.stream = MakeAllSymbolsStream(key, (key.of_contracts ? contracts_ : spot_).markets,
                                               subscription.topic, context_);
    for (const auto& [id, symbol] : symbols_) {
      symbol->Add(*subscription.stream);
    }
    return;
  }
  const auto symbol = symbol_of_name_.find(key.symbol);
  if (symbol != symbol_of_name_.end()) {
    subscription.symbol = symbol->second;
    subscription.stream =
        MakeSymbolStream(key, symbol->second->market(), subscription.topic, context_);
    symbol->second->Add(*subscription.stream);
  }
}

void StreamPublisher::Unsubscribe(SubscriberId subscriber, const StreamSink& sink,
                                  const std::string& name) {
  const auto own = names_of_.find({&sink, subscriber});
  if (own == names_of_.end() || std::erase(own->second, name) == 0) {
    return;
  }
  if (own->second.empty()) {
    names_of_.erase(own);
  }
  Leave(subscriber, sink, name);
}

void StreamPublisher::Forget(SubscriberId subscriber, const StreamSink& sink) {
  const auto own = names_of_.find({&sink, subscriber});
  if (own == names_of_.end()) {
    return;
  }
  for (const std::string& name : own->second) {
    Leave(subscriber, sink, name);
  }
  names_of_.erase(own);
}

void StreamPublisher::Leave(SubscriberId subscriber, const StreamSink& sink,
                            const std::string& name) {
  const auto entry = subscriptions_.find(name);
  Subscription& subscription = *entry->second;
  subscription.topic.subscribers.Remove(subscriber, sink);
  if (!subscription.topic.subscribers.empty()) {
    return;
  }
  if (subscription.symbol != nullptr) {
    subscription.symbol->Remove(*subscription.stream);
  } else if (subscription.stream != nullptr) {
    for (const auto& [id, symbol] : symbols_) {
      symbol->Remove(*subscription.stream);
    }
  }
  if (subscription.key && subscription.symbol == nullptr) {
    const auto awaiting = awaiting_symbol_.find(subscription.key->symbol);
    awaiting->second.erase(&subscription);
    if (awaiting->second.empty()) {
      awaiting_symbol_.erase(awaiting);
    }
  }
  subscriptions_.erase(entry);
}

// ---- the market ----

void StreamPublisher::OnDefinition(std::span<const std::byte> message) {
  reference_.Apply(message);
  if (ReadMessageHeader(message).template_id == sbe::ContractDefinition::sbeTemplateId()) {
    auto contract = Decode<sbe::ContractDefinition>(message);
    const SymbolInfo& info = *reference_.FindSymbol(SymbolId(contract.symbol()));
    SymbolMarket& market = symbols_.at(info.id)->market();
    market.SetText(SymbolText(DisplayName(info.name), info.price_scale, info.quantity_scale));
    (market.is_contract() ? contracts_ : spot_).Remove(info.id);
    market.MakeContract(AccountId(contract.fundAccount()));
    (market.is_contract() ? contracts_ : spot_).Add(info.id, market);
  }
  if (ReadMessageHeader(message).template_id != sbe::SymbolDefinition::sbeTemplateId()) {
    return;
  }
  auto header = Decode<sbe::SymbolDefinition>(message).header();
  const auto known = symbols_.find(SymbolId(header.symbol()));
  if (known != symbols_.end() && (header.flags() & kEventImage) != 0) {
    known->second->OnImage(header.symbolSequence());
  }
}

SymbolObserver& StreamPublisher::OnSymbol(SymbolId symbol, const SymbolBook& book) {
  const SymbolInfo& info = *reference_.FindSymbol(symbol);
  auto streams = std::make_unique<SymbolStreams>(book);
  streams->market().SetText(SymbolText(info.name, info.price_scale, info.quantity_scale));
  const auto seed = seed_.symbols.find(symbol);
  streams->Seed(seed_.position, seed == seed_.symbols.end() ? nullptr : &seed->second);
  seed_.symbols.erase(symbol);

  SymbolStreams& added = *(symbols_[symbol] = std::move(streams));
  symbol_of_name_[LowerCase(info.name)] = &added;
  spot_.Add(symbol, added.market());
  for (Subscription* const subscription : awaiting_symbol_[""]) {
    added.Add(*subscription->stream);
  }
  if (const auto awaiting = awaiting_symbol_.extract(LowerCase(info.name))) {
    for (Subscription* const subscription : awaiting.mapped()) {
      Attach(*subscription);
    }
  }
  return added;
}

void StreamPublisher::MarketList::Add(SymbolId id, SymbolMarket& market) {
  const auto place = std::ranges::lower_bound(ids, id);
  markets.insert(markets.begin() + (place - ids.begin()), &market);
  ids.insert(place, id);
}

void StreamPublisher::MarketList::Remove(SymbolId id) {
  const auto place = std::ranges::lower_bound(ids, id);
  markets.erase(markets.begin() + (place - ids.begin()));
  ids.erase(place);
}

void StreamPublisher::OnEntryEnd(bool replaying) {
  if (replaying) {
    context_.outbox.Discard();
  } else {
    context_.outbox.Deliver();
  }
  RunTimers();
}

std::size_t StreamPublisher::RunTimers() {
  std::size_t count = 0;
  while (Stream* stream = context_.timers.TakeDue(context_.now.monotonic_ns)) {
    stream->OnTimer();
    ++count;
  }
  if (count > 0) {
    context_.outbox.Deliver();
  }
  return count;
}

std::int64_t StreamPublisher::MaxSleepNs() const {
  const std::int64_t due_ns = context_.timers.NextDueNs();
  return due_ns == INT64_MAX ? INT64_MAX : std::max<std::int64_t>(0, due_ns - clock_.MonotonicNs());
}

}  // namespace lockstep
