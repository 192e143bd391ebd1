#include "bench/engine/engine_bench.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
#ifdef __x86_64__
#include <x86intrin.h>
#endif

#include <CLI/CLI.hpp>
#include <algorithm>
#include <chrono>
#include <cstring>
#include <memory>
#include <string>
#include <vector>

#include "base/histogram.h"
#include "base/limits.h"
#include "bench/engine/flow_entries.h"
#include "bench/engine/standard_flow.h"
#include "engine/matching_engine.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/Trade.h"
#include "protocol/entry.h"
#include "protocol/rules.h"

namespace lockstep {
namespace {

struct EngineArguments {
  std::string flow;
  int runs = 5;
  int latency_runs = 3;
  std::size_t commands = SIZE_MAX;
  std::size_t batch_bytes = limits::kMinBatchBytes;
  FlowStyle style;
  bool verifies = true;
  bool json = false;
};

constexpr std::uint64_t kHashStart = 1'469'598'103'934'665'603ULL;

std::uint64_t HashWord(std::uint64_t hash, std::uint64_t word) {
  return (hash ^ word) * 1'099'511'628'211ULL;
}

std::uint64_t HashBytes(std::uint64_t hash, std::span<const std::byte> bytes) {
  for (std::size_t at = 0; at < bytes.size(); at += sizeof(std::uint64_t)) {
    std::uint64_t word = 0;
    std::memcpy(&word, &bytes[at], std::min(sizeof(word), bytes.size() - at));
    hash = HashWord(hash, word);
    hash ^= hash >> 32U;  // or a word's high bits would reach only the hash's high bits
  }
  return hash;
}

struct SnapshotHasher final : SnapshotWriter {
  bool Write(std::span<const std::byte> bytes) override {
    hash = HashBytes(hash, bytes);
    return true;
  }

  std::uint64_t hash = kHashStart;
};

// The totals that the tape's authors published, recomputed from our events.
struct Tally {
  std::uint64_t events = 0;
  std::uint64_t trades = 0;
  std::uint64_t volume = 0;
  std::uint64_t notional = 0;
  std::uint64_t rejects = 0;
  std::uint64_t tape_hash = kHashStart;
  std::uint64_t events_hash = kHashStart;  // covers every byte of every event
};

// Stands in for the event ring: one block that is overwritten repeatedly. It is small enough to
// stay in cache, like a ring whose readers keep up.
class BenchSink final : public EventSink {
 public:
  // `is_counting`: whether to keep the tally, which costs more than the engine itself.
  explicit BenchSink(bool is_counting) : block_(kBlockBytes), is_counting_(is_counting) {}

  // Adds the last event to the hash. Until this call, the engine could still modify that event.
  [[nodiscard]] const Tally& Finish() {
    HashLastEvent();
    return tally_;
  }

 private:
  static constexpr std::size_t kBlockBytes = std::size_t{256} << 10U;

  // While counting, the sink offers no buffer space, so every event takes this path.
  std::byte* ClaimSlowly(std::size_t /*length*/) override {
    if (is_counting_) {
      HashLastEvent();
      return block_.data();
    }
    next_ = block_.data();
    end_ = next_ + kBlockBytes;
    return next_ + kPrefixBytes;
  }
  void CommitSlowly(std::size_t length) override { Count({block_.data(), length}); }

  void Count(std::span<const std::byte> event) {
    const std::uint16_t template_id = ReadMessageHeader(event).template_id;
    if (template_id == sbe::Trade::sbeTemplateId()) {
      CountTrade(Decode<sbe::Trade>(event));
    } else if (template_id == sbe::Reject::sbeTemplateId()) {
      ++tally_.rejects;
    }
    ++tally_.events;
    last_event_ = event;
  }

