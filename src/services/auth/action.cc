#include "services/auth/action.h"

#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

void WriteAction(JsonWriter& json, std::string_view kind, const Caller& caller,
                 std::string_view action, std::string_view user) {
  json.Field("kind", kind);
  json.Field("by", caller.by);
  if (!caller.peer.empty()) {
    json.Field("peer", caller.peer);
  }
  if (caller.operator_account != 0) {
    json.Field("operator", caller.operator_account);
    json.Field("key", caller.operator_key);
  }
  json.Field("user", user);
  json.Field("act", action);
}

}  // namespace

void LogDone(Vault::Transaction& transaction, const Caller& caller, std::string_view action,
             std::string_view user, const ActionDetails& details) {
  std::string members;
  JsonWriter json(members);
  WriteAction(json, "DONE", caller, action, user);
  json.BeginObject("parameters");
  for (const auto& [name, value] : details) {
    json.Field(name, value);
  }
  json.EndObject();
  transaction.Log(std::move(members));
}

std::unexpected<AuthError> LogRefused(Vault::Transaction& transaction, const Caller& caller,
                                      std::string_view action, std::string_view user,
                                      AuthError error) {
  std::string members;
  JsonWriter json(members);
  WriteAction(json, "REFUSED", caller, action, user);
  json.Field("code", error.code);
  json.Field("reason", error.message);
  if (caller.is_trusted) {
    transaction.Log(std::move(members));
  } else {
    transaction.LogRefusal(std::move(members));
  }
  return std::unexpected(std::move(error));
}

}  // namespace lockstep
