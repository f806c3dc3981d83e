add_library(jindou_fmt STATIC EXCLUDE_FROM_ALL cmake/fmt.cpp)
target_link_libraries(jindou_fmt PUBLIC jindou_flags spdlog::spdlog)

# Add includes to the precompiled*.hpp files, not to the lists in this file. CMake
# does not rebuild a precompiled header when only such a list changes.
if(CMAKE_UNITY_BUILD)
  set(message_headers cmake/precompiled_messages.hpp)
endif()

# Precompiled headers, one set for each set of flags: the compiler refuses those
# of others.
function(jindou_precompile name)
  cmake_parse_arguments(SET "" "" "USES;OPTIONS;HEADERS" ${ARGN})
  add_library(jindou_${name} OBJECT EXCLUDE_FROM_ALL cmake/precompiled.cpp)
  target_link_libraries(jindou_${name} PUBLIC jindou_flags CAF::core jindou_fmt ${SET_USES})
  target_include_directories(jindou_${name} PRIVATE "${PROJECT_SOURCE_DIR}")
  target_compile_options(jindou_${name} PRIVATE ${SET_OPTIONS})
  target_precompile_headers(jindou_${name} PRIVATE cmake/precompiled.hpp
                                                   ${message_headers} ${SET_HEADERS})
endfunction()

function(jindou_reads_ahead target name)
  get_property(libraries TARGET jindou_${name} PROPERTY LINK_LIBRARIES)
  get_property(options TARGET jindou_${name} PROPERTY COMPILE_OPTIONS)
  target_link_libraries(${target} PRIVATE ${libraries})
  target_include_directories(${target} PRIVATE "${PROJECT_SOURCE_DIR}")
  target_compile_options(${target} PRIVATE ${options})
  if(NOT CMAKE_DISABLE_PRECOMPILE_HEADERS)
    target_precompile_headers(${target} REUSE_FROM jindou_${name})
  endif()
endfunction()

jindou_precompile(product_headers)
if(JINDOU_QUICK_BUILD)
  set(storage_headers cmake/precompiled_storage.hpp)
endif()
# Tests spend their time in the rooms, which are optimised. The mutants of the rooms
# use these headers too. A mutant point does nothing unless a test selects it.
jindou_precompile(test_headers USES GTest::gtest jindou_asio OPTIONS -O0 -DJINDOU_MUTANTS
                  HEADERS cmake/precompiled_tests.hpp ${storage_headers})
