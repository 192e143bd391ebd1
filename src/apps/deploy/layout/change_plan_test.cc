// Carries out plans on bundles in memory, and checks after each step that the hosts fit together.
#include "apps/deploy/layout/change_plan.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "apps/deploy/layout/bundle_maker.h"
#include "apps/deploy/layout/bundle_texts.h"
#include "apps/deploy/layout/cluster_authority.h"
#include "apps/deploy/layout/exchange_directory.h"
#include "apps/deploy/layout/host_bundle.h"
#include "apps/deploy/layout/layout.h"
#include "apps/deploy/layout/layout_file.h"
#include "apps/deploy/layout/node_settings.h"
#include "base/os/plain_text.h"
#include "base/status.h"
#include "client/routing/partition_map.h"
#include "testing/support/directories.h"

namespace lockstep::setup {
namespace {

using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;

class ChangePlanTest : public testing::Test {
 protected:
  ChangePlanTest() {
    exchange_.id = "test";
    exchange_.authority = CreateAuthority("test").value();
    const BundleMaker maker = BundleMaker::Open(applied_, exchange_).value();
    for (const PlannedHost& host : applied_.hosts) {
      exchange_.bundles[host.name] = maker.Make(host);
      live_.serving.insert(host.name);
    }
    for (const PlannedCluster& cluster : applied_.clusters) {
      List(applied_, cluster.name);
    }
    live_.map.custody_cluster = "A";
    live_.map.symbols = {{"BTCUSDT", "SPOT", 1, "A"},
                         {"ETHUSDT", "SPOT", 2, "B"},
                         {"BTCUSDT.P", "PERPETUAL", 3, "C"}};
    live_.assets = {{"BTC", {1, 8}}, {"USDT", {2, 8}}, {"ETH", {3, 8}}};
    live_.contracts = {"BTCUSDT.P"};
  }

  static Result<Layout> Parse(const std::string& text) {
    return ParseLayout(toml::parse(text, std::string_view("layout.toml")));
  }
  void Edit(const std::string& from, const std::string& to) {
    ASSERT_THAT(text_, HasSubstr(from));
    text_.replace(text_.find(from), from.size(), to);
  }
  void List(const Layout& layout, const std::string& name) {
    std::erase_if(live_.map.clusters,
                  [&](const PartitionCluster& one) { return one.name == name; });
    PartitionCluster& listed = live_.map.clusters.emplace_back(PartitionCluster{name, {}});
    for (const PlannedHost& host : layout.MembersOf(name)) {
      listed.nodes.push_back(
          NodeAt(host.member, host.Url("", kRestPort), host.Url("", kBinaryPort), true));
    }
  }
  Result<std::vector<ChangeStep>> Plan() {
    LOCKSTEP_ASSIGN_OR_RETURN(auto layout, Parse(text_));
    ExchangeDirectory exchange = exchange_;
    exchange.SettleMoves(layout);
    return PlanChange({layout, applied_, exchange}, live_);
  }
  std::string Refusal() {
    const auto plan = Plan();
    return plan ? "accepted" : plan.error().message();
  }
  std::vector<std::string> Texts() {
    const std::vector<ChangeStep> steps = Plan().value();
    std::vector<std::string> texts(steps.size());
    std::ranges::transform(steps, texts.begin(), &ChangeStep::Text);
    return texts;
  }

