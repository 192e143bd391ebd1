// Tests every branch of the retry rules through the public client, with scripted nodes, over both
// transports.
#include <gtest/gtest.h>

#include <atomic>
#include <cstdint>
#include <functional>
#include <future>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "base/strong_id.h"
#include "lockstep/sdk.h"
#include "lockstep_sbe/CancelAllAfter.h"
#include "lockstep_sbe/SessionError.h"
#include "protocol/entry.h"
#include "sdk/scripted_client_for_test.h"
#include "sdk/scripted_node_for_test.h"

namespace lockstep {
namespace {

constexpr milliseconds kLongestPause(160);  // between two attempts

class SdkRetryTest : public ScriptedClientTest, public testing::WithParamInterface<sdk::Transport> {
 protected:
  SdkRetryTest() { transport_ = GetParam(); }
};

INSTANTIATE_TEST_SUITE_P(Transports, SdkRetryTest,
                         testing::Values(sdk::Transport::kBinary, sdk::Transport::kWebSocket),
                         [](const auto& transport) {
                           return transport.param == sdk::Transport::kBinary ? "OverTcp"
                                                                             : "OverWebSocket";
                         });

TEST_P(SdkRetryTest, AnAcceptedOrderIsSentOnce) {
  Open();
  const sdk::OrderResponse response = Place();
  EXPECT_TRUE(response.ok()) << response.reason;
  EXPECT_EQ(response.order_id, ScriptedNode::kOrderId);
  EXPECT_EQ(response.status, sdk::OrderStatus::kNew);
  EXPECT_FALSE(response.is_replayed);
  ExpectReceived(a_, 1, IdOf(response));
  ExpectReceived(b_, 0, {});
}

TEST_P(SdkRetryTest, ARejectIsFinal) {
  a_.SetScript(
      [](const auto& request) { request.Reject(sbe::RejectReason::INSUFFICIENT_BALANCE); });
  Open();
  const sdk::OrderResponse response = Place();
  EXPECT_EQ(response.outcome, sdk::Outcome::kRejected);
  EXPECT_EQ(response.reason, "INSUFFICIENT_BALANCE");
  ExpectReceived(a_, 1, IdOf(response));
}

TEST_P(SdkRetryTest, ASessionRejectIsFinal) {
  a_.SetScript(
      [](const auto& request) { request.SessionReject(sbe::SessionError::PERMISSION_DENIED); });
  Open();
  const sdk::OrderResponse response = Place();
  EXPECT_EQ(response.outcome, sdk::Outcome::kInvalid);
  EXPECT_EQ(response.reason, "PERMISSION_DENIED: as the script says");
  ExpectReceived(a_, 1, IdOf(response));
}

TEST_P(SdkRetryTest, ALeaderHintIsFollowedWithTheSameRequestId) {
  a_.SetScript([this](const auto& request) { request.Redirect(5, &b_); });
  Open();
  const sdk::OrderResponse response = Place();
  EXPECT_TRUE(response.ok()) << response.reason;
  ExpectReceived(a_, 1, IdOf(response));
  ExpectReceived(b_, 1, IdOf(response));
  // The client remembers the leader.
  const sdk::OrderResponse next = Place();
  EXPECT_TRUE(next.ok());
  EXPECT_EQ(a_.received().size(), 1U);
}

TEST_P(SdkRetryTest, ANodeThatWasNotInTheListIsFoundByAHint) {
  ScriptedNode stranger(Accept);
  a_.SetScript([&](const auto& request) { request.Redirect(5, &stranger); });
  Open();
  const sdk::OrderResponse response = Place();
  EXPECT_TRUE(response.ok()) << response.reason;
  ExpectReceived(stranger, 1, IdOf(response));
}

TEST_P(SdkRetryTest, ARedirectLoopBacksOff) {
  a_.SetScript([this](const auto& request) { request.Redirect(5, &b_); });
  b_.SetScript([this](const auto& request) { request.Redirect(5, &a_); });
  OpenWithStoppedClock(milliseconds(900));
  auto response = BeginPlacing();
  // The first request and three hints need no time. Each further attempt follows a pause.
  std::uint64_t attempts = 4;
  ASSERT_TRUE(AwaitRedirects(attempts));
  for (int pauses = 0; pauses < 5; ++pauses) {
    host_.Advance(kLongestPause);
    ASSERT_TRUE(AwaitRedirects(++attempts));
  }
  host_.Advance(kLongestPause);
  EXPECT_EQ(response.get().outcome, sdk::Outcome::kNotExecuted);
  EXPECT_EQ(a_.received().size() + b_.received().size(), attempts);
}

TEST_P(SdkRetryTest, AllNodesAreTriedWhileThereIsNoLeader) {
  a_.SetScript([](const auto& request) { request.Redirect(5, nullptr); });
  std::atomic<int> attempts{0};
  b_.SetScript([&](const auto& request) {
    if (++attempts < 3) {
      request.Redirect(5, nullptr);
    } else {
      request.Report(1);
    }
  });
  Open();
  const sdk::OrderResponse response = Place();
  EXPECT_TRUE(response.ok()) << response.reason;
  EXPECT_GE(a_.received().size(), 2U);
  ExpectReceived(b_, 3, IdOf(response));
}

TEST_P(SdkRetryTest, ANewLeaderEventIsFollowedImmediately) {
  // No node accepts the request before the event. After it, only the named node does.
  a_.SetScript([](const auto& request) { request.Redirect(5, nullptr); });
  b_.SetScript([](const auto& request) { request.Redirect(5, nullptr); });
  ScriptedNode next(Accept);
  Open();
  std::thread news([&] {
    ASSERT_TRUE(Await([&] { return b_.received().size() >= 2; }));
    b_.NotifyNewLeader(6, &next);
  });
  const sdk::OrderResponse response = Place();
  news.join();
  EXPECT_TRUE(response.ok()) << response.reason;
  ExpectReceived(next, 1, IdOf(response));
  EXPECT_GE(client_->Statistics().leader_changes_told, 1U);
}

TEST_P(SdkRetryTest, AnIdleClientFollowsANewLeaderEvent) {
  Open();
  a_.NotifyNewLeader(6, &b_);
  ASSERT_TRUE(Await([&] { return client_->Statistics().leader_changes_told >= 1; }));
  EXPECT_TRUE(Place().ok());
  EXPECT_TRUE(a_.received().empty());
}

TEST_P(SdkRetryTest, FailsOverWhenTheConnectionBreaks) {
  a_.SetScript([](const auto& request) { request.CloseConnection(); });
  b_.SetScript([](const auto& request) { request.Replay(); });  // the request had reached the log
  Open();
  const sdk::OrderResponse response = Place();
  EXPECT_TRUE(response.ok()) << response.reason;
  EXPECT_TRUE(response.is_replayed);
  EXPECT_EQ(response.order_id, ScriptedNode::kOrderId);
  ExpectReceived(a_, 1, IdOf(response));
  ExpectReceived(b_, 1, IdOf(response));
}

TEST_P(SdkRetryTest, AnOfflineNodeIsSkipped) {
  for (const bool standby : {true, false}) {
    Open(milliseconds(60'000), standby);
    a_.GoOffline();
    EXPECT_TRUE(Place().ok());
    EXPECT_TRUE(a_.received().empty());
    a_.GoOnline();
  }
}

TEST_P(SdkRetryTest, ANodeThatComesBackIsUsedAgain) {
  Open();
  a_.GoOffline();
  b_.GoOffline();
  std::thread back([&] {
    std::this_thread::sleep_for(milliseconds(100));
    b_.GoOnline();
  });
  const sdk::OrderResponse response = Place();
  back.join();
  EXPECT_TRUE(response.ok()) << response.reason;
}

TEST_P(SdkRetryTest, FailsOverAfterATimeout) {
  a_.SetScript(Ignore);
  Open();
  const sdk::OrderResponse response = Place();
  EXPECT_TRUE(response.ok()) << response.reason;
  ExpectReceived(a_, 1, IdOf(response));
  ExpectReceived(b_, 1, IdOf(response));
}

TEST_P(SdkRetryTest, AnUnknownOutcomeIsRetriedOnAnotherNode) {
  for (const auto error : {sbe::SessionError::OUTCOME_UNKNOWN, sbe::SessionError::STORAGE_FAILED}) {
    a_.SetScript([error](const auto& request) { request.SessionReject(error); });
    b_.SetScript([](const auto& request) { request.Replay(); });
    Open();
    const sdk::OrderResponse response = Place();
    EXPECT_TRUE(response.ok()) << response.reason;
    EXPECT_TRUE(response.is_replayed);
  }
}

TEST_P(SdkRetryTest, BackPressureAndRateLimitsAreRetriedOnTheSameNode) {
  std::atomic<int> attempts{0};
  a_.SetScript([&](const auto& request) {
    if (++attempts < 3) {
      request.SessionReject(attempts == 1 ? sbe::SessionError::BACK_PRESSURED
                                          : sbe::SessionError::TOO_MANY_REQUESTS);
    } else {
      request.Report(1);
    }
  });
  Open();
  const sdk::OrderResponse response = Place();
  EXPECT_TRUE(response.ok()) << response.reason;
  ExpectReceived(a_, 3, IdOf(response));
  ExpectReceived(b_, 0, {});
}

TEST_P(SdkRetryTest, APossiblyExecutedRequestIsUnknownAtTheDeadline) {
  a_.SetScript(Ignore);
  b_.SetScript([](const auto& request) { request.Redirect(5, nullptr); });
  Open(milliseconds(60'000));
  auto placing = BeginPlacing();
  // After the response timeout and a pause, the second node turns the request away.
  ASSERT_TRUE(AwaitRedirects(1));
  host_.StopClock();
  host_.Advance(milliseconds(60'001));
  const sdk::OrderResponse response = placing.get();
  EXPECT_EQ(response.outcome, sdk::Outcome::kUnknown);
  host_.ResumeClock();
  // Resent with the same id, the request gets a response.
  a_.SetScript([](const auto& request) { request.Replay(); });
  sdk::NewOrder order = SomeOrder();
  order.request_id = response.request_id;
  const sdk::OrderResponse again = client_->PlaceOrder(order);
  EXPECT_TRUE(again.ok()) << again.reason;
  EXPECT_EQ(again.request_id, response.request_id);
}

TEST_P(SdkRetryTest, ARequestThatNoNodeAcceptedIsNotExecuted) {
  a_.SetScript([](const auto& request) { request.Redirect(5, nullptr); });
  b_.SetScript([this](const auto& request) {
    request.SessionReject(sbe::SessionError::SHUTTING_DOWN);
    b_.NotifyNewLeader(5, nullptr);
  });
  OpenWithStoppedClock(milliseconds(300));
  auto refused = BeginPlacing();
  ASSERT_TRUE(AwaitRedirects(1));
  host_.Advance(kLongestPause);
  // The client handles the event after the rejection. Until then, the outcome is unknown.
  ASSERT_TRUE(Await([this] { return client_->Statistics().leader_changes_told >= 1; }));
  // Both the pause and the deadline pass, and the client must make no further attempt.
  host_.Advance(kLongestPause);
  EXPECT_EQ(refused.get().outcome, sdk::Outcome::kNotExecuted);
  EXPECT_EQ(a_.received().size() + b_.received().size(), 2U);

  a_.GoOffline();
  b_.GoOffline();
  ASSERT_TRUE(Await([this] { return client_->Statistics().connections_lost == 2; }));
  host_.ResumeClock();
  EXPECT_EQ(Place().outcome, sdk::Outcome::kNotExecuted);
}

TEST_P(SdkRetryTest, ASessionRejectAfterATimeoutLeavesTheOutcomeUnknown) {
  a_.SetScript(Ignore);  // the command may be in this node's log
  b_.SetScript(
      [](const auto& request) { request.SessionReject(sbe::SessionError::PERMISSION_DENIED); });
  Open();
  const sdk::OrderResponse response = Place();
  EXPECT_EQ(response.outcome, sdk::Outcome::kUnknown);
  EXPECT_EQ(response.reason, "PERMISSION_DENIED: as the script says");
  // The outcome is also unknown after a redirect to another cluster.
  a_.SetScript(Ignore);
  b_.SetScript([this](const auto& request) { request.RedirectToCluster("B", a_); });
  Open();
  EXPECT_EQ(Place().outcome, sdk::Outcome::kUnknown);
}

TEST_P(SdkRetryTest, FailsOverWhenTheNodeEndsTheSession) {
  a_.SetScript([](const auto& request) { request.EndSession(sbe::SessionError::SLOW_CONSUMER); });
  b_.SetScript([](const auto& request) { request.Replay(); });
  Open();
  const sdk::OrderResponse response = Place();
  EXPECT_TRUE(response.ok()) << response.reason;
  EXPECT_TRUE(response.is_replayed);
  ExpectReceived(b_, 1, IdOf(response));
}

TEST_P(SdkRetryTest, FailsOverOnNotLeader) {
  a_.SetScript([](const auto& request) { request.SessionReject(sbe::SessionError::NOT_LEADER); });
  Open();
  const sdk::OrderResponse response = Place();
  EXPECT_TRUE(response.ok()) << response.reason;
  ExpectReceived(a_, 1, IdOf(response));
  ExpectReceived(b_, 1, IdOf(response));
}

// The scripted nodes ignore pings, so to an idle client they look paused.
TEST_P(SdkRetryTest, AnIdleConnectionToAPausedNodeIsReplaced) {
  Open();
  EXPECT_TRUE(Await([this] { return client_->Statistics().connections_lost >= 1; }));
  EXPECT_TRUE(Place().ok());
}

TEST_P(SdkRetryTest, ALostRejectIsReplayed) {
  a_.SetScript([](const auto& request) { request.CloseConnection(); });
  b_.SetScript(
      [](const auto& request) { request.Replay(sbe::RejectReason::INSUFFICIENT_BALANCE); });
  Open();
  const sdk::OrderResponse response = Place();
  EXPECT_EQ(response.outcome, sdk::Outcome::kRejected);
  EXPECT_EQ(response.reason, "INSUFFICIENT_BALANCE");
  EXPECT_TRUE(response.is_replayed);
}

TEST_P(SdkRetryTest, AnElectionWithoutAWinnerKeepsTheTarget) {
  Open();
  a_.NotifyNewLeader(6, nullptr);
  ASSERT_TRUE(Await([&] { return client_->Statistics().leader_changes_told >= 1; }));
  const sdk::OrderResponse response = Place();
  EXPECT_TRUE(response.ok()) << response.reason;
  ExpectReceived(a_, 1, IdOf(response));
}

TEST_P(SdkRetryTest, ALateResponseCounts) {
  // The first node is slow, and the second is not the leader. The first node's late response
  // counts.
  struct Held {
    std::mutex mutex;
    std::optional<ScriptedRequest> request;
  };
  // The nodes' scripts own this, because a resent request may reach them after the test ends.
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
  const sdk::OrderResponse response = Place();
  EXPECT_TRUE(response.ok()) << response.reason;
  EXPECT_FALSE(response.is_replayed);
}

TEST_P(SdkRetryTest, AllRowsOfAQueryComeFromOneNode) {
  Open();
  a_.InterruptQuery();
  const sdk::OrdersResponse orders = client_->OpenOrders("BTCUSDT");
  EXPECT_TRUE(orders.ok()) << orders.reason;
  EXPECT_EQ(orders.orders.size(), 1U);
  EXPECT_TRUE(client_->Balances().ok());
}

TEST_P(SdkRetryTest, ASymbolOfAnotherClusterIsTradedThere) {
  ScriptedNode other(Accept);
  a_.SetScript([&](const auto& request) { request.RedirectToCluster("B", other); });
  Open();
  const sdk::OrderResponse response = Place();
  EXPECT_TRUE(response.ok()) << response.reason;
  ExpectReceived(a_, 1, IdOf(response));
  ExpectReceived(other, 1, IdOf(response));
  // The client remembers the migration, for asynchronous calls too.
  std::atomic<bool> done{false};
  client_->PlaceOrder(SomeOrder(), [&](const sdk::OrderResponse& next) { done.store(next.ok()); });
  EXPECT_TRUE(Await([&] { return done.load(); }));
  EXPECT_EQ(a_.received().size(), 1U);
}

TEST_P(SdkRetryTest, ANewClusterGetsTheCountdownBeforeItsFirstOrder) {
  std::atomic<std::uint32_t> countdown_ms{0};
  ScriptedNode other(nullptr);
  other.SetScript([&](const ScriptedRequest& request) {
    if (request.template_id() == sbe::CancelAllAfter::sbeTemplateId()) {
      countdown_ms.store(Decode<sbe::CancelAllAfter>(other.last_command()).countdownMs());
    }
    EXPECT_EQ(countdown_ms.load(), 5'000U);
    request.Replay();
  });
  a_.SetScript([](const auto& request) { request.Replay(); });
  OpenWithStoppedClock(milliseconds(60'000));
  ASSERT_TRUE(client_->CancelAllAfter(milliseconds(5'000)).ok());
  a_.SetScript([&](const auto& request) { request.RedirectToCluster("B", other); });
  EXPECT_TRUE(Place().ok());
  EXPECT_EQ(other.received().size(), 2U);
}

TEST_P(SdkRetryTest, AFollowerOfTheWrongClusterIsEnoughToStart) {
  ScriptedNode leader(Accept);
  ScriptedNode follower([&](const auto& request) { request.Redirect(5, &leader); });
  for (ScriptedNode* node : {&a_, &b_}) {
    node->SetScript([&](const auto& request) { request.RedirectToCluster("B", follower); });
  }
  Open();
  const sdk::OrderResponse response = Place();
  EXPECT_TRUE(response.ok()) << response.reason;
  ExpectReceived(a_, 1, IdOf(response));
  ExpectReceived(follower, 1, IdOf(response));
  ExpectReceived(leader, 1, IdOf(response));
}

TEST_P(SdkRetryTest, BalancesComeFromTheClustersThatRespond) {
  ScriptedNode other(Accept);
  a_.SetScript([&](const auto& request) { request.RedirectToCluster("B", other); });
  OpenWithStoppedClock(milliseconds(500));
  ASSERT_TRUE(Place().ok());  // now the client knows both clusters
  const sdk::BalancesResponse both = client_->Balances();
  EXPECT_TRUE(both.ok());
  EXPECT_EQ(both.balances.size(), 2U);
  EXPECT_TRUE(both.missing.empty());
  other.GoOffline();
  // The deadline passes only after the client has handled an event that follows the response.
  ASSERT_TRUE(Await([this] { return a_.queries() == 2; }));  // the symbols, and the first balances
  auto asking = std::async(std::launch::async, [this] { return client_->Balances(); });
  EXPECT_TRUE(Await([this] { return a_.queries() == 3; }));
  a_.NotifyNewLeader(5, nullptr);
  EXPECT_TRUE(Await([this] { return client_->Statistics().leader_changes_told >= 1; }));
  host_.ResumeClock();
  const sdk::BalancesResponse one = asking.get();
  EXPECT_TRUE(one.ok()) << one.reason;
  EXPECT_EQ(one.balances.size(), 1U);
  EXPECT_EQ(one.missing, std::vector<std::string>{"B"});
  a_.GoOffline();
  b_.GoOffline();
  const sdk::BalancesResponse none = client_->Balances();
  EXPECT_EQ(none.outcome, sdk::Outcome::kNotExecuted);
  EXPECT_EQ(none.missing.size(), 2U);
}

TEST_P(SdkRetryTest, ARedirectLoopBetweenClustersEnds) {
  a_.SetScript([&](const auto& request) { request.RedirectToCluster("B", b_); });
  b_.SetScript([&](const auto& request) { request.RedirectToCluster("A", a_); });
  Open();
  EXPECT_EQ(Place().outcome, sdk::Outcome::kNotExecuted);
  std::atomic<bool> done{false};
  client_->PlaceOrder(SomeOrder(), [&](const sdk::OrderResponse& response) {
    done.store(response.outcome == sdk::Outcome::kNotExecuted);
  });
  EXPECT_TRUE(Await([&] { return done.load(); }));
}

TEST_P(SdkRetryTest, RequestsKeepTheirOrderAcrossALeaderChange) {
  // The second node becomes leader after it has redirected one command. Later commands must not
  // overtake that one.
  a_.SetScript([this](const auto& request) { request.Redirect(5, &b_); });
  std::atomic<int> attempts{0};
  b_.SetScript([&](const auto& request) {
    if (++attempts == 1) {
      request.Redirect(5, nullptr);
    } else {
      request.Report(1);
    }
  });
  Open();
  std::vector<RequestId> sent;
  std::atomic<int> responses{0};
  for (int i = 0; i < 20; ++i) {
    sdk::NewOrder order = SomeOrder();
    order.request_id = {.high = 9, .low = static_cast<std::uint64_t>(i) + 1};
    sent.push_back({9, static_cast<std::uint64_t>(i) + 1});
    client_->PlaceOrder(order, [&](const sdk::OrderResponse& response) {
      EXPECT_TRUE(response.ok()) << response.reason;
      ++responses;
    });
  }
  ASSERT_TRUE(Await([&] { return responses == 20; }));
  std::vector<RequestId> taken = b_.received();
  taken.erase(taken.begin());  // the redirected command
  EXPECT_EQ(taken, sent);
}

TEST_P(SdkRetryTest, AResultFromThePreviousLeaderDoesNotEndProbing) {
  // The next leader reports the first order, which the previous leader committed. It still
  // redirects the second order, and only then starts to lead.
  a_.SetScript([this](const auto& request) { request.Redirect(5, &b_); });
  std::atomic<int> attempts{0};
  b_.SetScript([&](const auto& request) {
    const int number = ++attempts;
    if (number == 1) {
      request.ReportForOtherSession(1);
    } else if (number == 2) {
      request.Redirect(5, nullptr);
    } else {
      request.Report(1);
    }
  });
  Open();
  std::vector<RequestId> sent;
  std::atomic<int> responses{0};
  for (std::uint64_t i = 1; i <= 20; ++i) {
    sdk::NewOrder order = SomeOrder();
    order.request_id = {.high = 9, .low = i};
    sent.push_back({9, i});
    client_->PlaceOrder(order, [&](const sdk::OrderResponse& response) {
      EXPECT_TRUE(response.ok()) << response.reason;
      ++responses;
    });
  }
  ASSERT_TRUE(Await([&] { return responses == 20; }));
  std::vector<RequestId> taken = b_.received();
  taken.erase(taken.begin() + 1);  // the redirected command
  EXPECT_EQ(taken, sent);
}

}  // namespace
}  // namespace lockstep
