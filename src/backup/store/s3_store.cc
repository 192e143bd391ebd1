#include "backup/store/s3_store.h"

#include <curl/curl.h>
#include <openssl/evp.h>

#include <array>
#include <chrono>
#include <cstddef>
#include <expected>
#include <span>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>

#include "backup/store/s3_settings.h"
#include "backup/store/s3_xml.h"
#include "base/hex.h"
#include "net/tls/trust.h"

namespace lockstep {
namespace {

constexpr int kS3Attempts = 6;
constexpr auto kS3FirstBackoff = std::chrono::milliseconds(100);
constexpr long kS3ConnectSeconds = 10;
constexpr long kS3StallSeconds = 30;
// Far more than any object that a backup writes.
constexpr std::size_t kS3MaxResponseBytes = std::size_t{256} << 20U;

struct S3Request {
  std::string method;
  std::string url;
  std::string_view body = "";  // never null, or libcurl would read stdin
  bool if_absent = false;
  bool expects_xml = false;
};

struct S3Response {
  long status = 0;  // 0: there was no complete response
  std::string body;
  std::string code;  // S3's error code
  Status outcome;

  [[nodiscard]] bool IsTemporary() const {
    return status == 0 || status == 408 || status == 409 || status == 429 ||
           (status >= 500 && status != 501) || code == "RequestTimeout" || code == "BadDigest" ||
           code == "IncompleteBody" || code == "XAmzContentSHA256Mismatch";
  }
};

std::string PayloadSha256(std::string_view bytes) {
  std::array<unsigned char, 32> sum{};
  EVP_Digest(bytes.data(), bytes.size(), sum.data(), nullptr, EVP_sha256(), nullptr);
  return HexEncode(std::as_bytes(std::span(sum)));
}

std::string PayloadMd5(std::string_view bytes) {
  std::array<unsigned char, 16> sum{};
  EVP_Digest(bytes.data(), bytes.size(), sum.data(), nullptr, EVP_md5(), nullptr);
  std::array<unsigned char, 25> base64{};
  return {base64.begin(), base64.begin() + EVP_EncodeBlock(base64.data(), sum.data(), 16)};
}

std::size_t AppendS3Body(char* bytes, std::size_t /*one*/, std::size_t count, void* body) {
  return static_cast<std::string*>(body)->append(bytes, count).size() <= kS3MaxResponseBytes ? count
                                                                                             : 0;
}

std::string EscapeS3Parameter(const std::string& text) {
  const std::unique_ptr<char, void (*)(void*)> escaped(curl_easy_escape(nullptr, text.c_str(), 0),
                                                       curl_free);
  return escaped ? escaped.get() : "";
}

// libcurl 7.88 does not add the payload's hash, which S3 requires.
curl_slist* NewS3Headers(const S3Request& request, const std::string& session_token) {
  curl_slist* list = nullptr;
  const auto add = [&](const std::string& line) { list = curl_slist_append(list, line.c_str()); };
  add("x-amz-content-sha256: " + PayloadSha256(request.body));
  if (!session_token.empty()) {
    add("x-amz-security-token: " + session_token);
  }
  if (request.method == "PUT") {
    add("Content-Type: application/octet-stream");
    add("Content-MD5: " + PayloadMd5(request.body));  // not every server checks the SHA-256
  }
  if (request.if_absent) {
    add("If-None-Match: *");
  }
  return list;
}

class S3Store final : public ObjectStore {
 public:
  S3Store(std::string url, std::string settings_file, S3Settings settings)
      : url_(std::move(url)),
        settings_file_(std::move(settings_file)),
        settings_(std::move(settings)) {}

  Status Put(const std::string& key, std::string_view bytes) override {
    return Send({.method = "PUT", .url = UrlOf(key), .body = bytes}).outcome;
  }

  Status PutIfAbsent(const std::string& key, std::string_view bytes) override {
    const S3Response response =
        Send({.method = "PUT", .url = UrlOf(key), .body = bytes, .if_absent = true});
    if (response.status != 501) {
      return response.status == 412 ? Status::Ok() : response.outcome;
    }
    // The server has no conditional writes.
    const S3Response existing = Send({.method = "GET", .url = UrlOf(key)});
    return existing.code == "NoSuchKey" ? Put(key, bytes) : existing.outcome;
  }

  Result<std::string> Get(const std::string& key) override {
    S3Response response = Send({.method = "GET", .url = UrlOf(key)});
    LOCKSTEP_RETURN_IF_ERROR(response.outcome);
    return std::move(response.body);
  }

  Result<std::vector<std::string>> List() override {
    std::vector<std::string> keys;
    for (std::string token;;) {
      const S3Response response =
          Send({.method = "GET", .url = ListUrl(token), .expects_xml = true});
      LOCKSTEP_RETURN_IF_ERROR(response.outcome);
      const auto page = ParseXmlElements(response.body);
      for (const auto& [path, text] : page) {
        // Consoles show a folder by creating a key that ends with '/'.
        if (path == "/ListBucketResult/Contents/Key" && text.starts_with(settings_.prefix) &&
            !text.ends_with('/')) {
          keys.push_back(text.substr(settings_.prefix.size()));
        }
      }
      if (XmlText(page, "/ListBucketResult/IsTruncated") == "false") {
        return keys;
      }
      std::string next = XmlText(page, "/ListBucketResult/NextContinuationToken");
      if (next.empty() || next == token) {
        return Error(StatusCode::kIoError, url_ + ": the server's list of objects is incomplete");
      }
      token = std::move(next);
    }
  }

