#include "apps/admin/admin_text.h"

#include <fmt/format.h>
#include <rapidjson/document.h>

#include <stdexcept>

#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

using Json = rapidjson::Value;

constexpr std::size_t kShownKeyBytes = 8;

// Elements and Pairs throw std::invalid_argument if the value has another type.
Json::ConstArray Elements(const Json* list) {
  if (list == nullptr || !list->IsArray()) {
    throw std::invalid_argument("not an array");
  }
  return list->GetArray();
}

Json::ConstObject Pairs(const Json& object) {
  if (!object.IsObject()) {
    throw std::invalid_argument("not an object");
  }
  return object.GetObject();
}

// Formats a value without trailing zeros: "0.00100000" becomes 0.001.
std::string Plain(const Json& value) {
  if (!value.IsString()) {
    return SerializeJson(value);
  }
  std::string plain(JsonStringView(value));
  const bool is_decimal = plain.find('.') != std::string::npos &&
                          plain.find_first_not_of("-.0123456789") == std::string::npos;
  if (is_decimal) {
    plain.erase(plain.find_last_not_of('0') + 1);
    if (plain.ends_with('.')) {
      plain.pop_back();
    }
  }
  return plain;
}

// Returns "-" if the member is missing.
std::string Member(const Json& object, const char* name) {
  const Json* const value = FindJsonMember(object, name);
  return value != nullptr ? Plain(*value) : "-";
}

// "SET_ACCOUNT_STATUS accountId=7 status=DISABLED …"
std::string ActionText(const Json& response) {
  std::string text = Member(response, "act");
  for (const auto& [key, value] : Pairs(response)) {
    if (JsonStringView(key) != "act") {
      text += fmt::format(" {}={}", JsonStringView(key), Plain(value));
    }
  }
  return text + "\n";
}

std::string RulesText(const Json& response) {
  std::string text;
  for (const auto& [key, value] : Pairs(response)) {
    text += fmt::format("{:<18} {}\n", JsonStringView(key), Plain(value));
  }
  return text;
}

std::string AssetsText(const Json& list) {
  std::string text = fmt::format("{:<16} {:>10} {:>5}\n", "ASSET", "ID", "SCALE");
  for (const Json& asset : Elements(&list)) {
    text += fmt::format("{:<16} {:>10} {:>5}\n", Member(asset, "asset"), Member(asset, "assetId"),
                        Member(asset, "scale"));
  }
  return text;
}

std::string SymbolsText(const Json& list) {
  constexpr const char* kRow = "{:<16} {:<11} {:>9} {:>9} {:>12} {:>12} {:>12} {:>12}\n";
  std::string text = fmt::format(fmt::runtime(kRow), "SYMBOL", "STATUS", "MAKER", "TAKER", "TICK",
                                 "STEP", "MIN QTY", "MIN NOTIONAL");
  for (const Json& symbol : Elements(&list)) {
    text += fmt::format(fmt::runtime(kRow), Member(symbol, "symbol"), Member(symbol, "status"),
                        Member(symbol, "makerFee"), Member(symbol, "takerFee"),
                        Member(symbol, "tickSize"), Member(symbol, "stepSize"),
                        Member(symbol, "minQty"), Member(symbol, "minNotional"));
  }
  return text;
}

std::string FeeTiersText(const Json& list) {
  constexpr const char* kRow = "{:<6} {:>20} {:<8} {:>9} {:>9}\n";
  std::string text = fmt::format(fmt::runtime(kRow), "TIER", "VOLUME", "ASSET", "MAKER", "TAKER");
  for (const Json& tier : Elements(&list)) {
    text += fmt::format(fmt::runtime(kRow), Member(tier, "tier"), Member(tier, "volume"),
                        Member(tier, "asset"), Member(tier, "makerFee"), Member(tier, "takerFee"));
  }
  return text;
}

