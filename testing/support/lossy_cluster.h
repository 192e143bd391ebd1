// An engine that takes commands as text, can go back to a backup, and serves the admin requests of a
// reconciliation. It audits its state after each command. testing/continuity runs the real gateways.
#pragma once

#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <map>
#include <sstream>
#include <string>
#include <string_view>
#include <vector>

#include "admin/api/admin_response.h"
#include "admin/api/cluster_facts.h"
#include "base/time_units.h"
#include "engine/matching_engine.h"
#include "lockstep_sbe/QueryEnd.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/TimelineReport.h"
#include "lockstep_sbe/TimelineRow.h"
#include "protocol/text/text.h"
#include "testing/support/memory_snapshot.h"
#include "testing/support/recording_sink.h"

namespace lockstep::testing_support {

class LossyCluster {
 public:
  using Bytes = std::vector<std::byte>;

  // All clusters advance one clock.
  LossyCluster(std::int64_t& now_ns, std::uint32_t crossings_kept)
      : now_ns_(now_ns), engine_(LimitsWith(crossings_kept), sink_) {}

  // Returns the events, a line for each.
  std::string Apply(const Bytes& command) {
    Bytes buffer(2048);
    EntryBuilder builder(buffer.data(), buffer.size());
    builder.Begin(1, 1, static_cast<std::uint64_t>(++position_));
    EXPECT_TRUE(builder.Add(command));
    now_ns_ += kNsPerMs;
    engine_.Apply(position_, now_ns_, builder.Finish());
    EXPECT_EQ(engine_.Audit().message(), "") << ToText(command);
    events_ = sink_.Take();
    std::string text;
    for (const Bytes& event : events_) {
      text += ToText(event) + "\n";
    }
    return text;
  }
  std::string Send(const std::string& line) { return Apply(Parse(line)); }
  void Query(const std::string& fields) {
    engine_.Query(Parse("query " + fields));
    events_ = sink_.Take();
  }
  // Of the last command or query.
  template <class Codec>
  std::vector<Codec> Events() {
    std::vector<Codec> found;
    for (const Bytes& event : events_) {
      if (ReadMessageHeader(event).template_id == Codec::sbeTemplateId()) {
        found.push_back(Decode<Codec>(event));
      }
    }
    return found;
  }

  [[nodiscard]] Bytes BackUp() const {
    MemorySnapshot snapshot;
    EXPECT_TRUE(engine_.WriteSnapshot(snapshot));
    return snapshot.bytes();
  }
  void RollBack(const Bytes& backup) {
    MemorySnapshot snapshot(backup);
    EXPECT_EQ(engine_.LoadSnapshot(snapshot).message(), "");
    events_ = sink_.Take();
    position_ = engine_.ReadBalanceSheet().log_position;
  }
  std::string Restore(const Bytes& backup) {
    RollBack(backup);
    return Send("timeline_step begin options=1 timeline=" + std::to_string(now_ns_) +
                " lost_after=" + std::to_string(position_));
  }

  AdminResult<std::string> Serve(bool is_read, std::string_view path, const std::string& query) {
    Fields fields;
    std::istringstream items(query);
    for (std::string item; std::getline(items, item, '&');) {
      fields[item.substr(0, item.find('='))] = item.substr(item.find('=') + 1);
    }
    if (is_read) {
      return ReadPage(fields);
    }
    const std::string events =
        Send(path == kTimelinePath ? StepOf(fields) : PaymentOf(path, fields));
    if (!Events<sbe::Reject>().empty()) {
      return std::unexpected(
          AdminStatus(Status(StatusCode::kInvalidArgument, query + ": " + events),
                      events.contains("number_forgotten") ? admin_code::kTooOld : 0));
    }
    const auto reports = Events<sbe::TimelineReport>();
    return "{\"result\":" + std::to_string(reports.empty() ? 0 : reports[0].result()) + "}";
  }

  [[nodiscard]] MatchingEngine& engine() { return engine_; }
  [[nodiscard]] std::int64_t position() const { return position_; }

