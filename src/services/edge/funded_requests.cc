#include "services/edge/funded_requests.h"

#include <rapidjson/document.h>

#include <algorithm>
#include <cstdint>
#include <functional>
#include <initializer_list>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "base/limits.h"
#include "gateway/api/api_error.h"
#include "gateway/api/cluster_routing.h"
#include "gateway/api/parameters.h"
#include "gateway/api/websocket_request.h"
#include "net/client/http_client.h"
#include "net/http_request.h"
#include "protocol/text/json_reader.h"
#include "protocol/text/json_writer.h"
#include "services/edge/order_funding.h"
#include "services/relay/cluster_calls.h"

namespace lockstep {
namespace {

// The status of an order that the account's balance does not cover.
constexpr unsigned kRejected = 400;

// Skips the parsing of a response that lacks `member`, as most do.
rapidjson::Document ParseIfItHas(std::string_view member, std::string_view response) {
  return response.contains(member) ? ParseJson(response) : rapidjson::Document();
}

// Returns null if a name on the path is missing.
const rapidjson::Value* Descend(const rapidjson::Value& from,
                                std::initializer_list<const char*> path) {
  const rapidjson::Value* value = &from;
  for (const char* const name : path) {
    value = value == nullptr ? nullptr : FindJsonMember(*value, name);
  }
  return value;
}

// Returns the `units` member of `object`; 0 if either is missing.
std::int64_t UnitsOf(const rapidjson::Value* object) {
  const rapidjson::Value* const units = object == nullptr ? nullptr : Descend(*object, {"units"});
  return units != nullptr && units->IsInt64()
             ? std::clamp<std::int64_t>(units->GetInt64(), 0, limits::kMaxAmount)
             : 0;
}

// `missing`: {"asset":…,"units":…}, or null.
void AddShortfall(const rapidjson::Value* missing, Shortfalls& to) {
  const rapidjson::Value* const asset = missing == nullptr ? nullptr : Descend(*missing, {"asset"});
  if (const std::int64_t units = UnitsOf(missing);
      units > 0 && asset != nullptr && asset->IsString()) {
    std::int64_t& sum = to[asset->GetString()];
    sum = std::min(sum + units, limits::kMaxAmount);
  }
}

class RestOrder final : public FundedRequest, public std::enable_shared_from_this<RestOrder> {
 public:
  RestOrder(ClusterCalls& calls, std::string owner, std::shared_ptr<const RelayedRequest> request,
            ClusterCalls::Done done)
      : calls_(calls),
        owner_(std::move(owner)),
        request_(std::move(request)),
        done_(std::move(done)) {}

  [[nodiscard]] const std::string& owner() const override { return owner_; }

  void Attempt(std::function<void(const Shortfalls&)> done) override {
    calls_.Send(owner_, ClusterCalls::Recipient::kLeader, request_,
                [self = shared_from_this(), done = std::move(done)](HttpResult response) {
                  if (const std::string_view to = response.Header(kRedirectedToHeader);
                      !to.empty()) {
                    self->owner_ = to;
                  }
                  const Shortfalls shortfalls = self->TakeShortfalls(response);
                  if (shortfalls.empty()) {
                    self->Respond(std::move(response));
                  }
                  done(shortfalls);
                },
                {.name = kMayTransferHeader, .value = "1"});
  }

  void Fetch(const std::string& source, const FundsFetch& fetch,
             std::function<void(std::int64_t)> done) override {
    calls_.Send(source, ClusterCalls::Recipient::kLeader, request_,
                [done = std::move(done)](const HttpResult& response) {
                  const rapidjson::Document body = ParseIfItHas(R"("units")", response.body);
                  done(UnitsOf(&body));
                },
                {.name = kFetchHeader, .value = ToText(fetch)});
  }

  void Finish() override {
    calls_.Send(
        owner_, ClusterCalls::Recipient::kLeader, request_,
        [self = shared_from_this()](HttpResult response) { self->Respond(std::move(response)); });
  }

 private:
  // The response is one error, or a batch's array of results and errors.
  Shortfalls TakeShortfalls(const HttpResult& response) {
    Shortfalls shortfalls;
    // Even an empty Document allocates.
    if (!response.body.contains(R"("missing")")) {
      return shortfalls;
    }
    rapidjson::Document body = ParseJson(response.body);
    AddShortfall(Descend(body, {"missing"}), shortfalls);
    if (body.IsArray()) {
      for (rapidjson::Value& part : body.GetArray()) {
        if (const rapidjson::Value* const missing = Descend(part, {"missing"})) {
          AddShortfall(missing, shortfalls);
          part.EraseMember("missing");
        }
      }
      batch_so_far_ = response;
      batch_so_far_->body = SerializeJson(body);
    }
    return shortfalls;
  }

