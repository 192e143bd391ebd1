// One loop of the FIX gateway: a thread with its connections of both ports, an event ring reader
// and timers.
//
// Threads: see the headings.
#pragma once

#include <cstdint>
#include <functional>
#include <future>
#include <memory>
#include <vector>

#include "base/threads/event_ring.h"
#include "gateway/cluster_counters.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/market/market_hub.h"
#include "gateway/fix/server/active_comp_ids.h"
#include "gateway/fix/server/fix_connection.h"
#include "gateway/fix/server/recent_logons.h"
#include "gateway/fix/session/fix_counters.h"
#include "gateway/fix/session/fix_services.h"
#include "gateway/fix/session/fix_session.h"
#include "gateway/fix/session/logon.h"
#include "net/accepted_socket.h"
#include "net/connection_table.h"
#include "net/io_thread.h"

namespace lockstep::fix {

// What all loops of a gateway share. Outlives them.
struct SharedByLoops {
  const NodeParts parts;
  const std::function<bool(const std::function<void()>& poll)> fast_path;
  Counters counters{};
  ClusterCounters cluster_counters{};
  // A SendingTime may be early or late by the window.
  RecentLogons order_logons{2 * parts.limits.timestamp_window_ns};
  RecentLogons market_logons{2 * parts.limits.timestamp_window_ns};
  ActiveCompIds comp_ids{};
};

class Loop {
 public:
  // The loop's ids for sessions and market data: `first`, `first` + `step`, …
  struct Ids {
    std::uint64_t first;
    std::uint64_t step;
  };

  // ---- the controlling thread ----

  Loop(SharedByLoops& shared, EventRing::Reader& reader, Ids ids);
  ~Loop();
  Loop(const Loop&) = delete;
  Loop& operator=(const Loop&) = delete;

  void Start();
  // Ends all sessions. The future is ready once they have sent and submitted everything.
  [[nodiscard]] std::future<void> Drain();
  // Closes all connections and stops the thread. Idempotent.
  void Stop();

  // ---- any thread ----

  void Serve(AcceptedSocket accepted, Port port);
  // Ends the order port's sessions (see order_port_gate.h), then calls `done` on the loop.
  void EndTenure(std::function<void()> done);
  void SetStorageFailed(bool has_failed);
  [[nodiscard]] IoThread& thread() { return thread_; }

  // ---- the loop thread ----

  [[nodiscard]] std::unique_ptr<Session> MakeSession(const SessionContext& context);
  // Calls the connection's HandleInput after the next events, or after a millisecond.
  void RetryLater(Connection& connection);
  // Retries the waiting connections as soon as the loop is free, without RetryLater's delay.
  void RetrySoon();

  [[nodiscard]] Services& services() { return services_; }
  [[nodiscard]] ConnectionTable& table() { return table_; }
  // All connections parse into this one.
  [[nodiscard]] Message& message() { return message_; }
  [[nodiscard]] ActiveCompIds& comp_ids() { return shared_.comp_ids; }
  [[nodiscard]] RecentLogons& recent_logons(Port port) {
    return port == Port::kOrder ? shared_.order_logons : shared_.market_logons;
  }

 private:
  void AddConnection(AcceptedSocket accepted, Port port);
  // Returns whether more events may be waiting.
  bool PumpEvents();
  void RetryPaused();
  void OnTick();
  void RemoveFinished();
  void AdvanceDrain();

  SharedByLoops& shared_;
  EventRing::Reader& reader_;
  IoThread thread_{"fix"};
  Services services_;
  MarketHub hub_;
  ConnectionTable table_;
  Message message_;
  std::shared_ptr<const void> alive_ = std::make_shared<int>(0);
  bool is_running_ = false;  // controlling thread only
  std::uint64_t last_id_;
  const std::uint64_t id_step_;
  std::vector<std::shared_ptr<Connection>> connections_;  // also closed ones that are not finished
  std::vector<Connection*> paused_;
  std::vector<Connection*> retrying_;
  bool has_retry_timer_ = false;
  bool is_retry_posted_ = false;
  bool is_draining_ = false;
  std::promise<void> drained_;
};

}  // namespace lockstep::fix
