// SecretSearch finds secrets that a scan of the raw files would miss.
#include "testing/support/secret_search.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <rocksdb/db.h>
#include <rocksdb/options.h>
#include <sqlite3.h>

#include <filesystem>
#include <fstream>
#include <iterator>
#include <memory>
#include <string>

#include "history/store/open_rocksdb.h"
#include "testing/support/temporary_directory.h"

namespace lockstep::testing_support {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

constexpr char kSecret[] = "kept-between-us-two";

// Whether a file contains the secret as plain text.
bool ContainsPlainSecret(const std::string& directory) {
  for (const auto& entry : std::filesystem::recursive_directory_iterator(directory)) {
    if (!entry.is_regular_file()) {
      continue;
    }
    std::ifstream file(entry.path(), std::ios::binary);
    const std::string bytes((std::istreambuf_iterator<char>(file)),
                            std::istreambuf_iterator<char>());
    if (bytes.contains(kSecret)) {
      return true;
    }
  }
  return false;
}

class SecretSearchTest : public ::testing::Test {
 protected:
  SecretSearchTest() { search_.Add("the secret", kSecret); }

  const TemporaryDirectory directory_;
  SecretSearch search_;
};

TEST_F(SecretSearchTest, FindsSecretCompressedByRocksDb) {
  {
    rocksdb::Options options;
    options.create_if_missing = true;
    options.compression = rocksdb::kZSTD;
    std::unique_ptr<rocksdb::DB> database;
    const rocksdb::Status status = OpenRocksDb(database, [&](auto* opened) {
      return rocksdb::DB::Open(options, directory_.Path("history"), opened);
    });
    ASSERT_TRUE(status.ok()) << status.ToString();
    // RocksDB replaces repeated text with references, so the third value is not stored verbatim. It
    // compresses a block only if that saves enough bytes, which the dots ensure.
    const std::string dots(200, '.');
    ASSERT_TRUE(database->Put({}, "1", dots + std::string(kSecret).substr(0, 12)).ok());
    ASSERT_TRUE(database->Put({}, "2", std::string(kSecret).substr(4)).ok());
    ASSERT_TRUE(database->Put({}, "3", kSecret).ok());
    ASSERT_TRUE(database->Flush({}).ok());
  }
  ASSERT_FALSE(ContainsPlainSecret(directory_.path()));
  EXPECT_THAT(search_.FindIn(directory_.path()), ElementsAre(HasSubstr("default: the secret")));
  EXPECT_EQ(search_.counts().rocksdb_entries, 3U);
}

TEST_F(SecretSearchTest, FindsSecretSplitAcrossSqlitePages) {
  sqlite3* database = nullptr;
  ASSERT_EQ(sqlite3_open(directory_.Path("auth.db").c_str(), &database), SQLITE_OK);
  // SQLite stores the first 486 bytes of such a long text on one page and the rest on another.
  std::string text(4'578, '.');
  text.replace(476, sizeof(kSecret) - 1, kSecret);
  const std::string sql = "CREATE TABLE t(v); INSERT INTO t VALUES('" + text + "');";
  ASSERT_EQ(sqlite3_exec(database, sql.c_str(), nullptr, nullptr, nullptr), SQLITE_OK);
  sqlite3_close(database);
  ASSERT_FALSE(ContainsPlainSecret(directory_.path()));
  EXPECT_THAT(search_.FindIn(directory_.path()), ElementsAre(HasSubstr(", t: the secret")));
}

TEST_F(SecretSearchTest, FindsEncodedSecretsAndSkipsAllowedFiles) {
  std::ofstream(directory_.Path("log")) << "key=6b6570742d6265747765656e2d75732d74776f.";
  std::ofstream(directory_.Path("token")) << "eyJhIjoia2VwdC1iZXR3ZWVuLXVzLXR3byJ9";  // {"a":"…"}
  std::ofstream(directory_.Path("dev-keys.json")) << kSecret;
  EXPECT_THAT(search_.FindIn(directory_.path(), {"/dev-keys.json"}),
              ElementsAre(HasSubstr("log: the secret in hexadecimal digits"),
                          HasSubstr("token: the secret in base64")));
  std::filesystem::remove(directory_.Path("log"));
  std::filesystem::remove(directory_.Path("token"));
  EXPECT_THAT(search_.FindIn(directory_.path(), {"/dev-keys.json"}), IsEmpty());
}

}  // namespace
}  // namespace lockstep::testing_support
