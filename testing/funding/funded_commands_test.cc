#include "gateway/funding/funded_commands.h"

#include <gtest/gtest.h>

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/threads/ingress_ring.h"
#include "base/time_units.h"
#include "client/routing/shortfall_board.h"
#include "engine/matching_engine.h"
#include "gateway/cluster_counters.h"
#include "gateway/event_headers.h"
#include "gateway/funding/superseding.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/FundsMissing.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/RequestReplayed.h"
#include "protocol/entry.h"
#include "protocol/frame.h"
#include "protocol/rules.h"
#include "protocol/text/text.h"
#include "testing/support/recording_sink.h"
#include "testing/support/two_clusters.h"

namespace lockstep {
namespace {

const std::string kBid = "new symbol=1 buy limit price=100 qty=1 gtc";

class FundedCommandsTest : public ::testing::Test, public FundedCommands::User {
 protected:
  FundedCommandsTest() {
    partition_.Set(testing_support::TwoClusters());
    Reconnect();
    for (const char* line :
         {"activate_rules rules=9 known_by_all=9", "create_asset asset=1 name=BASE scale=2",
          "create_asset asset=2 name=QUOTE scale=2",
          "create_symbol symbol=1 name=BASEQUOTE base=1 quote_asset=2 price_scale=2 trading",
          "create_account target=1"}) {
      Apply(CommandFromText(line).value());
    }
  }

  void Reconnect() {
    funded_ = std::make_unique<FundedCommands>(
        FundedCommands::Parts{&partition_, clock_, ingress_, in_flight_, true}, *this);
  }
  void Send(const std::string& line) {
    auto command = CommandFromText(line).value();
    EXPECT_TRUE(
        funded_->Submit(command, {SessionId(1), AccountId(1)}, clock_.WallNs(), kNewestRules));
  }

  // Executes what was sent, and returns the session's responses as "request:result".
  std::string Settle() {
    funded_->OnTick();
    const auto apply = [this](std::span<const std::byte> command) {
      Apply(command);
      return true;
    };
    while (commands_.Read(apply, 1) != 0) {
    }
    return std::exchange(responses_, {});
  }

  // Does the Coordinator's work, and returns the units that were asked for.
  std::int64_t Fetch(bool has_funds = true) {
    const auto shortfall = partition_.shortfalls().Take(clock_.WallNs()).at(0);
    if (has_funds) {
      Apply(CommandFromText(
                "deposit target=1 asset=2 source=1 number=" + std::to_string(++deposits_) +
                " amount=" + std::to_string(shortfall.units))
                .value());
    }
    partition_.shortfalls().End(shortfall.id, has_funds);
    return shortfall.units;
  }

