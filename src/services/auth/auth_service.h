// The Auth service without its HTTP interface: its store, and the key that seals everything in it.
//
// Shape: the home cluster's log, DIR/auth.db or an etcd, sealed with DIR/master.key or a key from
// the environment. Several processes, both services and command lines, may open the same store at
// the same time. All need the same master key.
// Threads: any; each part documents its cost.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include "auth/crypto/master_key.h"
#include "auth/signed_routes.h"
#include "base/clock.h"
#include "base/status.h"
#include "services/auth/audit_archive.h"
#include "services/auth/feed_service.h"
#include "services/auth/key_service.h"
#include "services/auth/store_share.h"
#include "services/auth/token_service.h"
#include "services/auth/user_service.h"
#include "services/auth/vault.h"
#include "services/store/etcd_store.h"
#include "services/store/log_store.h"
#include "services/store/open_store.h"
#include "services/store/record_store.h"

namespace lockstep {

struct AuthPlace {
  std::string directory;
  EtcdLocation etcd = {.prefix = "lockstep/auth/"};  // if it has members, etcd stores the records
  LogLocation log = {};                              // if it is used, the log stores them
  bool begin_anew = false;  // whether an empty store may replace one that was lost
};

[[nodiscard]] StoreLocation StorePlaceOf(const AuthPlace& place);

class AuthService {
 public:
  // Creates the directory if it does not exist, and a master key if the store is empty.
  // Errors: as for MasterKey::Load, SqliteStore::Open and Vault; kNotFound: the store is lost
  // (open_store.h) or its master key is missing; kCorruption: the master key does not match the
  // store. While a log has no leader, the service opens and its requests fail.
  [[nodiscard]] static Result<std::unique_ptr<AuthService>> Open(const AuthPlace& place,
                                                                 const UserSettings& settings,
                                                                 const Clock& clock);

  // Reseals everything with a new master key and returns the number of records. If the old key
  // comes from LOCKSTEP_MASTER_KEY, the new one comes from LOCKSTEP_NEXT_MASTER_KEY; otherwise it
  // is DIR/master.key.next, and replaces the old key's file. Unless the store is in the log, a
  // missing next key is created, and no other process may write meanwhile. The next call resumes an
  // interrupted rotation; until then the service works with both keys. Backups need the old key, so
  // its file is kept under the name that `old_key_file` receives.
  [[nodiscard]] static Result<std::size_t> RotateMasterKey(const AuthPlace& place,
                                                           const Clock& clock,
                                                           std::string* old_key_file = nullptr);

  [[nodiscard]] const Clock& clock() const { return clock_; }
  [[nodiscard]] bool is_in_log() const { return is_in_log_; }
  [[nodiscard]] Vault& vault() { return vault_; }
  [[nodiscard]] const Vault& vault() const { return vault_; }
  [[nodiscard]] AuditArchive& audit_archive() { return audit_archive_; }
  [[nodiscard]] TokenService& tokens() { return tokens_; }
  [[nodiscard]] UserService& users() { return users_; }
  [[nodiscard]] KeyService& keys() { return keys_; }
  [[nodiscard]] FeedService& feed() { return feed_; }
  [[nodiscard]] StoreShare& store_share() { return store_share_; }
  [[nodiscard]] SignedRoutes& signed_routes() { return signed_routes_; }

 private:
  struct MasterKeys {
    MasterKey key;
    std::optional<MasterKey> next;
  };
  [[nodiscard]] static Result<MasterKeys> LoadMasterKeys(const std::string& directory,
                                                         bool is_new_store);
  [[nodiscard]] static Result<std::unique_ptr<AuthService>> OpenInLog(const AuthPlace& place,
                                                                      const UserSettings& settings,
                                                                      const Clock& clock);

  AuthService(const AuthPlace& place, std::unique_ptr<RecordStore> store, MasterKeys keys,
              const UserSettings& settings, const Clock& clock);

  const Clock& clock_;
  const bool is_in_log_;
  std::unique_ptr<RecordStore> store_;
  Vault vault_;
  AuditArchive audit_archive_;
  TokenService tokens_;
  UserService users_;
  KeyService keys_;
  FeedService feed_;
  StoreShare store_share_;
  SignedRoutes signed_routes_;
};

}  // namespace lockstep
