#include "importer/import_checks.h"

#include <fmt/format.h>

namespace lockstep {

std::string AssetNameOf(const std::string& field, const ExchangeFacts& facts) {
  const std::string name = UpperCaseName(field);
  const auto renamed = facts.former_names.find(name);
  return renamed == facts.former_names.end() ? name : renamed->second;
}

void CheckImportRoom(ImportFile& file, std::size_t needed, std::int64_t room,
                     const std::string& what, const std::string& setting) {
  if (static_cast<std::int64_t>(needed) > room) {
    file.AddError(0, fmt::format("the import adds {} {}, but there is room for {}: raise {}",
                                 needed, what, room, setting));
  }
}

bool CheckIsFirst(ImportFile& file, std::uint64_t line, const std::string& key,
                  const std::string& what, std::unordered_map<std::string, std::uint64_t>& lines) {
  const auto [first, is_first] = lines.try_emplace(key, line);
  if (!is_first) {
    file.AddError(line, fmt::format("{} is also on line {}", what, first->second));
  }
  return is_first;
}

std::string AmountText(decltype(PlannedCustomers::Total::units) units, int scale) {
  std::string text = fmt::format("{:0{}}", units, scale + 1);
  text.insert(text.size() - static_cast<std::size_t>(scale), ".");
  text.erase(text.find_last_not_of('0') + 1);
  return text.ends_with('.') ? text.substr(0, text.size() - 1) : text;
}

}  // namespace lockstep
