#include "node/promotion/fence.h"

#include <cstddef>
#include <expected>
#include <span>
#include <utility>

#include "auth/crypto/base64.h"
#include "auth/crypto/seal.h"
#include "base/os/data_directory.h"
#include "base/os/text_file.h"
#include "net/client/http_client.h"
#include "net/http_request.h"
#include "net/io_thread.h"
#include "node/cluster/cluster_identity.h"
#include "node/services/member_key.h"
#include "protocol/text/json_reader.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

constexpr std::string_view kFenceRequestContext = "lockstep fence request 1";
constexpr std::string_view kFenceResponseContext = "lockstep fence response 1";

std::optional<Fence> FenceFromJson(const rapidjson::Value* value) {
  if (value == nullptr) {
    return std::nullopt;
  }
  JsonReader reader(*value);
  Fence fence{.cluster_id = reader.Text("clusterId"),
              .position = reader.Number("position"),
              .standby = reader.Text("standby")};
  reader.Take("members", fence.members);
  if (!reader.wrong().empty() || !IsClusterId(fence.cluster_id)) {
    return std::nullopt;
  }
  return fence;
}

std::string SealFenceMessage(const MasterKey& key, std::string_view context,
                             const FenceMessage& message) {
  const std::string text = JsonObject([&](JsonWriter& json) {
    json.Field("nonce", message.nonce);
    json.RawField("fence", message.fence ? ToJson(*message.fence) : "null");
    json.RawField("predecessor", message.predecessor ? ToJson(*message.predecessor) : "null");
    json.Field("logBase", message.log_base);
    json.Field("standby", message.standby);
    json.Field("leaseSeconds", message.lease_seconds);
    json.Field("waiverToken", message.waiver_token);
    json.Field("waived", message.is_waived);
    json.Field("finalTerm", message.final_term);
    json.Field("finalPosition", message.final_position);
    json.Field("wantedPosition", message.wanted_position);
    json.Field("syncedPosition", message.synced_position);
    json.Field("syncedTimeNs", message.synced_time_ns);
    json.Field("store", message.store);
  });
  return Base64Encode(Seal(key, std::as_bytes(std::span(context)), std::as_bytes(std::span(text))),
                      Base64Form::kUrl);
}

std::optional<FenceMessage> UnsealFenceMessage(const MasterKey& key, std::string_view context,
                                               std::string_view body) {
  const auto sealed = Base64Decode(body, Base64Form::kUrl);
  const auto plain =
      sealed ? Unseal(key, std::as_bytes(std::span(context)), *sealed) : std::nullopt;
  rapidjson::Document document;
  if (!plain ||
      !ParseJson({reinterpret_cast<const char*>(plain->data()), plain->size()}, document)) {
    return std::nullopt;
  }
  FenceMessage message{.fence = FenceFromJson(FindJsonMember(document, "fence")),
                       .predecessor = FenceFromJson(FindJsonMember(document, "predecessor"))};
  const JsonReader reader(document);
  reader.Take("nonce", message.nonce);
  reader.Take("logBase", message.log_base);
  reader.Take("standby", message.standby);
  reader.Take("leaseSeconds", message.lease_seconds);
  reader.Take("waiverToken", message.waiver_token);
  reader.Take("waived", message.is_waived);
  reader.Take("finalTerm", message.final_term);
  reader.Take("finalPosition", message.final_position);
  reader.Take("wantedPosition", message.wanted_position);
  reader.Take("syncedPosition", message.synced_position);
  reader.Take("syncedTimeNs", message.synced_time_ns);
  reader.Take("store", message.store);
  return message;
}

Result<FenceMessage> ReadFenceResponse(const MasterKey& key, const std::string& nonce,
                                       const Result<HttpResult>& result) {
  if (!result) {
    return Error(StatusCode::kUnavailable, result.error().message());
  }
  const std::string status = "status " + std::to_string(result->status);
  if (result->status >= 500) {
    return Error(StatusCode::kUnavailable, status);
  }
  auto response = UnsealFenceMessage(key, kFenceResponseContext, result->body);
  if (!response || response->nonce != nonce) {
    return Error(StatusCode::kInvalidArgument,
                 "it has another secret or an older version (" + status + ")");
  }
  return std::move(*response);
}

}  // namespace

