#include "apps/deploy/service_keys.h"

#include <fmt/format.h>

#include <filesystem>
#include <string>
#include <string_view>
#include <system_error>

#include "apps/deploy/layout/bundle_maker.h"
#include "apps/deploy/layout/exchange_directory.h"
#include "apps/deploy/layout/host_bundle.h"
#include "base/hex.h"
#include "base/os/plain_text.h"
#include "base/os/shell_command.h"
#include "base/status.h"
#include "base/strings.h"
#include "client/credentials.h"

namespace lockstep::setup {
namespace {

// Returns the account of each key. `auth key list` has a line for each: `KEY account=NUMBER …`.
// A host may still run an older release, which has no other form.
Result<TextsByName> ListKeys(const AuthCommand& auth, const std::string& user) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto list, auth.run(auth.start + " key list " + ShellWord(user)));
  TextsByName accounts;
  for (const std::string_view line : SplitAt(list, '\n')) {
    const auto words = SplitAt(line, ' ');
    if (TextsByName field = ParseFields(words.size() < 2 ? "" : words[1]);
        field.contains("account")) {
      accounts.emplace(words[0], field["account"]);
    }
  }
  return accounts;
}

}  // namespace

// Nobody knows the user's password. The name is random, so that no customer can have taken it.
Result<ServiceKey> CreateServiceKey(const AuthCommand& auth, const std::string& name,
                                    const Layout& layout, const ServiceKey* old) {
  const bool is_feed = name != kCoordinatorKeyName && name != kSetupKeyName;
  const bool relays = !is_feed && layout.SeparatesDuties();
  const std::string user =
      old != nullptr ? old->user
                     : (is_feed ? "feed" : name) + "-" + HexEncode(AsBytes(RandomBytes(4)));
  std::string script = fmt::format("{0} key create {1} --permissions {2}{3} --label {4}",
                                   auth.start, ShellWord(user), is_feed ? "FEED" : "READ,ADMIN",
                                   relays ? ",RELAY" : "", ShellWord(name));
  if (relays) {
    script = fmt::format("{} user roles {} ADMIN,RELAY && {}", auth.start, ShellWord(user), script);
  }
  if (old == nullptr) {
    script = fmt::format("head -c 24 /dev/urandom | base64 | {} user create {}{} && {}", auth.start,
                         user, is_feed ? "" : " --operator", script);
  }
  LOCKSTEP_ASSIGN_OR_RETURN(const auto output, auth.run(script));
  TextsByName printed = ParseFields(output);
  LOCKSTEP_ASSIGN_OR_RETURN(const auto accounts, ListKeys(auth, user));
  const auto account = accounts.find(printed["LOCKSTEP_API_KEY"]);
  if (account == accounts.end() || printed["LOCKSTEP_API_SECRET"].empty()) {
    return Error(StatusCode::kIoError, "`lockstep auth` has printed no key for " + name);
  }
  return ServiceKey{.user = user,
                    .account = account->second,
                    .api_key = printed["LOCKSTEP_API_KEY"],
                    .secret = printed["LOCKSTEP_API_SECRET"],
                    .generation = layout.service_keys_generation,
                    .has_predecessors = old != nullptr,
                    .relays = relays};
}

Status RevokePredecessors(const AuthCommand& auth, const ServiceKey& key) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto accounts, ListKeys(auth, key.user));
  for (const auto& [listed, account] : accounts) {
    if (listed != key.api_key) {
      if (const auto revoked = auth.run(auth.start + " key revoke " + ShellWord(listed));
          !revoked) {
        return revoked.error();
      }
    }
  }
  return Status::Ok();
}

Result<KeysFile> ReadSetupKeys(const std::string& directory) {
  auto keys = ReadKeysFile(directory + "/keys.json");
  if (!keys) {
    return Error(StatusCode::kInvalidArgument, keys.error().message());
  }
  if (const auto text = ReadTextFile(directory + kServiceKeysFolder + "/" + kSetupKeyName)) {
    TextsByName fields = ParseFields(*text);
    keys->admin = {.api_key = fields["LOCKSTEP_API_KEY"],
                   .api_secret = fields["LOCKSTEP_API_SECRET"]};
  }
  return keys;
}

std::string OwnProgramWord() {
  std::error_code ignored;  // the shell reports a missing program
  return ShellWord(std::filesystem::read_symlink("/proc/self/exe", ignored).string());
}

}  // namespace lockstep::setup
