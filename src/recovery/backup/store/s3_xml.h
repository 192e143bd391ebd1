// Reads the XML responses of an S3 server.
#pragma once

#include <map>
#include <string>
#include <string_view>

namespace lockstep {

// The text of each element, by a path such as "/Error/Code". Empty if the XML is not well-formed.
[[nodiscard]] std::multimap<std::string, std::string> ParseXmlElements(std::string_view xml);
// Empty if there is no such element.
[[nodiscard]] std::string XmlText(const std::multimap<std::string, std::string>& elements,
                                  const std::string& path);

}  // namespace lockstep
