#include "gateway/fix/codec/dictionary.h"

#include "gateway/fix/codec/tags.h"

namespace lockstep::fix {
namespace {

#include <fix_tables.inc>

}  // namespace

const FixDictionary& DictionaryOf(Dialect dialect) {
  return dialect == Dialect::kStandard ? kStandardDictionary : kBinanceDictionary;
}

}  // namespace lockstep::fix
