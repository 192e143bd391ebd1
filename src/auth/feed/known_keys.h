// Everything that a gateway has received from the Auth service's feed: API keys, and the data that
// verifies tokens.
//
// Threads: as for KeyStore; one thread at a time may make changes.
#pragma once

#include <cstddef>
#include <cstdint>

#include "auth/feed/key_change.h"
#include "auth/key_store.h"
#include "auth/key_table.h"
#include "auth/token_table.h"

namespace lockstep {

class KnownKeys {
 public:
  KnownKeys() = default;
  KnownKeys(const KnownKeys&) = delete;
  KnownKeys& operator=(const KnownKeys&) = delete;

  [[nodiscard]] const KeyStore& all() const { return all_; }
  [[nodiscard]] std::size_t key_count() const { return keys_.size(); }

  void Apply(const KeyChange& change);
  // Removes everything that has expired by `wall_ns`.
  void Expire(std::int64_t wall_ns);
  // Takes over the contents of `other`, which are undefined afterwards.
  void Replace(KnownKeys& other);
  void Clear();

 private:
  KeyTable keys_;
  TokenTable tokens_;
  const LayeredKeyStore all_{keys_, tokens_};
};

}  // namespace lockstep
