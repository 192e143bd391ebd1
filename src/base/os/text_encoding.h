// Recognizes how a text file was saved: with a byte-order mark, in UTF-16, or not as text at all.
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
  // For a file that is not text: its kind, as in "a ZIP archive, or a workbook of a spreadsheet:
  // save it as CSV". Empty for text.
  std::string_view other_kind = {};
};

// How many bytes of a file LookAtStart needs; pass a shorter file whole.
inline constexpr std::size_t kTextStartBytes = 8;

// `first`: the first bytes of a file. UTF-16 is recognized without its byte-order mark too.
[[nodiscard]] TextStart LookAtStart(std::string_view first);

// Appends `bytes` as UTF-8. Returns how many of them it converted; the rest is an incomplete
// character.
std::size_t AppendUtf16(std::string_view bytes, TextEncoding encoding, std::string& to);

// The place of the first byte that is not valid UTF-8; npos: there is none.
[[nodiscard]] std::size_t FindInvalidUtf8(std::string_view text);

// Part of a user's text for use in a message: shortened, and without characters that control a
// terminal.
[[nodiscard]] std::string ShownText(std::string_view text);

}  // namespace lockstep
