#include "services/auth/auth_service.h"

#include <sys/stat.h>

#include <cstdlib>
#include <utility>

#include "base/os/data_owner.h"
#include "base/os/posix_file.h"
#include "services/auth/account_owners.h"
#include "services/auth/user_records.h"
#include "services/store/open_store.h"

namespace lockstep {
namespace {

constexpr char kKeyVariable[] = "LOCKSTEP_MASTER_KEY";
constexpr char kNextKeyVariable[] = "LOCKSTEP_NEXT_MASTER_KEY";

constexpr char kStoreFile[] = "auth.db";
constexpr char kKeyFile[] = "master.key";

std::string KeyPath(const std::string& directory) { return directory + "/" + kKeyFile; }
std::string NextKeyPath(const std::string& directory) { return directory + "/master.key.next"; }

Status BeginVault(const AuthPlace& place, Vault& vault) {
  // The first record shows whether this master key belongs to the store, even if several processes
  // create the store at the same time.
  const auto begun = vault.Transact([](Vault::Transaction& transaction) {
    if (!transaction.Read(Vault::kFirstRecord)) {
      transaction.Write(Vault::kFirstRecord, "begun");
    }
    return AuthResult<bool>(true);
  });
  if (!begun) {
    return vault.Problem();
  }
  LOCKSTEP_RETURN_IF_ERROR(RegisterRecordStore(StorePlaceOf(place), vault.store()));
  return BackfillOwners(vault);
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

StoreLocation StorePlaceOf(const AuthPlace& place) {
  return {.directory = place.directory,
          .file = kStoreFile,
          .etcd = place.etcd,
          .log = place.log,
          .later_file = kKeyFile,  // the key seals the store, so the store is created first
          .begin_anew = place.begin_anew,
          .sign_of_use = kUserRecords};
}

AuthService::AuthService(const AuthPlace& place, std::unique_ptr<RecordStore> store,
                         MasterKeys keys, const UserSettings& settings, const Clock& clock)
    : clock_(clock),
      is_in_log_(place.log.IsUsed()),
      store_(std::move(store)),
      vault_(*store_, std::move(keys.key), std::move(keys.next), clock),
      audit_archive_(vault_, place.directory + "/audit"),
      tokens_(vault_, clock),
      users_(vault_, tokens_, clock, settings),
      keys_(vault_, users_, clock),
      feed_(vault_),
      store_share_(place.directory, place.etcd.members.empty() ? settings.disk_reserve_mib : 0) {}

Result<AuthService::MasterKeys> AuthService::LoadMasterKeys(const std::string& directory,
                                                            bool is_new_store) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto from_environment, KeyFromEnvironment(kKeyVariable));
  if (from_environment) {
    LOCKSTEP_ASSIGN_OR_RETURN(auto next, KeyFromEnvironment(kNextKeyVariable));
    return MasterKeys{.key = std::move(*from_environment), .next = std::move(next)};
  }
  // Only create a key for an empty store: a new key cannot decrypt existing records.
  LOCKSTEP_ASSIGN_OR_RETURN(auto key, is_new_store ? MasterKey::LoadOrCreate(KeyPath(directory))
                                                   : MasterKey::Load(KeyPath(directory)));
  if (is_new_store) {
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
  if (place.log.IsUsed()) {
    return OpenInLog(place, settings, clock);
  }
  LOCKSTEP_ASSIGN_OR_RETURN(auto store, OpenRecordStore(StorePlaceOf(place), clock));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto last, store->Last());
  LOCKSTEP_ASSIGN_OR_RETURN(auto keys, LoadMasterKeys(place.directory, last.version == 0));
  std::unique_ptr<AuthService> service(
      new AuthService(place, std::move(store), std::move(keys), settings, clock));
  LOCKSTEP_RETURN_IF_ERROR(BeginVault(place, service->vault_));
  return service;
}

Result<std::unique_ptr<AuthService>> AuthService::OpenInLog(const AuthPlace& place,
                                                            const UserSettings& settings,
                                                            const Clock& clock) {
  const auto prepare = [place, &clock](RecordStore& log) -> Status {
    LOCKSTEP_ASSIGN_OR_RETURN(auto loaded, LoadMasterKeys(place.directory, false));
    Vault first(log, std::move(loaded.key), std::move(loaded.next), clock);
    LOCKSTEP_RETURN_IF_ERROR(BeginVault(place, first));
    // Gateways need the signing key before the first token.
    return TokenService(first, clock).KeySetJson() ? Status::Ok() : first.Problem();
  };
  LOCKSTEP_ASSIGN_OR_RETURN(auto store, OpenRecordStore(StorePlaceOf(place), clock, prepare));
  auto keys = LoadMasterKeys(place.directory, false);
  if (!keys && MayBeNewStore(StorePlaceOf(place), clock)) {
    keys = LoadMasterKeys(place.directory, true);
  }
  if (!keys) {
    return std::unexpected(keys.error());
  }
  // A node must start whatever the state of its service's records.
  if (!place.log.own_node) {
    if (const auto last = store->Last(); !last && last.error().code() != StatusCode::kUnavailable) {
      return std::unexpected(last.error());
    }
  }
  return std::unique_ptr<AuthService>(
      new AuthService(place, std::move(store), std::move(*keys), settings, clock));
}

Result<std::size_t> AuthService::RotateMasterKey(const AuthPlace& place, const Clock& clock,
                                                 std::string* old_key_file) {
  const std::string& directory = place.directory;
  LOCKSTEP_ASSIGN_OR_RETURN(auto store, OpenRecordStore(StorePlaceOf(place), clock));
  LOCKSTEP_ASSIGN_OR_RETURN(const auto last, store->Last());
  LOCKSTEP_ASSIGN_OR_RETURN(auto keys, LoadMasterKeys(directory, last.version == 0));
  const bool in_files = std::getenv(kKeyVariable) == nullptr;
  if (!keys.next) {
    if (!in_files) {
      return Error(
          StatusCode::kInvalidArgument,
          std::string("put the new key into the environment variable ") + kNextKeyVariable);
    }
    if (place.log.IsUsed()) {
      return Error(StatusCode::kInvalidArgument,
                   "every host needs the new key first: copy the same " + NextKeyPath(directory) +
                       " to each, and restart their services (docs/operate/auth.md)");
    }
    LOCKSTEP_ASSIGN_OR_RETURN(auto next, MasterKey::LoadOrCreate(NextKeyPath(directory)));
    LOCKSTEP_RETURN_IF_ERROR(ChownToParentOwner(NextKeyPath(directory)));
    keys.next = std::move(next);
  }
  Vault vault(*store, keys.key.Copy(), std::move(keys.next), clock);
  std::size_t sealed = 0;
  // An instance that lacks the next key may write behind the first pass.
  for (std::size_t count = 1; count != 0; sealed += count) {
    LOCKSTEP_ASSIGN_OR_RETURN(count, vault.ResealWithNextKey());
  }
  if (in_files) {
    const std::string kept = KeyPath(directory) + ".old-" + std::to_string(keys.key.id());
    LOCKSTEP_RETURN_IF_ERROR(keys.key.Save(kept));
    LOCKSTEP_RETURN_IF_ERROR(ChownToParentOwner(kept));
    if (old_key_file != nullptr) {
      *old_key_file = kept;
    }
    LOCKSTEP_RETURN_IF_ERROR(RenameFile(NextKeyPath(directory), KeyPath(directory)));
    LOCKSTEP_RETURN_IF_ERROR(SyncDirectory(directory));
  }
  return sealed;
}

}  // namespace lockstep
