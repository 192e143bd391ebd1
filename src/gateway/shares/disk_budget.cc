#include "gateway/shares/disk_budget.h"

#include <algorithm>
#include <filesystem>
#include <system_error>

#include "base/time_units.h"

namespace lockstep {
namespace {

constexpr std::uint64_t kOrdinaryOneIn = 16;
constexpr std::uint64_t kUrgentOneIn = 64;
constexpr std::uint64_t kMaxDiskFactor = kOrdinaryOneIn / 2;

}  // namespace

void DiskBudget::Measure(const std::string& directory) {
  if (reserve_bytes_ == 0) {
    return;
  }
  std::error_code error;
  if (const auto space = std::filesystem::space(directory, error); !error) {
    SetFreeBytes(space.available);
  }
}

void DiskBudget::SetFreeBytes(std::uint64_t bytes) {
  free_bytes_.store(bytes);
  if (!is_at_reserve()) {
    ++shortage_;
  }
}

std::uint64_t DiskBudget::WasteAllowance() const {
  constexpr std::uint64_t kMinCommands = 256;
  const std::uint64_t kept = reserve_bytes_ / 2;
  const std::uint64_t spare = std::max(free_bytes_.load(), kept) - kept;
  return std::max(spare / kUrgentOneIn / kRecordBytes, kMinCommands);
}

std::uint64_t DiskBudget::OrdinaryShare(std::uint64_t factor) const {
  const std::uint64_t spare = std::max(free_bytes_.load(), reserve_bytes_) - reserve_bytes_;
  return spare / kOrdinaryOneIn * std::min(factor, kMaxDiskFactor);
}

std::uint64_t DiskBudget::UrgentShare(std::uint64_t factor) const {
  return free_bytes_.load() / kUrgentOneIn * std::min(factor, kMaxDiskFactor);
}

void DailyBytes::Add(std::uint64_t bytes, std::int64_t wall_ns) {
  if (const std::int64_t day = wall_ns / kNsPerDay; day_.exchange(day) != day) {
    bytes_.store(0);
  }
  bytes_ += bytes;
}

std::uint64_t DailyBytes::Get(std::int64_t wall_ns) const {
  return day_.load() == wall_ns / kNsPerDay ? bytes_.load() : 0;
}

}  // namespace lockstep
