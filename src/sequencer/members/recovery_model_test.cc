// Searches all behaviours of a small cluster whose members forget, with the real FindVoteFloor.
//
// Elections, replication and commits are single steps here; election_model_test.cc has their
// messages. A member forgets any tail of its log and its votes, at any moment, and hears of any
// subset of the others. The one limit: it is never the last member that has an acknowledged entry.

#include <gtest/gtest.h>

#include <algorithm>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <set>
#include <vector>

#include "sequencer/members/recovery_rule.h"

namespace lockstep {
namespace {

enum class Doubters : std::uint8_t { kFollowTheRule, kVoteAtOnce, kIgnoreTheirFloor };

struct ModelSize {
  std::size_t members = 3;
  std::int64_t terms = 3;
  std::size_t entries = 2;
  int losses = 2;
};

// The term of each entry.
using ModelLog = std::vector<std::int64_t>;

struct ModelMember {
  ModelLog log;
  std::int64_t newest_term = -1;
  bool leads = false;
  bool is_in_doubt = false;
  bool has_floor = false;
  LastEntry floor;

  [[nodiscard]] LogState state() const {
    return {.end = {.term = log.empty() ? -1 : log.back(), .position = std::ssize(log)},
            .newest_term = newest_term};
  }
  [[nodiscard]] bool takes_part() const { return !is_in_doubt || has_floor; }
  auto operator<=>(const ModelMember&) const = default;
};

struct ModelState {
  std::vector<ModelMember> members;
  ModelLog acknowledged;
  int losses = 0;

  auto operator<=>(const ModelState&) const = default;
};

bool BeginsWith(const ModelLog& log, const ModelLog& start) {
  return std::ranges::mismatch(start, log).in1 == start.end();
}

class RecoverySearch {
 public:
  RecoverySearch(const ModelSize& size, Doubters doubters) : size_(size), doubters_(doubters) {
    Add({.members = std::vector<ModelMember>(size.members), .acknowledged = {}});
  }

  // Whether a leader can be elected that lacks an acknowledged entry.
  bool FindsLoss() {
    while (!to_do_.empty() && !is_lost_) {
      const ModelState state = std::move(to_do_.back());
      to_do_.pop_back();
      for (std::size_t who = 0; who < size_.members; ++who) {
        Lead(state, who);
        Forget(state, who);
        for (unsigned others = 0; others < 1U << size_.members; ++others) {
          if (!Has(others, who)) {
            Elect(state, who, others);
            Recover(state, who, others);
          }
        }
      }
    }
    return is_lost_;
  }
  [[nodiscard]] std::size_t states() const { return seen_.size(); }

 private:
  static bool Has(unsigned set, std::size_t member) { return (set >> member & 1U) != 0; }

  // Members have no names, so one order of them stands for all.
  void Add(ModelState state) {
    std::ranges::sort(state.members);
    if (seen_.insert(state).second) {
      to_do_.push_back(std::move(state));
    }
  }

  void Elect(const ModelState& state, std::size_t candidate, unsigned voters) {
    if (static_cast<std::size_t>(std::popcount(voters)) < size_.members / 2) {
      return;
    }
    ModelState next = state;
    const LastEntry end = state.members[candidate].state().end;
    std::int64_t term = 0;
    for (std::size_t who = 0; who < size_.members; ++who) {
      const ModelMember& voter = state.members[who];
      if (who != candidate && !Has(voters, who)) {
        continue;
      }
      if (!voter.takes_part() || voter.state().end > end || voter.floor > end) {
        return;
      }
      term = std::max(term, voter.newest_term + 1);
    }
    for (std::size_t who = 0; who < size_.members; ++who) {
      if (who == candidate || Has(voters, who)) {
        next.members[who].newest_term = term;
        next.members[who].leads = who == candidate;
      }
    }
    // A voter that has forgotten may elect a leader of a term that is over. It finds no followers.
    const bool is_newest = std::ranges::all_of(
        state.members, [term](const ModelMember& member) { return member.newest_term < term; });
    is_lost_ =
        is_lost_ || (is_newest && !BeginsWith(state.members[candidate].log, state.acknowledged));
    if (term < size_.terms) {
      Add(next);
    }
  }

