// Gives a new data directory a past: a log that lists the demo's markets and trades them up to now.
//
// The trades are ordinary orders of two funded accounts without keys, so the exchange builds its
// candles, tickers and ledger from them as from any log. The books end empty, and the two accounts
// keep opposite positions in the perpetual.
#pragma once

#include <cstdint>
#include <string>

#include "base/status.h"

namespace lockstep {

struct PastLogOptions {
  std::string directory;
  int days = 120;  // 1 to 365; the accounts' funds cover the fees of a year
  std::uint64_t seed = 1;
};

// Returns the number of trades. kAlreadyExists: the directory is not empty, and stays unchanged.
// After another error or a crash, the log is valid but ends early.
[[nodiscard]] Result<std::uint64_t> WritePastLog(const PastLogOptions& options,
                                                 std::int64_t now_ns);

}  // namespace lockstep
