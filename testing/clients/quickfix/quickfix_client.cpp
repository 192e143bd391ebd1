// Connects QuickFIX to standard input and output. README.md describes the lines.
#define HAVE_SSL 1  // Debian's library has TLS, but its headers do not say so

#include <openssl/evp.h>
#include <openssl/hmac.h>
#include <quickfix/Application.h>
#include <quickfix/FileLog.h>
#include <quickfix/FileStore.h>
#include <quickfix/Session.h>
#include <quickfix/SessionSettings.h>
#include <quickfix/SocketInitiator.h>
#include <quickfix/ThreadedSSLSocketInitiator.h>

#include <cstdio>
#include <cstdlib>
#include <iostream>
#include <memory>
#include <mutex>
#include <set>
#include <string>

namespace {

void Print(const char* word, const std::string& text) {
  std::printf("%s %s\n", word, text.c_str());
  std::fflush(stdout);
}

void Sign(FIX::Message& logon, const std::string& api_key, const std::string& secret) {
  std::string payload = "A";
  for (int tag : {49, 56, 34, 52}) {
    payload += '\001' + logon.getHeader().getField(tag);
  }
  unsigned char digest[32];
  HMAC(EVP_sha256(), secret.data(), secret.size(),
       reinterpret_cast<const unsigned char*>(payload.data()), payload.size(), digest, nullptr);
  unsigned char base64[45];
  const int length = EVP_EncodeBlock(base64, digest, sizeof(digest));
  logon.setField(FIX::RawDataLength(length));
  logon.setField(FIX::RawData(std::string(base64, base64 + length)));
  logon.setField(FIX::Username(api_key));
}

class Client : public FIX::NullApplication {
 public:
  explicit Client(const FIX::SessionSettings& settings) : settings_(settings) {}

 private:
  // A new day starts with a reset, even if failed attempts use up numbers.
  void ResetIfNew(FIX::Message& logon, const FIX::SessionID& session) {
    const bool is_new = FIX::Session::lookupSession(session)->getExpectedTargetNum() == 1;
    const std::lock_guard<std::mutex> lock(mutex_);
    if (is_new || (logon.isSetField(141) && logon.getField(141) == "Y")) {
      resetting_.insert(session);
    }
    if (resetting_.count(session) != 0) {
      logon.setField(FIX::ResetSeqNumFlag(true));
      // QuickFIX would do so only after the signature is made.
      logon.getHeader().setField(FIX::MsgSeqNum(1));
    }
  }

  void toAdmin(FIX::Message& message, const FIX::SessionID& session) override {
    if (message.getHeader().getField(FIX::FIELD::MsgType) == FIX::MsgType_Logon) {
      ResetIfNew(message, session);
      Sign(message, std::getenv("LOCKSTEP_API_KEY"), std::getenv("LOCKSTEP_API_SECRET"));
      // QuickFIX/J applies this setting itself, but QuickFIX does not.
      if (settings_.get(session).has("LogonTag")) {
        const std::string field = settings_.get(session).getString("LogonTag");
        message.setField(std::stoi(field), field.substr(field.find('=') + 1));
      }
    }
    Print("sent", message.toString());
  }

  void fromAdmin(const FIX::Message& message, const FIX::SessionID&) noexcept override {
    Print("received", message.toString());
  }
  void fromApp(const FIX::Message& message, const FIX::SessionID&) noexcept override {
    Print("received", message.toString());
  }
  void onLogon(const FIX::SessionID& session) override {
    const std::lock_guard<std::mutex> lock(mutex_);
    resetting_.erase(session);
    Print("logon", session.getSenderCompID());
  }
  void onLogout(const FIX::SessionID& session) override {
    Print("logout", session.getSenderCompID());
  }

  const FIX::SessionSettings& settings_;
  std::mutex mutex_;
  std::set<FIX::SessionID> resetting_;
};

}  // namespace

int main(int, char** arguments) {
  const FIX::SessionSettings settings(arguments[1]);
  const FIX::DataDictionary dictionary(settings.get().getString("DataDictionary"));
  Client client(settings);
  FIX::FileStoreFactory store(settings);
  FIX::FileLogFactory log(settings);
  std::unique_ptr<FIX::Initiator> initiator;
  if (settings.get().has("CertificationAuthoritiesFile")) {
    initiator = std::make_unique<FIX::ThreadedSSLSocketInitiator>(client, store, settings, log);
  } else {
    initiator = std::make_unique<FIX::SocketInitiator>(client, store, settings, log);
  }
  initiator->start();
  for (std::string line; std::getline(std::cin, line);) {
    FIX::Message message(line, dictionary);
    FIX::Session::sendToTarget(message);
  }
  initiator->stop();
}
