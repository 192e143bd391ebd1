#include "sequencer/aeron/ingress_gate.h"

#include <time.h>

#include <algorithm>
#include <cstdlib>
#include <ctime>

#include "protocol/commands.h"
#include "protocol/entry.h"
#include "protocol/sessions.h"
#include "protocol/shape.h"

namespace lockstep {
namespace {

AtFence FenceOf(std::span<const std::byte> command) {
  return command.size() < kMessageHeaderBytes
             ? AtFence::kPasses
             : RowOf(ReadMessageHeader(command).template_id).at_fence;
}

bool HasHeldCommand(std::span<const std::byte> entry) {
  EntryReader reader(entry);
  for (auto command = reader.Next(); !command.empty(); command = reader.Next()) {
    AtFence fence = FenceOf(command);
    if (fence == AtFence::kAsItsPayload &&
        CheckShape(command, kCommandShapesById) == ShapeError::kNone) {
      const SessionStep step = DecodeSessionStep(command);
      fence = step.kind == StepKind::EXECUTE ? FenceOf(step.payload) : AtFence::kPasses;
    }
    if (fence == AtFence::kHeld) {
      return true;
    }
  }
  return false;
}

}  // namespace

std::int64_t IngressGate::NowNs() {
  timespec now{};
  clock_gettime(CLOCK_BOOTTIME, &now);
  return now.tv_sec * kNsPerSecond + now.tv_nsec;
}

void IngressGate::OnStandbyAsked(std::int64_t sent_ns, bool has_responded) {
  asked_ns_.store(std::max(asked_ns_.load(), sent_ns));
  if (has_responded) {
    responded_ns_.store(std::max(responded_ns_.load(), sent_ns));
  }
}

std::optional<IngressGate::LastBatch> IngressGate::last_batch() const {
  const std::int64_t term = fenced_term_.load();
  const std::uint64_t sequence = appended_batch_.load();
  if (term < 0 || term != fenced_term_.load()) {
    return std::nullopt;
  }
  return LastBatch{.term = term, .sequence = sequence};
}

bool IngressGate::Admits(std::span<const std::byte> entry, std::int64_t now_ns) {
  // The response that ends a hold may also close the gate, so the order of these checks matters.
  return !(HasHeldCommand(entry) && HoldsOrder(now_ns)) && IsOpen(now_ns);
}

bool IngressGate::HoldsOrder(std::int64_t now_ns) {
  const std::int64_t responded_ns = responded_ns_.load();
  if (responded_ns != 0 && now_ns - order_ns_ > kQuietNs &&
      std::abs(order_ns_ - responded_ns) < kTogetherNs) {
    held_ns_ = held_ns_ == 0 ? now_ns : held_ns_;
    if (asked_ns_.load() < held_ns_ && now_ns - held_ns_ < kMaxHoldNs) {
      return true;
    }
  }
  order_ns_ = now_ns;
  held_ns_ = 0;
  return false;
}

void IngressGate::OnAppended(std::span<const std::byte> entry) {
  appended_batch_.store(EntryReader(entry).Header().batchSequence(), std::memory_order_release);
}

void IngressGate::OnDutyCycle(bool leads, std::int64_t term) {
  if (is_fenced_.load()) {
    fenced_term_.store(leads ? term : -1);
  }
  if (!leads) {
    // Before the node leads again, its earlier batches are either applied or lost.
    appended_batch_.store(0, std::memory_order_release);
  }
}

}  // namespace lockstep
