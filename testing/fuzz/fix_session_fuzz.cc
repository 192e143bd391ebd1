// Whatever a client sends after its Logon, a FIX session writes only whole messages, and those of
// the standard dialect pass our dictionary. A real engine executes the commands.
//
// The input's first byte selects the session. Each line of the rest is a message type and its
// fields, each followed by '|'. The framing and any missing header fields are added. After a line
// that begins with '+', the engine does not run yet. An empty line lets time pass.
#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <span>
#include <sstream>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "auth/key_store.h"
#include "base/assert.h"
#include "base/clock.h"
#include "base/status.h"
#include "base/strong_id.h"
#include "base/threads/event_ring.h"
#include "base/threads/ingress_ring.h"
#include "base/time_units.h"
#include "engine/matching_engine.h"
#include "gateway/cluster_counters.h"
#include "gateway/fix/binance/binance_session.h"
#include "gateway/fix/codec/framer.h"
#include "gateway/fix/codec/message.h"
#include "gateway/fix/codec/tags.h"
#include "gateway/fix/codec/validation.h"
#include "gateway/fix/durable/durable_session.h"
#include "gateway/fix/market/market_hub.h"
#include "gateway/fix/market/market_session.h"
#include "gateway/fix/session/fix_counters.h"
#include "gateway/fix/session/fix_services.h"
#include "gateway/fix/session/fix_session.h"
#include "gateway/fix/session/logon.h"
#include "gateway/fix/session/output_buffer.h"
#include "history/api/session_messages.h"
#include "lockstep_sbe/BalanceUpdate.h"
#include "lockstep_sbe/BatchEnd.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/SessionEvent.h"
#include "market_data/depth_fold.h"
#include "market_data/feed.h"
#include "market_data/feed_messages.h"
#include "market_data/price_levels.h"
#include "protocol/entry.h"
#include "protocol/sessions.h"
#include "protocol/text/text.h"
#include "testing/support/one_key.h"
#include "testing/support/recording_sink.h"
#include "testing/support/write_event.h"

namespace lockstep::fix {
namespace {

using Bytes = std::vector<std::byte>;

constexpr AccountId kFirm(1);
constexpr SessionId kSession(1);
constexpr std::size_t kRingBytes = std::size_t{1} << 16U;
constexpr std::int64_t kStartNs = 86'400 * kNsPerSecond;
constexpr std::string_view kStartTime = "19700102-00:00:00";
constexpr std::int64_t kPauseNs = 20 * kNsPerSecond;
constexpr int kMaxOffers = 4;

// The symbol S has traded at 100, and account 2 offers more at that price.
const std::vector<Bytes>& SetupCommands() {
  static const std::vector<Bytes> kCommands = [] {
    std::vector<Bytes> commands;
    for (const char* line : {
             "activate_rules rules=8 known_by_all=8",
             "create_asset asset=1 name=BTC scale=8",
             "create_asset asset=2 name=USDT scale=8",
             "create_symbol symbol=1 name=S base=1 quote_asset=2 qty_scale=3 taker_fee=9 trading",
             "create_account target=1",
             "create_account target=2",
             "deposit amount=10000_00000000 source=1 target=1 asset=2 number=1",
             "deposit amount=10000_00000000 source=1 target=2 asset=1 number=2",
             "new account=2 symbol=1 sell limit price=100 qty=20_000 gtc",
             "new account=1 symbol=1 buy limit price=100 qty=10_000 gtc",
         }) {
      commands.push_back(CommandFromText(line).value());
    }
    return commands;
  }();
  return kCommands;
}

// The engine behind its rings, with stand-ins for history and the market data feed.
class FuzzedNode final : SessionHistory, MarketDataFeed {
 public:
  FuzzedNode() {
    for (const Bytes& command : SetupCommands()) {
      Apply(command);
    }
  }

  // Returns false if there was nothing to do.
  bool Step() {
    const auto posted = std::exchange(posted_, {});
    for (const auto& work : posted) {
      work();
    }
    const auto apply = [this](std::span<const std::byte> command) {
      Apply(command);
      return true;
    };
    const auto respond = [this](std::span<const std::byte> query) {
      engine_.Query(query);
      PublishEvents();
      return true;
    };
    return commands_.Read(apply, 1) != 0 || queries_.Read(respond, 1) != 0 || !posted.empty();
  }

  void Pause() {
    clock_.AdvanceNs(kPauseNs);
    services_.ReadClock();
    services_.in_flight.OnTick();
  }

