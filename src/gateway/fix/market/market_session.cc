#include "gateway/fix/market/market_session.h"

#include <algorithm>
#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "base/counter.h"
#include "base/strong_id.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/codec/validation.h"
#include "gateway/fix/market/market_hub.h"
#include "gateway/fix/market/market_request.h"
#include "gateway/fix/market/market_view.h"
#include "gateway/fix/market/security_list.h"
#include "gateway/fix/plain/plain_session.h"
#include "gateway/fix/plain/rejection.h"
#include "gateway/fix/session/fix_services.h"
#include "gateway/fix/session/fix_session.h"
#include "market_data/depth_replica.h"
#include "protocol/reference_data.h"

namespace lockstep::fix {
namespace {

// A session may subscribe once to each symbol's trades, best prices and deeper book. A book's
// sides count separately if they are requested separately.
using StreamKey = std::tuple<SymbolId, bool, bool, bool>;

StreamKey StreamKeyOf(const SymbolInfo& symbol, const ViewTerms& terms) {
  return {symbol.id, terms.scope.has_bids, terms.scope.has_offers, terms.scope.depth == 1};
}

class MarketSession final : public PlainSession {
 public:
  MarketSession(const SessionContext& context, MarketHub& hub) : PlainSession(context), hub_(hub) {}
  ~MarketSession() override { EndAllRequests(); }

  void OnTick() override {
    EndMigratedRequests();
    if (owes_snapshots_) {
      OnMessagesLost();
    }
    PlainSession::OnTick();
  }

  void OnClosed() override {
    PlainSession::OnClosed();
    EndAllRequests();
  }

 private:
  using Requests = std::map<std::string, std::vector<Subscription>, std::less<>>;

  Intake OnRequest(const Message& message) override {
    if (message.type() == MsgType::kSecurityListRequest) {
      return OnListRequest(message);
    }
    if (message.type() != MsgType::kMarketDataRequest) {
      RejectType(message);
    } else if (message.Char(tag::kSubscriptionRequestType) != kUnsubscribe) {
      return OnDataRequest(message);
    } else if (const auto found = requests_.find(message.Text(tag::kMdReqId));
               found != requests_.end()) {
      EndRequest(found);
    } else {
      Refuse(message, {MarketRejectReason::kNone, binance_code::kInvalidRequestId,
                       "MDReqID (262) does not match any active subscription."});
    }
    return Intake::kTaken;
  }

  // New snapshots repair the client's books. A book that is not whole restarts its views anyway.
  void OnMessagesLost() override {
    owes_snapshots_ = HasBacklog();
    if (owes_snapshots_) {
      return;
    }
    for (auto& [id, subscriptions] : requests_) {
      for (Subscription& subscription : subscriptions) {
        if (const DepthReplica* book = hub_.FetchBook(subscription.symbol->id)) {
          SendSnapshot(subscription, *book);
        }
      }
    }
  }

  [[nodiscard]] std::optional<std::size_t> SubscriptionCount() const override {
    return streams_.size();
  }

  // A small request can have a large response, so the client must read before it gets the next.
  [[nodiscard]] bool HasBacklog() const {
    return transport().output().size() >= services().limits.resend_window_bytes;
  }

  Intake OnListRequest(const Message& message) {
    if (HasBacklog()) {
      return Intake::kNotNow;
    }
    if (!WriteSecurityList(writer(), message, services())) {
      Count(services().counters.messages_refused);
    }
    Send();
    return Intake::kTaken;
  }

  Intake OnDataRequest(const Message& message) {
    if (HasBacklog()) {
      return Intake::kNotNow;
    }
    const std::string_view id = message.Text(tag::kMdReqId);
    const bool subscribes = message.Char(tag::kSubscriptionRequestType) != kSnapshotOnly;
    const auto request = ReadMarketRequest(message, logon().dialect, services());
    if (const auto refusal = request ? FindConflict(id, *request, subscribes) : request.error()) {
      Refuse(message, *refusal);
      return Intake::kTaken;
    }
    // Counting visits all symbols, so that the hub fetches their books together.
    const auto is_missing = [&](const SymbolInfo* symbol) {
      return hub_.FetchBook(symbol->id) == nullptr;
    };
    if (std::ranges::count_if(request->symbols, is_missing) != 0) {
      return Intake::kNotNow;
    }
    if (subscribes) {
      BeginRequest(id, *request);
      return Intake::kTaken;
    }
    for (Subscription& once : SubscriptionsOf(id, *request)) {
      SendSnapshot(once, *hub_.FetchBook(once.symbol->id));
    }
    return Intake::kTaken;
  }

