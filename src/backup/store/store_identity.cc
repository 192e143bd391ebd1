#include "backup/store/store_identity.h"

#include <cstdint>
#include <expected>

#include "protocol/text/json_reader.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

constexpr const char* kStoreIdentityKey = "store.json";
constexpr const char* kStoreFenceKey = "fence";
constexpr std::int64_t kStoreVersion = 1;

}  // namespace

Result<std::string> ReadStoreCluster(ObjectStore& store) {
  const auto text = store.Get(kStoreIdentityKey);
  if (!text) {
    const StatusCode code = text.error().code();
    return Error(code, (code == StatusCode::kNotFound ? "there is no backup store: " : "") +
                           text.error().message());
  }
  return ReadJson<std::string>(*text, kStoreIdentityKey, [](JsonReader& reader, std::string& id) {
    id = reader.Text("clusterId");
    return reader.Number("version") > kStoreVersion
               ? Status(StatusCode::kUnimplemented, "the store needs a newer program")
               : Status::Ok();
  });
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
  if (Status status = CheckStoreCluster(store, cluster_id);
      status.code() != StatusCode::kNotFound) {
    return status;
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto keys, store.List());
  for (const std::string& key : keys) {
    if (!key.starts_with(kStoreIdentityKey)) {
      return {StatusCode::kInvalidArgument,
              "the location is neither empty nor a backup store: it holds " + key};
    }
  }
  const std::string text = JsonObject([&](JsonWriter& json) {
    json.Field("version", kStoreVersion);
    json.Field("clusterId", cluster_id);
  });
  LOCKSTEP_RETURN_IF_ERROR(store.PutIfAbsent(kStoreIdentityKey, text));
  return CheckStoreCluster(store, cluster_id);  // another cluster's backup may have been first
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
