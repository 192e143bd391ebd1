// lockstep admin: assets, symbols, contracts and kill switches.
#include <CLI/CLI.hpp>
#include <memory>
#include <string>

#include "admin/api/admin_endpoint.h"
#include "apps/admin/admin_builder.h"
#include "apps/admin/admin_text.h"

namespace lockstep {
namespace {

void AddFilters(const AdminBuilder& build, CLI::App& command) {
  build.Option(command, "--tick-size", "tickSize", "Price increment");
  build.Option(command, "--min-price", "minPrice", "Minimum price");
  build.Option(command, "--max-price", "maxPrice", "Maximum price");
  build.Option(command, "--step-size", "stepSize", "Quantity increment");
  build.Option(command, "--min-qty", "minQty", "Minimum quantity");
  build.Option(command, "--max-qty", "maxQty", "Maximum quantity");
  build.Option(command, "--min-notional", "minNotional", "Minimum notional (price × quantity)");
  build.Option(command, "--max-notional", "maxNotional", "Maximum notional (price × quantity)");
  build.Option(command, "--bid-multiplier-up", "bidMultiplierUp",
               "Maximum bid price, as a multiple of the last price");
  build.Option(command, "--bid-multiplier-down", "bidMultiplierDown",
               "Minimum bid price, as a multiple of the last price");
  build.Option(command, "--ask-multiplier-up", "askMultiplierUp",
               "Maximum ask price, as a multiple of the last price");
  build.Option(command, "--ask-multiplier-down", "askMultiplierDown",
               "Minimum ask price, as a multiple of the last price");
  build.Option(command, "--max-num-orders", "maxNumOrders", "Maximum open orders per account");
  build.Option(command, "--max-num-algo-orders", "maxNumAlgoOrders",
               "Maximum open conditional orders per account");
  build.Option(command, "--max-num-iceberg-orders", "maxNumIcebergOrders",
               "Maximum open iceberg orders per account");
  build.Option(command, "--max-num-order-lists", "maxNumOrderLists",
               "Maximum open order lists per account");
  build.Option(command, "--max-position", "maxPosition",
               "Maximum base asset balance per account, including open buy orders");
  build.Option(command, "--price-range", "priceRange",
               "How far one order may move the price before an auction starts, e.g. 0.03");
}

void AddAssetCommands(const AdminBuilder& build) {
  CLI::App& asset = build.Group("asset", "Manage assets");
  CLI::App& create = *asset.add_subcommand("create", "Define an asset");
  build.Argument(create, "name", "asset", "Asset, e.g. BTC");
  build.Option(
      create, "--scale", "scale",
      "Decimal places in an amount, 0 to 8; default: proposed from --supply or --usd-price");
  build.Option(create, "--supply", "supply",
               "The most that the exchange could ever hold, e.g. 21e6");
  build.Option(create, "--usd-price", "usdPrice", "Rough price of one unit in USD");
  build.Option(create, "--step-size", "stepSize", "The finest quantity increment of its markets");
  build.Option(create, "--id", "assetId",
               "Asset id, which a Coordinator requires; default: the next free id");
  AdminBuilder::AllClustersFlag(create);
  build.Creates(create, AdminEndpointId::kCreateAsset, AdminEndpointId::kPreviewAsset);
  CLI::App& rename = *asset.add_subcommand(
      "rename", "Give an asset a new name; requests may still use the old one");
  build.Argument(rename, "name", "asset", "Asset, e.g. MATIC");
  build.Argument(rename, "new-name", "newName", "Its new name, e.g. POL");
  AdminBuilder::AllClustersFlag(rename);
  build.Sends(rename, AdminEndpointId::kRenameAsset);
  CLI::App& list = *asset.add_subcommand("list", "List all assets");
  build.ClusterOption(list);
  build.Sends(list, AdminEndpointId::kAssets, AdminView::kAssets);
}

void AddDelistingCommands(const AdminBuilder& build, CLI::App& symbol) {
  CLI::App& delist = *symbol.add_subcommand(
      "delist", "Close a spot market and cancel all its orders, now or at an announced time");
  build.Argument(delist, "name", "symbol", "Symbol, e.g. BTCUSDT");
  const auto time = std::make_shared<std::string>("NOW");
  delist
      .add_option("--at", *time,
                  "When: 2026-05-01 or 2026-05-01T12:00 in UTC, or ms since 1970; default: now")
      ->transform(ToTimeParameter);
  delist.parse_complete_callback([arguments = build.arguments(), time] {
    arguments->parameters.emplace_back("delistTime", *time);
  });
  build.Sends(delist, AdminEndpointId::kSymbolDelisting);

  CLI::App& relist = *symbol.add_subcommand(
      "relist", "Revoke a spot market's delisting; a closed market then needs `resume`");
  build.Argument(relist, "name", "symbol", "Symbol, e.g. BTCUSDT");
  build.Fixed(relist, "delistTime", "NEVER");
  build.Sends(relist, AdminEndpointId::kSymbolDelisting);
}

void AddSymbolCommands(const AdminBuilder& build) {
  CLI::App& symbol = build.Group("symbol", "Manage markets, their status and trading rules");
  CLI::App& create =
      *symbol.add_subcommand("create", "Open a market; a Coordinator requires --cluster and --id");
  build.Argument(create, "name", "symbol", "Symbol, e.g. BTCUSDT");
  build.Option(create, "--base", "baseAsset", "The asset that is bought and sold", true);
  build.Option(create, "--quote", "quoteAsset", "The asset that pays for it", true);
  build.Option(create, "--price-scale", "priceScale",
               "Decimal places in a price; default: proposed from --tick-size or --price");
  build.Option(create, "--quantity-scale", "quantityScale",
               "Decimal places in a quantity; default: proposed from --step-size or --price");
  build.Option(create, "--price", "price",
               "Rough price in the quote asset, which the scales must suit");
  build.Option(create, "--status", "status", "Initial status; default: TRADING");
  build.Option(create, "--id", "symbolId", "Symbol id; default: the next free id");
  AddFilters(build, create);
  AddFeeOptions(build, create);
  build.ClusterOption(create);
  build.Creates(create, AdminEndpointId::kCreateSymbol, AdminEndpointId::kPreviewSymbol);

  AddPlacementSubcommands(build, symbol);

  CLI::App& status = *symbol.add_subcommand("status", "Set a market's status");
  build.Argument(status, "name", "symbol", "Symbol, e.g. BTCUSDT");
  build.Argument(status, "status", "status", "TRADING, POST_ONLY, CANCEL_ONLY, HALT or CLOSED");
  build.Sends(status, AdminEndpointId::kSymbolStatus);

  AddDelistingCommands(build, symbol);

  CLI::App& filters = *symbol.add_subcommand("filters", "Change filters; 0 disables a filter");
  build.Argument(filters, "name", "symbol", "Symbol, e.g. BTCUSDT");
  AddFilters(build, filters);
  build.Sends(filters, AdminEndpointId::kSymbolFilters, AdminView::kRules);

  CLI::App& fees = *symbol.add_subcommand("fees", "Change fees");
  build.Argument(fees, "name", "symbol", "Symbol, e.g. BTCUSDT");
  AddFeeOptions(build, fees);
  build.Sends(fees, AdminEndpointId::kSymbolFees, AdminView::kRules);

  CLI::App& list = *symbol.add_subcommand("list", "List all markets, or show one");
  build.Option(list, "name", "symbol", "Symbol, e.g. BTCUSDT");
  build.ClusterOption(list);
  build.Sends(list, AdminEndpointId::kSymbols, AdminView::kSymbols);
}

void AddContractCommands(const AdminBuilder& build) {
  CLI::App& contract = build.Group("contract", "Manage perpetual contracts");
  CLI::App& set = *contract.add_subcommand(
      "set", "Turn a symbol with no orders into a perpetual contract, or change a contract spec");
  build.Argument(set, "symbol", "symbol", "Contract, e.g. BTCUSDT.P");
  build.Option(set, "--feeds", "feeds",
               "Accounts that post prices, each with its weight: 1001:1,1002:1,1003:1:own", true);
  build.Option(set, "--tiers", "tiers",
               "Notional floor, max leverage and maintenance margin rate of each tier: "
               "0:125:0.004,50000:100:0.005");
  build.Option(set, "--fund", "fundAccountId",
               "For a new contract: id of a new account that shows the insurance fund's trades");
  build.Option(set, "--mark", "firstMark",
               "For a new contract: the mark price until the feeds supply one");
  build.Option(set, "--funding-hours", "fundingHours", "Funding interval in hours; default: 8");
  build.Option(set, "--funding-interest", "fundingInterest",
               "Funding interest rate; default: 0.0001");
  build.Option(set, "--funding-cap", "fundingCap", "Maximum funding rate; default: 0.003");
  build.Option(set, "--liquidation-fee", "liquidationFee",
               "Liquidation fee rate; default: 1/4 of the first tier's rate, at most 0.005");
  build.Sends(set, AdminEndpointId::kContract);
  CLI::App& delist = *contract.add_subcommand(
      "delist", "Close a contract permanently, after 30 minutes of reduce-only trading");
  build.Argument(delist, "symbol", "symbol", "Contract, e.g. BTCUSDT.P");
  build.Sends(delist, AdminEndpointId::kDelistContract);
}

// The halt, cancel-only, resume and auction commands, for one market or for all.
struct KillSwitch {
  const char* name;
  const char* help;
  const char* status;
  const char* from;  // --all selects markets in this status; null: all but CLOSED
};

void AddKillSwitch(const AdminBuilder& build, const KillSwitch& kill_switch) {
  const SharedAdminArguments& arguments = build.arguments();
  CLI::App& command = build.Command(kill_switch.name, kill_switch.help);
  build.Fixed(command, "status", kill_switch.status);
  CLI::App& which = *command.add_option_group("markets");
  build.Option(which, "--symbol", "symbol", "One market");
  which.add_flag_callback(
      "--all",
      [arguments, from = kill_switch.from] {
        arguments->parameters.emplace_back("all", "true");
        if (from != nullptr) {
          arguments->parameters.emplace_back("from", from);
        }
      },
      kill_switch.from == nullptr ? "Every market that is not CLOSED" : "Every market in HALT");
  which.require_option(1);
  AdminBuilder::AllClustersFlag(command);
  build.Sends(command, AdminEndpointId::kSymbolStatus);
}

}  // namespace

void AddMarketSubcommands(const AdminBuilder& build) {
  AddAssetCommands(build);
  AddSymbolCommands(build);
  AddContractCommands(build);
  AddKillSwitch(build, {"halt", "Stop trading: reject orders, allow cancels", "HALT", nullptr});
  AddKillSwitch(build, {"cancel-only", "Reject new orders, allow cancels", "CANCEL_ONLY", nullptr});
  AddKillSwitch(build, {"resume", "Resume trading", "TRADING", "HALT"});
  AddKillSwitch(build, {"auction", "Resume trading with an auction", "AUCTION", "HALT"});
}

}  // namespace lockstep
