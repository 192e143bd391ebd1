#include "engine/state/countdowns.h"

#include "engine/memory/hash.h"

namespace lockstep {
std::size_t Countdowns::ArenaBytes(std::uint32_t accounts) {
  return Arena::BytesFor<Countdown>(accounts + std::size_t{1}) +
         Arena::BytesFor<std::uint32_t>(accounts + std::size_t{1});
}

Countdowns::Countdowns(Arena& arena, std::uint32_t accounts)
    : heap_(arena.Array<Countdown>(accounts + std::size_t{1})),
      places_(arena.Array<std::uint32_t>(accounts + std::size_t{1})) {}

void Countdowns::Reset() {
  count_ = 0;
  next_ns_ = INT64_MAX;
  digest_ = 0;
}

void Countdowns::Set(const Countdown& countdown) {
  std::uint32_t place = places_[countdown.account];
  if (place != 0) {
    digest_ -= DigestOf(heap_[place]);
  } else if (countdown.ends_ns != 0) {
    place = ++count_;
  } else {
    return;
  }
  Countdown moved = countdown;
  if (countdown.ends_ns != 0) {
    digest_ += DigestOf(countdown);
  } else {
    places_[countdown.account] = 0;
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

void Countdowns::Rise(std::uint32_t place, const Countdown& countdown) {
  for (; place > 1 && countdown < heap_[place / 2]; place /= 2) {
    Put(place, heap_[place / 2]);
  }
  Put(place, countdown);
}

void Countdowns::Sink(std::uint32_t place, const Countdown& countdown) {
  for (std::uint32_t below = 2 * place; below <= count_; below = 2 * place) {
    if (below < count_ && heap_[below + 1] < heap_[below]) {
      ++below;
    }
    if (!(heap_[below] < countdown)) {
      break;
    }
    Put(place, heap_[below]);
    place = below;
  }
  Put(place, countdown);
}

void Countdowns::Put(std::uint32_t place, const Countdown& countdown) {
  heap_[place] = countdown;
  places_[countdown.account] = place;
}

std::uint64_t Countdowns::DigestOf(const Countdown& countdown) {
  constexpr std::uint64_t kKind = 7;  // distinguishes this table's terms in the digest
  return Mix(countdown.account_id, static_cast<std::uint64_t>(countdown.ends_ns), kKind);
}

std::uint64_t Countdowns::FullDigest() const {
  std::uint64_t digest = 0;
  for (std::uint32_t place = 1; place <= count_; ++place) {
    digest += DigestOf(heap_[place]);
  }
  return digest;
}

}  // namespace lockstep
