// How much the pools may hold: the sizes that the log names, and the move into larger pools.
#include "engine/config/pool_sizes.h"

#include <algorithm>
#include <cstring>
#include <memory>

#include "base/assert.h"
#include "base/os/large_buffer.h"
#include "engine/engine_core.h"
#include "engine/perpetual/perpetual_markets.h"

namespace lockstep {
namespace {

// The defaults of the programs that wrote logs without sizes.
constexpr PoolSizes kDefaultsOfUnnamed = {65'536, 64, 256, 1U << 21U, 1U << 18U, 1U << 22U, 1'024};

// Counts the bytes of a snapshot, or stores them once KeepIn has given it room.
class MemorySnapshot final : public SnapshotWriter, public SnapshotReader {
 public:
  bool Write(std::span<const std::byte> bytes) override {
    if (room_ != nullptr) {
      std::memcpy(room_ + written_, bytes.data(), bytes.size());
    }
    written_ += bytes.size();
    return true;
  }
  Status Read(std::span<std::byte> bytes) override {
    LOCKSTEP_ASSERT(bytes.size() <= written_ - read_);
    std::memcpy(bytes.data(), room_ + read_, bytes.size());
    read_ += bytes.size();
    return Status::Ok();
  }
  void KeepIn(std::byte* room) {
    room_ = room;
    written_ = 0;
  }
  [[nodiscard]] std::size_t written() const { return written_; }

 private:
  std::byte* room_ = nullptr;
  std::size_t written_ = 0;
  std::size_t read_ = 0;
};

}  // namespace

PoolSizes EngineLimits::Sizes() const {
  return {max_accounts,        max_assets,   max_symbols, max_orders,
          max_account_symbols, max_requests, max_sources};
}

void EngineLimits::SetSizes(const PoolSizes& sizes) {
  max_accounts = SizeOf(sizes, Pool::kAccounts);
  max_assets = SizeOf(sizes, Pool::kAssets);
  max_symbols = SizeOf(sizes, Pool::kSymbols);
  max_orders = SizeOf(sizes, Pool::kOrders);
  max_account_symbols = SizeOf(sizes, Pool::kAccountSymbols);
  max_requests = SizeOf(sizes, Pool::kRequests);
  max_sources = SizeOf(sizes, Pool::kSources);
}

// A setting that equals today's default may not have been chosen: files with all defaults are often
// copied.
PoolSizes SizesOfUnnamed(const EngineLimits& engine_limits) {
  const PoolSizes defaults = EngineLimits().Sizes();
  PoolSizes sizes = engine_limits.Sizes();
  for (std::size_t i = 0; i < kPools; ++i) {
    sizes[i] = sizes[i] == defaults[i] ? kDefaultsOfUnnamed[i] : sizes[i];
  }
  return sizes;
}

RejectReason MatchingEngine::Impl::SetPoolSizes(std::span<const std::byte> command) {
  const auto codec = Decode<sbe::SetPoolSizes>(command);
  const PoolSizes named = {codec.accounts(), codec.assets(),         codec.symbols(),
                           codec.orders(),   codec.accountSymbols(), codec.requests(),
                           codec.sources()};
  PoolFills fills{};
  ReadPools(fills);
  // Remembered requests expire, so they do not limit the new size.
  fills[static_cast<std::size_t>(Pool::kRequests)].used = 0;
  PoolSizes sizes = has_new_sizes_ ? new_sizes_ : sizes_;
  for (std::size_t i = 0; i < kPools; ++i) {
    sizes[i] = named[i] == 0 ? sizes[i] : named[i];
    if (sizes[i] > kLargestPools[i] || sizes[i] < fills[i].used) {
      return RejectReason::INVALID_DEFINITION;
    }
  }
  new_sizes_ = sizes;
  has_new_sizes_ = true;
  return RejectReason::NONE;
}

void MatchingEngine::Impl::TakeNewSizes() {
  sizes_ = new_sizes_;
  has_new_sizes_ = false;
  log_names_sizes_ = true;
  is_outgrown_ = LargerOf(sizes_, limits_.Sizes()) != limits_.Sizes();
  if (contracts_ != nullptr) {
    contracts_->TakeSizes();
  }
}

void MatchingEngine::Impl::ReadPools(PoolFills& pools) const {
  static_assert(kPools < std::tuple_size_v<PoolFills>);
  const std::uint32_t used[] = {account_count_,
                                asset_count_,
                                std::max(symbol_count_, moves_.count()),
                                book_.orders.in_use(),
                                account_symbols_.in_use(),
                                static_cast<std::uint32_t>(request_places_.used()),
                                source_count_};
  for (std::size_t i = 0; i < kPools; ++i) {
    pools[i] = {.used = used[i], .size = sizes_[i]};
  }
  pools[kPools] = {.used = book_.far_count(), .size = SizeOf(Pool::kOrders)};
}

std::size_t MatchingEngine::MemoryWhenFull(const EngineLimits& engine_limits) {
  return Impl::ArenaBytes(engine_limits);
}

std::size_t MatchingEngine::MemoryOfContracts(const EngineLimits& engine_limits) {
  return Impl::ContractsBytes(engine_limits);
}

void MatchingEngine::ReadPools(PoolFills& pools) const { impl_->ReadPools(pools); }

// Happens only when the log names larger sizes than the settings, for example when it was written
// with larger settings.
void MatchingEngine::Grow() {
  MemorySnapshot state;
  [[maybe_unused]] const bool counted = impl_->WriteSnapshot(state);
  const LargeBuffer room = MakeLargeBuffer(state.written());
  state.KeepIn(room.get());
  [[maybe_unused]] const bool kept = impl_->WriteSnapshot(state);
  EngineLimits larger = impl_->engine_limits();
  larger.SetSizes(LargerOf(larger.Sizes(), impl_->sizes()));
  impl_ = std::make_unique<Impl>(larger, sink_);
  SnapshotHeader header{};
  Status moved = ReadSnapshotHeader(state, UINT32_MAX, header);
  moved = moved.ok() ? impl_->LoadState(header, state) : moved;
  LOCKSTEP_ASSERT(moved.ok());
}

Status MatchingEngine::LoadSnapshot(SnapshotReader& reader) {
  SnapshotHeader header{};
  if (Status status = ReadSnapshotHeader(reader, settings_.newest_rules, header); !status.ok()) {
    return status;
  }
  EngineLimits larger = settings_;
  larger.SetSizes(LargerOf(larger.Sizes(), header.NeededSizes()));
  if (larger.Sizes() != impl_->engine_limits().Sizes()) {
    impl_ = std::make_unique<Impl>(larger, sink_);
  }
  Status status = impl_->LoadState(header, reader);
  if (status.ok()) {
    impl_->WriteImage();
  }
  return status;
}

}  // namespace lockstep
