add_library(jindou_fmt STATIC EXCLUDE_FROM_ALL cmake/fmt.cpp)
target_link_libraries(jindou_fmt PUBLIC jindou_flags spdlog::spdlog)

# Add includes to the precompiled*.hpp files, not to the lists in this file. CMake
# does not rebuild a precompiled header when only such a list changes.
if(CMAKE_UNITY_BUILD)
  set(message_headers cmake/precompiled_messages.hpp)
endif()

if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
  # CMake would also name the header itself, with an absolute path that ccache 4.7 hashes.
  set(CMAKE_CXX_COMPILE_OPTIONS_USE_PCH -Xclang -include-pch -Xclang <PCH_FILE>)
endif()

# Precompiled headers, one set for each set of flags: the compiler refuses those
# of others.
function(jindou_precompile name)
  cmake_parse_arguments(SET "" "" "USES;OPTIONS;HEADERS" ${ARGN})
  add_library(jindou_${name} OBJECT EXCLUDE_FROM_ALL cmake/precompiled.cpp)
  target_link_libraries(jindou_${name} PUBLIC jindou_flags CAF::core jindou_fmt ${SET_USES})
  target_include_directories(jindou_${name} PRIVATE "${PROJECT_SOURCE_DIR}")
  target_compile_options(jindou_${name} PRIVATE ${SET_OPTIONS})
  set(headers cmake/precompiled.hpp ${message_headers} ${SET_HEADERS})
  list(TRANSFORM headers REPLACE ".+" "<\\0>")
  target_precompile_headers(jindou_${name} PRIVATE ${headers})
  # A precompiled header holds absolute paths, so each checkout makes its own. ccache hashes the
  # file `.sum` in its place, and all its inputs, which clang lists for each object.
  if(CMAKE_CXX_COMPILER_ID STREQUAL Clang)
    file(CONFIGURE OUTPUT CMakeFiles/jindou_${name}.dir/cmake_pch.hxx.pch.sum CONTENT "${name}\n")
  endif()
  set_property(TARGET jindou_${name} PROPERTY CXX_COMPILER_LAUNCHER ${jindou_launcher_without_cache})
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
