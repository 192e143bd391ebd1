#include "testing/simulation/coordinator.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <vector>

#include "base/time_units.h"

namespace lockstep::simulation {
namespace {

constexpr std::size_t kBatchSize = 4;  // transfers

}  // namespace

SimulatedCoordinator::SimulatedCoordinator(SimulatedCluster& a, SimulatedCluster& b,
                                           const TransferBook& transfer_book, Timeline& timeline,
                                           Planted planted)
    : a_(a), b_(b), transfer_book_(transfer_book), timeline_(timeline), planted_(planted) {
  Poll();
}

void SimulatedCoordinator::Poll() {
  Advance(a_, b_);
  Advance(b_, a_);
  timeline_.After(timeline_.Between(20 * kNsPerMs, 200 * kNsPerMs), [this] { Poll(); });
}

void SimulatedCoordinator::Advance(SimulatedCluster& source, SimulatedCluster& target) {
  const std::vector<TransferBook::Transfer> open = transfer_book_.OpenFrom(source.name());
  for (std::size_t i = 0; i < std::min(kBatchSize, open.size()); ++i) {
    const TransferBook::Transfer& transfer = open[i];
    if (transfer.state == TransferBook::State::kSent) {
      Send(target, MakeTransferIn(transfer, kAssets[transfer.asset - 1], open.front().number - 1,
                                  source.name()));
    } else if (transfer.state == TransferBook::State::kRefused ||
               planted_ == Planted::kReturnsCredited) {
      Send(source, MakeTransferBack(transfer.number, target.name()));
    } else {
      Send(source, MakeTransferDone(transfer.number, target.name()));
    }
  }
}

void SimulatedCoordinator::Send(SimulatedCluster& cluster, const Command& command) {
  const std::uint64_t copies = timeline_.OneIn(20) ? timeline_.Below(3) : 1;
  for (std::uint64_t copy = 0; copy < copies; ++copy) {
    const std::int64_t max_ns = (timeline_.OneIn(20) ? 2'000 : 5) * kNsPerMs;
    timeline_.After(timeline_.Between(kNsPerMs / 10, max_ns),
                    [&cluster, command] { cluster.Submit(command); });
  }
}

}  // namespace lockstep::simulation
