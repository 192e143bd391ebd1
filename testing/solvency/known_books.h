// The state of two contracts as the clients see it: wallets, positions, orders and insurance funds.
//
// Units: amounts and prices in 1e-8 USDT, quantities in lots.
// A side is +1 (buy, long) or -1.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "base/power_of_ten.h"
#include "protocol/contracts.h"

namespace lockstep::solvency {

inline constexpr std::int64_t kUsdt = 100'000'000;
inline constexpr std::int64_t kPpm = limits::kPpm;

// A contract's symbol id is its index plus 1.
inline constexpr std::size_t kBtc = 0;
inline constexpr std::size_t kEth = 1;
inline constexpr std::array kContracts = {kBtc, kEth};
using Prices = std::array<std::int64_t, kContracts.size()>;

// The scales and first prices of both contracts.
struct Listing {
  std::uint8_t price_scale = 2;
  std::uint8_t quantity_scale = 3;
  Prices first_prices = {60'000 * kUsdt, 2'000 * kUsdt};
};
// Of the newest WatchedMarket. Only one market is watched at a time.
inline Listing listing;

inline std::int64_t Tick() { return kUsdt / PowerOfTen(listing.price_scale); }
inline std::int64_t LotsInUnit() { return PowerOfTen(listing.quantity_scale); }

inline constexpr auto kTiers = std::to_array<TierRow>({{0, 125, 4'000},
                                                       {50'000 * kUsdt, 100, 5'000},
                                                       {250'000 * kUsdt, 50, 10'000},
                                                       {1'000'000 * kUsdt, 20, 25'000}});

// Account ids run from 1 to kAccounts. One person controls accounts 1 to kColluders.
inline constexpr std::uint64_t kColluders = 3;
inline constexpr std::uint64_t kMaker = 4;
inline constexpr std::uint64_t kBystander = 5;
inline constexpr std::uint64_t kFirstOfCrowd = 8;  // these accounts are created on demand
inline constexpr std::uint64_t kAccounts = 15;
inline constexpr std::uint64_t kFirstFund = 2'001;

inline std::int64_t ValueOf(std::int64_t lots, std::int64_t price) {
  return lots * (price / LotsInUnit()) + lots * (price % LotsInUnit()) / LotsInUnit();
}
// Shifts the price by `ppm`, and rounds to a tick toward the original price.
[[nodiscard]] std::int64_t Shifted(std::int64_t price, std::int64_t ppm);
[[nodiscard]] std::int64_t MaintenanceOf(std::int64_t value);

struct Position {
  std::int64_t lots = 0;
  std::int64_t cost = 0;
  std::int64_t margin = 0;  // isolated positions only
};

// Identifies one of an account's positions.
struct PositionKey {
  std::size_t contract = 0;
  bool is_short = false;  // the SHORT position in hedge mode

  friend bool operator==(const PositionKey&, const PositionKey&) = default;
};
inline constexpr std::array kPositionKeys = {PositionKey{kBtc, false}, PositionKey{kBtc, true},
                                             PositionKey{kEth, false}, PositionKey{kEth, true}};
// The key of the cross margin group. An isolated margin group uses its position's key.
inline constexpr PositionKey kCross{kContracts.size(), false};
inline constexpr std::array kMarginGroups = {kCross, kPositionKeys[0], kPositionKeys[1],
                                             kPositionKeys[2], kPositionKeys[3]};

struct Risk {
  std::int64_t equity = 0;
  std::int64_t maintenance = 0;

  [[nodiscard]] bool IsHealthy() const {
    return maintenance == 0 ? equity >= 0 : equity > maintenance;
  }
};

struct Trader {
  std::int64_t wallet = 0;
  bool is_hedged = false;
  std::array<bool, kContracts.size()> is_isolated{};
  std::array<std::int64_t, kContracts.size()> leverage{20, 20};
  std::array<std::array<Position, 2>, kContracts.size()> positions{};

  [[nodiscard]] Position& At(PositionKey key) { return positions[key.contract][key.is_short]; }
  [[nodiscard]] const Position& At(PositionKey key) const {
    return positions[key.contract][key.is_short];
  }
  [[nodiscard]] PositionKey MarginGroupOf(PositionKey key) const {
    return is_isolated[key.contract] ? key : kCross;
  }
  [[nodiscard]] Risk RiskOf(PositionKey group, const Prices& prices) const;
  // The position that an order of this side changes.
  [[nodiscard]] PositionKey KeyFor(std::size_t contract, int side, bool is_reducing) const {
    return {contract, is_hedged && (side > 0) == is_reducing};
  }
  // How many lots an order of this side can close.
  [[nodiscard]] std::int64_t Closable(std::size_t contract, int side) const;
};

struct Fund {
  std::int64_t wallet = 0;
  std::int64_t lots = 0;
  std::int64_t cost = 0;  // includes the funding that these lots have paid

  [[nodiscard]] std::int64_t ProfitAt(std::int64_t price) const {
    return ValueOf(lots, price) - cost;
  }
  [[nodiscard]] std::int64_t EquityAt(std::int64_t price) const { return wallet + ProfitAt(price); }
  // `bought` is negative for a sell.
  void Book(std::int64_t bought, std::int64_t notional);
};

// What the exchange has earned in fees on the lots that a trader or a fund holds in one contract.
struct PaidFees {
  std::array<std::int64_t, 2> lots{};  // by PositionKey::is_short
  std::int64_t amount = 0;

  // Returns the fees of the lots that the fill closes.
  std::int64_t Book(bool is_short, std::int64_t bought, std::int64_t fee);
};

struct OpenOrder {
  std::uint64_t account = 0;
  std::uint64_t id = 0;
  PositionKey key;
  int side = 0;
  std::int64_t price = 0;
  std::int64_t lots = 0;
  bool is_reducing = false;
  bool has_trigger = false;
};

// The notional of the opening orders for one position.
struct OpenNotional {
  std::int64_t buys = 0;
  std::int64_t sells = 0;

  // The max position notional that these orders can lead to, from a position of this value.
  [[nodiscard]] std::int64_t Exposure(std::int64_t value) const;
};

struct KnownBooks {
  std::array<Trader, kAccounts + 1> traders{};
  std::array<Fund, kContracts.size()> funds{};
  std::vector<OpenOrder> orders;
  // By account and contract. Account 0 stands for the funds.
  std::array<std::array<PaidFees, kContracts.size()>, kAccounts + 1> fees{};
  Prices marks = listing.first_prices;
  std::array<bool, kContracts.size()> is_frozen{true, true};

  [[nodiscard]] OpenNotional OpenOf(std::uint64_t account, PositionKey key) const;
  // The margin available for new orders.
  [[nodiscard]] std::int64_t AvailableOf(std::uint64_t account) const;
};

}  // namespace lockstep::solvency
