#include "coordinator/migration_driver.h"

#include <algorithm>
#include <chrono>
#include <cstddef>
#include <iterator>
#include <memory>
#include <random>
#include <span>
#include <utility>

#include "auth/crypto/hex.h"
#include "coordinator/map_changes.h"
#include "protocol/symbol_parts.h"

namespace lockstep {
namespace {

constexpr std::chrono::milliseconds kInterval{20};
constexpr int kTurnsAfterFailure = 25;
// Edges subscribe to the symbol's streams at the target when they see the move in the map.
constexpr int kTurnsForEdges = 6;
constexpr std::size_t kMaxRows = 150;  // a node accepts bodies of up to 64 KiB

// The symbol is frozen when so few rows have changed during the last round. On a busy market that may
// never be: then when the rounds no longer get shorter.
constexpr std::size_t kFewRows = 200;
constexpr int kMaxRounds = 20;

// So often it looks whether another Coordinator goes on: every tenth of a second.
constexpr int kTurnsBetweenLooks = 5;
constexpr int kLooks = 20;
constexpr int kLooksWhileClientsWait = 3;

constexpr std::string_view kOpen = "OPEN";
constexpr std::string_view kLeaving = "LEAVING";
constexpr std::string_view kFrozen = "FROZEN";
constexpr std::string_view kComing = "COMING";
constexpr std::string_view kAway = "AWAY";

bool GoesAlong(const std::string& row) {
  MigratedRequest request{};
  return HexDecode(row, std::as_writable_bytes(std::span(&request, 1))) && GoesWithSymbol(request);
}

// Whether the row is whole, or the last piece of one.
bool EndsRow(const std::string& row) {
  MovedHistory piece{};
  return !HexDecode(row, std::as_writable_bytes(std::span(&piece, 1))) ||
         piece.kind != MovedHistory::kKind || piece.is_last != 0;
}

// The symbol's definition with what the target must know of the copy.
std::string WithProgress(const std::string& definition, std::int64_t copied, bool is_anew) {
  MigratedSymbol symbol{};
  if (!HexDecode(definition, std::as_writable_bytes(std::span(&symbol, 1)))) {
    return definition;  // the target will refuse it
  }
  symbol.copied = copied;
  symbol.is_anew = is_anew ? std::uint8_t{1} : std::uint8_t{0};
  return HexEncode(BytesOfPart(symbol));
}

}  // namespace

MigrationDriver::MigrationDriver(IoThread& loop, OperatorCalls& calls, MapKeeper& keeper)
    : calls_(calls), keeper_(keeper), copier_(std::random_device()()) {
  if (calls_.MaySend()) {
    loop.Every(kInterval, [this] { GoOn(); });
  }
}

void MigrationDriver::Follow(const PartitionMap& map) {
  for (const ListedMove& move : map.moves) {
    const ListedMove* const known = map_.FindMove(move.symbol);
    if (map_.epoch != 0 && (known == nullptr || known->number != move.number)) {
      pauses_[move.symbol] = kTurnsForEdges;
    }
  }
  map_ = map;
}

void MigrationDriver::GoOn() {
  for (const ListedMove& move : map_.moves) {
    if (int& pause = pauses_[move.symbol]; pause > 0) {
      --pause;
      continue;
    }
    const PlacedSymbol* const symbol = map_.FindSymbol(move.symbol);
    if (move.phase != MigrationPhase::kSettled && symbol != nullptr &&
        at_work_.insert(move.symbol).second) {
      Begin(move, symbol->id);
    }
  }
}

// Asks the source, then the target.
void MigrationDriver::Begin(const ListedMove& move, std::uint32_t symbol_id) {
  const auto job = std::make_shared<Job>();
  job->move = move;
  job->symbol_id = symbol_id;
  Log(job, move.from, "",
      [this, job] { Log(job, job->move.to, "", [this, job] { Decide(job); }); });
}

void MigrationDriver::Decide(const Step& job) {
  const ListedMove& move = job->move;
  const MigrationState& here = job->here;
  const MigrationState& there = job->there;
  const auto settle = [this, job] {
    Change(job, [move = job->move](PartitionMap& map) { return SettleMove(map, move); });
  };
  if (there.number == move.number && there.role == kOpen) {
    // The source waits for this, and holds requests until then.
    if (here.number == move.number && here.role == kFrozen) {
      Log(job, move.from, "EXPORT_DONE",
          [this, job] { job->here.role == kAway ? Decide(job) : End(job); });
    } else if (move.phase == MigrationPhase::kMoving) {
      Change(job, [move](PartitionMap& map) { return NameTarget(map, move); });
    } else if (here.number == move.number && here.parts != 0) {
      Log(job, move.from, "EXPORT_DONE", [this, job] { Decide(job); });  // removes some orders
    } else {
      settle();
    }
  } else if (there.number == move.number && there.role == kAway) {
    // The target will never open it.
    if (here.number == move.number && here.role == kOpen) {
      settle();
    } else {
      Log(job, move.from, "EXPORT_BACK", [this, job] { End(job); });
    }
  } else if (std::max(here.number, there.number) > move.number) {
    // The map was lost, and counts from the beginning.
    const std::uint64_t next = std::max(here.number, there.number) + 1;
    Change(job, [move, next](PartitionMap& map) { return RenumberMove(map, move, next); });
  } else if (move.is_called_off) {
    Log(job, move.to, "IMPORT_BACK", [this, job] { End(job); });
  } else {
    Copy(job);
  }
}

// ---- the copy ----

MigrationDriver::Copied& MigrationDriver::CopiedOf(const Step& job) {
  Copied& copied = copied_[job->move.symbol];
  if (copied.move != job->move.number) {
    copied = Copied();
    copied.move = job->move.number;
    if (job->there.role == kComing && job->there.number == job->move.number) {
      copied.position = job->there.copied;
      copied.place = std::to_string(copied.position);
    }
  }
  return copied;
}

bool MigrationDriver::IsLeftToOther(const Step& job) {
  const MigrationState& there = job->there;
  if (there.role != kComing || there.number != job->move.number || there.copier == copier_) {
    return false;
  }
  Other& other = others_[job->move.symbol];
  if (other.copier != there.copier || other.parts != there.parts) {
    other = {.copier = there.copier, .parts = there.parts};
  }
  return ++other.looks <= (job->here.role == kFrozen ? kLooksWhileClientsWait : kLooks);
}

void MigrationDriver::Copy(const Step& job) {
  if (job->here.number < job->move.number) {
    return Log(job, job->move.from, "EXPORT_AHEAD", [this, job] { End(job); });
  }
  if (job->here.role != kLeaving && job->here.role != kFrozen) {
    return End(job);
  }
  if (!job->is_begun && IsLeftToOther(job)) {
    pauses_[job->move.symbol] = kTurnsBetweenLooks;
    return End(job);
  }
  job->count = 0;
  job->has_definition = false;
  if (job->is_begun && job->here.role == kFrozen) {
    // Clients wait, so all questions are asked at once.
    const auto left = std::make_shared<int>(3);
    const Next one = [this, job, left] {
      if (--*left == 0) {
        OnCopied(job);
      }
    };
    CopyRest(job, one);
    CopyRequests(job, 0, one);
    return CopyHistory(job, one);
  }
  CopyRest(job, [this, job] {
    CopyRequests(job, 0, [this, job] { CopyHistory(job, [this, job] { OnCopied(job); }); });
  });
}

void MigrationDriver::CopyRest(const Step& job, const Next& next) {
  ReadAll(
      job, "REST", 0,
      [this, job](const MoveRows& rows) {
        if (!job->has_definition && !rows.rows.empty()) {
          job->has_definition = true;
          job->position = rows.position;
          job->rows.push_back(WithProgress(rows.rows.front(), CopiedOf(job).position, false));
          ++job->count;
          job->last.assign(rows.rows.begin() + 1, rows.rows.end());
          return;
        }
        job->last.insert(job->last.end(), rows.rows.begin(), rows.rows.end());
      },
      next);
}

void MigrationDriver::CopyRequests(const Step& job, std::uint64_t after, const Next& next) {
  RestParameters parameters;
  parameters.Add("what", "REQUESTS").Add("after", after);
  parameters.Add("since", static_cast<std::uint64_t>(CopiedOf(job).position));
  // The analyzer loses sight of the functions within the function.
  // NOLINTNEXTLINE(clang-analyzer-cplusplus.NewDeleteLeaks)
  Read(job, std::move(parameters), [this, job, next](const MoveRows& page) {
    const std::size_t before = job->rows.size();
    std::ranges::copy_if(page.rows, std::back_inserter(job->rows), GoesAlong);
    job->count += job->rows.size() - before;
    Send(job, kMaxRows, [this, job, next, after = page.after, more = page.more] {
      more ? CopyRequests(job, after, next) : next();
    });
  });
}

void MigrationDriver::CopyHistory(const Step& job, const Next& next) {
  RestParameters parameters;
  parameters.Add("what", "HISTORY");
  if (const std::string& place = CopiedOf(job).place; !place.empty()) {
    parameters.Add("place", place);
  }
  Read(job, std::move(parameters), [this, job, next](const MoveRows& page) {
    if (page.state.role != job->here.role) {
      return End(job);
    }
    CopiedOf(job).place = page.place;
    job->rows.insert(job->rows.end(), page.rows.begin(), page.rows.end());
    job->count += page.rows.size();
    // What has changed since this round began belongs to the next one. Otherwise the copying would
    // never end on a market that changes faster.
    const bool is_enough = job->here.role != kFrozen && page.position >= job->position;
    Send(job, kMaxRows, [this, job, next, more = page.more && !is_enough] {
      more ? CopyHistory(job, next) : next();
    });
  });
}

void MigrationDriver::OnCopied(const Step& job) {
  job->rows.insert(job->rows.end(), job->last.begin(), job->last.end());
  job->last.clear();
  Send(job, 0, [this, job] {
    Copied& copied = CopiedOf(job);
    copied.position = job->position;
    job->is_begun = true;
    if (job->here.role == kFrozen) {
      return Open(job);
    }
    const bool is_shorter = copied.count == 0 || job->count < copied.count;
    copied.count = job->count;
    if (job->count > kFewRows && is_shorter && ++copied.rounds < kMaxRounds) {
      return Copy(job);
    }
    Log(job, job->move.from, "EXPORT_SYMBOL",
        [this, job] { job->here.role == kFrozen ? Copy(job) : End(job); });
  });
}

void MigrationDriver::Open(const Step& job) {
  Log(job, job->move.to, "OPEN_IMPORTED", [this, job] {
    if (job->there.role != kComing) {
      return Decide(job);
    }
    if (!job->there.reason.empty() && job->there.reason != "NONE") {
      return CallOff(job, job->there.reason);
    }
    if (job->is_whole) {
      return CallOff(job, "its copy differs");
    }
    CopyWhole(job);
  });
}

void MigrationDriver::CopyWhole(const Step& job) {
  job->is_whole = true;
  const auto take = [job](const MoveRows& rows) {
    job->rows.insert(job->rows.end(), rows.rows.begin(), rows.rows.end());
  };
  ReadAll(job, "PARTS", 0, take, [this, job, take] {
    if (!job->rows.empty()) {
      job->rows.front() = WithProgress(job->rows.front(), CopiedOf(job).position, true);
    }
    // Behind the definition and the filters.
    ReadAll(job, "REST", 2, take, [this, job] { Send(job, 0, [this, job] { Open(job); }); });
  });
}

void MigrationDriver::Read(const Step& job, RestParameters parameters, const TakeRows& take) {
  parameters.Add("symbolId", std::uint64_t{job->symbol_id});
  calls_.Send(
      job->move.from, HttpMethod::kGet, "/admin/v1/moves", std::move(parameters),
      [this, job, take](const std::string& body) {
        auto rows = ParseMoveRows(body);
        rows ? take(std::move(*rows)) : Fail(job, rows.error().message());
      },
      [this, job](const std::string& reason) { Fail(job, reason); });
}

void MigrationDriver::ReadAll(const Step& job, std::string_view what, std::uint64_t after,
                              const TakeRows& take, const Next& next) {
  RestParameters parameters;
  parameters.Add("what", what).Add("after", after);
  Read(job, std::move(parameters), [this, job, what, take, next](const MoveRows& rows) {
    take(rows);
    rows.more ? ReadAll(job, what, rows.after, take, next) : next();
  });
}

void MigrationDriver::Send(const Step& job, std::size_t most, const Next& next) {
  if (job->rows.size() <= most) {
    return next();
  }
  std::size_t count = std::min(kMaxRows, job->rows.size());
  while (count > 1 && !EndsRow(job->rows[count - 1])) {
    --count;  // the pieces of a row must follow each other
  }
  std::string list;
  for (std::size_t i = 0; i < count; ++i) {
    list += job->rows[i];
  }
  job->rows.erase(job->rows.begin(), job->rows.begin() + static_cast<std::ptrdiff_t>(count));
  RestParameters parameters;
  parameters.Add("symbolId", std::uint64_t{job->symbol_id}).Add("number", job->move.number);
  parameters.Add("copier", std::uint64_t{copier_}).Add("list", list);
  calls_.Send(
      job->move.to, HttpMethod::kPost, "/admin/v1/moves/import", std::move(parameters),
      [this, job, most, next](const std::string& body) {
        const auto state = ParseMigrationState(body);
        if (state && state->reason == "SYMBOL_MOVES") {
          return Fail(job, "another Coordinator copies it");  // or it is open there
        }
        if (!state || (!state->reason.empty() && state->reason != "NONE")) {
          // What the target has refused once, it would refuse again.
          return CallOff(job, state ? state->reason : "a wrong answer");
        }
        Send(job, most, next);
      },
      [this, job](const std::string& reason) { Fail(job, reason); });
}

void MigrationDriver::CallOff(const Step& job, const std::string& reason) {
  Change(job, [move = job->move, reason](PartitionMap& map) {
    return CallOffMove(map, move.symbol, "cluster " + move.to + " refuses it: " + reason);
  });
}

// ---- steps, answers and the map ----

// `step` empty: only asks.
void MigrationDriver::Log(const Step& job, const std::string& cluster, std::string_view step,
                          const Next& next) {
  const bool is_source = cluster == job->move.from;
  RestParameters parameters;
  parameters.Add("symbolId", std::uint64_t{job->symbol_id});
  if (!step.empty()) {
    parameters.Add("number", job->move.number).Add("step", step);
    parameters.Add("cluster", is_source ? job->move.to : job->move.from);
    parameters.Add("parts", std::uint64_t{job->here.parts}).Add("hash", job->here.hash);
  }
  calls_.Send(
      cluster, step.empty() ? HttpMethod::kGet : HttpMethod::kPost,
      step.empty() ? "/admin/v1/moves" : "/admin/v1/moves/step", std::move(parameters),
      [this, job, is_source, next](const std::string& body) {
        auto state = ParseMigrationState(body);
        if (!state || state->role.empty()) {
          return Fail(job, "a wrong answer");
        }
        (is_source ? job->here : job->there) = std::move(*state);
        next();
      },
      [this, job](const std::string& reason) { Fail(job, reason); });
}

void MigrationDriver::Change(const Step& job, MapKeeper::Change change) {
  keeper_.Apply(std::move(change),
                [this, job](const Result<std::uint64_t>& /*epoch*/) { End(job); });
}

void MigrationDriver::Fail(const Step& job, const std::string& reason) {
  pauses_[job->move.symbol] = kTurnsAfterFailure;
  End(job);
  waits_[job->move.symbol] = reason;
}

void MigrationDriver::End(const Step& job) {
  at_work_.erase(job->move.symbol);
  waits_.erase(job->move.symbol);
}

std::string MigrationDriver::WaitsFor(const std::string& symbol) const {
  const auto found = waits_.find(symbol);
  return found == waits_.end() ? std::string() : found->second;
}

}  // namespace lockstep
