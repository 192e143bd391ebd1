#include "gateway/binance/paced_calls.h"

#include "gateway/rate_limit/rate_limits.h"
#include "gateway/rate_limit/request_weight.h"
#include "net/io_thread.h"

namespace lockstep {
namespace {

void RejectAsTooFast(const ApiCall& call) {
  call.reply->Send(OverShareResponse("Too many requests queued for this customer."));
}

}  // namespace

KeptCall::KeptCall(ApiCall original, const Parameters& original_parameters)
    : call(std::move(original)), parameters(original_parameters.Copy()), peer(call.peer) {
  call.peer = peer;
  call.logon = nullptr;
  call.id = {};
}

void PacedCalls::Run(CustomerShare& share, const ApiCall& call, Parameters& parameters) {
  const std::int64_t now_ns = clock_.MonotonicNs();
  const Lane lane = LaneOfRequest(*call.endpoint, parameters);
  const Key key(&share, call.websocket != nullptr ? call.websocket : call.reply.get());
  auto queue = queues_.find(key);
  if (queue == queues_.end()) {
    CustomerPacer pacer(&share);
    if (pacer.Admit({lane}, now_ns)) {
      return proceed_(call, parameters);
    }
    queue = queues_.emplace(key, Queue{pacer}).first;
    loop_.After(pacer.RetryDelay(now_ns), [this, key] { Retry(key); });
  } else if (queued_[&share] >= kMaxQueued) {
    return RejectAsTooFast(call);
  }
  ++queued_[&share];
  queue->second.calls.emplace_back(call, parameters, lane, now_ns);
}

void PacedCalls::Retry(Key key) {
  constexpr int kCallsPerTurn = 64;
  const std::int64_t now_ns = clock_.MonotonicNs();
  auto& [pacer, calls] = queues_.at(key);
  for (int turn = 0; turn < kCallsPerTurn && !calls.empty(); ++turn) {
    Waiting& next = calls.front();
    if (now_ns >= next.until_ns) {
      RejectAsTooFast(next.kept.call);
    } else if (pacer.Admit({next.lane}, now_ns)) {
      proceed_(next.kept.call, next.kept.parameters);
    } else {
      break;
    }
    calls.pop_front();
    if (--queued_[key.first] == 0) {
      queued_.erase(key.first);
    }
  }
  if (calls.empty()) {
    queues_.erase(key);
  } else {
    loop_.After(pacer.RetryDelay(now_ns), [this, key] { Retry(key); });
  }
}

}  // namespace lockstep
