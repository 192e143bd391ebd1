// One node of a cluster over HTTP: route /cluster.
//
//   GET  /cluster/v1/status      not signed: for everybody who can reach the node
//   POST /cluster/v1/snapshot    signed, kPermissionAdmin, in the audit log, like all POSTs below
//   POST /cluster/v1/step-down
//   POST /cluster/v1/crash       only with --dev: ends the node as kill -9 does
//   POST /cluster/v1/purge       position
//   POST /cluster/v1/rules       rules: activates them
//   POST /cluster/v1/recover     without, clusterId: stops waiting for these members
//   POST /cluster/v1/backup      makes a copy of the node's log, snapshot and history
//   POST /cluster/v1/backup/end  the copy has been fetched
//   GET  /cluster/v1/backup      signed, kPermissionAdmin: the state of the copy, and its contents
//   GET  /cluster/v1/backup/data file, offset: some bytes of a file of the copy
//
// These requests are about the node that gets them, so none is redirected.
//
// Threads: the trading loop.
#pragma once

#include <memory>

#include "audit/audit_log.h"
#include "auth/key_store.h"
#include "base/clock.h"
#include "gateway/admin/audited_actions.h"
#include "gateway/admin/cluster_control.h"
#include "net/io_thread.h"
#include "net/web_handler.h"

namespace lockstep {

class ClusterHandler final : public HttpHandler {
 public:
  struct Surroundings {
    const Clock& clock;
    const KeyStore& keys;
    AuditLog& audit;
    IoThread& trading;
    ClusterControl& control;
  };
  explicit ClusterHandler(const Surroundings& around);

  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override;

 private:
  struct Action;
  struct Look;

  IoThread& trading_;
  ClusterControl& control_;
  AuditedActions actions_;
};

}  // namespace lockstep
