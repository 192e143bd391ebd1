// All API keys in a gateway's memory. They change one at a time while other threads look them up.
//
// Shape: 64 shards (key_map.h), each with its own lock, held for one lookup or one change. A
// 128-bit hash stands for a key's name (KeyMap::NameOf).
// Cost: about 200 bytes per key. A shard that doubles its size blocks its lookups meanwhile.
// Threads: any thread may call any method, but only one at a time may make changes.
#pragma once

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <queue>
#include <string_view>
#include <utility>
#include <vector>

#include "auth/key_map.h"
#include "auth/key_store.h"

namespace lockstep {

class KeyTable final : public KeyStore {
 public:
  KeyTable();

  // Does not find expired keys.
  [[nodiscard]] std::shared_ptr<const KeyRecord> Find(std::string_view api_key) const override;
  [[nodiscard]] std::uint64_t generation() const override { return generation_.load(); }
  [[nodiscard]] std::size_t size() const { return size_.load(); }

  // Adds a key or replaces its record.
  void Put(std::string_view api_key, std::shared_ptr<const KeyRecord> record);
  void Erase(std::string_view api_key);
  void Expire(std::int64_t wall_ns);
  // Takes over the contents of `other`, which are undefined afterwards.
  void Replace(KeyTable& other);
  void Clear();

 private:
  using Name = KeyMap::Name;
  struct Shard {
    mutable std::mutex mutex;
    KeyMap records;
  };
  using Expiry = std::pair<std::int64_t, Name>;

  static constexpr std::size_t kShards = 64;

  [[nodiscard]] Shard& ShardOf(const Name& name) { return shards_[name.high % kShards]; }
  [[nodiscard]] const Shard& ShardOf(const Name& name) const {
    return shards_[name.high % kShards];
  }

  std::array<Shard, kShards> shards_;
  std::atomic<std::uint64_t> generation_{0};
  std::atomic<std::size_t> size_{0};
  // Earliest expiry first. An entry is stale if its key has changed since.
  std::priority_queue<Expiry, std::vector<Expiry>, std::greater<>> expiries_;
};

}  // namespace lockstep
