// Builds complete HTTP requests of equal size, each a distinct signed order.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "base/status.h"
#include "client/credentials.h"

namespace lockstep {

// The requests alternate between two accounts. One sells and the other buys the same quantity at
// the same price, then they swap sides. So every order is accepted, and neither the book nor the
// balances grow.
class SignedOrders {
 public:
  SignedOrders(std::string host, const KeysFile& keys) : host_(std::move(host)), keys_(keys) {}

  // Returns `count` more requests, concatenated. They must be sent within a minute.
  [[nodiscard]] std::string Make(std::uint64_t count);
  // Writes `count` more requests to a file. kIoError: the write failed.
  Status Write(const std::string& path, std::uint64_t count);
  // The size of each request; 0 until the first is built.
  [[nodiscard]] std::size_t request_bytes() const { return request_bytes_; }

 private:
  std::string host_;
  KeysFile keys_;
  std::uint64_t created_ = 0;
  std::size_t request_bytes_ = 0;
};

}  // namespace lockstep
