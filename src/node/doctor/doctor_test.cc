
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "base/time_units.h"
#include "node/doctor/file_checks.h"
#include "node/doctor/link_checks.h"
#include "node/doctor/machine_checks.h"
#include "protocol/rules.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

using ::testing::HasSubstr;

class DoctorChecksTest : public ::testing::Test {
 protected:
  DoctorChecksTest() {
    for (NodeStatus& status : statuses_) {
      status.member = static_cast<std::int32_t>(&status - statuses_.data());
      status.members.resize(statuses_.size());
      status.phase = NodePhase::kServing;
      status.leader = 0;
      status.applied_ns = 100 * kNsPerSecond;
      status.rules = kNewestRules;
      status.digests = {{.position = 64, .digest = 7}};
      status.links = MemberLinks{.use_wireguard = true, .use_peer_ports = true};
    }
    statuses_[0].takes_commands = true;
  }

  [[nodiscard]] std::vector<SurveyedNode> Survey() const {
    std::vector<SurveyedNode> nodes(statuses_.size());
    for (std::size_t i = 0; i < nodes.size(); ++i) {
      nodes[i].addresses.id = static_cast<std::int32_t>(i);
      nodes[i].status = statuses_[i];
    }
    return nodes;
  }

  // A line for each check that is not good.
  static std::string Findings(const std::vector<MachineCheck>& checks) {
    std::string lines;
    for (const MachineCheck& check : checks) {
      if (check.outcome != CheckOutcome::kGood) {
        lines += check.outcome == CheckOutcome::kFault ? "fault " : "advice ";
        lines += check.subject + ": " + check.text + "\n";
      }
    }
    return lines;
  }

  std::vector<NodeStatus> statuses_ = std::vector<NodeStatus>(3);
};

TEST_F(DoctorChecksTest, AHealthyClusterHasNoFindings) {
  EXPECT_EQ(Findings(CheckCluster(Survey(), /*runs=*/true)), "");
  EXPECT_EQ(Findings(CheckMemberLinks(Survey())), "");
}

TEST_F(DoctorChecksTest, AnAbsentLeaderIsAFaultOnlyIfTheClusterShouldRun) {
  auto nodes = Survey();
  nodes[0].status.reset();
  EXPECT_THAT(Findings(CheckCluster(nodes, /*runs=*/true)), HasSubstr("fault members: member 0"));
  EXPECT_THAT(Findings(CheckCluster(nodes, /*runs=*/true)), HasSubstr("fault leader"));
  EXPECT_FALSE(Findings(CheckCluster(nodes, /*runs=*/false)).contains("fault"));
}

TEST_F(DoctorChecksTest, AMemberThatCannotRecordCountsAsLost) {
  const NodeStatus sound = statuses_[2];
  const auto expect_finding = [&](const std::string& text) {
    EXPECT_THAT(Findings(CheckCluster(Survey(), /*runs=*/true)),
                HasSubstr("fault spare members: the cluster would not survive the loss of one more "
                          "node, because 2 of its 3 members can record: member 2 " +
                          text));
    statuses_[2] = sound;
  };
  statuses_[2].phase = NodePhase::kStarting;
  expect_finding("is starting");
  statuses_[2].log_doubt = "it has lost power";
  expect_finding("may lack entries");
  statuses_[2].leader = -1;
  expect_finding("sees no leader");
  statuses_[2].applied_ns -= 11 * kNsPerSecond;
  expect_finding("is 11 s behind");
  statuses_[2].applied_ns = 0;  // an earlier version
  EXPECT_EQ(Findings(CheckCluster(Survey(), /*runs=*/true)), "");
}

TEST_F(DoctorChecksTest, FiveMembersCanSpareASecondAndOneMemberGetsOnlyAdvice) {
  statuses_.resize(5, NodeStatus(statuses_[2]));
  auto nodes = Survey();
  nodes[4].status.reset();
  EXPECT_FALSE(Findings(CheckCluster(nodes, /*runs=*/true)).contains("spare members"));
  nodes[3].status.reset();
  EXPECT_THAT(Findings(CheckCluster(nodes, /*runs=*/true)), HasSubstr("fault spare members"));
  nodes.resize(1);
  EXPECT_THAT(Findings(CheckCluster(nodes, /*runs=*/true)), HasSubstr("advice spare members"));
}

TEST_F(DoctorChecksTest, FindsWhatSetsAMemberApart) {
  statuses_[1].phase = NodePhase::kStarting;
  statuses_[1].version = "0.1.0";
  statuses_[1].digests[0].digest = 8;
  auto nodes = Survey();
  nodes[1].clock_offset_ns = 3 * kNsPerSecond;
  const std::string findings = Findings(CheckCluster(nodes, /*runs=*/true));
  EXPECT_THAT(findings, HasSubstr("advice members: member 1 is starting"));
  EXPECT_THAT(findings, HasSubstr("advice versions"));
  EXPECT_THAT(findings, HasSubstr("fault digests"));
  EXPECT_THAT(findings, HasSubstr("fault clocks: the clock of member 1 is +3.000 s"));
}

TEST_F(DoctorChecksTest, NamesTheMembersWithUnprotectedLinks) {
  statuses_[1].links = MemberLinks();
  statuses_[2].links.reset();  // an earlier version
  const std::string findings = Findings(CheckMemberLinks(Survey()));
  EXPECT_THAT(findings, HasSubstr("advice wireguard: member 1:"));
  EXPECT_THAT(findings, HasSubstr("advice peer ports: member 1, member 2:"));
}

TEST_F(DoctorChecksTest, FindsAMissingCertificateALoneOperatorAndAnUnknownUser) {
  const TemporaryDirectory data(TemporaryDirectory::InMemory());
  ExchangeConfig config;
  config.data_directory = data.path();
  config.http_address = config.sbe_address = "127.0.0.1:0";
  config.tls.chain = config.tls.key = data.Path("missing.pem");
  EXPECT_THAT(Findings(CheckMachine(config)), HasSubstr("fault certificate"));
  EXPECT_THAT(Findings(CheckMachine(config)), HasSubstr("advice operators: one operator can"));
  config.second_operator.separates_duties = true;
  EXPECT_FALSE(Findings(CheckMachine(config)).contains("operators"));
  const auto files = CheckFileAccess(config, "", "no-such-user");
  ASSERT_FALSE(files.has_value());
  EXPECT_EQ(files.error().code(), StatusCode::kInvalidArgument);
}

}  // namespace
}  // namespace lockstep
