// The cases that a real process cannot produce on demand. The test plays the engine, history and
// the clock. testing/clients/test_fix_durable.py has the other rules.
#include "gateway/fix/durable/durable_session.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/limits.h"
#include "base/os/smooth_clock.h"
#include "base/status.h"
#include "base/strong_id.h"
#include "base/threads/event_ring.h"
#include "base/threads/ingress_ring.h"
#include "base/time_units.h"
#include "gateway/cluster_counters.h"
#include "gateway/fix/codec/framer.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/message_writer.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/codec/validation.h"
#include "gateway/fix/durable/inbound_sequence.h"
#include "gateway/fix/durable/message_checks.h"
#include "gateway/fix/durable/order_intake.h"
#include "gateway/fix/durable/order_states.h"
#include "gateway/fix/durable/session_note.h"
#include "gateway/fix/session/fix_counters.h"
#include "gateway/fix/session/fix_services.h"
#include "gateway/fix/session/fix_session.h"
#include "gateway/fix/session/logon.h"
#include "gateway/fix/session/output_buffer.h"
#include "gateway/fix/standard/request_note.h"
#include "history/api/history.h"
#include "history/api/session_messages.h"
#include "lockstep_sbe/SessionEvent.h"
#include "protocol/entry.h"
#include "protocol/frame.h"
#include "protocol/sessions.h"
#include "testing/support/one_key.h"

namespace lockstep::fix {
namespace {

constexpr AccountId kFirm(7);
constexpr std::size_t kRingBytes = std::size_t{1} << 20U;
const std::string kOrderBody = "11=a|55=X|54=1|60=20270101-00:00:00|38=1|40=1|";

class DurableSessionTest : public ::testing::Test, public Transport, public SessionHistory {
 public:
  DurableSessionTest() {
    services.egress.Register(SessionId(1), *session);
    session->Start();
  }

  OutputBuffer& output() override { return written; }
  void Flush() override {}
  void Close() override { is_socket_closed = true; }

  void ReadSessionWindow(std::int64_t /*position*/, const SessionWindowQuery& query,
                         WindowHandler done) override {
    EXPECT_FALSE(reader);
    wanted = query;
    reader = std::move(done);
  }
  void WasClientIdUsed(std::int64_t /*position*/, AccountId /*account*/, SymbolId /*symbol*/,
                       std::string_view /*id*/,
                       std::function<void(Result<bool>)> /*done*/) override {}

  // History returns the first `count` messages of the pending read.
  void Supply(std::size_t count) {
    SessionWindow window;
    for (std::size_t i = 0; i < count; ++i) {
      window.Add(std::span(stored.at(wanted.first - 1 + i)).subspan(kFrameHeaderBytes));
    }
    std::exchange(reader, nullptr)(window);
  }

  Intake Offer(MsgType type, std::uint64_t number, std::string body = "") {
    std::ranges::replace(body, '|', kSoh);
    MessageWriter writer(Dialect::kStandard);
    Message message;
    EXPECT_TRUE(message.Parse(writer.Begin(type).Raw(body).Finish(
        {.sender = "FIRM", .target = "US", .number = number, .sending_time_ns = clock.WallNs()})));
    return session->OnMessage(message);
  }

  void Wait(std::int64_t duration_ns) {
    clock.AdvanceNs(duration_ns);
    services.ReadClock();
    session->OnTick();
  }

  void Emit(SessionEventKind kind, bool is_numbered, std::span<const std::byte> note = {}) {
    std::vector<std::byte> framed(kFrameHeaderBytes + limits::kMaxEventBytes);
    auto codec = Encode<sbe::SessionEvent>(&framed[kFrameHeaderBytes], limits::kMaxEventBytes);
    const std::uint64_t last = stored.size() + (is_numbered ? 1 : 0);
    codec.header().timestampNs(clock.WallNs());
    codec.kind(kind).stream(1).connection(1).number(is_numbered ? last : 0).count(status_count);
    codec.nextIn(next_in).nextOut(last + 1);
    if (!note.empty()) {
      codec.putNote(SbeBuffer(note.data()), static_cast<std::uint8_t>(note.size()));
    }
    if (is_numbered) {
      stored.push_back(framed);
    }
    session->OnPrivateEvent(
        {sbe::SessionEvent::sbeTemplateId(), 0, false, true, 0, kFirm, 0, framed});
  }

  bool Apply(const SessionStep& step) {
    if (step.number != 0 && step.number != next_in) {
      Emit(SessionEventKind::REFUSED, false);
      return true;
    }
    next_in = std::max({next_in, step.number + 1, step.next_in});
    if (step.kind == StepKind::OPEN) {
      Emit(SessionEventKind::OPENED, true, step.note);
    } else if (step.kind == StepKind::BARRIER) {
      Emit(SessionEventKind::STATE, false, step.note);
    } else if (!step.note.empty()) {
      Emit(SessionEventKind::NOTE, true, step.note);
    }
    if (step.kind == StepKind::CLOSE) {
      is_closed_in_engine = true;
      Emit(SessionEventKind::CLOSED, false);
    }
    return true;
  }

