#include "base/os/shell_command.h"

#include <algorithm>
#include <cctype>
#include <cstddef>
#include <cstdlib>
#include <fstream>
#include <vector>

namespace lockstep {
namespace {

// --ca and [tls] ca both set this variable (net/tls/trust.h). The shell still has its first value.
constexpr const char* kCaVariable = "SSL_CERT_FILE";
const char* const kInheritedCa = std::getenv(kCaVariable);

std::vector<std::string> WordsOfThisProcess() {
  std::vector<std::string> words;
  std::ifstream file("/proc/self/cmdline");
  for (std::string word; std::getline(file, word, '\0');) {
    words.push_back(word);
  }
  return words;
}

}  // namespace

std::string ShellWord(std::string_view text) {
  const auto is_literal = [](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 ||
           std::string_view("%+,-./:@_").contains(c);
  };
  if (!text.empty() && std::ranges::all_of(text, is_literal)) {
    return std::string(text);
  }
  std::string quoted = "'";
  for (const char c : text) {
    if (c == '\'') {
      quoted += "'\\'";
    }
    quoted += c;
  }
  return quoted + "'";
}

std::string SameOption(std::string_view name) {
  const std::vector<std::string> words = WordsOfThisProcess();
  const std::string joined = std::string(name) + "=";
  const std::string start = std::string(" ").append(name).append(" ");
  for (std::size_t i = 1; i < words.size(); ++i) {
    if (words[i] == name && i + 1 < words.size()) {
      return start + ShellWord(words[i + 1]);
    }
    if (words[i].starts_with(joined)) {
      return start + ShellWord(words[i].substr(joined.size()));
    }
  }
  return "";
}

std::string ProgramCommand() {
  const std::vector<std::string> words = WordsOfThisProcess();
  const char* const ca = std::getenv(kCaVariable);
  const std::string program = words.empty() ? "lockstep" : ShellWord(words.front());
  return ca == nullptr || ca == kInheritedCa ? program : program + " --ca " + ShellWord(ca);
}

}  // namespace lockstep
