#include "recovery/backup/store/store_identity.h"

#include <algorithm>
#include <cstdint>
#include <expected>
#include <string>
#include <vector>

#include "base/status.h"
#include "protocol/text/json_reader.h"
#include "protocol/text/json_writer.h"
#include "recovery/backup/store/object_store.h"

namespace lockstep {
namespace {

constexpr const char* kStoreIdentityKey = "store.json";
constexpr const char* kStoreFenceKey = "fence";
// Earlier programs can still read a store without encryption.
constexpr std::int64_t kPlainStoreVersion = 1;
constexpr std::int64_t kEncryptedStoreVersion = 2;

struct StoreIdentity {
  std::string cluster_id;
  std::string key_id;  // empty: not encrypted
};

Result<StoreIdentity> ReadStoreIdentity(ObjectStore& store) {
  const auto text = store.Get(kStoreIdentityKey);
  if (!text) {
    const StatusCode code = text.error().code();
    return Error(code, (code == StatusCode::kNotFound ? "there is no backup store: " : "") +
                           text.error().message());
  }
  return ReadJson<StoreIdentity>(
      *text, kStoreIdentityKey, [](JsonReader& reader, StoreIdentity& identity) {
        identity.cluster_id = reader.Text("clusterId");
        reader.Take("keyId", identity.key_id);
        return reader.Number("version") > kEncryptedStoreVersion
                   ? Status(StatusCode::kUnimplemented, "the store needs a newer program")
                   : Status::Ok();
      });
}

std::string StoreIdentityText(const ObjectStore& store, const std::string& cluster_id) {
  const std::vector<std::string> key_ids = store.KeyIds();
  return JsonObject([&](JsonWriter& json) {
    json.Field("version", key_ids.empty() ? kPlainStoreVersion : kEncryptedStoreVersion);
    json.Field("clusterId", cluster_id);
    if (!key_ids.empty()) {
      json.Field("keyId", key_ids.front());
    }
  });
}

Status CheckStoreKey(const StoreIdentity& identity, const std::vector<std::string>& key_ids) {
  if (identity.key_id.empty() || std::ranges::count(key_ids, identity.key_id) != 0) {
    return Status::Ok();
  }
  return {StatusCode::kInvalidArgument,
          key_ids.empty()
              ? "the store is encrypted: name its key in --key, or in a node's backup_key"
              : "the store is encrypted with another key, or with a newer one"};
}

Status CreateStore(ObjectStore& store, const std::string& cluster_id) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto keys, store.List());
  for (const std::string& key : keys) {
    if (!key.starts_with(kStoreIdentityKey)) {
      return {StatusCode::kInvalidArgument,
              "the location is neither empty nor a backup store: it holds " + key};
    }
  }
  return store.PutIfAbsent(kStoreIdentityKey, StoreIdentityText(store, cluster_id));
}

}  // namespace

Result<std::string> ReadStoreCluster(ObjectStore& store) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto identity, ReadStoreIdentity(store));
  return identity.cluster_id;
}

Result<bool> IsStoreEncrypted(ObjectStore& store) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto identity, ReadStoreIdentity(store));
  LOCKSTEP_RETURN_IF_ERROR(CheckStoreKey(identity, store.KeyIds()));
  return !identity.key_id.empty();
}

Status CheckStoreCluster(ObjectStore& store, const std::string& cluster_id) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto owner, ReadStoreCluster(store));
  if (owner != cluster_id) {
    return {StatusCode::kInvalidArgument,
            "the store belongs to cluster " + owner + ", not to " + cluster_id +
                "; a restored, promoted or recovered cluster needs a new store"};
  }
  return Status::Ok();
}

Status ClaimStore(ObjectStore& store, const std::string& cluster_id) {
  Status status = CheckStoreCluster(store, cluster_id);
  if (status.code() == StatusCode::kNotFound) {
    LOCKSTEP_RETURN_IF_ERROR(CreateStore(store, cluster_id));
    status = CheckStoreCluster(store, cluster_id);  // another cluster's backup may have been first
  }
  LOCKSTEP_RETURN_IF_ERROR(status);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto identity, ReadStoreIdentity(store));
  const std::vector<std::string> key_ids = store.KeyIds();
  LOCKSTEP_RETURN_IF_ERROR(CheckStoreKey(identity, key_ids));
  if (key_ids.empty() || key_ids.front() == identity.key_id) {
    return Status::Ok();
  }
  if (identity.key_id.empty()) {
    return {StatusCode::kInvalidArgument,
            "the store is not encrypted; a backup with a key needs a new store"};
  }
  // Otherwise a reader with an outdated key file would take the new objects for damage.
  return store.Put(kStoreIdentityKey, StoreIdentityText(store, cluster_id));
}

Status FenceStore(ObjectStore& store) {
  return store.Put(kStoreFenceKey, "the standby has replaced this store's cluster\n");
}

Result<bool> IsStoreFenced(ObjectStore& store) {
  const auto fence = store.Get(kStoreFenceKey);
  if (!fence && fence.error().code() != StatusCode::kNotFound) {
    return std::unexpected(fence.error());
  }
  return fence.has_value();
}

}  // namespace lockstep
