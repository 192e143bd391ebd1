#include "testing/simulation/simulation_run.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <ranges>
#include <utility>

#include "base/time_units.h"
#include "protocol/order_attributes.h"
#include "protocol/query_kind.h"
#include "protocol/rules.h"
#include "testing/simulation/fix_gateway.h"

namespace lockstep::simulation {
namespace {

constexpr std::uint64_t kOperator = 60;
constexpr std::uint32_t kSymbols = 2;
constexpr std::array kNames = {"BTCUSDT", "BTCUSDX", "BTCUSDY"};
static_assert(kNames.size() == kMigratingSymbol);
constexpr std::uint64_t kSource = 1;  // of deposits
constexpr std::size_t kCoordinators = 2;
// The deadline for recovery once the faults stop. An auction lasts up to 45 seconds, and a
// restarted member has no depth until it ends.
constexpr std::int64_t kRecoveryNs = 60'000 * kNsPerMs;

std::string NameOf(std::int32_t cluster) {
  return std::string(1, static_cast<char>('A' + cluster));
}

}  // namespace

SimulationRun::SimulationRun(const SimulationOptions& options)
    : options_(options),
      timeline_(options.seed),
      transfer_book_(verdict_),
      migrations_(verdict_, NameOf(0)),
      fix_book_(verdict_, options.planted),
      network_(timeline_) {
  for (std::int32_t number = 0; number < options.clusters; ++number) {
    markets_.push_back(
        {.cluster = std::make_unique<SimulatedCluster>(
             ClusterSetup{.name = NameOf(number),
                          .number = number,
                          .members = options.members,
                          .loses_disks = options.loses_disks,
                          .planted = options.planted,
                          .prints_events = options.prints_events,
                          .map = options.clusters > 1 ? MapFor(NameOf(number)) : nullptr,
                          .pace = options.pace,
                          .fix_book = options.has_fix && number == 0 ? &fix_book_ : nullptr},
             keys_, timeline_, network_, verdict_,
             LogChecker::Books{.transfer_book = transfer_book_,
                               .migrations = migrations_,
                               .requests = requests_})});
  }
  for (Market& market : markets_) {
    AddClients(market);
  }
  for (const Market& market : markets_) {
    timeline_.After(timeline_.Between(0, 5'000 * kNsPerMs),
                    [&cluster = *market.cluster] { cluster.ActivateRules(); });
  }
  if (options.has_contract) {
    perpetual_ =
        std::make_unique<PerpetualMarket>(*markets_.back().cluster, timeline_, options.pace);
    reversals_ = std::make_unique<SimulatedReversals>(
        *markets_.back().cluster, static_cast<std::uint64_t>(options.traders), timeline_);
  }
  if (options.has_custody) {
    custody_ = std::make_unique<SimulatedCustody>(*markets_.front().cluster,
                                                  static_cast<std::uint64_t>(options.traders),
                                                  timeline_, verdict_, options.planted);
  }
  if (options.has_fix) {
    AddFixTraders(markets_.front());
    markets_.front().cluster->KeepKillingLeaders();
    timeline_.After(options.duration_ns / 4, [this] { BeginOutage(); });
  }
  ScheduleAuctions();
  ScheduleProfileChanges();
  if (markets_.size() > 1) {
    for (std::size_t i = 0; i < kCoordinators; ++i) {
      coordinators_.push_back(std::make_unique<SimulatedCoordinator>(
          *markets_[0].cluster, *markets_[1].cluster, transfer_book_, timeline_, options.planted));
      migrators_.push_back(std::make_unique<SymbolMigrator>(
          *markets_[0].cluster, *markets_[1].cluster, migrations_, timeline_, options.planted));
    }
    migrations_.OnOwner([this] { PublishMap(); });
    for (std::size_t i = 1; i < markets_[0].clients.size(); ++i) {
      for (const std::size_t other : {std::size_t{0}, std::size_t{1}}) {
        markets_[1 - other].clients[i]->SetPeer(
            *markets_[other].clients[i],
            [this, name = NameOf(static_cast<std::int32_t>(other))](std::uint32_t symbol) {
              return symbol == kMigratingSymbol && migrations_.record().owner == name;
            });
      }
    }
    ScheduleTransfers();
  }
}

SimulationReport SimulationRun::Run() {
  for (const Market& market : markets_) {
    market.cluster->BeginFaults();
  }
  while (verdict_.fault().empty() && timeline_.now_ns() < options_.duration_ns) {
    timeline_.Step();
  }
  if (verdict_.fault().empty()) {
    Repair();
    for (std::string missing = Missing(); verdict_.fault().empty() && !missing.empty();
         missing = Missing()) {
      if (timeline_.now_ns() > options_.duration_ns + kRecoveryNs) {
        verdict_.Fail("no recovery after the faults stopped; still waiting for " + missing);
      }
      timeline_.Step();
    }
  }
  SimulationReport report = {.fault = {},
                             .ended_ns = timeline_.now_ns(),
                             .transfers = transfer_book_.transfers(),
                             .migrations = migrations_.record().number,
                             .events = timeline_.events()};
  for (const Market& market : markets_) {
    if (verdict_.fault().empty()) {
      market.cluster->Audit();
    }
    const LogChecker& log_checker = market.cluster->log_checker();
    report.hash ^= log_checker.hash();
    report.commands += log_checker.commands();
    report.trades += log_checker.trades();
    const PositionBook& positions = log_checker.positions();
    report.liquidations += positions.CountOf(sbe::HoldingChange::LIQUIDATION_FEE) +
                           positions.CountOf(sbe::HoldingChange::TAKEOVER);
    report.deleveragings += positions.CountOf(sbe::HoldingChange::DELEVERAGING);
    report.haircuts += positions.referee().haircuts();
    report.restrictions += positions.referee().restrictions();
    report.fundings += positions.CountOf(sbe::HoldingChange::FUNDING);
    report.crashes += market.cluster->crashes();
    report.leader_crashes += market.cluster->leader_crashes();
    for (const auto& client : market.clients) {
      report.responses += client->answered();
      report.repeated += client->repeated();
      report.sent_again += client->counters().sent_again;
    }
  }
  if (custody_ != nullptr && verdict_.fault().empty()) {
    custody_->book().Reconcile(markets_.front().cluster->AnyEngine()->ReadBalanceSheet());
    report.payouts = custody_->book().payouts();
  }
  for (const auto& trader : fix_traders_) {
    report.fix.Add(trader->Totals());
  }
  report.fault = verdict_.fault();
  return report;
}

void SimulationRun::Repair() {
  is_repaired_ = true;
  if (reversals_ != nullptr) {
    reversals_->Finish();
  }
  if (custody_ != nullptr) {
    custody_->Finish();
  }
  for (const auto& trader : fix_traders_) {
    trader->Finish();
  }
  for (const auto& migrator : migrators_) {
    migrator->Finish();
  }
  for (const Market& market : markets_) {
    market.cluster->Repair();
    for (const auto& trader : market.clients | std::views::drop(1)) {
      trader->Finish();
    }
  }
}

std::string SimulationRun::Missing() {
  for (const Market& market : markets_) {
    const std::string& name = market.cluster->name();
    if (const auto open = transfer_book_.OpenFrom(name); !open.empty()) {
      return "transfer " + std::to_string(open.front().number) + " of cluster " + name;
    }
    if (std::string missing = migrations_.Missing(); !missing.empty()) {
      return missing;
    }
    if (market.steps < StepsToOpen(market)) {
      return "the opening of cluster " + name;
    }
    if (!market.cluster->IsCaughtUp()) {
      return "log entries at a member of cluster " + name;
    }
    for (const auto& client : market.clients) {
      if (!client->IsIdle()) {
        return "a response from cluster " + name;
      }
      if (!client->HasBooksOf(*market.cluster)) {
        return "the correct book at a subscriber of cluster " + name;
      }
    }
  }
  for (const auto& trader : fix_traders_) {
    if (std::string missing = trader->Missing(); !missing.empty()) {
      return missing;
    }
  }
  if (reversals_ != nullptr && !reversals_->Missing().empty()) {
    return reversals_->Missing();
  }
  return custody_ == nullptr ? std::string() : custody_->Missing();
}

// ---- clients ----

Credentials SimulationRun::AddKey(const std::string& name, AccountId account,
                                  std::uint32_t permissions) {
  const std::string secret = "secret" + name;
  keys_.Put(name, std::make_shared<const KeyRecord>(account, permissions, true, secret));
  return {.api_key = name, .api_secret = secret};
}

void SimulationRun::AddClients(Market& market) {
  std::vector<NodeAddresses> nodes;
  for (const MemberAddress& member : market.cluster->addresses().members()) {
    nodes.emplace_back(member.SbeAddress());
  }
  LogChecker& log_checker = market.cluster->log_checker();
  Pace operators = options_.pace;
  operators.max_pause_ns = 2 * kNsPerMs;
  market.clients.push_back(std::make_unique<SimulatedClient>(
      ClientSetup{.account = AccountId(kOperator),
                  .credentials =
                      AddKey("operator", AccountId(kOperator), kPermissionRead | kPermissionAdmin),
                  .nodes = nodes,
                  .max_in_flight = 1,
                  .pace = operators},
      ClientWork{.next =
                     [this, &market](SimulatedClient& /*client*/, CommandBuilder& commands) {
                       return NextOperatorRequest(market, commands);
                     },
                 .on_response =
                     [&market](Outcome outcome) {
                       market.steps += outcome == Outcome::kNeverExecuted ? 0U : 1U;
                     }},
      timeline_, network_, log_checker, verdict_));
  for (std::int32_t trader = 1; trader <= options_.traders; ++trader) {
    const AccountId account(static_cast<std::uint64_t>(trader));
    market.clients.push_back(std::make_unique<SimulatedClient>(
        ClientSetup{.account = account,
                    .credentials = AddKey("trader" + std::to_string(trader), account,
                                          kPermissionRead | kPermissionTrade),
                    .nodes = nodes,
                    .uses_sequenced_ids = trader % 2 == 0,
                    .pace = options_.pace,
                    .watched_symbols = kSymbols},
        ClientWork{.next =
                       [this, &market](SimulatedClient& client, CommandBuilder& commands) {
                         return NextTraderRequest(market, client, commands);
                       }},
        timeline_, network_, log_checker, verdict_));
  }
}

// They share their accounts with binary clients, so they also get reports of all other order types.
void SimulationRun::AddFixTraders(Market& market) {
  market.cluster->log_checker().Observe(
      [this](auto command, auto event) { fix_book_.OnEvent(command, event); });
  std::vector<std::string> addresses;
  for (const MemberAddress& member : market.cluster->addresses().members()) {
    addresses.push_back(FixAddress(member.SbeAddress()));
  }
  const auto add = [&](const std::string& name, std::uint64_t account, bool is_drop_copy) {
    fix_traders_.push_back(std::make_unique<FixTrader>(
        FixSetup{
            .name = name,
            .target = markets_.size() > 1 ? market.cluster->name() : "LOCKSTEP",
            .credentials = AddKey(name, AccountId(account), kPermissionRead | kPermissionTrade),
            .addresses = addresses,
            .is_drop_copy = is_drop_copy,
            .cancels_on_disconnect = account == 2,
            .pace = options_.pace},
        std::span(kNames).first(SymbolsOf(market)), fix_book_, timeline_, network_, verdict_));
  };
  add("TRADER1", 1, false);
  add("TRADER2", 2, false);
  add("RISK1", 1, true);
}

void SimulationRun::BeginOutage() {
  if (options_.outage == Outage::kOfAllNodes) {
    markets_.front().cluster->BlackOut(kOutageNs);
  } else if (options_.outage == Outage::kOfFixClients) {
    for (const auto& trader : fix_traders_) {
      trader->Disconnect(kOutageNs);
    }
  }
}

std::size_t SimulationRun::AssetsOf(const Market& market) const {
  return &market == &markets_.front() ? kAssets.size() : kAssets.size() - 1;
}

std::uint32_t SimulationRun::SymbolsOf(const Market& market) const {
  return markets_.size() > 1 && &market == &markets_.front() ? kMigratingSymbol : kSymbols;
}

// Each cluster has its own markets, which the other cluster's map does not list.
std::shared_ptr<const PartitionState> SimulationRun::MapFor(const std::string& cluster) {
  PartitionMap map;
  map.epoch = ++epoch_;
  for (std::int32_t number = 0; number < options_.clusters; ++number) {
    const std::string host = "10.0." + std::to_string(number) + ".1:";
    map.clusters.push_back({.name = NameOf(number),
                            .nodes = {{.node = 0,
                                       .rest = "http://" + host + "8080",
                                       .web_socket = "ws://" + host + "8080",
                                       .sbe = host + "9090"}}});
  }
  for (std::uint32_t symbol = 1; symbol <= kMigratingSymbol; ++symbol) {
    map.symbols.push_back(
        {.symbol = kNames[symbol - 1],
         .market = "SPOT",
         .id = symbol,
         .cluster = symbol == kMigratingSymbol ? migrations_.record().owner : cluster});
  }
  if (options_.has_contract) {
    map.symbols.push_back({.symbol = kContractSymbolName,
                           .market = "PERPETUAL",
                           .id = kContractSymbol,
                           .cluster = NameOf(options_.clusters - 1)});
  }
  return std::make_shared<const PartitionState>(
      PartitionState::Parts{.map = std::move(map), .nodes = {}, .info = {}});
}

void SimulationRun::PublishMap() {
  for (const Market& market : markets_) {
    market.cluster->SetMap(MapFor(market.cluster->name()));
  }
}

// The assets, the symbols, and for each trader an account and a deposit of each asset.
std::size_t SimulationRun::StepsToOpen(const Market& market) const {
  return AssetsOf(market) + SymbolsOf(market) +
         (1 + AssetsOf(market)) * static_cast<std::size_t>(options_.traders);
}

std::span<const std::byte> SimulationRun::NextOperatorRequest(Market& market,
                                                              CommandBuilder& commands) {
  const std::size_t assets = AssetsOf(market);
  const std::size_t symbols = SymbolsOf(market);
  if (market.steps < assets) {
    const Asset& asset = kAssets[market.steps];
    return commands.CreateAsset(asset.id, asset.name, asset.scale);
  }
  if (market.steps < assets + symbols) {
    const auto symbol = static_cast<std::uint32_t>(market.steps - assets + 1);
    return commands.CreateSymbol({.symbol = symbol,
                                  .name = kNames[symbol - 1],
                                  .base_asset = kAssets[0].id,
                                  .quote_asset = kAssets[1].id,
                                  .price_scale = 2,
                                  .quantity_scale = 5,
                                  .maker_fee_ppm = kMakerFeePpm,
                                  .taker_fee_ppm = kTakerFeePpm});
  }
  if (market.steps < StepsToOpen(market)) {
    const std::size_t step = market.steps - assets - symbols;
    const std::uint64_t account = 1 + step / (1 + assets);
    if (step % (1 + assets) == 0) {
      return commands.CreateAccount(account);
    }
    // Large enough for all orders of a run.
    return commands.Deposit(account, kAssets[step % (1 + assets) - 1].id, 1'000'000'000'000'000,
                            kSource, ++market.deposits);
  }
  // Later deposits are rare.
  if (is_repaired_ || options_.outage == Outage::kOfAllNodes || !timeline_.OneIn(3)) {
    return {};
  }
  return commands.Deposit(1 + timeline_.Below(static_cast<std::uint64_t>(options_.traders)),
                          kAssets[timeline_.Below(assets)].id, timeline_.Between(1, 1'000'000),
                          kSource, ++market.deposits);
}

std::span<const std::byte> SimulationRun::NextTraderRequest(const Market& market,
                                                            const SimulatedClient& client,
                                                            CommandBuilder& commands) {
  if (market.steps < StepsToOpen(market) || options_.outage == Outage::kOfAllNodes) {
    return {};
  }
  if (market.cluster->log_checker().positions().has_contract() && timeline_.OneIn(2)) {
    return perpetual_->Request(client.account().value(), commands);
  }
  const std::uint32_t symbols = markets_.size() > 1 ? kMigratingSymbol : kSymbols;
  const auto symbol = static_cast<std::uint32_t>(1 + timeline_.Below(symbols));
  if (timeline_.OneIn(20)) {
    return commands.Query(QueryKind::kBalances);
  }
  const std::int64_t price = timeline_.Between(9'900, 10'100);
  const std::int64_t quantity = timeline_.Between(1, 1'000);
  constexpr std::size_t kMaxOpen = 30;
  const auto& open = client.open_orders();
  if (!open.empty() && (open.size() > kMaxOpen || timeline_.OneIn(4))) {
    const auto [of, order] =
        *std::next(open.begin(), static_cast<std::ptrdiff_t>(timeline_.Below(open.size())));
    switch (timeline_.Below(8)) {
      case 0:
        return commands.AmendOrder(of, {.order_id = order}, quantity);
      case 1:
        return commands.ReplaceOrder(of, {.order_id = order}, price, quantity);
      case 2:
        return commands.CancelAll(symbol);
      default:
        return commands.CancelOrder(of, {.order_id = order});
    }
  }
  if (timeline_.OneIn(40) && HasRules(kRulesOfCountdowns)) {
    return commands.CancelAllAfter(static_cast<std::uint32_t>(timeline_.Between(0, 3'000)));
  }
  if (timeline_.OneIn(12) && HasRules(kRulesOfLists)) {
    return RandomOrderList(symbol, price, quantity, commands);
  }
  if (timeline_.OneIn(8) && HasRules(kRulesOfIcebergs)) {
    return commands.NewOrder({.symbol = symbol,
                              .side = timeline_.OneIn(2) ? sbe::Side::BUY : sbe::Side::SELL,
                              .price_ticks = price,
                              .quantity_lots = quantity,
                              .display_lots = 1 + quantity / timeline_.Between(2, 6)});
  }
  if (timeline_.OneIn(10) && HasRules(kRulesOfPegs)) {
    const bool is_conditional = timeline_.OneIn(2);
    const Peg peg{.is_opposite = timeline_.OneIn(2),
                  .offset = static_cast<std::uint8_t>(timeline_.Below(3))};
    return commands.NewOrder(
        {.symbol = symbol,
         .side = timeline_.OneIn(2) ? sbe::Side::BUY : sbe::Side::SELL,
         .order_type = is_conditional ? sbe::OrderType::STOP_LOSS_LIMIT : sbe::OrderType::LIMIT,
         .price_ticks = timeline_.OneIn(2) ? 0 : price,
         .quantity_lots = quantity,
         .stop_price_ticks = is_conditional ? timeline_.Between(9'900, 10'100) : 0,
         .peg = peg.Byte()});
  }
  if (timeline_.OneIn(6)) {
    const bool is_stop = timeline_.OneIn(2);
    return commands.NewOrder(
        {.symbol = symbol,
         .side = timeline_.OneIn(2) ? sbe::Side::BUY : sbe::Side::SELL,
         .order_type = is_stop ? sbe::OrderType::STOP_LOSS : sbe::OrderType::TAKE_PROFIT_LIMIT,
         .price_ticks = is_stop ? 0 : price,
         .quantity_lots = quantity,
         .stop_price_ticks = timeline_.Between(9'900, 10'100),
         .trailing_delta =
             timeline_.OneIn(2) ? 0 : static_cast<std::uint32_t>(timeline_.Between(10, 200))});
  }
  return commands.NewOrder(
      {.symbol = symbol,
       .side = timeline_.OneIn(2) ? sbe::Side::BUY : sbe::Side::SELL,
       .time_in_force = timeline_.OneIn(5) ? sbe::TimeInForce::IOC : sbe::TimeInForce::GTC,
       .price_ticks = price,
       .quantity_lots = quantity,
       .self_trade_prevention = timeline_.OneIn(2) && HasRules(kRulesOfAccountProfiles)
                                    ? sbe::SelfTradePrevention::TRANSFER
                                    : sbe::SelfTradePrevention::NONE});
}

bool SimulationRun::HasRules(std::uint32_t rules) const {
  return std::ranges::all_of(
      markets_, [rules](const Market& any) { return any.cluster->log_checker().rules() >= rules; });
}

// A bracket: a stop loss and a take profit, sometimes with an entry order.
std::span<const std::byte> SimulationRun::RandomOrderList(std::uint32_t symbol, std::int64_t price,
                                                          std::int64_t quantity,
                                                          CommandBuilder& commands) {
  OrderListFields fields{.symbol = symbol};
  if (timeline_.OneIn(2)) {
    fields.working =
        NewOrderFields{.side = sbe::Side::BUY, .price_ticks = price, .quantity_lots = quantity};
  }
  fields.first = {.side = sbe::Side::SELL,
                  .order_type = sbe::OrderType::STOP_LOSS,
                  .quantity_lots = quantity,
                  .stop_price_ticks = price - timeline_.Between(10, 100)};
  if (!fields.working || timeline_.OneIn(2)) {
    fields.second = NewOrderFields{.side = sbe::Side::SELL,
                                   .order_type = sbe::OrderType::LIMIT_MAKER,
                                   .price_ticks = price + timeline_.Between(10, 100),
                                   .quantity_lots = quantity};
  }
  if (fields.working && !fields.second && HasRules(kRulesOfMarketLegs) && timeline_.OneIn(2)) {
    fields.first = {.side = sbe::Side::SELL,
                    .order_type = sbe::OrderType::MARKET,
                    .time_in_force = sbe::TimeInForce::IOC,
                    .quantity_lots = quantity};
  }
  if (fields.working && HasRules(kRulesOfPayments) && timeline_.OneIn(2)) {
    fields.first.quantity_lots = 0;  // the legs sell what is bought
    if (fields.second) {
      fields.second->quantity_lots = 0;
    }
  }
  return commands.PlaceOrderList(fields);
}

// Starts an auction in a random symbol, which ends by an operator's command or by timeout. Does not
// wait for responses.
void SimulationRun::ScheduleAuctions() {
  const Market& market = markets_[timeline_.Below(markets_.size())];
  const auto symbol = static_cast<std::uint32_t>(1 + timeline_.Below(SymbolsOf(market)));
  market.cluster->SetStatus(symbol, sbe::TradingStatus::AUCTION);
  if (!timeline_.OneIn(4)) {
    timeline_.After(timeline_.Between(kNsPerMs, 500 * kNsPerMs), [&market, symbol] {
      market.cluster->SetStatus(symbol, sbe::TradingStatus::TRADING);
    });
  }
  timeline_.After(timeline_.Between(kNsPerMs, 5'000 * kNsPerMs), [this] {
    if (!is_repaired_) {
      ScheduleAuctions();
    }
  });
}

// Changes trade groups, the asset of fee tier volumes, and per-account limits at random. Does not
// wait for responses.
void SimulationRun::ScheduleProfileChanges() {
  const Market& market = markets_[timeline_.Below(markets_.size())];
  market.cluster->SetTradeGroup(1 + timeline_.Below(static_cast<std::uint64_t>(options_.traders)),
                                static_cast<std::uint32_t>(timeline_.Below(2)));
  if (timeline_.OneIn(3)) {
    market.cluster->CountVolume(kAssets[timeline_.Below(2)].id);
  }
  if (timeline_.OneIn(3)) {
    // Close to the traders' balances.
    constexpr std::int64_t kHeldLots = 1'000'000'000'000;
    market.cluster->SetLimits(
        static_cast<std::uint32_t>(1 + timeline_.Below(SymbolsOf(market))),
        {.max_position = timeline_.OneIn(3) ? 0 : kHeldLots + timeline_.Between(0, 20'000),
         .max_trigger_orders = static_cast<std::uint32_t>(timeline_.Below(10)),
         .max_icebergs = static_cast<std::uint32_t>(timeline_.Below(10)),
         .max_order_lists = static_cast<std::uint32_t>(timeline_.Below(10)),
         .reserved = 0});
  }
  timeline_.After(timeline_.Between(kNsPerMs, 1'000 * kNsPerMs), [this] {
    if (!is_repaired_) {
      ScheduleProfileChanges();
    }
  });
}

// Transfers traders' funds between the clusters. Does not wait for responses.
void SimulationRun::ScheduleTransfers() {
  const std::size_t from = timeline_.Below(markets_.size());
  const Market& source = markets_[from];
  const Market& target = markets_[1 - from];
  source.cluster->Submit(
      MakeTransferOut(1 + timeline_.Below(static_cast<std::uint64_t>(options_.traders)),
                      kAssets[timeline_.Below(AssetsOf(source))].id,
                      timeline_.Between(1, 1'000'000'000), target.cluster->name()));
  timeline_.After(timeline_.Between(kNsPerMs, 200 * kNsPerMs), [this] {
    if (!is_repaired_) {
      ScheduleTransfers();
    }
  });
}

}  // namespace lockstep::simulation
