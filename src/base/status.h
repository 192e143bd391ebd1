// Error handling for external failures (disk, peer, user). A running process does not use
// exceptions for these.
//
// Status holds a code and a human-readable message. Result<T> holds a T or a Status. Callers must
// check both ([[nodiscard]]).
#pragma once

#include <cstdint>
#include <expected>
#include <string>
#include <utility>

namespace lockstep {

enum class StatusCode : std::uint8_t {
  kOk = 0,
  kInvalidArgument,  // the caller or a settings file is wrong
  kNotFound,
  kAlreadyExists,
  kCorruption,     // corrupt data on disk or on the wire; names file and offset
  kIoError,        // a system call failed; names path and errno
  kUnavailable,    // temporary: shutting down, not the leader, back-pressured
  kUnimplemented,  // a version or feature that this build does not support
};

class [[nodiscard]] Status {
 public:
  Status() = default;
  Status(StatusCode code, std::string message) : code_(code), message_(std::move(message)) {}

  static Status Ok() { return {}; }

  [[nodiscard]] bool ok() const { return code_ == StatusCode::kOk; }
  [[nodiscard]] StatusCode code() const { return code_; }
  [[nodiscard]] const std::string& message() const { return message_; }

 private:
  StatusCode code_ = StatusCode::kOk;
  std::string message_;
};

template <class T>
using Result = std::expected<T, Status>;

// Usage: `return Error(StatusCode::kNotFound, "...");` in a function that returns Result<T>.
[[nodiscard]] inline std::unexpected<Status> Error(StatusCode code, std::string message) {
  return std::unexpected<Status>(Status(code, std::move(message)));
}

// A failed Status on its way to the caller. It converts to Status and to any Result<T>.
struct PropagatedError {
  Status status;

  operator Status() && { return std::move(status); }
  template <class T>
  operator Result<T>() && {
    return std::unexpected(std::move(status));
  }
};

}  // namespace lockstep

// Evaluates a Status. If it is an error, returns it from the enclosing function, whose return type
// must be Status or Result<T>.
#define LOCKSTEP_RETURN_IF_ERROR(...)                                                  \
  do {                                                                                 \
    if (::lockstep::Status evaluated_status = (__VA_ARGS__); !evaluated_status.ok()) { \
      return ::lockstep::PropagatedError{std::move(evaluated_status)};                 \
    }                                                                                  \
  } while (false)

// Evaluates a Result<T>. Returns its error as above, or moves its value into `target`:
//   LOCKSTEP_ASSIGN_OR_RETURN(const auto file, OpenFile(path, O_RDONLY));
// It expands to several statements, and can stand only once on a line.
#define LOCKSTEP_ASSIGN_OR_RETURN(target, ...) \
  LOCKSTEP_ASSIGN_THROUGH(LOCKSTEP_NUMBERED(evaluated_result_, __LINE__), target, __VA_ARGS__)

// NOLINTBEGIN(bugprone-macro-parentheses): `target` can be a declaration.
#define LOCKSTEP_ASSIGN_THROUGH(result, target, ...)               \
  auto result = (__VA_ARGS__);                                     \
  if (!result) {                                                   \
    return ::lockstep::PropagatedError{std::move(result).error()}; \
  }                                                                \
  target = *std::move(result)
// NOLINTEND(bugprone-macro-parentheses)
#define LOCKSTEP_NUMBERED(name, number) LOCKSTEP_JOINED(name, number)
#define LOCKSTEP_JOINED(left, right) left##right
