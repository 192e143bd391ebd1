// A failed assertion is a bug. It aborts the process, because a replica that continues from a
// corrupt state does more harm than one that stops. Never assert on anything that a user, a peer or
// a disk can cause: return a reject code or a Status instead.
//
// LOCKSTEP_ASSERT is on in every build type. LOCKSTEP_DEBUG_ASSERT is for checks that are too
// expensive for the hot path: it is on unless NDEBUG is defined.
#pragma once

namespace lockstep {

// Writes "file:line: assertion failed: expression" to stderr without allocating, and aborts.
[[noreturn]] void AssertionFailed(const char* expression, const char* file, int line);

}  // namespace lockstep

#define LOCKSTEP_ASSERT(expression)                   \
  (__builtin_expect(static_cast<bool>(expression), 1) \
       ? static_cast<void>(0)                         \
       : ::lockstep::AssertionFailed(#expression, __FILE__, __LINE__))

#ifdef NDEBUG
#define LOCKSTEP_DEBUG_ASSERT(expression) static_cast<void>(0)
#else
#define LOCKSTEP_DEBUG_ASSERT(expression) LOCKSTEP_ASSERT(expression)
#endif
