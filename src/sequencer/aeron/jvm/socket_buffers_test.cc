#include "sequencer/aeron/jvm/socket_buffers.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <fstream>
#include <string>

namespace lockstep {
namespace {

int KernelLimit(const std::string& name) {
  int bytes = 0;
  std::ifstream("/proc/sys/net/core/" + name) >> bytes;
  return bytes;
}

TEST(SocketBuffers, AreCappedByTheKernelLimit) {
  const int limit = std::min(KernelLimit("rmem_max"), KernelLimit("wmem_max"));
  if (limit == 0) {
    GTEST_SKIP() << "the kernel does not expose its limits here";
  }
  EXPECT_EQ(GrantedSocketBytes(limit), limit);
  EXPECT_EQ(GrantedSocketBytes(2 * limit), limit);
  EXPECT_EQ(GrantedSocketBytes(limit / 2), limit / 2);
}

}  // namespace
}  // namespace lockstep
