// docs/reference/matching.md §9 and §10, and the audit.
#include <algorithm>

#include "lockstep_sbe/Query.h"
#include "protocol/entry.h"
#include "testing/model/contracts.h"
#include "testing/model/custody.h"
#include "testing/model/durable_sessions.h"
#include "testing/model/model_engine.h"

namespace lockstep::model {

using enum sbe::RejectReason::Value;

namespace {

constexpr Reason kPass = sbe::RejectReason::NONE;
constexpr std::uint32_t kMaxRows = 1'000;

enum Kind : std::uint8_t {
  kOrder = 1,
  kOpenOrders = 2,
  kBalances = 3,
  kReference = 4,
  kAccount = 5,
  kTransfers = 6,
  kPositions = 10,
  kCustodyTerms = 11,
  kAddresses = 12,
  kWithdrawals = 13,
  kHouseFunds = 14,
  kUncredited = 20,
  kWithdrawing = 21,
  kShortfalls = 25
};

}  // namespace

std::vector<Message> ModelEngine::Query(std::span<const std::byte> query) {
  auto codec = Decode<sbe::Query>(query);
  sbe::CommandHeader& header = codec.header();
  context_ = {};
  context_.log_position = log_position_;
  context_.now_ns = now_ns_;
  context_.template_id = sbe::Query::SBE_TEMPLATE_ID;
  context_.account = header.account();
  const std::uint8_t kind = codec.kind();
  context_.symbol = kind == kOrder || kind == kOpenOrders ? codec.symbol() : 0;
  context_.session = header.originSession();
  context_.node = header.originNode();
  context_.request_high = header.requestIdHigh();
  context_.request_low = header.requestIdLow();
  context_.received_ns = header.gatewayReceivedNs();
  events_.BeginCommand(context_);

  std::uint32_t rows = 0;
  bool more = false;
  Reason reason = kPass;
  const bool of_symbol = kind == kOrder || (kind == kOpenOrders && codec.symbol() != 0);
  Symbol* symbol = FindSymbol(codec.symbol());
  const bool lacks_row = LacksRow(context_.account, (header.flags() & 8) != 0);
  if (lacks_row && kind != kTransfers) {  // a refused transfer shows that there is no row
    AddAccount(context_.account);
  }
  const auto account = accounts_.find(context_.account);
  const bool of_custody =
      context_.account == 0 && ((kind >= kCustodyTerms && kind <= kHouseFunds) ||
                                kind == kUncredited || kind == kWithdrawing || kind == kShortfalls);
  const bool of_all =
      of_custody || kind == kReference || (kind == kTransfers && context_.account == 0);
  if (!of_all && !lacks_row && account == accounts_.end()) {
    reason = UNKNOWN_ACCOUNT;
  } else if (of_symbol && symbol == nullptr) {
    reason = UNKNOWN_SYMBOL;
  }

  const auto report = [&](const Symbol& of, const Order& order) {
    ReportDetails details;
    details.exec_type = sbe::ExecType::STATUS;
    details.status = order.OpenStatus();
    details.leaves = order.leaves;
    details.base = BalanceOf(order.account, of.base_asset);
    details.quote = BalanceOf(order.account, of.quote_asset);
    AddOpenNotional(order, details);
    events_.Report(AddressOf(order.account, of.id), order, details);
    ++rows;
  };

  if (reason == kPass && kind == kOrder) {
    const Named named = LookUp(*symbol, codec.orderId(), codec.getOrigClientOrderIdAsString());
    reason = named.reason;
    if (named.order != nullptr) {
      report(*symbol, *named.order);
    }
  } else if (reason == kPass && kind == kOpenOrders) {
    const bool one = codec.symbol() != 0;
    const std::uint32_t requested = one && codec.maxRows() != 0 ? codec.maxRows() : kMaxRows;
    const std::uint64_t after = one ? codec.afterOrderId() : 0;
    for (const auto& [symbol_id, any_symbol] : symbols_) {
      for (const auto& [id, order] : any_symbol.orders) {
        if ((one && symbol_id != codec.symbol()) || order.account != context_.account ||
            id <= after) {
          continue;
        }
        if (rows == std::min(requested, kMaxRows)) {
          more = true;
          break;
        }
        report(any_symbol, order);
      }
    }
  } else if (reason == kPass && kind == kBalances) {
    if (account->second.HasProfile()) {
      ReportProfile(context_.account);
    }
    for (const auto& [asset, balance] : account->second.balances) {
      if (balance.free != 0 || balance.locked != 0) {
        events_.BalanceRow(AddressOf(context_.account, 0), asset, balance);
        ++rows;
      }
    }
  } else if (reason == kPass && kind == kReference) {
    for (const auto& [id, asset] : assets_) {
      for (const std::string& name : asset.former_names) {
        events_.AssetDefinition(AddressOf(context_.account, 0), id, asset, false, name);
        ++rows;
      }
      events_.AssetDefinition(AddressOf(context_.account, 0), id, asset, false);
      ++rows;
    }
    for (const auto& [id, any_symbol] : symbols_) {
      events_.SymbolDefinition(AddressOf(context_.account, id), any_symbol, false);
      ++rows;
    }
    rows += Contracts(*this).WriteDefinitions(false);
    for (const auto& [number, tier] : fee_tiers_) {
      events_.FeeTierDefinition(AddressOf(context_.account, 0), fee_asset_, number, tier, false);
      ++rows;
    }
  } else if (reason == kPass && kind == kPositions && !futures_.contracts.empty()) {
    rows = Contracts(*this).QueryPositions();
  } else if (reason == kPass && kind == kAccount) {
    events_.AccountDefinition(AddressOf(context_.account, 0), context_.account,
                              account->second.status);
    ++rows;
  } else if (reason == kPass && kind == kTransfers) {
    const std::uint32_t max_rows = codec.maxRows() == 0 ? kMaxRows : codec.maxRows();
    rows = QueryTransfers(codec.getOrigClientOrderIdAsString(), codec.afterOrderId(),
                          std::min(max_rows, kMaxRows), more);
  } else if (of_custody && kind == kCustodyTerms) {
    rows = Custody(*this).QueryTerms(false);
  } else if (of_custody && kind == kAddresses) {
    rows = Custody(*this).QueryAddresses(codec.orderId());
  } else if (of_custody && kind == kWithdrawing) {
    rows = Custody(*this).QueryWithdrawing(codec.orderId());
  } else if (of_custody && kind != kHouseFunds) {
    const std::uint32_t max_rows = codec.maxRows() == 0 ? kMaxRows : codec.maxRows();
    const std::uint32_t page = std::min(max_rows, kMaxRows);
    rows = kind == kWithdrawals ? Custody(*this).QueryWithdrawals(codec.afterOrderId(), page, more)
                                : Custody(*this).QueryUncredited(kind == kShortfalls,
                                                                 codec.afterOrderId(), page, more);
  } else if (of_custody) {
    rows = Custody(*this).QueryFunds();
  } else if (reason == kPass) {
    reason = UNKNOWN_COMMAND;
  }
  EventAddress address = ResponseAddress();
  if (account != accounts_.end()) {
    address.private_sequence = account->second.private_sequence;
  }
  if (lacks_row) {
    DropRow(context_.account);
  }
  events_.QueryEnd(address, kind, rows, more, reason);
  events_.EndCommand();
  return events_.Take();
}

std::vector<Message> ModelEngine::Image() {
  context_ = {};
  context_.log_position = log_position_;
  context_.now_ns = now_ns_;
  events_.BeginCommand(context_);
  if (rules_ != 0) {
    events_.RulesActivated(AddressOf(0, 0), rules_, true);
  }
  for (const auto& [id, asset] : assets_) {
    for (const std::string& name : asset.former_names) {
      events_.AssetDefinition(AddressOf(0, 0), id, asset, true, name);
    }
    events_.AssetDefinition(AddressOf(0, 0), id, asset, true);
  }
  for (const auto& [id, symbol] : symbols_) {
    events_.SymbolDefinition(AddressOf(0, id), symbol, true);
  }
  Contracts(*this).WriteDefinitions(true);
  for (const auto& [number, tier] : fee_tiers_) {
    events_.FeeTierDefinition(AddressOf(0, 0), fee_asset_, number, tier, true);
  }
  Custody(*this).QueryTerms(true);
  DurableSessions(*this).WriteImage();
  for (const auto& [id, symbol] : symbols_) {
    for (const bool bids : {true, false}) {
      for (const std::uint64_t order_id : symbol.InPriority(bids)) {
        const Order& order = symbol.orders.at(order_id);
        events_.Book(AddressOf(0, id),
                     {sbe::BookAction::ADD, order.id, order.side, order.price, order.shown, 0, 0},
                     true);
      }
    }
  }
  return events_.Take();
}

Status ModelEngine::Audit() {
  const auto broken = [](const std::string& what) { return Status(StatusCode::kCorruption, what); };
  for (const auto& [asset_id, asset] : assets_) {
    Wide held = asset.fee_account + (asset_id == futures_.asset ? futures_.paid_in : 0);
    for (const auto& [id, account] : accounts_) {
      const auto balance = account.balances.find(asset_id);
      if (balance == account.balances.end()) {
        continue;
      }
      Wide locks = 0;
      for (const auto& [symbol_id, symbol] : symbols_) {
        for (const auto& [order_id, order] : symbol.orders) {
          const std::uint32_t locked_asset = order.IsBuy() ? symbol.quote_asset : symbol.base_asset;
          if (order.account == id && locked_asset == asset_id) {
            locks += order.has_lock ? LockFor(symbol, order, order.leaves) : 0;
          }
        }
        for (const auto& [list_id, list] : symbol.lists) {
          const bool buys =
              symbol.orders.contains(list.End() - 1) && symbol.orders.at(list.End() - 1).IsBuy();
          const std::uint32_t locked_asset = buys ? symbol.quote_asset : symbol.base_asset;
          locks += list.account == id && locked_asset == asset_id ? list.locked : 0;
        }
      }
      if (balance->second.free < 0 || balance->second.locked != locks) {
        return broken("balance of account " + std::to_string(id) + " in " + asset.name);
      }
      held += balance->second.free + balance->second.locked;
    }
    for (const PeerCluster& cluster : clusters_) {
      for (const auto& [number, transfer] : cluster.open) {
        held += transfer.asset == asset_id ? transfer.amount : 0;
      }
    }
    for (const std::uint64_t id : custody_.open) {
      const Payment& withdrawal = custody_.payments[id - 1];
      held += withdrawal.asset == asset_id ? withdrawal.amount + withdrawal.fee : 0;
    }
    if (held != asset.deposits_less_withdrawals) {
      return broken("conservation of " + asset.name);
    }
  }
  for (const auto& [id, symbol] : symbols_) {
    const std::size_t queued = symbol.InPriority(true).size() + symbol.InPriority(false).size();
    const auto in_book = std::ranges::count_if(
        symbol.orders, [](const auto& known) { return known.second.stage == Stage::kBook; });
    if (queued != static_cast<std::size_t>(in_book) ||
        (symbol.ends_ns == 0 && !symbol.bids.empty() &&
         symbol.Crosses(true, symbol.bids.rbegin()->first))) {
      return broken("book of " + symbol.name);
    }
  }
  return Contracts(*this).Audit();
}

}  // namespace lockstep::model
