#include "node/services/exchange_pools.h"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "base/limits.h"
#include "base/logging.h"
#include "base/os/machine_memory.h"
#include "lockstep_sbe/SetPoolSizes.h"
#include "protocol/entry.h"

namespace lockstep {
namespace {

// Enough for 35,000 commands a second. Any machine that can run an exchange has this much memory.
constexpr std::uint32_t kMinRequests = 1U << 22U;
// After this time, a submitted command has been either applied or lost.
constexpr std::int64_t kResubmitIntervalNs = 2'000'000'000;
constexpr std::int64_t kRequestMemorySeconds = limits::kRequestMemoryNs / 1'000'000'000;

double InGibibytes(std::size_t bytes) { return static_cast<double>(bytes) / (1U << 30U); }

std::size_t BytesOf(const EngineLimits& settings) {
  return MatchingEngine::MemoryWhenFull(settings);
}

EngineLimits WithRequests(EngineLimits settings, std::uint32_t requests) {
  settings.max_requests = requests;
  return settings;
}

// The pool that uses the most memory, found by shrinking each pool in turn.
std::size_t LargestPool(const EngineLimits& settings) {
  std::array<std::size_t, kPools> without{};
  for (std::size_t pool = 0; pool < kPools; ++pool) {
    PoolSizes sizes = settings.Sizes();
    sizes[pool] = 1;
    EngineLimits smaller = settings;
    smaller.SetSizes(sizes);
    without[pool] = BytesOf(smaller);
  }
  return static_cast<std::size_t>(std::ranges::min_element(without) - without.begin());
}

}  // namespace

PoolSizes SizesThatFit(const EngineLimits& settings, std::int64_t memory_bytes, std::string& note) {
  const auto memory = static_cast<std::size_t>(memory_bytes);
  const std::size_t others = BytesOf(WithRequests(settings, 1));
  const auto bytes_of_requests = [&](std::uint32_t requests) {
    return BytesOf(WithRequests(settings, requests)) - others;
  };
  // The request index grows in steps, so search for a size that fits.
  std::uint32_t requests = settings.max_requests;
  while (requests > kMinRequests && bytes_of_requests(requests) > memory / 2) {
    requests = std::max(kMinRequests, requests - requests / 16);
  }
  if (requests != settings.max_requests) {
    note = fmt::format(
        "engine.max_requests = {} may take {:.1f} GiB, more than half of the {:.1f} GiB that this "
        "process may use: {} requests are remembered, enough for {} commands a second",
        settings.max_requests, InGibibytes(bytes_of_requests(settings.max_requests)),
        InGibibytes(memory), requests, requests / kRequestMemorySeconds);
  }
  const EngineLimits fitting = WithRequests(settings, requests);
  if (const std::size_t all = BytesOf(fitting); all > memory) {
    const std::size_t pool = LargestPool(fitting);
    note += fmt::format(
        "{}the pools of [engine] may take {:.1f} GiB, but this process may use {:.1f} GiB: the "
        "system would kill it before they are full. Most of it is for engine.max_{} = {}",
        note.empty() ? "" : "; ", InGibibytes(all), InGibibytes(memory), kPoolNames[pool],
        fitting.Sizes()[pool]);
  }
  return fitting.Sizes();
}

ExchangePools::ExchangePools(const EngineLimits& settings, const StateMachineDriver& driver,
                             const Clock& clock)
    : wanted_([&settings] {
        std::string note;
        const PoolSizes sizes = SizesThatFit(settings, UsableMemoryBytes(), note);
        if (!note.empty()) {
          LogWarning("memory", "{}", note);
        }
        return sizes;
      }()),
      driver_(driver),
      clock_(clock) {}

std::string ExchangePools::Describe() const {
  const PoolFills pools = driver_.pools();
  std::string text;
  for (std::size_t pool = 0; pool < kPools; ++pool) {
    text += fmt::format("{}{} {} of {}", pool == 0 ? "" : ", ", kPoolNames[pool], pools[pool].used,
                        pools[pool].size);
  }
  return text;
}

Status ExchangePools::Check() const {
  const PoolFills pools = driver_.pools();
  for (std::size_t pool = 0; pool < kPools; ++pool) {
    // Remembered requests expire by themselves.
    if (pool != static_cast<std::size_t>(Pool::kRequests) && pools[pool].used > wanted_[pool]) {
      return {StatusCode::kInvalidArgument,
              fmt::format("engine.max_{} = {} is less than the {} that the exchange holds: set it "
                          "to at least that",
                          kPoolNames[pool], wanted_[pool], pools[pool].used)};
    }
  }
  return Status::Ok();
}

void ExchangePools::Step(const std::optional<PoolSizes>& sizes, const Submit& submit) {
  const std::int64_t now_ns = clock_.MonotonicNs();
  if (!sizes || (submitted_ns_ != 0 && now_ns - submitted_ns_ < kResubmitIntervalNs)) {
    return;
  }
  const PoolFills pools = driver_.pools();
  PoolSizes next{};
  std::string changes;
  for (std::size_t pool = 0; pool < kPools; ++pool) {
    const bool leave = pool == static_cast<std::size_t>(Pool::kRequests);
    next[pool] = std::max((*sizes)[pool], leave ? 0U : pools[pool].used);
    if (next[pool] != pools[pool].size) {
      changes += fmt::format("{}{} {} (were {})", changes.empty() ? "" : ", ", kPoolNames[pool],
                             next[pool], pools[pool].size);
    }
  }
  // Every run writes the sizes at least once. Otherwise a replay might use the sizes of later
  // settings.
  if (changes.empty() && submitted_ns_ != 0) {
    return;
  }
  constexpr std::size_t kBytes = kMessageHeaderBytes + sbe::SetPoolSizes::sbeBlockLength();
  std::array<std::byte, kBytes> message{};
  auto command = Encode<sbe::SetPoolSizes>(message.data(), message.size());
  command.accounts(SizeOf(next, Pool::kAccounts)).assets(SizeOf(next, Pool::kAssets));
  command.symbols(SizeOf(next, Pool::kSymbols)).orders(SizeOf(next, Pool::kOrders));
  command.accountSymbols(SizeOf(next, Pool::kAccountSymbols));
  command.requests(SizeOf(next, Pool::kRequests)).sources(SizeOf(next, Pool::kSources));
  if (submit(message)) {
    submitted_ns_ = now_ns;
    if (!changes.empty()) {
      LogInfo("pools", "from now on {}", changes);
    }
  }
}

}  // namespace lockstep
