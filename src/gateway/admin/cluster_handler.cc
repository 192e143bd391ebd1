#include "gateway/admin/cluster_handler.h"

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

namespace lockstep {
namespace {

using Deed = std::function<Status()>;

constexpr std::string_view kStatusPath = "/cluster/v1/status";
// Part of a request's id; larger than those of the operators' other endpoints.
constexpr std::uint64_t kEndpoint = 1'000;

}  // namespace

// A request that only reads: it is in the audit log only when it is refused.
struct ClusterHandler::Look {
  std::string_view path;
  std::string_view name;
  void (*response)(ClusterControl& control, IoThread& trading, ParameterReader& reader,
                   const std::shared_ptr<HttpResponder>& responder);
};

struct ClusterHandler::Action {
  std::string_view path;
  std::string_view name;  // in the audit log
  // Reads the parameters that it needs, and returns what is to be done.
  Deed (*prepare)(ClusterControl& control, ParameterReader& reader);
};

namespace {

Deed Snapshot(ClusterControl& control, ParameterReader& /*reader*/) {
  return [&control] { return control.RequestSnapshot(); };
}
Deed StepDown(ClusterControl& control, ParameterReader& /*reader*/) {
  return [&control] { return control.RequestStepDown(); };
}
Deed Crash(ClusterControl& control, ParameterReader& /*reader*/) {
  return [&control] { return control.Crash(); };
}
Deed Purge(ClusterControl& control, ParameterReader& reader) {
  reader.Mandatory("position");
  const std::int64_t position = reader.Integer("position").value_or(0);
  return [&control, position] { return control.RequestPurge(position); };
}
Deed ActivateRules(ClusterControl& control, ParameterReader& reader) {
  reader.Mandatory("rules");
  const std::int64_t rules = reader.Integer("rules").value_or(0);
  return [&control, rules] { return control.RequestRules(rules); };
}
Deed GiveUpMembers(ClusterControl& control, ParameterReader& reader) {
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

Deed Backup(ClusterControl& control, ParameterReader& /*reader*/) {
  return [&control] { return control.BeginBackup(); };
}
Deed EndBackup(ClusterControl& control, ParameterReader& /*reader*/) {
  return [&control] { return control.EndBackup(); };
}

void ShowBackup(ClusterControl& control, IoThread& /*trading*/, ParameterReader& /*reader*/,
                const std::shared_ptr<HttpResponder>& responder) {
  HttpReply reply;
  reply.body = control.BackupJson();
  responder->Send(std::move(reply));
}

// Another thread reads the file. The answer leaves on this loop, which alone may destroy the
// responder.
void SendBackupData(ClusterControl& control, IoThread& trading, ParameterReader& reader,
                    const std::shared_ptr<HttpResponder>& responder) {
  std::string file(reader.Mandatory("file"));
  const std::int64_t offset = reader.Integer("offset").value_or(0);
  reader.CheckAllRead();
  if (reader.failed()) {
    return AuditedActions::Refuse(*responder, *reader.error());
  }
  control.ReadBackup(
      std::move(file), offset,
      [&trading, responder = responder](Result<std::string> bytes) mutable {
        trading.Post([responder = std::move(responder), bytes = std::move(bytes)]() mutable {
          if (!bytes) {
            return AuditedActions::Refuse(*responder, AuditedActions::ErrorOf(bytes.error()));
          }
          HttpReply reply;
          reply.body = std::move(*bytes);
          reply.content_type = "application/octet-stream";
          responder->Send(std::move(reply));
        });
      });
}

}  // namespace

ClusterHandler::ClusterHandler(const Surroundings& around)
    : trading_(around.trading),
      control_(around.control),
      actions_({.clock = around.clock,
                .keys = around.control.BelievedKeys(around.keys),
                .audit = around.audit,
                .loop = around.trading,
                .endpoint = kEndpoint}) {}

void ClusterHandler::Handle(const HttpRequest& request, std::shared_ptr<HttpResponder> responder) {
  static constexpr std::array kActions = {
      Action{.path = "/cluster/v1/snapshot", .name = "TAKE_SNAPSHOT", .prepare = &Snapshot},
      Action{.path = "/cluster/v1/step-down", .name = "STEP_DOWN", .prepare = &StepDown},
      Action{.path = "/cluster/v1/crash", .name = "CRASH", .prepare = &Crash},
      Action{.path = "/cluster/v1/purge", .name = "PURGE_LOG", .prepare = &Purge},
      Action{.path = "/cluster/v1/rules", .name = "ACTIVATE_RULES", .prepare = &ActivateRules},
      Action{.path = "/cluster/v1/recover", .name = "GIVE_UP_MEMBERS", .prepare = &GiveUpMembers},
      Action{.path = "/cluster/v1/backup", .name = "BACK_UP", .prepare = &Backup},
      Action{.path = "/cluster/v1/backup/end", .name = "END_BACKUP", .prepare = &EndBackup},
  };
  static constexpr std::array kLooks = {
      Look{.path = "/cluster/v1/backup", .name = "READ_BACKUP", .response = &ShowBackup},
      Look{.path = "/cluster/v1/backup/data", .name = "READ_BACKUP", .response = &SendBackupData},
  };
  if (request.path() == kStatusPath) {
    if (request.method() != HttpMethod::kGet) {
      return AuditedActions::Refuse(*responder, MakeError(ErrorKind::kMethodNotAllowed));
    }
    HttpReply reply;
    reply.body = control_.StatusJson();
    return responder->Send(std::move(reply));
  }
  const auto action = std::ranges::find(kActions, request.path(), &Action::path);
  const auto look = std::ranges::find(kLooks, request.path(), &Look::path);
  if (action != kActions.end() && request.method() == HttpMethod::kPost) {
    return actions_.Run(action->name, request, responder, [this, action](ParameterReader& reader) {
      return [deed = action->prepare(control_, reader)](const AuditedActions::Finish& finish) {
        const Status done = deed();
        finish(done.ok() ? Result<std::string>() : std::unexpected(done));
      };
    });
  }
  if (look != kLooks.end() && request.method() == HttpMethod::kGet) {
    return actions_.Show(look->name, request, *responder, [&](ParameterReader& reader) {
      look->response(control_, trading_, reader, responder);
    });
  }
  AuditedActions::Refuse(*responder, MakeError(action == kActions.end() && look == kLooks.end()
                                                   ? ErrorKind::kNotFound
                                                   : ErrorKind::kMethodNotAllowed));
}

}  // namespace lockstep
