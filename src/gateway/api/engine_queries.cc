#include "gateway/api/engine_queries.h"

#include <utility>

#include "auth/crypto/hex.h"
#include "gateway/api/command_outcome.h"
#include "gateway/event_headers.h"
#include "lockstep_sbe/AccountDefinition.h"
#include "lockstep_sbe/AccountTerms.h"
#include "lockstep_sbe/BalanceRow.h"
#include "lockstep_sbe/MoveReport.h"
#include "lockstep_sbe/QueryEnd.h"
#include "lockstep_sbe/SymbolPart.h"
#include "lockstep_sbe/TransferPair.h"
#include "lockstep_sbe/TransferRow.h"
#include "protocol/entry.h"
#include "protocol/symbol_parts.h"

namespace lockstep {

EngineQueries::EngineQueries(SessionId session, IngressAdapter& ingress, EgressPublisher& egress,
                             GatewayCounters& counters)
    : session_(session), ingress_(ingress), egress_(egress), counters_(counters) {
  egress_.Register(session_, *this);
}

EngineQueries::~EngineQueries() { egress_.Remove(session_); }

bool EngineQueries::Ask(AccountId account, CommandBytes query, std::int64_t received_ns,
                        Done done) {
  if (asked_.size() >= kMaxInFlight ||
      !ingress_.SubmitQuery(query.bytes(), {session_, account}, received_ns)) {
    Count(counters_.back_pressured);
    return false;
  }
  Count(counters_.queries_accepted);
  asked_[last_id_].done = std::move(done);
  return true;
}

bool EngineQueries::AskBalances(AccountId account, std::int64_t received_ns, Done done) {
  const RequestId id{0, ++last_id_};
  return Ask(account, CommandBytes::Query(QueryKind::kBalances, id), received_ns, std::move(done));
}

bool EngineQueries::AskOrder(AccountId account, SymbolId symbol, const OrderName& order,
                             std::int64_t received_ns, Done done) {
  const RequestId id{0, ++last_id_};
  return Ask(account, CommandBytes::QueryOrder(symbol, order, id), received_ns, std::move(done));
}

bool EngineQueries::AskAccount(AccountId account, std::int64_t received_ns, Done done) {
  const RequestId id{0, ++last_id_};
  return Ask(account, CommandBytes::Query(QueryKind::kAccount, id), received_ns, std::move(done));
}

bool EngineQueries::AskOpenOrderCount(AccountId account, std::int64_t received_ns, Done done) {
  const RequestId id{0, ++last_id_};
  return Ask(account, CommandBytes::Query(QueryKind::kOpenOrders, id), received_ns,
             std::move(done));
}

bool EngineQueries::AskPositions(AccountId account, std::int64_t received_ns, Done done) {
  const RequestId id{0, ++last_id_};
  return Ask(account, CommandBytes::Query(QueryKind::kPositions, id), received_ns, std::move(done));
}

bool EngineQueries::AskTransfers(AccountId account, std::string_view cluster,
                                 std::int64_t received_ns, Done done) {
  const RequestId id{0, ++last_id_};
  return Ask(account, CommandBytes::Query(QueryKind::kTransfers, id, cluster), received_ns,
             std::move(done));
}

bool EngineQueries::AskMove(const MoveQuery& query, std::int64_t received_ns, Done done) {
  const RequestId id{0, ++last_id_};
  return Ask(AccountId(), CommandBytes::QueryMove(query, id), received_ns, std::move(done));
}

MigrationState MigrationStateOf(std::span<const std::byte> report) {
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
  const auto found = asked_.find(RequestIdOfEvent(event.message()).low);
  if (!event.own || !event.answers_query || found == asked_.end()) {
    return;
  }
  QueryResponse& response = found->second.response;
  switch (event.template_id) {
    case sbe::BalanceRow::sbeTemplateId(): {
      auto row = Decode<sbe::BalanceRow>(event.message());
      response.balances.push_back(
          {.asset = AssetId(row.asset()), .free = row.free(), .locked = row.locked()});
      break;
    }
    case sbe::AccountTerms::sbeTemplateId(): {
      const auto terms = Decode<sbe::AccountTerms>(event.message());
      response.terms = {.tier = terms.tier(),
                        .volume = terms.volume(),
                        .maker_fee_ppm = terms.makerFeePpm(),
                        .taker_fee_ppm = terms.takerFeePpm(),
                        .has_own_fees = terms.hasOwnFees() != 0,
                        .trade_group = terms.tradeGroup()};
      break;
    }
    case sbe::ExecutionReport::sbeTemplateId(): {
      auto report = Decode<sbe::ExecutionReport>(event.message());
      response.order = OrderOf(report);
      break;
    }
    case sbe::AccountDefinition::sbeTemplateId():
      response.account_status = Decode<sbe::AccountDefinition>(event.message()).status();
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
      response.move.state = MigrationStateOf(event.message());
      break;
    case sbe::SymbolPart::sbeTemplateId(): {
      auto row = Decode<sbe::SymbolPart>(event.message());
      response.move.rows.push_back(
          HexEncode(std::as_bytes(std::span(std::as_const(row).part(), kSymbolPartBytes))));
      response.move.after = row.place();
      break;
    }
    case sbe::QueryEnd::sbeTemplateId(): {
      auto end = Decode<sbe::QueryEnd>(event.message());
      response.reason = end.reason();
      response.rows = end.rows();
      response.more = end.more() != 0;
      response.time_ns = end.header().timestampNs();
      response.transfers.more = response.more;
      response.move.more = response.more;
      response.move.position = end.header().position();
      complete_.push_back(std::move(found->second));
      asked_.erase(found);
      break;
    }
    default:
      response.holdings.Add(event.template_id, event.message());
      break;
  }
}

// The publisher does not walk over its sessions during this call, so `done` may ask again.
void EngineQueries::FlushEvents() {
  const auto complete = std::move(complete_);
  complete_.clear();
  for (const Asked& asked : complete) {
    asked.done(asked.response);
  }
}

}  // namespace lockstep
