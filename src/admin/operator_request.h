// A signed admin request: its parameters, its sender, and its description for the audit log.
//
// Lifetime: must not outlive the HTTP request.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "gateway/api/authorization.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/api/parameters.h"
#include "gateway/audit_lines.h"
#include "net/web_handler.h"
#include "protocol/reference_data.h"

namespace lockstep {

class OperatorRequest {
 public:
  // Checks the signature, the timestamp and the ADMIN permission. `action` is the name in the audit
  // log and must outlive this object. `endpoint` is part of the request id. Each of `roles`
  // suffices instead of ADMIN. AccessRequirements explains `twin_endpoint`.
  OperatorRequest(const HttpRequest& request, std::string_view action, std::uint64_t endpoint,
                  const Authorization& authorization, const ReferenceData& reference,
                  std::uint32_t roles, std::optional<std::uint64_t> twin_endpoint = {});
  OperatorRequest(const OperatorRequest&) = delete;
  OperatorRequest& operator=(const OperatorRequest&) = delete;

  // The sender's identity, or the reason why the request is rejected.
  [[nodiscard]] const ApiResult<Identity>& identity() const { return identity_; }
  [[nodiscard]] const AuditAttempt& attempt() const { return attempt_; }
  [[nodiscard]] const Parameters& parameters() const { return parameters_; }
  [[nodiscard]] ParameterReader& reader() { return reader_; }

 private:
  Parameters parameters_;
  ParameterReader reader_;
  std::string sender_;
  std::string json_;
  AuditAttempt attempt_;
  ApiResult<Identity> identity_;
};

}  // namespace lockstep
