#include "engine/queries.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <string_view>

#include "engine/account_queries.h"
#include "engine/book/records.h"
#include "engine/book/slots.h"
#include "engine/book/symbol.h"
#include "engine/checks/account_checks.h"
#include "engine/checks/order_checks.h"
#include "engine/commands/command_shape.h"
#include "engine/commands/opening_commands.h"
#include "engine/commands/term_commands.h"
#include "engine/custody_queries.h"
#include "engine/events/event_writer.h"
#include "engine/events/reporter.h"
#include "engine/events/session_reporter.h"
#include "engine/order_trial.h"
#include "engine/risk_queries.h"
#include "engine/snapshot/snapshot_saver.h"
#include "engine/state/asset_table.h"
#include "engine/state/current_command.h"
#include "engine/state/ledger.h"
#include "engine/state/migration_table.h"
#include "engine/state/order_locks.h"
#include "engine/state/order_visits.h"
#include "engine/state/transfer_table.h"
#include "engine/timeline/timeline_facts.h"
#include "lockstep_sbe/BookAction.h"
#include "protocol/entry.h"
#include "protocol/query_kind.h"
#include "protocol/shape.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kMaxRows = 1'000;
constexpr MessageShape kQueryShape = ShapeOf<sbe::Query>(1);

// Whether this cluster still holds orders of a symbol that has migrated away.
bool HasOrdersToDrop(const MigrationTable& migrations) {
  for (std::uint32_t slot = 1; slot <= migrations.count(); ++slot) {
    if (migrations[slot].role == sbe::SymbolRole::AWAY && migrations[slot].parts != 0) {
      return true;
    }
  }
  return false;
}

}  // namespace

void Queries::Respond(std::span<const std::byte> query) {
  CommandContext& context = current_.context;
  context = CommandContext{};
  context.template_id = sbe::Query::sbeTemplateId();
  events_.BeginEntry(state_.clock.log_position, state_.clock.now_ns);
  events_.BeginCommand(0, context);
  if (query.size() < kMessageHeaderBytes ||
      ReadMessageHeader(query).template_id != sbe::Query::sbeTemplateId() ||
      CheckShape(query, kQueryShape) != ShapeError::kNone) {
    events_.WriteQueryEnd(0, {.reason = RejectReason::MALFORMED_COMMAND}, 0, 0, 0);
    events_.EndCommand();
    return;
  }
  ReadCommandHeader(query, context);
  auto codec = Decode<sbe::Query>(query);
  using enum QueryKind;
  const auto kind = static_cast<QueryKind>(codec.kind());
  // Migration queries cover all accounts, so no single account may send one.
  const bool is_about_migration =
      context.account == 0 &&
      (kind == kSymbolParts || kind == kSymbolRequests || kind == kSymbolRest);
  context.symbol_id =
      kind == kOrder || kind == kOpenOrders || is_about_migration ? codec.symbol() : 0;
  const AccountSlot account = state_.accounts.Find(context.account);
  current_.parties.account = account;
  current_.parties.symbol = state_.symbols.Find(context.symbol_id);

  const QuerySummary summary = WriteRows(codec, is_about_migration);
  events_.WriteQueryEnd(
      reporter_.SymbolSequence(), summary, codec.kind(),
      account == 0 ? 0 : state_.accounts[account].private_sequence,
      kind == kReference ? EngineDigest(state_, parts_.requests, parts_.perpetuals) : 0);
  events_.EndCommand();
}

