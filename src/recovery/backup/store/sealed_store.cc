#include "recovery/backup/store/sealed_store.h"

#include <cstddef>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "auth/crypto/master_key.h"
#include "auth/crypto/seal.h"
#include "base/hex.h"
#include "base/status.h"
#include "base/strings.h"
#include "recovery/backup/store/forwarding_store.h"
#include "recovery/backup/store/object_store.h"
#include "recovery/backup/store/store_identity.h"

namespace lockstep {
namespace {

std::string_view ObjectText(std::span<const std::byte> bytes) {
  return {reinterpret_cast<const char*>(bytes.data()), bytes.size()};
}

using StoreKeys = std::shared_ptr<const std::vector<MasterKey>>;

class SealedStore final : public ForwardingStore {
 public:
  SealedStore(std::unique_ptr<ObjectStore> store, StoreKeys secrets,
              std::optional<bool> is_encrypted)
      : ForwardingStore(std::move(store)),
        secrets_(std::move(secrets)),
        is_encrypted_(is_encrypted) {}

  // ClaimStore has made sure that the store has this key.
  Status Put(const std::string& key, std::string_view bytes) override {
    return !secrets_->empty() && IsDataKey(key)
               ? inner().Put(key, ObjectText(Seal(secrets_->front(), AsBytes(key), AsBytes(bytes))))
               : inner().Put(key, bytes);
  }

  Result<std::string> Get(const std::string& key) override {
    if (!IsDataKey(key)) {
      return inner().Get(key);
    }
    if (!is_encrypted_) {
      LOCKSTEP_ASSIGN_OR_RETURN(is_encrypted_, IsStoreEncrypted(*this));
    }
    auto bytes = inner().Get(key);
    if (!bytes || is_encrypted_ == false) {
      return bytes;
    }
    for (const MasterKey& secret : *secrets_) {
      if (const auto plain = Unseal(secret, AsBytes(key), AsBytes(*bytes))) {
        return std::string(ObjectText(*plain));
      }
    }
    return Error(StatusCode::kCorruption, "damage: " + key + ": it cannot be decrypted");
  }

  [[nodiscard]] std::unique_ptr<ObjectStore> Clone() const override {
    return std::make_unique<SealedStore>(inner().Clone(), secrets_, is_encrypted_);
  }

  [[nodiscard]] std::vector<std::string> KeyIds() const override {
    std::vector<std::string> ids;
    for (const MasterKey& secret : *secrets_) {
      ids.push_back(HexEncode(secret.Derive("lockstep store id 1").bytes().first(8)));
    }
    return ids;
  }

 private:
  const StoreKeys secrets_;           // the newest first; may be empty
  std::optional<bool> is_encrypted_;  // read on first use
};

}  // namespace

Result<std::unique_ptr<ObjectStore>> WithEncryption(std::unique_ptr<ObjectStore> store,
                                                    const std::string& key_file) {
  auto secrets = std::make_shared<std::vector<MasterKey>>();
  if (!key_file.empty()) {
    auto loaded = MasterKey::LoadAll(key_file);
    if (!loaded) {
      return Error(StatusCode::kInvalidArgument, "the backup key: " + loaded.error().message());
    }
    *secrets = std::move(*loaded);
  }
  return std::make_unique<SealedStore>(std::move(store), std::move(secrets), std::nullopt);
}

}  // namespace lockstep
