#include "history/liabilities/proof_file.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <string>
#include <vector>

#include "base/status.h"
#include "base/strong_id.h"
#include "history/liabilities/proof_layout.h"
#include "protocol/decimal.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

using ::testing::HasSubstr;

class ProofFileTest : public ::testing::Test {
 protected:
  // Account 2n is owed n.
  static LiabilityProof ProofOf(std::int64_t accounts) {
    std::vector<AssetLiabilities> assets = {{.asset = "BTC", .scale = 8},
                                            {.asset = "EUR", .scale = 2}};
    for (std::int64_t n = 1; n <= accounts; ++n) {
      assets[1].accounts.push_back({.account = static_cast<std::uint64_t>(2 * n), .amount = n});
    }
    return *BuildProof(assets, 1'000);
  }
  void Publish(const LiabilityProof& proof) {
    ASSERT_TRUE(PublishProof(proof, std::vector{data_.path()}).ok());
  }
  Result<std::string> Read(std::int64_t account) {
    return ReadProofJson(data_.Path(kProofFileName),
                         AccountId(static_cast<std::uint64_t>(account)));
  }

  TemporaryDirectory data_;
};

TEST_F(ProofFileTest, EveryAccountHasAPathInTreesOfAnySize) {
  EXPECT_EQ(Read(2).error().code(), StatusCode::kNotFound);
  for (const std::int64_t accounts : {1, 2, 3, 15, 16, 17, 32, 33, 257}) {
    Publish(ProofOf(accounts));
    for (std::int64_t n = 1; n <= accounts; ++n) {
      EXPECT_THAT(Read(2 * n).value_or(""), HasSubstr(R"("amount":")" + DecimalText(n, 2)));
      EXPECT_THAT(Read(2 * n + 1).value_or(""), HasSubstr(R"("assets":[])"));
    }
  }
}

TEST_F(ProofFileTest, RootsDifferEachTime) { EXPECT_NE(ProofOf(1).roots[1], ProofOf(1).roots[1]); }

TEST_F(ProofFileTest, ADamagedHeaderOrAmountIsAnError) {
  constexpr std::size_t kLeaves = sizeof(ProofHeader) + 2 * sizeof(ProofTree);
  for (const std::size_t at :
       {std::size_t{0}, std::size_t{8}, std::size_t{27}, kLeaves - 1, kLeaves + 24}) {
    LiabilityProof proof = ProofOf(3);
    ++proof.file[at];
    Publish(proof);
    EXPECT_FALSE(Read(2).has_value()) << at;
  }
}

TEST_F(ProofFileTest, AFailedPublicationChangesNothing) {
  EXPECT_FALSE(PublishProof(ProofOf(1), std::vector{data_.path(), data_.Path("missing")}).ok());
  EXPECT_TRUE(std::filesystem::is_empty(data_.path()));
}

}  // namespace

}  // namespace lockstep