QuerySummary Queries::WriteRows(sbe::Query& codec, bool is_about_migration) {
  using enum QueryKind;
  const auto kind = static_cast<QueryKind>(codec.kind());
  const CommandContext& context = current_.context;
  const OrderParties& parties = current_.parties;
  const std::uint64_t after = codec.afterOrderId();
  const std::uint32_t rows = codec.maxRows() == 0 ? kMaxRows : std::min(codec.maxRows(), kMaxRows);
  if (is_about_migration) {
    return kind == kSymbolRequests ? migrations_.QuerySymbolRequests(
                                         static_cast<std::int64_t>(codec.orderId()), after, rows)
                                   : migrations_.QuerySymbolParts(kind, after, rows);
  }
  if (context.account == 0 && IsCustodyQuery(kind)) {
    return QueryCustody(parts_, kind, codec.orderId(), after, rows);
  }
  if (context.account == 0 && kind == kAccountList) {
    return QueryAccountList(parts_, after, codec.orderId() != 0);
  }
  if (context.account == 0 && kind == kTimeline) {
    return QueryTimeline(state_, events_, after, rows);
  }
  if (context.account == 0 && kind == kReceipt) {
    return QueryReceipt(state_, events_, codec.orderId(), codec.getOrigClientOrderIdAsStringView());
  }
  if (context.account == 0 && OpeningCommands::Serves(kind)) {
    return OpeningCommands(parts_.state, parts_.current, parts_.events)
        .Query(kind, codec.getOrigClientOrderIdAsStringView(), after);
  }
  if (context.account == 0 && kind == kTerms) {
    return TermCommands(parts_.state, parts_.current, parts_.events)
        .Query(after, codec.orderId(), codec.symbol());
  }
  if (context.account == 0 && kind == kRisk) {
    return QueryRisk(parts_, after, codec.orderId());
  }
  if (parties.account == 0 && kind != kReference && (kind != kTransfers || context.account != 0) &&
      !IsSenderRegistered(state_, context)) {
    return {.reason = RejectReason::UNKNOWN_ACCOUNT};
  }
  if (parties.symbol == 0 && (kind == kOrder || context.symbol_id != 0)) {
    return {.reason = RejectReason::UNKNOWN_SYMBOL};
  }
  if ((kind == kOrder || kind == kOpenOrders) && state_.migrations.IsElsewhere(context.symbol_id)) {
    return {.reason = RejectReason::SYMBOL_MOVES};
  }
  switch (kind) {
    case kOrder:
      return QueryOrder(codec.orderId(), codec.getOrigClientOrderIdAsStringView());
    case kOpenOrders:
      return QueryOpenOrders(after, rows);
    case kBalances:
      return QueryBalances();
    case kWallet:
      QueryBalances();
      WriteFrozenLocks();
      return QueryTransfers({}, 0, rows);
    case kReference:
      return {.rows = WriteDefinitions()};
    case kAccount:
      if (parties.account == 0) {
        events_.WriteAccountDefinition(context.account, sbe::AccountStatus::ACTIVE);
      } else {
        reporter_.ReportAccount(parties.account);
      }
      return {.rows = 1};
    case kTransfers:
      return QueryTransfers(codec.getOrigClientOrderIdAsStringView(), after, rows);
    case kTestOrder:
      codec.skipOrigClientOrderId();
      return {.reason = TryOrder(parts_, parties.account,
                                 std::as_bytes(std::span(codec.buffer(), codec.bufferLength()))
                                     .subspan(codec.sbePosition()))};
    default:
      return kind == kPositions && parts_.perpetuals.is_open()
                 ? parts_.perpetuals.reporter().QueryPositions(parties.account)
                 : QuerySummary{.reason = RejectReason::UNKNOWN_COMMAND};
  }
}

void Queries::ReportStatus(OrderSlot slot) {
  const Order& order = state_.orders[slot];
  const AccountSymbol& pair = state_.orders.pairs[order.account_symbol];
  const Symbol& symbol = state_.symbols[pair.symbol];
  events_.WriteExecution(symbol, order,
                         {.account = current_.context.account,
                          .private_sequence = 0,
                          .execution_id = 0,
                          .base = &state_.ledger.Of(pair.account, symbol.record.base_asset),
                          .quote = &state_.ledger.Of(pair.account, symbol.record.quote_asset)},
                         {.type = ExecType::STATUS, .status = CurrentStatus(state_, order)});
}

