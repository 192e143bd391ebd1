#include "bench/engine/flow_entries.h"

#include <fmt/format.h>

#include <algorithm>
#include <string>
#include <utility>

#include "base/assert.h"
#include "base/limits.h"
#include "base/time_units.h"
#include "engine/memory/hash.h"
#include "protocol/commands.h"
#include "protocol/contracts.h"
#include "protocol/entry.h"
#include "protocol/request_window.h"
#include "protocol/sessions.h"

namespace lockstep {
namespace {

// Enough for each tape, and small enough for a thousand accounts.
constexpr std::int64_t kFlowFunds = 1'000'000'000'000'000;
constexpr std::uint32_t kFlowQuoteAssets = 5;
constexpr std::uint32_t kFirstFlowFeed = 100'000'001;
constexpr std::uint32_t kFlowFeeds = 3;
constexpr std::uint32_t kFirstFlowFund = kFirstFlowFeed + kFlowFeeds;
constexpr std::int64_t kContractTick = 100'000'000;

std::string ClientIdOf(std::uint64_t order_id, const FlowStyle& style) {
  if (!style.client_ids) {
    return "";
  }
  return style.long_ids ? fmt::format("{:016x}{:016x}", Mix(order_id, 1, 1), Mix(order_id, 2, 2))
                        : fmt::format("order-{}", order_id);
}

class FlowEncoder {
 public:
  explicit FlowEncoder(const FlowStyle& style) : style_(style) {}

  // `middle_ticks`: the index price of all contracts.
  void OpenMarkets(std::uint32_t symbols, std::uint32_t accounts, std::int64_t middle_ticks);
  void AddRecord(const FlowRecord& record);
  // Ends the current entry, and returns how many there are.
  std::size_t SetBatchBytes(std::size_t batch_bytes) {
    Flush();
    batch_bytes_ = batch_bytes;
    return entries_.size();
  }
  EncodedEntries Finish() {
    Flush();
    return std::move(entries_);
  }

 private:
  // All contracts settle in one asset.
  [[nodiscard]] std::uint32_t QuoteAssets() const {
    return style_.futures ? 1 : std::min(symbols_, kFlowQuoteAssets);
  }
  [[nodiscard]] std::uint32_t BaseOf(std::uint32_t symbol) const {
    return QuoteAssets() + 1 + (symbol - 1) / std::min(symbols_, kFlowQuoteAssets);
  }
  void CreateSymbol(std::uint32_t symbol);
  void CreateAccount(std::uint32_t account);
  void PostPrices();

  // Adds a command without a request id.
  template <class Codec, class Fill>
  void Add(Fill&& fill) {
    std::byte bytes[limits::kMaxCommandBytes] = {};
    auto codec = Encode<Codec>(bytes, sizeof(bytes));
    fill(codec);
    Append({bytes, kMessageHeaderBytes + codec.encodedLength()});
  }
  template <class Codec, class Fill>
  void AddRequest(const FlowRecord& record, Fill&& fill);
  void AddStep(std::uint64_t account, const SessionStep& step);
  void Append(std::span<const std::byte> command);
  void Flush();

