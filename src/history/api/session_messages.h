// The FIX gateway's interface to the stored messages of durable sessions, for a resend.
// HistoryRecorder implements it.
//
// Every outgoing number of a stream belongs to one event (protocol/sessions.h): a SessionEvent of the
// stream, or an ExecutionReport or BalanceUpdate of its account. History returns these events as the
// engine wrote them, for at least kSessionRetentionSeconds.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <span>
#include <string_view>
#include <vector>

#include "base/status.h"
#include "base/strong_id.h"

namespace lockstep {

struct SessionWindowQuery {
  AccountId account;
  std::uint64_t stream = 0;
  // Both are inclusive. The engine must have assigned `last` by the query's log position.
  std::uint64_t first = 1;
  std::uint64_t last = 0;
  // The window ends with the event that reaches this size.
  std::size_t max_bytes = 262'144;
};

// The events of consecutive numbers. Event i has the number `first` + i of the query.
class SessionWindow {
 public:
  void Reserve(std::size_t bytes) { bytes_.reserve(bytes); }
  void Add(std::span<const std::byte> event) {
    bytes_.insert(bytes_.end(), event.begin(), event.end());
    ends_.push_back(bytes_.size());
  }

  [[nodiscard]] std::size_t size() const { return ends_.size(); }
  [[nodiscard]] bool empty() const { return ends_.empty(); }
  [[nodiscard]] std::size_t bytes() const { return bytes_.size(); }
  // Begins with the SBE message header.
  [[nodiscard]] std::span<const std::byte> operator[](std::size_t index) const {
    return std::span(bytes_).first(ends_[index]).subspan(index == 0 ? 0 : ends_[index - 1]);
  }

 private:
  std::vector<std::byte> bytes_;
  std::vector<std::size_t> ends_;
};

class SessionHistory {
 public:
  using WindowHandler = std::function<void(Result<SessionWindow>)>;

  virtual ~SessionHistory() = default;

  // Calls `done` exactly once, when history has stored `log_position` or cannot get there. The window
  // may end before `last`, but is empty only if `first` is above `last`.
  // Errors: kNotFound if the message `first` is gone, because it has expired or history has a gap.
  // After any other error, a later attempt or another node may succeed.
  // Threads: any. `done` runs on the history thread, or on the caller's once history has stopped.
  virtual void ReadSessionWindow(std::int64_t log_position, const SessionWindowQuery& query,
                                 WindowHandler done) = 0;

  // Tells whether an order of the account in the symbol has ever had this client order id. Unlike
  // HistoryView::OrderByClientId, it also knows an id that a replace or an amend has since changed.
  // `done` runs as above. After an error, a later attempt may succeed.
  virtual void WasClientIdUsed(std::int64_t log_position, AccountId account, SymbolId symbol,
                               std::string_view client_order_id,
                               std::function<void(Result<bool>)> done) = 0;
};

}  // namespace lockstep