QuerySummary Queries::QueryOrder(std::uint64_t order_id, std::string_view client_id) {
  OrderParties parties = current_.parties;
  parties.pair = state_.orders.pairs.Find(parties.account, parties.symbol);
  const OrderLookup found = FindOwnOrder(state_.orders, parties, order_id, client_id);
  if (found.reason != RejectReason::NONE) {
    return {.reason = found.reason};
  }
  ReportStatus(found.slot);
  return {.rows = 1};
}

// Without a symbol, the query has no pages: it ignores `after` and `max_rows`.
QuerySummary Queries::QueryOpenOrders(std::uint64_t after, std::uint32_t max_rows) {
  const OrderTable& orders = state_.orders;
  const bool all = current_.parties.symbol == 0;
  QuerySummary summary;
  const auto seed = static_cast<std::uint64_t>(state_.clock.now_ns);
  const std::span<const SymbolSlot> named(&current_.parties.symbol, 1);
  for (const SymbolSlot symbol : all ? state_.symbols.by_id() : named) {
    const std::uint32_t pair = orders.pairs.Find(current_.parties.account, symbol);
    if (orders.pairs[pair].open_count == 0 ||
        state_.migrations.IsElsewhere(state_.symbols[symbol].record.id)) {
      continue;
    }
    PairCursor cursor{{FirstOrderAfter(orders, pair, kSell, all ? 0 : after, seed),
                       FirstOrderAfter(orders, pair, kBuy, all ? 0 : after, seed)}};
    while (!cursor.IsAtEnd()) {
      if (summary.rows == (all ? kMaxRows : max_rows)) {
        summary.more = true;
        return summary;
      }
      ReportStatus(cursor.Take(orders));
      ++summary.rows;
    }
  }
  return summary;
}

QuerySummary Queries::QueryBalances() {
  const AccountSlot account = current_.parties.account;
  const AssetTable& assets = state_.assets;
  QuerySummary summary;
  if (state_.profiles.IsUsed(account)) [[unlikely]] {
    reporter_.ReportProfile(account);
  }
  const bool has_orders_to_drop = HasOrdersToDrop(state_.migrations);
  for (std::uint32_t asset = assets.NextById(0); asset != 0; asset = assets.NextById(asset)) {
    Balance balance = state_.ledger.Of(account, asset);
    if (has_orders_to_drop && balance.locked != 0) {
      balance.locked -= migrations_.LockedForOthers(account, asset);
    }
    if ((balance.free | balance.locked) != 0) {
      events_.WriteBalanceRow(current_.context.account, assets[asset].id, balance);
      ++summary.rows;
    }
  }
  return summary;
}

void Queries::WriteFrozenLocks() {
  const OrderTable& orders = state_.orders;
  for (std::uint32_t at = 1; at <= state_.migrations.count(); ++at) {
    const SymbolMigration& migration = state_.migrations[at];
    if (migration.role != sbe::SymbolRole::FROZEN) {
      continue;
    }
    const SymbolSlot slot = state_.symbols.Find(migration.symbol);
    const Symbol& symbol = state_.symbols[slot];
    const std::uint32_t pair = orders.pairs.Find(current_.parties.account, slot);
    if (orders.pairs[pair].open_count == 0) {
      continue;
    }
    std::array<Balance, 2> locks{};
    for (PairCursor cursor{{FirstOrderAfter(orders, pair, kSell, 0, 0),
                            FirstOrderAfter(orders, pair, kBuy, 0, 0)}};
         !cursor.IsAtEnd();) {
      const OrderSlot order = cursor.Take(orders);
      locks[orders[order].side & 1U].locked += AttributedLock(orders, symbol, order);
    }
    for (const std::uint8_t side : {kBuy, kSell}) {
      events_.WriteBalanceRow(current_.context.account, state_.assets[symbol.LockedAsset(side)].id,
                              locks[side & 1U], migration.symbol);
    }
  }
}

