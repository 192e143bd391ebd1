// Reads a file's amounts of money exactly, and refuses those that a spreadsheet may have changed.
//
// Whether "1.234" has decimals or thousands follows from the file's other numbers, so show all of
// them to Observe first. A number with thousands separators is refused, because a cell format that
// adds them also rounds.
// Threads: one at a time.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "base/status.h"

namespace lockstep {

class ExactDecimals {
 public:
  // `separator` divides the columns. `sign` is the decimal sign, '.' or ',', if the user chose one.
  ExactDecimals(char separator, std::optional<char> sign) : separator_(separator), sign_(sign) {}

  void Observe(std::string_view text);

  // Returns [-]digits[.digits] without needless zeros. Refuses a number that may have lost any of
  // its first `scale` decimals. kInvalidArgument has a phrase to append to the number.
  [[nodiscard]] Result<std::string> Read(std::string_view text, int scale) const;

 private:
  [[nodiscard]] bool IsDecimalSign(char sign) const;

  char separator_;
  std::optional<char> sign_;
  bool has_points_ = false;  // some number has a '.' that cannot be a thousands separator
  bool has_commas_ = false;
  bool has_long_number_ = false;  // some number has more digits than a spreadsheet keeps
};

}  // namespace lockstep
