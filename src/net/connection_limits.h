// How many connections a port has, in all and for each client. An IPv6 address counts together with
// its whole /64, because that is what one customer gets.
//
// The connection of a trusted proxy carries requests of many clients. It counts for no client until
// it is known to serve a single one.
// Lifetime: a place is given back when its object ends, which may be after the ConnectionLimits.
// Threads: any.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <string_view>
#include <utility>

namespace lockstep {

class ConnectionLimits : public std::enable_shared_from_this<ConnectionLimits> {
 public:
  // An IPv4 address, or the first half of an IPv6 address.
  using Customer = std::array<std::byte, 16>;
  enum class Bound : std::uint8_t { kNone, kInAll, kPerAddress };

  class Place {
   public:
    Place() = default;
    ~Place() { GiveBack(); }
    Place(Place&& other) noexcept = default;
    Place& operator=(Place&& other) noexcept {
      GiveBack();
      places_ = std::move(other.places_);
      customer_ = std::exchange(other.customer_, std::nullopt);
      reached_ = other.reached_;
      return *this;
    }
    Place(const Place&) = delete;
    Place& operator=(const Place&) = delete;

    [[nodiscard]] bool granted() const { return places_ != nullptr; }
    // The bound for which the place was not granted.
    [[nodiscard]] Bound reached() const { return reached_; }
    void GiveBack() {
      if (const auto places = std::exchange(places_, nullptr)) {
        places->Return(customer_);
      }
    }
    // Counts the connection for `client` (a numeric address) from now on, if it has counted for no
    // client yet. False: this client has too many connections, or the address is invalid.
    [[nodiscard]] bool CountFor(std::string_view client);

   private:
    friend class ConnectionLimits;
    explicit Place(Bound reached) : reached_(reached) {}
    Place(std::shared_ptr<ConnectionLimits> places, std::optional<Customer> customer)
        : places_(std::move(places)), customer_(customer) {}

    std::shared_ptr<ConnectionLimits> places_;  // null: not granted, or given back
    std::optional<Customer> customer_;          // none: a proxy's connection
    Bound reached_ = Bound::kNone;
  };

  ConnectionLimits(std::size_t max_in_all, std::size_t max_per_address)
      : max_in_all_(max_in_all), max_per_address_(max_per_address) {}

  // `peer`: a numeric address. Not granted when either bound is reached.
  [[nodiscard]] Place Take(std::string_view peer);
  // The bound for one address does not hold for a proxy.
  [[nodiscard]] Place TakeForProxy();

 private:
  [[nodiscard]] static std::optional<Customer> CustomerOf(std::string_view address);
  // False: the customer has as many connections as allowed. Requires the mutex.
  [[nodiscard]] bool Charge(const Customer& customer);
  void Return(const std::optional<Customer>& customer);

  const std::size_t max_in_all_;
  const std::size_t max_per_address_;
  std::mutex mutex_;
  std::size_t taken_ = 0;                     // guarded by the mutex
  std::map<Customer, std::size_t> taken_by_;  // guarded by the mutex; no entry is 0
};

using ConnectionPlace = ConnectionLimits::Place;

}  // namespace lockstep
