// An engine with small pools and small limits of work, which takes commands as text and counts the
// work of each entry.
#pragma once

#include <fmt/format.h>

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "engine/config/engine_limits.h"
#include "engine/dispatcher.h"
#include "testing/support/recording_sink.h"

namespace lockstep::testing {

class SmallMarket {
 public:
  using Events = std::vector<std::vector<std::byte>>;

  // Spot symbols have the ids 1 to 24, and contracts 25 to 28. All trade around 100 ticks.
  static constexpr int kSpotSymbols = 24;
  static constexpr int kFirstContract = 25;
  static constexpr int kContracts = 4;
  static constexpr int kLastContract = kFirstContract + kContracts - 1;
  static constexpr std::int64_t kIndex = 100'00000000;
  static constexpr std::uint32_t kMaxFills = 40;
  static constexpr std::uint32_t kMaxCancels = 20;
  static constexpr std::uint32_t kMaxStops = 60;
  static constexpr std::uint32_t kMaxReducing = 20;

  explicit SmallMarket(std::uint32_t omitted_fair_limits = 0);

  // Applies the commands as one entry.
  Events Apply(const std::vector<std::string>& lines);
  template <class... Values>
  Events Send(fmt::format_string<Values...> line, Values&&... values) {
    return Apply({fmt::format(line, std::forward<Values>(values)...)});
  }
  Events Query(const std::string& fields);
  Events ApplyHaltingEntry();
  // The next entries come from another process.
  void ChangeWriter() { ++boot_id_; }
  // Logs ticks for as long as the engine has work left.
  Events Drain();
  // Posts the index prices, and begins the next second. `last_index`: of the last contract.
  Events NextSecond(std::int64_t last_index = kIndex);
  // Pays into the spot and futures wallets of a registered account. `owner`: 0 for a main account.
  Events Fund(std::uint64_t account, std::uint64_t owner = 0);
  // Audits the state, and replaces it with its snapshot.
  void Reload();

  // A number that no request, deposit or price has had.
  std::uint64_t Serial() { return ++serial_; }
  [[nodiscard]] bool HasWork() const { return engine_.NextDeadlineNs() <= now_ns_; }
  [[nodiscard]] const EngineState& state() { return engine_.parts().state; }
  // The most events of one entry so far.
  [[nodiscard]] std::size_t max_events() const { return max_events_; }

 private:
  RecordingSink sink_;
  Dispatcher engine_;
  std::int64_t position_ = 0;
  std::int64_t now_ns_ = 1'000'000'000;
  std::uint64_t serial_ = 0;
  std::uint64_t boot_id_ = 0;
  std::size_t max_events_ = 0;
};

// How many events agree with the line, which names only the fields that matter.
[[nodiscard]] std::size_t Count(const SmallMarket::Events& events, std::string_view line);
// The text of the first event that refuses a command; empty if there is none.
[[nodiscard]] std::string RefusalIn(const SmallMarket::Events& events);

}  // namespace lockstep::testing
