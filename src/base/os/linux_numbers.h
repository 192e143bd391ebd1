// Numbers of Linux 5.14 that the headers of glibc before 2.35 lack. conda-forge's compilers use such
// headers on every system. x86-64 and arm64 have the same numbers.
#pragma once
// IWYU pragma: always_keep

#include <sys/mman.h>
#include <sys/syscall.h>

#ifndef MADV_POPULATE_WRITE
#define MADV_POPULATE_WRITE 23
#endif

// Call these through syscall(), because those versions of glibc have no functions for them either.
#ifndef SYS_close_range
#define SYS_close_range 436
#endif
#ifndef SYS_epoll_pwait2
#define SYS_epoll_pwait2 441
#endif