  Status Remove(const std::string& key) override {
    const S3Response response = Send({.method = "DELETE", .url = UrlOf(key)});
    return response.code == "NoSuchKey" ? Status::Ok() : response.outcome;
  }

 private:
  [[nodiscard]] std::string UrlOf(const std::string& key) const {
    return settings_.bucket_url + "/" + settings_.prefix + key;
  }

  // libcurl 7.88 signs the query as it is written, so it must be sorted and escaped already.
  [[nodiscard]] std::string ListUrl(const std::string& token) const {
    return settings_.bucket_url + "?" +
           (token.empty() ? "" : "continuation-token=" + EscapeS3Parameter(token) + "&") +
           "list-type=2" +
           (settings_.prefix.empty() ? "" : "&prefix=" + EscapeS3Parameter(settings_.prefix));
  }

  S3Response Send(const S3Request& request) {
    for (int attempt = 0;; ++attempt) {
      S3Response response = SendOnce(request);
      if (!response.IsTemporary() || attempt + 1 == kS3Attempts) {
        return response;
      }
      std::this_thread::sleep_for(kS3FirstBackoff * (1 << attempt));
    }
  }

  S3Response SendOnce(const S3Request& request) {
    S3Response response;
    std::string problem;
    if (const CURLcode result = Perform(request, response); result != CURLE_OK) {
      response.status = 0;
      problem = curl_easy_strerror(result);
    } else if (response.status / 100 != 2) {
      const auto error = ParseXmlElements(response.body);
      response.code = XmlText(error, "/Error/Code");
      problem = "HTTP " + std::to_string(response.status) + " " + response.code + " " +
                XmlText(error, "/Error/Message");
    } else if (request.expects_xml && ParseXmlElements(response.body).empty()) {
      response.status = 0;  // S3 documents that a list may fail after its 200
      problem = "the response is not valid XML";
    }
    if (!problem.empty()) {
      const StatusCode code = response.code == "NoSuchKey" ? StatusCode::kNotFound
                              : response.IsTemporary()     ? StatusCode::kUnavailable
                                                           : StatusCode::kIoError;
      response.outcome = {code, request.method + " " + request.url + ": " + problem};
    }
    return response;
  }

  CURLcode Perform(const S3Request& request, S3Response& response) {
    const S3Settings current = ReadS3Settings(url_, settings_file_).value_or(settings_);
    const std::unique_ptr<curl_slist, void (*)(curl_slist*)> headers(
        NewS3Headers(request, current.session_token), curl_slist_free_all);
    curl_easy_reset(curl_.get());  // keeps the connection
    CURLcode result = CURLE_OK;
    const auto set = [&](CURLoption option, auto value) {
      result = result == CURLE_OK ? curl_easy_setopt(curl_.get(), option, value) : result;
    };
    set(CURLOPT_URL, request.url.c_str());
    set(CURLOPT_CUSTOMREQUEST, request.method.c_str());
    set(CURLOPT_HTTPHEADER, headers.get());
    set(CURLOPT_AWS_SIGV4, ("aws:amz:" + settings_.region + ":s3").c_str());
    set(CURLOPT_USERNAME, current.access_key.c_str());
    set(CURLOPT_PASSWORD, current.secret_key.c_str());
    set(CURLOPT_NOSIGNAL, 1L);
    set(CURLOPT_CONNECTTIMEOUT, kS3ConnectSeconds);
    set(CURLOPT_LOW_SPEED_LIMIT, 1L);
    set(CURLOPT_LOW_SPEED_TIME, kS3StallSeconds);
    set(CURLOPT_WRITEFUNCTION, &AppendS3Body);
    set(CURLOPT_WRITEDATA, &response.body);
    // The release archive's libcurl does not know where this system keeps its CAs.
    if (const std::string trusted =
            settings_.ca_file.empty() ? SystemCaBundle() : settings_.ca_file;
        !trusted.empty()) {
      set(CURLOPT_CAINFO, trusted.c_str());
    }
    if (request.method == "PUT") {
      set(CURLOPT_POSTFIELDSIZE_LARGE, static_cast<curl_off_t>(request.body.size()));
      set(CURLOPT_POSTFIELDS, request.body.data());
    }
    if (result == CURLE_OK) {
      result = curl_easy_perform(curl_.get());
      curl_easy_getinfo(curl_.get(), CURLINFO_RESPONSE_CODE, &response.status);
    }
    return result;
  }

  const std::string url_;
  const std::string settings_file_;
  const S3Settings settings_;
  const std::unique_ptr<CURL, void (*)(CURL*)> curl_{curl_easy_init(), curl_easy_cleanup};
};

}  // namespace

Result<std::unique_ptr<ObjectStore>> OpenS3Store(const std::string& url,
                                                 const std::string& settings_file) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto settings, ReadS3Settings(url, settings_file));
  if (const CURLcode result = curl_global_init(CURL_GLOBAL_DEFAULT); result != CURLE_OK) {
    return Error(StatusCode::kIoError, std::string("libcurl: ") + curl_easy_strerror(result));
  }
  return std::make_unique<S3Store>(url, settings_file, std::move(settings));
}

}  // namespace lockstep
