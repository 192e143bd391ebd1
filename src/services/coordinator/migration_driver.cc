#include "services/coordinator/migration_driver.h"

#include <algorithm>
#include <chrono>
#include <random>
#include <span>
#include <utility>

#include "base/hex.h"
#include "protocol/symbol_parts.h"
#include "services/coordinator/map/map_changes.h"

namespace lockstep {
namespace {

constexpr std::chrono::milliseconds kInterval{20};
constexpr int kTicksAfterFailure = 25;
// Gives edges time to see the migration in the map and subscribe to the target's streams.
constexpr int kTicksForEdges = 6;

// The pause lasts about as long as the round before it. So the symbol is always frozen after a
// short round, and never after a long one. In between, it is frozen when the rounds stop shrinking.
constexpr std::size_t kShortRoundRows = 200;
constexpr std::size_t kLongRoundRows = 5'000;
constexpr int kMaxRounds = 20;

// The driver checks another Coordinator's progress every 100 ms.
constexpr int kTicksBetweenPolls = 5;
constexpr int kMaxIdlePolls = 20;
constexpr int kMaxIdlePollsWhileFrozen = 3;

constexpr std::string_view kOpen = "OPEN";
constexpr std::string_view kLeaving = "LEAVING";
constexpr std::string_view kFrozen = "FROZEN";
constexpr std::string_view kComing = "COMING";
constexpr std::string_view kAway = "AWAY";

// Adds the copy's progress to the symbol definition, for the target.
void AddProgress(SymbolPartBytes& definition, std::int64_t copied, bool is_full_copy) {
  auto symbol = PartAs<MigratedSymbol>(definition);
  symbol.copied = copied;
  symbol.is_full_copy = is_full_copy ? std::uint8_t{1} : std::uint8_t{0};
  std::ranges::copy(BytesOfPart(symbol), definition.begin());
}

}  // namespace

MigrationDriver::MigrationDriver(IoThread& loop, OperatorCalls& calls, MapKeeper& keeper,
                                 TermsDriver& terms)
    : calls_(calls), keeper_(keeper), terms_(terms), copier_(std::random_device()()) {
  if (calls_.MaySend()) {
    loop.Every(kInterval, [this] { Advance(); });
  }
}

void MigrationDriver::Follow(const PartitionMap& map) {
  for (const ListedMigration& migration : map.migrations) {
    const ListedMigration* const known = map_.FindMigration(migration.symbol);
    if (map_.epoch != 0 && (known == nullptr || known->number != migration.number)) {
      pauses_[migration.symbol] = kTicksForEdges;
    }
  }
  map_ = map;
}

void MigrationDriver::Advance() {
  for (const ListedMigration& migration : map_.migrations) {
    if (int& pause = pauses_[migration.symbol]; pause > 0) {
      --pause;
      continue;
    }
    const PlacedSymbol* const symbol = map_.FindSymbol(migration.symbol);
    if (migration.phase != MigrationPhase::kSettled && symbol != nullptr &&
        in_progress_.insert(migration.symbol).second) {
      Begin(migration, symbol->id);
    }
  }
}

// Queries the source's state, then the target's.
void MigrationDriver::Begin(const ListedMigration& migration, std::uint32_t symbol_id) {
  senders_.erase(migration.symbol);
  const auto job = std::make_shared<Job>();
  job->migration = migration;
  job->symbol_id = symbol_id;
  RunStep(job, migration.from, "",
          [this, job] { RunStep(job, job->migration.to, "", [this, job] { Decide(job); }); });
}

void MigrationDriver::Decide(const JobPtr& job) {
  const ListedMigration& migration = job->migration;
  const MigrationState& source = job->source;
  const MigrationState& target = job->target;
  const auto settle = [this, job] {
    Change(job, [migration = job->migration](PartitionMap& map) {
      return SettleMigration(map, migration);
    });
  };
  if (target.number == migration.number && target.role == kOpen) {
    // The source holds requests until it gets this step.
    if (source.number == migration.number && source.role == kFrozen) {
      RunStep(job, migration.from, "EXPORT_DONE",
              [this, job] { job->source.role == kAway ? Decide(job) : End(job); });
    } else if (migration.phase == MigrationPhase::kMigrating) {
      Change(job, [migration](PartitionMap& map) { return AssignToTarget(map, migration); });
    } else if (source.number == migration.number && source.parts != 0) {
      // Each repeat of this step removes some orders from the source.
      RunStep(job, migration.from, "EXPORT_DONE", [this, job] { Decide(job); });
    } else {
      settle();
    }
  } else if (target.number == migration.number && target.role == kAway) {
    // The target will never open the symbol.
    if (source.number == migration.number && source.role == kOpen) {
      settle();
    } else {
      RunStep(job, migration.from, "EXPORT_BACK", [this, job] { End(job); });
    }
  } else if (std::max(source.number, target.number) > migration.number) {
    // The map was lost, so its migration numbers have restarted.
    const std::uint64_t next = std::max(source.number, target.number) + 1;
    Change(job, [migration, next](PartitionMap& map) {
      return RenumberMigration(map, migration, next);
    });
  } else if (migration.is_aborted) {
    RunStep(job, migration.to, "IMPORT_BACK", [this, job] { End(job); });
  } else {
    if (target.number == migration.number && target.role == kComing) {
      job->copied = {.position = target.copied, .place = std::to_string(target.copied)};
    }
    Copy(job);
  }
}

// ---- copying ----

bool MigrationDriver::IsAnotherCopierActive(const JobPtr& job) {
  const MigrationState& target = job->target;
  if (target.role != kComing || target.number != job->migration.number ||
      target.copier == copier_) {
    return false;
  }
  OtherCopier& other = other_copiers_[job->migration.symbol];
  if (other.copier != target.copier || other.parts != target.parts) {
    other = {.copier = target.copier, .parts = target.parts};
  }
  return ++other.idle_polls <=
         (job->source.role == kFrozen ? kMaxIdlePollsWhileFrozen : kMaxIdlePolls);
}

void MigrationDriver::StartExport(const JobPtr& job) {
  terms_.Prepare(job->migration.from, job->migration.to, [this, job](const Status& status) {
    if (status.ok()) {
      RunStep(job, job->migration.from, "EXPORT_AHEAD", [this, job] { End(job); });
    } else if (status.code() == StatusCode::kUnavailable) {
      Fail(job, status.message());
    } else {
      Abort(job, status.message());
    }
  });
}

void MigrationDriver::Copy(const JobPtr& job) {
  if (job->source.number < job->migration.number) {
    return StartExport(job);
  }
  if (job->source.role != kLeaving && job->source.role != kFrozen) {
    return End(job);
  }
  if (!job->is_started && IsAnotherCopierActive(job)) {
    pauses_[job->migration.symbol] = kTicksBetweenPolls;
    return End(job);
  }
  const auto import = [this, job](RestParameters parts) { Import(job, std::move(parts)); };
  job->sender =
      &senders_.try_emplace(job->migration.symbol, job->target.takes_packed, import).first->second;
  job->count = 0;
  job->has_definition = false;
  if (job->is_started && job->source.role == kFrozen) {
    // Clients are waiting, so run all queries in parallel.
    const auto remaining = std::make_shared<int>(3);
    const Next on_done = [this, job, remaining] {
      if (--*remaining == 0) {
        OnCopied(job);
      }
    };
    CopyRest(job, on_done);
    CopyRequests(job, 0, on_done);
    return CopyHistory(job, on_done);
  }
  CopyRest(job, [this, job] {
    CopyRequests(job, 0, [this, job] { CopyHistory(job, [this, job] { OnCopied(job); }); });
  });
}

void MigrationDriver::CopyRest(const JobPtr& job, const Next& next) {
  ReadAll(
      job, "REST", 0,
      [job](const MigrationRows& page, std::span<SymbolPartBytes> parts) {
        if (!job->has_definition && !parts.empty()) {
          job->has_definition = true;
          job->position = page.position;
          AddProgress(parts.front(), job->copied.position, false);
          job->sender->Add(parts.first(1));
          ++job->count;
          parts = parts.subspan(1);
        }
        job->last.insert(job->last.end(), parts.begin(), parts.end());
      },
      next);
}

void MigrationDriver::CopyRequests(const JobPtr& job, std::uint64_t after, const Next& next) {
  RestParameters parameters;
  parameters.Add("what", "REQUESTS").Add("after", after);
  parameters.Add("since", static_cast<std::uint64_t>(job->copied.position));
  Read(job, std::move(parameters),
       [this, job, next](const MigrationRows& page, std::span<SymbolPartBytes> parts) {
         for (const SymbolPartBytes& part : parts) {
           if (MustMigrate(PartAs<MigratedRequest>(part))) {
             job->sender->Add({&part, 1});
             ++job->count;
           }
         }
         job->sender->AwaitRoom([this, job, next, after = page.after, more = page.more] {
           more ? CopyRequests(job, after, next) : next();
         });
       });
}

void MigrationDriver::CopyHistory(const JobPtr& job, const Next& next) {
  RestParameters parameters;
  parameters.Add("what", "HISTORY");
  if (const std::string& place = job->copied.place; !place.empty()) {
    parameters.Add("place", place);
  }
  Read(job, std::move(parameters),
       [this, job, next](const MigrationRows& page, std::span<SymbolPartBytes> parts) {
         if (page.state.role != job->source.role) {
           return End(job);
         }
         job->copied.place = page.place;
         job->sender->Add(parts);
         job->count += parts.size();
         // Changes since the start of this round belong to the next round. Otherwise the copy would
         // never finish on a market that changes faster than it is copied.
         const bool is_enough = job->source.role != kFrozen && page.position >= job->position;
         job->sender->AwaitRoom([this, job, next, more = page.more && !is_enough] {
           more ? CopyHistory(job, next) : next();
         });
       });
}

void MigrationDriver::OnCopied(const JobPtr& job) {
  job->sender->Add(std::exchange(job->last, {}));
  job->sender->Flush([this, job] {
    CopyProgress& copied = job->copied;
    copied.position = job->position;
    job->is_started = true;
    if (job->source.role == kFrozen) {
      return Open(job);
    }
    const bool is_shorter = copied.count == 0 || job->count < copied.count;
    copied.count = job->count;
    const bool is_long = job->count > kLongRoundRows;
    stall_reasons_[job->migration.symbol] =
        is_long && !is_shorter ? "the market changes faster than it is copied" : "";
    if (is_long || (job->count > kShortRoundRows && is_shorter && ++copied.rounds < kMaxRounds)) {
      return Copy(job);
    }
    RunStep(job, job->migration.from, "EXPORT_SYMBOL",
            [this, job] { job->source.role == kFrozen ? Copy(job) : End(job); });
  });
}

void MigrationDriver::Open(const JobPtr& job) {
  RunStep(job, job->migration.to, "OPEN_IMPORTED", [this, job] {
    if (job->target.role != kComing) {
      return Decide(job);
    }
    if (!job->target.reason.empty() && job->target.reason != "NONE") {
      return Abort(job, job->target.reason);
    }
    if (job->is_whole) {
      return Abort(job, "its copy differs");
    }
    CopyWhole(job);
  });
}

void MigrationDriver::CopyWhole(const JobPtr& job) {
  job->is_whole = true;
  const auto on_rows = [job](const MigrationRows& /*page*/, std::span<SymbolPartBytes> parts) {
    job->last.insert(job->last.end(), parts.begin(), parts.end());
  };
  ReadAll(job, "PARTS", 0, on_rows, [this, job, on_rows] {
    if (!job->last.empty()) {
      AddProgress(job->last.front(), job->copied.position, true);
    }
    // Skip the definition and the filters.
    ReadAll(job, "REST", 2, on_rows, [this, job] {
      job->sender->Add(std::exchange(job->last, {}));
      job->sender->Flush([this, job] { Open(job); });
    });
  });
}

void MigrationDriver::Read(const JobPtr& job, RestParameters parameters, const OnRows& on_rows) {
  parameters.Add("symbolId", std::uint64_t{job->symbol_id});
  calls_.Send(
      job->migration.from, HttpMethod::kGet, "/admin/v1/moves", std::move(parameters),
      [this, job, on_rows](const std::string& body) {
        if (job->has_ended) {
          return;
        }
        const auto page = ParseMigrationRows(body);
        if (!page) {
          return Fail(job, page.error().message());
        }
        std::vector<SymbolPartBytes> parts;
        parts.reserve(page->rows.size());
        for (const std::string& row : page->rows) {
          if (!HexDecode(row, parts.emplace_back())) {
            return Fail(job, "an invalid response");
          }
        }
        if (const ListedMigration* const listed = map_.FindMigration(job->migration.symbol);
            listed != nullptr && listed->is_aborted) {
          return End(job);  // the next job undoes the copy
        }
        on_rows(*page, parts);
      },
      [this, job](const std::string& reason) { Fail(job, reason); });
}

void MigrationDriver::ReadAll(const JobPtr& job, std::string_view what, std::uint64_t after,
                              const OnRows& on_rows, const Next& next) {
  RestParameters parameters;
  parameters.Add("what", what).Add("after", after);
  Read(job, std::move(parameters),
       [this, job, what, on_rows, next](const MigrationRows& page,
                                        std::span<SymbolPartBytes> parts) {
         on_rows(page, parts);
         page.more ? ReadAll(job, what, page.after, on_rows, next) : next();
       });
}

void MigrationDriver::Import(const JobPtr& job, RestParameters parameters) {
  parameters.Add("symbolId", std::uint64_t{job->symbol_id}).Add("number", job->migration.number);
  parameters.Add("copier", std::uint64_t{copier_});
  const auto go_on = [this, job] {
    const bool had_ended = job->has_ended;
    job->sender->OnResponse();
    if (had_ended) {
      in_progress_.erase(job->migration.symbol);
    }
  };
  calls_.Send(
      job->migration.to, HttpMethod::kPost, "/admin/v1/moves/import", std::move(parameters),
      [this, job, go_on](const std::string& body) {
        const auto state = ParseMigrationState(body);
        if (state && state->reason == "SYMBOL_MOVES") {
          // Or the symbol is already open on the target.
          Fail(job, "another Coordinator is copying the symbol");
        } else if (!state || (!state->reason.empty() && state->reason != "NONE")) {
          // The target would reject a retry too.
          Abort(job, state ? state->reason : "an invalid response");
        }
        go_on();
      },
      [this, job, go_on](const std::string& reason) {
        Fail(job, reason);
        go_on();
      });
}

void MigrationDriver::Abort(const JobPtr& job, const std::string& reason) {
  if (job->sender != nullptr) {
    job->sender->Stop();
  }
  Change(job, [migration = job->migration, reason](PartitionMap& map) {
    return AbortMigration(map, migration.symbol,
                          "cluster " + migration.to + " rejected the symbol: " + reason);
  });
}

// ---- steps, responses and the map ----

// An empty `step` only queries the state.
void MigrationDriver::RunStep(const JobPtr& job, const std::string& cluster, std::string_view step,
                              const Next& next) {
  const bool is_source = cluster == job->migration.from;
  RestParameters parameters;
  parameters.Add("symbolId", std::uint64_t{job->symbol_id});
  if (!step.empty()) {
    parameters.Add("number", job->migration.number).Add("step", step);
    parameters.Add("cluster", is_source ? job->migration.to : job->migration.from);
    parameters.Add("parts", std::uint64_t{job->source.parts}).Add("hash", job->source.hash);
  }
  calls_.Send(
      cluster, step.empty() ? HttpMethod::kGet : HttpMethod::kPost,
      step.empty() ? "/admin/v1/moves" : "/admin/v1/moves/step", std::move(parameters),
      [this, job, is_source, next](const std::string& body) {
        auto state = ParseMigrationState(body);
        if (!state || state->role.empty()) {
          return Fail(job, "an invalid response");
        }
        (is_source ? job->source : job->target) = std::move(*state);
        next();
      },
      [this, job](const std::string& reason) { Fail(job, reason); });
}

void MigrationDriver::Change(const JobPtr& job, MapKeeper::Change change) {
  keeper_.Apply(std::move(change),
                [this, job](const Result<std::uint64_t>& /*epoch*/) { End(job); });
}

void MigrationDriver::Fail(const JobPtr& job, const std::string& reason) {
  pauses_[job->migration.symbol] = kTicksAfterFailure;
  End(job);
  stall_reasons_[job->migration.symbol] = reason;
}

void MigrationDriver::End(const JobPtr& job) {
  if (std::exchange(job->has_ended, true)) {
    return;
  }
  if (job->sender != nullptr) {
    job->sender->Stop();
  }
  if (job->sender == nullptr || !job->sender->is_in_flight()) {
    in_progress_.erase(job->migration.symbol);
  }
  stall_reasons_.erase(job->migration.symbol);
}

std::string MigrationDriver::StallReason(const std::string& symbol) const {
  const auto found = stall_reasons_.find(symbol);
  return found == stall_reasons_.end() ? std::string() : found->second;
}

}  // namespace lockstep