  void Take(const ChangeStep& step) {
    if (step.kind == ChangeStep::Kind::kAdmin) {
      ASSERT_EQ(step.words[1], "set");
      List(Parse(text_).value(), step.words[2]);
    } else if (step.kind == ChangeStep::Kind::kRetire) {
      exchange_.bundles.erase(step.host);
    } else if (step.kind == ChangeStep::Kind::kPromote) {
      live_.promoted.insert(step.host);
    } else if (step.kind == ChangeStep::Kind::kStopNode) {
      live_.serving.erase(step.host);
    } else {
      exchange_.bundles[step.host] = step.bundle;
      live_.serving.insert(step.host);
    }
  }
  // Takes at most `steps` of a plan before it makes a new one.
  void Apply(std::size_t steps) {
    for (int plans = 0; !HasFailure(); ++plans) {
      ASSERT_LT(plans, 100);
      const auto plan = Plan();
      ASSERT_TRUE(plan) << plan.error().message();
      for (std::size_t i = 0; i < std::min(steps, plan->size()); ++i) {
        Take((*plan)[i]);
        ExpectHostsFit((*plan)[i].Text());
      }
      if (plan->empty()) {
        applied_ = Parse(text_).value();
        live_.promoted.clear();
        return;
      }
    }
  }
  void ExpectHostsFit(const std::string& step) {
    for (const auto& [name, bundle] : exchange_.bundles) {
      for (const auto& [other_name, other] : exchange_.bundles) {
        EXPECT_TRUE(!bundle.HasNode() || !other.HasNode() ||
                    other.files.at(kBundledFeedSecret)
                        .contains(bundle.files.at(kBundledFeedSecret).substr(0, 32)))
            << other_name << " refuses " << name << " after " << step;
      }
    }
    for (const PlannedCluster& cluster : applied_.clusters) {
      EXPECT_TRUE(!live_.promoted.empty() || HasConnectedPair(cluster.name))
          << cluster.name << " after " << step;
    }
  }
  bool HasConnectedPair(const std::string& cluster) {
    const auto knows = [](const HostBundle& one, const HostBundle& other) {
      return one.files.at(kBundledTunnel)
          .contains(TunnelKeysIn(other.files.at(kBundledTunnel))->public_key);
    };
    std::vector<const HostBundle*> members;
    for (const auto& [name, bundle] : exchange_.bundles) {
      if (bundle.cluster == cluster && bundle.role.starts_with("member") &&
          live_.serving.contains(name)) {
        members.push_back(&bundle);
      }
    }
    return std::ranges::any_of(members, [&](const HostBundle* one) {
      return std::ranges::any_of(members, [&](const HostBundle* other) {
        return knows(*one, *other) && knows(*other, *one);
      });
    });
  }

