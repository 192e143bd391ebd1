#include "sequencer/aeron/jvm/socket_buffers.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>
#include <string>

namespace lockstep {
namespace {

int KernelsLimit(const std::string& name) {
  int bytes = 0;
  std::ifstream("/proc/sys/net/core/" + name) >> bytes;
  return bytes;
}

TEST(SocketBuffers, AreWhatTheKernelGivesOfTheWish) {
  const int most = std::min(KernelsLimit("rmem_max"), KernelsLimit("wmem_max"));
  if (most == 0) {
    GTEST_SKIP() << "the kernel does not tell its limits here";
  }
  EXPECT_EQ(GivenSocketBytes(most), most);
  EXPECT_EQ(GivenSocketBytes(2 * most), most);
  EXPECT_EQ(GivenSocketBytes(most / 2), most / 2);
}

}  // namespace
}  // namespace lockstep
