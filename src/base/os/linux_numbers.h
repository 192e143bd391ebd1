// Linux 5.14 constants that are missing from glibc headers before 2.35, which conda-forge's
// compilers use on every system. The values are the same on x86-64 and arm64.
#pragma once
// IWYU pragma: always_keep

#include <netinet/udp.h>
#include <sys/mman.h>
#include <sys/syscall.h>

#ifndef MADV_POPULATE_WRITE
#define MADV_POPULATE_WRITE 23
#endif

#ifndef UDP_SEGMENT
#define UDP_SEGMENT 103
#endif

// Call these through syscall(), because those glibc versions have no wrappers for them either.
#ifndef SYS_close_range
#define SYS_close_range 436
#endif
