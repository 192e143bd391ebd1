// The signed REST API for one account.
//
// Each call blocks until a definite response arrives. If a response is lost, the same bytes are
// resent for at most `retry_for_ms`.
// Errors: as for RestClient::SendWithRetries (the request's outcome is unknown); kInvalidArgument
// with code and text if the exchange rejects the request; kCorruption if its response is malformed.
// Threads: one at a time.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "base/clock.h"
#include "base/status.h"
#include "client/credentials.h"
#include "client/rest/rest_client.h"
#include "client/rest/rest_request.h"
#include "client/rest/spot_responses.h"

namespace lockstep {

struct SpotApiOptions {
  std::uint32_t recv_window_ms = 60'000;  // requests can be resent for this long
  std::int64_t retry_for_ms = 30'000;
};

struct OrderFields {
  std::string_view symbol;
  std::string_view side;           // "BUY", "SELL"
  std::string_view type;           // "LIMIT", "MARKET", "STOP_LOSS_LIMIT", …
  std::string_view time_in_force;  // only for limit types; empty: none
  std::int64_t price_e8 = 0;       // 0: none
  std::int64_t quantity_e8 = 0;
  std::string_view client_order_id;  // empty: the exchange generates an id
  std::int64_t stop_price_e8 = 0;    // for conditional orders
};

// The parameters of POST /api/v3/order, with the response type FULL.
[[nodiscard]] RestParameters PlaceParameters(const OrderFields& order);

class SpotApi {
 public:
  SpotApi(std::string address, Credentials credentials, const SpotApiOptions& options = {});

  [[nodiscard]] Result<SpotOrder> PlaceOrder(const OrderFields& order);
  [[nodiscard]] Result<SpotOrder> CancelOrder(std::string_view symbol, std::uint64_t order_id);
  // Places the new order even if the old one was no longer open.
  [[nodiscard]] Result<SpotCancelReplace> ReplaceOrder(std::uint64_t cancel_order_id,
                                                       const OrderFields& order);
  // Returns the cancelled orders; empty if none was open.
  [[nodiscard]] Result<std::vector<SpotOrder>> CancelOpenOrders(std::string_view symbol);
  [[nodiscard]] Result<std::vector<SpotOrder>> OpenOrders(std::string_view symbol);
  // Returns one page: at most 1,000 orders from this id on, in ascending order.
  [[nodiscard]] Result<std::vector<SpotOrder>> AllOrders(std::string_view symbol,
                                                         std::uint64_t from_order_id);
  [[nodiscard]] Result<std::vector<SpotTrade>> MyTrades(std::string_view symbol,
                                                        std::uint64_t from_trade_id);
  [[nodiscard]] Result<std::vector<SpotBalance>> Account();
  [[nodiscard]] Result<SpotDepth> Depth(std::string_view symbol, std::uint32_t limit);
  [[nodiscard]] Result<SpotSymbol> Symbol(std::string_view symbol);
  [[nodiscard]] Result<std::int64_t> ServerTimeMs();

  // Signs with the current time, but always with a later timestamp than any earlier request.
  [[nodiscard]] RestRequest Sign(RestMethod method, std::string_view path,
                                 RestParameters parameters);
  [[nodiscard]] RestClient& rest() { return rest_; }

 private:
  // Returns the response body, even for a rejection.
  [[nodiscard]] Result<std::string> Call(const RestRequest& request);

  SystemClock clock_;
  RestClient rest_;
  Credentials credentials_;
  SpotApiOptions options_;
  std::int64_t last_timestamp_us_ = 0;
};

}  // namespace lockstep
