#include "protocol/events/event_sbe.h"

#include <array>
#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string>
#include <string_view>
#include <type_traits>
#include <variant>

#include "base/strings.h"
#include "protocol/entry.h"
#include "protocol/events/event_layout.h"
#include "protocol/frame.h"

namespace lockstep {
namespace {

using EventBody = decltype(sdk::events::Event::body);
using TextLength = std::uint16_t;

constexpr std::size_t kEventHeadBytes = kFrameHeaderBytes + kMessageHeaderBytes;
constexpr std::size_t kMaxEventTextBytes = UINT16_MAX - 1;

template <class Value>
constexpr bool kIsText = std::is_same_v<std::remove_cvref_t<Value>, std::string>;

// Collects a message's headers and fixed fields, so that they take one append.
class BlockWriter {
 public:
  void Put(const sdk::Decimal& value) {
    Put(value.units());
    Put(static_cast<std::int8_t>(-value.scale()));
  }
  void Put(const std::string& text) { text_bytes_ += sizeof(TextLength) + Clipped(text).size(); }
  template <class Number>
  void Put(const Number& value) {
    std::memcpy(&bytes_[size_], &value, sizeof(value));
    size_ += sizeof(value);
  }

  void AppendTo(std::uint16_t template_id, std::string& frames) {
    const MessageHeaderView header{
        .block_length = static_cast<std::uint16_t>(size_ - kEventHeadBytes),
        .template_id = template_id,
        .schema_id = kEventSchemaId,
        .version = 0};
    WriteFrameHeader(bytes_.data(), size_ - kFrameHeaderBytes + text_bytes_);
    std::memcpy(&bytes_[kFrameHeaderBytes], &header, sizeof(header));
    frames.append(reinterpret_cast<const char*>(bytes_.data()), size_);
  }

  static std::string_view Clipped(std::string_view text) {
    return text.substr(0, kMaxEventTextBytes);
  }

 private:
  std::array<std::byte, 192> bytes_{};
  std::size_t size_ = kEventHeadBytes;
  std::size_t text_bytes_ = 0;
};

template <class Body>
void AppendMessage(const sdk::events::Event& event, const Body& body, std::string& frames) {
  BlockWriter block;
  block.Put(event.position);
  block.Put(event.time_ns);
  ForEachField(body, [&](std::string_view /*name*/, const auto& value) { block.Put(value); });
  block.AppendTo(EventLayout<Body>::kId, frames);
  ForEachField(body, [&](std::string_view /*name*/, const auto& value) {
    if constexpr (kIsText<decltype(value)>) {
      const std::string_view text = BlockWriter::Clipped(value);
      const auto length = static_cast<TextLength>(text.size());
      frames.append(reinterpret_cast<const char*>(&length), sizeof(length)).append(text);
    }
  });
}

class MessageReader {
 public:
  MessageReader(std::string_view block, std::string_view texts) : block_(block), texts_(texts) {}

  void Get(bool& value) { value = Take<std::uint8_t>(block_) != 0; }
  void Get(sdk::Decimal& value) {
    const auto units = Take<std::int64_t>(block_);
    value = sdk::Decimal(units, -Take<std::int8_t>(block_));
    is_whole_ = is_whole_ && value.valid();
  }
  void Get(std::string& text) {
    const std::size_t length = Take<TextLength>(texts_);
    text.assign(texts_.substr(0, length));
    is_whole_ = is_whole_ && text.size() == length;
    texts_.remove_prefix(text.size());
  }
  template <class Number>
  void Get(Number& value) {
    value = Take<Number>(block_);
  }

  [[nodiscard]] bool is_whole() const { return is_whole_; }

 private:
  template <class Number>
  Number Take(std::string_view& bytes) {
    Number value{};
    if (bytes.size() < sizeof(value)) {
      is_whole_ = false;
    } else {
      std::memcpy(&value, bytes.data(), sizeof(value));
      bytes.remove_prefix(sizeof(value));
    }
    return value;
  }

  std::string_view block_;
  std::string_view texts_;
  bool is_whole_ = true;
};

// Returns false if no type has the id.
template <std::size_t kIndex = 0>
bool SelectBody(std::uint16_t template_id, EventBody& body) {
  if constexpr (kIndex == std::variant_size_v<EventBody>) {
    return false;
  } else {
    if (template_id != EventLayout<std::variant_alternative_t<kIndex, EventBody>>::kId) {
      return SelectBody<kIndex + 1>(template_id, body);
    }
    body.emplace<kIndex>();
    return true;
  }
}

}  // namespace

void AppendEventFrame(const sdk::events::Event& event, std::string& frames) {
  std::visit([&](const auto& body) { AppendMessage(event, body, frames); }, event.body);
}

std::size_t FirstEventFrameBytes(std::string_view frames) {
  return ReadFrameHeader(AsBytes(frames)).length;
}

Result<bool> TakeEventFrame(std::string_view& frames, sdk::events::Event& event) {
  const auto malformed = [] {
    return Error(StatusCode::kCorruption, "the event stream has a malformed message");
  };
  if (frames.size() < kEventHeadBytes) {
    return malformed();
  }
  const FrameHeader frame = ReadFrameHeader(AsBytes(frames));
  const MessageHeaderView header = ReadMessageHeader(AsBytes(frames).subspan(kFrameHeaderBytes));
  const std::size_t block_end = kEventHeadBytes + header.block_length;
  if (frame.encoding != kFrameEncodingSbe || header.schema_id != kEventSchemaId ||
      frame.length < block_end || frame.length > frames.size()) {
    return malformed();
  }
  MessageReader reader(frames.substr(kEventHeadBytes, header.block_length),
                       frames.substr(block_end, frame.length - block_end));
  frames.remove_prefix(frame.length);
  if (!SelectBody(header.template_id, event.body)) {
    return false;
  }
  reader.Get(event.position);
  reader.Get(event.time_ns);
  const auto get = [&](std::string_view /*name*/, auto& value) { reader.Get(value); };
  std::visit([&](auto& body) { ForEachField(body, get); }, event.body);
  if (!reader.is_whole()) {
    return malformed();
  }
  return true;
}

}  // namespace lockstep
