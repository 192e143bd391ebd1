// The QuickFIX peer of `lockstep bench fix`, in C++14. It answers each order or cancel with one
// report, without matching.
//
//   serve DICTIONARY STORE      serves one connection, with validation and a file store
//   cpu DICTIONARY ORDER COUNT  prints "ready ns=N", the CPU time for one order and its report
#include <netinet/in.h>
#include <quickfix/Application.h>
#include <quickfix/FileStore.h>
#include <quickfix/Session.h>
#include <quickfix/SessionFactory.h>
#include <quickfix/SessionSettings.h>
#include <quickfix/ThreadedSocketConnection.h>
#include <sys/socket.h>

#include <ctime>
#include <iostream>
#include <string>
#include <vector>

namespace {

namespace field = FIX::FIELD;

constexpr int kMilliseconds = 3;

FIX::SessionID BenchSession() { return {"FIX.4.4", "LOCKSTEP", "BENCH"}; }

// Has the fields of Lockstep's report. It copies numbers as text, which is QuickFIX's fastest way.
FIX::Message ReportFor(const FIX::Message& request, int number) {
  const bool cancels = request.isSetField(field::OrigClOrdID);
  const std::string id = "1-" + FIX::IntConvertor::convert(number);
  FIX::Message report;
  report.getHeader().setField(field::MsgType, FIX::MsgType_ExecutionReport);
  report.setField(field::AvgPx, "0");
  report.setField(field::CumQty, "0");
  report.setField(field::ExecID, id);
  report.setField(field::OrderID, id);
  report.setField(field::OrdStatus, cancels ? "4" : "0");
  for (const FIX::FieldBase& echoed : request) {
    report.setField(echoed);
  }
  report.setField(field::ExecType, cancels ? "4" : "0");
  report.setField(field::LeavesQty, cancels ? "0" : request.getField(field::OrderQty));
  return report;
}

class Responder : public FIX::NullApplication {
  void fromApp(const FIX::Message& request, const FIX::SessionID& session) noexcept override {
    FIX::Message report = ReportFor(request, ++reports_);
    FIX::Session::sendToTarget(report, session);
  }

  int reports_ = 0;
};

// QuickFIX 1.15 can listen only on all interfaces. So this function accepts on the loopback
// interface, and then runs the loop of ThreadedSocketAcceptor.
int Serve(const std::string& dictionary, const std::string& store) {
  FIX::Dictionary settings;
  settings.setString(FIX::CONNECTION_TYPE, "acceptor");
  settings.setString(FIX::START_TIME, "00:00:00");
  settings.setString(FIX::END_TIME, "00:00:00");
  settings.setString(FIX::DATA_DICTIONARY, dictionary);
  Responder responder;
  FIX::FileStoreFactory stores(store);
  FIX::SessionFactory sessions(responder, stores, nullptr);
  sessions.create(BenchSession(), settings);

  sockaddr_in address{};
  address.sin_family = AF_INET;
  address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
  auto* const name = reinterpret_cast<sockaddr*>(&address);
  socklen_t size = sizeof address;
  const int listener = socket(AF_INET, SOCK_STREAM, 0);
  if (bind(listener, name, size) != 0 || listen(listener, 1) != 0 ||
      getsockname(listener, name, &size) != 0) {
    std::cerr << "cannot listen on 127.0.0.1\n";
    return 1;
  }
  std::cout << "ready fix_orders=127.0.0.1:" << ntohs(address.sin_port) << std::endl;
  // TCP_NODELAY stays off, as by default, so that the kernel can merge the small writes.
  FIX::ThreadedSocketConnection connection(accept(listener, nullptr, nullptr), {BenchSession()},
                                           nullptr);
  while (connection.read()) {
  }
  return 0;
}

int MeasureCpu(const FIX::DataDictionary& dictionary, const std::string& order, int count) {
  const FIX::SessionID session = BenchSession();
  FIX::Parser parser;
  std::string input;
  std::string output;
  FIX::SendingTime sent;
  const std::clock_t start = std::clock();
  for (int number = 1; number <= count; ++number) {
    parser.addToStream(order);
    parser.readFixMessage(input);
    const FIX::Message request(input, dictionary, true);
    dictionary.validate(request);
    request.getHeader().getField(sent);
    FIX::Message report = ReportFor(request, number);
    report.setSessionID(session);
    report.getHeader().setField(FIX::MsgSeqNum(number));
    report.getHeader().setField(FIX::SendingTime(sent.getValue(), kMilliseconds));
    report.toString(output);
  }
  std::cout << "ready ns="
            << 1e9 * static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC / count
            << std::endl;
  return 0;
}

}  // namespace

int main(int argc, char** argv) {
  const std::vector<std::string> words(argv + 1, argv + argc);
  if (words.size() == 3 && words[0] == "serve") {
    return Serve(words[1], words[2]);
  }
  if (words.size() == 4 && words[0] == "cpu") {
    return MeasureCpu(FIX::DataDictionary(words[1]), words[2], std::stoi(words[3]));
  }
  std::cerr << "usage: quickfix_acceptor serve DICTIONARY STORE | cpu DICTIONARY ORDER COUNT\n";
  return 2;
}
