#include "engine/state/deadline_heap.h"

#include "engine/memory/hash.h"

namespace lockstep {

std::size_t DeadlineHeap::ArenaBytes(std::size_t slots) {
  return Arena::BytesFor<Deadline>(slots + 1) + Arena::BytesFor<std::uint32_t>(slots + 1);
}

DeadlineHeap::DeadlineHeap(Arena& arena, std::size_t slots)
    : heap_(arena.Array<Deadline>(slots + 1)), places_(arena.Array<std::uint32_t>(slots + 1)) {}

void DeadlineHeap::Reset() {
  count_ = 0;
  next_ns_ = INT64_MAX;
  digest_ = 0;
}

void DeadlineHeap::Set(const Deadline& deadline) {
  std::uint32_t place = places_[deadline.slot];
  if (place != 0) {
    digest_ -= DigestOf(heap_[place]);
  } else if (deadline.ends_ns != 0) {
    place = ++count_;
  } else {
    return;
  }
  Deadline moved = deadline;
  if (deadline.ends_ns != 0) {
    digest_ += DigestOf(deadline);
  } else {
    places_[deadline.slot] = 0;
    moved = heap_[count_--];
  }
  if (place <= count_) {
    if (place > 1 && moved < heap_[place / 2]) {
      Rise(place, moved);
    } else {
      Sink(place, moved);
    }
  }
  next_ns_ = count_ == 0 ? INT64_MAX : heap_[1].ends_ns;
}

void DeadlineHeap::Rise(std::uint32_t place, const Deadline& deadline) {
  for (; place > 1 && deadline < heap_[place / 2]; place /= 2) {
    Put(place, heap_[place / 2]);
  }
  Put(place, deadline);
}

void DeadlineHeap::Sink(std::uint32_t place, const Deadline& deadline) {
  for (std::uint32_t below = 2 * place; below <= count_; below = 2 * place) {
    if (below < count_ && heap_[below + 1] < heap_[below]) {
      ++below;
    }
    if (!(heap_[below] < deadline)) {
      break;
    }
    Put(place, heap_[below]);
    place = below;
  }
  Put(place, deadline);
}

void DeadlineHeap::Put(std::uint32_t place, const Deadline& deadline) {
  heap_[place] = deadline;
  places_[deadline.slot] = place;
}

std::uint64_t DeadlineHeap::DigestOf(const Deadline& deadline) {
  constexpr std::uint64_t kKind = 7;  // distinguishes this table's terms in the digest
  return Mix(deadline.id, static_cast<std::uint64_t>(deadline.ends_ns),
             kKind + (std::uint64_t{deadline.symbol_id} << 8U));
}

std::uint64_t DeadlineHeap::FullDigest() const {
  std::uint64_t digest = 0;
  for (std::uint32_t place = 1; place <= count_; ++place) {
    digest += DigestOf(heap_[place]);
  }
  return digest;
}

}  // namespace lockstep
