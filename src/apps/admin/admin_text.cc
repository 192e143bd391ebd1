#include "apps/admin/admin_text.h"

#include <fmt/format.h>
#include <rapidjson/document.h>

#include <algorithm>
#include <cstddef>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include "apps/admin/json_table.h"
#include "apps/admin/preview_text.h"
#include "base/os/shell_command.h"
#include "protocol/text/json_reader.h"
#include "protocol/text/json_writer.h"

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

// " accountId=7 status=DISABLED …"
std::string PairsText(const Json& object) {
  std::string text;
  for (const auto& [key, value] : Pairs(object)) {
    if (JsonStringView(key) != "act") {
      text += fmt::format(" {}={}", JsonStringView(key), CellText(JsonStringView(key), value));
    }
  }
  return text;
}

// One line. A Coordinator's queued action has another line for each cluster.
std::string ActionText(const Json& action) {
  const Json* const parameters = FindJsonMember(action, "parameters");
  if (parameters == nullptr) {
    return MemberText(action, "act") + PairsText(action) + "\n";
  }
  std::string text =
      fmt::format("{}{} number={} complete={}\n", MemberText(action, "act"), PairsText(*parameters),
                  MemberText(action, "number"), MemberText(action, "complete"));
  for (const Json& outcome : Elements(FindJsonMember(action, "clusters"))) {
    const Json* const response = FindJsonMember(outcome, "response");
    text +=
        fmt::format("  cluster {}: {}{}\n", MemberText(outcome, "cluster"),
                    MemberText(outcome, "state"), response != nullptr ? PairsText(*response) : "");
  }
  return text;
}

std::string ActionsText(const Json& response) {
  std::string text;
  for (const Json& action : Elements(FindJsonMember(response, "actions"))) {
    text += ActionText(action);
  }
  return text.empty() ? "none\n" : text;
}

// An object's simple members on one line, then a table for each of its arrays of objects.
std::string TablesText(const Json& response) {
  if (response.IsArray()) {
    return TableText(response.GetArray());
  }
  std::string line;
  std::string tables;
  for (const auto& [key, value] : Pairs(response)) {
    if (value.IsArray() && !value.Empty() && value.Begin()->IsObject()) {
      tables += fmt::format("{}:\n{}", JsonStringView(key), TableText(value.GetArray()));
    } else if (value.IsObject()) {
      tables += fmt::format("{}:{}\n", JsonStringView(key), PairsText(value));
    } else {
      line += fmt::format("{}{}={}", line.empty() ? "" : " ", JsonStringView(key),
                          CellText(JsonStringView(key), value));
    }
  }
  return line.empty() ? tables : line + "\n" + tables;
}

bool HasPositionsLeft(const Json* response) {
  return response != nullptr && JsonReader(*response).Number("remainingPositions") != 0;
}

std::string RulesText(const Json& response) {
  std::string text;
  for (const auto& [key, value] : Pairs(response)) {
    text += fmt::format("{:<18} {}\n", JsonStringView(key), CellText(JsonStringView(key), value));
  }
  return text;
}

// Adds a column for a member that most tables lack, if any row has it.
std::string TableWithRareColumn(const Json& list, std::vector<JsonColumn> columns,
                                const JsonColumn& rare) {
  if (std::ranges::any_of(Elements(&list), [&](const Json& row) {
        return FindJsonMember(row, rare.member.c_str()) != nullptr;
      })) {
    columns.push_back(rare);
  }
  return TableText(Elements(&list), std::move(columns));
}

std::string AssetsText(const Json& list) {
  return TableWithRareColumn(
      list, {{"ASSET", "asset", 16, true}, {"ID", "assetId", 10}, {"SCALE", "scale", 5}},
      {"FORMER NAMES", "formerNames", 0, true});
}

std::string SymbolsText(const Json& list) {
  return TableWithRareColumn(list,
                             {{"SYMBOL", "symbol", 16, true},
                              {"STATUS", "status", 11, true},
                              {"MAKER", "makerFee", 9},
                              {"TAKER", "takerFee", 9},
                              {"TICK", "tickSize", 12},
                              {"STEP", "stepSize", 12},
                              {"MIN QTY", "minQty", 12},
                              {"MIN NOTIONAL", "minNotional", 12}},
                             {"DELISTING", "delistTime", 0});
}

std::string FeeTiersText(const Json& list) {
  return TableText(Elements(&list), {{"TIER", "tier", 6, true},
                                     {"VOLUME", "volume", 20},
                                     {"ASSET", "asset", 8, true},
                                     {"MAKER", "makerFee", 9},
                                     {"TAKER", "takerFee", 9}});
}

