#include "testing/simulation/symbol_migrator.h"

#include <algorithm>
#include <cstddef>
#include <cstring>
#include <deque>
#include <map>
#include <optional>
#include <span>
#include <utility>

#include "base/limits.h"
#include "base/time_units.h"
#include "engine/matching_engine.h"
#include "lockstep_sbe/CancelOrder.h"
#include "lockstep_sbe/ImportAhead.h"
#include "lockstep_sbe/ImportChunk.h"
#include "lockstep_sbe/MoveReport.h"
#include "lockstep_sbe/MoveSymbol.h"
#include "lockstep_sbe/Query.h"
#include "lockstep_sbe/QueryEnd.h"
#include "lockstep_sbe/SymbolPart.h"
#include "protocol/entry.h"
#include "protocol/query_kind.h"
#include "testing/support/memory_snapshot.h"

namespace lockstep::simulation {
namespace {

using Phase = MigrationBook::Phase;
using Role = sbe::SymbolRole;
using Step = sbe::MoveStep;

constexpr std::size_t kBatchSize = 60;  // commands

Command MakeStep(Step::Value step, std::uint64_t number, const std::string& other,
                 const MigrationBook::SymbolState& frozen = {}) {
  return Make<sbe::MoveSymbol>([&](sbe::MoveSymbol& codec) {
    codec.number(number).symbol(kMigratingSymbol).step(step);
    codec.hash(frozen.hash).parts(frozen.parts).putCluster(other);
  });
}

Command MakeImport(std::uint64_t number, std::span<const std::byte> part) {
  return Make<sbe::ImportChunk>([&](sbe::ImportChunk& codec) {
    codec.number(number).symbol(kMigratingSymbol);
    codec.putPart(reinterpret_cast<const char*>(part.data()));
  });
}

std::span<const std::byte> BytesOf(const std::vector<char>& part) {
  return std::as_bytes(std::span(part));
}

bool IsOrder(const std::vector<char>& part) {
  return KindOfPart(BytesOf(part)) == SymbolPartKind::kOrder;
}

// A private copy of a node's engine. It can freeze the symbol before the real cluster does.
class ScratchEngine final : public EventSink {
 public:
  explicit ScratchEngine(const MatchingEngine& engine) : copy_(EngineLimits::ForTests(), *this) {
    testing_support::MemorySnapshot snapshot;
    is_whole_ = engine.WriteSnapshot(snapshot) && copy_.LoadSnapshot(snapshot).ok();
  }

  struct Frozen {
    bool was_frozen = false;
    MigrationBook::SymbolState state;
  };
  // Returns nullopt if the engine is not exporting the symbol in this migration.
  [[nodiscard]] std::optional<Frozen> Freeze(std::uint64_t number) {
    SendQuery(QueryKind::kSymbolParts, UINT64_MAX);
    const MigrationBook::SymbolState state = LastState();
    if (!is_whole_ || state.number != number ||
        (state.role != Role::FROZEN && state.role != Role::LEAVING)) {
      return std::nullopt;
    }
    if (state.role == Role::LEAVING) {
      Apply(MakeStep(Step::EXPORT_SYMBOL, number, "copy"));
    }
    return Frozen{.was_frozen = state.role == Role::FROZEN, .state = LastState()};
  }

  // Cancels the symbol's first order, and returns the resulting state.
  [[nodiscard]] MigrationBook::SymbolState LoseAnOrder(std::uint64_t number) {
    const auto parts = Read(QueryKind::kSymbolParts);
    Apply(MakeStep(Step::EXPORT_BACK, number, "copy"));
    if (const auto order = std::ranges::find_if(parts, IsOrder); order != parts.end()) {
      const auto lost = PartAs<MigratedOrder>(BytesOf(*order));
      Apply(Make<sbe::CancelOrder>([&](sbe::CancelOrder& codec) {
        codec.header().account(lost.account);
        codec.symbol(kMigratingSymbol).orderId(lost.id);
        codec.putOrigClientOrderId("", 0).putClientOrderId("", 0);
      }));
    }
    Apply(MakeStep(Step::EXPORT_SYMBOL, number + 1, "copy"));
    return LastState();
  }

  [[nodiscard]] std::vector<std::vector<char>> Read(QueryKind kind) {
    std::vector<std::vector<char>> parts;
    std::uint64_t after = 0;
    for (bool more = true; more;) {
      SendQuery(kind, after);
      for (std::vector<std::byte>& event : events_) {
        if (ReadMessageHeader(event).template_id == sbe::SymbolPart::sbeTemplateId()) {
          auto row = Decode<sbe::SymbolPart>(event);
          parts.emplace_back(row.part(), row.part() + kSymbolPartBytes);
          after = row.place();
        }
      }
      more = Decode<sbe::QueryEnd>(events_.back()).more() != 0;
    }
    return parts;
  }

