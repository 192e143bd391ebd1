// Implements include/lockstep/engine.h.
#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <memory>
#include <optional>
#include <span>
#include <string_view>
#include <utility>
#include <vector>

#include "base/limits.h"
#include "base/time_units.h"
#include "engine/engine_view.h"
#include "engine/matching_engine.h"
#include "lockstep/engine.h"
#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/rules.h"
#include "sdk/engine/listener_sink.h"
#include "sdk/engine/saved_state.h"

namespace lockstep::engine {
namespace {

constexpr std::int64_t kYear2100Ns = 4'102'444'800 * kNsPerSecond;
constexpr Result kInvalidDefinition{.error = "INVALID_DEFINITION"};
constexpr Result kCalledFromListener{.error = "CALLED_FROM_LISTENER"};

using PaddedName = std::array<char, sbe::CreateAsset::nameLength()>;

std::optional<PaddedName> Pad(std::string_view name) {
  PaddedName padded{};
  if (name.size() > padded.size() || name.contains('\0')) {
    return std::nullopt;
  }
  std::ranges::copy(name, padded.begin());
  return padded;
}

// The engine refuses the result for any number that is not a scale.
std::uint8_t AsScale(int decimals) {
  return static_cast<std::uint8_t>(decimals < 0 ? UINT8_MAX : std::min(decimals, UINT8_MAX));
}

// No command has a request id, so the table of requests stays empty.
constexpr EngineLimits kLibraryLimits{.max_requests = 1'024};

}  // namespace

class Engine::Impl {
 public:
  explicit Impl(Listener& listener) : sink_(listener) {
    EntryBuilder builder(entry_.data(), entry_.size());
    builder.Begin(0, 0, 0);
    Decode<sbe::EntryHeader>(entry_).commandCount(1);
    ActivateNewestRules();
  }

  // Applies one command, whose fields `fill` sets. The others are 0.
  template <class Codec>
  Result Execute(std::uint64_t account, const auto& fill) {
    if (is_delivering_) [[unlikely]] {
      return kCalledFromListener;
    }
    std::byte* const command = entry_.data() + kCommandAt;
    std::memset(command, 0, kMessageHeaderBytes + Codec::sbeBlockLength());
    auto codec = Encode<Codec>(command, limits::kMaxCommandBytes);
    codec.header().account(account);
    fill(codec);
    return Apply(static_cast<std::uint32_t>(kMessageHeaderBytes + codec.encodedLength()));
  }

  template <class Codec>
  Result Adjust(std::uint64_t account, std::uint32_t asset, std::int64_t amount) {
    return Execute<Codec>(0, [&](Codec& command) {
      command.targetAccount(account).asset(asset).amount(amount);
      command.source(1).number(static_cast<std::uint64_t>(position_));
    });
  }

  Result SetTime(std::int64_t time_ns) {
    if (is_delivering_) {
      return kCalledFromListener;
    }
    if (time_ns < time_ns_ || time_ns >= kYear2100Ns) {
      return {.error = "INVALID_TIME"};
    }
    time_ns_ = time_ns;
    return {};
  }

  // The engine learns the time only from an entry.
  std::vector<std::byte> Save() {
    if (View().time_ns() != time_ns_) {
      static_cast<void>(Execute<sbe::Tick>(0, [](sbe::Tick& /*tick*/) {}));
    }
    return SaveState(*engine_);
  }

  Result Load(std::span<const std::byte> state) {
    if (is_delivering_) {
      return kCalledFromListener;
    }
    sink_.Discard();
    auto loaded = std::make_unique<MatchingEngine>(kLibraryLimits, sink_);
    if (const Status status = LoadSavedState(state, *loaded); !status.ok()) {
      return {.error =
                  status.code() == StatusCode::kUnimplemented ? "NEWER_STATE" : "DAMAGED_STATE"};
    }
    engine_ = std::move(loaded);
    position_ = View().log_position();
    time_ns_ = View().time_ns();
    ActivateNewestRules();
    return {};
  }

  [[nodiscard]] EngineView View() const { return engine_->View(); }

 private:
  static constexpr std::size_t kCommandAt = kEntryHeaderBytes + kCommandPrefixBytes;

  // Also ends when a listener throws.
  class Delivery {
   public:
    explicit Delivery(bool& is_active) : is_active_(is_active) { is_active_ = true; }
    ~Delivery() { is_active_ = false; }
    Delivery(const Delivery&) = delete;
    Delivery& operator=(const Delivery&) = delete;

   private:
    bool& is_active_;
  };

  Result Apply(std::uint32_t command_bytes) {
    std::memcpy(entry_.data() + kEntryHeaderBytes, &command_bytes, sizeof(command_bytes));
    sink_.Begin();
    engine_->Apply(++position_, time_ns_, std::span(entry_).first(kCommandAt + command_bytes));
    const Delivery delivery(is_delivering_);
    return sink_.Deliver();
  }

  void ActivateNewestRules() {
    if (engine_->Rules().number != kNewestRules) {
      static_cast<void>(Execute<sbe::ActivateRules>(0, [](sbe::ActivateRules& command) {
        command.rules(kNewestRules).knownByAll(kNewestRules);
      }));
    }
  }

