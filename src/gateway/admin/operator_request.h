// A signed request of an operator: its parameters, its sender, and what the audit log says about
// it.
//
// Lifetime: the HTTP request outlives it.
#pragma once

#include <cstdint>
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
  // Checks signature, time and the permission ADMIN. `act`: its name in the audit log, which
  // outlives this. `endpoint`: part of the request's id.
  OperatorRequest(const HttpRequest& request, std::string_view action, std::uint64_t endpoint,
                  const Authorization& authorization, const ReferenceData& reference);
  OperatorRequest(const OperatorRequest&) = delete;
  OperatorRequest& operator=(const OperatorRequest&) = delete;

  // Or why the request is refused.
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
