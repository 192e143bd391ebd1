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
  std::uint32_t rules = 0;
  FlowStyle style;
  bool json = false;
};

constexpr std::uint64_t kHashStart = 1'469'598'103'934'665'603ULL;

std::uint64_t HashWord(std::uint64_t hash, std::uint64_t word) {
  return (hash ^ word) * 1'099'511'628'211ULL;
}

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
    for (std::size_t at = 0; at < last_event_.size(); at += sizeof(std::uint64_t)) {
      std::uint64_t word = 0;
      std::memcpy(&word, &last_event_[at], std::min(sizeof(word), last_event_.size() - at));
      tally_.events_hash = HashWord(tally_.events_hash, word);
    }
    last_event_ = {};
  }

  std::vector<std::byte> block_;
  bool is_counting_;
  std::span<const std::byte> last_event_;
  Tally tally_;
};

// A fresh engine with an open market and a prefilled book.
class TestBed {
 public:
  TestBed(const EncodedEntries& market, const EncodedEntries& prefill, bool is_counting)
      : sink_(is_counting),
        engine_(std::make_unique<MatchingEngine>(EngineLimits{.max_accounts = 65'536,
                                                              .max_account_symbols = 1U << 18U,
                                                              .max_requests = 1U << 22U,
                                                              .prefault = true},
                                                 sink_)) {
    for (std::size_t i = 0; i < market.commands.size(); ++i) {
      Apply(market, i);
    }
    for (std::size_t i = 0; i < prefill.commands.size(); ++i) {
      Apply(prefill, i);
    }
  }

  void Apply(const EncodedEntries& entries, std::size_t i) {
    const std::size_t begin = entries.offsets[i];
    Apply({&entries.bytes[begin], entries.offsets[i + 1] - begin});
  }
  void Apply(std::span<const std::byte> entry) {
    position_ += 1;
    time_ns_ += 1'000;
    engine_->Apply(position_, time_ns_, entry);
  }

  [[nodiscard]] const Tally& FinishTally() { return sink_.Finish(); }
  [[nodiscard]] const MatchingEngine& engine() const { return *engine_; }

