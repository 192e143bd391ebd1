// A long poll for the map returns when the map changes or the wait times out.
#include "services/coordinator/map/map_readers.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "base/clock.h"
#include "net/client/http_client.h"
#include "net/io_thread.h"
#include "net/web_handler.h"
#include "services/coordinator/map/map_keeper.h"
#include "services/coordinator/map/node_registry.h"
#include "services/store/sqlite_store.h"
#include "testing/support/fake_channel.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

using testing::HasSubstr;
using testing_support::FakeChannel;
using testing_support::FakeRequest;

class MapReadersTest : public ::testing::Test {
 protected:
  class Responder final : public HttpResponder {
   public:
    explicit Responder(std::shared_ptr<std::optional<HttpReply>> reply)
        : reply_(std::move(reply)) {}
    void Send(HttpReply reply) override { *reply_ = std::move(reply); }

   private:
    std::shared_ptr<std::optional<HttpReply>> reply_;
  };

  // The result holds the response as soon as there is one.
  std::shared_ptr<std::optional<HttpReply>> RequestMap(const std::string& query) {
    const auto reply = std::make_shared<std::optional<HttpReply>>();
    readers_.HandleMap(FakeRequest("/coordinator/v1/map" + query),
                       std::make_shared<Responder>(reply));
    return reply;
  }

  TemporaryDirectory directory_;
  std::unique_ptr<SqliteStore> store_ =
      std::move(*SqliteStore::Open(directory_.Path("coordinator.db")));
  SystemClock clock_;
  IoThread loop_;
  HttpClient client_{loop_};
  MapKeeper keeper_{*store_, loop_, clock_, [] {}};
  NodeRegistry registry_{loop_, client_, clock_, [] {}};
  MapReaders readers_{loop_, clock_, keeper_, registry_};
};

TEST_F(MapReadersTest, MapIsReturnedImmediatelyOrWhenItChanges) {
  readers_.OnMap({.epoch = 1, .clusters = {}, .symbols = {}});
  EXPECT_THAT(RequestMap("").get()->value().body, HasSubstr(R"("epoch":1)"));
  EXPECT_THAT(RequestMap("?epoch=0&waitMs=60000").get()->value().body, HasSubstr(R"("epoch":1)"));
  const auto waiting = RequestMap("?epoch=1&waitMs=60000");
  EXPECT_FALSE(waiting->has_value());
  readers_.OnMap({.epoch = 2, .clusters = {}, .symbols = {}});
  ASSERT_TRUE(waiting->has_value());
  EXPECT_THAT(waiting->value().body, HasSubstr(R"("epoch":2)"));
}

TEST_F(MapReadersTest, TimedOutPollReturnsNotModified) {
  readers_.OnMap({.epoch = 1, .clusters = {}, .symbols = {}});
  const auto waiting = RequestMap("?epoch=1&waitMs=1");
  while (!waiting->has_value()) {
    loop_.Turn(true);
  }
  EXPECT_EQ(waiting->value().status, 304U);
  EXPECT_EQ(RequestMap("?epoch=x")->value().status, 400U);
}

TEST_F(MapReadersTest, WebSocketGetsTheMapAndEachUpdateUntilItCloses) {
  readers_.OnMap({.epoch = 1, .clusters = {}, .symbols = {}});
  FakeChannel channel;
  const auto stream = readers_.Open(FakeRequest("/coordinator/v1/map/stream"), channel);
  EXPECT_THAT(channel.Take(), HasSubstr(R"("epoch":1)"));
  readers_.OnMap({.epoch = 2, .clusters = {}, .symbols = {}});
  EXPECT_THAT(channel.Take(), HasSubstr(R"("epoch":2)"));
  stream->OnClosed();
  readers_.OnMap({.epoch = 3, .clusters = {}, .symbols = {}});
  EXPECT_EQ(channel.Take(), "");
}

}  // namespace
}  // namespace lockstep
