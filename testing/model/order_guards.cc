// "Order guards" in docs/reference/matching.md §21, without migrations.
#include <algorithm>
#include <cstdint>
#include <vector>

#include "protocol/transfers.h"
#include "testing/model/model_engine.h"
#include "testing/model/session_state.h"
#include "testing/model/state.h"

namespace lockstep::model {
namespace {

constexpr std::int64_t kWaitMemoryNs = 10'000'000'000;

}  // namespace

void ModelEngine::CancelWaiting(std::uint64_t account, std::uint32_t symbol, Side side) {
  std::erase_if(sessions_.mass_cancels,
                [&](const MassCancel& cancel) { return cancel.at_ns <= now_ns_ - kWaitMemoryNs; });
  if (sessions_.last_shortfall_ns > now_ns_ - kWaitMemoryNs) {
    sessions_.mass_cancels.push_back(
        {account, symbol, side, CommandPlace(log_position_, context_.command_index), now_ns_});
  }
}

bool ModelEngine::IsCancelledInWait(Side side) const {
  return context_.shortfall_place &&
         std::ranges::any_of(sessions_.mass_cancels, [&](const MassCancel& cancel) {
           return cancel.account == context_.account && cancel.at_ns > now_ns_ - kWaitMemoryNs &&
                  (cancel.symbol == 0 || cancel.symbol == context_.symbol) &&
                  (cancel.side == 0 || cancel.side == side) &&
                  static_cast<std::int64_t>(cancel.place - *context_.shortfall_place) > 0;
         });
}

bool ModelEngine::BeginGuardedCommand(std::uint16_t flags) {
  sessions_.placer = {};
  if (rules_ < 9 || (flags & (256 | 512)) == 0) {
    return true;
  }
  std::vector<GuardedConnection>& guarded = sessions_.guarded;
  const GuardedConnection sender{context_.account, context_.session, (flags & 256) == 0};
  const auto known = std::ranges::find_if(guarded, [&](const GuardedConnection& other) {
    return other.account == sender.account && other.session == sender.session;
  });
  if ((flags & 1'024) != 0) {
    if (known != guarded.end()) {
      *known = guarded.back();
      guarded.pop_back();
    }
    const std::int64_t count = EndConnection(sender.account, sender.only_own);
    events_.CancelAllReport({sender.account}, static_cast<std::uint64_t>(count));
    return false;
  }
  if (known == guarded.end()) {
    guarded.push_back(sender);
  }
  if (sender.only_own) {
    sessions_.placer = {.port = Placer::kBinary, .id = sender.session};
  }
  return true;
}

void ModelEngine::EndGuardedConnections() {
  while (!sessions_.guarded.empty()) {
    const GuardedConnection last = sessions_.guarded.back();
    sessions_.guarded.pop_back();
    EndConnection(last.account, last.only_own);
  }
}

std::int64_t ModelEngine::EndConnection(std::uint64_t account, bool only_own) {
  if (!only_own) {
    return CancelOnDisconnect(account, 0);
  }
  const auto has_ended = [&](const Placer& placer) {
    if (placer.port == Placer::kDurable) {
      return std::ranges::count(sessions_.connections, placer.id) == 0;
    }
    return placer.port == Placer::kBinary &&
           std::ranges::none_of(sessions_.guarded, [&](const GuardedConnection& connection) {
             return connection.account == account && connection.session == placer.id;
           });
  };
  const auto before = static_cast<std::int64_t>(AllOpenOrders());
  for (auto& [symbol_id, symbol] : symbols_) {
    std::vector<std::uint64_t> orphans;
    for (const auto& [id, order] : symbol.orders) {
      if (order.account == account && has_ended(order.placer) && AcceptsCancels(symbol)) {
        orphans.push_back(id);
      }
    }
    for (const std::uint64_t id : orphans) {
      if (symbol.orders.contains(id)) {  // not already cancelled with its order list
        CancelResting(symbol, id, sbe::EndReason::DISCONNECT, {});
      }
    }
  }
  return before - static_cast<std::int64_t>(AllOpenOrders());
}

}  // namespace lockstep::model
