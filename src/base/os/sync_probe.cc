#include "base/os/sync_probe.h"

#include <fcntl.h>
#include <time.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <ctime>
#include <vector>

#include "base/clock.h"
#include "base/os/posix_file.h"

namespace lockstep {
namespace {

constexpr std::int64_t kProbeBytes = 16 << 20;
// The size of a log entry with one command.
constexpr std::size_t kProbeWriteBytes = 256;

}  // namespace

Status MeasureSyncs(const std::string& directory, int writes, Histogram& latency_ns) {
  const std::string path = directory + "/fdatasync-probe";
  LOCKSTEP_ASSIGN_OR_RETURN(auto file, OpenFile(path, O_RDWR | O_CREAT | O_TRUNC));
  const std::vector<std::byte> zeros(static_cast<std::size_t>(kProbeBytes));
  Status status = WriteAt(file.get(), path, zeros, 0);
  if (status.ok()) {
    status = SyncData(file.get(), path);
  }
  const SystemClock clock;
  std::array<std::byte, kProbeWriteBytes> record{};
  for (int i = 0; status.ok() && i < writes; ++i) {
    record[0] = static_cast<std::byte>(i);
    const std::int64_t started_ns = clock.MonotonicNs();
    status = WriteAt(file.get(), path, record, i * static_cast<std::int64_t>(record.size()));
    if (status.ok()) {
      status = SyncData(file.get(), path);
    }
    latency_ns.Record(clock.MonotonicNs() - started_ns);
    const timespec pause = {0, 1'000'000};
    nanosleep(&pause, nullptr);
  }
  const Status removed = RemoveFile(path);
  return status.ok() ? removed : status;
}

}  // namespace lockstep
