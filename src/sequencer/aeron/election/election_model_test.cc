// Model-checks a small cluster for lost entries: Aeron's election with the first two rules of
// RaftRules.java. There are three members, which may stall at any moment; messages arrive late and
// in any order. If either rule is missing, the search finds a run that loses an acknowledged entry.

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <functional>
#include <string_view>
#include <type_traits>
#include <unordered_set>
#include <vector>

namespace lockstep {
namespace {

constexpr std::uint8_t kMembers = 3;
constexpr std::uint8_t kMessages = 2;  // max messages in flight

struct Rules {
  bool votes = true;
  bool positions = true;
  std::uint8_t terms = 2;
  std::uint8_t entries = 2;
};

// The term of each entry.
struct Log {
  std::array<std::uint8_t, 3> terms{};
  std::uint8_t length = 0;

  [[nodiscard]] std::uint8_t last_term() const { return length == 0 ? 0 : terms[length - 1U]; }
  void Append(std::uint8_t term) { terms[length++] = term; }
  void Cut(std::uint8_t new_length) {
    std::fill(terms.begin() + new_length, terms.end(), std::uint8_t{0});
    length = new_length;
  }
  [[nodiscard]] std::uint8_t InCommonWith(const Log& other) const {
    std::uint8_t common = 0;
    while (common < std::min(length, other.length) && terms[common] == other.terms[common]) {
      ++common;
    }
    return common;
  }
  [[nodiscard]] bool BeginsWith(const Log& other) const {
    return InCommonWith(other) == other.length;
  }
};

enum class Mode : std::uint8_t { kCanvass, kCandidate, kVoter, kFollower, kLeader };

// What a leader knows of another member's log.
struct Position {
  std::uint8_t term = 0;
  std::uint8_t length = 0;

  auto operator<=>(const Position&) const = default;
};

struct Member {
  Log log;
  std::uint8_t newest_term = 0;  // the newest term in which it was a candidate or voted
  std::uint8_t oldest_term = 0;  // RaftRules.oldestTerm
  Mode mode = Mode::kCanvass;
  std::uint8_t leader = 0;
  std::uint8_t votes = 0;  // one bit for each member
  std::array<Position, kMembers> positions{};

  void BeginElection() {
    mode = Mode::kCanvass;
    leader = 0;
    votes = 0;
    positions = {};
  }
};

enum class Kind : std::uint8_t { kNone, kVoteRequest, kVote, kPosition };

struct Message {
  Kind kind = Kind::kNone;
  std::uint8_t from = 0;
  std::uint8_t to = 0;
  std::uint8_t term = 0;
  Position log{};

  auto operator<=>(const Message&) const = default;
};

struct State {
  std::array<Member, kMembers> members{};
  std::array<Message, kMessages> messages{};  // sorted, so that equal states have equal bytes
  Log acknowledged;
};
static_assert(std::has_unique_object_representations_v<State>);

struct Hash {
  std::size_t operator()(const State& state) const {
    return std::hash<std::string_view>()(
        std::string_view(reinterpret_cast<const char*>(&state), sizeof(state)));
  }
};
struct Equal {
  bool operator()(const State& a, const State& b) const {
    return std::memcmp(&a, &b, sizeof(State)) == 0;
  }
};

class Search {
 public:
  // The first leader is member 0, with the vote of member 1. The other cases are symmetric.
  explicit Search(const Rules& rules) : rules_(rules) {
    State first;
    first.members[0].newest_term = 1;
    first.members[0].mode = Mode::kLeader;
    first.members[1].newest_term = 1;
    first.members[1].oldest_term = 1;
    first.members[1].mode = Mode::kVoter;
    Add(first);
  }

  // Whether an acknowledged entry can be lost, or can exist in only one log.
  bool FindsLoss() {
    while (!pending_.empty() && !lost_) {
      const State state = pending_.back();
      pending_.pop_back();
      for (std::uint8_t who = 0; who < kMembers; ++who) {
        StepAlone(state, who);
        for (std::uint8_t other = 0; other < kMembers; ++other) {
          if (other != who && state.members[other].mode == Mode::kLeader) {
            HearLeader(state, who, other);
          }
        }
      }
      for (const Message& message : state.messages) {
        if (message.kind != Kind::kNone) {
          Deliver(state, message);
        }
      }
    }
    return lost_;
  }
  [[nodiscard]] std::size_t states() const { return seen_.size(); }

 private:
  void Add(State state) {
    std::ranges::sort(state.messages);
    if (seen_.insert(state).second) {
      pending_.push_back(state);
    }
  }

  // False: too many messages are in flight.
  static bool Send(State& state, const Message& message) {
    const auto free = std::ranges::find(state.messages, Kind::kNone, &Message::kind);
    if (std::ranges::find(state.messages, message) != state.messages.end()) {
      return true;
    }
    if (free == state.messages.end()) {
      return false;
    }
    *free = message;
    return true;
  }

  // Steps that involve no other member.
  void StepAlone(const State& state, std::uint8_t who) {
    State next = state;
    Member& me = next.members[who];
    if (me.mode == Mode::kCanvass) {
      StandForElection(next, who);
      return;
    }
    if (me.mode == Mode::kLeader && me.log.length < rules_.entries) {
      me.log.Append(me.newest_term);
      Add(next);
      next = state;
    }
    // A stalled candidate counts its votes first, however late it resumes.
    if (me.mode == Mode::kCandidate && std::popcount(me.votes) > 1) {
      me.mode = Mode::kLeader;
      me.leader = who;
      me.votes = 0;
    } else {
      me.BeginElection();
    }
    Add(next);
  }

