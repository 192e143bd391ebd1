// Buffers events between the thread that reads the ring and the thread that stores them: in memory
// up to a limit, then in a spool file. Events come out in order.
//
// Shape: blocks of events, built by AppendToBlock. A log entry may span several blocks. Push never
// waits for the reader.
// Half-failure: if the spool rejects a block, Push returns the reason and rejects all later blocks,
// which would follow a gap. Blocks accepted earlier can still be read.
// Threads: one thread calls Push and one calls Pop. Any thread may call the other methods.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <mutex>
#include <span>
#include <string>
#include <vector>

#include "base/status.h"
#include "history/spool_file.h"

namespace lockstep {

struct BacklogOptions {
  std::size_t memory_bytes = std::size_t{32} << 20U;
  std::int64_t spool_limit_bytes = std::int64_t{64} << 30U;
  // Disk space that the spool leaves free, because the log needs it more.
  std::int64_t spool_reserve_bytes = std::int64_t{1} << 30U;
};

class Backlog {
 public:
  Backlog(std::string spool_path, const BacklogOptions& options);

  [[nodiscard]] Status Open() { return spool_.Create(); }

  [[nodiscard]] Status Push(std::vector<std::byte> block);
  // Returns false if no block is available. An error means that the spool is unreadable, and this
  // process loses all later events.
  [[nodiscard]] Result<bool> Pop(std::vector<std::byte>& block);

  // Whether Pop would find nothing now.
  [[nodiscard]] bool Empty() const;
  // The pushing thread counts the commands that caused the events, as a total since startup.
  void CountCommands(std::uint64_t commands) { commands_ += commands; }
  [[nodiscard]] std::uint64_t commands() const { return commands_.load(); }
  [[nodiscard]] std::size_t memory_bytes() const { return memory_bytes_.load(); }
  [[nodiscard]] std::int64_t spool_bytes() const { return spool_bytes_.load(); }
  // Total since startup, measured after packing.
  [[nodiscard]] std::uint64_t spooled_bytes() const { return spooled_bytes_.load(); }

 private:
  [[nodiscard]] Status PushToSpool(std::span<const std::byte> block);
  std::span<const std::byte> PackForSpool(std::span<const std::byte> block);
  [[nodiscard]] Status ReadFromSpool(std::vector<std::byte>& block);

  const std::size_t limit_bytes_;
  SpoolFile spool_;
  std::vector<std::byte> packed_;       // used only by the thread that pushes
  std::vector<std::byte> packed_read_;  // used only by the thread that pops
  mutable std::mutex mutex_;
  std::deque<std::vector<std::byte>> blocks_;
  bool spooling_ = false;        // new blocks go to the spool until it is drained
  bool appending_ = false;       // the pushing thread is writing to the spool
  std::int64_t spool_end_ = 0;   // end of the appended blocks
  std::int64_t spool_read_ = 0;  // end of the blocks that have been read
  Status failure_;               // the error of Push; permanent
  std::atomic<std::size_t> memory_bytes_{0};
  std::atomic<std::int64_t> spool_bytes_{0};
  std::atomic<std::uint64_t> spooled_bytes_{0};
  std::atomic<std::uint64_t> commands_{0};
};

// Adds one event to a block: its length (uint32), 4 zero bytes, and its bytes padded to 8.
void AppendToBlock(std::vector<std::byte>& block, std::span<const std::byte> event);

// Returns the event at `offset` and advances `offset` past it. Returns an empty span at the end of
// the block.
[[nodiscard]] std::span<const std::byte> NextInBlock(std::span<const std::byte> block,
                                                     std::size_t& offset);

}  // namespace lockstep
