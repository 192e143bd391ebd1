#include "gateway/api/engine_queries.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <span>
#include <utility>

#include "base/assert.h"
#include "base/counter.h"
#include "base/hex.h"
#include "base/limits.h"
#include "base/strong_id.h"
#include "base/time_units.h"
#include "gateway/api/command_outcome.h"
#include "gateway/egress_publisher.h"
#include "gateway/event_headers.h"
#include "gateway/gateway_counters.h"
#include "gateway/ingress_adapter.h"
#include "lockstep_sbe/AccountDefinition.h"
#include "lockstep_sbe/AccountTerms.h"
#include "lockstep_sbe/AddressReport.h"
#include "lockstep_sbe/BalanceRow.h"
#include "lockstep_sbe/CustodyBalance.h"
#include "lockstep_sbe/CustodyTerms.h"
#include "lockstep_sbe/FuturesWalletRow.h"
#include "lockstep_sbe/HoldingRow.h"
#include "lockstep_sbe/HouseFunds.h"
#include "lockstep_sbe/MarginRow.h"
#include "lockstep_sbe/MoveReport.h"
#include "lockstep_sbe/OpenInterestRow.h"
#include "lockstep_sbe/OpeningReport.h"
#include "lockstep_sbe/PaymentKind.h"
#include "lockstep_sbe/PaymentReport.h"
#include "lockstep_sbe/Query.h"
#include "lockstep_sbe/QueryEnd.h"
#include "lockstep_sbe/SymbolPart.h"
#include "lockstep_sbe/TermRow.h"
#include "lockstep_sbe/TimelineReport.h"
#include "lockstep_sbe/TimelineRow.h"
#include "lockstep_sbe/TransferPair.h"
#include "lockstep_sbe/TransferRow.h"
#include "protocol/contracts.h"
#include "protocol/custody.h"
#include "protocol/entry.h"
#include "protocol/query_kind.h"
#include "protocol/reference_data.h"
#include "protocol/rules.h"
#include "protocol/symbol_parts.h"
#include "protocol/text/migration_state.h"
#include "protocol/timeline/timeline.h"
#include "protocol/trailing_record.h"

