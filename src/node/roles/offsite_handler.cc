#include "node/roles/offsite_handler.h"

#include <chrono>
#include <expected>
#include <string>
#include <string_view>
#include <utility>

#include "admin/api/admin_route.h"
#include "base/status.h"
#include "gateway/api/api_error.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/offsite_rule.h"
#include "net/http_request.h"

namespace lockstep {
namespace {

constexpr std::uint64_t kOffsiteEndpoint = 1'100;  // part of the request id

HttpReply WantedPositionReply(std::int64_t position) {
  return {.body = R"({"wanted":)" + std::to_string(position) + "}"};
}

}  // namespace

OffsiteHandler::OffsiteHandler(const Parts& parts)
    : parts_(parts),
      actions_({.clock = parts.clock,
                .keys = keys_,
                .audit = parts.audit,
                .loop = parts.loop,
                .endpoint = kOffsiteEndpoint}) {}

void OffsiteHandler::Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) {
  const bool is_report = request.path() == routes::kReportStore.path;
  const bool is_known = is_report || request.path() == routes::kWaiveOffsite.path;
  if (!is_known || request.method() != HttpMethod::kPost) {
    return AuditedActions::Reject(*responder, MakeRouteError(is_known ? "POST" : ""));
  }
  if (is_report) {
    return actions_.Show("REPORT_STORE", request, *responder,
                         [&](ParameterReader& reader) { OnStoreReport(reader, responder); });
  }
  actions_.Run("WAIVE_OFFSITE", MovesValue::kNever, request, responder,
               [this](ParameterReader& /*reader*/) {
                 return [this](AuditedActions::Finish finish) { Waive(std::move(finish)); };
               });
}

// `finish` is always moved, because only the loop may destroy its responder.
void OffsiteHandler::Waive(AuditedActions::Finish finish) {
  parts_.keeper.Waive([&loop = parts_.loop, finish = std::move(finish)](Status status) mutable {
    loop.Post([finish = std::move(finish), status = std::move(status)] {
      finish(status.ok() ? Result<std::string>() : std::unexpected(status));
    });
  });
}

void OffsiteHandler::OnStoreReport(ParameterReader& reader,
                                   const std::shared_ptr<HttpResponder>& responder) {
  constexpr std::chrono::milliseconds kMaxWait{500};
  const std::string_view store = reader.Mandatory("store");
  const CopyEnd end{.position = reader.MandatoryInteger("position"),
                    .time_ns = reader.MandatoryInteger("time")};
  reader.CheckAllRead();
  if (reader.failed()) {
    return AuditedActions::Reject(*responder, *reader.error());
  }
  if (store.empty() || store != parts_.config.offsite_store) {
    return responder->Send(WantedPositionReply(-1));
  }
  parts_.keeper.OnStoreReport(end);
  RespondToBackup();
  backup_ = responder;
  if (wanted_ > end.position) {
    return RespondToBackup();
  }
  parts_.loop.After(kMaxWait, [this, report = ++reports_] {
    if (report == reports_) {
      RespondToBackup();
    }
  });
}

void OffsiteHandler::AskStore(std::int64_t position) {
  wanted_ = position;
  RespondToBackup();
}

void OffsiteHandler::RespondToBackup() {
  if (backup_ != nullptr) {
    std::exchange(backup_, nullptr)->Send(WantedPositionReply(wanted_));
  }
}

}  // namespace lockstep
