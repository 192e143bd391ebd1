// Model-checks a small cluster whose members lose data, using the real FindVoteFloor.
//
// Elections, replication and commits are single steps here; election_model_test.cc models their
// messages. At any moment a member may lose its votes and any tail of its log, and hear from any
// subset of the others. The only limit: the last copy of an acknowledged entry is never lost.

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

enum class DoubtPolicy : std::uint8_t { kFollowTheRule, kVoteImmediately, kIgnoreTheFloor };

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
  RecoverySearch(const ModelSize& size, DoubtPolicy policy) : size_(size), policy_(policy) {
    Add({.members = std::vector<ModelMember>(size.members), .acknowledged = {}});
  }

  // Whether a leader can be elected that lacks an acknowledged entry.
  bool FindsLoss() {
    while (!pending_.empty() && !is_lost_) {
      const ModelState state = std::move(pending_.back());
      pending_.pop_back();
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

  // Members are interchangeable, so one ordering represents all permutations.
  void Add(ModelState state) {
    std::ranges::sort(state.members);
    if (seen_.insert(state).second) {
      pending_.push_back(std::move(state));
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
    // A voter that has lost data may elect a leader for a past term. That leader finds no
    // followers.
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
                .is_in_doubt = policy_ != DoubtPolicy::kVoteImmediately,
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
      if (policy_ == DoubtPolicy::kFollowTheRule) {
        member.floor = floor->end;
        member.newest_term = floor->newest_term;
      }
      Add(next);
    }
  }

  const ModelSize size_;
  const DoubtPolicy policy_;
  std::set<ModelState> seen_;
  std::vector<ModelState> pending_;
  bool is_lost_ = false;
};

TEST(RecoveryModel, NoAcknowledgedEntryIsLost) {
  for (const ModelSize& size :
       {ModelSize(), ModelSize{.members = 5, .terms = 2, .entries = 1, .losses = 2}}) {
    RecoverySearch search(size, DoubtPolicy::kFollowTheRule);
    EXPECT_FALSE(search.FindsLoss()) << size.members << " members";
    EXPECT_GT(search.states(), 1'000U);
  }
}

TEST(RecoveryModel, BothTheWaitAndTheFloorAreNecessary) {
  EXPECT_TRUE(RecoverySearch({}, DoubtPolicy::kVoteImmediately).FindsLoss());
  EXPECT_TRUE(RecoverySearch({}, DoubtPolicy::kIgnoreTheFloor).FindsLoss());
}

}  // namespace
}  // namespace lockstep
