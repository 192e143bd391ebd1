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

constexpr std::size_t kAtATime = 60;  // commands

Command MakeStep(Step::Value step, std::uint64_t number, const std::string& other,
                 const MigrationBook::Said& frozen = {}) {
  return Make<sbe::MoveSymbol>([&](sbe::MoveSymbol& codec) {
    codec.number(number).symbol(kMovingSymbol).step(step);
    codec.hash(frozen.hash).parts(frozen.parts).putCluster(other);
  });
}

Command MakeImport(std::uint64_t number, std::span<const std::byte> part) {
  return Make<sbe::ImportChunk>([&](sbe::ImportChunk& codec) {
    codec.number(number).symbol(kMovingSymbol);
    codec.putPart(reinterpret_cast<const char*>(part.data()));
  });
}

std::span<const std::byte> BytesOf(const std::vector<char>& part) {
  return std::as_bytes(std::span(part));
}

bool IsOrder(const std::vector<char>& part) {
  return KindOfPart(BytesOf(part)) == SymbolPartKind::kOrder;
}

// An engine of its own, which has the state of a node, and freezes the symbol if that has not.
class Copyist final : public EventSink {
 public:
  explicit Copyist(const MatchingEngine& engine) : copy_(EngineLimits::ForTests(), *this) {
    testing_support::MemorySnapshot snapshot;
    is_whole_ = engine.WriteSnapshot(snapshot) && copy_.LoadSnapshot(snapshot).ok();
  }

  struct Frozen {
    bool was_frozen = false;
    MigrationBook::Said said;
  };
  // Nothing: the state does not have the symbol for this move.
  [[nodiscard]] std::optional<Frozen> Freeze(std::uint64_t number) {
    Ask(QueryKind::kSymbolParts, UINT64_MAX);
    const MigrationBook::Said said = Said();
    if (!is_whole_ || said.number != number ||
        (said.role != Role::FROZEN && said.role != Role::LEAVING)) {
      return std::nullopt;
    }
    if (said.role == Role::LEAVING) {
      Apply(MakeStep(Step::EXPORT_SYMBOL, number, "copy"));
    }
    return Frozen{.was_frozen = said.role == Role::FROZEN, .said = Said()};
  }

  // What the symbol would be without its first order.
  [[nodiscard]] MigrationBook::Said LoseAnOrder(std::uint64_t number) {
    const auto parts = Read(QueryKind::kSymbolParts);
    Apply(MakeStep(Step::EXPORT_BACK, number, "copy"));
    if (const auto order = std::ranges::find_if(parts, IsOrder); order != parts.end()) {
      const auto lost = PartAs<MigratedOrder>(BytesOf(*order));
      Apply(Make<sbe::CancelOrder>([&](sbe::CancelOrder& codec) {
        codec.header().account(lost.account);
        codec.symbol(kMovingSymbol).orderId(lost.id);
        codec.putOrigClientOrderId("", 0).putClientOrderId("", 0);
      }));
    }
    Apply(MakeStep(Step::EXPORT_SYMBOL, number + 1, "copy"));
    return Said();
  }