  void CountTrade(const sbe::Trade& trade) {
    ++tally_.trades;
    tally_.volume += static_cast<std::uint64_t>(trade.quantity());
    tally_.notional += static_cast<std::uint64_t>(trade.price() * trade.quantity());
    for (const std::uint64_t word :
         {trade.takerOrderId(), trade.makerOrderId(), static_cast<std::uint64_t>(trade.price()),
          static_cast<std::uint64_t>(trade.quantity())}) {
      tally_.tape_hash = HashWord(tally_.tape_hash, word);
    }
  }

  void HashLastEvent() {
    tally_.events_hash = HashBytes(tally_.events_hash, last_event_);
    last_event_ = {};
  }

  std::vector<std::byte> block_;
  bool is_counting_;
  std::span<const std::byte> last_event_;
  Tally tally_;
};

struct TimedEntry {
  std::span<const std::byte> bytes;
  std::int64_t time_ns;
};

// A fresh engine with the default pools, open markets and prefilled books.
class TestBed {
 public:
  TestBed(const EncodedFlow& flow, bool is_counting)
      : sink_(is_counting), engine_(std::make_unique<MatchingEngine>(EngineLimits{}, sink_)) {
    while (engine_->PrefaultMemory()) {  // as a node does when it starts
    }
    for (std::size_t i = 0; i < flow.first_measured; ++i) {
      Apply({flow.entries[i], flow.entries.times_ns[i]});
    }
  }

  void Apply(const TimedEntry& entry) { engine_->Apply(++position_, entry.time_ns, entry.bytes); }

  [[nodiscard]] const Tally& FinishTally() { return sink_.Finish(); }
  [[nodiscard]] const MatchingEngine& engine() const { return *engine_; }

