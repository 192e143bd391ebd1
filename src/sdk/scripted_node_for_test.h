// A scripted mock node: a real server on a local port, also reachable over WebSockets. It accepts
// every logon, speaks the schema's wire format and lists one symbol. The test decides how it
// responds to each command.
//
// Threads: the node's own thread runs the script; any thread may call the methods.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <span>
#include <string>
#include <thread>
#include <vector>

#include "base/strong_id.h"
#include "lockstep_sbe/ExecType.h"
#include "lockstep_sbe/OrderStatus.h"
#include "lockstep_sbe/RejectReason.h"
#include "lockstep_sbe/SessionError.h"
#include "testing/support/web_front.h"

namespace lockstep {

class ScriptedNode;

// A received command, and the possible responses to it.
class ScriptedRequest {
 public:
  ScriptedRequest(int connection, std::span<const std::byte> message);

  [[nodiscard]] const RequestId& id() const { return id_; }
  [[nodiscard]] std::uint16_t template_id() const { return template_id_; }

  // Sends an ExecutionReport. `sequence`: the account's private sequence.
  void Report(std::uint64_t sequence, sbe::ExecType::Value type = sbe::ExecType::NEW,
              sbe::OrderStatus::Value status = sbe::OrderStatus::NEW) const;
  // Reports that the request was executed, but came in through another node.
  void ReportForOtherSession(std::uint64_t sequence) const;
  void Reject(sbe::RejectReason::Value reason) const;
  // Reports that an earlier attempt of the request was executed or rejected.
  void Replay(sbe::RejectReason::Value reason = sbe::RejectReason::NONE) const;
  void SessionReject(sbe::SessionError::Value error) const;
  // Null: no leader is known.
  void Redirect(std::int64_t term, const ScriptedNode* leader) const;
  // Redirects to the cluster that owns the symbol; `node` belongs to that cluster.
  void RedirectToCluster(const std::string& cluster, const ScriptedNode& node) const;
  // Ends the session with this reason.
  void EndSession(sbe::SessionError::Value error) const;
  void CloseConnection() const;

 private:
  int connection_;
  RequestId id_;
  std::uint16_t template_id_;
};

class ScriptedNode {
 public:
  using Script = std::function<void(const ScriptedRequest& request)>;

  static constexpr std::uint64_t kOrderId = 77;

  // Starts listening immediately. With a null script, commands never get a response.
  explicit ScriptedNode(Script script);
  ~ScriptedNode();
  ScriptedNode(const ScriptedNode&) = delete;
  ScriptedNode& operator=(const ScriptedNode&) = delete;

  [[nodiscard]] std::uint16_t port() const { return port_; }
  [[nodiscard]] std::string address() const;
  [[nodiscard]] std::uint16_t web_port() const { return web_->port(); }
  [[nodiscard]] std::string web_address() const;

  // Applies to all further commands.
  void SetScript(Script script);
  // Replaces BTCUSDT.
  void ListSymbol(const std::string& symbol) {
    const std::lock_guard lock(mutex_);
    symbol_ = symbol;
  }
  // Replaces BTCUSDT with a perpetual contract, in which the account is long 100 lots.
  void ListContract(const std::string& symbol) {
    const std::lock_guard lock(mutex_);
    symbol_ = symbol;
    is_perpetual_ = true;
  }
  // Sets the REST response for a path below /api. The default is 404.
  void SetRest(const std::string& path, unsigned status, const std::string& body);
  // Closes all connections, and refuses new ones until GoOnline.
  void GoOffline();
  void GoOnline();
  // The next query gets one row, then the connection closes.
  void InterruptQuery() { interrupts_query_.store(true); }
  // Refuses all HTTP requests from now on.
  void RefuseHttp() { web_->Refuse(); }
  // Refuses logons with BAD_CREDENTIALS from now on.
  void RefuseLogons() { refuses_logons_.store(true); }
  // Notifies all logged-on clients. Null: the leader steps down, and there is no new one yet.
  void NotifyNewLeader(std::int64_t term, const ScriptedNode* leader);
  // Notifies subscribers that the symbol has migrated to another cluster.
  void NotifyMigration(const std::string& cluster, const ScriptedNode& node);
  void PublishReport(std::uint64_t sequence);
  void PublishTrade(std::uint64_t trade_id);
  // One bid at `price_ticks`. `first_id` 0: a snapshot.
  void PublishDepth(std::uint64_t first_id, std::uint64_t last_id, std::int64_t price_ticks,
                    std::int64_t quantity_lots);

  // The ids of all received commands in order, including duplicates.
  [[nodiscard]] std::vector<RequestId> received() const;
  [[nodiscard]] std::vector<std::byte> last_command() const;
  [[nodiscard]] std::size_t connections() const;
  // Number of queries that have had their response.
  [[nodiscard]] std::size_t queries() const { return queries_.load(); }
  // Number of acknowledged subscriptions.
  [[nodiscard]] std::size_t subscriptions() const { return subscriptions_.load(); }

 private:
  [[nodiscard]] int BindPort();
  void Listen();
  void Run();
  void Accept();
  // Returns false if the connection has closed.
  [[nodiscard]] bool Serve(int connection);
  void HandleMessage(int connection, std::span<const std::byte> message);
  void RespondToQuery(int connection, std::span<const std::byte> message);
  void CloseAll();

  std::uint16_t port_ = 0;
  int reservation_;  // keeps other processes off the port while the node is offline
  std::atomic<int> listener_{-1};
  int wake_;
  std::atomic<bool> stopping_{false};
  std::atomic<bool> is_offline_{false};
  std::atomic<bool> refuses_logons_{false};
  std::atomic<bool> interrupts_query_{false};
  std::atomic<std::size_t> subscriptions_{0};
  std::atomic<std::size_t> queries_{0};
  mutable std::mutex mutex_;
  Script script_;
  std::vector<RequestId> received_;
  std::vector<std::byte> last_command_;
  std::vector<int> connections_;
  std::string symbol_ = "BTCUSDT";
  bool is_perpetual_ = false;
  RequestId subscription_;  // the request id of the last subscription
  std::map<std::string, HttpReply, std::less<>> rest_;
  std::thread thread_;
  std::unique_ptr<testing_support::WebFront> web_;
};

}  // namespace lockstep
