// Remembers which order each recent cancel or replace was about. A client may name its order by the
// ClOrdID of such a request before it learns of the request's rejection. No order ever had that id.
//
// Shape: a cache of about the last 500 requests; it never forgets one of the last eight.
// Cost: no allocation.
// Threads: one.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <string_view>

#include "base/limits.h"

namespace lockstep::fix {

class RequestChains {
 public:
  // The oldest known ClOrdID of the order that the request `id` named, or empty. It is valid until
  // the next Add.
  [[nodiscard]] std::string_view FirstIdOf(std::uint32_t symbol, std::string_view id) const {
    const std::size_t key = KeyOf(symbol, id);
    const Bucket& bucket = buckets_[key % buckets_.size()];
    for (std::size_t age = 1; age <= kWays; ++age) {
      if (const std::size_t way = (bucket.added - age) % kWays; bucket.keys[way] == key) {
        return {bucket.first_ids[way].text.data(), bucket.first_ids[way].size};
      }
    }
    return {};
  }

  void Add(std::uint32_t symbol, std::string_view id, std::string_view first_id) {
    Id copy;
    if (first_id.size() > copy.text.size()) {
      return;
    }
    copy.size = static_cast<std::uint8_t>(first_id.copy(copy.text.data(), copy.text.size()));
    const std::size_t key = KeyOf(symbol, id);
    Bucket& bucket = buckets_[key % buckets_.size()];
    const std::size_t way = bucket.added++ % kWays;
    bucket.keys[way] = key;
    bucket.first_ids[way] = copy;
  }

 private:
  static constexpr std::size_t kWays = 8;

  struct Id {
    std::uint8_t size = 0;
    std::array<char, limits::kMaxClientOrderIdBytes> text{};
  };
  struct Bucket {
    std::size_t added = 0;
    std::array<std::size_t, kWays> keys{};
    std::array<Id, kWays> first_ids{};
  };

  static std::size_t KeyOf(std::uint32_t symbol, std::string_view id) {
    return std::hash<std::string_view>()(id) + symbol;
  }

  std::array<Bucket, 64> buckets_{};
};

}  // namespace lockstep::fix
