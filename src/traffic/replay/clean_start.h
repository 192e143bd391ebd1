// Prepares a replay, so that every run of a tape gives the same result as the first: an empty book,
// and two accounts with the same free funds.
//
// Threads: one caller at a time.
// Errors: those of Ask.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <string>

#include "base/os/posix_file.h"
#include "base/status.h"
#include "client/command_builder.h"
#include "client/credentials.h"
#include "client/sbe_client.h"
#include "traffic/tape_market.h"

namespace lockstep {

// A connection that is logged on with the account's own key.
struct ReplayTrader {
  std::unique_ptr<SbeClient> client;
  std::uint64_t account = 0;
};

// Hold the result while a replay runs. A second replay with the same market and keys on this
// machine would cancel the first one's orders. kAlreadyExists: such a replay is running.
[[nodiscard]] Result<FileDescriptor> ClaimMarket(const Credentials& maker,
                                                 const std::string& symbol);

// Cancels the open orders of both accounts on the symbol, which an earlier run has left.
// kAlreadyExists: other accounts have open orders there, and `may_be_shared` is false.
[[nodiscard]] Status EmptyBook(std::array<ReplayTrader, 2>& traders, CommandBuilder& commands,
                               const TapeMarket& market, const std::string& symbol,
                               bool may_be_shared);

// Gives each account at least a thousand million free units of both assets. Takes them from the
// other account first, if that has more than it needs: otherwise repeated runs would reach the
// maximum amount of an asset. `admin` is logged on as an operator.
[[nodiscard]] Status FundTraders(SbeClient& admin, std::array<ReplayTrader, 2>& traders,
                                 CommandBuilder& commands, const TapeMarket& market);

}  // namespace lockstep
