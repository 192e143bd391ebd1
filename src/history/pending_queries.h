// Queries that wait until history has reached their log position.
//
// Threads: any.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <utility>

#include "history/api/history.h"

namespace lockstep {

class PendingQueries {
 public:
  using Callback = std::function<void(const HistoryView&)>;
  struct Waiting {
    std::int64_t log_position;
    Callback query;
  };

  // Returns false, leaving `query` untouched, once the queue is closed.
  bool Add(std::int64_t log_position, Callback& query) {
    const std::lock_guard lock(mutex_);
    if (!closed_) {
      waiting_.emplace(log_position, std::move(query));
    }
    return !closed_;
  }

  // Removes the query with the lowest log position, if that is at most `log_position`.
  std::optional<Waiting> Take(std::int64_t log_position) {
    const std::lock_guard lock(mutex_);
    if (waiting_.empty() || waiting_.begin()->first > log_position) {
      return std::nullopt;
    }
    auto node = waiting_.extract(waiting_.begin());
    return Waiting{node.key(), std::move(node.mapped())};
  }

  [[nodiscard]] bool HasUpTo(std::int64_t log_position) const {
    const std::lock_guard lock(mutex_);
    return !waiting_.empty() && waiting_.begin()->first <= log_position;
  }
  // Whether a query is waiting above `after` and at or below `up_to`.
  [[nodiscard]] bool HasBetween(std::int64_t after, std::int64_t up_to) const {
    const std::lock_guard lock(mutex_);
    const auto first = waiting_.upper_bound(after);
    return first != waiting_.end() && first->first <= up_to;
  }
  [[nodiscard]] std::size_t size() const {
    const std::lock_guard lock(mutex_);
    return waiting_.size();
  }

  // Returns true if no query is pending; Add then rejects all further queries.
  bool CloseIfEmpty() {
    const std::lock_guard lock(mutex_);
    closed_ = waiting_.empty();
    return closed_;
  }

 private:
  mutable std::mutex mutex_;
  std::multimap<std::int64_t, Callback> waiting_;
  bool closed_ = false;
};

}  // namespace lockstep
