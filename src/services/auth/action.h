// The caller of an operation, and the lines that operations write to the audit log.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "services/auth/auth_error.h"
#include "services/auth/vault.h"

namespace lockstep {

struct Caller {
  std::string by = {};      // "HTTP", "CLI"
  std::string peer = {};    // numeric address; empty for a command line
  std::string client = {};  // the client's User-Agent
  // A command line with write access to the store's files; it needs no second factor.
  bool is_trusted = false;
  // For a request with a token: whether it also has the right password, and the account to which
  // the session is restricted (0: the main account, which covers all others).
  bool has_password = false;
  std::uint64_t only_account = 0;
  std::int64_t login_ms = 0;  // when that session began
  // For an operator's request: the account, and the API key or the session.
  std::uint64_t operator_account = 0;
  std::string operator_key = {};
};

// Names and values of the request's parameters. Never a password, a code, a token or a secret.
using ActionDetails = std::vector<std::pair<std::string_view, std::string>>;

// Adds a line to the transaction's part of the audit log: "DONE", or "REFUSED" with the reason.
void LogDone(Vault::Transaction& transaction, const Caller& caller, std::string_view action,
             std::string_view user, const ActionDetails& details = {});
// Also returns the error.
[[nodiscard]] std::unexpected<AuthError> LogRefused(Vault::Transaction& transaction,
                                                    const Caller& caller, std::string_view action,
                                                    std::string_view user, AuthError error);

}  // namespace lockstep
