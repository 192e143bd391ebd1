#include "auth/embedded_key_store.h"

#include <sodium.h>
#include <unistd.h>

#include <algorithm>
#include <functional>
#include <unordered_map>
#include <utility>

#include "auth/crypto/plain_bytes.h"
#include "auth/crypto/seal.h"
#include "base/os/data_directory.h"

namespace lockstep {

struct EmbeddedKeyStore::Entry {
  AccountId account;
  std::uint32_t permissions = 0;
  bool enabled = false;
  std::string api_key;
  std::string api_secret;
};

struct EmbeddedKeyStore::Table {
  struct TextHash {
    using is_transparent = void;
    std::size_t operator()(std::string_view text) const {
      return std::hash<std::string_view>{}(text);
    }
  };

  Table(std::vector<Entry> the_entries, std::uint64_t the_generation)
      : entries(std::move(the_entries)), generation(the_generation) {
    records.reserve(entries.size());
    for (const Entry& entry : entries) {
      records.emplace(entry.api_key, std::make_shared<KeyRecord>(entry.account, entry.permissions,
                                                                 entry.enabled, entry.api_secret));
    }
  }
  ~Table() {
    for (Entry& entry : entries) {
      sodium_memzero(entry.api_secret.data(), entry.api_secret.size());
    }
  }
  Table(const Table&) = delete;
  Table& operator=(const Table&) = delete;

  std::vector<Entry> entries;
  std::uint64_t generation;
  std::unordered_map<std::string, std::shared_ptr<const KeyRecord>, TextHash, std::equal_to<>>
      records;
};

EmbeddedKeyStore::EmbeddedKeyStore(std::string path, MasterKey key)
    : path_(std::move(path)),
      key_(std::move(key)),
      table_(std::make_shared<Table>(std::vector<Entry>{}, 0)) {}

EmbeddedKeyStore::~EmbeddedKeyStore() = default;

Result<std::unique_ptr<EmbeddedKeyStore>> EmbeddedKeyStore::Open(const std::string& directory) {
  const std::string path = data_part::kSealedKeys.In(directory);
  // Do not create a master key if the sealed file exists: a new key cannot decrypt it.
  LOCKSTEP_ASSIGN_OR_RETURN(auto key,
                            access(path.c_str(), F_OK) == 0
                                ? MasterKey::Load(data_part::kMasterKey.In(directory))
                                : MasterKey::LoadOrCreate(data_part::kMasterKey.In(directory)));
  std::unique_ptr<EmbeddedKeyStore> store(new EmbeddedKeyStore(path, std::move(key)));
  LOCKSTEP_RETURN_IF_ERROR(store->Load());
  return store;
}

Status EmbeddedKeyStore::Load() {
  auto plain = ReadSealedFile(path_, key_);
  if (!plain.has_value()) {
    return plain.error().code() == StatusCode::kNotFound ? Status::Ok() : plain.error();
  }
  PlainReader reader(*plain);
  const auto count = reader.Take<std::uint32_t>();
  std::vector<Entry> entries;
  for (std::uint32_t i = 0; i < count && reader.ok(); ++i) {
    Entry entry;
    entry.account = AccountId(reader.Take<std::uint64_t>());
    entry.permissions = reader.Take<std::uint32_t>();
    entry.enabled = reader.Take<std::uint8_t>() != 0;
    entry.api_key = reader.TakeText();
    entry.api_secret = reader.TakeText();
    entries.push_back(std::move(entry));
  }
  Wipe(*plain);
  if (!reader.ok() || !reader.AtEnd()) {
    return {StatusCode::kCorruption,
            path_ + " can be decrypted, but its content is not a key table"};
  }
  auto next = std::make_shared<const Table>(std::move(entries), generation() + 1);
  const std::lock_guard lock(table_mutex_);
  table_.swap(next);
  return Status::Ok();
}

Status EmbeddedKeyStore::Replace(std::vector<Entry> entries) {
  std::vector<std::byte> plain;
  AppendNumber(plain, static_cast<std::uint32_t>(entries.size()));
  for (const Entry& entry : entries) {
    AppendNumber(plain, entry.account.value());
    AppendNumber(plain, entry.permissions);
    AppendNumber(plain, static_cast<std::uint8_t>(entry.enabled ? 1 : 0));
    AppendText(plain, entry.api_key);
    AppendText(plain, entry.api_secret);
  }
  Status written = WriteSealedFile(path_, plain, key_);
  Wipe(plain);
  if (!written.ok()) {
    return written;
  }
  auto next = std::make_shared<const Table>(std::move(entries), generation() + 1);
  const std::lock_guard lock(table_mutex_);
  table_.swap(next);
  return Status::Ok();
}

std::shared_ptr<const EmbeddedKeyStore::Table> EmbeddedKeyStore::Snapshot() const {
  const std::lock_guard lock(table_mutex_);
  return table_;
}

std::shared_ptr<const KeyRecord> EmbeddedKeyStore::Find(std::string_view api_key) const {
  if (api_key.size() > kMaxApiKeyBytes) {
    return nullptr;
  }
  const auto table = Snapshot();
  const auto found = table->records.find(api_key);
  return found == table->records.end() ? nullptr : found->second;
}

std::uint64_t EmbeddedKeyStore::generation() const { return Snapshot()->generation; }

bool EmbeddedKeyStore::HasKeyOf(AccountId account) const {
  const auto table = Snapshot();
  return std::ranges::any_of(table->entries,
                             [&](const Entry& entry) { return entry.account == account; });
}

std::size_t EmbeddedKeyStore::size() const { return Snapshot()->records.size(); }

std::optional<NamedKey> EmbeddedKeyStore::FindWith(std::uint32_t permissions) const {
  const auto table = Snapshot();
  const auto found = std::ranges::find_if(table->entries, [&](const Entry& entry) {
    return entry.enabled && (entry.permissions & permissions) == permissions;
  });
  return found == table->entries.end()
             ? std::nullopt
             : std::optional(NamedKey{found->api_key, table->records.at(found->api_key)});
}

Result<ApiCredentials> EmbeddedKeyStore::Create(AccountId account, std::uint32_t permissions) {
  ApiCredentials credentials{RandomCredential(), RandomCredential()};
  auto entries = Snapshot()->entries;
  entries.push_back({account, permissions, true, credentials.api_key, credentials.api_secret});
  LOCKSTEP_RETURN_IF_ERROR(Replace(std::move(entries)));
  return credentials;
}

Status EmbeddedKeyStore::SetEnabled(std::string_view api_key, bool enabled) {
  auto entries = Snapshot()->entries;
  for (Entry& entry : entries) {
    if (entry.api_key == api_key) {
      entry.enabled = enabled;
      return Replace(std::move(entries));
    }
  }
  return {StatusCode::kNotFound, "no such API key"};
}

}  // namespace lockstep
