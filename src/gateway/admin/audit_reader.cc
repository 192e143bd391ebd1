#include "gateway/admin/audit_reader.h"

#include <string>
#include <utility>
#include <vector>

#include "gateway/api/api_error.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kDefaultLines = 100;
constexpr std::uint32_t kMostLines = 1'000;

}  // namespace

AuditRange ReadAuditRange(ParameterReader& reader) {
  return {.from = static_cast<std::uint64_t>(reader.Integer("from").value_or(0)),
          .limit = reader.Limit("limit", kDefaultLines, kMostLines)};
}

void ReadAuditLines(AuditLog& audit, IoThread& loop, const AuditRange& range,
                    std::function<void(ApiAnswer)> answer) {
  audit.Read(
      range.from, range.limit,
      [&loop, answer = std::move(answer)](const Result<std::vector<std::string>>& read) {
        ApiAnswer lines;
        if (!read) {
          lines = AnswerOf(MakeError(ErrorKind::kUnknown));
        } else {
          JsonWriter json(lines.body);
          json.List(*read, [&](const std::string& line) { json.Raw(line); });
        }
        loop.Post([answer, lines = std::move(lines)]() mutable { answer(std::move(lines)); });
      });
}

}  // namespace lockstep
