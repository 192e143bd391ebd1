// How much a customer may write in a day while the data disk is low. A share is a fraction of the
// space that is free now, so any number of customers together stop short of the reserve.
//
// Threads: any.
#pragma once

#include <atomic>
#include <cstdint>
#include <string>

namespace lockstep {

class DiskBudget {
 public:
  // The estimated bytes, in log and history, of a command, one side of a fill or a status report.
  static constexpr std::uint64_t kRecordBytes = 512;

  // With a reserve of 0, the disk is never low.
  explicit DiskBudget(std::uint64_t reserve_mib) : reserve_bytes_(reserve_mib << 20U) {}

  // Reads the free space of the directory's disk. An error keeps the last value.
  void Measure(const std::string& directory);
  void SetFreeBytes(std::uint64_t bytes);

  [[nodiscard]] bool is_low() const { return free_bytes_.load() < kLowReserves * reserve_bytes_; }
  [[nodiscard]] bool is_at_reserve() const { return free_bytes_.load() <= reserve_bytes_; }
  // Identifies the current shortage. It stays the same only while the disk stays at the reserve.
  [[nodiscard]] std::uint64_t shortage() const { return shortage_.load(); }
  // How many commands a customer may waste in one shortage: see ReserveUse.
  [[nodiscard]] std::uint64_t WasteAllowance() const;
  // A customer's bytes per day for the ordinary lane. `factor` is a market maker's multiplier.
  [[nodiscard]] std::uint64_t OrdinaryShare(std::uint64_t factor = 1) const;
  // The bytes per day for cancels and closing orders, which may use the reserve.
  [[nodiscard]] std::uint64_t UrgentShare(std::uint64_t factor = 1) const;

 private:
  static constexpr std::uint64_t kLowReserves = 8;

  const std::uint64_t reserve_bytes_;
  std::atomic<std::uint64_t> free_bytes_{UINT64_MAX};
  std::atomic<std::uint64_t> shortage_{0};
};

// The bytes written in the current UTC day. A concurrent Add at midnight may be lost.
class DailyBytes {
 public:
  void Add(std::uint64_t bytes, std::int64_t wall_ns);
  [[nodiscard]] std::uint64_t Get(std::int64_t wall_ns) const;

 private:
  std::atomic<std::int64_t> day_{0};
  std::atomic<std::uint64_t> bytes_{0};
};

}  // namespace lockstep
