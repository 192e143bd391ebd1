// The file that holds a proof of liabilities: docs/operate/liabilities.md. It lists every account's
// balances, so it is as confidential as a snapshot.
//
// Threads: any. A reader sees either the old file or the new one.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "base/status.h"
#include "base/strong_id.h"

namespace lockstep {

// In a node's data directory.
inline constexpr const char* kProofFileName = "liabilities.proof";

struct Liability {
  std::uint64_t account = 0;
  std::int64_t amount = 0;  // above 0, in the asset's smallest unit

  friend bool operator==(const Liability&, const Liability&) = default;
};

struct AssetLiabilities {
  std::string asset{};
  int scale = 0;
  std::vector<Liability> accounts{};  // sorted by account, each once; the total fits int64
};

struct LiabilityProof {
  std::string file;                // the contents of the proof file
  std::string public_json;         // the time, and each asset's total and root
  std::vector<std::string> roots;  // hexadecimal, in the order of the assets
};

// Draws new salts, so no two proofs have the same roots. kIoError: there is no randomness.
// Cost: two hashes and 41 bytes for each liability.
[[nodiscard]] Result<LiabilityProof> BuildProof(std::span<const AssetLiabilities> assets,
                                                std::int64_t time_ms);

// Stages the file in every directory, then renames each copy. An error while staging changes
// nothing. After a crash between two renames, some directories still have the old proof.
[[nodiscard]] Status PublishProof(const LiabilityProof& proof,
                                  std::span<const std::string> directories);

// Returns the account's leaf and path for each asset that it is owed. kNotFound: no proof is
// published. kCorruption: the file is damaged. kIoError.
// Cost: blocks on about 60 small reads per asset with a million accounts.
[[nodiscard]] Result<std::string> ReadProofJson(const std::string& path, AccountId account);

}  // namespace lockstep
