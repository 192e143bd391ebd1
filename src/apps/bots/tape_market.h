// Queries a running exchange for its assets and symbols, and creates those that a tape needs.
//
// Threads: one caller at a time.
// Errors: see SbeClient. Also kInvalidArgument if the exchange rejects a command.
#pragma once

#include <cstdint>
#include <map>
#include <string>

#include "base/status.h"
#include "client/command_builder.h"
#include "client/sbe_client.h"
#include "lockstep_sbe/TradingStatus.h"

namespace lockstep {

struct ListedAsset {
  std::uint32_t asset = 0;
  std::uint8_t scale = 0;
};

struct TapeMarket {
  std::uint32_t symbol = 0;
  std::uint32_t base_asset = 0;
  std::uint32_t quote_asset = 0;
  std::uint8_t price_scale = 0;
  std::uint8_t quantity_scale = 0;
  std::uint8_t base_scale = 0;
  std::uint8_t quote_scale = 0;
  sbe::TradingStatus::Value status = sbe::TradingStatus::TRADING;
  bool is_new = false;  // created by this call to EnsureMarket
};

struct Listings {
  std::map<std::string, ListedAsset> assets;
  std::map<std::string, TapeMarket> symbols;
  std::int64_t position = 0;  // log position of the last applied entry
  std::uint64_t digest = 0;   // of the whole state at `position`
};

[[nodiscard]] Result<Listings> QueryReferenceData(SbeClient& client, CommandBuilder& commands);

// The symbol that a tape needs.
struct MarketSpec {
  std::string symbol;  // such as GOOGUSD
  std::string base;    // such as GOOG
  std::string quote;   // such as USD
  std::uint8_t price_scale = 0;
  std::uint8_t quantity_scale = 0;
};

// Returns the symbol; creates it and its assets if they are missing, without fees or filters.
// kInvalidArgument: the symbol exists with fewer decimals than the tape has, or accepts no orders.
// `client` is logged on as an operator.
[[nodiscard]] Result<TapeMarket> EnsureMarket(SbeClient& client, CommandBuilder& commands,
                                              const MarketSpec& spec);

}  // namespace lockstep