  [[nodiscard]] Services& services() { return services_; }

 private:
  void Apply(std::span<const std::byte> command) {
    alignas(8) std::array<std::byte, 1'024> buffer{};
    EntryBuilder entry(buffer.data(), buffer.size());
    entry.Begin(1, 1, ++entries_);
    const bool fits = entry.Add(command);
    LOCKSTEP_ASSERT(fits);
    engine_.Apply(entries_, clock_.WallNs(), entry.Finish());
    PublishEvents();
  }

  void PublishEvents() {
    for (const Bytes& event : sink_.Take()) {
      Store(event);
      std::ranges::copy(event, events_.Claim(event.size()));
      events_.Commit(event.size());
    }
    testing_support::WriteEvent<sbe::BatchEnd>(events_, [&](auto& end) { end.position(entries_); });
    events_.Publish();
    services_.egress.Poll(SIZE_MAX);
  }

  void Store(const Bytes& event) {
    const std::uint16_t id = ReadMessageHeader(event).template_id;
    if (id == sbe::SessionEvent::sbeTemplateId() && DecodeSessionEvent(event).number != 0) {
      numbered_.resize(DecodeSessionEvent(event).number);
      numbered_.back() = event;
    } else if ((id == sbe::ExecutionReport::sbeTemplateId() ||
                id == sbe::BalanceUpdate::sbeTemplateId()) &&
               AccountId(Decode<sbe::BalanceUpdate>(event).header().account()) == kFirm) {
      numbered_.push_back(event);
    }
  }

  void ReadSessionWindow(std::int64_t /*position*/, const SessionWindowQuery& query,
                         WindowHandler done) override {
    SessionWindow window;
    for (std::uint64_t number = query.first; number <= query.last; ++number) {
      window.Add(numbered_.at(number - 1));
    }
    done(std::move(window));
  }
  void WasClientIdUsed(std::int64_t /*position*/, AccountId /*account*/, SymbolId /*symbol*/,
                       std::string_view id, std::function<void(Result<bool>)> done) override {
    done(id.size() % 2 == 0);
  }

  void Subscribe(SubscriberId, MarketDataSink& sink, SymbolId symbol, FeedKind kind,
                 RequestId) override {
    if (kind == FeedKind::kDepth) {
      DepthFold book;
      book.Set(BookSide::kBuy, 99, 1, 1);
      book.Set(BookSide::kSell, 100, 1, 1);
      const auto frames = std::make_shared<FrameBuffer>();
      AppendDepthSnapshot(*frames, {.symbol = symbol}, 1, book);
      sink.Deliver({}, frames);
    }
  }
  void Unsubscribe(SubscriberId, MarketDataSink&, SymbolId, FeedKind, RequestId) override {}
  void Disconnected(SubscriberId) override {}

  SimulatedClock clock_{kStartNs};
  testing_support::OneKey keys_{"key", kFirm, kPermissionRead | kPermissionTrade, "secret"};
  IngressRing commands_{kRingBytes};
  IngressRing queries_{kRingBytes};
  EventRing events_{4 * kRingBytes, INT64_MAX, nullptr};
  testing::RecordingSink sink_;
  MatchingEngine engine_{EngineLimits::ForTests(), sink_};
  std::uint32_t entries_ = 0;
  std::vector<Bytes> numbered_;  // the event of each outgoing number, from 1
  std::vector<std::function<void()>> posted_;
  Counters counters_;
  ClusterCounters cluster_counters_;
  Services services_{{.clock = clock_,
                      .keys = keys_,
                      .commands = commands_,
                      .queries = queries_,
                      .session_history = this,
                      .market_data = this},
                     events_.Attach(),
                     counters_,
                     cluster_counters_,
                     [this](std::function<void()> work) { posted_.push_back(std::move(work)); }};
};

Logon LogonOf(unsigned bits) {
  Logon logon{.port = (bits & 2U) != 0 ? Port::kMarket : Port::kOrder,
              .dialect = (bits & 1U) != 0 ? Dialect::kBinance : Dialect::kStandard,
              .client_comp_id = "FIRM",
              .server_comp_id = (bits & 1U) != 0 ? "SPOT" : "LOCKSTEP",
              .api_key = "key",
              .account = kFirm};
  logon.is_drop_copy = (bits & 4U) != 0 && logon.port == Port::kOrder;
  logon.cancels_on_disconnect = (bits & 8U) != 0 && logon.IsDurable() && !logon.is_drop_copy;
  logon.only_own_responses = (bits & 8U) != 0 && logon.dialect == Dialect::kBinance;
  return logon;
}

class FuzzedConnection final : Transport {
 public:
  explicit FuzzedConnection(Logon logon) : logon_(std::move(logon)) {
    const SessionContext context{kSession, node_.services(), *this, logon_};
    if (logon_.port == Port::kMarket) {
      session_ = MakeMarketSession(context, hub_);
    } else {
      session_ = logon_.IsDurable() ? MakeDurableSession(context) : MakeBinanceSession(context);
    }
    node_.services().egress.Register(kSession, *session_);
  }

