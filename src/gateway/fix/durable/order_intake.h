// Submits the step of each order request. Three requests hold up the session's later input:
// - An OrderStatusRequest asks the engine first, and history if the order is not open. In that
//   order, a fill between the two cannot make the status wrong.
// - A new order or a replace with PossResend waits for the session's earlier steps and for history.
//   It is ignored if its ClOrdID belongs to an order of the symbol, or was recently refused.
// - An OrderMassStatusRequest waits for its reports, whose count then delays the next such request.
//
// Cost: only a history lookup allocates.
// Threads: the loop thread.
#pragma once

#include <cstdint>
#include <functional>
#include <string>

#include "base/time_units.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/durable/pending_read.h"
#include "gateway/fix/durable/step_submitter.h"
#include "gateway/fix/session/fix_session.h"
#include "gateway/fix/standard/order_requests.h"
#include "gateway/fix/standard/request_chains.h"
#include "history/api/session_messages.h"
#include "protocol/sessions.h"

namespace lockstep::fix {

class OrderIntake {
 public:
  // History has no index of refusals, so a PossResend searches this many of the last messages.
  static constexpr std::uint64_t kRefusalsSearched = 1'000;
  // A request is refused after waiting this long for history, because cancels wait behind it.
  static constexpr std::int64_t kMaxLookupNs = 10 * kNsPerSecond;
  // Every node stores each report, so one short message can cause much work.
  static constexpr std::int64_t kMaxStatusReportsPerSecond = 20'000;

  // `on_idle` runs when a history lookup has ended.
  OrderIntake(const SessionContext& context, StepSubmitter& steps, std::function<void()> on_idle);

  // Whether the session may handle its next message, which has this type.
  [[nodiscard]] bool Admits(MsgType type) const;
  // Requires a valid order request that Admits allows. Exactly one step consumes `number`.
  void Take(const Message& request, std::uint64_t number, bool is_stale);

  // Takes each SessionEvent of the session's stream.
  void OnSessionEvent(const SessionEvent& event);
  void OnTick();

 private:
  enum class Awaited : std::uint8_t { kNothing, kEngine, kHistory };

  // The account whose orders a request is about. Only a firm's drop copy can name another.
  [[nodiscard]] AccountId AccountOf(const Message& request) const;
  void AwaitEngine(const Message& request);
  void SubmitStep(std::uint8_t options = 0);
  void FindEndedOrder();
  void FindEarlierOrder(const SessionWindowQuery& recent);
  void FindRefusal(const SessionWindowQuery& recent);

  // A history lookup ends in one of these: the request is submitted, skipped or rejected.
  void Proceed();
  void Ignore();
  void GiveUp();
  void EndLookup();

  const SessionContext context_;
  StepSubmitter& steps_;
  std::function<void()> on_idle_;
  Awaited awaited_ = Awaited::kNothing;
  std::uint64_t number_ = 0;
  AccountId account_;
  OrderStep step_;
  RequestChains chains_;
  std::int64_t next_mass_status_ns_ = 0;

  std::int64_t lookup_position_ = 0;
  std::int64_t lookup_deadline_ns_ = 0;
  PendingRead read_;
  std::string request_bytes_;
  Message request_;  // the request that waits; points into request_bytes_
};

}  // namespace lockstep::fix
