#include "sequencer/members/node_status.h"

#include <fmt/format.h>
#include <rapidjson/document.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cstddef>
#include <span>

#include "protocol/text/json_reader.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

using Json = rapidjson::Value;

constexpr std::array<std::string_view, 4> kPhaseWords = {"unknown", "starting", "serving",
                                                         "stopping"};
constexpr std::array<std::string_view, 5> kRoleWords = {"unknown", "candidate", "follower",
                                                        "leader", "standby"};

template <class Enum>
Enum FromWord(std::span<const std::string_view> words, std::string_view word) {
  const auto found = std::ranges::find(words, word);
  return found == words.end() ? Enum::kUnknown : static_cast<Enum>(found - words.begin());
}

std::string Hex(std::uint64_t digest) { return fmt::format("{:016x}", digest); }

std::uint64_t FromHex(std::string_view text) {
  std::uint64_t value = 0;
  std::from_chars(text.data(), text.data() + text.size(), value, 16);
  return value;
}

// Older releases do not send these hashes.
void ReadLogHashes(const JsonReader& reader, std::vector<DigestAt>& into) {
  std::vector<std::string> hashes;
  reader.Take("logHashes", hashes);
  for (std::size_t i = 0; i < into.size() && hashes.size() == into.size(); ++i) {
    into[i].log = FromHex(hashes[i]);
  }
}

void ReadDigests(const Json* list, std::vector<DigestAt>& into) {
  if (list == nullptr || !list->IsArray()) {
    return;
  }
  for (const Json& pair : list->GetArray()) {
    if (pair.IsArray() && pair.Size() == 2 && pair[0].IsInt64() && pair[1].IsString()) {
      into.push_back({.position = pair[0].GetInt64(), .digest = FromHex(pair[1].GetString())});
    }
  }
}

void WriteRecovery(const NodeStatus& status, JsonWriter& json) {
  json.Field("knowsRecovery", true);
  if (status.log) {
    json.Field("logTerm", status.log->end.term);
    json.Field("logEndPosition", status.log->end.position);
    json.Field("newestTerm", status.log->newest_term);
  }
  json.Field("logDoubt", status.log_doubt);
  json.Field("clusterId", status.cluster_id);
  json.Field("waitsFor", status.waits_for);
  json.Field("historyFault", status.history_fault);
  json.Field("cannotHeal", status.cannot_heal);
  json.ObjectsField("historySums", status.history_sums, [&](const DigestAt& at) {
    json.Field("position", at.position);
    json.Field("sum", Hex(at.digest));
  });
  json.Field("roundTripNs", status.round_trip_ns);
  json.Field("isDirect", status.is_direct);
  if (!status.skips.empty()) {
    json.ObjectsField("skips", status.skips, [&](const SkipVote& vote) {
      json.Field("position", vote.position);
      json.Field("halts", vote.halts);
      json.Field("answer", vote.answer);
    });
  }
  if (status.links) {
    const std::string_view remote = status.links->use_wireguard ? "wireguard" : "other";
    json.Field("memberNetwork", status.links->are_local ? "local" : remote);
    json.Field("usesPeerPorts", status.links->use_peer_ports);
  }
}

void ReadRecovery(const JsonReader& reader, NodeStatus& status) {
  reader.Take("knowsRecovery", status.knows_recovery);
  LogState log{.end = {.position = -1}};
  reader.Take("logTerm", log.end.term);
  reader.Take("logEndPosition", log.end.position);
  reader.Take("newestTerm", log.newest_term);
  if (log.end.position >= 0) {
    status.log = log;
  }
  reader.Take("logDoubt", status.log_doubt);
  reader.Take("clusterId", status.cluster_id);
  reader.Take("waitsFor", status.waits_for);
  reader.Take("historyFault", status.history_fault);
  reader.Take("cannotHeal", status.cannot_heal);
  reader.TakeEach("historySums", [&](const JsonReader& one) {
    DigestAt& at = status.history_sums.emplace_back();
    std::string sum;
    one.Take("position", at.position);
    one.Take("sum", sum);
    at.digest = FromHex(sum);
  });
  reader.Take("roundTripNs", status.round_trip_ns);
  reader.Take("isDirect", status.is_direct);
  reader.TakeEach("skips", [&](const JsonReader& one) {
    SkipVote& vote = status.skips.emplace_back();
    one.Take("position", vote.position);
    one.Take("halts", vote.halts);
    one.Take("answer", vote.answer);
  });
  std::string network;
  reader.Take("memberNetwork", network);
  if (!network.empty()) {
    status.links =
        MemberLinks{.are_local = network == "local", .use_wireguard = network == "wireguard"};
    reader.Take("usesPeerPorts", status.links->use_peer_ports);
  }
}

