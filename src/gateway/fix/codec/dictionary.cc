#include "gateway/fix/codec/dictionary.h"

#include <algorithm>
#include <string>
#include <string_view>

#include "gateway/fix/codec/tags.h"

namespace lockstep::fix {
namespace {

struct FieldName {
  Tag tag;
  std::string_view name;
};

#include <fix_tables.inc>

}  // namespace

const FixDictionary& DictionaryOf(Dialect dialect) {
  return dialect == Dialect::kStandard ? kStandardDictionary : kBinanceDictionary;
}

const StandardTags* CoreTagsOf(MsgType type) { return CoreTags(type); }

bool IsDefinedTag(Tag number) {
  return std::ranges::binary_search(kFieldNames, number, {}, &FieldName::tag);
}

std::string NameAndTag(Tag number) {
  const auto* const field = std::ranges::lower_bound(kFieldNames, number, {}, &FieldName::tag);
  return std::string(field->name) + " (" + std::to_string(number) + ")";
}

}  // namespace lockstep::fix
