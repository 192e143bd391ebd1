#include "sdk/feeds/order_feed.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/strong_id.h"
#include "lockstep/market_data.h"
#include "lockstep_sbe/BookSnapshot.h"
#include "lockstep_sbe/BookUpdate.h"
#include "lockstep_sbe/FeedResendEnd.h"
#include "lockstep_sbe/SubscribeAck.h"
#include "protocol/entry.h"
#include "protocol/frame.h"
#include "protocol/reference_data.h"
#include "sdk/feeds/feed_link.h"
#include "sdk/feeds/packet_sequencer.h"
#include "sdk/feeds/received_packet.h"

namespace lockstep {
namespace {

// Plays the node, to force each order of arrival. The book starts at sequence 10, and the first
// packet has the number 1.
class OrderFeedTest : public ::testing::Test, FeedLink {
 protected:
  static constexpr std::uint64_t kFeed = 77;

  OrderFeedTest() {
    const auto symbol = std::make_shared<SymbolInfo>();
    symbol->id = SymbolId(1);
    orders_.Add(symbol, {{1, [this](const sdk::OrderBookChange& change) {
                            log_ += (change.is_snapshot ? "book" : "") +
                                    std::to_string(change.sequence) + " ";
                          }}});
    Ack(false, 10);
    Receive(
        Message<sbe::BookSnapshot>([](auto& m) { m.symbol(1).symbolSequence(10).ordersCount(0); }));
    packets_.HandlePackets({}, 0);
    EndResend(0);
    Packet(1, 10);
    EXPECT_EQ(Log(), "join book10 request0+0 leave ");
  }

  template <class Codec, class Fill>
  static std::vector<std::byte> Message(const Fill& fill) {
    std::vector<std::byte> bytes(256);
    auto codec = Encode<Codec>(bytes.data(), bytes.size());
    fill(codec);
    bytes.resize(kMessageHeaderBytes + codec.encodedLength());
    return bytes;
  }
  static std::vector<std::byte> Event(std::uint64_t sequence) {
    return Message<sbe::BookUpdate>(
        [&](auto& m) { m.header().symbol(1).symbolSequence(sequence); });
  }
  void Receive(std::span<const std::byte> message) {
    if (!packets_.HandleMessage(message)) {
      orders_.HandleMessage(message);
    }
  }
  void Ack(bool ends, std::uint64_t sequence) {
    Receive(Message<sbe::SubscribeAck>([&](auto& m) {
      m.symbol(1).kind(sbe::MarketDataKind::ORDERS).unsubscribe(ends).symbolSequence(sequence);
    }));
  }
  void EndResend(std::uint64_t first) {
    Receive(Message<sbe::FeedResendEnd>([&](auto& m) { m.feedId(kFeed).firstPacket(first); }));
  }
  void Packet(std::uint64_t number, std::uint64_t sequence, std::uint64_t feed = kFeed) {
    const ReceivedPacket packet{.feed_id = feed, .number = number, .messages = {Event(sequence)}};
    packets_.HandlePackets({&packet, 1}, 0);
  }
  std::string Log() { return std::exchange(log_, {}); }

  void Join(std::uint32_t /*symbol*/, std::uint8_t /*kind*/) override { log_ += "join "; }
  void Leave(std::uint32_t /*symbol*/, std::uint8_t /*kind*/) override { log_ += "leave "; }
  void RequestPackets(std::uint64_t /*feed*/, std::uint64_t first, std::uint32_t count) override {
    log_ += "request" + std::to_string(first) + "+" + std::to_string(count) + " ";
  }
  void Defer(std::function<void()> call) override { call(); }

  std::string log_;
  OrderFeed orders_{*this};
  PacketSequencer packets_{*this,
                           [this](const ReceivedPacket& packet) { orders_.HandlePacket(packet); },
                           [this] { orders_.HandleBreak(); }};
};

TEST_F(OrderFeedTest, PacketsThatOvertakeTheConnectionWaitForIt) {
  Packet(2, 11);
  Packet(3, 12);
  Receive(Event(11));
  Ack(true, 11);
  Packet(3, 12);
  Packet(4, 99, kFeed + 1);
  Packet(4, 13);
  EXPECT_EQ(Log(), "11 12 13 ");
}

TEST_F(OrderFeedTest, ALostPacketIsRequested) {
  Ack(true, 10);
  Packet(3, 12);
  Receive(
      Message<sbe::FeedPacket>([](auto& m) { m.feedId(kFeed).packetNumber(2).messageCount(1); }));
  Receive(Event(11));
  EndResend(2);
  EXPECT_EQ(Log(), "request2+1 11 12 ");
}

TEST_F(OrderFeedTest, APacketThatIsGoneRestartsTheBook) {
  Ack(true, 10);
  Packet(3, 12);
  EndResend(2);
  EXPECT_EQ(Log(), "request2+1 join ");
}

TEST_F(OrderFeedTest, AMissingEventRestartsTheBook) {
  Ack(true, 10);
  Packet(2, 12);
  EXPECT_EQ(Log(), "join ");
}

TEST_F(OrderFeedTest, SilenceRestartsTheBook) {
  Ack(true, 10);
  packets_.HandlePackets({}, PacketSequencer::kMaxSilenceNs);
  EXPECT_EQ(Log(), "");
  packets_.HandlePackets({}, PacketSequencer::kMaxSilenceNs + 1);
  EXPECT_EQ(Log(), "join ");
}

TEST_F(OrderFeedTest, ATruncatedDatagramIsNoPacket) {
  std::vector<std::byte> datagram;
  for (const auto& message :
       {Message<sbe::FeedPacket>([](auto& m) { m.messageCount(1); }), Event(1)}) {
    WriteFrameHeader(&*datagram.insert(datagram.end(), kFrameHeaderBytes, {}), message.size());
    datagram.insert(datagram.end(), message.begin(), message.end());
  }
  for (std::size_t size = 0; size <= datagram.size(); ++size) {
    EXPECT_EQ(ReceivedPacket::Parse(std::span(datagram).first(size)).has_value(),
              size == datagram.size());
  }
}

}  // namespace
}  // namespace lockstep
