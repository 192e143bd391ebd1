// The initial market of `--dev`: BTCUSDT and ETHUSDT, the funded accounts maker, taker and visitor,
// an admin, the feeds, and their keys. Bots trade as maker and taker. The web page hands out the
// visitor's key to anyone.
//
// Admin commands in the log create this market, and they are the same at every start. The engine
// rejects or deduplicates whatever already exists, so a restart changes nothing.
//
// An account belongs to `--dev` if the node's own key store has a key for it. That key is created
// only while the account does not exist, and is on disk before the first command. The next start
// therefore completes an interrupted setup, and an account that someone else created gets neither a
// key nor a deposit. dev_setup.h determines which accounts exist.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <set>
#include <span>
#include <string>

#include "auth/embedded_key_store.h"
#include "base/status.h"

namespace lockstep {

using AccountNumbers = std::set<std::uint64_t>;

inline constexpr const char* kDevKeysFile = "dev-keys.json";
inline constexpr const char* kVisitorKeyFile = "visitor-key.json";

// `with_feeds` adds the accounts 901 to 903, which can be a perpetual contract's price feeds.
[[nodiscard]] AccountNumbers DevAccounts(bool with_feeds);

// Passes the commands to `submit` in order and returns their number, or kUnavailable if `submit`
// returns false. `symbols` selects which of the two symbols to create, and `accounts` which of
// DevAccounts to create and fund.
[[nodiscard]] Result<std::size_t> SubmitDevCommands(
    const std::function<bool(std::span<const std::byte>)>& submit,
    const std::string& symbols = "BTCUSDT,ETHUSDT",
    const AccountNumbers& accounts = DevAccounts(/*with_feeds=*/false));

// Creates keys for the `absent` accounts, which do not exist yet, and writes the missing key files
// of all accounts that belong to `--dev`. Returns those accounts. A file stays unchanged if the
// store knows its keys. The files are in `directory`, with mode 0600:
//
// - kDevKeysFile: maker, taker and admin. `--dev` takes all three accounts or none.
// - kVisitorKeyFile, feed-901.json and so on: {"apiKey":…,"secretKey":…}
//
// After an error some keys may exist; the next call resumes from there.
[[nodiscard]] Result<AccountNumbers> EnsureDevKeys(EmbeddedKeyStore& store,
                                                   const std::string& directory, bool with_feeds,
                                                   const AccountNumbers& absent);

}  // namespace lockstep
