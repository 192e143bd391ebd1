#include "apps/bots/contract_bots.h"

#include <fmt/format.h>
#include <rapidjson/document.h>
#include <rapidjson/pointer.h>

#include <algorithm>
#include <chrono>
#include <cmath>
#include <cstdint>
#include <cstdlib>
#include <random>
#include <string>
#include <string_view>
#include <thread>

#include "base/clock.h"
#include "client/rest/rest_request.h"
#include "client/rest/spot_api.h"
#include "protocol/contracts.h"
#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

// A response from /fapi.
class FapiResponse {
 public:
  explicit FapiResponse(const std::string& body = "{}") : json_(ParseJson(body)) {}

  // Looks up a string by JSON pointer. Returns "" if there is none.
  [[nodiscard]] std::string Text(const std::string& pointer) const {
    const rapidjson::Value* const value = Find(pointer);
    return value != nullptr && value->IsString() ? value->GetString() : "";
  }
  // Accepts quoted and unquoted numbers. Returns 0 if there is none.
  [[nodiscard]] double Number(const std::string& pointer) const {
    const rapidjson::Value* const value = Find(pointer);
    return value != nullptr && value->IsNumber() ? value->GetDouble()
                                                 : std::strtod(Text(pointer).c_str(), nullptr);
  }
  [[nodiscard]] bool IsReject() const { return Number("/code") < 0; }

 private:
  [[nodiscard]] const rapidjson::Value* Find(const std::string& pointer) const {
    return rapidjson::Pointer(pointer.c_str()).Get(json_);
  }

  rapidjson::Document json_;
};

class ContractBots {
 public:
  explicit ContractBots(const BotsOptions& options)
      : options_(options),
        symbol_(DisplayName(options.symbol)),
        maker_(options.http_address, options.keys.maker),
        taker_(options.http_address, options.keys.taker),
        random_(options.seed) {}

  Result<BotsSummary> Run(const std::atomic<bool>& stop) {
    const std::int64_t started_ns = clock_.MonotonicNs();
    Prepare();
    for (int step = 0; status_.ok() && !stop.load() &&
                       (options_.seconds == 0 || summary_.seconds < options_.seconds);
         ++step) {
      Step(step % kQuotedLevels);
      std::this_thread::sleep_for(kPause);
      summary_.seconds = static_cast<double>(clock_.MonotonicNs() - started_ns) / 1e9;
    }
    SendSigned(maker_, RestMethod::kDelete, "/fapi/v1/allOpenOrders", SymbolParameters());
    if (!status_.ok()) {
      return std::unexpected(status_);
    }
    return summary_;
  }

 private:
  static constexpr std::chrono::milliseconds kPause{200};
  static constexpr int kQuotedLevels = 5;
  static constexpr double kLevelDistance = 0.00005;  // as a fraction of the index
  static constexpr double kLevelNotional = 10'000;   // at the best level; deeper levels are larger
  static constexpr double kMinTakerNotional = 150;   // of a taker order
  static constexpr double kTakeChance = 0.3;         // per step
  static constexpr double kPositionNotional = 20'000;
  static constexpr std::uint64_t kWallet = 200'000;

  [[nodiscard]] RestParameters SymbolParameters() const {
    return RestParameters().Add("symbol", symbol_);
  }

  // The first error is kept and stops the run. A reject is an ordinary response, not an error.
  FapiResponse SendSigned(SpotApi& api, RestMethod method, std::string_view path,
                          const RestParameters& parameters) {
    return Send(api, api.Sign(method, path, parameters));
  }
  FapiResponse Send(SpotApi& api, const RestRequest& request) {
    if (!status_.ok()) {
      return FapiResponse();
    }
    summary_.commands += request.method == RestMethod::kGet ? 0U : 1U;
    const auto response = api.rest().SendWithRetries(request);
    if (!response || response->status == 401) {
      status_ = response ? Status(StatusCode::kInvalidArgument, response->body) : response.error();
      return FapiResponse();
    }
    return FapiResponse(response->body);
  }

