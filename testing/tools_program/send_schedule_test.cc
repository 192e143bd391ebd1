// The benchmarks' fixed-rate sender, against a server that drops a client who does not read.

#include "bench/common/send_schedule.h"

#include <gtest/gtest.h>

#include <cstdint>

#include "base/status.h"

namespace lockstep {
namespace {

class ImpatientServer {
 public:
  [[nodiscard]] static int fd() { return -1; }
  [[nodiscard]] std::uint64_t answered() const { return answered_; }

  Status Send(std::int64_t /*due_ns*/) {
    return ++sent_ - answered_ <= kMaxUnread ? Status::Ok()
                                             : Status(StatusCode::kIoError, "slow consumer");
  }
  Status Receive() {
    answered_ = sent_;
    return Status::Ok();
  }

 private:
  static constexpr std::uint64_t kMaxUnread = 1'000;

  std::uint64_t sent_ = 0;
  std::uint64_t answered_ = 0;
};

TEST(SendScheduleTest, ReadsResponsesWhileBehindSchedule) {
  constexpr double kUnreachableRate = 1e15;
  ImpatientServer server;
  const Status status = RunSchedule(server, 5'000, kUnreachableRate);
  EXPECT_TRUE(status.ok()) << status.message();
  EXPECT_EQ(server.answered(), 5'000U);
}

}  // namespace
}  // namespace lockstep
