// Finds the changes that a gateway has and the Auth service's store lacks.
//
// Cost: about 300 bytes for each key and account on either side, while the object lives.
// Threads: one.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "auth/feed/key_change.h"

namespace lockstep {

class LostChanges {
 public:
  // Each takes its side's changes in the order of the feed.
  void AddKnown(const KeyChange& change) { Add(known_, change); }
  void AddStored(const KeyChange& change) { Add(stored_, change); }

  // Accounts come first, then their owners, then the users' standings, then the keys.
  [[nodiscard]] std::vector<KeyChange> Find() const;

 private:
  using BySubject = std::map<std::string, KeyChange>;

  static void Add(BySubject& side, const KeyChange& change);
  // Whether the gateway learned this id from a restored store that issued it a second time. The
  // second user's keys must not be copied into the store that knows the id's first use.
  [[nodiscard]] bool IsReissued(std::uint64_t account) const;

  BySubject known_;
  BySubject stored_;
};

}  // namespace lockstep
