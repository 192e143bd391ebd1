// docs/reference/matching.md §3: sequenced requests, since rules 1.
#include <algorithm>

#include "base/time_units.h"
#include "testing/model/model_engine.h"

namespace lockstep::model {
namespace {

using enum sbe::RejectReason::Value;

constexpr std::uint64_t kNumbers = 128;
constexpr std::uint64_t kResultsPerBlock = 8;
constexpr std::uint64_t kBlocks = kNumbers / kResultsPerBlock;

std::uint64_t BlockOf(std::uint64_t number) { return number % kNumbers / kResultsPerBlock; }

}  // namespace

bool ModelEngine::IsPast(std::int64_t second) const {
  return now_ns_ / kNsPerSecond - second > 120;
}

// All unknown accounts share one quota.
std::uint64_t ModelEngine::HolderOfRequest() const {
  return accounts_.contains(context_.account) ? context_.account : 0;
}

bool ModelEngine::HasCapacity(std::size_t slots) const {
  std::size_t used = requests_.size();
  const std::uint64_t holder = HolderOfRequest();
  auto held = static_cast<std::size_t>(std::ranges::count_if(
      requests_, [&](const auto& entry) { return entry.second.holder == holder; }));
  for (const auto& [key, series] : series_) {
    for (const auto& [block, holder_of_block] : series.blocks) {
      used += kResultsPerBlock;
      held += holder_of_block == holder ? kResultsPerBlock : 0;
    }
  }
  return held + slots + used <= limits_.max_requests;
}

// Frees blocks, oldest first, until one contains an unexpired result.
void ModelEngine::FreeExpiredBlocks(Series& series) const {
  const std::uint64_t newest = BlockOf(series.highest);
  for (std::uint64_t step = 1; step < kBlocks; ++step) {
    const std::uint64_t block = (newest + step) % kBlocks;
    if (!series.blocks.contains(block)) {
      continue;
    }
    const auto first = series.results.lower_bound(block * kResultsPerBlock);
    const auto end = series.results.lower_bound((block + 1) * kResultsPerBlock);
    if (!std::all_of(first, end, [this](const auto& result) {
          return IsPast(result.second.at_ns / kNsPerSecond);
        })) {
      return;
    }
    series.results.erase(first, end);
    series.blocks.erase(block);
  }
}

void ModelEngine::ApplySequenced(std::span<const std::byte> command, const SeriesKey& key) {
  if (!series_.contains(key) && !FindHolder(kResultsPerBlock, command)) {
    return ApplyWithoutSlot(command);
  }
  const std::uint64_t number = context_.request_low;
  const bool begins = !series_.contains(key);
  Series& series = series_[key];
  series.used_second = now_ns_ / kNsPerSecond;
  if (series.highest >= kNumbers && number <= series.highest - kNumbers) {
    return Reject(REQUEST_ID_TOO_OLD);
  }
  if (series.executed.contains(number)) {
    const auto first = series.results.find(number % kNumbers);
    return first == series.results.end() || IsPast(first->second.at_ns / kNsPerSecond)
               ? Reject(REQUEST_ID_TOO_OLD)
               : RespondToDuplicate(first->second, command);
  }
  if (!begins && number > series.highest &&
      number / kResultsPerBlock != series.highest / kResultsPerBlock) {
    FreeExpiredBlocks(series);
  }
  if (!series.blocks.contains(BlockOf(number))) {
    const auto holder = FindHolder(kResultsPerBlock, command);
    if (!holder) {
      return ApplyWithoutSlot(command);
    }
    series.blocks[BlockOf(number)] = *holder;
  }
  series.highest = std::max(series.highest, number);
  series.executed.insert(number);
  series.results[number % kNumbers] = Execute(command);
}

}  // namespace lockstep::model
