#include "auth/feed/gateway_report.h"

#include "auth/crypto/plain_bytes.h"

namespace lockstep {
namespace {

template <class Number>
void AppendList(std::vector<std::byte>& to, const std::vector<Number>& numbers) {
  AppendNumber(to, static_cast<std::uint8_t>(numbers.size()));
  AppendBytes(to, std::as_bytes(std::span(numbers)));
}

template <class Number>
void TakeList(PlainReader& reader, std::vector<Number>& numbers) {
  numbers.resize(reader.Take<std::uint8_t>());
  reader.TakeInto(std::as_writable_bytes(std::span(numbers)));
}

// A repair has no accounts, and sends `previous` in their place, where a service of 0.4 ignores it.
std::vector<std::uint64_t> AccountsField(const GatewayReport& report) {
  if (report.previous == FeedPosition()) {
    return report.accounts;
  }
  return {report.previous.store_version, report.previous.store_commit};
}

}  // namespace

std::vector<std::byte> EncodeReport(const GatewayReport& report) {
  std::vector<std::byte> bytes;
  AppendNumber(bytes, report.kind);
  AppendList(bytes, AccountsField(report));
  AppendFeedPosition(bytes, report.known);
  AppendNumber(bytes, report.contact_ms);
  AppendNumber(bytes, report.last_account);
  AppendNumber(bytes, report.id);
  AppendNumber(bytes, static_cast<std::uint8_t>(report.changes.size()));
  for (const KeyChange& change : report.changes) {
    AppendKeyChange(bytes, change);
  }
  return bytes;
}

std::optional<GatewayReport> DecodeReport(std::span<const std::byte> bytes) {
  PlainReader reader(bytes);
  GatewayReport report;
  report.kind = reader.Take<GatewayReport::Kind>();
  TakeList(reader, report.accounts);
  report.known = TakeFeedPosition(reader);
  report.contact_ms = reader.Take<std::int64_t>();
  report.last_account = reader.Take<std::uint64_t>();
  report.id = reader.Take<std::uint64_t>();
  report.changes.resize(reader.Take<std::uint8_t>());
  for (KeyChange& change : report.changes) {
    change = TakeKeyChange(reader);
  }
  const bool is_valid = reader.ok() && reader.AtEnd() &&
                        report.accounts.size() + report.changes.size() <= GatewayReport::kMaxItems;
  if (report.kind == GatewayReport::Kind::kRepair && report.accounts.size() == 2) {
    report.previous = {.store_version = report.accounts[0], .store_commit = report.accounts[1]};
    report.accounts.clear();
  }
  return is_valid ? std::optional(report) : std::nullopt;
}

std::vector<std::byte> EncodeReportResponse(const ReportResponse& response) {
  std::vector<std::byte> bytes;
  AppendFeedPosition(bytes, response.position);
  AppendNumber(bytes, static_cast<std::uint8_t>(response.has_gone_back));
  AppendList(bytes, response.owned_since_ms);
  return bytes;
}

std::optional<ReportResponse> DecodeReportResponse(std::span<const std::byte> bytes) {
  PlainReader reader(bytes);
  ReportResponse response;
  response.position = TakeFeedPosition(reader);
  response.has_gone_back = reader.Take<std::uint8_t>() != 0;
  TakeList(reader, response.owned_since_ms);
  return reader.ok() && reader.AtEnd() ? std::optional(response) : std::nullopt;
}

}  // namespace lockstep
