// The load for `lockstep bench endurance`: a client that keeps a constant number of commands in
// flight, and proves that each executed exactly once.
//
// Each order rests far from the market, and the next command cancels it or, with `trades`, fills it
// with an order of the same account. The proof:
//
// - Each pair of commands produces a fixed number of private events, so the account's private
//   sequence counts the executed commands.
// - Some commands are resent after their response, and must get their original result.
//
// Threads: runs its own thread. Only the creating thread calls the public methods.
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
                std::size_t in_flight, bool trades);
  ~EnduranceLoad();
  EnduranceLoad(const EnduranceLoad&) = delete;
  EnduranceLoad& operator=(const EnduranceLoad&) = delete;

  // True once the market exists and the load has started.
  [[nodiscard]] bool has_started() const { return executed_.load() != 0; }
  [[nodiscard]] std::uint64_t executed() const { return executed_.load(); }
  // True if Finish will return a fault.
  [[nodiscard]] bool has_failed() const { return has_failed_.load(); }
  [[nodiscard]] std::uint64_t repeated() const { return repeated_.load(); }
  // The longest gap between responses since the last call.
  [[nodiscard]] std::int64_t TakeLongestSilenceNs() { return longest_silence_ns_.exchange(0); }

  // Waits for all responses and stops the thread. Returns the first fault, or "" if there is none.
  [[nodiscard]] std::string Finish();

 private:
  // A command that is resent after its response.
  struct Repetition {
    RequestId id;
    std::vector<std::byte> command;
    std::uint64_t order_id = 0;  // from the original result; 0 until that arrives
  };

  void Run();
  // Sends one command and waits for its outcome.
  Outcome SendAndWait(std::span<const std::byte> command);
  // Waits until the exchange accepts orders.
  void AwaitMarket();
  // The private sequence of the account's latest event.
  [[nodiscard]] std::uint64_t QueryLastSequence();
  void SubmitNext();
  void HandleOutcome(const RequestId& id, Outcome outcome, std::span<const std::byte> message);
  void RecordResponseTime();
  void CompareResult(const Repetition& repetition, Outcome outcome,
                     std::span<const std::byte> message);
  void Fail(const std::string& fault);

  const std::size_t in_flight_;
  const bool trades_;
  SystemClock clock_;
  CommandBuilder commands_;
  ClusterClient client_;
  std::uint64_t submitted_ = 0;
  std::optional<Outcome> awaited_outcome_;  // set for SendAndWait
  std::uint64_t last_sequence_ = 0;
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
