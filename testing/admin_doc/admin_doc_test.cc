// The admin API's documents must show what the table of endpoints says.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cstddef>
#include <cstdlib>
#include <fstream>
#include <regex>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "admin/api/admin_endpoint.h"
#include "admin/api/described_endpoint.h"
#include "auth/permission_names.h"
#include "base/ascii.h"
#include "base/os/text_file.h"
#include "net/http_request.h"
#include "testing/support/directories.h"

namespace lockstep {
namespace {

// A column's value in the specification, and its words in both documents.
struct Wording {
  std::string_view value;
  std::string_view words;
};

Wording WordingOf(AdminScope scope) {
  switch (scope) {
    case AdminScope::kLocal:
      return {"local", ""};
    case AdminScope::kCluster:
      return {"cluster", "one cluster"};
    case AdminScope::kCustody:
      return {"custody", "custody cluster"};
    case AdminScope::kEverywhere:
      return {"everywhere", "all clusters"};
  }
  return {};
}

Wording WordingOf(MovesValue moves) {
  switch (moves) {
    case MovesValue::kNever:
      return {"never", "no"};
    case MovesValue::kCounted:
      return {"counted", "[counted](../operate/admin.md#two-operators)"};
    case MovesValue::kUncounted:
      return {"uncounted", "[two operators](../operate/admin.md#two-operators)"};
  }
  return {};
}

std::string RolesOf(const AdminEndpoint& endpoint) {
  std::string roles = "ADMIN";
  for (const std::string& name : PermissionNames(endpoint.roles)) {
    roles += ", " + name;
  }
  return roles;
}

void Flatten(std::span<const AdminParameter> list, std::vector<AdminParameter>& parameters) {
  for (const AdminParameter& parameter : list) {
    if (parameter.group != nullptr) {
      Flatten({parameter.group, parameter.group_size}, parameters);
    } else if (!parameter.name.empty()) {
      parameters.push_back(parameter);
    }
  }
}

std::vector<AdminParameter> ParametersOf(const DescribedEndpoint& row) {
  std::vector<AdminParameter> parameters;
  Flatten(row.parameters, parameters);
  if (row.endpoint.scope == AdminScope::kCluster) {
    parameters.push_back({.name = "cluster"});
  }
  return parameters;
}

std::string ReplaceAll(std::string_view text, const char* pattern, const char* replacement) {
  return std::regex_replace(std::string(text), std::regex(pattern), replacement);
}

// ---- docs/reference/openapi-admin.yaml ----

std::string YamlText(std::string_view text) { return "'" + ReplaceAll(text, "'", "''") + "'"; }

// A parameter without a schema is one of the document's components.
std::string ParameterYaml(const AdminParameter& parameter) {
  if (parameter.schema.empty()) {
    return fmt::format("        - $ref: '#/components/parameters/{}'\n", parameter.name);
  }
  return fmt::format(
      "        - {{name: {}, in: query, {}{}schema: {{{}}}}}\n", parameter.name,
      parameter.is_required ? "required: true, " : "",
      parameter.description.empty() ? "" : "description: " + YamlText(parameter.description) + ", ",
      parameter.schema);
}

std::string ResponsesYaml(const DescribedEndpoint& row) {
  const auto has = [&row](unsigned other) { return (row.responses.others & other) != 0; };
  std::string yaml = fmt::format(
      "        '200': {{description: Success, content: {{application/json: {{schema: {{$ref: "
      "'#/components/schemas/{}'}}}}{}}}}}\n",
      row.responses.schema,
      has(AdminResponses::kOrCsv) ? ", text/csv: {schema: {type: string}}" : "");
  std::set<int> errors = {400, 401, 503};
  if (has(AdminResponses::kOr404)) {
    errors.insert(404);
  }
  const AdminEndpoint& endpoint = row.endpoint;
  if (has(AdminResponses::kOr409) || endpoint.moves_value != MovesValue::kNever ||
      endpoint.scope == AdminScope::kCluster || endpoint.scope == AdminScope::kCustody) {
    errors.insert(409);
  }
  for (const int status : errors) {
    yaml += fmt::format("        '{}': {{$ref: '#/components/responses/Refused'}}\n", status);
  }
  return yaml;
}

std::string OperationYaml(const DescribedEndpoint& row) {
  const AdminEndpoint& endpoint = row.endpoint;
  std::string parameters;
  for (const AdminParameter& parameter : ParametersOf(row)) {
    parameters += ParameterYaml(parameter);
  }
  for (const char* name : {"nonce", "recvWindow", "timestamp", "signedRoute", "signature"}) {
    parameters += ParameterYaml({.name = name});
  }
  const Wording moves = WordingOf(endpoint.moves_value);
  return fmt::format(
      "    {}:\n"
      "      summary: {}\n"
      "      description: 'Roles: {}. Moves value: {}.'\n"
      "      x-roles: [{}]\n"
      "      x-scope: {}\n"
      "      x-moves-value: {}\n"
      "      x-action: {}\n"
      "      parameters:\n{}"
      "      responses:\n{}",
      LowerCase(NameOf(endpoint.method)),
      YamlText(ReplaceAll(row.description, R"(\[(.*?)\]\(.*?\))", "$1")), RolesOf(endpoint),
      moves.words, RolesOf(endpoint), WordingOf(endpoint.scope).value, moves.value,
      endpoint.action.empty() ? "null" : endpoint.action, parameters, ResponsesYaml(row));
}

// Returns the rows in the table's order, except that the rows of one path stand together.
std::vector<const DescribedEndpoint*> RowsByPath() {
  std::vector<const DescribedEndpoint*> rows;
  for (const DescribedEndpoint& row : DescribedEndpoints()) {
    const auto last = std::find_if(rows.rbegin(), rows.rend(), [&row](const auto* other) {
      return other->endpoint.path == row.endpoint.path;
    });
    rows.insert(last == rows.rend() ? rows.end() : last.base(), &row);
  }
  return rows;
}

std::string PathsYaml() {
  std::string yaml;
  std::string_view path;
  for (const DescribedEndpoint* row : RowsByPath()) {
    if (row->endpoint.path != path) {
      path = row->endpoint.path;
      yaml += fmt::format("  {}:\n", path);
    }
    yaml += OperationYaml(*row);
  }
  return yaml;
}

// ---- docs/operate/admin.md ----

// "[status (ACTIVE, DISABLED)]"
std::string ParameterMarkdown(const AdminParameter& parameter) {
  std::string text(parameter.name);
  const std::string schema(parameter.schema);
  if (std::smatch found;
      std::regex_search(schema, found, std::regex(R"(^type: string, enum: \[(.*?)\])"))) {
    text += " (" + found.str(1) + ")";
  } else if (std::regex_search(schema, found, std::regex(R"(minimum: (\d+), maximum: (\d+))"))) {
    text += " (" + found.str(1) + " to " + found.str(2) + ")";
  }
  return parameter.is_required ? text : "[" + text + "]";
}

std::string EndpointsMarkdown() {
  std::string table =
      "\n| endpoint | what it does | parameters | roles | moves value | at a Coordinator |\n"
      "|---|---|---|---|---|---|\n";
  for (const DescribedEndpoint* row : RowsByPath()) {
    std::string parameters;
    for (const AdminParameter& parameter : ParametersOf(*row)) {
      parameters += (parameters.empty() ? "" : ", ") + ParameterMarkdown(parameter);
    }
    const AdminEndpoint& endpoint = row->endpoint;
    table += fmt::format("| {} {} | {} | {} | {} | {} | {} |\n", NameOf(endpoint.method),
                         endpoint.path, row->description, parameters, RolesOf(endpoint),
                         WordingOf(endpoint.moves_value).words, WordingOf(endpoint.scope).words);
  }
  return table + "\n";
}

// Compares the text between the lines `begin` and `end` with `fresh`, or replaces it.
void ExpectGenerated(const std::string& name, std::string_view begin, std::string_view end,
                     const std::string& fresh) {
  const std::string path = testing_support::SourceDirectory() + "/" + name;
  std::string document = ReadWholeTextFile(path).value_or("");
  const std::size_t marker = document.find(begin);
  const std::size_t to = document.find(end, marker);
  ASSERT_NE(to, std::string::npos) << name << " lacks the lines\n" << begin << end;
  const std::size_t from = marker + begin.size();
  if (std::getenv("LOCKSTEP_WRITE_DOCS") != nullptr) {
    std::ofstream(path) << document.replace(from, to - from, fresh);
    return;
  }
  EXPECT_TRUE(document.substr(from, to - from) == fresh)
      << name << " is stale: run LOCKSTEP_WRITE_DOCS=1 ./dev test admin_doc";
}

TEST(AdminDoc, TheSpecificationHasTheTablesEndpoints) {
  ExpectGenerated("docs/reference/openapi-admin.yaml", "  # begin generated paths\n",
                  "  # end generated paths\n", PathsYaml());
}

TEST(AdminDoc, TheManualHasTheTablesEndpoints) {
  ExpectGenerated("docs/operate/admin.md", "<!-- begin endpoints -->\n", "<!-- end endpoints -->\n",
                  EndpointsMarkdown());
}

}  // namespace
}  // namespace lockstep