  // Applies all steps, and takes the output: each message as type:number, and =value of `shown`.
  std::string Commit(Tag shown = tag::kNewSeqNo) {
    while (commands.Read([&](auto step) { return Apply(DecodeSessionStep(step)); }, 1) != 0) {
      session->FlushEvents();
    }
    std::string text;
    Message message;
    while (!written.empty() &&
           message.Parse(written.Front().substr(0, FrameMessage(written.Front()).size))) {
      EXPECT_FALSE(Validate(message, Dialect::kStandard)) << message.bytes();
      EXPECT_LE(message.Text(tag::kOrigSendingTime), message.Text(tag::kSendingTime));
      text.append(text.empty() ? "" : " ").append(message.Text(tag::kMsgType)).append(":");
      text.append(message.Text(tag::kMsgSeqNum));
      text.append(message.Has(shown) ? "=" : "").append(message.Text(shown));
      written.Consume(message.bytes().size());
    }
    return text;
  }

  void FillRing() {
    while (commands.TryWrite(std::array<std::byte, 8>{})) {
    }
  }
  void EmptyRing() {
    commands.Read([](auto) { return true; }, SIZE_MAX);
  }

  // Leaves a resend of three refusals waiting for history, and a Heartbeat waiting behind it.
  void StartResend() {
    Commit();
    for (std::uint64_t number = 2; number <= 4; ++number) {
      Offer(MsgType::kNewOrderSingle, number, kOrderBody);
    }
    Offer(MsgType::kResendRequest, 5, "7=2|16=0|");
    Offer(MsgType::kTestRequest, 6, "112=x|");
    EXPECT_EQ(Commit(), "8:2 8:3 8:4");
  }

  OutputBuffer written;
  bool is_socket_closed = false;
  bool is_closed_in_engine = false;
  std::uint64_t next_in = 1;
  std::uint32_t status_count = 0;
  std::vector<std::vector<std::byte>> stored;
  SessionWindowQuery wanted;
  WindowHandler reader;

