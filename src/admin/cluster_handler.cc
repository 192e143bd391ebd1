#include "admin/cluster_handler.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdint>
#include <functional>
#include <optional>
#include <ranges>
#include <string>
#include <utility>
#include <vector>

#include "admin/api/admin_route.h"

namespace lockstep {
namespace {

using Task = std::function<Status()>;

constexpr std::string_view kStatusPath = "/cluster/v1/status";
// Part of the request id; greater than the ids of the other admin endpoints.
constexpr std::uint64_t kEndpoint = 1'000;

}  // namespace

// A read-only request, which is audited only if it is rejected.
struct ClusterHandler::ReadEndpoint {
  std::string_view path;
  std::string_view name;
  void (*respond)(ClusterControl& control, IoThread& trading, ParameterReader& reader,
                  const std::shared_ptr<HttpResponder>& responder);
};

struct ClusterHandler::Action {
  std::string_view path;
  std::string_view name;  // in the audit log
  // Parses the action's parameters, and returns the task to run.
  Task (*prepare)(ClusterControl& control, ParameterReader& reader);
};

namespace {

Task Snapshot(ClusterControl& control, ParameterReader& /*reader*/) {
  return [&control] { return control.RequestSnapshot(); };
}
Task StepDown(ClusterControl& control, ParameterReader& /*reader*/) {
  return [&control] { return control.RequestStepDown(); };
}
Task Crash(ClusterControl& control, ParameterReader& /*reader*/) {
  return [&control] { return control.Crash(); };
}
Task Purge(ClusterControl& control, ParameterReader& reader) {
  reader.Mandatory("position");
  const std::int64_t position = reader.Integer("position").value_or(0);
  return [&control, position] { return control.RequestPurge(position); };
}
Task ActivateRules(ClusterControl& control, ParameterReader& reader) {
  reader.Mandatory("rules");
  const std::int64_t rules = reader.Integer("rules").value_or(0);
  return [&control, rules] { return control.RequestRules(rules); };
}
Task GiveUpMembers(ClusterControl& control, ParameterReader& reader) {
  std::vector<std::int32_t> members;
  for (const auto word : std::views::split(reader.Mandatory("without"), ',')) {
    const char* const end = word.data() + word.size();
    std::int32_t id = -1;
    members.push_back(std::from_chars(word.data(), end, id).ptr == end ? id : -1);
  }
  return [&control, members, id = std::string(reader.Mandatory("clusterId"))] {
    return control.GiveUpMembers(members, id);
  };
}

Task Backup(ClusterControl& control, ParameterReader& /*reader*/) {
  return [&control] { return control.BeginBackup(); };
}
Task EndBackup(ClusterControl& control, ParameterReader& /*reader*/) {
  return [&control] { return control.EndBackup(); };
}

void ShowBackup(ClusterControl& control, IoThread& /*trading*/, ParameterReader& /*reader*/,
                const std::shared_ptr<HttpResponder>& responder) {
  HttpReply reply;
  reply.body = control.BackupJson();
  responder->Send(std::move(reply));
}

// Another thread reads the file. The response is sent on this loop, because only the loop may
// destroy the responder.
ClusterControl::BytesDone BytesSender(IoThread& trading, std::shared_ptr<HttpResponder> responder) {
  return [&trading, responder = std::move(responder)](Result<std::string> bytes) mutable {
    trading.Post([responder = std::move(responder), bytes = std::move(bytes)]() mutable {
      if (!bytes) {
        return AuditedActions::Reject(*responder, AuditedActions::ErrorOf(bytes.error()));
      }
      HttpReply reply;
      reply.body = std::move(*bytes);
      reply.content_type = "application/octet-stream";
      responder->Send(std::move(reply));
    });
  };
}

void SendBackupData(ClusterControl& control, IoThread& trading, ParameterReader& reader,
                    const std::shared_ptr<HttpResponder>& responder) {
  std::string file(reader.Mandatory("file"));
  const std::int64_t offset = reader.Integer("offset").value_or(0);
  reader.CheckAllRead();
  if (reader.failed()) {
    return AuditedActions::Reject(*responder, *reader.error());
  }
  control.ReadBackup(std::move(file), offset, BytesSender(trading, responder));
}

void SendLog(ClusterControl& control, IoThread& trading, ParameterReader& reader,
             const std::shared_ptr<HttpResponder>& responder) {
  const std::int64_t from = reader.MandatoryInteger("from");
  std::string name(reader.Mandatory("reader"));
  reader.CheckAllRead();
  if (reader.failed()) {
    return AuditedActions::Reject(*responder, *reader.error());
  }
  LogService* const log = control.log_service();
  if (log == nullptr) {
    return AuditedActions::Reject(*responder, MakeRouteError(""));
  }
  log->Read(from, std::move(name), BytesSender(trading, responder));
}

}  // namespace

ClusterHandler::ClusterHandler(const Dependencies& deps)
    : trading_(deps.trading),
      control_(deps.control),
      actions_({.clock = deps.clock,
                .keys = deps.control.TrustedKeys(deps.keys),
                .audit = deps.audit,
                .loop = deps.trading,
                .endpoint = kEndpoint}) {}

void ClusterHandler::Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) {
  static constexpr std::array kActions = {
      Action{.path = routes::kSnapshot.path, .name = "TAKE_SNAPSHOT", .prepare = &Snapshot},
      Action{.path = routes::kStepDown.path, .name = "STEP_DOWN", .prepare = &StepDown},
      Action{.path = "/cluster/v1/crash", .name = "CRASH", .prepare = &Crash},
      Action{.path = routes::kPurge.path, .name = "PURGE_LOG", .prepare = &Purge},
      Action{
          .path = routes::kActivateRules.path, .name = "ACTIVATE_RULES", .prepare = &ActivateRules},
      Action{.path = routes::kRecover.path, .name = "GIVE_UP_MEMBERS", .prepare = &GiveUpMembers},
      Action{.path = routes::kBeginBackup.path, .name = "BACK_UP", .prepare = &Backup},
      Action{.path = routes::kEndBackup.path, .name = "END_BACKUP", .prepare = &EndBackup},
  };
  static constexpr std::array kReads = {
      ReadEndpoint{
          .path = routes::kBackupState.path, .name = "READ_BACKUP", .respond = &ShowBackup},
      ReadEndpoint{
          .path = routes::kBackupData.path, .name = "READ_BACKUP", .respond = &SendBackupData},
      ReadEndpoint{.path = routes::kLog.path, .name = "READ_LOG", .respond = &SendLog},
  };
  if (request.path() == kStatusPath) {
    if (request.method() != HttpMethod::kGet) {
      return AuditedActions::Reject(*responder, MakeRouteError("GET"));
    }
    HttpReply reply;
    reply.body = control_.StatusJson();
    return responder->Send(std::move(reply));
  }
  const auto action = std::ranges::find(kActions, request.path(), &Action::path);
  const auto read = std::ranges::find(kReads, request.path(), &ReadEndpoint::path);
  if (action != kActions.end() && request.method() == HttpMethod::kPost) {
    return actions_.Run(
        action->name, MovesValue::kNever, request, responder,
        [this, action](ParameterReader& reader) {
          return [task = action->prepare(control_, reader)](const AuditedActions::Finish& finish) {
            const Status done = task();
            finish(done.ok() ? Result<std::string>() : std::unexpected(done));
          };
        });
  }
  if (read != kReads.end() && request.method() == HttpMethod::kGet) {
    return actions_.Show(read->name, request, *responder, [&](ParameterReader& reader) {
      read->respond(control_, trading_, reader, responder);
    });
  }
  std::string allow = read == kReads.end() ? "" : "GET";
  if (action != kActions.end()) {
    allow += allow.empty() ? "POST" : ", POST";
  }
  AuditedActions::Reject(*responder, MakeRouteError(std::move(allow)));
}

}  // namespace lockstep
