// The scopes that the next looks for liquidations must visit besides those whose alarm a mark
// reaches: they have changed, or a price close to liquidation is not enough to watch them.
//
// A scope is what is liquidated together: one isolated holding, or all cross holdings of an account.
//
// Shape: three lists through one array, by the number of the scope. A scope is in one list at most.
// Cost: constant.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>

#include "engine/memory/arena.h"

namespace lockstep {

class MarginGroupQueue {
 public:
  // Snapshots contain these numbers.
  enum class List : std::uint8_t {
    kLater = 0,   // for the next second
    kNow = 1,     // for this second
    kForced = 2,  // they need a forced order, after the funds have recovered their deficits
  };
  static constexpr std::array kLists = {List::kNow, List::kLater, List::kForced};

  // Scopes have numbers from 0 to max_margin_groups - 1.
  static std::size_t ArenaBytes(std::size_t max_margin_groups) {
    return Arena::BytesFor<Links>(max_margin_groups + kFirst);
  }
  MarginGroupQueue(Arena& arena, std::size_t max_margin_groups)
      : links_(arena.Array<Links>(max_margin_groups + kFirst)) {
    Reset();
  }

  // The scope waits for the next second, unless it is in a list already.
  void Add(std::uint32_t scope) {
    if (!Has(scope)) {
      Append(List::kLater, scope);
    }
  }
  // Puts the scope at the end of this list, wherever it was.
  void MoveTo(List list, std::uint32_t scope) {
    Remove(scope);
    Append(list, scope);
  }
  // Does nothing if the scope is in no list.
  void Remove(std::uint32_t scope);
  [[nodiscard]] bool Has(std::uint32_t scope) const { return links_[scope + kFirst].next != 0; }

  // All scopes are for this second now: first those that already were, then kForced, then kLater.
  void BeginSecond();

  // Calls visit(scope) for the scopes of a list, in order, until it returns false.
  template <class Visit>
  void ForEach(List list, Visit&& visit) const {
    for (std::uint32_t at = links_[HeadOf(list)].next; at != HeadOf(list); at = links_[at].next) {
      if (!visit(at - kFirst)) {
        return;
      }
    }
  }
  [[nodiscard]] bool IsEmpty(List list) const { return links_[HeadOf(list)].next == HeadOf(list); }
  // Requires a list that is not empty.
  [[nodiscard]] std::uint32_t First(List list) const { return links_[HeadOf(list)].next - kFirst; }

  // Removes all scopes. Cost: their number.
  void Clear();
  // Makes all lists empty. Requires that the arena has been cleared.
  void Reset() {
    for (const List list : kLists) {
      links_[HeadOf(list)] = {HeadOf(list), HeadOf(list)};
    }
  }

 private:
  struct Links {
    std::uint32_t previous;
    std::uint32_t next;  // 0: in no list
  };
  // The lists are circles, which begin and end with their heads.
  static constexpr std::uint32_t HeadOf(List list) { return static_cast<std::uint32_t>(list) + 1; }
  static constexpr std::uint32_t kFirst = kLists.size() + 1;

  void Append(List list, std::uint32_t scope);
  void MoveAllToNow(List list);

  Links* links_;
};

}  // namespace lockstep
