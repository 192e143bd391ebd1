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

#include "base/assert.h"
#include "base/limits.h"
#include "base/time_units.h"
#include "engine/engine_view.h"
#include "engine/matching_engine.h"
#include "lockstep/engine.h"
#include "protocol/commands.h"
#include "protocol/registered_accounts.h"
#include "protocol/rules.h"
#include "sdk/engine/entry_writer.h"
#include "sdk/engine/listener_sink.h"
#include "sdk/engine/saved_state.h"

namespace lockstep::engine {
namespace {

constexpr std::int64_t kYear2100Ns = 4'102'444'800 * kNsPerSecond;
constexpr Result kInvalidDefinition{.error = "INVALID_DEFINITION"};
constexpr Result kNoBalances{.error = "NO_BALANCES"};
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

// The first account of an engine without wallets, which deposits the shared balances.
constexpr std::uint64_t kDepositor = 1;
// An engine that has this many orders and accounts moves to huge pages.
constexpr std::uint32_t kLargeEngineRows = 4'096;

}  // namespace

class Engine::Impl {
 public:
  Impl(Listener& listener, Wallets wallets)
      : sink_(listener),
        entry_(wallets == Wallets::kInside
                   ? 0
                   : kCommandSenderIsRegistered | kCommandTargetIsRegistered),
        // No command has a request id, so the table of requests stays empty.
        limits_{.max_requests = 1'024,
                .uses_huge_pages = false,
                .shares_balances = wallets != Wallets::kInside,
                .largest_pools = kLargestLibraryPools,
                .starts_in_entry = UINT32_MAX,
                .writes_postings = false} {
    ActivateNewestRules();
    // A log that sets no sizes has those of the first release.
    static_cast<void>(Execute<sbe::SetPoolSizes>([this](sbe::SetPoolSizes& command) {
      command.accounts(limits_.max_accounts).accountSymbols(limits_.max_account_symbols);
    }));
  }

  // Applies one command of no account, whose fields `fill` sets.
  template <class Codec>
  Result Execute(const auto& fill) {
    Result result;
    const Result called = Call([&] {
      entry_.Add<Codec>(0, fill);
      Apply({&result, 1});
    });
    return called.ok() ? result : called;
  }

  // Applies Orders or Commands.
  template <class Item>
  Result ExecuteAll(std::span<const Item> items, std::span<Result> results) {
    return Call([&] {
      for (std::size_t first = 0; first < items.size(); first += EntryWriter::kMaxCommands) {
        const std::size_t count = std::min(items.size() - first, EntryWriter::kMaxCommands);
        for (std::size_t at = first; at < first + count; ++at) {
          entry_.Add(items[at]);
          results[at] = {};
        }
        Apply(results.subspan(first, count));
      }
    });
  }
  template <class Item>
  Result ExecuteOne(const Item& item) {
    Result result;
    const Result called = ExecuteAll<Item>({&item, 1}, {&result, 1});
    return called.ok() ? result : called;
  }

  template <class Codec>
  Result Adjust(std::uint64_t account, std::uint32_t asset, std::int64_t amount) {
    return Execute<Codec>([&](Codec& command) {
      command.targetAccount(account).asset(asset).amount(amount);
      command.source(1).number(static_cast<std::uint64_t>(position_));
    });
  }

  Result SetTime(std::int64_t time_ns) {
    if (is_in_call_) {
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
      static_cast<void>(Execute<sbe::Tick>([](sbe::Tick& /*tick*/) {}));
    }
    return SaveState(*engine_, limits_.shares_balances);
  }

  Result Load(std::span<const std::byte> state) {
    if (is_in_call_) {
      return kCalledFromListener;
    }
    if (const Status status = Rebuild(state); !status.ok()) {
      return {.error = status.code() == StatusCode::kUnimplemented     ? "NEWER_STATE"
                       : status.code() == StatusCode::kInvalidArgument ? "OTHER_WALLETS"
                                                                       : "DAMAGED_STATE"};
    }
    position_ = View().log_position();
    time_ns_ = View().time_ns();
    ActivateNewestRules();
    return {};
  }

  std::vector<OrderUpdate> ReadOrders(std::uint32_t market, std::uint64_t account) {
    return sink_.Collect(
        [&] { account == 0 ? View().WriteOrders(market) : View().WriteOrders(market, account); });
  }

  [[nodiscard]] EngineView View() const { return engine_->View(); }
  [[nodiscard]] bool has_balances() const { return !limits_.shares_balances; }

 private:
  Result Call(const auto& apply) {
    if (is_in_call_) [[unlikely]] {
      return kCalledFromListener;
    }
    is_in_call_ = true;
    apply();
    is_in_call_ = false;
    sink_.Rethrow();
    return {};
  }

  void Apply(std::span<Result> results) {
    sink_.Begin();
    engine_->Apply(++position_, time_ns_, entry_.Finish());
    const bool has_traded = sink_.Deliver(results);
    // One entry activates only as many stops as 10,000 reports allow.
    while (has_traded && engine_->NextDeadlineNs() <= time_ns_) [[unlikely]] {
      sink_.Begin();
      engine_->Apply(++position_, time_ns_, entry_.Finish());
      sink_.Deliver({});
    }
    if (!limits_.uses_huge_pages &&
        View().order_count() + View().account_count() >= kLargeEngineRows) [[unlikely]] {
      limits_.uses_huge_pages = true;
      LOCKSTEP_ASSERT(Rebuild(SaveState(*engine_, limits_.shares_balances)).ok());
    }
  }

