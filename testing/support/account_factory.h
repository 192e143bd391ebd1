// Creates the accounts for an OrderLoad. CreateKeys writes API keys into the key directory before
// the exchange starts. Fund then creates the accounts in the running exchange and deposits every
// asset.
//
// Threads: one caller at a time.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "base/status.h"
#include "client/credentials.h"

namespace lockstep {

class AccountFactory {
 public:
  // Lower numbers belong to the accounts of --dev.
  static constexpr std::uint64_t kFirstAccount = 1'001;

  // Creates `count` keys with read and trade permission, and the directory if it is missing.
  // Errors: see EmbeddedKeyStore.
  [[nodiscard]] static Result<std::vector<Credentials>> CreateKeys(const std::string& key_directory,
                                                                   int count);

  // Waits until `symbols` are listed, creates the accounts for those keys, and deposits 100 million
  // units of each of the symbols' assets into every account. Idempotent. `admin` is an operator's
  // key, and `sbe_addresses` are the nodes' binary gateways.
  // kUnavailable: no node accepts the commands, or a symbol is never listed.
  [[nodiscard]] static Status Fund(const std::vector<std::string>& sbe_addresses,
                                   const Credentials& admin, int count,
                                   const std::vector<std::string>& symbols);
};

}  // namespace lockstep
