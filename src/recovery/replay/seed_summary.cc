#include "recovery/replay/seed_summary.h"

#include <fmt/chrono.h>
#include <fmt/format.h>

#include <string_view>
#include <utility>

#include "base/logging.h"
#include "base/strings.h"
#include "base/time_units.h"
#include "engine/state/debt.h"
#include "engine/state/engine_state.h"
#include "lockstep_sbe/PaymentState.h"
#include "protocol/decimal.h"
#include "protocol/text/json_writer.h"
#include "protocol/timeline/timeline.h"

namespace lockstep {
namespace {

// `funds` is a Transfer or a Payment.
SeedSummary::OpenItem OpenItemOf(const EngineState& state, std::uint64_t id, const auto& funds,
                                 const char* step) {
  const auto& asset = state.assets[state.assets.Find(funds.asset)];
  return {.id = id,
          .account = funds.account,
          .amount = DecimalText(funds.amount, asset.scale),
          .asset = std::string(Unpadded(asset.name)),
          .state = step};
}

std::string DescribeOpenItems(const char* kind, const std::vector<SeedSummary::OpenItem>& items) {
  std::string text;
  for (const SeedSummary::OpenItem& item : items) {
    text += fmt::format("  {} {} of account {}: {} {}, {}\n", kind, item.id, item.account,
                        item.amount, item.asset, item.state);
  }
  return text;
}

void WriteOpenItems(const char* key, const std::vector<SeedSummary::OpenItem>& items,
                    JsonWriter& json) {
  json.ObjectsField(key, items, [&](const SeedSummary::OpenItem& item) {
    json.Field("id", item.id);
    json.Field("accountId", item.account);
    json.Field("amount", item.amount);
    json.Field("asset", item.asset);
    json.Field("state", item.state);
  });
}

}  // namespace

SeedSummary SummaryOf(const EngineState& state) {
  SeedSummary summary{.time_ns = state.clock.now_ns};
  for (const auto slot : state.symbols.slots()) {
    const auto& record = state.symbols[slot].record;
    summary.symbols.push_back({.name = std::string(Unpadded(record.name)),
                               .last_order_id = record.last_order_id,
                               .last_trade_id = record.last_trade_id});
  }
  for (std::uint32_t slot = 1; slot <= state.transfers.pair_count(); ++slot) {
    const auto& pair = state.transfers.PairAt(slot);
    SeedSummary::PeerEnd peer{.cluster = std::string(pair.Name()),
                              .last_sent = pair.last_sent,
                              .last_received = pair.last_received,
                              .open = {}};
    for (std::uint32_t at = pair.open.oldest; at != 0; at = state.transfers[at].newer) {
      peer.open.push_back(
          OpenItemOf(state, state.transfers[at].number, state.transfers[at], "SENT"));
    }
    summary.peers.push_back(std::move(peer));
  }
  if (state.custody != nullptr) {
    summary.last_payment_id = state.custody->last_payment_id;
    for (const auto& [key, withdrawal] : state.custody->withdrawals.rows()) {
      summary.withdrawals.push_back(OpenItemOf(
          state, withdrawal.id, withdrawal,
          sbe::PaymentState::c_str(static_cast<sbe::PaymentState::Value>(withdrawal.state))));
    }
  }
  return summary;
}

std::string Describe(const SeedSummary& summary) {
  std::string text =
      fmt::format("the log ends at position {}, {:%F %T}.{:06} UTC, with digest {:016x}\n",
                  summary.position, fmt::gmtime(summary.time_ns / kNsPerSecond),
                  summary.time_ns % kNsPerSecond / kNsPerUs, summary.digest);
  for (const SeedSummary::SymbolEnd& symbol : summary.symbols) {
    text += fmt::format("{}: last order id {}, last trade id {}\n", symbol.name,
                        symbol.last_order_id, symbol.last_trade_id);
  }
  for (const std::string& symbol : summary.migrating) {
    text += symbol + " is migrating\n";
  }
  for (const SeedSummary::PeerEnd& peer : summary.peers) {
    text += fmt::format("transfers with cluster {}: sent {}, received {}, under way {}\n",
                        peer.cluster, peer.last_sent, peer.last_received, peer.open.size());
    text += DescribeOpenItems("transfer", peer.open);
  }
  text += fmt::format("last payment id {}, withdrawals under way {}\n", summary.last_payment_id,
                      summary.withdrawals.size());
  text += DescribeOpenItems("withdrawal", summary.withdrawals);
  if (summary.guards_custody) {
    text += fmt::format(
        "Withdrawals are suspended, and unused deposit addresses are retired. HELD and APPROVED "
        "withdrawals may have\nbeen paid, so claimant {} holds them. Reconcile with the custody "
        "system: see docs/recover/standby.md.\n",
        kParkingClaimant);
  }
  if (summary.guards_sessions) {
    text += "Each durable FIX session must log on with a reset.\n";
  }
  if (summary.begins_timeline) {
    text += "The cluster will begin a new timeline. Then run `lockstep admin reconcile`.\n";
  }
  return text;
}

void LogGuards(const char* component, const SeedSummary& summary) {
  if (!summary.is_guarded()) {
    return;
  }
  const std::string report = Describe(summary);
  for (const std::string_view line : SplitAt(Trimmed(report, "\n"), '\n')) {
    LogWarning(component, "{}", line);
  }
}

void WriteSeedSummary(const SeedSummary& summary, JsonWriter& json) {
  json.Field("position", summary.position);
  json.TimeField("time", summary.time_ns);
  json.Field("digest", fmt::format("{:016x}", summary.digest));
  json.ObjectsField("symbols", summary.symbols, [&](const SeedSummary::SymbolEnd& symbol) {
    json.Field("symbol", symbol.name);
    json.Field("lastOrderId", symbol.last_order_id);
    json.Field("lastTradeId", symbol.last_trade_id);
  });
  json.ListField("migrating", summary.migrating);
  json.ObjectsField("transfers", summary.peers, [&](const SeedSummary::PeerEnd& peer) {
    json.Field("cluster", peer.cluster);
    json.Field("sent", peer.last_sent);
    json.Field("received", peer.last_received);
    WriteOpenItems("open", peer.open, json);
  });
  json.Field("lastPaymentId", summary.last_payment_id);
  WriteOpenItems("withdrawals", summary.withdrawals, json);
  json.Field("withdrawalsSuspended", summary.guards_custody);
  json.Field("beginsTimeline", summary.begins_timeline);
}

}  // namespace lockstep
