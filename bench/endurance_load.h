// The load of `lockstep bench endurance`: a client that always has the same number of commands in
// flight, and proves that each was executed exactly once.
//
// Orders rest far from the market, and the next command cancels each. The proof:
//
// - Each executed command has one numbered event, so the account's numbers grow by the number of
//   commands.
// - Some commands are sent again after their answer. They must get their first result.
//
// Threads: it has its own thread. The thread that created it calls the public methods.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <thread>
#include <vector>

#include "base/clock.h"
#include "base/strong_id.h"
#include "client/cluster_client.h"
#include "client/command_builder.h"
#include "client/credentials.h"

namespace lockstep {

class EnduranceLoad {
 public:
  EnduranceLoad(const std::vector<std::string>& addresses, const Credentials& credentials,
                std::size_t in_flight);
  ~EnduranceLoad();
  EnduranceLoad(const EnduranceLoad&) = delete;
  EnduranceLoad& operator=(const EnduranceLoad&) = delete;

  // The market exists, and the load has begun.
  [[nodiscard]] bool has_begun() const { return executed_.load() != 0; }
  [[nodiscard]] std::uint64_t executed() const { return executed_.load(); }
  // Finish will return a fault.
  [[nodiscard]] bool has_failed() const { return has_failed_.load(); }
  [[nodiscard]] std::uint64_t repeated() const { return repeated_.load(); }
  // The longest time without an answer since the last call.
  [[nodiscard]] std::int64_t TakeLongestSilenceNs() { return longest_silence_ns_.exchange(0); }

  // Waits until everything is answered, and ends the thread. Returns what was wrong; empty: nothing.
  [[nodiscard]] std::string Finish();

 private:
  // A command that is sent again after its answer.
  struct Repetition {
    RequestId id;
    std::vector<std::byte> command;
    std::uint64_t order_id = 0;  // of its first result; 0: it is not answered yet
  };

  void Run();
  // Sends one command and waits for its outcome.
  Outcome Ask(std::span<const std::byte> command);
  // Waits until the exchange accepts orders.
  void AwaitMarket();
  // The number of the account's newest event.
  [[nodiscard]] std::uint64_t LastNumber();
  void SubmitNext();
  void TakeOutcome(const RequestId& id, Outcome outcome, std::span<const std::byte> message);
  void NoteTime();
  void CompareResult(const Repetition& repetition, Outcome outcome,
                     std::span<const std::byte> message);
  void Fail(const std::string& fault);

  const std::size_t in_flight_;
  SystemClock clock_;
  CommandBuilder commands_;
  ClusterClient client_;
  std::uint64_t submitted_ = 0;
  std::optional<Outcome> asked_;  // of Ask
  std::uint64_t last_number_ = 0;
  std::vector<Repetition> repetitions_;
  std::int64_t last_response_ns_ = 0;
  std::string fault_;
  std::atomic<bool> has_failed_{false};
  std::atomic<std::uint64_t> executed_{0};
  std::atomic<std::uint64_t> repeated_{0};
  std::atomic<std::int64_t> longest_silence_ns_{0};
  std::atomic<bool> stopping_{false};
  std::thread thread_;
};

}  // namespace lockstep
