#include "gateway/binance/gateway_loop.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <future>
#include <memory>
#include <span>
#include <utility>
#include <vector>

#include "base/strong_id.h"
#include "base/time_units.h"
#include "client/routing/shortfall_board.h"
#include "gateway/api/api_error.h"
#include "gateway/api/shared_loop.h"
#include "gateway/binance/binance_gateway.h"
#include "gateway/event_headers.h"
#include "gateway/gateway_limits.h"
#include "lockstep_sbe/AssetDefinition.h"
#include "lockstep_sbe/BatchEnd.h"
#include "lockstep_sbe/ContractDefinition.h"
#include "lockstep_sbe/CustodyTerms.h"
#include "lockstep_sbe/FeeTier.h"
#include "lockstep_sbe/LeadershipTerm.h"
#include "lockstep_sbe/MarkPrice.h"
#include "lockstep_sbe/MoveReport.h"
#include "lockstep_sbe/NetworkRules.h"
#include "lockstep_sbe/RulesActivated.h"
#include "lockstep_sbe/SymbolDefinition.h"
#include "lockstep_sbe/TransferReport.h"
#include "protocol/contract_mark.h"
#include "protocol/contracts.h"
#include "protocol/entry.h"

namespace lockstep {
namespace {

// This gateway's fixed sessions. The remaining ids are for gateways that share its loop.
constexpr std::uint64_t kOwnSessions = 2;
// How long the loop does not doze after it has submitted or held a request.
constexpr std::int64_t kAwakeNs = kNsPerSecond;

void NoteTransfer(ShortfallBoard& board, std::span<const std::byte> message, std::int64_t now_ns) {
  using State = sbe::TransferState;
  auto report = Decode<sbe::TransferReport>(message);
  const State::Value state = report.state();
  if (state == State::SENT || state == State::FINISHED || state == State::RETURNED) {
    board.OnTransfer(report.header().account(), report.asset(), state == State::SENT, now_ns);
  }
}

}  // namespace

GatewayLoop::GatewayLoop(const BinanceGatewayConfig& config,
                         const BinanceGateway::Dependencies& around,
                         const BinanceGateway::Loop& loop, const SessionIds& sessions,
                         GatewayShared& shared)
    : state_{.clock = around.clock,
             .reference = {},
             .limits = RateLimits(config.rate_limits, shared.addresses, around.shares),
             .engine_position = around.engine_position,
             .partition = around.partition,
             .rejects_unfilled_fok = config.rejects_unfilled_fok},
      partition_(around.partition),
      reader_(loop.reader),
      trading_(loop.trading),
      sessions_(sessions),
      ingress_(
          around.commands, around.queries, config.node,
          [this](std::function<void()> wake) {
            StayAwake();
            trading_.WhenIdle(std::move(wake));
          },
          &around.keys),
      egress_(reader_, nullptr, around.clock, config.node, this),
      history_(state_, around.history, trading_, &around.keys),
      in_flight_(around.cluster, around.clock, shared.cluster_counters),
      leader_router_(around.cluster, config.leader_routing, around.clock, trading_, in_flight_,
                     shared.cluster_counters, [this] { StayAwake(); }),
      symbol_router_(around.partition, around.clock, shared.cluster_counters),
      submitter_(SessionId(sessions.first_fixed), config.orders, ingress_, egress_, history_,
                 around.clock, shared.counters, in_flight_, leader_router_, symbol_router_),
      queries_(SessionId(sessions.first_fixed + 1), ingress_, egress_, shared.counters),
      streams_(SessionId(sessions.first_stream), sessions.stream_step, egress_, trading_,
               shared.counters, around.shares),
      listen_keys_(around.listen_keys),
      authorization_(around.keys, around.clock),
      guard_(state_.limits, shared.counters.addresses_banned, around.is_operator),
      handlers_(
          {.state = state_, .submitter = submitter_, .history = history_, .queries = queries_},
          around.feed, *listen_keys_, trading_, around.keys, config.data_directory, around.cluster,
          around.is_witnessed),
      core_({.state = state_,
             .authorization = authorization_,
             .submitter = submitter_,
             .handlers = handlers_,
             .leader_router = leader_router_,
             .symbol_router = symbol_router_,
             .guard = guard_,
             .owner_loops = shared.owner_loops,
             .loop = trading_}),
      rest_(core_),
      websocket_(core_, streams_, queries_, in_flight_),
      listeners_(state_, authorization_, *listen_keys_, guard_, streams_) {
  ingress_.SetShares(around.shares);
  egress_.SetShares(around.shares);
  is_first_ = shared.owner_loops.empty();
  shared.owner_loops.Add({.loop = &trading_, .core = &core_});
  if (partition_ != nullptr) {
    partition_->shortfalls().Listen(alive_, [this] {
      if (!is_review_posted_.exchange(true)) {
        trading_.Post([this] {
          is_review_posted_ = false;
          submitter_.ReviewUnfunded();
        });
      }
    });
  }
  trading_.Watch(reader_.waker(), [this] { PumpEvents(); }, [this] { return reader_.Empty(); });
  trading_.Every(kGatewayTick, [this] { OnTick(); });
  if (around.cluster != nullptr) {
    around.cluster->leadership().Listen(alive_,
                                        [this] { trading_.Post([this] { OnLeadership(); }); });
  }
}

void GatewayLoop::PumpEvents() {
  const std::size_t handled = egress_.Poll(kMaxEventsPerPoll);
  if (has_doze_timer_) {
    read_while_dozing_ = true;
  } else if (handled > 1 && handled < kMaxEventsPerPoll && MayDoze()) {
    Doze();  // not after a lone event, which ends an idle cluster's Tick
  }
}

void GatewayLoop::StayAwake() {
  awake_until_ns_ = state_.clock.MonotonicNs() + kAwakeNs;
  reader_.Doze(false);
}

bool GatewayLoop::MayDoze() const {
  return !egress_.HasJoinedSessions() && state_.clock.MonotonicNs() >= awake_until_ns_;
}

// While no client of this loop waits for events, the engine need not wake it for each entry. A
// request still finds the state up to date, because the loop reads the ring before its sockets.
void GatewayLoop::Doze() {
  reader_.Doze(true);
  has_doze_timer_ = true;
  trading_.After(kGatewayDoze, [this] {
    has_doze_timer_ = false;
    if (std::exchange(read_while_dozing_, false) && MayDoze()) {
      Doze();
    } else {
      reader_.Doze(false);
    }
  });
}

// Any client's REFERENCE query repeats all definitions, and must not outdate the cached responses.
void GatewayLoop::ApplyIfChanged(std::uint16_t template_id, std::span<const std::byte> definition) {
  const auto fields = definition.subspan(kMessageHeaderBytes + sbe::EventHeader::encodedLength() +
                                         sbe::ReplyHeader::encodedLength());
  std::vector<std::byte>& known = definitions_[{template_id, EventHeaderOf(definition).symbol()}];
  if (!std::ranges::equal(known, fields)) {
    known.assign(fields.begin(), fields.end());
    state_.reference.Apply(definition);
  }
}

void GatewayLoop::OnRingEvent(std::uint16_t template_id, std::span<const std::byte> message) {
  switch (template_id) {
    case sbe::BatchEnd::sbeTemplateId(): {
      auto end = Decode<sbe::BatchEnd>(message);
      state_.log_position = end.position();
      state_.applied_ns = end.timestampNs();
      leader_router_.OnApplied();
      break;
    }
    case sbe::LeadershipTerm::sbeTemplateId(): {
      auto term = Decode<sbe::LeadershipTerm>(message);
      in_flight_.OnLeadershipTerm(term.term(), term.endedTenure());
      leader_router_.OnApplied();
      break;
    }
    case sbe::RulesActivated::sbeTemplateId():
    case sbe::AssetDefinition::sbeTemplateId():
    case sbe::FeeTier::sbeTemplateId():
    case sbe::CustodyTerms::sbeTemplateId():
    case sbe::NetworkRules::sbeTemplateId():
      state_.reference.Apply(message);
      break;
    case sbe::ContractDefinition::sbeTemplateId(): {
      ApplyIfChanged(template_id, message);
      const auto contract = Decode<sbe::ContractDefinition>(message);
      state_.feeds[SymbolId(contract.symbol())] = RowsFrom<FeedRows>(contract.feeds());
      break;
    }
    case sbe::MarkPrice::sbeTemplateId():
      state_.marks[SymbolId(Decode<sbe::MarkPrice>(message).header().symbol())] = MarkOf(message);
      break;
    case sbe::SymbolDefinition::sbeTemplateId():
      ApplyIfChanged(template_id, message);
      // No BatchEnd follows a loaded snapshot.
      state_.log_position =
          std::max(state_.log_position, Decode<sbe::SymbolDefinition>(message).header().position());
      break;
    case sbe::MoveReport::sbeTemplateId():
      if (partition_ != nullptr) {
        partition_->OnMoveReport(message);
        state_.migrations.OnMoveReport(message);
        submitter_.ReviewMigrating();
      }
      break;
    case sbe::TransferReport::sbeTemplateId():
      if (partition_ != nullptr && is_first_) {
        NoteTransfer(partition_->shortfalls(), message, state_.clock.WallNs());
      }
      break;
    default:
      break;
  }
}

void GatewayLoop::SetRefusal(TradingRefusal refusal) {
  trading_.Post([this, refusal] {
    submitter_.SetRefusal(ErrorOf(refusal));
    in_flight_.OnStorage(refusal == TradingRefusal::kStorageFailed);
  });
}

std::future<void> GatewayLoop::BeginDrain() {
  auto drained = std::make_shared<std::promise<void>>();
  auto done = drained->get_future();
  trading_.Post([this, drained] {
    if (leader_router_.is_clustered()) {
      in_flight_.Resign();
    } else if (!submitter_.refusal()) {
      submitter_.SetRefusal(ErrorKind::kShuttingDown);
    }
    drained_ = drained;
    OnTick();
  });
  return done;
}

SharedLoop GatewayLoop::shared() {
  return {.ingress = ingress_,
          .egress = egress_,
          .reference = state_.reference,
          .in_flight = in_flight_,
          .leader_router = leader_router_,
          .first_session = sessions_.first_fixed + kOwnSessions};
}

void GatewayLoop::OnLeadership() {
  in_flight_.OnLeadership();
  websocket_.CloseStaleSessions();
  leader_router_.Review();
}

void GatewayLoop::OnTick() {
  in_flight_.OnTick();
  egress_.Prefault();
  leader_router_.Review();
  submitter_.OnTick();
  websocket_.OnTick();
  listeners_.OnTick();
  if (drained_ != nullptr && submitter_.in_flight() == 0 && queries_.in_flight() == 0 &&
      !core_.HasPacedCalls()) {
    std::exchange(drained_, nullptr)->set_value();
  }
}

}  // namespace lockstep
