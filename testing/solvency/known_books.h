// What the clients of two contracts know together: their wallets, positions and orders, and the funds.
//
// Units: money and prices in 1e-8 USDT, quantities in lots of 0.001. A side is +1 (buy, long) or -1.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "protocol/contracts.h"

namespace lockstep::solvency {

inline constexpr std::int64_t kUsdt = 100'000'000;
inline constexpr std::int64_t kTick = kUsdt / 100;
inline constexpr std::int64_t kLotsInUnit = 1'000;
inline constexpr std::int64_t kPpm = limits::kPpm;

// The symbol of a contract has the id of its number here, plus 1.
inline constexpr std::size_t kBtc = 0;
inline constexpr std::size_t kEth = 1;
inline constexpr std::array kContracts = {kBtc, kEth};
using Prices = std::array<std::int64_t, kContracts.size()>;
inline constexpr Prices kFirstPrices = {60'000 * kUsdt, 2'000 * kUsdt};
inline constexpr auto kTiers = std::to_array<TierRow>({{0, 125, 4'000},
                                                       {50'000 * kUsdt, 100, 5'000},
                                                       {250'000 * kUsdt, 50, 10'000},
                                                       {1'000'000 * kUsdt, 20, 25'000}});

// Accounts have the ids 1 to kAccounts. Those up to kColluders belong to one person.
inline constexpr std::uint64_t kColluders = 3;
inline constexpr std::uint64_t kMaker = 4;
inline constexpr std::uint64_t kBystander = 5;
inline constexpr std::uint64_t kAccounts = 7;
inline constexpr std::uint64_t kFirstFund = 2'001;

constexpr std::int64_t ValueOf(std::int64_t lots, std::int64_t price) {
  return lots * (price / kLotsInUnit) + lots * (price % kLotsInUnit) / kLotsInUnit;
}
// The price moved by so many ppm, on a tick, rounded toward the price.
[[nodiscard]] std::int64_t Moved(std::int64_t price, std::int64_t ppm);
[[nodiscard]] std::int64_t MaintenanceOf(std::int64_t value);

struct Position {
  std::int64_t lots = 0;
  std::int64_t cost = 0;
  std::int64_t margin = 0;  // if it is isolated
};

// Where a position is.
struct Place {
  std::size_t contract = 0;
  bool is_short = false;  // the SHORT one of hedge mode

  friend bool operator==(const Place&, const Place&) = default;
};
inline constexpr std::array kPlaces = {Place{kBtc, false}, Place{kBtc, true}, Place{kEth, false},
                                       Place{kEth, true}};
// A scope is named by the place of its isolated position, or by this one.
inline constexpr Place kCross{kContracts.size(), false};
inline constexpr std::array kMarginGroups = {kCross, kPlaces[0], kPlaces[1], kPlaces[2],
                                             kPlaces[3]};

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

  [[nodiscard]] Position& At(Place place) { return positions[place.contract][place.is_short]; }
  [[nodiscard]] const Position& At(Place place) const {
    return positions[place.contract][place.is_short];
  }
  [[nodiscard]] Place MarginGroupOf(Place place) const {
    return is_isolated[place.contract] ? place : kCross;
  }
  [[nodiscard]] Risk RiskOf(Place scope, const Prices& prices) const;
  // The position that an order of this side changes.
  [[nodiscard]] Place PlaceFor(std::size_t contract, int side, bool is_reducing) const {
    return {contract, is_hedged && (side > 0) == is_reducing};
  }
  // How many lots an order of this side can close.
  [[nodiscard]] std::int64_t Closable(std::size_t contract, int side) const;
};

struct Fund {
  std::int64_t wallet = 0;
  std::int64_t lots = 0;
  std::int64_t cost = 0;  // with the funding that these lots have paid

  [[nodiscard]] std::int64_t ProfitAt(std::int64_t price) const {
    return ValueOf(lots, price) - cost;
  }
  [[nodiscard]] std::int64_t EquityAt(std::int64_t price) const { return wallet + ProfitAt(price); }
  // `bought` below 0: it sells.
  void Book(std::int64_t bought, std::int64_t notional);
};

struct OpenOrder {
  std::uint64_t account = 0;
  std::uint64_t id = 0;
  Place place;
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

  // How far they may take a position of this value.
  [[nodiscard]] std::int64_t Exposure(std::int64_t value) const;
};

struct KnownBooks {
  std::array<Trader, kAccounts + 1> traders{};
  std::array<Fund, kContracts.size()> funds{};
  std::vector<OpenOrder> orders;
  Prices marks = kFirstPrices;
  std::array<bool, kContracts.size()> is_frozen{true, true};

  [[nodiscard]] OpenNotional OpenOf(std::uint64_t account, Place place) const;
  // What the account may use for new orders.
  [[nodiscard]] std::int64_t AvailableOf(std::uint64_t account) const;
};

}  // namespace lockstep::solvency
