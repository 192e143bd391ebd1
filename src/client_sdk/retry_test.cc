// Tests every branch of the retry rules through the public client, with scripted nodes, over both
// transports.
#include <gtest/gtest.h>

#include <atomic>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "base/strong_id.h"
#include "client_sdk/scripted_client_for_test.h"
#include "client_sdk/scripted_node_for_test.h"
#include "lockstep/client.h"
#include "lockstep/orders.h"
#include "lockstep_sbe/SessionError.h"

namespace lockstep {
namespace {

class SdkRetryTest : public ScriptedClientTest, public testing::WithParamInterface<sdk::Transport> {
 protected:
  SdkRetryTest() { transport_ = GetParam(); }
};

INSTANTIATE_TEST_SUITE_P(Ways, SdkRetryTest,
                         testing::Values(sdk::Transport::kBinary, sdk::Transport::kWebSocket),
                         [](const auto& way) {
                           return way.param == sdk::Transport::kBinary ? "OverTcp"
                                                                       : "OverWebSocket";
                         });

TEST_P(SdkRetryTest, AnAnswerIsAnAnswer) {
  Open();
  const sdk::OrderAnswer response = Place();
  EXPECT_TRUE(response.ok()) << response.reason;
  EXPECT_EQ(response.order_id, ScriptedNode::kOrderId);
  EXPECT_EQ(response.status, sdk::OrderStatus::kNew);
  EXPECT_FALSE(response.is_replayed);
  ExpectSendings(a_, 1, IdOf(response));
  ExpectSendings(b_, 0, {});
}

TEST_P(SdkRetryTest, ARejectIsFinal) {
  a_.SetScript(
      [](const auto& request) { request.Reject(sbe::RejectReason::INSUFFICIENT_BALANCE); });
  Open();
  const sdk::OrderAnswer response = Place();
  EXPECT_EQ(response.outcome, sdk::Outcome::kRejected);
  EXPECT_EQ(response.reason, "INSUFFICIENT_BALANCE");
  ExpectSendings(a_, 1, IdOf(response));
}

TEST_P(SdkRetryTest, ARefusalOfTheGatewayIsFinal) {
  a_.SetScript([](const auto& request) { request.Refuse(sbe::SessionError::PERMISSION_DENIED); });
  Open();
  const sdk::OrderAnswer response = Place();
  EXPECT_EQ(response.outcome, sdk::Outcome::kInvalid);
  EXPECT_EQ(response.reason, "PERMISSION_DENIED: as the script says");
  ExpectSendings(a_, 1, IdOf(response));
}

TEST_P(SdkRetryTest, ALeaderHintIsFollowedWithTheSameRequestId) {
  a_.SetScript([this](const auto& request) { request.Redirect(5, &b_); });
  Open();
  const sdk::OrderAnswer response = Place();
  EXPECT_TRUE(response.ok()) << response.reason;
  ExpectSendings(a_, 1, IdOf(response));
  ExpectSendings(b_, 1, IdOf(response));
  // The client remembers the leader.
  const sdk::OrderAnswer next = Place();
  EXPECT_TRUE(next.ok());
  EXPECT_EQ(a_.received().size(), 1U);
}

TEST_P(SdkRetryTest, ANodeThatWasNotInTheListIsFoundByAHint) {
  ScriptedNode stranger(Accept);
  a_.SetScript([&](const auto& request) { request.Redirect(5, &stranger); });
  Open();
  const sdk::OrderAnswer response = Place();
  EXPECT_TRUE(response.ok()) << response.reason;
  ExpectSendings(stranger, 1, IdOf(response));
}

TEST_P(SdkRetryTest, NodesThatNameEachOtherAreAskedMoreAndMoreSlowly) {
  a_.SetScript([this](const auto& request) { request.Redirect(5, &b_); });
  b_.SetScript([this](const auto& request) { request.Redirect(5, &a_); });
  Open(milliseconds(1'000));
  const sdk::OrderAnswer response = Place();
  EXPECT_EQ(response.outcome, sdk::Outcome::kNotExecuted) << response.reason;
  // The first request, three hints, then pauses of at least 5, 10, 20, 40 and 80 ms.
  EXPECT_LE(a_.received().size() + b_.received().size(), 4U + 4U + 1'000U / 80U + 1U);
  EXPECT_GE(a_.received().size() + b_.received().size(), 4U);
}

TEST_P(SdkRetryTest, WhileNobodyLeadsAnyNodeIsAsked) {
  a_.SetScript([](const auto& request) { request.Redirect(5, nullptr); });
  std::atomic<int> asked{0};
  b_.SetScript([&](const auto& request) {
    if (++asked < 3) {
      request.Redirect(5, nullptr);
    } else {
      request.Report(1);
    }
  });
  Open();
  const sdk::OrderAnswer response = Place();
  EXPECT_TRUE(response.ok()) << response.reason;
  EXPECT_GE(a_.received().size(), 2U);
  ExpectSendings(b_, 3, IdOf(response));
}

TEST_P(SdkRetryTest, ANewLeaderEventIsFollowedAtOnce) {
  // No node accepts the request before the event. After it, only the named node does.
  a_.SetScript([](const auto& request) { request.Redirect(5, nullptr); });
  b_.SetScript([](const auto& request) { request.Redirect(5, nullptr); });
  ScriptedNode next(Accept);
  Open();
  std::thread news([&] {
    ASSERT_TRUE(Await([&] { return b_.received().size() >= 2; }));
    b_.TellNewLeader(6, &next);
  });
  const sdk::OrderAnswer response = Place();
  news.join();
  EXPECT_TRUE(response.ok()) << response.reason;
  ExpectSendings(next, 1, IdOf(response));
  EXPECT_GE(client_->Statistics().leader_changes_told, 1U);
}

TEST_P(SdkRetryTest, AnIdleClientHearsOfTheNewLeaderToo) {
  Open();
  a_.TellNewLeader(6, &b_);
  ASSERT_TRUE(Await([&] { return client_->Statistics().leader_changes_told >= 1; }));
  EXPECT_TRUE(Place().ok());
  EXPECT_TRUE(a_.received().empty());
}

TEST_P(SdkRetryTest, AConnectionThatBreaksLeadsToAnotherNode) {
  a_.SetScript([](const auto& request) { request.CloseConnection(); });
  b_.SetScript([](const auto& request) { request.Replay(); });  // the request had reached the log
  Open();
  const sdk::OrderAnswer response = Place();
  EXPECT_TRUE(response.ok()) << response.reason;
  EXPECT_TRUE(response.is_replayed);
  EXPECT_EQ(response.order_id, ScriptedNode::kOrderId);
  ExpectSendings(a_, 1, IdOf(response));
  ExpectSendings(b_, 1, IdOf(response));
}

TEST_P(SdkRetryTest, ANodeThatIsGoneIsForgotten) {
  for (const bool standby : {true, false}) {
    Open(milliseconds(3'000), standby);
    a_.Vanish();
    EXPECT_TRUE(Place().ok());
    EXPECT_TRUE(a_.received().empty());
    a_.Return();
  }
}

TEST_P(SdkRetryTest, ANodeThatComesBackIsUsedAgain) {
  Open();
  a_.Vanish();
  b_.Vanish();
  std::thread back([&] {
    std::this_thread::sleep_for(milliseconds(100));
    b_.Return();
  });
  const sdk::OrderAnswer response = Place();
  back.join();
  EXPECT_TRUE(response.ok()) << response.reason;
}

TEST_P(SdkRetryTest, SilenceLeadsToAnotherNode) {
  a_.SetScript(Ignore);
  Open();
  const sdk::OrderAnswer response = Place();
  EXPECT_TRUE(response.ok()) << response.reason;
  ExpectSendings(a_, 1, IdOf(response));
  ExpectSendings(b_, 1, IdOf(response));
}

TEST_P(SdkRetryTest, AnOutcomeThatANodeDoesNotKnowIsAskedForElsewhere) {
  for (const auto error : {sbe::SessionError::OUTCOME_UNKNOWN, sbe::SessionError::STORAGE_FAILED}) {
    a_.SetScript([error](const auto& request) { request.Refuse(error); });
    b_.SetScript([](const auto& request) { request.Replay(); });
    Open();
    const sdk::OrderAnswer response = Place();
    EXPECT_TRUE(response.ok()) << response.reason;
    EXPECT_TRUE(response.is_replayed);
  }
}

TEST_P(SdkRetryTest, BackPressureAndLimitsAreWaitedOutAtTheSameNode) {
  std::atomic<int> asked{0};
  a_.SetScript([&](const auto& request) {
    if (++asked < 3) {
      request.Refuse(asked == 1 ? sbe::SessionError::BACK_PRESSURED
                                : sbe::SessionError::TOO_MANY_REQUESTS);
    } else {
      request.Report(1);
    }
  });
  Open();
  const sdk::OrderAnswer response = Place();
  EXPECT_TRUE(response.ok()) << response.reason;
  ExpectSendings(a_, 3, IdOf(response));
  ExpectSendings(b_, 0, {});
}

TEST_P(SdkRetryTest, AtTheDeadlineWhatMayHaveHappenedIsUnknown) {
  a_.SetScript(Ignore);
  b_.SetScript([](const auto& request) { request.Redirect(5, nullptr); });
  Open(milliseconds(500));
  const sdk::OrderAnswer response = Place();
  EXPECT_EQ(response.outcome, sdk::Outcome::kUnknown);
  // Sent again with its id, the request gets an answer.
  a_.SetScript([](const auto& request) { request.Replay(); });
  sdk::NewOrder order = SomeOrder();
  order.request_id = response.request_id;
  const sdk::OrderAnswer again = client_->PlaceOrder(order);
  EXPECT_TRUE(again.ok()) << again.reason;
  EXPECT_EQ(again.request_id, response.request_id);
}

TEST_P(SdkRetryTest, AtTheDeadlineWhatNobodyTookNeverHappened) {
  a_.SetScript([](const auto& request) { request.Redirect(5, nullptr); });
  b_.SetScript([](const auto& request) { request.Refuse(sbe::SessionError::SHUTTING_DOWN); });
  Open(milliseconds(300));
  EXPECT_EQ(Place().outcome, sdk::Outcome::kNotExecuted);
  a_.Vanish();
  b_.Vanish();
  // The first command may have been executed: it was written before the client noticed that the
  // nodes were gone.
  static_cast<void>(Place());
  EXPECT_EQ(Place().outcome, sdk::Outcome::kNotExecuted);
}

TEST_P(SdkRetryTest, ARefusalDoesNotTellWhatAnotherNodeHasDone) {
  a_.SetScript(Ignore);  // the command may be in this node's log
  b_.SetScript([](const auto& request) { request.Refuse(sbe::SessionError::PERMISSION_DENIED); });
  Open();
  const sdk::OrderAnswer response = Place();
  EXPECT_EQ(response.outcome, sdk::Outcome::kUnknown);
  EXPECT_EQ(response.reason, "PERMISSION_DENIED: as the script says");
  // After a report that the symbol has moved, it is unknown as well.
  a_.SetScript(Ignore);
  b_.SetScript([this](const auto& request) { request.Move("B", a_); });
  Open();
  EXPECT_EQ(Place().outcome, sdk::Outcome::kUnknown);
}

TEST_P(SdkRetryTest, ANodeThatEndsTheSessionIsLeft) {
  a_.SetScript([](const auto& request) { request.EndSession(sbe::SessionError::SLOW_CONSUMER); });
  b_.SetScript([](const auto& request) { request.Replay(); });
  Open();
  const sdk::OrderAnswer response = Place();
  EXPECT_TRUE(response.ok()) << response.reason;
  EXPECT_TRUE(response.is_replayed);
  ExpectSendings(b_, 1, IdOf(response));
}

TEST_P(SdkRetryTest, ANodeThatSaysItDoesNotLeadIsLeft) {
  a_.SetScript([](const auto& request) { request.Refuse(sbe::SessionError::NOT_LEADER); });
  Open();
  const sdk::OrderAnswer response = Place();
  EXPECT_TRUE(response.ok()) << response.reason;
  ExpectSendings(a_, 1, IdOf(response));
  ExpectSendings(b_, 1, IdOf(response));
}

// The scripted nodes answer no ping. To an idle client they look like paused nodes.
TEST_P(SdkRetryTest, AnIdleConnectionToANodeThatIsPausedIsReplaced) {
  Open();
  EXPECT_TRUE(Await([this] { return client_->Statistics().connections_lost >= 1; }));
  EXPECT_TRUE(Place().ok());
}

TEST_P(SdkRetryTest, ARejectThatWasLostIsToldAgain) {
  a_.SetScript([](const auto& request) { request.CloseConnection(); });
  b_.SetScript(
      [](const auto& request) { request.Replay(sbe::RejectReason::INSUFFICIENT_BALANCE); });
  Open();
  const sdk::OrderAnswer response = Place();
  EXPECT_EQ(response.outcome, sdk::Outcome::kRejected);
  EXPECT_EQ(response.reason, "INSUFFICIENT_BALANCE");
  EXPECT_TRUE(response.is_replayed);
}

TEST_P(SdkRetryTest, AnElectionWithoutAWinnerSendsNobodyAnywhere) {
  Open();
  a_.TellNewLeader(6, nullptr);
  ASSERT_TRUE(Await([&] { return client_->Statistics().leader_changes_told >= 1; }));
  const sdk::OrderAnswer response = Place();
  EXPECT_TRUE(response.ok()) << response.reason;
  ExpectSendings(a_, 1, IdOf(response));
}

TEST_P(SdkRetryTest, AnAnswerThatComesLateIsTheAnswer) {
  // The first node is slow, and the second does not lead. The first one's late answer counts.
  struct Held {
    std::mutex mutex;
    std::optional<ScriptedRequest> request;
  };
  // Owned by the nodes' scripts, because a repeated request may reach them after the test.
  const auto held = std::make_shared<Held>();
  a_.SetScript([held](const auto& request) {
    const std::lock_guard lock(held->mutex);
    held->request = request;
  });
  b_.SetScript([held](const auto& request) {
    const std::lock_guard lock(held->mutex);
    held->request->Report(1);
    request.Redirect(5, nullptr);
  });
  Open();
  const sdk::OrderAnswer response = Place();
  EXPECT_TRUE(response.ok()) << response.reason;
  EXPECT_FALSE(response.is_replayed);
}

TEST_P(SdkRetryTest, AQueryIsAnsweredByOneNodeWhole) {
  Open();
  a_.CutQuery();
  const sdk::OrdersAnswer orders = client_->OpenOrders("BTCUSDT");
  EXPECT_TRUE(orders.ok()) << orders.reason;
  EXPECT_EQ(orders.orders.size(), 1U);
  EXPECT_TRUE(client_->Balances().ok());
}

TEST_P(SdkRetryTest, ASymbolOfAnotherClusterIsTradedThere) {
  ScriptedNode other(Accept);
  a_.SetScript([&](const auto& request) { request.Move("B", other); });
  Open();
  const sdk::OrderAnswer response = Place();
  EXPECT_TRUE(response.ok()) << response.reason;
  ExpectSendings(a_, 1, IdOf(response));
  ExpectSendings(other, 1, IdOf(response));
  // The client remembers the move, also for calls that do not wait.
  std::atomic<bool> done{false};
  client_->PlaceOrder(SomeOrder(), [&](const sdk::OrderAnswer& next) { done.store(next.ok()); });
  EXPECT_TRUE(Await([&] { return done.load(); }));
  EXPECT_EQ(a_.received().size(), 1U);
}

TEST_P(SdkRetryTest, AFollowerOfTheWrongClusterIsEnoughToBegin) {
  ScriptedNode leader(Accept);
  ScriptedNode follower([&](const auto& request) { request.Redirect(5, &leader); });
  for (ScriptedNode* node : {&a_, &b_}) {
    node->SetScript([&](const auto& request) { request.Move("B", follower); });
  }
  Open();
  const sdk::OrderAnswer response = Place();
  EXPECT_TRUE(response.ok()) << response.reason;
  ExpectSendings(a_, 1, IdOf(response));
  ExpectSendings(follower, 1, IdOf(response));
  ExpectSendings(leader, 1, IdOf(response));
}

TEST_P(SdkRetryTest, BalancesAreThoseOfTheClustersThatAnswer) {
  ScriptedNode other(Accept);
  a_.SetScript([&](const auto& request) { request.Move("B", other); });
  Open(milliseconds(500));
  ASSERT_TRUE(Place().ok());  // now the client knows both clusters
  const sdk::BalancesAnswer both = client_->Balances();
  EXPECT_TRUE(both.ok());
  EXPECT_EQ(both.balances.size(), 2U);
  EXPECT_TRUE(both.missing.empty());
  other.Vanish();
  const sdk::BalancesAnswer one = client_->Balances();
  EXPECT_TRUE(one.ok()) << one.reason;
  EXPECT_EQ(one.balances.size(), 1U);
  EXPECT_EQ(one.missing, std::vector<std::string>{"B"});
  a_.Vanish();
  b_.Vanish();
  const sdk::BalancesAnswer none = client_->Balances();
  EXPECT_EQ(none.outcome, sdk::Outcome::kNotExecuted);
  EXPECT_EQ(none.missing.size(), 2U);
}

TEST_P(SdkRetryTest, ClustersThatNameEachOtherEndInAnAnswer) {
  a_.SetScript([&](const auto& request) { request.Move("B", b_); });
  b_.SetScript([&](const auto& request) { request.Move("A", a_); });
  Open();
  EXPECT_EQ(Place().outcome, sdk::Outcome::kNotExecuted);
  std::atomic<bool> done{false};
  client_->PlaceOrder(SomeOrder(), [&](const sdk::OrderAnswer& response) {
    done.store(response.outcome == sdk::Outcome::kNotExecuted);
  });
  EXPECT_TRUE(Await([&] { return done.load(); }));
}

TEST_P(SdkRetryTest, ManyRequestsKeepTheirOrderAcrossAChangeOfLeader) {
  // The second node begins to lead after it has refused one command. The commands after that one
  // must not overtake it.
  a_.SetScript([this](const auto& request) { request.Redirect(5, &b_); });
  std::atomic<int> asked{0};
  b_.SetScript([&](const auto& request) {
    if (++asked == 1) {
      request.Redirect(5, nullptr);
    } else {
      request.Report(1);
    }
  });
  Open();
  std::vector<RequestId> sent;
  std::atomic<int> answered{0};
  for (int i = 0; i < 20; ++i) {
    sdk::NewOrder order = SomeOrder();
    order.request_id = {.high = 9, .low = static_cast<std::uint64_t>(i) + 1};
    sent.push_back({9, static_cast<std::uint64_t>(i) + 1});
    client_->PlaceOrder(order, [&](const sdk::OrderAnswer& response) {
      EXPECT_TRUE(response.ok()) << response.reason;
      ++answered;
    });
  }
  ASSERT_TRUE(Await([&] { return answered == 20; }));
  std::vector<RequestId> taken = b_.received();
  taken.erase(taken.begin());  // the refused one
  EXPECT_EQ(taken, sent);
}

TEST_P(SdkRetryTest, WhatTheLastLeaderHasCommittedDoesNotMeanThatTheNextOneLeads) {
  // The next leader reports the first order, which the last one has committed. It still refuses the
  // second, and then begins to lead.
  a_.SetScript([this](const auto& request) { request.Redirect(5, &b_); });
  std::atomic<int> asked{0};
  b_.SetScript([&](const auto& request) {
    const int number = ++asked;
    if (number == 1) {
      request.ReportForAnother(1);
    } else if (number == 2) {
      request.Redirect(5, nullptr);
    } else {
      request.Report(1);
    }
  });
  Open();
  std::vector<RequestId> sent;
  std::atomic<int> answered{0};
  for (std::uint64_t i = 1; i <= 20; ++i) {
    sdk::NewOrder order = SomeOrder();
    order.request_id = {.high = 9, .low = i};
    sent.push_back({9, i});
    client_->PlaceOrder(order, [&](const sdk::OrderAnswer& response) {
      EXPECT_TRUE(response.ok()) << response.reason;
      ++answered;
    });
  }
  ASSERT_TRUE(Await([&] { return answered == 20; }));
  std::vector<RequestId> taken = b_.received();
  taken.erase(taken.begin() + 1);  // the refused one
  EXPECT_EQ(taken, sent);
}

}  // namespace
}  // namespace lockstep
