// A member's routes for the off-site position. Both are signed, and need ADMIN or a member's key.
//
//   POST /cluster/v1/offsite/store   store, position, time: the backup reports its last entry. The
//                                    response, {"wanted":POSITION}, waits up to half a second for a
//                                    payment to need more. -1: the settings do not name this store
//   POST /cluster/v1/offsite/waiver  audited: this member's payments skip the off-site wait
//
// Lifetime: destroy it after the loop and the audit log have stopped.
// Threads: the trading loop.
#pragma once

#include <cstdint>
#include <memory>

#include "admin/audited_actions.h"
#include "auth/audit/audit_log.h"
#include "auth/key_store.h"
#include "base/clock.h"
#include "net/io_thread.h"
#include "net/web_handler.h"
#include "node/config/exchange_config.h"
#include "node/roles/offsite_keeper.h"
#include "node/services/member_key.h"

namespace lockstep {

class OffsiteHandler final : public HttpHandler {
 public:
  static constexpr const char* kRoute = "/cluster/v1/offsite";

  struct Parts {
    const ExchangeConfig& config;
    const Clock& clock;
    const KeyStore& keys;
    AuditLog& audit;
    IoThread& loop;
    OffsiteKeeper& keeper;
  };
  explicit OffsiteHandler(const Parts& parts);

  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override;
  // Tells the backup to upload the log up to this position now.
  void AskStore(std::int64_t position);

 private:
  void OnStoreReport(ParameterReader& reader, const std::shared_ptr<HttpResponder>& responder);
  void RespondToBackup();
  void Waive(AuditedActions::Finish finish);

  const Parts parts_;
  const MemberKeys member_keys_{parts_.config};
  const LayeredKeyStore keys_{member_keys_, parts_.keys};
  AuditedActions actions_;
  std::shared_ptr<HttpResponder> backup_;  // the backup's request, while it waits
  std::uint64_t reports_ = 0;
  std::int64_t wanted_ = 0;
};

}  // namespace lockstep
