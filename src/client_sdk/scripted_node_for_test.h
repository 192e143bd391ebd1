// A node that answers as a test prescribes: a real server on a port of this machine. It accepts
// every logon, uses the bytes of the schema and lists one symbol. The test decides what happens to
// each command. The node can also be reached over WebSockets.
//
// Threads: one of its own runs the script. The functions: any.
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

// A received command, and the ways to answer it.
class ScriptedRequest {
 public:
  ScriptedRequest(int connection, std::span<const std::byte> message);

  [[nodiscard]] const RequestId& id() const { return id_; }
  [[nodiscard]] std::uint16_t template_id() const { return template_id_; }

  // Sends an ExecutionReport. `sequence`: the event's number in the account.
  void Report(std::uint64_t sequence, sbe::ExecType::Value type = sbe::ExecType::NEW,
              sbe::OrderStatus::Value status = sbe::OrderStatus::NEW) const;
  // Reports that the request was executed when another node had sent it.
  void ReportForAnother(std::uint64_t sequence) const;
  void Reject(sbe::RejectReason::Value reason) const;
  // An earlier sending of the request was executed, or rejected.
  void Replay(sbe::RejectReason::Value reason = sbe::RejectReason::NONE) const;
  void Refuse(sbe::SessionError::Value error) const;
  // Null: no leader is known.
  void Redirect(std::int64_t term, const ScriptedNode* leader) const;
  // Another cluster has the symbol; `node` belongs to it.
  void Move(const std::string& cluster, const ScriptedNode& node) const;
  // The server ends the session and gives the reason.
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

  // Listens at once. Null: commands are never answered.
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
  // The answer of the node's REST API for a path below /api, and its status. Without this it is
  // 404.
  void SetRest(const std::string& path, unsigned status, const std::string& body);
  // Ends all connections and refuses new ones until Return is called.
  void Vanish();
  void Return();
  // The next query gets one row, then the connection ends.
  void CutQuery() { cuts_query_.store(true); }
  // Refuses all HTTP requests from now on.
  void RefuseHttp() { web_->Refuse(); }
  // Refuses logons with BAD_CREDENTIALS from now on.
  void RefuseLogons() { refuses_logons_.store(true); }
  // Sent to all clients that are logged on. Null: the leader steps down and there is no new one
  // yet.
  void TellNewLeader(std::int64_t term, const ScriptedNode* leader);
  // Sent to subscribers: another cluster now has the symbol.
  void TellMove(const std::string& cluster, const ScriptedNode& node);
  void TellReport(std::uint64_t sequence);
  void TellTrade(std::uint64_t trade_id);
  // One bid at `price_ticks`. `first_id` 0: a snapshot.
  void TellDepth(std::uint64_t first_id, std::uint64_t last_id, std::int64_t price_ticks,
                 std::int64_t quantity_lots);

  // The ids of all received commands in order, including repeated ones.
  [[nodiscard]] std::vector<RequestId> received() const;
  [[nodiscard]] std::size_t connections() const;
  // Number of acknowledged subscriptions.
  [[nodiscard]] std::size_t subscriptions() const { return subscriptions_.load(); }

 private:
  [[nodiscard]] int BindPort();
  void Listen();
  void Run();
  void Accept();
  // False: the connection has ended.
  [[nodiscard]] bool Serve(int connection);
  void Take(int connection, std::span<const std::byte> message);
  void AnswerQuery(int connection, std::span<const std::byte> message);
  void CloseAll();

  std::uint16_t port_ = 0;
  int reservation_;  // so that no other process gets the port while the node is away
  std::atomic<int> listener_{-1};
  int wake_;
  std::atomic<bool> stopping_{false};
  std::atomic<bool> is_away_{false};
  std::atomic<bool> refuses_logons_{false};
  std::atomic<bool> cuts_query_{false};
  std::atomic<std::size_t> subscriptions_{0};
  mutable std::mutex mutex_;
  Script script_;
  std::vector<RequestId> received_;
  std::vector<int> connections_;
  std::string symbol_ = "BTCUSDT";
  RequestId subscription_;  // the request of the last subscription
  std::map<std::string, HttpReply, std::less<>> rest_;
  std::thread thread_;
  std::unique_ptr<testing_support::WebFront> web_;
};

}  // namespace lockstep
