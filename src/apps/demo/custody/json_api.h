// Signed requests whose responses are JSON.
//
// Threads: one at a time.
#pragma once

#include <rapidjson/document.h>

#include <string>
#include <string_view>
#include <utility>

#include "admin/api/admin_endpoint.h"
#include "base/status.h"
#include "client/credentials.h"
#include "client/rest/rest_request.h"
#include "client/rest/spot_api.h"
#include "protocol/text/json_reader.h"
#include "protocol/timeline/log_point.h"

namespace lockstep {

class JsonApi {
 public:
  JsonApi(std::string address, Credentials key) : api_(std::move(address), std::move(key)) {}

  // Any response but 200 is an error, with the response as its message.
  [[nodiscard]] Status Call(RestMethod method, std::string_view path, RestParameters parameters,
                            rapidjson::Document* response = nullptr) {
    RestRequest request = api_.Sign(method, path, std::move(parameters));
    if (is_witness_) {
      request.point = point_.empty() ? std::string(kNoPoint) : point_;
    }
    LOCKSTEP_ASSIGN_OR_RETURN(const auto received, api_.rest().Send(request));
    if (!received.point.empty()) {
      point_ = received.point;
    }
    if (received.status != 200 || (response != nullptr && !ParseJson(received.body, *response))) {
      return {StatusCode::kUnavailable, std::string(path) + ": " + received.body};
    }
    return Status::Ok();
  }

  [[nodiscard]] Status Call(AdminEndpointId row, RestParameters parameters,
                            rapidjson::Document* response = nullptr) {
    return Call(EndpointOf(row).method, EndpointOf(row).path, std::move(parameters), response);
  }

  // From now on, each request carries the last log point seen, at first `point` (may be empty).
  void WitnessFrom(std::string point) {
    is_witness_ = true;
    point_ = std::move(point);
  }
  [[nodiscard]] const std::string& point() const { return point_; }

 private:
  SpotApi api_;
  bool is_witness_ = false;
  std::string point_;
};

// A member's text, or the digits of a number. Empty: there is no such member.
[[nodiscard]] inline std::string JsonMemberText(const rapidjson::Value& object, const char* name) {
  const rapidjson::Value* const value = FindJsonMember(object, name);
  if (value == nullptr) {
    return {};
  }
  return value->IsString() ? std::string(JsonStringView(*value)) : SerializeJson(*value);
}

}  // namespace lockstep
