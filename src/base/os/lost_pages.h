// Repairs the pages of a file whose writeback has failed.
//
// Linux reports a failed writeback to one sync, and marks the pages clean. They stay readable, and
// later syncs succeed without writing them. So a restarted process would build on data that the next
// reboot takes away. Every store that appends to a file rewrites them before it reads that file.
//
// Once such pages leave the cache, ext4 fails to read them. After the next mount, they are zeros.
//
// Threads: any. Other processes may read the file meanwhile. To write it, they need LockOutRepairs.
// Cost: reads the file from the disk once, except its holes.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "base/os/posix_file.h"
#include "base/status.h"

namespace lockstep {

// What becomes of lost pages that have left the cache.
enum class EvictedPages : std::uint8_t {
  kAreDamage,
  kBecomeZeros,  // for a store that acknowledges only synced data, and accepts a torn tail
};

// Afterwards, all that can be read from the file is durable. A missing file is no error. kIoError:
// the disk still fails, or has failed since the file's last sync; the next call tries again.
// kCorruption: the file syncs but cannot be read, as with a bad sector.
[[nodiscard]] Status RewriteLostPages(const std::string& path,
                                      EvictedPages evicted = EvictedPages::kAreDamage);

// Makes RewriteLostPages wait until the descriptor is closed, so that it cannot overwrite new data with
// what it has read before. Writers do not exclude each other. Either side gives up after a minute,
// with kIoError. A missing file is no error.
[[nodiscard]] Result<FileDescriptor> LockOutRepairs(const std::string& path);

// Writes `bytes` at `end`, the size of the file, and syncs them. If that fails, it tries to truncate
// the file at `end`, so that no reader meets lost pages.
[[nodiscard]] Status AppendAndSync(int fd, const std::string& path, std::string_view bytes,
                                   std::int64_t end);

// kIoError if the kernel has failed to write the file, and no sync has reported that yet. Starts no
// write, and waits for none. A missing file is no error.
[[nodiscard]] Status CheckWriteback(const std::string& path);

}  // namespace lockstep
