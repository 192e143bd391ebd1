// The checks of assets and markets. They use the admin API's own parser, so a dry run refuses what
// the exchange would refuse.
#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstddef>
#include <optional>
#include <string_view>
#include <utility>

#include "admin/actions/admin_requests.h"
#include "apps/import/import_checks.h"
#include "base/limits.h"
#include "base/strings.h"
#include "gateway/api/parameter_reader.h"
#include "gateway/api/parameters.h"
#include "lockstep_sbe/RulesActivated.h"
#include "protocol/entry.h"
#include "protocol/rules.h"

namespace lockstep {
namespace {

using ListingFields = std::map<std::string, std::string>;

// These only guide the choice of the scales.
bool IsEstimate(std::string_view column) {
  return column == "supply" || column == "usdPrice" || column == "price";
}

// Returns the row's fields that are not empty, by parameter; nullopt after an error.
std::optional<ListingFields> ReadListingFields(ImportFile& file, const ImportFile::Row& row) {
  ListingFields fields;
  bool is_valid = true;
  for (const NamedColumn& column : file.columns()) {
    const std::string_view name = column.name;
    std::optional<std::string> text = file.Field(row, name);
    if (text->empty() && !column.is_required) {
      continue;
    }
    if (!file.IsNumber(name)) {
      text = file.Text(row, name).transform(
          [&](const std::string& word) { return name == "cluster" ? word : UpperCaseName(word); });
    } else if (IsEstimate(name) && text->find_first_of("eE") != std::string::npos) {
      std::ranges::replace(*text, ',', '.');
    } else {
      const bool is_whole = name == "scale" || name.ends_with("Scale");
      text = file.Decimal(row, name, is_whole || IsEstimate(name) ? 0 : limits::kMaxScale);
    }
    is_valid = is_valid && text.has_value();
    fields.emplace(name, text.value_or(""));
  }
  return is_valid ? std::optional(std::move(fields)) : std::nullopt;
}

// Returns the result of `parse(reader, reference)`, or adds its error.
template <class Parse>
auto ParseAsExchange(ImportFile& file, std::uint64_t line, const ListingFields& fields,
                     const Parse& parse) {
  std::array<std::byte, limits::kMaxEventBytes> event{};
  Encode<sbe::RulesActivated>(event.data(), event.size()).rules(kNewestRules);
  ReferenceData reference;
  reference.Apply(event);
  Parameters parameters;
  for (const auto& [name, value] : fields) {
    static_cast<void>(parameters.AddCopy(name, value));
  }
  ParameterReader reader(parameters, reference);
  auto parsed = std::optional(parse(reader, reference));
  if (reader.failed()) {
    file.AddError(line, reader.error()->message);
    parsed.reset();
  }
  return parsed;
}

// Returns nullopt after an error.
std::optional<AssetInfo> CheckAsset(ImportFile& file, const ImportFile::Row& row,
                                    const std::string& name, const ExchangeFacts& facts) {
  auto fields = ReadListingFields(file, row);
  if (!fields) {
    return std::nullopt;
  }
  const auto known = facts.assets.find(name);
  if (known == facts.assets.end()) {
    return ParseAsExchange(file, row.line, *fields, [](auto& reader, const auto& reference) {
      return ReadNewAsset(reader, reference);
    });
  }
  const std::string scale = std::to_string(known->second.scale);
  if (fields->try_emplace("scale", scale).first->second != scale) {
    file.AddError(row.line, name + " already has the scale " + scale + ", which cannot change");
  }
  return known->second;
}

void CheckAssets(ImportFile& file, const ExchangeFacts& facts, PlannedListings& planned) {
  std::uint32_t last_id = 0;
  for (const auto& [name, asset] : facts.assets) {
    last_id = std::max(last_id, asset.id.value());
  }
  std::unordered_map<std::string, std::uint64_t> lines;
  for (const ImportFile::Row& row : file.table().rows) {
    const std::string name = AssetNameOf(file.Field(row, "asset"), facts);
    auto asset = CheckAsset(file, row, name, facts);
    if (!asset) {
      planned.faulty_assets.push_back(name);
    } else if (CheckIsFirst(file, row.line, name, name, lines)) {
      asset->id = facts.assets.contains(name) ? asset->id : AssetId(++last_id);
      planned.assets.emplace(name, *asset);
      if (!std::ranges::all_of(facts.clusters,
                               [&](const auto& one) { return one.second.assets.contains(name); })) {
        planned.new_assets.push_back(*asset);
      }
    }
  }
  for (const auto& [name, cluster] : facts.clusters) {
    const auto needed = std::ranges::count_if(planned.new_assets, [&](const AssetInfo& asset) {
      return !cluster.assets.contains(asset.name);
    });
    CheckImportRoom(file, static_cast<std::size_t>(needed), cluster.room.assets,
                    name.empty() ? "assets" : "assets on cluster " + name, "[engine] max_assets");
  }
}

class MarketChecks {
 public:
  MarketChecks(ImportFile& file, const ExchangeFacts& facts, const ImportVenue& venue,
               PlannedListings& planned)
      : file_(file), facts_(facts), venue_(venue), planned_(planned) {
    for (const auto& [name, asset] : planned.assets) {
      assets_.push_back(asset);
    }
    for (const auto& [name, cluster] : facts.clusters) {
      for (const auto& [symbol, members] : cluster.symbols) {
        last_id_ = std::max(last_id_, IdOf(members));
      }
    }
  }

