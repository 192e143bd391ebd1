#include "services/edge/socket_messages.h"

#include <gtest/gtest.h>

#include <string>

namespace lockstep {
namespace {

TEST(SocketMessagesTest, HeadHasTheIdAsItWasWritten) {
  for (const std::string id : {"7", "null", "123456789012345678901234567890", R"("a\u0062")",
                               R"("x\",\"status\":400")", R"(": {")"}) {
    const std::string response = R"({"id":)" + id + R"(,"status":200,"result":{"id":1}})";
    EXPECT_EQ(ReadResponseHead(response).id, id);
    EXPECT_TRUE(ReadResponseHead(response).is_ok) << id;
  }
  const ResponseHead head = ReadResponseHead(R"({ "status" : 2001 , "id" : "a" })");
  EXPECT_EQ(head.id, R"("a")");
  EXPECT_FALSE(head.is_ok);
}

TEST(SocketMessagesTest, OtherMessagesAreNoResponses) {
  for (const char* text :
       {"", "{", "[1]", "7", R"({"id":1})", R"({"event":{"id":1,"status":200}})"}) {
    EXPECT_EQ(ReadResponseHead(text).id, "") << text;
    EXPECT_FALSE(ReadResponseHead(text).has_crossings) << text;
  }
  EXPECT_TRUE(ReadResponseHead(R"({"subscriptionId":0,"event":{"crossings":{}}})").has_crossings);
}

}  // namespace
}  // namespace lockstep
