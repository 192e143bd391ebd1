#include "auth/key_table.h"

#include <sodium.h>

#include "base/assert.h"

namespace lockstep {

KeyTable::KeyTable() { LOCKSTEP_ASSERT(sodium_init() >= 0); }

std::shared_ptr<const KeyRecord> KeyTable::Find(std::string_view api_key) const {
  if (api_key.size() > kMaxApiKeyBytes) {
    return nullptr;
  }
  const Name name = KeyMap::NameOf(api_key);
  const Shard& shard = ShardOf(name);
  const std::lock_guard lock(shard.mutex);
  return shard.records.Find(name);
}

void KeyTable::Put(std::string_view api_key, std::shared_ptr<const KeyRecord> record) {
  const Name name = KeyMap::NameOf(api_key);
  if (record->expires_ns != KeyRecord::kNever) {
    expiries_.emplace(record->expires_ns, name);
  }
  Shard& shard = ShardOf(name);
  {
    const std::lock_guard lock(shard.mutex);
    // `record` now holds the previous record, which is released after the lock.
    record = shard.records.Put(name, std::move(record));
  }
  size_ += record == nullptr ? 1 : 0;
  ++generation_;
}

void KeyTable::Erase(std::string_view api_key) {
  const Name name = KeyMap::NameOf(api_key);
  Shard& shard = ShardOf(name);
  const std::lock_guard lock(shard.mutex);
  if (shard.records.Erase(name) != nullptr) {
    --size_;
    ++generation_;
  }
}

void KeyTable::Expire(std::int64_t wall_ns) {
  for (; !expiries_.empty() && expiries_.top().first <= wall_ns; expiries_.pop()) {
    const Name name = expiries_.top().second;
    Shard& shard = ShardOf(name);
    const std::lock_guard lock(shard.mutex);
    const auto found = shard.records.Find(name);
    if (found != nullptr && found->expires_ns <= wall_ns) {
      shard.records.Erase(name);
      --size_;
      ++generation_;
    }
  }
}

void KeyTable::Replace(KeyTable& other) {
  for (std::size_t i = 0; i < kShards; ++i) {
    const std::scoped_lock lock(shards_[i].mutex, other.shards_[i].mutex);
    shards_[i].records.Swap(other.shards_[i].records);
  }
  expiries_.swap(other.expiries_);
  size_ = other.size_.exchange(size_);
  ++generation_;
}

void KeyTable::Clear() {
  KeyTable nothing;
  Replace(nothing);
}

}  // namespace lockstep
