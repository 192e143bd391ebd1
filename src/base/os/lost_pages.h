// Rewrites the pages of a file that exist only in the page cache, because their writeback failed.
//
// Linux reports a failed writeback to one sync, and marks the pages clean. They stay readable, and
// later syncs succeed without writing them. So a restarted process would build on data that the next
// reboot takes away. Every store that appends to a file calls this before it reads that file.
//
// Threads: any. Other processes may use the file meanwhile.
// Cost: reads the file from the disk once, except its holes.
#pragma once

#include <string>

#include "base/status.h"

namespace lockstep {

// Afterwards, all that can be read from the file is durable. A missing file is no error. kIoError:
// the disk still fails, or has failed since the file's last sync; the next call tries again.
// kCorruption: the file syncs but cannot be read, as with a bad sector.
[[nodiscard]] Status RewriteLostPages(const std::string& path);

// kIoError if the kernel has failed to write the file, and no sync has reported that yet. Starts no
// write, and waits for none. A missing file is no error.
[[nodiscard]] Status CheckWriteback(const std::string& path);

}  // namespace lockstep