std::string ToJson(const Fence& fence) {
  return JsonObject([&](JsonWriter& json) {
    json.Field("clusterId", fence.cluster_id);
    json.Field("position", fence.position);
    json.Field("standby", fence.standby);
    json.ListField("members", fence.members);
  });
}

Result<std::optional<Fence>> ReadFenceFile(const std::string& path) {
  const auto text = ReadWholeTextFile(path);
  if (!text) {
    if (text.error().code() == StatusCode::kNotFound) {
      return std::optional<Fence>();
    }
    return std::unexpected(text.error());
  }
  rapidjson::Document document;
  auto fence = FenceFromJson(ParseJson(*text, document) ? &document : nullptr);
  if (!fence) {
    return Error(StatusCode::kCorruption, path + " is damaged: copy it from another member");
  }
  return fence;
}

Result<std::int64_t> ReadGrantedLease(const std::string& data_directory) {
  const std::string path = data_part::kGrantedLease.In(data_directory);
  const auto text = ReadWholeTextFile(path);
  if (!text) {
    return text.error().code() == StatusCode::kNotFound ? Result<std::int64_t>(0)
                                                        : std::unexpected(text.error());
  }
  return ReadJson<std::int64_t>(*text, path, [](JsonReader& reader, std::int64_t& seconds) {
    seconds = reader.Number("seconds");
    return Status::Ok();
  });
}

Status WriteGrantedLease(const std::string& data_directory, std::int64_t seconds) {
  return ReplaceTextFile(data_part::kGrantedLease.In(data_directory),
                         JsonObject([&](JsonWriter& json) { json.Field("seconds", seconds); }));
}

std::string NewFenceNonce() { return NewClusterId() + NewClusterId(); }

FenceChannel::FenceChannel(MasterKey key) : key_(std::move(key)) {}

Result<FenceChannel> FenceChannel::Open(const ExchangeConfig& config) {
  const auto credentials = MemberCredentials(config);
  LOCKSTEP_ASSIGN_OR_RETURN(auto key, credentials ? MasterKey::FromHex(credentials->api_secret)
                                                  : std::unexpected(credentials.error()));
  return FenceChannel(std::move(key));
}

std::optional<FenceMessage> FenceChannel::UnsealRequest(std::string_view body) const {
  return UnsealFenceMessage(key_, kFenceRequestContext, body);
}

std::string FenceChannel::SealResponse(const FenceMessage& response) const {
  return SealFenceMessage(key_, kFenceResponseContext, response);
}

void FenceChannel::Send(HttpClient& client, const std::string& address, FenceMessage request,
                        Done done) const {
  request.nonce = NewFenceNonce();
  client.Send(
      {.address = address,
       .method = HttpMethod::kPost,
       .target = kFencePath,
       .body = SealFenceMessage(key_, kFenceRequestContext, request),
       .timeout = kFenceTimeout},
      [this, nonce = request.nonce, done = std::move(done)](const Result<HttpResult>& result) {
        done(ReadFenceResponse(key_, nonce, result));
      });
}

std::vector<Result<FenceMessage>> FenceChannel::SendToAll(const std::vector<std::string>& addresses,
                                                          const FenceMessage& request) const {
  IoThread loop;
  HttpClient client(loop);
  std::vector<Result<FenceMessage>> responses(addresses.size());
  std::size_t waiting = addresses.size();
  for (std::size_t i = 0; i < addresses.size(); ++i) {
    Send(client, addresses[i], request, [&, i](Result<FenceMessage> response) {
      responses[i] = std::move(response);
      --waiting;
    });
  }
  while (waiting != 0) {
    loop.Turn(true);
  }
  return responses;
}

}  // namespace lockstep
