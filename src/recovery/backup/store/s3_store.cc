#include "recovery/backup/store/s3_store.h"

#include <curl/curl.h>
#include <openssl/evp.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <string>
#include <string_view>
#include <thread>
#include <utility>
#include <vector>

#include "base/clock.h"
#include "base/time_units.h"
#include "net/tls/peer_certificates.h"
#include "net/tls/trust.h"
#include "recovery/backup/store/s3_settings.h"
#include "recovery/backup/store/s3_signature.h"
#include "recovery/backup/store/s3_xml.h"

namespace lockstep {
namespace {

constexpr int kS3Attempts = 6;          // 3 s of pauses
constexpr int kS3PatientAttempts = 45;  // 2 minutes
constexpr auto kS3FirstBackoff = std::chrono::milliseconds(100);
constexpr int kS3MaxDoublings = 5;
constexpr long kS3ConnectSeconds = 10;
constexpr long kS3StallSeconds = 30;
// Amazon advises a retry of a small request after 2 s, and another after 4 s. Payments wait for these.
constexpr std::size_t kS3SmallBytes = std::size_t{512} << 10U;
constexpr std::array<long, 2> kS3SmallPutSeconds = {2, 4};
// Far more than any object that a backup writes.
constexpr std::size_t kS3MaxResponseBytes = std::size_t{256} << 20U;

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

curl_slist* NewCurlHeaders(const S3Fields& headers) {
  curl_slist* list = nullptr;
  for (const auto& [name, value] : headers) {
    list = curl_slist_append(list, (name + ": " + value).c_str());
  }
  return list;
}

class S3Store final : public ObjectStore {
 public:
  S3Store(StoreAccess access, S3Settings settings, int attempts)
      : access_(std::move(access)), settings_(std::move(settings)), attempts_(attempts) {}

  Status Put(const std::string& key, std::string_view bytes) override {
    return Send(Upload(key, bytes)).outcome;
  }

  Status PutIfAbsent(const std::string& key, std::string_view bytes) override {
    S3Message upload = Upload(key, bytes);
    upload.headers["if-none-match"] = "*";
    const S3Response response = Send(upload);
    if (response.status != 501 && response.code != "NotImplemented") {
      return response.status == 412 ? Status::Ok() : response.outcome;
    }
    // The server has no conditional writes.
    const S3Response existing = Send({.method = "GET", .path = PathOf(key)});
    return existing.code == "NoSuchKey" ? Put(key, bytes) : existing.outcome;
  }

  Result<std::string> Get(const std::string& key) override {
    S3Response response = Send({.method = "GET", .path = PathOf(key)});
    LOCKSTEP_RETURN_IF_ERROR(response.outcome);
    return std::move(response.body);
  }

  Result<std::vector<std::string>> List() override {
    std::vector<std::string> keys;
    for (std::string token;;) {
      const S3Response response = Send(ListRequest(token));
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
        return Error(StatusCode::kIoError,
                     access_.location + ": the server's list of objects is incomplete");
      }
      token = std::move(next);
    }
  }

  Status Remove(const std::string& key) override {
    const S3Response response = Send({.method = "DELETE", .path = PathOf(key)});
    return response.code == "NoSuchKey" ? Status::Ok() : response.outcome;
  }

  [[nodiscard]] std::unique_ptr<ObjectStore> Clone() const override {
    return std::make_unique<S3Store>(access_, settings_, attempts_);
  }

 private:
  [[nodiscard]] std::string PathOf(const std::string& key) const {
    return settings_.bucket_path + "/" + settings_.prefix + key;
  }

  [[nodiscard]] std::string UrlOf(const S3Message& request) const {
    return settings_.origin + request.path + (request.query.empty() ? "" : "?") + request.query;
  }

  // Not every server checks the SHA-256 of the signature.
  [[nodiscard]] S3Message Upload(const std::string& key, std::string_view bytes) const {
    return {.method = "PUT",
            .path = PathOf(key),
            .headers = {{"content-md5", PayloadMd5(bytes)},
                        {"content-type", "application/octet-stream"}},
            .body = bytes};
  }

  [[nodiscard]] S3Message ListRequest(const std::string& token) const {
    S3Fields parameters = {
        {"continuation-token", token}, {"list-type", "2"}, {"prefix", settings_.prefix}};
    std::erase_if(parameters, [](const auto& parameter) { return parameter.second.empty(); });
    return {.method = "GET",
            .path = settings_.bucket_path.empty() ? "/" : settings_.bucket_path,
            .query = S3QueryText(parameters)};
  }

