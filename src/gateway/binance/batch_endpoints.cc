#include "gateway/binance/batch_endpoints.h"

#include <rapidjson/document.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "gateway/api/api_call.h"
#include "gateway/api/api_error.h"
#include "gateway/api/endpoint.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/api/parameters.h"
#include "gateway/binance/common/endpoint_group.h"
#include "gateway/binance/futures/documented_parameters.h"
#include "gateway/rate_limit/request_weight.h"
#include "gateway/shares/customer_share.h"
#include "protocol/contracts.h"
#include "protocol/reference_data.h"
#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

// Collects the responses to the orders of one batch.
struct BatchResponses {
  ApiCall call;
  std::vector<ApiResponse> parts;
  std::size_t missing = 0;
};

void SendAll(BatchResponses& batch) {
  const auto is_redirect = [](const ApiResponse& part) { return !part.redirect_to.empty(); };
  if (std::ranges::all_of(batch.parts, is_redirect)) {
    batch.call.reply->Send(std::move(batch.parts.front()));
    return;
  }
  ApiResponse response{.status = 200, .body = "[", .is_decided = true};
  for (const ApiResponse& part : batch.parts) {
    response.is_decided = *response.is_decided && part.is_decided.value_or(false);
    response.body += (response.body.size() > 1 ? "," : "") + part.body;
    response.order_counts = part.order_counts ? part.order_counts : response.order_counts;
    response.log = part.log.position > response.log.position ? part.log : response.log;
  }
  response.body += "]";
  batch.call.reply->Send(std::move(response));
}

class PartReply final : public ApiReply {
 public:
  PartReply(std::shared_ptr<BatchResponses> batch, std::size_t index)
      : batch_(std::move(batch)), index_(index) {}
  ~PartReply() override {
    if (batch_ != nullptr) {
      Send(ErrorResponse(MakeError(ErrorKind::kTimeout)));
    }
  }
  PartReply(const PartReply&) = delete;
  PartReply& operator=(const PartReply&) = delete;

  void Send(ApiResponse response) override {
    const auto batch = std::exchange(batch_, nullptr);
    batch->parts[index_] = std::move(response);
    if (--batch->missing == 0) {
      SendAll(*batch);
    }
  }

 private:
  std::shared_ptr<BatchResponses> batch_;
  std::size_t index_;
};

using Json = rapidjson::Value;

rapidjson::Document ReadList(ParameterReader& reader, std::string_view name,
                             std::string_view text) {
  rapidjson::Document list = ParseForeignJson(text);
  if (list.HasParseError() || !list.IsArray()) {
    reader.Fail(ErrorKind::kInvalidJsonParameter, name);
  } else if (list.Empty() || list.Size() > BatchEndpoints::kMaxOrders) {
    reader.Fail(ErrorKind::kInvalidParameter, name);
  }
  return list;
}

// Returns false if a member is not a valid parameter, or names a different symbol.
bool AddSpotMembers(const Json& order, std::string_view symbol, Parameters& to) {
  if (!order.IsObject()) {
    return false;
  }
  for (const auto& [name, value] : order.GetObject()) {
    const std::string_view text = value.IsString() ? JsonStringView(value)
                                  : value.IsTrue() ? "true"
                                                   : "false";
    const bool is_known = JsonStringView(name) == "symbol" && text == symbol;
    if ((!value.IsString() && !value.IsBool()) ||
        (!is_known && !to.AddCopy(JsonStringView(name), text))) {
      return false;
    }
  }
  return true;
}

// Binance's Python SDK sends null for each field that is not set, and an object of its own.
bool AddFuturesMembers(const Json& order, Parameters& to) {
  if (!order.IsObject()) {
    return false;
  }
  for (const auto& [name, value] : order.GetObject()) {
    // No documented parameter accepts an object or an array, so their contents do not matter.
    const std::string_view text = value.IsString() ? JsonStringView(value)
                                  : value.IsBool() ? (value.IsTrue() ? "true" : "false")
                                                   : "{}";
    if (!value.IsNull() && !to.AddCopy(JsonStringView(name), text)) {
      return false;
    }
  }
  return true;
}

}  // namespace

void BatchEndpoints::Run(const ApiCall& call, std::vector<Parameters> orders,
                         const EndpointHandler& handler) {
  if (CustomerShares* const shares = state_.limits.shares()) {
    shares->Of(call.identity.account)
        .ChargeCommands(LaneOfRequest(*call.endpoint, {}),
                        static_cast<std::uint32_t>(orders.size() - 1));
  }
  auto batch = std::make_shared<BatchResponses>();
  batch->call = call;
  batch->parts.resize(orders.size());
  batch->missing = orders.size();
  for (std::size_t index = 0; index < orders.size(); ++index) {
    ApiCall part = call;
    // The batch itself has the id that precedes these.
    part.identity.request_id.low += index + 1;
    part.reply = std::make_shared<PartReply>(batch, index);
    if (submitter_.RespondIfDuplicate(part)) {
      continue;
    }
    const auto error = IsFutures(*call.endpoint)
                           ? NormalizeFuturesBatchOrder(call.endpoint->id, orders[index])
                           : std::nullopt;
    if (error) {
      part.Reject(*error);
      continue;
    }
    ParameterReader reader(orders[index], state_.reference, SymbolScopeOf(*call.endpoint));
    handler(part, reader);
  }
}

void BatchEndpoints::SubmitEach(const ApiCall& call, ParameterReader& reader,
                                const EndpointHandler& handler) {
  constexpr std::string_view kOrders = "batchOrders";
  const SymbolInfo* const common = IsFutures(*call.endpoint) ? nullptr : reader.Symbol();
  const rapidjson::Document list = ReadList(reader, kOrders, reader.Mandatory(kOrders));
  std::vector<Parameters> orders;
  for (std::size_t i = 0; !reader.failed() && i < list.Size(); ++i) {
    Parameters& order = orders.emplace_back();
    const Json& members = list[static_cast<rapidjson::SizeType>(i)];
    const bool is_valid = common == nullptr ? AddFuturesMembers(members, order)
                                            : order.AddCopy("symbol", common->name) &&
                                                  AddSpotMembers(members, common->name, order);
    if (!is_valid) {
      reader.Fail(ErrorKind::kInvalidJsonParameter, kOrders);
    }
  }
  if (ValidateParameters(call, reader)) {
    Run(call, std::move(orders), handler);
  }
}

void BatchEndpoints::CancelEach(const ApiCall& call, ParameterReader& reader,
                                const EndpointHandler& handler) {
  const SymbolInfo* const symbol = reader.Symbol();
  const bool by_client_id = reader.Has("origClientOrderIdList");
  const std::string_view name = by_client_id ? "origClientOrderIdList" : "orderIdList";
  const rapidjson::Document list = ReadList(reader, name, reader.Mandatory(name));
  std::vector<Parameters> orders;
  for (std::size_t i = 0; !reader.failed() && i < list.Size(); ++i) {
    const Json& id = list[static_cast<rapidjson::SizeType>(i)];
    Parameters& order = orders.emplace_back();
    if (!id.IsString() ||
        !order.AddCopy("symbol", symbol->perpetual ? DisplayName(symbol->name) : symbol->name) ||
        !order.AddCopy(by_client_id ? "origClientOrderId" : "orderId", JsonStringView(id))) {
      reader.Fail(ErrorKind::kInvalidJsonParameter, name);
    }
  }
  if (ValidateParameters(call, reader)) {
    Run(call, std::move(orders), handler);
  }
}

}  // namespace lockstep
