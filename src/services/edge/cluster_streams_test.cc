// Subscriptions that reach the nodes of a cluster, over a real socket.
#include "services/edge/cluster_streams.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "gateway/streams/stream_request.h"
#include "net/client/connector.h"
#include "net/io_thread.h"
#include "net/web_handler.h"
#include "testing/support/web_node.h"

namespace lockstep {
namespace {

using testing::ElementsAre;
using testing_support::WebNode;

TEST(ClusterStreams, SpecialCharactersInANameDoNotAffectOtherStreams) {
  WebNode node([](const HttpRequest&) { return HttpReply(); },
               [](std::string_view text) {
                 const auto request = ParseStreamRequest(text);
                 EXPECT_TRUE(request.has_value()) << text;
                 return std::optional<std::string>(R"({"stream":"btcusdt@trade","data":{"t":1}})");
               });
  IoThread loop;
  Connector connector(loop);
  const SystemClock clock;
  std::vector<std::pair<std::string, std::string>> delivered;
  ClusterStreams streams(
      {.connector = connector,
       .clock = clock,
       .nodes = [&] { return std::vector{node.AsNode(0).web_socket}; },
       .deliver = [&](const std::string& name,
                      std::string payload) { delivered.emplace_back(name, std::move(payload)); },
       .deliver_value = [](const std::string&, std::string_view) {},
       .max_names = 10});
  streams.Add(R"(btcusdt@x"],"id":2})");
  streams.Add("btcusdt@trade");
  streams.OnTick();
  while (delivered.empty()) {
    loop.Turn(true);
  }
  EXPECT_THAT(delivered,
              ElementsAre(std::pair<std::string, std::string>("btcusdt@trade", R"({"t":1})")));
}

}  // namespace
}  // namespace lockstep
