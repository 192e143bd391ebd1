# Runs one compiler per core, or fewer if memory is short. The environment variable LOCKSTEP_JOBS overrides both limits.
set(mib_per_compiler 1200)
cmake_host_system_information(RESULT memory_mib QUERY TOTAL_PHYSICAL_MEMORY)
if(EXISTS /sys/fs/cgroup/memory.max)  # a container's limit
  file(STRINGS /sys/fs/cgroup/memory.max limit REGEX "^[0-9]+$")
  if(limit)
    math(EXPR memory_mib "${limit} >> 20")
  endif()
endif()
include(ProcessorCount)
ProcessorCount(jobs)
math(EXPR fitting "${memory_mib} / ${mib_per_compiler}")
if(DEFINED ENV{LOCKSTEP_JOBS})
  set(jobs $ENV{LOCKSTEP_JOBS})
elseif(fitting LESS jobs)
  set(jobs ${fitting})
endif()
if(NOT jobs GREATER 0)
  set(jobs 1)
endif()
set_property(GLOBAL PROPERTY JOB_POOLS compilers=${jobs})
set(CMAKE_JOB_POOL_COMPILE compilers)
set(CMAKE_JOB_POOL_LINK compilers)

# GCC spends a tenth of its time on collecting garbage in a large unit. If memory allows, it collects only above 900 MB.
math(EXPR fitting_twice "${fitting} / 2")
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND LOCKSTEP_UNITY AND fitting_twice GREATER_EQUAL jobs)
  add_compile_options(--param=ggc-min-heapsize=900000)
endif()

# GCC is about 7 % faster in huge pages. Many kernels use them only on request.
set(huge_pages /sys/kernel/mm/transparent_hugepage/enabled)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND EXISTS ${huge_pages} AND NOT CMAKE_CROSSCOMPILING)
  file(STRINGS ${huge_pages} is_on_request REGEX "\\[madvise\\]")
  if(is_on_request AND ${CMAKE_SOURCE_DIR}/cmake/huge_pages.c IS_NEWER_THAN ${CMAKE_BINARY_DIR}/huge_pages.so)
    execute_process(COMMAND ${CMAKE_CXX_COMPILER} -x c -O2 -shared -fPIC -nostdlib ${CMAKE_SOURCE_DIR}/cmake/huge_pages.c
      -o ${CMAKE_BINARY_DIR}/huge_pages.so)
  endif()
  # LD_PRELOAD cannot hold a path with a space or a colon.
  if(EXISTS ${CMAKE_BINARY_DIR}/huge_pages.so AND NOT CMAKE_BINARY_DIR MATCHES "[ :]")
    list(PREPEND CMAKE_CXX_COMPILER_LAUNCHER env LD_PRELOAD=${CMAKE_BINARY_DIR}/huge_pages.so)
  endif()
endif()