  [[nodiscard]] std::vector<std::vector<char>> Read(QueryKind kind) {
    std::vector<std::vector<char>> parts;
    std::uint64_t after = 0;
    for (bool more = true; more;) {
      Ask(kind, after);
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
      copy_.Apply(INT64_MAX, 0, builder.Finish());  // nobody sees this position
    }
  }
  // The state in the last answer.
  [[nodiscard]] MigrationBook::Said Said() {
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
  void Ask(QueryKind kind, std::uint64_t after) {
    events_.clear();
    copy_.Query(Make<sbe::Query>([&](sbe::Query& codec) {
      codec.symbol(kMovingSymbol).afterOrderId(after).kind(static_cast<std::uint8_t>(kind));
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

SymbolMigrator::SymbolMigrator(SimulatedCluster& a, SimulatedCluster& b, MigrationBook& moves,
                               Timeline& timeline, Planted planted)
    : a_(a), b_(b), moves_(moves), timeline_(timeline), planted_(planted) {
  Look();
}

void SymbolMigrator::Look() {
  if (timeline_.OneIn(50)) {  // another process takes the place of this one
    copy_ = {};
    calls_off_ = 0;
  }
  GoOn();
  timeline_.After(timeline_.Between(5 * kNsPerMs, 50 * kNsPerMs), [this] { Look(); });
}

void SymbolMigrator::GoOn() {
  const MigrationBook::Listed move = moves_.listed();
  if (move.phase == Phase::kSettled) {
    if (!is_finishing_ && timeline_.OneIn(10)) {
      moves_.Begin(move.owner == a_.name() ? b_.name() : a_.name());
    }
    return;
  }
  const bool goes_from_a = move.from == a_.name();
  SimulatedCluster& from = goes_from_a ? a_ : b_;
  SimulatedCluster& to = goes_from_a ? b_ : a_;
  const MigrationBook::Said here = moves_.Of(move.from);
  const MigrationBook::Said there = moves_.Of(move.to);
  const bool is_there = there.number == move.number;
  if (is_there && there.role == Role::OPEN) {
    if (here.role == Role::FROZEN) {
      Send(from, {MakeStep(Step::EXPORT_DONE, move.number, move.to)});
    }
    if (here.role == Role::AWAY && here.number == move.number && here.parts != 0) {
      Send(from, {MakeStep(Step::EXPORT_DONE, move.number, move.to)});
    }
    if (move.phase == Phase::kMoving) {
      Change([this, move] { moves_.NameTarget(move.number); });
    } else if (here.number == move.number && here.role == Role::AWAY && here.parts == 0) {
      Change([this, move] { moves_.Settle(move.number); });
    }
    return;
  }
  if (is_there && there.role == Role::AWAY) {  // it will never open this move
    if (here.number == move.number && here.role == Role::OPEN) {
      Change([this, move] { moves_.Settle(move.number); });
    } else {
      Send(from, {MakeStep(Step::EXPORT_BACK, move.number, move.to)});
    }
    return;
  }
  if (timeline_.OneIn(60) || (is_there && there.was_refused)) {
    calls_off_ = move.number;
  }
  if (calls_off_ == move.number) {
    Send(to, {MakeStep(Step::IMPORT_BACK, move.number, move.from)});
  } else if (here.number < move.number) {
    const Step::Value step = timeline_.OneIn(4) ? Step::EXPORT_SYMBOL : Step::EXPORT_AHEAD;
    Send(from, {MakeStep(step, move.number, move.to)});
  } else if (here.role == Role::LEAVING && timeline_.OneIn(4)) {
    Send(from, {MakeStep(Step::EXPORT_SYMBOL, move.number, move.to)});
  } else if (here.role == Role::LEAVING || here.role == Role::FROZEN) {
    Export(from, to);
  }
}

void SymbolMigrator::TakeCopy(const SimulatedCluster& from, std::uint64_t number) {
  const MatchingEngine* const engine = from.AnyEngine();
  if (engine == nullptr) {
    return;
  }
  Copyist copyist(*engine);
  const auto frozen = copyist.Freeze(number);
  if (!frozen) {
    return;
  }
  copy_.number = number;
  copy_.is_frozen = frozen->was_frozen;
  copy_.said = frozen->said;
  if (planted_ == Planted::kLosesAPart && frozen->was_frozen) {
    copy_.said = copyist.LoseAnOrder(number);
  }
  copy_.parts = copyist.Read(QueryKind::kSymbolParts);
  copy_.rest = copyist.Read(QueryKind::kSymbolRest);
  copy_.requests = copyist.Read(QueryKind::kSymbolRequests);
  std::erase_if(copy_.requests, [](const std::vector<char>& part) {
    return !GoesWithSymbol(PartAs<MigratedRequest>(BytesOf(part)));
  });
}

// What the target lacks of the copy, or has too much. Orders may come at any time and again.
std::vector<Command> SymbolMigrator::MissingParts(const SimulatedCluster& to) const {
  const std::uint64_t number = copy_.number;
  std::vector<Command> commands;
  std::map<std::uint64_t, MigratedOrder> known = moves_.CopiedTo(to.name());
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
  const std::uint64_t number = moves_.listed().number;
  const bool is_frozen = moves_.Of(from.name()).role == Role::FROZEN;
  // Reading a whole engine takes long.
  if (copy_.number != number || (!copy_.is_frozen && (is_frozen || timeline_.OneIn(3)))) {
    TakeCopy(from, number);
  }
  if (copy_.number != number || (is_frozen && !copy_.is_frozen)) {
    return;
  }
  const MigrationBook::Said there = moves_.Of(to.name());
  const bool is_coming = there.number == number && there.role == Role::COMING;
  if (planted_ == Planted::kNamesTooEarly && is_coming) {
    moves_.NameTarget(number);
  }
  std::vector<Command> commands = MissingParts(to);
  const bool lacks_orders = !commands.empty();
  commands.insert(commands.begin(), MakeImport(number, BytesOf(copy_.parts.front())));
  for (std::size_t i = 0; i < copy_.requests.size() && commands.size() < kAtATime &&
                          planted_ != Planted::kLeavesRequests;
       ++i) {
    const std::vector<char>& part = copy_.requests[i];
    if (!moves_.Remembers(to.name(), PartAs<MigratedRequest>(BytesOf(part)))) {
      commands.push_back(Make<sbe::ImportAhead>(
          [&](sbe::ImportAhead& codec) { codec.symbol(kMovingSymbol).putPart(part.data()); }));
    }
  }
  if (commands.size() > kAtATime) {
    commands.resize(kAtATime);
  } else if (!lacks_orders && commands.size() == 1 && is_frozen) {
    for (std::size_t i = 1; i < copy_.rest.size(); ++i) {
      commands.push_back(MakeImport(number, BytesOf(copy_.rest[i])));
    }
    commands.push_back(MakeStep(Step::OPEN_IMPORTED, number, from.name(), copy_.said));
    if (planted_ == Planted::kTakesBackTooEarly) {
      Send(from, {MakeStep(Step::EXPORT_BACK, number, to.name())});
    }
  }
  Send(to, std::move(commands));
}

void SymbolMigrator::Change(std::function<void()> change) {
  const std::uint64_t copies = timeline_.OneIn(20) ? timeline_.Below(3) : 1;
  for (std::uint64_t copy = 0; copy < copies; ++copy) {
    const std::int64_t longest_ns = (timeline_.OneIn(20) ? 2'000 : 5) * kNsPerMs;
    timeline_.After(timeline_.Between(kNsPerMs / 10, longest_ns), change);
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