  // A wrong address still fails quickly, because patience begins with the first success.
  S3Response Send(const S3Message& request) {
    for (int attempt = 0;; ++attempt) {
      const bool is_quick = request.method == "PUT" && request.body.size() < kS3SmallBytes &&
                            attempt < std::ssize(kS3SmallPutSeconds);
      S3Response response =
          SendOnce(request, is_quick ? kS3SmallPutSeconds[static_cast<std::size_t>(attempt)] : 0);
      if (response.outcome.ok() && access_.is_patient) {
        attempts_ = kS3PatientAttempts;
      }
      if (!response.IsTemporary() || attempt + 1 == attempts_) {
        return response;
      }
      std::this_thread::sleep_for(kS3FirstBackoff * (1 << std::min(attempt, kS3MaxDoublings)));
    }
  }

  // A `timeout_s` of 0 lets the request last while it makes progress.
  S3Response SendOnce(const S3Message& request, long timeout_s) {
    S3Response response;
    std::string problem;
    if (const CURLcode result = Perform(request, timeout_s, response); result != CURLE_OK) {
      response.status = 0;
      problem = curl_easy_strerror(result);
    } else if (response.status / 100 != 2) {
      const auto error = ParseXmlElements(response.body);
      response.code = XmlText(error, "/Error/Code");
      problem = "HTTP " + std::to_string(response.status) + " " + response.code + " " +
                XmlText(error, "/Error/Message");
    } else if (!request.query.empty() && ParseXmlElements(response.body).empty()) {
      response.status = 0;  // S3 documents that a list may fail after its 200
      problem = "the response is not valid XML";
    }
    if (!problem.empty()) {
      const StatusCode code = response.code == "NoSuchKey" ? StatusCode::kNotFound
                              : response.IsTemporary()     ? StatusCode::kUnavailable
                                                           : StatusCode::kIoError;
      response.outcome = {code, request.method + " " + UrlOf(request) + ": " + problem};
    }
    return response;
  }

  CURLcode Perform(const S3Message& request, long timeout_s, S3Response& response) {
    S3Settings current = ReadS3Settings(access_.location, access_.s3_settings).value_or(settings_);
    current.origin = settings_.origin;
    const std::unique_ptr<curl_slist, void (*)(curl_slist*)> headers(
        NewCurlHeaders(SignedS3Headers(request, current, SystemClock().WallNs() / kNsPerSecond)),
        curl_slist_free_all);
    curl_easy_reset(curl_.get());  // keeps the connection
    CURLcode result = CURLE_OK;
    const auto set = [&](CURLoption option, auto value) {
      result = result == CURLE_OK ? curl_easy_setopt(curl_.get(), option, value) : result;
    };
    set(CURLOPT_URL, UrlOf(request).c_str());
    set(CURLOPT_CUSTOMREQUEST, request.method.c_str());
    set(CURLOPT_HTTPHEADER, headers.get());
    set(CURLOPT_NOSIGNAL, 1L);
    set(CURLOPT_CONNECTTIMEOUT, kS3ConnectSeconds);
    set(CURLOPT_TIMEOUT, timeout_s);
    set(CURLOPT_LOW_SPEED_LIMIT, 1L);
    set(CURLOPT_LOW_SPEED_TIME, kS3StallSeconds);
    set(CURLOPT_CERTINFO, 1L);
    set(CURLOPT_SSL_SESSIONID_CACHE, 0L);  // a resumed session shows no certificate
    set(CURLOPT_MAXLIFETIME_CONN, long{kTlsConnectionLifeNs / kNsPerSecond});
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
      NoteCertificates();
    }
    return result;
  }

  // libcurl lists the certificates that the server sent, if the last request had a handshake.
  void NoteCertificates() {
    constexpr std::string_view kExpiry = "Expire date:";
    curl_certinfo* chain = nullptr;
    curl_easy_getinfo(curl_.get(), CURLINFO_CERTINFO, &chain);
    std::int64_t expires_s = INT64_MAX;
    for (int i = 0; chain != nullptr && i < chain->num_of_certs; ++i) {
      for (const curl_slist* field = chain->certinfo[i]; field != nullptr; field = field->next) {
        if (std::string_view(field->data).starts_with(kExpiry)) {
          expires_s = std::min<std::int64_t>(expires_s,
                                             curl_getdate(field->data + kExpiry.size(), nullptr));
        }
      }
    }
    if (expires_s != INT64_MAX) {
      NotePeerCertificate(settings_.origin, expires_s);
    }
  }

  const StoreAccess access_;
  const S3Settings settings_;
  int attempts_;
  const std::unique_ptr<CURL, void (*)(CURL*)> curl_{curl_easy_init(), curl_easy_cleanup};
};

}  // namespace

Result<std::unique_ptr<ObjectStore>> OpenS3Store(const StoreAccess& access) {
  LOCKSTEP_ASSIGN_OR_RETURN(auto settings, ReadS3Settings(access.location, access.s3_settings));
  if (const CURLcode result = curl_global_init(CURL_GLOBAL_DEFAULT); result != CURLE_OK) {
    return Error(StatusCode::kIoError, std::string("libcurl: ") + curl_easy_strerror(result));
  }
  return std::make_unique<S3Store>(access, std::move(settings), kS3Attempts);
}

}  // namespace lockstep
