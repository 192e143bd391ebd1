#include "auth_service/auth_service.h"

#include <sys/stat.h>

#include <cerrno>
#include <cstdlib>
#include <utility>

#include "auth_service/account_owners.h"
#include "base/os/data_owner.h"
#include "base/os/posix_file.h"
#include "store/open_store.h"

namespace lockstep {
namespace {

constexpr char kKeyVariable[] = "LOCKSTEP_MASTER_KEY";
constexpr char kNextKeyVariable[] = "LOCKSTEP_NEXT_MASTER_KEY";

constexpr char kStoreFile[] = "auth.db";
constexpr char kKeyFile[] = "master.key";

std::string KeyPath(const std::string& directory) { return directory + "/" + kKeyFile; }
std::string NextKeyPath(const std::string& directory) { return directory + "/master.key.next"; }

StoreLocation StorePlaceOf(const AuthPlace& place) {
  return {.directory = place.directory,
          .file = kStoreFile,
          .etcd = place.etcd,
          .later_file = kKeyFile,  // the key seals the store, so the store is created first
          .begin_anew = place.begin_anew};
}

Result<std::optional<MasterKey>> KeyFromEnvironment(const char* variable) {
  const char* const digits = std::getenv(variable);
  if (digits == nullptr) {
    return std::nullopt;
  }
  auto key = MasterKey::FromHex(digits);
  if (!key) {
    return Error(key.error().code(), std::string(variable) + ": " + key.error().message());
  }
  return std::move(*key);
}

}  // namespace

AuthService::AuthService(const AuthPlace& place, std::unique_ptr<RecordStore> store,
                         MasterKeys keys, const UserSettings& settings, const Clock& clock)
    : clock_(clock),
      store_(std::move(store)),
      vault_(*store_, std::move(keys.key), std::move(keys.next), clock),
      audit_archive_(vault_, place.directory + "/audit"),
      tokens_(vault_, clock),
      users_(vault_, tokens_, clock, settings),
      keys_(vault_, users_, clock),
      feed_(vault_),
      store_share_(place.directory, place.etcd.members.empty() ? settings.disk_reserve_mib : 0) {}

Result<AuthService::MasterKeys> AuthService::LoadMasterKeys(const std::string& directory,
                                                            RecordStore& store) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto from_environment, KeyFromEnvironment(kKeyVariable));
  if (from_environment) {
    LOCKSTEP_ASSIGN_OR_RETURN(auto next, KeyFromEnvironment(kNextKeyVariable));
    return MasterKeys{.key = std::move(*from_environment), .next = std::move(next)};
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto last, store.Last());
  // Only create a key for an empty store: a new key cannot decrypt existing records.
  LOCKSTEP_ASSIGN_OR_RETURN(auto key, last.version == 0
                                          ? MasterKey::LoadOrCreate(KeyPath(directory))
                                          : MasterKey::Load(KeyPath(directory)));
  if (last.version == 0) {
    LOCKSTEP_RETURN_IF_ERROR(ChownToParentOwner(KeyPath(directory)));
  }
  auto next = MasterKey::Load(NextKeyPath(directory));
  if (!next && next.error().code() != StatusCode::kNotFound) {
    return std::unexpected(next.error());
  }
  return MasterKeys{.key = std::move(key),
                    .next = next ? std::optional(std::move(*next)) : std::nullopt};
}

Result<std::unique_ptr<AuthService>> AuthService::Open(const AuthPlace& place,
                                                       const UserSettings& settings,
                                                       const Clock& clock) {
  LOCKSTEP_RETURN_IF_ERROR(MakeDirectories(place.directory));
  LOCKSTEP_ASSIGN_OR_RETURN(auto store, OpenRecordStore(StorePlaceOf(place), clock));
  LOCKSTEP_ASSIGN_OR_RETURN(auto keys, LoadMasterKeys(place.directory, *store));
  std::unique_ptr<AuthService> service(
      new AuthService(place, std::move(store), std::move(keys), settings, clock));
  // The first record shows whether this master key belongs to the store, even if several processes
  // create the store at the same time.
  const auto begun = service->vault_.Transact([](Vault::Transaction& transaction) {
    if (!transaction.Read(Vault::kFirstRecord)) {
      transaction.Write(Vault::kFirstRecord, "begun");
    }
    return AuthResult<bool>(true);
  });
  if (!begun) {
    return std::unexpected(service->vault_.Problem());
  }
  LOCKSTEP_RETURN_IF_ERROR(RegisterRecordStore(StorePlaceOf(place), *service->store_));
  LOCKSTEP_RETURN_IF_ERROR(BackfillOwners(service->vault_));
  return service;
}

Result<std::size_t> AuthService::RotateMasterKey(const AuthPlace& place, const Clock& clock) {
  const std::string& directory = place.directory;
  LOCKSTEP_ASSIGN_OR_RETURN(auto store, OpenRecordStore(StorePlaceOf(place), clock));
  LOCKSTEP_ASSIGN_OR_RETURN(auto keys, LoadMasterKeys(directory, *store));
  const bool in_files = std::getenv(kKeyVariable) == nullptr;
  if (!keys.next) {
    if (!in_files) {
      return Error(
          StatusCode::kInvalidArgument,
          std::string("put the new key into the environment variable ") + kNextKeyVariable);
    }
    LOCKSTEP_ASSIGN_OR_RETURN(auto next, MasterKey::LoadOrCreate(NextKeyPath(directory)));
    LOCKSTEP_RETURN_IF_ERROR(ChownToParentOwner(NextKeyPath(directory)));
    keys.next = std::move(next);
  }
  Vault vault(*store, std::move(keys.key), std::move(keys.next), clock);
  auto sealed = vault.ResealWithNextKey();
  if (!sealed) {
    return sealed;
  }
  if (in_files) {
    LOCKSTEP_RETURN_IF_ERROR(RenameFile(NextKeyPath(directory), KeyPath(directory)));
    LOCKSTEP_RETURN_IF_ERROR(SyncDirectory(directory));
  }
  return sealed;
}

}  // namespace lockstep
