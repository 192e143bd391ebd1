// The service's HTTP handler on an event loop.
#include "services/auth/http/auth_handler.h"

#include <gtest/gtest.h>
#include <sys/resource.h>

#include <atomic>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <thread>

#include "net/io_thread.h"
#include "net/web_handler.h"
#include "services/auth/service_fixture_for_test.h"

namespace lockstep {
namespace {

class Registration final : public HttpRequest {
 public:
  explicit Registration(const std::string& name)
      : body_(R"({"name":")" + name + R"(","password":"correct horse battery"})") {}

  [[nodiscard]] HttpMethod method() const override { return HttpMethod::kPost; }
  [[nodiscard]] std::string_view path() const override { return "/auth/v1/user"; }
  [[nodiscard]] std::string_view query() const override { return {}; }
  [[nodiscard]] std::string_view body() const override { return body_; }
  [[nodiscard]] std::string_view Header(std::string_view /*name*/) const override { return {}; }
  [[nodiscard]] std::string_view peer_address() const override { return "192.0.2.1"; }
  [[nodiscard]] std::int64_t received_ns() const override { return 0; }

 private:
  std::string body_;
};

struct Counts {
  std::atomic<int> on_loop{0};
  std::atomic<int> elsewhere{0};
};

// Records the thread that destroys the responder. The real responder then sends a 500 if it has not
// responded yet.
class RecordingResponder final : public HttpResponder {
 public:
  RecordingResponder(Counts& counts, std::thread::id loop) : counts_(counts), loop_(loop) {}
  ~RecordingResponder() override {
    if (!responded_) {
      Record();
    }
  }
  RecordingResponder(const RecordingResponder&) = delete;
  RecordingResponder& operator=(const RecordingResponder&) = delete;

  void Send(HttpReply /*reply*/) override {
    responded_ = true;
    Record();
  }

 private:
  void Record() { ++(std::this_thread::get_id() == loop_ ? counts_.on_loop : counts_.elsewhere); }

  Counts& counts_;
  const std::thread::id loop_;
  std::atomic<bool> responded_{false};
};

class AuthHandlerTest : public ServiceTest {
 protected:
  AuthHandlerTest() {
    // Use expensive hashes, so that some requests queue while one is computed.
    settings_.password_cost = {};
    Open();
  }
};

TEST_F(AuthHandlerTest, StopReleasesQueuedRequestsOnTheLoop) {
  constexpr int kRequests = 20;
  Counts counts;
  IoThread loop;
  loop.Start();
  AuthHandler handler(*service_, loop, std::nullopt);
  std::atomic<bool> taken{false};
  loop.Post([&] {
    for (int i = 0; i < kRequests; ++i) {
      handler.Handle(Registration("user" + std::to_string(i)),
                     std::make_shared<RecordingResponder>(counts, std::this_thread::get_id()));
    }
    taken = true;
  });
  while (!taken) {
    std::this_thread::yield();
  }
  handler.Stop();
  while (counts.on_loop + counts.elsewhere < kRequests) {
    std::this_thread::yield();
  }
  EXPECT_EQ(counts.elsewhere, 0);
}

TEST_F(AuthHandlerTest, ASeparateServiceHashesPasswordsAtThePriorityOfItsProcess) {
  Counts counts;
  std::atomic<int> nice{PRIO_MAX};
  IoThread loop;
  loop.Start();
  AuthHandler handler(*service_, loop, std::nullopt, [&] { nice = getpriority(PRIO_PROCESS, 0); });
  loop.Post([&] {
    handler.Handle(Registration("user"),
                   std::make_shared<RecordingResponder>(counts, std::this_thread::get_id()));
  });
  while (counts.on_loop == 0) {
    std::this_thread::yield();
  }
  handler.Stop();
  EXPECT_EQ(nice, getpriority(PRIO_PROCESS, 0));
}

}  // namespace
}  // namespace lockstep
