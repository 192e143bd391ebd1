#include "testing/simulation/perpetual_market.h"

#include <algorithm>
#include <string_view>

#include "base/time_units.h"
#include "lockstep_sbe/CreateSymbol.h"
#include "lockstep_sbe/PostPrice.h"
#include "protocol/contracts.h"
#include "protocol/order_attributes.h"
#include "protocol/rules.h"
#include "testing/simulation/command_factory.h"
#include "testing/simulation/transfer_commands.h"

namespace lockstep::simulation {
namespace {

constexpr std::uint32_t kFirstFeed = 901;
constexpr std::uint32_t kFeeds = 3;
constexpr std::uint64_t kFundAccount = 50;
constexpr std::int64_t kUsdt = 100'000'000;
constexpr std::int64_t kTick = kUsdt / 100;

}  // namespace

PerpetualMarket::PerpetualMarket(SimulatedCluster& cluster, Timeline& timeline, const Pace& pace)
    : cluster_(cluster), timeline_(timeline), pace_(pace) {
  RunOnce();
}

void PerpetualMarket::Open() {
  cluster_.Submit(Make<sbe::CreateSymbol>([](sbe::CreateSymbol& codec) {
    codec.symbol(kContractSymbol).baseAsset(kAssets[0].id).quoteAsset(kAssets[1].id);
    codec.priceScale(2).quantityScale(3).makerFeePpm(kMakerFeePpm).takerFeePpm(kTakerFeePpm);
    codec.status(sbe::TradingStatus::TRADING);
    std::ranges::copy(std::string_view(kContractSymbolName), codec.name());
  }));
  cluster_.Submit(Make<sbe::SetContract>([this](sbe::SetContract& codec) {
    const TierRows tiers = {{{0, 100, 8'000}, {20'000 * kUsdt, 50, 15'000}}};
    const FeedRows feeds = {{{kFirstFeed, 1, 0}, {kFirstFeed + 1, 1, 0}, {kFirstFeed + 2, 1, 0}}};
    codec.symbol(kContractSymbol).firstMark(price_ticks_ * kTick).fundAccount(kFundAccount);
    codec.fundingHours(1).fundingInterest(10'000).fundingCap(300'000).liquidationFeePpm(5'000);
    codec.putTiers(reinterpret_cast<const char*>(tiers.data()));
    codec.putFeeds(reinterpret_cast<const char*>(feeds.data()));
  }));
}

void PerpetualMarket::RunOnce() {
  timeline_.After(timeline_.Between(kNsPerMs, pace_.max_sleep_ns * 8), [this] { RunOnce(); });
  if (!cluster_.log_checker().positions().has_contract()) {
    if (cluster_.log_checker().rules() == kNewestRules) {
      Open();
    }
    return;
  }
  const std::int64_t max_step = price_ticks_ / (timeline_.OneIn(5) ? 20 : 300);
  price_ticks_ = std::clamp<std::int64_t>(price_ticks_ + timeline_.Between(-max_step, max_step),
                                          500'000, 2'000'000);
  if (timeline_.OneIn(300)) {
    silent_until_ns_ = timeline_.now_ns() + 12 * kNsPerSecond;
  }
  ++posted_;
  for (std::uint32_t feed = timeline_.now_ns() < silent_until_ns_ ? 1 : 0; feed < kFeeds; ++feed) {
    cluster_.Submit(Make<sbe::PostPrice>([&](sbe::PostPrice& codec) {
      codec.header().account(kFirstFeed + feed);
      codec.symbol(kContractSymbol).number(posted_).price(price_ticks_ * kTick + feed);
      codec.feedTimeNs(MachineClock::kBeginNs + timeline_.now_ns());
    }));
  }
}

std::span<const std::byte> PerpetualMarket::Request(std::uint64_t account,
                                                    CommandBuilder& commands) {
  using What = sbe::HoldingChange;
  const auto change = [&](What::Value what, std::int64_t value) {
    return commands.ChangeHolding(kContractSymbol, what, value, sbe::HoldingSide::BOTH);
  };
  if (cluster_.log_checker().positions().WalletOf(account) < 20 * kUsdt) {
    return change(What::WALLET, timeline_.Between(1, 300 * kUsdt));
  }
  switch (timeline_.Below(30)) {
    case 0:
    case 1:
      return change(What::LEVERAGE, timeline_.Between(20, 100));
    case 2:
      return change(What::MARGIN_TYPE, timeline_.Between(0, 1));
    case 3:
      return change(What::WALLET, -timeline_.Between(1, 100 * kUsdt));
    case 4:
      return change(timeline_.OneIn(2) ? What::MARGIN : What::FUND, timeline_.Between(1, kUsdt));
    case 5:
      return commands.Query(QueryKind::kPositions);
    case 6:
    case 7:
      return commands.CancelAll(kContractSymbol);
    case 8:
      return commands.CancelAllAfter(1'000, kContractSymbol);
    default:
      return Order(commands);
  }
}

std::span<const std::byte> PerpetualMarket::Order(CommandBuilder& commands) {
  const auto near = [this] { return price_ticks_ + timeline_.Between(-8'000, 8'000); };
  NewOrderFields order{
      .symbol = kContractSymbol,
      .side = timeline_.OneIn(2) ? sbe::Side::BUY : sbe::Side::SELL,
      .time_in_force = timeline_.OneIn(8) ? sbe::TimeInForce::FOK : sbe::TimeInForce::GTC,
      .price_ticks = near(),
      .quantity_lots = timeline_.Between(1, 400),
      .reduce_only = timeline_.OneIn(8)};
  if (timeline_.OneIn(8)) {
    order.order_type = sbe::OrderType::STOP_LOSS_LIMIT;
    order.stop_price_ticks = near();
    order.on_mark = timeline_.OneIn(2);
    order.trailing_delta = timeline_.OneIn(3) ? kMinTrailingDelta : 0;
    order.post_only = timeline_.OneIn(8);
    order.price_protect = timeline_.OneIn(4);
    order.ends_with_position = order.reduce_only;
  }
  if (timeline_.OneIn(8)) {
    order.expires_s =
        (MachineClock::kBeginNs + timeline_.now_ns()) / kNsPerSecond + timeline_.Between(1, 3);
  }
  if (timeline_.OneIn(16)) {
    order.peg = Peg{.is_opposite = timeline_.OneIn(2)}.Byte();
    order.price_ticks = 0;
  }
  return commands.NewOrder(order);
}

}  // namespace lockstep::simulation