  std::string text_ =
      ReadTextFile(testing_support::SourceDirectory() + "/deploy/layout.toml").value();
  Layout applied_ = Parse(text_).value();
  ExchangeDirectory exchange_;
  LiveState live_;
};

TEST_F(ChangePlanTest, AnUnchangedFileHasNoSteps) { EXPECT_THAT(Texts(), IsEmpty()); }

TEST_F(ChangePlanTest, ANewClusterGetsItsMarketAndRestartsNoOtherNode) {
  text_ += "[[clusters]]\nname = 'D'\nmembers = ['d1', 'd2', 'd3']\n";
  Edit("cluster = \"B\"", "cluster = \"D\"");
  EXPECT_THAT(Texts(),
              ElementsAre("d1: install as member 0 of D; start lockstep-peers, lockstep-node",
                          HasSubstr("d2: install"), HasSubstr("d3: install"),
                          HasSubstr("cluster set D https://d1:8080/d1:9001 "),
                          "lockstep admin symbol move ETHUSDT --to=D"));
}

TEST_F(ChangePlanTest, AnEdgeKeepsItsPartialResponsesUntilTheLayoutSaysOtherwise) {
  const std::string silent = text_;
  text_ = "whole_responses = false\n" + silent;
  Apply(SIZE_MAX);
  for (const bool is_asked_for : {false, true}) {
    Layout wanted = Parse((is_asked_for ? "whole_responses = true\n" : "") + silent).value();
    exchange_.SettleDefaults(applied_, wanted);
    EXPECT_EQ(PlanChange({wanted, applied_, exchange_}, live_).value().empty(), !is_asked_for);
  }
}

TEST_F(ChangePlanTest, NodesThatWereSetUpWithoutTheNewLimitsDoNotGetThem) {
  Apply(SIZE_MAX);
  Layout older = applied_;
  older.has_limits_of_rules_10 = false;
  for (const PlannedHost& host : older.hosts) {
    auto& files = exchange_.bundles.at(host.name).files;
    if (const auto settings = files.find(kBundledSettings); settings != files.end()) {
      settings->second = NodeSettingsText(older, host);
    }
  }
  Layout wanted = Parse(text_).value();
  exchange_.SettleDefaults(applied_, wanted);
  EXPECT_THAT(NodeSettingsText(wanted, wanted.hosts.front()),
              Not(HasSubstr("free_commands_per_day")));
}

TEST_F(ChangePlanTest, TheCoordinatorsRelayBeforeAnyNodeSeparatesDuties) {
  const std::string silent = text_;
  exchange_.service_keys[kCoordinatorKeyName] = {
      .user = "c", .account = "1", .api_key = "old", .secret = "s"};
  text_ = "separate_duties = false\n" + silent;
  Apply(SIZE_MAX);
  Layout wanted = Parse(silent).value();
  exchange_.SettleDefaults(applied_, wanted);
  EXPECT_THAT(PlanChange({wanted, applied_, exchange_}, live_).value(), IsEmpty());

  wanted = Parse("separate_duties = true\n" + silent).value();
  exchange_.SettleDefaults(applied_, wanted);
  ASSERT_EQ(exchange_.FindServiceKey(kCoordinatorKeyName, 1), nullptr);
  exchange_.service_keys[kCoordinatorKeyName] = {.user = "c",
                                                 .account = "1",
                                                 .api_key = "new",
                                                 .secret = "s",
                                                 .has_predecessors = true,
                                                 .relays = true};
  std::string order;
  const std::vector<ChangeStep> steps = PlanChange({wanted, applied_, exchange_}, live_).value();
  for (const ChangeStep& step : steps) {
    const std::string text = step.Text();
    order += text.contains("lockstep-coordinator") ? "c" : "";
    order += text.contains("lockstep-node") ? "n" : "";
    order += text.contains("revoke") ? "r" : "";
  }
  EXPECT_EQ(order, "cccnnnnnnnnnr");
}

TEST_F(ChangePlanTest, ADeadMemberIsReplacedBeforeAnotherRestarts) {
  live_.serving.erase("192.0.2.5");
  Edit("192.0.2.5", "192.0.2.50");
  EXPECT_THAT(
      Texts(),
      ElementsAre(
          "192.0.2.5: stop lockstep-node, wg-quick@lockstep", "192.0.2.4: write wireguard.conf",
          "192.0.2.6: write wireguard.conf", HasSubstr("192.0.2.50: install as member 1 of B"),
          HasSubstr("cluster set B"), "192.0.2.4: write node.toml; restart lockstep-node",
          "192.0.2.6: write node.toml; restart lockstep-node", HasSubstr("192.0.2.5: leave")));
}

TEST_F(ChangePlanTest, AStandbyRunsBeforePaymentsWaitForIt) {
  Edit("# standby", "standby");
  const std::vector<std::string> texts = Texts();
  const auto first = [&](const std::string& part) {
    return std::ranges::find_if(texts,
                                [&](const std::string& text) { return text.contains(part); });
  };
  ASSERT_NE(first("restart lockstep-node"), texts.end());
  EXPECT_LT(first("198.51.100.1: install as the standby"), first("restart lockstep-node"));
}

TEST_F(ChangePlanTest, TheMapNeverReturnsToALostSite) {
  Edit("# standby", "standby");
  Apply(1'000);
  live_.map.clusters.front().nodes = {NodeAt(0, "198.51.100.1:8080", "198.51.100.1:9001", true)};
  EXPECT_THAT(Refusal(), HasSubstr("198.51.100.1 has been promoted"));
}

// Cluster B gets the standby 198.51.100.1.
class MovePlanTest : public ChangePlanTest {
 protected:
  static constexpr char kMainSite[] =
      "members = ['192.0.2.4', '192.0.2.5', '192.0.2.6']\nstandby = '198.51.100.1'";
  static constexpr char kSecondSite[] =
      "members = ['198.51.100.1', '198.51.100.2', '198.51.100.3']";

  MovePlanTest() {
    Edit(R"(members = ["192.0.2.4", "192.0.2.5", "192.0.2.6"])", kMainSite);
    Apply(SIZE_MAX);
  }
  const std::string& Tunnel(const std::string& host) {
    return exchange_.bundles.at(host).files.at(kBundledTunnel);
  }
  std::string PublicKey(const std::string& host) { return TunnelKeysIn(Tunnel(host))->public_key; }
};

TEST_F(MovePlanTest, APromotedStandbyRestartsOnceItsMembersHaveStarted) {
  live_.promoted = live_.serving = {"198.51.100.1"};
  EXPECT_THAT(Refusal(), HasSubstr("has been promoted: list it as the first member of cluster B"));
  Edit(kMainSite, kSecondSite);
  EXPECT_THAT(Texts(), ElementsAre("198.51.100.1: write wireguard.conf",
                                   HasSubstr("198.51.100.2: install as member 1 of B"),
                                   HasSubstr("198.51.100.3: install as member 2 of B"),
                                   HasSubstr("cluster set B https://198.51.100.1:8080"),
                                   HasSubstr("restart lockstep-node; become member 0 of B"),
                                   HasSubstr("192.0.2.4: leave"), HasSubstr("192.0.2.5: leave"),
                                   HasSubstr("192.0.2.6: leave")));
}

TEST_F(MovePlanTest, TheOldMembersStillReachTheFenceUntilItsKeyIsReplaced) {
  const std::string old_member = PublicKey("192.0.2.5");
  const std::string interface =
      Tunnel("198.51.100.1").substr(0, Tunnel("198.51.100.1").find("MTU"));
  Edit(kMainSite, kSecondSite);
  Apply(SIZE_MAX);
  Edit("198.51.100.3", "198.51.100.30");
  const std::string replaced = PublicKey("198.51.100.3");
  Apply(SIZE_MAX);
  EXPECT_THAT(Tunnel("198.51.100.1"),
              AllOf(HasSubstr(interface), HasSubstr(old_member), Not(HasSubstr(replaced))));
  Edit("wireguard = 1", "wireguard = 2");
  Apply(SIZE_MAX);
  EXPECT_THAT(Tunnel("198.51.100.1"), Not(HasSubstr(old_member)));
}

TEST_F(MovePlanTest, AChangeThatEndsTheFenceMustStopTheOldMembers) {
  const auto must_stop = [this] {
    std::vector<std::string> hosts;
    for (const std::vector<ChangeStep> steps = Plan().value(); const ChangeStep& step : steps) {
      if (step.must_stop) {
        EXPECT_EQ(step.fenced_by, "198.51.100.1");
        hosts.push_back(step.host);
      }
    }
    return hosts;
  };
  Edit(kMainSite, kSecondSite);
  EXPECT_THAT(must_stop(), ElementsAre());
  Edit("feed = 1", "feed = 2");
  EXPECT_THAT(must_stop(), ElementsAre("192.0.2.4", "192.0.2.5", "192.0.2.6"));
  Edit("feed = 2", "feed = 1");
  Apply(SIZE_MAX);

  exchange_.unstopped["192.0.2.5"] = "198.51.100.1";
  EXPECT_THAT(Texts(), ElementsAre());
  for (const auto& [from, to] : {std::pair("['198.51.100.1'", "['198.51.100.9'"),
                                 {"wireguard = 1", "wireguard = 2"},
                                 {"feed = 1", "feed = 2"}}) {
    Edit(from, to);
    ASSERT_THAT(must_stop(), ElementsAre("192.0.2.5")) << to;
    EXPECT_THAT(Texts().front(), HasSubstr("192.0.2.5: leave"));
    Edit(to, from);
  }
}

TEST_F(MovePlanTest, AClusterMovesAwayAndBackWhereverThatIsInterrupted) {
  const std::string away = std::string(kSecondSite) + "\nstandby = '192.0.2.4'";
  const std::string settings = exchange_.bundles.at("192.0.2.5").files.at(kBundledSettings);
  std::int64_t moves = 0;
  for (const std::size_t steps : {std::size_t{1'000}, std::size_t{4}, std::size_t{6}}) {
    for (const auto& [from, to] :
         {std::pair<std::string, std::string>(kMainSite, away), {away, kMainSite}}) {
      Edit(from, to);
      EXPECT_THAT(Texts().front(), HasSubstr("promote the standby"));
      Apply(steps);
      ++moves;
      EXPECT_TRUE(HasConnectedPair("B"));
      EXPECT_EQ(exchange_.bundles.size(), 11);
      for (const PlannedHost& host : applied_.NodesOf("B")) {
        EXPECT_EQ(exchange_.bundles.at(host.name).moves, moves) << host.name;
      }
    }
    EXPECT_EQ(exchange_.bundles.at("192.0.2.5").files.at(kBundledSettings), settings);
  }
}

TEST_F(MovePlanTest, AnUnsafeMoveIsRefused) {
  const auto refusal_of = [this](const std::string& from, const std::string& to) {
    const std::string before = text_;
    Edit(from, to);
    const std::string refusal = Refusal();
    text_ = before;
    return refusal;
  };
  EXPECT_THAT(refusal_of(kMainSite, "members = ['192.0.2.4', '192.0.2.5', '198.51.100.1']"),
              HasSubstr("list it as the first member"));
  Edit(kMainSite, std::string(kMainSite) + "\nbackup.store = '/srv/first'");
  Apply(SIZE_MAX);
  Edit(kMainSite, kSecondSite);
  EXPECT_THAT(Refusal(), HasSubstr("needs a new store"));
  Edit("/srv/first", "/srv/second");
  EXPECT_THAT(refusal_of("192.0.2.8", "192.0.2.5"), HasSubstr("has data of its cluster"));
  live_.serving.erase("198.51.100.1");
  EXPECT_THAT(Refusal(), HasSubstr("before that standby has caught up"));

  live_.serving.insert("198.51.100.1");
  const std::vector<ChangeStep> steps = Plan().value();
  std::for_each_n(steps.begin(), 3, [this](const ChangeStep& step) { Take(step); });
  EXPECT_THAT(refusal_of("'198.51.100.3'", "'198.51.100.3', 'x', 'y'"),
              HasSubstr("cannot change during a move"));
  EXPECT_THAT(refusal_of(kSecondSite, kMainSite), Not(HasSubstr("accepted")));
  EXPECT_THAT(refusal_of("'198.51.100.1'", "'x'"), Not(HasSubstr("accepted")));
}

TEST_F(ChangePlanTest, EverySecretIsReplacedWhereverTheChangeIsInterrupted) {
  std::int64_t generation = 1;
  for (const std::size_t steps : {std::size_t{1'000}, std::size_t{2}, std::size_t{7}}) {
    const BundlesByHost before = exchange_.bundles;
    for (const std::string name : {"certificates = ", "wireguard = ", "feed = "}) {
      Edit(name + std::to_string(generation), name + std::to_string(generation + 1));
    }
    ++generation;
    Apply(steps);
    for (const auto& [host, bundle] : before) {
      const TextsByName& now = exchange_.bundles[host].files;
      EXPECT_NE(now.at("key.pem"), bundle.files.at("key.pem"));
      if (bundle.HasNode()) {
        EXPECT_FALSE(now.at(kBundledTunnel)
                         .contains(TunnelKeysIn(bundle.files.at(kBundledTunnel))->private_key));
        EXPECT_FALSE(now.at(kBundledFeedSecret).contains(bundle.files.at(kBundledFeedSecret)));
      }
    }
  }
}

TEST_F(ChangePlanTest, ABackupGetsItsNewKeyLastAndKeepsTheOldOnes) {
  Edit("# standby", "backup = { store = '/srv/a', host = '192.0.2.1' }\nstandby");
  Apply(1'000);
  const std::string first = exchange_.NewestBackupKeys().bytes;
  Edit("backup = 1", "backup = 2");
  const std::vector<ChangeStep> steps = Plan().value();
  ASSERT_EQ(steps.size(), 10);
  EXPECT_EQ(steps.back().Text(), "192.0.2.1: write backup.key; restart lockstep-backup");

  // The change is interrupted, and a host dies.
  std::for_each_n(steps.begin(), 2, [this](const ChangeStep& step) { Take(step); });
  const std::string second = exchange_.NewestBackupKeys().bytes;
  EXPECT_EQ(second.substr(32), first);
  Edit("192.0.2.6", "192.0.2.50");
  Apply(7);
  for (const auto& [host, bundle] : exchange_.bundles) {
    EXPECT_TRUE(!bundle.HasNode() || bundle.files.at(kBundledBackupKey) == second) << host;
  }
  Edit("backup = 2", "backup = 1");
  EXPECT_THAT(Refusal(), HasSubstr("cannot fall"));
}

TEST_F(ChangePlanTest, TheBackupKeyOutlastsAPauseOfEncryption) {
  const std::string keys = exchange_.NewestBackupKeys().bytes;
  Edit("edges", "encrypt_backups = false\nedges");
  Apply(1'000);
  Edit("backup = 1", "backup = 2");
  EXPECT_THAT(Refusal(), HasSubstr("no backup uses a key"));
  Edit("encrypt_backups = false", "");
  Apply(1'000);
  EXPECT_EQ(exchange_.bundles["192.0.2.1"].files[kBundledBackupKey].substr(32), keys);
}

TEST_F(ChangePlanTest, AServicesOldKeyIsRevokedOnceEveryHostHasTheNewOne) {
  exchange_.service_keys["coordinator"] = {"user", "7", "old", "old secret"};
  Apply(1'000);
  Edit("services = 1", "services = 2");
  const auto restart = HasSubstr("write coordinator-key.env; restart lockstep-coordinator");
  const std::string revoke = "revoke the old API key of coordinator";
  EXPECT_THAT(Texts(), ElementsAre(restart, restart, restart, revoke));

  exchange_.service_keys["coordinator"] = {"user", "7", "new", "new secret", 2, true};
  const std::vector<ChangeStep> steps = Plan().value();
  std::for_each_n(steps.begin(), 3, [this](const ChangeStep& step) { Take(step); });
  EXPECT_THAT(Texts(), ElementsAre(revoke));

  Edit("services = 2", "services = 1");
  EXPECT_THAT(Refusal(), HasSubstr("cannot fall"));
}

TEST_F(ChangePlanTest, AHostThatDiesDuringARotationIsReplaced) {
  Edit("feed = 1", "feed = 2");
  const std::vector<ChangeStep> steps = Plan().value();
  std::for_each_n(steps.begin(), 13, [this](const ChangeStep& step) { Take(step); });
  live_.serving.erase("192.0.2.6");
  EXPECT_THAT(Refusal(), HasSubstr("cluster B would lose its majority"));
  Edit("192.0.2.6", "192.0.2.50");
  Apply(1'000);
  EXPECT_EQ(exchange_.bundles["192.0.2.50"].files[kBundledFeedSecret],
            steps.back().bundle.files.at(kBundledFeedSecret));
}

TEST_F(ChangePlanTest, ALiveMemberIsNotReplacedWhileAnotherIsDown) {
  live_.serving.erase("192.0.2.6");
  Edit("192.0.2.5", "192.0.2.50");
  EXPECT_THAT(Refusal(), HasSubstr("would lose its majority without 192.0.2.5"));
}

TEST_F(ChangePlanTest, AClusterLeavesTheFileOnlyAfterTheMap) {
  Edit("[[clusters]]\nname = \"B\"\nmembers = [\"192.0.2.4\", \"192.0.2.5\", \"192.0.2.6\"]", "");
  Edit("cluster = \"B\"", "cluster = \"A\"");
  EXPECT_THAT(Refusal(), HasSubstr("would strand its markets and money"));
  std::erase_if(live_.map.clusters, [](const PartitionCluster& one) { return one.name == "B"; });
  live_.map.symbols[1].cluster = "A";
  EXPECT_THAT(Texts(), ElementsAre(HasSubstr("192.0.2.4: leave"), HasSubstr("192.0.2.5: leave"),
                                   HasSubstr("192.0.2.6: leave")));
}

TEST_F(ChangePlanTest, AnEditOfABundleIsNotLost) {
  exchange_.bundles["192.0.2.2"].files[kBundledSettings] += "[engine]\nmax_orders = 5000000\n";
  EXPECT_THAT(Refusal(), HasSubstr("has an edit of engine.max_orders"));
  Edit("# standby", "settings.engine.max_orders = 5000000\n#");
  EXPECT_THAT(Plan().value().front().bundle.files.at(kBundledSettings),
              HasSubstr("orders = 5000000"));
}

TEST_F(ChangePlanTest, AMistakeNamesItsLine) {
  struct Mistake {
    std::string from, to, message;
  };
  for (const auto& [from, to, message] : std::vector<Mistake>{
           {"edges", "edgs", ":3: 'edgs' is unknown here; did you mean 'edges'?"},
           {"192.0.2.10", "edge.example.com", ":3: the nodes know an edge by its IP address"},
           {"192.0.2.254", "prometheus", ":4: 'prometheus' is not an IP address"},
           {"feed = 1", "feed = 'new'", ":9: feed must be a whole number"},
           {"name = \"A\"", "name = \"Z\"", ":31: there is no cluster A"},
           {"# standby", "settings.engine.max_orders = 'many'\n#",
            ":17: engine.max_orders must be"},
           {"# standby", "settings.engin.max_orders = 5\n#", ":17: there is no section [engin]"},
           {"# standby", "settings.auth.service = 'x'\n#", ":17: auth.service follows from"},
           {"# standby", "offsite_store = '/mnt/a'\n#", ":14: payments would wait"},
           {"# backup", "backup", ":18: s3.env"},
           {"192.0.2.5", "192.0.2.1", ":22: the host 192.0.2.1 appears twice"},
           {"192.0.2.5", "a b", ":22: "},
           {", \"192.0.2.6\"", "", ":20: a cluster needs 3 or 5 hosts"},
           {"\"192.0.2.6\"", "\"192.0.2.6\", 'x', 'y'", ":20: the number of members cannot change"},
           {"\"192.0.2.5\", \"192.0.2.6\"", "'x', 'y'", ":20: replacing 2 of 3 members"},
           {"\"192.0.2.5\", \"192.0.2.6\"", "'192.0.2.6', '192.0.2.5'",
            ":22: 192.0.2.6 is member 2 of B"},
           {"taker_fee = 0.001", "taker_fee = '0.1%'", ":28: a fee must be a fraction"},
           {"price_scale = 2", "price_scale = 3",
            ":28: these terms count only when a market opens"},
           {"cluster = \"C\"", "cluster = \"B\"", ":46: a contract cannot migrate"},
           {"bybit:BTCUSDT", "bybit:$(reboot)", ":57: source may have only"},
       }) {
    const std::string before = text_;
    Edit(from, to);
    EXPECT_THAT(Refusal(), HasSubstr("layout.toml" + message));
    text_ = before;
  }
}

}  // namespace
}  // namespace lockstep::setup
