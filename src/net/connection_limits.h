// Limits a port's connections, in total and per client. An IPv6 address counts as its whole /64,
// because that is what one customer is assigned.
//
// A trusted proxy's connection carries requests from many clients. It is charged to no client until
// it is known to serve only one.
// Lifetime: a Slot releases itself on destruction, and keeps the ConnectionLimits alive until then.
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
  // An IPv4 address, or the /64 prefix of an IPv6 address.
  using ClientKey = std::array<std::byte, 16>;
  enum class Limit : std::uint8_t { kNone, kTotal, kPerAddress };

  class Slot {
   public:
    Slot() = default;
    ~Slot() { Release(); }
    Slot(Slot&& other) noexcept = default;
    Slot& operator=(Slot&& other) noexcept {
      Release();
      limits_ = std::move(other.limits_);
      key_ = std::exchange(other.key_, std::nullopt);
      reached_ = other.reached_;
      ticket_ = other.ticket_;
      return *this;
    }
    Slot(const Slot&) = delete;
    Slot& operator=(const Slot&) = delete;

    [[nodiscard]] bool granted() const { return limits_ != nullptr; }
    // The limit that prevented the slot from being granted.
    [[nodiscard]] Limit reached() const { return reached_; }
    // Allows a full port to shut this socket down to admit a new connection
    // (ListenerOptions::evicts). The slot must be released before the socket is closed.
    void AllowEviction(int socket);
    void ForbidEviction();
    void Release() {
      ForbidEviction();
      if (const auto limits = std::exchange(limits_, nullptr)) {
        limits->Return(key_);
      }
    }
    // Charges the connection to `client` (a numeric address), unless it is already charged to one.
    // Returns false if this client has too many connections or the address is invalid.
    [[nodiscard]] bool ChargeTo(std::string_view client);

   private:
    friend class ConnectionLimits;
    explicit Slot(Limit reached) : reached_(reached) {}
    Slot(std::shared_ptr<ConnectionLimits> limits, std::optional<ClientKey> key)
        : limits_(std::move(limits)), key_(key) {}

    std::shared_ptr<ConnectionLimits> limits_;  // null: not granted, or released
    std::optional<ClientKey> key_;              // nullopt: a proxy's connection
    Limit reached_ = Limit::kNone;
    std::uint64_t ticket_ = 0;  // the key in evictable_; 0: none
  };

  ConnectionLimits(std::size_t max_total, std::size_t max_per_address, bool evicts = false)
      : max_total_(max_total), max_per_address_(max_per_address), evicts_(evicts) {}

  // `peer` is a numeric address. The slot is not granted if either limit is reached.
  [[nodiscard]] Slot Acquire(std::string_view peer);
  // The per-address limit does not apply to a proxy.
  [[nodiscard]] Slot AcquireForProxy();

 private:
  [[nodiscard]] static std::optional<ClientKey> ToClientKey(std::string_view address);
  // Returns false if the client is at its limit. Requires the mutex.
  [[nodiscard]] bool Charge(const ClientKey& key);
  void Return(const std::optional<ClientKey>& key);

  const std::size_t max_total_;
  const std::size_t max_per_address_;
  const bool evicts_;
  std::mutex mutex_;
  std::uint64_t last_ticket_ = 0;                     // guarded by the mutex
  std::map<std::uint64_t, int> evictable_;            // guarded by the mutex; sockets, oldest first
  std::size_t total_ = 0;                             // guarded by the mutex
  std::map<ClientKey, std::size_t> count_by_client_;  // guarded by the mutex; no entry is 0
};

using ConnectionSlot = ConnectionLimits::Slot;

}  // namespace lockstep
