#include "base/os/plain_text.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <system_error>

#include "base/os/posix_file.h"
#include "base/os/text_encoding.h"

namespace lockstep {
namespace {

// Maps "exchange.toml.txt" to "exchange.toml" and vice versa. Empty if that file is missing too.
std::string FindSimilarFile(const std::string& path) {
  constexpr std::string_view kExtension = ".txt";
  const std::string other = path.ends_with(kExtension)
                                ? path.substr(0, path.size() - kExtension.size())
                                : path + std::string(kExtension);
  std::error_code ignored;
  return std::filesystem::is_regular_file(other, ignored) ? other : std::string();
}

// "\r\n" and '\r' become '\n'.
void NormalizeLineEndings(std::string& text) {
  std::size_t to = 0;
  for (std::size_t from = 0; from < text.size(); ++from) {
    if (text[from] == '\r') {
      from += from + 1 < text.size() && text[from + 1] == '\n' ? 1U : 0U;
      text[to++] = '\n';
    } else {
      text[to++] = text[from];
    }
  }
  text.resize(to);
}

// Converts to UTF-8 and strips the byte-order mark.
std::string DecodeText(std::string_view bytes, const TextStart& start) {
  bytes.remove_prefix(start.mark_bytes);
  std::string text;
  if (start.encoding == TextEncoding::kUtf8) {
    text = bytes;
  } else {
    AppendUtf16(bytes, start.encoding, text);
  }
  return text;
}

}  // namespace

std::string PlainLine(std::string_view line) {
  std::string text = DecodeText(line, DetectEncoding(line.substr(0, kTextStartBytes)));
  text.resize(std::min(text.find_first_of("\r\n"), text.size()));
  return text;
}

Result<std::string> PlainText(std::string_view bytes, const std::string& name) {
  const TextStart start = DetectEncoding(bytes.substr(0, kTextStartBytes));
  if (!start.other_kind.empty()) {
    return Error(StatusCode::kInvalidArgument, name + " is " + std::string(start.other_kind));
  }
  std::string text = DecodeText(bytes, start);
  if (text.contains('\0')) {
    return Error(StatusCode::kInvalidArgument,
                 name + " is not a text file: it contains zero bytes");
  }
  if (text.contains('\r')) {
    NormalizeLineEndings(text);
  }
  return text;
}

Result<std::string> ReadTextFile(const std::string& path) {
  const FileDescriptor file(open(path.c_str(), O_RDONLY | O_CLOEXEC));
  if (!file.IsOpen() && errno == ENOENT) {
    const std::string other = FindSimilarFile(path);
    return Error(StatusCode::kNotFound, path + ": there is no such file" +
                                            (other.empty() ? "" : ", but there is " + other));
  }
  if (!file.IsOpen()) {
    return std::unexpected(IoError(path, "open", errno));
  }
  struct stat info{};
  if (fstat(file.get(), &info) == 0 && S_ISDIR(info.st_mode)) {
    return Error(StatusCode::kInvalidArgument, path + " is a folder, not a file");
  }
  std::string bytes(kMaxTextFileBytes + 1, '\0');
  std::size_t size = 0;
  while (size < bytes.size()) {
    const ssize_t count = read(file.get(), bytes.data() + size, bytes.size() - size);
    if (count < 0 && errno != EINTR) {
      return std::unexpected(IoError(path, "read", errno));
    }
    if (count == 0) {
      break;
    }
    size += count > 0 ? static_cast<std::size_t>(count) : 0;
  }
  if (size > kMaxTextFileBytes) {
    return Error(StatusCode::kInvalidArgument,
                 path + " is larger than 1 MiB: is it the right file?");
  }
  bytes.resize(size);
  return PlainText(bytes, path);
}

}  // namespace lockstep
