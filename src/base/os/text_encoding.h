// Detects whether a file is UTF-8 or UTF-16, with or without a byte-order mark, or is not text.
//
// Threads: any. Text that is already UTF-8 is not copied.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

namespace lockstep {

enum class TextEncoding : std::uint8_t { kUtf8, kUtf16LittleEndian, kUtf16BigEndian };

struct TextStart {
  TextEncoding encoding = TextEncoding::kUtf8;
  std::size_t mark_bytes = 0;  // size of the byte-order mark, which is not part of the text
  // For a file that is not text: its type and a hint, as in "a Parquet file: write it as CSV".
  // Empty for text.
  std::string_view other_kind = {};
};

// The number of leading bytes that DetectEncoding needs; pass a shorter file whole.
inline constexpr std::size_t kTextStartBytes = 8;

// `first`: the first bytes of a file. UTF-16 is recognized without its byte-order mark too.
[[nodiscard]] TextStart DetectEncoding(std::string_view first);

// Converts `bytes` to UTF-8 and appends the result. Returns the number of bytes consumed; any
// remainder is an incomplete character.
std::size_t AppendUtf16(std::string_view bytes, TextEncoding encoding, std::string& to);

// Returns the offset of the first byte that is not valid UTF-8, or npos.
[[nodiscard]] std::size_t FindInvalidUtf8(std::string_view text);

// Makes user input safe to quote in a message: truncates it and replaces control characters.
[[nodiscard]] std::string PrintableText(std::string_view text);

}  // namespace lockstep
