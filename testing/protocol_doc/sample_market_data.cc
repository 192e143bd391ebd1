#include "lockstep_sbe/BookSnapshot.h"
#include "lockstep_sbe/DepthUpdate.h"
#include "lockstep_sbe/FeedPacket.h"
#include "lockstep_sbe/MarkPriceUpdate.h"
#include "lockstep_sbe/StatusUpdate.h"
#include "testing/protocol_doc/make_sample.h"
#include "testing/protocol_doc/sample_messages.h"

namespace lockstep {

std::vector<SampleMessage> SampleMarketData() {
  std::vector<SampleMessage> samples;
  samples.push_back(Make<sbe::DepthUpdate>("DepthUpdate", [](sbe::DepthUpdate& m) {
    m.position(4'096).timestampNs(1'700'000'000'000'200'000).firstUpdateId(898).lastUpdateId(900);
    m.symbol(1).snapshot(0).more(0).reserved16(0);
    auto& levels = m.levelsCount(2);
    levels.next().price(4'350'025).quantity(0).orderCount(0).side(sbe::Side::SELL);
    levels.reserved8(0).reserved16(0);
    levels.next().price(4'350'025).quantity(50'000).orderCount(1).side(sbe::Side::BUY);
    levels.reserved8(0).reserved16(0);
  }));
  samples.push_back(Make<sbe::BookSnapshot>("BookSnapshot", [](sbe::BookSnapshot& m) {
    m.position(4'096).symbolSequence(900).symbol(1).more(0).reserved8(0).reserved16(0);
    auto& orders = m.ordersCount(1);
    orders.next().orderId(42).price(4'350'025).quantity(50'000).side(sbe::Side::BUY);
    orders.reserved8(0).reserved16(0).reserved32(0);
  }));
  samples.push_back(Make<sbe::FeedPacket>("FeedPacket", [](sbe::FeedPacket& m) {
    m.feedId(1'700'000'000'000'000'000).packetNumber(512).member(1).messageCount(2).reserved16(0);
  }));
  samples.push_back(Make<sbe::StatusUpdate>("StatusUpdate", [](sbe::StatusUpdate& m) {
    FillEventHeader(m.header());
    m.header().account(0).symbolSequence(0).flags(0);
    m.lastSequence(900).auctionPrice(4'350'025).auctionQuantity(150'000).auctionSurplus(20'000);
    m.auctionEndNs(1'700'000'060'000'000'000).status(sbe::TradingStatus::AUCTION);
    m.auctionState(sbe::AuctionState::COLLECTING).role(sbe::SymbolRole::OPEN).putCluster("", 0);
  }));
  samples.push_back(Make<sbe::MarkPriceUpdate>("MarkPriceUpdate", [](sbe::MarkPriceUpdate& m) {
    FillEventHeader(m.header());
    m.header().account(0).symbolSequence(0).flags(0);
    m.markPrice(4'350'000'000'000).indexPrice(4'350'000'000'000).fundingRate(10'000);
    m.nextFundingRate(12'000).nextFundingNs(1'700'006'400'000'000'000);
  }));
  return samples;
}

}  // namespace lockstep
