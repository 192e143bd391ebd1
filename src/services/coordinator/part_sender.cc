#include "services/coordinator/part_sender.h"

#include <algorithm>
#include <cstdint>
#include <string>

#include "base/hex.h"
#include "protocol/symbol_parts.h"

namespace lockstep {
namespace {

// A node accepts bodies of up to 64 KiB.
constexpr std::size_t kMaxPartsText = 63'000;
constexpr std::size_t kMaxHexParts = 150;

// Whether this is a whole row, or the last piece of one.
bool EndsRow(const SymbolPartBytes& part) {
  return KindOfPart(part) != MigratedHistory::kKind || PartAs<MigratedHistory>(part).is_last != 0;
}

// The pieces of a row must stay together.
std::span<const SymbolPartBytes> WholeRows(std::span<const SymbolPartBytes> parts,
                                           std::size_t max_count) {
  std::size_t count = std::min(max_count, parts.size());
  while (count > 1 && !EndsRow(parts[count - 1])) {
    --count;
  }
  return parts.first(count);
}

}  // namespace

void PartSender::Add(std::span<const SymbolPartBytes> parts) {
  unsent_.insert(unsent_.end(), parts.begin(), parts.end());
}

void PartSender::AwaitRoom(Next next) {
  awaiting_room_.push_back(std::move(next));
  Continue();
}

void PartSender::Flush(Next next) {
  on_flushed_ = std::move(next);
  Continue();
}

void PartSender::OnResponse() {
  is_in_flight_ = false;
  Continue();
}

void PartSender::Stop() {
  is_stopped_ = true;
  awaiting_room_.clear();
  on_flushed_ = nullptr;
}

std::size_t PartSender::MaxParts() const { return packs_ ? kMaxPackedParts : kMaxHexParts; }

void PartSender::Continue() {
  if (is_stopped_) {
    return Stop();
  }
  if (!is_in_flight_ && unsent_.size() >= (on_flushed_ ? 1 : MaxParts())) {
    is_in_flight_ = true;
    post_(TakeRequest());
  }
  while (!awaiting_room_.empty() && unsent_.size() < 2 * MaxParts()) {
    const Next next = std::move(awaiting_room_.back());
    awaiting_room_.pop_back();
    next();
  }
  if (on_flushed_ && !is_in_flight_ && unsent_.empty()) {
    std::exchange(on_flushed_, nullptr)();
  }
}

RestParameters PartSender::TakeRequest() {
  std::span<const SymbolPartBytes> parts = WholeRows(unsent_, MaxParts());
  RestParameters parameters;
  if (packs_) {
    std::string text = PackParts(parts);
    while (text.size() > kMaxPartsText) {
      parts = WholeRows(parts, parts.size() * (kMaxPartsText - 2'000) / text.size());
      text = PackParts(parts);
    }
    parameters.Add("count", std::uint64_t{parts.size()}).Add("packed", text);
  } else {
    parameters.Add("list", HexEncode(std::as_bytes(parts)));
  }
  unsent_.erase(unsent_.begin(), unsent_.begin() + std::ssize(parts));
  return parameters;
}

}  // namespace lockstep
