#include "auth/crypto/master_key.h"

#include <gtest/gtest.h>

#include <string>

#include "auth/crypto/private_file.h"
#include "auth/crypto/seal.h"
#include "base/strings.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

TEST(MasterKey, NeighbouringStagesOfARotationUnderstandEachOther) {
  const TemporaryDirectory directory;
  const std::string path = directory.Path("secret");
  const auto load = [&](const std::string& bytes) {
    EXPECT_TRUE(WritePrivateFile(path, AsBytes(bytes)).ok());
    return MasterKey::LoadShared(path).value().Derive("a purpose").Copy();
  };
  const auto passes = [&](const std::string& sender, const std::string& receiver) {
    return Unseal(load(receiver), {}, Seal(load(sender), {}, AsBytes("text"))).has_value();
  };
  const std::string old(MasterKey::kBytes, 'o');
  const std::string fresh(MasterKey::kBytes, 'n');
  std::string before = old;
  for (const std::string& after : {old + fresh, fresh + old, fresh}) {
    EXPECT_TRUE(passes(before, after) && passes(after, before)) << after;
    before = after;
  }
  EXPECT_FALSE(passes(old, fresh));
  static_cast<void>(load(old + fresh));
  EXPECT_FALSE(MasterKey::Load(path)) << "only a shared secret has two keys";
}

}  // namespace
}  // namespace lockstep
