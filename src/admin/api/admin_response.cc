#include "admin/api/admin_response.h"

#include <fmt/format.h>

#include <expected>
#include <string>
#include <utility>

#include "auth/key_hold.h"
#include "base/status.h"
#include "client/rest/rest_client.h"
#include "net/http_request.h"
#include "protocol/text/json_reader.h"

namespace lockstep {

AdminResponse::AdminResponse(RestResponse received) : RestResponse(std::move(received)) {
  if (!ParseJson(body, json)) {
    json.SetNull();
  } else if (!ok()) {
    JsonReader(json).Take("code", code);
  }
}

bool AdminResponse::ok() const { return status == kHttpOk; }

bool AdminResponse::IsKeyOnHold() const { return FindJsonString(json, "msg") == kOnHoldText; }

std::string AdminResponse::ErrorText() const {
  const std::string text =
      code == 0 ? fmt::format("HTTP {}: {}", status, body)
                : fmt::format("HTTP {}, code {}: {}", status, code, FindJsonString(json, "msg"));
  return outcome.empty() ? text : text + " " + outcome;
}

AdminStatus StatusOfResponse(const Result<AdminResponse>& response) {
  if (!response || response->ok()) {
    return response ? Status::Ok() : response.error();
  }
  return {Status(StatusCode::kUnavailable, response->ErrorText()), response->code,
          response->status};
}

AdminResult<AdminResponse> RequireOk(Result<AdminResponse> response) {
  if (AdminStatus status = StatusOfResponse(response); !status.ok()) {
    return std::unexpected(std::move(status));
  }
  return std::move(*response);
}

}  // namespace lockstep
