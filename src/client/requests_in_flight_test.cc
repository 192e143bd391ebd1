#include "client/requests_in_flight.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <iterator>
#include <vector>

#include "client/command_builder.h"

namespace lockstep {
namespace {

TEST(RequestsInFlightTest, KeepsSubmissionOrderAndTracksUnsentRequests) {
  CommandBuilder commands(1);
  RequestsInFlight in_flight;
  for (int i = 0; i < 4; ++i) {
    const auto command = commands.CancelAll(1);
    in_flight.Add(commands.last_request_id(), command, ResponseAt::kFirstEvent, 1);
  }
  for (RequestInFlight& request : in_flight.all()) {
    in_flight.MarkSent(request, 0, 2);
  }
  EXPECT_EQ(in_flight.unsent(), 0U);
  EXPECT_EQ(in_flight.FirstUnsent(), in_flight.all().end());

  in_flight.SendAgain(*in_flight.Find({1, 2}));
  EXPECT_EQ(in_flight.FirstUnsent(), std::next(in_flight.all().begin()));
  EXPECT_EQ(in_flight.Take({1, 1}).id, (RequestId{1, 1}));
  EXPECT_EQ(in_flight.oldest().id, (RequestId{1, 2}));
  EXPECT_EQ(in_flight.Find({1, 1}), nullptr);
  in_flight.SendAllAgain();
  EXPECT_EQ(in_flight.unsent(), 3U);
}

TEST(RequestsInFlightTest, ARequestSubmittedTwiceIsStoredTwice) {
  const std::vector<std::byte> command(64);
  RequestsInFlight in_flight;
  in_flight.Add({1, 1}, command, ResponseAt::kFirstEvent, 1);
  in_flight.Add({1, 1}, command, ResponseAt::kFirstEvent, 1);
  static_cast<void>(in_flight.Take({1, 1}));
  EXPECT_NE(in_flight.Find({1, 1}), nullptr);
  static_cast<void>(in_flight.Take({1, 1}));
  EXPECT_TRUE(in_flight.empty());
}

// After an outage, a client has many requests in flight and gets each event from every node. A
// linear search would take minutes here.
TEST(RequestsInFlightTest, FindsARequestWithoutALinearSearch) {
  constexpr std::uint64_t kRequests = 300'000;
  const std::vector<std::byte> command(64);
  RequestsInFlight in_flight;
  for (std::uint64_t low = 1; low <= kRequests; ++low) {
    in_flight.Add({1, low}, command, ResponseAt::kFirstEvent, 1);
  }
  std::uint64_t found = 0;
  for (std::uint64_t low = 1; low <= kRequests; ++low) {
    found += in_flight.Find({2, low}) != nullptr ? 1U : 0U;
  }
  EXPECT_EQ(found, 0U);
}

}  // namespace
}  // namespace lockstep