  FlowStyle style_;
  std::uint32_t symbols_ = 0;
  std::int64_t middle_ticks_ = 0;
  std::size_t batch_bytes_ = limits::kMinBatchBytes;
  std::int64_t time_ns_ = kNsPerSecond;
  std::uint64_t deposits_ = 0;
  std::vector<std::uint64_t> requests_;        // by owner
  std::vector<std::uint64_t> last_order_ids_;  // by symbol
  std::vector<std::uint64_t> order_ids_{0};    // the engine's, by the tape's
  std::vector<std::byte> buffer_ = std::vector<std::byte>(limits::kMaxBatchBytes);
  EntryBuilder builder_{buffer_.data(), buffer_.size()};
  EncodedEntries entries_;
};

void FlowEncoder::OpenMarkets(std::uint32_t symbols, std::uint32_t accounts,
                              std::int64_t middle_ticks) {
  symbols_ = symbols;
  middle_ticks_ = middle_ticks;
  requests_.resize(accounts + 1);
  last_order_ids_.resize(symbols);
  if (style_.rules != 0) {
    Add<sbe::ActivateRules>(
        [&](auto& command) { command.rules(style_.rules).knownByAll(style_.rules); });
    Flush();  // the rules take effect from the next entry
  }
  for (std::uint32_t asset = 1; asset <= BaseOf(symbols); ++asset) {
    Add<sbe::CreateAsset>(
        [&](auto& command) { command.asset(asset).scale(8).putName("A" + std::to_string(asset)); });
  }
  for (std::uint32_t symbol = 1; symbol <= symbols; ++symbol) {
    CreateSymbol(symbol);
  }
  for (std::uint32_t account = 1; account <= accounts; ++account) {
    CreateAccount(account);
  }
  for (int second = 0; style_.futures && second < 5; ++second) {
    PostPrices();
    Flush();
    time_ns_ += kNsPerSecond;
  }
}

void FlowEncoder::CreateSymbol(std::uint32_t symbol) {
  Add<sbe::CreateSymbol>([&](auto& command) {
    command.symbol(symbol).baseAsset(BaseOf(symbol)).quoteAsset(1 + (symbol - 1) % QuoteAssets());
    command.priceScale(style_.futures ? 0 : 2).quantityScale(style_.futures ? 3 : 5);
    command.makerFeePpm(1'000).takerFeePpm(1'000).status(sbe::TradingStatus::TRADING);
    auto& filters = command.filters().tickMultiple(1).lotMultiple(1).minQuantity(1).minNotional(1);
    if (style_.band) {  // wide enough for the farthest orders of x1k
      filters.bidMultiplierUpPpm(5'000'000).bidMultiplierDownPpm(50'000);
      filters.askMultiplierUpPpm(5'000'000).askMultiplierDownPpm(50'000).maxOpenOrders(2'000);
    }
    command.putName("S" + std::to_string(symbol));
  });
  if (!style_.futures) {
    return;
  }
  Add<sbe::SetContract>([&](auto& command) {
    const TierRows tiers = {{{.floor = 0, .max_leverage = 100, .maintenance_ppm = 5'000}}};
    FeedRows feeds{};
    for (std::uint32_t i = 0; i < kFlowFeeds; ++i) {
      feeds[i] = {.account = kFirstFlowFeed + i, .weight = 1, .is_own_market = 0};
    }
    command.symbol(symbol).firstMark(middle_ticks_ * kContractTick);
    command.fundAccount(kFirstFlowFund + symbol).liquidationFeePpm(1'250);
    command.fundingInterest(10'000).fundingCap(300'000).fundingHours(8);
    command.putTiers(reinterpret_cast<const char*>(tiers.data()));
    command.putFeeds(reinterpret_cast<const char*>(feeds.data()));
  });
}

void FlowEncoder::CreateAccount(std::uint32_t account) {
  Add<sbe::CreateAccount>([&](auto& command) { command.newAccount(account); });
  for (std::uint32_t asset = 1; asset <= (style_.futures ? 1 : BaseOf(symbols_)); ++asset) {
    Add<sbe::Deposit>([&](auto& command) {
      command.targetAccount(account).asset(asset).amount(kFlowFunds).source(1).number(++deposits_);
    });
  }
  if (style_.futures) {
    Add<sbe::ChangeHolding>([&](auto& command) {
      command.symbol(1).change(sbe::HoldingChange::WALLET).value(kFlowFunds);
      command.header().account(account);
    });
  }
  if (style_.sessions) {
    AddStep(account,
            {.kind = StepKind::OPEN, .number = 1, .payload = std::as_bytes(std::span("TAPE"))});
  }
}

void FlowEncoder::PostPrices() {
  for (std::uint32_t symbol = 1; symbol <= symbols_; ++symbol) {
    for (std::uint32_t feed = kFirstFlowFeed; feed < kFirstFlowFeed + kFlowFeeds; ++feed) {
      Add<sbe::PostPrice>([&](auto& command) {
        command.symbol(symbol).number(static_cast<std::uint64_t>(time_ns_)).feedTimeNs(time_ns_);
        command.price(middle_ticks_ * kContractTick).header().account(feed);
      });
    }
  }
}

void FlowEncoder::AddRecord(const FlowRecord& record) {
  const std::int64_t second = time_ns_ / kNsPerSecond;
  time_ns_ += kNsPerSecond / style_.commands_per_second;
  if (style_.futures && time_ns_ / kNsPerSecond != second) {
    PostPrices();
  }
  const std::string client_id = ClientIdOf(record.order_id, style_);
  const std::uint64_t order_id =
      style_.client_ids || record.order_id >= order_ids_.size() ? 0 : order_ids_[record.order_id];
  if (record.type == FlowRecord::kCancel) {
    AddRequest<sbe::CancelOrder>(record, [&](auto& cancel) {
      cancel.orderId(order_id).putOrigClientOrderId(client_id).putClientOrderId(client_id);
    });
  } else if (record.type == FlowRecord::kReprice) {
    AddRequest<sbe::ReplaceOrder>(record, [&](auto& replace) {
      replace.orderId(order_id).newPrice(record.price).putOrigClientOrderId(client_id);
      if (style_.client_ids) {
        replace.putClientOrderId(client_id);
      }
    });
  } else {
    order_ids_.push_back(++last_order_ids_[record.symbol]);
    AddRequest<sbe::NewOrder>(record, [&](auto& order) {
      const bool rests = record.type == FlowRecord::kLimit;
      order.side(record.side == 1 ? sbe::Side::BUY : sbe::Side::SELL);
      order.orderType(sbe::OrderType::LIMIT);
      order.timeInForce(rests ? sbe::TimeInForce::GTC : sbe::TimeInForce::IOC);
      order.price(record.price).quantity(record.quantity).putClientOrderId(client_id);
    });
  }
}

template <class Codec, class Fill>
void FlowEncoder::AddRequest(const FlowRecord& record, Fill&& fill) {
  std::byte bytes[limits::kMaxCommandBytes] = {};
  auto codec = Encode<Codec>(bytes, sizeof(bytes));
  const std::uint64_t number = ++requests_[record.owner];
  auto& header = codec.symbol(record.symbol + 1U).header();
  header.account(record.owner).originSession(record.owner).gatewayReceivedNs(time_ns_);
  if (style_.numbered) {
    header.requestIdHigh(1).requestIdLow(number).flags(kCommandIsSequenced);
  } else {
    header.requestIdHigh(Mix(record.owner, number, 1)).requestIdLow(Mix(record.owner, number, 2));
  }
  fill(codec);
  const std::span<const std::byte> command(bytes, kMessageHeaderBytes + codec.encodedLength());
  if (style_.sessions) {
    AddStep(record.owner, {.kind = StepKind::EXECUTE,
                           .connection = record.owner,
                           .number = 1 + number,
                           .payload = command});
  } else {
    Append(command);
  }
}

void FlowEncoder::AddStep(std::uint64_t account, const SessionStep& step) {
  std::byte bytes[limits::kMaxCommandBytes];
  const std::span<std::byte> command = EncodeSessionStep(step, bytes);
  Decode<sbe::SessionStep>(command).header().account(account);
  Append(command);
}

void FlowEncoder::Append(std::span<const std::byte> command) {
  if (builder_.count() != 0 && batch_bytes_ != 0 && builder_.Add(command)) {
    return;
  }
  Flush();
  builder_ = EntryBuilder(buffer_.data(), std::max(batch_bytes_, limits::kMinBatchBytes));
  builder_.Begin(1, 1, entries_.size() + 1);
  LOCKSTEP_ASSERT(builder_.Add(command));
}

void FlowEncoder::Flush() {
  if (builder_.count() != 0) {
    entries_.Add(builder_.Finish(), time_ns_);
    builder_.Begin(1, 1, 0);
  }
}

}  // namespace

EncodedEntries EncodeMarket(std::uint32_t accounts, std::uint32_t rules) {
  FlowEncoder encoder({.rules = rules, .band = false});
  encoder.OpenMarkets(1, accounts, 0);
  return encoder.Finish();
}

EncodedFlow EncodeFlow(const StandardFlow& flow, std::size_t commands, std::size_t batch_bytes,
                       const FlowStyle& style) {
  const std::span records = std::span(flow.records).first(flow.prefill + commands);
  std::uint32_t symbols = 1;
  std::vector<std::int64_t> prices{1};
  for (const FlowRecord& record : records) {
    symbols = std::max(symbols, record.symbol + 1U);
  }
  for (const FlowRecord& record : records.first(flow.prefill)) {
    prices.push_back(record.price);
  }
  std::ranges::sort(prices);

  FlowEncoder encoder(style);
  encoder.OpenMarkets(symbols, FlowRecord::kOwners, prices[prices.size() / 2]);
  for (const FlowRecord& record : records.first(flow.prefill)) {
    encoder.AddRecord(record);
  }
  const std::size_t first_measured = encoder.SetBatchBytes(batch_bytes);
  for (const FlowRecord& record : records.last(commands)) {
    encoder.AddRecord(record);
  }
  return {.entries = encoder.Finish(), .first_measured = first_measured};
}

}  // namespace lockstep