  static Bytes Parse(const std::string& line) {
    const auto message = CommandFromText(line);
    EXPECT_TRUE(message) << line << ": " << message.error().message();
    return message.value_or(Bytes());
  }

 private:
  using Fields = std::map<std::string, std::string>;

  static EngineLimits LimitsWith(std::uint32_t crossings_kept) {
    EngineLimits limits = EngineLimits::ForTests();
    limits.max_orders = 256;
    limits.max_requests = 256;
    limits.max_symbols = 2;
    limits.crossings_kept = crossings_kept;
    limits.writes_postings = true;
    return limits;
  }

  static std::string Renamed(const Fields& fields, const Fields& keys) {
    std::string text;
    for (const auto& [name, key] : keys) {
      text += fields.contains(name) ? " " + key + "=" + fields.at(name) : "";
    }
    return text;
  }

  std::string StepOf(Fields& fields) const {
    std::string kind = fields["step"];
    std::ranges::transform(kind, kind.begin(), [](char c) { return static_cast<char>(c | ' '); });
    if (kind == "begin") {
      fields["timeline"] = std::to_string(now_ns_);
    }
    int options = 0;
    for (const auto& [name, bit] : kTimelineOptionNames) {
      options += fields.contains(std::string(name)) ? bit : 0;
    }
    return "timeline_step " + kind + " options=" + std::to_string(options) +
           Renamed(fields, {{"timeline", "timeline"},
                            {"position", "lost_after"},
                            {"number", "number"},
                            {"accountId", "target"},
                            {"assetId", "asset"},
                            {"units", "amount"},
                            {"symbolId", "symbol"},
                            {"peer", "peer"}});
  }

  // Deposits are in asset 2, which has scale 0.
  static std::string PaymentOf(std::string_view path, const Fields& fields) {
    const std::string command = path.ends_with("deposit")   ? "credit_deposit asset=2"
                                : path.ends_with("reverse") ? "reverse_deposit asset=2"
                                : path.ends_with("confirm") ? "advance_withdrawal confirmed"
                                : path.ends_with("release") ? "advance_withdrawal released"
                                                            : "advance_withdrawal rejected";
    return command + Renamed(fields, {{"id", "id"},
                                      {"claimant", "actor"},
                                      {"txId", "external_id"},
                                      {"externalId", "external_id"},
                                      {"network", "network"},
                                      {"amount", "amount"},
                                      {"address", "address"},
                                      {"arrivalSeconds", "arrived"},
                                      {"accountId", "target"}});
  }

  std::string ReadPage(Fields& fields) {
    ClusterFacts page{
        .rules = engine_.Rules().number, .position = position_, .state = engine_.Timeline()};
    const auto add = [&](const std::string& query) {
      Query(query);
      const bool has_more = Events<sbe::QueryEnd>().front().more() != 0;
      for (sbe::TimelineRow& row : Events<sbe::TimelineRow>()) {
        page.next = has_more ? row.place() : 0;
        page.rows.push_back({row.kind(), row.state(), row.peer(), row.number(), row.detail(),
                             row.targetAccount(), row.amount(), row.asset(), row.symbol(),
                             row.getNameAsStringView()});
      }
    };
    if (fields.contains("after")) {
      add("kind=16 rows=7 after=" + fields["after"]);
    }
    const std::string key = fields.contains("deposits") ? "kind=17 orig=" : "kind=17 order=";
    for (std::string ids = fields["withdrawals"] + fields["deposits"]; !ids.empty();) {
      const std::string id = ids.substr(0, ids.find("%2C"));
      add(key + id);
      ids.erase(0, id.size() + 3);
    }
    return ToJson(page);
  }

  std::int64_t& now_ns_;
  lockstep::testing::RecordingSink sink_;
  MatchingEngine engine_;
  std::int64_t position_ = 0;
  std::vector<Bytes> events_;
};

}  // namespace lockstep::testing_support
