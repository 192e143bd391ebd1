// The plan of an import: one hash of all its opening balances, which a second operator can approve.
//
// Shape: the root of a Merkle tree whose leaves are the batches. Each batch comes with its proof,
// so a gateway needs no state to find the batch's plan, and no other batch can claim that plan.
// Threads: pure functions.
#pragma once

#include <array>
#include <cstddef>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace lockstep {

inline constexpr std::size_t kMaxImportBatchRows = 500;

using PlanHash = std::array<std::byte, 16>;

struct OpeningPlan {
  PlanHash hash{};
  std::vector<std::string> proofs = {};  // for each batch, in hexadecimal; empty for a single batch
};

// `batches`: the `rows` parameters; at least one.
[[nodiscard]] OpeningPlan MakeOpeningPlan(std::string_view import_name,
                                          std::span<const std::string> batches);
// Returns nullopt if the proof is malformed.
[[nodiscard]] std::optional<PlanHash> PlanOfBatch(std::string_view import_name,
                                                  std::string_view batch, std::string_view proof);

}  // namespace lockstep
