// lockstep auth: runs the Auth service and manages its users and keys. See docs/operate/auth.md.
#include <CLI/CLI.hpp>
#include <cstdint>
#include <cstdio>
#include <filesystem>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "apps/common/command_error.h"
#include "apps/common/http_options.h"
#include "apps/common/password_prompt.h"
#include "apps/common/serve_until_stopped.h"
#include "apps/common/store_options.h"
#include "apps/common/subcommands.h"
#include "auth/crypto/master_key.h"
#include "auth/key_store.h"
#include "auth/permission_names.h"
#include "base/clock.h"
#include "base/exit_codes.h"
#include "base/os/plain_text.h"
#include "base/status.h"
#include "base/strings.h"
#include "base/time_units.h"
#include "node/services/auth_server.h"
#include "sequencer/directory_lock.h"
#include "services/auth/action.h"
#include "services/auth/auth_error.h"
#include "services/auth/auth_service.h"
#include "services/auth/key_service.h"
#include "services/auth/user_records.h"
#include "services/auth/user_service.h"
#include "services/store/open_store.h"

namespace lockstep {
namespace {

constexpr std::size_t kLogPage = 1'000;

struct AuthArguments {
  AuthServerConfig server;
  bool is_closed = false;
  std::string user;
  bool is_operator = false;
  std::vector<std::string> roles;
  bool without_authenticator = false;
  std::string api_key;
  std::string label;
  std::uint64_t account = 0;
  std::vector<std::string> permissions = {"READ"};
  std::vector<std::string> addresses;
  std::int64_t days = 0;
  std::int64_t hold_hours = UserService::kDefaultHoldMs / kMsPerHour;
  std::string public_key_file;
  std::uint64_t from = 1;
  std::uint64_t count = 0;
  std::string file;
};
using Shared = std::shared_ptr<AuthArguments>;

int Fail(const Status& status) { return FailCommand("auth", status); }
int Fail(const AuthError& error) { return FailCommand("auth", error.message); }

// The caller is trusted: file permissions control who can open the store.
Caller CommandLine() { return {.by = "CLI", .peer = {}, .client = {}, .is_trusted = true}; }

int Serve(AuthArguments& arguments) {
  arguments.server.users.registration_is_open = !arguments.is_closed;
  if (std::string& secret = arguments.server.place.log.secret_file; secret.empty()) {
    secret = arguments.server.feed_secret;
  }
  return ServeUntilStopped<AuthServer>("auth", arguments.server);
}

// Runs `action(service)` on the store, whether or not the service is running.
template <class Action>
int WithService(const AuthArguments& arguments, const Action& action) {
  if (!std::filesystem::exists(arguments.server.place.directory)) {
    return FailCommand("auth", arguments.server.place.directory + ": no such directory",
                       kExitBadInput);
  }
  static const SystemClock clock;
  const auto service = AuthService::Open(arguments.server.place, arguments.server.users, clock);
  return service ? action(**service) : Fail(service.error());
}

template <class T, class Print>
int ReportResult(const AuthResult<T>& result, const Print& print) {
  if (!result) {
    return Fail(result.error());
  }
  print(*result);
  return 0;
}

std::string Joined(const std::vector<std::string>& texts) {
  const std::string joined = JoinWithCommas(texts);
  return joined.empty() ? "-" : joined;
}

void PrintUser(const User& user) {
  std::string accounts;
  for (const UserAccount& account : user.accounts) {
    accounts.append(accounts.empty() ? "" : ",").append(std::to_string(account.id));
  }
  const std::string roles = user.roles == 0 ? "" : " roles=" + PermissionText(user.roles, ',');
  std::printf("%s accounts=%s keys=%zu sessions=%zu authenticator=%s%s%s%s\n", user.name.c_str(),
              accounts.c_str(), user.keys.size(), user.sessions.size(),
              user.totp_secret.empty() ? "no" : "yes", user.is_operator ? " OPERATOR" : "",
              roles.c_str(), user.is_disabled ? " DISABLED" : "");
}

// The command line has validated the names; NONE has no bit.
std::uint32_t RoleBits(const AuthArguments& arguments) {
  std::uint32_t roles = 0;
  for (const std::string& name : arguments.roles) {
    roles |= PermissionNamed(name);
  }
  return roles;
}

int SetRoles(const AuthArguments& arguments) {
  return WithService(arguments, [&](AuthService& service) {
    return ReportResult(
        service.users().SetRoles(CommandLine(), arguments.user, RoleBits(arguments)), PrintUser);
  });
}

int AttachAccount(const AuthArguments& arguments) {
  return WithService(arguments, [&](AuthService& service) {
    return ReportResult(
        service.users().AttachAccount(CommandLine(), arguments.user, arguments.account), PrintUser);
  });
}

int SkipAccounts(const AuthArguments& arguments) {
  return WithService(arguments, [&](AuthService& service) {
    return ReportResult(service.users().SkipAccounts(CommandLine(), arguments.count),
                        [](std::uint64_t next) {
                          std::printf("the next account is %s\n", std::to_string(next).c_str());
                        });
  });
}

int CreateUser(const AuthArguments& arguments) {
  const auto password = ReadNewPassword();
  if (!password) {
    return Fail(password.error());
  }
  return WithService(arguments, [&](AuthService& service) {
    return ReportResult(service.users().Create(CommandLine(), arguments.user, *password,
                                               arguments.is_operator, RoleBits(arguments)),
                        PrintUser);
  });
}

int ResetPassword(const AuthArguments& arguments) {
  const auto password = ReadNewPassword();
  if (!password) {
    return Fail(password.error());
  }
  return WithService(arguments, [&](AuthService& service) {
    return ReportResult(service.users().ResetPassword(CommandLine(), arguments.user, *password,
                                                      arguments.without_authenticator,
                                                      arguments.hold_hours * kMsPerHour),
                        [&](const std::string& name) {
                          std::printf(
                              "%s has a new password; all sessions have ended, and withdrawals are "
                              "suspended for %s hours\n",
                              name.c_str(), std::to_string(arguments.hold_hours).c_str());
                        });
  });
}

int ListUsers(const AuthArguments& arguments) {
  return WithService(arguments, [&](AuthService& service) {
    std::string last;
    for (;;) {
      const auto page = service.vault().List(kUserRecords, last, kLogPage);
      if (!page) {
        return Fail(page.error());
      }
      if (page->empty()) {
        return 0;
      }
      for (const Vault::OpenedRecord& record : *page) {
        PrintUser(UserFromJson(record.text));
      }
      last = page->back().name;
    }
  });
}

int SetDisabled(const AuthArguments& arguments, bool disabled) {
  return WithService(arguments, [&](AuthService& service) {
    return ReportResult(service.users().SetDisabled(CommandLine(), arguments.user, disabled),
                        [&](const std::string& name) {
                          std::printf("%s is %s, and so are all API keys of this user\n",
                                      name.c_str(), disabled ? "disabled" : "enabled");
                        });
  });
}

int CreateKey(const AuthArguments& arguments) {
  KeyAttributes terms;
  if (!arguments.label.empty()) {
    terms.label = arguments.label;
  }
  if (arguments.account != 0) {
    terms.account = arguments.account;
  }
  const auto permissions = PermissionsOf(arguments.permissions);
  if (!permissions) {
    return Fail(permissions.error());
  }
  terms.permissions = *permissions;
  terms.addresses = arguments.addresses;
  if (arguments.days != 0) {
    terms.expires_ms = SystemClock().WallNs() / 1'000'000 + arguments.days * kMsPerDay;
  }
  std::string public_key;
  if (!arguments.public_key_file.empty()) {
    auto text = ReadTextFile(arguments.public_key_file);
    if (!text || text->empty()) {
      return FailCommand("auth",
                         text ? arguments.public_key_file + " is empty" : text.error().message(),
                         kExitBadInput);
    }
    public_key = std::move(*text);
  }
  return WithService(arguments, [&](AuthService& service) {
    return ReportResult(service.keys().Create(CommandLine(), arguments.user, terms, public_key, ""),
                        [](const NewApiKey& created) {
                          std::printf("LOCKSTEP_API_KEY=%s\n", created.key.api_key.c_str());
                          if (!created.secret.empty()) {
                            std::printf("LOCKSTEP_API_SECRET=%s\n", created.secret.c_str());
                          }
                        });
  });
}

int ListKeys(const AuthArguments& arguments) {
  return WithService(arguments, [&](AuthService& service) {
    return ReportResult(service.keys().List(arguments.user), [](const std::vector<ApiKey>& keys) {
      for (const ApiKey& key : keys) {
        std::printf("%s account=%llu permissions=%s addresses=%s expires=%lld %s \"%s\"%s\n",
                    key.api_key.c_str(), static_cast<unsigned long long>(key.account),
                    PermissionText(key.permissions, ',').c_str(), Joined(key.addresses).c_str(),
                    static_cast<long long>(key.expires_ms),
                    key.public_key.empty() ? "HMAC" : "ED25519", key.label.c_str(),
                    key.is_suspended ? " DISABLED" : "");
      }
    });
  });
}

int RevokeKey(const AuthArguments& arguments) {
  return WithService(arguments, [&](AuthService& service) {
    const auto key = service.keys().Find(arguments.api_key);
    if (!key) {
      return Fail(key.error());
    }
    return ReportResult(service.keys().Revoke(CommandLine(), key->user, key->api_key),
                        [](const ApiKey& revoked) {
                          std::printf("revoked: a key of %s for account %llu\n",
                                      revoked.user.empty() ? "no user" : revoked.user.c_str(),
                                      static_cast<unsigned long long>(revoked.account));
                        });
  });
}

int PrintLog(const AuthArguments& arguments) {
  return WithService(arguments, [&](AuthService& service) {
    const auto missing = service.audit_archive().Read(arguments.from, [](std::string_view line) {
      std::printf("%.*s\n", static_cast<int>(line.size()), line.data());
    });
    if (!missing) {
      return Fail(missing.error());
    }
    if (*missing != 0) {
      PrintError("auth", std::to_string(*missing) + " archived lines are not in " +
                             arguments.server.place.directory +
                             "/audit: copy that folder from another service or from its backup");
    }
    return 0;
  });
}

int RotateMasterKey(const AuthArguments& arguments) {
  const SystemClock clock;
  const auto lock = LockDataDirectory(arguments.server.place.directory, clock, 0);
  // Services on the log go on with both keys.
  if (!lock && !arguments.server.place.log.IsUsed()) {
    return Fail(lock.error());
  }
  std::string old_key_file;
  const auto sealed = AuthService::RotateMasterKey(arguments.server.place, clock, &old_key_file);
  if (!sealed) {
    return Fail(sealed.error());
  }
  std::printf("%zu records are now sealed with the new master key\n", *sealed);
  std::fprintf(stderr,
               "earlier backups need the old key: keep %s with your secrets, off this host\n",
               old_key_file.empty() ? "it" : old_key_file.c_str());
  return 0;
}

int RotateTokenKey(const AuthArguments& arguments) {
  return WithService(arguments, [&](AuthService& service) {
    return ReportResult(service.tokens().Rotate(), [](const std::string& id) {
      std::printf("the token key %s is published now and signs in 10 minutes\n", id.c_str());
    });
  });
}

int CreateFeedSecret(const AuthArguments& arguments) {
  if (std::filesystem::exists(arguments.file)) {
    return FailCommand("auth", arguments.file + " already exists", kExitBadInput);
  }
  const auto secret = MasterKey::LoadOrCreate(arguments.file);
  return secret ? 0 : Fail(secret.error());
}

// Adds a subcommand that runs `run(arguments)`.
template <class Run>
CLI::App& Add(CLI::App& to, const Shared& arguments, int& exit_code, const char* name,
              const char* help, const Run& run) {
  CLI::App& command = *to.add_subcommand(name, help);
  command.final_callback([arguments, &exit_code, run] { exit_code = run(*arguments); });
  return command;
}

CLI::App& Group(CLI::App& to, const char* name, const char* help) {
  CLI::App& group = *to.add_subcommand(name, help);
  group.require_subcommand(1);
  return group;
}

void AddUserCommands(CLI::App& auth, const Shared& arguments, int& exit_code) {
  CLI::App& group = Group(auth, "user", "Manage users");
  const auto with_name = [&](CLI::App& command) -> CLI::App& {
    command.add_option("name", arguments->user, "The user's login name")->required();
    return command;
  };
  const auto add_roles = [&](CLI::App& command, const char* name) {
    std::vector<std::string> names = PermissionNames(kAllRoles);
    names.emplace_back("NONE");
    return command
        .add_option(name, arguments->roles, "The roles that the user's keys and logins may have")
        ->delimiter(',')
        ->allow_extra_args(false)
        ->check(CLI::IsMember(names));
  };
  CLI::App& create =
      with_name(Add(group, arguments, exit_code, "create",
                    "Create a user; reads the password from standard input", CreateUser));
  create.add_flag("--operator", arguments->is_operator,
                  "Give the user ADMIN, and with it all roles but RELAY");
  add_roles(create, "--roles");
  CLI::App& roles =
      with_name(Add(group, arguments, exit_code, "roles",
                    "Replace a user's roles; keys and logins lose the others", SetRoles));
  add_roles(roles, "roles")->required();
  Add(group, arguments, exit_code, "list", "List all users", ListUsers);
  CLI::App& password = with_name(
      Add(group, arguments, exit_code, "password",
          "Set a new password, read from standard input; end all sessions, and suspend withdrawals",
          ResetPassword));
  password.add_flag("--without-authenticator", arguments->without_authenticator,
                    "Also remove the second factor");
  password.add_option("--hold-hours", arguments->hold_hours, "How long withdrawals stay suspended")
      ->capture_default_str()
      ->check(CLI::Range(0, 8'760));
  with_name(Add(group, arguments, exit_code, "attach",
                "Give the user an account that has no owner, as a sub-account", AttachAccount))
      .add_option("account", arguments->account, "The account's id")
      ->required()
      ->check(CLI::Range(std::int64_t{1}, INT64_MAX));
  with_name(Add(group, arguments, exit_code, "disable",
                "Disable a user, including sessions and keys",
                [](const AuthArguments& parsed) { return SetDisabled(parsed, true); }));
  with_name(Add(group, arguments, exit_code, "enable", "Re-enable a user and the user's keys",
                [](const AuthArguments& parsed) { return SetDisabled(parsed, false); }));
}

void AddKeyCommands(CLI::App& auth, const Shared& arguments, int& exit_code) {
  CLI::App& group = Group(auth, "key", "Manage API keys");
  CLI::App& create = Add(group, arguments, exit_code, "create",
                         "Create a key; its secret is shown only once", CreateKey);
  create.add_option("user", arguments->user, "The key's owner")->required();
  create.add_option("--label", arguments->label, "Description of the key");
  create.add_option("--account", arguments->account,
                    "Account id; default: the user's first account");
  create
      .add_option("--permissions", arguments->permissions,
                  "READ, TRADE, TRANSFER, WITHDRAW, FEED, or roles that the user has")
      ->delimiter(',')
      ->capture_default_str();
  create.add_option("--address", arguments->addresses,
                    "An address or network from which the key may be used; may be repeated");
  create.add_option("--days", arguments->days, "The key expires after this many days")
      ->check(CLI::Range(1, 36'500));
  create.add_option("--public-key", arguments->public_key_file,
                    "File with an Ed25519 public key (PEM), instead of a secret");
  Add(group, arguments, exit_code, "list", "List a user's keys", ListKeys)
      .add_option("user", arguments->user, "The keys' owner")
      ->required();
  Add(group, arguments, exit_code, "revoke", "Revoke a key permanently", RevokeKey)
      .add_option("key", arguments->api_key, "The apiKey")
      ->required();
}

}  // namespace

void AddAuthCommand(CLI::App& root, int& exit_code) {
  CLI::App& auth = *root.add_subcommand("auth", "Manage users, API keys and tokens");
  auth.require_subcommand(1);
  auth.fallthrough();
  auto arguments = std::make_shared<AuthArguments>();
  arguments->server.place.directory = "auth";
  auth.add_option("--data", arguments->server.place.directory, "The service's directory")
      ->capture_default_str();
  AddStoreOptions(auth, "LOCKSTEP_AUTH", arguments->server.place.etcd, arguments->server.place.log);
  auth.add_flag(kBeginAnewOption, arguments->server.place.begin_anew, kBeginAnewHelp);
  CLI::App& serve = *auth.add_subcommand("serve", "Run the service until SIGTERM");
  serve.final_callback([arguments, &exit_code] { exit_code = Serve(*arguments); });
  AddHttpOptions(serve, arguments->server.http);
  AddSignedRoutesOption(serve, arguments->server.requires_signed_routes);
  serve.add_option("--feed-secret", arguments->server.feed_secret,
                   "Secret file shared with the gateways; without it they receive no keys");
  serve
      .add_option("--disk-reserve-mib", arguments->server.users.disk_reserve_mib,
                  "Disk space that registrations and new keys leave free; default: none")
      ->envname("LOCKSTEP_DISK_RESERVE_MIB")
      ->check(CLI::Range(0, 1'000'000'000));
  serve
      .add_option("--changes-per-hour", arguments->server.users.attempts.changes_per_hour,
                  "Maximum changes to one user's keys and accounts; default: no limit")
      ->envname("LOCKSTEP_AUTH_CHANGES_PER_HOUR");
  serve
      .add_flag("--separate-duties", arguments->server.users.separates_duties,
                "Hold a customer's funds after a reset; RELAY, CUSTODY and FEED take two operators")
      ->envname("LOCKSTEP_SEPARATE_DUTIES");
  serve.add_flag("--closed", arguments->is_closed,
                 "Close registration; only operators can create users");
  AddUserCommands(auth, arguments, exit_code);
  AddKeyCommands(auth, arguments, exit_code);
  Add(auth, arguments, exit_code, "log",
      "Print the audit log in the format that `lockstep admin audit verify` reads", PrintLog)
      .add_option("--from", arguments->from, "Number of the first line")
      ->check(CLI::PositiveNumber);
  AddMoveStoreCommand(
      auth, [arguments] { return StorePlaceOf(arguments->server.place); }, exit_code);
  Add(auth, arguments, exit_code, "rotate-master-key",
      "Seal everything with a new master key; without --home, the service must not be running",
      RotateMasterKey);
  Add(auth, arguments, exit_code, "rotate-token-key", "Sign tokens with a new key", RotateTokenKey);
  Add(auth, arguments, exit_code, "skip-accounts",
      "After a restore, skip the ids of accounts that were opened since the backup", SkipAccounts)
      .add_option("count", arguments->count, "At least the number of those accounts")
      ->required()
      ->check(CLI::Range(1, 100'000'000));
  Add(auth, arguments, exit_code, "feed-secret",
      "Create the secret file that the service and the gateways share", CreateFeedSecret)
      .add_option("file", arguments->file, "Path of the new file")
      ->required();
}

}  // namespace lockstep
