#include "recovery/backup/store/s3_settings.h"

#include <algorithm>
#include <cctype>
#include <cstddef>
#include <cstdlib>
#include <string_view>

#include "base/os/plain_text.h"
#include "base/strings.h"

namespace lockstep {
namespace {

bool IsAlphanumericOr(std::string_view text, std::string_view others) {
  return !text.empty() && std::ranges::all_of(text, [others](char letter) {
    return std::isalnum(static_cast<unsigned char>(letter)) != 0 || others.contains(letter);
  });
}

std::string_view AssignedValue(std::string_view lines, std::string_view name) {
  std::string_view value;
  for (const std::string_view line : SplitAt(lines, '\n')) {
    if (const std::size_t equals = line.find('=');
        equals != std::string_view::npos && Trimmed(line.substr(0, equals)) == name) {
      value = line.substr(equals + 1);
    }
  }
  return value;
}

bool IsS3Endpoint(std::string_view url) {
  return (url.starts_with("http://") || url.starts_with("https://")) &&
         IsAlphanumericOr(url.substr(url.find("//") + 2), "-_.:[]");
}

}  // namespace

Result<S3Settings> ReadS3Settings(const std::string& url, const std::string& file) {
  const std::string path(Trimmed(std::string_view(url).substr(url.find(':') + 1), "/"));
  // These characters need no escapes, on which servers disagree.
  for (const std::string_view part : SplitAt(path, '/')) {
    if (!IsAlphanumericOr(part, "-_.") || part == "." || part == "..") {
      return Error(StatusCode::kInvalidArgument,
                   url + ": write s3://BUCKET/PREFIX, with only letters, digits and - _ . /");
    }
  }
  const Result<std::string> lines = file.empty() ? std::string() : ReadTextFile(file);
  if (!lines) {
    return Error(StatusCode::kInvalidArgument, lines.error().message());
  }
  const auto read = [&](const char* name, const std::string& fallback = {}) {
    const char* const variable = file.empty() ? std::getenv(name) : nullptr;
    const std::string_view value =
        Trimmed(variable != nullptr ? variable : AssignedValue(*lines, name), " \t\r\n\"'");
    return value.empty() ? fallback : std::string(value);
  };
  const std::string where = file.empty() ? "in the environment" : "in " + file;
  const std::string endpoint(Trimmed(read("AWS_ENDPOINT_URL"), "/"));
  if (!IsS3Endpoint(endpoint)) {
    return Error(StatusCode::kInvalidArgument,
                 "set AWS_ENDPOINT_URL " + where + " to the S3 server: https://HOST[:PORT]");
  }
  const std::size_t slash = path.find('/');
  const std::string bucket = path.substr(0, slash);
  const std::string style = read("AWS_S3_ADDRESSING_STYLE", "path");
  if (style != "path" && style != "virtual") {
    return Error(StatusCode::kInvalidArgument,
                 "AWS_S3_ADDRESSING_STYLE " + where + " must be path or virtual");
  }
  const bool is_virtual = style == "virtual";
  S3Settings settings{.origin = std::string(endpoint).insert(endpoint.find("//") + 2,
                                                             is_virtual ? bucket + "." : ""),
                      .bucket_path = is_virtual ? "" : "/" + bucket,
                      .prefix = slash == std::string::npos ? "" : path.substr(slash + 1) + "/",
                      .region = read("AWS_REGION", "us-east-1"),
                      .access_key = read("AWS_ACCESS_KEY_ID"),
                      .secret_key = read("AWS_SECRET_ACCESS_KEY"),
                      .session_token = read("AWS_SESSION_TOKEN"),
                      .ca_file = read("AWS_CA_BUNDLE")};
  if (settings.access_key.empty() || settings.secret_key.empty()) {
    return Error(StatusCode::kInvalidArgument,
                 "set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY " + where);
  }
  if (!IsAlphanumericOr(settings.region, "-_")) {
    return Error(StatusCode::kInvalidArgument, "AWS_REGION " + where + " is not a region's name");
  }
  return settings;
}

}  // namespace lockstep
