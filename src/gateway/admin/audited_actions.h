// Operators' acts that are not commands to the market. Requests are signed like those of Binance's
// API, need kPermissionAdmin, and are in the audit log before they are carried out.
//
// Lifetime: outlives the acts that it has announced, so stop the audit log before destroying it.
// Threads: the given loop; acts may end on it later.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

#include "audit/audit_log.h"
#include "auth/key_store.h"
#include "base/clock.h"
#include "base/status.h"
#include "gateway/admin/admin_audit.h"
#include "gateway/api/authorization.h"
#include "net/io_thread.h"
#include "net/web_handler.h"
#include "protocol/reference_data.h"

namespace lockstep {

class AuditedActions {
 public:
  struct Surroundings {
    const Clock& clock;
    const KeyStore& keys;
    AuditLog& audit;
    IoThread& loop;
    std::uint64_t endpoint;  // part of a request's id; each handler has its own number
  };
  explicit AuditedActions(const Surroundings& around);

  // Called once, on the loop, with the outcome. The text holds JSON members for the answer, without
  // braces; it may be empty.
  using Finish = std::function<void(const Result<std::string>&)>;
  using Deed = std::function<void(Finish)>;
  // Reads the parameters that it needs, and returns what is to be done.
  using Prepare = std::function<Deed(ParameterReader&)>;
  // `name` must be a string literal.
  void Run(std::string_view name, const HttpRequest& request,
           const std::shared_ptr<HttpResponder>& responder, const Prepare& prepare);

  // For requests that only read: they are in the audit log only when they are refused. `answer` is
  // called during this call, or never.
  void Show(std::string_view name, const HttpRequest& request, HttpResponder& responder,
            const std::function<void(ParameterReader&)>& response);

  static void Refuse(HttpResponder& responder, const ApiError& error);
  [[nodiscard]] static ApiError ErrorOf(const Status& status);

 private:
  using RefuseAction = std::function<void(const ApiError&)>;
  using LetIn = std::function<void(ParameterReader&, const AuditAttempt&, const RefuseAction&)>;
  // Calls `let_in` if the sender may do this. Otherwise refuses the request.
  void Admit(std::string_view name, const HttpRequest& request, HttpResponder& responder,
             const LetIn& let_in);
  // After the audit log has the intent.
  void Do(std::string_view name, const Deed& deed, std::uint64_t intent,
          const std::shared_ptr<HttpResponder>& responder);

  const KeyStore& keys_;
  const std::uint64_t endpoint_;
  const ReferenceData nothing_;  // no parameter names a symbol
  Authorization authorization_;
  AdminAudit audit_;
};

}  // namespace lockstep
