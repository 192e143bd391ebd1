// Describes the bytes of a message field by field, as schema/lockstep.xml defines them.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace lockstep {

class MessageTables {
 public:
  // Reads the schema. Throws if it cannot be read.
  explicit MessageTables(const std::string& schema_path);

  // Returns Markdown: the description, a hex dump of the framed message, and the table of its
  // fields. `message` includes its message header. Adds a line to problems() if the schema and the
  // bytes do not match.
  [[nodiscard]] std::string Render(std::string_view name, std::span<const std::byte> message);

  // Returns Markdown: the table of a composite's fields, with offsets relative to the composite.
  [[nodiscard]] std::string RenderComposite(std::string_view name) const;
  // Returns Markdown: the values of an enum.
  [[nodiscard]] std::string RenderEnum(std::string_view name) const;

  // The names of all messages in the schema.
  [[nodiscard]] std::set<std::string> MessageNames() const;
  [[nodiscard]] const std::vector<std::string>& problems() const { return problems_; }

 private:
  struct Field {
    std::string name;
    std::string type;
    std::string description;
  };
  struct Type {
    std::string primitive;                        // empty for a composite
    std::size_t count = 1;                        // array length
    std::map<std::uint64_t, std::string> values;  // enums only
    std::vector<Field> members;                   // composites only
  };
  struct Group {
    std::string name;
    std::vector<Field> fields;
  };
  struct Message {
    unsigned id = 0;
    std::string description;
    std::vector<Field> fields;
    std::vector<Group> groups;
    std::vector<Field> data;
  };

  [[nodiscard]] std::size_t SizeOf(const std::string& type) const;
  [[nodiscard]] std::string FormatValue(const std::string& type,
                                        std::span<const std::byte> bytes) const;
  [[nodiscard]] std::string RenderRows(const std::vector<Field>& fields,
                                       std::span<const std::byte> message, std::size_t& at) const;

  std::map<std::string, Type, std::less<>> types_;
  std::map<std::string, Message, std::less<>> messages_;
  std::vector<std::string> problems_;
};

}  // namespace lockstep
