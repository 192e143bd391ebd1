# Warnings, sanitizers and the compiler cache. Warnings apply only to our own code (generated codecs
# are system includes).
# GCC reports inlined copies of strings and vectors as out of bounds.
# AddressSanitizer shows that these are false positives, so the warnings are disabled.
set(LOCKSTEP_WRONG_WARNINGS -Wno-stringop-overflow -Wno-stringop-overread -Wno-array-bounds)
add_library(lockstep_options INTERFACE)
target_compile_options(lockstep_options INTERFACE
  -Wall -Wextra -Wpedantic -Wconversion -Wsign-conversion -Wshadow ${LOCKSTEP_WRONG_WARNINGS} $<$<BOOL:${LOCKSTEP_WERROR}>:-Werror>)
if(LOCKSTEP_UNITY)
  # In a unity build (unity.cmake), a local name may shadow a constant from another file, and GCC treats
  # unnamed namespaces as if they were in headers. The dev preset and the linter check for shadowing.
  target_compile_options(lockstep_options INTERFACE -Wno-shadow $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
endif()
target_include_directories(lockstep_options INTERFACE ${CMAKE_SOURCE_DIR}/src ${CMAKE_SOURCE_DIR}/include)
target_include_directories(lockstep_options SYSTEM INTERFACE ${RAPIDJSON_DIRECTORY})

# Every supported machine has SSE4.2 (CRC32C); x86-64-v3 (2013 and later) adds BMI2 and AVX2.
if(CMAKE_SYSTEM_PROCESSOR MATCHES "x86_64|AMD64")
  add_compile_options(-march=x86-64-v${LOCKSTEP_X86_LEVEL})
elseif(CMAKE_SYSTEM_PROCESSOR MATCHES "aarch64|arm64")
  add_compile_options(-march=armv8-a+crc)
endif()
set(CMAKE_CXX_FLAGS_RELEASE "-O2 -DNDEBUG")
set(CMAKE_CXX_FLAGS_DEBUG "-O1 -g")
# Cold code starts processes, reads settings and serves operators. Cold code and tests are optimised less so that they compile faster.
set(LOCKSTEP_COLD_FLAGS)
set(LOCKSTEP_TEST_FLAGS)
if(CMAKE_BUILD_TYPE STREQUAL "Release")
  set(LOCKSTEP_COLD_FLAGS -Og)
  set(LOCKSTEP_TEST_FLAGS -Og)
endif()
# Sanitizer builds are only for tests. Low optimisation halves the combined build and test time.
if(LOCKSTEP_SANITIZE)
  set(CMAKE_CXX_FLAGS_DEBUG "-O${LOCKSTEP_SANITIZE_LEVEL} -g1")
endif()
if(NOT LOCKSTEP_SANITIZE STREQUAL "" AND NOT CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  message(FATAL_ERROR "sanitizers are clang's: use the presets asan, tsan and fuzz")
endif()
if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
  add_compile_options(-Wno-unknown-warning-option)  # some of these options exist only in GCC
endif()

# Debian's RapidJSON has an operator that assigns to const members, which compilers reject, and does
# arithmetic on null pointers, which the sanitizer reports. Patch both as later RapidJSON versions do.
file(COPY ${RAPIDJSON_DIRECTORY}/rapidjson DESTINATION ${CMAKE_BINARY_DIR}/headers PATTERN document.h EXCLUDE PATTERN stack.h EXCLUDE)
file(READ ${RAPIDJSON_DIRECTORY}/rapidjson/document.h text)
string(REPLACE "{ s = rhs.s; length = rhs.length; }" "= delete;" text "${text}")
lockstep_write(${CMAKE_BINARY_DIR}/headers/rapidjson/document.h "${text}")
file(READ ${RAPIDJSON_DIRECTORY}/rapidjson/internal/stack.h text)
string(REPLACE "RAPIDJSON_UNLIKELY(stackTop_ + sizeof(T) * count > stackEnd_)"
  "RAPIDJSON_UNLIKELY(static_cast<std::ptrdiff_t>(sizeof(T) * count) > stackEnd_ - stackTop_)" text "${text}")
lockstep_write(${CMAKE_BINARY_DIR}/headers/rapidjson/internal/stack.h "${text}")
include_directories(BEFORE SYSTEM ${CMAKE_BINARY_DIR}/headers)

if(LOCKSTEP_SANITIZE MATCHES "address|fuzzer")
  file(RELATIVE_PATH ignorelist ${CMAKE_BINARY_DIR} ${CMAKE_SOURCE_DIR}/cmake/ubsan_ignorelist.txt)  # relative, for the compiler cache
  add_compile_options(-fsanitize-ignorelist=${ignorelist})
endif()
if(LOCKSTEP_SANITIZE STREQUAL "address")
  add_compile_definitions(LOCKSTEP_SANITIZE_ADDRESS)
  add_compile_options(-fsanitize=address,undefined -fno-sanitize-recover=all -fno-omit-frame-pointer)
  add_link_options(-fsanitize=address,undefined)
elseif(LOCKSTEP_SANITIZE STREQUAL "thread")
  add_compile_definitions(LOCKSTEP_SANITIZE_THREAD)
  add_compile_options(-fsanitize=thread -fno-omit-frame-pointer)
  add_link_options(-fsanitize=thread)
elseif(LOCKSTEP_SANITIZE STREQUAL "fuzzer")
  # cmake/fuzz.cmake links in libFuzzer's main().
  add_compile_options(-fsanitize=fuzzer-no-link,address,undefined -fno-sanitize-recover=all -fno-omit-frame-pointer)
  add_link_options(-fsanitize=address,undefined)
elseif(NOT LOCKSTEP_SANITIZE STREQUAL "")
  message(FATAL_ERROR "LOCKSTEP_SANITIZE is address, thread, fuzzer or empty, not '${LOCKSTEP_SANITIZE}'")
endif()

find_program(CCACHE ccache)
if(CCACHE)
  # The first two settings let another clone or build folder share the cache. The third stops a cache miss from
  # running the preprocessor twice. ccache's manual recommends the rest for precompiled headers.
  set(CMAKE_CXX_COMPILER_LAUNCHER env CCACHE_BASEDIR=${CMAKE_SOURCE_DIR} CCACHE_NOHASHDIR=true CCACHE_DEPEND=true
    CCACHE_SLOPPINESS=pch_defines,time_macros,include_file_mtime,include_file_ctime CCACHE_PCH_EXTSUM=true
    "CCACHE_IGNOREOPTIONS=--param=ggc-*" ${CCACHE})  # that option (jobs.cmake) does not change the output
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
    add_compile_options($<$<COMPILE_LANGUAGE:CXX>:-fpch-preprocess>)
  else()
    add_compile_options("SHELL:-Xclang -fno-pch-timestamp")
  endif()
endif()

# Most tests use neither RocksDB nor curl, and loading them takes longer than the test.
add_link_options(LINKER:--as-needed)
# Each log entry names the build that wrote it (src/sequencer/skip/fatal_entry.h).
add_link_options(LINKER:--build-id)

# mold and lld link a test in under a second; the default linker takes several.
find_program(QUICK_LINKER NAMES ld.mold ld.lld NAMES_PER_DIR)
if(QUICK_LINKER MATCHES "ld\\.(mold|lld)$")
  set(LOCKSTEP_LINKER ${CMAKE_MATCH_1})
  add_link_options(-fuse-ld=${LOCKSTEP_LINKER})
  # If the code ends just before a page boundary, mold 1.10 starts RELRO in an unmapped page, and the program fails to load.
  add_link_options(LINKER:-z,separate-code)
endif()
