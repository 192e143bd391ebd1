# Lockstep::engine: the engine as a shared library that exports only include/lockstep/engine.h (docs/trade/library.md).
# A shared library can keep the engine's symbols to itself, and is optimised as a whole whatever flags its user has.

set(LOCKSTEP_ENGINE_FLAGS -O3)
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  # These passes raise register pressure, and the engine would spill values to the stack.
  list(APPEND LOCKSTEP_ENGINE_FLAGS -fno-tree-pre -fno-tree-slp-vectorize)
  if(CMAKE_SYSTEM_PROCESSOR MATCHES "x86_64|AMD64")
    # Otherwise GCC clears an order's attributes with `rep stos`, which is slow to start.
    list(APPEND LOCKSTEP_ENGINE_FLAGS -mmove-max=256)
  endif()
endif()

file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/src/engine/*.cc ${PROJECT_SOURCE_DIR}/src/sdk/engine/*.cc)
list(FILTER sources EXCLUDE REGEX "_test\\.cc$")
foreach(name assert.cc crc32c.cc os/large_buffer.cc)
  list(APPEND sources ${PROJECT_SOURCE_DIR}/src/base/${name})
endforeach()
add_library(lockstep_engine_shared SHARED EXCLUDE_FROM_ALL ${sources})
add_library(Lockstep::engine ALIAS lockstep_engine_shared)
add_dependencies(lockstep_engine_shared lockstep_log_codecs_generated)
set_target_properties(lockstep_engine_shared PROPERTIES OUTPUT_NAME lockstep-engine EXPORT_NAME engine SOVERSION 0
  CXX_VISIBILITY_PRESET hidden VISIBILITY_INLINES_HIDDEN ON
  EXPORT_COMPILE_COMMANDS OFF)  # the linter reads these files with the flags of the server
target_compile_features(lockstep_engine_shared INTERFACE cxx_std_20)
target_compile_definitions(lockstep_engine_shared PRIVATE LOCKSTEP_ENGINE_LIBRARY SBE_NO_BOUNDS_CHECK NDEBUG)
target_include_directories(lockstep_engine_shared PRIVATE ${PROJECT_SOURCE_DIR}/src
  PUBLIC $<BUILD_INTERFACE:${PROJECT_SOURCE_DIR}/include> INTERFACE $<INSTALL_INTERFACE:include>)
target_include_directories(lockstep_engine_shared SYSTEM PRIVATE ${codec_dir})
# The server's build reports the warnings of these files.
set(flags ${LOCKSTEP_ENGINE_FLAGS} -w $<$<CXX_COMPILER_ID:GNU>:-flto=auto>)
target_compile_options(lockstep_engine_shared PRIVATE ${flags})
# lld cannot read GCC's intermediate code.
target_link_options(lockstep_engine_shared PRIVATE ${flags} $<$<CXX_COMPILER_ID:GNU>:-fuse-ld=bfd> LINKER:--no-undefined)
lockstep_unity(lockstep_engine_shared)
