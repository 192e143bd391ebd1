// The reference workload of docs/reference/benchmarks.md: many accounts cancel and replace resting
// orders.
//
// Use: CreateKeys before the exchange starts, then OpenMarket, Connect and FillBooks.
// Errors: kIoError if a session ends or is redirected. Call Connect again to go on.
// Threads: one.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <memory>
#include <random>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/clock.h"
#include "base/histogram.h"
#include "base/os/posix_file.h"
#include "base/status.h"
#include "client/command_builder.h"
#include "client/credentials.h"
#include "client/sbe_client.h"

namespace lockstep {

class ReferenceLoad {
 public:
  static constexpr std::size_t kAccounts = 1'000;
  static constexpr std::size_t kBurstCommands = 10;
  // Lines for [limits], because all accounts share one address.
  static constexpr std::string_view kLimits =
      "binary_connections = 4096\nbinary_connections_per_address = 4096\n";

  struct Tally {
    std::uint64_t accepted = 0;
    std::uint64_t rejected = 0;  // mostly cancels of orders that had just been filled
    Histogram round_trip_ns;     // of the bursts, until the last response
  };

  // `is_sequenced`: false gives each request a random id, which the engine must remember.
  explicit ReferenceLoad(std::size_t accounts = kAccounts, bool is_sequenced = true);

  // The busiest symbol comes first.
  [[nodiscard]] static std::vector<std::string> SymbolNames();

  [[nodiscard]] Status CreateKeys(const std::string& key_directory);
  [[nodiscard]] Status OpenMarket(const std::string& address, const Credentials& admin) const;
  // Gives up the commands in flight.
  [[nodiscard]] Status Connect(const std::string& address);
  [[nodiscard]] Status FillBooks();
  // Both return after the last response. Flood sends until the monotonic time `end_ns`.
  [[nodiscard]] Status RunAt(double commands_per_second, double seconds);
  [[nodiscard]] Status Flood(std::int64_t end_ns);
  [[nodiscard]] Tally TakeTally();

  // For RunSchedule, whose messages are bursts.
  [[nodiscard]] Status Send(std::int64_t due_ns);
  [[nodiscard]] Status Receive(int timeout_ms = 0);
  [[nodiscard]] std::uint64_t answered() const { return answered_; }
  [[nodiscard]] int fd() const { return epoll_.get(); }

 private:
  static constexpr std::size_t kOwnSymbols = 5;
  static constexpr std::size_t kRestingOrders = 100;
  using ClientId = std::array<char, 32>;  // all zeros: no order

  struct Request {
    RequestId id;
    std::int64_t due_ns = 0;  // 0: not the last of its burst
  };
  struct Trader {
    std::uint64_t account = 0;
    Credentials key;
    std::array<std::uint32_t, kOwnSymbols> symbols{};
    std::array<ClientId, kRestingOrders> orders{};  // the index decides the symbol
    std::vector<std::size_t> vacant;                // indexes of `orders`
    std::unique_ptr<SbeClient> client;
    CommandBuilder commands;
    std::deque<Request> in_flight;
  };

  [[nodiscard]] std::span<const std::byte> NextCommand(Trader& trader);
  [[nodiscard]] Status ReadAll(Trader& trader);
  void OnResponse(Trader& trader, const RequestId& id, bool is_accepted);
  [[nodiscard]] Status SendAtFullSpeed(std::uint64_t bursts, std::int64_t end_ns);

  const bool is_sequenced_;
  SystemClock clock_;
  std::mt19937_64 random_{std::random_device()()};
  std::vector<Trader> traders_;
  std::size_t next_trader_ = 0;
  FileDescriptor epoll_;
  std::uint64_t answered_ = 0;  // bursts of the current run
  Tally tally_;
};

}  // namespace lockstep
