// Queries, which change nothing: §9 of docs/matching.md.
#include <algorithm>

#include "engine/engine_core.h"
#include "engine/perpetual/perpetual_markets.h"
#include "lockstep_sbe/CommandHeader.h"
#include "lockstep_sbe/Query.h"
#include "protocol/query_kind.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kMaxRows = 1'000;
constexpr MessageShape kQueryShape = ShapeOf<sbe::Query>(1);

}  // namespace

void MatchingEngine::Impl::Query(std::span<const std::byte> query) {
  context_ = CommandContext{};
  context_.template_id = sbe::Query::sbeTemplateId();
  events_.BeginEntry(position_, now_ns_);
  if (query.size() < kMessageHeaderBytes ||
      ReadMessageHeader(query).template_id != sbe::Query::sbeTemplateId() ||
      CheckShape(query, kQueryShape) != ShapeError::kNone) {
    events_.BeginCommand(0, context_);
    events_.WriteQueryEnd(0, 0, false, 0, RejectReason::MALFORMED_COMMAND, 0, 0);
    events_.EndCommand();
    return;
  }
  ReadContext(query);
  auto codec = Decode<sbe::Query>(query);
  using enum QueryKind;
  const auto kind = static_cast<QueryKind>(codec.kind());
  // They concern all accounts, so no account may ask.
  const bool is_of_moves = context_.account == 0 &&
                           (kind == kSymbolParts || kind == kSymbolRequests || kind == kSymbolRest);
  const bool names_symbol = kind == kOrder || kind == kOpenOrders || is_of_moves;
  context_.symbol_id = names_symbol ? codec.symbol() : 0;
  events_.BeginCommand(0, context_);

  account_ = FindAccount(context_.account);
  symbol_ = FindSymbol(context_.symbol_id);
  Answer response;
  if (is_of_moves) {
    const std::uint32_t rows =
        codec.maxRows() == 0 ? kMaxRows : std::min(codec.maxRows(), kMaxRows);
    response = kind == kSymbolRequests
                   ? QuerySymbolRequests(static_cast<std::int64_t>(codec.orderId()),
                                         codec.afterOrderId(), rows)
                   : QuerySymbolParts(kind, codec.afterOrderId(), rows);
  } else if (account_ == 0 && kind != kReference && (kind != kTransfers || context_.account != 0)) {
    response.reason = RejectReason::UNKNOWN_ACCOUNT;
  } else if (symbol_ == 0 && (kind == kOrder || (kind == kOpenOrders && context_.symbol_id != 0))) {
    response.reason = RejectReason::UNKNOWN_SYMBOL;
  } else if (names_symbol && moves_.IsElsewhere(context_.symbol_id)) {
    response.reason = RejectReason::SYMBOL_MOVES;
  } else if (kind == kOrder) {
    response = QueryOrder(codec.orderId(), codec.getOrigClientOrderIdAsStringView());
  } else if (kind == kOpenOrders) {
    response = QueryOpenOrders(symbol_, codec.afterOrderId(), codec.maxRows());
  } else if (kind == kBalances) {
    response = QueryBalances();
  } else if (kind == kPositions && contracts_ != nullptr) {
    response = contracts_->QueryPositions(account_);
  } else if (kind == kReference) {
    response = QueryReference();
  } else if (kind == kAccount) {
    events_.WriteAccountDefinition(context_.account, accounts_[account_].status);
    response.rows = 1;
  } else if (kind == kTransfers) {
    response =
        QueryTransfers(codec.getOrigClientOrderIdAsStringView(), codec.afterOrderId(),
                       codec.maxRows() == 0 ? kMaxRows : std::min(codec.maxRows(), kMaxRows));
  } else {
    response.reason = RejectReason::UNKNOWN_COMMAND;
  }
  events_.WriteQueryEnd(SymbolSequence(), response.rows, response.more, codec.kind(),
                        response.reason, account_ == 0 ? 0 : accounts_[account_].private_sequence,
                        kind == kReference ? Digest() : 0);
  events_.EndCommand();
}

void MatchingEngine::Impl::ReportStatus(std::uint32_t slot) {
  const Order& order = book_.orders[slot];
  const AccountSymbol& pair = account_symbols_[order.account_symbol];
  const Symbol& symbol = symbols_[pair.symbol];
  events_.WriteExecution(symbol, order,
                         {.account = context_.account,
                          .private_sequence = 0,
                          .execution_id = 0,
                          .base = &ledger_.Of(pair.account, symbol.record.base_asset),
                          .quote = &ledger_.Of(pair.account, symbol.record.quote_asset)},
                         {.type = ExecType::STATUS, .status = StatusOf(order)});
}