  // A cluster may reject a resent batch as a whole, for example once its recvWindow has passed. The
  // client must still learn of the orders that an earlier attempt placed.
  void Respond(HttpResult response) {
    const bool did_nothing = response.status != kHttpOk && !ClusterCalls::IsUnknown(response);
    done_(did_nothing && batch_so_far_ ? std::move(*batch_so_far_) : std::move(response));
  }

  ClusterCalls& calls_;
  std::string owner_;
  const std::shared_ptr<const RelayedRequest> request_;
  const ClusterCalls::Done done_;
  std::optional<HttpResult> batch_so_far_;
};

class SocketOrder final : public FundedRequest, public std::enable_shared_from_this<SocketOrder> {
 public:
  SocketOrder(SocketOrderLink link, std::string owner, std::string id, std::string message)
      : link_(std::move(link)),
        owner_(std::move(owner)),
        id_(std::move(id)),
        message_(std::move(message)) {}

  [[nodiscard]] const std::string& owner() const override { return owner_; }

  void Attempt(std::function<void(const Shortfalls&)> done) override {
    std::string marked = message_;
    marked.insert(marked.find('{') + 1, R"("mayTransfer":true,)");
    SendOrder(std::move(marked), [self = shared_from_this(), done = std::move(done)](
                                     const std::string& cluster, const std::string& response) {
      self->owner_ = cluster;
      const Shortfalls shortfalls = ReadSocketShortfalls(response);
      if (shortfalls.empty()) {
        self->link_.respond(response);
      }
      done(shortfalls);
    });
  }

  // A signature covers only the parameters. With the method order.test, even a node that ignores
  // "fetch" places no order.
  void Fetch(const std::string& source, const FundsFetch& fetch,
             std::function<void(std::int64_t)> done) override {
    WebSocketRequest request;
    static_cast<void>(ReadWebSocketRequest(message_, request));
    const std::string id = '"' + NewNonce() + '"';
    std::string params = "{";
    for (const Parameter& parameter : request.parameters.all()) {
      JsonWriter::AppendQuoted(params.append(params.size() > 1 ? "," : ""), parameter.name);
      JsonWriter::AppendQuoted(params.append(":"), parameter.value);
    }
    std::string message = JsonObject([&](JsonWriter& json) {
      json.RawField("id", id);
      json.Field("method", "order.test");
      json.Field("fetch", ToText(fetch));
      json.RawField("params", params + "}");
    });
    if (!link_.send(
            source, id, std::move(message),
            [done = std::move(done)](const std::string& /*cluster*/, const std::string& response) {
              done(UnitsOf(Descend(ParseIfItHas(R"("units")", response), {"result"})));
            })) {
      GiveUp();
    }
  }

  void Finish() override {
    SendOrder(message_,
              [respond = link_.respond](const std::string& /*cluster*/,
                                        const std::string& response) { respond(response); });
  }

 private:
  void SendOrder(std::string message, SocketOrderLink::Done done) {
    if (!link_.send(owner_, id_, std::move(message), std::move(done))) {
      GiveUp();
    }
  }

  // The cluster's last word was that funds are missing.
  void GiveUp() const {
    std::string error;
    AppendErrorJson(error, MakeError(ErrorKind::kFundsElsewhere));
    link_.respond(JsonObject([&](JsonWriter& json) {
      json.RawField("id", id_);
      json.Field("status", kRejected);
      json.RawField("error", error);
    }));
  }

  const SocketOrderLink link_;
  std::string owner_;
  const std::string id_;
  const std::string message_;
};

}  // namespace

std::shared_ptr<FundedRequest> MakeRestOrder(ClusterCalls& calls, std::string owner,
                                             std::shared_ptr<const RelayedRequest> request,
                                             ClusterCalls::Done done) {
  return std::make_shared<RestOrder>(calls, std::move(owner), std::move(request), std::move(done));
}

std::shared_ptr<FundedRequest> MakeSocketOrder(SocketOrderLink link, std::string owner,
                                               std::string id, std::string message) {
  return std::make_shared<SocketOrder>(std::move(link), std::move(owner), std::move(id),
                                       std::move(message));
}

std::string ReadSocketRedirect(std::string_view response) {
  // Even an empty Document allocates.
  if (!response.contains(R"("status":503,"error":{"code":-1008,)")) {
    return {};
  }
  const rapidjson::Document document = ParseJson(response);
  const rapidjson::Value* const cluster = Descend(document, {"error", "data", "cluster"});
  return cluster != nullptr && cluster->IsString() ? cluster->GetString() : "";
}

Shortfalls ReadSocketShortfalls(std::string_view response) {
  Shortfalls shortfalls;
  AddShortfall(Descend(ParseIfItHas(R"("missing")", response), {"error", "data", "missing"}),
               shortfalls);
  return shortfalls;
}

}  // namespace lockstep