  void Apply(std::span<const std::byte> command) {
    std::vector<std::byte> buffer(2'048);
    EntryBuilder builder(buffer.data(), buffer.size());
    builder.Begin(1, 1, static_cast<std::uint64_t>(++position_));
    ASSERT_TRUE(builder.Add(command));
    engine_.Apply(position_, clock_.WallNs(), builder.Finish());
    for (std::vector<std::byte>& event : sink_.Take()) {
      const std::uint16_t id = ReadMessageHeader(event).template_id;
      if (id == sbe::FundsMissing::sbeTemplateId() || !ResultOf(event).empty()) {
        event.insert(event.begin(), kFrameHeaderBytes, std::byte{0});
        Receive({id, 0, false, true, position_, AccountId(1), 0, event});
      }
    }
  }

  SimulatedClock clock_{1'700'000'000 * kNsPerSecond};

 private:
  WrittenCommand* FindWaiting(const RequestId& /*id*/) override { return &record_; }
  void OnGivenUp(const PrivateEvent& rejection) override { Receive(rejection); }

  void Receive(const PrivateEvent& event) {
    if (!funded_->Intercept(event)) {
      responses_ += (responses_.empty() ? "" : " ") +
                    std::to_string(RequestIdOfEvent(event.message()).low) + ":" +
                    ResultOf(event.message());
    }
  }

  static std::string ResultOf(std::span<const std::byte> event) {
    switch (ReadMessageHeader(event).template_id) {
      case sbe::ExecutionReport::sbeTemplateId():
        return sbe::ExecType::c_str(Decode<sbe::ExecutionReport>(event).execType());
      case sbe::Reject::sbeTemplateId():
        return sbe::RejectReason::c_str(Decode<sbe::Reject>(event).reason());
      case sbe::RequestReplayed::sbeTemplateId():
        return std::string("replayed-") +
               sbe::RejectReason::c_str(Decode<sbe::RequestReplayed>(event).reason());
      default:
        return {};
    }
  }

  testing::RecordingSink sink_;
  MatchingEngine engine_{EngineLimits::ForTests(), sink_};
  PartitionView partition_{"A"};
  IngressRing commands_{std::size_t{1} << 20U};
  IngressAdapter ingress_{commands_, commands_, NodeId(1)};
  ClusterCounters counters_;
  CommandsInFlight in_flight_{nullptr, clock_, counters_};
  WrittenCommand record_;
  std::unique_ptr<FundedCommands> funded_;
  std::int64_t position_ = 0;
  int deposits_ = 0;
  std::string responses_;
};

TEST_F(FundedCommandsTest, OrdersShareAFetchAndEachRepeatGetsAResponse) {
  for (const char* request : {" request=1", "", " request=1", " request=2"}) {
    Send(kBid + request);
  }
  EXPECT_EQ(Settle(), "");
  EXPECT_EQ(Fetch(), 300);
  EXPECT_EQ(Settle(), "1:NEW 0:NEW 2:NEW");
  EXPECT_EQ(Settle(), "1:replayed-NONE");
}

TEST_F(FundedCommandsTest, ACancelNeitherWaitsNorIsOvertaken) {
  Send(kBid + " id=a request=1");
  Send(kBid + " id=b");
  Send(kBid + " id=c request=3");
  Send("cancel symbol=1 orig=a request=4");
  EXPECT_EQ(Settle(), "4:UNKNOWN_ORDER 1:INSUFFICIENT_BALANCE");
  Fetch();
  Send("cancel symbol=1 orig=b request=5");
  EXPECT_EQ(Settle(), "0:INSUFFICIENT_BALANCE 5:UNKNOWN_ORDER 3:NEW");
  Send(kBid + " id=a request=1");
  EXPECT_EQ(Settle(), "1:replayed-INSUFFICIENT_BALANCE");
}

TEST_F(FundedCommandsTest, ARepeatOnAnotherConnectionEndsTheWaitForGood) {
  Send(kBid + " request=1");
  EXPECT_EQ(Settle(), "");
  Fetch();
  Reconnect();
  Send(kBid + " request=1");
  Send(kBid + " request=2");
  EXPECT_EQ(Settle(), "2:NEW 1:replayed-INSUFFICIENT_BALANCE");
}

TEST_F(FundedCommandsTest, AnOrderDoesNotOutliveItsCountdown) {
  Send("cancel_all_after after_ms=500");
  Send(kBid + " request=1");
  EXPECT_EQ(Settle(), "");
  clock_.AdvanceNs(600 * kNsPerMs);
  Send("cancel_all_after after_ms=500");
  Send(kBid + " request=2");
  EXPECT_EQ(Settle(), "");
  Fetch();
  EXPECT_EQ(Settle(), "1:INSUFFICIENT_BALANCE 2:NEW");
}

TEST_F(FundedCommandsTest, AnotherConnectionsMassCancelEndsOnlyTheOrdersBeforeIt) {
  Send(kBid + " request=1");
  Send(kBid);
  EXPECT_EQ(Settle(), "");
  Apply(CommandFromText("cancel_all account=1").value());
  Send(kBid + " request=2");
  Send(kBid);
  EXPECT_EQ(Settle(), "");
  Fetch();
  EXPECT_EQ(Settle(), "1:INSUFFICIENT_BALANCE 0:INSUFFICIENT_BALANCE 2:NEW 0:NEW");
}

TEST_F(FundedCommandsTest, WithoutFundsTheVerdictIsThatOfASingleCluster) {
  Send(kBid + " request=1");
  EXPECT_EQ(Settle(), "");
  Fetch();
  EXPECT_EQ(Settle(), "1:NEW");
  Send("cancel_replace symbol=1 order=1 buy limit price=100 qty=3 gtc request=2");
  EXPECT_EQ(Settle(), "");
  EXPECT_EQ(Fetch(false), 200);
  EXPECT_EQ(Settle(), "2:CANCELED 2:INSUFFICIENT_BALANCE");
  Send("new symbol=1 buy limit price=100 qty=3 gtc request=3");
  Send("new symbol=1 sell limit price=100 qty=3 gtc request=4");
  EXPECT_EQ(Settle(), "3:INSUFFICIENT_BALANCE");
  clock_.AdvanceNs(ShortfallBoard::kTakeTimeoutNs);
  EXPECT_EQ(Settle(), "4:INSUFFICIENT_BALANCE");
}

TEST_F(FundedCommandsTest, AListThatLacksOnlyItsLegsReserveIsPlaced) {
  Apply(CommandFromText("activate_rules rules=10 known_by_all=10").value());
  Apply(CommandFromText("deposit target=1 asset=2 source=2 number=1 amount=1000").value());
  const std::string list =
      "place_list symbol=1 working_side=buy working_type=limit working_price=100 working_qty=1 "
      "working_tif=gtc first_side=sell first_type=limit first_price=110 first_qty=5 first_tif=gtc";
  Send(list + " request=1");
  EXPECT_EQ(Settle(), "");
  Fetch(false);
  EXPECT_TRUE(Settle().contains("1:NEW"));
  Send(list + " request=2");  // the search that has just failed counts for this one too
  EXPECT_TRUE(Settle().contains("2:NEW"));
}

TEST(SupersedingTest, OnlyACommandThatMayConcernTheSameOrderSupersedes) {
  const auto supersedes = [](const std::string& later, const std::string& earlier) {
    return Supersedes(CommandFromText(later).value(), CommandFromText(earlier).value());
  };
  for (const char* later : {"cancel_all", "cancel_all symbol=1 side=buy", "amend symbol=1 orig=a",
                            "replace symbol=1 orig=a", "cancel_replace symbol=1 orig=a"}) {
    EXPECT_TRUE(supersedes(later, kBid + " id=a")) << later;
  }
  for (const char* later : {"cancel_all symbol=2", "cancel_all side=sell", "cancel symbol=2 orig=a",
                            "cancel symbol=1 order=5", "new symbol=1 id=a"}) {
    EXPECT_FALSE(supersedes(later, kBid + " id=a")) << later;
  }
  EXPECT_TRUE(supersedes("replace symbol=1 order=5", "replace symbol=1 order=5"));
  EXPECT_TRUE(supersedes("replace symbol=1 orig=a", "replace symbol=1 order=5"));
  EXPECT_FALSE(supersedes("replace symbol=1 order=6", "replace symbol=1 order=5"));
  EXPECT_FALSE(supersedes("replace symbol=1 orig=b", "replace symbol=1 orig=a"));
  EXPECT_TRUE(supersedes("cancel symbol=1 orig=b", "cancel_replace symbol=1 orig=a id=b"));
}

}  // namespace
}  // namespace lockstep
