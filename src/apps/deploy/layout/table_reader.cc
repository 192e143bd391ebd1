#include "apps/deploy/layout/table_reader.h"

#include <fmt/format.h>

#include <algorithm>

#include "node/config/settings_file.h"

namespace lockstep::setup {

std::string WhereIs(const toml::node& node) {
  const toml::source_region& source = node.source();
  return source.path == nullptr ? "" : fmt::format("{}:{}: ", *source.path, source.begin.line);
}

TableReader::TableReader(const toml::table& table, Names names, Status& problem)
    : table_(table), problem_(problem) {
  for (const auto& [key, value] : table) {
    const std::string_view written = key.str();
    const auto is_same = [written](std::string_view name) { return IsSameSetting(written, name); };
    if (std::ranges::none_of(names, is_same)) {
      Fail(written, fmt::format("'{}' is unknown here{}", written, NearestSetting(written, names)));
    } else if (Find(written) != &value) {
      Fail(written, fmt::format("'{}' appears twice", written));
    }
  }
}

const toml::node* TableReader::Find(std::string_view name) const {
  for (const auto& [key, value] : table_) {
    if (IsSameSetting(key.str(), name)) {
      return &value;
    }
  }
  return nullptr;
}

std::string TableReader::Where(std::string_view name) const {
  const toml::node* const value = Find(name);
  return WhereIs(value == nullptr ? table_ : *value);
}

void TableReader::Require(Names names) const {
  for (const std::string_view name : names) {
    if (Find(name) == nullptr) {
      Fail(name, fmt::format("'{}' is missing", name));
    }
  }
}

void TableReader::Fail(std::string_view name, const std::string& why) const {
  Note({StatusCode::kInvalidArgument, Where(name) + why});
}

void TableReader::Note(const Status& status) const {
  if (problem_.ok()) {
    problem_ = status;
  }
}

std::string TableReader::Text(std::string_view name) const {
  const toml::node* const value = Find(name);
  std::string text = value == nullptr ? "" : value->value_or(std::string());
  if (value != nullptr && text.empty()) {
    Fail(name, fmt::format("{} must be a text in quotes", name));
  }
  return text;
}

std::string TableReader::Decimal(std::string_view name, const std::string& otherwise) const {
  const toml::node* const value = Find(name);
  if (value == nullptr) {
    return otherwise;
  }
  if (!value->is_number()) {
    return Text(name);
  }
  std::string text = fmt::format("{:.8f}", value->value_or(0.0));
  text.erase(text.find_last_not_of('0') + 1);
  return text.ends_with('.') ? text.substr(0, text.size() - 1) : text;
}

bool TableReader::Flag(std::string_view name, bool otherwise) const {
  const toml::node* const value = Find(name);
  if (value != nullptr && !value->is_boolean()) {
    Fail(name, fmt::format("{} must be true or false", name));
  }
  return value == nullptr ? otherwise : value->value_or(otherwise);
}

std::int64_t TableReader::Number(std::string_view name, std::int64_t min, std::int64_t max) const {
  const toml::node* const value = Find(name);
  const std::int64_t number = value == nullptr ? min : value->value_or(min);
  if (value != nullptr && (!value->is_integer() || number < min || number > max)) {
    Fail(name, fmt::format("{} must be a whole number from {} to {}", name, min, max));
  }
  return number;
}

std::vector<const toml::node*> TableReader::Elements(std::string_view name) const {
  const toml::node* const value = Find(name);
  std::vector<const toml::node*> elements;
  if (value != nullptr && value->is_array()) {
    for (const toml::node& element : *value->as_array()) {
      elements.push_back(&element);
    }
  } else if (value != nullptr) {
    elements.push_back(value);
  }
  return elements;
}

std::vector<TableReader::Item> TableReader::List(std::string_view name) const {
  std::vector<Item> items;
  for (const toml::node* const element : Elements(name)) {
    if (!element->is_string()) {
      Fail(name, fmt::format("{} must be a list of texts in quotes", name));
    }
    items.push_back({.text = element->value_or(std::string()), .where = WhereIs(*element)});
  }
  return items;
}

std::vector<TableReader> TableReader::Tables(std::string_view name, Names names) const {
  std::vector<TableReader> tables;
  for (const toml::node* const element : Elements(name)) {
    if (element->is_table()) {
      tables.emplace_back(*element->as_table(), names, problem_);
    } else {
      Fail(name, fmt::format("{} must be a table", name));
    }
  }
  return tables;
}

}  // namespace lockstep::setup
