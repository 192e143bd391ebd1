#include "apps/import/exchange_facts.h"

#include <vector>

#include "admin/api/admin_endpoint.h"
#include "admin/api/admin_route.h"
#include "client/rest/rest_request.h"
#include "protocol/decimal.h"
#include "protocol/rules.h"
#include "protocol/text/json_reader.h"

namespace lockstep {
namespace {

RestParameters OnCluster(const std::string& cluster) {
  return cluster.empty() ? RestParameters() : RestParameters().Add("cluster", cluster);
}

// Calls `read(reader)` with the response, or with each of its rows if it is an array.
Status ReadResponse(const AdminResponse& response, const auto& read) {
  JsonReader reader(response.json);
  if (response.json.IsObject()) {
    read(reader);
  } else {
    reader.ForEachOf(&response.json, "rows", read);
  }
  return reader.wrong().empty() ? Status::Ok()
                                : Status(StatusCode::kCorruption,
                                         "the exchange's response has no valid " + reader.wrong());
}

Status Fetch(const ImportVenue& venue, AdminEndpointId row, const RestParameters& parameters,
             const auto& read) {
  LOCKSTEP_ASSIGN_OR_RETURN(const auto response, RequireOk(venue.exchange.Send(row, parameters)));
  return ReadResponse(response, read);
}

Status FetchRows(const ImportVenue& venue, const RestParameters& parameters, const char* member,
                 const auto& read_row) {
  std::uint64_t next = 0;
  do {
    const RestParameters page = RestParameters(parameters).Add("from", std::exchange(next, 0));
    LOCKSTEP_RETURN_IF_ERROR(
        Fetch(venue, AdminEndpointId::kImportState, page, [&](JsonReader& reader) {
          reader.ForEach(member, read_row);
          reader.Take("next", next);
        }));
  } while (next != 0);
  return Status::Ok();
}

// Reads `asset` and `amount`.
std::pair<std::string, std::int64_t> FundsOfRow(JsonReader& row, const ExchangeFacts& facts) {
  std::pair<std::string, std::int64_t> funds(row.Text("asset"), 0);
  if (const auto asset = facts.assets.find(funds.first); asset != facts.assets.end()) {
    static_cast<void>(ParseDecimal(row.Text("amount"), asset->second.scale, funds.second));
  }
  return funds;
}

Status ReadAssetsOf(const ImportVenue& venue, const std::string& cluster, ExchangeFacts& facts) {
  return Fetch(venue, AdminEndpointId::kAssets, OnCluster(cluster), [&](JsonReader& row) {
    const AssetInfo asset{.id = AssetId(static_cast<std::uint32_t>(row.Number("assetId"))),
                          .name = row.Text("asset"),
                          .scale = static_cast<int>(row.Number("scale"))};
    facts.assets.emplace(asset.name, asset);
    facts.clusters[cluster].assets.insert(asset.name);
    std::vector<std::string> former_names;
    row.Take("formerNames", former_names);
    for (const std::string& name : former_names) {
      facts.former_names.emplace(name, asset.name);
    }
  });
}

Status ReadSymbolsOf(const ImportVenue& venue, const std::string& cluster, ExchangeFacts& facts) {
  LOCKSTEP_ASSIGN_OR_RETURN(
      const auto response,
      RequireOk(venue.exchange.Send(AdminEndpointId::kSymbols, OnCluster(cluster))));
  const rapidjson::Document symbols = ParseForeignJson(response.body);
  if (symbols.HasParseError() || !symbols.IsArray()) {
    return {StatusCode::kCorruption, "the exchange's list of symbols is not a JSON array"};
  }
  for (const rapidjson::Value& symbol : symbols.GetArray()) {
    const std::string name(FindJsonString(symbol, "symbol"));
    if (name.empty()) {
      continue;
    }
    auto& members = facts.clusters[cluster].symbols[name];
    for (const auto& member : symbol.GetObject()) {
      if (member.value.IsString()) {
        members.emplace(JsonStringView(member.name), JsonStringView(member.value));
      }
    }
  }
  return Status::Ok();
}

Status ReadRoomOf(const ImportVenue& venue, const std::string& cluster, ExchangeFacts& facts) {
  std::int64_t rules = 0;
  LOCKSTEP_RETURN_IF_ERROR(
      Fetch(venue, AdminEndpointId::kImportState, OnCluster(cluster), [&](JsonReader& reader) {
        rules = reader.Number("rules");
        facts.clusters[cluster].room = {.accounts = reader.Number("accounts"),
                                        .receipts = reader.Number("receipts"),
                                        .addresses = reader.Number("addressRows"),
                                        .assets = reader.Number("assets"),
                                        .symbols = reader.Number("symbols")};
        if (cluster == facts.home) {
          reader.ForEach("deposits", [&](JsonReader& row) {
            facts.deposit_room.insert(FundsOfRow(row, facts));
          });
        }
      }));
  return rules >= kRulesOfOpeningBalances
             ? Status::Ok()
             : Status(StatusCode::kUnavailable,
                      "an import needs rules 9: activate them with `lockstep cluster upgrade`");
}

// A node of several clusters would take only a part of the import.
Status CheckIsWholeExchange(const ImportVenue& venue) {
  std::string cluster;
  LOCKSTEP_RETURN_IF_ERROR(Fetch(venue, AdminEndpointId::kOperator, {},
                                 [&](JsonReader& reader) { reader.Take("cluster", cluster); }));
  return cluster.empty()
             ? Status::Ok()
             : Status(StatusCode::kUnavailable, "this is a node of cluster " + cluster +
                                                    ": give the Coordinator's address in --http");
}

Status ReadKnownUsers(const ImportVenue& venue, ExchangeFacts& facts) {
  std::string last;
  do {
    auto response =
        venue.auth.Send(routes::kImportedUsers,
                        last.empty() ? RestParameters() : RestParameters().Add("after", last));
    if (response && response->status == kHttpNotFound) {
      return {StatusCode::kUnavailable, "users need the Auth service: give its address in --auth"};
    }
    LOCKSTEP_ASSIGN_OR_RETURN(const auto users, RequireOk(std::move(response)));
    LOCKSTEP_ASSIGN_OR_RETURN(last, TakeListedUsers(users, facts));
  } while (!last.empty());
  return Status::Ok();
}

Status ReadKnownAddresses(const ImportVenue& venue, ExchangeFacts& facts) {
  LOCKSTEP_RETURN_IF_ERROR(Fetch(venue, AdminEndpointId::kCustodyTerms, {}, [&](JsonReader& row) {
    facts.networks[row.Text("network")] = {.address_pattern = {row.Text("addressRegex")},
                                           .memo_pattern = {row.Text("memoRegex")}};
  }));
  return FetchRows(venue, OnCluster(facts.home).Add("what", "ADDRESSES"), "addresses",
                   [&](JsonReader& row) {
                     const PaymentAddress address{.network = {row.Text("network")},
                                                  .address = {row.Text("address")},
                                                  .tag = {row.Text("addressTag")}};
                     facts.address_owners[KeyOfAddress(address)] =
                         static_cast<std::uint64_t>(row.Number("accountId"));
                   });
}

}  // namespace

std::string KeyOfAddress(const PaymentAddress& address) {
  const PaymentAddress canonical = CanonicalAddress(address);
  return std::string(canonical.network.view()) + "," + std::string(canonical.address.view()) + "," +
         std::string(canonical.tag.view());
}

Result<ExchangeFacts> ReadListings(const ImportVenue& venue) {
  ExchangeFacts facts;
  std::vector<std::string> clusters;
  if (venue.map) {
    for (const PartitionCluster& cluster : venue.map->clusters) {
      clusters.push_back(cluster.name);
    }
    facts.home = venue.map->custody_cluster.empty() ? clusters.at(0) : venue.map->custody_cluster;
  } else {
    LOCKSTEP_RETURN_IF_ERROR(CheckIsWholeExchange(venue));
    clusters.emplace_back();
  }
  for (const std::string& cluster : clusters) {
    LOCKSTEP_RETURN_IF_ERROR(ReadAssetsOf(venue, cluster, facts));
    LOCKSTEP_RETURN_IF_ERROR(ReadSymbolsOf(venue, cluster, facts));
    LOCKSTEP_RETURN_IF_ERROR(ReadRoomOf(venue, cluster, facts));
  }
  return facts;
}

Status ReadCustomers(const ImportVenue& venue, const ImportOptions& options, ExchangeFacts& facts) {
  if (!options.HasCustomers()) {
    return Status::Ok();
  }
  if (venue.map && venue.map->custody_cluster.empty() &&
      !(options.balances.empty() && options.addresses.empty())) {
    return {StatusCode::kUnavailable,
            "balances and addresses go to the custody cluster: name it with `lockstep admin "
            "cluster custody`"};
  }
  LOCKSTEP_RETURN_IF_ERROR(ReadKnownUsers(venue, facts));
  LOCKSTEP_ASSIGN_OR_RETURN(facts.credited, ReadCredited(venue, options.name, facts));
  if (!options.balances.empty()) {
    LOCKSTEP_ASSIGN_OR_RETURN(facts.credited_by_all, ReadCredited(venue, "", facts));
  }
  return options.addresses.empty() ? Status::Ok() : ReadKnownAddresses(venue, facts);
}

Result<OpeningAmounts> ReadCredited(const ImportVenue& venue, const std::string& name,
                                    const ExchangeFacts& facts) {
  OpeningAmounts credited;
  RestParameters parameters = OnCluster(facts.home).Add("what", "BALANCES");
  if (!name.empty()) {
    parameters.Add("name", name);
  }
  LOCKSTEP_RETURN_IF_ERROR(FetchRows(venue, parameters, "balances", [&](JsonReader& row) {
    const auto [asset, units] = FundsOfRow(row, facts);
    if (facts.assets.contains(asset)) {  // unless another run has just created it
      credited[{static_cast<std::uint64_t>(row.Number("accountId")), asset}] = units;
    }
  }));
  return credited;
}

Result<std::string> TakeListedUsers(const AdminResponse& response, ExchangeFacts& facts) {
  std::string last;
  LOCKSTEP_RETURN_IF_ERROR(ReadResponse(response, [&](JsonReader& reader) {
    reader.ForEach("users", [&](JsonReader& row) {
      last = row.Text("name");
      facts.users[last] = {.name = last,
                           .account = static_cast<std::uint64_t>(row.Number("accountId")),
                           .import_name = row.Text("import"),
                           .awaits_code = row.Flag("awaitsCode"),
                           .code_id = row.Text("codeId"),
                           .code_expires_ms = row.Number("codeExpiresAt")};
      row.Take("loginId", facts.users[last].login_id);
    });
    std::int64_t room = -1;
    reader.Take("room", room);
    if (room >= 0) {
      facts.user_room = room;
    }
  }));
  return last;
}

}  // namespace lockstep
