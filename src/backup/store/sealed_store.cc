#include "backup/store/sealed_store.h"

#include <cstddef>
#include <optional>
#include <span>
#include <string_view>
#include <utility>

#include "auth/crypto/master_key.h"
#include "auth/crypto/seal.h"
#include "backup/store/forwarding_store.h"
#include "backup/store/store_identity.h"
#include "base/hex.h"
#include "base/strings.h"

namespace lockstep {
namespace {

std::string_view ObjectText(std::span<const std::byte> bytes) {
  return {reinterpret_cast<const char*>(bytes.data()), bytes.size()};
}

class SealedStore final : public ForwardingStore {
 public:
  SealedStore(std::unique_ptr<ObjectStore> store, std::shared_ptr<const MasterKey> secret,
              std::optional<bool> is_encrypted)
      : ForwardingStore(std::move(store)),
        secret_(std::move(secret)),
        is_encrypted_(is_encrypted) {}

  // ClaimStore has made sure that the store has this key.
  Status Put(const std::string& key, std::string_view bytes) override {
    return secret_ != nullptr && IsDataKey(key)
               ? inner().Put(key, ObjectText(Seal(*secret_, AsBytes(key), AsBytes(bytes))))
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
    const auto plain = Unseal(*secret_, AsBytes(key), AsBytes(*bytes));
    if (!plain) {
      return Error(StatusCode::kCorruption, "damage: " + key + ": it cannot be decrypted");
    }
    return std::string(ObjectText(*plain));
  }

  [[nodiscard]] std::unique_ptr<ObjectStore> Clone() const override {
    return std::make_unique<SealedStore>(inner().Clone(), secret_, is_encrypted_);
  }

  [[nodiscard]] std::string key_id() const override {
    return secret_ == nullptr ? ""
                              : HexEncode(secret_->Derive("lockstep store id 1").bytes().first(8));
  }

 private:
  const std::shared_ptr<const MasterKey> secret_;  // may be null
  std::optional<bool> is_encrypted_;               // read on first use
};

}  // namespace

Result<std::unique_ptr<ObjectStore>> WithEncryption(std::unique_ptr<ObjectStore> store,
                                                    const std::string& key_file) {
  std::shared_ptr<const MasterKey> secret;
  if (!key_file.empty()) {
    auto loaded = MasterKey::Load(key_file);
    if (!loaded) {
      return Error(StatusCode::kInvalidArgument, "the backup key: " + loaded.error().message());
    }
    secret = std::make_shared<const MasterKey>(std::move(*loaded));
  }
  return std::make_unique<SealedStore>(std::move(store), std::move(secret), std::nullopt);
}

}  // namespace lockstep
