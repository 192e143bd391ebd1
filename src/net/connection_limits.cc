#include "net/connection_limits.h"

#include <algorithm>

#include "net/address_list.h"

namespace lockstep {

std::optional<ConnectionLimits::Customer> ConnectionLimits::CustomerOf(std::string_view address) {
  const auto range = ParseAddressRange(address);
  if (!range) {
    return std::nullopt;
  }
  constexpr Customer kMappedIpv4 = {std::byte{0}, std::byte{0}, std::byte{0},   std::byte{0},
                                    std::byte{0}, std::byte{0}, std::byte{0},   std::byte{0},
                                    std::byte{0}, std::byte{0}, std::byte{255}, std::byte{255}};
  constexpr std::size_t kIpv4Bytes = 4;
  Customer customer = range->address;
  if (!std::equal(customer.begin(), customer.end() - kIpv4Bytes, kMappedIpv4.begin())) {
    std::fill(customer.begin() + customer.size() / 2, customer.end(), std::byte{0});
  }
  return customer;
}

bool ConnectionLimits::Charge(const Customer& customer) {
  std::size_t& taken = taken_by_[customer];
  if (taken >= max_per_address_) {
    return false;
  }
  ++taken;
  return true;
}

ConnectionLimits::Place ConnectionLimits::Take(std::string_view peer) {
  // An address without a parsable form cannot come from accept(2). All such peers count as one.
  const Customer customer = CustomerOf(peer).value_or(Customer{});
  const std::lock_guard lock(mutex_);
  if (taken_ >= max_in_all_) {
    return Place(Bound::kInAll);
  }
  if (!Charge(customer)) {
    return Place(Bound::kPerAddress);
  }
  ++taken_;
  return {shared_from_this(), customer};
}

ConnectionLimits::Place ConnectionLimits::TakeForProxy() {
  const std::lock_guard lock(mutex_);
  if (taken_ >= max_in_all_) {
    return Place(Bound::kInAll);
  }
  ++taken_;
  return {shared_from_this(), std::nullopt};
}

bool ConnectionLimits::Place::CountFor(std::string_view client) {
  if (places_ != nullptr && !customer_) {
    if (const auto customer = CustomerOf(client)) {
      const std::lock_guard lock(places_->mutex_);
      if (places_->Charge(*customer)) {
        customer_ = customer;
      }
    }
  }
  return customer_.has_value();
}

void ConnectionLimits::Return(const std::optional<Customer>& customer) {
  const std::lock_guard lock(mutex_);
  --taken_;
  if (!customer) {
    return;
  }
  const auto taken = taken_by_.find(*customer);
  if (--taken->second == 0) {
    taken_by_.erase(taken);
  }
}

}  // namespace lockstep
