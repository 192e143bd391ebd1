#include "admin/customer_term.h"

#include <fmt/format.h>

#include <charconv>
#include <system_error>

#include "base/strings.h"

namespace lockstep {
namespace {

bool ReadTermField(std::string_view text, auto& to) {
  const char* const end = text.data() + text.size();
  const auto [stop, error] = std::from_chars(text.data(), end, to);
  return error == std::errc() && stop == end;
}

bool ReadTermField(std::string_view text, sbe::TermKind::Value& to) {
  for (std::uint8_t kind = sbe::TermKind::FEES; kind <= sbe::TermKind::STATUS; ++kind) {
    to = sbe::TermKind::get(kind);
    if (text == sbe::TermKind::c_str(to)) {
      return true;
    }
  }
  return false;
}

}  // namespace

std::string FormatTerms(std::span<const CustomerTerm> terms) {
  std::string text;
  for (const CustomerTerm& term : terms) {
    text += fmt::format("{}{},{},{},{},{},{},{}", text.empty() ? "" : ";",
                        sbe::TermKind::c_str(term.kind), term.subject, term.changed_ns, term.amount,
                        term.maker_fee_ppm, term.taker_fee_ppm, term.asset);
  }
  return text;
}

std::optional<std::vector<CustomerTerm>> ParseTerms(std::string_view text) {
  std::vector<CustomerTerm> terms;
  if (text.empty()) {
    return terms;
  }
  for (const std::string_view row : SplitAt(text, ';')) {
    const auto fields = SplitAt(row, ',');
    CustomerTerm& term = terms.emplace_back();
    if (fields.size() != 7 || !ReadTermField(fields[0], term.kind) ||
        !ReadTermField(fields[1], term.subject) || !ReadTermField(fields[2], term.changed_ns) ||
        !ReadTermField(fields[3], term.amount) || !ReadTermField(fields[4], term.maker_fee_ppm) ||
        !ReadTermField(fields[5], term.taker_fee_ppm)) {
      return std::nullopt;
    }
    term.asset = fields[6];
  }
  return terms;
}

}  // namespace lockstep
