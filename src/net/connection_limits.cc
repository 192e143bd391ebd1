#include "net/connection_limits.h"

#include <sys/socket.h>

#include <algorithm>

#include "net/address_list.h"

namespace lockstep {

std::optional<ConnectionLimits::ClientKey> ConnectionLimits::ToClientKey(std::string_view address) {
  const auto range = ParseAddressRange(address);
  if (!range) {
    return std::nullopt;
  }
  constexpr ClientKey kMappedIpv4 = {std::byte{0}, std::byte{0}, std::byte{0},   std::byte{0},
                                     std::byte{0}, std::byte{0}, std::byte{0},   std::byte{0},
                                     std::byte{0}, std::byte{0}, std::byte{255}, std::byte{255}};
  constexpr std::size_t kIpv4Bytes = 4;
  ClientKey key = range->address;
  if (!std::equal(key.begin(), key.end() - kIpv4Bytes, kMappedIpv4.begin())) {
    std::fill(key.begin() + key.size() / 2, key.end(), std::byte{0});
  }
  return key;
}

bool ConnectionLimits::Charge(const ClientKey& key) {
  std::size_t& count = count_by_client_[key];
  if (count >= max_per_address_) {
    return false;
  }
  ++count;
  return true;
}

ConnectionLimits::Slot ConnectionLimits::Acquire(std::string_view peer) {
  // accept(2) never returns an unparsable address. All such peers share one count.
  const ClientKey key = ToClientKey(peer).value_or(ClientKey{});
  const std::lock_guard lock(mutex_);
  // An evicted connection counts until its loop has closed it.
  const bool is_full = total_ >= max_total_;
  if (is_full && (evictable_.empty() || total_ / 2 >= max_total_)) {
    return Slot(Limit::kTotal);
  }
  if (!Charge(key)) {
    return Slot(Limit::kPerAddress);
  }
  if (is_full) {
    shutdown(evictable_.begin()->second, SHUT_RDWR);
    evictable_.erase(evictable_.begin());
  }
  ++total_;
  return {shared_from_this(), key};
}

ConnectionLimits::Slot ConnectionLimits::AcquireForProxy() {
  const std::lock_guard lock(mutex_);
  if (total_ >= max_total_) {
    return Slot(Limit::kTotal);
  }
  ++total_;
  return {shared_from_this(), std::nullopt};
}

void ConnectionLimits::Slot::AllowEviction(int socket) {
  if (limits_ != nullptr && limits_->evicts_ && ticket_ == 0) {
    const std::lock_guard lock(limits_->mutex_);
    ticket_ = ++limits_->last_ticket_;
    limits_->evictable_.emplace(ticket_, socket);
  }
}

void ConnectionLimits::Slot::ForbidEviction() {
  if (limits_ != nullptr && ticket_ != 0) {
    const std::lock_guard lock(limits_->mutex_);
    limits_->evictable_.erase(std::exchange(ticket_, 0));
  }
}

bool ConnectionLimits::Slot::ChargeTo(std::string_view client) {
  if (limits_ != nullptr && !key_) {
    if (const auto key = ToClientKey(client)) {
      const std::lock_guard lock(limits_->mutex_);
      if (limits_->Charge(*key)) {
        key_ = key;
      }
    }
  }
  return key_.has_value();
}

void ConnectionLimits::Return(const std::optional<ClientKey>& key) {
  const std::lock_guard lock(mutex_);
  --total_;
  if (!key) {
    return;
  }
  const auto count = count_by_client_.find(*key);
  if (--count->second == 0) {
    count_by_client_.erase(count);
  }
}

}  // namespace lockstep
