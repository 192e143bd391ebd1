// The event stream over HTTP: route /events.
//
//   GET /events/v1/stream  cursor, format, wait: signed, kPermissionEvents
//
// Every node serves its own log, so no request is redirected.
//
// Lifetime: all dependencies outlive the handler. Call Stop while the loop still runs.
// Threads: the loop; any thread may call Stop.
#pragma once

#include <memory>
#include <mutex>

#include "admin/audited_actions.h"
#include "auth/audit/audit_log.h"
#include "auth/key_store.h"
#include "base/clock.h"
#include "net/io_thread.h"
#include "net/web_handler.h"
#include "node/config/exchange_config.h"
#include "sequencer/sequencer.h"
#include "sequencer/state_machine_driver.h"

namespace lockstep {

class EventService;
class TimelineKeeper;

class EventHandler final : public HttpHandler {
 public:
  struct Dependencies {
    const ExchangeConfig& config;
    const Clock& clock;
    const KeyStore& keys;
    AuditLog& audit;
    IoThread& loop;
    const StateMachineDriver& driver;
    const Sequencer& sequencer;
    const TimelineKeeper& timeline;
  };
  explicit EventHandler(const Dependencies& deps);
  ~EventHandler() override;

  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override;
  // Responds to the open requests, and refuses later ones.
  void Stop();

 private:
  void Read(ParameterReader& reader, std::shared_ptr<HttpResponder> responder);

  IoThread& loop_;
  AuditedActions actions_;
  std::mutex mutex_;                       // guards service_
  std::unique_ptr<EventService> service_;  // null after Stop
};

}  // namespace lockstep