  void Run() {
    for (const ImportFile::Row& row : file_.table().rows) {
      if (auto fields = ReadListingFields(file_, row);
          fields &&
          CheckIsFirst(file_, row.line, fields->at("symbol"), fields->at("symbol"), lines_)) {
        CheckRow(row, std::move(*fields));
      }
    }
    for (const auto& [name, needed] : new_by_cluster_) {
      CheckImportRoom(file_, needed, facts_.clusters.at(name).room.symbols,
                      name.empty() ? "markets" : "markets on cluster " + name,
                      "[engine] max_symbols");
    }
  }

 private:
  static std::uint32_t IdOf(const ListingFields& members) {
    const auto id = members.find("symbolId");
    return id == members.end() ? 0 : ParseExact<std::uint32_t>(id->second).value_or(0);
  }

  void CheckRow(const ImportFile::Row& row, ListingFields fields) {
    const std::string symbol = fields.at("symbol");
    for (const char* side : {"baseAsset", "quoteAsset"}) {
      fields[side] = AssetNameOf(fields[side], facts_);
      if (std::ranges::count(planned_.faulty_assets, fields[side]) != 0) {
        return;
      }
    }
    if (IsContractName(symbol)) {
      return file_.AddError(row, "symbol", "is a contract: list it with `admin contract set`");
    }
    const auto named = fields.extract("cluster");
    const PlacedSymbol* const placed = venue_.map ? venue_.map->FindSymbol(symbol) : nullptr;
    const std::string cluster = placed != nullptr ? placed->cluster
                                : named           ? named.mapped()
                                                  : facts_.home;
    const auto listings = facts_.clusters.find(cluster);
    if (listings == facts_.clusters.end()) {
      return file_.AddError(row, "cluster", "is not on a Coordinator's map");
    }
    const auto parse = [this](auto& reader, const auto& reference) {
      return ReadNewSymbol(reader, reference, assets_);
    };
    if (!ParseAsExchange(file_, row.line, fields, parse)) {
      return;
    }
    if (const auto known = listings->second.symbols.find(symbol);
        known != listings->second.symbols.end()) {
      Compare(row.line, fields, known->second);
      if (venue_.map && placed == nullptr) {
        planned_.new_markets.push_back({symbol, cluster, IdOf(known->second)});
      }
      return;
    }
    PlannedListings::Market market{symbol, cluster, ++last_id_};
    for (const auto& [name, value] : fields) {
      market.parameters.Add(name, value);
    }
    planned_.new_markets.push_back(std::move(market));
    ++new_by_cluster_[cluster];
  }

  // An import changes no existing market, so a value that differs would be lost. The status is only
  // the first one.
  void Compare(std::uint64_t line, const ListingFields& fields, const ListingFields& known) {
    for (const auto& [name, value] : fields) {
      const auto member = known.find(name);
      if (member == known.end() || name == "status") {
        continue;
      }
      const std::string current = file_.IsNumber(name)
                                      ? ExactDecimals(',', '.').Read(member->second, 0).value_or("")
                                      : member->second;
      if (current != value) {
        file_.AddError(line, fmt::format("{} exists with {} {}, and an import changes no market",
                                         fields.at("symbol"), name, current));
      }
    }
  }

  ImportFile& file_;
  const ExchangeFacts& facts_;
  const ImportVenue& venue_;
  PlannedListings& planned_;
  std::vector<AssetInfo> assets_;
  std::uint32_t last_id_ = 0;
  std::unordered_map<std::string, std::uint64_t> lines_;
  std::map<std::string, std::size_t> new_by_cluster_;
};

}  // namespace

PlannedListings CheckListings(ImportFiles& files, const ExchangeFacts& facts,
                              const ImportVenue& venue) {
  PlannedListings planned{.assets = facts.assets};
  CheckAssets(files.assets, facts, planned);
  if (!files.assets.is_unreadable()) {
    MarketChecks(files.markets, facts, venue, planned).Run();
  }
  return planned;
}

}  // namespace lockstep
