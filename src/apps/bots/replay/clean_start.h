// Prepares a replay, so that every run of a tape gives the same result as the first: an empty book,
// and two accounts with the same free funds.
//
// Threads: one caller at a time.
// Errors: see SendAndWait.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <string>

#include "apps/bots/tape_market.h"
#include "base/os/posix_file.h"
#include "base/status.h"
#include "client/command_builder.h"
#include "client/credentials.h"
#include "client/sbe_client.h"

namespace lockstep {

// A connection that is logged on with the account's own key.
struct ReplayTrader {
  std::unique_ptr<SbeClient> client;
  std::uint64_t account = 0;
};

// Takes a lock to hold while a replay runs. A second replay on this machine with the same market
// and keys would cancel the first one's orders. kAlreadyExists: such a replay is running.
[[nodiscard]] Result<FileDescriptor> ClaimMarket(const Credentials& maker,
                                                 const std::string& symbol);

// Cancels any orders that an earlier run left open for either account on the symbol.
// kAlreadyExists: other accounts have open orders there, and `may_be_shared` is false.
[[nodiscard]] Status EmptyBook(std::array<ReplayTrader, 2>& traders, CommandBuilder& commands,
                               const TapeMarket& market, const std::string& symbol,
                               bool may_be_shared);

// Tops up each account to a billion free units of both assets. Withdraws the other account's
// surplus first, or else repeated runs would hit the maximum amount of an asset. `admin` is logged
// on as an operator.
[[nodiscard]] Status FundTraders(SbeClient& admin, std::array<ReplayTrader, 2>& traders,
                                 CommandBuilder& commands, const TapeMarket& market);

}  // namespace lockstep
