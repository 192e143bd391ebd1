// The market: order books, ledger and their rules, as a pure function of the log. docs/matching.md
// describes the rules.
//
// Shape: all memory is one mapping, whose size follows from EngineLimits at construction. Later the
// engine allocates only if the log names larger pools.
// Determinism: no clock, randomness, I/O, floating point, pointer order or unordered iteration. The
// same entries give the same events, the same snapshot bytes and the same digest on every machine.
// Threads: one at a time. WriteSnapshot may also be called in a forked child, PrefaultMemory on
// another thread.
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
#include "engine/snapshot/debt.h"
#include "engine/config/pool_sizes.h"
#include "engine/config/safeguards.h"
#include "protocol/rules.h"

namespace lockstep {

// The settings of an engine.
//
// Only the log decides how much the pools may hold at a position: the last SetPoolSizes counts, and
// before the first one these sizes. The engine reserves room for these sizes at construction, and
// for more only when the log names more.
struct EngineLimits {
  std::uint32_t max_accounts = 262'144;
  std::uint32_t max_assets = 64;
  std::uint32_t max_symbols = 256;
  std::uint32_t max_orders = 1U << 21;
  std::uint32_t max_account_symbols = 1U << 20;
  std::uint32_t max_requests = 16'000'000;  // 133,000 requests each second, continuously
  std::uint32_t max_sources = 1'024;
  // Decides only the positions in hash tables. Clients do not know this number, so they cannot
  // choose request ids that collide. Replicas may have different ones.
  std::uint64_t hash_seed = 0;
  // Reserves all memory (MemoryWhenFull) at construction, so that no command waits for a page.
  bool prefault = false;
  // The highest rules number that this engine knows. Only tests set it.
  std::uint32_t newest_rules = kNewestRules;
  // How many orders whose triggers were reached one entry may start. Only tests set it, because all
  // replicas must agree.
  std::uint32_t starts_in_entry = 64;
  // The same for steps of liquidations, and for the holdings or orders of a contract that funding and
  // delisting visit. Other commands are answered between the entries.
  std::uint32_t steps_in_entry = 64;
  std::uint32_t positions_in_entry = 1'000;
  // The safeguards that this engine leaves out of rules 8. Only tests set it.
  Safeguards omitted_safeguards{};

  static EngineLimits
  ForTests();  // small pools, so that one test can have a thousand engines; all rules numbers

  [[nodiscard]] PoolSizes Sizes() const;
  void SetSizes(const PoolSizes& sizes);
};

class MatchingEngine final : public StateMachine {
 public:
  // `sink` must outlive the engine.
  MatchingEngine(const EngineLimits& engine_limits, EventSink& sink);
  ~MatchingEngine() override;
  MatchingEngine(const MatchingEngine&) = delete;
  MatchingEngine& operator=(const MatchingEngine&) = delete;

  // Also writes events that describe the loaded assets, symbols and resting orders:
  // AssetDefinition, SymbolDefinition and BookUpdate(ADD), with flags bit 1 ("image") set. So a
  // reader that builds its state from events can start from a snapshot.
  [[nodiscard]] Status LoadSnapshot(SnapshotReader& reader) override;
  void Apply(std::int64_t position, std::int64_t timestamp_ns,
             std::span<const std::byte> entry) override;
  // Writes the same events for the current state.
  void WriteImage() override;
  void OnLeadership(std::int64_t term, std::int32_t leader) override;
  [[nodiscard]] bool WriteSnapshot(SnapshotWriter& writer) const override;
  [[nodiscard]] std::uint64_t Digest() const override;
  [[nodiscard]] std::int64_t NextDeadlineNs() const override;
  [[nodiscard]] RulesInForce Rules() const override;
  // In the order of Pool, followed by the price levels, which are never more than the orders.
  void ReadPools(PoolFills& pools) const override;

  // How many bytes an engine with these settings uses when every pool is full.
  [[nodiscard]] static std::size_t MemoryWhenFull(const EngineLimits& engine_limits);
  // How many more if it has perpetual contracts.
  [[nodiscard]] static std::size_t MemoryOfContracts(const EngineLimits& engine_limits);

  // Answers one Query message (with its message header) into the sink, and changes nothing. Does
  // not check permissions: the gateway has checked the account in the command header.
  void Query(std::span<const std::byte> query) const;
  [[nodiscard]] bool HasAccount(AccountId account) const;

  // Reserves part of the memory for the next million commands, so that they do not wait for it.
  // False: all of it is reserved. May run on one other thread while the engine works.
  bool PrefaultMemory();

  // Walks through the whole state and checks every invariant: conservation of each asset, locks
  // against orders, levels against orders, and the digest against a newly calculated one.
  // kCorruption names the first invariant that does not hold. For tests and `lockstep inspect
  // audit`.
  [[nodiscard]] Status Audit() const;
  // The funds and fee accounts that are below 0. Allocates. Cost: the number of assets and symbols.
  [[nodiscard]] std::vector<Debt> Debts() const;

 private:
  class Impl;
  // Moves the state into larger pools, of the sizes that the log has named.
  void Grow();

  const EngineLimits settings_;
  EventSink& sink_;
  std::unique_ptr<Impl> impl_;
  const std::span<const std::byte> needed_soon_;  // the memory for PrefaultMemory
  std::size_t taken_ahead_ = 0;
};

}  // namespace lockstep
