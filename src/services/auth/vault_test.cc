// Tests the data on disk: transactions are atomic, values are sealed, and a rotation reseals them.
#include "services/auth/vault.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sqlite3.h>
#include <stdlib.h>

#include <filesystem>
#include <fstream>
#include <iterator>
#include <string>

#include "auth/audit/audit_chain.h"
#include "services/auth/service_fixture_for_test.h"
#include "services/store/sqlite_store.h"

namespace lockstep {
namespace {

using Transaction = Vault::Transaction;

class VaultTest : public ServiceTest {
 protected:
  [[nodiscard]] std::string AllFiles() const {
    std::string all;
    for (const auto& entry : std::filesystem::directory_iterator(directory_.path())) {
      std::ifstream file(entry.path(), std::ios::binary);
      all.append(std::istreambuf_iterator<char>(file), std::istreambuf_iterator<char>());
    }
    return all;
  }
  [[nodiscard]] StatusCode OpenError() {
    service_.reset();
    const auto service = AuthService::Open(place(), settings_, clock_);
    return service ? StatusCode::kOk : service.error().code();
  }
};

TEST_F(VaultTest, ARejectedActionWritesOnlyItsAuditLine) {
  const auto result = service_->vault().Transact([](Transaction& transaction) -> AuthResult<int> {
    static_cast<void>(transaction.Read("thing"));
    transaction.Write("thing", "value");
    transaction.Log(R"("kind":"REFUSED")");
    return Refuse(AuthErrorKind::kWrongCode);
  });
  EXPECT_EQ(Code(result), -9105);
  EXPECT_TRUE(service_->vault().List("thing", "", 10)->empty());
  EXPECT_THAT(Log(), testing::HasSubstr("REFUSED"));
}

TEST_F(VaultTest, RetriesAfterAWriteConflict) {
  int runs = 0;
  const auto result = service_->vault().Transact([&](Transaction& transaction) -> AuthResult<int> {
    const int before = std::stoi(transaction.Read("counter").value_or("0"));
    if (++runs == 1) {  // another process writes in between
      const auto other = service_->vault().Transact([](Transaction& inner) -> AuthResult<int> {
        static_cast<void>(inner.Read("counter"));
        inner.Write("counter", "10");
        return 0;
      });
      EXPECT_TRUE(other);
    }
    EXPECT_EQ(std::stoi(transaction.Read("counter").value_or("0")), before) << "a read repeats";
    transaction.Write("counter", std::to_string(before + 1));
    return before + 1;
  });
  EXPECT_EQ(runs, 2);
  EXPECT_EQ(result.value_or(0), 11);
}

TEST_F(VaultTest, AuditLinesFormOneChain) {
  Register();
  Register("bob");
  AuditLink link;
  const auto lines = service_->vault().ReadLog(1, 100);
  for (const auto& [name, line, version] : *lines) {
    const auto next = CheckAuditLine(std::string_view(line).substr(0, line.size() - 1), link);
    ASSERT_TRUE(next) << next.error().message();
    link = *next;
  }
  EXPECT_EQ(link.number, 2U);
  EXPECT_EQ(service_->vault().ReadLog(2, 100)->size(), 1U);
}

TEST_F(VaultTest, FilesAreOwnerOnlyAndRevealNoSecret) {
  Register();
  const Tokens tokens = LogIn();
  const auto created = keys().Create(caller_, "alice", {.label = "a very special label"}, "", "");
  ASSERT_TRUE(created);
  const auto user = users().Find("alice");
  const std::string all = AllFiles();
  for (const std::string& hidden :
       {std::string(kPassword), created->secret, created->key.hmac_values, created->key.label,
        user->password, tokens.refresh_token, std::string("$argon2id$")}) {
    EXPECT_FALSE(all.contains(hidden));
  }
  for (const auto& entry : std::filesystem::directory_iterator(directory_.path())) {
    if (entry.path().filename() == "contents") {
      continue;  // lists only the names of the other files (docs/reference/formats/contents.md)
    }
    EXPECT_EQ(entry.status().permissions(),
              std::filesystem::perms::owner_read | std::filesystem::perms::owner_write)
        << entry.path();
  }
}

TEST_F(VaultTest, AWrongMasterKeyIsDetectedOnOpen) {
  Register();
  ASSERT_TRUE(MasterKey::Random()->Save(directory_.Path("master.key")).ok());
  EXPECT_EQ(OpenError(), StatusCode::kCorruption);
}

TEST_F(VaultTest, RotationInvalidatesTheOldMasterKey) {
  Register();
  const auto created = keys().Create(caller_, "alice", {}, "", "");
  service_.reset();
  const auto old = MasterKey::Load(directory_.Path("master.key"));
  const auto sealed = AuthService::RotateMasterKey(place(), clock_);
  ASSERT_TRUE(sealed) << sealed.error().message();
  EXPECT_GT(*sealed, 3U);
  EXPECT_NE(MasterKey::Load(directory_.Path("master.key"))->id(), old->id());
  EXPECT_FALSE(std::filesystem::exists(directory_.Path("master.key.next")));
  Open();
  EXPECT_FALSE(LogIn().access_token.empty());
  EXPECT_EQ(keys().List("alice")->at(0).hmac_values, created->key.hmac_values);
  ASSERT_TRUE(old->Save(directory_.Path("master.key")).ok());
  EXPECT_EQ(OpenError(), StatusCode::kCorruption);
}

TEST_F(VaultTest, AMasterKeyFromTheEnvironmentCanBeRotated) {
  const std::string old(64, 'a');
  const std::string next(64, 'b');
  service_.reset();
  std::filesystem::remove_all(directory_.path());
  setenv("LOCKSTEP_MASTER_KEY", old.c_str(), 1);
  Open();
  Register();
  EXPECT_FALSE(std::filesystem::exists(directory_.Path("master.key")))
      << "the key is not written to disk";
  service_.reset();
  EXPECT_EQ(AuthService::RotateMasterKey(place(), clock_).error().code(),
            StatusCode::kInvalidArgument)
      << "there is no next key";
  setenv("LOCKSTEP_NEXT_MASTER_KEY", next.c_str(), 1);
  EXPECT_TRUE(AuthService::RotateMasterKey(place(), clock_));
  Open();
  EXPECT_FALSE(LogIn().access_token.empty()) << "the service works while both keys are set";
  unsetenv("LOCKSTEP_NEXT_MASTER_KEY");
  EXPECT_EQ(OpenError(), StatusCode::kCorruption);
  setenv("LOCKSTEP_MASTER_KEY", next.c_str(), 1);
  Open();
  EXPECT_FALSE(LogIn().access_token.empty());
  unsetenv("LOCKSTEP_MASTER_KEY");
}

TEST_F(VaultTest, ALostMasterKeyIsNotReplaced) {
  Register();
  std::filesystem::remove(directory_.Path("master.key"));
  EXPECT_EQ(OpenError(), StatusCode::kNotFound);
  EXPECT_FALSE(std::filesystem::exists(directory_.Path("master.key")));
}

TEST_F(VaultTest, AnInterruptedRotationResumes) {
  Register();
  const auto created = keys().Create(caller_, "alice", {}, "", "");
  service_.reset();
  // The state after a crash: the new key exists, and one record is sealed with it.
  const auto next = MasterKey::LoadOrCreate(directory_.Path("master.key.next"));
  {
    const auto store = SqliteStore::Open(directory_.Path("auth.db"));
    ASSERT_TRUE(store);
    auto text =
        Vault(**store, MasterKey::Load(directory_.Path("master.key")).value(), std::nullopt, clock_)
            .List("user/", "", 1)
            ->at(0);
    Vault by_next(**store, next->Copy(), std::nullopt, clock_);
    const auto known = (*store)->Read(text.name);
    ASSERT_TRUE(
        (*store)
            ->Commit(std::vector<RecordWrite>{
                {.name = text.name, .value = std::nullopt, .expected_version = (*known)->version}})
            .ok());
    ASSERT_TRUE(by_next.Transact([&](Transaction& transaction) -> AuthResult<int> {
      static_cast<void>(transaction.Read(text.name));
      transaction.Write(text.name, text.text);
      return 0;
    }));
  }
  Open();
  EXPECT_FALSE(LogIn().access_token.empty()) << "the service must still work";
  service_.reset();
  ASSERT_TRUE(AuthService::RotateMasterKey(place(), clock_));
  EXPECT_EQ(MasterKey::Load(directory_.Path("master.key"))->id(), next->id());
  Open();
  EXPECT_FALSE(LogIn().access_token.empty());
  EXPECT_EQ(keys().List("alice")->size(), 1U);
}

TEST_F(VaultTest, AStoreOfALaterVersionIsLeftAlone) {
  service_.reset();
  sqlite3* database = nullptr;
  ASSERT_EQ(sqlite3_open(directory_.Path("auth.db").c_str(), &database), SQLITE_OK);
  ASSERT_EQ(sqlite3_exec(database, "PRAGMA user_version=9", nullptr, nullptr, nullptr), SQLITE_OK);
  sqlite3_close(database);
  EXPECT_EQ(OpenError(), StatusCode::kUnimplemented);
}

TEST_F(VaultTest, AFileThatIsNotAStoreIsCorruption) {
  service_.reset();
  std::filesystem::remove(directory_.Path("auth.db-wal"));
  std::filesystem::remove(directory_.Path("auth.db-shm"));
  std::ofstream(directory_.Path("auth.db"), std::ios::trunc) << std::string(8'192, 'x');
  EXPECT_EQ(OpenError(), StatusCode::kCorruption);
}

}  // namespace
}  // namespace lockstep
