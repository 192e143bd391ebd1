// A node's part in keeping a cluster and its promoted standby from both taking orders.
//
// - A member polls the standby's address and the other members for a fence, and asks the standby
//   for a lease. If it gets a fence, it stores it, passes it on, and closes its IngressGate.
// - A standby grants leases, and reports the end of its log.
// - A member of the promoted cluster keeps delivering the fence to the old members.
//
// A node without a standby or a fence sends nothing.
// Threads: any. Requests are sent from a thread of its own.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <utility>

#include "base/status.h"
#include "gateway/offsite_rule.h"
#include "net/client/http_client.h"
#include "net/io_thread.h"
#include "net/web_handler.h"
#include "node/promotion/fence.h"
#include "sequencer/aeron/ingress_gate.h"

namespace lockstep {

class Metrics;
class StateMachineDriver;
struct ExchangeConfig;

class FenceKeeper final : public HttpHandler {
 public:
  // The arguments must outlive the keeper. Fails if a stored fence is unreadable, or if the node
  // needs the members' secret and lacks it.
  [[nodiscard]] static Result<std::unique_ptr<FenceKeeper>> Start(const ExchangeConfig& config,
                                                                  const StateMachineDriver& driver,
                                                                  IngressGate& gate);
  ~FenceKeeper() override;

  // A standby calls this before it serves. `copy_end` receives the position that a member waits
  // for, and returns the standby's last durable entry.
  void SetCopy(std::function<CopyEnd(std::int64_t)> copy_end) { copy_end_ = std::move(copy_end); }

  // Serves kFencePath. Blocks on disk I/O only when it stores something new.
  void Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) override;

  // Why this node may not take orders.
  [[nodiscard]] std::optional<std::string> Trouble() const;
  void AddMetrics(Metrics& metrics) const;

 private:
  enum class Kind : std::uint8_t { kStandby, kMember, kOldMember };
  struct Contact {
    Kind kind;
    std::string address;
    std::int64_t sent_ns = 0;   // of the last request
    std::int64_t asked_ns = 0;  // send time of the newest finished request
    bool responds = false;
    bool is_fenced = false;
    bool has_predecessor = false;
    bool is_reported = false;
  };

  FenceKeeper(const ExchangeConfig& config, const StateMachineDriver& driver, IngressGate& gate);

  // All of these require mutex_.
  [[nodiscard]] Status Load();
  void StartSending();
  void SendDue();
  [[nodiscard]] std::int64_t IntervalNs(const Contact& contact) const;
  void OnResponse(Contact& contact, std::int64_t sent_ns, const Result<FenceMessage>& response);
  [[nodiscard]] FenceMessage Respond(const FenceMessage& request);
  [[nodiscard]] std::int64_t GrantLease(const FenceMessage& request);
  void Learn(const FenceMessage& message);
  [[nodiscard]] bool IsMeant(const Fence& fence, bool is_own_standby) const;
  void Obey(const Fence& fence);
  void Deliver(const Fence& fence);
  void SetWaived(bool is_waived);
  void UpdateGate();
  [[nodiscard]] bool NeedsLease() const;
  [[nodiscard]] bool LacksLease() const;
  // Prints a new error. Returns whether the status is OK.
  bool Check(const Status& status);

  const ExchangeConfig& config_;
  const StateMachineDriver& driver_;
  const std::int64_t log_base_;
  const Result<FenceChannel> channel_;
  IngressGate& gate_;
  std::function<CopyEnd(std::int64_t)> copy_end_;
  IoThread loop_{"fence"};
  HttpClient client_{loop_};

  mutable std::mutex mutex_;      // guards the members below
  std::deque<Contact> contacts_;  // only grows; a member's standby comes first
  std::optional<Fence> fence_;
  std::optional<Fence> predecessor_;
  std::int64_t lease_until_ns_ = 0;
  std::int64_t granted_seconds_ = 0;
  std::string waiver_token_ = NewFenceNonce();
  std::string last_error_;
  bool is_fence_stored_ = false;
  bool is_waived_ = false;
  bool is_sending_ = false;
};

}  // namespace lockstep