  void Play(const std::string& script) {
    session_->Start();
    Settle();
    LOCKSTEP_ASSERT(!is_closed_);
    std::istringstream lines(script);
    for (std::string line; !is_closed_ && std::getline(lines, line);) {
      if (line.starts_with('+')) {
        Offer(Complete(line.substr(1)));
        continue;
      }
      if (line.empty()) {
        node_.Pause();
        hub_.OnTick();
        session_->OnTick();
      } else {
        Offer(Complete(line));
      }
      Settle();
    }
    Close();
    session_->OnClosed();
    Settle();
    LOCKSTEP_ASSERT(session_->IsSettled());
    node_.services().egress.Remove(kSession);
  }

 private:
  OutputBuffer& output() override { return output_; }
  void Flush() override {}
  void Close() override {
    is_closed_ = true;
    output_.Seal();
  }

  std::string Complete(const std::string& line) {
    const std::size_t type_end = std::min(line.find('|'), line.size());
    std::string body = "35=" + line.substr(0, type_end);
    const auto add_default = [&](Tag field, std::string_view value) {
      const std::string start = "|" + std::to_string(field) + "=";
      if (line.contains(start)) {
        return false;
      }
      body.append(start).append(value);
      return true;
    };
    add_default(tag::kSenderCompId, logon_.client_comp_id);
    add_default(tag::kTargetCompId, logon_.server_comp_id);
    add_default(tag::kSendingTime, kStartTime);
    const bool uses_number = add_default(tag::kMsgSeqNum, std::to_string(number_));
    body.append(line, type_end).append(line.ends_with('|') ? "" : "|");
    std::ranges::replace(body, '|', kSoh);
    std::string bytes = std::string(kUsualStart) + std::to_string(body.size()) + kSoh + body;
    bytes += "10=" + std::to_string(1000 + CheckSumOf(bytes)).substr(1) + kSoh;
    number_ += uses_number && input_.Parse(bytes) ? 1U : 0U;
    return bytes;
  }

  void Offer(const std::string& bytes) {
    if (FrameMessage(bytes).result != Framing::kMessage || !input_.Parse(bytes)) {
      return session_->OnGarbled();
    }
    for (int offers = 1; !is_closed_ && session_->OnMessage(input_) == Intake::kNotNow; ++offers) {
      LOCKSTEP_ASSERT(offers < kMaxOffers);  // the session would never read again
      Settle();
    }
  }

  void Settle() {
    for (;;) {
      CheckOutput();
      if (!is_closed_ && output_.TakeDrained()) {
        session_->OnDrained();
      } else if (!node_.Step()) {
        return;
      }
    }
  }

  void CheckOutput() {
    while (!output_.empty()) {
      const Framed framed = FrameMessage(output_.Front(), output_.size());
      LOCKSTEP_ASSERT(framed.result == Framing::kMessage);
      LOCKSTEP_ASSERT(sent_.Parse(output_.Front().substr(0, framed.size)));
      LOCKSTEP_ASSERT(logon_.dialect == Dialect::kBinance || !Validate(sent_, Dialect::kStandard));
      output_.Consume(framed.size);
    }
  }

  const Logon logon_;
  FuzzedNode node_;
  MarketHub hub_{node_.services(), SubscriberId(2)};
  OutputBuffer output_;
  Message input_;
  Message sent_;
  std::uint64_t number_ = 2;
  bool is_closed_ = false;
  std::unique_ptr<Session> session_;
};

}  // namespace
}  // namespace lockstep::fix

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  if (size > 0) {
    lockstep::fix::FuzzedConnection connection(lockstep::fix::LogonOf(data[0]));
    connection.Play({reinterpret_cast<const char*>(data) + 1, size - 1});
  }
  return 0;
}
