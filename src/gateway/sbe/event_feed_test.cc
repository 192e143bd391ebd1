#include "gateway/sbe/event_feed.h"

#include <gtest/gtest.h>

#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "base/clock.h"
#include "gateway/private_event_store.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/ResendEnd.h"
#include "protocol/entry.h"
#include "protocol/frame.h"

namespace lockstep {
namespace {

constexpr AccountId kAccount{1};

void AddEvent(PrivateEventStore& store, std::uint64_t sequence) {
  std::array<std::byte, 512> buffer{};
  auto report = Encode<sbe::ExecutionReport>(buffer.data() + kFrameHeaderBytes,
                                             buffer.size() - kFrameHeaderBytes);
  report.reply().privateSequence(sequence);
  report.putClientOrderId("", 0).putRequestClientOrderId("", 0);
  const std::size_t message_bytes = kMessageHeaderBytes + report.encodedLength();
  WriteFrameHeader(buffer.data(), message_bytes);
  store.Add(kAccount, sequence, std::span(buffer).first(kFrameHeaderBytes + message_bytes));
}

// Drains the queue. Returns each event's sequence number, and 0 for a ResendEnd.
std::vector<std::uint64_t> ReadAll(OutboundQueue& queue) {
  std::vector<std::byte> bytes;
  while (!queue.empty()) {
    std::array<iovec, 1> part{};
    EXPECT_EQ(queue.Gather(part), 1U);
    const auto* from = static_cast<const std::byte*>(part[0].iov_base);
    bytes.insert(bytes.end(), from, from + part[0].iov_len);
    queue.Consume(part[0].iov_len);
  }
  std::vector<std::uint64_t> numbers;
  for (std::span<const std::byte> rest = bytes; !rest.empty();) {
    const std::size_t length = ReadFrameHeader(rest).length;
    const auto message = rest.subspan(kFrameHeaderBytes, length - kFrameHeaderBytes);
    const bool end = ReadMessageHeader(message).template_id == sbe::ResendEnd::sbeTemplateId();
    numbers.push_back(end ? 0 : Decode<sbe::ExecutionReport>(message).reply().privateSequence());
    rest = rest.subspan(length);
  }
  return numbers;
}

TEST(EventFeed, ResendToALaggingReaderDoesNotDuplicateUnsentEvents) {
  PrivateEventStore store(std::size_t{1} << 20U);
  const SimulatedClock clock{0};
  constexpr std::size_t kOneEvent = 1;  // a window that one event fills
  EventFeed feed(store, clock, kOneEvent);
  OutboundQueue queue;
  feed.Begin(kAccount, 0);
  for (std::uint64_t sequence = 1; sequence <= 5; ++sequence) {
    AddEvent(store, sequence);
  }
  ASSERT_TRUE(feed.Pump(queue));
  ASSERT_TRUE(feed.StartResend(1, 0));
  std::vector<std::uint64_t> received;
  while (!queue.empty()) {
    for (const std::uint64_t number : ReadAll(queue)) {
      received.push_back(number);
    }
    ASSERT_TRUE(feed.Pump(queue));
  }
  EXPECT_EQ(received, (std::vector<std::uint64_t>{1, 1, 0, 2, 3, 4, 5}));
}

}  // namespace
}  // namespace lockstep