  [[nodiscard]] std::optional<MarketRefusal> FindConflict(std::string_view id,
                                                          const MarketRequest& request,
                                                          bool subscribes) const {
    if (requests_.contains(id)) {
      return MarketRefusal{MarketRejectReason::kDuplicateRequestId, binance_code::kInvalidRequestId,
                           "MDReqID (262) is already in use on this connection."};
    }
    if (!subscribes) {
      return std::nullopt;
    }
    const auto too_many = [](std::string text) {
      return MarketRefusal{MarketRejectReason::kTooManySubscriptions,
                           binance_code::kTooManySubscriptions, std::move(text)};
    };
    const std::size_t limit = services().limits.max_subscriptions;
    if (streams_.size() + request.symbols.size() * request.terms.size() > limit) {
      return too_many("Too many subscriptions. Connection may create up to '" +
                      std::to_string(limit) + "' subscriptions at a time.");
    }
    for (const SymbolInfo* symbol : request.symbols) {
      for (const ViewTerms& terms : request.terms) {
        if (const auto found = streams_.find(StreamKeyOf(*symbol, terms));
            found != streams_.end()) {
          return too_many("Similar subscription is already active on this connection. Symbol='" +
                          symbol->name + "', active subscription id: '" +
                          std::string(found->second) + "'.");
        }
      }
    }
    return std::nullopt;
  }

  std::vector<Subscription> SubscriptionsOf(std::string_view id, const MarketRequest& request) {
    std::vector<Subscription> subscriptions;
    for (const SymbolInfo* symbol : request.symbols) {
      for (const ViewTerms& terms : request.terms) {
        subscriptions.push_back(
            {.session = this, .request_id = id, .symbol = symbol, .terms = terms});
      }
    }
    return subscriptions;
  }

  void BeginRequest(std::string_view id, const MarketRequest& request) {
    auto& [kept_id, subscriptions] = *requests_.try_emplace(std::string(id)).first;
    subscriptions = SubscriptionsOf(kept_id, request);
    for (Subscription& subscription : subscriptions) {
      streams_.emplace(StreamKeyOf(*subscription.symbol, subscription.terms), kept_id);
      hub_.Subscribe(subscription);
    }
  }

  void EndRequest(Requests::iterator request) {
    for (Subscription& subscription : request->second) {
      streams_.erase(StreamKeyOf(*subscription.symbol, subscription.terms));
      hub_.Unsubscribe(subscription);
    }
    requests_.erase(request);
  }

  void EndAllRequests() {
    while (!requests_.empty()) {
      EndRequest(requests_.begin());
    }
  }

  // A MarketDataRequestReject names no symbol, so it ends all subscriptions of its request.
  void EndMigratedRequests() {
    if (!hub_.has_departed_symbol()) {
      return;
    }
    for (auto next = requests_.begin(); next != requests_.end();) {
      const auto request = next++;
      for (const Subscription& subscription : request->second) {
        const auto symbol =
            FindMarketSymbol(subscription.symbol->name, logon().dialect, services());
        if (!symbol) {
          WriteMarketRefusal(writer(), request->first, symbol.error());
          Send();
          EndRequest(request);
          break;
        }
      }
    }
  }

  void Refuse(const Message& message, const MarketRefusal& refusal) {
    if (is_binance() && refusal.code == binance_code::kBadSymbol) {
      return Reject(message, {.reason = SessionRejectReason::kValueIncorrect,
                              .tag = tag::kSymbol,
                              .code = refusal.code,
                              .text = refusal.text});
    }
    Count(services().counters.messages_refused);
    WriteMarketRefusal(writer(), message.Text(tag::kMdReqId), refusal);
    Send();
  }

  MarketHub& hub_;
  Requests requests_;                              // by MDReqID
  std::map<StreamKey, std::string_view> streams_;  // the MDReqID of each
  bool owes_snapshots_ = false;
};

}  // namespace

std::unique_ptr<Session> MakeMarketSession(const SessionContext& context, MarketHub& hub) {
  return std::make_unique<MarketSession>(context, hub);
}

}  // namespace lockstep::fix
