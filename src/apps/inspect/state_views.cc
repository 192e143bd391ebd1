#include "apps/inspect/state_views.h"

#include <fmt/format.h>

#include <cstddef>
#include <cstdint>
#include <functional>
#include <iterator>
#include <map>
#include <span>
#include <string>

#include "apps/inspect/inspect_output.h"
#include "base/strong_id.h"
#include "engine/balance_sheet.h"
#include "lockstep_sbe/AccountDefinition.h"
#include "lockstep_sbe/BalanceRow.h"
#include "lockstep_sbe/BookUpdate.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/HoldingRow.h"
#include "protocol/custody.h"
#include "protocol/decimal.h"
#include "protocol/entry.h"
#include "protocol/query_kind.h"
#include "protocol/reference_data.h"

namespace lockstep {
namespace {

// A visitor that passes on the events of one type.
template <class Codec, class Visit>
PastState::EventVisitor EventsOf(Visit visit) {
  return [visit](std::span<const std::byte> event) {
    if (ReadMessageHeader(event).template_id == Codec::sbeTemplateId()) {
      auto codec = Decode<Codec>(event);
      visit(codec);
    }
  };
}

void PrintSpotBalances(PastState& state, const ReferenceData& reference, std::uint64_t account) {
  InspectTable table = {{"spot", "free", "locked"}};
  const auto add = [&](const sbe::BalanceRow& row) {
    const AssetInfo& asset = *reference.FindAsset(AssetId(row.asset()));
    table.push_back(
        {asset.name, DecimalText(row.free(), asset.scale), DecimalText(row.locked(), asset.scale)});
  };
  state.VisitQuery(QueryKind::kBalances, account, EventsOf<sbe::BalanceRow>(add));
  PrintInspectTable(table);
}

void PrintOtherFunds(const BalanceSheet& sheet, const ReferenceData& reference,
                     std::uint64_t account) {
  InspectTable table = {{"other funds", "asset", "amount"}};
  const auto add = [&](const std::string& what, std::uint32_t id, std::int64_t amount) {
    const AssetInfo& asset = *reference.FindAsset(AssetId(id));
    table.push_back({what, asset.name, DecimalText(amount, asset.scale)});
  };
  for (const BalanceSheet::Line& line : sheet.lines) {
    if (line.account == account && line.book != sbe::LedgerBook::SPOT) {
      add(line.book == sbe::LedgerBook::FUTURES ? "futures wallet" : "insurance fund", line.asset,
          line.amount);
      add("unrealised PnL and funding", line.asset, line.unrealised);
    }
  }
  for (const Payment& payment : sheet.withdrawals) {
    if (payment.account == account) {
      const char* const state = sbe::PaymentState::c_str(sbe::PaymentState::get(payment.state));
      add(fmt::format("withdrawal {}, {}", payment.id, state), payment.asset,
          payment.amount + payment.fee);
    }
  }
  for (const BalanceSheet::Peer& peer : sheet.peers) {
    for (const BalanceSheet::OpenTransfer& transfer : peer.open) {
      if (transfer.account == account) {
        add(fmt::format("transfer {} to {}", transfer.number, peer.cluster), transfer.asset,
            transfer.amount);
      }
    }
  }
  PrintInspectTable(table);
}

void PrintOpenPositions(PastState& state, const ReferenceData& reference, std::uint64_t account) {
  InspectTable table = {
      {"position", "margin", "leverage", "quantity", "cost", "notional", "unrealised"}};
  const auto add = [&](sbe::HoldingRow& row) {
    const SymbolInfo& symbol = *reference.FindSymbol(SymbolId(row.header().symbol()));
    const int scale = symbol.quote.scale;
    if (row.quantity() != 0) {
      table.push_back({symbol.name, row.isIsolated() != 0 ? "isolated" : "cross",
                       std::to_string(row.leverage()),
                       DecimalText(row.quantity(), symbol.quantity_scale),
                       DecimalText(row.cost(), scale), DecimalText(row.value(), scale),
                       DecimalText(row.profit(), scale)});
    }
  };
  state.VisitQuery(QueryKind::kPositions, account, EventsOf<sbe::HoldingRow>(add));
  PrintInspectTable(table);
}

void PrintOpenOrders(PastState& state, const ReferenceData& reference, std::uint64_t account) {
  InspectTable table = {
      {"order", "id", "side", "type", "price", "quantity", "filled", "client-id"}};
  std::uint64_t last_order = 0;
  const auto add = [&](sbe::ExecutionReport& order) {
    const SymbolInfo& symbol = *reference.FindSymbol(SymbolId(order.header().symbol()));
    last_order = order.orderId();
    table.push_back({symbol.name, std::to_string(last_order), sbe::Side::c_str(order.side()),
                     sbe::OrderType::c_str(order.orderType()),
                     DecimalText(order.price(), symbol.price_scale),
                     DecimalText(order.quantity(), symbol.quantity_scale),
                     DecimalText(order.cumulativeQuantity(), symbol.quantity_scale),
                     order.getClientOrderIdAsString()});
  };
  for (const auto& [id, symbol] : reference.symbols()) {
    last_order = 0;
    for (std::size_t rows = 0; rows != table.size();) {  // until a page is empty
      rows = table.size();
      state.VisitQuery(QueryKind::kOpenOrders, account, EventsOf<sbe::ExecutionReport>(add),
                       id.value(), last_order);
    }
  }
  PrintInspectTable(table);
}

}  // namespace

Status PrintPastBook(PastState& state, const std::string& symbol_name, std::size_t depth) {
  const ReferenceData reference = state.ReadReference();
  const SymbolInfo* const symbol = reference.FindSymbol(symbol_name);
  if (symbol == nullptr) {
    return {StatusCode::kNotFound, "there was no symbol " + symbol_name + " at that moment"};
  }
  struct Level {
    std::int64_t lots = 0;
    std::size_t orders = 0;
  };
  std::map<std::int64_t, Level, std::greater<>> asks;
  std::map<std::int64_t, Level, std::greater<>> bids;
  state.VisitImage(EventsOf<sbe::BookUpdate>([&](sbe::BookUpdate& order) {
    if (order.header().symbol() == symbol->id.value()) {
      Level& level = (order.side() == sbe::Side::BUY ? bids : asks)[order.price()];
      level.lots += order.quantity();
      ++level.orders;
    }
  }));
  fmt::print("{}: {}, {} ask levels, {} bid levels\n", symbol->name,
             sbe::TradingStatus::c_str(symbol->status), asks.size(), bids.size());
  while (asks.size() > depth) {
    asks.erase(asks.begin());
  }
  while (bids.size() > depth) {
    bids.erase(std::prev(bids.end()));
  }
  InspectTable table = {{"side", "price", "quantity", "orders"}};
  for (const auto* const side : {&asks, &bids}) {
    for (const auto& [price, level] : *side) {
      table.push_back({side == &asks ? "ask" : "bid", DecimalText(price, symbol->price_scale),
                       DecimalText(level.lots, symbol->quantity_scale),
                       std::to_string(level.orders)});
    }
  }
  PrintInspectTable(table);
  return Status::Ok();
}

Status PrintPastAccount(PastState& state, std::uint64_t account) {
  if (account == 0 || !state.engine().HasAccount(AccountId(account))) {
    return {StatusCode::kNotFound, fmt::format("there was no account {} at that moment", account)};
  }
  const auto print_status = [&](const sbe::AccountDefinition& row) {
    fmt::print("account {}: {}\n", account, sbe::AccountStatus::c_str(row.status()));
  };
  state.VisitQuery(QueryKind::kAccount, account, EventsOf<sbe::AccountDefinition>(print_status));
  const ReferenceData reference = state.ReadReference();
  PrintSpotBalances(state, reference, account);
  PrintOtherFunds(state.engine().ReadBalanceSheet(), reference, account);
  PrintOpenPositions(state, reference, account);
  PrintOpenOrders(state, reference, account);
  return Status::Ok();
}

}  // namespace lockstep