  void Prepare() {
    const FapiResponse info = Send(maker_, MakePublicRequest("/fapi/v1/exchangeInfo"));
    std::string pointer;
    for (int i = 0; info.Text(pointer + "/symbol") != symbol_; ++i) {
      pointer = fmt::format("/symbols/{}", i);
      if (info.Text(pointer + "/symbol").empty()) {
        status_ = status_.ok() ? Status(StatusCode::kInvalidArgument,
                                        "there is no contract " + options_.symbol)
                               : status_;
        return;
      }
    }
    price_digits_ = static_cast<int>(info.Number(pointer + "/pricePrecision"));
    quantity_digits_ = static_cast<int>(info.Number(pointer + "/quantityPrecision"));
    for (SpotApi* api : {&maker_, &taker_}) {
      if (SendSigned(*api, RestMethod::kGet, "/fapi/v3/balance", {}).Number("/0/balance") * 2 <
          kWallet) {
        SendSigned(*api, RestMethod::kPost, "/sapi/v1/futures/transfer",
                   RestParameters()
                       .Add("asset", info.Text(pointer + "/marginAsset"))
                       .Add("amount", kWallet)
                       .Add("type", 1));
      }
    }
    const double max_leverage =
        SendSigned(taker_, RestMethod::kGet, "/fapi/v1/leverageBracket", SymbolParameters())
            .Number("/0/brackets/0/initialLeverage");
    SendSigned(taker_, RestMethod::kPost, "/fapi/v1/marginType",
               SymbolParameters().Add("marginType", "ISOLATED"));
    SendSigned(taker_, RestMethod::kPost, "/fapi/v1/leverage",
               SymbolParameters().Add("leverage", static_cast<std::uint64_t>(max_leverage)));
  }

  void Step(int level) {
    const double index =
        Send(maker_, MakePublicRequest("/fapi/v1/premiumIndex", SymbolParameters()))
            .Number("/indexPrice");
    if (index == 0) {
      return;  // the feeds have not started yet
    }
    Quote("BUY", level, index * (1 - kLevelDistance * (level + 1)));
    Quote("SELL", level, index * (1 + kLevelDistance * (level + 1)));
    if (uniform_(random_) < kTakeChance) {
      SendTakerOrder(index);
    }
  }

  void Quote(std::string_view side, int level, double price) {
    const std::string id = fmt::format("bot-{}-{}", side, level);
    SendSigned(maker_, RestMethod::kDelete, "/fapi/v1/order",
               SymbolParameters().Add("origClientOrderId", id));
    Place(maker_, SymbolParameters()
                      .Add("side", side)
                      .Add("type", "LIMIT")
                      .Add("timeInForce", "GTX")
                      .Add("price", fmt::format("{:.{}f}", price, price_digits_))
                      .Add("quantity", Quantity(kLevelNotional * (level + 1), price))
                      .Add("newClientOrderId", id));
  }

  // The taker sticks to one side until it loses its position.
  void SendTakerOrder(double index) {
    const double held =
        SendSigned(taker_, RestMethod::kGet, "/fapi/v2/positionRisk", SymbolParameters())
            .Number("/0/notional");
    const double wanted = std::copysign(kPositionNotional, held);
    const bool is_buy =
        uniform_(random_) < (held == 0 ? 0.5 : 0.5 + 0.5 * (wanted - held) / kPositionNotional);
    const FapiResponse order = Place(
        taker_, SymbolParameters()
                    .Add("side", is_buy ? "BUY" : "SELL")
                    .Add("type", "MARKET")
                    .Add("quantity",
                         Quantity(kMinTakerNotional * std::exp(2.5 * uniform_(random_)), index)));
    if (order.Number("/executedQty") > 0) {
      summary_.volume += order.Number("/executedQty");
      summary_.last_price = order.Number("/avgPrice");
      summary_.first_price = summary_.trades++ == 0 ? summary_.last_price : summary_.first_price;
    }
  }

  FapiResponse Place(SpotApi& api, const RestParameters& order) {
    FapiResponse response = SendSigned(api, RestMethod::kPost, "/fapi/v1/order", order);
    summary_.rejects += response.IsReject() ? 1U : 0U;
    return response;
  }

  [[nodiscard]] std::string Quantity(double notional, double price) const {
    return fmt::format("{:.{}f}", std::max(notional / price, std::pow(10.0, -quantity_digits_)),
                       quantity_digits_);
  }

  const BotsOptions& options_;
  const std::string symbol_;
  SystemClock clock_;
  SpotApi maker_;  // used only for signing and for its connection
  SpotApi taker_;
  std::mt19937_64 random_;
  std::uniform_real_distribution<double> uniform_;
  int price_digits_ = 0;
  int quantity_digits_ = 0;
  Status status_;
  BotsSummary summary_;
};

}  // namespace

Result<BotsSummary> RunContractBots(const BotsOptions& options, const std::atomic<bool>& stop) {
  return ContractBots(options).Run(stop);
}

}  // namespace lockstep
