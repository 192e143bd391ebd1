// Worked examples and recordings of futures markets, stored next to the checkout in ../shared.
#pragma once

#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <string>
#include <string_view>

#include "protocol/decimal.h"
#include "testing/support/directories.h"

namespace lockstep::testing_futures {

// The path of a file under ../shared/data, or under LOCKSTEP_SHARED_DIR/data if that is set. Empty
// if the file does not exist; the caller must then skip the test.
inline std::string DataFile(const std::string& relative_path) {
  const char* set = std::getenv("LOCKSTEP_SHARED_DIR");
  const std::string shared =
      set != nullptr ? std::string(set) : testing_support::SourceDirectory() + "/../shared";
  const std::string path = shared + "/data/" + relative_path;
  return std::filesystem::exists(path) ? path : std::string();
}

// "1.5" becomes 150000000. Returns 0 if `text` is not a decimal number.
inline std::int64_t Units(std::string_view text) {
  std::int64_t units = 0;
  return ParseDecimal(text, kTextDecimals, units) == DecimalError::kNone ? units : 0;
}

}  // namespace lockstep::testing_futures
