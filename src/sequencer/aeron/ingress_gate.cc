#include "sequencer/aeron/ingress_gate.h"

#include <time.h>

#include <algorithm>
#include <cstdlib>
#include <ctime>

#include "lockstep_sbe/CancelReplace.h"
#include "lockstep_sbe/NewOrder.h"
#include "lockstep_sbe/PlaceOrderList.h"
#include "lockstep_sbe/ReplaceOrder.h"
#include "protocol/entry.h"

namespace lockstep {
namespace {

// Ticks, prices and cancels on disconnect go on at a site that is cut off, so they do not count.
bool PlacesOrder(std::span<const std::byte> entry) {
  EntryReader reader(entry);
  for (auto command = reader.Next(); command.size() >= kMessageHeaderBytes;
       command = reader.Next()) {
    const std::uint16_t id = ReadMessageHeader(command).template_id;
    if (id == sbe::NewOrder::sbeTemplateId() || id == sbe::ReplaceOrder::sbeTemplateId() ||
        id == sbe::CancelReplace::sbeTemplateId() || id == sbe::PlaceOrderList::sbeTemplateId()) {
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
  return !(PlacesOrder(entry) && HoldsOrder(now_ns)) && IsOpen(now_ns);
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
