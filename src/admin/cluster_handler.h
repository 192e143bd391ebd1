// The HTTP API of one cluster node: route /cluster.
//
//   GET  /cluster/v1/status      unsigned: open to anyone who can reach the node
//   POST /cluster/v1/snapshot    signed, kPermissionAdmin and audited, like all POSTs below
//   POST /cluster/v1/step-down
//   POST /cluster/v1/crash       only with --dev: kills the node as kill -9 does
//   POST /cluster/v1/purge       position
//   POST /cluster/v1/rules       rules: activates them
//   POST /cluster/v1/recover     without, clusterId: stops waiting for these members
//   POST /cluster/v1/backup      backs up the node's log, snapshot and history
//   POST /cluster/v1/backup/end  confirms that the backup has been fetched
//   GET  /cluster/v1/backup      signed, kPermissionAdmin: the backup's state and manifest
//   GET  /cluster/v1/backup/data file, offset: a chunk of a backup file
//   GET  /cluster/v1/log         from, reader: a chunk of the committed log
//
// These requests concern the node that receives them, so none is redirected.
//
// Threads: the trading loop.
#pragma once

#include <memory>

#include "admin/audited_actions.h"
#include "admin/cluster_control.h"
#include "auth/audit/audit_log.h"
#include "auth/key_store.h"
#include "base/clock.h"
#include "net/io_thread.h"
#include "net/web_handler.h"

namespace lockstep {

class ClusterHandler final : public HttpHandler {
 public:
  struct Dependencies {
    const Clock& clock;
    const KeyStore& keys;
    AuditLog& audit;
    IoThread& trading;
    ClusterControl& control;
  };
  explicit ClusterHandler(const Dependencies& deps);

  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override;

 private:
  struct Action;
  struct ReadEndpoint;

  IoThread& trading_;
  ClusterControl& control_;
  AuditedActions actions_;
};

}  // namespace lockstep
