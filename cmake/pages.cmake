# Embeds the web UI in the program. `./dev build` creates web/dist first; without that folder, the
# program has no web UI.
file(GLOB_RECURSE page_files CONFIGURE_DEPENDS ${CMAKE_SOURCE_DIR}/web/dist/*)
set(page_source ${CMAKE_BINARY_DIR}/built_page_files.cc)
add_custom_command(
  OUTPUT ${page_source}
  COMMAND ${Python3_EXECUTABLE} ${CMAKE_SOURCE_DIR}/cmake/pages.py ${CMAKE_SOURCE_DIR}/web/dist ${page_source}
  DEPENDS ${CMAKE_SOURCE_DIR}/cmake/pages.py ${page_files}
  COMMENT "Packing the web page" VERBATIM)
add_library(lockstep_built_pages STATIC ${page_source})
target_include_directories(lockstep_built_pages PRIVATE ${CMAKE_SOURCE_DIR}/src)
target_link_libraries(lockstep_built_pages PRIVATE lockstep_options)