  SimulatedClock clock{1'800'000'000 * kNsPerSecond};
  testing_support::OneKey keys{"key", kFirm, 0, "secret"};
  IngressRing commands{kRingBytes};
  EventRing events{kRingBytes, kNsPerSecond, [] {}};
  Counters counters;
  ClusterCounters cluster_counters;
  SmoothClock log_clock{clock};
  Services services{{.clock = log_clock,
                     .keys = keys,
                     .commands = commands,
                     .queries = commands,
                     .session_history = this},
                    events.Attach(),
                    counters,
                    cluster_counters,
                    [](const auto& work) { work(); }};
  Logon logon{.client_comp_id = "FIRM", .server_comp_id = "US", .account = kFirm};
  std::unique_ptr<Session> session = MakeDurableSession({SessionId(1), services, *this, logon});
};

TEST_F(DurableSessionTest, SendingTimeFollowsTheSystemClockWhileLogTimeLags) {
  EXPECT_EQ(Commit(tag::kSendingTime), "A:1=20270115-08:00:00.000");
  clock.StepWallNs(300 * kNsPerSecond);
  Wait(0);
  Offer(MsgType::kTestRequest, 2, "112=x|");
  EXPECT_EQ(Commit(tag::kSendingTime), "0:2=20270115-08:05:00.000");
}

TEST_F(DurableSessionTest, NothingIsReadOrSentBeforeTheOpenIsCommitted) {
  EXPECT_EQ(Offer(MsgType::kHeartbeat, 2), Intake::kNotNow);
  EXPECT_TRUE(written.empty());
  EXPECT_EQ(Commit(), "A:1");
  EXPECT_EQ(Offer(MsgType::kHeartbeat, 2), Intake::kTaken);
}

TEST_F(DurableSessionTest, ASocketThatClosesDuringTheOpenIsClosedInTheEngine) {
  session->OnClosed();
  EXPECT_FALSE(session->IsSettled());
  EXPECT_EQ(Commit(), "");
  EXPECT_TRUE(is_closed_in_engine && session->IsSettled());
}

TEST_F(DurableSessionTest, ASilentClientGetsAHeartbeatAndATestRequestButNoLogout) {
  Commit();
  Wait(30 * kNsPerSecond);
  EXPECT_TRUE(written.empty());
  EXPECT_EQ(Commit(), "0:2");
  Wait(6 * kNsPerSecond);
  EXPECT_EQ(Commit(tag::kTestReqId), "1:3=TEST");
  Wait(35 * kNsPerSecond);
  EXPECT_FALSE(is_socket_closed);
  Wait(kNsPerSecond);
  EXPECT_EQ(Commit(), "");
  EXPECT_TRUE(is_socket_closed && is_closed_in_engine);
}

TEST_F(DurableSessionTest, AFullRingStopsInputAndLosesNoStep) {
  Commit();
  FillRing();
  EXPECT_EQ(Offer(MsgType::kTestRequest, 2, "112=a|"), Intake::kTaken);
  EXPECT_EQ(Offer(MsgType::kTestRequest, 3, "112=b|"), Intake::kNotNow);
  EmptyRing();
  EXPECT_EQ(Offer(MsgType::kTestRequest, 3, "112=b|"), Intake::kTaken);
  EXPECT_EQ(Commit(tag::kTestReqId), "0:2=a 0:3=b");

  FillRing();
  session->OnClosed();
  EXPECT_FALSE(session->IsSettled());
  EmptyRing();
  Wait(1);
  Commit();
  EXPECT_TRUE(is_closed_in_engine && session->IsSettled());
}

TEST_F(DurableSessionTest, TheEndOfATenureSubmitsAndSendsNothing) {
  Commit();
  FillRing();
  Offer(MsgType::kNewOrderSingle, 2, kOrderBody);
  EmptyRing();
  session->End(EndCause::kTenureEnded);
  session->OnClosed();
  Wait(1);
  EXPECT_TRUE(is_socket_closed && commands.Empty() && written.empty());
}

TEST_F(DurableSessionTest, ALostStepClosesTheConnection) {
  Commit();
  Offer(MsgType::kNewOrderSingle, 2, kOrderBody);
  EmptyRing();
  Offer(MsgType::kNewOrderSingle, 3, kOrderBody);
  EXPECT_EQ(Commit(), "");
  EXPECT_TRUE(is_socket_closed && is_closed_in_engine);
}

TEST_F(DurableSessionTest, AMissedEventIsNeverGapFilled) {
  Commit();
  stored.emplace_back();
  Offer(MsgType::kTestRequest, 2, "112=a|");
  EXPECT_EQ(Commit(), "");
  EXPECT_TRUE(is_socket_closed);
}

TEST_F(DurableSessionTest, AResendWaitsForItsReaderEvenIfTheClockIsBehind) {
  services.limits.resend_window_bytes = 1;
  StartResend();
  clock.StepWallNs(-kNsPerSecond);
  Supply(1);
  Supply(1);
  EXPECT_FALSE(reader);
  EXPECT_EQ(Commit(tag::kPossDupFlag), "8:2=Y 8:3=Y");
  ASSERT_TRUE(written.TakeDrained());
  session->OnDrained();
  Supply(1);
  EXPECT_EQ(Commit(tag::kPossDupFlag), "8:4=Y 0:5");
}

TEST_F(DurableSessionTest, AMessageThatIsGoneEndsTheResendWithALogout) {
  StartResend();
  Supply(1);
  EXPECT_EQ(Commit(), "8:2");
  reader(Error(StatusCode::kNotFound, "expired"));
  EXPECT_TRUE(Commit(tag::kText).starts_with("5:6=Message 3 is no longer stored"));
  EXPECT_TRUE(is_socket_closed && is_closed_in_engine);
}

TEST_F(DurableSessionTest, AFailingHistoryClosesWithoutALogout) {
  StartResend();
  reader(Error(StatusCode::kIoError, "disk"));
  EXPECT_EQ(Commit(), "");
  EXPECT_TRUE(is_socket_closed);
}

TEST_F(DurableSessionTest, ARevokedKeyEndsAResendAndHistoryMayOutliveTheSession) {
  StartResend();
  session->End(EndCause::kKeyRevoked);
  EXPECT_EQ(Commit(), "");
  EXPECT_TRUE(is_socket_closed && is_closed_in_engine);
  session.reset();
  Supply(3);
  EXPECT_TRUE(written.empty());
}

TEST_F(DurableSessionTest, TheEventsBehindAResendAreBounded) {
  services.limits.max_outbound_bytes = 1;
  StartResend();
  EXPECT_TRUE(is_socket_closed);
}

TEST_F(DurableSessionTest, AGapFillStartsAnewAtOurResendRequest) {
  Commit();
  Offer(MsgType::kHeartbeat, 3);
  Offer(MsgType::kResendRequest, 4, "7=1|16=0|");
  EXPECT_EQ(Commit(), "2:2");
  Supply(2);
  EXPECT_EQ(Commit(), "4:1=2 4:2=3");
}

TEST_F(DurableSessionTest, AStalledResendIsRequestedAgainAndTheOrderBehindItGoesStale) {
  static_assert(InboundSequence::kResendPatienceNs > kMaxOrderDelayNs);
  Commit();
  Offer(MsgType::kNewOrderSingle, 3, kOrderBody);
  Offer(MsgType::kHeartbeat, 4);
  EXPECT_EQ(Commit(tag::kBeginSeqNo), "2:2=2");
  Wait(InboundSequence::kResendPatienceNs);
  Offer(MsgType::kHeartbeat, 5);
  EXPECT_EQ(Commit(tag::kBeginSeqNo), "2:3=2");
  Offer(MsgType::kHeartbeat, 2);
  EXPECT_EQ(Commit(tag::kOrdRejReason), "8:4=8");
  EXPECT_EQ(next_in, 6U);
}

TEST_F(DurableSessionTest, ALookupGivesUpSoThatLaterMessagesRun) {
  Commit();
  Offer(MsgType::kNewOrderSingle, 2, "97=Y|" + kOrderBody);
  EXPECT_EQ(Commit(), "");
  EXPECT_EQ(Offer(MsgType::kHeartbeat, 3), Intake::kNotNow);
  Wait(OrderIntake::kMaxLookupNs);
  EXPECT_EQ(Offer(MsgType::kHeartbeat, 3), Intake::kTaken);
  Supply(1);
  EXPECT_EQ(Commit(tag::kBusinessRejectReason), "j:2=4");
  EXPECT_FALSE(is_socket_closed);
}

TEST_F(DurableSessionTest, ALargeMassStatusDelaysOnlyTheNextOne) {
  Commit();
  status_count = OrderIntake::kMaxStatusReportsPerSecond;
  const std::string body = "584=a|585=1|55=X|";
  Offer(MsgType::kOrderMassStatusRequest, 2, body);
  Commit();
  EXPECT_EQ(Offer(MsgType::kHeartbeat, 3), Intake::kTaken);
  EXPECT_EQ(Offer(MsgType::kOrderMassStatusRequest, 4, body), Intake::kNotNow);
  Wait(kNsPerSecond);
  EXPECT_EQ(Offer(MsgType::kOrderMassStatusRequest, 4, body), Intake::kTaken);
}

TEST(InboundSequence, DropsWhatDoesNotFitBehindAGapAndReusesTheRoom) {
  const std::string large(InboundSequence::kMaxWaitingBytes / 2, 'x');
  InboundSequence inbound;
  EXPECT_TRUE(inbound.Hold(2, large, 0));
  EXPECT_FALSE(inbound.Hold(3, large, 0));
  inbound.SkipTo(3);
  EXPECT_EQ(inbound.Ready(), nullptr);
  EXPECT_TRUE(inbound.Hold(4, large, 0));
  inbound.SkipTo(4);
  EXPECT_NE(inbound.Ready(), nullptr);
}

TEST(SessionNote, KeepsItsStoredLayout) {
  std::array<std::byte, kMaxNoteBytes> buffer{};
  const auto bytes = EncodeSessionNote({NoteType::kReject, 5, 0x0102, 55, "D", "x"}, buffer);
  const std::uint8_t expected[] = {6, 5, 2, 1, 0, 0, 0, 0, 0,   0,  55,
                                   0, 0, 0, 0, 0, 0, 0, 1, 'D', 'x'};
  EXPECT_TRUE(std::ranges::equal(bytes, std::as_bytes(std::span(expected))));
  EXPECT_EQ(DecodeSessionNote(bytes.first(bytes.size() - 2)).type, NoteType::kNone);

  const std::string large(1'000, 'x');
  const auto cut = EncodeSessionNote({NoteType::kReject, 0, 0, 0, large, large}, buffer);
  EXPECT_EQ(cut.size(), kMaxNoteBytes);
  EXPECT_EQ(DecodeSessionNote(cut).id.size(), kMaxNoteIdBytes);
}

TEST_F(DurableSessionTest, AStalledHistoryNeitherInventsAStatusNorHoldsBackLaterMessages) {
  struct StalledHistory : History {
    void Ask(std::int64_t /*position*/, std::function<void(const HistoryView&)> /*query*/) final {}
  } stalled;
  services.history = &stalled;
  Commit();
  std::array<std::byte, kMaxNoteBytes> note{};
  const std::size_t size = EncodeRequestNote(
      {.type = RequestType::kCancel, .id = "b", .other_id = "a", .target = {.symbol = 1}}, note);
  Emit(SessionEventKind::REJECTED, true, std::span(note).first(size));
  Offer(MsgType::kTestRequest, 2, "112=x|");
  EXPECT_EQ(Commit(), "");
  Wait(OrderStates::kMaxReadNs);
  EXPECT_EQ(Commit(tag::kBusinessRejectReason), "j:2=4 0:3");
  services.history = nullptr;
}

}  // namespace
}  // namespace lockstep::fix
