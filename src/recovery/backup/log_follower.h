// Reads a cluster's committed log from outside the cluster, over the members' HTTP ports.
//
// It reads from a follower if one has new entries, and moves on when a member fails or falls
// behind. The cluster never waits for a reader, but keeps the log that a recent reader still needs.
// Threads: not thread-safe.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "base/status.h"
#include "client/credentials.h"
#include "recovery/backup/log_chunk.h"

namespace lockstep {

class RestClient;

// The first byte of a member's response. A chunk follows, except after kPurged.
enum class LogSender : std::uint8_t {
  kFollower = 0,
  kLastResort = 1,  // the leader, or a node that is not serving
  kPurged = 2,
};

class LogFollower {
 public:
  // `members` are HTTP addresses. The key is a member's or an administrator's. `reader` names this
  // reader to the cluster, in at most 32 characters.
  LogFollower(std::vector<std::string> members, Credentials credentials, std::string reader);
  ~LogFollower();
  LogFollower(const LogFollower&) = delete;
  LogFollower& operator=(const LogFollower&) = delete;

  // Returns the log after `from`, which is 0, the position of an entry or a snapshot, or a chunk's
  // `to`. Tries each member at most once, and does not wait for new entries: if the chunk's `to`
  // has reached its `committed`, pause before the next call. The caller checks the cluster id.
  // If no member supplies it: kNotFound if a majority has purged it, otherwise kUnavailable.
  [[nodiscard]] Result<LogChunk> Read(std::int64_t from);

  // The member that supplied the last chunk.
  [[nodiscard]] const std::string& source() const { return members_[source_]; }

 private:
  [[nodiscard]] Result<LogChunk> ReadFrom(std::size_t member, std::int64_t from, LogSender& kind);
  void ChooseNext(LogSender kind, bool has_progress);
  void MoveTo(std::size_t member);

  const std::vector<std::string> members_;
  const Credentials credentials_;
  const std::string reader_;
  std::vector<std::unique_ptr<RestClient>> clients_;
  std::size_t source_ = 0;
  std::size_t next_ = 0;
  std::int64_t progress_ns_ = 0;  // when the source was chosen, or last had new entries
  std::int64_t next_search_ns_ = 0;
};

}  // namespace lockstep