 private:
  void Apply(const Command& command) {
    std::vector<std::byte> buffer(2 * limits::kMaxCommandBytes);
    EntryBuilder builder(buffer.data(), buffer.size());
    builder.Begin(1, 1, 1);
    events_.clear();
    if (builder.Add(command)) {
      copy_.Apply(INT64_MAX, 0, builder.Finish());  // the log position is never observed
    }
  }
  // The symbol's state in the last response.
  [[nodiscard]] MigrationBook::SymbolState LastState() {
    for (std::vector<std::byte>& event : events_) {
      if (ReadMessageHeader(event).template_id == sbe::MoveReport::sbeTemplateId()) {
        auto report = Decode<sbe::MoveReport>(event);
        return {.role = report.role(),
                .number = report.number(),
                .hash = report.hash(),
                .parts = report.parts()};
      }
    }
    return {};
  }
  void SendQuery(QueryKind kind, std::uint64_t after) {
    events_.clear();
    copy_.Query(Make<sbe::Query>([&](sbe::Query& codec) {
      codec.symbol(kMigratingSymbol).afterOrderId(after).kind(static_cast<std::uint8_t>(kind));
      codec.putOrigClientOrderId("", 0);
    }));
  }
  std::byte* ClaimSlowly(std::size_t length) override {
    return events_.emplace_back(length).data();
  }
  void CommitSlowly(std::size_t length) override { events_.back().resize(length); }

