# The installable C++ SDK, and the engine as a library, whose component is `engine`.
# `cmake --install build/release --component sdk --prefix DIR`
# installs the headers of include/lockstep, one static library and the CMake package Lockstep. The
# library contains the folders of src/ that the SDK uses; it also needs OpenSSL and threads.
include(CMakePackageConfigHelpers)
include(GNUInstallDirs)

# Returns a library and all libraries of src/ that it depends on, directly or indirectly.
function(lockstep_folders_of folder result)
  set(folders ${folder})
  get_target_property(libraries ${folder} LINK_LIBRARIES)
  foreach(library ${libraries})
    if(library MATCHES "^lockstep_")
      get_target_property(type ${library} TYPE)
      if(type STREQUAL "STATIC_LIBRARY")
        lockstep_folders_of(${library} more)
        list(APPEND folders ${more})
      endif()
    endif()
  endforeach()
  list(REMOVE_DUPLICATES folders)
  set(${result} ${folders} PARENT_SCOPE)
endfunction()

lockstep_folders_of(lockstep_client_sdk sdk_folders)
list(TRANSFORM sdk_folders REPLACE "(.+)" "$<TARGET_OBJECTS:\\1>")
add_library(lockstep_sdk STATIC ${sdk_folders})
set_target_properties(lockstep_sdk PROPERTIES LINKER_LANGUAGE CXX OUTPUT_NAME lockstep EXPORT_NAME Client)
target_include_directories(lockstep_sdk INTERFACE $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>)
target_compile_features(lockstep_sdk INTERFACE cxx_std_20)
target_link_libraries(lockstep_sdk INTERFACE OpenSSL::SSL OpenSSL::Crypto Threads::Threads)

set(package_dir ${CMAKE_INSTALL_LIBDIR}/cmake/Lockstep)
configure_package_config_file(${CMAKE_SOURCE_DIR}/cmake/LockstepConfig.cmake.in ${CMAKE_BINARY_DIR}/LockstepConfig.cmake
  INSTALL_DESTINATION ${package_dir})
# Each release keeps the earlier ones' interface, so a program that asks for 0.1 gets this one.
write_basic_package_version_file(${CMAKE_BINARY_DIR}/LockstepConfigVersion.cmake COMPATIBILITY AnyNewerVersion)
install(TARGETS lockstep_sdk EXPORT LockstepTargets ARCHIVE DESTINATION ${CMAKE_INSTALL_LIBDIR} COMPONENT sdk)
install(EXPORT LockstepTargets NAMESPACE Lockstep:: DESTINATION ${package_dir} COMPONENT sdk)
install(DIRECTORY ${CMAKE_SOURCE_DIR}/include/lockstep DESTINATION ${CMAKE_INSTALL_INCLUDEDIR} COMPONENT sdk FILES_MATCHING PATTERN "*.h"
  PATTERN engine.h EXCLUDE)
install(TARGETS lockstep_engine_shared EXPORT LockstepEngineTargets LIBRARY DESTINATION ${CMAKE_INSTALL_LIBDIR} COMPONENT engine EXCLUDE_FROM_ALL)
install(EXPORT LockstepEngineTargets NAMESPACE Lockstep:: DESTINATION ${package_dir} COMPONENT engine EXCLUDE_FROM_ALL)
install(FILES ${CMAKE_SOURCE_DIR}/include/lockstep/engine.h DESTINATION ${CMAKE_INSTALL_INCLUDEDIR}/lockstep COMPONENT engine EXCLUDE_FROM_ALL)
foreach(component sdk engine)
  install(FILES ${CMAKE_BINARY_DIR}/LockstepConfig.cmake ${CMAKE_BINARY_DIR}/LockstepConfigVersion.cmake DESTINATION ${package_dir} COMPONENT ${component})
endforeach()
