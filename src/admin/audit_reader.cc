#include "admin/audit_reader.h"

#include <string>
#include <utility>
#include <vector>

#include "gateway/api/api_error.h"
#include "protocol/text/json_writer.h"

namespace lockstep {
namespace {

constexpr std::uint32_t kDefaultLines = 100;
constexpr std::uint32_t kMaxLines = 1'000;

}  // namespace

AuditRange ReadAuditRange(ParameterReader& reader) {
  return {.from = static_cast<std::uint64_t>(reader.Integer("from").value_or(0)),
          .limit = reader.Limit("limit", kDefaultLines, kMaxLines)};
}

void ReadAuditLines(AuditLog& audit, IoThread& loop, const AuditRange& range,
                    std::function<void(ApiResponse)> done) {
  audit.Read(range.from, range.limit,
             [&loop, done = std::move(done)](const Result<std::vector<std::string>>& read) {
               ApiResponse lines;
               if (!read) {
                 lines = ErrorResponse(MakeError(ErrorKind::kUnknown));
               } else {
                 JsonWriter json(lines.body);
                 json.List(*read, [&](const std::string& line) { json.Raw(line); });
               }
               loop.Post([done, lines = std::move(lines)]() mutable { done(std::move(lines)); });
             });
}

}  // namespace lockstep
