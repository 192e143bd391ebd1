// A node's record route with a real engine, without sockets or a sequencer.
#pragma once

#include <array>
#include <atomic>
#include <cstddef>
#include <cstdint>
#include <future>
#include <memory>
#include <span>
#include <string>
#include <utility>

#include "auth/crypto/master_key.h"
#include "base/clock.h"
#include "base/event_sink.h"
#include "base/limits.h"
#include "client/command_builder.h"
#include "engine/matching_engine.h"
#include "lockstep_sbe/ActivateRules.h"
#include "lockstep_sbe/Withdraw.h"
#include "net/io_thread.h"
#include "protocol/entry.h"
#include "protocol/rules.h"
#include "protocol/timeline/timeline.h"
#include "services/store/log_store.h"
#include "services/store/record_handler.h"

namespace lockstep {

class RecordNode {
 public:
  explicit RecordNode(std::uint32_t capacity_mib = 16)
      : handler_({.clock = clock_,
                  .loop = loop_,
                  .secret = Secret(),
                  .capacity_mib = capacity_mib,
                  .submit = [this](std::span<const std::byte> command) { return Apply(command); },
                  .leads = [] { return true; },
                  .with_engine =
                      [this](const RecordHandler::EngineReader& read) {
                        read(engine);
                        return true;
                      }}) {
    std::array<std::byte, kMessageHeaderBytes + sbe::ActivateRules::sbeBlockLength()> command{};
    Encode<sbe::ActivateRules>(command.data(), command.size())
        .rules(kNewestRules)
        .knownByAll(kNewestRules);
    Apply(command);
    loop_.Start();
  }
  ~RecordNode() { loop_.Stop(); }

  [[nodiscard]] static MasterKey Secret() {
    return MasterKey::FromHex(std::string(64, 'a')).value();
  }

  [[nodiscard]] HttpReply Send(const std::string& request) {
    struct Responder final : HttpResponder {
      void Send(HttpReply sent) override { reply.set_value(std::move(sent)); }
      std::promise<HttpReply> reply;
    };
    const auto responder = std::make_shared<Responder>();
    auto reply = responder->reply.get_future();
    loop_.Post([this, request, responder] { handler_.Serve(request, responder); });
    return reply.get();
  }

  [[nodiscard]] std::unique_ptr<RecordStore> Open(RecordService service = RecordService::kAuth) {
    const auto link = [this](const std::string& request, std::int64_t) {
      return Send(request).body;
    };
    return std::make_unique<LogStore>(LogLocation{.service = service, .own_node = link}, Secret(),
                                      clock_);
  }

  // Call these between two requests.
  void Step(const TimelineRequest& step) {
    std::array<std::byte, limits::kMaxCommandBytes> buffer{};
    Apply(EncodeTimelineStep(step, buffer));
  }
  // Gives a new account one unit of an asset.
  void Fund(std::uint64_t account) {
    CommandBuilder commands = CommandBuilder::WithoutRequestIds();
    Apply(commands.CreateAsset(1, "USDT", 8));
    Apply(commands.CreateAccount(account));
    Apply(commands.Deposit(account, 1, 1, account, 1));
  }
  void TakeFundsOf(std::uint64_t account) {
    std::array<std::byte, kMessageHeaderBytes + sbe::Withdraw::sbeBlockLength()> command{};
    auto withdrawal = Encode<sbe::Withdraw>(command.data(), command.size());
    withdrawal.targetAccount(account).asset(1).amount(1).source(account).number(2);
    Apply(command);
  }
  void BeginTimeline() { Step({.kind = sbe::TimelineStepKind::BEGIN, .timeline = 1}); }

  DiscardingSink sink;
  MatchingEngine engine{EngineLimits::ForTests(), sink};  // use it only between two requests
  std::atomic<int> commands_until_loss{-1};

 private:
  bool Apply(std::span<const std::byte> command) {
    alignas(8) std::array<std::byte, limits::kMinBatchBytes> entry{};
    EntryBuilder builder(entry.data(), entry.size());
    builder.Begin(1, 1, 1);
    const bool fits = builder.Add(command);
    if (commands_until_loss-- != 0) {
      engine.Apply(++position_, clock_.WallNs(), builder.Finish());
    }
    return fits;
  }

  const SystemClock clock_;
  IoThread loop_;
  RecordHandler handler_;
  std::int64_t position_ = 0;
};

}  // namespace lockstep
