# The preset `fuzz`: one program per target, with clang's libFuzzer, of nothing
# but the sources that decode. Elsewhere the targets run as test_fuzz, on their
# seeds (tests/CMakeLists.txt).
find_package(CURL REQUIRED)
include(sources.cmake)
list(TRANSFORM sources PREPEND tests/fuzz/)

# Each module is one unit. The linker then drops what a target does not call.
add_library(jindou_decoders STATIC)
set_target_properties(jindou_decoders PROPERTIES UNITY_BUILD_MODE GROUP)
foreach(source IN LISTS decoders sources)
  string(REGEX MATCH "^[a-z]+" module "${source}")
  target_sources(jindou_decoders PRIVATE "${PROJECT_SOURCE_DIR}/${source}")
  set_source_files_properties("${PROJECT_SOURCE_DIR}/${source}" PROPERTIES UNITY_GROUP ${module})
endforeach()
target_compile_options(jindou_decoders PUBLIC -ffunction-sections -fdata-sections)
add_library(jindou_fuzz_main OBJECT fuzz_main.cpp)
target_link_libraries(jindou_fuzz_main PUBLIC jindou_decoders)
target_include_directories(jindou_decoders PUBLIC "${PROJECT_SOURCE_DIR}")
target_compile_definitions(jindou_decoders
                           PRIVATE JINDOU_SOURCE_DIR="${PROJECT_SOURCE_DIR}")
target_link_libraries(
  jindou_decoders
  PUBLIC jindou_flags jindou_asio CAF::core OpenSSL::SSL SQLite::SQLite3
         spdlog::spdlog nlohmann_json::nlohmann_json yaml-cpp CURL::libcurl
         ${JINDOU_UTF8PROC})

foreach(target ${targets})
  add_executable(fuzz_${target} chosen_target.cpp)
  target_compile_definitions(fuzz_${target}
                             PRIVATE JINDOU_FUZZ_TARGET=jindou::fuzz::${target})
  target_link_libraries(fuzz_${target} PRIVATE jindou_fuzz_main)
  target_link_options(fuzz_${target} PRIVATE -fsanitize=fuzzer -Wl,--gc-sections)
  set_target_properties(fuzz_${target} PROPERTIES RUNTIME_OUTPUT_DIRECTORY
                                                  "${CMAKE_BINARY_DIR}/bin")
endforeach()
