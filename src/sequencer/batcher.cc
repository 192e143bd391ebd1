#include "sequencer/batcher.h"

#include <algorithm>
#include <utility>

#include "base/assert.h"
#include "lockstep_sbe/Tick.h"
#include "protocol/rules.h"

namespace lockstep {
namespace {

constexpr std::size_t kTickBytes = kMessageHeaderBytes + sbe::Tick::sbeBlockLength();

}  // namespace

Batcher::Batcher(const BatcherOptions& options, IngressRing& ring, Sequencer& sequencer,
                 const StateMachineDriver& driver, const Clock& clock)
    : options_(options),
      ring_(ring),
      sequencer_(sequencer),
      driver_(driver),
      clock_(clock),
      buffer_{},
      builder_(buffer_.data(), options.batch_limit_bytes) {
  LOCKSTEP_ASSERT(options.batch_limit_bytes >= limits::kMinBatchBytes &&
                  options.batch_limit_bytes <= limits::kMaxBatchBytes);
}

std::int64_t Batcher::TickDueInNs() const {
  const bool leads = options_.leadership == nullptr ||
                     options_.leadership->ingress_epoch() != Leadership::kNoIngressEpoch;
  if (!leads || pending_has_tick_ || driver_.own_batch_applied() < tick_batch_) {
    return INT64_MAX;
  }
  const bool is_held = ContinuesWork() && reader_pace_.HoldsTick(driver_.time_ns());
  const std::int64_t deadline_ns = is_held ? INT64_MAX : driver_.next_deadline_ns();
  const std::int64_t by_deadline_ns =
      deadline_ns == INT64_MAX ? INT64_MAX : deadline_ns - clock_.WallNs();
  if (options_.tick_interval_ns == 0) {
    return by_deadline_ns;
  }
  return std::min(by_deadline_ns, next_regular_tick_ns_ - clock_.MonotonicNs());
}

bool Batcher::AddTick() {
  if (TickDueInNs() > 0) {
    return false;
  }
  std::array<std::byte, kTickBytes> message{};
  auto tick = Encode<sbe::Tick>(message.data(), message.size());
  tick.header().originNode(options_.origin_node).gatewayReceivedNs(clock_.WallNs());
  const bool added = builder_.Add(message);
  LOCKSTEP_ASSERT(added);
  next_regular_tick_ns_ = clock_.MonotonicNs() + options_.tick_interval_ns;
  return true;
}

void Batcher::DropWaiting() {
  is_paced_ = false;
  pace_.ClearLimit();
  std::size_t dropped = pending_commands_;
  pending_ = {};
  pending_commands_ = 0;
  pending_has_tick_ = false;
  // Do not wait for a dropped Tick.
  tick_batch_ = 0;
  while (!ring_.Empty()) {
    dropped += ring_.Read([](std::span<const std::byte> /*command*/) { return true; },
                          options_.batch_limit_bytes);
  }
  commands_dropped_.fetch_add(dropped, std::memory_order_relaxed);
}

std::size_t Batcher::AllowedCommands() {
  waits_for_readers_ = reader_pace_.HoldsCommands(ContinuesWork());
  if (waits_for_readers_) {
    return 0;
  }
  return options_.history ? pace_.Allowed(options_.history(), clock_.MonotonicNs()) : SIZE_MAX;
}

void Batcher::BuildEntry() {
  is_paced_ = false;
  const std::uint64_t epoch =
      options_.leadership == nullptr ? 0 : options_.leadership->ingress_epoch();
  if (ring_.Empty() && TickDueInNs() > 0 && epoch == opened_epoch_) {
    return;
  }
  const bool is_large = driver_.rules() >= kRulesOfLargeEntries;
  builder_ = EntryBuilder(buffer_.data(), is_large ? buffer_.size() : options_.batch_limit_bytes);
  builder_.Begin(options_.origin_node, options_.boot_id, batch_sequence_ + 1, epoch);
  if (std::exchange(opened_epoch_, epoch) != epoch && options_.open_epoch) [[unlikely]] {
    options_.open_epoch(epoch, builder_);
  }
  pending_has_tick_ = AddTick();
  const std::size_t allowed = AllowedCommands();
  const std::size_t taken = ring_.Read(
      [this](std::span<const std::byte> command) {
        LOCKSTEP_ASSERT(command.size() <= limits::kMaxCommandBytes);
        return builder_.Add(command);
      },
      std::min(allowed, options_.batch_limit_bytes));
  pace_.RecordTaken(taken);
  is_paced_ = taken == allowed && !ring_.Empty();
  if (builder_.count() == 0) {
    return;
  }
  ++batch_sequence_;
  pending_commands_ = builder_.count();
  pending_ = builder_.Finish();
  if (pending_has_tick_ && options_.leadership != nullptr) {
    options_.leadership->ExpectLease(batch_sequence_, clock_.MonotonicNs() + options_.lease_ns);
  }
}

bool Batcher::AppendPending() {
  const auto position = sequencer_.Append(pending_);
  if (!position) {
    times_refused_.fetch_add(1, std::memory_order_relaxed);
    return false;
  }
  if (options_.leadership != nullptr) {
    options_.leadership->OnOwnBatchAppended(batch_sequence_);
  }
  if (pending_has_tick_) {
    tick_batch_ = batch_sequence_;
    pending_has_tick_ = false;
  }
  pending_ = {};
  commands_appended_.fetch_add(std::exchange(pending_commands_, 0), std::memory_order_relaxed);
  entries_appended_.fetch_add(1, std::memory_order_relaxed);
  return true;
}

std::size_t Batcher::AppendWaiting(std::size_t entry_limit) {
  if (Drops()) {
    DropWaiting();
    return 0;
  }
  std::size_t appended = 0;
  while (appended < entry_limit) {
    if (pending_.empty()) {
      BuildEntry();
    }
    if (pending_.empty() || !AppendPending()) {
      break;
    }
    ++appended;
  }
  return appended;
}

}  // namespace lockstep