 private:
  BenchSink sink_;
  std::unique_ptr<MatchingEngine> engine_;
  std::int64_t position_ = 0;
  std::int64_t time_ns_ = 0;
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

// Not inlined, so that callgrind can count only the engine's instructions (docs/benchmarks.md).
[[gnu::noinline]] void ApplyGroup(TestBed& bed, const EncodedEntries& entries, std::size_t first,
                                  std::size_t last, const std::byte* block) {
  const std::size_t base = entries.offsets[first];
  for (std::size_t i = first; i < last; ++i) {
    const std::size_t begin = entries.offsets[i];
    bed.Apply({block + (begin - base), entries.offsets[i + 1] - begin});
  }
}

// Times all entries together. A real sequencer hands over an entry while it is still in cache, so
// each group of entries is first copied to a small block, outside the timed section.
std::uint64_t TimeAll(TestBed& bed, const EncodedEntries& entries) {
  constexpr std::size_t kGroup = 32;
  std::vector<std::byte> block(kGroup * limits::kMaxBatchBytes);
  std::uint64_t total = 0;
  for (std::size_t first = 0; first < entries.commands.size(); first += kGroup) {
    const std::size_t last = std::min(first + kGroup, entries.commands.size());
    const std::size_t base = entries.offsets[first];
    std::memcpy(block.data(), &entries.bytes[base], entries.offsets[last] - base);
    const std::uint64_t before = StampBefore();
    ApplyGroup(bed, entries, first, last, block.data());
    total += StampAfter() - before;
  }
  return total;
}

struct Figures {
  Tally tally;
  std::uint64_t digest = 0;
  std::vector<double> millions_per_second;
  Histogram latency_ns;
  std::size_t commands = 0;
};

Result<Figures> MeasureEngine(const EngineArguments& arguments) {
  LOCKSTEP_ASSIGN_OR_RETURN(StandardFlow flow, ReadStandardFlow(arguments.flow));
  const EncodedEntries market =
      EncodeMarket(1'000, arguments.style.sessions ? kNewestRules : arguments.rules);
  const EncodedEntries prefill =
      EncodeFlow(flow, 0, flow.prefill, arguments.batch_bytes, arguments.style);
  Figures figures;
  figures.commands = std::min(arguments.commands, flow.records.size() - flow.prefill);
  const std::size_t end = flow.prefill + figures.commands;
  const EncodedEntries batched =
      EncodeFlow(flow, flow.prefill, end, arguments.batch_bytes, arguments.style);
  const double stamps_per_ns = StampsPerNs();
  {
    TestBed bed(market, prefill, true);
    for (std::size_t i = 0; i < batched.commands.size(); ++i) {
      bed.Apply(batched, i);
    }
    figures.tally = bed.FinishTally();
    figures.digest = bed.engine().Digest();
    const Status audit = bed.engine().Audit();
    if (!audit.ok()) {
      return std::unexpected(audit);
    }
  }
  for (int run = 0; run < arguments.runs; ++run) {
    TestBed bed(market, prefill, false);
    const double ns = static_cast<double>(TimeAll(bed, batched)) / stamps_per_ns;
    figures.millions_per_second.push_back(static_cast<double>(figures.commands) / ns * 1'000);
  }
  const EncodedEntries single = EncodeFlow(flow, flow.prefill, end, 0, arguments.style);
  const std::uint64_t stamp_cost = StampCost();
  for (int run = 0; run < arguments.latency_runs; ++run) {
    TestBed bed(market, prefill, false);
    for (std::size_t i = 0; i < single.commands.size(); ++i) {
      const std::uint64_t before = StampBefore();
      bed.Apply(single, i);
      const std::uint64_t stamps = StampAfter() - before;
      figures.latency_ns.Record(static_cast<std::int64_t>(
          static_cast<double>(stamps > stamp_cost ? stamps - stamp_cost : 0) / stamps_per_ns));
    }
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
    fmt::print(
        "{{\"bench\":\"engine\",\"flow\":\"{}\",\"commands\":{},"
        "\"trades\":{},\"volume\":{},"
        "\"notional\":{},\"tape_hash\":\"{:016x}\",\"digest\":\"{:016x}"
        "\",\"rejects\":{},"
        "\"events\":{},\"events_hash\":\"{:016x}\",\"batch_bytes\":{},"
        "\"million_commands_per_"
        "second\":{:.3f},\"runs\":[{:.3f}],"
        "\"latency_ns\":{{\"p50\":{},\"p90\":{},\"p99\":{},\"p999\":{},"
        "\"p9999\":{},\"max\":{}}}}}"
        "\n",
        arguments.flow, figures.commands, tally.trades, tally.volume, tally.notional,
        tally.tape_hash, figures.digest, tally.rejects, tally.events, tally.events_hash,
        arguments.batch_bytes, median, fmt::join(figures.millions_per_second, ","),
        latency.Percentile(50), latency.Percentile(90), latency.Percentile(99),
        latency.Percentile(99.9), latency.Percentile(99.99), latency.Max());
    return;
  }
  fmt::print("whole engine, one thread, {} commands of {}\n", figures.commands, arguments.flow);
  fmt::print("  tape        {} trades, volume {}, hash {:016x}; {} rejects\n", tally.trades,
             tally.volume, tally.tape_hash, tally.rejects);
  fmt::print(
      "  result      {} events, hash of all their bytes {:016x}; digest "
      "{:016x}\n",
      tally.events, tally.events_hash, figures.digest);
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
  command.add_option("--rules", arguments->rules, "Rules number of the log")
      ->check(CLI::Range(0U, kNewestRules));
  command.add_flag("--client-ids", arguments->style.client_ids, "Name orders by client order id");
  command.add_flag("--sessions", arguments->style.sessions,
                   "Send through durable sessions, under the newest rules");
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
