// Revokes keys on this node only, with or without an Auth service: route /node.
//
//   POST /node/v1/revocation  key=…  signed, kPermissionAdmin, audited
//
// docs/operate/auth.md says when an operator needs this.
//
// Lifetime: the loop and the keys outlive the handler.
// Threads: the loop thread; the first revocation starts a separate thread for disk writes.
#pragma once

#include <cstddef>
#include <memory>

#include "admin/audited_actions.h"
#include "auth/audit/audit_log.h"
#include "auth/key_store.h"
#include "auth/revoked_keys.h"
#include "base/clock.h"
#include "base/threads/work_queue.h"
#include "net/io_thread.h"
#include "net/web_handler.h"

namespace lockstep {

class RevocationHandler final : public HttpHandler {
 public:
  struct Dependencies {
    const Clock& clock;
    const KeyStore& keys;
    AuditLog& audit;
    IoThread& loop;
    RevokedKeys& revoked;
  };
  explicit RevocationHandler(const Dependencies& deps);

  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override;

 private:
  static constexpr std::size_t kMaxQueued = 1'000;

  void Revoke(const std::string& key, const AuditedActions::Finish& finish);

  IoThread& loop_;
  RevokedKeys& revoked_;
  AuditedActions actions_;
  WorkQueue disk_{"revocations", ThreadKind::kLowLatency, kMaxQueued,
                  WorkQueue::Start::kOnFirstTask};
};

}  // namespace lockstep
