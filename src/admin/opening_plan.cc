#include "admin/opening_plan.h"

#include <sodium.h>

#include <algorithm>
#include <utility>

#include "base/hex.h"

namespace lockstep {
namespace {

PlanHash PlanHashOf(const std::string& text) {
  PlanHash hash{};
  crypto_generichash(reinterpret_cast<unsigned char*>(hash.data()), hash.size(),
                     reinterpret_cast<const unsigned char*>(text.data()), text.size(), nullptr, 0);
  return hash;
}

PlanHash PlanLeaf(std::string_view import_name, std::string_view batch) {
  return PlanHashOf("leaf " + std::string(import_name) + " " + std::string(batch));
}

// The children are sorted, so a proof need not say on which side each one stands.
PlanHash PlanNode(const PlanHash& one, const PlanHash& other) {
  return PlanHashOf("node " + HexEncode(std::min(one, other)) + HexEncode(std::max(one, other)));
}

}  // namespace

OpeningPlan MakeOpeningPlan(std::string_view import_name, std::span<const std::string> batches) {
  OpeningPlan plan{.proofs = std::vector<std::string>(batches.size())};
  std::vector<PlanHash> level;
  for (const std::string& batch : batches) {
    level.push_back(PlanLeaf(import_name, batch));
  }
  for (std::size_t height = 0; level.size() > 1; ++height) {
    for (std::size_t batch = 0; batch < batches.size(); ++batch) {
      if (const std::size_t sibling = (batch >> height) ^ 1U; sibling < level.size()) {
        plan.proofs[batch] += HexEncode(level[sibling]);
      }
    }
    std::vector<PlanHash> parents;
    for (std::size_t at = 0; at < level.size(); at += 2) {
      parents.push_back(at + 1 < level.size() ? PlanNode(level[at], level[at + 1]) : level[at]);
    }
    level = std::move(parents);
  }
  plan.hash = level.at(0);
  return plan;
}

std::optional<PlanHash> PlanOfBatch(std::string_view import_name, std::string_view batch,
                                    std::string_view proof) {
  constexpr std::size_t kDigits = 2 * sizeof(PlanHash);
  PlanHash hash = PlanLeaf(import_name, batch);
  for (PlanHash sibling{}; !proof.empty(); proof.remove_prefix(kDigits)) {
    if (!HexDecode(proof.substr(0, kDigits), sibling)) {
      return std::nullopt;
    }
    hash = PlanNode(hash, sibling);
  }
  return hash;
}

}  // namespace lockstep