std::string AccountText(const Json& account) {
  std::string text = fmt::format("account {}  {}  {}{} open orders\n", Member(account, "accountId"),
                                 Member(account, "status"),
                                 Member(account, "moreOpenOrders") == "true" ? "more than " : "",
                                 Member(account, "openOrders"));
  if (const Json* const custom_fee = FindJsonMember(account, "makerFee"); custom_fee != nullptr) {
    text += fmt::format("custom fees: maker {}, taker {}\n", Plain(*custom_fee),
                        Member(account, "takerFee"));
  }
  text += fmt::format("fee tier {}, volume {}, trade group {}\n", Member(account, "feeTier"),
                      Member(account, "volume"), Member(account, "tradeGroupId"));
  text += fmt::format("{:<16} {:>24} {:>24}\n", "ASSET", "FREE", "LOCKED");
  for (const Json& row : Elements(FindJsonMember(account, "balances"))) {
    text += fmt::format("{:<16} {:>24} {:>24}\n", Member(row, "asset"), Member(row, "free"),
                        Member(row, "locked"));
  }
  return text;
}

// Formats one audit record as one line, with the API key shortened.
std::string AuditLineText(const Json& line) {
  std::string text = fmt::format("{:>6} {} {:<7}", Member(line, "number"), Member(line, "time"),
                                 Member(line, "kind"));
  if (const Json* const parameters = FindJsonMember(line, "parameters"); parameters != nullptr) {
    text += " " + Member(line, "act");
    for (const auto& [key, value] : Pairs(*parameters)) {
      text += fmt::format(" {}={}", JsonStringView(key), Plain(value));
    }
    text +=
        fmt::format(" · {} account {} from {} key {}…", Member(line, "by"), Member(line, "account"),
                    Member(line, "peer"), Member(line, "apiKey").substr(0, kShownKeyBytes));
  }
  for (const char* name : {"intent", "position", "alreadyApplied", "code", "reason"}) {
    if (const Json* const value = FindJsonMember(line, name); value != nullptr) {
      text += fmt::format(" {}={}", name, Plain(*value));
    }
  }
  return text + "\n";
}

std::string TransfersText(const Json& response) {
  constexpr const char* kClusters = "{:<16} {:>12} {:>12} {:>8} {:>8}\n";
  std::string text =
      fmt::format(fmt::runtime(kClusters), "CLUSTER", "SENT", "RECEIVED", "OPEN", "REFUSED");
  for (const Json& pair : Elements(FindJsonMember(response, "clusters"))) {
    text +=
        fmt::format(fmt::runtime(kClusters), Member(pair, "cluster"), Member(pair, "lastSent"),
                    Member(pair, "lastReceived"), Member(pair, "open"), Member(pair, "refused"));
  }
  for (const Json& transfer : Elements(FindJsonMember(response, "transfers"))) {
    text += fmt::format("{} {} number {}: account {}, {} units of {}\n",
                        Member(transfer, "wasRefused") == "true" ? "refused, from" : "open, to",
                        Member(transfer, "cluster"), Member(transfer, "number"),
                        Member(transfer, "accountId"), Member(transfer, "units"),
                        Member(transfer, "asset"));
  }
  return text + (Member(response, "more") == "true" ? "and others\n" : "");
}

std::string AuditText(const Json& lines) {
  std::string text;
  for (const Json& line : Elements(&lines)) {
    text += AuditLineText(line);
  }
  return text;
}

std::string ViewText(AdminView view, const Json& response) {
  switch (view) {
    case AdminView::kAction:
      return ActionText(response);
    case AdminView::kRules:
      return RulesText(response);
    case AdminView::kAssets:
      return AssetsText(response);
    case AdminView::kSymbols:
      return SymbolsText(response);
    case AdminView::kFeeTiers:
      return FeeTiersText(response);
    case AdminView::kAccount:
      return AccountText(response);
    case AdminView::kTransfers:
      return TransfersText(response);
    case AdminView::kAudit:
      break;
  }
  return AuditText(response);
}

}  // namespace

std::string AdminText(AdminView view, const std::string& json) {
  rapidjson::Document response;
  try {
    return ParseJson(json, response) ? ViewText(view, response) : json + "\n";
  } catch (const std::invalid_argument&) {
    return json + "\n";
  }
}

std::string AdminErrorText(int status, const std::string& json) {
  rapidjson::Document error;
  if (!ParseJson(json, error) || !error.IsObject()) {
    return fmt::format("HTTP {}: {}", status, json);
  }
  return fmt::format("HTTP {}, code {}: {}", status, Member(error, "code"), Member(error, "msg"));
}

}  // namespace lockstep