// Writes the clusters, then their open and refused transfers. Only transfers count for `max_rows`.
QuerySummary Queries::QueryTransfers(std::string_view cluster, std::uint64_t after,
                                     std::uint32_t max_rows) {
  const Transfers& transfers = state_.transfers;
  const std::uint64_t account_id = current_.context.account;
  QuerySummary summary;
  for (std::uint32_t pair = 1; pair <= transfers.pair_count(); ++pair) {
    if (cluster.empty() || cluster == transfers.PairAt(pair).Name()) {
      events_.WriteTransferPair(transfers.PairAt(pair), transfers.all());
      ++summary.rows;
    }
  }
  const std::uint32_t last_row = summary.rows + max_rows;
  for (std::uint32_t slot = 1; slot <= transfers.pair_count(); ++slot) {
    const Transfers::Pair& pair = transfers.PairAt(slot);
    if (!cluster.empty() && cluster != pair.Name()) {
      continue;
    }
    for (const bool refused : {false, true}) {
      const Transfers::Selection selection{.pair = slot, .account = account_id, .refused = refused};
      for (std::uint32_t at = transfers.FirstAfter(selection, after); at != 0;
           at = transfers.Next(selection, at)) {
        const Transfer& transfer = transfers[at];
        if (summary.rows == last_row) {
          summary.more = true;
          return summary;
        }
        const AccountSlot account = state_.accounts.Find(transfer.account);
        events_.WriteTransferRow(transfer, pair.Name(),
                                 state_.assets[state_.assets.Find(transfer.asset)],
                                 account == 0 ? std::uint8_t{0} : state_.accounts[account].status);
        ++summary.rows;
      }
    }
  }
  return summary;
}

std::uint32_t Queries::WriteDefinitions() {
  const AssetTable& assets = state_.assets;
  const AccountProfileTable& profiles = state_.profiles;
  std::uint32_t count = assets.count() + state_.symbols.count();
  for (std::uint32_t asset = assets.NextById(0); asset != 0; asset = assets.NextById(asset)) {
    for (const AssetName& name : assets.FormerNames(asset)) {
      Asset former = assets[asset];
      std::ranges::copy(name, former.name);
      events_.WriteAssetDefinition(former, true);
      ++count;
    }
    events_.WriteAssetDefinition(assets[asset]);
  }
  for (const SymbolSlot symbol : state_.symbols.by_id()) {
    reporter_.WriteDefinition(state_.symbols[symbol]);
  }
  count += parts_.perpetuals.WriteDefinitions();
  for (std::uint32_t tier = 1; tier <= AccountProfileTable::kTiers; ++tier) {
    if (profiles.Tier(tier).volume != 0) {
      events_.WriteFeeTier(tier, profiles.Tier(tier), assets[profiles.currency().asset].id);
      ++count;
    }
  }
  return count;
}

void Queries::WriteImage() {
  current_.context = CommandContext{};
  events_.BeginEntry(state_.clock.log_position, state_.clock.now_ns);
  events_.BeginCommand(0, current_.context);
  events_.SetImage(true);
  if (state_.rules() != 0) {
    events_.WriteRulesActivated(state_.rules());
  }
  for (std::uint32_t slot = 1; slot <= state_.migrations.count(); ++slot) {
    events_.WriteMigrationReport(0, state_.migrations[slot], RejectReason::NONE);
  }
  WriteDefinitions();
  QueryCustody(parts_, QueryKind::kCustodyTerms);
  SessionReporter(parts_.state, events_).WriteImage();
  for (const SymbolSlot symbol_slot : state_.symbols.by_id()) {
    const Symbol& symbol = state_.symbols[symbol_slot];
    ForEachResting(state_.orders, symbol, [&](OrderSlot slot) {
      const Order& order = state_.orders[slot];
      events_.WriteBookUpdate(symbol, sbe::BookAction::ADD, order.id, order.side, order.price_ticks,
                              order.leaves_lots, 0, 0);
      return true;
    });
  }
}

}  // namespace lockstep