MatchingEngine::Impl::Answer MatchingEngine::Impl::QueryOrder(std::uint64_t order_id,
                                                              std::string_view client_id) {
  const NamedOrder named =
      FindNamedOrder(FindAccountSymbol(account_, symbol_), symbol_, order_id, client_id);
  if (named.reason != RejectReason::NONE) {
    return {.rows = 0, .more = false, .reason = named.reason};
  }
  ReportStatus(named.slot);
  return {.rows = 1, .more = false, .reason = RejectReason::NONE};
}

MatchingEngine::Impl::Answer MatchingEngine::Impl::QueryOpenOrders(std::uint32_t symbol,
                                                                   std::uint64_t after,
                                                                   std::uint32_t max_rows) {
  const bool all = symbol == 0;
  const std::uint32_t limit = max_rows == 0 || all ? kMaxRows : std::min(max_rows, kMaxRows);
  Answer response;
  for (std::uint32_t i = 0; i < symbol_count_ && !response.more; ++i) {
    if (all ? moves_.IsElsewhere(symbols_[symbols_by_id_[i]].record.id)
            : symbols_by_id_[i] != symbol) {
      continue;
    }
    const std::uint32_t pair = FindAccountSymbol(account_, symbols_by_id_[i]);
    for (std::uint32_t slot = pair == 0 ? 0 : account_symbols_[pair].oldest; slot != 0;
         slot = book_.orders[slot].newer) {
      if (!all && book_.orders[slot].id <= after) {
        continue;
      }
      if (response.rows == limit) {
        response.more = true;
        break;
      }
      ReportStatus(slot);
      ++response.rows;
    }
  }
  return response;
}

// The asset with the next higher id. 0 as argument: the first; 0 as result: there is no further
// one. There are few assets, so they have no index.
std::uint32_t MatchingEngine::Impl::NextAssetById(std::uint32_t asset) const {
  const std::uint32_t last_id = asset == 0 ? 0 : assets_[asset].id;
  std::uint32_t next = 0;
  for (std::uint32_t slot = 1; slot <= asset_count_; ++slot) {
    if (assets_[slot].id > last_id && (next == 0 || assets_[slot].id < assets_[next].id)) {
      next = slot;
    }
  }
  return next;
}

MatchingEngine::Impl::Answer MatchingEngine::Impl::QueryBalances() {
  Answer response;
  if (terms_.IsUsed(account_)) [[unlikely]] {
    ReportTerms(account_);
  }
  for (std::uint32_t asset = NextAssetById(0); asset != 0; asset = NextAssetById(asset)) {
    Balance balance = ledger_.Of(account_, asset);
    balance.locked -= LockedForOthers(account_, asset);
    if ((balance.free | balance.locked) != 0) {
      events_.WriteBalanceRow(context_.account, assets_[asset].id, balance);
      ++response.rows;
    }
  }
  return response;
}

MatchingEngine::Impl::Answer MatchingEngine::Impl::QueryReference() {
  return {.rows = WriteDefinitions(), .more = false, .reason = RejectReason::NONE};
}

std::uint32_t MatchingEngine::Impl::WriteDefinitions() {
  std::uint32_t count = asset_count_ + symbol_count_;
  for (std::uint32_t asset = NextAssetById(0); asset != 0; asset = NextAssetById(asset)) {
    events_.WriteAssetDefinition(assets_[asset]);
  }
  for (std::uint32_t i = 0; i < symbol_count_; ++i) {
    const Symbol& symbol = symbols_[symbols_by_id_[i]];
    events_.WriteSymbolDefinition(symbol, assets_[symbol.record.base_asset].id,
                                  assets_[symbol.record.quote_asset].id);
  }
  for (std::uint32_t i = 0; i < symbol_count_ && contracts_ != nullptr; ++i) {
    if (symbols_[symbols_by_id_[i]].is_contract) {
      contracts_->WriteDefinition(symbols_by_id_[i]);
      ++count;
    }
  }
  for (std::uint32_t tier = 1; tier <= AccountProfileTable::kTiers; ++tier) {
    if (terms_.Tier(tier).volume != 0) {
      events_.WriteFeeTier(tier, terms_.Tier(tier), assets_[terms_.currency().asset].id);
      ++count;
    }
  }
  return count;
}

}  // namespace lockstep
