#include "gateway/cluster_membership.h"

#include <gtest/gtest.h>

#include <string>

#include "testing/support/lease.h"

namespace lockstep {
namespace {

MemberAddress Member(std::int32_t id, const std::string& host = "node") {
  return {.member = id, .host = host, .rest_port = 8080, .sbe_port = 9090};
}

std::string ErrorFor(std::vector<MemberAddress> members) {
  const auto created = ClusterAddresses::Make(std::move(members));
  return created ? "" : created.error().message();
}

TEST(ClusterAddresses, BuildsUrlsFromNamesAndNumericAddresses) {
  const auto created = ClusterAddresses::Make({Member(0, "node-a.example"), Member(1, "fe80::1")});
  ASSERT_TRUE(created) << created.error().message();
  EXPECT_EQ(created->Find(0)->RestUrl(), "http://node-a.example:8080");
  EXPECT_EQ(created->Find(1)->RestUrl(), "http://[fe80::1]:8080");
  EXPECT_EQ(created->Find(1)->SbeAddress(), "[fe80::1]:9090");
  EXPECT_EQ(created->Find(2), nullptr);
}

TEST(ClusterAddresses, RejectsInvalidMembers) {
  EXPECT_EQ(ErrorFor({Member(-1)}), "member -1: the id must not be negative");
  EXPECT_EQ(ErrorFor({Member(1), Member(1)}), "member 1: duplicate id");
  EXPECT_EQ(ErrorFor({Member(1, "")}).substr(0, 18), "member 1: the host");
  EXPECT_EQ(ErrorFor({Member(1, "a\r\nX: y")}).substr(0, 18), "member 1: the host");
  EXPECT_EQ(ErrorFor({Member(1, "a/b")}).substr(0, 18), "member 1: the host");
  EXPECT_EQ(ErrorFor({Member(1, std::string(255, 'a'))}).substr(0, 18), "member 1: the host");
  MemberAddress other_scheme = Member(1);
  other_scheme.scheme = "ftp";
  EXPECT_EQ(ErrorFor({other_scheme}), "member 1: the scheme must be http or https");
  MemberAddress no_port = Member(1);
  no_port.sbe_port = 0;
  EXPECT_EQ(ErrorFor({no_port}), "member 1: ports must be 1 to 65535");
}

TEST(ClusterMembership, HintsOnlyAtAnotherMemberThatLeads) {
  Leadership leadership;
  ClusterMembership cluster(leadership, *ClusterAddresses::Make({Member(1), Member(2, "b")}), 1);
  EXPECT_EQ(cluster.Hint().address, nullptr);
  leadership.SetLeader(2);
  cluster.RecordTerm(4);
  cluster.RecordTerm(3);
  EXPECT_EQ(cluster.Hint().leader, 2);
  EXPECT_EQ(cluster.Hint().term, 4);
  EXPECT_EQ(LeaderJsonMembers(cluster.Hint()),
            R"("leader":2,"term":4,"rest":"http://b:8080","sbe":"b:9090")");
  leadership.SetLeader(1);
  EXPECT_EQ(cluster.Hint().address, nullptr) << "a node never redirects to itself";
  EXPECT_EQ(cluster.HintFor(1).address->host, "node");
  leadership.SetLeader(3);
  EXPECT_EQ(cluster.Hint().address, nullptr) << "not configured";
}

TEST(ClusterMembership, LeadsOnlyWhenAcceptingCommandsAndHoldingTheLease) {
  Leadership leadership;
  const ClusterMembership cluster(leadership, {}, 1);
  EXPECT_EQ(cluster.WhyNotLeading(10), "no leader");
  leadership.SetLeader(2);
  EXPECT_EQ(cluster.WhyNotLeading(10), "follower of 2");
  leadership.SetLeader(1);
  leadership.Open(1);
  EXPECT_EQ(cluster.WhyNotLeading(10), "leader without a lease");
  testing_support::GrantLease(leadership, 11);
  EXPECT_EQ(cluster.WhyNotLeading(10), std::nullopt);
}

}  // namespace
}  // namespace lockstep
