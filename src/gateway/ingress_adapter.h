// Ingress: writes a validated client message to the command ring or the query ring.
//
// The client controls only the request id in the message header. The gateway overwrites all other
// fields in place: node, session, account, owner, flags and receive time. If a ring is full, the
// call returns false without blocking. The rings' readers are woken at the end of the loop
// iteration, so everything received in one iteration becomes one log entry with one sync.
//
// Threads: one gateway's I/O thread; the rings accept several writers.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>
#include <string_view>
#include <utility>

#include "base/strong_id.h"
#include "base/threads/ingress_ring.h"

namespace lockstep {

class CustomerShares;
class KeyStore;

// The sender, as stamped into the message header.
struct Origin {
  SessionId session;
  AccountId account;
  std::uint16_t flags = 0;   // CommandHeader flags
  bool is_operator = false;  // may use all of the command ring
};

class IngressAdapter {
 public:
  // Runs its argument on the I/O thread once the currently ready work is done, and soon in any
  // case.
  using AfterIteration = std::function<void(std::function<void()>)>;

  // Without `after_iteration`, each message wakes the readers. `keys` knows the registered
  // accounts, and must outlive this object. If it is null, no account is registered.
  IngressAdapter(IngressRing& commands, IngressRing& queries, NodeId node,
                 AfterIteration after_iteration = nullptr, const KeyStore* keys = nullptr)
      : commands_(commands),
        queries_(queries),
        node_(node),
        after_iteration_(std::move(after_iteration)),
        keys_(keys) {}

  // If an iteration has written only a few commands, calls `fast_path` at its end instead of waking
  // the sequencer. `fast_path` returns false if the sequencer must be woken after all.
  void SetFastPath(AfterIteration after_iteration, std::function<bool()> fast_path) {
    after_iteration_ = std::move(after_iteration);
    fast_path_ = std::move(fast_path);
  }

  // From now on, refuses commands that would use room reserved for more urgent ones, in the ring or
  // on the disk, and charges queries to their customer. `shares` may be null.
  void SetShares(CustomerShares* shares) { shares_ = shares; }

  // `message` must have passed the kCommandShapes check. Returns false if the ring is full, or
  // if the customer has used up its share of a low disk.
  [[nodiscard]] bool SubmitCommand(std::span<std::byte> message, const Origin& origin,
                                   std::int64_t received_ns);

  // An operator's command that may open an account must wait until this returns true, or else a new
  // user could get the same id. Ask again on each tick, for at most kReservationTimeoutNs.
  [[nodiscard]] bool ReserveTarget(std::span<const std::byte> command) const;
  static constexpr std::int64_t kReservationTimeoutNs = 2'000'000'000;
  static constexpr std::string_view kNotReservedText =
      "the Auth service has not confirmed that it will give this account id to no user";

  // `message` must be a Query that passed the shape check. Returns false if the ring is full.
  [[nodiscard]] bool SubmitQuery(std::span<std::byte> message, const Origin& origin,
                                 std::int64_t received_ns);

  // Submits a Tick whose header flags tell the engine that the session has cancel on disconnect.
  // Returns false if the ring is full.
  [[nodiscard]] bool SubmitGuard(const Origin& origin, std::int64_t received_ns);
  // Submits the CancelAll of a session's cancel on disconnect. Returns false if the ring is full.
  [[nodiscard]] bool SubmitDisconnectCancel(const Origin& origin, std::int64_t received_ns);

  // Submits a query whose QueryEnd has the account's last private sequence. False: ring full.
  [[nodiscard]] bool SubmitSequenceQuery(const Origin& origin, std::int64_t received_ns);

 private:
  // After this many messages the readers are woken immediately, not at the end of the iteration.
  static constexpr int kMaxUnsignalled = 32;
  // With more commands it is faster to let the sequencer sync while this loop serves its sockets.
  static constexpr int kMaxOnFastPath = 16;

  void StampHeader(std::span<std::byte> message, const Origin& origin, std::int64_t received_ns);
  // Both return a sub-account's main account, and 0 for any other account.
  [[nodiscard]] std::uint32_t OwnerOf(AccountId account) const;
  [[nodiscard]] std::uint32_t OwnerOfSender(AccountId sender);
  [[nodiscard]] bool Write(IngressRing& ring, std::span<const std::byte> message);
  [[nodiscard]] bool WouldTakeReserve(std::span<const std::byte> command,
                                      const Origin& origin) const;
  void EndIteration();
  void WakeReaders();

  IngressRing& commands_;
  IngressRing& queries_;
  NodeId node_;
  AfterIteration after_iteration_;
  const KeyStore* keys_;
  CustomerShares* shares_ = nullptr;
  // A cache, so that a command takes no lock.
  struct KnownOwner {
    AccountId account;
    std::uint32_t owner = 0;
  };
  std::array<KnownOwner, 1'024> owners_{};
  std::function<bool()> fast_path_;
  int unsignalled_commands_ = 0;
  int unsignalled_queries_ = 0;
  bool wakeup_scheduled_ = false;
};

}  // namespace lockstep
