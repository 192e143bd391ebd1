#include "services/auth/store_share.h"

#include "gateway/customer_address.h"

namespace lockstep {

std::optional<std::uint32_t> StoreShare::CountWrite(std::string_view address, bool is_urgent,
                                                    std::int64_t wall_ns) {
  constexpr std::uint64_t kWriteBytes = 4'096;
  constexpr std::uint64_t kAddressOneIn = 16;
  constexpr std::uint64_t kUrgentPerDay = 128;  // enough to revoke all keys and sessions of a user
  disk_.Measure(directory_);
  if (!disk_.is_low()) {
    return std::nullopt;
  }
  const std::string key = CustomerKey(address);
  const std::uint64_t share = disk_.OrdinaryShare();
  const std::lock_guard lock(mutex_);
  std::uint64_t& own = bytes_by_address_.At(key, wall_ns);
  if (bytes_.Get(wall_ns) < share && own < share / kAddressOneIn) {
    bytes_.Add(kWriteBytes, wall_ns);
    own += kWriteBytes;
  } else if (!is_urgent || ++urgent_by_address_.At(key, wall_ns) > kUrgentPerDay) {
    return SecondsLeftOf(kNsPerDay, wall_ns);
  }
  return std::nullopt;
}

}  // namespace lockstep