  void StandForElection(State state, std::uint8_t who) {
    Member& me = state.members[who];
    if (me.newest_term == rules_.terms) {
      return;
    }
    ++me.newest_term;
    me.mode = Mode::kCandidate;
    me.votes = static_cast<std::uint8_t>(1U << who);
    for (std::uint8_t other = 0; other < kMembers; ++other) {
      State asked = state;
      // One request is enough for a majority.
      if (other != who && Send(asked, {.kind = Kind::kVoteRequest,
                                       .from = who,
                                       .to = other,
                                       .term = me.newest_term,
                                       .log = {me.log.last_term(), me.log.length}})) {
        Add(asked);
      }
    }
  }

  void HearLeader(const State& state, std::uint8_t who, std::uint8_t leader) {
    State next = state;
    Member& me = next.members[who];
    const Member& other = state.members[leader];
    if (me.mode == Mode::kCanvass && Send(next, {.kind = Kind::kPosition,
                                                 .from = who,
                                                 .to = leader,
                                                 .term = me.log.last_term(),
                                                 .log = {me.log.last_term(), me.log.length}})) {
      Add(next);
    }
    next = state;
    const bool waits = me.mode == Mode::kCandidate || me.mode == Mode::kVoter;
    if (me.mode == Mode::kCanvass || (waits && me.newest_term == other.newest_term)) {
      Follow(next, who, leader);
    } else if (me.mode == Mode::kFollower && me.leader == leader) {
      Copy(next, who, leader);
    } else if (!waits && other.newest_term > me.newest_term) {
      me.BeginElection();
      Add(next);
    }
  }

  void Follow(State& state, std::uint8_t who, std::uint8_t leader) {
    Member& me = state.members[who];
    Member& other = state.members[leader];
    if (rules_.votes && other.newest_term < me.oldest_term) {
      other.newest_term = me.oldest_term;
      other.BeginElection();
    } else if (me.log.last_term() <= other.newest_term) {
      me.oldest_term = std::max(me.oldest_term, other.newest_term);
      me.newest_term = std::max(me.newest_term, other.newest_term);
      me.mode = Mode::kFollower;
      me.leader = leader;
      me.votes = 0;
      me.log.Cut(me.log.InCommonWith(other.log));
    }
    Add(state);
  }

  void Copy(State& state, std::uint8_t who, std::uint8_t leader) {
    Member& me = state.members[who];
    const Member& other = state.members[leader];
    if (me.log.length == other.log.length || !other.log.BeginsWith(me.log)) {
      return;
    }
    me.log.Append(other.log.terms[me.log.length]);
    if (Send(state, {.kind = Kind::kPosition,
                     .from = who,
                     .to = leader,
                     .term = other.newest_term,
                     .log = {other.newest_term, me.log.length}})) {
      Add(state);
    }
  }

  void Deliver(State state, const Message& message) {
    *std::ranges::find(state.messages, message) = Message();
    Member& me = state.members[message.to];
    if (message.kind == Kind::kVoteRequest) {
      HandleVoteRequest(state, message);
      return;
    }
    if (message.kind == Kind::kVote && me.mode == Mode::kCandidate &&
        message.term == me.newest_term) {
      me.votes = static_cast<std::uint8_t>(me.votes | 1U << message.from);
    } else if (message.kind == Kind::kPosition && me.mode == Mode::kLeader &&
               message.term <= me.newest_term) {
      me.positions[message.from] = message.log;
      Acknowledge(state, message.to);
    }
    Add(state);
  }

  void HandleVoteRequest(State& state, const Message& request) {
    Member& me = state.members[request.to];
    if (request.term > me.newest_term && (me.mode == Mode::kLeader || me.mode == Mode::kFollower)) {
      me.BeginElection();
    } else if (request.term > me.newest_term) {
      me.newest_term = request.term;
      if (Position{me.log.last_term(), me.log.length} <= request.log) {
        me.oldest_term = request.term;
        me.mode = Mode::kVoter;
        me.votes = 0;
        if (!Send(state, {.kind = Kind::kVote,
                          .from = request.to,
                          .to = request.from,
                          .term = request.term})) {
          return;
        }
      }
    }
    Add(state);
  }

  // A leader responds to clients up to the last entry of its own term that a majority has.
  void Acknowledge(State& state, std::uint8_t leader) {
    const Member& me = state.members[leader];
    std::uint8_t majority = 0;
    for (const Position& position : me.positions) {
      std::uint8_t length = std::min(position.length, me.log.length);
      while (rules_.positions && length > 0 && me.log.terms[length - 1U] > position.term) {
        --length;
      }
      majority = std::max(majority, length);
    }
    Log committed = me.log;
    committed.Cut(majority);
    if (committed.last_term() != me.newest_term || state.acknowledged.BeginsWith(committed)) {
      return;
    }
    const auto holders = std::ranges::count_if(state.members, [&committed](const Member& member) {
      return member.log.BeginsWith(committed);
    });
    lost_ = lost_ || holders < 2 || !committed.BeginsWith(state.acknowledged);
    state.acknowledged = committed;
  }

  Rules rules_;
  bool lost_ = false;
  std::unordered_set<State, Hash, Equal> seen_;
  std::vector<State> pending_;
};

TEST(ElectionModel, NoAcknowledgedEntryIsLost) {
  Search search({});
  EXPECT_FALSE(search.FindsLoss());
  EXPECT_GT(search.states(), 100'000U);
}

TEST(ElectionModel, VoterThatFollowsAnOlderLeaderLosesEntries) {
  EXPECT_TRUE(Search({.votes = false}).FindsLoss());
}

TEST(ElectionModel, CountingAnotherTermsLogEndAsAnAcknowledgementLosesEntries) {
  EXPECT_TRUE(Search({.positions = false}).FindsLoss());
}

}  // namespace
}  // namespace lockstep
