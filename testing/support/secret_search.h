// Searches the files written by processes for secrets, after the processes have exited.
//
// It finds a secret in plain text, hexadecimal and base64. It also reads databases through their
// libraries: RocksDB compresses data and SQLite splits long values across pages, so a scan of the
// raw files would miss secrets.
// Threads: one caller at a time.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace lockstep::testing_support {

class SecretSearch {
 public:
  // `name` identifies the secret in the findings. The secret must have at least 8 bytes.
  void Add(const std::string& name, std::string_view secret);

  // Reads all files under `directory`, except those whose paths end in one of `allowed`. Returns
  // one line per finding.
  [[nodiscard]] std::vector<std::string> FindIn(const std::string& directory,
                                                const std::vector<std::string>& allowed = {});

  // How much the search read, so that a test can check that there was something to read.
  struct Counts {
    std::uint64_t files = 0;
    std::uint64_t rocksdb_entries = 0;
    std::uint64_t sqlite_values = 0;
  };
  [[nodiscard]] const Counts& counts() const { return counts_; }

 private:
  struct Needle {
    std::string name;
    std::string bytes;
  };
  void Scan(const std::string& where, std::string_view bytes);
  void ReadFile(const std::string& path);
  void ReadRocksDb(const std::string& directory);
  void ReadSqlite(const std::string& path);

  std::vector<Needle> needles_;
  // The needles, indexed by their first two bytes.
  std::vector<std::vector<const Needle*>> needles_by_prefix_;
  std::vector<std::string> findings_;
  Counts counts_;
};

}  // namespace lockstep::testing_support