namespace lockstep {
namespace {

AccountPosition DecodePosition(std::span<const std::byte> event) {
  auto row = Decode<sbe::HoldingRow>(event);
  return {.symbol = SymbolId(row.header().symbol()),
          .side = row.side(),
          .quantity = row.quantity(),
          .cost = row.cost(),
          .average_price = row.averagePrice(),
          .isolated_margin = row.isolatedMargin(),
          .mark = row.mark(),
          .value = row.value(),
          .profit = row.profit(),
          .initial_margin = row.initialMargin(),
          .order_margin = row.orderMargin(),
          .maintenance_margin = row.maintenanceMargin(),
          .liquidation_price = row.liquidationPrice(),
          .open_buys = row.openBuys(),
          .open_sells = row.openSells(),
          .leverage = row.leverage(),
          .is_isolated = row.isIsolated() != 0,
          .deleveraging_rank = row.deleveragingRank()};
}

void AddCustodyRow(const PrivateEvent& event, CustodyRows& rows) {
  if (event.template_id == sbe::CustodyTerms::sbeTemplateId()) {
    const auto row = Decode<sbe::CustodyTerms>(event.message());
    rows.terms.push_back({TakeNetworkTerms(row), row.unusedAddresses()});
  } else if (event.template_id == sbe::AddressReport::sbeTemplateId()) {
    auto row = Decode<sbe::AddressReport>(event.message());
    rows.addresses.push_back({TakePaymentAddress(row), row.listedNs(), event.account});
  } else if (event.template_id == sbe::PaymentReport::sbeTemplateId()) {
    const Payment row = DecodePayment(event.message());
    (row.kind == sbe::PaymentKind::DEPOSIT ? rows.deposits : rows.withdrawals).push_back(row);
  } else if (event.template_id == sbe::CustodyBalance::sbeTemplateId()) {
    const auto row = Decode<sbe::CustodyBalance>(event.message());
    rows.balances.push_back({event.account, AssetId(row.asset()), TakeCustodyBalance(row),
                             static_cast<DebtorStatus>(row.isFrozen())});
  } else if (event.template_id == sbe::HouseFunds::sbeTemplateId()) {
    auto row = Decode<sbe::HouseFunds>(event.message());
    rows.funds.push_back({row.book(), AssetId(row.asset()), SymbolId(row.header().symbol()),
                          row.balance(), row.collectable()});
  }
}

void AddRiskRow(const PrivateEvent& event, RiskRows& rows) {
  if (event.template_id == sbe::MarginRow::sbeTemplateId()) {
    auto row = Decode<sbe::MarginRow>(event.message());
    rows.accounts.push_back({event.account, SymbolId(row.header().symbol()), row.equity(),
                             row.maintenanceMargin(), row.notional(), row.ratioPpm()});
  } else if (event.template_id == sbe::OpenInterestRow::sbeTemplateId()) {
    auto row = Decode<sbe::OpenInterestRow>(event.message());
    rows.contracts.push_back({SymbolId(row.header().symbol()), row.openInterest(), row.mark()});
  }
}

void AddTimelineRow(const PrivateEvent& event, TimelineRows& rows) {
  if (event.template_id == sbe::TimelineReport::sbeTemplateId()) {
    const auto report = Decode<sbe::TimelineReport>(event.message());
    rows.position = event.position;
    rows.state = {.id = report.timeline(),
                  .lost_after = report.lostAfter(),
                  .began_ns = report.beganNs(),
                  .last_action = report.lastAction(),
                  .closed_markets = report.closedMarkets(),
                  .cause = static_cast<TimelineCause>(report.cause()),
                  .money_waits = report.moneyWaits(),
                  .is_held = report.isHeld(),
                  .awaited_witnesses = report.awaitedWitnesses()};
  } else if (event.template_id == sbe::TimelineRow::sbeTemplateId()) {
    auto row = Decode<sbe::TimelineRow>(event.message());
    rows.place = row.place();
    rows.facts.push_back({.kind = row.kind(),
                          .state = row.state(),
                          .peer = row.peer(),
                          .number = row.number(),
                          .detail = row.detail(),
                          .account = row.targetAccount(),
                          .amount = row.amount(),
                          .asset = row.asset(),
                          .symbol = row.symbol(),
                          .name = row.getNameAsStringView()});
  }
}

}  // namespace

SymbolFees AccountProfileInfo::FeesOn(const SymbolInfo& symbol) const {
  if (has_own_fees) {
    return {maker_fee_ppm, taker_fee_ppm};
  }
  if (tier == 0) {
    return {symbol.maker_fee_ppm, symbol.taker_fee_ppm};
  }
  return {std::min(symbol.maker_fee_ppm, maker_fee_ppm),
          std::min(symbol.taker_fee_ppm, taker_fee_ppm)};
}

SymbolFees AccountProfileInfo::FeesOnContract(const SymbolInfo& contract,
                                              std::uint32_t rules) const {
  if (rules < kRulesOfSolvency) {
    return {contract.maker_fee_ppm, contract.taker_fee_ppm};
  }
  const SymbolFees spot = FeesOn(contract);
  if (rules < kRulesOfFuturesFees) {
    return spot;
  }
  return futures_fees.value_or(SymbolFees{std::min(contract.maker_fee_ppm, spot.maker_ppm),
                                          std::min(contract.taker_fee_ppm, spot.taker_ppm)});
}

EngineQueries::EngineQueries(SessionId session, IngressAdapter& ingress, EgressPublisher& egress,
                             GatewayCounters& counters)
    : session_(session), ingress_(ingress), egress_(egress), counters_(counters) {
  egress_.Register(session_, *this);
}

EngineQueries::~EngineQueries() { egress_.Remove(session_); }

bool EngineQueries::Submit(AccountId account, const QueryFields& fields, std::int64_t received_ns,
                           Done done) {
  std::array<std::byte, limits::kMaxCommandBytes> buffer{};
  auto query = Encode<sbe::Query>(buffer.data(), buffer.size());
  query.header().requestIdLow(++last_id_);
  query.kind(static_cast<std::uint8_t>(fields.kind)).symbol(fields.symbol.value());
  query.orderId(fields.order_id).afterOrderId(fields.after_order_id);
  query.putOrigClientOrderId(fields.name);
  const std::size_t query_bytes = kMessageHeaderBytes + query.encodedLength();
  LOCKSTEP_ASSERT(query_bytes + fields.trailer.size() <= buffer.size());
  const auto bytes = std::span(buffer).first(query_bytes + fields.trailer.size());
  std::ranges::copy(fields.trailer, bytes.subspan(query_bytes).begin());
  if (pending_.size() >= kMaxInFlight ||
      !ingress_.SubmitQuery(bytes, {session_, account}, received_ns)) {
    Count(counters_.back_pressured);
    return false;
  }
  Count(counters_.queries_accepted);
  pending_[last_id_].done = std::move(done);
  return true;
}

bool EngineQueries::QueryBalances(AccountId account, std::int64_t received_ns, Done done) {
  return Submit(account, {.kind = QueryKind::kBalances}, received_ns, std::move(done));
}

bool EngineQueries::QueryWallet(AccountId account, std::int64_t received_ns, Done done) {
  return Submit(account, {.kind = QueryKind::kWallet}, received_ns, std::move(done));
}

bool EngineQueries::QueryOrder(AccountId account, SymbolId symbol, const OrderIds& order,
                               std::int64_t received_ns, Done done) {
  return Submit(account,
                {.kind = QueryKind::kOrder,
                 .symbol = symbol,
                 .order_id = order.order_id.value(),
                 .name = order.client_order_id},
                received_ns, std::move(done));
}

bool EngineQueries::TestOrder(AccountId account, std::span<const std::byte> order,
                              std::int64_t received_ns, Done done) {
  return Submit(account, {.kind = QueryKind::kTestOrder, .trailer = order}, received_ns,
                std::move(done));
}

bool EngineQueries::QueryAccount(AccountId account, std::int64_t received_ns, Done done) {
  return Submit(account, {.kind = QueryKind::kAccount}, received_ns, std::move(done));
}

bool EngineQueries::QueryAccountList(std::uint64_t skip, bool only_disabled,
                                     std::int64_t received_ns, Done done) {
  return Submit(AccountId(),
                {.kind = QueryKind::kAccountList,
                 .order_id = only_disabled ? 1U : 0U,
                 .after_order_id = skip},
                received_ns, std::move(done));
}

bool EngineQueries::QueryOpenOrders(AccountId account, std::int64_t received_ns, Done done) {
  return Submit(account, {.kind = QueryKind::kOpenOrders}, received_ns, std::move(done));
}

bool EngineQueries::QueryPositions(AccountId account, std::int64_t received_ns, Done done) {
  return Submit(account, {.kind = QueryKind::kPositions}, received_ns, std::move(done));
}

bool EngineQueries::QueryTransfers(AccountId account, std::string_view cluster,
                                   std::int64_t received_ns, Done done) {
  return Submit(account, {.kind = QueryKind::kTransfers, .name = cluster}, received_ns,
                std::move(done));
}

bool EngineQueries::QueryCustody(QueryKind kind, AccountId account, std::uint64_t skip,
                                 std::int64_t received_ns, Done done) {
  return Submit(AccountId(), {.kind = kind, .order_id = account.value(), .after_order_id = skip},
                received_ns, std::move(done));
}

bool EngineQueries::QueryRisk(std::uint64_t page, std::int64_t min_ratio_ppm,
                              std::int64_t received_ns, Done done) {
  return Submit(AccountId(),
                {.kind = QueryKind::kRisk,
                 .order_id = static_cast<std::uint64_t>(min_ratio_ppm),
                 .after_order_id = page},
                received_ns, std::move(done));
}

bool EngineQueries::QueryTimeline(std::uint64_t place, std::int64_t received_ns, Done done) {
  return Submit(AccountId(), {.kind = QueryKind::kTimeline, .after_order_id = place}, received_ns,
                std::move(done));
}

bool EngineQueries::QueryReceipt(std::uint64_t withdrawal, std::string_view deposit,
                                 std::int64_t received_ns, Done done) {
  return Submit(AccountId(), {.kind = QueryKind::kReceipt, .order_id = withdrawal, .name = deposit},
                received_ns, std::move(done));
}

bool EngineQueries::QueryOpening(QueryKind kind, std::string_view name, std::uint64_t skip,
                                 std::int64_t received_ns, Done done) {
  return Submit(AccountId(), {.kind = kind, .after_order_id = skip, .name = name}, received_ns,
                std::move(done));
}

bool EngineQueries::QueryTerms(std::uint64_t skip, std::uint64_t known_revision,
                               std::int64_t received_ns, Done done) {
  return Submit(AccountId(),
                {.kind = QueryKind::kTerms,
                 .symbol = SymbolId(static_cast<std::uint32_t>(received_ns / kNsPerDay)),
                 .order_id = known_revision,
                 .after_order_id = skip},
                received_ns, std::move(done));
}

bool EngineQueries::QueryMigration(const MigrationQuery& query, std::int64_t received_ns,
                                   Done done) {
  return Submit(AccountId(),
                {.kind = query.kind,
                 .symbol = query.symbol,
                 .order_id = static_cast<std::uint64_t>(query.since),
                 .after_order_id = query.after},
                received_ns, std::move(done));
}

MigrationState DecodeMigrationState(std::span<const std::byte> report) {
  auto codec = Decode<sbe::MoveReport>(report);
  return {.role = sbe::SymbolRole::c_str(codec.role()),
          .number = codec.number(),
          .hash = codec.hash(),
          .parts = codec.parts(),
          .copied = codec.copied(),
          .copier = codec.copier(),
          .reason = sbe::RejectReason::c_str(codec.reason()),
          .cluster = codec.getClusterAsString()};
}

void EngineQueries::OnPrivateEvent(const PrivateEvent& event) {
  const auto found = pending_.find(RequestIdOfEvent(event.message()).low);
  if (!event.own || !event.is_query_response || found == pending_.end()) {
    return;
  }
  QueryResponse& response = found->second.response;
  switch (event.template_id) {
    case sbe::BalanceRow::sbeTemplateId(): {
      auto row = Decode<sbe::BalanceRow>(event.message());
      const AssetBalance balance{
          .asset = AssetId(row.asset()), .free = row.free(), .locked = row.locked()};
      if (const SymbolId symbol(row.header().symbol()); !symbol.IsNone()) {
        response.frozen_locks.emplace_back(symbol, balance);
      } else {
        (response.accounts.empty() ? response.balances : response.accounts.back().balances)
            .push_back(balance);
      }
      break;
    }
    case sbe::AccountTerms::sbeTemplateId(): {
      const auto profile = Decode<sbe::AccountTerms>(event.message());
      response.profile = {.tier = profile.tier(),
                          .volume = profile.volume(),
                          .maker_fee_ppm = profile.makerFeePpm(),
                          .taker_fee_ppm = profile.takerFeePpm(),
                          .has_own_fees = profile.hasOwnFees() != 0,
                          .trade_group = profile.tradeGroup()};
      if (const auto fees = TrailingRecord<FuturesFees>(event.message(), 0); fees.is_set != 0) {
        response.profile.futures_fees = SymbolFees{static_cast<std::int32_t>(fees.maker_ppm),
                                                   static_cast<std::int32_t>(fees.taker_ppm)};
      }
      break;
    }
    case sbe::ExecutionReport::sbeTemplateId(): {
      auto report = Decode<sbe::ExecutionReport>(event.message());
      response.order = ToStoredOrder(report);
      response.open_orders.push_back(*response.order);
      break;
    }
    case sbe::AccountDefinition::sbeTemplateId(): {
      const auto row = Decode<sbe::AccountDefinition>(event.message());
      response.account_status = row.status();
      response.accounts.push_back({AccountId(row.targetAccount()), row.status(), {}});
      break;
    }
    case sbe::FuturesWalletRow::sbeTemplateId(): {
      const auto row = Decode<sbe::FuturesWalletRow>(event.message());
      response.futures.asset = AssetId(row.asset());
      response.futures.wallet = row.wallet();
      response.futures.available = row.available();
      response.futures.withdrawable = row.withdrawable();
      response.futures.is_hedged = row.isHedged() != 0;
      break;
    }
    case sbe::HoldingRow::sbeTemplateId():
      response.futures.rows.push_back(DecodePosition(event.message()));
      break;
    case sbe::TransferPair::sbeTemplateId(): {
      auto pair = Decode<sbe::TransferPair>(event.message());
      response.transfers.clusters.push_back({.cluster = pair.getClusterAsString(),
                                             .last_sent = pair.lastSent(),
                                             .settled_sent = pair.settledSent(),
                                             .last_received = pair.lastReceived(),
                                             .settled_received = pair.settledReceived(),
                                             .open = pair.openCount(),
                                             .refused = pair.refusedCount()});
      break;
    }
    case sbe::TransferRow::sbeTemplateId(): {
      auto row = Decode<sbe::TransferRow>(event.message());
      response.transfers.transfers.push_back(
          {.cluster = row.getClusterAsString(),
           .number = row.number(),
           .account = row.header().account(),
           .asset = row.asset(),
           .asset_name = row.getAssetNameAsString(),
           .asset_scale = row.assetScale(),
           .amount = row.amount(),
           .is_disabled = row.accountStatus() == sbe::AccountStatus::DISABLED,
           .was_refused = row.state() == sbe::TransferState::REFUSED,
           .sent_ns = row.sentTimeNs()});
      break;
    }
    case sbe::MoveReport::sbeTemplateId():
      response.migration.state = DecodeMigrationState(event.message());
      break;
    case sbe::SymbolPart::sbeTemplateId(): {
      auto row = Decode<sbe::SymbolPart>(event.message());
      response.migration.rows.push_back(
          HexEncode(std::as_bytes(std::span(std::as_const(row).part(), kSymbolPartBytes))));
      response.migration.after = row.place();
      break;
    }
    case sbe::TermRow::sbeTemplateId(): {
      const auto row = Decode<sbe::TermRow>(event.message());
      response.terms.push_back({row.kind(), row.subject(), row.changedNs(), row.amount(),
                                row.makerFeePpm(), row.takerFeePpm(), AssetId(row.asset())});
      break;
    }
    case sbe::OpeningReport::sbeTemplateId(): {
      const auto row = Decode<sbe::OpeningReport>(event.message());
      response.opening.push_back(
          {row.fact(), AccountId(row.targetAccount()), AssetId(row.asset()), row.amount()});
      break;
    }
    case sbe::QueryEnd::sbeTemplateId(): {
      auto end = Decode<sbe::QueryEnd>(event.message());
      response.reason = end.reason();
      response.rows = end.rows();
      response.more = end.more() != 0;
      response.time_ns = end.header().timestampNs();
      response.private_sequence = end.reply().privateSequence();
      response.transfers.more = response.more;
      response.migration.more = response.more;
      response.migration.position = end.header().position();
      complete_.push_back(std::move(found->second));
      pending_.erase(found);
      break;
    }
    default:
      AddCustodyRow(event, response.custody);
      AddRiskRow(event, response.risk);
      AddTimelineRow(event, response.timeline);
      break;
  }
}

// The publisher is not iterating over its sessions during this call, so `done` may query again.
void EngineQueries::FlushEvents() {
  const auto complete = std::move(complete_);
  complete_.clear();
  for (const PendingQuery& query : complete) {
    query.done(query.response);
  }
}

}  // namespace lockstep
