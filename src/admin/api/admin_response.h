// A server's response to an operator's request, and its conversion to a Status.
#pragma once

#include <rapidjson/document.h>

#include <cstdint>
#include <expected>
#include <string>
#include <utility>

#include "base/status.h"
#include "client/rest/rest_client.h"

namespace lockstep {

// The error codes on which callers act. docs/operate/admin.md lists all.
namespace admin_code {
inline constexpr std::int64_t kUnknownAccount = -9001;
inline constexpr std::int64_t kAlreadyExists = -9003;
inline constexpr std::int64_t kAuditUnavailable = -9010;
inline constexpr std::int64_t kTooOld = -9015;
inline constexpr std::int64_t kNeedsSecondOperator = -9022;
inline constexpr std::int64_t kUnknownAddress = -9023;
inline constexpr std::int64_t kNotReserved = -9026;
inline constexpr std::int64_t kUnknownUser = -9109;
}  // namespace admin_code

inline constexpr unsigned kHttpBadRequest = 400;
inline constexpr unsigned kHttpNotFound = 404;

struct AdminResponse : RestResponse {
  explicit AdminResponse(RestResponse received);

  [[nodiscard]] bool ok() const;
  // The key waits for the checks after a restart: docs/recover/timelines.md, "Keys on hold".
  [[nodiscard]] bool IsKeyOnHold() const;
  // One line with the status, the code, the server's message and `outcome`.
  [[nodiscard]] std::string ErrorText() const;

  rapidjson::Document json;  // null unless the body is JSON
  std::int64_t code = 0;     // the API's error code; 0: none
  // Says whether the request may have executed, if the response does not show it; otherwise empty.
  std::string outcome;
};

// A Status that keeps a refusal's HTTP status and error code. Both are 0 for any other Status.
class AdminStatus : public Status {
 public:
  using Status::Status;
  AdminStatus() = default;
  AdminStatus(Status status, std::int64_t api_code = 0, unsigned http_status = 0)
      : Status(std::move(status)), api_code_(api_code), http_status_(http_status) {}
  // Lets LOCKSTEP_RETURN_IF_ERROR return one. That macro keeps only the Status.
  AdminStatus(PropagatedError&& error) : Status(std::move(error.status)) {}

  [[nodiscard]] std::int64_t api_code() const { return api_code_; }
  [[nodiscard]] unsigned http_status() const { return http_status_; }
  [[nodiscard]] bool NeedsSecondOperator() const {
    return api_code_ == admin_code::kNeedsSecondOperator;
  }

 private:
  std::int64_t api_code_ = 0;
  unsigned http_status_ = 0;
};

template <class T>
using AdminResult = std::expected<T, AdminStatus>;

// Any response but 200 becomes kUnavailable, with its ErrorText.
[[nodiscard]] AdminStatus StatusOfResponse(const Result<AdminResponse>& response);
[[nodiscard]] AdminResult<AdminResponse> RequireOk(Result<AdminResponse> response);

}  // namespace lockstep
