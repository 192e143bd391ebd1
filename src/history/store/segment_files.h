// The files that hold the closed orders of a busy exchange. Each large write appends one segment: its
// blocks of closed orders, in key order. RocksDB stores only a small reference to each block, so no
// compaction ever copies an order.
//
// The store lists each file in RocksDB, in the same atomic write as the references. A segment is
// synced before that write.
// Half-failure: a crash may leave unlisted bytes or an unlisted file, to which nothing refers. Open
// removes such a file, and no process appends to a file that an earlier one has written.
// Threads: any thread may call CopyTo, unless Open or Remove is running. One thread calls the rest.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "base/os/posix_file.h"
#include "base/status.h"

namespace lockstep {

// The value that RocksDB stores for a block that is in a segment.
struct BlockReference {
  static constexpr std::uint32_t kVersion = 2;  // a block begins with 1

  std::uint32_t version = kVersion;
  std::uint32_t file = 0;
  std::uint32_t offset = 0;
  std::uint32_t bytes = 0;
  std::uint32_t checksum = 0;
  std::uint32_t time_seconds = 0;  // engine time of the write, rounded up

  // Empty if the row's value is something else.
  [[nodiscard]] static std::optional<BlockReference> In(std::string_view value);
};

class SegmentFiles {
 public:
  struct Listing {
    std::int64_t bytes = 0;      // 0: the file has expired, and only its number stays reserved
    std::int64_t newest_ns = 0;  // engine time of its last segment
  };
  using Catalog = std::map<std::uint32_t, Listing>;  // by file number
  struct Segment {
    std::uint32_t file = 0;
    std::uint32_t offset = 0;
    Listing listing;  // of the file, with this segment
  };

  // A file takes segments for at most `max_age_ns` of engine time, because it expires as a whole.
  SegmentFiles(std::string directory, std::int64_t max_age_ns)
      : directory_(std::move(directory)), max_age_ns_(max_age_ns) {}

  // Replaces the catalog.
  void Open(Catalog catalog);
  // Removes the unlisted files. kCorruption: a listed file is missing or too short.
  [[nodiscard]] Status Recover() const;
  [[nodiscard]] const Catalog& catalog() const { return catalog_; }

  // Appends and syncs the bytes. Until Commit, the next call may overwrite them.
  [[nodiscard]] Result<Segment> Append(std::string_view bytes, std::int64_t time_ns);
  // Call once the store has listed the segment.
  void Commit(const Segment& segment) { catalog_[segment.file] = segment.listing; }
  // Call once the store no longer lists the file, or lists it as empty.
  [[nodiscard]] Status Remove(std::uint32_t file);

  // Returns false if the block has expired. kCorruption: it is damaged.
  [[nodiscard]] Result<bool> Read(const BlockReference& reference, std::string& block) const;
  // Links all files into `directory`, or copies them. They do not change from then on.
  [[nodiscard]] Status CopyTo(const std::string& directory) const;

 private:
  [[nodiscard]] std::string PathOf(std::uint32_t file) const;

  const std::string directory_;
  const std::int64_t max_age_ns_;
  Catalog catalog_;
  mutable std::map<std::uint32_t, FileDescriptor> readers_;
  std::uint32_t newest_ = 0;       // the highest number that was used
  std::int64_t began_ns_ = 0;      // engine time of the newest file's first segment
  mutable std::mutex mutex_;       // guards writer_
  mutable FileDescriptor writer_;  // of the newest file; closed: the next segment begins a file
};

}  // namespace lockstep
