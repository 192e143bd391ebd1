// The initial market of `lockstep exchange --dev`: BTCUSDT and ETHUSDT, the funded accounts maker,
// taker and visitor, and their keys. Bots trade for maker and taker. The web page gives the visitor's
// key to everybody who asks.
//
// It is created by operators' commands in the log, which are the same at every start. The engine
// rejects what exists already, or answers that it was already applied, so a restart changes
// nothing.
#pragma once

#include <cstddef>
#include <functional>
#include <span>
#include <string>

#include "auth/embedded_key_store.h"
#include "base/status.h"

namespace lockstep {

// Passes the commands to `submit` in order. If that returns false, returns kUnavailable, otherwise
// the number of commands. `symbols`: which of the two symbols to create. `with_feeds`: also the
// accounts 901 to 903, which may be the feeds of a perpetual contract.
[[nodiscard]] Result<std::size_t> SubmitDevCommands(
    const std::function<bool(std::span<const std::byte>)>& submit,
    const std::string& symbols = "BTCUSDT,ETHUSDT", bool with_feeds = false);

// Writes keys for maker, taker and admin to `path`, mode 0600. If the store knows the keys of an
// existing file, it stays unchanged.
[[nodiscard]] Status EnsureDevKeys(EmbeddedKeyStore& store, const std::string& path);

// The same for the visitor's key, which the file has as the web page reads it:
// {"apiKey":…,"secretKey":…}. `may_transfer`: it needs that to fill its futures wallet.
[[nodiscard]] Status EnsureVisitorKey(EmbeddedKeyStore& store, const std::string& path,
                                      bool may_transfer = false);

// The same for the keys of the feeds, in `directory`/feed-901.json and so on.
[[nodiscard]] Status EnsureFeedKeys(EmbeddedKeyStore& store, const std::string& directory);

}  // namespace lockstep