 private:
  BenchSink sink_;
  std::unique_ptr<MatchingEngine> engine_;
  std::int64_t position_ = 0;
};

#ifdef __x86_64__
std::uint64_t StampBefore() {
  _mm_lfence();
  const std::uint64_t stamp = __rdtsc();
  _mm_lfence();
  return stamp;
}

std::uint64_t StampAfter() {
  unsigned processor = 0;
  const std::uint64_t stamp = __rdtscp(&processor);
  _mm_lfence();
  return stamp;
}
#else
// The steady clock, in nanoseconds. On many arm64 machines it advances in steps of 10 to 40 ns,
// which limits the resolution of the latencies.
std::uint64_t StampBefore() {
  const std::chrono::nanoseconds now = std::chrono::steady_clock::now().time_since_epoch();
  return static_cast<std::uint64_t>(now.count());
}

std::uint64_t StampAfter() { return StampBefore(); }
#endif

double StampsPerNs() {
  const auto clock_start = std::chrono::steady_clock::now();
  const std::uint64_t start = StampBefore();
  while (std::chrono::steady_clock::now() - clock_start < std::chrono::milliseconds(200)) {
  }
  const std::uint64_t end = StampAfter();
  const std::chrono::duration<double, std::nano> elapsed =
      std::chrono::steady_clock::now() - clock_start;
  return static_cast<double>(end - start) / elapsed.count();
}

// The cost of taking two timestamps, which is subtracted from each latency.
std::uint64_t StampCost() {
  std::vector<std::uint64_t> costs(10'000);
  for (std::uint64_t& cost : costs) {
    const std::uint64_t before = StampBefore();
    cost = StampAfter() - before;
  }
  std::nth_element(costs.begin(), costs.begin() + 5'000, costs.end());
  return costs[5'000];
}

// Not inlined, so that callgrind can count only the engine's instructions (instructions.py).
[[gnu::noinline]] void ApplyGroup(TestBed& bed, std::span<const TimedEntry> group) {
  for (const TimedEntry& entry : group) {
    bed.Apply(entry);
  }
}

// Times the measured entries in groups of this many, and calls `record(stamps)` for each group. A
// real sequencer hands over an entry while it is still in cache, so each group is first copied to a
// small block, outside the timed section.
template <class Record>
void TimeGroups(const EncodedFlow& flow, std::size_t group, Record&& record) {
  const EncodedEntries& entries = flow.entries;
  TestBed bed(flow, false);
  std::vector<std::byte> block(group * limits::kMaxBatchBytes);
  std::vector<TimedEntry> copies;
  for (std::size_t first = flow.first_measured; first < entries.size(); first += group) {
    copies.clear();
    std::byte* free = block.data();
    for (std::size_t i = first; i < std::min(first + group, entries.size()); ++i) {
      copies.push_back({{free, entries[i].size()}, entries.times_ns[i]});
      std::memcpy(free, entries[i].data(), entries[i].size());
      free += entries[i].size();
    }
    const std::uint64_t before = StampBefore();
    ApplyGroup(bed, copies);
    record(StampAfter() - before);
  }
}

struct Figures {
  Tally tally;
  std::uint64_t digest = 0;
  std::uint64_t snapshot_hash = 0;
  std::vector<double> millions_per_second;
  Histogram latency_ns;
  std::size_t commands = 0;
};

Status VerifyEngine(const EncodedFlow& flow, Figures& figures) {
  TestBed bed(flow, true);
  for (std::size_t i = flow.first_measured; i < flow.entries.size(); ++i) {
    bed.Apply({flow.entries[i], flow.entries.times_ns[i]});
  }
  SnapshotHasher snapshot;
  LOCKSTEP_ASSERT(bed.engine().WriteSnapshot(snapshot));
  figures.tally = bed.FinishTally();
  figures.digest = bed.engine().Digest();
  figures.snapshot_hash = snapshot.hash;
  return bed.engine().Audit();
}

Result<Figures> MeasureEngine(const EngineArguments& arguments) {
  FlowStyle style = arguments.style;
  style.rules = style.sessions || style.futures ? kNewestRules : style.rules;
  LOCKSTEP_ASSIGN_OR_RETURN(StandardFlow tape, ReadStandardFlow(arguments.flow));
  Figures figures;
  figures.commands = std::min(arguments.commands, tape.records.size() - tape.prefill);
  EncodedFlow flow = EncodeFlow(tape, figures.commands, arguments.batch_bytes, style);
  if (const Status audit = arguments.verifies ? VerifyEngine(flow, figures) : Status::Ok();
      !audit.ok()) {
    return std::unexpected(audit);
  }
  const double stamps_per_ns = StampsPerNs();
  for (int run = 0; run < arguments.runs; ++run) {
    std::uint64_t total = 0;
    TimeGroups(flow, 32, [&](std::uint64_t stamps) { total += stamps; });
    const double ns = static_cast<double>(total) / stamps_per_ns;
    figures.millions_per_second.push_back(static_cast<double>(figures.commands) / ns * 1'000);
  }
  if (arguments.latency_runs > 0) {
    flow = EncodeFlow(tape, figures.commands, 0, style);
  }
  const std::uint64_t stamp_cost = StampCost();
  for (int run = 0; run < arguments.latency_runs; ++run) {
    TimeGroups(flow, 1, [&](std::uint64_t stamps) {
      figures.latency_ns.Record(static_cast<std::int64_t>(
          static_cast<double>(stamps > stamp_cost ? stamps - stamp_cost : 0) / stamps_per_ns));
    });
  }
  return figures;
}

double Median(std::vector<double> values) {
  if (values.empty()) {
    return 0;
  }
  std::sort(values.begin(), values.end());
  return values[values.size() / 2];
}

void Print(const EngineArguments& arguments, const Figures& figures) {
  const Tally& tally = figures.tally;
  const Histogram& latency = figures.latency_ns;
  const double median = Median(figures.millions_per_second);
  if (arguments.json) {
    fmt::print(R"({{"bench":"engine","flow":"{}","commands":{},"trades":{},"volume":{},)"
               R"("notional":{},"tape_hash":"{:016x}","digest":"{:016x}","rejects":{},)"
               R"("events":{},"events_hash":"{:016x}","snapshot_hash":"{:016x}","batch_bytes":{},)"
               R"("million_commands_per_second":{:.3f},"runs":[{:.3f}],"latency_ns":)"
               R"({{"p50":{},"p90":{},"p99":{},"p999":{},"p9999":{},"max":{}}}}})"
               "\n",
               arguments.flow, figures.commands, tally.trades, tally.volume, tally.notional,
               tally.tape_hash, figures.digest, tally.rejects, tally.events, tally.events_hash,
               figures.snapshot_hash, arguments.batch_bytes, median,
               fmt::join(figures.millions_per_second, ","), latency.Percentile(50),
               latency.Percentile(90), latency.Percentile(99), latency.Percentile(99.9),
               latency.Percentile(99.99), latency.Max());
    return;
  }
  fmt::print("whole engine, one thread, {} commands of {}\n", figures.commands, arguments.flow);
  if (arguments.verifies) {
    fmt::print("  tape        {} trades, volume {}, hash {:016x}; {} rejects\n", tally.trades,
               tally.volume, tally.tape_hash, tally.rejects);
    fmt::print("  result      {} events, hash {:016x}; digest {:016x}; snapshot, hash {:016x}\n",
               tally.events, tally.events_hash, figures.digest, figures.snapshot_hash);
  }
  fmt::print(
      "  throughput  {:.2f} million commands a second (median of {} "
      "runs, entries of {} bytes)\n",
      median, arguments.runs, arguments.batch_bytes);
  fmt::print(
      "  latency ns  p50 {}  p90 {}  p99 {}  p99.9 {}  p99.99 {}  max "
      "{} (one command per entry)\n",
      latency.Percentile(50), latency.Percentile(90), latency.Percentile(99),
      latency.Percentile(99.9), latency.Percentile(99.99), latency.Max());
}

}  // namespace

void AddEngineBench(CLI::App& bench, int& exit_code) {
  auto arguments = std::make_shared<EngineArguments>();
  CLI::App& command = *bench.add_subcommand("engine", "The whole engine on a standard order flow");
  command.add_option("--flow", arguments->flow, "PEERFLW1 file, plain or .zst")->required();
  command.add_option("--runs", arguments->runs, "Throughput runs, each on a fresh engine");
  command.add_option("--latency-runs", arguments->latency_runs, "Latency runs");
  command.add_option("--commands", arguments->commands, "Use only this many commands of the flow");
  command.add_option("--batch-bytes", arguments->batch_bytes, "Size limit of a log entry")
      ->check(CLI::Range(limits::kMinBatchBytes, limits::kMaxBatchBytes));
  FlowStyle& style = arguments->style;
  command.add_option("--rules", style.rules, "Rules number of the log; by default the newest")
      ->check(CLI::Range(0U, kNewestRules));
  command.add_option("--log-rate", style.commands_per_second, "Commands in a second of the log")
      ->check(CLI::Range(1, 1'000'000'000));
  command.add_flag("--client-ids,!--no-client-ids", style.client_ids,
                   "Name orders by client order id, which is the default");
  command.add_flag("--long-ids", style.long_ids, "Use client order ids of 32 random characters");
  command.add_flag("!--no-band", style.band, "Without a price band and a limit of open orders");
  command.add_flag("!--unnumbered", style.numbered,
                   "Use random request ids, as REST and WebSocket clients do");
  command.add_flag("--sessions", style.sessions,
                   "Send through durable sessions, under the newest rules");
  command.add_flag("--futures", style.futures, "Trade perpetual contracts, under the newest rules");
  command.add_flag("!--no-verify", arguments->verifies,
                   "Skip the run that counts trades, computes the hashes and audits the state");
  command.add_flag("--json", arguments->json, "Print one JSON object");
  command.callback([arguments, &exit_code] {
    const Result<Figures> figures = MeasureEngine(*arguments);
    if (!figures) {
      fmt::print(stderr, "bench engine: {}\n", figures.error().message());
      exit_code = 1;
      return;
    }
    Print(*arguments, *figures);
  });
}

}  // namespace lockstep
