// How the engine's own functions walk through the open orders of a symbol.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>

#include "engine/engine_core.h"

namespace lockstep {

template <class Visitor>
bool MatchingEngine::Impl::ForEachWaiting(const Symbol& symbol, Visitor&& visitor) const {
  for (std::uint32_t first : {symbol.rising.first, symbol.falling.first, symbol.mark_rising.first,
                              symbol.mark_falling.first}) {
    for (std::uint32_t slot = first; slot != 0; slot = triggers_.Next(slot)) {
      if (!visitor(slot)) {
        return false;
      }
    }
  }
  if (!trails_.ForEach(symbol.TrailsOf(kBuy), scratch_, visitor) ||
      !trails_.ForEach(symbol.TrailsOf(kSell), scratch_, visitor)) {
    return false;
  }
  for (std::uint32_t first : {symbol.reached.first, symbol.pending.first, symbol.deferred.first}) {
    for (std::uint32_t slot = first; slot != 0; slot = triggers_[slot].next) {
      if (!visitor(slot)) {
        return false;
      }
    }
  }
  return true;
}

template <class Visitor>
bool MatchingEngine::Impl::ForEachResting(const Symbol& symbol, Visitor&& visitor) const {
  for (const std::uint8_t side : {kBuy, kSell}) {
    const BookHalf& half = symbol.Side(side);
    for (LevelAt level = half.best; level.slot != 0; level = book_.NextWorse(half, level)) {
      for (std::uint32_t slot = book_.Level(level.slot).first; slot != 0;
           slot = book_.orders[slot].next) {
        if (!visitor(slot)) {
          return false;
        }
      }
    }
  }
  return true;
}

template <class Visitor>
bool MatchingEngine::Impl::ForEachOpen(const Symbol& symbol, Visitor&& visitor) const {
  return ForEachResting(symbol, visitor) && ForEachWaiting(symbol, visitor);
}

template <class Visitor>
bool MatchingEngine::Impl::VisitQueues(const Symbol& symbol, Visitor&& visitor) const {
  struct Place {
    std::uint32_t slot;
    std::uint64_t highest;
  };
  constexpr std::size_t kAtOnce = 16;
  std::array<Place, kAtOnce> places{};
  std::size_t count = 0;
  const auto prefetch = [this](std::uint32_t slot) {
    const auto* const lines = reinterpret_cast<const std::byte*>(&book_.orders[slot]);
    __builtin_prefetch(lines);
    __builtin_prefetch(lines + sizeof(Order) / 2);
  };
  // Takes one order of each queue.
  const auto step = [&] {
    for (std::size_t i = 0; i < count;) {
      Place& place = places[i];
      const Order& order = book_.orders[place.slot];
      if (!visitor(place.slot, place.highest)) {
        return false;
      }
      place = {order.next, std::max(place.highest, order.id)};
      if (place.slot != 0) {
        prefetch(place.slot);
        ++i;
      } else {
        place = places[--count];
      }
    }
    return true;
  };
  for (const std::uint8_t side : {kBuy, kSell}) {
    const BookHalf& half = symbol.Side(side);
    for (LevelAt level = half.best; level.slot != 0; level = book_.NextWorse(half, level)) {
      places[count++] = {book_.Level(level.slot).first, 0};
      prefetch(places[count - 1].slot);
      while (count == kAtOnce) {
        if (!step()) {
          return false;
        }
      }
    }
  }
  while (count != 0) {
    if (!step()) {
      return false;
    }
  }
  return ForEachWaiting(symbol, [&](std::uint32_t slot) { return visitor(slot, 0); });
}

template <class Visitor>
bool MatchingEngine::Impl::ForEachList(const Symbol& symbol, Visitor&& visitor) const {
  return lists_.in_use() == 0 || ForEachOpen(symbol, [&](std::uint32_t order) {
           const std::uint32_t list = ListOf(order);
           return list == 0 || lists_[list].FirstOpen() != order || visitor(list);
         });
}

}  // namespace lockstep
