// Writes the files that tests of tables read.
#pragma once

#include <gtest/gtest.h>
#include <unistd.h>
#include <zlib.h>

#include <cstddef>
#include <cstdio>
#include <string>
#include <string_view>

namespace lockstep {

// A temporary file, gzip or plain, that the destructor removes.
class TableFile {
 public:
  explicit TableFile(std::string_view text, bool is_plain = false)
      : path_(::testing::TempDir() + "table-" + std::to_string(getpid()) + "-" +
              std::to_string(++files_created)) {
    gzFile file = gzopen(path_.c_str(), is_plain ? "wbT" : "wb1");
    gzwrite(file, text.data(), static_cast<unsigned>(text.size()));
    gzclose(file);
  }
  ~TableFile() { std::remove(path_.c_str()); }
  TableFile(const TableFile&) = delete;
  TableFile& operator=(const TableFile&) = delete;

  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  static inline int files_created = 0;
  std::string path_;
};

inline std::string Utf16(std::string_view ascii, bool with_mark = true) {
  std::string bytes = with_mark ? "\xFF\xFE" : "";
  for (const char c : ascii) {
    bytes += {c, '\0'};
  }
  return bytes;
}

inline std::string Replaced(std::string text, std::string_view from, std::string_view to) {
  for (std::size_t at = 0; (at = text.find(from, at)) != std::string::npos; at += to.size()) {
    text.replace(at, from.size(), to);
  }
  return text;
}

}  // namespace lockstep
