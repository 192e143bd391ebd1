#include "admin/actions/admin_enum_names.h"

#include <array>
#include <utility>

namespace lockstep {
namespace {

using Trading = sbe::TradingStatus;
using Account = sbe::AccountStatus;

constexpr std::array<std::pair<Trading::Value, std::string_view>, 6> kTrading = {
    {{Trading::TRADING, "TRADING"},
     {Trading::POST_ONLY, "POST_ONLY"},
     {Trading::CANCEL_ONLY, "CANCEL_ONLY"},
     {Trading::HALT, "HALT"},
     {Trading::CLOSED, "CLOSED"},
     {Trading::AUCTION, "AUCTION"}}};
constexpr std::array<std::pair<Account::Value, std::string_view>, 4> kAccount = {
    {{Account::ACTIVE, "ACTIVE"},
     {Account::DISABLED, "DISABLED"},
     {Account::RESTRICTED, "RESTRICTED"},
     {Account::UNRESTRICTED, "UNRESTRICTED"}}};

std::string_view FindName(const auto& table, auto value) {
  for (const auto& [status, text] : table) {
    if (status == value) {
      return text;
    }
  }
  return "NONE";
}

template <class Value>
std::optional<Value> FindValue(const auto& table, std::string_view text) {
  for (const auto& [status, name] : table) {
    if (name == text) {
      return status;
    }
  }
  return std::nullopt;
}

}  // namespace

std::string_view ToAdminName(Trading::Value status) { return FindName(kTrading, status); }
std::string_view ToAdminName(Account::Value status) { return FindName(kAccount, status); }

std::optional<Trading::Value> ParseTradingStatus(std::string_view text) {
  return FindValue<Trading::Value>(kTrading, text);
}

std::optional<Account::Value> ParseAccountStatus(std::string_view text) {
  return FindValue<Account::Value>(kAccount, text);
}

}  // namespace lockstep
