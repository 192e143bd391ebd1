#include "auth/revoked_keys.h"

#include <utility>
#include <vector>

#include "auth/crypto/plain_bytes.h"
#include "auth/crypto/sealed_file.h"

namespace lockstep {

RevokedKeys::RevokedKeys(std::string path, MasterKey key, const KeyStore& keys)
    : path_(std::move(path)), key_(std::move(key)), keys_(keys) {}

Result<std::unique_ptr<RevokedKeys>> RevokedKeys::Open(std::string path, MasterKey key,
                                                       const KeyStore& keys) {
  std::unique_ptr<RevokedKeys> revoked(new RevokedKeys(std::move(path), std::move(key), keys));
  LOCKSTEP_RETURN_IF_ERROR(revoked->Load());
  return revoked;
}

Status RevokedKeys::Load() {
  const auto plain = ReadSealedFile(path_, key_);
  if (!plain) {
    return plain.error().code() == StatusCode::kNotFound ? Status::Ok() : plain.error();
  }
  PlainReader reader(*plain);
  const auto count = reader.Take<std::uint32_t>();
  for (std::uint32_t i = 0; i < count && reader.ok(); ++i) {
    revoked_.insert(reader.TakeText());
  }
  if (!reader.ok() || !reader.AtEnd()) {
    return {StatusCode::kCorruption,
            path_ + " can be decrypted, but its content is not a list of keys"};
  }
  size_ = revoked_.size();
  return Status::Ok();
}

std::shared_ptr<const KeyRecord> RevokedKeys::Find(std::string_view api_key) const {
  if (size_.load() != 0) {
    const std::lock_guard lock(mutex_);
    if (revoked_.contains(api_key)) {
      return nullptr;
    }
  }
  return keys_.Find(api_key);
}

std::optional<TokenBearer> RevokedKeys::FindBearer(std::string_view token,
                                                   std::int64_t wall_ns) const {
  auto bearer = keys_.FindBearer(token, wall_ns);
  if (bearer && size_.load() != 0) {
    const std::lock_guard lock(mutex_);
    if (revoked_.contains(bearer->session)) {
      return std::nullopt;
    }
  }
  return bearer;
}

Status RevokedKeys::Revoke(std::string_view api_key) {
  {
    const std::lock_guard lock(mutex_);
    revoked_.emplace(api_key);
    size_ = revoked_.size();
  }
  ++generation_;
  Status written = Persist();
  return written.ok() ? written
                      : Status(written.code(),
                               "The key is revoked until this node restarts, "
                               "but the revocation could not be saved: " +
                                   written.message());
}

// Reads revoked_ without the lock: only Revoke changes it, and Revoke is the caller.
Status RevokedKeys::Persist() const {
  std::vector<std::byte> plain;
  AppendNumber(plain, static_cast<std::uint32_t>(revoked_.size()));
  for (const std::string& name : revoked_) {
    AppendText(plain, name);
  }
  return WriteSealedFile(path_, plain, key_);
}

}  // namespace lockstep
