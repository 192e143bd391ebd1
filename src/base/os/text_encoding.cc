#include "base/os/text_encoding.h"

#include <array>
#include <cstring>

namespace lockstep {
namespace {

using namespace std::string_view_literals;

struct Mark {
  std::string_view bytes;
  TextEncoding encoding;
};
constexpr std::array<Mark, 3> kMarks = {{{"\xEF\xBB\xBF"sv, TextEncoding::kUtf8},
                                         {"\xFF\xFE"sv, TextEncoding::kUtf16LittleEndian},
                                         {"\xFE\xFF"sv, TextEncoding::kUtf16BigEndian}}};

struct OtherKind {
  std::string_view bytes;
  std::string_view name;
};
constexpr std::array<OtherKind, 10> kOtherKinds = {{
    {"\xFF\xFE\0\0"sv, "text in UTF-32: save it as UTF-8"},
    {"\0\0\xFE\xFF"sv, "text in UTF-32: save it as UTF-8"},
    {"PK\x03\x04"sv, "a ZIP archive, or a spreadsheet: unpack it, or save it as CSV"},
    {"\xD0\xCF\x11\xE0"sv, "an old Excel workbook: save it as CSV"},
    {"PAR1"sv, "a Parquet file: write it as CSV"},
    {"\x1F\x8B"sv, "compressed by gzip: unpack it (gzip -d)"},
    {"\x28\xB5\x2F\xFD"sv, "compressed by Zstandard: unpack it (zstd -d)"},
    {"\xFD"
     "7zXZ\0"sv,
     "compressed by xz: unpack it (xz -d)"},
    {"BZh91AY&"sv, "compressed by bzip2: unpack it (bzip2 -d)"},
    {"%PDF"sv, "a PDF document"},
}};

constexpr char32_t kReplacement = 0xFFFD;

void AppendUtf8(char32_t character, std::string& to) {
  const auto last = [character](unsigned shift) {
    return static_cast<char>(0x80U | ((character >> shift) & 0x3FU));
  };
  if (character < 0x80) {
    to.push_back(static_cast<char>(character));
  } else if (character < 0x800) {
    to.append({static_cast<char>(0xC0U | (character >> 6U)), last(0)});
  } else if (character < 0x10000) {
    to.append({static_cast<char>(0xE0U | (character >> 12U)), last(6), last(0)});
  } else {
    to.append({static_cast<char>(0xF0U | (character >> 18U)), last(12), last(6), last(0)});
  }
}

// Returns the length in bytes of the first character of `text`, or 0 if it is not valid UTF-8.
std::size_t CharacterBytes(std::string_view text) {
  const auto byte = [text](std::size_t at) {
    return at < text.size() ? static_cast<unsigned char>(text[at]) : 0U;
  };
  const unsigned first = byte(0);
  if (first < 0x80) {
    return 1;
  }
  const std::size_t size = first < 0xC2   ? 0
                           : first < 0xE0 ? 2
                           : first < 0xF0 ? 3
                           : first < 0xF5 ? 4
                                          : 0;
  for (std::size_t i = 1; i < size; ++i) {
    if ((byte(i) & 0xC0U) != 0x80) {
      return 0;
    }
  }
  // An overlong encoding, a surrogate, or a code point above U+10FFFF.
  const bool is_bad = (first == 0xE0 && byte(1) < 0xA0) || (first == 0xED && byte(1) >= 0xA0) ||
                      (first == 0xF0 && byte(1) < 0x90) || (first == 0xF4 && byte(1) >= 0x90);
  return is_bad ? 0 : size;
}

}  // namespace

TextStart DetectEncoding(std::string_view first) {
  for (const OtherKind& kind : kOtherKinds) {
    if (first.starts_with(kind.bytes)) {
      return {.other_kind = kind.name};
    }
  }
  for (const Mark& mark : kMarks) {
    if (first.starts_with(mark.bytes)) {
      return {.encoding = mark.encoding, .mark_bytes = mark.bytes.size()};
    }
  }
  // Tables, logs and settings files begin with at least two ASCII characters.
  if (first.size() >= 4 && first[0] != 0 && first[1] == 0 && first[2] != 0 && first[3] == 0) {
    return {.encoding = TextEncoding::kUtf16LittleEndian};
  }
  if (first.size() >= 4 && first[0] == 0 && first[1] != 0 && first[2] == 0 && first[3] != 0) {
    return {.encoding = TextEncoding::kUtf16BigEndian};
  }
  return {};
}

std::size_t AppendUtf16(std::string_view bytes, TextEncoding encoding, std::string& to) {
  const std::size_t high = encoding == TextEncoding::kUtf16BigEndian ? 0 : 1;
  const auto unit = [&](std::size_t at) {
    return static_cast<char32_t>(static_cast<unsigned char>(bytes[at + high])) << 8U |
           static_cast<unsigned char>(bytes[at + 1 - high]);
  };
  std::size_t at = 0;
  while (at + 2 <= bytes.size()) {
    char32_t character = unit(at);
    std::size_t used = 2;
    if (character >= 0xD800 && character < 0xDC00) {
      if (at + 4 > bytes.size()) {
        break;
      }
      const char32_t second = unit(at + 2);
      const bool is_pair = second >= 0xDC00 && second < 0xE000;
      character =
          is_pair ? 0x10000 + ((character - 0xD800) << 10U) + (second - 0xDC00) : kReplacement;
      used = is_pair ? 4 : 2;
    } else if (character >= 0xDC00 && character < 0xE000) {
      character = kReplacement;
    }
    AppendUtf8(character, to);
    at += used;
  }
  return at;
}

std::size_t FindInvalidUtf8(std::string_view text) {
  constexpr std::uint64_t kNotAscii = 0x8080'8080'8080'8080;
  for (std::size_t at = 0; at < text.size();) {
    std::uint64_t word = kNotAscii;
    if (text.size() - at >= sizeof(word)) {
      std::memcpy(&word, text.data() + at, sizeof(word));
    }
    if ((word & kNotAscii) == 0) {  // most text is ASCII: check eight characters at a time
      at += sizeof(word);
      continue;
    }
    const std::size_t size = CharacterBytes(text.substr(at));
    if (size == 0) {
      return at;
    }
    at += size;
  }
  return std::string_view::npos;
}

std::string PrintableText(std::string_view text) {
  constexpr std::size_t kMaxShownBytes = 60;
  std::string shown;
  while (!text.empty() && shown.size() < kMaxShownBytes) {
    const std::size_t size = CharacterBytes(text);
    const auto first = static_cast<unsigned char>(text.front());
    // U+0080 to U+009F are control characters too.
    const bool is_control =
        first < ' ' || first == 0x7F ||
        (size == 2 && first == 0xC2 && static_cast<unsigned char>(text[1]) < 0xA0);
    shown += size == 0 || is_control ? "?" : text.substr(0, size);
    text.remove_prefix(size == 0 ? 1 : size);
  }
  return shown + (text.empty() ? "" : "…");
}

}  // namespace lockstep
