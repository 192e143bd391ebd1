#include "bench/cluster/endurance_load.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <utility>
#include <vector>

#include "base/strong_id.h"
#include "bench/common/no_deadline_options.h"
#include "client/cluster_client.h"
#include "client/command_builder.h"
#include "client/credentials.h"
#include "client/wire.h"
#include "lockstep_sbe/ExecutionReport.h"
#include "lockstep_sbe/QueryEnd.h"
#include "lockstep_sbe/Reject.h"
#include "lockstep_sbe/RequestReplayed.h"
#include "protocol/query_kind.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kEnduranceSymbol = 1;  // BTCUSDT, created by --dev
constexpr const char* kOrder = "endurance";
constexpr int kTries = 500;
constexpr std::uint64_t kRepeatEvery = 1'000;  // even: the first command of a pair

std::string RejectReasonText(std::span<const std::byte> message) {
  auto reject = As<sbe::Reject>(message);
  return reject ? NameOfReason(reject->reasonRaw()) : "no reason";
}

}  // namespace

EnduranceLoad::EnduranceLoad(const std::vector<std::string>& addresses,
                             const Credentials& credentials, std::size_t in_flight, bool trades)
    : in_flight_(in_flight),
      trades_(trades),
      client_(
          NoDeadlineOptions(addresses, credentials),
          {.on_event = nullptr,
           .on_outcome =
               [this](const RequestId& id, Outcome outcome, std::span<const std::byte> message) {
                 HandleOutcome(id, outcome, message);
               },
           .last_private_sequence = nullptr}),
      thread_([this] { Run(); }) {}

EnduranceLoad::~EnduranceLoad() { static_cast<void>(Finish()); }

std::string EnduranceLoad::Finish() {
  stopping_.store(true);
  if (thread_.joinable()) {
    thread_.join();
  }
  return fault_;
}

void EnduranceLoad::Run() {
  AwaitMarket();
  const std::uint64_t before = last_sequence_;
  commands_.UseSequencedIds();
  last_response_ns_ = clock_.MonotonicNs();
  // The last pair is completed, so that the book is left as it was.
  while (!stopping_.load() || submitted_ % 2 != 0 || client_.in_flight() != 0) {
    const std::size_t wanted = stopping_.load() ? submitted_ % 2 : in_flight_;
    while (client_.in_flight() < wanted) {
      SubmitNext();
    }
    client_.Poll(1);
  }
  // The node that serves the query may lag behind the node that acknowledged the commands.
  // A trade produces four events: each order is reported as new and as filled.
  const std::uint64_t expected = executed_.load() * (trades_ ? 2 : 1);
  std::uint64_t events = QueryLastSequence() - before;
  for (int i = 0; i < kTries && events < expected; ++i) {
    client_.Poll(10);
    events = QueryLastSequence() - before;
  }
  if (events != expected) {
    Fail(std::to_string(executed_.load()) + " commands were acknowledged, but they produced " +
         std::to_string(events) + " events instead of " + std::to_string(expected));
  }
}

Outcome EnduranceLoad::SendAndWait(std::span<const std::byte> command) {
  awaited_outcome_.reset();
  client_.Submit(commands_.last_request_id(), command);
  while (!awaited_outcome_) {
    client_.Poll(1);
  }
  return *awaited_outcome_;
}

void EnduranceLoad::AwaitMarket() {
  const NewOrderFields order = {.symbol = kEnduranceSymbol,
                                .side = sbe::Side::BUY,
                                .price_ticks = 100'000,
                                .quantity_lots = 1'000,
                                .client_order_id = kOrder};
  while (SendAndWait(commands_.NewOrder(order)) == Outcome::kRejected && !stopping_.load()) {
    client_.Poll(10);
  }
  SendAndWait(commands_.CancelOrder(kEnduranceSymbol, {.order_id = 0, .client_order_id = kOrder}));
}

std::uint64_t EnduranceLoad::QueryLastSequence() {
  SendAndWait(commands_.Query(QueryKind::kBalances));
  return last_sequence_;
}

void EnduranceLoad::SubmitNext() {
  const bool places = submitted_ % 2 == 0;
  const auto command =
      places || trades_
          ? commands_.NewOrder({.symbol = kEnduranceSymbol,
                                .side = places ? sbe::Side::BUY : sbe::Side::SELL,
                                .price_ticks = 100'000,
                                .quantity_lots = 1'000,
                                .client_order_id = places ? kOrder : ""})
          : commands_.CancelOrder(kEnduranceSymbol, {.order_id = 0, .client_order_id = kOrder});
  const RequestId id = commands_.last_request_id();
  if (submitted_ % kRepeatEvery == 0) {
    repetitions_.push_back({.id = id, .command = {command.begin(), command.end()}});
  }
  client_.Submit(id, command);
  ++submitted_;
}

void EnduranceLoad::HandleOutcome(const RequestId& id, Outcome outcome,
                                  std::span<const std::byte> message) {
  if (submitted_ == 0 || As<sbe::QueryEnd>(message)) {
    if (auto end = As<sbe::QueryEnd>(message)) {
      last_sequence_ = end->reply().privateSequence();
    } else if (auto report = As<sbe::ExecutionReport, 2>(message)) {
      last_sequence_ = report->reply().privateSequence();
    }
    awaited_outcome_ = outcome;
    return;
  }
  RecordResponseTime();
  const auto repetition = std::ranges::find(repetitions_, id, &Repetition::id);
  auto report = As<sbe::ExecutionReport, 2>(message);
  if (repetition != repetitions_.end() && repetition->order_id != 0) {
    if (report && report->orderId() == repetition->order_id) {
      // Another node repeated the original result. The response to the resend is still to come.
      client_.Submit(id, repetition->command);
      return;
    }
    CompareResult(*repetition, outcome, message);
    repetitions_.erase(repetition);
    commands_.RecordResponse(id);
    return;
  }
  auto replayed = As<sbe::RequestReplayed>(message);
  const bool was_rejected = replayed && replayed->reasonRaw() != 0;
  if ((outcome != Outcome::kExecuted && outcome != Outcome::kReplayed) || was_rejected) {
    Fail("a command was not executed: outcome " + std::to_string(static_cast<int>(outcome)) + ", " +
         RejectReasonText(message));
  }
  executed_.fetch_add(1);
  const std::uint64_t order_id = report ? report->orderId() : replayed ? replayed->orderId() : 0;
  if (repetition == repetitions_.end() || order_id == 0) {
    commands_.RecordResponse(id);
    return;
  }
  repetition->order_id = order_id;
  client_.Submit(id, repetition->command);
}

void EnduranceLoad::RecordResponseTime() {
  const std::int64_t now_ns = clock_.MonotonicNs();
  const std::int64_t silence_ns = now_ns - std::exchange(last_response_ns_, now_ns);
  if (silence_ns > longest_silence_ns_.load()) {
    longest_silence_ns_.store(silence_ns);
  }
}

void EnduranceLoad::CompareResult(const Repetition& repetition, Outcome outcome,
                                  std::span<const std::byte> message) {
  auto replayed = As<sbe::RequestReplayed>(message);
  if (outcome != Outcome::kReplayed || !replayed || replayed->orderId() != repetition.order_id) {
    Fail("a repeated command did not get its first result: " + RejectReasonText(message));
  }
  repeated_.fetch_add(1);
}

void EnduranceLoad::Fail(const std::string& fault) {
  if (fault_.empty()) {
    fault_ = fault;
    has_failed_.store(true);
  }
}

}  // namespace lockstep
