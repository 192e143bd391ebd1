#include "node/roles/node_role.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "auth/crypto/master_key.h"
#include "base/os/data_directory.h"
#include "node/promotion/promotion_record.h"
#include "node/standby/standby_log.h"
#include "protocol/rules.h"
#include "testing/support/temporary_directory.h"

namespace lockstep {
namespace {

using ::testing::HasSubstr;

// No test gets as far as sending anything to a member.
class NodeRoleTest : public ::testing::Test {
 protected:
  [[nodiscard]] ExchangeConfig Standalone() const {
    ExchangeConfig config;
    config.data_directory = data_.path();
    config.dev = true;
    return config;
  }

  [[nodiscard]] ExchangeConfig Member() const {
    ExchangeConfig config = Standalone();
    for (const std::int32_t id : {0, 1, 2}) {
      config.members.emplace_back().id = id;
    }
    config.member = 1;
    config.has_mtu = true;
    config.heals = false;
    return config;
  }

  [[nodiscard]] ExchangeConfig Standby() const {
    ExchangeConfig config = Member();
    config.member = -1;
    config.is_standby = true;
    config.standby.emplace();
    return config;
  }

  static std::string Refusal(ServerCommand command, const ExchangeConfig& config) {
    const auto role = ChooseRole(command, config);
    return role ? (*role)->PrepareData().message() : role.error().message();
  }

  TemporaryDirectory data_;
  Leadership leadership_;
};

TEST_F(NodeRoleTest, AStandaloneExchangeTakesTheNewestRulesAndNeedsNoTicks) {
  const auto role = ChooseRole(ServerCommand::kExchange, Standalone()).value();
  EXPECT_EQ(role->options().node, 1);
  EXPECT_EQ(role->config().journal.rules, kNewestRules);
  EXPECT_EQ(role->config().tick_interval_ns, 0);
  EXPECT_TRUE(role->config().fast_path);
  EXPECT_EQ(role->MakeMembership(leadership_), nullptr);
  EXPECT_TRUE(role->PrepareData().ok());
}

TEST_F(NodeRoleTest, AMemberSendsEntriesThatFitInADatagram) {
  const auto role = ChooseRole(ServerCommand::kNode, Member()).value();
  EXPECT_TRUE(role->PrepareData().ok());
  EXPECT_EQ(role->options().node, 2);
  EXPECT_LT(role->options().batch_limit_bytes, role->config().aeron.mtu);
  EXPECT_EQ(role->options().sequencer_thread.kind, ThreadKind::kUrgent);
  EXPECT_FALSE(role->config().fast_path);
  EXPECT_EQ(role->MakeMembership(leadership_)->self(), 1);
}

TEST_F(NodeRoleTest, AStandbyHasAnIdOfItsOwnAndIgnoresDev) {
  const auto role = ChooseRole(ServerCommand::kNode, Standby()).value();
  EXPECT_EQ(role->options().node, 4);
  EXPECT_FALSE(role->config().dev);
  EXPECT_TRUE(role->options().skips_destruction);
}

TEST_F(NodeRoleTest, AStandbyBecomesAMemberWhenItsPromotionIsDone) {
  ASSERT_TRUE(WritePromotionRecord(data_.path(), {}).ok());
  EXPECT_THAT(Refusal(ServerCommand::kNode, Standby()), HasSubstr("unfinished"));

  ASSERT_TRUE(WritePromotionRecord(data_.path(), {.is_done = true}).ok());
  const auto role = ChooseRole(ServerCommand::kNode, Standby()).value();
  EXPECT_EQ(role->config().members.size(), 1U);
  EXPECT_EQ(role->options().node, 1);
  EXPECT_TRUE(role->config().dev);
}

TEST_F(NodeRoleTest, TheSettingsMustSuitTheCommand) {
  EXPECT_THAT(Refusal(ServerCommand::kNode, Standalone()), HasSubstr("must contain [cluster]"));
  EXPECT_THAT(Refusal(ServerCommand::kExchange, Member()),
              HasSubstr("settings of a cluster's node"));
  EXPECT_THAT(Refusal(ServerCommand::kExchange, Standby()),
              HasSubstr("settings of a cluster's node"));
  EXPECT_THAT(Refusal(ServerCommand::kExchange, ExchangeConfig()), HasSubstr("no data directory"));
}

TEST_F(NodeRoleTest, ReplicasRefuseToEmbedServices) {
  ExchangeConfig member = Member();
  member.auth.service = AuthConfig::kEmbedded;
  EXPECT_THAT(Refusal(ServerCommand::kNode, member), HasSubstr("cannot embed"));
  ExchangeConfig standby = Standby();
  standby.coordinator.service = CoordinatorConfig::kEmbedded;
  EXPECT_THAT(Refusal(ServerCommand::kNode, standby), HasSubstr("cannot embed"));
}

TEST_F(NodeRoleTest, AMemberEmbedsTheCoordinatorOnlyIfItAlreadyHasAMap) {
  ExchangeConfig member = Member();
  member.coordinator.service = CoordinatorConfig::kEmbedded;
  EXPECT_THAT(Refusal(ServerCommand::kNode, member), HasSubstr("cannot embed the Coordinator"));
  std::ofstream(data_part::kCoordinatorStore.In(data_.path())) << "a map";
  EXPECT_TRUE(ChooseRole(ServerCommand::kNode, member).has_value());
}

TEST_F(NodeRoleTest, OnlyAStandbyWithTheMembersKeysAcceptsAStandbysData) {
  std::filesystem::create_directories(StandbyLogDirectory(data_.path()));
  EXPECT_THAT(Refusal(ServerCommand::kExchange, Standalone()), HasSubstr("promote it first"));
  EXPECT_THAT(Refusal(ServerCommand::kNode, Member()), HasSubstr("promote it first"));
  EXPECT_THAT(Refusal(ServerCommand::kNode, Standby()), HasSubstr("needs the members' keys"));
  ASSERT_TRUE(MasterKey::LoadOrCreate(data_part::kMasterKey.In(data_.path())).has_value());
  EXPECT_EQ(Refusal(ServerCommand::kNode, Standby()), "");
}

TEST_F(NodeRoleTest, AStandbyRefusesTheDataOfTheOtherRoles) {
  ASSERT_TRUE(MasterKey::LoadOrCreate(data_part::kMasterKey.In(data_.path())).has_value());
  for (const auto& log : {data_part::kJournal, data_part::kArchive}) {
    std::filesystem::create_directories(log.In(data_.path()) + "/segment");
    EXPECT_THAT(Refusal(ServerCommand::kNode, Standby()), HasSubstr("a standby never replaces"));
    std::filesystem::remove_all(log.In(data_.path()));
  }
}

TEST_F(NodeRoleTest, AMemberThatHasServedNoticesLostData) {
  ExchangeConfig config = Member();
  MakeMemberRole(config)->OnServing();
  EXPECT_THAT(Refusal(ServerCommand::kNode, config), HasSubstr("is missing, although it existed"));
  config.begin_anew = true;
  EXPECT_EQ(Refusal(ServerCommand::kNode, config), "");
}

}  // namespace
}  // namespace lockstep