  ListenerSink sink_;
  std::unique_ptr<MatchingEngine> engine_ = std::make_unique<MatchingEngine>(kLibraryLimits, sink_);
  std::int64_t position_ = 0;
  std::int64_t time_ns_ = 0;
  bool is_delivering_ = false;
  alignas(8) std::array<std::byte, kCommandAt + limits::kMaxCommandBytes> entry_{};
};

Engine::Engine(Listener& listener) : impl_(std::make_unique<Impl>(listener)) {}
Engine::~Engine() = default;

Result Engine::SetTime(std::int64_t time_ns) { return impl_->SetTime(time_ns); }

Result Engine::SetCapacity(const Capacity& capacity) {
  return impl_->Execute<sbe::SetPoolSizes>(0, [&](sbe::SetPoolSizes& command) {
    command.accounts(capacity.accounts).assets(capacity.assets).symbols(capacity.markets);
    command.orders(capacity.orders).accountSymbols(capacity.account_markets);
  });
}

Result Engine::CreateAsset(const Asset& asset) {
  const auto name = Pad(asset.name);
  if (!name) {
    return kInvalidDefinition;
  }
  return impl_->Execute<sbe::CreateAsset>(0, [&](sbe::CreateAsset& command) {
    command.asset(asset.id).scale(AsScale(asset.decimals)).putName(name->data());
  });
}

Result Engine::CreateMarket(const Market& market) {
  const auto name = Pad(market.name);
  if (!name) {
    return kInvalidDefinition;
  }
  return impl_->Execute<sbe::CreateSymbol>(0, [&](sbe::CreateSymbol& command) {
    command.symbol(market.id).baseAsset(market.base).quoteAsset(market.quote);
    command.priceScale(AsScale(market.price_decimals));
    command.quantityScale(AsScale(market.quantity_decimals));
    command.makerFeePpm(market.maker_fee_ppm).takerFeePpm(market.taker_fee_ppm);
    command.status(sbe::TradingStatus::TRADING).putName(name->data());
    command.filters().tickMultiple(market.tick).lotMultiple(market.step);
  });
}

Result Engine::CreateAccount(std::uint64_t account) {
  return impl_->Execute<sbe::CreateAccount>(
      0, [&](sbe::CreateAccount& command) { command.newAccount(account); });
}

Result Engine::Deposit(std::uint64_t account, std::uint32_t asset, std::int64_t amount) {
  return impl_->Adjust<sbe::Deposit>(account, asset, amount);
}

Result Engine::Withdraw(std::uint64_t account, std::uint32_t asset, std::int64_t amount) {
  return impl_->Adjust<sbe::Withdraw>(account, asset, amount);
}

Result Engine::Place(const Order& order) {
  const bool has_default = order.time_in_force == TimeInForce::kGoodTillCancel;
  const TimeInForce time_in_force = order.type == OrderType::kMarket && has_default
                                        ? TimeInForce::kImmediateOrCancel
                                        : order.time_in_force;
  return impl_->Execute<sbe::NewOrder>(order.account, [&](sbe::NewOrder& command) {
    command.symbol(order.market).price(order.price).quantity(order.quantity);
    command.side(static_cast<sbe::Side::Value>(order.side));
    command.orderType(static_cast<sbe::OrderType::Value>(order.type));
    command.timeInForce(static_cast<sbe::TimeInForce::Value>(time_in_force));
    command.selfTradePrevention(
        static_cast<sbe::SelfTradePrevention::Value>(order.self_trade_prevention));
    command.putClientOrderId("", 0);
  });
}

Result Engine::Cancel(const OrderRef& order) {
  return impl_->Execute<sbe::CancelOrder>(order.account, [&](sbe::CancelOrder& command) {
    command.symbol(order.market).orderId(order.order_id);
    command.putOrigClientOrderId("", 0).putClientOrderId("", 0);
  });
}

Result Engine::Replace(const OrderRef& order, std::int64_t price, std::int64_t quantity) {
  return impl_->Execute<sbe::ReplaceOrder>(order.account, [&](sbe::ReplaceOrder& command) {
    command.symbol(order.market).orderId(order.order_id).newPrice(price).newQuantity(quantity);
    command.putOrigClientOrderId("", 0);
  });
}

Result Engine::Reduce(const OrderRef& order, std::int64_t quantity) {
  return impl_->Execute<sbe::AmendOrder>(order.account, [&](sbe::AmendOrder& command) {
    command.symbol(order.market).orderId(order.order_id).newQuantity(quantity);
    command.putOrigClientOrderId("", 0).putClientOrderId("", 0);
  });
}

std::vector<Level> Engine::ReadBook(std::uint32_t market, Side side, std::size_t levels) const {
  std::vector<Level> book;
  if (side != Side::kBuy && side != Side::kSell) {
    return book;
  }
  // `levels` may be far more than the book has.
  std::vector<EngineView::DepthLevel> depth;
  std::size_t count = 0;
  while (count == depth.size() && count < levels) {
    depth.resize(std::min(levels, 64 + 4 * count));
    count = impl_->View().ReadDepth(market, std::to_underlying(side), depth);
  }
  book.reserve(count);
  for (const EngineView::DepthLevel& level : std::span(depth).first(count)) {
    book.push_back({.price = level.price_ticks, .quantity = level.lots, .orders = level.orders});
  }
  return book;
}

Balance Engine::ReadBalance(std::uint64_t account, std::uint32_t asset) const {
  const EngineView::Funds funds = impl_->View().SpotFunds(account, asset);
  return {.free = funds.free, .locked = funds.locked};
}

std::vector<std::byte> Engine::Save() const { return impl_->Save(); }
Result Engine::Load(std::span<const std::byte> state) { return impl_->Load(state); }

}  // namespace lockstep::engine