std::string AccountText(const Json& account) {
  std::string text =
      fmt::format("account {}  {}  {}{} open orders\n", MemberText(account, "accountId"),
                  MemberText(account, "status"),
                  MemberText(account, "moreOpenOrders") == "true" ? "more than " : "",
                  MemberText(account, "openOrders"));
  if (FindJsonMember(account, "makerFee") != nullptr) {
    text += fmt::format("custom fees: maker {}, taker {}\n", MemberText(account, "makerFee"),
                        MemberText(account, "takerFee"));
  }
  if (FindJsonMember(account, "futuresMakerFee") != nullptr) {
    text +=
        fmt::format("futures fees: maker {}, taker {}\n", MemberText(account, "futuresMakerFee"),
                    MemberText(account, "futuresTakerFee"));
  }
  text += fmt::format("fee tier {}, volume {}, trade group {}\n", MemberText(account, "feeTier"),
                      MemberText(account, "volume"), MemberText(account, "tradeGroupId"));
  return text +
         TableText(Elements(FindJsonMember(account, "balances")),
                   {{"ASSET", "asset", 16, true}, {"FREE", "free", 24}, {"LOCKED", "locked", 24}});
}

// Formats one audit record as one line, with the API key shortened.
std::string AuditLineText(const Json& line) {
  std::string text = fmt::format("{:>6} {} {:<7}", MemberText(line, "number"),
                                 MemberText(line, "time"), MemberText(line, "kind"));
  if (const Json* const parameters = FindJsonMember(line, "parameters"); parameters != nullptr) {
    text += " " + MemberText(line, "act");
    for (const auto& [key, value] : Pairs(*parameters)) {
      text += fmt::format(" {}={}", JsonStringView(key), CellText(JsonStringView(key), value));
    }
    text += fmt::format(" · {} account {} from {} key {}…", MemberText(line, "by"),
                        MemberText(line, "account"), MemberText(line, "peer"),
                        MemberText(line, "apiKey").substr(0, kShownKeyBytes));
  }
  for (const char* name : {"intent", "position", "alreadyApplied", "code", "reason"}) {
    if (const Json* const value = FindJsonMember(line, name); value != nullptr) {
      text += fmt::format(" {}={}", name, CellText(name, *value));
    }
  }
  return text + "\n";
}

std::string TransfersText(const Json& response) {
  std::string text =
      TableText(Elements(FindJsonMember(response, "clusters")), {{"CLUSTER", "cluster", 16, true},
                                                                 {"SENT", "lastSent", 12},
                                                                 {"RECEIVED", "lastReceived", 12},
                                                                 {"OPEN", "open", 8},
                                                                 {"REFUSED", "refused", 8}});
  for (const Json& transfer : Elements(FindJsonMember(response, "transfers"))) {
    text += fmt::format("{} {} number {}: account {}, {} units of {}\n",
                        MemberText(transfer, "wasRefused") == "true" ? "refused, from" : "open, to",
                        MemberText(transfer, "cluster"), MemberText(transfer, "number"),
                        MemberText(transfer, "accountId"), MemberText(transfer, "units"),
                        MemberText(transfer, "asset"));
  }
  return text + (MemberText(response, "more") == "true" ? "and others\n" : "");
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
    case AdminView::kActions:
      return ActionsText(response);
    case AdminView::kTables:
      return TablesText(response);
    case AdminView::kWithdrawals:
      return TableText(Elements(FindJsonMember(response, "withdrawals")));
    case AdminView::kPreview:
      return PreviewText(response);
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

std::string ClusterText(const std::string& cluster, const std::string& json, bool as_json) {
  if (cluster.empty()) {
    return as_json ? json + "\n" : AdminText(AdminView::kTables, json);
  }
  return as_json
             ? fmt::format(R"({{"cluster":{},"response":{}}})", JsonString(cluster), json) + "\n"
             : fmt::format("cluster {}: {}", cluster, AdminText(AdminView::kTables, json));
}

std::string UnfinishedText(const std::string& json) {
  rapidjson::Document action;
  if (!ParseJson(json, action)) {
    return {};
  }
  bool has_positions = HasPositionsLeft(&action);
  bool is_pending = false;
  JsonReader(action).ForEach("clusters", [&](JsonReader& outcome) {
    has_positions = has_positions || HasPositionsLeft(outcome.Find("response"));
    is_pending = is_pending || outcome.Text("state") == "PENDING";
  });
  if (is_pending) {
    return "the action has not reached every cluster. The Coordinator keeps trying: see `" +
           ProgramCommand() + " admin" + SameOption("--http") + SameOption("--keys") + " actions`";
  }
  if (FindJsonMember(action, "dueDeposits") != nullptr) {
    return "some held deposits are not credited yet: repeat the command";
  }
  if (MemberText(action, "complete") == "false") {
    return "a cluster refused the action";
  }
  return has_positions ? "some positions are still open" : "";
}

}  // namespace lockstep
