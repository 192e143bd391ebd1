#include "testing/support/udp_receiver.h"

#include <gtest/gtest.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>

#include <array>

#include "client/command_builder.h"
#include "client/wire.h"
#include "lockstep_sbe/BookSnapshot.h"
#include "lockstep_sbe/BookUpdate.h"
#include "lockstep_sbe/FeedPacket.h"
#include "lockstep_sbe/FeedResendEnd.h"
#include "lockstep_sbe/FeedResendRequest.h"
#include "lockstep_sbe/SessionReject.h"
#include "lockstep_sbe/SubscribeAck.h"
#include "lockstep_sbe/SymbolDefinition.h"
#include "lockstep_sbe/Trade.h"
#include "net/client/datagram_receiver.h"
#include "protocol/entry.h"

namespace lockstep {
namespace {

constexpr int kPatienceMs = 60'000;
constexpr std::size_t kDocumentedPacketBytes = 1'400;

// The session's next message; empty after a failure.
std::span<const std::byte> NextMessage(SbeClient& session) {
  const auto message = session.Receive(kPatienceMs);
  EXPECT_TRUE(message) << message.error().message();
  return message.value_or(std::span<const std::byte>());
}

}  // namespace

ReceivedPacket ParseValidPacket(std::span<const std::byte> datagram) {
  EXPECT_LE(datagram.size(), kDocumentedPacketBytes);
  return ReceivedPacket::Parse(datagram).value();
}

UdpReceiver::UdpReceiver() : UdpReceiver("127.0.0.1", 0, "") {}

UdpReceiver::UdpReceiver(const std::string& group, std::uint16_t port,
                         const std::string& own_address)
    : socket_(OpenDatagramReceiver(group, port, own_address).value()) {}

std::uint16_t UdpReceiver::port() const {
  sockaddr_in address{};
  socklen_t size = sizeof(address);
  EXPECT_EQ(getsockname(socket_.get(), reinterpret_cast<sockaddr*>(&address), &size), 0);
  return ntohs(address.sin_port);
}

std::optional<ReceivedPacket> UdpReceiver::Receive() const {
  pollfd readable{.fd = socket_.get(), .events = POLLIN, .revents = 0};
  std::array<std::byte, 2 * kDocumentedPacketBytes> buffer{};
  const ssize_t size = poll(&readable, 1, kPatienceMs) == 1
                           ? recv(socket_.get(), buffer.data(), buffer.size(), 0)
                           : -1;
  if (size < 0) {
    return std::nullopt;
  }
  return ParseValidPacket(std::span(buffer).first(static_cast<std::size_t>(size)));
}

ResentPackets RequestPackets(SbeClient& session, std::uint64_t feed_id, std::uint64_t first,
                             std::uint32_t count) {
  std::array<std::byte, kMessageHeaderBytes + sbe::FeedResendRequest::sbeBlockLength()> request{};
  Encode<sbe::FeedResendRequest>(request.data(), request.size())
      .feedId(feed_id)
      .firstPacket(first)
      .count(count);
  EXPECT_TRUE(session.Send(request).ok());
  ResentPackets resent;
  for (auto message = NextMessage(session); !message.empty(); message = NextMessage(session)) {
    if (const auto header = As<sbe::FeedPacket>(message)) {
      ReceivedPacket& packet = resent.packets.emplace_back(ReceivedPacket::Begin(*header));
      for (int left = header->messageCount(); left > 0; --left) {
        const auto content = NextMessage(session);
        packet.messages.emplace_back(content.begin(), content.end());
      }
    } else if (const auto end = As<sbe::FeedResendEnd>(message)) {
      EXPECT_EQ(end->firstPacket(), first);
      EXPECT_EQ(end->sentCount(), resent.packets.size());
      resent.feed_id = end->feedId();
      break;
    } else if (auto reject = As<sbe::SessionReject, 1>(message)) {
      resent.refusal = NameOfError(reject->sessionErrorRaw()) + ": " + reject->getTextAsString();
      break;
    }
  }
  return resent;
}

PacketBook::PacketBook(std::uint32_t symbol, SbeClient& session) : symbol_(symbol) {
  CommandBuilder commands;
  EXPECT_TRUE(session.Queue(commands.Subscribe(symbol, sbe::MarketDataKind::ORDERS)).ok());
  EXPECT_TRUE(session.Send(commands.Unsubscribe(symbol, sbe::MarketDataKind::ORDERS)).ok());
  for (auto message = NextMessage(session); !message.empty(); message = NextMessage(session)) {
    if (const auto ack = As<sbe::SubscribeAck>(message); ack && ack->unsubscribe() != 0) {
      return;
    }
    if (TemplateIdOf(message) != sbe::BookSnapshot::sbeTemplateId()) {
      continue;
    }
    auto snapshot = Decode<sbe::BookSnapshot>(message);
    sequence_ = snapshot.symbolSequence();
    for (auto& rows = snapshot.orders(); rows.hasNext();) {
      const auto& row = rows.next();
      orders_.Add({.order_id = row.orderId(),
                   .price_ticks = row.price(),
                   .quantity_lots = row.quantity(),
                   .side = static_cast<BookSide>(row.sideRaw())});
    }
  }
}

void PacketBook::Apply(const ReceivedPacket& packet) {
  for (const auto& message : packet.messages) {
    // All kinds of message start with an EventHeader.
    auto event = Decode<sbe::Trade>(message);
    const sbe::EventHeader& header = event.header();
    EXPECT_EQ(header.account(), 0U) << "the feed is public";
    if (header.symbol() == symbol_ && header.symbolSequence() > sequence_) {
      ASSERT_EQ(header.symbolSequence(), ++sequence_);
      ApplyMessage(message);
    }
  }
}

void PacketBook::ApplyMessage(std::span<const std::byte> message) {
  if (const auto trade = As<sbe::Trade>(message)) {
    orders_.Fill(trade->makerOrderId(), trade->makerLeavesQuantity());
    return;
  }
  const auto update = As<sbe::BookUpdate>(message);
  if (!update) {
    EXPECT_EQ(TemplateIdOf(message), sbe::SymbolDefinition::sbeTemplateId());
    const ReplySource source = SourceOfReply(message).value();
    EXPECT_TRUE(source.session == 0 && source.request == RequestId()) << "the feed is public";
  } else if (update->action() == sbe::BookAction::ADD) {
    orders_.Add({.order_id = update->orderId(),
                 .price_ticks = update->price(),
                 .quantity_lots = update->quantity(),
                 .side = static_cast<BookSide>(update->sideRaw())});
  } else if (update->action() == sbe::BookAction::REDUCE) {
    orders_.Reduce(update->orderId(), update->quantity());
  } else if (update->action() == sbe::BookAction::MOVE) {
    orders_.Move(update->orderId(), update->price(), update->quantity());
  } else {
    orders_.Remove(update->orderId());
  }
}

std::vector<FoldedOrder> PacketBook::Orders() const {
  std::vector<FoldedOrder> orders;
  for (const BookSide side : {BookSide::kBuy, BookSide::kSell}) {
    orders_.VisitBestFirst(side, [&](const FoldedOrder& order) { orders.push_back(order); });
  }
  return orders;
}

}  // namespace lockstep
