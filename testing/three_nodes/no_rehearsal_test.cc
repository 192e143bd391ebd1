// The rehearsal runs a second consensus module, whose failure can kill the process. Only the
// short-lived process that writes the class archive may run it.

#include <fmt/format.h>
#include <gtest/gtest.h>
#include <stdlib.h>

#include <string>

#include "base/os/text_file.h"
#include "testing/three_nodes/cluster_fixture.h"

namespace lockstep::testing_system {
namespace {

class NoRehearsalTest : public ClusterTest {
 protected:
  void SetUp() override {
    // Each JVM lists the classes that it initialises, in a file named after its process id.
    const std::string option = "-Xlog:class+init:file=" + directory() + "/classes-%p";
    setenv("JAVA_TOOL_OPTIONS", option.c_str(), 1);
    ClusterTest::SetUp();
    unsetenv("JAVA_TOOL_OPTIONS");
  }
};

TEST_F(NoRehearsalTest, ServingNodeNeverRunsIt) {
  StartTraders();
  AwaitAcknowledged(800);
  for (int member = 0; member < kNodes; ++member) {
    const auto classes =
        ReadWholeTextFile(fmt::format("{}/classes-{}", directory(), cluster().pid(member)));
    ASSERT_TRUE(classes) << "node " << member;
    EXPECT_TRUE(classes->contains("Initializing 'lockstep/aeron/Node'")) << "node " << member;
    EXPECT_FALSE(classes->contains("Initializing 'lockstep/aeron/Rehearsal'")) << "node " << member;
  }
}

}  // namespace
}  // namespace lockstep::testing_system
