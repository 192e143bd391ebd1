#include "gateway/fix/market/market_session.h"

#include <algorithm>
#include <cstddef>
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
#include "gateway/fix/market/market_tags.h"
#include "gateway/fix/market/market_view.h"
#include "gateway/fix/market/security_list.h"
#include "gateway/fix/market/state_messages.h"
#include "gateway/fix/session/fix_services.h"
#include "gateway/fix/session/fix_session.h"
#include "gateway/fix/session/plain_session.h"
#include "gateway/fix/session/rejection.h"
#include "protocol/reference_data.h"

namespace lockstep::fix {
namespace {

// A session may subscribe once to each symbol's trades, best prices, deeper book, status and
// contract prices. Entry types count separately if they are requested separately.
using StreamKey = std::tuple<SymbolId, bool, bool, bool, bool, bool, bool>;

StreamKey StreamKeyOf(const SymbolInfo& symbol, const ViewTerms& terms) {
  return {symbol.id,       terms.scope.has_bids, terms.scope.has_offers, terms.scope.depth == 1,
          terms.IsState(), terms.has_index,      terms.has_mark};
}

// An MDReqID or a SecurityStatusReqID. The two kinds do not collide.
struct MarketRequestId {
  explicit MarketRequestId(const Message& request)
      : is_status(request.type() == MsgType::kSecurityStatusRequest),
        text(request.Text(is_status ? tag::kSecurityStatusReqId : tag::kMdReqId)) {}

  [[nodiscard]] std::string FieldName() const {
    return is_status ? "SecurityStatusReqID (324)" : "MDReqID (262)";
  }
  auto operator<=>(const MarketRequestId&) const = default;

  bool is_status;
  std::string text;
};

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
  using Requests = std::map<MarketRequestId, std::vector<Subscription>>;

  Intake OnRequest(const Message& message) override {
    if (WriteTagRefusal(writer(), message, services().reference)) {
      Count(services().counters.messages_refused);
      Send();
      return Intake::kTaken;
    }
    if (message.type() == MsgType::kSecurityListRequest) {
      return OnListRequest(message);
    }
    const MarketRequestId id(message);
    if (id.is_status ? is_binance() : message.type() != MsgType::kMarketDataRequest) {
      RejectType(message);
    } else if (message.Char(tag::kSubscriptionRequestType) != kUnsubscribe) {
      return OnDataRequest(message, id);
    } else if (const auto found = requests_.find(id); found != requests_.end()) {
      EndRequest(found);
    } else {
      Refuse(message, {MarketRejectReason::kNone, binance_code::kInvalidRequestId,
                       id.FieldName() + " does not match any active subscription."});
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
        if (hub_.Fetch(subscription)) {
          hub_.SendCurrent(subscription);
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

  Intake OnDataRequest(const Message& message, const MarketRequestId& id) {
    if (HasBacklog()) {
      return Intake::kNotNow;
    }
    const bool subscribes = message.Char(tag::kSubscriptionRequestType) != kSnapshotOnly;
    const auto request = id.is_status ? ReadStatusRequest(message, services())
                                      : ReadMarketRequest(message, logon().dialect, services());
    if (const auto refusal = request ? FindConflict(id, *request, subscribes) : request.error()) {
      Refuse(message, *refusal);
      return Intake::kTaken;
    }
    // Counting visits all symbols, so that the hub fetches their books together.
    std::vector<Subscription> wanted = SubscriptionsOf(id.text, *request);
    const auto is_missing = [&](const Subscription& one) { return !hub_.Fetch(one); };
    if (std::ranges::count_if(wanted, is_missing) != 0) {
      return Intake::kNotNow;
    }
    if (subscribes) {
      BeginRequest(id, *request);
      return Intake::kTaken;
    }
    for (Subscription& once : wanted) {
      hub_.SendCurrent(once);
    }
    return Intake::kTaken;
  }

  [[nodiscard]] std::optional<MarketRefusal> FindConflict(const MarketRequestId& id,
                                                          const MarketRequest& request,
                                                          bool subscribes) const {
    if (requests_.contains(id)) {
      return MarketRefusal{MarketRejectReason::kDuplicateRequestId, binance_code::kInvalidRequestId,
                           id.FieldName() + " is already in use on this connection."};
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

  void BeginRequest(const MarketRequestId& id, const MarketRequest& request) {
    auto& [kept_id, subscriptions] = *requests_.try_emplace(id).first;
    subscriptions = SubscriptionsOf(kept_id.text, request);
    for (Subscription& subscription : subscriptions) {
      streams_.emplace(StreamKeyOf(*subscription.symbol, subscription.terms), kept_id.text);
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
          if (const MarketRequestId& id = request->first; id.is_status) {
            WriteAbsentSecurity(writer(), id.text, subscription.symbol->name, symbol.error());
          } else {
            WriteMarketRefusal(writer(), id.text, symbol.error());
          }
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
    if (const MarketRequestId id(message); !id.is_status) {
      WriteMarketRefusal(writer(), id.text, refusal);
    } else if (refusal.reason == MarketRejectReason::kUnknownSymbol) {
      WriteAbsentSecurity(writer(), id.text, message.Text(tag::kSymbol), refusal);
    } else {
      WriteStatusRefusal(writer(), message, refusal);
    }
    Send();
  }

  MarketHub& hub_;
  Requests requests_;
  std::map<StreamKey, std::string_view> streams_;  // the request id of each
  bool owes_snapshots_ = false;
};

}  // namespace

std::unique_ptr<Session> MakeMarketSession(const SessionContext& context, MarketHub& hub) {
  return std::make_unique<MarketSession>(context, hub);
}

}  // namespace lockstep::fix