void WritePublicPart(const NodeStatus& status, JsonWriter& json) {
  json.Field("member", status.member);
  json.Field("phase", PhaseName(status.phase));
  json.Field("role", RoleName(status.role));
  json.Field("term", status.term);
  json.Field("leader", status.leader);
  json.Field("takesCommands", status.takes_commands);
  json.Field("appliedPosition", status.applied);
  json.Field("wallNs", status.wall_ns);
  json.ObjectsField("members", status.members, [&](const MemberAddresses& member) {
    json.Field("id", member.id);
    json.Field("rest", member.rest);
    json.Field("sbe", member.sbe);
  });
}

}  // namespace

std::string_view PhaseName(NodePhase phase) { return kPhaseWords[static_cast<std::size_t>(phase)]; }

std::string_view RoleName(ClusterRole role) { return kRoleWords[static_cast<std::size_t>(role)]; }

std::string ToPublicJson(const NodeStatus& status) {
  return JsonObject([&](JsonWriter& json) {
    WritePublicPart(status, json);
    json.Field("publicPart", true);
  });
}

std::string ToJson(const NodeStatus& status) {
  return JsonObject([&](JsonWriter& json) {
    WritePublicPart(status, json);
    json.Field("held", status.is_held);
    json.Field("committedPosition", status.committed);
    json.Field("snapshotPosition", status.snapshot);
    json.Field("olderSnapshotPosition", status.older_snapshot);
    json.Field("logStartPosition", status.log_start);
    json.Field("logBase", status.log_base);
    json.Field("digest", Hex(status.digest));
    json.ListField("digests", status.digests, [&](const DigestAt& at) {
      json.BeginArray();
      json.Value(at.position);
      json.Value(Hex(at.digest));
      json.EndArray();
    });
    // Separate from the digests, because older releases read those as pairs.
    json.ListField("logHashes", status.digests,
                   [&](const DigestAt& at) { json.Value(Hex(at.log)); });
    json.Field("entryForm", status.entry_form);
    json.Field("version", status.version);
    json.Field("rules", status.rules);
    json.Field("newestRules", status.newest_rules);
    json.Field("firstRules", status.first_rules);
    json.ObjectsField("pools", status.pools, [&](const PoolSize& pool) {
      json.Field("name", pool.name);
      json.Field("size", pool.size);
    });
    json.Field("appliedNs", status.applied_ns);
    json.Field("timeline", status.timeline);
    json.Field("unreconciled", status.is_unreconciled);
    if (status.lost_after >= 0) {
      json.Field("lostAfterPosition", status.lost_after);
      json.Field("lossCause", status.loss_cause);
    }
    if (status.knows_recovery) {
      WriteRecovery(status, json);
    }
  });
}

Result<NodeStatus> ParseNodeStatus(std::string_view json) {
  return ReadJson<NodeStatus>(json, "a node's status", [](JsonReader& reader, NodeStatus& status) {
    status.member = static_cast<std::int32_t>(reader.Number("member"));
    status.phase = FromWord<NodePhase>(kPhaseWords, reader.Text("phase"));
    status.role = FromWord<ClusterRole>(kRoleWords, reader.Text("role"));
    status.term = reader.Number("term");
    status.leader = static_cast<std::int32_t>(reader.Number("leader"));
    status.takes_commands = reader.Flag("takesCommands");
    status.applied = reader.Number("appliedPosition");
    status.wall_ns = reader.Number("wallNs");
    reader.ForEach("members", [&](JsonReader& member) {
      status.members.push_back({.id = static_cast<std::int32_t>(member.Number("id")),
                                .rest = member.Text("rest"),
                                .sbe = member.Text("sbe")});
    });
    reader.Take("publicPart", status.is_public_part);
    if (status.is_public_part) {
      return Status::Ok();
    }
    status.committed = reader.Number("committedPosition");
    status.snapshot = reader.Number("snapshotPosition");
    status.older_snapshot = reader.Number("olderSnapshotPosition");
    status.log_start = reader.Number("logStartPosition");
    status.log_base = reader.Number("logBase");
    status.digest = FromHex(reader.Text("digest"));
    ReadDigests(reader.Find("digests"), status.digests);
    ReadLogHashes(reader, status.digests);
    reader.Take("held", status.is_held);
    reader.Take("entryForm", status.entry_form);
    reader.Take("version", status.version);
    reader.Take("rules", status.rules);
    reader.Take("newestRules", status.newest_rules);
    reader.Take("firstRules", status.first_rules);
    reader.TakeEach("pools", [&](const JsonReader& pool) {
      PoolSize& size = status.pools.emplace_back();
      pool.Take("name", size.name);
      pool.Take("size", size.size);
    });
    reader.Take("appliedNs", status.applied_ns);
    reader.Take("timeline", status.timeline);
    reader.Take("unreconciled", status.is_unreconciled);
    reader.Take("lostAfterPosition", status.lost_after);
    reader.Take("lossCause", status.loss_cause);
    ReadRecovery(reader, status);
    return Status::Ok();
  });
}

}  // namespace lockstep
