// Supplies the OrdStatus of each OrderCancelReject whose order the engine did not find.
//
// A cancel that has lost the race with a fill is answered from the last ended orders, at once. All
// other cases, and all resends, read history.
// Cost: only a read of history allocates.
// Threads: the loop thread.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "base/limits.h"
#include "base/time_units.h"
#include "gateway/fix/durable/pending_read.h"
#include "gateway/fix/session/fix_services.h"
#include "gateway/fix/standard/order_lookup.h"
#include "gateway/fix/standard/order_reports.h"
#include "protocol/sessions.h"

namespace lockstep::fix {

class OrderStates {
 public:
  // Later reports wait behind a history read. After this time, its order states are unavailable.
  static constexpr std::int64_t kMaxReadNs = 5 * kNsPerSecond;
  static constexpr std::size_t kMaxStatesPerRead = 256;

  explicit OrderStates(const Services& services) : services_(services), read_(services) {}

  // Takes each live ExecutionReport, when it is written.
  void OnReport(std::span<const std::byte> event);

  // Call with any event. Returns true if its message needs an order state that is not known yet,
  // and adds the event to the next Read.
  bool Lacks(std::span<const std::byte> event, bool is_live);
  // Reads at least the first of the missing states from history, then calls `done`.
  void Read(std::function<void()> done);
  // Requires that Lacks is false for the event.
  [[nodiscard]] OrderState Take(const SessionEvent& event);

  void OnTick();
  // Drops the read and all states from history.
  void Cancel();

 private:
  struct EndedOrder {
    std::uint64_t order_id = 0;  // 0: a replace has given up the client id, and its order goes on
    std::uint32_t symbol = 0;
    std::uint8_t status = 0;
    std::uint8_t client_id_size = 0;
    std::array<char, limits::kMaxClientOrderIdBytes> client_id{};
  };
  using MessageId = std::pair<std::uint64_t, std::uint64_t>;  // the stream and the number
  struct Question {
    MessageId message;
    std::int64_t time_ns;
    OrderName name;
  };

  [[nodiscard]] std::optional<OrderState> FindRecent(const SessionEvent& event) const;
  void FinishRead(const std::vector<OrderState>& states);

  const Services& services_;
  std::array<EndedOrder, 256> ended_{};
  std::size_t ended_count_ = 0;

  std::vector<Question> questions_;
  std::map<MessageId, OrderState> from_history_;
  PendingRead read_;
  std::function<void()> on_read_;  // set during a read
  std::int64_t position_ = 0;
  std::int64_t deadline_ns_ = 0;
};

}  // namespace lockstep::fix