  void Lead(const ModelState& state, std::size_t who) {
    const ModelMember& leader = state.members[who];
    if (!leader.leads) {
      return;
    }
    if (leader.log.size() < size_.entries) {
      ModelState next = state;
      next.members[who].log.push_back(leader.newest_term);
      Add(next);
    }
    std::size_t copies = 0;
    for (std::size_t other = 0; other < size_.members; ++other) {
      const ModelMember& follower = state.members[other];
      if (!follower.takes_part() || follower.newest_term > leader.newest_term) {
        continue;
      }
      copies += follower.log == leader.log && follower.newest_term == leader.newest_term ? 1U : 0U;
      ModelState next = state;
      next.members[other] = {
          .log = leader.log, .newest_term = leader.newest_term, .leads = other == who, .floor = {}};
      Add(next);
    }
    if (copies > size_.members / 2 && leader.state().end.term == leader.newest_term &&
        !BeginsWith(state.acknowledged, leader.log)) {
      is_lost_ = is_lost_ || !BeginsWith(leader.log, state.acknowledged);
      ModelState next = state;
      next.acknowledged = leader.log;
      Add(next);
    }
  }

  void Forget(const ModelState& state, std::size_t who) {
    for (std::size_t kept = 0; state.losses < size_.losses && kept <= state.members[who].log.size();
         ++kept) {
      ModelState next = state;
      ModelMember& member = next.members[who];
      member.log.resize(kept);
      member = {.log = member.log,
                .newest_term = member.state().end.term,
                .is_in_doubt = doubters_ != Doubters::kVoteAtOnce,
                .floor = {}};
      ++next.losses;
      if (std::ranges::any_of(next.members, [&](const ModelMember& any) {
            return BeginsWith(any.log, state.acknowledged);
          })) {
        Add(next);
      }
    }
  }

  void Recover(const ModelState& state, std::size_t who, unsigned heard) {
    if (!state.members[who].is_in_doubt || state.members[who].leads) {
      return;
    }
    std::vector<NodeStatus> others;
    std::vector<std::int32_t> ids;
    for (std::size_t other = 0; other < size_.members; ++other) {
      if (other != who) {
        ids.push_back(static_cast<std::int32_t>(other));
      }
      if (Has(heard, other)) {
        NodeStatus& status = others.emplace_back();
        status.member = ids.back();
        status.knows_recovery = true;
        status.log = state.members[other].state();
        status.log_doubt = state.members[other].is_in_doubt ? "forgot" : "";
      }
    }
    if (const auto floor = FindVoteFloor({.log = state.members[who].state()}, others, ids).floor) {
      ModelState next = state;
      ModelMember& member = next.members[who];
      member.has_floor = true;
      if (doubters_ == Doubters::kFollowTheRule) {
        member.floor = floor->end;
        member.newest_term = floor->newest_term;
      }
      Add(next);
    }
  }

  const ModelSize size_;
  const Doubters doubters_;
  std::set<ModelState> seen_;
  std::vector<ModelState> to_do_;
  bool is_lost_ = false;
};

TEST(RecoveryModel, NoAcknowledgedEntryIsLost) {
  for (const ModelSize& size :
       {ModelSize(), ModelSize{.members = 5, .terms = 2, .entries = 1, .losses = 2}}) {
    RecoverySearch search(size, Doubters::kFollowTheRule);
    EXPECT_FALSE(search.FindsLoss()) << size.members << " members";
    EXPECT_GT(search.states(), 1'000U);
  }
}

TEST(RecoveryModel, BothTheWaitAndTheFloorAreNecessary) {
  EXPECT_TRUE(RecoverySearch({}, Doubters::kVoteAtOnce).FindsLoss());
  EXPECT_TRUE(RecoverySearch({}, Doubters::kIgnoreTheirFloor).FindsLoss());
}

}  // namespace
}  // namespace lockstep
