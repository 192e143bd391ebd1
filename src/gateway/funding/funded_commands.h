// Writes one session's commands, and sends those that lack funds again once the funds have come from
// the account's other clusters. The session sees only each command's final response.
//
// Later commands do not wait. If one of them cancels or changes a waiting order, that order is
// *given up*: it gets INSUFFICIENT_BALANCE, which was true when it was sent. So does a duplicate of
// a request that waited on another connection, whose later commands are unknown here.
// The engine itself rejects a waiting order that another connection or a countdown has cancelled.
// If the node stops leading, a waiting command resolves like any other command in flight.
//
// Cost: with several clusters, a copy of each order until its response. With one cluster, none.
// Threads: one gateway's loop.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <span>

#include "base/clock.h"
#include "client/routing/partition_view.h"
#include "gateway/commands_in_flight.h"
#include "gateway/egress_publisher.h"
#include "gateway/funding/command_copies.h"
#include "gateway/funding/funds_wait.h"
#include "gateway/ingress_adapter.h"

namespace lockstep {

class FundedCommands {
 public:
  // A command does not wait if the session has this many others outstanding. This bounds the
  // comparisons between them.
  static constexpr std::size_t kMaxOutstanding = 2'048;

  class User {
   public:
    virtual ~User() = default;
    // Returns the record of a waiting command. Null: the session no longer expects a response.
    [[nodiscard]] virtual WrittenCommand* FindWaiting(const RequestId& id) = 0;
    // Takes the rejection of a command that was given up.
    virtual void OnGivenUp(const PrivateEvent& rejection) = 0;
  };

  // All parts must outlive this object.
  struct Parts {
    const PartitionView* partition;  // null: there are no other clusters
    const Clock& clock;
    IngressAdapter& ingress;
    const CommandsInFlight& in_flight;
    // Whether clients choose the request ids, and may repeat a request. If not, the events of a
    // command that has waited have only the low half of its id.
    bool has_client_ids;
  };
  FundedCommands(const Parts& parts, User& user) : parts_(parts), user_(user) {}

  // Like IngressAdapter::SubmitCommand. `rules` are the active ones.
  [[nodiscard]] bool Submit(std::span<std::byte> command, const Origin& origin,
                            std::int64_t received_ns, std::uint32_t rules) {
    is_on_ = is_on_ || CanFetchFunds(parts_.partition, rules);
    if (is_on_) {
      return SubmitAndCopy(command, origin, received_ns);
    }
    sent_.NoteTime(received_ns);
    return parts_.ingress.SubmitCommand(command, origin, received_ns);
  }

  // Returns the receive time for a command that the session writes without Submit.
  [[nodiscard]] std::int64_t Stamp(std::int64_t now_ns) { return sent_.NextStamp(now_ns); }

  // Call first for each event. Returns true if the session must ignore the event.
  [[nodiscard]] bool Intercept(const PrivateEvent& event) { return is_on_ && OnEvent(event); }

  void OnTick();
  // From now on, gives up every command that lacks funds.
  void Stop() { is_stopped_ = true; }

 private:
  struct Waiter;
  struct Attempt {
    Origin origin;
    std::uint64_t epoch = 0;
    std::shared_ptr<Waiter> waiter;  // null until the command has lacked funds
  };
  using Copy = CommandCopies<Attempt>::Copy;

  [[nodiscard]] bool SubmitAndCopy(std::span<std::byte> command, const Origin& origin,
                                   std::int64_t received_ns);
  [[nodiscard]] bool OnEvent(const PrivateEvent& event);
  [[nodiscard]] bool IsRemembered(const Waiter& waiter) const;
  [[nodiscard]] std::shared_ptr<Waiter> WaiterOf(Copy& copy) const;
  void BeginWait(const std::shared_ptr<Waiter>& waiter);
  [[nodiscard]] std::shared_ptr<Waiter> FindOriginal(const Waiter& repeat) const;
  // These three return whether the command has stopped waiting.
  [[nodiscard]] bool Advance(const std::shared_ptr<Waiter>& waiter);
  [[nodiscard]] bool GiveUp(const std::shared_ptr<Waiter>& waiter);
  [[nodiscard]] bool Resend(const std::shared_ptr<Waiter>& waiter, std::uint16_t flags);
  void Reject(Waiter& waiter);

  const Parts parts_;
  User& user_;
  bool is_on_ = false;
  bool is_stopped_ = false;
  CommandCopies<Attempt> sent_;
  std::map<std::int64_t, std::shared_ptr<Waiter>> waiting_;  // by first stamp
};

}  // namespace lockstep
