// Tests the feed while an old site and its promoted standby both serve the store.
#include "services/auth/feed_service.h"

#include <gtest/gtest.h>

#include <cstdint>
#include <optional>
#include <string>

#include "auth/feed/gateway_report.h"
#include "base/clock.h"
#include "base/status.h"
#include "services/auth/auth_error.h"
#include "services/auth/user_changes.h"
#include "services/auth/vault.h"
#include "services/store/log_store.h"
#include "services/store/record_messages.h"
#include "services/store/record_node_for_test.h"

namespace lockstep {
namespace {

class FeedServiceTest : public testing::Test {
 protected:
  std::string Send(const std::string& request) {
    const bool strays = UnsealRecordRequest(RecordNode::Secret(), request).value().kind == stray_;
    return (strays ? old_site_ : new_site_).Send(request).body;
  }

  std::optional<RecordRequest::Kind> stray_;  // these requests reach the old site
  RecordNode old_site_;
  RecordNode new_site_;
  SystemClock clock_;
  LogStore store_{
      {.own_node = [this](const std::string& request, std::int64_t) { return Send(request); }},
      RecordNode::Secret(),
      clock_};
  Vault vault_{store_, RecordNode::Secret(), std::nullopt, clock_};
  FeedService feed_{vault_};
};

TEST_F(FeedServiceTest, NoResponseHasOneSitesPositionAndAnothersChanges) {
  ASSERT_TRUE(vault_.Transact([](Vault::Transaction& transaction) {
    WriteKeyRecord(transaction, {.api_key = "revoked", .is_revoked = true});
    return AuthResult<bool>(true);
  }));
  stray_ = RecordRequest::Kind::kChanged;
  const auto mixed = feed_.Read({});
  ASSERT_FALSE(mixed);
  EXPECT_EQ(mixed.error().code(), StatusCode::kUnavailable);

  stray_.reset();
  ASSERT_TRUE(feed_.Version());
  EXPECT_EQ(feed_.Read({}).value().head.count, 1U);
}

TEST_F(FeedServiceTest, AReportThatTheOldSiteHasTakenIsNotConfirmed) {
  const GatewayReport report{.kind = GatewayReport::Kind::kReserve, .accounts = {20'000}};
  stray_ = RecordRequest::Kind::kCommit;
  EXPECT_FALSE(feed_.Take(report));
  stray_.reset();
  EXPECT_NE(feed_.Take(report).value().position.version, 0U);
}

}  // namespace
}  // namespace lockstep
