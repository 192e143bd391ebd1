#include "recovery/backup/store/s3_xml.h"

#include <expat.h>

#include <cstddef>
#include <memory>
#include <utility>

namespace lockstep {
namespace {

// Bounds the memory for deeply nested elements. No S3 response has so long a path.
constexpr std::size_t kMaxXmlPathBytes = 128;

struct XmlWalk {
  std::string path;
  std::string text;
  std::multimap<std::string, std::string> elements;
};

void OnXmlStart(void* context, const char* name, const char** /*attributes*/) {
  auto& walk = *static_cast<XmlWalk*>(context);
  walk.path.append("/").append(name);
  walk.text.clear();
}

void OnXmlEnd(void* context, const char* /*name*/) {
  auto& walk = *static_cast<XmlWalk*>(context);
  if (walk.path.size() <= kMaxXmlPathBytes) {
    walk.elements.emplace(walk.path, std::exchange(walk.text, {}));
  }
  walk.path.erase(walk.path.rfind('/'));
}

void OnXmlText(void* context, const char* text, int length) {
  static_cast<XmlWalk*>(context)->text.append(text, static_cast<std::size_t>(length));
}

}  // namespace

std::multimap<std::string, std::string> ParseXmlElements(std::string_view xml) {
  const std::unique_ptr<XML_ParserStruct, void (*)(XML_Parser)> parser(XML_ParserCreate(nullptr),
                                                                       XML_ParserFree);
  XmlWalk walk;
  XML_SetUserData(parser.get(), &walk);
  XML_SetElementHandler(parser.get(), OnXmlStart, OnXmlEnd);
  XML_SetCharacterDataHandler(parser.get(), OnXmlText);
  if (XML_Parse(parser.get(), xml.data(), static_cast<int>(xml.size()), 1) != XML_STATUS_OK) {
    return {};
  }
  return std::move(walk.elements);
}

std::string XmlText(const std::multimap<std::string, std::string>& elements,
                    const std::string& path) {
  const auto found = elements.find(path);
  return found == elements.end() ? std::string() : found->second;
}

}  // namespace lockstep
