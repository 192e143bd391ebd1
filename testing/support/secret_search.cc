#include "testing/support/secret_search.h"

#include <gtest/gtest.h>
#include <openssl/evp.h>
#include <rocksdb/db.h>
#include <rocksdb/options.h>
#include <sqlite3.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "history/store/open_rocksdb.h"

namespace lockstep::testing_support {
namespace {

constexpr std::size_t kMinBytes = 8;
constexpr std::size_t kChunkBytes = std::size_t{4} << 20U;

std::string Hex(std::string_view bytes) {
  std::string text;
  for (const char byte : bytes) {
    std::array<char, 3> digits{};
    std::snprintf(digits.data(), digits.size(), "%02x", static_cast<unsigned char>(byte));
    text += digits.data();
  }
  return text;
}

// The part of the base64 encoding of `bytes` that is independent of the neighbouring bytes, when
// `bytes` starts at offset `before` within a three-byte group.
std::string Base64Middle(std::string_view bytes, std::size_t before) {
  bytes.remove_prefix((3 - before) % 3);
  bytes = bytes.substr(0, bytes.size() / 3 * 3);
  std::string text(bytes.size() / 3 * 4 + 1, '\0');
  EVP_EncodeBlock(reinterpret_cast<unsigned char*>(text.data()),
                  reinterpret_cast<const unsigned char*>(bytes.data()),
                  static_cast<int>(bytes.size()));
  text.pop_back();
  return text;
}

std::size_t PrefixKey(const char* bytes) {
  return static_cast<std::size_t>(static_cast<unsigned char>(bytes[0])) << 8U |
         static_cast<unsigned char>(bytes[1]);
}

bool IsSqlite(const std::string& path) {
  std::array<char, 15> begin{};
  std::ifstream(path, std::ios::binary).read(begin.data(), begin.size());
  return std::string_view(begin.data(), begin.size()) == "SQLite format 3";
}

}  // namespace

void SecretSearch::Add(const std::string& name, std::string_view secret) {
  ASSERT_GE(secret.size(), kMinBytes) << name;
  needles_.push_back({name, std::string(secret)});
  needles_.push_back({name + " in hexadecimal digits", Hex(secret)});
  for (std::size_t before = 0; before < 3; ++before) {
    std::string middle = Base64Middle(secret, before);
    if (middle.size() >= kMinBytes) {
      std::string url = middle;
      std::ranges::replace(url, '+', '-');
      std::ranges::replace(url, '/', '_');
      if (url != middle) {
        needles_.push_back({name + " in base64", url});
      }
      needles_.push_back({name + " in base64", std::move(middle)});
    }
  }
}

void SecretSearch::Scan(const std::string& where, std::string_view bytes) {
  for (std::size_t i = 0; i + kMinBytes <= bytes.size(); ++i) {
    for (const Needle* const needle : needles_by_prefix_[PrefixKey(bytes.data() + i)]) {
      if (bytes.substr(i).starts_with(needle->bytes)) {
        findings_.push_back(where + ": " + needle->name);
      }
    }
  }
}

void SecretSearch::ReadFile(const std::string& path) {
  std::size_t longest = 0;
  for (const Needle& needle : needles_) {
    longest = std::max(longest, needle.bytes.size());
  }
  // Chunks overlap, so that a secret at a boundary is found.
  std::ifstream file(path, std::ios::binary);
  std::string chunk;
  std::string fresh(kChunkBytes, '\0');
  while (file.read(fresh.data(), static_cast<std::streamsize>(fresh.size())), file.gcount() > 0) {
    chunk.erase(0, chunk.size() - std::min(chunk.size(), longest - 1));
    chunk.append(fresh.data(), static_cast<std::size_t>(file.gcount()));
    Scan(path, chunk);
  }
  ++counts_.files;
}

void SecretSearch::ReadRocksDb(const std::string& directory) {
  std::vector<std::string> names;
  rocksdb::Status status = rocksdb::DB::ListColumnFamilies(rocksdb::DBOptions(), directory, &names);
  ASSERT_TRUE(status.ok()) << directory << ": " << status.ToString();
  std::vector<rocksdb::ColumnFamilyDescriptor> families;
  families.reserve(names.size());
  for (const std::string& name : names) {
    families.emplace_back(name, rocksdb::ColumnFamilyOptions());
  }
  std::vector<rocksdb::ColumnFamilyHandle*> handles;
  std::unique_ptr<rocksdb::DB> database;
  status = OpenRocksDb(database, [&](auto* opened) {
    return rocksdb::DB::OpenForReadOnly(rocksdb::DBOptions(), directory, families, &handles,
                                        opened);
  });
  ASSERT_TRUE(status.ok()) << directory << ": " << status.ToString();
  for (rocksdb::ColumnFamilyHandle* const handle : handles) {
    const std::unique_ptr<rocksdb::Iterator> entry(
        database->NewIterator(rocksdb::ReadOptions(), handle));
    for (entry->SeekToFirst(); entry->Valid(); entry->Next()) {
      const std::string where = directory + ", " + handle->GetName();
      Scan(where, entry->key().ToStringView());
      Scan(where, entry->value().ToStringView());
      ++counts_.rocksdb_entries;
    }
    EXPECT_TRUE(entry->status().ok()) << entry->status().ToString();
  }
  for (rocksdb::ColumnFamilyHandle* const handle : handles) {
    database->DestroyColumnFamilyHandle(handle);
  }
}

void SecretSearch::ReadSqlite(const std::string& path) {
  sqlite3* database = nullptr;
  ASSERT_EQ(sqlite3_open(path.c_str(), &database), SQLITE_OK) << path;
  // Runs a query and calls `on_row(statement)` for each row.
  const auto query = [&](const std::string& sql, const auto& on_row) {
    sqlite3_stmt* statement = nullptr;
    ASSERT_EQ(sqlite3_prepare_v2(database, sql.c_str(), -1, &statement, nullptr), SQLITE_OK)
        << path << ": " << sqlite3_errmsg(database);
    int step = SQLITE_ROW;
    while ((step = sqlite3_step(statement)) == SQLITE_ROW) {
      on_row(statement);
    }
    EXPECT_EQ(step, SQLITE_DONE) << path << ": " << sqlite3_errmsg(database);
    sqlite3_finalize(statement);
  };
  std::vector<std::string> tables;
  query("SELECT name FROM sqlite_master WHERE type='table'", [&](sqlite3_stmt* row) {
    tables.emplace_back(reinterpret_cast<const char*>(sqlite3_column_text(row, 0)));
  });
  for (const std::string& table : tables) {
    query("SELECT * FROM \"" + table + "\"", [&](sqlite3_stmt* row) {
      for (int column = 0; column < sqlite3_column_count(row); ++column) {
        const auto* const value = static_cast<const char*>(sqlite3_column_blob(row, column));
        const auto size = static_cast<std::size_t>(sqlite3_column_bytes(row, column));
        Scan(path + ", " + table, {value, size});
        ++counts_.sqlite_values;
      }
    });
  }
  sqlite3_close(database);
}

std::vector<std::string> SecretSearch::FindIn(const std::string& directory,
                                              const std::vector<std::string>& allowed) {
  needles_by_prefix_.assign(std::size_t{1} << 16U, {});
  for (const Needle& needle : needles_) {
    needles_by_prefix_[PrefixKey(needle.bytes.data())].push_back(&needle);
  }
  findings_.clear();
  std::vector<std::string> files;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(directory)) {
    const std::string path = entry.path();
    const auto has_suffix = [&](const std::string& end) { return path.ends_with(end); };
    if (entry.is_regular_file() && std::ranges::none_of(allowed, has_suffix)) {
      files.push_back(path);
    }
  }
  for (const std::string& path : files) {
    ReadFile(path);
    if (path.ends_with("/CURRENT")) {
      ReadRocksDb(path.substr(0, path.rfind('/')));
    } else if (IsSqlite(path)) {
      ReadSqlite(path);
    }
  }
  std::ranges::sort(findings_);
  findings_.erase(std::ranges::unique(findings_).begin(), findings_.end());
  return findings_;
}

}  // namespace lockstep::testing_support
