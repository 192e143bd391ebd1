cmake_minimum_required(VERSION 4.4)
project(engine_examples LANGUAGES CXX)

# With -DLOCKSTEP_GIT=URL, the library is built from that repository. Otherwise it must be installed.
if(LOCKSTEP_GIT)
  include(FetchContent)
  FetchContent_Declare(Lockstep GIT_REPOSITORY ${LOCKSTEP_GIT} GIT_TAG HEAD GIT_SHALLOW TRUE)
  FetchContent_MakeAvailable(Lockstep)
else()
  find_package(Lockstep REQUIRED COMPONENTS engine)
endif()

foreach(example match replay tape)
  add_executable(${example} ${example}.cc)
  target_link_libraries(${example} PRIVATE Lockstep::engine)
endforeach()