  [[gnu::cold]] Status Rebuild(std::span<const std::byte> state) {
    sink_.Discard();
    auto loaded = std::make_unique<MatchingEngine>(limits_, sink_);
    LOCKSTEP_RETURN_IF_ERROR(LoadSavedState(state, *loaded, limits_.shares_balances));
    engine_ = std::move(loaded);
    return Status::Ok();
  }

  void ActivateNewestRules() {
    if (engine_->Rules().number != kNewestRules) {
      static_cast<void>(Execute<sbe::ActivateRules>([](sbe::ActivateRules& command) {
        command.rules(kNewestRules).knownByAll(kNewestRules);
      }));
    }
  }

  ListenerSink sink_;
  EntryWriter entry_;
  EngineLimits limits_;
  std::unique_ptr<MatchingEngine> engine_ = std::make_unique<MatchingEngine>(limits_, sink_);
  std::int64_t position_ = 0;
  std::int64_t time_ns_ = 0;
  bool is_in_call_ = false;
};

Engine::Engine(Listener& listener) : Engine(listener, Wallets::kInside) {}
Engine::Engine(Listener& listener, Wallets wallets)
    : impl_(std::make_unique<Impl>(listener, wallets)) {}
Engine::~Engine() = default;

Result Engine::SetTime(std::int64_t time_ns) { return impl_->SetTime(time_ns); }

Result Engine::SetCapacity(const Capacity& capacity) {
  return impl_->Execute<sbe::SetPoolSizes>([&](sbe::SetPoolSizes& command) {
    command.accounts(capacity.accounts).assets(capacity.assets).symbols(capacity.markets);
    command.orders(capacity.orders).accountSymbols(capacity.account_markets);
  });
}

Result Engine::CreateAsset(const Asset& asset) {
  const auto name = Pad(asset.name);
  if (!name) {
    return kInvalidDefinition;
  }
  const Result created = impl_->Execute<sbe::CreateAsset>([&](sbe::CreateAsset& command) {
    command.asset(asset.id).scale(AsScale(asset.decimals)).putName(name->data());
  });
  return !created.ok() || impl_->has_balances()
             ? created
             : impl_->Adjust<sbe::Deposit>(kDepositor, asset.id, limits::kMaxAmount);
}

Result Engine::CreateMarket(const Market& market) {
  const auto name = Pad(market.name);
  if (!name) {
    return kInvalidDefinition;
  }
  return impl_->Execute<sbe::CreateSymbol>([&](sbe::CreateSymbol& command) {
    command.symbol(market.id).baseAsset(market.base).quoteAsset(market.quote);
    command.priceScale(AsScale(market.price_decimals));
    command.quantityScale(AsScale(market.quantity_decimals));
    command.makerFeePpm(market.maker_fee_ppm).takerFeePpm(market.taker_fee_ppm);
    command.status(sbe::TradingStatus::TRADING).putName(name->data());
    command.filters().tickMultiple(market.tick).lotMultiple(market.step);
  });
}

Result Engine::CreateAccount(std::uint64_t account) {
  if (!impl_->has_balances() && account != 0) {
    return {};
  }
  return impl_->Execute<sbe::CreateAccount>(
      [&](sbe::CreateAccount& command) { command.newAccount(account); });
}

Result Engine::Deposit(std::uint64_t account, std::uint32_t asset, std::int64_t amount) {
  return impl_->has_balances() ? impl_->Adjust<sbe::Deposit>(account, asset, amount) : kNoBalances;
}

Result Engine::Withdraw(std::uint64_t account, std::uint32_t asset, std::int64_t amount) {
  return impl_->has_balances() ? impl_->Adjust<sbe::Withdraw>(account, asset, amount) : kNoBalances;
}

Result Engine::Place(const Order& order) { return impl_->ExecuteOne(order); }

Result Engine::Cancel(const OrderRef& order) {
  return Execute({Action::kCancel, {order.account, order.market}, order.order_id});
}

Result Engine::Replace(const OrderRef& order, std::int64_t price, std::int64_t quantity) {
  return Execute(
      {Action::kReplace, {order.account, order.market, {}, price, quantity}, order.order_id});
}

Result Engine::Reduce(const OrderRef& order, std::int64_t quantity) {
  return Execute({Action::kReduce, {order.account, order.market, {}, 0, quantity}, order.order_id});
}

Result Engine::Execute(const Command& command) { return impl_->ExecuteOne(command); }

Result Engine::ExecuteAll(std::span<const Command> commands, std::span<Result> results) {
  return results.size() < commands.size() ? Result{.error = "TOO_FEW_RESULTS"}
                                          : impl_->ExecuteAll(commands, results);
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
  return impl_->has_balances() ? Balance{.free = funds.free, .locked = funds.locked} : Balance{};
}

std::vector<OrderUpdate> Engine::ReadOrders(std::uint32_t market, std::uint64_t account) const {
  std::vector<OrderUpdate> orders = impl_->ReadOrders(market, account);
  std::ranges::sort(orders, {}, [](const OrderUpdate& update) { return update.order.order_id; });
  return orders;
}

std::vector<std::byte> Engine::Save() const { return impl_->Save(); }
Result Engine::Load(std::span<const std::byte> state) { return impl_->Load(state); }

// Engine::Place for programs that were compiled with release 0.4, whose Order ends before `client_id`.
[[gnu::visibility("default")]] Result PlaceShortOrder(
    Engine& engine,
    const std::byte* order) __asm__("_ZN8lockstep6engine6Engine5PlaceERKNS0_5OrderE");
Result PlaceShortOrder(Engine& engine, const std::byte* order) {
  Order whole;
  std::memcpy(static_cast<void*>(&whole), order, offsetof(Order, client_id));
  return engine.Place(whole);
}

}  // namespace lockstep::engine
