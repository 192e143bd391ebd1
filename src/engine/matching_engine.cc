#include "engine/matching_engine.h"

#include <cstring>

#include "base/assert.h"
#include "base/os/large_buffer.h"
#include "engine/dispatcher.h"
#include "engine/engine_parts.h"
#include "engine/engine_view.h"
#include "engine/perpetual/perpetual_markets.h"
#include "engine/queries.h"
#include "engine/snapshot/auditor.h"
#include "engine/snapshot/snapshot_header.h"
#include "engine/snapshot/snapshot_loader.h"
#include "engine/snapshot/snapshot_saver.h"
#include "engine/state/engine_state.h"
#include "engine/state/ledger.h"
#include "engine/timeline/loss_guards.h"

namespace lockstep {
namespace {

// A snapshot in memory. Only counts the bytes until StoreIn gives it a buffer.
class MemorySnapshot final : public SnapshotWriter, public SnapshotReader {
 public:
  bool Write(std::span<const std::byte> bytes) override {
    if (buffer_ != nullptr) {
      std::memcpy(buffer_ + written_, bytes.data(), bytes.size());
    }
    written_ += bytes.size();
    return true;
  }
  Status Read(std::span<std::byte> bytes) override {
    LOCKSTEP_ASSERT(bytes.size() <= written_ - read_);
    std::memcpy(bytes.data(), buffer_ + read_, bytes.size());
    read_ += bytes.size();
    return Status::Ok();
  }
  void StoreIn(std::byte* buffer) {
    buffer_ = buffer;
    written_ = 0;
  }
  [[nodiscard]] std::size_t written() const { return written_; }

