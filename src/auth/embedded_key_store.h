// The API keys of one exchange, in a sealed file of its data directory.
//
// Shape: DIR/keys.sealed (sealed_file.h), sealed with DIR/master.key;
// docs/reference/formats/keys.md describes the bytes. In memory, the keys are an immutable table.
// Each change replaces the whole table, so Find only copies one pointer.
// Threads: any thread may call Find and generation; the other methods need one caller at a time.
#pragma once

#include <cstdint>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "auth/api_credentials.h"
#include "auth/crypto/sealed_file.h"
#include "auth/key_store.h"
#include "base/status.h"

namespace lockstep {

struct NamedKey {
  std::string api_key;
  std::shared_ptr<const KeyRecord> record;
};

class EmbeddedKeyStore final : public KeyStore {
 public:
  // Opens or creates the store in `directory`, which must exist. kCorruption: the directory's
  // master key does not decrypt the file.
  static Result<std::unique_ptr<EmbeddedKeyStore>> Open(const std::string& directory);
  ~EmbeddedKeyStore() override;

  [[nodiscard]] std::shared_ptr<const KeyRecord> Find(std::string_view api_key) const override;
  [[nodiscard]] std::uint64_t generation() const override;

  // Creates an enabled key with random credentials. The key is on disk when this returns. An error
  // changes nothing.
  Result<ApiCredentials> Create(AccountId account, std::uint32_t permissions);

  // kNotFound: unknown key. An error changes nothing.
  [[nodiscard]] Status SetEnabled(std::string_view api_key, bool enabled);

  // Returns the oldest enabled key with all of these permissions, for this process's own requests.
  [[nodiscard]] std::optional<NamedKey> FindWith(std::uint32_t permissions) const;

  // Disabled keys count too.
  [[nodiscard]] bool HasKeyOf(AccountId account) const;

  [[nodiscard]] std::size_t size() const;

  // Reads the file, which another process may have changed since Open. An error changes nothing.
  [[nodiscard]] Status Load();

 private:
  struct Entry;
  struct Table;

  EmbeddedKeyStore(std::string path, MasterKey key);
  [[nodiscard]] Status Replace(std::vector<Entry> entries);
  [[nodiscard]] std::shared_ptr<const Table> Snapshot() const;

  std::string path_;
  MasterKey key_;
  // Held only while one pointer is copied or swapped.
  mutable std::mutex table_mutex_;
  std::shared_ptr<const Table> table_;
};

}  // namespace lockstep
