#include "node/services/node_records.h"

#include <chrono>
#include <future>
#include <string>
#include <utility>

#include "auth/crypto/master_key.h"
#include "base/status.h"
#include "engine/state/record_table.h"
#include "net/web_handler.h"
#include "node/config/member_secret.h"
#include "services/store/record_messages.h"

namespace lockstep {
namespace {

// No other message of the query ring has this size.
constexpr std::array<std::byte, 3> kRecordsQuery{};

class PromisedBody final : public HttpResponder {
 public:
  void Send(HttpReply reply) override { body.set_value(std::move(reply.body)); }

  std::promise<std::string> body;
};

}  // namespace

RecordLink NodeRecords::Open(const ExchangeConfig& config, const Host& host,
                             std::vector<WebRoute>& routes) {
  const auto secret = MasterKey::LoadShared(MemberSecretFile(config));
  if (!secret) {
    return nullptr;
  }
  const auto with_engine = [this, &queries = host.queries](RecordHandler::EngineReader reader) {
    const std::lock_guard lock(mutex_);
    const bool has_room = queries.TryWrite(kRecordsQuery);
    if (has_room) {
      readers_.push_back(std::move(reader));
    }
    return has_room;
  };
  handler_ = std::make_unique<RecordHandler>(RecordHandler::Dependencies{
      .clock = host.clock,
      .loop = host.loop,
      .secret = RecordSecret(*secret),
      .capacity_mib = config.auth.store_mib,
      .submit = [&commands = host.commands](auto command) { return commands.TryWrite(command); },
      .leads = host.leads,
      .with_engine = with_engine});
  routes.push_back(
      {.path = kRecordsPath, .http = handler_.get(), .always_serves = true, .is_reserved = true});
  AddMetrics(config, host);
  return [this, &loop = host.loop](const std::string& request,
                                   std::int64_t timeout_ms) -> Result<std::string> {
    const auto responder = std::make_shared<PromisedBody>();
    auto body = responder->body.get_future();
    loop.Post([this, request, responder] { handler_->Serve(request, responder); });
    if (body.wait_for(std::chrono::milliseconds(timeout_ms)) != std::future_status::ready) {
      return Error(StatusCode::kUnavailable, "no response");
    }
    return body.get();
  };
}

void NodeRecords::AddMetrics(const ExchangeConfig& config, const Host& host) {
  constexpr std::array<const char*, kRecordServices> kServiceNames = {"auth", "coordinator"};
  for (std::size_t i = 0; i < kRecordServices; ++i) {
    host.metrics.AddGauge("lockstep_records_bytes",
                          "Size of a service's records in the log; 0 unless this node leads",
                          {{"service", kServiceNames[i]}}, [this, i, leads = host.leads] {
                            return leads() ? static_cast<double>(used_bytes_[i]) : 0.0;
                          });
  }
  host.metrics.AddGauge("lockstep_records_capacity_bytes", "Limit for each service's records", {},
                        [mib = config.auth.store_mib] { return mib * 1'048'576.0; });
}

bool NodeRecords::Serve(std::span<const std::byte> query, const MatchingEngine& engine) {
  if (query.size() != kRecordsQuery.size()) {
    return false;
  }
  RecordHandler::EngineReader reader;
  {
    const std::lock_guard lock(mutex_);
    reader = std::move(readers_.front());
    readers_.erase(readers_.begin());
  }
  for (std::size_t i = 0; i < kRecordServices && engine.records() != nullptr; ++i) {
    used_bytes_[i] = engine.records()->Of(static_cast<RecordService>(i)).used_bytes();
  }
  reader(engine);
  return true;
}

}  // namespace lockstep
