// The matching engine: order books, balances and positions, as a pure function of the log.
// docs/reference/matching.md describes its rules.
//
// Shape: memory is one mapping, sized from EngineLimits at construction. README.md lists the few
// cases in which the engine allocates later.
// Determinism: no clock, randomness, I/O, floating point, pointer order or unordered iteration. The
// same entries give the same events, the same snapshot bytes and the same digest on every machine.
// Threads: one at a time. WriteSnapshot may also run in a forked child, and PrefaultMemory on one
// other thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "base/event_sink.h"
#include "base/state_machine.h"
#include "base/status.h"
#include "base/strong_id.h"
#include "engine/balance_sheet.h"
#include "engine/config/engine_limits.h"  // IWYU pragma: export
#include "engine/state/debt.h"
#include "protocol/timeline/timeline.h"
#include "protocol/timeline/timeline_listener.h"

namespace lockstep {

class Dispatcher;
class EngineView;
class ServiceRecords;
struct EngineParts;

class MatchingEngine final : public StateMachine {
 public:
  // `sink` must outlive the engine.
  MatchingEngine(const EngineLimits& engine_limits, EventSink& sink);
  ~MatchingEngine() override;
  MatchingEngine(const MatchingEngine&) = delete;
  MatchingEngine& operator=(const MatchingEngine&) = delete;

  // Also writes an image of the loaded assets, symbols and resting orders: AssetDefinition,
  // SymbolDefinition and BookUpdate(ADD) events with flags bit 1 ("image") set. A reader that
  // builds its state from events can therefore start from a snapshot.
  [[nodiscard]] Status LoadSnapshot(SnapshotReader& reader) override;
  void Apply(std::int64_t log_position, std::int64_t timestamp_ns,
             std::span<const std::byte> entry) override;
  // Writes the image of the current state, as LoadSnapshot does.
  void WriteImage() override;
  void OnLeadership(std::int64_t term, std::int32_t leader) override;
  [[nodiscard]] bool WriteSnapshot(SnapshotWriter& writer) const override;
  [[nodiscard]] std::uint64_t Digest() const override;
  [[nodiscard]] std::int64_t NextDeadlineNs() const override;
  [[nodiscard]] RulesInForce Rules() const override;
  // Lists the pools in the order of Pool, then the price levels, which never outnumber the orders.
  void ReadPools(PoolFills& pools) const override;

  // The bytes that an engine with these settings uses when every pool is full.
  [[nodiscard]] static std::size_t MemoryWhenFull(const EngineLimits& engine_limits);
  // The additional bytes if the engine has perpetual contracts.
  [[nodiscard]] static std::size_t MemoryOfContracts(const EngineLimits& engine_limits);

  // Writes the response to one Query message (with its message header) into the sink, and changes
  // no state. Does not check permissions: the gateway has authenticated the account in the header.
  void Query(std::span<const std::byte> query) const;
  [[nodiscard]] bool HasAccount(AccountId account) const;
  // Whether the account has money by the newest rules, whichever rules are active.
  [[nodiscard]] bool IsFunded(AccountId account) const;
  // The accounts that have a row, in order of creation.
  [[nodiscard]] std::vector<AccountId> Accounts() const;
  // Valid until the next entry or snapshot.
  [[nodiscard]] EngineView View() const;

  // The services' records; null if the log has never had any.
  [[nodiscard]] const ServiceRecords* records() const;
  // These two change the state outside the log, so only the builder of a seed may call them.
  [[nodiscard]] ServiceRecords& OpenRecords();
  void TakeRecordsFrom(MatchingEngine& later);

  [[nodiscard]] TimelineState Timeline() const;
  // The listener must exist whenever the engine loads a snapshot or applies an entry.
  void SetTimelineListener(TimelineListener& listener);
  // Changes the state outside the log, as for a seed: see timeline/loss_guards.h.
  void GuardLostTail();

  // Prefaults part of the memory that the next million commands need. Returns false once all of
  // that memory is committed.
  bool PrefaultMemory();

  // Walks the whole state and checks every invariant: conservation of each asset, locked balances
  // and price levels against the orders, and the digest against a recomputed one. A kCorruption
  // status names the first violation. For tests and `lockstep inspect audit`.
  [[nodiscard]] Status Audit() const;
  // The insurance funds and fee accounts whose balance is negative. Allocates.
  // Cost: linear in the number of assets and symbols.
  [[nodiscard]] std::vector<Debt> Debts() const;
  [[nodiscard]] BalanceSheet ReadBalanceSheet() const { return BalanceSheetOf(parts()); }

 private:
  [[nodiscard]] EngineParts& parts() const;
  // Rebuilds the state in larger pools, with the sizes that the log has set.
  void Grow();

  const EngineLimits settings_;
  EventSink& sink_;
  std::unique_ptr<Dispatcher> dispatcher_;
  const std::span<const std::byte> needed_soon_;  // the memory for PrefaultMemory
  std::size_t prefaulted_ = 0;
  TimelineListener* timeline_listener_ = nullptr;
};

}  // namespace lockstep
