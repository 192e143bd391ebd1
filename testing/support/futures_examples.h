// Reads the worked examples of perpetual futures from JSON, and formats amounts the same way.
#pragma once

#include <gtest/gtest.h>
#include <rapidjson/document.h>

#include <cstddef>
#include <cstdint>
#include <cstdlib>
#include <fstream>
#include <iterator>
#include <map>
#include <string>
#include <vector>

#include "engine/perpetual/risk/contract_spec.h"
#include "testing/support/futures_data.h"

namespace lockstep::testing_futures {

using Json = rapidjson::Value;

inline std::string Decimal(std::int64_t amount, int scale) {
  const auto decimals = static_cast<std::size_t>(scale);
  std::string digits = std::to_string(std::abs(amount));
  if (digits.size() <= decimals) {
    digits.insert(0, decimals + 1 - digits.size(), '0');
  }
  digits.insert(digits.size() - decimals, ".");
  return (amount < 0 ? "-" : "") + digits;
}
inline std::string Money(std::int64_t amount) { return Decimal(amount, 8); }

// The string members of a JSON object.
using Fields = std::map<std::string, std::string>;
inline Fields FieldsOf(const Json& object) {
  Fields fields;
  for (const auto& member : object.GetObject()) {
    if (member.value.IsString()) {
      fields[member.name.GetString()] = member.value.GetString();
    }
  }
  return fields;
}

inline ContractSpec ParseContractSpec(const Json& contract) {
  ContractSpec spec{.price_scale = contract["priceScale"].GetInt(),
                    .quantity_scale = contract["quantityScale"].GetInt(),
                    .maker_ppm = contract["makerPpm"].GetInt(),
                    .taker_ppm = contract["takerPpm"].GetInt(),
                    .liquidation_ppm = contract["liquidationPpm"].GetInt(),
                    .tier_count = 0,
                    .min_notional = Units("5"),
                    .tiers = {}};
  std::vector<MarginTier> tiers;
  for (const Json& tier : contract["tiers"].GetArray()) {
    tiers.push_back({.floor = Units(tier["floor"].GetString()),
                     .deduction = 0,
                     .max_leverage = tier["leverage"].GetInt(),
                     .rate_ppm = tier["ppm"].GetInt()});
  }
  EXPECT_TRUE(spec.SetTiers(tiers));
  for (rapidjson::SizeType i = 0; i < contract["tiers"].Size(); ++i) {
    EXPECT_EQ(Money(spec.tiers[i].deduction), contract["tiers"][i]["cum"].GetString());
  }
  return spec;
}

// Calls run(contracts, example) for each example that is not about prices. Returns the number of
// examples run; 0: the file is missing.
template <class Run>
int ForEachExample(Run&& run) {
  const std::string path = DataFile("futures/examples.json");
  if (path.empty()) {
    return 0;
  }
  std::ifstream file(path);
  const std::string text{std::istreambuf_iterator<char>(file), {}};
  rapidjson::Document document;
  EXPECT_FALSE(document.Parse(text.c_str()).HasParseError());
  int count = 0;
  for (const Json& example : document["examples"].GetArray()) {
    const int id = example["id"].GetInt();
    if (id < 13 || id > 19) {
      SCOPED_TRACE("example " + std::to_string(id));
      run(document["contracts"], example);
      ++count;
    }
  }
  return count;
}

}  // namespace lockstep::testing_futures
