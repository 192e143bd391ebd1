#include "node/doctor/owner_checks.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <ctime>
#include <filesystem>
#include <map>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <system_error>
#include <utility>

#include "auth/audit/audit_file.h"
#include "auth/crypto/master_key.h"
#include "auth/feed/gateway_report.h"
#include "auth/feed/key_source.h"
#include "auth/feed/remote_key_source.h"
#include "base/clock.h"
#include "base/os/data_directory.h"
#include "base/status.h"
#include "base/strings.h"
#include "base/time_units.h"
#include "history/stored_books.h"
#include "protocol/registered_accounts.h"
#include "protocol/text/json_reader.h"
#include "services/auth/auth_service.h"
#include "services/auth/feed_service.h"

namespace lockstep {
namespace {

using FirstUses = std::map<std::uint64_t, std::int64_t>;  // wall times in ns, by account

// The node's and the service's clocks may differ this much.
constexpr std::int64_t kOwnerClockSlackNs = 500 * kNsPerMs;

std::int64_t AuditTimeNs(const std::string& text) {
  std::tm utc{};
  const char* const fraction = strptime(text.c_str(), "%Y-%m-%dT%H:%M:%S.", &utc);
  return fraction == nullptr
             ? INT64_MAX
             : timegm(&utc) * kNsPerSecond + LeadingNumber(fraction, std::int64_t{0}) * kNsPerUs;
}

// Returns the account of a CREATE_ACCOUNT intent, from either port.
std::uint64_t CreatedAccountIn(JsonReader& line) {
  const rapidjson::Value* const parameters = line.Find("parameters");
  if (parameters == nullptr || !parameters->IsObject()) {
    return 0;
  }
  std::string text;
  JsonReader(*parameters).Take("command", text);
  constexpr std::string_view kTarget = "target=";
  text.erase(0, text.contains(kTarget) ? text.find(kTarget) + kTarget.size() : text.size());
  JsonReader(*parameters).Take("accountId", text);
  return LeadingNumber(text, std::uint64_t{0});
}

// An operator's account may have no funds yet, and so no row in the ledger.
Status AddCreatedAccounts(const std::string& audit_path, FirstUses& uses) {
  std::map<std::int64_t, std::uint64_t> intents;  // accounts by line number
  const auto scan = ScanAuditFile(audit_path, [&](std::string_view text, std::int64_t /*offset*/) {
    rapidjson::Document document;
    if ((intents.empty() && !text.contains("CREATE_ACCOUNT")) || !ParseJson(text, document)) {
      return;
    }
    JsonReader line(document);
    if (line.Text("kind") == "INTENT" && line.Text("act") == "CREATE_ACCOUNT") {
      intents[line.Number("number")] = CreatedAccountIn(line);
    } else if (const auto intent = intents.extract(line.Number("intent"));
               intent && line.Text("kind") == "DONE") {
      std::int64_t& first_ns = uses.try_emplace(intent.mapped(), INT64_MAX).first->second;
      first_ns = std::min(first_ns, AuditTimeNs(line.Text("time")));
    }
  });
  return scan || scan.error().code() == StatusCode::kNotFound ? Status::Ok() : scan.error();
}

Result<FirstUses> ReadFirstUses(const std::string& data) {
  std::error_code unreadable;
  auto uses = std::filesystem::exists(data_part::kHistory.In(data) + "/CURRENT", unreadable)
                  ? ReadFirstLedgerTimes(data_part::kHistory.In(data))
                  : FirstUses();
  if (uses) {
    for (const std::string& path : AuditFilesOf(data_part::kAuditLog.In(data))) {
      LOCKSTEP_RETURN_IF_ERROR(AddCreatedAccounts(path, *uses));
    }
    std::erase_if(*uses, [](const auto& use) { return use.first < kFirstRegisteredAccount; });
  }
  return uses;
}

struct OwnerFindings {
  std::vector<std::uint64_t> collided;
  std::vector<std::uint64_t> unowned;
};

Result<OwnerFindings> CompareOwners(const FirstUses& uses, KeySource& service) {
  OwnerFindings findings;
  for (auto next = uses.begin(); next != uses.end();) {
    GatewayReport question{.kind = GatewayReport::Kind::kAskOwners};
    for (; next != uses.end() && question.accounts.size() < GatewayReport::kMaxItems; ++next) {
      question.accounts.push_back(next->first);
    }
    LOCKSTEP_ASSIGN_OR_RETURN(const auto response, service.Report(question));
    for (std::size_t i = 0; i < question.accounts.size(); ++i) {
      const std::uint64_t account = question.accounts[i];
      const std::int64_t since_ms = response.owned_since_ms.at(i);
      if (since_ms == 0) {
        findings.unowned.push_back(account);
      } else if (uses.at(account) < since_ms * kNsPerMs - kOwnerClockSlackNs) {
        findings.collided.push_back(account);
      }
    }
  }
  return findings;
}

Result<OwnerFindings> FindOwners(const ExchangeConfig& config, bool is_embedded) {
  const auto uses = ReadFirstUses(config.data_directory);
  if (!uses || uses->empty()) {
    return uses ? Result<OwnerFindings>() : std::unexpected(uses.error());
  }
  if (is_embedded) {
    const SystemClock clock;
    LOCKSTEP_ASSIGN_OR_RETURN(
        const auto service,
        AuthService::Open({.directory = data_part::kAuth.In(config.data_directory)}, {}, clock));
    LocalKeySource source(service->feed());
    return CompareOwners(*uses, source);
  }
  LOCKSTEP_ASSIGN_OR_RETURN(auto secret, MasterKey::LoadShared(config.auth.secret));
  RemoteKeySource source(config.auth.service, std::move(secret));
  return CompareOwners(*uses, source);
}

std::string SomeAccounts(const std::vector<std::uint64_t>& accounts) {
  constexpr std::size_t kShown = 50;
  return fmt::format(
      "{}{}", fmt::join(std::span(accounts).first(std::min(accounts.size(), kShown)), ", "),
      accounts.size() > kShown ? fmt::format(" and {} more", accounts.size() - kShown) : "");
}

}  // namespace

std::vector<MachineCheck> CheckAccountOwners(const ExchangeConfig& config) {
  const auto result = [](CheckOutcome outcome, std::string text) {
    return MachineCheck{.outcome = outcome, .subject = "accounts", .text = std::move(text)};
  };
  if (const Status usable = CheckAuthPlacement(config); !usable.ok()) {
    return {result(CheckOutcome::kFault, usable.message())};
  }
  // `exchange --auth` embeds the service without a setting.
  const bool is_remote =
      !config.auth.service.empty() && config.auth.service != AuthConfig::kEmbedded;
  std::error_code unreadable;
  if (!is_remote && !std::filesystem::exists(
                        data_part::kAuth.In(config.data_directory) + "/auth.db", unreadable)) {
    return {};
  }
  const auto findings = FindOwners(config, !is_remote);
  if (!findings) {
    return {result(CheckOutcome::kAdvice, "owners not checked: " + findings.error().message())};
  }
  std::vector<MachineCheck> checks;
  if (!findings->collided.empty()) {
    checks.push_back(
        result(CheckOutcome::kFault,
               "ids may have collided: these accounts were in use before their owners got them: " +
                   SomeAccounts(findings->collided) +
                   ". Freeze them, and read their ledger (docs/operate/auth.md)"));
  }
  if (!findings->unowned.empty()) {
    checks.push_back(result(CheckOutcome::kAdvice,
                            "no user owns " + SomeAccounts(findings->unowned) +
                                ". If they are not your own, see `lockstep auth user attach`"));
  }
  if (checks.empty()) {
    checks.push_back(result(CheckOutcome::kGood, "no account was in use before its owner got it"));
  }
  return checks;
}

}  // namespace lockstep