  std::deque<std::vector<std::byte>> events_;
  MatchingEngine copy_;
  bool is_whole_ = false;
};

}  // namespace

SymbolMigrator::SymbolMigrator(SimulatedCluster& a, SimulatedCluster& b, MigrationBook& migrations,
                               Timeline& timeline, Planted planted)
    : a_(a), b_(b), migrations_(migrations), timeline_(timeline), planted_(planted) {
  Poll();
}

void SymbolMigrator::Poll() {
  if (timeline_.OneIn(50)) {  // another process replaces this one
    copy_ = {};
    aborting_ = 0;
  }
  Advance();
  timeline_.After(timeline_.Between(5 * kNsPerMs, 50 * kNsPerMs), [this] { Poll(); });
}

void SymbolMigrator::Advance() {
  const MigrationBook::Record migration = migrations_.record();
  if (migration.phase == Phase::kSettled) {
    if (!is_finishing_ && timeline_.OneIn(10)) {
      migrations_.Begin(migration.owner == a_.name() ? b_.name() : a_.name());
    }
    return;
  }
  const bool is_from_a = migration.from == a_.name();
  SimulatedCluster& from = is_from_a ? a_ : b_;
  SimulatedCluster& to = is_from_a ? b_ : a_;
  const MigrationBook::SymbolState source = migrations_.Of(migration.from);
  const MigrationBook::SymbolState target = migrations_.Of(migration.to);
  const bool target_knows = target.number == migration.number;
  if (target_knows && target.role == Role::OPEN) {
    if (source.role == Role::FROZEN) {
      Send(from, {MakeStep(Step::EXPORT_DONE, migration.number, migration.to)});
    }
    if (source.role == Role::AWAY && source.number == migration.number && source.parts != 0) {
      Send(from, {MakeStep(Step::EXPORT_DONE, migration.number, migration.to)});
    }
    if (migration.phase == Phase::kMigrating) {
      Change([this, migration] { migrations_.AssignTarget(migration.number); });
    } else if (source.number == migration.number && source.role == Role::AWAY &&
               source.parts == 0) {
      Change([this, migration] { migrations_.Settle(migration.number); });
    }
    return;
  }
  if (target_knows && target.role == Role::AWAY) {  // the target has aborted this migration
    if (source.number == migration.number && source.role == Role::OPEN) {
      Change([this, migration] { migrations_.Settle(migration.number); });
    } else {
      Send(from, {MakeStep(Step::EXPORT_BACK, migration.number, migration.to)});
    }
    return;
  }
  if (timeline_.OneIn(60) || (target_knows && target.was_refused)) {
    aborting_ = migration.number;
  }
  if (aborting_ == migration.number) {
    Send(to, {MakeStep(Step::IMPORT_BACK, migration.number, migration.from)});
  } else if (source.number < migration.number) {
    const Step::Value step = timeline_.OneIn(4) ? Step::EXPORT_SYMBOL : Step::EXPORT_AHEAD;
    Send(from, {MakeStep(step, migration.number, migration.to)});
  } else if (source.role == Role::LEAVING && timeline_.OneIn(4)) {
    Send(from, {MakeStep(Step::EXPORT_SYMBOL, migration.number, migration.to)});
  } else if (source.role == Role::LEAVING || source.role == Role::FROZEN) {
    Export(from, to);
  }
}

void SymbolMigrator::TakeCopy(const SimulatedCluster& from, std::uint64_t number) {
  const MatchingEngine* const engine = from.AnyEngine();
  if (engine == nullptr) {
    return;
  }
  ScratchEngine scratch(*engine);
  const auto frozen = scratch.Freeze(number);
  if (!frozen) {
    return;
  }
  copy_.number = number;
  copy_.is_frozen = frozen->was_frozen;
  copy_.state = frozen->state;
  if (planted_ == Planted::kLosesAPart && frozen->was_frozen) {
    copy_.state = scratch.LoseAnOrder(number);
  }
  copy_.parts = scratch.Read(QueryKind::kSymbolParts);
  copy_.rest = scratch.Read(QueryKind::kSymbolRest);
  copy_.requests = scratch.Read(QueryKind::kSymbolRequests);
  std::erase_if(copy_.requests, [](const std::vector<char>& part) {
    return !MustMigrate(PartAs<MigratedRequest>(BytesOf(part)));
  });
}

// The imports that bring the target in line with the copy. Orders may be imported at any time, and
// more than once.
std::vector<Command> SymbolMigrator::MissingParts(const SimulatedCluster& to) const {
  const std::uint64_t number = copy_.number;
  std::vector<Command> commands;
  std::map<std::uint64_t, MigratedOrder> known = migrations_.CopiedTo(to.name());
  for (const std::vector<char>& part : copy_.parts) {
    if (IsOrder(part)) {
      const auto order = PartAs<MigratedOrder>(BytesOf(part));
      const auto copied = known.extract(order.id);
      if (copied && std::memcmp(&copied.mapped(), part.data(), part.size()) == 0) {
        continue;
      }
      commands.push_back(MakeImport(number, BytesOf(part)));
    }
  }
  for (auto& [id, order] : known) {
    order.leaves_lots = 0;
    commands.push_back(MakeImport(number, BytesOfPart(order)));
  }
  return commands;
}

void SymbolMigrator::Export(SimulatedCluster& from, SimulatedCluster& to) {
  const std::uint64_t number = migrations_.record().number;
  const bool is_frozen = migrations_.Of(from.name()).role == Role::FROZEN;
  // Copying a whole engine is slow.
  if (copy_.number != number || (!copy_.is_frozen && (is_frozen || timeline_.OneIn(3)))) {
    TakeCopy(from, number);
  }
  if (copy_.number != number || (is_frozen && !copy_.is_frozen)) {
    return;
  }
  const MigrationBook::SymbolState target = migrations_.Of(to.name());
  const bool is_coming = target.number == number && target.role == Role::COMING;
  if (planted_ == Planted::kAssignsTooEarly && is_coming) {
    migrations_.AssignTarget(number);
  }
  std::vector<Command> commands = MissingParts(to);
  const bool lacks_orders = !commands.empty();
  commands.insert(commands.begin(), MakeImport(number, BytesOf(copy_.parts.front())));
  for (std::size_t i = 0; i < copy_.requests.size() && commands.size() < kBatchSize &&
                          planted_ != Planted::kLeavesRequests;
       ++i) {
    const std::vector<char>& part = copy_.requests[i];
    if (!migrations_.Remembers(to.name(), PartAs<MigratedRequest>(BytesOf(part)))) {
      commands.push_back(Make<sbe::ImportAhead>(
          [&](sbe::ImportAhead& codec) { codec.symbol(kMigratingSymbol).putPart(part.data()); }));
    }
  }
  if (commands.size() > kBatchSize) {
    commands.resize(kBatchSize);
  } else if (!lacks_orders && commands.size() == 1 && is_frozen) {
    for (std::size_t i = 1; i < copy_.rest.size(); ++i) {
      commands.push_back(MakeImport(number, BytesOf(copy_.rest[i])));
    }
    commands.push_back(MakeStep(Step::OPEN_IMPORTED, number, from.name(), copy_.state));
    if (planted_ == Planted::kRollsBackTooEarly) {
      Send(from, {MakeStep(Step::EXPORT_BACK, number, to.name())});
    }
  }
  Send(to, std::move(commands));
}

void SymbolMigrator::Change(std::function<void()> change) {
  const std::uint64_t copies = timeline_.OneIn(20) ? timeline_.Below(3) : 1;
  for (std::uint64_t copy = 0; copy < copies; ++copy) {
    const std::int64_t max_ns = (timeline_.OneIn(20) ? 2'000 : 5) * kNsPerMs;
    timeline_.After(timeline_.Between(kNsPerMs / 10, max_ns), change);
  }
}

void SymbolMigrator::Send(SimulatedCluster& cluster, std::vector<Command> commands) {
  Change([&cluster, commands = std::move(commands)] {
    for (const Command& command : commands) {
      cluster.Submit(command);
    }
  });
}

}  // namespace lockstep::simulation
