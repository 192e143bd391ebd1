#include "testing/system/rest_trader.h"

#include <algorithm>
#include <cstdint>
#include <iterator>
#include <utility>

#include "base/time_units.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"

namespace lockstep::testing_system {
namespace {

constexpr std::string_view kSymbol = "BTCUSDT";
constexpr std::int64_t kTickE8 = 1'000'000;
constexpr std::int64_t kLotE8 = 1'000;
constexpr std::size_t kOpenOrders = 40;
constexpr std::size_t kRememberedResponses = 12;
constexpr std::int64_t kRestTimeoutMs = 30'000;

}  // namespace

RestTrader::RestTrader(std::string name, Credentials credentials, std::uint32_t recv_window_ms,
                       std::uint64_t seed)
    : name_(std::move(name)),
      credentials_(std::move(credentials)),
      options_{.recv_window_ms = recv_window_ms},
      random_(seed) {}

void RestTrader::Fault(const std::string& what) {
  if (fault_.empty()) {
    fault_ = name_ + ": " + what;
  }
}

void RestTrader::Reconnect(const std::string& address) {
  const std::int64_t restarted_ms = SystemClock().WallNs() / kNsPerMs;
  api_ = std::make_unique<SpotApi>(address, credentials_, options_);
  for (const Sent& sent : answered_) {
    const auto response = api_->rest().Send(sent.request, kRestTimeoutMs);
    ++repeated_;
    if (!response) {
      return Fault("a retried request got no response: " + response.error().message());
    }
    if (response->status != sent.response.status || response->body != sent.response.body) {
      return Fault("a retried request\n" + sent.request.target + "\nfirst got\n" +
                   sent.response.body + "\nand now gets\n" + response->body);
    }
  }
  answered_.clear();
  if (!unanswered_) {
    return;
  }
  Sent sent = *std::exchange(unanswered_, std::nullopt);
  auto response = api_->rest().Send(sent.request, kRestTimeoutMs);
  if (!response || !response->IsDefinite()) {
    return Fault("the result of a request is still unknown: " +
                 (response ? response->body : response.error().message()));
  }
  ++recovered_;
  sent.response = *response;
  last_done_ms_ = INT64_MAX;
  HandleResponse(sent);
  executed_before_ += last_done_ms_ < restarted_ms ? 1 : 0;
  // The response must not change from now on.
  const auto again = api_->rest().Send(sent.request, kRestTimeoutMs);
  if (!again || again->body != response->body) {
    Fault("two different responses to one request: " + response->body + " and " +
          (again ? again->body : again.error().message()));
  }
}

bool RestTrader::Trade() {
  Sent sent = RandomRequest();
  auto response = api_->rest().Send(sent.request, kRestTimeoutMs);
  if (!response || !response->IsDefinite()) {
    unanswered_ = std::move(sent);
    return false;
  }
  ++acknowledged_;
  sent.response = std::move(*response);
  HandleResponse(sent);
  answered_.push_back(std::move(sent));
  if (answered_.size() > kRememberedResponses) {
    answered_.pop_front();
  }
  return fault().empty();
}

void RestTrader::HandleResponse(const Sent& sent) {
  const std::string& body = sent.response.body;
  if (sent.response.status == 429) {
    return Fault("the test exceeded a rate limit: " + body);
  }
  if (sent.kind == Kind::kCancelReplace) {
    const auto halves = ParseCancelReplace(body);
    if (halves && halves->cancelled) {
      RecordCancelled(*halves->cancelled);
    }
    if (halves && halves->placed) {
      RecordPlaced(*halves->placed);
    }
    return;
  }
  if (sent.response.status != 200) {
    return;  // rejected: the request had no effect
  }
  if (sent.kind == Kind::kCancelAll) {
    const auto orders = ParseOrders(body);
    if (!orders) {
      return Fault(orders.error().message());
    }
    for (const SpotOrder& order : *orders) {
      RecordCancelled(order);
    }
    return;
  }
  const auto order = sent.kind == Kind::kAmend ? ParseAmendedOrder(body) : ParseOrder(body);
  if (!order) {
    return Fault(order.error().message());
  }
  switch (sent.kind) {
    case Kind::kPlace:
      return RecordPlaced(*order);
    case Kind::kCancel:
      return RecordCancelled(*order);
    default:
      last_done_ms_ = order->time_ms;
      return ledger_.RecordAmended(*order);
  }
}

void RestTrader::RecordPlaced(const SpotOrder& order) {
  ledger_.RecordPlaced(order);
  last_done_ms_ = order.time_ms;
  if (order.IsOpen()) {
    open_.insert(order.order_id);
  }
}

void RestTrader::RecordCancelled(const SpotOrder& order) {
  ledger_.RecordCancelled(order);
  last_done_ms_ = order.time_ms;
  open_.erase(order.order_id);
}

RestParameters RestTrader::RandomOrder() {
  const std::string id = name_ + "-" + std::to_string(++order_count_);
  OrderFields order{.symbol = kSymbol,
                    .side = Below(2) == 0 ? "BUY" : "SELL",
                    .type = "LIMIT",
                    .time_in_force = Below(5) == 0 ? "IOC" : "GTC",
                    // Around 60,000.00, so that about half of the orders trade.
                    .price_e8 = static_cast<std::int64_t>(5'999'000 + Below(2'000)) * kTickE8,
                    .quantity_e8 = static_cast<std::int64_t>(10 + Below(200)) * kLotE8,
                    .client_order_id = {}};
  if (Below(2) == 0) {
    order.client_order_id = id;
  }
  const std::uint64_t type = Below(10);
  if (type < 2) {
    order.type = type == 0 ? "MARKET" : "LIMIT_MAKER";
    order.time_in_force = {};
    order.price_e8 = type == 0 ? 0 : order.price_e8;
  }
  return PlaceParameters(order);
}

// Returns an order that may still be open. If amendments or fills have completed the order, the
// exchange rejects the request, which is allowed.
std::uint64_t RestTrader::RandomOpenOrder() {
  auto at = open_.begin();
  std::advance(at, static_cast<std::ptrdiff_t>(Below(open_.size())));
  const std::uint64_t order_id = *at;
  if (Below(4) == 0) {
    open_.erase(at);  // over time, this removes orders that other clients have filled
  }
  return order_id;
}

RestTrader::Sent RestTrader::RandomRequest() {
  Sent sent;
  RestMethod method = RestMethod::kPost;
  std::string_view path = "/api/v3/order";
  RestParameters parameters;
  const std::uint64_t what = open_.empty() ? 100 : Below(open_.size() > kOpenOrders ? 40 : 100);
  if (what >= 40) {
    parameters = RandomOrder();
  } else if (what >= 38) {
    sent.kind = Kind::kCancelAll;
    method = RestMethod::kDelete;
    path = "/api/v3/openOrders";
    parameters.Add("symbol", kSymbol);
  } else if (what >= 24) {
    sent.kind = Kind::kCancelReplace;
    path = "/api/v3/order/cancelReplace";
    parameters = RandomOrder();
    parameters.Add("cancelReplaceMode", Below(2) == 0 ? "ALLOW_FAILURE" : "STOP_ON_FAILURE");
    parameters.Add("cancelOrderId", RandomOpenOrder());
  } else if (what >= 14) {
    sent.kind = Kind::kAmend;
    method = RestMethod::kPut;
    path = "/api/v3/order/amend/keepPriority";
    const std::uint64_t order_id = RandomOpenOrder();
    const std::int64_t quantity_e8 = ledger_.orders().at(order_id).quantity_e8;
    parameters.Add("symbol", kSymbol).Add("orderId", order_id);
    parameters.AddAmount("newQty", std::max(quantity_e8 - kLotE8, kLotE8));
  } else {
    sent.kind = Kind::kCancel;
    method = RestMethod::kDelete;
    parameters.Add("symbol", kSymbol).Add("orderId", RandomOpenOrder());
  }
  sent.request = api_->Sign(method, path, std::move(parameters));
  return sent;
}

}  // namespace lockstep::testing_system