 private:
  std::byte* buffer_ = nullptr;
  std::size_t written_ = 0;
  std::size_t read_ = 0;
};

// Replaces the whole state. An error leaves the state empty.
Status LoadState(EngineParts& parts, const SnapshotHeader& header, SnapshotReader& reader) {
  parts.Reset();
  Status status =
      SnapshotLoader(parts.state, parts.requests, parts.perpetuals).Load(header, reader);
  if (!status.ok()) {
    parts.Reset();
  }
  return status;
}

}  // namespace

MatchingEngine::MatchingEngine(const EngineLimits& engine_limits, EventSink& sink)
    : settings_(engine_limits),
      sink_(sink),
      dispatcher_(std::make_unique<Dispatcher>(engine_limits, sink)),
      // Only the request table, where each command may take a new slot. Everything else is small or
      // is reused.
      needed_soon_(engine_limits.prefault ? std::span<const std::byte>()
                                          : parts().requests.table().MemoryFor(1'000'000)) {}

MatchingEngine::~MatchingEngine() = default;

EngineParts& MatchingEngine::parts() const { return dispatcher_->parts(); }

void MatchingEngine::Apply(std::int64_t log_position, std::int64_t timestamp_ns,
                           std::span<const std::byte> entry) {
  dispatcher_->Apply(log_position, timestamp_ns, entry);
  if (dispatcher_->is_outgrown()) [[unlikely]] {
    Grow();
  }
}

void MatchingEngine::OnLeadership(std::int64_t term, std::int32_t /*leader*/) {
  parts().state.term = term;
}

std::int64_t MatchingEngine::NextDeadlineNs() const { return dispatcher_->NextDeadlineNs(); }

// ---- snapshots ----

bool MatchingEngine::WriteSnapshot(SnapshotWriter& writer) const {
  return SnapshotSaver(parts().state, parts().requests, parts().perpetuals).Save(writer);
}

Status MatchingEngine::LoadSnapshot(SnapshotReader& reader) {
  SnapshotHeader header{};
  LOCKSTEP_RETURN_IF_ERROR(ReadSnapshotHeader(reader, settings_.newest_rules, header));
  EngineLimits larger = settings_;
  larger.SetSizes(LargerOf(larger.Sizes(), header.NeededSizes()));
  if (larger.Sizes() != parts().state.engine_limits().Sizes()) {
    dispatcher_ = std::make_unique<Dispatcher>(larger, sink_);
    parts().state.timeline_listener = timeline_listener_;
  }
  Status status = LoadState(parts(), header, reader);
  if (status.ok()) {
    WriteImage();
    PublishTimeline(parts().state);
  }
  return status;
}

void MatchingEngine::Grow() {
  MemorySnapshot snapshot;
  [[maybe_unused]] const bool counted = WriteSnapshot(snapshot);
  const LargeBuffer buffer = MakeLargeBuffer(snapshot.written());
  snapshot.StoreIn(buffer.get());
  [[maybe_unused]] const bool stored = WriteSnapshot(snapshot);
  EngineLimits larger = parts().state.engine_limits();
  larger.SetSizes(LargerOf(larger.Sizes(), parts().state.sizes()));
  dispatcher_ = std::make_unique<Dispatcher>(larger, sink_);
  parts().state.timeline_listener = timeline_listener_;
  SnapshotHeader header{};
  Status loaded = ReadSnapshotHeader(snapshot, UINT32_MAX, header);
  loaded = loaded.ok() ? LoadState(parts(), header, snapshot) : loaded;
  LOCKSTEP_ASSERT(loaded.ok());
}

// ---- reading the state ----

void MatchingEngine::WriteImage() { Queries(parts(), dispatcher_->migrations()).WriteImage(); }

void MatchingEngine::Query(std::span<const std::byte> query) const {
  Queries(parts(), dispatcher_->migrations()).Respond(query);
}

std::uint64_t MatchingEngine::Digest() const {
  return EngineDigest(parts().state, parts().requests, parts().perpetuals);
}

RulesInForce MatchingEngine::Rules() const {
  const std::uint32_t rules = parts().state.rules();
  return {.number = rules, .is_known = rules <= settings_.newest_rules};
}

bool MatchingEngine::HasAccount(AccountId account) const {
  return parts().state.accounts.Find(account.value()) != 0;
}

bool MatchingEngine::IsFunded(AccountId account) const {
  return parts().state.HoldsFunds(parts().state.accounts.Find(account.value()));
}

std::vector<AccountId> MatchingEngine::Accounts() const {
  const AccountTable& table = parts().state.accounts;
  std::vector<AccountId> accounts;
  accounts.reserve(table.count());
  for (const AccountSlot slot : table.slots()) {
    accounts.emplace_back(table[slot].id);
  }
  return accounts;
}

EngineView MatchingEngine::View() const { return EngineView(parts()); }

const ServiceRecords* MatchingEngine::records() const { return parts().state.records.get(); }

ServiceRecords& MatchingEngine::OpenRecords() { return parts().state.OpenRecords(); }

void MatchingEngine::TakeRecordsFrom(MatchingEngine& later) {
  parts().state.records.swap(later.parts().state.records);
}

Status MatchingEngine::Audit() const {
  return Auditor(parts().state, parts().requests, parts().perpetuals).Audit();
}

std::vector<Debt> MatchingEngine::Debts() const {
  const EngineState& state = parts().state;
  std::vector<Debt> debts;
  for (const std::uint32_t asset : state.assets.slots()) {
    const AssetTotals& totals = state.ledger.Totals(asset);
    if (totals.fees < 0) {
      debts.push_back(
          {.debtor = Debt::Debtor::kSpotFees,
           .contract = {},
           .asset = Unpadded(state.assets[asset].name),
           .scale = state.assets[asset].scale,
           .amount = -totals.fees,
           .is_new = state.rules() >= kRulesOfSolvency && totals.fees < totals.fee_floor});
    }
  }
  parts().perpetuals.AppendDebts(debts);
  return debts;
}

// ---- the timeline ----

TimelineState MatchingEngine::Timeline() const { return TimelineOf(parts().state); }

void MatchingEngine::SetTimelineListener(TimelineListener& listener) {
  timeline_listener_ = &listener;
  parts().state.timeline_listener = timeline_listener_;
}

void MatchingEngine::GuardLostTail() { lockstep::GuardLostTail(parts().state); }

// ---- memory ----

void MatchingEngine::ReadPools(PoolFills& pools) const {
  static_assert(kPools < std::tuple_size_v<PoolFills>);
  const EngineState& state = parts().state;
  const PoolSizes used = state.Usage();
  for (std::size_t i = 0; i < kPools; ++i) {
    pools[i] = {.used = used[i], .size = state.sizes()[i]};
  }
  pools[static_cast<std::size_t>(Pool::kRequests)].used =
      static_cast<std::uint32_t>(parts().requests.quota().used());
  pools[kPools] = {.used = state.orders.book().far_count(), .size = state.Capacity(Pool::kOrders)};
}

std::size_t MatchingEngine::MemoryWhenFull(const EngineLimits& engine_limits) {
  return EngineParts::ArenaBytes(engine_limits);
}

std::size_t MatchingEngine::MemoryOfContracts(const EngineLimits& engine_limits) {
  return PerpetualMarkets::ArenaBytes(engine_limits);
}

// This may run while the engine grows. It then touches the old pools, which does no harm.
bool MatchingEngine::PrefaultMemory() {
  return lockstep::PrefaultMemory(needed_soon_, prefaulted_);
}

}  // namespace lockstep
