// Copies of a session's unanswered commands, in the order written, so that they can be sent again.
//
// Not every command has a request id, but every event returns its command's receive time. So the
// session gives each command a receive time of its own, the *stamp*.
// Cost: a copy reuses the memory of an earlier one.
// Threads: one gateway's loop.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <list>
#include <span>
#include <vector>

#include "gateway/egress_publisher.h"
#include "gateway/event_headers.h"
#include "protocol/due_work.h"

namespace lockstep {

// Returns the stamp of the command that the event responds to. Returns 0 unless the receiving
// session sent that command, and the event belongs to the command's own log entry.
[[nodiscard]] inline std::int64_t CommandStampOf(const PrivateEvent& event) {
  return event.own && !event.is_query_response && event.command_index != kDueWorkIndex
             ? ReplyHeaderOf(event.message()).receivedNs()
             : 0;
}

template <class Detail>
class CommandCopies {
 public:
  struct Copy : Detail {
    std::int64_t stamp = 0;
    std::vector<std::byte> bytes;
  };

  // Call NextStamp or NoteTime for every command. NoteTime is enough while no copies are kept.
  [[nodiscard]] std::int64_t NextStamp(std::int64_t received_ns) {
    last_stamp_ = std::max(received_ns, last_stamp_ + 1);
    return last_stamp_;
  }
  void NoteTime(std::int64_t received_ns) { last_stamp_ = std::max(received_ns, last_stamp_); }

  // Copies the command that has the last stamp.
  Copy& Add(std::span<const std::byte> command) {
    if (spare_.empty()) {
      spare_.emplace_back();
    }
    copies_.splice(copies_.end(), spare_, spare_.begin());
    Copy& copy = copies_.back();
    copy.stamp = last_stamp_;
    copy.bytes.assign(command.begin(), command.end());
    return copy;
  }

  // Removes the copies before the stamp. Returns the one with the stamp, now the first, or null.
  [[nodiscard]] Copy* SkipTo(std::int64_t stamp) {
    while (!copies_.empty() && copies_.front().stamp < stamp) {
      RemoveFirst();
    }
    return !copies_.empty() && copies_.front().stamp == stamp ? &copies_.front() : nullptr;
  }

  void RemoveFirst() {
    if (spare_.size() >= kMaxSpare) {
      return copies_.pop_front();
    }
    static_cast<Detail&>(copies_.front()) = {};
    spare_.splice(spare_.begin(), copies_, copies_.begin());
  }

  void Clear() { copies_.clear(); }

  [[nodiscard]] const std::list<Copy>& all() const { return copies_; }
  [[nodiscard]] bool empty() const { return copies_.empty(); }

 private:
  static constexpr std::size_t kMaxSpare = 1'024;

  std::list<Copy> copies_;
  std::list<Copy> spare_;
  std::int64_t last_stamp_ = 0;
};

}  // namespace lockstep
